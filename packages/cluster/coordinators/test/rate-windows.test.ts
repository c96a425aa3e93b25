import { expect, test } from 'vitest';
import { SHARE_RECORDS } from '../src/index.ts';
import { type RateRecord, RateWindows, SHARE_AND_RATE_RECORDS } from '../src/share/rate-windows.ts';

const KEY = { groupId: 'q', topicId: 'AQEBAQEBAQEBAQEBAQEBAQ', partition: 0 };
const WINDOW = { writer: 'a', sequence: 2, uses: [{ atMs: 5, count: 3 }], expiresMs: 9 };
const RECORD: RateRecord = { kind: 'rate', key: KEY, value: WINDOW };

test('records of level 18: the window of a rate limit, which readers of share states skip', () => {
  const bytes = (hex: string) => Uint8Array.from(Buffer.from(hex.replaceAll(' ', ''), 'hex'));
  const [key, value] = [bytes(`0009 000171 ${'01'.repeat(16)}`), bytes('0000 0a0161 1002 1a0408051003 2009')];
  expect(SHARE_AND_RATE_RECORDS.decode(key, value)).toEqual(RECORD);
  expect(SHARE_AND_RATE_RECORDS.encode(RECORD)).toEqual({ key, value });
  expect(SHARE_RECORDS.decode(key, value)).toBeUndefined();
});

test.each([
  ['the next write of its writer', 'a', 3, '', 0, undefined],
  ['a late write of its writer', 'a', 1, '', 0, WINDOW],
  ['a new leader', 'b', 1, '', 0, WINDOW],
  ['a leader that has seen an earlier one', 'b', 2, 'a', 1, WINDOW],
  ['a leader that has seen it', 'b', 2, 'a', 2, undefined],
])('rate windows: no permit is lost by %s', (_, writer, sequence, seenWriter, seenSequence, conflict) => {
  const windows = new RateWindows();
  windows.apply(RECORD);
  expect(windows.conflict(KEY, { window: { ...WINDOW, writer, sequence }, seenWriter, seenSequence })).toBe(conflict);
});

test('rate windows: one is deleted when its last permit is free', () => {
  const windows = new RateWindows();
  windows.apply(RECORD);
  expect([windows.expired(8), windows.expired(9)]).toEqual([[], [{ ...RECORD, value: null }]]);
});
