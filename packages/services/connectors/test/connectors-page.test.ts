import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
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
import { expect, test } from 'vitest';
import * as shipped from '../src/index.ts';

const ROOT = fileURLToPath(new URL('../../../..', import.meta.url));
const PAGE = join(ROOT, 'docs/reference/connectors.md');
/** The page is generated from here on. */
const FIRST_HEADING = '## Tested features\n';
const FEATURES = ['delivers', 'resumes', 'lost server', 'bad input', 'bad config', 'tasks', 'tombstones'];
const FEATURES_OF_ALL = ['delivers', 'resumes', 'bad config'];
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
const connectors = plugins.filter(({ type }) => type === 'source' || type === 'sink');

/** The starts of the names of all tests, such as `FileSink: bad input`. */
const tested = new Set(
  ['packages/services/connectors/test', 'test-e2e/connectors']
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder))
        .filter((name) => name.endsWith('.ts'))
        .map((name) => readFileSync(join(ROOT, folder, name), 'utf8')),
    )
    .flatMap((source) =>
      [...source.matchAll(new RegExp(`(?:\\btest|\\))\\(\\s*['"\`](\\w+: (?:${FEATURES.join('|')}))\\b`, 'g'))].map(
        ([, name]) => name,
      ),
    ),
);

test('connectors page: each connector has tests of the features that apply to all', () => {
  const wanted = connectors.flatMap(({ name }) => FEATURES_OF_ALL.map((feature) => `${name}: ${feature}`));
  expect(wanted.filter((name) => !tested.has(name))).toEqual([]);
});

/** `vitest run PATH -u` writes the page again. */
test('connectors page: it has every setting as the source defines it, and marks only features that have a test', async () => {
  const [written] = readFileSync(PAGE, 'utf8').split(FIRST_HEADING);
  const blocks = [
    'Each ✓ is a test whose name starts with the connector and the feature, such as `FileSink: bad input`.',
    table(
      ['connector', ...FEATURES],
      connectors.map(({ name }) => [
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
  await expect(`${written}${FIRST_HEADING}\n${blocks.join('\n\n')}\n`).toMatchFileSnapshot(PAGE);
});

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

const quoted = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(', ');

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

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(head), `|${'---|'.repeat(head.length)}`, ...rows.map(line)].join('\n');
}
