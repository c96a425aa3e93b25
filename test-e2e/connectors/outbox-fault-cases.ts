/**
 * Each transaction appends random tokens to the list of an account, and writes them to the outbox. Whatever the faults made
 * of a COMMIT, the lists in the database then say which events each key must have, and in which order.
 */

import { randomInt, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { defineQueue, defineTopic, type Outbox, string } from '@moldau/client';
import { RetriableError, startWorker } from '@moldau/connect';
import { freePort } from '@moldau/harness';
import { type Cluster, startCluster } from '@moldau/testing';
import pg from 'pg';
import { expect, test } from 'vitest';
import { postgresError } from '../../packages/services/connectors/src/sql/drivers/postgres.ts';
import { moldau } from '../support/command.ts';
import type { DatabaseServer } from '../support/databases.ts';
import { TestCluster } from '../support/test-cluster.ts';
import { sized } from '../support/tier.ts';
import { until } from '../support/until.ts';
import { untilReleased } from './change-capture/fixture.ts';
import { recordingLogger } from './services.ts';
import { WorkerProcess } from './worker-process.ts';

const BROKERS = ['1', '2', '3'];
const ACCOUNTS = 20;
const WRITERS = 4;
const PAUSE_MS = 50;
const TEST_MS_MAX = 600_000;
const entries = defineTopic('entries', {
  value: string(),
  partitions: 3,
  replicationFactor: 3,
  configs: { 'min.insync.replicas': '2' },
});
const audit = defineQueue('audit', { topic: entries, orderBy: 'key' });
const insert = (rows: string) => `INSERT INTO moldau_outbox (topic, partition, value) VALUES ${rows}`;

export function outboxFaultCases(server: () => DatabaseServer): void {
  test('PostgresOutboxSource: a partition without a leader or enough replicas holds up only its rows', async () => {
    const postgres = server();
    await using cleanup = new AsyncDisposableStack();
    const cluster = cleanup.adopt(await startCluster({ brokers: 3 }), (each) => each.close());
    const client = cluster.client();
    await client.admin().createTopics([
      { name: 'lone', partitions: 3, replicationFactor: 1 },
      { name: 'strict', partitions: 1, replicationFactor: 3, configs: { 'min.insync.replicas': '3' } },
      { name: 'well', partitions: 1, replicationFactor: 3 },
    ]);
    const { command, untilWaiting } = await startOutbox(postgres, cluster, cleanup);
    await postgres.sql(insert("('lone', 0, 'a'), ('strict', 0, 'b'), ('well', 0, 'c')"));
    await untilWaiting();

    const [lone] = await client.admin().describeTopics(['lone']);
    const broker = Number(lone?.partitions[0]?.leaderId);
    await cluster.stop(broker);
    await postgres.sql(`${insert("('lone', 0, 'job'), ('strict', 0, 'event'), ('well', 0, 'd')")};
      UPDATE moldau_outbox SET headers = '[["__job.id", "MQ=="]]' WHERE value = 'job'`);
    await untilWaiting('job', 'event');
    await postgres.sql(insert("('lone', 0, 'later'), ('lone', 1, 'e'), ('lone', NULL, 'f')"));
    await untilWaiting('job', 'event', 'later');
    const status = async () => (await command('connect', 'status', '-o', 'json')).out;
    await until('the status has the cause', async () => (await status()).includes('has no leader'));

    await cluster.start(broker);
    await untilWaiting();
    const values = await valuesOf(cluster, ['lone', 'strict']);
    expect(values.sort().join(' ')).toBe('a b e event f job later');
  });

  test('PostgresOutboxSource: a partition that fails within a transaction holds up only its rows, also for new tasks', async () => {
    const postgres = server();
    await using cleanup = new AsyncDisposableStack();
    const cluster = cleanup.adopt(await startCluster({ brokers: 5 }), (each) => each.close());
    const admin = cluster.client().admin();
    await cluster.createTopic('spread', {
      assignments: [1, 4, 5].map((broker, partition) => ({ partition, brokerIds: [broker] })),
    });
    // The internal topics get no replicas on these brokers.
    for (const broker of [4, 5]) await cluster.stop(broker);
    const { worker, untilWaiting } = await startOutbox(postgres, cluster, cleanup);
    // A task looks at the partitions before its first batch of a topic, so they must be up until then.
    for (const broker of [4, 5]) await cluster.start(broker);
    const leaders = async () => (await admin.describeTopics(['spread']))[0]?.partitions.map(({ leaderId }) => leaderId);
    await expect.poll(leaders, { timeout: 10_000 }).toEqual([1, 4, 5]);
    await postgres.sql(insert("('spread', 0, 'a0')"));
    await untilWaiting();
    await cluster.stop(5);

    // The row for partition 2 keeps the transaction open.
    await postgres.sql(insert("('spread', 0, 'a1'), ('spread', 1, 'b1'), ('spread', 2, 'c1')"));
    const ofPartition = async () => {
      const all = await Promise.all(
        (await admin.listTransactions()).map((each) => admin.describeTransaction(each.transactionalId)),
      );
      return all.find(({ partitions }) => partitions.some(({ partition }) => partition === 1));
    };
    await until('partition 1 is in the transaction', async () => (await ofPartition()) !== undefined);
    await cluster.kill(4);
    await untilWaiting('b1', 'c1');
    expect(await ofPartition()).toMatchObject({ state: 'PrepareAbort' });

    const [name] = (await (await fetch(`${worker.url}/connectors`)).json()) as string[];
    for (const [method, route] of [
      ['PUT', 'stop'],
      ['DELETE', 'offsets'],
      ['PUT', 'resume'],
    ] as const)
      expect((await fetch(`${worker.url}/connectors/${name}/${route}`, { method })).ok).toBe(true);
    await postgres.sql(insert("('spread', 0, 'a2'), ('spread', 1, 'b2')"));
    await untilWaiting('b1', 'c1', 'b2');

    for (const broker of [4, 5]) await cluster.start(broker);
    await untilWaiting();
    const byPartition = async () =>
      (await valuesOf(cluster, ['spread'])).sort((left, right) => left.charCodeAt(0) - right.charCodeAt(0));
    await expect.poll(byPartition, { timeout: 10_000 }).toEqual(['a0', 'a1', 'a2', 'b1', 'b2', 'c1']);
  });

  test.for(['gRPC', 'Kafka'])(
    'PostgresOutboxSource: too few replicas hold up only their rows, and a restart uses up no batch ids, over %s',
    async (protocol) => {
      const postgres = server();
      await using cleanup = new AsyncDisposableStack();
      const strict = { name: 'strict', partitions: 1, replicationFactor: 3, configs: { 'min.insync.replicas': '3' } };
      const cluster = cleanup.adopt(await startCluster({ brokers: 3, topics: [strict, 'well'] }), (each) =>
        each.close(),
      );
      const bootstrap = protocol === 'Kafka' ? cluster.kafka.map((address) => `kafka://${address}`) : cluster.bootstrap;
      const { worker, untilWaiting } = await startOutbox(postgres, { bootstrap }, cleanup);
      await postgres.sql(insert("('strict', 0, 'a')"));
      await untilWaiting();
      await cluster.stop(3);
      await postgres.sql(insert("('strict', 0, 'b'), ('well', 0, 'c')"));
      await untilWaiting('b');

      const admin = cluster.client().admin();
      const stuck = async () => (await admin.listTransactions()).filter(({ state }) => state === 'PrepareAbort').length;
      const before = await stuck();
      const connector = `${worker.url}/connectors/outbox-postgres`;
      await fetch(`${connector}/pause`, { method: 'PUT' });
      await untilReleased(postgres);
      await postgres.sql(insert("('well', 0, 'd')"));
      await fetch(`${connector}/resume`, { method: 'PUT' });
      await untilWaiting('b');
      expect(await stuck()).toBe(before);
      expect(await (await fetch(`${connector}/offsets`)).text()).not.toContain('moldau.owner');
      expect(await valuesOf(cluster, ['well'])).toEqual(['c', 'd']);
    },
  );

  test('PostgresOutboxSource: a zombie that fences its batch ids under load costs no row and no order', async () => {
    const postgres = server();
    await using cleanup = new AsyncDisposableStack();
    const cluster = cleanup.adopt(await startCluster({ topics: ['well'] }), (each) => each.close());
    const { untilWaiting } = await startOutbox(postgres, cluster, cleanup);
    const client = cluster.client();
    const values = Array.from({ length: 100 }, (_, index) => String(index));
    for (const value of values) {
      await postgres.sql(insert(`('well', 0, '${value}')`));
      if (!value.endsWith('9')) continue;
      await using zombie = client.producer({ transactionalId: 'moldau-connect/outbox-postgres-0/batch-0' });
      await zombie.transaction(() => undefined);
      await untilWaiting();
    }
    expect(await valuesOf(cluster, ['well'])).toEqual(values);
  });

  test('PostgresOutboxSource: lost server, broker, worker and slot leave each committed event once and in order', {
    timeout: TEST_MS_MAX,
  }, async ({ annotate }) => {
    const postgres = server();
    const cell = async (query: string): Promise<unknown> => (await postgres.sql(query))[0]?.[0];
    await using cleanup = new AsyncDisposableStack();
    const cluster = cleanup.adopt(await TestCluster.start({ brokers: BROKERS.length }), (each) => each.close());
    const worker = cleanup.adopt(new WorkerProcess(cluster, await freePort()), (each) => each.kill());
    await cluster.client.ensureQueue(audit);
    await postgres.sql('CREATE TABLE ledger (account text PRIMARY KEY, tokens text NOT NULL)');
    const create = ['outbox', 'create', '--database', postgres.url, '--url', await worker.url(), '--timeout', '60s'];
    expect(await moldau(create)).toMatchObject({ code: 0, err: '' });

    const load = { isStopped: false, commits: 0, rollbacks: 0 };
    const writers = Promise.allSettled(
      Array.from({ length: WRITERS }, () => write(postgres.url, cluster.client.outbox(), load)),
    );
    const stopLoad = () => {
      load.isStopped = true;
      return writers;
    };
    cleanup.defer(async () => void (await stopLoad()));
    const moreCommits = (count = load.commits + 20) => until('transactions commit', () => load.commits >= count);
    const published = async (): Promise<void> => {
      const waiting = `SELECT count(*) FROM moldau_outbox WHERE position <= ${await cell('SELECT coalesce(max(position), 0) FROM moldau_outbox')}`;
      await until(
        'the events are published',
        async () => (await worker.checkTask().then(() => cell(waiting))) === '0',
        { pollMs: 250, deadlineMs: 120_000 },
      );
      await moreCommits(load.isStopped ? 0 : undefined);
    };

    await published();
    for (const broker of sized({ usual: BROKERS.slice(-1), nightly: BROKERS })) {
      await worker.kill();
      await moreCommits();
      if (broker === BROKERS.at(-1)) {
        await untilReleased(postgres);
        await postgres.sql('SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots');
      }
      worker.start();
      await published();

      await cluster.local.kill(broker);
      await moreCommits();
      cluster.local.start(broker);
      await cluster.local.untilReady([broker]);
      await published();

      await postgres.kill();
      await postgres.start();
      await moreCommits();
      await published();
    }
    expect((await stopLoad()).filter(({ status }) => status === 'rejected')).toEqual([]);
    await published();

    // These marks follow all transactions of the connector.
    await using producer = cluster.client.producer();
    const open = new Set([0, 1, 2]);
    for (const partition of open) await producer.send(entries, { partition, value: null });
    const read = new Map<unknown, string[]>();
    await using consumer = cluster.client.consumer({ assignments: [{ topic: entries, from: 'earliest' }] });
    for await (const { key, value, partition } of consumer) {
      if (value !== null) read.set(key, [...(read.get(key) ?? []), value]);
      else if (open.delete(partition) && open.size === 0) break;
    }
    const rows = await postgres.sql('SELECT account, tokens FROM ledger');
    expect(read).toEqual(new Map(rows.map(([account, tokens]) => [account, String(tokens).split(' ')])));
    expect(load.rollbacks).toBeGreaterThan(0);
    await annotate(`${[...read.values()].flat().length} events, ${load.rollbacks} rollbacks`);
  });
}

async function startOutbox(
  postgres: DatabaseServer,
  cluster: Pick<Cluster, 'bootstrap'>,
  cleanup: AsyncDisposableStack,
) {
  const worker = await startWorker({
    client: { bootstrap: cluster.bootstrap, logger: recordingLogger() },
    plugins: [new URL('../../packages/services/connectors/src/index.ts', import.meta.url)],
    listen: '127.0.0.1:0',
  });
  cleanup.defer(() => worker.close());
  const command = (...argv: string[]) =>
    moldau([...argv, '--timeout', '60s'], { env: { MOLDAU_CONNECT_URL: worker.url, DATABASE_URL: postgres.url } });
  expect(await command('outbox', 'create')).toMatchObject({ code: 0 });
  cleanup.defer(async () => {
    await postgres.sql('DELETE FROM moldau_outbox');
    expect(await command('outbox', 'delete', '--yes')).toMatchObject({ code: 0 });
  });
  const waiting = () => postgres.sql("SELECT encode(value, 'escape') FROM moldau_outbox ORDER BY position");
  const untilWaiting = (...values: string[]) =>
    expect.poll(waiting, { timeout: 45_000, interval: 250 }).toEqual(values.map((value) => [value]));
  return { worker, command, untilWaiting };
}

async function valuesOf(cluster: Cluster, topics: readonly string[]): Promise<string[]> {
  await using consumer = cluster.client().consumer({
    assignments: topics.map((topic) => ({ topic, from: 'earliest' as const })),
    value: string(),
    until: 'end',
  });
  const values: string[] = [];
  for await (const { value } of consumer) values.push(String(value));
  return values;
}

async function write(
  url: string,
  outbox: Outbox,
  load: { isStopped: boolean; commits: number; rollbacks: number },
): Promise<void> {
  for (; !load.isStopped; await sleep(PAUSE_MS)) {
    let isLost = false;
    const connection = new pg.Client(url).on('error', () => {
      isLost = true;
    });
    try {
      await connection.connect();
      for (; !load.isStopped; await sleep(randomInt(2 * PAUSE_MS))) {
        const [key, tokens] = [String(randomInt(ACCOUNTS)), [randomUUID(), randomUUID()] as const];
        await connection.query('BEGIN');
        await connection.query(
          "INSERT INTO ledger VALUES ($1, $2) ON CONFLICT (account) DO UPDATE SET tokens = ledger.tokens || ' ' || $2",
          [key, tokens.join(' ')],
        );
        await outbox.send(connection, entries, { key, value: tokens[0] });
        // A job with an id takes the other way, outside the transactions of the connector.
        await outbox.sendJob(connection, audit, tokens[1], { key, id: randomInt(10) === 0 ? tokens[1] : undefined });
        const isUndone = randomInt(5) === 0;
        await connection.query(isUndone ? 'ROLLBACK' : 'COMMIT');
        load[isUndone ? 'rollbacks' : 'commits']++;
      }
    } catch (error) {
      if (!isLost && !(postgresError(error) instanceof RetriableError)) throw error;
    } finally {
      await connection.end();
    }
  }
}
