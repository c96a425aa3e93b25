import { pureChecksum, utf8Encode } from '@moldau/base';
import {
  BATCH_HEADER_BYTES,
  BatchBuilder,
  compress,
  isChecksumRight,
  parseBatchHeader,
  readBatchRecords,
  withRecords,
} from '@moldau/records';
import { Scheduler, SimCompression, SimProcess, SimRandom, SimTimers } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { BatchTrimmer } from '../../src/delivery/batch-trimmer.ts';

const ACQUIRED = [
  { first: 3, end: 5, deliveryCount: 1 },
  { first: 99, end: 120, deliveryCount: 2 },
];

function newBatch(prefix = ''): Uint8Array {
  const builder = new BatchBuilder();
  const random = new SimRandom(1);
  for (let index = 0; index < 100; index++) {
    const value = utf8Encode(`${prefix}${index} ${Array.from({ length: 12 }, () => random.uint32())}`);
    builder.append({ key: null, value, headers: [{ name: 'h', value }] }, 1000 + index);
  }
  return builder.finish(pureChecksum);
}

function setUp() {
  const scheduler = new Scheduler(new SimRandom(1));
  const timers = new SimTimers(new SimProcess(scheduler, { name: 'broker' }).start(), new SimRandom(2));
  const checked = { bytes: 0 };
  const crc32c = (bytes: Uint8Array, previous?: number): number => {
    checked.bytes += bytes.length;
    return pureChecksum.crc32c(bytes, previous);
  };
  const stopProcess = (reason: unknown): never => {
    throw reason;
  };
  const ports = {
    timers,
    compression: new SimCompression(timers, new SimRandom(3)),
    checksum: { crc32c },
    stopProcess,
  };
  return { scheduler, ports, checked, trimmer: new BatchTrimmer(ports) };
}

function recordsOf(batch: Uint8Array): unknown[] {
  const header = parseBatchHeader(batch);
  expect(isChecksumRight(batch, header, pureChecksum, 0)).toBe(true);
  return readBatchRecords(batch, header, 0);
}

const acquiredOf = (batch: Uint8Array): unknown[] => recordsOf(batch).filter((_, at) => [3, 4, 99].includes(at));

test('trimmed batch: it has exactly the acquired records, with their offsets and times', () => {
  const batch = newBatch();
  expect(recordsOf(setUp().trimmer.trim('t/0', batch, ACQUIRED))).toEqual(acquiredOf(batch));
});

test('trimmed batch: a damaged one gets no new checksum', () => {
  const batch = newBatch().fill(0x21, -1);
  expect(setUp().trimmer.trim('t/0', batch, ACQUIRED)).toBe(batch);
});

test('trimmed batch: damage after the first delivery does not reach the member', () => {
  const [{ trimmer }, batch] = [setUp(), newBatch()];
  trimmer.trim('t/0', batch, ACQUIRED);
  expect(recordsOf(trimmer.trim('t/0', batch.fill(0x21, -1), ACQUIRED))).toEqual(acquiredOf(newBatch()));
  // The same header in another partition does not lead to this one's records.
  expect(trimmer.trim('u/0', batch, ACQUIRED)).toBe(batch);
  for (let round = 0; round < 2; round++) trimmer.sweep();
  expect(trimmer.trim('t/0', batch, ACQUIRED)).toBe(batch);
});

test('trimmed batch: another batch at the same offset has its own records', () => {
  const { trimmer } = setUp();
  for (const batch of [newBatch('a'), newBatch('b')])
    expect(recordsOf(trimmer.trim('t/0', batch, ACQUIRED))).toEqual(acquiredOf(batch));
});

test('trimmed batch: delivering its records one by one checks its bytes less than three times', () => {
  const [{ trimmer, checked }, batch] = [setUp(), newBatch()];
  const delivered = Array.from({ length: 100 }, (_, first) =>
    recordsOf(trimmer.trim('t/0', batch, [{ first, end: first + 1, deliveryCount: 1 }])),
  );
  expect(delivered.flat()).toEqual(recordsOf(batch));
  expect(checked.bytes).toBeLessThan(3 * batch.length);
});

test('trimmed batch: a compressed one is whole until it is decompressed', async () => {
  const [{ trimmer, ports, scheduler }, plain] = [setUp(), newBatch()];
  const records = await scheduler.settle(compress(ports, 'gzip', plain.subarray(BATCH_HEADER_BYTES), -1));
  const batch = withRecords(plain, records, 'gzip', pureChecksum);
  expect(trimmer.trim('t/0', batch, ACQUIRED)).toBe(batch);
  await scheduler.run({});
  expect(recordsOf(trimmer.trim('t/0', batch, ACQUIRED))).toEqual(acquiredOf(plain));
});
