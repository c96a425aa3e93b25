import { type ErrorCode, errorNumber, sleep } from '@moldau/base';
import {
  createTopics,
  describeLogDirs,
  fetch,
  listPartitionReassignments,
  metadata,
  produce,
  ZERO_UUID,
} from '@moldau/kafka-protocol';
import { GroupWorld } from '@moldau/sim';
import { beforeAll, expect, test, vi } from 'vitest';
import { Client, type ClientPorts, string } from '../../../src/index.ts';
import { take } from '../../support/outcomes.ts';
import {
  type Restrictions,
  restrictedStreams,
  SESSION_MS,
  type SeenRequest,
} from '../../support/restricted-streams.ts';

/** From the logs in issues 69 and 209 of Azure/azure-event-hubs-for-kafka, with InitProducerId added. */
const EVENT_HUBS = {
  Produce: 5,
  Fetch: 6,
  ListOffsets: 2,
  Metadata: 5,
  OffsetCommit: 3,
  OffsetFetch: 3,
  FindCoordinator: 1,
  JoinGroup: 2,
  Heartbeat: 1,
  LeaveGroup: 1,
  SyncGroup: 1,
  DescribeGroups: 1,
  ListGroups: 1,
  ApiVersions: 1,
  CreateTopics: 2,
  DeleteTopics: 2,
  InitProducerId: 1,
  DescribeConfigs: 2,
  CreatePartitions: 1,
  DeleteGroups: 0,
};
const BUSY = '[c4c1210b]: Too many connects';

const world = new GroupWorld(43);
beforeAll(() => world.open(1));

interface Scene {
  readonly client: Client;
  readonly ports: ClientPorts;
  /** A topic with five partitions on one broker. It is also the client's id. */
  readonly topic: string;
  readonly warnings: () => string[];
}

let scenes = 0;

function behind(rules: Restrictions, work: (scene: Scene) => Promise<void>): Promise<void> {
  return world.asAdmin(async (direct, ports) => {
    const topic = `managed-${scenes++}`;
    const operator = direct.admin();
    const { brokers } = await operator.describeCluster();
    const brokerIds = brokers.slice(0, 1).map(({ brokerId }) => brokerId);
    await operator.createTopics([
      { name: topic, assignments: numbers(5).map((partition) => ({ partition, brokerIds })) },
    ]);
    await operator.listOffsets(numbers(5).map((partition) => ({ topic, partition, at: 'latest' })));
    const warn = vi.spyOn(ports.logger, 'warn');
    vi.spyOn(ports.logger, 'child').mockReturnValue(ports.logger);
    await using client = new Client(
      { ...ports, byteStreams: restrictedStreams(ports, rules) },
      {
        bootstrap: brokers.map(({ kafkaAddress }) => `kafka://${kafkaAddress}`),
        clientId: topic,
        ...(rules.login && { sasl: { mechanism: 'plain', username: 'ann', password: 'sesame' } }),
      },
    );
    await work({ client, ports, topic, warnings: () => warn.mock.calls.map(([event]) => event) });
  });
}

function numbers(length: number): number[] {
  return Array.from({ length }, (_, index) => index);
}

async function valuesOf({ client, topic }: Scene): Promise<(string | null)[]> {
  const consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }], until: 'end', value: string() });
  return (await take(consumer, Infinity)).map(({ value }) => value);
}

function rejection({ read }: SeenRequest, code: ErrorCode, errorMessage: string | null = null): object {
  const responses = read(produce).topicData.map(({ name, topicId, partitionData }) => ({
    name,
    topicId,
    partitionResponses: partitionData.map(({ index }) => ({
      index,
      errorCode: errorNumber(code),
      errorMessage,
      baseOffset: -1,
    })),
  }));
  return { responses };
}

test('managed logins: when each further login is rejected, records arrive once, even without idempotence', () =>
  behind({ login: ({ isFirst }) => (isFirst ? undefined : 'Cannot change principals') }, async (scene) => {
    const { client, topic, ports } = scene;
    const read = take(client.consumer({ group: topic, topics: [topic], value: string() }), 8);
    const producer = client.producer({ value: string(), idempotent: false });
    for (const value of 'abcdefgh') {
      await producer.send(topic, { value, partition: 0 });
      await sleep(ports.timers, SESSION_MS / 3);
    }
    expect((await read).map(({ value }) => value).join('')).toBe('abcdefgh');
    expect((await valuesOf(scene)).join('')).toBe('abcdefgh');
    expect(scene.warnings()).toContain('client.login_retried');
  }));

test('managed logins: the first ones are repeated while the broker gets too many', () => {
  let count = 0;
  return behind({ login: () => (count++ < 8 ? BUSY : undefined) }, async ({ client, topic }) => {
    expect(await client.producer().send(topic, { value: null })).toMatchObject({ offset: 0n });
  });
});

test('managed logins: the first send outlasts 20 s of too many connects', () => {
  let isBusy = true;
  return behind({ login: () => (isBusy ? BUSY : undefined) }, async ({ client, topic, ports }) => {
    const sent = client.producer().send(topic, { value: null }).catch(String);
    await sleep(ports.timers, 20_000);
    isBusy = false;
    expect(await sent).toMatchObject({ offset: 0n });
  });
});

test.for([{ topicTimeoutMs: 12_000 }, { deliveryTimeoutMs: 12_000 }])(
  'managed logins: %j ends the wait, and the error blames no address',
  (limits) =>
    behind({ login: () => BUSY }, async ({ client, topic, ports: { clock } }) => {
      const startMs = clock.nowMs();
      const sent = client.producer(limits).send(topic, { value: null });
      expect(await sent.catch(String)).toMatch(/no broker has accepted the login.*Too many connects/);
      expect(clock.nowMs() - startMs).toBeGreaterThan(11_000);
      expect(clock.nowMs() - startMs).toBeLessThan(12_100);
    }),
);

test('managed logins: a revoked password ends all connections soon, after few attempts', () => {
  let rejected: string[] | undefined;
  const login: Restrictions['login'] = ({ address }) => (rejected?.push(address) ? 'wrong password' : undefined);
  return behind({ login }, async ({ client, topic, ports: { clock, timers } }) => {
    const producers = numbers(4).map(() => client.producer());
    const send = () => producers.map((each) => each.send(topic, { value: null }));
    await Promise.all(send());
    await sleep(timers, SESSION_MS);
    rejected = [];
    const startMs = clock.nowMs();
    expect(await Promise.allSettled(send())).toMatchObject(
      producers.map(() => ({ reason: { code: 'AUTHENTICATION_FAILED' } })),
    );
    expect(clock.nowMs() - startMs).toBeLessThan(8_000);
    const [leader] = rejected;
    expect(rejected.filter((each) => each === leader).length).toBeLessThanOrEqual(producers.length + 4);
  });
});

test('missing calls: topics and groups work with old versions, and what is unknown is marked', () => {
  const factors: number[] = [];
  const intercept = ({ api, read }: SeenRequest): undefined => {
    if (api === createTopics) factors.push(...read(createTopics).topics.map((each) => each.replicationFactor));
  };
  return behind({ versions: EVENT_HUBS, hidesReplicas: true, intercept }, async ({ client, topic: empty }) => {
    const [topic, admin] = ['old', client.admin()];
    expect(await admin.createTopics([{ name: topic }])).toMatchObject([{ partitions: 1, replicationFactor: 3 }]);
    expect(factors).toEqual([3]);
    for (const value of 'abc') await client.producer({ value: string() }).send(topic, { value });
    for (const value of 'ab') {
      await using consumer = client.consumer({ group: topic, topics: [topic], value: string(), rack: 'a' });
      expect(await take(consumer, 1)).toMatchObject([{ value }]);
      await consumer.commit();
    }
    expect(await admin.describeGroups([topic])).toMatchObject({ groups: [{ partitions: [{ lag: 1n }] }] });
    expect(await admin.listGroups()).toContainEqual({ groupId: topic, protocolType: 'consumer', state: 'Unknown' });
    expect(await admin.describeTopics([topic])).toMatchObject([
      { reassignmentsUnknown: true, partitions: [{ leaderEpoch: -1 }] },
    ]);
    expect(await admin.describeTopicUsage([topic])).toMatchObject([
      { partitions: [{ endOffset: 3n, sizeBytes: undefined }] },
    ]);
    expect(await admin.describeWritability([{ topic, partition: 0 }])).toMatchObject([{ end: 3, obstacle: '' }]);
    await admin.describeConfigs([{ type: 'topic', name: topic }]);
    await admin.describeCluster();
    await admin.createPartitions([{ name: topic, partitions: 2 }]);
    await admin.deleteGroup(topic);
    await admin.deleteTopics([empty]);
  });
});

test('missing calls: an operation that needs one fails with its name', () =>
  behind({ versions: { ...EVENT_HUBS, InitProducerId: undefined } }, async (scene) => {
    const { client, topic } = scene;
    const member = { group: topic, topics: [topic] };
    const record = { value: null };
    const calls: [() => Promise<unknown>, RegExp][] = [
      [() => client.admin().listPartitionReassignments([topic]), /ListPartitionReassignments/],
      [() => client.admin().describeQuorum(), /DescribeQuorum/],
      [() => client.admin().listTransactions(), /ListTransactions/],
      [() => client.producer().send(topic, record), /InitProducerId.*idempotent: false/],
      [
        () => client.producer({ transactionalId: topic }).transaction((open) => open.send(topic, record)),
        /no transactions/,
      ],
      [() => take(client.consumer({ ...member, groupProtocol: 'consumer' }), 1), /groupProtocol: 'classic'/],
      [() => take(client.consumer({ ...member, instanceId: 'a' }), 1), /JoinGroup.*groupInstanceId/],
    ];
    for (const [call, text] of calls)
      await expect(call()).rejects.toMatchObject({ code: 'UNSUPPORTED_VERSION', message: expect.stringMatching(text) });
    await client.producer({ idempotent: false }).send(topic, record);
    expect(await valuesOf(scene)).toEqual([null]);
  }));

test('missing calls: a rejected one is not taken for an empty list', () => {
  const responses = new Map<unknown, object>([
    [listPartitionReassignments, { errorCode: errorNumber('INVALID_REQUEST'), errorMessage: null, topics: [] }],
    [describeLogDirs, { errorCode: 0, results: [] }],
  ]);
  return behind({ intercept: ({ api }) => responses.get(api) }, async ({ client, topic }) => {
    const admin = client.admin();
    const [found] = await admin.describeTopics([topic]);
    expect(found?.reassignmentsUnknown).toBe(true);
    await expect(admin.listPartitionReassignments([topic])).rejects.toThrow(
      'ListPartitionReassignments: INVALID_REQUEST',
    );
    await expect(admin.describeLogDirs(Number(found?.partitions[0]?.leaderId))).rejects.toThrow('DescribeLogDirs');
  });
});

test.each([
  [{ batchBytesMax: 2_000_000 }, 1_000_000, 1],
  [{ requestBytesMax: 5_000, batchBytesMax: 1_024 }, 5_000, 5],
])('request size: with %o no request has more than %i bytes', (options, bytesMax, partitions) => {
  const sizes: number[] = [];
  return behind({ intercept: ({ bytes }) => void sizes.push(bytes) }, async ({ client, topic }) => {
    const producer = client.producer(options);
    // Five such batches have just less than the limit without their framing.
    const value = new Uint8Array(bytesMax / 5 - 72);
    await Promise.all(numbers(6).map((index) => producer.send(topic, { value, partition: index % partitions })));
    expect(Math.max(...sizes)).toBeLessThanOrEqual(bytesMax);
    expect(Math.max(...sizes)).toBeGreaterThan(bytesMax / 2);
  });
});

test('request size: the error of a record at which the broker disconnects names the option, which rejects it at once', () =>
  behind({ intercept: ({ bytes }) => (bytes > 70_000 ? 'close' : undefined) }, async ({ client, topic, warnings }) => {
    const record = { value: new Uint8Array(80_000) };
    await expect(client.producer({ deliveryTimeoutMs: 500 }).send(topic, record)).rejects.toThrow(
      /with 800\d\d bytes.*requestBytesMax/,
    );
    expect(warnings()).toEqual(['producer.large_request_unanswered']);
    await expect(client.producer({ requestBytesMax: 70_000 }).send(topic, record)).rejects.toMatchObject({
      code: 'MESSAGE_TOO_LARGE',
    });
    expect(() => client.producer({ requestBytesMax: 100 })).toThrow('at least 4096');
  }));

test.for([
  { unreadMs: SESSION_MS, reason: /session of its login had ended/, warned: [] },
  { unreadMs: SESSION_MS / 2, reason: /requestBytesMax/, warned: ['producer.large_request_unanswered'] },
])('request size: a disconnect after $unreadMs ms is blamed on it only within the session', (expected) => {
  const intercept: Restrictions['intercept'] = ({ api }) => (api === produce ? 'close' : undefined);
  return behind({ login: () => undefined, intercept, closeAfterMs: expected.unreadMs }, async (scene) => {
    const producer = scene.client.producer({ deliveryTimeoutMs: 3 * SESSION_MS });
    await expect(producer.send(scene.topic, { value: new Uint8Array(80_000) })).rejects.toThrow(expected.reason);
    expect(scene.warnings()).toEqual(expected.warned);
  });
});

test.each([
  [6, false],
  [8, true],
])('throttling: after Fetch version %i the client waits by itself: %s', (Fetch, waits) => {
  let count = 0;
  const intercept = ({ api }: SeenRequest) =>
    api === fetch && count++ === 0 ? { errorCode: 0, throttleTimeMs: 2_000, responses: [] } : undefined;
  return behind({ versions: { ...EVENT_HUBS, Fetch }, intercept }, async (scene) => {
    await scene.client.producer().send(scene.topic, { value: null });
    const startMs = scene.ports.clock.nowMs();
    expect(await valuesOf(scene)).toEqual([null]);
    expect(scene.ports.clock.nowMs() - startMs >= 2_000).toBe(waits);
    expect(scene.warnings()).toContain('client.throttled');
  });
});

test('throttling: POLICY_VIOLATION is repeated only without a reason, and a rejected codec gets advice', () => {
  const answers: [ErrorCode, string?][] = [
    ['POLICY_VIOLATION', 'read-only'],
    ['UNSUPPORTED_FOR_MESSAGE_FORMAT'],
    ['POLICY_VIOLATION'],
    ['POLICY_VIOLATION'],
  ];
  const intercept = (request: SeenRequest) => {
    const answer = request.api === produce ? answers.shift() : undefined;
    return answer && rejection(request, ...answer);
  };
  return behind({ intercept }, async (scene) => {
    const producer = scene.client.producer({ value: string() });
    await expect(producer.send(scene.topic, { value: 'a' })).rejects.toThrow('read-only');
    await expect(producer.send(scene.topic, { value: 'b' })).rejects.toThrow("set compression to 'gzip'");
    await producer.send(scene.topic, { value: 'c' });
    expect(await valuesOf(scene)).toEqual(['c']);
    expect(scene.warnings()).toEqual(['client.throttled']);
  });
});

test('throttling: only the topics over the quota are asked for again, and other calls go on', () => {
  const asked: string[] = [];
  const intercept = ({ api, read }: SeenRequest) => {
    if (api !== createTopics) return undefined;
    const names = read(createTopics).topics.map(({ name }) => name);
    asked.push(names.join(''));
    const topics = names.map((name, index) => ({
      name,
      topicId: ZERO_UUID,
      configs: null,
      errorMessage: null,
      errorCode: index === 0 ? 0 : errorNumber('THROTTLING_QUOTA_EXCEEDED'),
    }));
    return { topics, throttleTimeMs: 60_000 };
  };
  return behind({ intercept }, async ({ client, topic }) => {
    const create = (timeoutMs: number) =>
      client.admin().createTopics(
        [...'abc'].map((name) => ({ name })),
        { timeoutMs, validateOnly: true },
      );
    await create(10_000);
    expect(asked).toEqual(['abc', 'bc', 'c']);
    await expect(create(1_000)).rejects.toMatchObject({ code: 'THROTTLING_QUOTA_EXCEEDED' });
    expect(await client.admin().listTopics({ timeoutMs: 500 })).toContain(topic);
  });
});

test('lists: a client that may not describe the topic of the groups asks again only after minutes', () => {
  const name = '__consumer_offsets';
  let denials = 0;
  const intercept = ({ api, read }: SeenRequest): object | undefined => {
    if (api !== metadata || read(metadata).topics?.[0]?.name !== name) return undefined;
    denials++;
    const errorCode = errorNumber('TOPIC_AUTHORIZATION_FAILED');
    return { brokers: [], topics: [{ name, topicId: ZERO_UUID, errorCode, partitions: [] }] };
  };
  return behind({ intercept }, async ({ client, ports }) => {
    for (let round = 0; round < 3; round++) await client.admin().listGroups();
    expect(denials).toBe(1);
    const nowMs = ports.clock.nowMs.bind(ports.clock);
    vi.spyOn(ports.clock, 'nowMs').mockImplementation(() => nowMs() + 300_000);
    await client.admin().listGroups();
    expect(denials).toBe(2);
  });
});

test('delays: a cluster that does not confirm them gets no delayed job, and still the other records', () =>
  behind({ versions: EVENT_HUBS }, async ({ client, topic }) => {
    const producer = client.producer({ value: string() });
    const copy = { value: 'copy', partition: 0, headers: { 'deliver-after': '1h' } };
    const refusal = { code: 'UNSUPPORTED_VERSION', message: expect.stringContaining('would run the job at once') };
    const [byOption, byHeader, plain] = await Promise.allSettled([
      producer.send(topic, { value: 'later', partition: 0 }, { delay: '1h' }),
      producer.send(topic, copy),
      producer.send(topic, { value: 'now', partition: 0 }),
    ]);
    expect([byOption, byHeader, plain]).toMatchObject([
      { reason: refusal },
      { reason: refusal },
      { value: { offset: 0n } },
    ]);
    expect(await client.producer({ value: string(), onBadDelay: 'send' }).send(topic, copy)).toMatchObject({
      offset: 1n,
    });
  }));
