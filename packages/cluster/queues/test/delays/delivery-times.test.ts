import { pureChecksum, utf8Encode } from '@moldau/base';
import { BATCH_HEADER_BYTES, BatchBuilder, parseBatchHeader, parseDeliverAfter, parseDeliverAt } from '@moldau/records';
import { expect, test } from 'vitest';
import { deliveryTimes } from '../../src/delays/delivery-times.ts';

test.each([
  ['0', 0],
  ['1798761600000', 1_798_761_600_000],
  ['2027-01-01T00:00:00Z', 1_798_761_600_000],
  ['2027-01-01T00:00Z', 1_798_761_600_000],
  ['2027-01-01T02:30:00.250+02:30', 1_798_761_600_250],
  ['2026-12-31T19:00:00-05:00', 1_798_761_600_000],
  ['2024-02-29T12:00:00Z', 1_709_208_000_000],
  ['1969-12-31T23:59:59Z', 0],
  ['2027-01-01', undefined],
  ['2027-13-01T00:00:00Z', undefined],
  ['2027-01-01T00:00:00', undefined],
  ['tomorrow', undefined],
  ['-5', undefined],
  ['', undefined],
])('deliver-at: %j', (text, ms) => {
  expect(parseDeliverAt(text)).toBe(ms);
});

test.each([
  ['15m', 900_000],
  ['1h30m', 5_400_000],
  ['500ms', 500],
  ['2d', 172_800_000],
  ['10', undefined],
  ['m', undefined],
  ['-1s', undefined],
  ['1 h', undefined],
])('deliver-after: %j', (text, ms) => {
  expect(parseDeliverAfter(text)).toBe(ms);
});

test('delivery times: records without a valid header are due at once', () => {
  const builder = new BatchBuilder({ baseOffset: 10 });
  const headers = [
    [],
    [['deliver-after', '1s']],
    [['deliver-after', '1s']],
    [['deliver-at', '7000']],
    [['deliver-at', 'x']],
  ];
  for (const each of headers) {
    const named = each.map(([name = '', value = '']) => ({ name, value: utf8Encode(value) }));
    builder.append({ key: null, value: utf8Encode('v'), headers: [{ name: 'other', value: null }, ...named] }, 5000);
  }
  const batch = builder.finish(pureChecksum);
  const unreadable: string[] = [];
  const steps = deliveryTimes(batch.subarray(BATCH_HEADER_BYTES), parseBatchHeader(batch), {
    onUnreadable: ({ offset, value }) => {
      unreadable.push(`${offset} ${value}`);
    },
  });
  expect(steps.next().value).toEqual([
    { end: 11, due: 0 },
    { end: 13, due: 6000 },
    { end: 14, due: 7000 },
    { end: 15, due: 0 },
  ]);
  // So low a number is no time in ms.
  expect(unreadable).toEqual(['13 7000', '14 x']);
});
