import { markedIncarnationId } from '@moldau/metadata';
import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { incarnationNumber } from '../../src/partitions/incarnation-number.ts';

test('incarnation number: each replica that the repair adds gets a folder of its own', () => {
  const random = new SimRandom(1);
  const ids = Array.from({ length: 100 }, () => markedIncarnationId({ reason: 'rebuild', replacedId: 4 }, random));
  expect(new Set(ids.map(incarnationNumber)).size).toBe(ids.length);
});
