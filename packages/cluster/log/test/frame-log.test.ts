import { readdirSync, readFileSync } from 'node:fs';
import { type Disk, DiskError, pureChecksum, type Random, utf8Encode } from '@moldau/base';
import { Scheduler, SimDisk, SimProcess, SimRandom } from '@moldau/sim-host';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Frame, FrameLog, type FrameLogOpening, type FrameLogOptions } from '../src/index.ts';

const DIRECTORY = '/journal';

class FrameWorld {
  readonly scheduler: Scheduler;
  readonly disk: SimDisk;
  salts: Random;
  readonly #random: SimRandom;
  readonly #process: SimProcess;

  constructor(seed: number) {
    this.#random = new SimRandom(seed);
    this.salts = this.#random;
    this.scheduler = new Scheduler(this.#random.fork('scheduler'));
    this.disk = new SimDisk(this.#random.fork('disk'));
    this.#process = new SimProcess(this.scheduler, { name: 'node' });
  }

  mount(): Disk {
    return this.disk.mount(this.#process.start());
  }

  settle<T>(promise: Promise<T>): Promise<T> {
    return this.scheduler.settle(promise);
  }

  async open(options: Partial<FrameLogOptions> = {}): Promise<{ opening: FrameLogOpening; frames: Frame[] }> {
    const frames: Frame[] = [];
    const ports = { disk: this.mount(), checksum: pureChecksum, random: this.salts };
    const opening = await this.settle(
      FrameLog.open(ports, { directory: DIRECTORY, ...options }, (frame) => frames.push(frame)),
    );
    return { opening, frames };
  }

  async openSound(options: Partial<FrameLogOptions> = {}): Promise<{ log: FrameLog; texts: string[] }> {
    const { opening, frames } = await this.open(options);
    if (opening.kind !== 'open') throw new Error(`corrupt: ${JSON.stringify(opening)}`);
    const firstSequence = frames[0]?.sequence ?? 0;
    expect(frames.map((frame) => frame.sequence)).toEqual(frames.map((_, index) => firstSequence + index));
    return { log: opening.log, texts: frames.map(textOf) };
  }

  kill(): void {
    this.#process.kill();
  }

  crash(): void {
    this.#process.kill();
    this.disk.losePower();
  }

  paths(): string[] {
    return this.disk
      .files()
      .map((file) => file.path)
      .sort();
  }
}

function textOf(frame: Frame): string {
  return `${frame.type}:${new TextDecoder().decode(frame.payload)}`;
}

function append(log: FrameLog, text: string, type = 1): number {
  return log.append(type, [utf8Encode(text.slice(0, 2)), utf8Encode(text.slice(2))]);
}

describe('frame log', () => {
  test('returns the flushed frames in order, across files', async () => {
    const world = new FrameWorld(1);
    const { log } = await world.openSound({ fileBytesMax: 200 });
    const texts: string[] = [];
    for (let round = 0; round < 20; round++) {
      texts.push(`${round % 5}:frame-${round}`);
      append(log, `frame-${round}`, round % 5);
      await world.settle(log.flush());
    }
    expect(log.durableEnd).toBe(20);
    expect(world.paths().length).toBeGreaterThan(3);
    world.crash();
    expect((await world.openSound({ fileBytesMax: 200 })).texts).toEqual(texts);
  });

  test('one flush covers all waiting frames, and its callers share a promise', async () => {
    const world = new FrameWorld(1);
    const { log } = await world.openSound();
    append(log, 'first');
    const first = log.flush();
    append(log, 'second');
    append(log, 'third');
    const second = log.flush();
    expect(log.flush()).toBe(second);
    await world.settle(first);
    expect(log.durableEnd).toBe(1);
    await world.settle(second);
    expect(log.durableEnd).toBe(3);
  });

  test('a trim removes whole files from the front', async () => {
    const world = new FrameWorld(1);
    const { log } = await world.openSound({ fileBytesMax: 100 });
    for (let round = 0; round < 10; round++) {
      append(log, `frame-${round}`);
      await world.settle(log.flush());
    }
    await world.settle(log.trim(7));
    world.crash();
    const { texts } = await world.openSound({ fileBytesMax: 100, neededSequence: 7 });
    expect(texts.slice(-3)).toEqual(['1:frame-7', '1:frame-8', '1:frame-9']);
    expect(texts.length).toBeLessThan(6);
  });

  test('a failed sync is final', async () => {
    const world = new FrameWorld(1);
    const { log } = await world.openSound();
    world.disk.inject({ operation: 'sync', code: 'EIO' });
    append(log, 'lost');
    await expect(world.settle(log.flush())).rejects.toMatchObject({ code: 'EIO' });
    await expect(log.flush()).rejects.toMatchObject({ code: 'EIO' });
    expect(log.durableEnd).toBe(0);
  });

  test('a file whose header was not synced is written again before it takes frames', async () => {
    for (let seed = 1; seed <= 20; seed++) {
      const world = new FrameWorld(seed);
      world.disk.inject({ operation: 'sync', code: 'EIO' });
      await expect(world.open()).rejects.toMatchObject({ code: 'EIO' });
      world.kill();
      const { log } = await world.openSound();
      append(log, 'kept');
      await world.settle(log.flush());
      world.crash();
      expect((await world.openSound()).texts).toEqual(['1:kept']);
    }
  });
});

/** Writes a log with one flush for each group of frames and kills the process. Returns the path of its only file. */
async function written(world: FrameWorld, flushes: readonly (readonly string[])[]): Promise<string> {
  const { log } = await world.openSound();
  for (const group of flushes) {
    for (const text of group) append(log, text);
    await world.settle(log.flush());
  }
  world.kill();
  const [path = ''] = world.paths();
  return path;
}

describe('frame log recovery', () => {
  test('incomplete frames of the last flush are cut as a torn tail', async () => {
    const world = new FrameWorld(1);
    const path = await written(world, [['one'], ['two', 'three']]);
    const file = await world.settle(world.mount().open(path, { lane: 'journal', mode: 'existing' }));
    await world.settle(file.truncate((await world.settle(file.size())) - 3));
    world.kill();
    const { opening, frames } = await world.open();
    expect(opening).toMatchObject({ kind: 'open', truncatedBytes: 32 + 'three'.length - 3 });
    expect(frames.map(textOf)).toEqual(['1:one', '1:two']);
  });

  test('a damaged frame within the last flush is a torn tail, although a valid frame follows', async () => {
    const world = new FrameWorld(1);
    const path = await written(world, [['one'], ['two', 'three']]);
    world.disk.flipBit(path, 32 + 35 + 33);
    const { opening, frames } = await world.open();
    expect(opening.kind).toBe('open');
    expect(frames.map(textOf)).toEqual(['1:one']);
  });

  test('a changed byte below a durable end that a later frame names is corruption, and nothing is cut', async () => {
    const world = new FrameWorld(1);
    const path = await written(world, [['one'], ['two'], ['three']]);
    const before = world.disk.contents(path)?.length;
    world.disk.flipBit(path, 32 + 33);
    const { opening, frames } = await world.open();
    expect(opening).toMatchObject({ kind: 'corrupt', sequence: 0, durableEnd: 2, positionBytes: 32 });
    expect(frames).toEqual([]);
    expect(world.disk.contents(path)?.length).toBe(before);
  });

  test('a missing file in the middle, or at the start of the needed frames, is corruption', async () => {
    for (const victim of [0, 1]) {
      const world = new FrameWorld(1);
      const { log } = await world.openSound({ fileBytesMax: 40 });
      for (const text of ['one', 'two', 'three']) {
        append(log, text);
        await world.settle(log.flush());
      }
      world.kill();
      const disk = world.mount();
      await world.settle(disk.removeFile(world.paths()[victim] ?? ''));
      world.kill();
      const { opening } = await world.open({ neededSequence: 0 });
      expect(opening.kind).toBe('corrupt');
    }
  });

  test('a missing log is corruption if the owner knows of frames', async () => {
    const world = new FrameWorld(1);
    expect((await world.open({ neededSequence: 5, firstSequence: 5 })).opening.kind).toBe('corrupt');
  });

  test('an empty last file is corruption if the owner knows of a frame in it, and otherwise an interrupted creation', async () => {
    for (const [neededSequence, kind] of [
      [3, 'corrupt'],
      [0, 'open'],
    ] as const) {
      const world = new FrameWorld(11);
      const { log } = await world.openSound();
      for (let sequence = 0; sequence < 5; sequence++) {
        log.append(1, [utf8Encode('kept')]);
        await world.settle(log.flush());
      }
      world.kill();
      const file = await world.settle(
        world.mount().open(world.paths()[0] ?? '', { lane: 'journal', mode: 'existing' }),
      );
      await world.settle(file.truncate(0));
      world.kill();
      expect((await world.open({ neededSequence })).opening).toMatchObject(
        kind === 'open' ? { kind } : { kind, sequence: 0, durableEnd: 3 },
      );
    }
  });

  test('a payload that imitates a frame is not taken for one', async () => {
    const other = new FrameWorld(2);
    const path = await written(other, [['one'], ['two'], ['three']]);
    const imitation = other.disk.contents(path)?.slice(32) ?? new Uint8Array();
    const world = new FrameWorld(1);
    const { log } = await world.openSound();
    append(log, 'sound');
    await world.settle(log.flush());
    log.append(1, [imitation]);
    await world.settle(log.flush());
    world.kill();
    world.disk.flipBit(world.paths()[0] ?? '', 32 + 37 + 5);
    const { opening, frames } = await world.open();
    expect([opening.kind, frames.map(textOf)]).toEqual(['open', ['1:sound']]);
  });
});

const REUSE = { reuse: true };
const SMALL_FILES = { fileBytesMax: 2_000 };

/** Writes frames of equal size, each in its own flush, so that they lie exactly on those of a file's earlier life. */
async function writeFrames(log: FrameLog, count: number, bytes = 168): Promise<void> {
  for (let left = count; left > 0; left--) {
    append(log, String(log.nextSequence).padEnd(bytes));
    await log.flush();
  }
}

function sparesOf(world: FrameWorld): string[] {
  return world.paths().filter((path) => path.endsWith('.spare'));
}

/** Frames 10 to 19 fill a new file. Frames 20 to 22 lie over the first three of frames 0 to 9. */
async function withReusedFile(world: FrameWorld): Promise<{ log: FrameLog; path: string }> {
  const { log } = await world.openSound(SMALL_FILES);
  await world.settle(writeFrames(log, 20));
  await world.settle(log.trim(10, REUSE));
  await world.settle(writeFrames(log, 3));
  const path = world.paths().at(-1) ?? '';
  expect(world.disk.contents(path)).toHaveLength(2_032);
  return { log, path };
}

describe('reused files', () => {
  test('a busy log creates, extends and removes no file', async () => {
    const world = new FrameWorld(1);
    const { log } = await world.openSound(SMALL_FILES);
    const round = async (): Promise<number> => {
      await world.settle(writeFrames(log, 20));
      await world.settle(log.trim(log.durableEnd, REUSE));
      return world.disk.usedBytes();
    };
    await round();
    world.disk.capacityBytes = await round();
    world.disk.inject({ operation: 'removeFile', code: 'EIO' });
    for (let left = 5; left > 0; left--) expect(await round()).toBe(3 * 2_032);
  });

  test('a log keeps four files at most, and none when it is quiet or may not reuse them', async () => {
    const world = new FrameWorld(1);
    const { log } = await world.openSound(SMALL_FILES);
    const sparesAfter = async (frames: number, reuse: boolean): Promise<number> => {
      await world.settle(writeFrames(log, frames));
      await world.settle(log.trim(log.durableEnd, { reuse }));
      return sparesOf(world).length;
    };
    expect([await sparesAfter(30, false), await sparesAfter(70, true), await sparesAfter(1, false)]).toEqual([0, 4, 0]);
    expect(await sparesAfter(20, true)).toBe(2);
    expect([await sparesAfter(0, true), await sparesAfter(0, true), await sparesAfter(0, true)]).toEqual([2, 2, 0]);
  });

  test('the next run uses the spare files', async () => {
    const world = new FrameWorld(1);
    const first = await world.openSound(SMALL_FILES);
    await world.settle(writeFrames(first.log, 20));
    await world.settle(first.log.trim(10, REUSE));
    world.crash();
    expect(sparesOf(world)).toHaveLength(1);
    await world.settle(writeFrames((await world.openSound(SMALL_FILES)).log, 1));
    expect(sparesOf(world)).toEqual([]);
  });

  test.each(['another', 'the same'])('earlier frames with %s salt are neither frames nor corruption', async (salt) => {
    const world = new FrameWorld(1);
    if (salt === 'the same') world.salts = { uint32: () => 7, bytes: (count) => new Uint8Array(count) };
    await withReusedFile(world);
    world.crash();
    const { log, texts } = await world.openSound(SMALL_FILES);
    expect([texts.length, log.nextSequence]).toEqual([13, 23]);
  });

  // The first version with level 11 wrote the sample. Its frame 9 lies over the first of frames 3 to 5.
  test('a stored log with a reused and a spare file opens', async () => {
    const world = new FrameWorld(1);
    const sample = `${import.meta.dirname}/samples/reused-journal`;
    world.disk.tree.makeDirectory(DIRECTORY);
    for (const name of readdirSync(sample))
      world.disk.tree.createFile(`${DIRECTORY}/${name}`).image.write(0, readFileSync(`${sample}/${name}`));
    expect((await world.openSound()).texts).toEqual(['1:frame-6', '1:frame-7', '1:frame-8', '1:frame-9']);
  });

  test('a file that ends in earlier content may be followed by another', async () => {
    const world = new FrameWorld(1);
    const { log } = await withReusedFile(world);
    log.append(1, [], { write: () => Promise.resolve(), durable: () => undefined });
    await world.settle(log.settle());
    world.crash();
    expect(world.paths()).toHaveLength(3);
    expect((await world.openSound(SMALL_FILES)).log.nextSequence).toBe(24);
  });

  test.each([
    ['the header', 21, { kind: 'corrupt', sequence: 20 }],
    ['a frame that a later one names as durable', 32 + 250, { kind: 'corrupt', sequence: 21, durableEnd: 22 }],
    ['the last flush', 32 + 450, { kind: 'open', log: { nextSequence: 22 } }],
    ['the earlier content', 32 + 650, { kind: 'open', log: { nextSequence: 23 } }],
  ])('a changed byte in %s', async (_, position, expected) => {
    const world = new FrameWorld(1);
    const { path } = await withReusedFile(world);
    world.kill();
    world.disk.flipBit(path, position);
    expect((await world.open(SMALL_FILES)).opening).toMatchObject(expected);
  });

  test('a frame behind a torn one does not come back when the torn one is written again', async () => {
    const world = new FrameWorld(1);
    const { log, path } = await withReusedFile(world);
    append(log, 'running');
    const running = log.flush();
    for (const text of ['torn', 'cut']) append(log, text);
    await world.settle(Promise.all([running, log.flush()]));
    world.kill();
    world.disk.flipBit(path, 32 + 600 + 39 + 33);
    const again = await world.openSound(SMALL_FILES);
    append(again.log, 'torn');
    await world.settle(again.log.flush());
    world.crash();
    expect((await world.openSound(SMALL_FILES)).texts.slice(-2)).toEqual(['1:running', '1:torn']);
  });

  test('a crash or a failure at any step of the reuse loses no flushed frame', async () => {
    let rounds = 0;
    for (let after = 0; rounds < 2; after++) {
      for (let seed = 0; seed < 12; seed++) {
        const world = new FrameWorld(after * 12 + seed);
        const { log } = await world.openSound(SMALL_FILES);
        await world.settle(writeFrames(log, 5, 700));
        world.disk.inject({ after, code: 'EIO' });
        const work = async (): Promise<void> => {
          for (rounds = 0; ; rounds++)
            await Promise.all([log.trim(log.durableEnd, REUSE), writeFrames(log, 3, 600 + seed * 20)]);
        };
        await expect(world.settle(work())).rejects.toBeInstanceOf(DiskError);
        let { durableEnd } = log;
        for (const isKill of [seed % 2 === 0, false]) {
          if (isKill) world.kill();
          else world.crash();
          const next = await world.openSound(SMALL_FILES);
          const first = next.log.nextSequence - next.texts.length;
          expect(next.log.nextSequence).toBeGreaterThanOrEqual(durableEnd);
          expect(next.texts.map((text) => text.trim())).toEqual(next.texts.map((_, index) => `1:${first + index}`));
          await world.settle(writeFrames(next.log, 4, 700));
          durableEnd = next.log.durableEnd;
        }
      }
    }
  });
});

test('frame log: after any crash, all flushed frames are there in order and without gaps', async () => {
  const stepArbitrary = fc.oneof(
    fc.record({ kind: fc.constant('append' as const), bytes: fc.nat({ max: 700 }) }),
    fc.constant({ kind: 'flush' as const }),
    fc.record({ kind: fc.constant('pass' as const), durationMs: fc.double({ min: 0, max: 2, noNaN: true }) }),
    fc.record({ kind: fc.constant('crash' as const), power: fc.boolean() }),
  );
  const property = fc.property(fc.nat(), fc.array(stepArbitrary, { maxLength: 60 }), async (seed, steps) => {
    const world = new FrameWorld(seed);
    let { log } = await world.openSound({ fileBytesMax: 500 });
    let model: Uint8Array[] = [];
    let durable = 0;
    const reopen = async (power: boolean): Promise<void> => {
      durable = Math.max(durable, log.durableEnd);
      if (power) world.crash();
      else world.kill();
      const { opening, frames } = await world.open({ fileBytesMax: 500 });
      if (opening.kind !== 'open') throw new Error(JSON.stringify(opening));
      expect(frames.length).toBeGreaterThanOrEqual(durable);
      expect(frames.map((frame) => frame.payload)).toEqual(model.slice(0, frames.length));
      model = model.slice(0, frames.length);
      log = opening.log;
      durable = log.durableEnd;
    };
    for (const step of steps) {
      if (step.kind === 'append') {
        const payload = new Uint8Array(step.bytes).fill(model.length + 1);
        log.append(7, [payload]);
        model.push(payload);
      } else if (step.kind === 'flush') void log.flush();
      else if (step.kind === 'pass') await world.scheduler.run({ untilMs: world.scheduler.nowMs + step.durationMs });
      else await reopen(step.power);
    }
    await reopen(true);
  });
  await fc.assert(property, { numRuns: 500 });
}, 60_000);

test('frame log: a log that is abandoned during a flush writes nothing more and can be opened again', async () => {
  const world = new FrameWorld(1);
  const { log } = await world.openSound();
  append(log, 'one');
  const first = log.flush();
  append(log, 'two');
  const second = log.flush();
  const rejected = expect(second).rejects.toMatchObject({ code: 'EOTHER' });
  await world.settle(log.abandon());
  await world.settle(first);
  await rejected;
  world.kill();
  expect((await world.openSound()).texts).toEqual(['1:one']);
});
