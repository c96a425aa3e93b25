import { MalformedBytesError, pureChecksum, RequestError, utf8Encode } from '@moldau/base';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  assignBatch,
  BATCH_HEADER_BYTES,
  BatchBuilder,
  batchBytesAt,
  batchCodecAt,
  batchEndOffset,
  batchesCrc32c,
  batchMagicAt,
  decodeMarker,
  encodeMarker,
  isAppendTime,
  isChecksumRight,
  isControl,
  isTransactional,
  parseBatchHeader,
  producedBatches,
  type RecordData,
  readBatchRecords,
  sequenceAfter,
  splitBatches,
  TIMESTAMP_END_MS,
  validateBatches,
  wholeBatchesBytes,
  withAppendTime,
  withRecords,
} from '../src/index.ts';

function record(key: string | null, value: string | null): RecordData {
  return {
    key: key === null ? null : utf8Encode(key),
    value: value === null ? null : utf8Encode(value),
    headers: [],
  };
}

function batchOf(values: readonly string[], timestampMs = 1000): Uint8Array<ArrayBuffer> {
  const builder = new BatchBuilder({ producer: { producerId: 7, producerEpoch: 1, baseSequence: 3 } });
  for (const value of values) builder.append(record(null, value), timestampMs);
  return builder.finish(pureChecksum);
}

function hex(bytes: Uint8Array): string {
  return [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

describe('record batch format', () => {
  test('a batch with one record has the specified fields', () => {
    const builder = new BatchBuilder({ producer: { producerId: 5, producerEpoch: 2, baseSequence: 9 } });
    builder.append({ key: utf8Encode('k'), value: null, headers: [{ name: 'h', value: new Uint8Array(0) }] }, 1000);
    const bytes = builder.finish(pureChecksum);
    const record = ['14', '00', '00', '00', '026b', '01', '02', '0268', '00'];
    const fields = [
      ['base offset', '0000000000000000'],
      ['length', '0000003c'],
      ['leader epoch', 'ffffffff'],
      ['magic', '02'],
      ['crc', hex(bytes.subarray(17, 21))],
      ['attributes', '0000'],
      ['last offset delta', '00000000'],
      ['base timestamp', '00000000000003e8'],
      ['max timestamp', '00000000000003e8'],
      ['producer id', '0000000000000005'],
      ['producer epoch', '0002'],
      ['base sequence', '00000009'],
      ['record count', '00000001'],
      ['record', record.join('')],
    ];
    expect(hex(bytes)).toBe(fields.map(([, value]) => value).join(''));
  });

  test('a record with only a value takes six more bytes', () => {
    const body = hex(batchOf(['hello']).subarray(BATCH_HEADER_BYTES));
    expect(body).toBe('160000' + '00' + '01' + '0a68656c6c6f' + '00');
  });

  test('the fields assigned by the leader do not affect the checksum', () => {
    const bytes = batchOf(['a', 'b']);
    assignBatch(bytes, 0, { baseOffset: 2 ** 40 + 3, leaderEpoch: 12 });
    const header = parseBatchHeader(bytes);
    expect(header).toMatchObject({ baseOffset: 2 ** 40 + 3, leaderEpoch: 12 });
    expect(batchEndOffset(header)).toBe(2 ** 40 + 5);
    expect(isChecksumRight(bytes, header, pureChecksum)).toBe(true);
  });
});

const recordArbitrary: fc.Arbitrary<RecordData> = fc.record({
  key: fc.option(fc.uint8Array({ maxLength: 20 })),
  value: fc.option(fc.uint8Array({ maxLength: 200 })),
  headers: fc.array(
    fc.record({ name: fc.string({ maxLength: 10 }), value: fc.option(fc.uint8Array({ maxLength: 10 })) }),
    {
      maxLength: 3,
    },
  ),
});

/** Records from a program without types. */
const UNWRITABLE: readonly RecordData[] = [
  { value: 'text' },
  { value: [1, 2] },
  { value: undefined },
  { key: 7 },
  { headers: [{ name: 'h', value: 5 }] },
  { headers: [{ name: 'h', value: 'text' }] },
  { headers: [{ name: 5, value: null }] },
].map((fields) => ({ ...record('k', 'v'), ...fields }) as unknown as RecordData);

describe('record batch validation', () => {
  test('records survive encoding and decoding, and null differs from empty', async () => {
    const timed = fc.tuple(recordArbitrary, fc.integer({ min: -1, max: 2 ** 50 }));
    await fc.assert(
      fc.property(fc.array(timed, { minLength: 1, maxLength: 20 }), (records) => {
        const builder = new BatchBuilder();
        let sizeExpected = 0;
        for (const [data, timestampMs] of records) {
          sizeExpected = builder.sizeBytesWith(data, timestampMs);
          builder.append(data, timestampMs);
        }
        const bytes = builder.finish(pureChecksum);
        expect(bytes.length).toBe(sizeExpected);
        const header = parseBatchHeader(bytes);
        expect(header.maxTimestamp).toBe(Math.max(...records.map(([, timestampMs]) => timestampMs)));
        const read = readBatchRecords(bytes, header);
        expect(read.map(({ key, value, headers }) => ({ key, value, headers }))).toEqual(records.map(([data]) => data));
        expect(read.map((each) => each.timestampMs)).toEqual(records.map(([, timestampMs]) => timestampMs));
      }),
    );
  });

  test('a record that cannot be written leaves the batch unchanged', async () => {
    const good = fc.tuple(recordArbitrary, fc.integer({ min: -1, max: TIMESTAMP_END_MS - 1 }));
    const bad: fc.Arbitrary<[RecordData, number]> = fc.oneof(
      fc.tuple(recordArbitrary, fc.constantFrom(TIMESTAMP_END_MS, Number.MAX_SAFE_INTEGER, -2, 1.5, Number.NaN)),
      fc.tuple(fc.constantFrom(...UNWRITABLE), fc.nat()),
    );
    const step = fc.oneof(
      good.map((each) => ({ ok: true, each })),
      bad.map((each) => ({ ok: false, each })),
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 20 }), good, (steps, last) => {
        const builder = new BatchBuilder();
        const expected = new BatchBuilder();
        for (const { ok, each } of [...steps, { ok: true, each: last }]) {
          if (!ok) {
            expect(() => builder.append(...each)).toThrow();
            continue;
          }
          builder.append(...each);
          expected.append(...each);
        }
        expect(hex(builder.finish(pureChecksum))).toBe(hex(expected.finish(pureChecksum)));
      }),
    );
  });

  test('every truncated batch is rejected', () => {
    const bytes = batchOf(['one', 'two', 'three']);
    for (let length = 1; length < bytes.length; length++) {
      expect(() => splitBatches(bytes.subarray(0, length))).toThrow(MalformedBytesError);
      expect(wholeBatchesBytes(bytes.subarray(0, length))).toBe(0);
    }
    expect(wholeBatchesBytes(bytes)).toBe(bytes.length);
  });

  test('every flipped bit is detected, except in the fields that the leader assigns', () => {
    const intact = batchOf(['one', 'two']);
    for (let bit = 0; bit < intact.length * 8; bit++) {
      const bytes = intact.slice();
      bytes[bit >> 3] = (bytes[bit >> 3] ?? 0) ^ (1 << (bit & 7));
      const assignedByLeader = bit < 8 * 8 || (bit >= 12 * 8 && bit < 16 * 8);
      let rejected = false;
      try {
        validateBatches(bytes, pureChecksum);
      } catch (error) {
        expect(error).toBeInstanceOf(RequestError);
        rejected = true;
      }
      if (!rejected) expect(assignedByLeader).toBe(true);
    }
  });

  test('random bytes are rejected', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 300 }), (bytes) => {
        expect(() => validateBatches(bytes, pureChecksum)).toThrow(RequestError);
      }),
    );
  });

  test('corrupted records with a matching header are rejected when they are read', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.integer({ min: 0, max: 255 }), (at, byte) => {
        const bytes = batchOf(['one', 'two', 'three']);
        bytes[BATCH_HEADER_BYTES + (at % (bytes.length - BATCH_HEADER_BYTES))] = byte;
        try {
          readBatchRecords(bytes, parseBatchHeader(bytes));
        } catch (error) {
          expect(error).toBeInstanceOf(MalformedBytesError);
        }
      }),
    );
  });

  const rejections: [string, RequestError['code'], (bytes: Uint8Array) => void][] = [
    ['magic 1', 'CORRUPT_MESSAGE', (bytes) => new DataView(bytes.buffer).setInt8(16, 1)],
    ['a negative length', 'CORRUPT_MESSAGE', (bytes) => new DataView(bytes.buffer).setInt32(8, -5)],
    ['more records than offsets', 'CORRUPT_MESSAGE', (bytes) => new DataView(bytes.buffer).setInt32(57, 3)],
    ['a last offset delta below zero', 'CORRUPT_MESSAGE', (bytes) => new DataView(bytes.buffer).setInt32(23, -1)],
    ['a producer without a sequence', 'CORRUPT_MESSAGE', (bytes) => new DataView(bytes.buffer).setInt32(53, -1)],
    ['a timestamp beyond 53 bits', 'CORRUPT_MESSAGE', (bytes) => new DataView(bytes.buffer).setInt32(27, 2 ** 30)],
    ['a wrong checksum', 'CORRUPT_MESSAGE', (bytes) => new DataView(bytes.buffer).setUint8(70, 0x7f)],
  ];
  test.each(rejections)('%s is rejected as %s', (_, code, damage) => {
    const bytes = batchOf(['one', 'two']);
    damage(bytes);
    expect(() => validateBatches(bytes, pureChecksum)).toThrow(expect.objectContaining({ code }));
  });

  test("a batch above the topic's limit is rejected with both sizes", () => {
    const bytes = batchOf(['x'.repeat(100)]);
    expect(() => producedBatches(bytes, pureChecksum, 100)).toThrow(/max.message.bytes is 100/);
  });

  test('an empty request is rejected', () => {
    expect(() => validateBatches(new Uint8Array(0), pureChecksum)).toThrow(RequestError);
    expect(() => producedBatches(new Uint8Array(0), pureChecksum, 100)).toThrow(RequestError);
  });
});

test('record batches: the append time is set in the bytes and in the returned headers', () => {
  const first = batchOf(['a']);
  const bytes = new Uint8Array([...first, ...batchOf(['b', 'c'])]);
  const stamped = withAppendTime({ bytes, batches: splitBatches(bytes) }, 2 ** 40 + 7, pureChecksum);
  expect(stamped.batches).toEqual(splitBatches(bytes));
  for (const { header, position } of stamped.batches) {
    expect([isAppendTime(header), header.maxTimestamp]).toEqual([true, 2 ** 40 + 7]);
    expect(isChecksumRight(bytes, header, pureChecksum, position)).toBe(true);
  }
});

test('record batches: single fields can be read before a batch is parsed', () => {
  const first = batchOf(['a']);
  const bytes = new Uint8Array([...first, ...withRecords(first, new Uint8Array(300), 'zstd', pureChecksum)]);
  expect([0, first.length].map((at) => batchBytesAt(bytes, at))).toEqual([first.length, BATCH_HEADER_BYTES + 300]);
  expect([0, first.length].map((at) => batchCodecAt(bytes, at))).toEqual([0, 4]);
  expect([0, first.length, bytes.length].map((at) => batchMagicAt(bytes, at))).toEqual([2, 2, undefined]);
  new DataView(bytes.buffer).setInt32(8, -20);
  expect(batchBytesAt(bytes)).toBe(-8);
});

test('record batches: a range of bytes is split into its batches', () => {
  const first = batchOf(['a']);
  const second = batchOf(['b', 'c']);
  const bytes = new Uint8Array([...first, ...second]);
  expect(splitBatches(bytes).map(({ position, header }) => [position, header.recordCount])).toEqual([
    [0, 1],
    [first.length, 2],
  ]);
  expect(wholeBatchesBytes(bytes.subarray(0, bytes.length - 1))).toBe(first.length);
});

test('record batches: the joined checksum is that of the bytes as they were verified', () => {
  const batches = [batchOf(['a']), batchOf(['b'.repeat(20_000), 'c']), batchOf(['d'])];
  const bytes = new Uint8Array(batches.flatMap((batch) => [...batch]));
  const crc = pureChecksum.crc32c(bytes, 5);
  expect(batchesCrc32c(bytes, pureChecksum, 5)).toBe(crc);
  // Changed in memory since then: the checksum is still that of the verified bytes.
  bytes[(batches[0]?.length ?? 0) + 10_000] = 0;
  expect(batchesCrc32c(bytes, pureChecksum, 5)).toBe(crc);
});

test('control batch: the end of a transaction is a batch with one marker', () => {
  const builder = new BatchBuilder({
    producer: { producerId: 5, producerEpoch: 2, baseSequence: -1 },
    transactional: true,
    control: true,
  });
  builder.append(encodeMarker({ outcome: 'commit', coordinatorEpoch: 4 }), 1000);
  const bytes = builder.finish(pureChecksum);
  const header = parseBatchHeader(bytes);
  expect([isControl(header), isTransactional(header)]).toEqual([true, true]);
  expect(readBatchRecords(bytes, header).map(decodeMarker)).toEqual([{ outcome: 'commit', coordinatorEpoch: 4 }]);
  expect(() => decodeMarker(record('kk', 'v'))).toThrow(MalformedBytesError);
});

test('sequences continue at zero behind 2^31 - 1', () => {
  expect(sequenceAfter(2 ** 31 - 1, 1)).toBe(0);
  expect(sequenceAfter(2 ** 31 - 2, 5)).toBe(3);
});
