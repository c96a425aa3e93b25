import { pureChecksum } from '@moldau/base';
import { type Codec, compress, withRecords } from '@moldau/records';
import { sized } from '@moldau/sim-host/test-tier';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Compaction, type FinishedReplacement } from '../../src/compaction/compaction.ts';
import type { LogConfig, LogDirectory, PartitionLog } from '../../src/index.ts';
import { hosted } from '../../src/partition/replica-log.ts';
import { appended, LogWorld } from '../log-world.ts';
import { COMPACTED, createLog, keyedBatch, LIMITS, type Pair, pairsOf, reopen } from './compaction-world.ts';

/**
 * Compares random histories of a compacted log with a naive model: the list of all records. The last record of each key must survive
 * unless it is a tombstone, everything above the compacted part must be there, and order and offsets must not change. Records of
 * aborted transactions are not there for the other records, and leave the compacted part. In a history, all records after the last
 * tombstone of their key must survive.
 */
type Step =
  | {
      readonly kind: 'append';
      readonly keys: readonly (readonly [number, boolean])[];
      readonly codec: Codec | undefined;
      /** The producer in whose transaction the records are; -1 for none. */
      readonly producerId: number;
    }
  | { readonly kind: 'end'; readonly producerId: number; readonly outcome: 'abort' | 'commit' }
  | { readonly kind: 'replicate' | 'truncate' | 'delete'; readonly share: number }
  | { readonly kind: 'pass'; readonly durationMs: number }
  | { readonly kind: 'stop'; readonly how: 'kill' | 'power' | 'clean' };

const share = fc.nat({ max: 100 }).map((percent) => percent / 100);
const keys = fc.array(fc.tuple(fc.nat({ max: 7 }), fc.boolean()), { minLength: 1, maxLength: 5 });
const codec = fc.constantFrom(undefined, undefined, undefined, 'gzip' as const, 'lz4' as const);
const producerId = fc.constantFrom(-1, -1, -1, 0, 1, 2);
const outcome = fc.constantFrom('abort' as const, 'commit' as const);
const steps: fc.Arbitrary<Step[]> = fc.array(
  fc.oneof(
    { weight: 14, arbitrary: fc.record({ kind: fc.constant('append' as const), keys, codec, producerId }) },
    {
      weight: 5,
      arbitrary: fc.record({ kind: fc.constant('end' as const), producerId: fc.nat({ max: 2 }), outcome }),
    },
    { weight: 5, arbitrary: fc.record({ kind: fc.constant('replicate' as const), share }) },
    { weight: 8, arbitrary: fc.record({ kind: fc.constant('pass' as const), durationMs: fc.nat({ max: 100 }) }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constantFrom('truncate' as const, 'delete' as const), share }) },
    {
      weight: 1,
      arbitrary: fc.record({ kind: fc.constant('stop' as const), how: fc.constantFrom('kill', 'power', 'clean') }),
    },
  ),
  { minLength: 20, maxLength: 120 },
);

/** A record of the model. */
interface ModelRecord {
  readonly pair: Pair | undefined;
  readonly producerId: number;
  /** The end of its transaction. */
  ended: { readonly outcome: 'abort' | 'commit'; readonly markerOffset: number } | undefined;
}

class AllOffsets extends Set<number> {
  override has(): boolean {
    return true;
  }
}

class Run {
  readonly #world: LogWorld;
  readonly #config: LogConfig;
  readonly #mapBytesMax: number;
  #directory: LogDirectory;
  #log: PartitionLog;
  #epoch = 1;
  /** The log was compacted a second time. */
  isCheckedTwice = false;
  /** All records, by offset. Markers have no pair. */
  readonly #records: ModelRecord[] = [];
  /** Epoch and next sequence of each producer. */
  readonly #producers = [0, 1, 2].map(() => ({ producerEpoch: 0, baseSequence: 0 }));

  private constructor(world: LogWorld, seed: number, directory: LogDirectory, log: PartitionLog, config: LogConfig) {
    this.#world = world;
    this.#directory = directory;
    this.#log = log;
    this.#config = config;
    // Room for 3 keys, or for all.
    this.#mapBytesMax = seed % 2 === 0 ? 100 : 100_000;
    this.#allow();
  }

  static async start(seed: number, keepsHistory: boolean): Promise<Run> {
    const world = new LogWorld(seed);
    world.config = {
      ...world.config,
      checkpointBytes: 500,
      backlogBytesMin: 200,
      directBytesMin: seed % 3 === 0 ? 100 : 1e9,
    };
    world.hasSharedFile = seed % 2 === 0;
    const directory = await world.open();
    const compaction = {
      dirtyRatioMin: seed % 5 === 0 ? 0.3 : 0,
      lagMsMin: 0,
      lagMsMax: 1e12,
      tombstoneMs: 60,
      keepsHistory,
    };
    const config = { ...COMPACTED, segmentBytesMax: seed % 7 === 0 ? 1_000 : 300, compaction };
    return new Run(world, seed, directory, await createLog(world, directory, config), config);
  }

  async perform(each: readonly Step[]): Promise<void> {
    for (const step of each) await this.#step(step);
    for (const each of [0, 1, 2]) this.#end(each, 'commit');
    this.#log.setHighWatermark(this.#log.endOffset);
    expect(this.#log.lastStableOffset).toBe(this.#log.endOffset);
    await this.#world.pass(40_000);
    await this.#checkCount();
    await this.#check();
    await this.#checkSecond();
    await this.#stop('power');
    await this.#check();
    expect([this.#world.offline, this.#world.damaged, this.#directory.damaged]).toEqual([[], [], []]);
  }

  async #checkCount(): Promise<void> {
    const log = this.#log;
    while (log.recordCount.unreadShare > 0) await this.#world.settle(log.countMore());
    const { records, isExact } = log.recordCount;
    const { length } = await pairsOf(this.#world, log);
    expect(records).toBeGreaterThanOrEqual(length);
    if (isExact || log.startOffset === 0) expect(records).toBe(length);
  }

  async #step(step: Step): Promise<void> {
    const log = this.#log;
    const from = (start: number): number =>
      start + Math.floor(step.kind === 'pass' ? 0 : (log.endOffset - start) * shareOf(step));
    switch (step.kind) {
      case 'append': {
        const pairs = step.keys.map(([key, isDeleted]): Pair => {
          const value = isDeleted ? null : `${this.#records.length}-${'x'.repeat(key * 3)}`;
          return [`key-${key}`, value];
        });
        const state = this.#producers[step.producerId];
        const producer = state && { producerId: step.producerId, ...state };
        const options = producer === undefined ? {} : { producer, transactional: true };
        appended(log, await this.#compressed(keyedBatch(pairs, options), step.codec));
        if (state !== undefined) state.baseSequence += pairs.length;
        this.#records.push(...pairs.map((pair) => ({ pair, producerId: step.producerId, ended: undefined })));
        return;
      }
      case 'end':
        this.#end(step.producerId, step.outcome);
        return;
      case 'replicate':
        log.setHighWatermark(from(log.highWatermark));
        return;
      case 'truncate':
        await this.#world.settle(log.truncateTo(from(log.highWatermark)));
        this.#cut();
        return;
      case 'delete':
        log.advanceStartOffset(Math.floor(log.startOffset + (log.highWatermark - log.startOffset) * step.share * 0.3));
        return;
      case 'pass':
        await this.#world.pass(step.durationMs);
        return;
      case 'stop':
        await this.#stop(step.how);
    }
  }

  async #compressed(batch: Uint8Array, to: Codec | undefined): Promise<Uint8Array> {
    const ports = this.#world.running;
    if (to === undefined || ports === undefined) return batch;
    const records = await this.#world.settle(compress(ports, to, batch.subarray(61), 3));
    return withRecords(batch, records, to, pureChecksum);
  }

  async #stop(how: 'kill' | 'power' | 'clean'): Promise<void> {
    const { flushedEnd, startOffset } = this.#log;
    if (how === 'clean') await this.#world.settle(this.#directory.close({ clean: true }));
    if (how === 'power') this.#world.crash();
    else this.#world.kill();
    [this.#directory, this.#log] = await reopen(this.#world, this.#config);
    expect(this.#log.endOffset).toBeGreaterThanOrEqual(flushedEnd);
    expect(this.#log.startOffset).toBeLessThanOrEqual(startOffset);
    this.#cut();
    this.#allow();
  }

  #end(id: number, ending: 'abort' | 'commit'): void {
    const state = this.#producers[id];
    if (state === undefined) return;
    state.producerEpoch++;
    state.baseSequence = 0;
    const producer = { producerId: id, producerEpoch: state.producerEpoch };
    const end = { producer, outcome: ending, coordinatorEpoch: 0, raisesEpoch: true };
    expect(this.#log.endTransaction(end, this.#log.epochs.latest).kind).toBe('appended');
    const ended = { outcome: ending, markerOffset: this.#records.length };
    for (const record of this.#records) if (record.producerId === id) record.ended ??= ended;
    this.#records.push({ pair: undefined, producerId: -1, ended: undefined });
  }

  /** Follows the log after a truncation or a restart. The producers begin a new epoch, as after an error. */
  #cut(): void {
    this.#records.length = this.#log.endOffset;
    for (const record of this.#records)
      if ((record.ended?.markerOffset ?? -1) >= this.#records.length) record.ended = undefined;
    this.#log.beginEpoch(++this.#epoch);
    for (const id of [0, 1, 2]) this.#end(id, 'abort');
  }

  #allow(): void {
    this.#directory.startCompaction(() => ({ ...LIMITS, mapBytesMax: this.#mapBytesMax, backoffMs: 20 }));
  }

  async #check(): Promise<void> {
    const { startOffset, endOffset, compactedEnd } = this.#log;
    const found = await pairsOf(this.#world, this.#log);
    const shown = ({ pair }: ModelRecord, offset: number): string =>
      pair === undefined ? '' : `${offset} ${pair[0]}=${pair[1] ?? 'null'}`;
    const all = this.#records.map(shown).slice(startOffset);
    expect(found).toEqual(all.filter((pair) => found.includes(pair)));
    expect(this.#records).toHaveLength(endOffset);
    const kept = new Set(found);
    const supersedes = ([, value]: Pair): boolean => value === null || !this.#config.compaction?.keepsHistory;
    const lastOf = (records: readonly ModelRecord[]): Map<string, number> =>
      new Map(
        records.flatMap(({ pair, ended }, offset) =>
          pair === undefined || ended?.outcome === 'abort' || !supersedes(pair) ? [] : [[pair[0], offset] as const],
        ),
      );
    const last = lastOf(this.#records);
    const lastCompacted = lastOf(this.#records.slice(0, compactedEnd));
    const open = hosted(this.#log).segmentFacts().at(-1);
    // After a truncation the last segment may be a compacted one.
    const openStart = open?.generation === 0 ? open.baseOffset : endOffset;
    for (const [offset, record] of this.#records.entries()) {
      if (offset < startOffset || record.pair === undefined) continue;
      const [key, value] = record.pair;
      const isKept = kept.has(shown(record, offset));
      const isAborted = record.ended?.outcome === 'abort';
      const isSuperseded = offset < compactedEnd && (isAborted || offset < (lastCompacted.get(key) ?? -1));
      if (isSuperseded) expect(isKept, `${offset} ${key} is superseded`).toBe(false);
      // A cancelled compaction may have removed others already.
      if (offset >= openStart || (!isAborted && offset >= (last.get(key) ?? -1) && value !== null))
        expect(isKept, `${offset} ${key} stays`).toBe(true);
      if (!isKept) expect(offset).toBeLessThan(this.#log.lineage.supersedingEnd);
    }
  }

  /** Compacts everything again. That must change nothing, apart from joining segments. */
  async #checkSecond(): Promise<void> {
    const [ports, plan] = [this.#world.running, hosted(this.#log).planCompaction(Infinity)];
    if (ports === undefined || plan === undefined || this.#log.compactedEnd !== plan.end) return;
    // After a truncation, the compacted part may end within the last segment.
    const [, ...later] = hosted(this.#log).segmentFacts();
    if (!later.some(({ baseOffset }) => baseOffset === plan.end)) return;
    // Later appends may have made batches of producers obsolete, which a second compaction removes.
    const target = { ...hosted(this.#log).openForCompaction(0), producerEnds: new AllOffsets() };
    const host = {
      nowMs: () => 0,
      mapBytesMax: 100_000,
      throttle: () => Promise.resolve(),
      hasSpace: () => Promise.resolve(true),
      swap: (replacements: readonly FinishedReplacement[]) => {
        // Nothing but joined segments.
        for (const { sources, compacted } of replacements)
          expect(compacted?.sizeBytes).toBe(sources.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0));
        return Promise.resolve(true);
      },
    };
    const again = new Compaction(ports, host, target, { ...plan, dirtyStart: this.#log.startOffset });
    const summary = await this.#world.settle(again.run());
    expect(summary?.keptBytes ?? -1).toBe(summary?.sourceBytes);
    this.isCheckedTwice = true;
  }
}

/** A topic of histories has no transactions. Tombstones are rare in it, so that some compactions find none. */
function ofHistory(step: Step, index: number): Step {
  if (step.kind !== 'append') return step;
  const keys = step.keys.map(([key, isDeleted]) => [key, isDeleted && index % 16 < 5] as const);
  return { ...step, keys, producerId: -1 };
}

function shareOf(step: Step): number {
  return 'share' in step ? step.share : 0;
}

test.each([
  { name: 'compaction', keepsHistory: false, usual: 40 },
  { name: 'compaction of histories', keepsHistory: true, usual: 25 },
])('$name: agrees with a naive model', async ({ keepsHistory, usual }) => {
  const numRuns = sized({ usual, nightly: 100 });
  let checkedTwice = 0;
  await fc.assert(
    fc.property(fc.nat({ max: 1_000_000 }), steps, async (seed, each) => {
      const run = await Run.start(seed, keepsHistory);
      await run.perform(keepsHistory ? each.map(ofHistory) : each);
      if (run.isCheckedTwice) checkedTwice++;
    }),
    { numRuns },
  );
  expect(checkedTwice).toBeGreaterThan(numRuns / 2);
});
