import { expect, test } from 'vitest';
import { PartitionReader } from '../../../../src/core/consumer/fetch/partition-reader.ts';

// KIP-320: a committed offset is stored with the leader epoch of the record before it.

function readerAt(offset: number, leaderEpoch: number): PartitionReader {
  const reader = new PartitionReader('t', 0, { start: 'earliest' });
  reader.startAt(offset, leaderEpoch);
  return reader;
}

test('partition reader: sends the leader epoch of a committed offset to the leader', () => {
  const reader = readerAt(7, 3);
  expect(reader.place).toEqual({ offset: 7, leaderEpoch: 3 });
  expect({ offset: reader.receiveOffset, epoch: reader.receiveEpoch }).toEqual({ offset: 7, epoch: 3 });
});

test('partition reader: detects that the log was truncated below a committed offset', () => {
  expect(readerAt(7, 3).diverged(2, 5)).toBe('truncated');
});

test('partition reader: fetches without an epoch if the leader no longer has one that old', () => {
  const reader = readerAt(7, 3);
  expect(reader.diverged(-1, -1)).toBe('unchecked');
  expect(reader.receiveEpoch).toBe(-1);
  expect(reader.place).toEqual({ offset: 7, leaderEpoch: -1 });
});

test('partition reader: a seek to an offset sets the position, and a seek to the end leaves it unknown', () => {
  const reader = readerAt(7, 3);
  reader.seek(2n);
  expect(reader.place).toEqual({ offset: 2, leaderEpoch: -1 });
  reader.seek('latest');
  expect(reader.place).toBeUndefined();
});
