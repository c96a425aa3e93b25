import { present, quoted } from '@moldau/base';
import type { ConnectRecord } from '../data/record.ts';
import { roundedRecord } from '../data/rounding.ts';
import { idleIf } from '../sdk/built-in.ts';
import { type ConfigField, field, type RawConfig } from '../sdk/config.ts';
import { ConfigError } from '../sdk/errors.ts';
import { configOf, parseConfig } from '../sdk/parse-config.ts';
import { findPlugin, type Plugin, type Predicate, type Transform, type TransformContext } from '../sdk/plugin.ts';
import { type ConfigPart, type ConfigReview, reviewConfig } from '../sdk/review-config.ts';
import { roundingFor } from '../sdk/rounding-for.ts';

/** Transforms, and predicates, of one connector. Validation does work for each. */
const ALIASES_MAX = 100;

/** One transform of a connector, behind its predicate. */
export interface ChainStep {
  readonly alias: string;
  /** Name of the plugin, for the headers of dead letters. */
  readonly plugin: string;
  readonly apply: Transform;
}

/** Returns the parts of a configuration that `transforms` and `predicates` name. */
export function chainParts(raw: RawConfig, plugins: readonly Plugin[]): ConfigPart[] {
  const { transforms = [], predicates = [] } = parseConfig(LISTS, raw).values;
  const used = new Set(transforms.map((alias) => raw[`transforms.${alias}.predicate`]?.trim()));
  const unused = predicates.filter((alias) => !used.has(alias)).map(quoted);
  const warnings = () => (unused.length > 0 ? { predicates: `No transform uses ${unused.join(' or ')}.` } : {});
  const parts: ConfigPart[] = [{ plugin: { config: LISTS, warnings } }];
  const entries = [
    ...transforms.map((alias) => ({
      prefix: `transforms.${alias}.`,
      group: `Transforms: ${alias}`,
      type: 'transformation' as const,
    })),
    ...predicates.map((alias) => ({
      prefix: `predicates.${alias}.`,
      group: `Predicates: ${alias}`,
      type: 'predicate' as const,
    })),
  ];
  for (const { prefix, group, type } of entries) {
    const check = (name: string): string | undefined =>
      findPlugin(plugins, [type], name)
        ? undefined
        : `This worker has no ${type} of that name. \`moldau connect plugins\` lists them.`;
    const config = {
      type: field.string({ doc: `Name of the ${type}.`, check }),
      ...(type === 'transformation' && conditionFields(predicates)),
    };
    const plugin = findPlugin(plugins, [type], raw[`${prefix}type`]?.trim() ?? '');
    parts.push({
      plugin: {
        config,
        warnings: ({ negate, predicate }) =>
          idleIf(negate === true && predicate === '', 'negate', 'without a predicate'),
      },
      prefix,
      group,
    });
    if (plugin !== undefined) parts.push({ plugin, prefix, group });
  }
  return parts;
}

/** Returns the plugins that `transforms` names, as far as the worker has them. */
export function transformsOf(raw: RawConfig, plugins: readonly Plugin[]): Plugin[] {
  const { transforms = [] } = parseConfig(LISTS, raw).values;
  return transforms.flatMap(
    (alias) => findPlugin(plugins, ['transformation'], raw[`transforms.${alias}.type`]?.trim() ?? '') ?? [],
  );
}

/** Validates `transforms`, `predicates` and the settings below them. */
export function checkChain(raw: RawConfig, plugins: readonly Plugin[]): ConfigReview {
  return reviewConfig(chainParts(raw, plugins), raw);
}

/** Creates the transforms of a connector, in their order. Throws `ConfigError`. */
export function createChain(raw: RawConfig, plugins: readonly Plugin[], task?: TransformContext): ChainStep[] {
  const { problems } = checkChain(raw, plugins);
  if (Object.keys(problems).length > 0) throw new ConfigError(problems);
  const { transforms, predicates } = configOf({ config: LISTS }, raw);
  const nameAt = (prefix: string): string => present(raw[`${prefix}type`], 'a checked type').trim();
  const predicateOf = (prefix: string): Predicate => {
    const plugin = present(findPlugin(plugins, ['predicate'], nameAt(prefix)), 'a checked predicate');
    const test = plugin.create(configOf(plugin, raw, prefix));
    const round = roundingFor(plugin, roundedRecord<ConnectRecord>);
    return (record) => test(round(record));
  };
  return transforms.map((alias) => {
    const prefix = `transforms.${alias}.`;
    const plugin = present(findPlugin(plugins, ['transformation'], nameAt(prefix)), 'a checked transform');
    const change = plugin.create(configOf(plugin, raw, prefix), {
      warn: (key, text) => task?.warn(prefix + key, text && `transforms.${alias}: ${text}`),
    });
    const round = roundingFor(plugin, roundedRecord<ConnectRecord>);
    const transform: Transform = (record) => change(round(record));
    const { predicate, negate } = configOf({ config: conditionFields(predicates) }, raw, prefix);
    if (predicate === '') return { alias, plugin: plugin.name, apply: transform };
    const test = predicateOf(`predicates.${predicate}.`);
    return {
      alias,
      plugin: plugin.name,
      apply: (record: ConnectRecord) => (test(record) === negate ? record : transform(record)),
    };
  });
}

function checkAliases(aliases: readonly string[]): string | undefined {
  if (aliases.length > ALIASES_MAX) return `The list may have at most ${ALIASES_MAX} names.`;
  return new Set(aliases).size < aliases.length ? 'The list has a name twice.' : undefined;
}

const LISTS = {
  transforms: field.list({
    doc: 'Your names for the transforms, in the order in which they apply.',
    default: [],
    importance: 'low',
    group: 'Transforms',
    check: checkAliases,
  }),
  predicates: field.list({
    doc: 'Your names for the predicates that the transforms use.',
    default: [],
    importance: 'low',
    group: 'Predicates',
    check: checkAliases,
  }),
};

function conditionFields(predicates: readonly string[]): {
  predicate: ConfigField<string>;
  negate: ConfigField<boolean>;
} {
  return {
    predicate: field.string({
      doc: 'The transform applies only to records for which this predicate holds.',
      default: '',
      check: (alias) => (predicates.includes(alias) ? undefined : 'The list `predicates` does not have this name.'),
    }),
    negate: field.boolean({ doc: 'The transform applies to the other records.', default: false }),
  };
}
