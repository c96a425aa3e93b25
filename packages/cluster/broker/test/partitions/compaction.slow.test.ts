import { pureChecksum, utf8Decode, utf8Encode } from '@moldau/base';
import { fetch } from '@moldau/kafka-protocol';
import { BatchBuilder, isControl, readBatchRecords, splitBatches } from '@moldau/records';
import { expect, test } from 'vitest';
import { BrokerWorld } from '../support/broker-world.ts';

const COMPACTED = {
  'cleanup.policy': 'compact',
  'segment.bytes': '4096',
  'min.cleanable.dirty.ratio': '0.1',
  'min.insync.replicas': '1',
};
const ALL = [1, 2, 3];

class CompactionWorld extends BrokerWorld {
  topicId = '';
  readonly last = new Map<string, string>();
  #count = 0;

  async start(): Promise<void> {
    await this.open(3);
    this.controller.setClusterConfig('log.cleaner.backoff.ms', '500');
    this.topicId = this.controller.createTopic('t', [[1, 2, 3]], COMPACTED);
    await this.until(() => this.replica(1, this.topicId)?.serves === true);
  }

  /** Produces values of ten keys, one per batch. */
  async fill(leader: number, count = 60): Promise<void> {
    const producer = this.producer(leader);
    for (let each = 0; each < count; each++) {
      const [key, value] = [`key-${each % 10}`, `${this.#count++} ${'x'.repeat(400)}`];
      const builder = new BatchBuilder();
      builder.append({ key: utf8Encode(key), value: utf8Encode(value), headers: [] }, this.client.clock.wallMs());
      const result = await producer.answer(producer.send(this.topicId, builder.finish(pureChecksum)));
      expect(result.errorCode).toBe(0);
      this.last.set(key, value);
    }
  }

  /** Reads the topic from its start, as a consumer does. */
  async read(leader: number): Promise<{ readonly count: number; readonly last: Map<string, string> }> {
    const consumer = this.consumer(leader);
    consumer.subscribe(this.topicId, { offset: 0, creditBytes: 10_000_000 });
    const end = this.replica(leader, this.topicId)?.highWatermark ?? -1;
    const records = (): readonly { offset: number; key: Uint8Array | null; value: Uint8Array | null }[] =>
      consumer.pushes.flatMap(({ records: bytes }) =>
        splitBatches(bytes).flatMap(({ header, position }) => readBatchRecords(bytes, header, position)),
      );
    await this.until(() => records().at(-1)?.offset === end - 1);
    const text = (bytes: Uint8Array | null): string => utf8Decode(bytes ?? new Uint8Array());
    const last = new Map(records().map(({ key, value }) => [text(key), text(value)]));
    return { count: records().length, last };
  }

  compactions(id: number): number {
    const samples = [...this.broker(id).metrics.samples()];
    return samples.find(({ name }) => name === 'moldau_log_compactions_total')?.value ?? -1;
  }
}

test('compaction: each replica compacts its own log', async () => {
  const world = new CompactionWorld('level');
  await world.start();
  await world.fill(1);
  await world.until(() => ALL.every((id) => world.compactions(id) > 0));
  const { count, last } = await world.read(1);
  expect([count < 30, last]).toEqual([true, world.last]);
});

test('compaction: a Kafka fetch that finds only an emptied batch gets a marker, past which kafkajs moves', async () => {
  const world = new CompactionWorld('emptied', {}, {});
  await world.start();
  // The last batch of a producer stays, because of its sequence.
  const builder = new BatchBuilder({ producer: { producerId: 7, producerEpoch: 0, baseSequence: 0 } });
  builder.append({ key: utf8Encode('key-0'), value: utf8Encode('old'), headers: [] }, world.client.clock.wallMs());
  const producer = world.producer(1);
  await producer.answer(producer.send(world.topicId, builder.finish(pureChecksum)));
  await world.fill(1);
  await world.until(() => world.compactions(1) > 0);
  const fetched = async (keepsTombstones: boolean) => {
    const topics = [{ topic: 't', partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1 }] }];
    const request = { maxWaitMs: 0, minBytes: 1, topics, forgottenTopicsData: [], keepsTombstones };
    const { responses } = await world.kafka(1).ask(fetch, 12, request);
    const batches = splitBatches(responses[0]?.partitions[0]?.records ?? new Uint8Array());
    return batches.map(({ header }) => `${header.baseOffset}: ${isControl(header) ? 'marker' : header.recordCount}`);
  };
  expect([await fetched(true), await fetched(false)]).toEqual([['0: 0'], ['0: marker']]);
});

test('compaction: logs that were compacted differently stay in sync through failovers', async () => {
  for (let seed = 0; seed < 4; seed++) {
    const world = new CompactionWorld(`failover ${seed}`);
    await world.start();
    let leader = 1;
    for (const next of [2, 3, 1, 2]) {
      await world.fill(leader, 40);
      // The next leader misses some records and compactions.
      const away = ALL.find((id) => id !== leader && id !== next) ?? 0;
      world.kill(away);
      await world.until(() => world.replica(leader, world.topicId)?.isr.length === 2);
      await world.fill(leader, 40);
      await world.run(45_000);
      world.controller.moveLeader(world.topicId, 0, next);
      await world.until(() => world.replica(next, world.topicId)?.serves === true);
      await world.fill(next, 10);
      await world.startBroker(away);
      await world.until(() => world.replica(next, world.topicId)?.isr.length === 3);
      leader = next;
    }
    await world.run(45_000);
    const end = world.replica(leader, world.topicId)?.endOffset;
    expect(ALL.map((id) => world.replica(id, world.topicId)?.endOffset)).toEqual([end, end, end]);
    expect(ALL.every((id) => world.compactions(id) > 0)).toBe(true);
    for (const id of ALL) {
      world.controller.moveLeader(world.topicId, 0, id);
      await world.until(() => world.replica(id, world.topicId)?.serves === true);
      expect((await world.read(id)).last).toEqual(world.last);
    }
  }
});

test('compaction: a new replica gets the compacted log', async () => {
  const world = new CompactionWorld('copy');
  await world.start();
  await world.fill(1, 120);
  await world.until(() => world.compactions(1) > 0);
  await world.run(45_000);
  world.kill(3);
  world.node(3).disk.wipe();
  await world.startBroker(3);
  await world.until(() => world.replica(3, world.topicId)?.endOffset === 120);
  await world.until(() => world.replica(1, world.topicId)?.isr.length === 3);
  world.controller.moveLeader(world.topicId, 0, 3);
  await world.until(() => world.replica(3, world.topicId)?.serves === true);
  const { count, last } = await world.read(3);
  expect([count < 40, last]).toEqual([true, world.last]);
});

test('compaction: a replica gets back the values that it removed for records which an unclean election has lost', async () => {
  const world = new CompactionWorld('unclean');
  await world.start();
  await world.fill(1, 10);
  await world.run(3_000);
  const survivors = new Map(world.last);
  for (const id of [2, 3]) {
    world.kill(id);
    world.controller.fence(id);
  }
  await world.run(3_000);
  await world.fill(1);
  await world.until(() => world.compactions(1) > 0);
  await world.run(45_000);

  world.kill(1);
  world.controller.fence(1);
  await world.startBroker(2);
  await world.run(3_000);
  world.controller.electUncleanly(world.topicId, 0, 2);
  await world.startBroker(1);
  await world.until(() => world.replica(2, world.topicId)?.isr.length === 2);
  world.controller.moveLeader(world.topicId, 0, 1);
  await world.until(() => world.replica(1, world.topicId)?.serves === true);
  await world.fill(1, 1);
  expect((await world.read(1)).last).toEqual(survivors.set('key-0', world.last.get('key-0') ?? ''));
});
