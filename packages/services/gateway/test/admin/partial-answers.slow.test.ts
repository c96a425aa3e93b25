import { string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, describe, expect, test } from 'vitest';
import { PATIENT, startAdminApi } from './admin-api.ts';

// Nothing has a second replica, so half of everything stays without a broker, as it is for a moment in each failover.
const cluster = await startCluster({
  brokers: 2,
  settings: {
    'offsets.topic.num.partitions': 2,
    'offsets.topic.replication.factor': 1,
    'transaction.state.log.num.partitions': 2,
    'transaction.state.log.replication.factor': 1,
    'transaction.state.log.min.isr': 1,
    'share.coordinator.state.topic.num.partitions': 2,
    'share.coordinator.state.topic.replication.factor': 1,
  },
});
const client = cluster.client();
const admin = client.admin();
const assignments = [1, 2].map((id, partition) => ({ partition, brokerIds: [id] }));
await cluster.createTopic('split', { assignments });
await cluster.createTopic('marked', { assignments: assignments.slice(0, 1) });
for (const id of ['a', 'b']) {
  await using producer = client.producer({ transactionalId: id, value: string() });
  await producer.transaction((transaction) => transaction.send('marked', { value: id }));
  await admin.alterGroupOffsets(
    id,
    [0, 1].map((partition) => ({ topic: 'split', partition, offset: 0n })),
  );
}
const left = (await admin.describeGroup('a')).coordinatorId === 1 ? 'a' : 'b';
const worker = client.worker('split', { group: 'jobs' }, () => undefined);
await worker.ready;
await worker.close();
await cluster.stop(2);
const [grpc, kafka] = await Promise.all([
  startAdminApi(cluster.bootstrap),
  startAdminApi([`kafka://${cluster.kafka[0]}`]),
]);
afterAll(async () => {
  await Promise.all([grpc.close(), kafka.close()]);
  await cluster.close();
});

describe.concurrent('partial answers', () => {
  const quick = { timeoutMs: 1_000 };
  test.each([
    ['groups', () => admin.listGroups(quick)],
    ['groups', () => admin.describeGroups('all', quick)],
    ['transactions', () => admin.listTransactions(quick)],
    ['queues', () => admin.describeQueues('all', quick)],
  ])('a list of %s without one coordinator is an error', async (what, list) => {
    await expect(list()).rejects.toThrow(`1 of the 2 partitions that store the ${what}`);
  });

  test.each([
    ['gRPC', grpc],
    ['Kafka', kafka],
  ])('the list of groups over %s has the rest, and says what it lacks', async (_, api) => {
    expect(await api.get('/consumer-group-summaries')).toMatchObject({
      data: [{ consumer_group_id: left, lag: null }],
      gaps: [
        { part: 'lag', message: 'no broker answers for partition split/1' },
        { part: 'some groups', lacks: ['data'] },
      ],
    });
  });

  test.each([
    ['lag-summary', 503],
    ['lags', 503],
    ['lags/split/partitions/1', 503],
    ['lags/split/partitions/0', 200],
  ])('%s without a leader answers %i, and no smaller sum', async (path, status) => {
    expect((await grpc.ask('GET', `/consumer-groups/${left}/${path}`)).status).toBe(status);
  });

  test('calls that wait for a coordinator name it, and do not keep other calls from the broker that runs', async () => {
    const own = cluster.client().admin();
    const waits = Array.from({ length: 9 }, () =>
      expect(own.describeGroup(left === 'a' ? 'b' : 'a', { timeoutMs: 4_000 })).rejects.toThrow(/coordinator|leader/),
    );
    await Promise.all([...waits, own.listGroups({ timeoutMs: 4_000, onPartial: () => undefined })]);
  });

  test('a queue has no smaller sum, and is not called missing', async () => {
    const [list, other] = await Promise.all([grpc.get('/queues'), grpc.ask('GET', '/queues/other')]);
    expect([list.data, other.status]).toMatchObject([[{ queue_id: 'jobs', waiting: null, workers: null }], 503]);
  });

  test('a count of records leaves out markers, or says that it is a bound, or is unknown', async ({ expect }) => {
    await expect.poll(() => kafka.get('/topics/marked/summary'), PATIENT).toMatchObject({ records_count: 4 });
    expect(await grpc.get('/topics/marked/summary')).toMatchObject({ records_count: 2, is_records_count_exact: true });
    expect(await kafka.get('/topics/marked/summary')).toMatchObject({ is_records_count_exact: false });
    expect(await grpc.get('/topics/split/summary')).toMatchObject({ records_count: null });
  });
});
