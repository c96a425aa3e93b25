import { readdirSync, readFileSync } from 'node:fs';
import { posix, relative, sep } from 'node:path';
import { expect, test } from 'vitest';
import { newCopyName, parseReplicaDirectoryName } from '../src/directory/replica-directory.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { pairsOf } from './compaction/compaction-world.ts';
import { LogWorld, PATH, readAll, TOPIC } from './log-world.ts';
import { committed } from './transactions/transaction-world.ts';

const SAMPLES = `${import.meta.dirname}/samples`;

/** Copies the files of a sample to the disk of the world. */
async function load(world: LogWorld, sample: string): Promise<void> {
  const { disk } = world.ports();
  for (const entry of readdirSync(`${SAMPLES}/${sample}`, { recursive: true, withFileTypes: true })) {
    const directory = posix.join(PATH, ...relative(`${SAMPLES}/${sample}`, entry.parentPath).split(sep));
    if (!entry.isFile()) continue;
    await world.settle(disk.makeDirectory(directory));
    const file = await world.settle(disk.open(`${directory}/${entry.name}`, { lane: 'bulk', mode: 'create' }));
    await world.settle(file.write(0, [readFileSync(`${entry.parentPath}/${entry.name}`)]));
    await world.settle(file.close());
  }
  world.kill();
}

// Commit 375fce7 wrote `level-1`. The first versions with direct writes to segments, with compaction, with
// transactions, with the shared file and with recycled segments wrote the others.
test.each(['level-1', 'level-2', 'level-5', 'level-6', 'level-11', 'level-18'])(
  'samples: a data directory of %s opens with all records after a kill',
  async (sample) => {
    const world = new LogWorld(sample);
    await load(world, sample);
    const directory = await world.open();
    expect([directory.verdict, directory.damaged]).toEqual(['crashed-intact', []]);
    const log = directory.get(TOPIC, 0);
    if (log === undefined) throw new Error('the log is gone');
    const records = await readAll(world, log);
    expect(records.map(({ offset, epoch, value }) => `${offset} ${epoch} ${value}`)).toEqual([
      '0 0 a',
      '1 0 b',
      '2 0 c',
      '3 1 d',
      '4 1 e',
      '5 2 g',
    ]);
  },
);

test('samples: a compacted log of level-5 has its records', async () => {
  const world = new LogWorld('compacted');
  await load(world, 'level-5');
  const directory = await world.open();
  const log = directory.get(TOPIC, 1);
  if (log === undefined) throw new Error('the log is gone');
  expect(
    hosted(log)
      .segmentFacts()
      .map(({ baseOffset, generation }) => [baseOffset, generation]),
  ).toEqual([
    [3, 1],
    [6, 0],
  ]);
  expect([log.compactedEnd, log.endOffset, log.damagedAt]).toEqual([6, 12, undefined]);
  const later = [6, 7, 8, 9, 10, 11].map((offset) => `${offset} key-${offset % 3}=value-${offset}`);
  expect(await pairsOf(world, log)).toEqual(['3 key-0=value-3', '4 key-1=null', '5 key-2=value-5', ...later]);
});

test('samples: a log of level-6 has its transactions', async () => {
  const world = new LogWorld('transactions');
  await load(world, 'level-6');
  const directory = await world.open();
  const log = directory.get(TOPIC, 2);
  if (log === undefined) throw new Error('the log is gone');
  expect(
    hosted(log)
      .segmentFacts()
      .map(({ abortedCount }) => abortedCount),
  ).toEqual([2]);
  log.setHighWatermark(log.endOffset);
  expect([log.endOffset, log.lastStableOffset]).toEqual([7, 6]);
  expect(log.openTransactions).toEqual([{ producerId: 7, firstOffset: 6 }]);
  expect(log.producers).toMatchObject([
    { producerId: 8, producerEpoch: 1, lastSequence: -1, coordinatorEpoch: 0 },
    { producerId: 7, producerEpoch: 2, lastSequence: 0, transactionStart: 6 },
  ]);
  expect(await committed(world, log)).toEqual(['committed']);
});

test('samples: a log of level-11 has its transactions, which begin in the shared file', async () => {
  const world = new LogWorld('shared');
  world.hasSharedFile = true;
  await load(world, 'level-11');
  const log = (await world.open()).get(TOPIC, 2);
  if (log === undefined) throw new Error('the log is gone');
  log.setHighWatermark(log.endOffset);
  expect([hosted(log).segmentCount, log.endOffset, log.lastStableOffset]).toEqual([0, 7, 6]);
  expect(await committed(world, log)).toEqual(['committed']);
});

test('samples: a log of level-18 has only its own records in a recycled segment, and no spare file', async () => {
  const world = new LogWorld('recycled');
  await load(world, 'level-18');
  const spareCount = (): number => world.disk.files().filter(({ path }) => path.endsWith('.log.spare')).length;
  expect(spareCount()).toBe(1);
  const log = (await world.open()).get(TOPIC, 3);
  if (log === undefined) throw new Error('the log is gone');
  expect((await readAll(world, log)).map(({ value }) => Number(value))).toEqual([10, 11, 12, 13, 14, 15]);
  expect(spareCount()).toBe(0);
});

test('samples: the directory of a new copy keeps its name of version 0.3', () => {
  const name = { topicId: 'AQEBAQEBAQEBAQEBAQEBAQ', partition: 3, incarnation: 7 };
  expect(parseReplicaDirectoryName('AQEBAQEBAQEBAQEBAQEBAQ-1073741827-7')).toEqual(newCopyName(name));
});
