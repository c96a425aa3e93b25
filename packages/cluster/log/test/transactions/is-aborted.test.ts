import { pureChecksum } from '@moldau/base';
import { BatchBuilder, type BatchHeader, parseBatchHeader } from '@moldau/records';
import { expect, test } from 'vitest';
import { isAborted } from '../../src/segment/is-aborted.ts';

function header(producerId: number, baseOffset: number, transactional = true): BatchHeader {
  const builder = new BatchBuilder({
    producer: { producerId, producerEpoch: 0, baseSequence: 0 },
    baseOffset,
    transactional,
  });
  builder.append({ key: null, value: null, headers: [] }, 0);
  return parseBatchHeader(builder.finish(pureChecksum));
}

test.each([
  ['its first batch', header(7, 10), true],
  ['a later batch', header(7, 15), true],
  ['an earlier transaction of the producer', header(7, 9), false],
  ['the next transaction of the producer', header(7, 21), false],
  ['another producer', header(8, 15), false],
  ['a batch without a transaction', header(7, 15, false), false],
])('aborted transaction: %s', (_, batch, isPart) => {
  const transaction = { producerId: 7, firstOffset: 10, markerOffset: 20, stableOffset: 21 };
  expect(isAborted(batch, [transaction])).toBe(isPart);
});
