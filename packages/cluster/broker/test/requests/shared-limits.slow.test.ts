import { fetch, metadata, produce } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { BrokerWorld, batchOf } from '../support/broker-world.ts';
import type { KafkaTestClient } from '../support/kafka-test-client.ts';

const MIB = 1024 * 1024;
const LARGE = batchOf(['x'.repeat(1_000_000)]);
const PROMPT_MS = 1000;

function sample(world: BrokerWorld, name: string): number {
  return [...world.broker(1).metrics.samples()].find((each) => each.name === name)?.value ?? -1;
}

/** One broker whose topics are on two disks, and not in memory. */
async function withHistory(seed: string, batches: number): Promise<{ world: BrokerWorld; old: string; other: string }> {
  const world = new BrokerWorld(seed, { logDirectories: ['/data/a', '/data/b'] }, {});
  await world.open(1);
  const old = world.controller.createTopic('old', [[1]], { 'retention.ms': '-1' });
  const other = world.controller.createTopic('other', [[1]]);
  const serves = (): boolean => [old, other].every((id) => world.replica(1, id)?.serves === true);
  await world.until(serves);
  const producer = world.producer(1);
  for (let batch = 0; batch < batches; batch++) await producer.answer(producer.send(old, LARGE));
  await producer.produce(other, ['first']);
  await world.settle(world.broker(1).close());
  world.kill(1);
  await world.startBroker(1);
  await world.until(serves);
  return { world, old, other };
}

function fetchAll(client: KafkaTestClient, minBytes = 16_000_000): number {
  const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 16 * MIB }];
  return client.send(fetch, 11, { maxWaitMs: 30_000, minBytes, topics: [{ topic: 'old', partitions }] });
}

/** Several requests in a row, because a connection is paused only after its first. */
async function expectPromptService(world: BrokerWorld, topicId: string): Promise<void> {
  const [grpc, kafka] = [world.producer(1), world.kafka(1)];
  const topicData = [{ name: 'other', partitionData: [{ index: 0, records: LARGE }] }];
  for (let round = 0; round < 3; round++) {
    const sent = grpc.send(topicId, LARGE);
    const produced = kafka.send(produce, 9, { acks: -1, timeoutMs: 30_000, topicData });
    const asked = kafka.send(metadata, 5, { topics: [] });
    await world.until(() => grpc.results.has(sent) && kafka.answered.includes(asked), PROMPT_MS);
    expect(grpc.results.get(sent)?.errorCode).toBe(0);
    expect(kafka.take(produce, 9, produced)?.responses[0]?.partitionResponses[0]?.errorCode).toBe(0);
  }
}

test('shared limits: slow readers stop neither producers nor prompt readers, and stay within their budget', async () => {
  const { world, old, other } = await withHistory('slow readers', 16);
  const slow = Array.from({ length: 24 }, () => world.kafka(1));
  for (const client of slow) {
    client.pause();
    fetchAll(client);
  }
  await world.run(10_000);
  await expectPromptService(world, other);
  expect(sample(world, 'moldau_kafka_bytes_in_flight')).toBeGreaterThan(100 * MIB);
  expect(sample(world, 'moldau_kafka_bytes_in_flight')).toBeLessThan(256 * MIB);
  const [prompt, consumer] = [world.kafka(1), world.consumer(1)];
  fetchAll(prompt, 1);
  consumer.subscribe(old, { offset: 0 });
  await world.until(() => prompt.receivedBytes > LARGE.length && consumer.count() > 0, PROMPT_MS);
  expect(slow.filter(({ closed }) => closed !== undefined)).toEqual([]);
});

test('shared limits: fetches that one connection sends at once wait for its room, and then all get records', async () => {
  const { world } = await withHistory('pipelined fetches', 4);
  const client = world.kafka(1);
  client.pause();
  const sent = Array.from({ length: 16 }, () => fetchAll(client, 3_000_000));
  await world.run(5000);
  expect(sample(world, 'moldau_kafka_bytes_in_flight')).toBeLessThan(40 * MIB);
  client.resume();
  await world.until(() => client.answered.length === sent.length, 10_000);
  for (const id of sent)
    expect(client.take(fetch, 11, id)?.responses[0]?.partitions[0]?.records?.length).toBeGreaterThan(0);
  expect(sample(world, 'moldau_kafka_bytes_in_flight')).toBe(0);
});

test('shared limits: readers of a disk that hangs do not stop those of another', async () => {
  const { world, old, other } = await withHistory('hanging reads', 1);
  const [hanging, sound] = [old, other].map((id) => world.broker(1).replica(id, 0)?.log.dataDirectory);
  expect(hanging).not.toBe(sound);
  world.node(1).disk.hang({ path: hanging ?? '', of: 'reads' });
  for (let readers = 0; readers < 40; readers++) fetchAll(world.kafka(1), 1);
  await world.until(() => sample(world, 'moldau_broker_disk_reads') === 32);
  const consumer = world.consumer(1);
  consumer.subscribe(other, { offset: 0 });
  await world.until(() => consumer.count() === 1, PROMPT_MS);
});

test('shared limits: producers that wait for a stalled partition stop no other client', async () => {
  const world = new BrokerWorld('stalled partition', {}, {});
  await world.open(2);
  const stalled = world.controller.createTopic('stalled', [[1, 2]], { 'min.insync.replicas': '2' });
  const other = world.controller.createTopic('other', [[1]]);
  await world.until(() => [stalled, other].every((id) => world.replica(1, id)?.serves === true));
  world.network.partition('broker-1', 'broker-2');
  // Each repetition of the batch waits like the first, and takes no room in the log.
  const repeated = batchOf(['x'.repeat(1_000_000)], { producerId: 1, producerEpoch: 0, baseSequence: 0 });
  for (let producers = 0; producers < 9; producers++) {
    const producer = world.producer(1);
    for (let batch = 0; batch < 30; batch++) producer.send(stalled, repeated);
  }
  const isFull = (): boolean => (world.replica(1, stalled)?.waitingAcks ?? 0) * repeated.length > 256 * MIB;
  await world.until(isFull);
  await expectPromptService(world, other);
  expect(isFull()).toBe(true);
});
