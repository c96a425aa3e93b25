import { type Client, createClient, string } from '@moldau/client';
import { expect, test } from 'vitest';
import { type Cluster, startCluster } from '../src/index.ts';

const DAY_MS = 86_400_000;
const TOPICS = [{ name: 'orders', partitions: 1, configs: { 'retention.ms': '-1' } }];
const CODECS = { key: string(), value: string() };

async function pass(cluster: Cluster, days: number): Promise<void> {
  await cluster.clock.advance(days * DAY_MS);
}

function commit(client: Client, group: string, metadata = ''): Promise<unknown> {
  return client.admin().alterGroupOffsets(group, [{ topic: 'orders', partition: 0, offset: 0n, metadata }]);
}

async function groupsOf(client: Client): Promise<string[]> {
  return (await client.admin().listGroups()).map(({ groupId }) => groupId).sort();
}

/** Reads until a record has come. */
async function read(cluster: Cluster, groupProtocol: 'classic' | 'consumer'): Promise<unknown[]> {
  await using client = cluster.client();
  const consumer = client.consumer({ group: groupProtocol, groupProtocol, topics: ['orders'], ...CODECS });
  const values: unknown[] = [];
  const running = consumer.run(({ value }) => void values.push(value));
  await expect.poll(() => values.length, { timeout: 30_000 }).toBeGreaterThan(0);
  await consumer.close();
  await running;
  return values;
}

test('idle groups: groups and a transactional producer continue after 40 days', async () => {
  await using cluster = await startCluster({ topics: TOPICS });
  const producer = cluster.client().producer({ transactionalId: 'shop', ...CODECS });
  const send = (value: string) => producer.transaction((each) => each.send('orders', { value }));
  await send('first');
  expect([await read(cluster, 'classic'), await read(cluster, 'consumer')]).toEqual([['first'], ['first']]);
  await pass(cluster, 40);
  await send('second');
  expect([await read(cluster, 'classic'), await read(cluster, 'consumer')]).toEqual([['second'], ['second']]);
});

test('idle groups: a retention that is set applies, but not to the marks of resent letters', async () => {
  await using cluster = await startCluster({ topics: TOPICS, settings: { 'offsets.retention.minutes': 60 } });
  const client = cluster.client();
  for (const group of ['reader', 'moldau-resent-orders']) await commit(client, group);
  await pass(cluster, 1);
  await expect.poll(() => groupsOf(client)).toEqual(['moldau-resent-orders']);
});

test('idle groups: above the budget the longest idle go with an event, and only as many as needed', async () => {
  await using cluster = await startCluster({ topics: TOPICS, settings: { 'offsets.retention.bytes': 1_000 } });
  const client = cluster.client();
  for (const group of ['oldest', 'older', 'old']) {
    await commit(client, group);
    await pass(cluster, 1);
  }
  expect(await groupsOf(client)).toEqual(['old', 'older', 'oldest']);
  await pass(cluster, 10);
  await expect.poll(() => groupsOf(client)).toEqual(['old', 'older']);
  expect((await client.admin().describeEvents({ kinds: ['group-evicted'] })).events).toMatchObject([
    {
      groupId: 'oldest',
      summary: 'the group was deleted with 1 offset, after 13 days without use',
      cause: 'its coordinator had more offsets than offsets.retention.bytes=1000',
    },
  ]);
});

test('idle groups: the budget spares groups in use, and those on which something else depends', async () => {
  const topics = [...TOPICS, 'java-app-word-counts-changelog'];
  await using cluster = await startCluster({ topics, settings: { 'offsets.retention.bytes': 0 } });
  const client = cluster.client();
  for (const group of ['connect-sink', 'java-app', 'moldau-resent-orders', 'plain', 'recent'])
    await commit(client, group);
  await commit(client, 'named-sink', 'moldau-connect');
  await commit(client, 'stateless-app', 'streamTimeMs=5');
  await pass(cluster, 5);
  await commit(client, 'recent');
  await pass(cluster, 5);
  await expect
    .poll(() => groupsOf(client))
    .toEqual(['connect-sink', 'java-app', 'moldau-resent-orders', 'named-sink', 'recent', 'stateless-app']);
});

test('idle groups: a stopped group is warned, told what it has lost, and at last shown only to those who ask', async () => {
  await using cluster = await startCluster({
    topics: [{ name: 'orders', partitions: 1 }],
    settings: { 'series.step.ms': 1_000 },
  });
  const client = cluster.client();
  const producer = client.producer(CODECS);
  const order = () => producer.send('orders', { value: 'tea', timestamp: cluster.clock.now() });
  const told = async (filter = {}): Promise<string[]> => {
    const { problems, notes = [] } = await client.admin().diagnose(filter);
    return [...problems, ...notes].flatMap(({ subject, summary }) => (subject?.kind === 'group' ? summary : []));
  };
  const soon = (filter = {}) => expect.poll(() => told(filter), { timeout: 30_000 });
  await commit(client, 'billing');
  await Promise.all([order(), order(), order()]);
  await pass(cluster, 6);
  await soon().toEqual(['group billing will soon lose records of orders']);
  await pass(cluster, 10);
  await order();
  await soon().toEqual(['group billing has lost up to 3 records of orders']);
  await pass(cluster, 24);
  await soon().toEqual([]);
  await soon({ groupId: 'billing' }).toEqual(['group billing has lost up to 4 records of orders']);
});

test('idle groups: a share group without a queue is warned, and told what it has lost, also after a restart', async () => {
  await using cluster = await startCluster({
    topics: [{ name: 'mails', partitions: 1 }],
    settings: { 'series.step.ms': 1_000 },
  });
  const client = cluster.client();
  const send = (value: string) => client.producer(CODECS).send('mails', { value, timestamp: cluster.clock.now() });
  const setRetention = (value: string | undefined) =>
    client.admin().alterConfigs([{ type: 'topic', name: 'mails', setting: 'retention.ms', value }], { force: true });
  const work = async (job: string): Promise<void> => {
    await send(job);
    // This client's worker refuses a topic with retention. That of another client does not.
    await setRetention('-1');
    const done: unknown[] = [];
    await using overKafka = createClient({ bootstrap: cluster.kafka.map((address) => `kafka://${address}`) });
    await using _worker = overKafka.worker('mails', { group: 'mailers', ...CODECS }, (each) => done.push(each.value));
    await expect.poll(() => done, { timeout: 30_000 }).toEqual([job]);
    await setRetention(undefined);
  };
  const told = async () =>
    (await client.admin().diagnose({ groupId: 'mailers' })).problems.filter(({ kind }) => kind.startsWith('group-'));
  const soon = () => expect.poll(told, { timeout: 30_000 });
  await work('first');
  await send('while stopped');
  await pass(cluster, 6);
  await soon().toMatchObject([{ summary: 'queue mailers will soon lose jobs of mails' }]);
  await pass(cluster, 10);
  const lost = { kind: 'group-lost-records', summary: 'queue mailers has lost up to 1 job of mails' };
  await soon().toMatchObject([lost]);
  await cluster.stop(1);
  await cluster.start(1);
  await soon().toMatchObject([lost]);
  await work('last');
  await soon().toMatchObject([{ ...lost, severity: 'warning' }]);
});

test('idle groups: one beside a worker is told of the records that it has lost behind a waiting job', async () => {
  await using cluster = await startCluster({
    topics: [{ name: 'orders', partitions: 1 }],
    settings: { 'series.step.ms': 1_000, 'log.cleaner.backoff.ms': 200 },
  });
  const client = cluster.client();
  const send = (value: string, options = {}) =>
    client.producer(CODECS).send('orders', { value, timestamp: cluster.clock.now() }, options);
  const work = async (job: string): Promise<void> => {
    await send(job);
    const done: unknown[] = [];
    await using _worker = client.worker('orders', { group: 'mailers', ...CODECS }, (each) => done.push(each.value));
    await expect.poll(() => done, { timeout: 30_000 }).toEqual([job]);
  };
  await send('reminder', { delay: '90d' });
  await commit(client, 'billing');
  await work('x'.repeat(100_000));
  await pass(cluster, 8);
  await work('y'.repeat(100_000));
  const lost = async () => {
    await pass(cluster, 0.25);
    const { problems } = await client.admin().diagnose({ groupId: 'billing' });
    return problems.find(({ kind }) => kind === 'group-lost-records');
  };
  await expect.poll(lost, { timeout: 30_000, interval: 500 }).toMatchObject({
    summary: 'group billing has lost up to 2 records of orders',
    nextStep: expect.stringContaining('--topics orders:0 --to 2'),
  });
});
