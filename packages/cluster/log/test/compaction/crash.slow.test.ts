import { expect, test } from 'vitest';
import type { LogDirectory, PartitionLog } from '../../src/index.ts';
import { hosted } from '../../src/partition/replica-log.ts';
import { LogWorld, PATH } from '../log-world.ts';
import { COMPACTED, createLog, LIMITS, metric, pairsOf, put, reopen } from './compaction-world.ts';

/** One segment may replace all others, so that a compaction is one step from the old to the new log. */
const MERGED = { ...COMPACTED, segmentBytesMax: 100_000 };

/** Fills four segments and starts the compaction, which replaces three of them. */
async function start(seed: number): Promise<[LogWorld, LogDirectory, PartitionLog]> {
  const world = new LogWorld(`crash ${seed}`);
  world.config = { ...world.config, directBytesMin: seed % 2 === 0 ? 100 : 1e9 };
  const directory = await world.open();
  const log = await createLog(world, directory, { ...COMPACTED, compaction: undefined, segmentBytesMax: 500 });
  for (let round = 0; round < 16; round++) {
    const producer = { producerId: 5, producerEpoch: 0, baseSequence: round * 2 };
    put(
      log,
      [
        [`key-${round % 3}`, `value-${round}`],
        ['same', 'x'.repeat(30)],
      ],
      { producer },
    );
    await world.pass(50);
  }
  await world.pass(40_000);
  expect(hosted(log).segmentCount).toBeGreaterThan(3);
  log.setConfig(MERGED);
  directory.startCompaction(() => ({ ...LIMITS, backoffMs: 1e9 }));
  return [world, directory, log];
}

function segmentNames(world: LogWorld): string[] {
  return world.disk.files().flatMap(({ path }) => (/\.(log|index)$/.test(path) ? [path] : []));
}

test.each([
  [0, 'the checkpoint is intact'],
  [1, 'the checkpoint is intact'],
  [2, 'only its copy is intact'],
  [3, 'only its copy is intact after a second crash'],
])('compaction: a crash after any event leaves the old or the new log (seed %i, %s)', async (seed, checkpoint) => {
  const [world, directory, log] = await start(seed);
  const before = await pairsOf(world, log);
  const startEvents = (await start(seed))[0].scheduler.eventCount;
  let [count, after] = [0, before];
  {
    const [whole, wholeDirectory, wholeLog] = await start(seed);
    while (metric(wholeDirectory, 'moldau_log_compactions_total') === 0) await whole.scheduler.run({ eventsMax: 1 });
    count = whole.scheduler.eventCount - startEvents;
    after = await pairsOf(whole, wholeLog);
  }
  expect([before.length, after.length < 20, directory.isOffline]).toEqual([32, true, false]);
  const seen = { old: 0, new: 0 };
  for (let events = 0; events <= count; events++) {
    const [crashed] = await start(seed);
    if (events > 0) await crashed.scheduler.run({ eventsMax: events });
    if (events % 3 === 0) crashed.kill();
    else crashed.crash();
    if (seed === 3) {
      crashed.opening().catch(() => undefined);
      await crashed.scheduler.run({ eventsMax: 20 + ((events * 7) % 60) });
      crashed.crash();
    }
    if (checkpoint !== 'the checkpoint is intact') crashed.disk.flipBit(`${PATH}/checkpoint`, 30);
    const [again, found] = await reopen(crashed, MERGED);
    expect([again.verdict, again.damaged, found.endOffset]).toEqual(['crashed-intact', [], 32]);
    const pairs = await pairsOf(crashed, found);
    const isNew = pairs.length === after.length;
    expect(pairs).toEqual(isNew ? after : before);
    seen[isNew ? 'new' : 'old']++;
    // Nothing is left of the other segments.
    const stems = new Set(segmentNames(crashed).map((path) => path.replace(/\.(log|index)$/, '')));
    expect(stems.size).toBe(hosted(found).segmentCount);
    // The producer goes on with its next sequence.
    put(found, [['more', '1']], { producer: { producerId: 5, producerEpoch: 0, baseSequence: 32 } });
  }
  expect(Math.min(seen.old, seen.new)).toBeGreaterThan(5);
  expect(segmentNames(world)[0]).toMatch(PATH);
});
