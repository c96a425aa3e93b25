import { pureChecksum, utf8Encode } from '@moldau/base';
import {
  BatchBuilder,
  type BatchOptions,
  type Codec,
  compress,
  decompressedRecords,
  isChecksumRight,
  markerBatch,
  markerIn,
  parseBatchHeader,
  readRecords,
  withRecords,
} from '@moldau/records';
import { Scheduler, SimClock, SimCompression, SimProcess, SimRandom, SimTimers } from '@moldau/sim-host';
import { describe, expect, test } from 'vitest';
import { cleanedBatch, deleteHorizonMs, type KeepRules } from '../../src/compaction/cleaned-batch.ts';
import { KeyDigest } from '../../src/compaction/key-digest.ts';
import { OffsetMap } from '../../src/compaction/offset-map.ts';
import { TombstoneGuard } from '../../src/compaction/tombstone-guard.ts';

const random = new SimRandom('batch');
const scheduler = new Scheduler(random.fork('scheduler'));
const life = new SimProcess(scheduler, { name: 'broker-1' }).start();
const timers = new SimTimers(life, random.fork('timers'));
const ports = {
  timers,
  compression: new SimCompression(timers, random.fork('compression')),
  checksum: pureChecksum,
  clock: new SimClock(life),
};

type Pair = readonly [key: string | null, value: string | null];

async function batchOf(pairs: readonly Pair[], codec?: Codec, options: BatchOptions = {}): Promise<Uint8Array> {
  const builder = new BatchBuilder({ baseOffset: 100, ...options });
  for (const [index, [key, value]] of pairs.entries()) {
    const headers = [{ name: 'h', value: utf8Encode(String(index)) }];
    const data = {
      key: key === null ? null : utf8Encode(key),
      value: value === null ? null : utf8Encode(value),
      headers,
    };
    builder.append(data, 5_000 + index);
  }
  const batch = builder.finish(pureChecksum);
  if (codec === undefined) return batch;
  const records = await scheduler.settle(compress(ports, codec, batch.subarray(61), 3));
  return withRecords(batch, records, codec, pureChecksum);
}

/** @param last last offsets of keys */
function survivalOf(last: Readonly<Record<string, number>>, changes: Partial<KeepRules> = {}): KeepRules {
  const map = new OffsetMap(KeyDigest.random(random), { bytesMax: 10_000, keysMax: 100 });
  for (const [key, offset] of Object.entries(last)) map.put(utf8Encode(key), offset);
  const never = (): boolean => false;
  const rules = { isNeeded: never, isAborted: never, isEmptied: never, guard: new TombstoneGuard(0, () => map) };
  return { map, mapEnd: 1_000, nowMs: 10_000, tombstoneMs: 500, ...rules, ...changes };
}

async function clean(batch: Uint8Array, survival: KeepRules): Promise<Uint8Array | undefined> {
  return await scheduler.settle(cleanedBatch(ports, batch, parseBatchHeader(batch), survival));
}

async function shown(batch: Uint8Array | undefined): Promise<string[]> {
  if (batch === undefined) return ['gone'];
  const header = parseBatchHeader(batch);
  expect(isChecksumRight(batch, header, pureChecksum)).toBe(true);
  const plain = await scheduler.settle(decompressedRecords(ports, batch, header));
  return readRecords(plain, header).map(({ offset, timestampMs, key, value, headers }) => {
    const text = (bytes: Uint8Array | null): string => (bytes === null ? 'null' : new TextDecoder().decode(bytes));
    return `${offset} ${timestampMs} ${text(key)}=${text(value)} ${text(headers[0]?.value ?? null)}`;
  });
}

describe('cleaned batch', () => {
  test.each([undefined, 'gzip', 'snappy', 'lz4', 'zstd'] as const)(
    'keeps the last record of each key with its offset, time, headers and codec: %s',
    async (codec) => {
      const producer = { producerId: 7, producerEpoch: 2, baseSequence: 40 };
      const batch = await batchOf(
        [
          ['a', '1'],
          ['b', '2'],
          ['a', '3'],
          ['c', '4'],
        ],
        codec,
        { producer },
      );
      const before = parseBatchHeader(batch);
      const cleaned = await clean(batch, survivalOf({ a: 102, b: 200 }));
      expect(await shown(cleaned)).toEqual(['102 5002 a=3 2', '103 5003 c=4 3']);
      const { crc, sizeBytes, recordCount, ...rest } = parseBatchHeader(cleaned ?? batch);
      expect([crc !== before.crc, sizeBytes < before.sizeBytes || codec !== undefined, recordCount]).toEqual([
        true,
        true,
        2,
      ]);
      const { crc: _, sizeBytes: __, recordCount: ___, ...restBefore } = before;
      expect(rest).toEqual(restBefore);
    },
  );

  test('has the highest timestamp of the records that are left', async () => {
    const cleaned = await clean(
      await batchOf([
        ['a', '1'],
        ['b', '2'],
      ]),
      survivalOf({ b: 200 }),
    );
    expect(parseBatchHeader(cleaned ?? new Uint8Array()).maxTimestamp).toBe(5_000);
  });

  test('is the same bytes when all records stay', async () => {
    const batch = await batchOf(
      [
        ['a', '1'],
        ['b', '2'],
      ],
      'gzip',
    );
    expect(await clean(batch, survivalOf({ a: 100 }))).toBe(batch);
  });

  test('goes when no record is left, unless its offsets or sequence are needed', async () => {
    const batch = await batchOf(
      [
        ['a', '1'],
        ['b', null],
      ],
      'lz4',
    );
    const last = { a: 200, b: 200 };
    expect(await clean(batch, survivalOf(last))).toBeUndefined();
    const empty = await clean(batch, survivalOf(last, { isNeeded: () => true }));
    expect(parseBatchHeader(empty ?? batch)).toMatchObject({ baseOffset: 100, lastOffsetDelta: 1, recordCount: 0 });
    expect(await clean(empty ?? batch, survivalOf(last))).toBeUndefined();
    expect(await clean(empty ?? batch, survivalOf(last, { isNeeded: () => true }))).toBe(empty);
  });

  test('loses its records without a key', async () => {
    expect(
      await shown(
        await clean(
          await batchOf([
            [null, '1'],
            ['b', '2'],
          ]),
          survivalOf({}),
        ),
      ),
    ).toEqual(['101 5001 b=2 1']);
  });

  test.each([undefined, 'zstd'] as const)('keeps tombstones until its delete horizon: %s', async (codec) => {
    const batch = await batchOf(
      [
        ['a', null],
        ['b', '2'],
      ],
      codec,
    );
    const first = (await clean(batch, survivalOf({ a: 100, b: 101 }))) ?? batch;
    expect(deleteHorizonMs(parseBatchHeader(batch))).toBeUndefined();
    expect(deleteHorizonMs(parseBatchHeader(first))).toBe(10_500);
    expect(await shown(first)).toEqual(['100 5000 a=null 0', '101 5001 b=2 1']);
    expect(await clean(first, survivalOf({}, { nowMs: 10_499 }))).toBe(first);
    expect(await shown(await clean(first, survivalOf({}, { nowMs: 10_500 })))).toEqual(['101 5001 b=2 1']);
  });

  test('counts the time of tombstones anew when a leader has set the delete horizon', async () => {
    const batch = await batchOf([['a', null]]);
    const fromLeader = (await clean(batch, survivalOf({ a: 100 }))) ?? batch;
    // The clock of this replica is hours ahead of the leader's.
    const later = { nowMs: 10_000_000, isFromLeader: true };
    const own = (await clean(fromLeader, survivalOf({}, later))) ?? batch;
    const { tombstoneMs } = survivalOf({});
    expect(deleteHorizonMs(parseBatchHeader(own))).toBe(10_000_000 + tombstoneMs);
    expect(await shown(own)).toEqual(['100 5000 a=null 0']);
    const beyond = (await clean(fromLeader, survivalOf({}, { ...later, mapEnd: 100 }))) ?? batch;
    expect(deleteHorizonMs(parseBatchHeader(beyond))).toBe(10_000_000 + tombstoneMs);
    expect(await clean(own, survivalOf({}, { nowMs: 10_000_000 }))).toBe(own);
  });

  test('keeps what lies beyond the map, and sets no horizon when earlier values may remain', async () => {
    const batch = await batchOf([
      ['a', '1'],
      ['b', '2'],
      ['a', null],
    ]);
    const cleaned = (await clean(batch, survivalOf({ a: 100, b: 300 }, { mapEnd: 102 }))) ?? batch;
    expect(await shown(cleaned)).toEqual(['100 5000 a=1 0', '102 5002 a=null 2']);
    expect(deleteHorizonMs(parseBatchHeader(cleaned))).toBeUndefined();
    expect(await clean(batch, survivalOf({ a: 300, b: 300 }, { mapEnd: 100 }))).toBe(batch);
  });

  test('goes when its transaction was aborted, unless its sequence is needed', async () => {
    const producer = { producerId: 7, producerEpoch: 2, baseSequence: 40 };
    const batch = await batchOf([['a', '1']], undefined, { producer, transactional: true });
    const isAborted = (): boolean => true;
    expect(await clean(batch, survivalOf({}, { isAborted }))).toBeUndefined();
    const needed = await clean(batch, survivalOf({}, { isAborted, isNeeded: () => true }));
    expect(parseBatchHeader(needed ?? batch)).toMatchObject({ recordCount: 0, baseSequence: 40 });
  });

  test('is a marker that outlives the batches of its transaction for the time of a tombstone', async () => {
    const marker = markerBatch(
      { outcome: 'abort', coordinatorEpoch: 1, transaction: { firstOffset: 4, stableOffset: 9 } },
      { producerId: 7, producerEpoch: 2 },
      5_000,
      pureChecksum,
    );
    expect(await clean(marker, survivalOf({}))).toBe(marker);
    const isEmptied = (): boolean => true;
    expect(await clean(marker, survivalOf({}, { isEmptied, isNeeded: () => true }))).toBe(marker);
    const dated = (await clean(marker, survivalOf({}, { isEmptied }))) ?? marker;
    const header = parseBatchHeader(dated);
    expect([deleteHorizonMs(header), isChecksumRight(dated, header, pureChecksum)]).toEqual([10_500, true]);
    expect(markerIn(dated, header)).toEqual(markerIn(marker, parseBatchHeader(marker)));
    expect(await clean(dated, survivalOf({}, { isEmptied, nowMs: 10_499 }))).toBe(dated);
    expect(await clean(dated, survivalOf({}, { isEmptied, nowMs: 10_500 }))).toBeUndefined();
    for (const held of [marker, dated])
      expect(await clean(held, survivalOf({}, { isEmptied, nowMs: 10_500, cleanableEnd: 0 }))).toBe(held);
  });

  test('keeps all 64 bits of its base timestamp', async () => {
    const nanoseconds = 1_700_000_000_000_000_001n;
    const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset);
    const batch = await batchOf([
      ['a', '1'],
      ['a', null],
    ]);
    viewOf(batch).setBigInt64(27, nanoseconds);
    const cleaned = (await clean(batch, survivalOf({ a: 101 }))) ?? batch;
    expect([parseBatchHeader(cleaned).recordCount, viewOf(cleaned).getBigInt64(27)]).toEqual([1, nanoseconds]);
  });

  test('is kept when it has a control record that is no marker', async () => {
    const producer = { producerId: 7, producerEpoch: 2, baseSequence: -1 };
    const batch = await batchOf([['type', 'unknown']], undefined, { producer, transactional: true, control: true });
    expect(await clean(batch, survivalOf({}, { isEmptied: () => true }))).toBe(batch);
  });

  test('is kept when its records cannot be read', async () => {
    const batch = await batchOf([
      ['a', '1'],
      ['b', '2'],
    ]);
    const broken = withRecords(batch, Uint8Array.of(1, 2, 3), undefined, pureChecksum);
    expect(await clean(broken, survivalOf({ a: 300, b: 300 }))).toBe(broken);
    const garbage = withRecords(batch, Uint8Array.of(1, 2, 3), 'gzip', pureChecksum);
    expect(await clean(garbage, survivalOf({ a: 300, b: 300 }))).toBe(garbage);
  });
});
