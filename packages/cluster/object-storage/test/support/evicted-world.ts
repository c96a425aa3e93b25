import { errorCodeFromNumber, present, pureChecksum, type StorageTuning, utf8Encode } from '@moldau/base';
import { fetch, type RequestInput } from '@moldau/kafka-protocol';
import { TIER_STATE_TOPIC } from '@moldau/metadata';
import { BatchBuilder, type BatchOptions, splitBatches } from '@moldau/records';
import { expect } from 'vitest';
import { EVICTING, TieredWorld } from './tiered-world.ts';

/** Leads `__tier_state` and no other partition, so that the storage coordinator can fail alone. */
export const COORDINATOR = 3;
/** No garbage collection or merge adds to the requests of the readers. */
const TUNING = { garbageCollectionMs: 1e9, mergeMs: 1e9 };

interface Fetched {
  readonly error: string | undefined;
  /** Base offsets of the batches. */
  readonly offsets: readonly number[];
  readonly logStartOffset: number;
  readonly abortedFrom: readonly number[];
}

/** Brokers 1 and 2 have the tiered topic `t`, and evict all that they may. */
export class EvictedWorld extends TieredWorld {
  static async open(
    seed: string,
    configs: Record<string, string> = {},
    partitions = 1,
    tuning: Partial<StorageTuning> = {},
  ): Promise<EvictedWorld> {
    const world = new EvictedWorld(seed, { ...TUNING, ...tuning });
    await world.begin(
      { ...EVICTING, 'min.insync.replicas': '1', ...configs },
      range(0, partitions).map(() => [1, 2]),
    );
    world.controller.createTopic(TIER_STATE_TOPIC, [[COORDINATOR]], { 'cleanup.policy': 'compact' });
    await world.configure({ 'remote.storage.enable': 'true' });
    await world.uploaded();
    return world;
  }

  get leader(): number {
    return this.leaderId;
  }

  /** The tests write the markers of transactions, without a coordinator. */
  override startBroker(id: number): ReturnType<TieredWorld['startBroker']> {
    return super.startBroker(id, { transactionPartitions: { add: () => Promise.resolve(undefined) } });
  }

  async send(batches: readonly Uint8Array[], partition = 0): Promise<void> {
    const producer = this.producer(this.leader);
    const sent = batches.map((batch) => producer.send(this.topicId, batch, { partition, transactionalId: 'tx' }));
    await this.until(() => producer.results.size === sent.length);
    expect([...producer.results.values()].filter(({ errorCode }) => errorCode !== 0)).toEqual([]);
    producer.close();
  }

  /** Waits until both replicas have evicted everything below this offset. */
  evictedBelow(end: number, partition = 0): Promise<void> {
    return this.until(() =>
      [1, 2].every((id) => this.broker(id).replica(this.topicId, partition)?.log.startOffset === end),
    );
  }

  /** Sends 30 records that only the bucket has afterwards. */
  async fill(): Promise<void> {
    await this.send(range(0, 30).map((offset) => recordAt(offset)));
    await this.evictedBelow(30);
  }

  /** Lets the other replica lead, which has nothing in its cache. */
  async failOver(): Promise<void> {
    this.controller.moveLeader(this.topicId, 0, this.leader === 1 ? 2 : 1);
    await this.run(1_500);
  }

  /** Sends one Kafka fetch. @param positions the offset in each partition */
  async fetch(
    positions: readonly number[],
    more: Partial<RequestInput<typeof fetch>> = {},
    id = this.leader,
  ): Promise<Fetched[]> {
    const partitions = positions.map((fetchOffset, partition) => ({
      partition,
      fetchOffset,
      partitionMaxBytes: 6_000,
    }));
    const request = { maxWaitMs: 500, minBytes: 1, topics: [{ topic: 't', partitions }], ...more };
    const client = this.kafka(id);
    const { responses } = await client.ask(fetch, 12, request);
    client.close();
    const answered = present(responses[0], 'the topic').partitions;
    return answered
      .toSorted((left, right) => left.partitionIndex - right.partitionIndex)
      .map((each) => ({
        error: each.errorCode === 0 ? undefined : errorCodeFromNumber(each.errorCode),
        offsets: offsetsOf(each.records ?? new Uint8Array(0)),
        logStartOffset: each.logStartOffset,
        abortedFrom: (each.abortedTransactions ?? []).map(({ firstOffset }) => firstOffset),
      }));
  }

  /** Fetches until a response has no records, and returns the offsets. */
  async fetchAll(from: number, more: Partial<RequestInput<typeof fetch>> = {}): Promise<number[]> {
    const offsets: number[] = [];
    for (;;) {
      const [fetched] = await this.fetch([(offsets.at(-1) ?? from - 1) + 1], more);
      expect(fetched?.error).toBeUndefined();
      if (!fetched?.offsets.length) return offsets;
      offsets.push(...fetched.offsets);
    }
  }
}

/** Returns a batch with one record, whose timestamp is 1,000 plus the offset unless it is given. */
export function recordAt(
  offset: number,
  of: BatchOptions & { timestampMs?: number; key?: string; bytes?: number } = {},
): Uint8Array {
  const builder = new BatchBuilder(of);
  const record = {
    key: utf8Encode(of.key ?? `${offset}`),
    value: utf8Encode(`job ${offset}`.padEnd(of.bytes ?? 100)),
    headers: [],
  };
  builder.append(record, of.timestampMs ?? 1_000 + offset);
  return builder.finish(pureChecksum);
}

export function offsetsOf(records: Uint8Array): number[] {
  return splitBatches(records).map(({ header }) => header.baseOffset);
}

export function range(start: number, end: number): number[] {
  return Array.from({ length: end - start }, (_, index) => start + index);
}
