import {
  type AssignmentOptions,
  type Client,
  type Consumer,
  type ConsumerOptions,
  createClient,
  string,
} from '@moldau/client';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Cluster, startCluster, type TopicOptions } from '../src/index.ts';

let cluster: Cluster;
let topicCount = 0;

beforeAll(async () => {
  cluster = await startCluster();
});
afterAll(() => cluster.close());

/** A new topic, with the steps that the tests share. They write to and read partition 0 unless they name another. */
async function newTopic(client: Client, options: TopicOptions = {}) {
  const topic = `t${++topicCount}`;
  await cluster.createTopic(topic, { partitions: 1, ...options });
  const codecs = { key: string(), value: string() };
  const producer = client.producer(codecs);
  const transactional = client.producer({ ...codecs, transactionalId: topic });
  const consumer = (given: Partial<AssignmentOptions<string, string>>) =>
    client.consumer({ assignments: [{ topic, from: 'earliest' }], ...codecs, ...given });
  const at = (offset: bigint) => [{ topic, partition: 0, offset }];
  const send = (...values: string[]) =>
    Promise.all(values.map((value) => producer.send(topic, { partition: 0, key: value[0] ?? '', value })));
  /** Sends one record in a transaction. The returned function resolves when the marker can be read. */
  const begin = async (value: string) => {
    const sent = Promise.withResolvers<void>();
    const outcome = Promise.withResolvers<void>();
    const ended = transactional.transaction(async (transaction) => {
      await transaction.send(topic, { partition: 0, value });
      sent.resolve();
      await outcome.promise;
    });
    await sent.promise;
    return async (how: 'commit' | 'abort') => {
      const spec = { topic, partition: 0, at: 'latest' } as const;
      const end = async (isolation: 'read-committed' | 'read-uncommitted') =>
        (await client.admin().listOffsets([spec], { isolation }))[0]?.offset ?? 0n;
      const markerOffset = await end('read-uncommitted');
      if (how === 'commit') outcome.resolve();
      else outcome.reject(new Error('aborted'));
      await (how === 'commit' ? ended : expect(ended).rejects.toThrow('aborted'));
      await expect.poll(() => end('read-committed'), { interval: 5, timeout: 30_000 }).toBeGreaterThan(markerOffset);
    };
  };
  return { topic, producer, consumer, at, send, begin };
}

async function valuesOf(consumer: Consumer<string, string>): Promise<(string | null)[]> {
  const values: (string | null)[] = [];
  for await (const { value } of consumer) values.push(value);
  return values;
}

describe.each(['gRPC', 'Kafka'])('consumer with an end, over %s', (protocol) => {
  const connect = (): Client =>
    createClient({
      bootstrap: protocol === 'gRPC' ? cluster.bootstrap : cluster.kafka.map((address) => `kafka://${address}`),
    });

  test('it ends where the partitions ended at its start, also if some are empty', async () => {
    await using client = connect();
    const { topic, consumer, send, producer } = await newTopic(client, { partitions: 3 });
    expect(await valuesOf(consumer({ until: 'end' }))).toEqual([]);
    await send('a', 'b');
    await producer.send(topic, { partition: 2, value: 'c' });
    const reader = consumer({ until: 'end' });
    await reader.start();
    await send('late');
    expect((await valuesOf(reader)).sort()).toEqual(['a', 'b', 'c']);
    expect(await valuesOf(reader)).toEqual([]);
  });

  test('an offset within a batch cuts the batch', async () => {
    await using client = connect();
    const { topic, consumer, at, send } = await newTopic(client);
    await send('a', 'b', 'c', 'd');
    const reader = consumer({ until: at(3n) });
    const values: (string | null)[] = [];
    for await (const { messages } of reader.batches()) values.push(...messages.map(({ value }) => value));
    expect(values).toEqual(['a', 'b', 'c']);
    expect(reader.position(topic, 0)).toBe(3n);
  });

  test('it waits for an offset that is not written yet', async () => {
    await using client = connect();
    const { consumer, at, send } = await newTopic(client);
    await send('a');
    const values: (string | null)[] = [];
    for await (const { value } of consumer({ until: at(2n) })) {
      values.push(value);
      if (value === 'a') await send('b', 'c');
    }
    expect(values).toEqual(['a', 'b']);
  });

  test('it ends after markers and aborted records', async () => {
    await using client = connect();
    const { consumer, begin } = await newTopic(client);
    await (await begin('committed'))('commit');
    await (await begin('aborted'))('abort');
    expect(await valuesOf(consumer({ until: 'end' }))).toEqual(['committed']);
    expect(await valuesOf(consumer({ until: 'end', isolation: 'read-uncommitted' }))).toEqual(['committed', 'aborted']);
  });

  test.each([
    ['commit', ['before', 'open', 'after']],
    ['abort', ['before', 'after']],
  ] as const)('the end is before an open transaction, and a later offset waits for its %s', async (how, values) => {
    await using client = connect();
    const { consumer, at, send, begin } = await newTopic(client);
    await send('before');
    const finish = await begin('open');
    await send('after');
    const waiting = valuesOf(consumer({ until: at(3n) }));
    expect(await valuesOf(consumer({ until: 'end' }))).toEqual(['before']);
    const uncommitted = consumer({ until: 'end', isolation: 'read-uncommitted' });
    expect(await valuesOf(uncommitted)).toEqual(['before', 'open', 'after']);
    await finish(how);
    expect(await waiting).toEqual(values);
  });

  test('an end within a gap of compaction is reached', async () => {
    await using client = connect();
    const configs = { 'cleanup.policy': 'compact', 'segment.bytes': '4096', 'min.cleanable.dirty.ratio': '0' };
    const { consumer, at, send } = await newTopic(client, { configs });
    await send('a0', 'b1', 'b2', 'c3');
    await send('b4');
    await send('b5');
    for (const key of 'yz') await send(key.repeat(4096));
    const compacted = async () => {
      await cluster.clock.advance(60_000);
      return (await valuesOf(consumer({ until: 'end' }))).slice(0, 3);
    };
    await expect.poll(compacted, { timeout: 30_000 }).toEqual(['a0', 'c3', 'b5']);
    expect(await valuesOf(consumer({ until: at(2n) }))).toEqual(['a0']);
    expect(await valuesOf(consumer({ until: at(5n) }))).toEqual(['a0', 'c3']);
  });

  test('a log start that has moved ends it, or fails it, as onOffsetOutOfRange says', async () => {
    await using client = connect();
    const { topic, consumer, at, send } = await newTopic(client);
    await send('a', 'b', 'c');
    const fromZero = { assignments: [{ topic, from: 0n }], until: 'end' } as const;
    await client.admin().deleteRecords([{ topic, partition: 0, before: 2n }]);
    expect(await valuesOf(consumer({ ...fromZero, onOffsetOutOfRange: 'earliest' }))).toEqual(['c']);
    await client.admin().deleteRecords([{ topic, partition: 0, before: 3n }]);
    expect(await valuesOf(consumer({ until: 'end' }))).toEqual([]);
    expect(await valuesOf(consumer({ ...fromZero, until: at(1n), onOffsetOutOfRange: 'earliest' }))).toEqual([]);
    await expect(valuesOf(consumer(fromZero))).rejects.toMatchObject({ code: 'OFFSET_OUT_OF_RANGE' });
  });

  test('a seek moves the position and leaves the end', async () => {
    await using client = connect();
    const { topic, consumer, send } = await newTopic(client);
    await send('a', 'b', 'c');
    const reader = consumer({ until: 'end' });
    for await (const _ of reader) reader.seek(topic, 0, 'latest');
    await send('late');
    reader.seek(topic, 0, 1n);
    expect(await valuesOf(reader)).toEqual(['b', 'c']);
    reader.seek(topic, 0, 4n);
    expect(await valuesOf(reader)).toEqual([]);
  });

  test('a run resolves when all records before the end are handled', async () => {
    await using client = connect();
    const { consumer, send, begin } = await newTopic(client);
    await consumer({ until: 'end' }).run(() => expect.unreachable());
    await send('a', 'b', 'c');
    await (await begin('d'))('commit');
    const reader = consumer({ until: 'end' });
    const handled: (string | null)[] = [];
    await expect(
      reader.run(({ value }) => (value === 'd' ? Promise.reject(new Error('no')) : handled.push(value))),
    ).rejects.toThrow('no');
    await reader.run(
      async ({ value }) => {
        await send('late');
        handled.push(value);
      },
      { concurrency: 4, orderBy: 'key' },
    );
    expect(handled).toEqual(['a', 'b', 'c', 'd']);
  });

  test('progress reports every partition before it ends', async () => {
    await using client = connect();
    const { consumer, send } = await newTopic(client, { partitions: 4 });
    await send('a');
    const offsets: bigint[] = [];
    for await (const { partition, nextOffset } of consumer({ until: 'end' }).progress())
      offsets[partition] = nextOffset;
    expect(offsets).toEqual([1n, 0n, 0n, 0n]);
  });

  test('progress reports the start, records, and offsets without records', async () => {
    await using client = connect();
    const { consumer, at, begin } = await newTopic(client);
    const reports = consumer({ until: at(4n) }).progress();
    expect((await reports.next()).value).toMatchObject({ messages: [], nextOffset: 0n });
    await (await begin('a'))('commit');
    await (await begin('b'))('abort');
    const moves: { values: (string | null)[]; nextOffset: bigint }[] = [];
    for await (const { messages, nextOffset } of reports)
      if (nextOffset > 0n) moves.push({ values: messages.map(({ value }) => value), nextOffset });
    expect(moves[0]).toEqual({ values: ['a'], nextOffset: 1n });
    expect(moves.flatMap(({ values }) => values)).toEqual(['a']);
    expect(moves.at(-1)).toEqual({ values: [], nextOffset: 4n });
  });
});

test('consumer progress: it reports a high watermark that a Kafka broker names without records', async () => {
  await using client = createClient({ bootstrap: cluster.kafka.map((address) => `kafka://${address}`) });
  const reports = (await newTopic(client)).consumer({}).progress();
  expect((await reports.next()).value).toMatchObject({ nextOffset: 0n, highWatermark: -1n });
  expect((await reports.next()).value).toMatchObject({ nextOffset: 0n, highWatermark: 0n });
});

test('consumer with an end: a group and wrong offsets are rejected', async () => {
  const client = cluster.client();
  const { topic, consumer, at } = await newTopic(client, { partitions: 2 });
  const create = (options: object) => () => client.consumer(options as ConsumerOptions);
  const assignments = [{ topic, partition: 1, from: 'earliest' }] as const;
  expect(create({ group: 'g', topics: [topic], until: 'end' })).toThrow('a group member has no end');
  expect(() => client.consumer({ group: 'g', topics: [topic] }).progress()).toThrow('needs assignments');
  expect(create({ assignments, until: 5n })).toThrow("until must be 'end' or a list");
  expect(create({ assignments, until: [{ topic, partition: 1, offset: 5 }] })).toThrow('until[0].offset must be');
  expect(create({ assignments, until: at(-1n) })).toThrow('until[0].offset must be');
  expect(create({ assignments, until: [...at(1n), ...at(2n)] })).toThrow('twice');
  await expect(consumer({ until: at(1n) }).start()).rejects.toThrow('until has no offset for it');
  await expect(consumer({ assignments, until: at(1n) }).start()).rejects.toThrow('is in until, but is not assigned');
});
