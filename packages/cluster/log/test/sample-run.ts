import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { COMPACTED, LIMITS, put } from './compaction/compaction-world.ts';
import { appended, batchOf, LogWorld, PATH, SMALL, SMALL_LOG, TOPIC } from './log-world.ts';
import { endTransaction, send } from './transactions/transaction-world.ts';

/**
 * Writes a data directory as a killed process leaves it to the given folder, for `samples/`. It has records in a
 * segment, later records in the journal (or, with a version that supports direct writes, in the segment), and a
 * truncation. Partition 1 is compacted, partition 2 has transactions, and partition 3 recycles its segments. Small logs are in the shared file. Up to the line that creates partition 1, the program runs
 * with any version: `npm run program -- packages/cluster/log/test/sample-run.ts FOLDER`.
 */
const [, , folder = 'sample'] = process.argv;
const world = new LogWorld('sample');
world.config = { ...SMALL, directBytesMin: 100 };
world.hasSharedFile = true;
const first = await world.open();
const log = await world.settle(first.create({ topicId: TOPIC, partition: 0, incarnation: 1, config: SMALL_LOG }));
log.beginEpoch(0);
for (const value of ['a', 'b', 'c']) appended(log, batchOf([value]));
const compacted = await world.settle(
  first.create({ topicId: TOPIC, partition: 1, incarnation: 1, config: { ...COMPACTED, segmentBytesMax: 500 } }),
);
compacted.beginEpoch(0);
for (let round = 0; round < 12; round++) put(compacted, [[`key-${round % 3}`, round === 4 ? null : `value-${round}`]]);
const transactional = await world.settle(
  first.create({ topicId: TOPIC, partition: 2, incarnation: 1, config: SMALL_LOG }),
);
transactional.beginEpoch(0);
const [left, right] = [
  { producerId: 7, producerEpoch: 0 },
  { producerId: 8, producerEpoch: 0 },
];
send(transactional, left, 0, 'aborted');
send(transactional, right, 0, 'committed');
endTransaction(transactional, left, 'abort');
transactional.setHighWatermark(transactional.endOffset);
await world.pass(40_000);
first.startCompaction(() => LIMITS);
await world.pass(1_000);
await world.settle(first.close({ clean: true }));
world.kill();
world.disk.directIoBlockBytes = 64;
const directory = await world.open();
const config = { ...SMALL_LOG, segmentBytesMax: 3_000 };
const recycled = await world.settle(directory.create({ topicId: TOPIC, partition: 3, incarnation: 1, config }));
recycled.beginEpoch(0);
for (let offset = 0; offset < 16; offset++) {
  appended(recycled, batchOf([String(offset).padEnd(500)]));
  recycled.setHighWatermark(offset);
  if (offset === 14) recycled.advanceStartOffset(10);
  await world.settle(directory.checkpoint());
}
const again = directory.get(TOPIC, 0);
if (again === undefined) throw new Error('the log is gone');
again.beginEpoch(1);
for (const value of ['d', 'e', 'f']) appended(again, batchOf([value]));
await world.pass(50);
const others = directory.get(TOPIC, 2);
if (others === undefined) throw new Error('partition 2 is gone');
others.beginEpoch(1);
endTransaction(others, right, 'commit');
send(others, { ...left, producerEpoch: 1 }, 0, 'aborted later');
endTransaction(others, { ...left, producerEpoch: 1 }, 'abort');
send(others, { ...left, producerEpoch: 2 }, 0, 'open');
await world.settle(again.truncateTo(5));
again.beginEpoch(2);
appended(again, batchOf(['g']));
await world.pass(50);
world.kill();
for (const { path } of world.disk.files()) {
  const target = `${folder}/${path.slice(PATH.length + 1)}`;
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, world.disk.contents(path) ?? new Uint8Array());
}
