/** The settings of the SQL source. */

import {
  type ConfigOf,
  type ConfigProblems,
  checkPattern,
  type Fields,
  type ForeignSettings,
  field,
} from '@moldau/connect';
import { ACCEPTED_GAPS } from '../../services/gap.ts';
import { idleSettings } from '../../services/setting-checks.ts';
import { DECIMAL_MODE } from '../column-type.ts';
import { CONNECTION_FIELDS, CONNECTION_FOREIGN, checkConnection, connectionWarnings } from '../connection.ts';
import { parseUrl } from '../jdbc-url.ts';
import { topicClash, topicName } from '../topic-name.ts';
import { GRANULARITIES, NUMERIC_MAPPINGS, type ValueRules } from './record.ts';

type SourceFields = typeof CONNECTION_FIELDS &
  Fields<
    Record<`table.${'whitelist' | 'blacklist' | 'include.list' | 'exclude.list' | 'types'}`, readonly string[]> &
      Record<'timestamp.column.name' | 'timestamp.columns.mapping' | 'incrementing.column.mapping', readonly string[]> &
      Record<'query' | 'query.masked' | 'schema.pattern' | 'catalog.pattern' | 'topic.prefix', string> &
      Record<'incrementing.column.name' | 'timestamp.initial', string> &
      Record<
        `${'table.poll' | 'poll' | 'timestamp.delay'}.interval.ms` | 'idle.transaction.wait.ms' | 'batch.max.rows',
        number
      > &
      Record<'validate.non.null' | 'numeric.precision.mapping', boolean> &
      Record<'mode', 'bulk' | 'incrementing' | 'timestamp' | 'timestamp+incrementing'> &
      Record<'accepted.gaps', readonly string[]> &
      Record<'decimal.handling.mode', ValueRules['decimals']> &
      Record<'numeric.mapping', ValueRules['numerics']> &
      Record<'timestamp.granularity', ValueRules['granularity']>
  >;

export type SourceConfig = ConfigOf<SourceFields>;

const RARE = { lenient: true, importance: 'low' } as const;
const PATTERNS = { default: [], check: (patterns: readonly string[]) => patterns.map(checkPattern).find(Boolean) };
const MAPPINGS = {
  ...RARE,
  default: [],
  check: (entries: readonly string[]) =>
    entries
      .map(mappingOf)
      .map(({ pattern, columns }) =>
        pattern === '' || columns.includes('') ? 'Write PATTERN:COLUMN.' : checkPattern(pattern),
      )
      .find(Boolean),
};
const TABLE_TYPES = ['TABLE', 'PARTITIONED TABLE', 'FOREIGN TABLE', 'VIEW', 'MATERIALIZED VIEW'];

export const SOURCE_FIELDS: SourceFields = {
  ...CONNECTION_FIELDS,
  'table.whitelist': field.list({
    doc: 'Tables or views to read, each as `TABLE` or `SCHEMA.TABLE`. Default: all that the next settings select.',
    default: [],
    importance: 'high',
  }),
  'table.blacklist': field.list({ doc: 'Tables to leave out, each as `TABLE` or `SCHEMA.TABLE`.', default: [] }),
  'table.include.list': field.list({
    ...PATTERNS,
    doc: 'Regular expressions for the tables to read. They match a whole name, with or without schema and database.',
  }),
  'table.exclude.list': field.list({ ...PATTERNS, doc: 'Regular expressions for the tables to leave out.' }),
  'schema.pattern': field.string({
    doc: "PostgreSQL's schemas to search, as a pattern of LIKE. Default: all.",
    default: '',
  }),
  'catalog.pattern': field.string({
    doc: "MariaDB's databases to search, as a pattern of LIKE. Default: that of the URL.",
    default: '',
  }),
  'table.types': field.list({
    ...RARE,
    doc: `What is read without \`table.whitelist\`: ${TABLE_TYPES.join(', ')}. A partition is a TABLE.`,
    default: ['TABLE'],
    check: (types) =>
      types.every((type) => TABLE_TYPES.includes(type.toUpperCase()))
        ? undefined
        : `The types are: ${TABLE_TYPES.join(', ')}.`,
  }),
  'table.poll.interval.ms': field.long({
    ...RARE,
    doc: 'Time between two searches for tables, in ms.',
    default: 60_000,
    min: 1,
  }),
  query: field.string({ doc: 'A SELECT to read instead of tables.', default: '' }),
  'query.masked': field.password({ ...RARE, doc: 'Like `query`, but hidden like a password.', default: '' }),
  mode: field.choice(['bulk', 'incrementing', 'timestamp', 'timestamp+incrementing'], {
    doc: 'The columns by which new rows are found. `bulk` reads all rows each time.',
  }),
  'incrementing.column.name': field.string({
    doc: 'A whole number that grows with each row. Default: the column that the database numbers.',
    default: '',
  }),
  'incrementing.column.mapping': field.list({
    ...MAPPINGS,
    doc: 'That column for the tables that match a regular expression, as `PATTERN:COLUMN`.',
  }),
  'timestamp.column.name': field.list({
    doc: 'The time of the last change of a row. Of several columns the first that is not null counts.',
    default: [],
  }),
  'timestamp.columns.mapping': field.list({
    ...MAPPINGS,
    doc: 'Those columns for the tables that match a regular expression, as `PATTERN:[COLUMN]`, with a vertical bar between columns.',
  }),
  'timestamp.initial': field.string({
    ...RARE,
    doc: 'Unix time in ms after which a table without an offset is read. -1 is now. Default: all rows.',
    default: '',
    check: (text) => (/^-?\d{1,14}$/.test(text) ? undefined : 'The value must be a Unix time in ms, or -1.'),
  }),
  'timestamp.delay.interval.ms': field.int({
    doc: 'Age that a timestamp must have before its row is read, in ms. Set it above the time from taking a timestamp to writing its row.',
    default: 0,
    min: 0,
  }),
  'idle.transaction.wait.ms': field.int({
    ...RARE,
    doc: 'Time for which rows wait for an open transaction of PostgreSQL that has not yet written to their table, in ms.',
    default: 10_000,
    min: 0,
  }),
  'validate.non.null': field.boolean({
    ...RARE,
    doc: 'Whether a row with null in a column of the mode fails the task. Otherwise it is left out with a warning.',
    default: true,
  }),
  'accepted.gaps': ACCEPTED_GAPS,
  'topic.prefix': field.string({
    doc: 'The topic is this text and the name of the table. With `query` it is the whole name.',
    default: '',
    importance: 'high',
  }),
  'poll.interval.ms': field.int({ doc: 'Wait after a table had no more rows, in ms.', default: 5000, min: 1 }),
  'batch.max.rows': field.int({ doc: 'Most rows in a page.', default: 100, min: 1, max: 100_000 }),
  'decimal.handling.mode': DECIMAL_MODE,
  'numeric.mapping': field.choice(NUMERIC_MAPPINGS, {
    ...RARE,
    doc: "For PostgreSQL's `numeric` with up to 18 digits: `precision_only` makes it an integer if it has no places, and `best_fit` otherwise a `float64`, which may round. `best_fit_eager_double` does the latter at any precision.",
    default: 'none',
  }),
  'numeric.precision.mapping': field.boolean({
    ...RARE,
    doc: 'The older form of `numeric.mapping=precision_only`.',
    default: false,
  }),
  'timestamp.granularity': field.choice(GRANULARITIES, {
    ...RARE,
    doc: "The form of timestamps. `debezium` keeps microseconds. `connect_logical`, Confluent's default, is the schema Timestamp in ms. The others are numbers or text without a logical type.",
    default: 'debezium',
  }),
};

export const SOURCE_FOREIGN: ForeignSettings = {
  noBearing: [
    ...CONNECTION_FOREIGN.noBearing,
    {
      names: [
        'max.buffer.size',
        'poll.linger.ms',
        'engine.shutdown.timeout',
        'table.monitoring.startup.polling.limit.ms',
      ],
      why: 'A task finds its tables itself, and gives each page to the worker at once.',
    },
  ],
  warned: CONNECTION_FOREIGN.warned,
  unsupported: [
    ...CONNECTION_FOREIGN.unsupported,
    { names: ['query.suffix'], instead: 'Write batch.max.rows for a LIMIT, and put other clauses into query.' },
    {
      names: ['transaction.isolation.mode'],
      instead: 'Remove it. Each query delivers the committed rows of one moment, and locks no row.',
      harmless: ['DEFAULT', 'READ_COMMITTED', 'REPEATABLE_READ'],
    },
  ],
};

export function checkSource(config: SourceConfig): ConfigProblems {
  return { ...checkConnection(config), ...checkInput(config) };
}

function checkInput(config: SourceConfig): ConfigProblems {
  const { mode, 'table.whitelist': tables, 'topic.prefix': prefix } = config;
  const hasQuery = queryOf(config) !== '';
  if (config['query.masked'] !== '' && (config.query !== '' || tables.length > 0)) {
    return { 'query.masked': 'It takes the place of query and table.whitelist.' };
  }
  if (hasQuery && tables.length > 0) return { query: 'Set either table.whitelist or query.' };
  if (hasQuery && prefix === '') return { 'topic.prefix': 'A query needs a topic.' };
  if (prefix === '' && SELECTORS.every((name) => config[name].length === 0)) {
    return { query: 'Set table.whitelist or query. To read all tables, set topic.prefix.' };
  }
  if (new Set(tables).size < tables.length) return { 'table.whitelist': 'A table is named twice.' };
  if (
    mode.includes('timestamp') &&
    config['timestamp.column.name'].length + config['timestamp.columns.mapping'].length === 0
  ) {
    return { 'timestamp.column.name': `The mode ${mode} needs it.` };
  }
  if (mode.includes('incrementing') && hasQuery && config['incrementing.column.name'] === '') {
    return { 'incrementing.column.name': `The mode ${mode} needs it for a query.` };
  }
  const clash = topicClash(
    tables.map((name) => ({ label: `table ${JSON.stringify(name)}`, topic: topicName(prefix + name) })),
  );
  return clash === undefined ? {} : { 'table.whitelist': clash };
}

const SELECTORS = [
  'table.whitelist',
  'table.blacklist',
  'table.include.list',
  'table.exclude.list',
  'schema.pattern',
  'catalog.pattern',
] as const;

/** Names the settings that have no effect beside the others. */
export function sourceWarnings(config: SourceConfig): ConfigProblems {
  const { product } = parseUrl(config['connection.url']);
  const idle = idleSettings(SOURCE_FIELDS, config);
  const inMode = `in the mode ${config.mode}`;
  return {
    ...connectionWarnings(config),
    ...idle(
      product !== 'postgresql',
      ['schema.pattern', 'numeric.mapping', 'numeric.precision.mapping'],
      'on this database',
    ),
    ...idle(product !== 'mariadb', ['catalog.pattern'], 'on this database'),
    ...idle(product === 'sqlite', ['timestamp.granularity'], 'on this database'),
    ...idle(queryOf(config) !== '', SELECTORS, 'on a query'),
    ...idle(!config.mode.includes('incrementing'), ['incrementing.column.name', 'incrementing.column.mapping'], inMode),
    ...idle(
      !config.mode.includes('timestamp'),
      ['timestamp.column.name', 'timestamp.columns.mapping', 'timestamp.initial', 'timestamp.delay.interval.ms'],
      inMode,
    ),
  };
}

export function queryOf(config: SourceConfig): string {
  return config.query || config['query.masked'];
}

/** Reads `PATTERN:COLUMN` or `PATTERN:[COLUMN|COLUMN]`. */
export function mappingOf(entry: string): { readonly pattern: string; readonly columns: readonly string[] } {
  const colon = entry.lastIndexOf(':');
  const columns = entry
    .slice(colon + 1)
    .trim()
    .replace(/^\[(.*)\]$/, '$1')
    .split('|');
  return { pattern: entry.slice(0, Math.max(0, colon)).trim(), columns: columns.map((name) => name.trim()) };
}
