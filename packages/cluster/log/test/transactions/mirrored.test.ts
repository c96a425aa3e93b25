import { concatBytes, pureChecksum } from '@moldau/base';
import { assignBatch, markerBatch, producerResetBatch, recordBatches } from '@moldau/records';
import { expect, test } from 'vitest';
import type { AppendResult, PartitionLog } from '../../src/index.ts';
import { createLog, reopen } from '../compaction/compaction-world.ts';
import { LogWorld, SMALL_LOG } from '../log-world.ts';
import { committed, transactionalBatch } from './transaction-world.ts';

const ANN = { producerId: 0, producerEpoch: 0 };
const BEN = { producerId: 1, producerEpoch: 0 };

/** A producer reset at offset 1, as level 8 writes it. */
const RESET_SAMPLE =
  '000000000000000100000042ffffffff02e6b5d45900300000000000000000000003e800000000000003e8001fffffffffffff0000ffffffff000000012000000008000000000c00000000000000';

function mirror(log: PartitionLog, batches: Readonly<Record<number, Uint8Array>>): AppendResult {
  for (const [offset, batch] of Object.entries(batches))
    assignBatch(batch, 0, { baseOffset: Number(offset), leaderEpoch: 77 });
  return log.appendMirrored(recordBatches(concatBytes(Object.values(batches))), log.epochs.latest);
}

function kafkaMarker(producer: typeof ANN, outcome: 'abort' | 'commit'): Uint8Array {
  return markerBatch({ outcome, coordinatorEpoch: 3 }, producer, 1_000, pureChecksum);
}

test('mirrored log: hides the records that markers of Kafka abort, also after a crash', async () => {
  const world = new LogWorld('markers');
  const log = await createLog(world, await world.open(), SMALL_LOG);
  const far = 2 ** 40;
  const batches = {
    5: transactionalBatch(ANN, 40, 'aborted'),
    6: transactionalBatch(BEN, 9, 'kept'),
    7: kafkaMarker(ANN, 'abort'),
    8: kafkaMarker(ANN, 'abort'),
    9: transactionalBatch(ANN, 41, 'later'),
    20: kafkaMarker(BEN, 'commit'),
    [far]: kafkaMarker(ANN, 'commit'),
  };
  expect(mirror(log, batches)).toMatchObject({ kind: 'appended', endOffset: far + 1 });
  expect(mirror(log, { 21: transactionalBatch(BEN, 0, 'early') })).toMatchObject({ kind: 'rejected' });
  log.setHighWatermark(log.endOffset);
  expect(await committed(world, log)).toEqual(['kept', 'later']);
  await world.pass(60_000);
  world.crash();
  const [, recovered] = await reopen(world, SMALL_LOG);
  recovered.setHighWatermark(recovered.endOffset);
  expect(await committed(world, recovered)).toEqual(['kept', 'later']);
  expect(recovered.epochs.entries.map(({ epoch }) => epoch)).toEqual([1]);
});

test('mirrored log: a producer reset forgets the producers, until it is truncated', async () => {
  const world = new LogWorld('reset');
  const log = await createLog(world, await world.open(), SMALL_LOG);
  const first = (): Uint8Array => transactionalBatch(ANN, 0, 'x', { transactional: false });
  mirror(log, { 0: first() });
  expect(Buffer.from(producerResetBatch(1, 1_000, pureChecksum)).toString('hex')).toBe(RESET_SAMPLE);
  mirror(log, { 1: Uint8Array.from(Buffer.from(RESET_SAMPLE, 'hex')) });
  expect(log.producers).toEqual([]);
  expect(log.appendAsLeader(recordBatches(first()), 1)).toMatchObject({ kind: 'appended', baseOffset: 2 });
  await world.settle(log.truncateTo(1));
  expect(log.appendAsLeader(recordBatches(first()), 1)).toMatchObject({ kind: 'duplicate', baseOffset: 0 });
});

test('mirrored log: knows the batches before a producer reset after a truncation, and from a saved state', async () => {
  const world = new LogWorld('retry');
  const log = await createLog(world, await world.open(), SMALL_LOG);
  const batch = (producer = ANN): Uint8Array => transactionalBatch(producer, 7, 'x', { transactional: false });
  const retry = (into: PartitionLog): AppendResult =>
    into.appendAsLeader(recordBatches(batch()), into.epochs.latest, 9);
  mirror(log, { 0: batch(), 1: producerResetBatch(1, 1_000, pureChecksum), 2: batch(BEN) });
  log.setHighWatermark(2);
  await world.pass(60_000);
  await world.settle(log.truncateTo(2));
  expect(retry(log)).toMatchObject({ kind: 'duplicate', baseOffset: 0 });
  await world.settle(log.resetTo(2, log.epochs.entries, log.producerSnapshot(2)));
  await world.pass(60_000);
  world.crash();
  const [, recovered] = await reopen(world, SMALL_LOG);
  expect(recovered.producers).toEqual([]);
  expect(retry(recovered)).toMatchObject({ kind: 'duplicate', baseOffset: 0 });
});
