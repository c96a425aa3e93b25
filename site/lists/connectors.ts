import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  BUILT_IN_PLUGINS,
  COMMON_FIELDS,
  COMMON_SETTINGS,
  type ConfigField,
  type ConfigSchema,
  type ForeignSettings,
  OTHER_OVERRIDES,
  type Plugin,
  SINK_FIELDS,
  SOURCE_FIELDS,
} from '@moldau/connect';
import * as shipped from '@moldau/connectors';
import { quoted, table } from './table.ts';

const ROOT = join(import.meta.dirname, '../..');
const TESTS = ['packages/services/connectors/test/*.ts', 'test-e2e/connectors/*.ts'];
const FEATURES = ['delivers', 'resumes', 'lost server', 'bad input', 'bad config', 'tasks', 'tombstones'];
const SECTIONS: Readonly<Record<string, readonly Plugin['type'][]>> = {
  Connectors: ['source', 'sink'],
  Converters: ['converter', 'header_converter'],
  Transforms: ['transformation'],
  Predicates: ['predicate'],
};

const shortName = ({ name }: Plugin): string => name.slice(name.lastIndexOf('.') + 1);
const plugins = [
  ...Object.values(shipped)
    .flat()
    .filter((each) => typeof each === 'object'),
  ...BUILT_IN_PLUGINS,
]
  .filter(({ name }) => !name.endsWith('$Key'))
  .sort((one, other) => shortName(one).localeCompare(shortName(other), 'en'));
export const CONNECTORS: readonly Plugin[] = plugins.filter(({ type }) => type === 'source' || type === 'sink');

/** Returns the tested features of the connectors, and a section with the settings of each plugin. */
export function connectorList(): string {
  const tested = testedFeatures();
  const blocks = [
    '## Tested features',
    'Each ✓ is a test whose name starts with the connector and the feature, such as `FileSink: bad input`.',
    table(
      ['connector', ...FEATURES],
      CONNECTORS.map(({ name }) => [
        `[${name}](#${name.toLowerCase()})`,
        ...FEATURES.map((feature) => (tested.has(`${name}: ${feature}`) ? '✓' : '')),
      ]),
    ),
    '## Settings of every connector',
    settings(COMMON_FIELDS),
    'Sources also have:',
    settings(SOURCE_FIELDS),
    'Sinks also have:',
    settings(SINK_FIELDS),
    ...foreign(COMMON_SETTINGS.foreign),
    'Below `producer.override.`, `consumer.override.` and `admin.override.`:',
    ...foreign(OTHER_OVERRIDES),
    ...Object.entries(SECTIONS).flatMap(([title, types]) => [
      `## ${title}`,
      ...plugins.filter(({ type }) => types.includes(type)).flatMap(section),
    ]),
  ];
  return blocks.join('\n\n');
}

/** Returns the starts of the names of all tests, such as `FileSink: bad input`. */
export function testedFeatures(): Set<string> {
  const start = new RegExp(`(?:\\btest|\\))\\(\\s*['"\`](\\w+: (?:${FEATURES.join('|')}))\\b`, 'g');
  const sources = globSync(TESTS, { cwd: ROOT }).map((file) => readFileSync(join(ROOT, file), 'utf8'));
  return new Set(sources.flatMap((source) => [...source.matchAll(start)].map(([, name = '']) => name)));
}

/** Returns what stored configurations rely on: a line for each plugin, and one for each setting that it accepts. */
export function connectorNames(): string[] {
  const lines = (title: string, config: ConfigSchema, others: ForeignSettings = {}): string[] => [
    title,
    ...Object.entries(config).map(([name, field]) => {
      const given = field.default === undefined ? 'required' : `= ${JSON.stringify(String(field.default))}`;
      return `  ${[name, ...(field.aliases ?? [])].join(', ')} (${values(field)}) ${given}`;
    }),
    ...[...(others.noBearing ?? []), ...(others.warned ?? [])].map(({ names }) => `  ${names.join(', ')}`),
    ...(others.unsupported ?? []).flatMap(({ names, harmless }) =>
      harmless === undefined ? [] : `  ${names.join(', ')} (${harmless.join(', ')})`,
    ),
  ];
  return [
    ...lines('every connector', COMMON_FIELDS, COMMON_SETTINGS.foreign),
    ...lines('every source', SOURCE_FIELDS),
    ...lines('every sink', SINK_FIELDS),
    ...lines('overrides', {}, OTHER_OVERRIDES),
    ...plugins.flatMap((each) => lines([each.name, ...(each.aliases ?? [])].join(', '), each.config, each.foreign)),
  ];
}

function section(plugin: Plugin): string[] {
  const title = shortName(plugin);
  const others = [plugin.name, ...(plugin.aliases ?? [])].filter((name) => name !== title).map((name) => `\`${name}\``);
  const owner = shortName(plugins.find((each) => plugin.foreign && each.foreign === plugin.foreign) ?? plugin);
  const text = plugin.description + (others.length === 0 ? '' : ` Also named ${others.join(', ')}.`);
  return [
    `### ${title}`,
    text,
    ...(Object.keys(plugin.config).length === 0 ? [] : [settings(plugin.config)]),
    ...(owner === title ? foreign(plugin.foreign) : [`Other settings are as in [${owner}](#${owner.toLowerCase()}).`]),
  ];
}

function foreign({ noBearing = [], warned = [], unsupported = [] }: ForeignSettings = {}): string[] {
  const rows = [
    ...noBearing.map(({ names, why }) => [quoted(names), 'no bearing', why]),
    ...warned.map(({ names, why, harmless }) => [
      quoted(names),
      `warning${harmless ? ` unless ${quoted(harmless)}` : ''}`,
      why,
    ]),
    ...unsupported.map(({ names, instead, harmless }) => [
      quoted(names),
      harmless === undefined ? 'refused' : `only ${quoted(harmless)}`,
      instead,
    ]),
  ];
  return rows.length === 0 ? [] : [table(['other settings', 'here', 'reason, or what to do'], rows)];
}

function settings(schema: ConfigSchema): string {
  const shown = (value: unknown): string =>
    value === undefined ? 'required' : String(value) && `\`${String(value).replaceAll('\n', '\\n')}\``;
  return table(
    ['setting', 'values', 'default', 'meaning'],
    Object.entries(schema).map(([name, field]) => [
      quoted([name, ...(field.aliases ?? [])]),
      values(field),
      shown(field.default),
      field.doc,
    ]),
  );
}

function values({ type, choices, min, max }: ConfigField<unknown>): string {
  if (choices !== undefined) return choices.map((choice) => choice || 'empty').join(', ');
  if (min !== undefined) return max === undefined ? `≥ ${min}` : `${min} to ${max}`;
  const words = {
    string: 'text',
    password: 'secret',
    boolean: 'true, false',
    list: 'list',
    int: 'integer',
    long: 'integer',
    double: 'number',
  };
  return max === undefined ? words[type] : `≤ ${max}`;
}
