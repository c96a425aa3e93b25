import { recordBatches } from '@moldau/records';
import { expect, test } from 'vitest';
import type { LogDirectory, PartitionLog } from '../src/index.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { appended, batchOf, LogWorld, PATH, readAll, SMALL_LOG, TOPIC } from './log-world.ts';

const SCRUB_MS = 2_000;

async function filled(world: LogWorld, batches = 40): Promise<[LogDirectory, PartitionLog]> {
  world.config = { ...world.config, scrubMs: SCRUB_MS };
  const directory = await world.open();
  const config = { ...SMALL_LOG, segmentBytesMax: 500 };
  const log = await world.settle(directory.create({ topicId: TOPIC, partition: 0, incarnation: 1, config }));
  log.beginEpoch(1);
  for (let batch = 0; batch < batches; batch++) {
    appended(log, batchOf([`value-${batch}`, 'x'.repeat(40)], { producerId: 7, baseSequence: batch * 2 }));
    await world.pass(5);
  }
  await world.settle(directory.close({ clean: true }));
  world.kill();
  const again = await world.open();
  const found = again.get(TOPIC, 0);
  if (found === undefined) throw new Error('the log is gone');
  return [again, found];
}

function files(world: LogWorld, ending: string): string[] {
  return world.disk
    .files()
    .map(({ path }) => path)
    .filter((path) => path.startsWith(PATH) && path.endsWith(ending));
}

test('scrub: finds a flipped bit in records that no client reads', async () => {
  const world = new LogWorld('scrub');
  const [, log] = await filled(world);
  world.disk.flipBit(files(world, '.log')[2] ?? '', 100);
  await world.pass(SCRUB_MS / 2);
  expect(world.damaged).toEqual([]);
  await world.pass(SCRUB_MS);
  expect(world.damaged).toEqual([log]);
  const damagedAt = log.damagedAt ?? 0;
  expect(damagedAt).toBeGreaterThan(hosted(log).segmentFacts()[1]?.baseOffset ?? 0);
  // The damage is reported once, since a damaged log is not read any further.
  await world.pass(SCRUB_MS * 3);
  expect(world.damaged).toHaveLength(1);
});

test.each(['.index', '.state', '/meta', '/meta.copy', '/checkpoint', '/checkpoint.copy'])(
  'scrub: repairs a flipped bit in %s',
  async (ending) => {
    const world = new LogWorld(`scrub ${ending}`);
    const [directory, log] = await filled(world);
    const [path = ''] = files(world, ending);
    world.disk.flipBit(path, 10);
    const damaged = world.disk.contents(path);
    await world.pass(SCRUB_MS * 2);
    expect(world.disk.contents(path)).not.toEqual(damaged);
    expect([world.damaged, world.offline]).toEqual([[], []]);
    expect(files(world, '.state').length).toBeGreaterThan(0);
    await world.settle(directory.close({ clean: true }));
    world.kill();
    const again = await world.open();
    expect([again.verdict, again.damaged, again.get(TOPIC, 0)?.endOffset]).toEqual(['clean', [], log.endOffset]);
  },
);

test.each(['/meta', '/meta.copy', '/checkpoint', '/checkpoint.copy'])(
  'start: a flipped bit in %s loses nothing, nor does a later one in its copy',
  async (ending) => {
    for (const end of ['clean', 'crash'] as const) {
      const world = new LogWorld(`start ${ending} ${end}`);
      const [directory, log] = await filled(world);
      const { endOffset } = log;
      if (end === 'clean') await world.settle(directory.close({ clean: true }));
      world.crash();
      for (const each of [ending, ending.endsWith('.copy') ? ending.slice(0, -5) : `${ending}.copy`]) {
        world.disk.flipBit(files(world, each)[0] ?? '', 20);
        const again = await world.open();
        const found = again.get(TOPIC, 0);
        expect([again.verdict === 'damaged', again.damaged, found?.endOffset]).toEqual([false, [], endOffset]);
        if (found !== undefined) expect(await readAll(world, found)).toHaveLength(endOffset);
        await world.pass(SCRUB_MS * 2);
        world.crash();
      }
    }
  },
);

test('checkpoint copy: replaces a damaged checkpoint after a loss of power at any time', async () => {
  let checkpoints = 0;
  for (let seed = 0; seed < 60; seed++) {
    const world = new LogWorld(`copy ${seed}`);
    // Half of the runs write directly to segments. The journal then holds only the names and sizes of these writes.
    world.config = {
      ...world.config,
      checkpointBytes: 1_000,
      backlogBytesMin: 200,
      directBytesMin: seed % 2 === 0 ? 50 : 1_000_000,
    };
    const directory = await world.open();
    const config = { ...SMALL_LOG, segmentBytesMax: 800 };
    const log = await world.settle(directory.create({ topicId: TOPIC, partition: 0, incarnation: 1, config }));
    log.beginEpoch(1);
    for (let batch = 0; batch < 20 + seed; batch++) {
      appended(log, batchOf([`value-${batch}`, 'x'.repeat(40)]));
      await world.pass(1);
      if (batch % 15 === 14) await world.settle(log.truncateTo(log.endOffset - 4));
    }
    const { flushedEnd } = log;
    const sample = [...directory.samples()].find(({ name }) => name === 'moldau_log_checkpoints_total');
    checkpoints += sample?.value ?? 0;
    world.crash();
    world.disk.flipBit(`${PATH}/checkpoint`, 30);
    const again = await world.open();
    const found = again.get(TOPIC, 0);
    if (found === undefined) throw new Error('the log is gone');
    expect([again.verdict, found.damagedAt, found.endOffset >= flushedEnd]).toEqual([
      'crashed-intact',
      undefined,
      true,
    ]);
    expect(await readAll(world, found)).toHaveLength(found.endOffset);
  }
  expect(checkpoints).toBeGreaterThan(100);
});

test('checkpoint copy: a copy that an older version did not update is rejected', async () => {
  for (const trimmed of [false, true]) {
    const world = new LogWorld('outdated');
    const journalFileBytesMax = trimmed ? 500 : 1_000_000;
    world.config = { ...world.config, directBytesMin: 50, checkpointBytes: 300, journalFileBytesMax };
    const [directory, log] = await filled(world);
    const copy = world.disk.contents(`${PATH}/checkpoint.copy`) ?? new Uint8Array();
    log.beginEpoch(2);
    for (let batch = 0; batch < 60; batch++) {
      appended(log, batchOf(['later', 'x'.repeat(40)]));
      await world.pass(5);
    }
    await world.settle(directory.close({ clean: false }));
    world.kill();
    const { disk } = world.ports();
    const file = await world.settle(disk.open(`${PATH}/checkpoint.copy`, { lane: 'bulk', mode: 'existing' }));
    await world.settle(file.truncate(0));
    await world.settle(file.write(0, [copy]));
    world.kill();
    world.disk.flipBit(`${PATH}/checkpoint`, 30);
    const before = files(world, '.log');
    await expect(world.open()).rejects.toThrow(/its copy is older than the journal/);
    expect(files(world, '.log')).toEqual(before);
    world.kill();
  }
});

test('journal: damage in it does not affect the logs after a clean stop', async () => {
  const world = new LogWorld('journal');
  world.config = { ...world.config, checkpointBytes: 1_000_000 };
  const [directory, log] = await filled(world);
  log.beginEpoch(2);
  for (let batch = 0; batch < 5; batch++) appended(log, batchOf(['more']));
  const { endOffset } = log;
  await world.settle(directory.close({ clean: true }));
  world.kill();
  const path = files(world, '.frames').at(-1) ?? '';
  world.disk.flipBit(path, 50);
  const again = await world.open();
  expect([again.verdict, again.damaged, again.get(TOPIC, 0)?.endOffset]).toEqual(['clean', [], endOffset]);
  expect(files(world, '.frames').filter((each) => each.includes('/journal.damaged-'))).toHaveLength(1);
});

test('damaged log: a follower drops the damaged records and keeps those before', async () => {
  const world = new LogWorld('drop');
  const [directory, log] = await filled(world);
  const { endOffset } = log;
  const before = await readAll(world, log);
  world.disk.flipBit(files(world, '.log')[2] ?? '', 100);
  await world.pass(SCRUB_MS * 2);
  const damagedAt = log.damagedAt ?? 0;
  expect(damagedAt).toBeGreaterThan(5);
  const rest = await world.settle(log.dropDamage());
  expect(rest).toBeUndefined();
  expect([log.startOffset, log.endOffset, log.damagedAt]).toEqual([0, damagedAt, undefined]);
  for (let offset = damagedAt; offset < endOffset; offset += 2) {
    const batch = batchOf(['again', 'again']);
    new DataView(batch.buffer).setBigInt64(0, BigInt(offset));
    new DataView(batch.buffer).setInt32(12, 1);
    log.appendAsFollower(recordBatches(batch));
  }
  await world.pass(SCRUB_MS * 2);
  expect((await readAll(world, log)).slice(0, damagedAt)).toEqual(before.slice(0, damagedAt));
  await world.settle(directory.close({ clean: true }));
  world.kill();
  const again = await world.open();
  expect([again.damaged, again.get(TOPIC, 0)?.endOffset]).toEqual([[], endOffset]);
  expect(world.damaged).toEqual([log]);
});

test('truncation: succeeds and reports the damage when the producer state cannot be rebuilt', async () => {
  const world = new LogWorld('truncate');
  const [, log] = await filled(world);
  for (const path of files(world, '.state')) world.disk.flipBit(path, 20);
  world.disk.flipBit(files(world, '.log')[2] ?? '', 100);
  await world.settle(log.truncateTo(log.endOffset - 4));
  expect(log.endOffset).toBe(76);
  expect([log.damagedAt !== undefined, world.damaged]).toEqual([true, [log]]);
});
