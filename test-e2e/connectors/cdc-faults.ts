/** Inserts rows at a rate while worker, brokers and database are killed in turn, and counts each row in the topic. */

import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, json } from '@moldau/client';
import { RetriableError } from '@moldau/connect';
import { freePort } from '@moldau/harness';
import type { Database } from '../../packages/services/connectors/src/sql/database.ts';
import { connectTo, type DatabaseServer, PASSWORD, USER } from '../support/databases.ts';
import { TestCluster } from '../support/test-cluster.ts';
import { until } from '../support/until.ts';
import { WorkerProcess } from './worker-process.ts';

const TOPIC = 'load.public.load_rows';
const PARTITIONS = 3;
const BROKERS = 3;
const TRANSACTIONS_PER_SECOND = 100;
/** Each round kills the worker, one broker and the database. */
const ROUND_SECONDS = 40;

export interface FaultOptions {
  readonly seconds: number;
  /** Rows a second. The table starts with the rows of one second, which the snapshot reads. */
  readonly rate: number;
  /** Time for which a killed process stays down. */
  readonly downMs: number;
  say(line: string): void;
}

export interface FaultResult {
  /** In the table at the end. */
  readonly rows: number;
  readonly missing: number;
  /** Events beyond one for each row of the table. */
  readonly surplus: number;
  readonly insertedPerSecond: number;
  /** From the first insert until the last row was read from the topic. */
  readonly deliveredPerSecond: number;
  /** From the commit of a row until a consumer has it, ascending. */
  readonly lagsMs: readonly number[];
}

/** Runs the whole test. Throws if a task fails, or if nothing arrives for a minute. */
export async function runFaults(postgres: DatabaseServer, options: FaultOptions): Promise<FaultResult> {
  const { seconds, rate, downMs, say } = options;
  await using cleanup = new AsyncDisposableStack();
  const cluster = cleanup.adopt(await TestCluster.start({ brokers: BROKERS }), (each) => each.close());
  const worker = cleanup.adopt(new WorkerProcess(cluster, await freePort()), (each) => each.kill());
  const configs = { 'min.insync.replicas': '2' };
  await cluster.client
    .admin()
    .createTopics([{ name: TOPIC, partitions: PARTITIONS, replicationFactor: BROKERS, configs }]);
  await postgres.sql(
    'CREATE TABLE load_rows (id int8 PRIMARY KEY, price numeric(12, 2), at timestamptz, note text)',
    insert(1, rate),
  );
  const tally = cleanup.use(new Tally(cluster.client));
  await createConnector(await worker.url(), postgres.port);

  const untilMore = (what: string, holds: () => boolean): Promise<void> =>
    until(what, async () => {
      await worker.checkTask();
      return holds();
    });
  await untilMore('the snapshot delivers', () => tally.distinct > 0);
  const load = cleanup.use(new Load(postgres, rate));
  const faults = Array.from({ length: Math.ceil(seconds / ROUND_SECONDS) }, (_, round) => {
    const broker = String((round % BROKERS) + 1);
    const startBroker = (): Promise<void> => {
      cluster.local.start(broker);
      return cluster.local.untilReady([broker]);
    };
    return [
      { name: 'the worker', kill: () => worker.kill(), start: async () => worker.start() },
      { name: `broker ${broker}`, kill: () => cluster.local.kill(broker), start: startBroker },
      { name: 'the database', kill: () => postgres.crash(), start: () => postgres.start() },
    ];
  }).flat();
  for (const [index, { name, kill, start }] of faults.entries()) {
    await sleep(Math.max(0, ((index + 0.5) / faults.length) * seconds * 1000 - load.elapsedMs));
    const killedMs = load.elapsedMs;
    await kill();
    await sleep(downMs);
    await start();
    // The next fault must meet a pipeline that works.
    const newest = load.lastId;
    await untilMore(`rows arrive after the loss of ${name}`, () => tally.distinct > newest);
    say(
      `${(killedMs / 1000).toFixed(1)} s: killed ${name}; rows from after its restart arrived ${Math.round(load.elapsedMs - killedMs)} ms later`,
    );
  }
  await sleep(Math.max(0, seconds * 1000 - load.elapsedMs));
  await load.stop();
  const insertedMs = load.elapsedMs;
  const rows = Number((await postgres.sql('SELECT count(*) FROM load_rows'))[0]?.[0]);
  // The slot is confirmed after the commit, so by then the topic has all that it will get.
  const [[end] = []] = await postgres.sql('SELECT pg_current_wal_flush_lsn()');
  const confirmed = `SELECT confirmed_flush_lsn >= '${end}' FROM pg_replication_slots WHERE slot_name = 'load'`;
  await until(
    'the slot has reached the end',
    async () => (await worker.checkTask().then(() => postgres.sql(confirmed)))[0]?.[0] === 't',
  );
  await tally.untilEnd();
  const missing = tally.missingUpTo(rows);
  return {
    rows,
    missing,
    surplus: tally.events - (rows - missing),
    insertedPerSecond: ((rows - rate) * 1000) / insertedMs,
    deliveredPerSecond: ((rows - rate) * 1000) / (tally.lastEventMs - load.startMs),
    lagsMs: tally.lagsMs.toSorted((a, b) => a - b),
  };
}

/** A repeated statement changes nothing, so the loss of its response does no harm. */
function insert(first: number, last: number): string {
  return `INSERT INTO load_rows SELECT n, n % 100000 / 100.0, now(), md5(n::text) FROM generate_series(${first}, ${last}) n ON CONFLICT DO NOTHING`;
}

/** Inserts the rows that are due. After an outage it catches up. */
class Load implements AsyncDisposable {
  readonly startMs = performance.now();
  lastId: number;
  readonly #done: Promise<PromiseSettledResult<void>[]>;
  #isStopped = false;

  constructor(postgres: DatabaseServer, rate: number) {
    this.lastId = rate;
    this.#done = Promise.allSettled([this.#run(postgres, rate)]);
  }

  get elapsedMs(): number {
    return performance.now() - this.startMs;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    for (const result of await this.#done) if (result.status === 'rejected') throw result.reason;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  async #run(postgres: DatabaseServer, rate: number): Promise<void> {
    const size = Math.ceil(rate / TRANSACTIONS_PER_SECOND);
    let database: Database | undefined;
    while (!this.#isStopped) {
      const waitMs = ((this.lastId + size - rate) * 1000) / rate - this.elapsedMs;
      if (waitMs > 0) await sleep(waitMs);
      try {
        database ??= await connectTo(postgres.settings);
        await database.query({ sql: insert(this.lastId + 1, this.lastId + size) });
        this.lastId += size;
      } catch (error) {
        database?.close();
        database = undefined;
        if (!(error instanceof RetriableError)) throw error;
        await sleep(50);
      }
    }
    database?.close();
  }
}

/** Reads the committed records of the topic. */
class Tally implements AsyncDisposable {
  readonly lagsMs: number[] = [];
  events = 0;
  distinct = 0;
  lastEventMs = 0;
  readonly #seen: boolean[] = [];
  readonly #client: Client;
  readonly #consumer;
  readonly #done: Promise<PromiseSettledResult<void>[]>;

  constructor(client: Client) {
    const value = json<{ op: string; after: { id: number }; source: { ts_ms: number } }>();
    this.#client = client;
    this.#consumer = client.consumer({ assignments: [{ topic: TOPIC, from: 'earliest' }], value });
    this.#done = Promise.allSettled([this.#read()]);
  }

  missingUpTo(lastId: number): number {
    return lastId - this.#seen.slice(1, lastId + 1).filter(Boolean).length;
  }

  /** Ends each partition with a tombstone, and resolves when all of them are read. */
  async untilEnd(): Promise<void> {
    await using producer = this.#client.producer();
    await Promise.all(
      Array.from({ length: PARTITIONS }, (_, partition) => producer.send(TOPIC, { partition, value: null })),
    );
    for (const result of await this.#done) if (result.status === 'rejected') throw result.reason;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#consumer.close();
  }

  async #read(): Promise<void> {
    let ends = 0;
    for await (const { messages } of this.#consumer.batches()) {
      for (const { value } of messages) {
        if (value === null) {
          if (++ends === PARTITIONS) return;
          continue;
        }
        this.events++;
        if (this.#seen[value.after.id] === undefined) this.distinct++;
        this.#seen[value.after.id] = true;
        this.lastEventMs = performance.now();
        if (value.op === 'c') this.lagsMs.push(Date.now() - value.source.ts_ms);
      }
    }
  }
}

async function createConnector(url: string, port: number): Promise<void> {
  const body = JSON.stringify({
    'connector.class': 'PostgresCdcSource',
    'exactly.once.support': 'required',
    'key.converter.schemas.enable': 'false',
    'value.converter.schemas.enable': 'false',
    'database.hostname': '127.0.0.1',
    'database.port': String(port),
    'database.user': USER,
    'database.password': PASSWORD,
    'database.dbname': 'postgres',
    'topic.prefix': 'load',
    'slot.name': 'load',
    'table.include.list': 'public\\.load_rows',
    'heartbeat.interval.ms': '100',
  });
  const response = await fetch(`${url}/connectors/load/config`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body,
  });
  if (!response.ok) throw new Error(`The worker rejected the connector: ${await response.text()}`);
}
