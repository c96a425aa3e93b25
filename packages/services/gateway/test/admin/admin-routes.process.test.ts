import { createClient, defineQueue, string } from '@moldau/client';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type AdminApi, PATIENT, startAdminApi } from './admin-api.ts';

const HOUR_MS = 3_600_000;
const ANY_ACL = 'resource_type=ANY&pattern_type=ANY&operation=ANY&permission=ANY';
let cluster: Cluster;

beforeAll(async () => {
  const settings = {
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
    'group.initial.rebalance.delay.ms': 0,
    'auto.leader.rebalance.enable': false,
    'offsets.topic.num.partitions': 3,
    'transaction.state.log.num.partitions': 1,
  };
  cluster = await startCluster({
    brokers: 3,
    settings: { ...settings, 'series.step.ms': 500, 'remote.log.manager.task.interval.ms': 200 },
  });
});
afterAll(() => cluster.close());

/** Creates a topic whose first partition has ten records, one hour apart up to an hour ago. */
async function filledTopic(name: string): Promise<{ readonly timeOf: (offset: number) => number }> {
  await cluster.createTopic(name, { partitions: 2, replicationFactor: 3 });
  await using client = cluster.client();
  const producer = client.producer({ value: string() });
  const nowMs = Date.now();
  const timeOf = (offset: number): number => nowMs - (10 - offset) * HOUR_MS;
  await Promise.all(
    Array.from({ length: 10 }, (_, offset) =>
      producer.send(name, { value: 'x', partition: 0, timestamp: timeOf(offset) }),
    ),
  );
  return { timeOf };
}

describe.each(['grpc', 'kafka'] as const)('admin routes over %s', (protocol) => {
  let api: AdminApi;
  const named = (name: string): string => `${protocol}-${name}`;
  /** A broker may not have the latest change yet. */
  const soon = (path: string) => expect.poll(async () => (await api.ask('GET', path)).json, PATIENT);

  beforeAll(async () => {
    api = await startAdminApi(protocol === 'grpc' ? cluster.bootstrap : cluster.kafka.map((each) => `kafka://${each}`));
  });
  afterAll(() => api.close());

  test('the links of the cluster lead to its resources, and another id is rejected', async () => {
    const [found] = (await api.get(`${api.url}/v3/clusters`)).data;
    expect(found).toMatchObject({
      kind: 'KafkaCluster',
      metadata: { resource_name: `crn:///kafka=${found.cluster_id}` },
    });
    for (const url of [found.metadata.self, ...Object.values(found).flatMap((each) => Object(each).related ?? [])])
      await expect.poll(() => api.ask('GET', url), PATIENT).toMatchObject({ status: 200 });
    const broker = await api.get('/brokers/2');
    expect(`${broker.host}:${broker.port}`).toBe(cluster.kafka[1]);
    expect(await api.ask('GET', `${api.url}/v3/clusters/other/topics`)).toMatchObject({ status: 404 });
    expect((await api.ask('GET', '/brokers/9')).json.message).toBe('there is no broker 9: the brokers are 1, 2, 3');
  });

  test('a topic is previewed, created, grown and deleted', async () => {
    const topic_name = named('life');
    const path = `/topics/${topic_name}`;
    const wanted = { topic_name, replicas_assignments: { 0: [2, 1] } };
    expect(await api.ask('POST', '/topics', { ...wanted, validate_only: true })).toMatchObject({ status: 200 });
    expect(await api.ask('POST', '/topics', wanted)).toMatchObject({
      status: 201,
      json: { topic_name, replication_factor: 2 },
    });
    expect(await api.ask('POST', '/topics', wanted)).toMatchObject({
      status: 409,
      json: { code: 'TOPIC_ALREADY_EXISTS' },
    });
    await soon(`${path}/partitions/0/replicas`).toMatchObject({
      data: [
        { broker_id: 2, is_leader: true },
        { broker_id: 1, is_leader: false, is_in_sync: true },
      ],
    });
    await soon(`${path}/partitions/0`).toMatchObject({
      leader: { related: expect.stringMatching(/\/0\/replicas\/2$/) },
    });
    await soon(`${path}/partitions/0/replicas/2`).toMatchObject({ is_leader: true });
    expect((await api.get('/brokers/2/partition-replicas')).data).toContainEqual(
      expect.objectContaining({ topic_name }),
    );
    await api.ok('PATCH', path, { partitions_count: 3 });
    await soon(path).toMatchObject({ partitions_count: 3 });
    await soon(`${path}/partitions`).toMatchObject({ data: { length: 3 } });
    expect(await api.ask('GET', `${path}/partitions/3`)).toMatchObject({ status: 404 });
    expect(await api.ask('DELETE', path)).toMatchObject({ status: 204 });
    await soon(path).toMatchObject({ code: 'UNKNOWN_TOPIC_OR_PARTITION' });
  });

  test.each([
    ['topic', `/topics/${named('configs')}/configs`, 'retention.ms', 'DYNAMIC_TOPIC_CONFIG'],
    ['cluster', '/broker-configs', 'log.retention.ms', 'DYNAMIC_DEFAULT_BROKER_CONFIG'],
    ['broker', '/brokers/1/configs', 'leader.replication.throttled.rate', 'DYNAMIC_BROKER_CONFIG'],
  ])('a config of a %s is set, previewed and deleted', async (owner, path, name, source) => {
    if (owner === 'topic') await cluster.createTopic(named('configs'));
    await api.ok('PUT', `${path}/${name}`, { value: '900000001' });
    await soon(`${path}/${name}`).toMatchObject({ value: '900000001', source, is_default: false });
    await api.ok('POST', `${path}:alter`, { data: [{ name, value: '900000002' }] });
    await api.ok('POST', `${path}:alter`, { data: [{ name, value: '900000003' }], validate_only: true });
    await api.ok('POST', `${path}:plan`, { data: [{ name, value: '900000004' }] });
    for (const verb of ['alter', 'plan'])
      expect(await api.ask('POST', `${path}:${verb}`, { data: [{ name, value: 'soon' }] })).toMatchObject({
        status: 400,
      });
    expect((await api.ask('POST', `${path}:alter`, { data: [{ name }] })).json.message).toContain('has no value');
    expect(await api.ask('POST', `${path}:other`, { data: [] })).toMatchObject({ status: 404 });
    const set = { data: expect.arrayContaining([expect.objectContaining({ name, value: '900000002' })]) };
    await soon(path).toMatchObject(set);
    if (owner !== 'cluster') await soon(`/${owner}s/-/configs`).toMatchObject(set);
    await api.ok('DELETE', `${path}/${name}`);
    await soon(path).not.toMatchObject(set);
  });

  test('a secret config has no value', async () => {
    expect(await api.get('/brokers/1/configs/ssl.key.password')).toMatchObject({ is_sensitive: true, value: null });
  });

  test('summaries count the records that a deletion leaves', async () => {
    const topic_name = named('records');
    const path = `/topics/${topic_name}`;
    await filledTopic(topic_name);
    const deletion = (before_offset: number) => ({ partitions: [{ partition_id: 0, before_offset }] });
    await soon(`${path}/deletion`).toMatchObject({ keeps: 'none', loss: expect.stringContaining('10 records') });
    const preview = await api.ok('POST', `${path}/records:delete`, { partitions: 'all', validate_only: true });
    expect(preview.data).toMatchObject([{ records_count: 10 }, { records_count: 0 }]);
    expect((await api.ask('POST', `${path}/records:delete`, deletion(11))).json.message).toContain('ends at offset 10');
    await api.ok('POST', `${path}/records:delete`, deletion(4));
    expect(await api.get(`${path}/partitions/0/offset`)).toMatchObject({ earliest_offset: 4, latest_offset: 10 });
    const summary = { topic_name, records_count: 6, cleanup_policy: 'delete', size_bytes: expect.any(Number) };
    await soon(`${path}/summary`).toMatchObject({
      ...summary,
      partitions: [{ earliest_offset: 4, isr: { length: 3 } }, {}],
    });
    await soon('/topic-summaries').toMatchObject({ data: expect.arrayContaining([expect.objectContaining(summary)]) });
  });

  test('what a mirror notes on a topic is shown only by name', async () => {
    const path = `/topics/${named('noted')}/configs`;
    await cluster.createTopic(named('noted'), { configs: { 'mirror.link': 'dr' } });
    await soon(`${path}/mirror.link`).toMatchObject({ value: 'dr' });
    expect(JSON.stringify(await api.get(path))).not.toContain('"mirror.link"');
  });

  test('a tiered topic has a size in the bucket, which is known only over gRPC', async () => {
    const path = `/topics/${named('tiered')}`;
    await filledTopic(named('tiered'));
    expect(await api.get(`${path}/summary`)).not.toHaveProperty('bucket_bytes');
    await api.ok('PUT', `${path}/configs/remote.storage.enable`, { value: 'true' });
    await soon(`${path}/summary`).toMatchObject(
      protocol === 'grpc'
        ? { bucket_bytes: expect.toSatisfy((bytes) => bytes > 0) }
        : {
            bucket_bytes: null,
            gaps: expect.arrayContaining([expect.objectContaining({ part: 'size in the bucket' })]),
          },
    );
  });

  test('a reset shows each target first, and the lag follows it in records and seconds', async () => {
    const topic_name = named('lag');
    const { timeOf } = await filledTopic(topic_name);
    const id = named('a/b %2F <i>');
    const path = `/consumer-groups/${encodeURIComponent(id)}`;
    const topics = [{ topic_name, partition_ids: [0] }];
    const reset = async (to: object, more: object = { validate_only: true }) =>
      (await api.ok('POST', `${path}/offsets:reset`, { to, ...more })).data;
    expect(await reset({ type: 'OFFSET', offset: 3 }, { topics })).toMatchObject([
      { current_offset: null, new_offset: 3 },
    ]);
    for (const [to, new_offset, is_clamped] of [
      [{ type: 'EARLIEST' }, 0, false],
      [{ type: 'LATEST' }, 10, false],
      [{ type: 'TIME', time_ms: timeOf(7) - 1 }, 7, false],
      [{ type: 'TIME', time_ms: timeOf(20) }, 10, false],
      [{ type: 'SHIFT', by: -5 }, 0, true],
      [{ type: 'GROUP', consumer_group_id: id }, 3, false],
      [{ type: 'OFFSETS', offsets: [{ topic_name, partition_id: 0, offset: 99 }] }, 10, true],
    ] as const)
      expect(await reset(to)).toMatchObject([{ current_offset: 3, new_offset, is_clamped }]);

    const lag = { lag: 7, lag_seconds: expect.toSatisfy((seconds) => Math.floor(seconds / 3_600) === 7) };
    await soon(`${path}/summary`).toMatchObject({ consumer_group_id: id, state: 'EMPTY', ...lag, partitions: [lag] });
    await soon(`/consumer-group-summaries?topic_name=${topic_name}`).toMatchObject({ data: [lag], gaps: [] });
    expect(await api.get(`${path}/lag-summary`)).toMatchObject({ total_lag: 7, max_lag_topic_name: topic_name });
    await api.get((await api.get(`${path}/lags`)).data[0].metadata.self);
    await api.ok('POST', `${path}/offsets:delete`, { partitions: [{ topic_name, partition_id: 0 }] });
    expect((await api.ask('GET', `${path}/lags`)).json.data ?? []).toEqual([]);
  });

  test('a group with a member is shown, and is neither reset nor deleted until the member leaves', async () => {
    const topic_name = named('members');
    await filledTopic(topic_name);
    const group = protocol === 'grpc' ? '..' : '.';
    const at = (rest: string): string => `/consumer-groups/-${rest}?name=${group}`;
    await using client = cluster.client({ clientId: 'reader' });
    const consumer = client.consumer({ group, topics: [topic_name], autoOffsetReset: 'earliest' });
    await consumer.batches().next();
    await consumer.commit();
    await soon(at('')).toMatchObject({ consumer_group_id: group, state: 'STABLE' });
    const [{ consumer_id, client_id }] = (await api.get(at('/consumers'))).data;
    expect(client_id).toBe('reader');
    await api.get(at(`/consumers/${consumer_id}`));
    expect((await api.get(at(`/consumers/${consumer_id}/assignments`))).data).toHaveLength(2);
    await api.get(at(`/consumers/${consumer_id}/assignments/${topic_name}/partitions/1`));
    const reset = { to: { type: 'EARLIEST' } };
    expect((await api.ok('POST', at('/offsets:reset'), { ...reset, validate_only: true })).obstacle).toContain(
      'has members',
    );
    expect(await api.ask('POST', at('/offsets:reset'), reset)).toMatchObject({ status: 409 });
    expect(await api.ask('DELETE', at(''))).toMatchObject({ status: 409 });
    await consumer.close();
    await expect.poll(() => api.ask('DELETE', at('')), PATIENT).toMatchObject({ status: 204 });
  });

  test('an open transaction is shown and aborted; its marker alone is no lag in seconds', async () => {
    const id = named('transaction');
    await cluster.createTopic(id, { partitions: 1 });
    await using client = cluster.client();
    const work = client.producer({ value: string(), transactionalId: id }).transaction(async (transaction) => {
      await transaction.send(id, { value: 'x', timestamp: Date.now() - HOUR_MS });
      expect(await api.get(`/transactions/${id}`)).toMatchObject({
        state: 'ONGOING',
        partitions: [{ topic_name: id }],
      });
      expect((await api.get('/open-transactions')).data).toMatchObject([
        { transactional_id: id, partitions: [{ first_offset: 0, held_offsets_count: 1 }] },
      ]);
      expect((await api.ask('POST', `/transactions/${id}/abort?started_ms=1`)).json).toMatchObject({
        code: 'INVALID_TXN_STATE',
      });
      await api.ok('POST', `/transactions/${id}/abort`);
    });
    await expect(work).rejects.toMatchObject({ name: 'MoldauError' });
    const aborted = expect.objectContaining({ transactional_id: id, state: 'COMPLETE_ABORT' });
    await soon('/transactions').toMatchObject({ data: expect.arrayContaining([aborted]) });
    await client.admin().alterGroupOffsets(id, [{ topic: id, partition: 0, offset: 1n }]);
    const lag = protocol === 'grpc' ? 0 : 1;
    await soon(`/consumer-groups/${id}/summary`).toMatchObject({ lag, lag_seconds: 0, gaps: [] });
  });

  test('a queue is listed with its dead letters; its jobs are counted only over gRPC', async () => {
    const id = named('queue');
    await filledTopic(id);
    // Over Kafka's protocol a worker refuses a topic whose retention could delete jobs.
    await api.ok('PUT', `/topics/${id}/configs/retention.ms`, { value: '-1' });
    await soon(`/topics/${id}/configs/retention.ms`).toMatchObject({ value: '-1' });
    await using client = createClient({
      bootstrap: protocol === 'grpc' ? cluster.bootstrap : [`kafka://${cluster.kafka[0]}`],
    });
    const options = { group: id, from: 'earliest', retries: 0, deadLetterTopic: `dlq.${id}` } as const;
    const worker = client.worker(id, options, ({ offset }) =>
      offset === 3n ? Promise.reject(new Error('no')) : undefined,
    );
    await soon(`/queues/${id}/dead-letters`).toMatchObject({ count: 1, data: [{ value: { data: 'x' } }] });
    await worker.close();
    await soon(`/queues/${id}`).toMatchObject({ failed: protocol === 'grpc' ? 1 : null });
    expect((await api.get('/queues')).data).toMatchObject([{ queue_id: id }]);
    expect((await api.get('/topic-names')).data).toContainEqual({
      topic_name: '__share_group_state',
      is_plumbing: true,
    });
    const { ranges } = await api.get(`/queues/${id}/dead-letters`);
    const none = [{ partition_id: 0, start_offset: 0, end_offset: 0 }];
    expect(await api.ok('POST', `/queues/${id}/dead-letters:discard`, { ranges: none })).toEqual({
      discarded_count: 0,
    });
    const { json } = await api.ask('POST', `/queues/${id}/dead-letters:resend`, { ranges });
    expect(json).toMatchObject(protocol === 'grpc' ? { sent_count: 1 } : { error_code: 501 });
    // Jobs that are hours old still wait, and would become a problem of the cluster in a later test.
    await client.admin().deleteTopics([id]);
  });

  test('jobs and schedules are managed, and their queue is paused and deleted, only over gRPC', async () => {
    const path = `/queues/${named('jobs')}`;
    const status = async (below: string, body?: unknown) => (await api.ask('POST', path + below, body)).status;
    expect(await status('/pause')).toBe(protocol === 'grpc' ? 404 : 501);
    if (protocol === 'kafka') return;
    await using client = cluster.client();
    const queue = client.queue(defineQueue(named('jobs'), { value: string(), orderBy: 'key' }));
    for (const id of ['a', 'b']) await queue.send(id, { id, delay: '1h' });
    await queue.schedules.set('daily', { every: '1d', value: 'c' });
    await api.ok('POST', `${path}/pause`);
    expect(await api.get(path)).toMatchObject({ is_paused: true, is_declared: true, is_ordered_by_key: true });
    await api.ok('POST', `${path}/resume`);
    const { next } = await api.get(`${path}/jobs?limit=1`);
    expect(await api.get(`${path}/jobs?after=${next}`)).toMatchObject({ data: [{ job_id: 'b' }], next: null });
    const cancel = (job_id: string) => status('/jobs:cancel', { job_id });
    expect([await cancel('a'), await cancel('a'), await cancel('z')]).toEqual([200, 409, 404]);
    expect(await api.get(`${path}/job?job_id=a`)).toMatchObject({ state: 'cancelled', offset: 0 });
    expect(await api.get(`${path}/job?job_id=z`)).toMatchObject({ state: 'unknown', offset: null });
    await api.ok('POST', `${path}/jobs:run`, { job_id: 'b' });
    expect((await api.get(`${path}/schedules`)).data).toMatchObject([{ every_ms: 24 * HOUR_MS }]);
    const daily = (verb: string) => status(`/schedules:${verb}`, { schedule_name: 'daily' });
    expect([await daily('run'), await daily('remove'), await daily('remove')]).toEqual([200, 204, 404]);
    await api.ok('POST', `${path}/delete`, { validate_only: true });
    await api.ok('POST', `${path}/purge`, { validate_only: true });
    await soon(`${path}/jobs?state=waiting`).toMatchObject({ data: [{ job_id: 'b' }, { value: { data: 'c' } }] });
    expect(await api.ok('POST', `${path}/purge`, {})).toMatchObject({ job_count: 2 });
    expect((await api.get(`${path}/jobs`)).data).toEqual([]);
    expect(await api.ok('POST', `${path}/delete`, {})).toMatchObject({ error: null });
    await soon(path).toMatchObject({ code: 'GROUP_ID_NOT_FOUND' });
  });

  test('ACLs are created, selected and deleted; a mistyped filter deletes none', async () => {
    const principal = `User:${protocol}`;
    const acl = {
      resource_type: 'TRANSACTIONAL_ID',
      resource_name: 'pay',
      pattern_type: 'PREFIXED',
      principal,
      host: '*',
      permission: 'ALLOW',
    };
    expect(await api.ask('POST', '/acls', { ...acl, operation: 'WRITE' })).toMatchObject({ status: 201 });
    await api.ok('POST', '/acls:batch', { data: [{ ...acl, operation: 'DESCRIBE' }] });
    await soon(`/acls?principal=${principal}`).toMatchObject({
      data: [{ ...acl, operation: 'DESCRIBE' }, { operation: 'WRITE' }],
    });
    await soon(
      `/access?principal=${principal}&operation=WRITE&resource_type=TRANSACTIONAL_ID&resource_name=pay-1`,
    ).toMatchObject(protocol === 'grpc' ? { is_allowed: true, acl } : { code: 'UNSUPPORTED_VERSION' });
    expect(await api.ask('DELETE', `/acls?${ANY_ACL}&principle=${principal}`)).toMatchObject({ status: 400 });
    expect(await api.ask('DELETE', '/acls')).toMatchObject({ status: 400 });
    expect((await api.ok('DELETE', `/acls?${ANY_ACL}&principal=${principal}`)).data).toHaveLength(2);
  });

  test('members of a team are added and removed, which needs gRPC', async () => {
    const change = { team_name: '/staff/ops', user_names: ['ann'] };
    const status = protocol === 'grpc' ? 204 : 501;
    expect(await api.ask('POST', '/team-members:add', change)).toMatchObject({ status });
    await soon('/team-members').toMatchObject({
      data: protocol === 'grpc' ? [{ team_name: '/staff/ops', user_name: 'ann' }] : [],
    });
    expect(await api.ask('POST', '/team-members:remove', change)).toMatchObject({ status });
    await soon('/team-members').toMatchObject({ data: [] });
  });

  test('users and quotas are set and removed', async () => {
    await api.ok('PUT', '/users/__proto__', { password: 'a long secret', mechanisms: ['SCRAM-SHA-512'] });
    const user = { user_name: '__proto__', credentials: [{ mechanism: 'SCRAM-SHA-512' }] };
    await soon('/users').toMatchObject({ data: [user] });
    await soon('/users/__proto__').toMatchObject(user);
    await expect.poll(() => api.ask('DELETE', '/users/__proto__'), PATIENT).toMatchObject({ status: 204 });
    await soon('/users/__proto__').toMatchObject({ error_code: 404 });

    const entity = [
      { type: 'user', name: 'ann' },
      { type: 'client-id', name: null },
    ];
    await api.ok('POST', '/quotas:alter', { entity, values: { producer_byte_rate: 1e6 } });
    await soon('/quotas').toMatchObject({ data: [{ entity, values: { producer_byte_rate: 1e6 } }] });
    expect(await api.ask('POST', '/quotas:alter', { entity, values: { speed: 1 } })).toMatchObject({ status: 400 });
    await api.ok('POST', '/quotas:alter', { entity, values: { producer_byte_rate: null } });
    await soon('/quotas').toMatchObject({ data: [] });
  });

  test('a slow move shows its progress and is cancelled; a new preferred leader is elected', async () => {
    const topic_name = named('moves');
    const partition = { topic_name, partition_id: 0 };
    await cluster.createTopic(topic_name, { assignments: [{ partition: 0, brokerIds: [1, 2] }] });
    await using client = cluster.client();
    const producer = client.producer({ compression: 'none' });
    for (let count = 0; count < 8; count++) await producer.send(topic_name, { value: new Uint8Array(900_000) });
    const to = (...replicas: number[]) => ({ plan: { type: 'MOVES', moves: [{ ...partition, replicas }] } });
    const preview = async (plan: object) =>
      (await api.ok('POST', '/reassignments', { plan, validate_only: true })).data;
    const planned = { ...partition, adding_replicas: [3], size_bytes: expect.toSatisfy((bytes) => bytes > 7e6) };
    expect(await preview({ type: 'SPREAD', topics: [{ topic_name }], broker_ids: [1, 3] })).toMatchObject([planned]);
    expect(await preview({ type: 'BALANCE' })).toBeInstanceOf(Array);
    const drain = await api.ask('POST', '/reassignments', { plan: { type: 'DRAIN', broker_id: 2 } });
    expect(drain).toMatchObject({ status: 400, json: { message: expect.stringContaining('needs more brokers') } });
    expect((await api.ask('POST', '/reassignments', to(1, 9))).json.message).toContain('there is no broker 9');

    expect((await api.ok('POST', '/reassignments', { ...to(1, 3), bytes_per_second: 10_000 })).data).toMatchObject([
      planned,
    ]);
    const left_bytes = expect.toSatisfy((bytes) => bytes > 0);
    await soon('/reassignments').toMatchObject({
      data: [{ ...planned, target_replicas: [1, 3], left_bytes }],
      gaps: [],
    });
    await soon(`/topics/${topic_name}/partitions/-/reassignment`).toMatchObject({ data: [{ removing_replicas: [2] }] });
    await soon(`/topics/${topic_name}/partitions/0/reassignment`).toMatchObject({ adding_replicas: [3] });
    const undoing = await api.ok('POST', '/reassignments:cancel', { partitions: 'all', validate_only: true });
    expect(undoing.effects).toEqual([expect.stringContaining('returns 1 partition to the earlier replicas')]);
    expect((await api.ok('POST', '/reassignments:cancel', { partitions: 'all' })).data).toEqual([
      { ...partition, error: null },
    ]);
    expect(await api.ask('POST', '/reassignments:cancel', { partitions: [partition] })).toMatchObject({ status: 409 });

    await soon(`/topics/${topic_name}/summary`).toMatchObject({ partitions: [{ replicas: [1, 2] }] });
    await api.ok('POST', '/reassignments', to(2, 1));
    expect(await api.ask('POST', '/elections', { type: 'UNCLEAN', partitions: 'all' })).toMatchObject({ status: 400 });
    await api.ok('POST', '/elections', { type: 'PREFERRED', partitions: [partition] });
    await soon(`/topics/${topic_name}/summary`).toMatchObject({ partitions: [{ leader_id: 2 }] });
  });

  test('with a dead broker the overview says what is wrong, and the lists still answer', async () => {
    const topic_name = named('hurt');
    await filledTopic(topic_name);
    const traffic = protocol === 'grpc' ? { bytes_in_per_second: expect.any(Number) } : null;
    const directories = [{ problem: null }];
    await soon('/overview').toMatchObject({
      problems: [],
      quorum: { leader_id: 11 },
      traffic,
      brokers: [{ directories }, {}, {}],
    });
    await cluster.kill(3);
    const since_ms = protocol === 'grpc' ? expect.any(Number) : null;
    const problem = expect.objectContaining({ kind: 'under-replicated', severity: 'WARNING', since_ms });
    await soon('/overview').toMatchObject({ problems: expect.arrayContaining([problem]) });
    await soon('/problems').toMatchObject({
      data: expect.arrayContaining([problem]),
      ...(protocol !== 'grpc' && { gaps: expect.arrayContaining([expect.objectContaining({ code: 'NOT_CHECKED' })]) }),
    });
    const summary = expect.objectContaining({ topic_name, records_count: 10, under_replicated_partitions_count: 2 });
    await soon('/topic-summaries').toMatchObject({ data: expect.arrayContaining([summary]) });
    await soon('/consumer-group-summaries').toMatchObject({ data: expect.arrayContaining([expect.anything()]) });
    await soon('/events?kind=broker-fenced,broker-stopped&node_id=3&limit=1').toMatchObject(
      protocol === 'grpc' ? { data: [{ kind: 'broker-fenced', node_ids: [3] }] } : { error_code: 501 },
    );
    await soon(`/series?scope=topic&name=${topic_name}&measure=records_in&steps=2`).toMatchObject(
      protocol === 'grpc'
        ? { data: [{ name: topic_name, measure: 'records_in', values: [0, 0] }] }
        : { error_code: 501 },
    );
    await soon('/series?scope=topic&measure=lag').toMatchObject({ message: expect.stringContaining('bytes_in') });
    await cluster.start(3);
    await soon('/overview').toMatchObject({ problems: [] });
  });

  test('backups: a topic is forked at a point, and comes back after its deletion', async () => {
    if (protocol === 'kafka') return expect((await api.ask('GET', '/backups')).status).toBe(501);
    const { timeOf } = await filledTopic('kept');
    expect(await api.get('/backups')).toMatchObject({ data: [], schedule: { is_enabled: false }, restore: null });
    expect((await api.ask('POST', '/backups')).status).toBe(400);
    await api.ok('PUT', '/broker-configs/backup.enable', { value: 'true' });
    const point = await api.ok('POST', '/backups');
    expect((await api.get('/backups')).data).toContainEqual(point);
    const fork = '/topics/kept/fork';
    expect((await api.ask('POST', fork, { topic_name: 'a', time_ms: 1798200000 })).json.message).toContain('seconds');
    await api.ok('POST', fork, { topic_name: 'at-point', point_id: point.id });
    const tooEarly = await api.ask('POST', fork, { topic_name: 'a', time_ms: timeOf(0) - 1 });
    expect(tooEarly.json.message).toContain('no records from before that time');
    await soon('/topics/at-point/summary').toMatchObject({ undelete_ms: 24 * HOUR_MS });
    await api.ok('DELETE', '/topics/at-point');
    const { topic_id } = (await api.get('/deleted-topics')).data[0];
    await api.ok('POST', '/deleted-topics/at-point/undelete', { topic_id, topic_name: 'back' });
    await soon('/topics/back/summary').toMatchObject({ records_count: expect.toSatisfy((count) => count >= 10) });
    await api.ok('DELETE', `/deleted-topics/at-point?topic_id=${topic_id}`);
    expect((await api.get('/deleted-topics')).data).toEqual([]);
    await api.ok('DELETE', `/backups/${point.id}`);
    expect((await api.get('/backups')).data).not.toContainEqual(point);
    expect((await api.ask('DELETE', `/backups/${point.id}`)).status).toBe(404);
    await api.ok('DELETE', '/broker-configs/backup.enable');
  });

  test('these tests have used every route', () => {
    // The console's tests have an orphaned transaction.
    expect(api.unserved().filter((id) => id !== 'abortOrphanedTransaction')).toEqual(
      protocol === 'grpc'
        ? []
        : [
            'listEvents',
            'listSeries',
            'pauseQueue',
            'resumeQueue',
            'purgeQueue',
            'deleteQueue',
            'resendDeadLetters',
            'listJobs',
            'getJob',
            'cancelJob',
            'runJob',
            'listSchedules',
            'runSchedule',
            'removeSchedule',
            'checkAccess',
            'addTeamMembers',
            'removeTeamMembers',
            'listBackups',
            'createBackup',
            'deleteBackup',
            'forkTopic',
            'listDeletedTopics',
            'undeleteTopic',
            'purgeDeletedTopic',
          ],
    );
  });
});
