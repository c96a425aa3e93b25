import { present, randomInteger } from '@moldau/base';
import { splitBatches } from '@moldau/records';
import { SimRandom } from '@moldau/sim-host';
import { sampled } from '@moldau/sim-host/test-tier';
import { expect, test } from 'vitest';
import { continues, startingAt } from '../../../src/formats/partition-manifest.ts';
import { RemoteLog } from '../../../src/reads/remote-log.ts';
import { retainedExtents } from '../../../src/uploads/tree/retention.ts';
import { truncationKeeps, withTruncation } from '../../../src/uploads/tree/truncation.ts';
import { COMPACTION, inWorld, type Row, type TreeWorld } from '../../support/tree-world.ts';

const SEEDS = Array.from({ length: 8 }, (_, seed) => seed);
/** The seeds whose topics keep histories. */
const HISTORY_SEEDS = [11, 13, 17, 19];
const STEPS = 300;

/** All that was ever appended. */
interface Model {
  readonly rows: Row[];
  readonly transactions: { readonly rows: Row[]; marker: number; isAborted: boolean }[];
}

test.each([...sampled(SEEDS, 3), ...sampled(HISTORY_SEEDS, 2)])(
  'tree: a random history reads as a plain list of its records does, seed %i',
  (seed) => {
    const random = new SimRandom(`model ${seed}`);
    const below = (end: number): number => randomInteger(random, 0, end);
    const limits = { pageEntries: 2 + below(3), extentBytes: 100 + below(900), cacheBytes: 8000 << below(6) };
    return inWorld(
      { ...limits, seed, mergeMs: 500, repackMs: 4000, holdMs: 50, mapBytes: 200 << below(4) },
      async (world) => {
        const { log } = world;
        const model: Model = { rows: [], transactions: [] };
        const compaction = seed % 2 === 0 ? undefined : { ...COMPACTION, keepsHistory: HISTORY_SEEDS.includes(seed) };
        world.config = {
          compaction,
          retentionMs: seed % 3 === 0 ? 8000 : -1,
          retentionBytes: seed % 5 === 0 ? 5000 : -1,
        };
        for (let step = 0; step < STEPS; step++) {
          world.nowMs += below(100);
          const choice = below(100);
          if (choice < 55) write(world, model, below);
          else if (choice < 72) await world.upload({ bytesMax: 1 + below(2000), sealsOnly: below(4) === 0 });
          else if (choice < 86) await (compaction && world.compact(1 + below(3000)));
          else if (choice < 89) world.evict();
          else if (choice < 91) log.beginEpoch(log.epochs.latest + 1);
          else if (choice < 92)
            world.manifest = startingAt(world.manifest, Math.min(world.manifest.start + below(30), log.endOffset));
          else if (choice < 96) await retain(world);
          else await compare(world, model, below);
          log.advanceStartOffset(world.manifest.start);
        }
        await world.upload();
        expect(world.manifest.end).toBe(log.endOffset);
        while (compaction && (await world.compact()));
        await compare(world, model, below);
        expect(world.damages).toEqual([]);
      },
    );
  },
);

function write(world: TreeWorld, { rows, transactions }: Model, below: (end: number) => number): void {
  // A history has no transactions. Its tombstones are rare, so that some compactions find none.
  const [producerId, recordsPerTombstone] = world.config.compaction?.keepsHistory
    ? [-1, 12]
    : [Math.max(below(6) - 3, -1), 5];
  const open = transactions.find((each) => each.marker === Infinity && each.rows[0]?.producerId === producerId);
  if (open !== undefined && below(2) === 0) {
    [open.marker, open.isAborted] = [world.log.endOffset, below(2) === 0];
    world.end(producerId, open.isAborted ? 'abort' : 'commit');
    return;
  }
  const pairs = Array.from(
    { length: 1 + below(3) },
    () => `k${below(60)}${below(recordsPerTombstone) === 0 ? '' : `=${below(1e6)}`}`,
  );
  const added = world.append(pairs, { producerId, timestampMs: world.nowMs + 500 - below(1000) });
  rows.push(...added);
  if (open !== undefined) open.rows.push(...added);
  else if (producerId >= 0) transactions.push({ rows: added, marker: Infinity, isAborted: false });
}

async function retain(world: TreeWorld): Promise<void> {
  const { config, nowMs } = world;
  const extents = await world.extents();
  const bytesFrom = (index: number): number => extents.slice(index).reduce((sum, { bytes }) => sum + bytes, 0);
  const first = extents.findIndex(
    ({ maxTimestamp, newestMs }, index) =>
      (config.retentionMs < 0 || Math.max(maxTimestamp, newestMs) >= nowMs - config.retentionMs) &&
      (config.retentionBytes < 0 || bytesFrom(index + 1) + 100 < config.retentionBytes),
  );
  const start = Math.max(world.manifest.start, extents[first]?.base ?? world.manifest.end);
  const kept = await retainedExtents(world.remote, { config, nowMs, wallMs: nowMs, laterBytes: 100 });
  world.manifest = startingAt(world.manifest, kept.start);
  world.manifest = { ...world.manifest, bytes: await world.remote.bytesFrom(kept.start) };
  expect(world.manifest).toMatchObject({ start, bytes: first < 0 ? 0 : bytesFrom(first) });
}

async function compare(world: TreeWorld, model: Model, below: (end: number) => number): Promise<void> {
  await world.collectGarbage();
  world.forget();
  const { start, end, stableEnd, compactedEnd } = world.manifest;
  expect(continues(world.log, world.manifest)).toBe(true);
  const extents = await world.extents();
  expect(extents.map((each) => each.end)).toEqual([...extents.map(({ base }) => base), end].slice(1));
  const undecided = model.transactions.flatMap(({ rows, marker }) => (marker >= end ? rows : []));
  const offsets = undecided.map(({ offset }) => offset);
  expect(stableEnd).toBeLessThanOrEqual(Math.min(end, ...offsets.filter((offset) => offset >= start)));
  expect(stableEnd).toBeGreaterThanOrEqual(Math.min(end, ...offsets));
  const aborted = new Set(model.transactions.flatMap(({ rows, isAborted }) => (isAborted ? rows : [])));
  const all = model.rows.filter(({ offset }) => start <= offset && offset < end);
  const committed = all.filter((row) => row.offset < stableEnd && !aborted.has(row));
  const read = await world.rows({ maxBytes: below(600), withAborted: true });
  if (world.config.compaction === undefined) {
    expect(read).toEqual(committed);
    const from = start + below(end - start + 1);
    expect(await world.rows({ from })).toEqual(all.filter(({ offset }) => offset >= from));
  } else {
    const kept = new Set(read.map(({ offset }) => offset));
    expect(read).toEqual(committed.filter(({ offset }) => kept.has(offset)));
    const { keepsHistory = false } = world.config.compaction;
    expect(live(read, keepsHistory)).toEqual(live(committed, keepsHistory));
    const clean = read.filter(({ offset }) => offset < compactedEnd);
    expect(current(clean, keepsHistory)).toEqual(clean);
  }
  if (below(3) === 0) await compareTruncations(world, model, below);
  const wanted = read[below(read.length + 1)];
  if (wanted === undefined) return;
  // A marker may be found too, so the model gives only a bound.
  const first = read.find(({ timestampMs }) => timestampMs >= wanted.timestampMs) ?? wanted;
  const found = await world.remote.offsetForTimestamp(wanted.timestampMs, 0);
  const record = found?.kind === 'record' ? found.record : undefined;
  expect(record?.offset).toBeLessThanOrEqual(first.offset);
  expect(record?.timestampMs).toBeGreaterThanOrEqual(wanted.timestampMs);
  expect(await world.remote.maxTimestamp()).toBeGreaterThanOrEqual(Math.max(...read.map((row) => row.timestampMs)));
}

/** Forks the manifest, and then the fork. */
async function compareTruncations(world: TreeWorld, model: Model, below: (end: number) => number): Promise<void> {
  const original = world.manifest;
  const stored = await world.rows();
  let keptEnd = original.end;
  for (let forks = 0; forks < 2; forks++) {
    const { manifest, remote } = world;
    const extents = await Promise.all((await world.extents()).map((each) => remote.batches(each)));
    const headers = extents
      .flatMap((extent) => splitBatches(extent).map(({ header }) => header))
      .filter((each) => each.recordCount > 0 && each.baseOffset + each.lastOffsetDelta >= manifest.start);
    const { baseOffset = manifest.end, maxTimestamp = 0 } = headers[below(headers.length + 1)] ?? {};
    const [at, end] = present(
      (
        [
          [{}, manifest.end],
          [{ end: baseOffset }, baseOffset],
          [
            { timeMs: maxTimestamp },
            headers.find((each) => each.maxTimestamp > maxTimestamp)?.baseOffset ?? manifest.end,
          ],
        ] as const
      )[below(3)],
      'a truncation',
    );
    keptEnd = Math.min(keptEnd, end);
    const lost = model.transactions.filter(({ marker, isAborted }) => isAborted || marker >= keptEnd);
    const hidden = new Set(lost.flatMap(({ rows }) => rows.map(({ offset }) => offset)));
    const kept = stored.filter(({ offset }) => offset < keptEnd);
    if (forks === 0 && manifest.start === 0 && manifest.compactedEnd === 0) {
      const stableEnd = Math.min(
        end,
        ...lost.map(({ marker, rows }) => (marker < end ? end : (rows[0]?.offset ?? end))),
      );
      const pending = new RemoteLog(world.cache, withTruncation(manifest, at));
      expect([await truncationKeeps(pending, stableEnd), await truncationKeeps(pending, stableEnd + 1)]).toEqual([
        true,
        false,
      ]);
    }
    await world.truncation(at);
    world.forget();
    const entries = await world.extents();
    expect(entries.map((each) => each.end)).toEqual([...entries.map(({ base }) => base), world.manifest.end].slice(1));
    const bytes = entries.reduce((sum, each) => sum + each.bytes, 0);
    expect(world.manifest).toMatchObject({ truncation: undefined, stableEnd: world.manifest.end, producerIdMax: -1 });
    expect(await world.remote.bytesFrom(manifest.start)).toBe(bytes);
    expect(await world.rows()).toEqual(kept);
    expect(await world.rows({ withAborted: true })).toEqual(kept.filter(({ offset }) => !hidden.has(offset)));
  }
  world.manifest = original;
}

/** Returns the rows that no later one supersedes. */
function current(rows: readonly Row[], keepsHistory: boolean): Row[] {
  const superseding = rows.filter(({ value }) => value === null || !keepsHistory);
  const last = new Map(superseding.map(({ key, offset }) => [key, offset]));
  return rows.filter(({ key, offset }) => offset >= (last.get(key) ?? -1));
}

function live(rows: readonly Row[], keepsHistory: boolean): Row[] {
  return current(rows, keepsHistory).filter(({ value }) => value !== null);
}
