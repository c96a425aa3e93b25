/**
 * Copies random tables through a source, JSON and the SQL sink while they change and both tasks restart. Then it compares the
 * two sides. A seed fixes the statements and the restarts, but not their timing. `COPY_SEEDS=20-29` selects seeds.
 */

import { env } from 'node:process';
import { isDeepStrictEqual } from 'node:util';
import {
  BUILT_IN_PLUGINS,
  type ConnectRecord,
  type ConverterPlugin,
  configOf,
  RetriableError,
  SinkDriver,
  SourceDriver,
} from '@moldau/connect';
import { extractNewRecordState, postgresCdcSource, sqlSink, sqlSource } from '@moldau/connectors';
import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import type { Database } from '../../packages/services/connectors/src/sql/database.ts';
import { connectTo, type DatabaseServer, PASSWORD, USER } from '../support/databases.ts';
import { sampled } from '../support/tier.ts';
import { until } from '../support/until.ts';
import { type Mode, pick, RandomTable } from './random-tables.ts';
import { range } from './sql-cases.ts';

const STEPS = 24;
const CATCH_UP_MS = 20_000;
/** The servers share the seeds by their remainder. */
const SHARES = 5;
const POLLING: readonly Mode[] = ['incrementing', 'timestamp', 'timestamp+incrementing'];

const jsonPlugin = BUILT_IN_PLUGINS.find(({ name }) => name.endsWith('.JsonConverter')) as ConverterPlugin;
const json = jsonPlugin.create(configOf(jsonPlugin, { 'schemas.enable': 'true' }));
const unwrap = extractNewRecordState.create(configOf(extractNewRecordState, {}));

type Product = 'postgresql' | 'mariadb';
/** Stands between source and sink. */
type Fault = (records: ConnectRecord[]) => ConnectRecord[];

export function randomCopyCases(product: Product, server: () => DatabaseServer, shares: readonly number[]): void {
  const [first = 0, last = first] = (env['COPY_SEEDS'] ?? '0-999').split('-').map(Number);
  const seeds = range(first, last + 1).filter((each) => shares.includes(each % SHARES));
  for (const seed of env['COPY_SEEDS'] ? seeds : sampled(seeds, shares.length)) {
    test(`random copy: seed ${seed}`, () => copy(product, server(), seed));
  }
  if (!shares.includes(1)) return;
  test('random copy: it notices a wrong value, and a record that comes twice', async () => {
    const wrong: Fault = (records) =>
      records.map((record) => ({ ...record, value: record.value && { ...Object(record.value), at: null } }));
    await expect(copy(product, server(), 1, wrong)).rejects.toThrow(/the copy of/);
    await expect(copy(product, server(), 1, (records) => [...records, ...records])).rejects.toThrow(/versions/);
  });
}

async function copy(
  product: Product,
  server: DatabaseServer,
  seed: number,
  fault: Fault = (records) => records,
): Promise<void> {
  const random = new SimRandom(seed);
  const mode = product === 'postgresql' && seed % 2 === 1 ? 'capture' : pick(random, POLLING);
  const [origin, target] = [`origin${seed}`, `target${seed}`];
  const tables = range(0, pick(random, [1, 2])).map((at) => new RandomTable(`${origin}.t${at}`, random, product, mode));
  const firstCount = tables.length;
  const copyOf = ({ name }: RandomTable): string => name.replace(origin, target);
  const isCreating = product === 'postgresql' && random.chance(0.5);
  const [main, late] = [await connectTo(server.settings), await connectTo(server.settings)];
  await using _ = { [Symbol.asyncDispose]: () => cleanUp(product, [main, late], [origin, target]) };
  const run = async (...statements: string[]): Promise<void> => {
    for (const sql of statements) await main.query({ sql });
  };
  // An UPDATE would otherwise wait for the rows of the late transaction.
  if (product === 'mariadb') await run('SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED');
  await run(
    ...[origin, target].map((name) => `CREATE SCHEMA ${name} ${product === 'mariadb' ? 'CHARACTER SET utf8mb4' : ''}`),
  );
  const create = async (table: RandomTable): Promise<void> => {
    await run('BEGIN', ...table.create(), 'COMMIT', table.insert(), table.insert());
    if (!isCreating) await run(`CREATE TABLE ${copyOf(table)} ${table.definition}`);
  };
  for (const table of tables) await create(table);

  const shared = {
    ...server.settings,
    'db.timezone': mode === 'capture' ? 'UTC' : pick(random, ['UTC', 'Europe/Prague']),
  };
  const rows = pick(random, ['2', '5', '100']);
  await using source: SourceDriver =
    mode === 'capture'
      ? new SourceDriver(postgresCdcSource, {
          ...{ 'database.hostname': '127.0.0.1', 'database.port': String(server.port), 'database.dbname': 'postgres' },
          ...{ 'database.user': USER, 'database.password': PASSWORD, 'topic.prefix': 'db', 'max.batch.size': rows },
          ...{
            'slot.name': origin,
            'publication.name': origin,
            'schema.include.list': origin,
            'heartbeat.interval.ms': '100',
          },
        })
      : new SourceDriver(sqlSource, {
          ...{ ...shared, mode, 'table.whitelist': tables.map(({ name }) => name).join(), 'batch.max.rows': rows },
          ...{ 'incrementing.column.name': 'id', 'timestamp.column.name': 'at', 'poll.interval.ms': '15' },
        });
  await using sink = new SinkDriver(sqlSink, {
    ...{ ...shared, 'table.name.format': `${target}.\${topic}`, 'insert.mode': 'upsert', 'pk.fields': 'id,part' },
    ...(mode === 'capture' ? { 'pk.mode': 'record_key', 'delete.enabled': 'true' } : { 'pk.mode': 'record_value' }),
    ...{
      'auto.create': String(isCreating),
      'auto.evolve': String(isCreating),
      'batch.size': pick(random, ['8', '3000']),
    },
    'offsets.table': `${target}.offsets`,
  });

  const versions: string[] = [];
  /** Moves about one batch, so that a restart may come after any of them. */
  const move = async (waitMs: number): Promise<void> => {
    const read = await source.read(1, waitMs).catch((error: Error) => {
      if (error instanceof RetriableError || error.message.startsWith('The source gave 0')) return [];
      throw error;
    });
    const records = fault(read.flatMap((record) => unwrap(throughJson(record)) ?? []));
    for (const { topic, value } of records.filter((record) => record.value !== null)) {
      const { id, part, version } = Object(value);
      versions.push([topic, id, part, version].join());
    }
    await sink.put(records);
  };

  if (random.chance(0.8)) await move(CATCH_UP_MS);
  for (const _step of range(0, STEPS)) {
    const table = pick(random, tables);
    const roll = random.between(0, 100);
    if (roll < 2 && mode === 'capture') {
      const added = new RandomTable(`${origin}.t${tables.length}`, random, product, mode);
      tables.push(added);
      await create(added);
    } else if (roll < 40) await run(table.change());
    else if (roll < 50)
      await run('BEGIN', table.change(), pick(random, tables).change(), pick(random, ['COMMIT', 'COMMIT', 'ROLLBACK']));
    else if (roll < 58)
      for (const sql of ['COMMIT', 'BEGIN', table.insert({ isLate: true })]) await late.query({ sql });
    else if (roll < 62) await late.query({ sql: pick(random, ['COMMIT', 'ROLLBACK']) });
    else if (roll < 86) await move(25);
    else if (roll < 91) await source.restart();
    else if (roll < 96) await (random.chance(0.5) ? sink.commit() : sink.restart());
    else {
      await late.query({ sql: 'COMMIT' });
      const isAdding = table.columns.size < 2 || random.chance(0.6);
      const change = isAdding ? table.addColumn() : table.dropColumn();
      if (isAdding && !isCreating) await run(`ALTER TABLE ${copyOf(table)} ${change}`);
      // The source may hold a lock until its batches are read.
      let isAltering = true;
      const altering = run(`ALTER TABLE ${table.name} ${change}`).finally(() => {
        isAltering = false;
      });
      while (isAltering) await move(5);
      await altering;
    }
  }

  await late.query({ sql: 'COMMIT' });
  await run(...tables.map((table) => table.insert()));
  const endMs = performance.now() + CATCH_UP_MS;
  for (const [at, table] of tables.entries()) {
    const newest = (await main.query({ sql: `SELECT id, part, version FROM ${table.name}` })).rows;
    while (!newest.every((row) => versions.includes(`t${at},${row}`)) && performance.now() < endMs) await move(25);
    const columns = [...table.columns].map(([name, type]) => (isCreating ? `${name}::${type}` : name));
    const contentOf = async (name: string): Promise<unknown> =>
      (await main.query({ sql: `SELECT id, part, version, at, ${columns} FROM ${name} ORDER BY id, part` })).rows;
    const content = await contentOf(table.name);
    // The stream may bring the newest version of a row of an added table first, and the snapshot then its large values.
    while (at >= firstCount && performance.now() < endMs && !isDeepStrictEqual(await contentOf(copyOf(table)), content))
      await move(25);
    expect(await contentOf(copyOf(table)), `${mode}: the copy of ${table.definition}`).toEqual(content);
  }
  // The snapshot of a table that was added may repeat rows of the stream.
  const once = versions.filter((version) => Number.parseInt(version.slice(1), 10) < firstCount);
  if (mode !== 'timestamp') expect(once, `${mode}: the versions of rows`).toEqual([...new Set(once)]);
}

function throughJson(record: ConnectRecord): ConnectRecord {
  const topic = record.topic.replace(/.*\./, '');
  const { value, schema } = json.decode(json.encode({ value: record.value, schema: record.valueSchema }, topic), topic);
  return { ...record, topic, value, valueSchema: schema };
}

async function cleanUp(product: Product, [main, late]: [Database, Database], schemas: [string, string]): Promise<void> {
  late.close();
  await main.query({ sql: 'ROLLBACK' });
  if (product === 'postgresql') {
    const sql = `SELECT CASE WHEN NOT active THEN pg_drop_replication_slot(slot_name) END FROM pg_replication_slots WHERE slot_name = '${schemas[0]}'`;
    await until('the slot is dropped', async () =>
      (await main.query({ sql })).rows.every(([dropped]) => dropped !== null),
    );
    await main.query({ sql: `DROP PUBLICATION IF EXISTS ${schemas[0]}` });
  }
  for (const name of schemas)
    await main.query({ sql: `DROP SCHEMA IF EXISTS ${name} ${product === 'postgresql' ? 'CASCADE' : ''}` });
  main.close();
}
