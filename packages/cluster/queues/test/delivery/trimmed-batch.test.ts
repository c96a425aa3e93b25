import { pureChecksum, utf8Encode } from '@moldau/base';
import { BatchBuilder, isChecksumRight, parseBatchHeader, readBatchRecords } from '@moldau/records';
import { expect, test } from 'vitest';
import { trimmedBatch } from '../../src/delivery/trimmed-batch.ts';

const ACQUIRED = [
  { first: 3, end: 5, deliveryCount: 1 },
  { first: 99, end: 120, deliveryCount: 2 },
];

function newBatch(): Uint8Array {
  const builder = new BatchBuilder();
  for (let index = 0; index < 100; index++) {
    const value = utf8Encode(`${index}`.padEnd(100));
    builder.append({ key: null, value, headers: [{ name: 'h', value }] }, 1000 + index);
  }
  return builder.finish(pureChecksum);
}

test('trimmed batch: it has exactly the acquired records, with their offsets and times', () => {
  const batch = newBatch();
  const all = readBatchRecords(batch, parseBatchHeader(batch), 0);
  const trimmed = trimmedBatch(batch, ACQUIRED, pureChecksum);
  const header = parseBatchHeader(trimmed);
  expect(isChecksumRight(trimmed, header, pureChecksum, 0)).toBe(true);
  expect(readBatchRecords(trimmed, header, 0)).toEqual([all[3], all[4], all[99]]);
});

test('trimmed batch: a damaged one gets no new checksum', () => {
  const batch = newBatch().fill(0x21, -1);
  expect(trimmedBatch(batch, ACQUIRED, pureChecksum)).toBe(batch);
});
