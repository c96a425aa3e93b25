import { concatBytes, present, pureChecksum, type UnaryMethod, utf8Decode, utf8Encode } from '@moldau/base';
import { partitionOf } from '@moldau/metadata';
import {
  AlterMirrorPointRequest,
  type AlterMirrorPointResponse,
  AppendMirroredRequest,
  MirrorApiService,
  MirroredPartition,
  type MirroredResult,
  NextPoint,
  type PointMark,
  TruncateMirroredRequest,
} from '@moldau/proto';
import { assignBatch, BatchBuilder, isControl, markerBatch, readBatchRecords, splitBatches } from '@moldau/records';
import type { Partition } from '../../src/partitions/partition.ts';
import type { BrokerWorld, TestConsumer } from './broker-world.ts';

export const COPY_CONFIGS = { 'mirror.state': 'mirroring', 'mirror.link': 'dr', 'mirror.source.topic.id': 'source' };
const MIRROR = { name: 'dr', peerClusterId: 'peer' };

/** Does to partition 0 of the topic `t` what a copier and a forced failover do. */
export class MarkedCopy {
  readonly topicId: string;
  readonly #world: BrokerWorld;
  readonly #sequences = new Map<number, number>();

  constructor(world: BrokerWorld, topicId: string) {
    this.#world = world;
    this.topicId = topicId;
  }

  get leaderId(): number {
    return partitionOf(this.#world.controller.image, this.topicId, 0)?.leader ?? -1;
  }

  get led(): Partition {
    return present(this.#world.broker(this.leaderId).replica(this.topicId, 0), 'the leader');
  }

  /** Appends a batch for each `key=value`, `key` (a tombstone), `7:key=value` (in a transaction), `7:commit` or `7:abort`. */
  async append(lines: readonly string[]): Promise<void> {
    for (const line of lines) {
      const expectedEnd = this.led.log.endOffset;
      const records = this.#batchOf(line);
      assignBatch(records, 0, { baseOffset: expectedEnd, leaderEpoch: 0 });
      const request = AppendMirroredRequest.create({ topicId: this.topicId, expectedEnd, records });
      succeeded(await this.call(MirrorApiService.appendMirrored, request));
    }
  }

  markAt(stableOffset: number, endOffset: number = stableOffset): PointMark {
    return { topicId: this.topicId, partition: 0, startOffset: 0, stableOffset, endOffset };
  }

  alter(change: Partial<AlterMirrorPointRequest> = {}): Promise<AlterMirrorPointResponse> {
    return this.call(MirrorApiService.alterMirrorPoint, AlterMirrorPointRequest.create({ ...MIRROR, ...change }));
  }

  /** Stores the next point. */
  async advance(point: Partial<NextPoint>): Promise<void> {
    const { number } = await this.alter();
    const { isStored } = await this.alter({ next: NextPoint.create({ ...point, number: number + 1 }) });
    if (!isStored) throw new Error('the point was not stored');
  }

  /** Stops the copy, and removes its records from this offset on. */
  async truncate(offset: number): Promise<void> {
    const world = this.#world;
    world.controller.setConfig('t', 'mirror.state', 'stopped');
    await world.run(200);
    const { leaderEpoch, log } = this.led;
    const request = TruncateMirroredRequest.create({ topicId: this.topicId, offset, expectedEnd: log.endOffset });
    succeeded(await this.call(MirrorApiService.truncateMirrored, request));
    await world.until(() => this.led.leaderEpoch > leaderEpoch && this.led.servesAsLeader());
    await world.run(500);
  }

  async promote(): Promise<void> {
    succeeded(await this.call(MirrorApiService.promoteMirrored, MirroredPartition.create({ topicId: this.topicId })));
    const unset = { resourceType: 'topic', resourceName: 't', value: undefined } as const;
    const names = Object.keys(COPY_CONFIGS);
    this.#world.controller.commit(names.map((name) => ({ record: { kind: 'config', value: { ...unset, name } } })));
    await this.#world.run(500);
  }

  subscribe({ readCommitted }: { readonly readCommitted: boolean }): TestConsumer {
    const consumer = this.#world.consumer(this.leaderId);
    consumer.subscribe(this.topicId, { offset: 0, readCommitted });
    return consumer;
  }

  /** Returns what a new consumer of committed records gets within two seconds. */
  async committed(): Promise<string[]> {
    const consumer = this.subscribe({ readCommitted: true });
    await this.#world.run(2000);
    return pairsOf(consumer);
  }

  call<Request, Response>(method: UnaryMethod<Request, Response>, request: Request): Promise<Response> {
    const channel = this.#world.client.rpc.connect(`broker-${this.leaderId}:19100`, {
      purpose: 'client',
      clientId: 't',
    });
    return this.#world.settle(channel.call(method, request, { timeoutMs: 30_000 }));
  }

  #batchOf(line: string): Uint8Array {
    const [, id, key = '', value] = /^(?:(\d+):)?([^=]*)(?:=(.*))?$/.exec(line) ?? [];
    const wallMs = Math.floor(this.#world.client.clock.wallMs());
    const producer = { producerId: Number(id), producerEpoch: 0, baseSequence: this.#sequences.get(Number(id)) ?? 0 };
    if (key === 'commit' || key === 'abort')
      return markerBatch({ outcome: key, coordinatorEpoch: 0 }, producer, wallMs, pureChecksum);
    this.#sequences.set(producer.producerId, producer.baseSequence + 1);
    const builder = new BatchBuilder(id === undefined ? {} : { producer, transactional: true });
    builder.append(
      { key: utf8Encode(key), value: value === undefined ? null : utf8Encode(value), headers: [] },
      wallMs,
    );
    return builder.finish(pureChecksum);
  }
}

/** Returns the records that a consumer has got, without those that it was told are aborted. */
export function pairsOf({ pushes }: TestConsumer): string[] {
  const failure = pushes.find(({ errorCode }) => errorCode !== 0);
  if (failure !== undefined) throw new Error(failure.message);
  const records = concatBytes(pushes.map((push) => push.records));
  const aborted = pushes.flatMap((push) => push.abortedTransactions);
  const lastMarkers = new Map<number, number>();
  return splitBatches(records).flatMap(({ header, position }) => {
    const { producerId, baseOffset } = header;
    if (isControl(header)) lastMarkers.set(producerId, baseOffset);
    const isAborted = aborted.some(
      (each) =>
        each.producerId === producerId &&
        each.firstOffset > (lastMarkers.get(producerId) ?? -1) &&
        each.firstOffset <= baseOffset,
    );
    return (isControl(header) || isAborted ? [] : readBatchRecords(records, header, position)).map(({ key, value }) =>
      [key, value].flatMap((each) => (each === null ? [] : utf8Decode(each))).join('='),
    );
  });
}

function succeeded({ errorCode, message }: MirroredResult): void {
  if (errorCode !== 0) throw new Error(message);
}
