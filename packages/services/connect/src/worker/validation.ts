/** Validates the whole configuration of a connector: the worker's settings, the plugin's, converters and transforms. */
import { isDeepStrictEqual } from 'node:util';
import { quoted } from '@moldau/base';
import type { ConfigProblems, ConfigSchema, RawConfig } from '../sdk/config.ts';
import type { Connector } from '../sdk/connector.ts';
import { configOf, parseConfig } from '../sdk/parse-config.ts';
import { findPlugin, type Plugin } from '../sdk/plugin.ts';
import { type ConfigPart, type ConfigReview, reviewConfig } from '../sdk/review-config.ts';
import type { ConnectorPlan } from '../storage/connector-record.ts';
import { chainParts } from '../transforms/chain.ts';
import { OTHER_OVERRIDES, OVERRIDE_PREFIXES } from './client-overrides.ts';
import { providerWarnings, resolveConfig } from './config-providers.ts';
import { COMMON_FIELDS, COMMON_SETTINGS, SINK_FIELDS, SOURCE_FIELDS } from './connector-settings.ts';
import { passwordsOf, secretRedactor } from './secrets.ts';
import { rulePart } from './topic-creation.ts';
import type { ConfigProviders } from './worker-options.ts';

/** A configuration is stored in one record. */
const CONFIG_BYTES_MAX = 262_144;
const RULES_MAX = 100;
export const GROUP_ID = 'consumer.override.group.id';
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
  readonly warnings: ConfigProblems;
  /** The names among the problems without which a stored connector runs. */
  readonly dispensable: readonly string[];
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

/** Validates what a request would store. Deployments send the stored configuration again and again. */
export function validateChange(
  change: { readonly stored: RawConfig; readonly wanted: RawConfig },
  parts: ValidationParts,
): Promise<Validation> {
  return (isDeepStrictEqual(change.stored, change.wanted) ? validateStored : validate)(change.wanted, parts);
}

/** Validates a stored configuration. What an earlier version accepted and ignored is left out, with a warning. */
export async function validateStored(raw: RawConfig, parts: ValidationParts): Promise<Validation> {
  const whole = await validate(raw, parts);
  const dropped = new Set(whole.dispensable.filter((name) => name in raw || name in parts.connectorDefaults));
  if (dropped.size === 0) return whole;
  const without = (config: RawConfig): RawConfig =>
    Object.fromEntries(Object.entries(config).filter(([name]) => !dropped.has(name)));
  const rest = await validateStored(without(raw), { ...parts, connectorDefaults: without(parts.connectorDefaults) });
  const warnings = [...dropped].map((name) => [name, `The connector runs without it. ${whole.problems[name]}`]);
  return {
    ...rest,
    plan: rest.plan && { ...rest.plan, config: raw },
    warnings: { ...Object.fromEntries(warnings), ...rest.warnings },
  };
}

/** Validates a new or changed configuration. */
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
  const review = reviewConfig(partsOf(connector, resolved, parts.plugins), resolved);
  const { fields } = review;
  // A reference that cannot be resolved says nothing about its value.
  const dispensable = review.dispensable.filter((name) => !Object.hasOwn(provided.problems, name));
  const secrets = [...provided.secrets, ...passwordsOf(fields, resolved)];
  const hide = secretRedactor(secrets);
  const hidden = (texts: Iterable<readonly [string, string]>): ConfigProblems =>
    Object.fromEntries([...texts].map(([name, text]) => [name, hide(text)]));
  const found = problemsOf(review, connector, resolved, parts);
  if (Buffer.byteLength(JSON.stringify(raw)) > CONFIG_BYTES_MAX)
    found.set('name', `The configuration has more than ${CONFIG_BYTES_MAX} bytes.`);
  const problems = { ...hidden(found), ...provided.problems };
  const doubts = connector && { ...review.warnings, ...unlistedWarnings(review), ...providerWarnings(raw) };
  // The worker's defaults serve connectors of all kinds, so one connector need not know them.
  const warnings = hidden(Object.entries(doubts ?? {}).filter(([name]) => name in raw || name in fields));
  const isValid = connector !== undefined && Object.keys(problems).length === 0;
  const plan = isValid ? { config: raw, ...planOf(connector, resolved) } : undefined;
  return { fields, problems, warnings, dispensable, unresolved, resolved, secrets, plan };
}

/** Adds the worker's defaults. A connector that names its own converter gets no settings of the worker's converter. */
function withDefaults(raw: RawConfig, defaults: RawConfig): RawConfig {
  const own = CONVERTERS.filter((name) => name in raw);
  const kept = Object.entries(defaults).filter(([name]) => !own.some((prefix) => name.startsWith(prefix)));
  return { ...Object.fromEntries(kept), ...raw };
}

/** Returns the parts that share the configuration of a connector. */
function partsOf(connector: Connector | undefined, config: RawConfig, plugins: readonly Plugin[]): ConfigPart[] {
  const common = parseConfig(COMMON_FIELDS, config).values;
  const parts: ConfigPart[] = [
    { plugin: COMMON_SETTINGS },
    ...OVERRIDE_PREFIXES.map((prefix) => ({ plugin: { config: {}, foreign: OTHER_OVERRIDES }, prefix })),
  ];
  if (connector !== undefined) parts.push({ plugin: connector });
  for (const name of CONVERTERS) {
    const plugin = findPlugin(plugins, CONVERTER_TYPES[name], common[name] ?? '');
    if (plugin !== undefined) parts.push({ plugin, prefix: `${name}.` });
  }
  parts.push(...chainParts(config, plugins));
  if (connector?.type === 'sink') parts.push({ plugin: { config: SINK_FIELDS } });
  if (connector?.type === 'source') {
    const groups = parseConfig(SOURCE_FIELDS, config).values['topic.creation.groups'] ?? [];
    parts.push({ plugin: { config: SOURCE_FIELDS } }, ...['default', ...groups.slice(0, RULES_MAX)].map(rulePart));
  }
  return parts;
}

/** Returns the problems of the parts, and those that concern several parts. */
function problemsOf(
  review: ConfigReview,
  connector: Connector | undefined,
  config: RawConfig,
  { plugins, groupId }: ValidationParts,
): Map<string, string> {
  const problems = new Map(Object.entries(review.problems));
  const common = parseConfig(COMMON_FIELDS, config).values;
  if (connector === undefined) problems.set('connector.class', problems.get('connector.class') ?? UNKNOWN_PLUGIN);
  for (const name of CONVERTERS)
    if (!findPlugin(plugins, CONVERTER_TYPES[name], common[name] ?? '')) problems.set(name, UNKNOWN_PLUGIN);
  if (connector?.type === 'source') {
    const source = parseConfig(SOURCE_FIELDS, config).values;
    const groups = source['topic.creation.groups'] ?? [];
    if (groups.length > RULES_MAX) problems.set('topic.creation.groups', `At most ${RULES_MAX} rules are allowed.`);
    if (
      problems.size === 0 &&
      source['exactly.once.support'] === 'required' &&
      !planOf(connector, config).isExactlyOnce
    )
      problems.set('exactly.once.support', 'The connector cannot deliver exactly once with this configuration.');
  } else if (connector !== undefined) {
    const sink = parseConfig(SINK_FIELDS, config).config;
    if (sink !== undefined && sink.topics.length > 0 === (sink['topics.regex'] !== ''))
      problems.set('topics', 'A sink needs either topics or topics.regex.');
    if (sink?.topics.includes(common['errors.deadletterqueue.topic.name'] ?? ''))
      problems.set('errors.deadletterqueue.topic.name', 'The sink must not read its own dead letters.');
    if (sinkGroup(common.name ?? '', config) === groupId)
      problems.set(config[GROUP_ID] ? GROUP_ID : 'name', 'The group of this sink is that of the workers.');
  }
  return problems;
}

/** Returns warnings about the settings of transforms, predicates and rules that their lists do not have. */
function unlistedWarnings({ unknown, fields }: ConfigReview): ConfigProblems {
  const ownerOf = (name: string) => /^(transforms|predicates|topic\.creation)\.([^.]+)\./.exec(name) ?? [];
  const listed = new Set(Object.keys(fields).map((name) => ownerOf(name)[0]));
  return Object.fromEntries(
    unknown.flatMap((name) => {
      const [prefix, kind = '', alias = ''] = ownerOf(name);
      const list = kind === 'topic.creation' ? `${kind}.groups` : kind;
      return list in fields && !listed.has(prefix)
        ? [[name, `It has no effect. The list ${list} does not have ${quoted(alias)}.`]]
        : [];
    }),
  );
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

export function sinkGroup(connector: string, resolved: RawConfig): string {
  return resolved[GROUP_ID]?.trim() || `connect-${connector}`;
}
