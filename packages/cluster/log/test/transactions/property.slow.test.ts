import { sized } from '@moldau/sim-host/test-tier';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { LogDirectory, PartitionLog } from '../../src/index.ts';
import { hosted } from '../../src/partition/replica-log.ts';
import { appended, batchOf, LogWorld, SMALL_LOG, TOPIC } from '../log-world.ts';
import { committed, endTransaction, send } from './transaction-world.ts';

/**
 * Compares random histories of a log with a naive model: the list of all records, each with the end of its transaction. At any time,
 * a consumer with `read_committed` must get exactly the committed records before the first transaction that is not final.
 */
type Step =
  | { readonly kind: 'send'; readonly producerId: number }
  | { readonly kind: 'end'; readonly producerId: number; readonly outcome: 'abort' | 'commit' }
  | { readonly kind: 'plain' | 'read' }
  | { readonly kind: 'replicate' | 'truncate' | 'delete'; readonly share: number }
  | { readonly kind: 'pass'; readonly durationMs: number }
  | { readonly kind: 'stop'; readonly how: 'kill' | 'power' | 'clean' };

const PRODUCERS = [0, 1, 2, 3];
const producerId = fc.nat({ max: PRODUCERS.length - 1 });
const outcome = fc.constantFrom('abort' as const, 'commit' as const);
const share = fc.nat({ max: 100 }).map((percent) => percent / 100);
const how = fc.constantFrom('kill' as const, 'power' as const, 'clean' as const);
const steps: fc.Arbitrary<Step[]> = fc.array(
  fc.oneof(
    { weight: 14, arbitrary: fc.record({ kind: fc.constant('send' as const), producerId }) },
    { weight: 7, arbitrary: fc.record({ kind: fc.constant('end' as const), producerId, outcome }) },
    { weight: 6, arbitrary: fc.record({ kind: fc.constantFrom('plain' as const, 'read' as const) }) },
    { weight: 6, arbitrary: fc.record({ kind: fc.constant('replicate' as const), share }) },
    { weight: 6, arbitrary: fc.record({ kind: fc.constant('pass' as const), durationMs: fc.nat({ max: 40_000 }) }) },
    { weight: 2, arbitrary: fc.record({ kind: fc.constantFrom('truncate' as const, 'delete' as const), share }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('stop' as const), how }) },
  ),
  { minLength: 40, maxLength: 200 },
);

interface ModelRecord {
  /** undefined for a marker. */
  readonly value: string | undefined;
  /** -1 outside of transactions. */
  readonly producerId: number;
  ended: { readonly outcome: 'abort' | 'commit'; readonly markerOffset: number } | undefined;
}

class Run {
  readonly #world: LogWorld;
  readonly #records: ModelRecord[] = [];
  readonly #senders = PRODUCERS.map((each) => ({ producerId: each, producerEpoch: 0, baseSequence: 0 }));
  #directory: LogDirectory;
  #log: PartitionLog;
  #count = 0;
  #epoch = 0;
  /** The highest high watermark before any stop, limited to the records that the log has kept since. */
  #highWatermarkBeforeStops = 0;
  abortedOnDisk = 0;

  private constructor(world: LogWorld, directory: LogDirectory, log: PartitionLog) {
    this.#world = world;
    this.#directory = directory;
    this.#log = log;
  }

  static async start(seed: number): Promise<Run> {
    const world = new LogWorld(seed);
    world.config = {
      ...world.config,
      tailBytesMax: 3_000,
      backlogBytesMin: 400,
      directBytesMin: seed % 2 === 0 ? 100 : 1e9,
    };
    world.hasSharedFile = seed % 3 !== 0;
    const directory = await world.open();
    const replica = { topicId: TOPIC, partition: 0, incarnation: 1, config: { ...SMALL_LOG, segmentBytesMax: 700 } };
    const log = await world.settle(directory.create(replica));
    log.beginEpoch(0);
    return new Run(world, directory, log);
  }

  async perform(each: readonly Step[]): Promise<void> {
    for (const step of each) await this.#step(step);
    for (const { producerId: id } of this.#senders) this.#end(id, 'commit');
    this.#log.setHighWatermark(this.#log.endOffset);
    await this.#check();
    await this.#stop('power');
    this.#log.setHighWatermark(this.#log.endOffset);
    await this.#check();
    expect([this.#world.offline, this.#world.damaged, this.#directory.damaged]).toEqual([[], [], []]);
  }

  async #step(step: Step): Promise<void> {
    const log = this.#log;
    switch (step.kind) {
      case 'send': {
        const sender = this.#senders[step.producerId];
        if (sender === undefined) return;
        const value = `${this.#count++}`;
        expect(send(log, sender, sender.baseSequence++, value)).toMatchObject({ baseOffset: this.#records.length });
        this.#records.push({ value, producerId: step.producerId, ended: undefined });
        return;
      }
      case 'end':
        this.#end(step.producerId, step.outcome);
        return;
      case 'plain': {
        const value = `${this.#count++}`;
        appended(log, batchOf([value]));
        this.#records.push({ value, producerId: -1, ended: undefined });
        return;
      }
      case 'read':
        await this.#check();
        return;
      case 'replicate':
        log.setHighWatermark(log.highWatermark + Math.floor((log.endOffset - log.highWatermark) * step.share));
        return;
      case 'truncate':
        await this.#world.settle(
          log.truncateTo(log.highWatermark + Math.floor((log.endOffset - log.highWatermark) * step.share)),
        );
        this.#follow();
        return;
      case 'delete':
        log.advanceStartOffset(
          log.startOffset + Math.floor((log.lastStableOffset - log.startOffset) * step.share * 0.3),
        );
        return;
      case 'pass':
        await this.#world.pass(step.durationMs);
        return;
      case 'stop':
        await this.#stop(step.how);
    }
  }

  #end(id: number, ending: 'abort' | 'commit'): void {
    const sender = this.#senders[id];
    if (sender === undefined) return;
    expect(endTransaction(this.#log, sender, ending)).toMatchObject({ baseOffset: this.#records.length });
    sender.producerEpoch++;
    sender.baseSequence = 0;
    const ended = { outcome: ending, markerOffset: this.#records.length };
    for (const record of this.#records) if (record.producerId === id) record.ended ??= ended;
    this.#records.push({ value: undefined, producerId: -1, ended: undefined });
  }

  async #stop(kind: 'kill' | 'power' | 'clean'): Promise<void> {
    this.#highWatermarkBeforeStops = Math.max(this.#highWatermarkBeforeStops, this.#log.highWatermark);
    if (kind === 'clean') await this.#world.settle(this.#directory.close({ clean: true }));
    if (kind === 'power') this.#world.crash();
    else this.#world.kill();
    this.#directory = await this.#world.open();
    const log = this.#directory.get(TOPIC, 0);
    if (log === undefined) throw new Error('the log is gone');
    this.#log = log;
    log.setConfig({ ...SMALL_LOG, segmentBytesMax: 700 });
    this.#follow();
  }

  /** Follows the log after a loss of records. The coordinator aborts what was open, as after the failure of a producer. */
  #follow(): void {
    this.#records.length = this.#log.endOffset;
    this.#highWatermarkBeforeStops = Math.min(this.#highWatermarkBeforeStops, this.#log.endOffset);
    for (const record of this.#records)
      if ((record.ended?.markerOffset ?? -1) >= this.#records.length) record.ended = undefined;
    expect(this.#stableOffsets()).toContain(this.#log.lastStableOffset);
    this.#log.beginEpoch(++this.#epoch);
    for (const { producerId: id } of this.#senders) this.#end(id, 'abort');
  }

  /**
   * Returns the right last stable offsets: one, unless a stop has set the high watermark back. A checkpoint saves the producer
   * state before the high watermark, so after a crash between the two the log still knows which transactions were final.
   */
  #stableOffsets(): number[] {
    const { highWatermark } = this.#log;
    const length = 1 + Math.max(0, this.#highWatermarkBeforeStops - highWatermark);
    return Array.from({ length }, (_, index) => this.#stableOffset(highWatermark + index));
  }

  /** @param finalBelow a transaction is final if its marker lies below this offset */
  #stableOffset(finalBelow: number): number {
    const { highWatermark, startOffset } = this.#log;
    const isOpen = ({ producerId: id, ended }: ModelRecord): boolean =>
      id >= 0 && (ended?.markerOffset ?? finalBelow) >= finalBelow;
    const first = this.#records.findIndex(isOpen);
    return Math.max(startOffset, first < 0 ? highWatermark : Math.min(first, highWatermark));
  }

  async #check(): Promise<void> {
    const log = this.#log;
    const end = log.lastStableOffset;
    expect(this.#stableOffsets()).toContain(end);
    const readable = this.#records.slice(log.startOffset, end).filter(({ ended }) => ended?.outcome !== 'abort');
    const expected = readable.flatMap(({ value }) => value ?? []);
    for (const maxBytes of [1, 500, 100_000]) expect(await committed(this.#world, log, maxBytes)).toEqual(expected);
    const records = this.#records.slice(log.startOffset).filter(({ value }) => value !== undefined).length;
    expect(log.recordCount.records).toBeGreaterThanOrEqual(records);
    while (log.recordCount.unreadShare > 0) await this.#world.settle(log.countMore());
    expect(log.recordCount).toMatchObject({ records, isExact: true });
    this.abortedOnDisk += hosted(log)
      .segmentFacts()
      .reduce((sum, { abortedCount }) => sum + abortedCount, 0);
  }
}

test('transactions: consumers get what a naive model says', async () => {
  const numRuns = sized({ usual: 40, nightly: 100 });
  let abortedOnDisk = 0;
  await fc.assert(
    fc.property(fc.nat({ max: 1_000_000 }), steps, async (seed, each) => {
      const run = await Run.start(seed);
      await run.perform(each);
      abortedOnDisk += run.abortedOnDisk;
    }),
    { numRuns },
  );
  expect(abortedOnDisk).toBeGreaterThan(2 * numRuns);
});
