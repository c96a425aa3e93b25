import type { Ports } from '@moldau/base';
import { GroupWorld, sleep } from '@moldau/sim';
import { beforeAll, describe, expect, test } from 'vitest';
import { type Client, defineTopic, type Isolation, MoldauError, type Producer, string } from '../../../src/index.ts';

// All tests share one world. Each has its own topic, which is also the name of its transactional id and group.
const world = new GroupWorld(41);
let topicCount = 0;

beforeAll(() => world.open(1));

async function newTopic(client: Client, partitions = 3): Promise<string> {
  const name = `topic-${++topicCount}`;
  await client.admin().createTopics([{ name, partitions, replicationFactor: 3 }]);
  return name;
}

function producerOf(client: Client, transactionalId: string): Producer<Uint8Array, string> {
  return client.producer({ transactionalId, value: string() });
}

/** Returns the values that a consumer gets within a while, sorted. */
async function valuesIn(
  client: Client,
  ports: Ports,
  topic: string,
  isolation?: Isolation,
): Promise<readonly string[]> {
  const assignments = [{ topic, from: 'earliest' } as const];
  const consumer = client.consumer({ assignments, value: string(), ...(isolation && { isolation }) });
  const values: string[] = [];
  const run = consumer.run(({ value }) => values.push(`${value}`));
  await sleep(ports, 2_000);
  await consumer.close();
  await run;
  return values.sort();
}

async function codeOf(promise: Promise<unknown>): Promise<string> {
  try {
    await promise;
    return 'nothing';
  } catch (error) {
    return error instanceof MoldauError ? error.code : String(error);
  }
}

describe('transactions', () => {
  test('consumers get all records of a committed transaction, and none of an aborted one', async () => {
    await world.asAdmin(async (client, ports) => {
      const topic = await newTopic(client);
      const producer = producerOf(client, topic);
      const send = (values: readonly string[]) =>
        producer.transaction(async (tx) => {
          await Promise.all(values.map((value, partition) => tx.send(topic, { value, partition })));
          return values.length;
        });
      expect(await send(['a', 'b', 'c'])).toBe(3);
      const failing = producer.transaction(async (tx) => {
        await tx.send(topic, { value: 'lost', partition: 0 });
        throw new Error('no tea left');
      });
      expect(await codeOf(failing)).toBe('Error: no tea left');
      await send(['d', 'e']);
      expect(await valuesIn(client, ports, topic)).toEqual(['a', 'b', 'c', 'd', 'e']);
      expect(await valuesIn(client, ports, topic, 'read-uncommitted')).toEqual(['a', 'b', 'c', 'd', 'e', 'lost']);
    });
  });

  test('records of an open transaction are delivered after its commit', async () => {
    await world.asAdmin(async (client, ports) => {
      const topic = await newTopic(client, 1);
      const producer = producerOf(client, topic);
      await producer.transaction(async (tx) => {
        await tx.send(topic, { value: 'a' });
        await client.producer({ value: string() }).send(topic, { value: 'behind' });
        expect(await valuesIn(client, ports, topic)).toEqual([]);
        expect(await client.admin().listOffsets([{ topic, partition: 0, at: 'latest' }])).toMatchObject([
          { offset: 0n },
        ]);
      });
      expect(await valuesIn(client, ports, topic)).toEqual(['a', 'behind']);
    });
  });

  test('a later producer with the same id fences the earlier one, and aborts its transaction', async () => {
    await world.asAdmin(async (client, ports) => {
      const topic = await newTopic(client, 1);
      const [first, second] = [producerOf(client, topic), producerOf(client, topic)];
      const fenced = first.transaction(async (tx) => {
        await tx.send(topic, { value: 'of the first' });
        await second.transaction((other) => other.send(topic, { value: 'of the second' }));
        await tx.send(topic, { value: 'too late' });
      });
      await expect(fenced).rejects.toThrow(/another producer with this id was started/);
      expect(await codeOf(first.transaction(() => 'nothing'))).toBe('PRODUCER_FENCED');
      await second.transaction((tx) => tx.send(topic, { value: 'again' }));
      expect(await valuesIn(client, ports, topic)).toEqual(['again', 'of the second']);
    });
  });

  test('a transaction that is open for too long is aborted by the cluster', async () => {
    await world.asAdmin(async (client, ports) => {
      const topic = await newTopic(client, 1);
      const producer = client.producer({ transactionalId: topic, transactionTimeoutMs: 2_000, value: string() });
      const late = producer.transaction(async (tx) => {
        await tx.send(topic, { value: 'late' });
        await sleep(ports, 15_000);
      });
      expect(await codeOf(late)).toBe('PRODUCER_FENCED');
      expect(await valuesIn(client, ports, topic)).toEqual([]);
    });
  });

  test('a failed record makes the transaction fail, also if nobody awaits it', async () => {
    await world.asAdmin(async (client, ports) => {
      const topic = await newTopic(client, 1);
      const producer = producerOf(client, topic);
      const failing = producer.transaction((tx) => {
        void tx.send(topic, { value: 'good' });
        void tx.send(topic, { value: 'bad', partition: 7 });
      });
      expect(await codeOf(failing)).toBe('INVALID_ARGUMENT');
      await producer.transaction((tx) => void tx.send(topic, { value: 'next' }));
      expect(await valuesIn(client, ports, topic)).toEqual(['next']);
    });
  });

  test('wrong use is rejected', async () => {
    await world.asAdmin(async (client) => {
      const topic = await newTopic(client, 1);
      const producer = producerOf(client, topic);
      expect(await codeOf(producer.send(topic, { value: 'a' }))).toBe('INVALID_ARGUMENT');
      expect(() => producer.enqueue(topic, { value: 'a' })).toThrow(MoldauError);
      expect(await codeOf(client.producer().transaction(() => undefined))).toBe('INVALID_ARGUMENT');
      expect(() => client.producer({ transactionalId: 'x', acks: 1 })).toThrow(MoldauError);
      expect(() => client.producer({ transactionalId: '' })).toThrow(MoldauError);
      const kept = await producer.transaction(async (tx) => {
        expect(await codeOf(producer.transaction(() => undefined))).toBe('INVALID_ARGUMENT');
        return tx;
      });
      expect(await codeOf(kept.send(topic, { value: 'after the end' }))).toBe('INVALID_ARGUMENT');
      const long = client.producer({ transactionalId: `${topic}-long`, transactionTimeoutMs: 2_000_000_000 });
      expect(await codeOf(long.transaction(() => undefined))).toBe('INVALID_TRANSACTION_TIMEOUT');
    });
  });

  test('closing a producer aborts its open transaction at once', async () => {
    await world.asAdmin(async (client, ports) => {
      const topic = await newTopic(client, 1);
      const producer = producerOf(client, topic);
      const closed = producer.transaction(async (tx) => {
        await tx.send(topic, { value: 'lost' });
        await producer.close();
      });
      expect(await codeOf(closed)).toBe('CLOSED');
      await client.producer({ value: string() }).send(topic, { value: 'kept' });
      expect(await valuesIn(client, ports, topic)).toEqual(['kept']);
    });
  });
});

test('transactions: a coordinator that rejects until the time is over causes TIMED_OUT', async () => {
  await world.asAdmin(async (client) => {
    const topic = await newTopic(client, 1);
    await client.admin().alterConfigs([{ type: 'topic', name: topic, setting: 'min.insync.replicas', value: '3' }]);
    await new Promise((written, failed) => {
      const open = producerOf(client, topic).transaction(async (tx) => {
        written(await tx.send(topic, { value: 'open' }));
        await new Promise(() => undefined);
      });
      open.catch(failed);
    });
    // The marker that aborts the open transaction cannot be replicated now.
    const brokers = [...world.world.brokers.values()];
    brokers.find(({ node }) => node?.inspect().partitions.some((each) => each.topic === topic))?.kill();
    const successor = client.producer({ transactionalId: topic, deliveryTimeoutMs: 5_000, requestTimeoutMs: 1_000 });
    await expect(successor.transaction(async () => undefined)).rejects.toMatchObject({
      code: 'TIMED_OUT',
      message: expect.stringContaining('CONCURRENT_TRANSACTIONS'),
    });
  });
});

test.each(['room in the buffer', 'its topic'])(
  'transactions: a record that waits for %s at the abort is not part of the next transaction',
  async (awaited) => {
    const values = await world.asAdmin(async (client, ports) => {
      const topic = `topic-${++topicCount}`;
      const create = () => client.admin().createTopics([{ name: topic, partitions: 1, replicationFactor: 3 }]);
      const limits = { batchBytesMax: 1024, bufferBytesMax: 1024, topicTimeoutMs: 30_000 };
      const producer = client.producer({ transactionalId: topic, value: string(), ...limits });
      const validate = () => new Promise<never>(() => undefined);
      const silent = defineTopic(topic, { value: { '~standard': { version: 1, vendor: 'test', validate } } });
      const isFull = awaited !== 'its topic';
      if (isFull) await create();
      const aborted = producer.transaction((transaction) => {
        if (isFull) transaction.enqueue(silent, { value: 'x'.repeat(600) });
        transaction.send(topic, { value: 'aborted'.padEnd(600) }).catch(() => undefined);
        throw new Error('no');
      });
      await expect(aborted).rejects.toThrow('no');
      await producer.transaction(async (transaction) => {
        if (!isFull) await create();
        await transaction.send(topic, { value: 'committed' });
      });
      return await valuesIn(client, ports, topic);
    });
    expect(values.map((value) => value.trim())).toEqual(['committed']);
  },
);
