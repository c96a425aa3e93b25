/**
 * Connectors and the outbox beside PostgreSQL's own tools. The sink comes first, because the database works for the
 * replication slots of later rows until the group ends.
 */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { defineTopic, json } from '@moldau/client';
import { commandCost, costOf, latencyOf, SELF } from '../cost.ts';
import { call } from '../drivers/http.ts';
import type { Load, Pass, Row } from '../row.ts';
import { libraryIn, service } from '../services.ts';
import { inLanes, times, until } from '../steps.ts';
import { connect, newName, Topic } from '../topics.ts';
import { type Order, order } from '../values.ts';

/** The part of pg that the benchmark uses. */
interface Database {
  connect(): Promise<void>;
  query(sql: string, values?: unknown[]): Promise<{ rows: Record<string, string>[] }>;
}

const COLUMNS = '(id int PRIMARY KEY, customer text, item text, cents int, paid boolean, note text)';
const WITHOUT_SCHEMAS = { 'key.converter.schemas.enable': 'false', 'value.converter.schemas.enable': 'false' };
const TABLE_ROWS = { size: 3_000, input: 'rows of six columns', unit: 'row', figures: ['processor'] } as const;
const PAUSED = { steps: 7, periodMs: 50 };

export const ROWS: readonly Row[] = [
  {
    name: 'sink',
    ...TABLE_ROWS,
    counts: 'worker and database',
    ways: { insert: sinking('insert'), upsert: sinking('upsert') },
    peers: { 'COPY from a file': copying },
  },
  { name: 'capture', ...TABLE_ROWS, counts: 'worker', ways: { '': capturing }, peers: { pg_recvlogical: receiving } },
  {
    name: 'outbox-send',
    size: 50,
    input: 'events in a transaction',
    unit: 'event',
    counts: 'client',
    figures: ['processor', 'elapsed'],
    ways: { '': inserting(true) },
    peers: { 'a plain INSERT': inserting(false) },
  },
  {
    name: 'outbox-latency',
    size: 1,
    input: 'events in a transaction',
    unit: 'commit until a consumer has it',
    figures: ['p50'],
    ways: { '': publishing(true) },
    peers: { 'a commit, then a send': publishing(false) },
  },
  {
    name: 'outbox-relay',
    ...TABLE_ROWS,
    size: 1_000,
    input: 'events in a transaction',
    unit: 'event',
    counts: 'worker',
    ways: { '': relaying },
    peers: { pg_recvlogical: receiving },
  },
];

/** Returns a connection, and a new table of orders. */
async function open() {
  const [postgres, table] = [await service('postgres'), newName()];
  const { Client } = libraryIn<{ Client: new (url: string) => Database }>(await service('libraries'), 'pg');
  const database = new Client(postgres.url);
  await database.connect();
  await database.query(`CREATE TABLE ${table} ${COLUMNS}`);
  const numberOf = async (sql: string): Promise<number> =>
    Number(Object.values((await database.query(sql)).rows[0] ?? {})[0]);
  let rows = 0;
  /** Returns orders that the table does not have yet. */
  const newOrders = (count: number): Order[] => times(count, () => order(rows++));
  const insert = (count: number): Promise<unknown> =>
    database.query(`INSERT INTO ${table} SELECT * FROM json_populate_recordset(NULL::${table}, $1)`, [
      JSON.stringify(newOrders(count)),
    ]);
  const checkRows = async (): Promise<void> => assert.equal(await numberOf(`SELECT count(*) FROM ${table}`), rows);
  const file = path.join(await service('folder'), table);
  return { client: (await connect()).client, postgres, database, table, file, numberOf, newOrders, insert, checkRows };
}

/** Starts a connector, and returns the processes of its worker. */
async function startConnector(name: string, config: object): Promise<readonly number[]> {
  const { url, pids } = await service('worker');
  await call(`${url}/connectors/${name}/config`, {
    method: 'PUT',
    body: JSON.stringify({ ...WITHOUT_SCHEMAS, ...config }),
  });
  return pids;
}

function sinking(mode: 'insert' | 'upsert'): Load {
  return async () => {
    const { client, postgres, table, numberOf, newOrders, checkRows } = await open();
    const topic = await Topic.create(client, { name: table });
    const worker = await startConnector(table, {
      'connector.class': 'SqlSink',
      topics: table,
      'connection.url': `jdbc:postgresql://${new URL(postgres.url).host}/postgres`,
      'connection.user': 'postgres',
      'insert.mode': mode,
      'pk.mode': 'record_value',
      'pk.fields': 'id',
    });
    return async (count) => {
      const orders = newOrders(count);
      const cost = await costOf(count, [...worker, ...postgres.pids], async () => {
        await topic.fill({ count, valueAt: (index) => JSON.stringify(orders[index]) });
        await until(
          async () => (await numberOf(`SELECT count(*) FROM ${table} WHERE id = ${orders.at(-1)?.id}`)) > 0,
          50,
        );
      });
      await checkRows();
      return cost;
    };
  };
}

async function copying(): Promise<Pass> {
  const { postgres, database, table, newOrders, checkRows } = await open();
  const file = path.join(postgres.files, table);
  return async (count) => {
    writeFileSync(
      file,
      newOrders(count)
        .map((each) => `${Object.values(each).join()}\n`)
        .join(''),
    );
    const cost = await costOf(count, postgres.pids, () => database.query(`COPY ${table} FROM '${file}' CSV`));
    await checkRows();
    return cost;
  };
}

async function capturing(): Promise<Pass> {
  const { client, postgres, table, insert } = await open();
  const changes = (await Topic.create(client, { name: `${table}.public.${table}` })).follow();
  // The snapshot has this row. When it has arrived, the connector follows the log.
  await insert(1);
  await changes.of(1, () =>
    startConnector(table, {
      'connector.class': 'PostgresCdcSource',
      'database.hostname': '127.0.0.1',
      'database.port': new URL(postgres.url).port,
      'database.user': 'postgres',
      'database.dbname': 'postgres',
      'table.include.list': `public\\.${table}`,
      'publication.autocreate.mode': 'filtered',
      ...Object.fromEntries(['topic.prefix', 'slot.name', 'publication.name'].map((setting) => [setting, table])),
    }),
  );
  const { pids } = await service('worker');
  return (count) => costOf(count, pids, () => changes.of(count, () => insert(count)));
}

/** It writes the changes to a file, and parses nothing. */
async function receiving(): Promise<Pass> {
  const { postgres, database, table, file, insert } = await open();
  await database.query(`CREATE PUBLICATION ${table} FOR TABLE ${table}`);
  await database.query(`SELECT pg_create_logical_replication_slot('${table}', 'pgoutput')`);
  const program = [
    path.join(postgres.programs, 'pg_recvlogical'),
    '-d',
    postgres.url,
    '-S',
    table,
    '--start',
    '-f',
    file,
  ];
  const options = ['--no-loop', '-o', 'proto_version=1', '-o', `publication_names=${table}`];
  return async (count) => {
    await insert(count);
    const [{ lsn = '' } = {}] = (await database.query('SELECT pg_current_wal_lsn() AS lsn')).rows;
    writeFileSync(file, '');
    const cost = await commandCost(count, '"$@"', [...program, ...options, '-E', lsn]);
    const rowBytes = statSync(file).size / count;
    assert.ok(rowBytes > 60 && rowBytes < 120, `the file has ${rowBytes} bytes for each row`);
    return cost;
  };
}

/** Creates the outbox unless it exists. Returns the means to send events through it. */
async function openOutbox() {
  const opened = await open();
  const { client, postgres, database } = opened;
  const [[program = '', ...first], worker] = [await service('command'), await service('worker')];
  await promisify(execFile)(program, [...first, 'outbox', 'create', '--database', postgres.url, '--url', worker.url]);
  const [topic, outbox] = [await Topic.create(client), client.outbox()];
  const declared = defineTopic(topic.name, { value: json<Order>() });
  const send = (id: number) => outbox.send(database, declared, { key: `${id}`, value: order(id) });
  const insertPlainly = (id: number) =>
    database.query(
      'INSERT INTO moldau_outbox (id, topic, key, value, headers) VALUES (gen_random_uuid(), $1, $2, $3, $4)',
      [topic.name, Buffer.from(`${id}`), Buffer.from(JSON.stringify(order(id))), '[]'],
    );
  return { ...opened, worker, topic, send, insertPlainly };
}

/** The transaction is rolled back, so that the relay has nothing to do. */
function inserting(isByOutbox: boolean): Load {
  return async () => {
    const { database, topic, numberOf, send, insertPlainly } = await openOutbox();
    return async (count) => {
      await database.query('BEGIN');
      const cost = await costOf(count, SELF, () => inLanes({ count }, isByOutbox ? send : insertPlainly));
      assert.equal(await numberOf(`SELECT count(*) FROM moldau_outbox WHERE topic = '${topic.name}'`), count);
      await database.query('ROLLBACK');
      return cost;
    };
  };
}

function publishing(isByOutbox: boolean): Load {
  return async () => {
    const { client, database, topic, send, insert } = await openOutbox();
    const [arrivals, producer] = [topic.follow(), client.producer({ value: json() })];
    return (count) => {
      const prepare = async (): Promise<void> => {
        await database.query('BEGIN');
        await (isByOutbox ? inLanes({ count }, send) : insert(count));
      };
      const commit = async (): Promise<void> => {
        await database.query('COMMIT');
        if (!isByOutbox) await Promise.all(times(count, (id) => producer.send(topic.name, { value: order(id) })));
      };
      return latencyOf({ ...PAUSED, prepare }, () => arrivals.of(count, commit));
    };
  };
}

/** Until the relay has published the events, and deleted their rows. */
async function relaying(): Promise<Pass> {
  const { database, worker, topic, numberOf } = await openOutbox();
  const arrivals = topic.follow();
  const sql = `INSERT INTO moldau_outbox (id, topic, key, value, headers)
    SELECT gen_random_uuid(), $1, convert_to(each->>'id', 'UTF8'), convert_to(each::text, 'UTF8'), '[]'
    FROM json_array_elements($2) AS each`;
  return (count) =>
    costOf(count, worker.pids, async () => {
      await arrivals.of(count, () => database.query(sql, [topic.name, JSON.stringify(times(count, order))]));
      await until(async () => (await numberOf('SELECT count(*) FROM moldau_outbox')) === 0, 50);
    });
}
