import { present } from '@moldau/base';
import { expect, test } from 'vitest';
import type { LogDirectory, PartitionLog } from '../src/index.ts';
import { createLog, pairsOf, put, reopen } from './compaction/compaction-world.ts';
import { LogWorld, PATH, TOPIC } from './log-world.ts';

async function withCopy(world: LogWorld): Promise<[LogDirectory, PartitionLog]> {
  const directory = await world.open();
  const log = await createLog(world, directory);
  put(log, [['a', 'old'.repeat(600)]]);
  await world.settle(directory.checkpoint());
  await world.settle(directory.beginNewCopy(log, 0));
  const copy = present(directory.newCopyOf(log), 'the new copy');
  copy.beginEpoch(2);
  copy.inheritPurges({ purgeOffset: 1, lossOffset: 1 });
  put(copy, [['a', 'new']]);
  await world.pass(100);
  return [directory, log];
}

async function replicaDirectories(world: LogWorld): Promise<string[]> {
  const entries = await world.settle(present(world.running, 'the process').disk.list(PATH));
  return entries.map(({ name }) => name).filter((name) => name.startsWith(TOPIC) || name === 'stray');
}

test.each(['crash', 'kill'] as const)(
  'new copy: a %s at any step of the replacement leaves both logs, or the new one',
  async (end) => {
    const outcomes = new Set<string>();
    for (let steps = 0, isDone = false; !isDone; steps++) {
      const world = new LogWorld(`${end} ${steps}`);
      const [directory, old] = await withCopy(world);
      const last = world.scheduler.eventCount + steps;
      directory.replaceWithNewCopy(old).then(
        () => {
          isDone = true;
        },
        (error: unknown) => world.offline.push(error),
      );
      await world.scheduler.run({ until: () => isDone || world.scheduler.eventCount >= last });
      world[end]();
      const [reopened, log] = await reopen(world);
      const copy = reopened.newCopyOf(log);
      expect([reopened.verdict, world.offline]).toEqual(['crashed-intact', []]);
      expect([await pairsOf(world, copy ?? log), (copy ?? log).purgeOffset]).toEqual([['0 a=new'], 1]);
      if (copy === undefined) expect(await replicaDirectories(world)).toEqual([`${TOPIC}-0-1`]);
      else expect([isDone, await pairsOf(world, log)]).toEqual([false, [`0 a=${'old'.repeat(600)}`]]);
      outcomes.add(copy === undefined ? 'new' : 'both');
    }
    expect([...outcomes]).toEqual(['both', 'new']);
  },
);

test('new copy: it is deleted with its replica', async () => {
  const world = new LogWorld('deleted');
  const [directory] = await withCopy(world);
  await world.settle(directory.delete(TOPIC, 0));
  world.crash();
  expect([[...(await world.open()).logs()], await replicaDirectories(world)]).toEqual([[], []]);
});

test('new copy: none begins in the space that another one needs', async () => {
  const world = new LogWorld('space');
  const directory = await world.open();
  const first = await createLog(world, directory);
  const second = await world.settle(directory.create({ ...first.name, partition: 1, config: first.config }));
  const bytes = 0.6 * present(directory.space(), 'the space').roomBytes;
  expect(await world.settle(directory.beginNewCopy(first, bytes))).toBeTypeOf('object');
  expect(await world.settle(directory.beginNewCopy(second, bytes))).toBe('no space');
});
