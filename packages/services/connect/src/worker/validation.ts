/** Validates the whole configuration of a connector: the worker's settings, the plugin's, converters and transforms. */
import type { ConfigField, ConfigProblems, ConfigSchema, RawConfig } from '../sdk/config.ts';
import type { Connector } from '../sdk/connector.ts';
import { type Configurable, checkConfig, configOf, parseConfig } from '../sdk/parse-config.ts';
import { findPlugin, type Plugin } from '../sdk/plugin.ts';
import type { ConnectorPlan } from '../storage/connector-record.ts';
import { checkChain } from '../transforms/chain.ts';
import { resolveConfig } from './config-providers.ts';
import { COMMON_FIELDS, SINK_FIELDS, SOURCE_FIELDS } from './connector-settings.ts';
import { passwordsOf, secretRedactor } from './secrets.ts';
import { ruleFields } from './topic-creation.ts';
import type { ConfigProviders } from './worker-options.ts';

/** A configuration is stored in one record. */
const CONFIG_BYTES_MAX = 262_144;
const RULES_MAX = 100;
const UNKNOWN_PLUGIN = 'This worker has no such plugin. `moldau connect plugins` lists them.';

/** The types of plugins that each setting may name. */
export const CONVERTER_TYPES = {
  'key.converter': ['converter'],
  'value.converter': ['converter'],
  'header.converter': ['header_converter', 'converter'],
} as const;
const CONVERTERS = ['key.converter', 'value.converter', 'header.converter'] as const;

export interface ValidationParts {
  readonly plugins: readonly Plugin[];
  readonly groupId: string;
  readonly connectorDefaults: RawConfig;
  readonly configProviders: ConfigProviders;
}

export interface Validation {
  /** Every setting that applies, by its full name. */
  readonly fields: ConfigSchema;
  readonly problems: ConfigProblems;
  /** The configuration with the worker's defaults. */
  readonly unresolved: RawConfig;
  /** The configuration with the values of providers too. */
  readonly resolved: RawConfig;
  readonly secrets: readonly string[];
  /** Present if there is no problem. */
  readonly plan: ConnectorPlan | undefined;
}

export function findConnector(plugins: readonly Plugin[], config: RawConfig): Connector | undefined {
  return findPlugin(plugins, ['source', 'sink'], config['connector.class']?.trim() ?? '');
}

export async function validate(raw: RawConfig, parts: ValidationParts): Promise<Validation> {
  const provided = await resolveConfig(withDefaults(raw, parts.connectorDefaults), parts.configProviders);
  const connector = findConnector(parts.plugins, provided.config);
  const own = connector && parseConfig(connector.config, provided.config).config;
  const defaults = (own && connector.defaults?.(own)) ?? {};
  const unresolved = withDefaults(withDefaults(raw, defaults), parts.connectorDefaults);
  const resolved = Object.fromEntries(
    Object.entries(unresolved).map(([name, text]) => [
      name,
      name in defaults && !(name in raw) ? text : (provided.config[name] ?? text),
    ]),
  );
  const { fields, problems } = check(connector, resolved, parts);
  if (Buffer.byteLength(JSON.stringify(raw)) > CONFIG_BYTES_MAX)
    problems.set('name', `The configuration has more than ${CONFIG_BYTES_MAX} bytes.`);
  const secrets = [...provided.secrets, ...passwordsOf(fields, resolved)];
  const hide = secretRedactor(secrets);
  const all = [...[...problems].map(([name, problem]) => [name, hide(problem)]), ...Object.entries(provided.problems)];
  const plan = connector && all.length === 0 ? { config: raw, ...planOf(connector, resolved) } : undefined;
  return { fields, problems: Object.fromEntries(all), unresolved, resolved, secrets, plan };
}

/** Adds the worker's defaults. A connector that names its own converter gets no settings of the worker's converter. */
function withDefaults(raw: RawConfig, defaults: RawConfig): RawConfig {
  const own = CONVERTERS.filter((name) => name in raw);
  const kept = Object.entries(defaults).filter(([name]) => !own.some((prefix) => name.startsWith(prefix)));
  return { ...Object.fromEntries(kept), ...raw };
}

function check(
  connector: Connector | undefined,
  config: RawConfig,
  { plugins, groupId }: ValidationParts,
): { readonly fields: ConfigSchema; readonly problems: Map<string, string> } {
  const fields = new Map<string, ConfigField<unknown>>();
  const problems = new Map<string, string>();
  const add = (part: Configurable, prefix = ''): void => {
    for (const [name, field] of Object.entries(part.config)) fields.set(prefix + name, field);
    for (const [name, problem] of Object.entries(checkConfig(part, config, prefix).problems))
      problems.set(name, problem);
  };
  add({ config: COMMON_FIELDS });
  const common = parseConfig(COMMON_FIELDS, config).values;
  if (connector === undefined) problems.set('connector.class', problems.get('connector.class') ?? UNKNOWN_PLUGIN);
  else add(connector);
  for (const name of CONVERTERS) {
    const converter = findPlugin(plugins, CONVERTER_TYPES[name], common[name] ?? '');
    if (converter === undefined) problems.set(name, UNKNOWN_PLUGIN);
    else add(converter, `${name}.`);
  }
  const chain = checkChain(config, plugins);
  for (const [name, field] of Object.entries(chain.fields)) fields.set(name, field);
  for (const [name, problem] of Object.entries(chain.problems)) problems.set(name, problem);

  if (connector?.type === 'source') {
    add({ config: SOURCE_FIELDS });
    const source = parseConfig(SOURCE_FIELDS, config).values;
    const groups = source['topic.creation.groups'] ?? [];
    if (groups.length > RULES_MAX) problems.set('topic.creation.groups', `At most ${RULES_MAX} rules are allowed.`);
    else for (const group of ['default', ...groups]) add({ config: ruleFields(group) }, `topic.creation.${group}.`);
    if (
      problems.size === 0 &&
      source['exactly.once.support'] === 'required' &&
      !planOf(connector, config).isExactlyOnce
    )
      problems.set('exactly.once.support', 'The connector cannot deliver exactly once with this configuration.');
  } else if (connector !== undefined) {
    add({ config: SINK_FIELDS });
    const sink = parseConfig(SINK_FIELDS, config).config;
    if (sink !== undefined && sink.topics.length > 0 === (sink['topics.regex'] !== ''))
      problems.set('topics', 'A sink needs either topics or topics.regex.');
    if (sink?.topics.includes(common['errors.deadletterqueue.topic.name'] ?? ''))
      problems.set('errors.deadletterqueue.topic.name', 'The sink must not read its own dead letters.');
    if (sinkGroup(common.name ?? '') === groupId)
      problems.set('name', 'The group of this sink is that of the workers.');
  }
  // To ignore one of these would send records elsewhere, or under another login, than the configuration says.
  for (const name of Object.keys(config))
    if (/^(producer|consumer|admin)\.override\./.test(name) && !fields.has(name))
      problems.set(name, 'This setting of the client cannot be overridden.');
  return { fields: Object.fromEntries(fields), problems };
}

function planOf(connector: Connector, config: RawConfig): Omit<ConnectorPlan, 'config'> {
  const tasksMax = configOf({ config: COMMON_FIELDS }, config)['tasks.max'];
  if (connector.type === 'sink') return { type: 'sink', taskCount: tasksMax, isExactlyOnce: false };
  const own = configOf(connector, config);
  const isWanted = configOf({ config: SOURCE_FIELDS }, config)['exactly.once.support'] !== 'disabled';
  return {
    type: 'source',
    taskCount: Math.max(1, Math.min(tasksMax, Math.floor(connector.tasksMax?.(own) || 1))),
    isExactlyOnce: isWanted && connector.isExactlyOnce?.(own) === true,
  };
}

export function sinkGroup(connector: string): string {
  return `connect-${connector}`;
}
