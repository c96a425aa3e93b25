import { errorNumber } from '@moldau/base';
import {
  alterClientQuotas,
  createPartitions,
  createTopics,
  deleteTopics,
  fetch,
  metadata,
  produce,
} from '@moldau/kafka-protocol';
import { ApiService, CreateTopicsRequest, type MetadataRecord, NewTopic } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { BrokerWorld, batchOf } from '../support/broker-world.ts';
import type { KafkaTestClient } from '../support/kafka-test-client.ts';

/** Bytes per second that the slow client may use. */
const RATE = 100_000;
const RECORD = 'x'.repeat(2000);
/** Bytes per second that the slow consumer may use, and more batches of 4 kB than it can read in two minutes. */
const READ_RATE = 40_000;
const BATCHES = 1500;
const MINUTE_MS = 60_000;

async function oneBroker(seed: string): Promise<{ readonly world: BrokerWorld; readonly topicId: string }> {
  const world = new BrokerWorld(`quotas ${seed}`, {}, {});
  await world.open(1);
  const topicId = world.controller.createTopic('t', [[1]], { 'retention.ms': '-1' });
  await world.until(() => world.replica(1, topicId)?.serves === true);
  return { world, topicId };
}

type Entity = Readonly<Record<string, string | undefined>>;

/** Sets or, without a value, removes a quota. */
async function setQuota(world: BrokerWorld, entity: Entity, key: string, value?: number): Promise<void> {
  const parts = Object.entries(entity).map(([type, name]) => ({ type, name }));
  const record: MetadataRecord = { record: { kind: 'clientQuota', value: { entity: parts, key, value } } };
  const offset = world.controller.commit([record]);
  await world.until(() => world.broker(1).inspect().image.offset >= offset);
}

function metric(world: BrokerWorld, name: string, clientId: string): number | undefined {
  const samples = [...world.broker(1).metrics.samples()].filter((each) => each.name === name);
  return samples.find(({ labels }) => labels['client_id'] === clientId)?.value;
}

function produceRequest(records: Uint8Array, acks = -1) {
  return {
    acks,
    timeoutMs: 1000,
    topicData: [{ name: 't', partitionData: [{ index: 0, records }] }],
  };
}

/**
 * Repeats requests that ignore the throttle time. There are at most 125 per second: two and a half times the rate of the
 * slow client. Without such a limit, it would use ten seconds of its quota at once.
 *
 * @returns bytes per second
 */
async function rateOver(world: BrokerWorld, ms: number, send: () => Promise<number>): Promise<number> {
  const endMs = world.scheduler.nowMs + ms;
  let bytes = 0;
  while (world.scheduler.nowMs < endMs) {
    bytes += await send();
    await world.run(8);
  }
  return (bytes * 1000) / ms;
}

function kafkaProducer(client: KafkaTestClient, records: Uint8Array): () => Promise<number> {
  return async () => {
    const { responses } = await client.ask(produce, 9, produceRequest(records));
    expect(responses[0]?.partitionResponses[0]?.errorCode).toBe(0);
    return records.length;
  };
}

describe('client quotas', () => {
  test.each(['kafka', 'grpc'])('a %s producer gets its rate over a minute, and others are not slowed', async (door) => {
    const { world, topicId } = await oneBroker(`producer ${door}`);
    await setQuota(world, { 'client-id': 'slow' }, 'producer_byte_rate', RATE);
    const records = batchOf([RECORD]);
    const producerOf = (clientId: string): (() => Promise<number>) => {
      if (door === 'kafka') return kafkaProducer(world.kafka(1, clientId), records);
      const producer = world.producer(1, clientId);
      return async () => {
        expect(await producer.produce(topicId, [RECORD])).toMatchObject({ errorCode: 0 });
        return records.length;
      };
    };
    const rate = await rateOver(world, MINUTE_MS, producerOf('slow'));
    expect(rate / RATE).toBeGreaterThan(0.95);
    expect(rate / RATE).toBeLessThan(1.05);
    expect(await rateOver(world, 5000, producerOf('fast'))).toBeGreaterThan(1.5 * RATE);
    expect(metric(world, 'kafka_server_produce_byte_rate', 'slow')).toBeGreaterThan(0);
    expect(metric(world, 'kafka_server_produce_throttle_time', 'slow')).toBeGreaterThan(0);
    expect(metric(world, 'kafka_server_produce_byte_rate', 'fast')).toBe(undefined);
  });

  test.each(['kafka', 'grpc'])('a %s consumer gets its rate over a minute, and others are not slowed', async (door) => {
    const { world, topicId } = await oneBroker(`consumer ${door}`);
    const producer = world.producer(1);
    const batch = batchOf(['x'.repeat(4000)]);
    const responses = Array.from({ length: BATCHES }, () => producer.send(topicId, batch));
    await world.until(() => responses.every((response) => producer.results.has(response)));
    await setQuota(world, { 'client-id': 'slow' }, 'consumer_byte_rate', READ_RATE);
    const readFor = async (clientId: string, ms: number): Promise<number> => {
      const endMs = world.scheduler.nowMs + ms;
      if (door === 'grpc') {
        const consumer = world.consumer(1, clientId);
        consumer.subscribe(topicId, { offset: 0, creditBytes: 100_000_000 });
        await world.run(ms);
        return consumer.pushes.reduce((sum, { records }) => sum + records.length, 0);
      }
      const client = world.kafka(1, clientId);
      let bytes = 0;
      let fetchOffset = 0;
      while (world.scheduler.nowMs < endMs && fetchOffset < BATCHES) {
        const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 10_000_000 }];
        const request = { maxWaitMs: 100, minBytes: 1, topics: [{ topic: 't', partitions }] };
        const response = await client.ask(fetch, 11, request);
        const records = response.responses[0]?.partitions[0]?.records?.length ?? 0;
        // A throttled response has no records, and the client asks for the same ones again.
        expect(records === 0).toBe(response.throttleTimeMs > 0);
        bytes += records;
        fetchOffset += records / batch.length;
      }
      return bytes;
    };
    // A consumer may use ten seconds of its quota at once. After these, it gets its rate.
    const slow = await readFor('slow', 2 * MINUTE_MS);
    expect(slow / READ_RATE).toBeGreaterThan(115);
    expect(slow / READ_RATE).toBeLessThan(132);
    expect(await readFor('fast', 2000)).toBe(BATCHES * batch.length);
    expect(metric(world, 'kafka_server_fetch_throttle_time', 'slow')).toBeGreaterThanOrEqual(0);
  });

  test('the response tells the throttle time, and nothing is read before it has passed', async () => {
    const { world } = await oneBroker('throttle time');
    await setQuota(world, { user: undefined }, 'producer_byte_rate', 1000);
    const client = world.kafka(1);
    const first = await client.ask(produce, 9, produceRequest(batchOf(['x'.repeat(15_000)])));
    // 10 s of the quota are free.
    expect(first.throttleTimeMs).toBeGreaterThan(5000);
    expect(first.throttleTimeMs).toBeLessThan(5500);
    const answeredMs = world.scheduler.nowMs;
    const second = await client.ask(metadata, 5, { topics: [] });
    expect(world.scheduler.nowMs - answeredMs).toBeGreaterThan(first.throttleTimeMs - 10);
    expect(world.scheduler.nowMs - answeredMs).toBeLessThan(first.throttleTimeMs + 100);
    expect(second.throttleTimeMs).toBe(0);
    // A producer without responses is slowed too.
    client.send(produce, 9, produceRequest(batchOf(['x'.repeat(15_000)]), 0));
    const silentMs = world.scheduler.nowMs;
    await client.ask(metadata, 5, { topics: [] });
    expect(world.scheduler.nowMs - silentMs).toBeGreaterThan(10_000);
  });

  test('a changed and a removed quota apply at once, also to clients that wait', async () => {
    const { world, topicId } = await oneBroker('changes');
    await setQuota(world, { 'client-id': undefined }, 'producer_byte_rate', 10);
    const records = batchOf(['x'.repeat(10_000)]);
    const clients = [world.kafka(1, 'a'), world.kafka(1, 'b')];
    const responses = clients.map((client) => {
      client.send(produce, 9, produceRequest(records));
      return client.send(metadata, 5, { topics: [] });
    });
    const streamed = world.producer(1, 'c');
    await streamed.produce(topicId, ['x'.repeat(10_000)]);
    const waiting = streamed.send(topicId, records);
    const hasAnswered = (index: number): boolean => clients[index]?.answered.includes(responses[index] ?? -1) === true;
    await world.run(MINUTE_MS);
    expect([hasAnswered(0), hasAnswered(1), streamed.results.has(waiting)]).toEqual([false, false, false]);
    // Within this quota of its own, a has not used too much.
    await setQuota(world, { 'client-id': 'a' }, 'producer_byte_rate', 5000);
    await world.run(100);
    expect([hasAnswered(0), hasAnswered(1), streamed.results.has(waiting)]).toEqual([true, false, false]);
    await setQuota(world, { 'client-id': undefined }, 'producer_byte_rate');
    await world.run(100);
    expect([hasAnswered(0), hasAnswered(1), streamed.results.has(waiting)]).toEqual([true, true, true]);
  });

  test('a producer cannot avoid its wait with a new stream', async () => {
    const { world, topicId } = await oneBroker('new stream');
    await setQuota(world, { 'client-id': 'slow' }, 'producer_byte_rate', 1000);
    const first = world.producer(1, 'slow');
    await first.produce(topicId, ['x'.repeat(50_000)]);
    first.close();
    // The rate covers eleven seconds, but the wait is longer.
    await world.run(20_000);
    const second = world.producer(1, 'slow');
    const sent = second.send(topicId, batchOf(['x']));
    await world.run(19_000);
    expect(second.results.has(sent)).toBe(false);
    await world.run(2000);
    expect(second.results.get(sent)).toMatchObject({ errorCode: 0 });
  });

  test('a batch that is larger than the quota of ten seconds still reaches its consumer', async () => {
    const { world, topicId } = await oneBroker('large batch');
    await world.producer(1).produce(topicId, ['x'.repeat(50_000)]);
    await setQuota(world, { 'client-id': 'slow' }, 'consumer_byte_rate', 1000);
    const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 100_000 }];
    const request = { maxWaitMs: 100, minBytes: 1, topics: [{ topic: 't', partitions }] };
    const client = world.kafka(1, 'slow');
    const { responses, throttleTimeMs } = await client.ask(fetch, 11, request);
    expect(responses[0]?.partitions[0]?.records?.length).toBeGreaterThan(50_000);
    expect(throttleTimeMs).toBeGreaterThan(39_000);
  });

  test('a throttled fetch keeps its session, and a new session is not created', async () => {
    const { world, topicId } = await oneBroker('sessions');
    const producer = world.producer(1);
    for (let batch = 0; batch < 3; batch++) await producer.produce(topicId, ['x'.repeat(8000)]);
    await setQuota(world, { 'client-id': 'slow' }, 'consumer_byte_rate', 1000);
    const client = world.kafka(1, 'slow');
    const ask = (fetchOffset: number | undefined, sessionId: number, sessionEpoch: number) => {
      const partitions = [{ partition: 0, fetchOffset: fetchOffset ?? 0, partitionMaxBytes: 9000 }];
      const topics = fetchOffset === undefined ? [] : [{ topic: 't', partitions }];
      return client.ask(fetch, 11, { maxWaitMs: 100, minBytes: 1, sessionId, sessionEpoch, topics });
    };
    const opened = await ask(0, 0, 0);
    expect(opened).toMatchObject({ throttleTimeMs: 0, responses: [{ topic: 't' }] });
    const { sessionId } = opened;
    expect(sessionId).toBeGreaterThan(0);
    const throttled = await ask(1, sessionId, 1);
    expect(throttled).toMatchObject({ errorCode: 0, sessionId, responses: [] });
    expect(throttled.throttleTimeMs).toBeGreaterThan(5000);
    let epoch = 2;
    let later = await ask(undefined, sessionId, epoch);
    while (later.throttleTimeMs > 0) later = await ask(undefined, sessionId, ++epoch);
    expect(later).toMatchObject({ sessionId, responses: [{ topic: 't' }] });
    expect(await ask(2, 0, 0)).toMatchObject({ errorCode: 0, sessionId: 0, responses: [] });
  });

  test('request_percentage: requests are counted, and those that take no time are not slowed', async () => {
    const { world } = await oneBroker('time');
    await setQuota(world, { user: 'ANONYMOUS' }, 'request_percentage', 0.01);
    const client = world.kafka(1);
    // Code takes no time in the simulation.
    expect(await client.ask(metadata, 5, { topics: [] })).toMatchObject({ throttleTimeMs: 0 });
    expect(metric(world, 'kafka_server_request_request_time', '')).toBe(0);
  });

  test('controller_mutation_rate: new versions are rejected, older ones wait after the change', async () => {
    const { world } = await oneBroker('mutations');
    await setQuota(world, { 'client-id': 'strict' }, 'controller_mutation_rate', 1);
    await setQuota(world, { 'client-id': 'old' }, 'controller_mutation_rate', 1);
    const topicsOf = (...names: string[]) => ({
      topics: names.map((name) => ({ name, numPartitions: 10, replicationFactor: 1, assignments: [], configs: [] })),
      timeoutMs: 5000,
    });
    const rejectedCode = errorNumber('THROTTLING_QUOTA_EXCEEDED');
    const strict = world.kafka(1, 'strict');
    const created = await strict.ask(createTopics, 7, topicsOf('a', 'b', 'c', 't'));
    // 11 partitions may be created at once, and the topic that passes this limit too. An existing topic costs nothing.
    const codes = new Map(created.topics.map(({ name, errorCode }) => [name, errorCode]));
    expect(codes).toEqual(
      new Map([
        ['a', 0],
        ['b', 0],
        ['c', rejectedCode],
        ['t', errorNumber('TOPIC_ALREADY_EXISTS')],
      ]),
    );
    expect(created.throttleTimeMs).toBeGreaterThan(8000);
    expect(created.throttleTimeMs).toBeLessThanOrEqual(9000);
    const startMs = world.scheduler.nowMs;
    const again = await strict.ask(createTopics, 7, topicsOf('c'));
    expect(again).toMatchObject({ throttleTimeMs: 0, topics: [{ errorCode: 0 }] });
    expect(world.scheduler.nowMs - startMs).toBeGreaterThan(8000);
    const growth = { topics: [{ name: 'a', count: 12, assignments: null }], timeoutMs: 5000, validateOnly: false };
    expect(await strict.ask(createPartitions, 3, growth)).toMatchObject({ results: [{ errorCode: rejectedCode }] });
    expect(
      await world.kafka(1, 'strict').ask(deleteTopics, 6, { topics: [{ name: 'a' }], timeoutMs: 5000 }),
    ).toMatchObject({
      responses: [{ errorCode: rejectedCode }],
    });

    const old = world.kafka(1, 'old');
    const allowed = await old.ask(createTopics, 5, topicsOf('d', 'e', 'f'));
    expect(allowed.topics.map(({ errorCode }) => errorCode)).toEqual([0, 0, 0]);
    expect(allowed.throttleTimeMs).toBeGreaterThan(18_000);

    const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'old' });
    const topics = [NewTopic.create({ name: 'g', partitions: 1, replicationFactor: 1 })];
    const call = channel.call(ApiService.createTopics, CreateTopicsRequest.create({ topics }), { timeoutMs: 5000 });
    await expect(world.settle(call)).rejects.toMatchObject({ code: 'THROTTLING_QUOTA_EXCEEDED' });
  });

  test('connection_creation_rate: connections from an address wait for their turn, or are rejected', async () => {
    const { world } = await oneBroker('connections');
    await setQuota(world, { ip: undefined }, 'connection_creation_rate', 2);
    const startMs = world.scheduler.nowMs;
    const clients = Array.from({ length: 30 }, () => world.kafka(1));
    for (const client of clients) client.send(metadata, 5, { topics: [] });
    const served = (): number => clients.filter(({ answered }) => answered.length > 0).length;
    await world.run(100);
    expect(served()).toBe(2);
    expect(clients.filter(({ closed }) => closed !== undefined)).toHaveLength(8);
    await world.until(() => served() === 22);
    expect(world.scheduler.nowMs - startMs).toBeGreaterThan(9500);
    expect(world.ring.lines().find((line) => line.includes('connections are refused'))).toMatch(
      /connection_creation_rate/,
    );
    expect(await world.events(1, 'client-throttled')).toMatchObject([
      {
        summary: expect.stringContaining('with address'),
        cause: 'they exceeded connection_creation_rate=2',
        count: 28,
      },
    ]);
    await setQuota(world, { ip: undefined }, 'connection_creation_rate');
    const more = Array.from({ length: 30 }, () => world.kafka(1));
    for (const client of more) client.send(metadata, 5, { topics: [] });
    await world.run(100);
    expect(more.every(({ answered }) => answered.length === 1)).toBe(true);
  });

  test('a quota that is set with the Kafka API is in force with the next request', async () => {
    const { world } = await oneBroker('by api');
    const client = world.kafka(1, 'slow');
    const entity = [{ entityType: 'client-id', entityName: 'slow' }];
    const ops = [{ key: 'producer_byte_rate', value: 100, remove: false }];
    await client.ask(alterClientQuotas, 1, { entries: [{ entity, ops }], validateOnly: false });
    const response = await client.ask(produce, 9, produceRequest(batchOf(['x'.repeat(2000)])));
    expect(response.throttleTimeMs).toBeGreaterThan(10_000);
  });
});
