import type { Message } from '@moldau/client';
import { expect, test } from 'vitest';
import { PutSlices } from '../../src/tasks/put-slices.ts';

test('put slices: their size follows the speed of the sink, and each record comes once and in order', () => {
  const all = Array.from(
    { length: 1000 },
    (_, offset): Message => ({
      topic: 't',
      partition: 0,
      offset: BigInt(offset),
      timestamp: 0,
      key: null,
      value: null,
      headers: [],
    }),
  );
  const queue = [all.slice(0, 150), all.slice(150)].map((messages) => ({ topic: 't', partition: 0, messages }));
  const slices = new PutSlices(500);
  const puts = [30_000, 600_000, 1, 1, 1].map((elapsedMs) => {
    const put = slices.next(() => queue.splice(0)).flatMap(({ messages }) => messages);
    slices.measured({ records: put.length, elapsedMs });
    return put;
  });
  expect([puts.map(({ length }) => length), puts.flat(), slices.isEmpty]).toEqual([
    [100, 200, 100, 500, 100],
    all,
    true,
  ]);
});
