import { nearestName, shortened } from '@moldau/base';
import { isSecret } from '../configs/config-definition.ts';
import { canonicalValue } from '../configs/config-value.ts';
import { insteadOfKafkaConfig } from '../configs/kafka-configs.ts';
import { withConfigDirectory } from './config-directory.ts';
import { SETTING_DEFINITIONS } from './definitions.ts';
import { Faults } from './faults.ts';
import { prefixedDefinition } from './listener-prefix.ts';
import { literalDoubt } from './literal-values.ts';
import { parseProperties } from './properties.ts';
import { ConfigError, parseSetting, type SettingDefinition, Settings, type SettingValue } from './setting.ts';

/** Sources of settings. Later ones win: file, environment, `--set`. */
export interface SettingSources {
  /** `directory` is the absolute path of the file's folder, if the text comes from a disk. */
  readonly file?: { readonly path: string; readonly text: string; readonly directory?: string };
  /** Variables that start with `MOLDAU_` are settings; others are ignored. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Settings as `name=value`. */
  readonly sets: readonly string[];
}

interface GivenSetting {
  readonly text: string;
  readonly where: string;
}

export interface ReadSettings {
  readonly settings: Settings;
  /** The settings with different values in two sources (KIP-1137). A user may take the overridden value for the one in force. */
  readonly warnings: string[];
  /** The settings whose value may contain quotes or a comment by mistake. */
  readonly doubts: string[];
  /** Says which settings are given only as variables for Kafka, and so have no effect. */
  readonly unread: string | undefined;
}

const ENV_PREFIX = 'MOLDAU_';
/** Of the images of Kafka. The longer one is Bitnami's. */
const KAFKA_PREFIX = /^KAFKA_(CFG_)?/;
/** A file with more wrong names is no file of settings, and each costs a search for the nearest one. */
const PROBLEMS_MAX = 50;

/** Variables of the command-line tool, which may also be set for a server. */
const ENV_OF_OTHERS: ReadonlySet<string> = new Set([
  'MOLDAU_BOOTSTRAP_SERVER',
  'MOLDAU_PROFILE',
  'MOLDAU_COMMAND_CONFIG',
  'MOLDAU_CONFIG_DIR',
  ...['URL', 'USER', 'PASSWORD', 'TOKEN', 'CA', 'ENCODER_SECRET'].map((name) => `MOLDAU_REGISTRY_${name}`),
  ...['URL', 'USER', 'PASSWORD', 'CA', 'SECRET_KEYS'].map((name) => `MOLDAU_CONNECT_${name}`),
]);

/** Kubernetes gives each container these variables for each service of its namespace, such as one that is called `moldau`. */
const SERVICE_LINK = /^(SERVICE_HOST|SERVICE_PORT(_\w+)?|PORT(_\d+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?)?)$/;

const BY_NAME: ReadonlyMap<string, SettingDefinition> = new Map(SETTING_DEFINITIONS.map((one) => [one.name, one]));
const BY_VARIABLE: ReadonlyMap<string, string> = new Map(
  SETTING_DEFINITIONS.map(({ name }) => [environmentVariable(name), name]),
);

const SECRET_NAMES = SETTING_DEFINITIONS.filter(({ type }) => isSecret(type)).map(({ name }) => name);

/** Returns the variable of a setting: `MOLDAU_NODE_ID` for `node.id`. */
function environmentVariable(name: string): string {
  return ENV_PREFIX + name.toUpperCase().replaceAll('.', '_');
}

/**
 * Merges the sources and checks each value by its definition. All faults are reported together.
 *
 * @param later takes the faults, for a caller that has more to check
 * @throws ConfigError for unknown names and invalid values
 */
export function readSettings(sources: SettingSources, later?: Faults): ReadSettings {
  const faults = later ?? new Faults();
  const warnings: string[] = [];
  const doubts: string[] = [];
  const given = new Map<string, GivenSetting>();
  const definitions = new Map(BY_NAME);
  const give = (definition: SettingDefinition, text: string, where: string): void => {
    const { name, type } = definition;
    const before = given.get(name);
    if (before && before.text !== text) {
      const shown = (value: string): string => (isSecret(type) ? '' : ` (${shortened(value)})`);
      warnings.push(`${name} is set twice: ${where}${shown(text)} wins over ${before.where}${shown(before.text)}`);
    }
    definitions.set(name, definition);
    given.set(name, { text, where });
  };
  for (const source of [fileEntries(sources), environmentEntries(sources), setEntries(sources)]) {
    const seen = new Map<string, string>();
    for (const { name: written, text, where } of source) {
      if (faults.count >= PROBLEMS_MAX) {
        faults.add(`${where} and the rest are not checked`);
        throw faults.error();
      }
      const definition = BY_NAME.get(written) ?? prefixedDefinition(written);
      const name = definition?.name ?? written;
      const twice = seen.get(name);
      if (definition === undefined) faults.add(unknownSetting(name, where));
      else if (twice !== undefined) faults.add(`${name} is set twice: ${twice} and ${where}. Keep one of them`);
      else give(definition, canonicalValue(definition, text), where);
      seen.set(name, where);
    }
  }
  const values = new Map<string, SettingValue | ConfigError>();
  for (const definition of definitions.values()) {
    const entry = given.get(definition.name);
    const text = entry?.text ?? definition.default;
    if (text === undefined) continue;
    const doubt = entry && literalDoubt(entry.text);
    if (entry && doubt) doubts.push(`the value of ${definition.name} (${entry.where}) ${doubt}`);
    try {
      values.set(definition.name, parseSetting(definition, text, entry?.where ?? 'default'));
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      values.set(definition.name, error);
      faults.add(error.message);
    }
  }
  if (later === undefined && faults.count > 0) throw faults.error();
  return {
    settings: new Settings(values, new Map([...given].map(([name, { text }]) => [name, text]))),
    warnings,
    doubts,
    unread: unreadVariables(sources, given),
  };
}

function unreadVariables({ env }: SettingSources, given: ReadonlyMap<string, GivenSetting>): string | undefined {
  const renamings = Object.keys(env).flatMap((variable) => {
    const own = variable.replace(KAFKA_PREFIX, ENV_PREFIX);
    const name = BY_VARIABLE.get(own);
    return own === variable || name === undefined || given.has(name) ? [] : `${variable} to ${own}`;
  });
  if (renamings.length === 0) return undefined;
  return `the variables of a node begin with ${ENV_PREFIX}: rename ${renamings.join(', ')}`;
}

/**
 * Returns the settings as they are given, also invalid ones, for a report that others read. The values of secrets are
 * undefined. So is an unknown name with its value, because it may be a misspelt secret or a stray line of a key.
 *
 * @throws ConfigError if the file cannot be parsed
 */
export function publicSettings(
  sources: SettingSources,
): { readonly name: string | undefined; readonly text: string | undefined; readonly where: string }[] {
  return [...fileEntries(sources), ...environmentEntries(sources), ...setEntries(sources)].map(
    ({ name, text, where }) => {
      const definition = BY_NAME.get(name) ?? prefixedDefinition(name);
      // A line that ends with a backslash by mistake takes in the next one.
      const isPublic = definition !== undefined && !SECRET_NAMES.some((secret) => text.includes(secret));
      return { name: definition?.name, text: isPublic && !isSecret(definition.type) ? text : undefined, where };
    },
  );
}

interface Entry extends GivenSetting {
  readonly name: string;
}

function fileEntries({ file }: SettingSources): Entry[] {
  if (!file) return [];
  return parseProperties(file.text, file.path).map(({ name, value, line }) => ({
    name,
    text: file.directory === undefined ? value : withConfigDirectory({ name, value }, file.directory),
    where: `${file.path}:${line}`,
  }));
}

function environmentEntries({ env }: SettingSources): Entry[] {
  const entries: Entry[] = [];
  for (const [variable, text] of Object.entries(env)) {
    if (!variable.startsWith(ENV_PREFIX) || ENV_OF_OTHERS.has(variable) || text === undefined) continue;
    if (isServiceLink(variable, env)) continue;
    const name = BY_VARIABLE.get(variable) ?? variable.slice(ENV_PREFIX.length).toLowerCase().replaceAll('_', '.');
    entries.push({ name, text, where: `environment ${variable}` });
  }
  return entries;
}

/** The host of the service must be there too: a `MOLDAU_PORT` alone is somebody's mistake. */
function isServiceLink(variable: string, env: SettingSources['env']): boolean {
  return [...variable.matchAll(/_/g)].some(
    ({ index }) =>
      SERVICE_LINK.test(variable.slice(index + 1)) && env[`${variable.slice(0, index)}_SERVICE_HOST`] !== undefined,
  );
}

function setEntries({ sets }: SettingSources): Entry[] {
  return sets.map((set) => {
    const equals = set.indexOf('=');
    if (equals < 1) throw new ConfigError(`--set needs name=value, not ${JSON.stringify(set)}`);
    return { name: set.slice(0, equals), text: set.slice(equals + 1), where: '--set' };
  });
}

function unknownSetting(name: string, where: string): string {
  // A key that lacks the backslashes at its line ends must not be printed.
  if (/^[A-Za-z\d+/]{20,}$/.test(name)) return `${where} looks like a line of PEM text: end the line before it with \\`;
  const shown = shortened(name);
  const instead = insteadOfKafkaConfig('node', name);
  if (instead !== undefined) return `${shown} (${where}) is a setting of Kafka that Moldau does not have. ${instead}`;
  const near = nearestName(shown, BY_NAME.keys());
  const hint = near ? `Did you mean ${near}?` : 'See docs/reference/settings.md';
  return `${shown} (${where}) is not a setting of Moldau. ${hint}`;
}
