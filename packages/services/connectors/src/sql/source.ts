import { setTimeout as sleep } from 'node:timers/promises';
import {
  type ConfigOf,
  type ConfigProblems,
  DataError,
  defineSource,
  field,
  type SourceBatch,
  type SourceConnector,
  type SourceContext,
  stringifyJson,
} from '@moldau/connect';
import { DECIMAL_MODE } from './column-type.ts';
import { CONNECTION_FIELDS, checkConnection, openDatabase } from './connection.ts';
import { type Database, parseTableName, quoteTable } from './database.ts';
import { isWhole, type Page, type ReadRules, readRound } from './source-reader.ts';
import { recordMaker } from './source-record.ts';
import { topicName } from './topic-name.ts';
import { type CloseOnStop, untilStopped } from './until-stopped.ts';

const CONFIG = {
  ...CONNECTION_FIELDS,
  'table.whitelist': field.list({
    doc: 'Tables or views to read, each as `TABLE` or `SCHEMA.TABLE`.',
    default: [],
    importance: 'high',
  }),
  query: field.string({ doc: 'A SELECT to read instead of tables.', default: '' }),
  mode: field.choice(['bulk', 'incrementing', 'timestamp', 'timestamp+incrementing'], {
    doc: 'The columns by which new rows are found. `bulk` reads all rows each time.',
  }),
  'incrementing.column.name': field.string({ doc: 'A unique whole number that grows with each row.', default: '' }),
  'timestamp.column.name': field.string({ doc: 'The time of the last change of a row, in UTC.', default: '' }),
  'timestamp.delay.interval.ms': field.int({
    doc: 'Age that a timestamp must have before its row is read, in ms. Set it above your longest transaction.',
    default: 0,
    min: 0,
  }),
  'topic.prefix': field.string({
    doc: 'The topic is this text and the name of the table. With `query` it is the whole name.',
    default: '',
    importance: 'high',
  }),
  'poll.interval.ms': field.int({ doc: 'Wait after a table had no more rows, in ms.', default: 5000, min: 1 }),
  'batch.max.rows': field.int({ doc: 'Most rows in a page.', default: 100, min: 1, max: 100_000 }),
  'decimal.handling.mode': DECIMAL_MODE,
};

type Config = ConfigOf<typeof CONFIG>;

/** Polls PostgreSQL, MariaDB or SQLite. */
export const sqlSource: SourceConnector = defineSource({
  name: 'SqlSource',
  aliases: ['io.confluent.connect.jdbc.JdbcSourceConnector', 'JdbcSourceConnector'],
  version: '1',
  description: 'Polls tables or a query of PostgreSQL, MariaDB or SQLite for new and changed rows.',
  config: CONFIG,
  check: (config) => ({ ...checkConnection(config), ...checkInput(config) }),
  tasksMax: (config) => Math.max(1, config['table.whitelist'].length),
  isExactlyOnce: (config) => config.mode.includes('incrementing'),
  checkOffset({ partition: { table, query }, offset }) {
    if (typeof (table ?? query) !== 'string') return 'The partition needs `table` or `query`.';
    if (offset === null) return undefined;
    const { incrementing, timestamp } = offset;
    if (incrementing === undefined) return timestamp === undefined ? 'Set `incrementing` or `timestamp`.' : undefined;
    return isWhole(incrementing) ? undefined : '`incrementing` must be a whole number.';
  },
  poll: (context) => untilStopped(context.signal, (own) => poll(context, own)),
});

function checkInput(config: Config): ConfigProblems {
  const tables = config['table.whitelist'];
  if ((config.query === '') === (tables.length === 0)) return { query: 'Set either table.whitelist or query.' };
  if (new Set(tables).size < tables.length) return { 'table.whitelist': 'A table is named twice.' };
  if (config.query !== '' && config['topic.prefix'] === '') return { 'topic.prefix': 'A query needs a topic.' };
  for (const column of ['incrementing', 'timestamp'] as const) {
    const name = `${column}.column.name` as const;
    if (config.mode.includes(column) && config[name] === '') return { [name]: `The mode ${config.mode} needs it.` };
  }
  return {};
}

/** Reads the tables of a task in turns, so that a long backlog of one does not hold up the others. */
async function* poll(context: SourceContext<Config>, own: CloseOnStop): AsyncIterable<SourceBatch> {
  const { config, signal, taskId, taskCount } = context;
  const tables = config.query === '' ? config['table.whitelist'] : [undefined];
  const inputs = tables
    .filter((_, at) => at % taskCount === taskId)
    .map((table) => {
      const partition = table === undefined ? { query: 'query' } : { table };
      const topic = topicName(config['topic.prefix'] + (table ?? ''));
      return { table, partition, topic, offset: context.offset(partition) ?? {}, dueMs: 0 };
    });
  const database = own(await openDatabase(context, { isReadOnly: true }));
  while (!signal.aborted) {
    for (const input of inputs.filter(({ dueMs }) => dueMs <= performance.now())) {
      let isFull = false;
      for await (const page of readRound(database, rulesOf(config, database, input.table), input.offset)) {
        const { offset } = page;
        input.offset = offset ?? input.offset;
        isFull = page.isFull === true;
        yield {
          records: recordsOf(context, input.topic, page),
          offsets: offset && [{ partition: input.partition, offset }],
        };
      }
      input.dueMs = isFull ? 0 : performance.now() + config['poll.interval.ms'];
    }
    const waitMs = Math.min(config['poll.interval.ms'], ...inputs.map(({ dueMs }) => dueMs - performance.now()));
    await sleep(Math.max(0, waitMs), undefined, { signal });
  }
}

function rulesOf(config: Config, { dialect }: Database, table: string | undefined): ReadRules {
  // Within a SELECT the query cannot be SQLite's ATTACH or VACUUM INTO, which reach other files. The line break ends a comment.
  const query = `(${config.query.trimEnd().replace(/;$/, '')}\n)`;
  return {
    from: table === undefined ? query : quoteTable(dialect, parseTableName(table)),
    incrementing: config.mode.includes('incrementing') ? config['incrementing.column.name'] : undefined,
    timestamp: config.mode.includes('timestamp') ? config['timestamp.column.name'] : undefined,
    delayMs: config['timestamp.delay.interval.ms'],
    rowsMax: config['batch.max.rows'],
  };
}

function recordsOf(context: SourceContext<Config>, topic: string, { columns, rows }: Page): SourceBatch['records'] {
  const recordOf = recordMaker(topic, columns, context.config['decimal.handling.mode']);
  return rows.flatMap((row) => {
    try {
      return [recordOf(row)];
    } catch (error) {
      if (!(error instanceof DataError)) throw error;
      context.reject(stringifyJson(row), error);
      return [];
    }
  });
}
