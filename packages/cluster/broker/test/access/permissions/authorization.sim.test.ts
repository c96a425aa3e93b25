import { ANONYMOUS_PRINCIPAL, errorNumber, type Logger } from '@moldau/base';
import { type Client, string } from '@moldau/client';
import * as kafka from '@moldau/kafka-protocol';
import { ApiService, ConfigChange } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { AclWorld, allow, EVERYTHING } from './acl-world.ts';
import { produce } from './probe.ts';

const TOPIC_DENIED = 'TOPIC_AUTHORIZATION_FAILED';
const GROUP_DENIED = 'GROUP_AUTHORIZATION_FAILED';
const ANN = { principal: 'User:ann', operation: 'write', resourceType: 'topic', resourceName: 'orders' } as const;

async function opened(): Promise<{ readonly world: AclWorld; readonly topic: string; readonly topicId: string }> {
  const world = await AclWorld.open();
  await world.setAcls(EVERYTHING);
  for (const keyType of [0, 1]) await world.ask(kafka.findCoordinator, 3, { keyType, key: 'first' });
  return { world, topic: 'orders', topicId: await world.createTopic('orders') };
}

const send = (client: Client) => client.producer({ value: string() }).send('orders', { value: 'a' });
const read = (client: Client) =>
  client.consumer({ assignments: [{ topic: 'orders', partition: 0, from: 0n }] })[Symbol.asyncIterator]();
const join = (groupProtocol: 'classic' | 'consumer') => (client: Client) =>
  client
    .consumer({ group: 'g', topics: ['orders'], groupProtocol })
    [Symbol.asyncIterator]()
    .next();
const transact = (client: Client) =>
  client
    .producer({ value: string(), transactionalId: 'pay' })
    .transaction((each) => each.send('orders', { value: 'a' }));
const work = (client: Client, handler: () => void = () => undefined) =>
  client.worker('orders', { group: 'g' }, handler).closed;

describe.each(['gRPC', 'Kafka'] as const)('client over %s', (protocol) => {
  const [sees, reads, member] = [allow('describe', 'topic'), allow('read', 'topic'), allow('read', 'group')];
  const cases: [string, (client: Client) => Promise<unknown>, typeof EVERYTHING, string][] = [
    ['a send to a hidden topic', send, [], TOPIC_DENIED],
    ['a send without any right to write', send, [sees], 'CLUSTER_AUTHORIZATION_FAILED'],
    ['a send to another topic', send, [sees, allow('write', 'topic', 'other')], TOPIC_DENIED],
    ['a read of a hidden topic', (client) => read(client).next(), [], TOPIC_DENIED],
    ['a read of a visible topic', (client) => read(client).next(), [sees], TOPIC_DENIED],
    ['a subscription to a hidden topic', join('classic'), [member], TOPIC_DENIED],
    ['a subscription to a visible topic', join('consumer'), [member, sees], TOPIC_DENIED],
    ['a join of a hidden group', join('classic'), [reads], GROUP_DENIED],
    ['a join of a visible classic group', join('classic'), [reads, allow('describe', 'group')], GROUP_DENIED],
    ['a join of a visible consumer group', join('consumer'), [reads, allow('describe', 'group')], GROUP_DENIED],
    ['a transaction with a foreign id', transact, [allow('write', 'topic')], 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED'],
    ['a transaction on a foreign topic', transact, [sees, allow('write', 'transactional-id')], TOPIC_DENIED],
    ['a deletion', (client) => client.admin().deleteTopics(['orders']), [sees], TOPIC_DENIED],
    ['a new ACL', (client) => client.admin().createAcls([ANN]), [], 'CLUSTER_AUTHORIZATION_FAILED'],
  ];
  if (protocol === 'gRPC')
    cases.push(
      ['a worker on a hidden topic', work, [member], TOPIC_DENIED],
      ['a worker of a foreign group', work, [reads], GROUP_DENIED],
    );

  test.each(cases)('%s is rejected once, without a retry', async (_, act, acls, code) => {
    const { world } = await opened();
    await world.setAcls(acls);
    const startMs = world.scheduler.nowMs;
    await expect(world.settle(act(world.client(protocol)))).rejects.toMatchObject({ code, retriable: false });
    expect(world.scheduler.nowMs - startMs).toBeLessThan(500);
    expect(world.audit().map(({ outcome }) => outcome)).toEqual(['denied']);
  });

  test('a producer follows its right as it is granted, revoked and granted again', async () => {
    const { world } = await opened();
    const producer = world.client(protocol).producer({ value: string() });
    for (const offset of [0n, 1n]) {
      await world.setAcls([]);
      await expect(world.settle(producer.send('orders', { value: 'a' }))).rejects.toMatchObject({ code: TOPIC_DENIED });
      await world.setAcls([allow('write', 'topic', 'orders')]);
      expect(await world.settle(producer.send('orders', { value: 'a' }))).toMatchObject({ offset });
    }
  });

  test('a waiting consumer gets no record that is written after its right was revoked', async () => {
    const scene = await opened();
    const { world } = scene;
    await produce(scene);
    const records = read(world.client(protocol));
    expect(await world.settle(records.next())).toMatchObject({ value: { offset: 0n } });
    const next = records.next().catch((error: unknown) => error);
    await world.setAcls([allow('write', 'topic')]);
    await produce(scene);
    expect(await world.settle(next)).toMatchObject({ code: TOPIC_DENIED });
  });

  test('a producer and a group consumer with few rights get no error during a rolling restart', async () => {
    const world = await AclWorld.open();
    for (const id of [2, 3]) await world.startBroker({}, id);
    await world.run(2000);
    await world.createTopic('orders', 3);
    await world.setAcls([
      allow('write', 'topic', 'orders'),
      allow('read', 'topic', 'orders'),
      allow('read', 'group', 'g'),
    ]);
    const client = world.client(protocol);
    const producer = client.producer({ value: string() });
    const [errors, seen]: [unknown[], Set<unknown>] = [[], new Set()];
    const consume = async (): Promise<void> => {
      for await (const { value } of client.consumer({
        group: 'g',
        topics: ['orders'],
        value: string(),
      }))
        seen.add(value);
    };
    consume().catch((error: unknown) => errors.push(error));
    let sent = 0;
    const load = async (): Promise<void> => {
      for (let step = 0; step < 20; step++) {
        producer
          .send('orders', { value: `${sent}`, partition: sent++ % 3 })
          .catch((error: unknown) => errors.push(error));
        await world.run(100);
      }
    };
    for (const id of [1, 2, 3]) {
      await load();
      await world.stopBroker(id);
      // Without the controller, the broker listens with its stored ACLs for long enough to get requests.
      world.kill('controller');
      await world.startBroker({}, id);
      await load();
      await world.startController();
      await load();
      await world.run(3000);
    }
    await world.run(10_000);
    expect([errors, seen.size, world.audit()]).toEqual([[], sent, []]);
  });

  test('a topic is described without a right on the cluster', async () => {
    const { world } = await opened();
    await world.setAcls([sees]);
    expect(await world.settle(world.client(protocol).admin().describeTopics(['orders']))).toMatchObject([
      { name: 'orders' },
    ]);
  });

  test('ACLs are created, listed and deleted', async () => {
    const { world } = await opened();
    const admin = world.client(protocol).admin();
    const denial = { ...ANN, resourceName: 'or', patternType: 'prefixed', host: '::1', permission: 'deny' } as const;
    await world.settle(admin.createAcls([ANN, denial, ANN]));
    expect(await world.settle(admin.describeAcls(ANN))).toEqual([
      { ...ANN, patternType: 'literal', host: '*', permission: 'allow' },
    ]);
    expect(await world.settle(admin.describeAcls({ ...ANN, patternType: 'match' }))).toMatchObject([denial, ANN]);
    expect(await world.settle(admin.deleteAcls([{ permission: 'deny' }, { host: '::1' }]))).toEqual([denial]);
    await expect(world.settle(admin.createAcls([{ ...ANN, principal: 'ann' }]))).rejects.toThrow('User:name');
    await expect(admin.deleteAcls([{ user: 'ann' } as never])).rejects.toThrow('has no field user');
    expect(await world.settle(admin.describeAcls({ principal: 'User:ann' }))).toMatchObject([ANN]);
  });
});

test.each(['gRPC', 'Kafka'] as const)(
  'worker over %s: it is refused with the remedy until its queue is set up',
  async (protocol) => {
    const { world } = await opened();
    await world.settle(
      world
        .client('gRPC')
        .admin()
        .alterConfigs([{ type: 'topic', name: 'orders', setting: 'retention.ms', value: '-1' }]),
    );
    const ofWorker = (['topic', 'group'] as const).flatMap((type) => [
      allow('read', type),
      allow('describe-configs', type),
    ]);
    const events: string[] = [];
    const note = (event: string): void => void events.push(event);
    const logger: Logger = { debug: note, info: note, warn: note, error: note, child: () => logger };
    const start = (options: object) =>
      world.settle(world.client(protocol, logger).worker('orders', { group: 'g', ...options }, () => undefined).ready);
    await world.setAcls(ofWorker);
    await expect(start({})).rejects.toThrow(/queue g cannot be set up.*--work g/);
    await world.setAcls(EVERYTHING);
    await start({});
    await world.setAcls(ofWorker);
    await start({ retries: 4 });
    expect(events).not.toContain('worker.retries_limited');
    await start({ retries: 8 });
    expect(events).toContain('worker.retries_limited');
  },
);

test('worker: one that may not read declares no queue', async () => {
  const { world } = await opened();
  await world.setAcls([
    allow('all', 'group'),
    ...(['describe', 'alter-configs', 'create', 'write'] as const).map((right) => allow(right, 'topic')),
  ]);
  const client = world.client('gRPC');
  await expect(world.settle(work(client))).rejects.toMatchObject({ code: TOPIC_DENIED });
  expect(await world.settle(client.admin().queueDeclarations(['orders']))).toEqual([]);
});

test('revocation: a worker gets no further job', async () => {
  const scene = await opened();
  const { world } = scene;
  let jobs = 0;
  const closed = work(world.client('gRPC'), () => jobs++).catch((error: unknown) => error);
  await world.run(2000);
  await produce(scene);
  await world.run(200);
  await world.setAcls([allow('all', 'topic')]);
  await produce(scene);
  expect([await world.settle(closed), jobs]).toMatchObject([{ code: GROUP_DENIED }, 1]);
});

test('revocation: a fetch session reports it for partitions that the request does not name', async () => {
  const { world, topicId } = await opened();
  const topics = [{ topicId, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1000 }] }];
  const { sessionId } = await world.ask(kafka.fetch, 13, { maxWaitMs: 0, minBytes: 0, sessionEpoch: 0, topics });
  await world.setAcls([]);
  const { responses } = await world.ask(kafka.fetch, 13, {
    maxWaitMs: 0,
    minBytes: 0,
    sessionId,
    sessionEpoch: 1,
    topics: [],
  });
  expect(responses).toMatchObject([{ partitions: [{ errorCode: errorNumber(TOPIC_DENIED), highWatermark: -1 }] }]);
});

test('revocation: a waiting ShareFetch acquires no record', async () => {
  const { world, topicId } = await opened();
  const topics = [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] }];
  const waiting = world.send(kafka.shareFetch, 1, {
    groupId: 'g',
    memberId: 'm',
    shareSessionEpoch: 0,
    maxWaitMs: 30_000,
    minBytes: 1,
    maxRecords: 10,
    batchSize: 10,
    forgottenTopicsData: [],
    topics,
  });
  await world.run(2000);
  await world.setAcls([allow('write', 'topic'), allow('read', 'group')]);
  await world.settle(send(world.client('gRPC')));
  expect((await world.settle(waiting)).responses).toMatchObject([
    { partitions: [{ errorCode: errorNumber(TOPIC_DENIED), acquiredRecords: [] }] },
  ]);
});

test('regular expressions: a member is assigned only topics that it may describe, also by a new coordinator', async () => {
  const { world, topicId } = await opened();
  const secretId = await world.createTopic('secret');
  const rights = [allow('read', 'group'), allow('read', 'topic', 'orders')];
  let memberEpoch = 0;
  let topicPartitions: readonly { topicId: string; partitions: readonly number[] }[] = [];
  const assigned = async (): Promise<Set<string>> => {
    const response = await world.ask(kafka.consumerGroupHeartbeat, 1, {
      groupId: 'g',
      memberId: 'm',
      memberEpoch,
      rebalanceTimeoutMs: 30_000,
      subscribedTopicNames: [],
      subscribedTopicRegex: '.*',
      topicPartitions,
    });
    ({ memberEpoch } = response);
    topicPartitions = response.assignment?.topicPartitions ?? [];
    return new Set(topicPartitions.map((each) => each.topicId));
  };
  await world.setAcls(rights);
  expect(await assigned()).toEqual(new Set([topicId]));
  world.kill('broker-1');
  await world.startBroker();
  await world.run(5000);
  expect(await assigned()).toEqual(new Set([topicId]));
  await world.setAcls([...rights, allow('describe', 'topic', 'secret')]);
  await world.run(200);
  expect(await assigned()).toEqual(new Set([topicId, secretId]));
  await world.setAcls(rights);
  await world.run(200);
  expect(await assigned()).toEqual(new Set([topicId]));
});

test('old metadata: a restarted broker neither allows nor denies by its stored ACLs', async () => {
  const { world } = await opened();
  world.kill('broker-1');
  await world.setAcls([{ ...allow('all', 'topic'), permission: 'deny' }]);
  world.kill('controller');
  await world.startBroker({ allowsIfNoAclFound: true });
  const ask = () => world.ask(kafka.metadata, 12, { topics: [{ name: 'orders' }] });
  await expect(ask()).rejects.toThrow('closed');
  await expect(world.call(ApiService.describeLogDirs, {})).rejects.toMatchObject({ retriable: true });
  await world.startController();
  await world.run(8000);
  expect((await ask()).topics).toMatchObject([{ errorCode: errorNumber(TOPIC_DENIED) }]);
  expect((await world.call(ApiService.describeLogDirs, {})).logDirs).toHaveLength(1);
});

test('old metadata: without a controller records are still served, and no change waits for its return', async () => {
  const scene = await opened();
  const { world } = scene;
  world.kill('controller');
  await world.run(5000);
  expect((await produce(scene)).responses).toMatchObject([{ partitionResponses: [{ errorCode: 0 }] }]);
  await expect(world.call(ApiService.deleteTopics, { names: ['orders'] })).rejects.toThrow('confirmed the ACLs');
});

test('authorized operations: responses list what this client may do from its address', async () => {
  const { world } = await opened();
  await world.setAcls([
    { ...allow('read', 'topic'), host: '10.0.0.9' },
    { ...allow('write', 'topic'), host: '10.0.0.8' },
    allow('delete', 'group'),
    allow('alter-configs', 'group'),
    allow('alter', 'cluster'),
  ]);
  const bits = (...numbers: number[]): number => numbers.reduce((sum, each) => sum + 2 ** each, 0);
  const asked = {
    topics: [{ name: 'orders' }],
    includeTopicAuthorizedOperations: true,
    includeClusterAuthorizedOperations: true,
  };
  expect(await world.ask(kafka.metadata, 9, asked)).toMatchObject({
    clusterAuthorizedOperations: bits(7, 8),
    topics: [{ topicAuthorizedOperations: bits(3, 8) }],
  });
  const { groups } = await world.ask(kafka.describeGroups, 5, { groups: ['g'], includeAuthorizedOperations: true });
  expect(groups).toMatchObject([{ authorizedOperations: bits(6, 8, 10, 11) }]);
});

test('mixed requests: allowed items are served, and each outcome keeps its place', async () => {
  const { world, topicId } = await opened();
  await world.createTopic('mine-a');
  const mineId = await world.createTopic('mine-b');
  await world.setAcls([{ ...allow('delete', 'topic', 'mine-'), patternType: 'prefixed' }]);
  const { outcomes, topics } = await world.call(ApiService.deleteTopics, {
    names: ['orders', 'mine-a', 'mine-c'],
    topicIds: [topicId, mineId],
  });
  expect(outcomes.map(({ errorCode }) => errorCode)).toEqual([29, 0, 3, 29, 0]);
  expect(topics.slice(3).map(({ name }) => name)).toEqual(['', 'mine-b']);
});

test('audit log: changes of a super user are written with their outcomes and without secrets', async () => {
  const world = await AclWorld.open({ superUsers: new Set([ANONYMOUS_PRINCIPAL]) });
  const admin = world.client('Kafka').admin();
  await world.settle(admin.createAcls([ANN]));
  await world.settle(admin.deleteAcls([{}]));
  await world.call(ApiService.alterScramCredentials, {
    upsertions: [
      {
        user: 'ann',
        mechanism: 'sha-256',
        iterations: 4096,
        salt: new Uint8Array(16),
        saltedPassword: new Uint8Array(32),
        saltedAsStored: undefined,
        declaredBy: undefined,
      },
    ],
  });
  for (const [name, value] of [
    ['log.retention.ms', '5000'],
    ['ssl.key.password', 'hunter2'],
  ] as const) {
    for (const validateOnly of [true, false])
      await world.call(ApiService.alterConfigs, {
        validateOnly,
        changes: [ConfigChange.create({ resourceType: 'cluster', name, value })],
      });
  }
  const by = { principal: ANONYMOUS_PRINCIPAL, peer: expect.stringMatching(/^10\.0\.0\.9:/), outcome: 'succeeded' };
  const acl = 'allow User:ann to write on topic "orders" from any host';
  expect(world.audit()).toMatchObject([
    { ...by, action: 'createAcls', resource: acl },
    { ...by, action: 'deleteAcls', resource: acl },
    { ...by, action: 'alterUsers', resource: 'user ann: set scram-sha-256' },
    { ...by, action: 'alterClusterConfigs', resource: 'cluster: set log.retention.ms=5000' },
    { ...by, resource: 'cluster: set ssl.key.password', outcome: 'failed', reason: 'INVALID_CONFIG' },
  ]);
  expect(JSON.stringify(world.audit())).not.toContain('hunter2');
});

test('audit log: many failures of one request are summed up, and hide no success', async () => {
  const { world } = await opened();
  await world.call(ApiService.deleteTopics, {
    names: [...Array.from({ length: 150 }, (_, index) => `t${index}`), 'orders'],
  });
  const resources = world.audit().map(({ resource }) => resource);
  expect([resources.length, resources[0], resources.at(-1)]).toEqual([102, 'topic orders', '50 more']);
});

test('dead letters: naming a topic that the brokers would create needs the right to create it', async () => {
  const { world } = await opened();
  const set = async (change: Partial<ConfigChange>) =>
    (await world.call(ApiService.alterConfigs, { changes: [ConfigChange.create(change)] })).outcomes[0]?.errorCode;
  await set({ resourceType: 'cluster', name: 'errors.deadletterqueue.auto.create.topics.enable', value: 'true' });
  const change = {
    resourceType: 'group',
    resourceName: 'g',
    name: 'errors.deadletterqueue.topic.name',
    value: ' dlq.g',
  } as const;
  const rights = [allow('alter-configs', 'group'), allow('write', 'topic', 'dlq.g')];
  await world.setAcls(rights);
  expect(await set(change)).toBe(errorNumber(TOPIC_DENIED));
  await world.setAcls([...rights, allow('create', 'topic', 'dlq.g')]);
  expect(await set(change)).toBe(0);
});
