/** The part of Kafka Connect's REST API that the pages use. */
import { encoded, link, queryOf } from '../state/address.ts';
import { useSession } from '../state/session.ts';

export type Config = Readonly<Record<string, string>>;

interface State {
  readonly state: string;
  readonly worker_id: string | null;
  readonly trace?: string;
  readonly note?: string;
  readonly warnings?: readonly string[];
}

export interface ConnectorStatus {
  readonly name: string;
  readonly type: string;
  readonly connector: State;
  readonly tasks: readonly (State & { readonly id: number })[];
}

/** `GET /connectors?expand=status&expand=info` */
export type Connectors = Readonly<
  Record<string, { readonly status?: ConnectorStatus; readonly info?: { readonly config: Config } }>
>;

export interface Plugin {
  readonly class: string;
  readonly type: string;
}

/** A setting of a plugin, with the verdict on its value. */
export interface Setting {
  /** null for a setting that the plugin does not define. */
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

/** Returns the group of workers that the address names, or else the first; undefined if the console has none. */
export function useWorkers(query: URLSearchParams): string | undefined {
  const { connect } = useSession();
  return query.get('workers') ?? connect[0];
}

export function workersPath(workers: string): string {
  return encoded`/connect/${workers}`;
}

export function connectorLink({ workers, name }: { readonly workers: string; readonly name: string }): string {
  return link`/connectors/${name}` + queryOf({ workers });
}
