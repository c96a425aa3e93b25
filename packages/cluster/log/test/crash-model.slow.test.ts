import { recordBatches } from '@moldau/records';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type LogConfig, type LogDirectory, NO_PRODUCERS, type PartitionLog } from '../src/index.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { batchOf, followed, LogWorld, type ReadRecord, readAll, SMALL, SMALL_LOG, TOPIC } from './log-world.ts';

const TINY = { ...SMALL, tailBytesMax: 2_000, checkpointBytes: 800, journalFileBytesMax: 1_000 };

/**
 * Compares random histories of a data directory with a model: a list of records for each partition. After each crash
 * the log must be a prefix of the appended records, must include everything that was reported as flushed, and must not
 * contain truncated records. Its high watermark must not have risen.
 */
type Step =
  | { readonly kind: 'append'; readonly partition: number; readonly records: number }
  | { readonly kind: 'epoch'; readonly partition: number }
  | { readonly kind: 'truncate'; readonly partition: number; readonly share: number }
  | { readonly kind: 'replicate'; readonly partition: number; readonly share: number }
  | { readonly kind: 'retain'; readonly partition: number; readonly share: number }
  | { readonly kind: 'reset'; readonly partition: number; readonly skip: number }
  | { readonly kind: 'recreate'; readonly partition: number }
  | { readonly kind: 'pass'; readonly durationMs: number }
  | { readonly kind: 'stop'; readonly how: 'kill' | 'power' | 'clean' };

const partition = fc.nat({ max: 2 });
/** Not a double, since most generated doubles are close to 0. */
const share = fc.nat({ max: 100 }).map((percent) => percent / 100);
const stepArbitrary: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({ kind: fc.constant('append' as const), partition, records: fc.integer({ min: 1, max: 8 }) }),
  },
  {
    weight: 8,
    arbitrary: fc.record({
      kind: fc.constant('pass' as const),
      durationMs: fc.nat({ max: 200 }).map((tenths) => tenths / 10),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('epoch' as const), partition }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('truncate' as const), partition, share }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('replicate' as const), partition, share }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('retain' as const), partition, share }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('reset' as const), partition, skip: fc.nat({ max: 20 }) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('recreate' as const), partition }) },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant('stop' as const),
      how: fc.constantFrom('kill' as const, 'power' as const, 'clean' as const),
    }),
  },
);

interface Model {
  startOffset: number;
  endOffset: number;
  /** Highest end that was reported as flushed and not truncated since. */
  flushedEnd: number;
  epoch: number;
  records: ReadRecord[];
  batches: SentBatch[];
}

interface SentBatch {
  readonly producerId: number;
  readonly baseSequence: number;
  readonly nextSequence: number;
  readonly values: readonly string[];
  readonly baseOffset: number;
  readonly endOffset: number;
}

class Run {
  readonly world: LogWorld;
  readonly models: Model[] = [];
  /** Number of times that a log was in the shared file after a start. */
  sharedStarts = 0;
  readonly #logConfig: LogConfig;
  #directory: LogDirectory | undefined;
  #incarnation = 0;
  #value = 0;

  /** @param blockBytes if set, the logs are followers on a disk with direct I/O */
  constructor(seed: number, blockBytes?: number) {
    this.world = new LogWorld(seed);
    this.world.disk.directIoBlockBytes = blockBytes;
    // Depending on the seed, all, some or none of the appends go directly to segments. The segments are small or large.
    this.world.config = { ...TINY, directBytesMin: [1, 120, 300, Infinity][seed % 4] ?? 0 };
    // Background writes follow each flush, some flushes, or none.
    this.world.config = { ...this.world.config, backlogBytesMin: [1, 1, 1, 200, 200, 400, Infinity][seed % 7] ?? 0 };
    this.#logConfig = { ...SMALL_LOG, segmentBytesMax: seed % 3 === 0 ? 400 : 2_000 };
    // In three of five seeds, logs use the shared file. They leave it for their size, for the budget, or hardly ever.
    const sharing = [{ sharedLogBytesMax: 3_000 }, { sharedBytesMax: 4_000, evictedLogsMax: 1 }, {}][seed % 5];
    this.world.config = { ...this.world.config, ...sharing };
    this.world.hasSharedFile = sharing !== undefined;
    // In three of seven seeds, checkpoints capture logs ahead.
    if (seed % 7 < 3) this.world.config = { ...this.world.config, sliceLogs: 1 };
    // A log uses direct I/O only when its last read is two checkpoints ago.
    if (blockBytes !== undefined)
      this.world.config = { ...this.world.config, checkpointMs: 2_000, checkpointBytes: 1_500 };
    // With a slow disk, crashes interrupt flushes and checkpoints.
    this.world.disk.slowness = 1 + (seed % 20);
  }

  async perform(steps: readonly Step[]): Promise<void> {
    this.#directory = await this.world.open();
    for (const each of [0, 1, 2]) {
      await this.#create(each);
      this.#append(this.log(each), this.model(each), 1);
    }
    // Gives each log a segment, which direct writes need, or a place in the shared file.
    await this.#stop('clean');
    for (const step of steps) await this.#step(step);
    await this.#stop('power');
    await this.#stop('clean');
  }

  log(each: number): PartitionLog {
    const log = this.#directory?.get(TOPIC, each);
    if (log === undefined) throw new Error(`partition ${each} is gone`);
    return log;
  }

  model(each: number): Model {
    const model = this.models[each];
    if (model === undefined) throw new Error(`partition ${each} has no model`);
    return model;
  }

  async #step(step: Step): Promise<void> {
    if (step.kind === 'pass') await this.world.pass(step.durationMs);
    else if (step.kind === 'stop') await this.#stop(step.how);
    else await this.#change(step);
    this.#note();
  }

  async #change(step: Extract<Step, { partition: number }>): Promise<void> {
    const log = this.log(step.partition);
    const model = this.model(step.partition);
    switch (step.kind) {
      case 'append':
        this.#append(log, model, step.records);
        return;
      case 'epoch':
        log.beginEpoch(++model.epoch);
        return;
      case 'truncate': {
        const wanted = model.startOffset + Math.floor(step.share * (model.endOffset - model.startOffset));
        await this.world.settle(log.truncateTo(wanted));
        expect(log.endOffset).toBeLessThanOrEqual(wanted);
        this.#shorten(step.partition, log.endOffset);
        log.beginEpoch(++model.epoch);
        this.#checkDuplicates(log, model);
        return;
      }
      case 'replicate':
        log.setHighWatermark(Math.floor(step.share * model.endOffset));
        return;
      case 'retain': {
        const offset = model.startOffset + Math.floor(step.share * (model.flushedEnd - model.startOffset));
        log.setHighWatermark(Math.max(offset, log.highWatermark));
        log.advanceStartOffset(offset);
        model.startOffset = Math.max(offset, model.startOffset);
        return;
      }
      case 'reset':
        await this.world.settle(log.resetTo(model.endOffset + step.skip, [], NO_PRODUCERS));
        model.endOffset += step.skip;
        model.startOffset = model.endOffset;
        model.flushedEnd = model.endOffset;
        model.records = [];
        model.batches = [];
        log.beginEpoch(++model.epoch);
        return;
      case 'recreate': {
        if (this.#directory === undefined) return;
        await this.world.settle(this.#directory.delete(TOPIC, step.partition));
        await this.#create(step.partition);
      }
    }
  }

  #append(log: PartitionLog, model: Model, count: number): void {
    const values = Array.from({ length: count }, () => `value-${this.#value++}`);
    const baseSequence = model.batches.at(-1)?.nextSequence ?? 0;
    const producer = { producerId: 7, baseSequence };
    const batch = batchOf(values, producer);
    const result =
      this.world.disk.directIoBlockBytes === undefined
        ? log.appendAsLeader(recordBatches(batch), model.epoch)
        : { kind: 'appended' as const, ...followed(log, batch, model.epoch) };
    if (result.kind !== 'appended') throw new Error(JSON.stringify(result));
    const { baseOffset, endOffset } = result;
    values.forEach((value, index) => {
      model.records.push({ offset: baseOffset + index, epoch: model.epoch, value });
    });
    const nextSequence = baseSequence + count;
    model.batches.push({ ...producer, values, baseOffset, endOffset, nextSequence });
    model.endOffset = endOffset;
  }

  /** Checks that the last five batches of a producer, sent again, get their first offsets. */
  #checkDuplicates(log: PartitionLog, model: Model): void {
    for (const batch of model.batches.slice(-5)) {
      if (batch.baseOffset < model.startOffset) continue;
      const { baseOffset, endOffset } = batch;
      const result = log.appendAsLeader(recordBatches(batchOf(batch.values, batch)), log.epochs.latest);
      expect(result).toEqual({ kind: 'duplicate', baseOffset, endOffset });
    }
  }

  async #create(each: number): Promise<void> {
    if (this.#directory === undefined) return;
    const replica = { topicId: TOPIC, partition: each, incarnation: this.#incarnation++, config: this.#logConfig };
    const log = await this.world.settle(this.#directory.create(replica));
    log.beginEpoch(0);
    this.models[each] = {
      startOffset: 0,
      endOffset: 0,
      flushedEnd: 0,
      epoch: 0,
      records: [],
      batches: [],
    };
  }

  #note(): void {
    for (const each of [0, 1, 2]) {
      const model = this.model(each);
      expect(this.log(each).endOffset).toBe(model.endOffset);
      model.flushedEnd = Math.max(model.flushedEnd, this.log(each).flushedEnd);
    }
  }

  #shorten(each: number, endOffset: number): void {
    const model = this.model(each);
    model.endOffset = endOffset;
    model.flushedEnd = Math.min(model.flushedEnd, endOffset);
    model.records = model.records.filter((record) => record.offset < endOffset);
    model.batches = model.batches.filter((batch) => batch.endOffset <= endOffset);
  }

  async #stop(how: 'kill' | 'power' | 'clean'): Promise<void> {
    this.#note();
    if (how === 'clean') await this.world.settle(this.#directory?.close({ clean: true }) ?? Promise.resolve());
    const flushedStarts = [0, 1, 2].map((each) => this.log(each).flushedStart);
    const highWatermarks = [0, 1, 2].map((each) => this.log(each).highWatermark);
    if (how === 'kill') this.world.kill();
    else this.world.crash();
    this.#directory = await this.world.open();
    expect(this.#directory.verdict).toBe(how === 'clean' ? 'clean' : 'crashed-intact');
    expect(this.#directory.damaged).toEqual([]);
    for (const each of [0, 1, 2]) {
      const log = this.log(each);
      const model = this.model(each);
      log.setConfig(this.#logConfig);
      expect(log.flushedEnd).toBe(log.endOffset);
      expect(log.endOffset).toBeGreaterThanOrEqual(how === 'clean' ? model.endOffset : model.flushedEnd);
      expect(log.endOffset).toBeLessThanOrEqual(model.endOffset);
      // A new start offset that was not flushed may be lost.
      expect(log.startOffset).toBeLessThanOrEqual(model.startOffset);
      expect(log.startOffset).toBeGreaterThanOrEqual(flushedStarts[each] ?? 0);
      expect(log.highWatermark).toBeLessThanOrEqual(highWatermarks[each] ?? 0);
      this.#shorten(each, log.endOffset);
      log.setHighWatermark(Math.max(log.highWatermark, model.startOffset));
      log.advanceStartOffset(model.startOffset);
      const expected = model.records.filter((record) => record.offset >= log.startOffset);
      expect(await readAll(this.world, log)).toEqual(expected);
      if (hosted(log).isSharing) this.sharedStarts++;
      for (const entry of log.epochs.entries) {
        const first = expected.find((record) => record.offset >= entry.startOffset);
        if (first !== undefined) expect(first.epoch).toBeGreaterThanOrEqual(entry.epoch);
      }
      model.epoch = Math.max(model.epoch, log.epochs.latest) + 1;
      log.beginEpoch(model.epoch);
      this.#checkDuplicates(log, model);
    }
    if (this.world.disk.directIoBlockBytes !== undefined) await this.world.pass(4_000);
  }
}

const historyArbitrary = fc.tuple(fc.nat(), fc.array(stepArbitrary, { minLength: 5, maxLength: 120, size: 'max' }));

describe('data directory with random crashes', () => {
  test('loses nothing flushed and restores nothing truncated', async () => {
    let sharedStarts = 0;
    const property = fc.property(historyArbitrary, async ([seed, steps]) => {
      const run = new Run(seed);
      await run.perform(steps);
      sharedStarts += run.sharedStarts;
    });
    await fc.assert(property, { numRuns: 200 });
    expect(sharedStarts).toBeGreaterThan(200);
  }, 300_000);

  test('does the same with direct I/O', async () => {
    let segmentWrites = 0;
    const property = fc.property(historyArbitrary, fc.constantFrom(64, 512), async ([seed, steps], blockBytes) => {
      const run = new Run(seed, blockBytes);
      await run.perform(steps);
      if (!run.world.hasSharedFile) segmentWrites += run.world.disk.directWriteCount;
    });
    await fc.assert(property, { numRuns: 200 });
    expect(segmentWrites).toBeGreaterThan(100);
  }, 300_000);
});

test('data directory: a producer whose remaining batches are all below the start goes on after a kill', async () => {
  const append = (records: number): Step => ({ kind: 'append', partition: 1, records });
  const run = new Run(0);
  await run.perform([
    append(5),
    { kind: 'pass', durationMs: 1 },
    { kind: 'retain', partition: 1, share: 0.17 },
    ...[1, 1, 1, 1, 4].map(append),
    { kind: 'truncate', partition: 1, share: 0.39 },
    { kind: 'stop', how: 'clean' },
    { kind: 'truncate', partition: 1, share: 0 },
    { kind: 'truncate', partition: 0, share: 0 },
    { kind: 'epoch', partition: 0 },
    { kind: 'stop', how: 'kill' },
    append(1),
  ]);
  expect(run.log(1).startOffset).toBe(1);
});

// The other partitions only set the times of the checkpoints.
test('data directory: a producer whose only batch contains the start goes on after a loss of power', async () => {
  const append = (partition: number, records: number): Step => ({ kind: 'append', partition, records });
  const run = new Run(1_840_569_510);
  await run.perform([
    append(2, 2),
    { kind: 'recreate', partition: 2 },
    ...[append(2, 4), append(1, 1), append(1, 7)],
    { kind: 'pass', durationMs: 6.7 },
    append(2, 5),
    { kind: 'pass', durationMs: 4.9 },
    append(1, 7),
    { kind: 'pass', durationMs: 19 },
    ...[append(2, 1), append(1, 6)],
    { kind: 'stop', how: 'clean' },
    { kind: 'retain', partition: 2, share: 0.38 },
    append(0, 5),
    { kind: 'pass', durationMs: 8 },
    ...[append(0, 6), append(1, 8)],
    { kind: 'truncate', partition: 1, share: 0.81 },
    { kind: 'truncate', partition: 0, share: 0.5 },
    { kind: 'stop', how: 'kill' },
    ...[append(0, 5), append(1, 7), append(0, 5)],
    { kind: 'truncate', partition: 2, share: 0.34 },
    ...[append(1, 1), append(1, 4), append(1, 6)],
    { kind: 'pass', durationMs: 10.8 },
    append(2, 4),
    { kind: 'pass', durationMs: 14.8 },
    append(2, 2),
    { kind: 'recreate', partition: 1 },
    { kind: 'truncate', partition: 2, share: 0.27 },
    { kind: 'stop', how: 'power' },
    append(2, 1),
  ]);
  expect(run.log(2).startOffset).toBe(3);
});
