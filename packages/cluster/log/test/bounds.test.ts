import { expect, test } from 'vitest';
import { hosted } from '../src/partition/replica-log.ts';
import { COMPACTED, createLog, DAY_MS, LIMITS, pairsOf, put, reopen } from './compaction/compaction-world.ts';
import { LogWorld, SMALL_LOG } from './log-world.ts';

const FILLER = 'x'.repeat(60);

test('bounds: retention stops at the evictable end, which a restart forgets', async () => {
  const world = new LogWorld('evictable');
  const config = { ...SMALL_LOG, retentionMs: 1, isTiered: true };
  const directory = await world.open();
  const log = await createLog(world, directory, config);
  for (let count = 0; count < 60; count++) put(log, [['key', FILLER]]);
  await world.pass(60_000);
  directory.applyRetention();
  expect([log.startOffset, hosted(log).retentionDueMs]).toEqual([0, Infinity]);
  log.setBounds({ evictableEnd: 30, cleanableEnd: 0 });
  directory.applyRetention();
  const { startOffset } = log;
  expect(startOffset).toBeGreaterThan(15);
  expect(startOffset).toBeLessThanOrEqual(30);
  log.setBounds({ evictableEnd: 60, cleanableEnd: 0 });
  await world.settle(directory.close({ clean: true }));
  world.kill();
  const [again, reopened] = await reopen(world, config);
  again.applyRetention();
  expect(reopened.startOffset).toBe(startOffset);
});

test('bounds: superseded values go as ever, but the time of a tombstone runs only below the cleanable end', async () => {
  const world = new LogWorld('cleanable');
  const directory = await world.open();
  const log = await createLog(world, directory, { ...COMPACTED, isTiered: true });
  directory.startCompaction(() => ({ ...LIMITS, backoffMs: 60_000 }));
  const compactedWith = async (cleanableEnd: number): Promise<string[]> => {
    log.setBounds({ evictableEnd: 0, cleanableEnd });
    for (let count = 0; count < 20; count++) put(log, [['other', FILLER]]);
    await world.pass(DAY_MS + 400_000);
    return (await pairsOf(world, log)).filter((pair) => pair.includes('gone'));
  };
  put(log, [['gone', 'value']]);
  put(log, [['gone', null]]);
  for (const cleanableEnd of [0, 1, 2, 0]) expect(await compactedWith(cleanableEnd)).toEqual(['1 gone=null']);
  expect(await compactedWith(2)).toEqual([]);
});

test('bounds: a running compaction is cancelled when tiering begins', async () => {
  const world = new LogWorld('begins');
  const log = await createLog(world, await world.open());
  const { isCurrent } = hosted(log).openForCompaction(0);
  expect(isCurrent()).toBe(true);
  log.setConfig({ ...COMPACTED, isTiered: true });
  expect(isCurrent()).toBe(false);
});
