import { string } from '@moldau/client';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type AdminApi, PATIENT, startAdminApi } from './admin-api.ts';

const HOUR_MS = 3_600_000;
const PREVIEW = { validate_only: true };
const TIERED = { 'remote.storage.enable': 'true' };
let cluster: Cluster;

beforeAll(async () => {
  const settings = { 'offsets.topic.num.partitions': 1, 'remote.log.manager.task.interval.ms': 100 };
  cluster = await startCluster({ brokers: 3, settings });
});
afterAll(() => cluster.close());

/** Creates a topic of one partition with a record for each of the last ten hours. */
async function filled(name: string, options: Parameters<Cluster['createTopic']>[1] = {}): Promise<void> {
  await cluster.createTopic(name, { partitions: 1, replicationFactor: 3, ...options });
  await send(name, 10);
}

async function send(name: string, count: number): Promise<void> {
  await using client = cluster.client();
  const producer = client.producer({ key: string(), value: string() });
  const record = (at: number) => ({ key: 'k', value: 'x', timestamp: Date.now() - (count - at) * HOUR_MS });
  await Promise.all(Array.from({ length: count }, (_, at) => producer.send(name, record(at))));
}

function conflict(difference: string) {
  return { status: 409, json: { code: 'CONFLICT', message: expect.stringContaining(difference) } };
}

describe.each(['grpc', 'kafka'] as const)('planned changes over %s', (protocol) => {
  let api: AdminApi;
  /** A broker may not have the latest change yet. */
  const soon = (path: string) => expect.poll(async () => (await api.ask('GET', path)).json, PATIENT);

  beforeAll(async () => {
    api = await startAdminApi(protocol === 'grpc' ? cluster.bootstrap : cluster.kafka.map((each) => `kafka://${each}`));
  });
  afterAll(() => api.close());

  test('no change that was planned on a deleted topic reaches the new one of its name', async () => {
    const topic_name = `${protocol}-again`;
    const path = `/topics/${topic_name}`;
    await filled(topic_name);
    await soon(`${path}/summary`).toMatchObject({ records_count: 10 });
    const { topic_id } = await api.ok('POST', `${path}/records:delete`, { partitions: 'all', ...PREVIEW });
    expect(await api.get(`${path}/configs/retention.ms`)).toMatchObject({ topic_id });
    await api.ok('DELETE', `${path}?expected_topic_id=${topic_id}`);
    await filled(topic_name);
    await soon(`${path}/summary`).toMatchObject({ topic_id: expect.not.stringContaining(topic_id), records_count: 10 });

    const old = { expected_topic_id: topic_id };
    const partition = { topic_name, partition_id: 0, ...old };
    for (const [method, target, body] of [
      ['POST', `${path}/records:delete`, { partitions: [{ partition_id: 0, before_offset: 10 }], ...old }],
      ['PATCH', path, { partitions_count: 2, ...old }],
      ['POST', `${path}/configs:alter`, { data: [{ name: 'retention.ms', value: '1' }], ...old }],
      ['POST', '/reassignments', { plan: { type: 'MOVES', moves: [{ ...partition, replicas: [1] }] } }],
      ['POST', '/consumer-groups/g/offsets:reset', { to: { type: 'OFFSETS', offsets: [{ ...partition, offset: 9 }] } }],
      ['DELETE', `${path}?expected_topic_id=${topic_id}`, undefined],
    ] as const)
      expect(await api.ask(method, target, body), target).toMatchObject(conflict('deleted and created again'));
    expect(await api.get(`${path}/summary`)).toMatchObject({
      records_count: 10,
      partitions_count: 1,
      replication_factor: 3,
    });
  });

  test('a move warns of fewer copies, and does not start once the partition has other replicas', async () => {
    const topic_name = `${protocol}-moved`;
    await api.ok('POST', '/topics', { topic_name, replicas_assignments: { 0: [1, 2] } });
    const move = (replicas: number[], more = {}) => ({
      plan: { type: 'MOVES', moves: [{ topic_name, partition_id: 0, replicas, ...more }] },
    });
    const plan = await api.ok('POST', '/reassignments', { ...move([1]), ...PREVIEW });
    expect(plan.warnings).toEqual([expect.stringContaining(`only one copy of ${topic_name}/0 remains`)]);
    const expected = { expected_replicas: plan.data[0].current_replicas };
    expect(await api.ok('POST', '/reassignments', move([1, 2, 3], expected))).toMatchObject({ warnings: [] });
    await soon(`/topics/${topic_name}/summary`).toMatchObject({ replication_factor: 3 });
    await api.ok('POST', '/reassignments', move([1, 2, 3], expected));
    expect(await api.ask('POST', '/reassignments', move([2, 3], expected))).toMatchObject(
      conflict('1, 2, 3 now, not 1, 2'),
    );
    const drain = await api.ask('POST', '/reassignments', { plan: { type: 'DRAIN', broker_id: 1 }, ...PREVIEW });
    expect(drain.json.message).toContain('add a broker, or first lower the replication factor');
  });

  test('a config and an offset that somebody else has changed are not overwritten', async () => {
    const topic_name = `${protocol}-changed`;
    await filled(topic_name);
    await soon(`/topics/${topic_name}/summary`).toMatchObject({ records_count: 10 });
    const path = `/topics/${topic_name}/configs`;
    const set = (value: string) => ({ data: [{ name: 'retention.bytes', value, expected_value: null }] });
    await api.ok('POST', `${path}:alter`, set('1000000'));
    await soon(`${path}/retention.bytes`).toMatchObject({ value: '1000000' });
    await api.ok('POST', `${path}:alter`, set('1000000'));
    expect(await api.ask('POST', `${path}:alter`, set('1'))).toMatchObject(conflict('"1000000" now, not the default'));

    const offsets = `/consumer-groups/${topic_name}/offsets`;
    const partition = { topic_name, partition_id: 0, expected_offset: null };
    const to = (offset: number) => ({ to: { type: 'OFFSETS', offsets: [{ ...partition, offset }] } });
    await api.ok('POST', `${offsets}:reset`, to(4));
    await api.ok('POST', `${offsets}:reset`, to(4));
    expect(await api.ask('POST', `${offsets}:reset`, to(9))).toMatchObject(conflict('4 now, not none'));
    expect(await api.ask('POST', `${offsets}:delete`, { partitions: [partition] })).toMatchObject(conflict('4 now'));
  });

  test('records are deleted before a time, and the preview has the refusal of a compacted topic', async () => {
    const [timed, compacted] = [`${protocol}-timed`, `${protocol}-compacted`];
    await Promise.all([filled(timed), filled(compacted, { configs: { 'cleanup.policy': 'compact' } })]);
    for (const name of [timed, compacted]) await soon(`/topics/${name}/summary`).toMatchObject({ partitions_count: 1 });
    const before = { partitions: 'all', before_time_ms: Date.now() - 3.5 * HOUR_MS };
    expect(await api.ok('POST', `/topics/${timed}/records:delete`, before)).toMatchObject({
      loss: expect.stringContaining('up to 7 records'),
      data: [{ earliest_offset: 7 }],
    });
    expect(await api.get(`/topics/${timed}/partitions/0/offset`)).toMatchObject({ earliest_offset: 7 });
    const refusal = await api.ask('POST', `/topics/${compacted}/records:delete`, { partitions: 'all', ...PREVIEW });
    expect(refusal.json).toMatchObject({
      code: 'POLICY_VIOLATION',
      message: expect.stringContaining('only compacted'),
    });
  });

  test.each([
    [{ partitions_count: 0 }, '0 partitions'],
    [{ replication_factor: 0 }, '0 replicas'],
    [{ configs: ['-1', '1000'].map((value) => ({ name: 'retention.ms', value })) }, 'two values, -1 and 1000'],
  ])('a topic with %j is not created', async (spec, message) => {
    expect((await api.ask('POST', '/topics', { topic_name: 'never', ...spec })).json.message).toContain(message);
  });

  if (protocol === 'kafka') return;

  test('the plan of a deletion counts the records that an undelete brings back', async () => {
    await filled('stopped', { configs: TIERED });
    await soon('/topics/stopped/deletion').toMatchObject({ keeps: 'all', loss: expect.stringContaining('10 records') });
    await using client = cluster.client();
    const uploaded = async () =>
      (await client.admin().describeStorage(['stopped'])).topics[0]?.partitions[0]?.uploadedEndOffset;
    await expect.poll(uploaded, PATIENT).toBe(10n);
    await api.ok('PUT', '/topics/stopped/configs/remote.log.copy.disable', { value: 'true' });
    for (const brokerId of [1, 2, 3]) {
      const described = () => client.admin().describeConfigs([{ type: 'topic', name: 'stopped' }], { brokerId });
      const stopped = expect.objectContaining({ name: 'remote.log.copy.disable', value: 'true' });
      await expect.poll(async () => (await described())[0]?.entries, PATIENT).toContainEqual(stopped);
    }
    await send('stopped', 3);
    expect(await api.ask('DELETE', '/topics/stopped?expected_keeps=all')).toMatchObject(
      conflict('loses up to 3 records'),
    );
    expect(await api.get('/topics/stopped/deletion')).toMatchObject({
      keeps: 'part',
      undoing: [expect.stringMatching(/loses up to 3 records .* only the oldest 10 records/)],
    });
    await api.ok('DELETE', '/topics/stopped?expected_keeps=part');
    expect((await api.get('/deleted-topics')).data).toMatchObject([{ omissions: [expect.stringContaining('lacks')] }]);
    await api.ok('POST', '/deleted-topics/stopped/undelete', {});
    // An undelete adds a marker after the ten records.
    await soon('/topics/stopped/partitions/0/offset').toMatchObject({ earliest_offset: 0, latest_offset: 11 });
    const kinds = ['topic-deleted', 'topic-restored'] as const;
    const events = async () =>
      (await client.admin().describeEvents({ topic: 'stopped', kinds })).events.map(({ kind }) => kind).sort();
    await expect.poll(events, PATIENT).toEqual(kinds);
  });
});
