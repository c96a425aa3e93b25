import { present, randomFraction } from '@moldau/base';
import { recordBatches, splitBatches } from '@moldau/records';
import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { type LogDirectory, type PartitionLog, segmentName } from '../src/index.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { createLog, keyedBatch, pairsOf, reopen } from './compaction/compaction-world.ts';
import { LogWorld, SMALL, SMALL_LOG } from './log-world.ts';

const LARGE_LOG = { ...SMALL_LOG, segmentBytesMax: 10_000_000 };
const SCRUB_MS = 150_000;

/** Appends one batch for each offset, as a follower does. */
function copy(log: PartitionLog, offsets: readonly number[], valueBytes = 1): void {
  for (const offset of offsets) {
    const batch = keyedBatch([['k', 'v'.repeat(valueBytes)]]);
    const view = new DataView(batch.buffer, batch.byteOffset);
    view.setBigInt64(0, BigInt(offset));
    view.setInt32(12, 1);
    log.appendAsFollower(recordBatches(batch));
  }
}

function firstFile(log: PartitionLog, ending: string): string {
  return `${log.directory}/${segmentName(present(hosted(log).segmentFacts()[0], 'a segment'))}.${ending}`;
}

/** Flips the lowest bit of a base offset while the broker is stopped. A read must then fail. */
async function expectFlipFound(world: LogWorld, directory: LogDirectory, log: PartitionLog, offset: number) {
  await world.settle(directory.close({ clean: true }));
  world.crash();
  const path = firstFile(log, 'log');
  const batch = splitBatches(present(world.disk.contents(path), path)).find(
    ({ header }) => header.baseOffset === offset,
  );
  world.disk.flipBit(path, present(batch, 'the batch').position + 7, 0);
  const [, again] = await reopen(world, log.config);
  if (again.damagedAt === undefined) await expect(pairsOf(world, again)).rejects.toThrow('wrong parity');
  expect(again.damagedAt).toBeLessThanOrEqual(offset);
}

test.each([
  ['between gaps', [[0, 2, 4]], 2, 1, LARGE_LOG],
  ['before a later gap', [[0, 1, 2], [4]], 2, 1, LARGE_LOG],
  ['before a gap that ends its segment', [[0, 1, 2], [4]], 2, 400, SMALL_LOG],
  ['of a large append', [[0], [3, 5, 7, 9, 11, 13, 15, 17, 19]], 3, 30_000, LARGE_LOG],
])('parities: a copied batch %s has one without a compaction', async (seed, appends, offset, valueBytes, config) => {
  const world = new LogWorld(seed);
  world.config = { ...SMALL, tailBytesMax: 10_000_000, checkpointBytes: 3_000_000, sharedLogBytesMax: 0 };
  const directory = await world.open();
  const log = await createLog(world, directory, config);
  for (const offsets of appends) {
    copy(log, offsets, valueBytes);
    await world.pass(100);
    await world.settle(directory.checkpoint());
  }
  await expectFlipFound(world, directory, log, offset);
});

test.each(['missing', 'damaged'])('parities: the scrub writes their file again if it is %s', async (fault) => {
  const world = new LogWorld('scrub');
  world.config = { ...SMALL, scrubMs: SCRUB_MS };
  const before = await world.open();
  const written = await createLog(world, before, SMALL_LOG);
  copy(written, [0, 1, 2, 4], 400);
  await world.settle(before.checkpoint());
  await world.settle(before.close({ clean: true }));
  const path = firstFile(written, 'parity');
  if (fault === 'missing') await world.settle(present(world.running, 'the process').disk.removeFile(path));
  else world.disk.flipBit(path, 16, 0);
  world.kill();
  const [directory, log] = await reopen(world, SMALL_LOG);
  await world.pass(2 * SCRUB_MS);
  await expectFlipFound(world, directory, log, 2);
});

test('parities: truncations, scrubs and crashes leave none that contradicts an intact batch', async () => {
  for (let seed = 0; seed < 30; seed++) {
    const random = new SimRandom(seed);
    const below = (end: number): number => Math.floor(randomFraction(random) * end);
    const world = new LogWorld(seed);
    world.config = { ...SMALL, tailBytesMax: 100_000, checkpointBytes: 300, scrubMs: 20, sharedLogBytesMax: 0 };
    let directory = await world.open();
    let log = await createLog(world, directory, SMALL_LOG);
    for (let step = 0; step < 40; step++) {
      if (below(3) === 0) {
        // At the end of a batch: after a crash, recovery takes a file that was truncated into a gap for a shortened one.
        const ends = (await pairsOf(world, log)).map((pair) => Number.parseInt(pair, 10) + 1);
        await world.settle(log.truncateTo(ends.at(-1 - below(6)) ?? 0));
      }
      const stride = 1 + below(2);
      copy(
        log,
        [1, 2, 3].map((each) => log.endOffset - 1 + each * stride),
        below(100),
      );
      await world.pass(below(40));
      if (below(4) > 0) continue;
      world.crash();
      [directory, log] = await reopen(world, SMALL_LOG);
      await world.settle(
        hosted(log)
          .openForCheck()
          .verify(async () => true),
      );
      expect([seed, log.damagedAt, world.damaged.length, world.offline]).toEqual([seed, undefined, 0, []]);
    }
  }
});
