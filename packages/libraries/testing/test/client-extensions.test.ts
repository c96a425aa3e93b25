import { utf8Decode, utf8Encode } from '@moldau/base';
import { type Client, type CustomAssignor, createClient, string } from '@moldau/client';
import { describe, expect, test } from 'vitest';
import { startCluster } from '../src/index.ts';

/** A member that reports `said`. The leader tells everybody what all have said, and gives the partitions to `a`. */
function member(client: Client, name: string) {
  const state = { said: name, heard: '', generation: -1 };
  const assignor: CustomAssignor = {
    name: 'gossip',
    isCooperative: true,
    userData: () => utf8Encode(state.said),
    async assign(members, counts) {
      const said = await Promise.resolve(members.map(({ userData }) => utf8Decode(userData ?? new Uint8Array())));
      const all = Array.from({ length: counts.get('t') ?? 0 }, (_, partition) => ({ topic: 't', partition }));
      const userData = utf8Encode(said.toSorted().join());
      return new Map(
        members.map(({ memberId }, at) => [memberId, { partitions: said[at] === 'a' ? all : [], userData }]),
      );
    },
    onAssignment({ userData, generation }) {
      Object.assign(state, { heard: utf8Decode(userData ?? new Uint8Array()), generation });
    },
  };
  return {
    state,
    consumer: client.consumer({ group: 'g', topics: ['t'], assignors: [assignor], heartbeatIntervalMs: 20 }),
  };
}

describe.each(['grpc', 'kafka'])('client over %s', (protocol) => {
  async function start() {
    const settings = { 'group.initial.rebalance.delay.ms': 0 };
    const topics = [{ name: 't', partitions: 2, configs: { 'max.message.bytes': '2000' } }];
    const cluster = await startCluster({ topics, settings });
    const bootstrap = protocol === 'grpc' ? cluster.bootstrap : cluster.kafka.map((each) => `kafka://${each}`);
    return { cluster, client: createClient({ bootstrap }) };
  }

  test('custom assignor: user data reaches the leader and the members, and rejoin renews it', async () => {
    const started = await start();
    await using _ = started.cluster;
    await using client = started.client;
    const [a, b] = [member(client, 'a'), member(client, 'b')];
    await a.consumer.start();
    await b.consumer.start();
    await expect.poll(() => [a.state.heard, b.state.heard], { timeout: 20_000 }).toEqual(['a,b', 'a,b']);
    expect([a.consumer.assignments().length, b.consumer.assignments().length]).toEqual([2, 0]);
    const { generation } = b.state;
    b.state.said = 'c';
    b.consumer.rejoin();
    await expect.poll(() => a.state, { timeout: 20_000 }).toMatchObject({ heard: 'a,c', generation: generation + 1 });
    expect(await client.admin().describeGroup('g')).toMatchObject({ protocol: 'gossip' });
  });

  test('transaction.enqueue: a full buffer rejects, and a failed record aborts the transaction', async () => {
    const started = await start();
    await using _ = started.cluster;
    await using client = started.client;
    const producer = client.producer({
      transactionalId: 'p',
      value: string(),
      batchBytesMax: 1024,
      bufferBytesMax: 4096,
    });
    const failed = producer.transaction((transaction) => {
      transaction.enqueue('t', { value: 'aborted', partition: 0 });
      transaction.enqueue('t', { value: 'x'.repeat(3000), partition: 1 });
    });
    await expect(failed).rejects.toMatchObject({ code: 'MESSAGE_TOO_LARGE' });
    const sent = Array.from({ length: 200 }, (_, index) => String(index));
    let rejections = 0;
    await producer.transaction(async (transaction) => {
      for (const value of sent) {
        for (; !transaction.enqueue('t', { value, partition: 0 }); rejections++) await transaction.ready();
      }
    });
    expect(rejections).toBeGreaterThan(0);
    const read: unknown[] = [];
    for await (const { value } of client.consumer({
      assignments: [{ topic: 't', from: 'earliest' }],
      value: string(),
    })) {
      if (read.push(value) === sent.length) break;
    }
    expect(read).toEqual(sent);
  });
});

test('metadata: a topic whose first lookup was aborted still gets its new leader', async () => {
  await using cluster = await startCluster({ brokers: 3, topics: ['t'] });
  const client = cluster.client();
  const stop = new AbortController();
  const lookup = client.admin().listOffsets([{ topic: 't', partition: 0, at: 'latest' }], { signal: stop.signal });
  stop.abort();
  await expect(lookup).rejects.toMatchObject({ code: 'ABORTED' });
  const [described] = await client.admin().describeTopics(['t']);
  const producer = client.producer({ value: string(), deliveryTimeoutMs: 10_000 });
  await producer.send('t', { value: 'before', partition: 0 });
  await cluster.kill(described?.partitions[0]?.leaderId ?? -1);
  expect(await producer.send('t', { value: 'after', partition: 0 })).toMatchObject({ offset: 1n });
});
