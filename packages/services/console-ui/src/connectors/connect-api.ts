/** The part of Kafka Connect's REST API that the pages use. */
import { conflictText } from '@moldau/base';
import { get, send } from '../api/request.ts';
import { useLoad } from '../api/use-load.ts';
import { encoded, link, queryOf } from '../state/address.ts';
import { useSession } from '../state/session.ts';

export type Config = Readonly<Record<string, string>>;

interface State {
  readonly state: string;
  readonly worker_id: string | null;
  readonly trace?: string;
  readonly note?: string;
  /** Whether a running task cannot do its work, for the reason in its note. */
  readonly blocked?: boolean;
  readonly warnings?: readonly string[];
}

export interface ConnectorStatus {
  readonly name: string;
  readonly type: string;
  readonly connector: State;
  readonly tasks: readonly (State & { readonly id: number })[];
}

/** The response of `GET /connectors/NAME?expand=version`. */
export interface ConnectorInfo {
  readonly name: string;
  readonly config: Config;
  /** Workers of Kafka and of 0.3.0 have none. */
  readonly version?: string;
}

/** The response of `GET /connectors?expand=status&expand=info`. */
export type Connectors = Readonly<
  Record<string, { readonly status?: ConnectorStatus; readonly info?: { readonly config: Config } }>
>;

export interface Plugin {
  readonly class: string;
  readonly type: string;
}

/** A setting of a plugin, with the result of validating its value. */
export interface Setting {
  /** The plugin's definition of the setting; null if the plugin does not define it. */
  readonly definition: {
    readonly type: string;
    readonly required: boolean;
    readonly default_value: string | null;
    readonly importance: string;
    readonly documentation: string | null;
  } | null;
  readonly value: {
    readonly name: string;
    readonly recommended_values: readonly string[];
    readonly errors: readonly string[];
  };
}

export interface Validation {
  readonly error_count: number;
  readonly configs: readonly Setting[];
  readonly warnings?: readonly string[];
}

/** Returns the group of workers that the page's address names, or else the first; undefined if the console has none. */
export function useWorkers(query: URLSearchParams): string | undefined {
  const { connect } = useSession();
  return query.get('workers') ?? connect[0];
}

/**
 * Returns the group of workers that runs a connector. If the page's address names no group, it asks the groups for the
 * connector, and returns undefined meanwhile.
 */
export function useWorkersOf(connector: string, query: URLSearchParams): string | undefined {
  const { connect } = useSession();
  const named = useWorkers(query);
  const find = async (signal: AbortSignal): Promise<string | undefined> => {
    const asked = connect.map((workers) => get<string[]>(`${workersPath(workers)}/connectors`, signal));
    const lists = await Promise.allSettled(asked);
    return connect[lists.findIndex((list) => list.status === 'fulfilled' && list.value.includes(connector))] ?? named;
  };
  const isOpen = !query.has('workers') && connect.length > 1;
  const found = useLoad(isOpen ? `workers of ${connector}` : undefined, find, 0);
  return isOpen ? found.data : named;
}

export function workersPath(workers: string): string {
  return encoded`/connect/${workers}`;
}

/**
 * Gives a connector these settings, or deletes it, unless it has changed since it was shown. Without versions, its
 * settings are compared just before.
 */
export async function replaceConnector(
  workers: string,
  shown: ConnectorInfo,
  config: Config | 'delete',
): Promise<void> {
  const path = workersPath(workers) + encoded`/connectors/${shown.name}`;
  const textOf = (settings: Config): string => JSON.stringify(Object.entries(settings).sort());
  if (shown.version === undefined && textOf(await get<Config>(`${path}/config`)) !== textOf(shown.config))
    throw new Error(conflictText(`Connector ${shown.name}`, 'it has other settings'));
  const query = queryOf({ expected_version: shown.version });
  await (config === 'delete' ? send('DELETE', path + query) : send('PUT', `${path}/config${query}`, config));
}

export function connectorLink({ workers, name }: { readonly workers: string; readonly name: string }): string {
  return link`/connectors/${name}` + queryOf({ workers });
}
