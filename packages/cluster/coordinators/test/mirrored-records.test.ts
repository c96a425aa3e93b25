import { expect, test } from 'vitest';
import { GROUP_RECORDS } from '../src/groups/records.ts';
import { type RecordFormat, SHARE_RECORDS } from '../src/index.ts';

const TOPIC_ID = '01'.repeat(16);

function decodeSample<R>(format: RecordFormat<R>, sample: { key: string; value: string }): R | undefined {
  const bytes = (hex: string) => Uint8Array.from(Buffer.from(hex.replaceAll(' ', ''), 'hex'));
  const [key, value] = [bytes(sample.key), bytes(sample.value)];
  const record = format.decode(key, value);
  expect(record && format.encode(record)).toEqual({ key, value });
  return record;
}

test('records of level 17: an offset with the mark of a mirror', () => {
  const value = `0004 0000000000000007 ffffffff 01 0000000000000009 02 0010${TOPIC_ID} 4d00`;
  expect(decodeSample(GROUP_RECORDS, { key: '0001 000167 000174 00000000', value })).toMatchObject({
    value: { offset: 7, committedMs: 9, isMirrored: true },
  });
});

test('records of level 17: the state of a queue with the mark of a mirror', () => {
  const value = '0000 0000 00000002 ffffffff 0000000000000007 01 02 00080000000000000001 03080000000000000001';
  expect(decodeSample(SHARE_RECORDS, { key: `0000 000171 ${TOPIC_ID} 00000000`, value })).toMatchObject({
    value: { startOffset: 7, stateEpoch: 2, isMirrored: true },
  });
});

test('records of level 18: the state of a queue with the epochs of its leader', () => {
  const epochs = '0418 00000000 0000000000000000 00000003 0000000000000005';
  const value = `0000 0001 00000002 00000003 0000000000000007 01 02 00080000000000000001 ${epochs}`;
  expect(decodeSample(SHARE_RECORDS, { key: `0000 000171 ${TOPIC_ID} 00000000`, value })?.value?.epochs).toEqual([
    { epoch: 0, startOffset: 0 },
    { epoch: 3, startOffset: 5 },
  ]);
});

test('records of level 18: the state of partition 0 with the number of partitions', () => {
  const value = '0000 0001 00000002 00000003 0000000000000007 01 02 00080000000000000001 090400000003';
  const record = decodeSample(SHARE_RECORDS, { key: `0000 000171 ${TOPIC_ID} 00000000`, value });
  expect(record?.value?.firstPartitionCount).toBe(3);
});

test('records of level 18: the lock of a running job', () => {
  const batch = '0000000000000007 0000000000000007 00 0000 02 03080000000000000063 04080000000000000009';
  const value = `0000 0001 00000002 00000003 0000000000000007 02 ${batch} 00`;
  const record = decodeSample(SHARE_RECORDS, { key: `0000 000171 ${TOPIC_ID} 00000000`, value });
  expect(record?.value?.batches).toMatchObject([
    { first: 7, state: 'available', dueMs: 0, lockEndMs: 99, lockLeftMs: 9 },
  ]);
});

test('records of level 18: a later part of an update', () => {
  const sample = { key: `0002 000171 ${TOPIC_ID} 00000000 05`, value: '0000 0001 00000003 0000000000000007 01 00' };
  expect(decodeSample(SHARE_RECORDS, sample)).toMatchObject({ kind: 'update', part: 5, value: { startOffset: 7 } });
});
