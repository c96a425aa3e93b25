import { present } from '@moldau/base';
import { recordBatches, splitBatches } from '@moldau/records';
import { expect, test } from 'vitest';
import { decodeCheckpoint, encodeCheckpoint } from '../../src/directory/checkpoint-file.ts';
import { type LogDirectory, NO_PRODUCERS, type PartitionLog, segmentName } from '../../src/index.ts';
import { decodeJournalFrame, encodeJournalFrame } from '../../src/journal/partition-frames.ts';
import { NO_LINEAGE } from '../../src/lineage.ts';
import { hosted } from '../../src/partition/replica-log.ts';
import { OffsetParities } from '../../src/segment/offset-parities.ts';
import { LogWorld } from '../log-world.ts';
import { endTransaction, transactionalBatch } from '../transactions/transaction-world.ts';
import { COMPACTED, createLog, LIMITS, pairsOf, put, reopen } from './compaction-world.ts';

const PURGING = { ...COMPACTED, compaction: { ...present(COMPACTED.compaction, 'the config'), tombstoneMs: 0 } };
const LINEAGE = { purgeOffset: 1, lossOffset: 0, copiedCleanOffset: 2, supersedingEnd: 3, supersedingEpoch: 4 };
const LINEAGE_HEX = '00000000000000010000000000000002000000000000000300000004';

const hexOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const zeros = (bytes: number): string => '00'.repeat(bytes);

const EMPTY_LOG_HEX = `00000009${zeros(52)}${'ff'.repeat(8)}${zeros(8)}`;
const CHECKPOINT_HEX = `${zeros(8)}0000000a00000001${EMPTY_LOG_HEX}${zeros(40)}0000000100000009${LINEAGE_HEX}`;

/** Returns a log whose first segment has the offsets 0, 2 and 4. The tombstone at offset 3 is dropped. */
async function purged(world: LogWorld, level = 18): Promise<[LogDirectory, PartitionLog]> {
  const directory = await world.open();
  if (level >= 19) directory.allowLossOffset();
  directory.startCompaction(() => LIMITS);
  const log = await createLog(world, directory, PURGING);
  for (const [offset, key] of [...'abcbd'].entries()) put(log, [[key, offset === 3 ? null : 'v']]);
  for (const key of 'xy') {
    put(log, [[key, 'v'.repeat(1400)]]);
    await world.settle(directory.checkpoint());
    await world.pass(1000);
  }
  return [directory, log];
}

function firstSegment(log: PartitionLog, ending = 'log'): string {
  return `${log.directory}/${segmentName(present(hosted(log).segmentFacts()[0], 'a segment'))}.${ending}`;
}

test.each([
  ['nothing', async () => undefined, 4],
  ['a truncation', (log: PartitionLog) => log.truncateTo(3), 3],
  ['a reset', (log: PartitionLog) => log.resetTo(0, [], NO_PRODUCERS), 0],
])('lineage: the purge and loss offsets after %s survive crashes', async (seed, change, offset) => {
  const world = new LogWorld(seed);
  const [, log] = await purged(world, 19);
  await world.settle<void>(change(log));
  expect(log.lineage).toMatchObject({ purgeOffset: offset, lossOffset: offset });
  for (let each = 0; each < 2; each++) {
    world.crash();
    expect((await reopen(world))[1].lineage).toEqual(log.lineage);
  }
});

test.each(['commit', 'abort'] as const)(
  'lineage: the superseding end covers the %s marker, which lies after the compacted records',
  async (outcome) => {
    const world = new LogWorld(outcome);
    const [directory, log] = await purged(world);
    expect(log.lineage.supersedingEnd).toBe(log.compactedEnd);
    const sender = { producerId: 7, producerEpoch: 0 };
    const first = log.endOffset;
    log.appendAsLeader(recordBatches(transactionalBatch(sender, 0, 'new', { key: 'a' })), log.epochs.latest);
    for (const key of 'xy') put(log, [[key, 'v'.repeat(1400)]]);
    const marker = log.endOffset;
    endTransaction(log, sender, outcome);
    put(log, [['z', 'v']]);
    await world.settle(directory.checkpoint());
    await world.pass(1000);
    expect(log.compactedEnd).toBeGreaterThan(first);
    expect(log.compactedEnd).toBeLessThanOrEqual(marker);
    expect(log.lineage.supersedingEnd).toBeGreaterThan(marker);
  },
);

test('lineage: the loss offset stays 0 at level 18', async () => {
  const [, log] = await purged(new LogWorld('no loss offset'));
  log.inheritPurges({ purgeOffset: 5, lossOffset: 5 });
  expect(log.lineage).toMatchObject({ purgeOffset: 5, lossOffset: 0 });
});

test('lineage: an inherited purge offset is durable with its records', async () => {
  const world = new LogWorld('taken over');
  const [, log] = await purged(world);
  log.updateLineage({ purgeOffset: 8 });
  put(log, [['z', 'v']]);
  while (log.flushedEnd < 8) await world.pass(1);
  for (let each = 0; each < 2; each++) {
    world.crash();
    expect((await reopen(world))[1].purgeOffset).toBe(8);
  }
});

test('parities: a read finds a flipped bit that moves a batch into a gap of a compacted log', async () => {
  const world = new LogWorld('compacted');
  const [, log] = await purged(world);
  const bytes = present(world.disk.contents(firstSegment(log)), 'the segment').slice();
  const { position } = present(splitBatches(bytes)[1], 'the batch at offset 2');
  world.disk.flipBit(firstSegment(log), position + 7, 0);
  await expect(pairsOf(world, log)).rejects.toThrow('base offset 3 has the wrong parity');
  expect(log.damagedAt).toBe(1);
});

test('samples: the bytes of a loss offset in a lineage frame and in a checkpoint', () => {
  const lineage = { ...LINEAGE, lossOffset: 5 };
  const frame = { kind: 'lineage', log: 9, lineage } as const;
  const frameHex = `00000009${LINEAGE_HEX}${zeros(7)}05`;
  expect(decodeJournalFrame({ type: 10, payload: Buffer.from(frameHex, 'hex') })).toEqual(frame);
  expect(encodeJournalFrame(frame).parts.map(hexOf)).toEqual([frameHex]);

  const sample = `${CHECKPOINT_HEX}0000000100000009${zeros(7)}05`;
  const checkpoint = decodeCheckpoint(Buffer.from(sample, 'hex'));
  expect(checkpoint.logs).toMatchObject([{ number: 9, lineage }]);
  expect(hexOf(encodeCheckpoint(checkpoint, 0))).toBe(sample);
});

test('samples: the bytes of a lineage frame, a checkpoint and parities', () => {
  const frame = { kind: 'lineage', log: 9, lineage: LINEAGE } as const;
  const payload = Buffer.from(`00000009${LINEAGE_HEX}`, 'hex');
  expect(decodeJournalFrame({ type: 10, payload })).toEqual(frame);
  expect(encodeJournalFrame(frame).parts.map(hexOf)).toEqual([hexOf(payload)]);

  const checkpoint = decodeCheckpoint(Buffer.from(CHECKPOINT_HEX, 'hex'));
  expect(checkpoint.logs).toMatchObject([{ number: 9, lineage: LINEAGE }]);
  expect(hexOf(encodeCheckpoint(checkpoint, 0))).toBe(CHECKPOINT_HEX);

  const parities = new OffsetParities();
  for (const [index, baseOffset] of [1, 3, 7, 2 ** 40].entries()) parities.add({ baseOffset }, index * 200);
  expect(hexOf(parities.bytes)).toBe('422008');
});

test('samples: a purge frame and a checkpoint of version 6 give the purge offset that they stored below level 18', () => {
  const lineage = { ...NO_LINEAGE, purgeOffset: 1 };
  const payload = Buffer.from(`00000009${zeros(15)}01`, 'hex');
  expect(decodeJournalFrame({ type: 7, payload })).toEqual({ kind: 'lineage', log: 9, lineage });

  const entries = `0000000200000009${'ff'.repeat(8)}00000009${zeros(8)}`;
  const checkpoint = `${zeros(8)}0000000a00000001${EMPTY_LOG_HEX}${zeros(16)}${entries}${zeros(20)}`;
  expect(decodeCheckpoint(Buffer.from(checkpoint, 'hex')).logs).toMatchObject([{ lineage, compactedEnd: 0 }]);
});
