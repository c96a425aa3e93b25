import { bootstrapKafka, GroupWorld } from '@moldau/sim';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { Client, string } from '../../../src/index.ts';
import { take } from '../../support/outcomes.ts';

const world = new GroupWorld(44);
let topicCount = 0;

beforeAll(() => world.open(1));

async function countIn(client: Client, topic: string): Promise<number> {
  await using consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }], until: 'end' });
  return (await take(consumer, Infinity)).length;
}

describe.each(['gRPC', 'Kafka'])('own commits, over %s', (protocol) => {
  const withTopic = (work: (client: Client, topic: string) => Promise<void>): Promise<void> =>
    world.asAdmin(async (direct, ports) => {
      const name = `topic-${++topicCount}`;
      await direct.admin().createTopics([{ name, partitions: 1, replicationFactor: 3 }]);
      const bootstrap = bootstrapKafka().map((address) => `kafka://${address}`);
      await work(protocol === 'gRPC' ? direct : new Client(ports, { bootstrap }), name);
    });

  test('a read until the end has the transaction that was just committed', () =>
    withTopic(async (client, topic) => {
      const producer = client.producer({ transactionalId: topic, value: string() });
      for (let count = 1; count <= 10; count++) {
        await producer.transaction((transaction) => transaction.enqueue(topic, { value: 'x' }));
        expect(await countIn(client, topic)).toBe(count);
      }
    }));

  test('the offsets of a group are those of the transaction that was just committed', () =>
    withTopic(async (client, topic) => {
      for (let count = 0; count < 10; count++) await client.producer().send(topic, { value: null });
      const producer = client.producer({ transactionalId: topic });
      const consumer = client.consumer({
        group: topic,
        topics: [topic],
        autoCommit: false,
        autoOffsetReset: 'earliest',
      });
      for await (const { offset } of consumer) {
        await producer.transaction((transaction) => transaction.commitOffsets(consumer));
        expect(await client.admin().listGroupOffsets(topic)).toMatchObject([{ offset: offset + 1n }]);
        if (offset === 9n) break;
      }
    }));

  test('behind an open transaction, one read waits for a while and warns', () =>
    withTopic(async (client, topic) => {
      const warn = vi.spyOn(client.ports.logger, 'warn');
      await client.producer({ transactionalId: `${topic}-open` }).transaction(async (open) => {
        await open.send(topic, { value: null });
        await client.producer({ transactionalId: topic }).transaction((later) => later.send(topic, { value: null }));
        expect([await countIn(client, topic), await countIn(client, topic)]).toEqual([0, 0]);
      });
      expect(warn.mock.calls).toMatchObject([['client.commit_not_visible', { topic, partition: 0 }]]);
      expect(await countIn(client, topic)).toBe(2);
    }));
});
