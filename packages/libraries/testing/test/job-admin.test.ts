import { createClient, type JobFilter, string } from '@moldau/client';
import { afterAll, expect, test, vi } from 'vitest';
import { startCluster } from '../src/index.ts';

const cluster = await startCluster({ brokers: 2, settings: { 'share.coordinator.state.topic.num.partitions': 2 } });
afterAll(() => cluster.close());
const client = cluster.client();
const admin = client.admin();
const TEXT = { key: string(), value: string() };
const producer = client.producer(TEXT);
const LATER = { 'deliver-after': '10h' };
const WAIT = { timeout: 10_000, interval: 10 };

async function declare(name: string, partitions: number, configs: Record<string, string> = {}) {
  const all = Object.entries({
    'share.auto.offset.reset': 'earliest',
    'share.isolation.level': 'read_committed',
    ...configs,
  });
  await admin.alterConfigs(all.map(([setting, value]) => ({ type: 'group', name, setting, value })));
  await cluster.createTopic(name, { partitions, configs: { 'queue.groups': name } });
  return { group: name, topic: name };
}

/** Returns the jobs of all pages. Of a default id it keeps only the position. */
async function listed(filter: JobFilter): Promise<string[]> {
  const { jobs, next } = await admin.listJobs(filter);
  const texts = jobs.map(
    ({ id, state, isHeld }) => `${id.replace(/:[0-9a-f]{16}$/, '')} ${state}${isHeld ? ' held' : ''}`,
  );
  return next === undefined ? texts : [...texts, ...(await listed({ ...filter, after: next }))];
}

test('job admin: the jobs of a queue are counted, listed, cancelled and run before it has a worker', async () => {
  const queue = await declare('mails', 2, { 'share.order': 'key' });
  await producer.send('mails', { partition: 0, key: 'a', value: 'first' });
  await producer.send('mails', { partition: 0, key: 'a', value: 'second' });
  await producer.send('mails', { partition: 0, value: 'foreign', headers: { '__job.group': 'other' } });
  await producer.send('mails', {
    partition: 1,
    value: 'x'.repeat(100_000),
    headers: { ...LATER, '__job.id': 'large' },
  });
  await producer.send('mails', { partition: 1, value: 'early', headers: LATER });
  expect(await admin.describeQueues('all')).toMatchObject([{ groupId: 'mails', counts: { waiting: 2, delayed: 2 } }]);
  expect(await listed({ ...queue, limit: 3 })).toEqual([
    '@0:0 waiting',
    '@0:1 waiting held',
    'large delayed',
    '@1:1 delayed',
  ]);
  const { jobs } = await admin.listJobs({ ...queue, state: 'delayed', limit: 1 });
  expect(jobs.map((job) => [job.value?.length, job.valueBytes, job.dueMs - job.timestamp])).toEqual([
    [65_536, 100_000, 36_000_000],
  ]);

  expect(await admin.cancelJob({ ...queue, id: 'large' })).toEqual({ outcome: 'changed', mayHaveStarted: false });
  expect(await admin.cancelJob({ ...queue, id: 'large' })).toMatchObject({ outcome: 'finished' });
  for (const id of ['none', '@1:9'])
    expect(await admin.cancelJob({ ...queue, id })).toMatchObject({ outcome: 'unknown' });
  expect(await admin.runJob({ ...queue, id: '@1:1' })).toMatchObject({ outcome: 'changed' });
  expect(await listed(queue)).toEqual(['@0:0 waiting', '@0:1 waiting held', '@1:1 waiting']);

  const { promise: gate, resolve: open } = Promise.withResolvers<void>();
  await using _ = client.worker('mails', { group: 'mails', ...TEXT, concurrency: 4 }, () => gate);
  await vi.waitFor(
    async () => expect(await listed({ ...queue, state: 'running' })).toEqual(['@0:0 running', '@1:1 running']),
    WAIT,
  );
  expect(await admin.cancelJob({ ...queue, id: '@0:0' })).toEqual({ outcome: 'running', mayHaveStarted: true });
  expect(await admin.runJob({ ...queue, id: '@0:1' })).toMatchObject({ outcome: 'held' });
  open();
  await vi.waitFor(async () => expect(await listed(queue)).toEqual([]), WAIT);
});

test('job admin: a group that is no queue gets no state, and wrong arguments are refused', async () => {
  const queue = await declare('typos', 1);
  await producer.send('typos', { value: 'job' });
  const typo = { ...queue, group: 'typo' };
  await expect(admin.listJobs(typo)).rejects.toMatchObject({ code: 'GROUP_ID_NOT_FOUND' });
  await expect(admin.cancelJob({ ...typo, id: '@0:0' })).rejects.toMatchObject({ code: 'GROUP_ID_NOT_FOUND' });
  expect(await admin.describeQueues(['typo'])).toEqual([]);
  for (const wrong of [{ limit: 0 }, { limit: 1001 }, { after: 'x' }])
    await expect(admin.listJobs({ ...queue, ...wrong })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  await using kafka = createClient({ bootstrap: cluster.kafka.map((address) => `kafka://${address}`) });
  await expect(kafka.admin().listJobs(queue)).rejects.toThrow('without kafka://');
  await expect(kafka.admin().runJob({ ...queue, id: '@0:0' })).rejects.toThrow('without kafka://');
  await expect(kafka.admin().pauseQueue('typos')).rejects.toThrow('without kafka://');
});

test('job admin: a paused queue starts no job, and the clock of the cluster drives a rate limit', async () => {
  await declare('calls', 6, { 'share.rate.limit': '1', 'share.rate.window.ms': '60000' });
  await admin.pauseQueue('calls');
  await Promise.all([1, 2, 3, 4].map((partition) => producer.send('calls', { partition, value: 'job' })));
  const described = (expected: object) =>
    vi.waitFor(async () => expect(await admin.describeQueues(['calls'])).toMatchObject([expected]), WAIT);
  await using _ = client.worker('calls', { group: 'calls', ...TEXT, concurrency: 4 }, () => undefined);
  await described({ counts: { workers: 1 } });
  await cluster.clock.advance(1000);
  await described({ isPaused: true, counts: { waiting: 4 } });
  await admin.resumeQueue('calls');
  await described({
    isPaused: false,
    rateLimit: { jobs: 1, windowMs: 60_000, isReached: true },
    counts: { waiting: 3, running: 0 },
  });
  for (const [ms, waiting] of [
    [30_000, 3],
    [30_000, 2],
    [600_000, 1],
  ] as const) {
    await cluster.clock.advance(ms);
    await described({ counts: { waiting, running: 0 } });
  }
});
