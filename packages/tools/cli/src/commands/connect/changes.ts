/** Checks the definition of a connector, compares it with what a worker has, and stores it. */
import { shortened } from '@moldau/base';
import type { Context } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import type { Definition } from './definitions.ts';
import { entriesIn, expectedVersion, listIn, type Rest, textIn, valueIn, warningsIn } from './rest-client.ts';

const HIDDEN = '[hidden]';

export interface CheckedDefinition extends Definition {
  /** The settings that the worker knows, and that are no passwords. */
  readonly visible: ReadonlySet<string>;
  /** The settings that the worker returns hidden, and has stored with the same value. */
  readonly unchangedSecrets: readonly unknown[];
  readonly problems: readonly JsonError[];
  readonly warnings: readonly string[];
}

export interface Difference {
  readonly connector: string;
  readonly change: 'create' | 'add' | 'change' | 'remove';
  readonly setting: string;
  readonly old: string | undefined;
  readonly new: string | undefined;
}

/** Lets the worker validate a definition, and notes its warnings. */
export async function checkDefinition(
  context: Context,
  rest: Rest,
  definition: Definition,
): Promise<CheckedDefinition> {
  const { name, config } = definition;
  const plugin = config.get('connector.class')?.trim() ?? '';
  const result = await rest('PUT', ['connector-plugins', plugin, 'config', 'validate'], {
    body: { name, ...Object.fromEntries(config) },
  });
  const fields = listIn(result, 'configs');
  const nameOf = (field: unknown): string => textIn(field, 'definition', 'name');
  const known = new Set(fields.map(nameOf));
  // Kafka's workers, and older ones, judge no names.
  const warnings =
    valueIn(result, 'warnings') === undefined
      ? [...config.keys()]
          .filter((setting) => !known.has(setting))
          .map((setting) => `the worker does not know the setting ${shortened(setting)}`)
      : warningsIn(result);
  for (const warning of warnings) context.note(`${name}: ${warning}`);
  const problems = fields.flatMap((field) =>
    listIn(field, 'value', 'errors').map((problem) => ({
      name,
      code: 'INVALID_CONFIG',
      message: `${name}: ${textIn(field, 'value', 'name')}: ${textIn(problem)}`,
    })),
  );
  return {
    ...definition,
    problems,
    warnings,
    unchangedSecrets: valueIn(result, 'unchanged_secrets') === undefined ? [] : listIn(result, 'unchanged_secrets'),
    visible: new Set(fields.filter(isVisible).map(nameOf)),
  };
}

function isVisible(field: unknown): boolean {
  return textIn(field, 'definition', 'type') !== 'PASSWORD' && textIn(field, 'value', 'value') !== HIDDEN;
}

/** Returns the settings that differ, without their passwords. */
export function differencesOf(
  { name, config, visible, unchangedSecrets }: CheckedDefinition,
  current: ReadonlyMap<string, string> | undefined,
): Difference[] {
  const settings = [...new Set([...config.keys(), ...(current?.keys() ?? [])])];
  return settings
    .filter((setting) => setting !== 'name' && config.get(setting) !== current?.get(setting))
    .filter((setting) => current === undefined || !unchangedSecrets.includes(setting))
    .map((setting) => {
      const shown = (value: string | undefined): string | undefined =>
        value && (visible.has(setting) ? withoutPassword(value) : HIDDEN);
      const change =
        current === undefined ? 'create' : !current.has(setting) ? 'add' : config.has(setting) ? 'change' : 'remove';
      return { connector: name, change, setting, old: shown(current?.get(setting)), new: shown(config.get(setting)) };
    });
}

/** A setting that is no password may be a URL with one. */
function withoutPassword(value: string): string {
  return value.replace(/(:\/\/[^/:@]*:)[^/]*@/g, `$1${HIDDEN}@`).replace(/(password=)[^&;]*/gi, `$1${HIDDEN}`);
}

/** The settings of a connector, with the worker's whole description of it. */
type StoredConfig = ReadonlyMap<string, string> & { readonly info: unknown };

/** Returns the configurations by the names of their connectors. */
export async function storedConfigs(rest: Rest): Promise<ReadonlyMap<string, StoredConfig>> {
  const configOf = (info: unknown): StoredConfig =>
    Object.assign(new Map(entriesIn(info, 'config').map(([setting, value]) => [setting, String(value)])), { info });
  const connectors = entriesIn(await rest('GET', ['connectors'], { query: 'expand=info&expand=version' }));
  return new Map(connectors.map(([name, connector]) => [name, configOf(valueIn(connector, 'info'))]));
}

/** Stores a definition, unless the connector has changed since it was read as `current`. */
export async function storeDefinition(
  rest: Rest,
  definition: Definition,
  current: StoredConfig | undefined,
): Promise<void> {
  const { name, initialState } = definition;
  const config = Object.fromEntries(definition.config);
  if (current === undefined)
    await rest('POST', ['connectors'], { body: { name, config, initial_state: initialState } });
  else await rest('PUT', ['connectors', name, 'config'], { body: config, ...expectedVersion(current.info) });
}
