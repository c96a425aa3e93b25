import { TierManifest } from '@moldau/proto';
import { expect, test } from 'vitest';
import { prefixFault } from '../src/checkers/backup/prefix.ts';
import { Ghost } from '../src/ghost/ghost.ts';
import { PartitionGhost } from '../src/ghost/partition-ghost.ts';
import { batch, KEY, logged } from './checkers/states.ts';

/** Broker 1 led and acknowledged a, b and c. Broker 2 has only a, and starts epoch 3. */
function afterElection(): { readonly ghost: Ghost; readonly partition: PartitionGhost } {
  const ghost = new Ghost();
  const partition = new PartitionGhost({ flushed: true, hasRetention: false });
  ghost.partitions.set(KEY, partition);
  for (const [offset, value] of ['a', 'b', 'c'].entries()) {
    logged(ghost, 1, [[1, value]]);
    partition.witness('acknowledged', { offset, value });
  }
  logged(ghost, 2, [[1, 'a']]);
  partition.beginUncleanEpoch(3, ghost.log(2, KEY), ghost.logsOf(KEY));
  return { ghost, partition };
}

test('unclean election: exactly the records that the new leader lacks are lost', () => {
  const { ghost, partition } = afterElection();
  expect(['a', 'b', 'c'].map((value) => partition.isLost(value))).toEqual([false, true, true]);
  expect(partition.witnessed).toEqual([0]);
  expect(partition.trueHighWatermark).toBe(1);
  expect([1, 2].map((brokerId) => ghost.isOutdated(KEY, brokerId))).toEqual([true, false]);
});

test('unclean election: a late acknowledgement of the old leader does not count, the same record written again does', () => {
  const { ghost, partition } = afterElection();
  partition.witness('acknowledged', { offset: 1, value: 'b' });
  expect(partition.trueHighWatermark).toBe(1);
  const [added] = ghost.log(2, KEY).append(batch(1, 3, 'b'));
  if (added !== undefined) partition.appended({ offset: added.offset, ...added.record });
  partition.witness('acknowledged', { offset: 1, value: 'b' });
  expect(partition.trueHighWatermark).toBe(2);
});

test('unclean election: later records of the old leader are lost, copies of the new log are not', () => {
  const { partition } = afterElection();
  partition.appended({ offset: 3, epoch: 1, value: 'd' });
  partition.appended({ offset: 0, epoch: 1, value: 'a' });
  expect(['a', 'd'].map((value) => partition.isLost(value))).toEqual([false, true]);
});

test('unclean election: records that the recovery of a quorum brings back count again, also after they are copied', () => {
  const { ghost, partition } = afterElection();
  partition.regain(ghost.log(1, KEY));
  partition.appended({ offset: 1, epoch: 1, value: 'b' });
  partition.appended({ offset: 3, epoch: 1, value: 'd' });
  partition.witness('committed', { offset: 1, value: 'b' });
  expect(['b', 'c', 'd'].map((value) => partition.isLost(value))).toEqual([false, false, true]);
  expect(partition.witnessed).toEqual([0, 1]);
});

test('unclean election: a record can be lost at its acknowledged offset, and remain at that of an earlier attempt', () => {
  const ghost = new Ghost();
  const partition = new PartitionGhost({ flushed: true, hasRetention: false });
  ghost.partitions.set(KEY, partition);
  logged(ghost, 1, [
    [1, 'a'],
    [1, 'b'],
  ]);
  partition.witness('acknowledged', { offset: 1, value: 'b' });
  logged(ghost, 2, [[1, 'b']]);
  partition.beginUncleanEpoch(3, ghost.log(2, KEY), ghost.logsOf(KEY));
  partition.appended({ offset: 0, epoch: 1, value: 'b' });
  expect(partition.isLost('b')).toBe(false);
  expect([0, 1].map((offset) => partition.isLostAt({ offset, value: 'b' }))).toEqual([false, true]);
  // A late acknowledgement of the old leader does not count either.
  partition.witness('acknowledged', { offset: 1, value: 'b' });
  expect(partition.trueHighWatermark).toBe(0);
});

test('unclean election: an earlier attempt at the same offset replaces the replicated one, with its epoch', () => {
  const ghost = new Ghost();
  const partition = new PartitionGhost({ flushed: true, hasRetention: false });
  logged(ghost, 1, [
    [0, 'a'],
    [1, 'b'],
  ]);
  for (const record of ghost.log(1, KEY).records()) partition.replicated(record.offset, record, 7);
  logged(ghost, 2, [
    [0, 'a'],
    [0, 'b'],
  ]);
  const faultOfCopy = (brokerId: number): string | undefined => {
    const [manifest, log] = [TierManifest.create({ start: 0, end: 2 }), ghost.log(brokerId, KEY)];
    return prefixFault({ tierId: 'tier', manifest, log, extents: [], objects: new Set(), faults: [] }, 2, partition);
  };
  expect([1, 2].map(faultOfCopy)).toEqual([undefined, 'offset 1 has b of epoch 0, but b of epoch 1 was replicated']);
  partition.beginUncleanEpoch(3, ghost.log(2, KEY), ghost.logsOf(KEY));
  expect([1, 2].map(faultOfCopy)).toEqual(['offset 1 has b of epoch 1, but b of epoch 0 was replicated', undefined]);
  expect(partition.isLostAt({ offset: 1, value: 'b' })).toBe(false);
  expect(partition.endAt(8)).toBe(2);
});

test('unclean election: while its topic is being deleted, only a replica that was outdated may still truncate', () => {
  const { ghost, partition } = afterElection();
  partition.outdated.add(1);
  ghost.everKnown.set(KEY, partition);
  ghost.partitions.delete(KEY);
  expect([1, 2].map((brokerId) => ghost.isOutdated(KEY, brokerId))).toEqual([true, false]);
});
