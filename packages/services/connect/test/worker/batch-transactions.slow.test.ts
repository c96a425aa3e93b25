import { setTimeout as sleep } from 'node:timers/promises';
import { utf8Encode } from '@moldau/base';
import type { Transaction } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { type Cluster, startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { abortBatches, fence } from '../../src/cluster/fencing.ts';
import { OffsetStore, offsetKey } from '../../src/storage/offset-store.ts';
import { logRecord } from '../../src/storage/topic-log.ts';
import { workerTopics } from '../../src/storage/topics.ts';
import type { Attempt } from '../../src/tasks/attempt.ts';
import { BatchTransactions } from '../../src/tasks/batch-transactions.ts';
import { PartitionOutages } from '../../src/tasks/partition-outages.ts';
import { readAll, TestWorker } from './rig.ts';

const logger = pinoLogger({ level: 'silent' });
const OWN_ID = 'g/c-0/1';
const OFFSETS = workerTopics('g').offsets;
const topics = [{ name: OFFSETS, partitions: 1 }, 'well', { name: 'lone', partitions: 1, replicationFactor: 1 }];

/** Starts like a task. A whole worker offers no way to cause a fault between the records and the commit. */
async function startTask(cluster: Cluster) {
  const client = cluster.client();
  const batchIds: readonly string[] = ['g/c-0/batch-0', 'g/c-0/batch-1'];
  const spec = { groupId: 'g', connector: 'c', batchIds };
  const attempt = { client, spec, link: { logger }, context: { signal: new AbortController().signal } } as Attempt;
  const newProducer = (transactionalId: string) => client.producer({ transactionalId });
  const owner = newProducer(OWN_ID);
  const transactions = new BatchTransactions(attempt, { owner, newProducer, outages: new PartitionOutages(attempt) });
  await transactions.takeOver();
  const commit = (topic: string, value: string, afterSend?: () => Promise<unknown>) =>
    transactions.commit(
      (transaction: Transaction) => transaction.send(topic, { value: utf8Encode(value) }).then(afterSend),
      [logRecord(offsetKey('c', {}), { value })],
    );
  return { transactions, commit, owner };
}

async function valuesOf(cluster: Cluster, topic: string) {
  return (await readAll(cluster.client(), topic)).map(({ value }) => value);
}

async function offsetsOf(cluster: Cluster) {
  const store = new OffsetStore({ client: cluster.client(), topic: OFFSETS, logger });
  const read = async () => {
    try {
      return await store.read('c');
    } finally {
      await store.log.close();
    }
  };
  const [, offsets] = await Promise.all([store.log.follow(), read()]);
  return offsets;
}

/** Returns a task whose last commit lacks its marker, and the broker that is stopped. */
async function withStuckCommit(cluster: Cluster) {
  const admin = cluster.client().admin();
  const broker = Number((await admin.describeTopics(['lone']))[0]?.partitions[0]?.leaderId);
  const task = await startTask(cluster);
  await task.commit('lone', 'a', () => cluster.stop(broker));
  expect(await admin.describeTransaction('g/c-0/batch-0')).toMatchObject({ state: 'PrepareCommit' });
  return { task, broker };
}

test('batch transactions: a commit that lacks a marker holds up no other batch, and keeps its place', async () => {
  await using cluster = await startCluster({ brokers: 3, topics });
  const { task, broker } = await withStuckCommit(cluster);
  await task.commit('well', 'b');
  await cluster.start(broker);
  await task.commit('lone', 'c');
  expect([await valuesOf(cluster, 'lone'), await valuesOf(cluster, 'well')]).toEqual([['a', 'c'], ['b']]);
});

test('batch transactions: a new owner sees a stuck commit, and the zombie commits nothing with that id', async () => {
  await using cluster = await startCluster({ brokers: 3, topics });
  const { task: zombie, broker } = await withStuckCommit(cluster);
  const owner = await startTask(cluster);
  expect(await offsetsOf(cluster)).toEqual([{ partition: {}, offset: { value: 'a' } }]);
  await owner.commit('well', 'b');
  await cluster.start(broker);
  await expect(zombie.commit('well', 'again')).rejects.toMatchObject({ code: 'PRODUCER_FENCED' });
  expect(await valuesOf(cluster, 'well')).toEqual(['b']);
  expect(await offsetsOf(cluster)).toEqual([{ partition: {}, offset: { value: 'b' } }]);
});

test("batch transactions: to fence the task's own id is enough, as a worker of 0.2.0 does", async () => {
  await using cluster = await startCluster({ topics });
  const { commit } = await startTask(cluster);
  await expect(commit('well', 'a', () => fence(cluster.client(), OWN_ID))).rejects.toMatchObject({
    code: 'PRODUCER_FENCED',
  });
  expect([await valuesOf(cluster, 'well'), await offsetsOf(cluster)]).toEqual([[], []]);
});

const settings = { 'authorizer.class.name': 'StandardAuthorizer', 'allow.everyone.if.no.acl.found': true };

test('batch transactions: a task that restarts while its own id is stuck names the missing right', async () => {
  await using cluster = await startCluster({ brokers: 3, topics, settings });
  const admin = cluster.client().admin();
  const right = { principal: 'User:other', operation: 'write', resourceType: 'transactional-id' } as const;
  await admin.createAcls([{ ...right, patternType: 'prefixed', resourceName: 'moldau-connect/c-0/batch-' }]);
  const plugins = [new URL('./isolating-plugin.ts', import.meta.url)];
  await using rig = await TestWorker.start(cluster.bootstrap, { plugins });
  await rig.put('c', { 'connector.class': 'Numbers', topic: 'well' });
  await rig.offsets('c', { next: 10 });
  const own = (await admin.listTransactions()).find(({ transactionalId }) => transactionalId.includes('/c-0/'));
  const broker = Number((await admin.describeTopics(['lone']))[0]?.partitions[0]?.leaderId);
  await cluster
    .client()
    .producer({ transactionalId: String(own?.transactionalId) })
    .transaction(async (transaction) => {
      await transaction.send('lone', { value: utf8Encode('a') });
      await cluster.stop(broker);
    });
  await rig.call('POST', '/connectors/c/tasks/0/restart');
  await expect
    .poll(async () => (await rig.get('/connectors/c/tasks/0/status')).note, { timeout: 30_000 })
    .toMatch(/^waiting for its offsets.*grant it Write on the prefix moldau-connect/);
  await cluster.start(broker);
  await rig.tasks('c', 'RUNNING');
});

test('batch transactions: without the right to batch ids the task uses its own, and names the right', async () => {
  await using cluster = await startCluster({ topics, settings });
  const right = { operation: 'write', resourceType: 'transactional-id' } as const;
  await cluster
    .client()
    .admin()
    .createAcls([
      { ...right, principal: 'User:other', resourceName: '*' },
      { ...right, principal: 'User:*', resourceName: OWN_ID },
    ]);
  const { commit, transactions } = await startTask(cluster);
  await commit('well', 'a');
  expect(await valuesOf(cluster, 'well')).toEqual(['a']);
  expect(transactions.advice).toContain('grant it Write on the prefix g/');
});

test('batch transactions: a batch id that has expired while the task was idle is taken again', async () => {
  const settings = { 'log.retention.ms': -1, 'transactional.id.expiration.ms': 7 * 86_400_000 };
  await using cluster = await startCluster({ topics, settings });
  const { commit, owner } = await startTask(cluster);
  await commit('well', 'a');
  for (let day = 0; day < 8; day++) {
    await cluster.clock.advance(86_400_000);
    // The heartbeats of an idle source keep only the task's own id alive.
    await owner.transaction((heartbeat) => heartbeat.send(OFFSETS, logRecord(offsetKey('c', {}), { day })));
  }
  expect(await cluster.client().admin().listTransactions()).toMatchObject([{ transactionalId: OWN_ID }]);
  await commit('well', 'b');
  expect(await valuesOf(cluster, 'well')).toEqual(['a', 'b']);
});

test('batch transactions: the owner takes a fenced batch id back, and a zombie does not', async () => {
  await using cluster = await startCluster({ topics });
  const zombie = await startTask(cluster);
  await zombie.commit('well', 'a');
  const { commit } = await startTask(cluster);
  await commit('well', 'b', () =>
    expect(zombie.commit('well', 'again')).rejects.toMatchObject({ code: 'PRODUCER_FENCED' }),
  );
  await abortBatches(cluster.client(), ['g/c-0/batch-0'], logger);
  await commit('well', 'c');
  expect(await valuesOf(cluster, 'well')).toEqual(['a', 'b', 'c']);
});

test('batch transactions: while all ids are stuck a batch waits, and is then written once', async () => {
  await using cluster = await startCluster({ brokers: 3, topics });
  const client = cluster.client();
  const broker = Number((await client.admin().describeTopics(['lone']))[0]?.partitions[0]?.leaderId);
  const { commit } = await startTask(cluster);
  await client.producer({ transactionalId: 'g/c-0/batch-1' }).transaction(async (transaction) => {
    await transaction.send('lone', { value: utf8Encode('a') });
    await commit('lone', 'b', () => cluster.stop(broker));
  });
  const waiting = commit('well', 'c');
  // In this time the task has left both ids.
  expect(await Promise.race([waiting, sleep(3500, 'waits')])).toBe('waits');
  await cluster.start(broker);
  await waiting;
  expect([await valuesOf(cluster, 'lone'), await valuesOf(cluster, 'well')]).toEqual([['a', 'b'], ['c']]);
});
