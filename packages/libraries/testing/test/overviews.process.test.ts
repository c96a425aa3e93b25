import { type Client, createClient, string } from '@moldau/client';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { startCluster } from '../src/index.ts';

/** More than one request describes. */
const MANY = 520;
const WAIT = { timeout: 60_000 };

let cluster: Awaited<ReturnType<typeof startCluster>>;
const clients = new Map<string, Client>();
const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${String(index).padStart(3, '0')}`);

/** An overview leaves out what a broker has not told within seconds, which a busy machine can cause. */
function eventually(check: () => Promise<void>): () => Promise<void> {
  return () => vi.waitFor(check, WAIT);
}

function clientFor(protocol: string): Client {
  const bootstrap = protocol === 'gRPC' ? cluster.bootstrap : cluster.kafka.map((address) => `kafka://${address}`);
  const client = clients.get(protocol) ?? createClient({ bootstrap });
  clients.set(protocol, client);
  return client;
}

beforeAll(async () => {
  const settings = { 'offsets.topic.num.partitions': 1, 'group.initial.rebalance.delay.ms': 0 };
  cluster = await startCluster({
    brokers: 2,
    topics: [{ name: 'read', partitions: 2, replicationFactor: 2 }],
    settings,
  });
  const client = cluster.client();
  await using producer = client.producer({ value: string() });
  for (const ageMs of [300_000, 200_000, 100_000])
    await producer.send('read', { value: 'v', partition: 0, timestamp: Date.now() - ageMs });
  const commit = (groupId: string, index: number): Promise<void> =>
    client.admin().alterGroupOffsets(groupId, [{ topic: 'read', partition: 0, offset: BigInt(index % 4) }]);
  await commit('g000', 0);
  await Promise.all(numbered('g', MANY).map(commit));
});

afterAll(async () => {
  for (const client of clients.values()) await client.close();
  await cluster.close();
});

describe.each(['gRPC', 'Kafka'])('overviews over %s', (protocol) => {
  test(
    'many groups are described as each one alone is, and an unknown one fails alone',
    eventually(async () => {
      const admin = clientFor(protocol).admin();
      const { groups, failures } = await admin.describeGroups(['__proto__', ...numbered('g', MANY)]);
      expect(groups.map(({ groupId, partitions }) => [groupId, partitions[0]?.lag])).toEqual(
        numbered('g', MANY).map((groupId, index) => [groupId, BigInt(3 - (index % 4))]),
      );
      expect(groups[1]).toEqual(await admin.describeGroup('g001'));
      expect(failures).toMatchObject([
        { groupId: '__proto__', listing: undefined, error: { code: 'GROUP_ID_NOT_FOUND' } },
      ]);
    }),
  );

  test('a group whose coordinator assigns the partitions is described with its members', async () => {
    const group = `modern-${protocol}`;
    await using consumer = cluster.client().consumer({ group, topics: ['read'], groupProtocol: 'consumer' });
    await consumer[Symbol.asyncIterator]().next();
    const members = async (): Promise<unknown> => {
      const { groups } = await clientFor(protocol).admin().describeGroups('all');
      return groups.find(({ groupId }) => groupId === group)?.members;
    };
    const assignment = [0, 1].map((partition) => ({ topic: 'read', partition }));
    await expect.poll(members, WAIT).toMatchObject([{ topics: ['read'], assignment }]);
  });

  test(
    'usage has the offsets and the sizes of all replicas, and leaves out an unknown topic',
    eventually(async () => {
      const admin = clientFor(protocol).admin();
      const [topic, ...others] = await admin.describeTopicUsage(['read', 'unknown']);
      const sizeBytes = topic?.partitions[0]?.sizeBytes;
      expect(others).toEqual([]);
      expect(sizeBytes).toBeGreaterThan(0);
      expect(topic?.partitions).toMatchObject([
        { startOffset: 0n, endOffset: 3n, replicas: [1, 2].map((brokerId) => ({ brokerId, sizeBytes })) },
        { startOffset: 0n, endOffset: 0n, sizeBytes: 0 },
      ]);
      const [directory] = await admin.describeLogDirs(1, { withSpace: true });
      expect(directory?.sizeBytes).toBeGreaterThanOrEqual(sizeBytes ?? 0);
      expect(directory?.usableBytes).toBeGreaterThan(0);
    }),
  );

  test('quotas are set, selected and removed, and a wrong one fails alone', async () => {
    const admin = clientFor(protocol).admin();
    const own = { entity: { user: protocol, clientId: 'app' }, values: { request_percentage: 12.5 } };
    const others = { entity: { user: protocol, clientId: null }, values: { producer_byte_rate: 1000 } };
    const wrong = { entity: { user: protocol }, values: { connection_creation_rate: 1 } };
    await expect(admin.alterQuotas([own, wrong, others])).rejects.toMatchObject({
      outcomes: [{ error: undefined }, { error: { code: 'INVALID_REQUEST' } }, { error: undefined }],
    });
    await expect.poll(() => admin.describeQuotas({ user: protocol }), WAIT).toEqual([others, own]);
    await admin.alterQuotas([{ entity: own.entity, values: { request_percentage: null } }]);
    await expect.poll(() => admin.describeQuotas({ user: protocol }), WAIT).toEqual([others]);
  });

  test('traffic counts what a consumer has read', async () => {
    const admin = clientFor('gRPC').admin();
    const topic = `counted-${protocol}`;
    await cluster.createTopic(topic, { partitions: 1 });
    await using producer = clientFor(protocol).producer({ value: string() });
    await Promise.all(['a', 'b', 'c'].map((value) => producer.send(topic, { value })));
    await using consumer = clientFor(protocol).consumer({ assignments: [{ topic, partition: 0, from: 'earliest' }] });
    for await (const { offset } of consumer) if (offset === 2n) break;
    await vi.waitFor(async () => {
      const { brokers, unanswered } = await admin.describeTraffic();
      const counted = brokers
        .flatMap(({ topics }) => topics)
        .filter((each) => each.topic === topic && each.bytesIn > 0);
      expect(counted).toMatchObject([{ recordsIn: 3, recordsOut: 3, bytesOut: counted[0]?.bytesIn }]);
      expect(unanswered).toEqual([]);
    }, WAIT);
  });
});

test(
  'overviews: the lag in seconds is the age of the next record',
  eventually(async () => {
    const { groups } = await clientFor('gRPC').admin().describeGroups(numbered('g', 4), { lagSeconds: true });
    const [first = 0, second = 0, third = 0, last] = groups.map(({ partitions }) => partitions[0]?.lagSeconds);
    expect(third).toBeGreaterThanOrEqual(100);
    expect([first > second, second > third, last]).toEqual([true, true, 0]);
  }),
);

test('overviews: the Kafka protocol says what it lacks', async () => {
  const admin = clientFor('Kafka').admin();
  const rejection = {
    code: 'UNSUPPORTED_VERSION',
    message: expect.stringContaining('use the gRPC address of a Moldau'),
  };
  await expect(admin.describeEvents()).rejects.toMatchObject(rejection);
  await expect(admin.describeProblems()).rejects.toMatchObject(rejection);
  await expect(admin.describeTraffic()).rejects.toMatchObject(rejection);
  expect((await admin.describeGroup('g000', { lagSeconds: true })).partitions[0]).not.toHaveProperty('lagSeconds');
});

test.each([
  [{ partition: 1 }, 'name the topic too'],
  [{ limit: 1001 }, 'at most 1000 events'],
  [{ after: 'x' }, 'give the "next" of the page before'],
  [{ sinceMs: Number.NaN }, 'whole number of ms'],
])('overviews: the filter %o of events is rejected', async (filter, message) => {
  await expect(clientFor('gRPC').admin().describeEvents(filter)).rejects.toThrow(message);
});
