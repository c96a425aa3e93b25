import { Client, string } from '@moldau/client';
import { queueRecord, queueRecordsOf } from '@moldau/metadata';
import { KeptShareState, QueueRecord, QueueRules, TopicTemplate } from '@moldau/proto';
import { expect, test } from 'vitest';
import { numbered, type TieredWorld } from '../support/tiered-world.ts';
import { ForkWorld, HOUR_MS } from './forks/fork-world.ts';
import { RECORDS, RestoreWorld } from './restore/restore-world.ts';

/** Gives `t` the queue `q` and the deleted queue `gone`, which both start at this offset. */
async function declare(world: TieredWorld, offset: number): Promise<QueueRecord[]> {
  await world.configure({ 'queue.groups': 'q' });
  const starts = [{ offset, historyEnd: offset, leaderEpoch: world.led.state.leaderEpoch }];
  const of = { topicId: world.topicId, starts };
  const records = [
    QueueRecord.create({ ...of, name: 'q', rules: QueueRules.create({ timeoutMs: 9000 }), keepsFailed: true }),
    QueueRecord.create({ ...of, name: 'gone', isDeleted: true }),
  ];
  world.controller.commit(records.map(queueRecord));
  await world.run(500);
  return records;
}

/** A cluster of one broker cannot create it with the default number of replicas. */
async function createLetterTopic(world: TieredWorld): Promise<void> {
  const admin = new Client(world.client, { bootstrap: ['broker-1:19100'] }).admin();
  await world.settle(admin.createTopics([{ name: 'dlq.q', replicationFactor: 1 }]));
}

/** Adds the job `new`, and returns all jobs that a worker gets. */
async function jobsOf(world: TieredWorld, awaited = 'new'): Promise<unknown[]> {
  await world.write(['k=new']);
  const values: unknown[] = [];
  const client = new Client(world.client, { bootstrap: ['broker-1:19100'] });
  const worker = client.worker('t', { group: 'q', value: string() }, ({ value }) => void values.push(value));
  await world.until(() => values.includes('new') && values.includes(awaited));
  await world.settle(worker.close());
  return values;
}

test('declared queues: they return with an undeleted topic, and a copy under another name has none', async () => {
  const world = await ForkWorld.newest('declared');
  await world.write([...numbered(5), 'k=waits']);
  const records = await declare(world, 5);
  await world.fork();
  await world.delete('t');
  await world.settle(world.admin.undeleteTopic({ name: 't', newName: 'copy' }));
  await world.settle(world.admin.undeleteTopic({ name: 't' }));
  await world.turnTo('t');
  const { topicId } = world;
  expect([...world.controller.image.queues]).toEqual([[topicId, records.map((each) => ({ ...each, topicId }))]]);
  expect(await jobsOf(world)).toEqual(['waits', 'new']);
  expect(await world.settle(world.admin.describeQueues(['q']))).toMatchObject([
    { declaredTopics: ['t'], counts: { waiting: 0 } },
  ]);

  await world.delete('t');
  await world.settle(world.admin.declareQueue({ name: 'q', topic: 'other' }));
  expect((await world.settle(world.admin.undeleteTopic({ name: 't' }))).warnings.join()).toContain('do not read it: q');
  expect(await world.settle(world.admin.describeQueues(['q']))).toMatchObject([{ partitions: [{ topic: 'other' }] }]);
});

test('declared queues: an undelete keeps the fates of jobs, and the used permits', async () => {
  const world = await ForkWorld.newest('fates');
  const job = { group: 'q', topic: 't', id: '@0:0' };
  await world.settle(world.admin.declareQueue({ name: 'q', topic: 't', rateLimit: { jobs: 1, perMs: HOUR_MS } }));
  await world.write(['k=cancelled']);
  await world.settle(world.admin.cancelJob(job));
  expect(await jobsOf(world)).toEqual(['new']);
  await world.delete('t');
  await world.settle(world.admin.undeleteTopic({ name: 't' }));
  await world.turnTo('t');
  await world.write(['k=limited']);
  world.user.worker('t', { group: 'q' }, () => undefined);
  await world.run(5000);
  expect(await world.settle(world.admin.describeJob(job))).toMatchObject({ state: 'cancelled' });
  expect(await world.settle(world.admin.describeQueues(['q']))).toMatchObject([{ counts: { waiting: 1, workers: 1 } }]);
});

test.for([0, 10])('declared queues: a restore skips their history, of which it lacks %i records', async (lacking) => {
  const old = await RestoreWorld.original('declared');
  const records = await declare(old, RECORDS.length + lacking);
  await createLetterTopic(old);
  await old.point();
  old.destroy();
  const fresh = await RestoreWorld.empty('declared-fresh', { beside: old });
  await fresh.restore(old);
  const starts = [{ offset: RECORDS.length, historyEnd: RECORDS.length }];
  expect(queueRecordsOf(fresh.image, 't')).toMatchObject(records.map((each) => ({ ...each, starts })));
  expect(await jobsOf(fresh)).toEqual(['new']);
});

/** Starts the job `long`, which never ends, and waits until its lock is stored. */
async function startLongJob(world: TieredWorld): Promise<void> {
  await world.write(['k=long']);
  let isRunning = false;
  new Client(world.client, { bootstrap: ['broker-1:19100'] }).worker('t', { group: 'q', timeout: '1h' }, () => {
    isRunning = true;
    return new Promise(() => undefined);
  });
  await world.until(() => isRunning);
  await world.run(1500);
}

test('declared queues: a job that was running starts at once after a restore', async () => {
  const old = await RestoreWorld.original('running');
  await declare(old, RECORDS.length);
  await createLetterTopic(old);
  await startLongJob(old);
  await old.point();
  old.destroy();
  const fresh = await RestoreWorld.empty('running-fresh', { beside: old });
  await fresh.restore(old);
  const admin = new Client(fresh.client, { bootstrap: ['broker-1:19100'] }).admin();
  expect(await fresh.settle(admin.describeQueues(['q']))).toMatchObject([{ counts: { waiting: 1, running: 0 } }]);
  expect((await jobsOf(fresh, 'long')).toSorted()).toEqual(['long', 'new']);
});

test('declared queues: a job that was running starts at once after an undelete', async () => {
  const world = await ForkWorld.newest('running');
  await declare(world, 0);
  await startLongJob(world);
  await world.delete('t');
  await world.settle(world.admin.undeleteTopic({ name: 't' }));
  await world.turnTo('t');
  expect(await jobsOf(world)).toEqual(['long', 'new']);
});

test('declared queues: the stored template of a deleted topic stays readable', () => {
  expect(TopicTemplate.decode(Buffer.from('0a01743a0d0a01712a060805100618023001', 'hex')).queues).toMatchObject([
    { name: 'q', keepsFailed: true, starts: [{ offset: 5, historyEnd: 6, leaderEpoch: 2 }] },
  ]);
});

test('declared queues: the stored fates and permits of a deleted topic stay readable', () => {
  const sample = '0a0171 620a 0802 2a020405 32020609 6a0d 0a0161 1002 1a0408051003 2009';
  expect(KeptShareState.decode(Buffer.from(sample.replaceAll(' ', ''), 'hex'))).toMatchObject({
    fates: { knownFrom: 2, failed: [4, 5], cancelled: [6, 9] },
    rateWindow: { writer: 'a', sequence: 2, uses: [{ atMs: 5, count: 3 }], expiresMs: 9 },
  });
});
