import { setTimeout as sleep } from 'node:timers/promises';
import { getOrCreate } from '@moldau/base';
import {
  DataError,
  defineSource,
  RetriableError,
  type SourceBatch,
  type SourceConnector,
  type SourceContext,
  stringifyJson,
} from '@moldau/connect';
import { stopAtGaps } from '../../services/gap.ts';
import { serverStateOf } from '../catalog.ts';
import { databaseFiles, openDatabase, zoneOf } from '../connection.ts';
import { type Database, inTransaction } from '../database.ts';
import type { TimeZone } from '../time-zone.ts';
import { topicName } from '../topic-name.ts';
import { type CloseOnStop, untilStopped } from '../until-stopped.ts';
import { checkSource, queryOf, SOURCE_FIELDS, SOURCE_FOREIGN, type SourceConfig, sourceWarnings } from './config.ts';
import { type Input, inputsOf, orderOf } from './inputs.ts';
import { isWhole } from './order.ts';
import { type Page, Reader, type ReadRules } from './reader.ts';
import { recordMaker, type ValueRules } from './record.ts';

/** The status names a wait that lasts longer. Shorter ones are part of each round. */
const NOTE_AFTER_MS = 1000;
/** The tables of a task share this for their filters of rows. A round of checks takes as much again. */
const FILTER_BYTES_MAX = 16 * 1024 * 1024;

type Context = SourceContext<SourceConfig>;

interface Polled extends Input {
  readonly rules: ReadRules & ValueRules;
  reader?: Reader;
  dueMs: number;
  /** When it last had no rows that waited. */
  freeMs: number;
}

/** Polls PostgreSQL, MariaDB or SQLite. */
export const sqlSource: SourceConnector = defineSource({
  name: 'SqlSource',
  aliases: ['io.confluent.connect.jdbc.JdbcSourceConnector', 'JdbcSourceConnector'],
  version: '1',
  description: 'Polls tables or a query of PostgreSQL, MariaDB or SQLite for new and changed rows.',
  config: SOURCE_FIELDS,
  foreign: SOURCE_FOREIGN,
  check: checkSource,
  files: (config) => databaseFiles(config),
  warnings: sourceWarnings,
  tasksMax: (config) =>
    isSearching(config) ? Number.POSITIVE_INFINITY : Math.max(1, config['table.whitelist'].length),
  isExactlyOnce: (config) => config.mode.includes('incrementing'),
  topics(config) {
    const names = queryOf(config) === '' ? config['table.whitelist'] : [''];
    return { 'topic.prefix': names.map((name) => topicName(config['topic.prefix'] + name)) };
  },
  checkOffset({ partition: { table, query }, offset }) {
    if (typeof (table ?? query) !== 'string') return 'The partition needs `table` or `query`.';
    if (offset === null) return undefined;
    const { incrementing, timestamp } = offset;
    if (incrementing === undefined) return timestamp === undefined ? 'Set `incrementing` or `timestamp`.' : undefined;
    return isWhole(incrementing) ? undefined : '`incrementing` must be a whole number.';
  },
  poll: (context) => untilStopped(context.signal, (own) => poll(context, own)),
});

/** Reads the tables of a task in turns, so that a long backlog of one does not hold up the others. */
async function* poll(context: Context, own: CloseOnStop): AsyncIterable<SourceBatch> {
  const { config, signal, taskId, taskCount } = context;
  const database = own(await openDatabase(context, { isReadOnly: true }));
  const zone = zoneOf(config);
  const isBlind =
    config.mode !== 'bulk' && database.dialect.showsUncommitted && (await serverStateOf(database)).isReplica;
  const advice = 'Read the primary, or use a timestamp with timestamp.delay.interval.ms above the lag.';
  context.warn(
    'replica',
    isBlind ? `A replica of MariaDB does not show which rows are still to come. ${advice}` : undefined,
  );
  // A table that has gone stays here: if it comes back, it continues where it was.
  const known = new Map<string, Polled>();
  while (!signal.aborted) {
    const all = await inTransaction(database, 'read', () => inputsOf(database, config));
    context.warn('tables', all.length === 0 ? 'No table matches the settings.' : undefined);
    const outside = all.find(({ isOutside }) => isOutside);
    context.warn(
      'pattern',
      outside && `The ${outside.label} is read, though it is outside schema.pattern or catalog.pattern.`,
    );
    const inputs = all
      .filter(({ number }) => number % taskCount === taskId)
      .map((input, _, { length }) =>
        getOrCreate(known, input.label, () => ({
          ...input,
          rules: rulesOf(context, input, zone, length),
          dueMs: 0,
          freeMs: performance.now(),
        })),
      );
    const searchMs = isSearching(config)
      ? performance.now() + config['table.poll.interval.ms']
      : Number.POSITIVE_INFINITY;
    do {
      for (const input of inputs.filter(({ dueMs }) => dueMs <= performance.now()))
        yield* turn(context, database, input);
      const nowMs = performance.now();
      const waiting = inputs.find(({ reader, freeMs }) => reader?.wait.reason && nowMs - freeMs >= NOTE_AFTER_MS);
      context.setNote(waiting && `Rows of the ${waiting.label} wait for ${waiting.reader?.wait.reason}.`);
      const nextMs = inputs.reduce((first, { dueMs }) => Math.min(first, dueMs), searchMs);
      await sleep(Math.max(0, Math.min(config['poll.interval.ms'], nextMs - nowMs)), undefined, { signal });
    } while (performance.now() < searchMs);
  }
}

async function* turn(context: Context, database: Database, input: Polled): AsyncIterable<SourceBatch> {
  const { config } = context;
  const { label, partition, rules } = input;
  const watch = (): NodeJS.Timeout =>
    setTimeout(
      () =>
        context.setNote(`The task waits for the database to read the ${label}, which may be locked or lack an index.`),
      NOTE_AFTER_MS,
    );
  let timer = watch();
  try {
    if (input.reader === undefined) {
      const order = await inTransaction(database, 'read', () => orderOf(database, config, input));
      input.reader = new Reader(database, order, rules, context.offset(partition) ?? {});
    }
    for await (const page of input.reader.turn()) {
      clearTimeout(timer);
      yield { records: recordsOf(context, input, page), offsets: page.offset && [{ partition, offset: page.offset }] };
      timer = watch();
    }
    input.dueMs = performance.now() + input.reader.wait.waitMs;
    if (input.reader.wait.reason === undefined) input.freeMs = input.dueMs;
  } catch (error) {
    if (
      error instanceof RetriableError ||
      context.signal.aborted ||
      !isSearching(config) ||
      (await isListed(context, label))
    )
      throw error;
    throw new RetriableError(`The ${label} is gone. The task continues with the others.`, { cause: error });
  } finally {
    clearTimeout(timer);
  }
}

/** Uses a new connection, because that of the task may be in the middle of a result. */
async function isListed(context: Context, label: string): Promise<boolean> {
  const database = await openDatabase(context, { isReadOnly: true });
  const inputs = await inputsOf(database, context.config).finally(() => database.close());
  return inputs.some((input) => input.label === label);
}

/** Whether the tables are those that the database lists, and may come and go. */
function isSearching(config: SourceConfig): boolean {
  return queryOf(config) === '' && config['table.whitelist'].length === 0;
}

function rulesOf(context: Context, { label, table }: Input, zone: TimeZone, tableCount: number): Polled['rules'] {
  const { config } = context;
  const { 'timestamp.initial': initial, 'numeric.mapping': numerics } = config;
  return {
    ...{ label, table, zone },
    initial: initial === '' ? undefined : initial === '-1' ? 'now' : Number(initial),
    delayMs: config['timestamp.delay.interval.ms'],
    idleWaitMs: config['idle.transaction.wait.ms'],
    pollMs: config['poll.interval.ms'],
    rowsMax: config['batch.max.rows'],
    filterBytesMax: Math.ceil(FILTER_BYTES_MAX / tableCount),
    failsOnNull: config['validate.non.null'],
    decimals: config['decimal.handling.mode'],
    numerics: numerics === 'none' && config['numeric.precision.mapping'] ? 'precision_only' : numerics,
    granularity: config['timestamp.granularity'],
    stopAt: (gap) => stopAtGaps(context, [gap]),
    warn: (key, text) => context.warn(`${key} ${label}`, text),
  };
}

function recordsOf(context: Context, { topic, rules }: Polled, { columns, rows }: Page): SourceBatch['records'] {
  const recordOf = recordMaker(topic, columns, rules);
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
