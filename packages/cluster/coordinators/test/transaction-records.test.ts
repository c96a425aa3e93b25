import { ByteWriter, MalformedBytesError, utf8Encode } from '@moldau/base';
import { expect, test } from 'vitest';
import type { Transaction } from '../src/transactions/transaction.ts';
import { decodeTransactionRecord, encodeTransactionRecord } from '../src/transactions/transaction-records.ts';

const PREPARED: Transaction = {
  state: 'PrepareCommit',
  producerId: 7,
  producerEpoch: 32_767,
  previous: { producerId: 7, producerEpoch: 32_766 },
  nextProducerId: 2 ** 40,
  isEpochRaised: true,
  timeoutMs: 60_000,
  partitions: new Map([
    ['orders', new Set([0, 300])],
    ['ü', new Set([1])],
  ]),
  startedMs: 1_700_000_000_000,
  updatedMs: 1_700_000_000_500,
};

const EMPTY: Transaction = {
  ...PREPARED,
  state: 'Empty',
  producerEpoch: 0,
  previous: undefined,
  nextProducerId: undefined,
  isEpochRaised: false,
  partitions: new Map(),
  startedMs: -1,
};

test.each([PREPARED, EMPTY, null])('transaction records: a value is read as it was written', (value) => {
  const { key, value: bytes } = encodeTransactionRecord({ transactionalId: 'täx', value });
  expect(decodeTransactionRecord(key, bytes)).toEqual({ transactionalId: 'täx', value });
});

test('transaction records: the layout is that of TransactionLogValue version 1', () => {
  const partitions = new Map([['t', new Set([5])]]);
  const value: Transaction = { ...EMPTY, state: 'Ongoing', producerEpoch: 2, partitions, startedMs: 3, updatedMs: 4 };
  const { key, value: bytes } = encodeTransactionRecord({ transactionalId: 'x', value });
  expect([...key]).toEqual([0, 0, 0, 1, 0x78]);
  const expected = new ByteWriter().int16(1).int64(7).int16(2).int32(60_000).int8(1);
  // One topic, a name of one byte, one partition, no tags.
  expected.uint8(2).uint8(2).bytes(utf8Encode('t')).uint8(2).int32(5).uint8(0);
  expected.int64(4).int64(3).uint8(0);
  expect(bytes).toEqual(expected.finish());
});

test('transaction records: version 0 can be read', () => {
  const { key } = encodeTransactionRecord({ transactionalId: 'x', value: null });
  const bytes = new ByteWriter().int16(0).int64(7).int16(2).int32(60_000).int8(4);
  bytes.int32(1).int16(1).bytes(utf8Encode('t')).int32(2).int32(5).int32(6).int64(4).int64(3);
  expect(decodeTransactionRecord(key, bytes.finish())?.value).toMatchObject({
    state: 'CompleteCommit',
    producerId: 7,
    partitions: new Map([['t', new Set([5, 6])]]),
    startedMs: 3,
    previous: undefined,
  });
});

test('transaction records: a list that is null, as Kafka writes it in state Empty, has no partitions', () => {
  const { key } = encodeTransactionRecord({ transactionalId: 'x', value: null });
  const bytes = new ByteWriter().int16(0).int64(7).int16(2).int32(60_000).int8(0).int32(-1).int64(4).int64(-1);
  expect(decodeTransactionRecord(key, bytes.finish())?.value?.partitions).toEqual(new Map());
});

test('transaction records: unknown kinds are skipped, damaged values are rejected', () => {
  const { key, value } = encodeTransactionRecord({ transactionalId: 'x', value: PREPARED });
  expect(decodeTransactionRecord(new ByteWriter().int16(1).finish(), value)).toBeUndefined();
  for (let length = 0; length < (value?.length ?? 0); length++) {
    expect(() => decodeTransactionRecord(key, value?.subarray(0, length) ?? null)).toThrow(MalformedBytesError);
  }
});
