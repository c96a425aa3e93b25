import type { NodeId } from '@moldau/base';
import { expect, test } from 'vitest';
import { placeReplicas } from '../src/index.ts';
import { seededRandom } from './fixtures.ts';

function brokersIn(racks: string) {
  return [...racks].map((rack, brokerId) => ({ brokerId, rack, host: '' }));
}

/** Returns how many partitions of broker 0 each of its successors takes over. */
function takenOver(placed: readonly (readonly NodeId[])[]): number[] {
  const successors = placed.filter(([leader]) => leader === 0).map(([, second]) => second);
  return [...new Set(successors)].map((id) => successors.filter((each) => each === id).length);
}

const TOPIC = { brokers: brokersIn('aaa'), partitionCount: 60, replicationFactor: 3, existing: [] };

test.each(['aaa', 'abc', 'aaaaa', 'aabbcc'])(
  'successors: with the racks %s, none takes over more than half',
  (racks) => {
    const placed = placeReplicas({ ...TOPIC, brokers: brokersIn(racks) }, seededRandom(1));
    expect(Math.max(...takenOver(placed))).toBeLessThanOrEqual(TOPIC.partitionCount / racks.length / 2);
  },
);

test('successors: they stay even while a topic grows', () => {
  const existing: NodeId[][] = [];
  while (existing.length < 60)
    existing.push(...placeReplicas({ ...TOPIC, partitionCount: 1, existing }, seededRandom(1)));
  expect(takenOver(existing)).toEqual([10, 10]);
});

test('successors: those of many topics with one partition are spread by chance', () => {
  const random = seededRandom(1);
  const placed = Array.from({ length: 600 }, () => placeReplicas({ ...TOPIC, partitionCount: 1 }, random));
  expect(Math.max(...takenOver(placed.flat()))).toBeLessThan(130);
});

test('successors: a broker that is not active stays last', () => {
  const request = { ...TOPIC, brokers: TOPIC.brokers.slice(0, 2), reserves: TOPIC.brokers.slice(2) };
  expect(new Set(placeReplicas(request, seededRandom(1)).map((ids) => ids.at(-1)))).toEqual(new Set([2]));
});
