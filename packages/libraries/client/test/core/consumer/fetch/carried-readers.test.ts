import { expect, test } from 'vitest';
import { CarriedReaders } from '../../../../src/core/consumer/fetch/carried-readers.ts';
import { PartitionReader } from '../../../../src/core/consumer/fetch/partition-reader.ts';

test.each([
  [50_000, { paused: true, start: 'latest' }],
  [3_600_000, { paused: false, start: 'earliest' }],
])('carried readers: a partition that comes back after %i ms has %o', (nowMs, expected) => {
  const old = new PartitionReader('t', 0, { start: 'latest' });
  old.paused = true;
  const carried = new CarriedReaders();
  carried.keep([{ reader: old, committed: undefined }], 0);
  carried.passOn([], { nowMs: 1_000, keepsPauses: true });
  const reader = new PartitionReader('t', 0, { start: 'earliest' });
  carried.passOn([{ reader, committed: undefined }], { nowMs, keepsPauses: true });
  expect(reader).toMatchObject(expected);
});
