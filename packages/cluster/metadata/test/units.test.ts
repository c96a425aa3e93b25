import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import {
  applyBatch,
  balanceReplicas,
  decodeBatch,
  decodeSnapshot,
  EMPTY_IMAGE,
  encodeSnapshot,
  evenLoads,
  type PlacementBroker,
  placeReplicas,
} from '../src/index.ts';

/** Returns units of these sizes. Unit 0 has the shards 0, 1, 2, and unit 10 the shards 10, 11, 12. */
function units(sizes: readonly number[], rackCount = 1): PlacementBroker[] {
  return sizes.flatMap((length, index) =>
    Array.from({ length }, (_, shard) => ({
      brokerId: 10 * index + shard,
      unit: length > 1 ? 10 * index : undefined,
      rack: `rack-${index % rackCount}`,
      // Different hosts, so that only the unit keeps the replicas apart.
      host: `host-${index}-${shard}`,
    })),
  );
}

function place(brokers: readonly PlacementBroker[], partitionCount: number, replicationFactor: number, seed = 1) {
  return placeReplicas({ brokers, partitionCount, replicationFactor, existing: [] }, new SimRandom(seed));
}

function balance(brokers: readonly PlacementBroker[], partitions: readonly (readonly number[])[]) {
  const targets = new Set(brokers.map(({ brokerId }) => brokerId));
  return balanceReplicas({ brokers, targets, topics: [partitions], start: 0 })
    .flat()
    .map((ids) => ids ?? []);
}

const countUnits = (ids: readonly number[]): number => new Set(ids.map((id) => Math.floor(id / 10))).size;
const leadersOf = (partitions: readonly (readonly number[])[]): number[] =>
  partitions.flatMap((ids) => ids.slice(0, 1));
const perBroker = (brokers: readonly PlacementBroker[], ids: readonly number[]): number[] =>
  brokers.map(({ brokerId }) => ids.filter((id) => id === brokerId).length);

test('units: neither placement nor a balance of counts or loads puts two replicas into one unit', () => {
  for (let seed = 1; seed <= 100; seed++) {
    const random = new SimRandom(seed);
    const upTo = (max: number): number => 1 + Math.floor(random.between(0, max));
    const sizes = Array.from({ length: upTo(5) }, () => upTo(5));
    const brokers = units(sizes, upTo(3));
    const factor = upTo(sizes.length);
    const firsts = brokers.filter(({ brokerId }) => brokerId % 10 === 0);
    const balanced = balance(brokers, place(firsts, 20, factor, seed));
    const { placed: swapped } = evenLoads({
      brokers,
      targets: new Map(brokers.map(({ brokerId }) => [brokerId, { capacityBytes: 1, roomBytes: Infinity }])),
      partitions: balanced.map((replicas) => ({
        replicas,
        holders: replicas,
        load: { bytes: upTo(100) * 2 ** 30, bytesIn: 0, bytesOut: 0 },
      })),
    });
    const all = [...place(brokers, 20, factor, seed), ...balanced, ...swapped];
    expect(new Set(all.map(countUnits)), `seed ${seed}`).toEqual(new Set([factor]));
  }
});

test.each([1, 2, 3])(
  'units: a topic with %i replicas spreads over all shards, and a small one over all units',
  (factor) => {
    const brokers = units([4, 4, 4]);
    const placed = place(brokers, 24, factor);
    expect(new Set(perBroker(brokers, leadersOf(placed)))).toEqual(new Set([2]));
    for (const count of perBroker(brokers, placed.flat())) expect(Math.abs(count - 2 * factor)).toBeLessThanOrEqual(1);
    expect(countUnits(leadersOf(place(brokers, 3, factor)))).toBe(3);
  },
);

test('units: the balance fills the new shards of a broker that has grown', () => {
  const grown = units([4, 1, 1]);
  const balanced = balance(grown, place(units([1, 1, 1]), 24, 3));
  expect(perBroker(grown, balanced.flat())).toEqual([6, 6, 6, 6, 24, 24]);
  expect(perBroker(grown, leadersOf(balanced))).toEqual([4, 4, 4, 4, 4, 4]);
});

test.each([
  [7, '0801 1206 1a04 0802 6807'],
  [0, '0801 1206 1a04 0802 6800'],
  [undefined, '0801 1204 1a02 0802'],
])('units: the sample of level 17 with the unit %s is applied, and a snapshot keeps it', (unit, hex) => {
  const batch = decodeBatch(Buffer.from(hex.replaceAll(' ', ''), 'hex'));
  const { image } = applyBatch(EMPTY_IMAGE, batch, { offset: 1, epoch: 1 });
  for (const each of [image, decodeSnapshot(encodeSnapshot(image))])
    expect(each.brokers.get(2)).toMatchObject({ brokerId: 2, unit });
});
