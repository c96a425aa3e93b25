import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { balanceReplicas, type PlacementBroker, placeReplicas } from '../src/index.ts';
import { seededRandom } from './fixtures.ts';

type Ids = readonly number[];
type Topics = readonly (readonly Ids[])[];

interface Cluster {
  readonly brokers: readonly PlacementBroker[];
  readonly topics: Topics;
}

const RUNS = { numRuns: 300 };

function balanced(
  { brokers, topics }: Cluster,
  more: { changedMax?: number; start?: number; cordoned?: number } = {},
): Topics {
  const targets = new Set(brokers.map(({ brokerId }) => brokerId).filter((id) => id !== more.cordoned));
  return balanceReplicas({ brokers, targets, topics, start: 0, ...more }).map((each) => each.map((ids) => ids ?? []));
}

/** Any assignment to the first brokers. The others have just joined. */
function clusters(racks: readonly string[], hosts: readonly string[] = ['']): fc.Arbitrary<Cluster> {
  const place = fc.record({ rack: fc.constantFrom(...racks), host: fc.constantFrom(...hosts) });
  return fc.tuple(fc.array(place, { minLength: 3, maxLength: 9 }), fc.nat(3)).chain(([places, joined]) => {
    const brokers = places.map(({ rack, host }, brokerId) => ({ brokerId, rack, host: host && rack + host }));
    const ids = fc.uniqueArray(fc.nat(Math.max(2, places.length - 1 - joined)), { minLength: 1, maxLength: 3 });
    return fc
      .array(fc.array(ids, { minLength: 1, maxLength: 20 }), { maxLength: 6 })
      .map((topics) => ({ brokers, topics }));
  });
}

const FLAT = clusters(['']);
const RACKED = clusters(['a', 'b', 'c']);
const HOSTED = clusters(['a', 'b'], ['', 'x', 'y']);

/** Topics as the controller places them on the first `old` brokers. */
function grown(of: {
  brokers: number;
  old: number;
  racks: number;
  topics: number;
  partitions: number;
  seed?: number;
}): Cluster {
  const brokers = Array.from({ length: of.brokers }, (_, brokerId) => ({
    brokerId,
    rack: `${brokerId % of.racks}`,
    host: '',
  }));
  const random = seededRandom(of.seed ?? 1);
  const request = {
    brokers: brokers.slice(0, of.old),
    partitionCount: of.partitions,
    replicationFactor: 3,
    existing: [],
  };
  return { brokers, topics: Array.from({ length: of.topics }, () => placeReplicas(request, random)) };
}

function counts(brokers: readonly PlacementBroker[], ids: Ids): number[] {
  const found = new Map<number, number>();
  for (const id of ids) found.set(id, (found.get(id) ?? 0) + 1);
  return brokers.map(({ brokerId }) => found.get(brokerId) ?? 0);
}

const leadersOf = (topics: Topics): Ids => topics.flat().map(([leader = -1]) => leader);
const gap = (numbers: Ids): number => Math.max(...numbers) - Math.min(...numbers);
const sum = (numbers: Ids): number => numbers.reduce((total, each) => total + each, 0);

function copies(before: Topics, after: Topics): number {
  const old = before.flat();
  return sum(after.flat().map((ids, index) => ids.filter((id) => !old[index]?.includes(id)).length));
}

/** No plan reaches these counts with fewer copies. */
function copiesMin({ brokers, topics }: Cluster, after: Topics): number {
  const old = counts(brokers, topics.flat(2));
  return sum(counts(brokers, after.flat(2)).map((count, id) => Math.max(0, count - (old[id] ?? 0))));
}

function rackCount(brokers: readonly PlacementBroker[], ids: Ids): number {
  return new Set(ids.map((id) => brokers[id]?.rack)).size;
}

describe('balance', () => {
  test('without racks the brokers differ by at most one replica, with the fewest copies of any plan', async () => {
    const property = fc.property(FLAT, (cluster) => {
      const { brokers, topics } = cluster;
      const after = balanced(cluster);
      expect(gap(counts(brokers, after.flat(2)))).toBeLessThanOrEqual(1);
      // In the best plan the fullest brokers keep the replicas that cannot be divided.
      const old = counts(brokers, topics.flat(2)).sort((left, right) => right - left);
      const [share, rest] = [Math.floor(sum(old) / old.length), sum(old) % old.length];
      expect(copies(topics, after)).toBe(sum(old.map((count, at) => Math.max(0, count - share - (at < rest ? 1 : 0)))));
    });
    await fc.assert(property, RUNS);
  });

  test('each partition keeps its number of replicas and gets as many racks as it can, and a rack is even', async () => {
    const property = fc.property(RACKED, (cluster) => {
      const { brokers, topics } = cluster;
      const after = balanced(cluster);
      const racks = new Map(brokers.map(({ rack }) => [rack, brokers.filter((each) => each.rack === rack)]));
      expect(after.flat().map((ids) => [new Set(ids).size, rackCount(brokers, ids)])).toEqual(
        topics.flat().map(({ length }) => [length, Math.min(length, racks.size)]),
      );
      for (const members of racks.values()) expect(gap(counts(members, after.flat(2)))).toBeLessThanOrEqual(1);
    });
    await fc.assert(property, RUNS);
  });

  test('no single move that keeps the racks would make two brokers more even', async () => {
    const property = fc.property(RACKED, (cluster) => {
      const { brokers } = cluster;
      const after = balanced(cluster).flat();
      const held = counts(brokers, after.flat());
      const missed = after.filter((ids) =>
        ids.some((from) =>
          held.some((count, to) => {
            const moved = ids.map((id) => (id === from ? to : id));
            return (
              count + 1 < (held[from] ?? 0) && !ids.includes(to) && rackCount(brokers, moved) >= rackCount(brokers, ids)
            );
          }),
        ),
      );
      expect(missed).toEqual([]);
    });
    await fc.assert(property, RUNS);
  });

  test('no order of the replicas has more even leaders', async () => {
    const ids = fc.uniqueArray(fc.nat(4), { minLength: 1, maxLength: 2 });
    const brokers = [0, 1, 2, 3, 4].map((brokerId) => ({ brokerId, rack: '', host: '' }));
    const squares = (leaders: Ids): number => sum(counts(brokers, leaders).map((count) => count ** 2));
    const property = fc.property(fc.array(ids, { minLength: 1, maxLength: 8 }), (partitions) => {
      const after = balanced({ brokers, topics: [partitions] });
      const orders = after
        .flat()
        .reduce<Ids[]>((all, each) => all.flatMap((some) => each.map((id) => [...some, id])), [[]]);
      expect(squares(leadersOf(after))).toBe(Math.min(...orders.map(squares)));
    });
    await fc.assert(property, RUNS);
  });

  test('a few partitions at a time converge, and no step lessens the racks of a partition', async () => {
    const property = fc.property(
      fc.oneof(FLAT, RACKED, HOSTED),
      fc.integer({ min: 1, max: 5 }),
      (cluster, changedMax) => {
        const { brokers } = cluster;
        let { topics } = cluster;
        for (let start = 0; ; start++) {
          const after = balanced({ brokers, topics }, { changedMax, start });
          const old = topics.flat();
          const changed = after
            .flat()
            .flatMap((ids, at) => (ids.join() === old[at]?.join() ? [] : [{ ids, before: old[at] ?? [] }]));
          if (changed.length === 0) break;
          for (const { ids, before } of changed)
            expect(rackCount(brokers, ids)).toBeGreaterThanOrEqual(rackCount(brokers, before));
          expect(start).toBeLessThan(old.flat().length * 2);
          topics = after;
        }
        expect(balanced({ brokers, topics })).toEqual(topics);
      },
    );
    await fc.assert(property, { ...RUNS, numRuns: 150 });
  });

  test('a balanced cluster stays as it is, wherever the search starts', async () => {
    const property = fc.property(fc.oneof(FLAT, RACKED, HOSTED), fc.nat(), (cluster, start) => {
      const topics = balanced(cluster);
      expect(balanced({ ...cluster, topics }, { start })).toEqual(topics);
    });
    await fc.assert(property, RUNS);
  });

  test('a broker that is no target neither gives nor takes', async () => {
    const property = fc.property(fc.oneof(FLAT, RACKED), fc.nat(2), (cluster, cordoned) => {
      const onIt = (topics: Topics): boolean[] => topics.flat().map((ids) => ids.includes(cordoned));
      expect(onIt(balanced(cluster, { cordoned }))).toEqual(onIt(cluster.topics));
    });
    await fc.assert(property, RUNS);
  });

  test('brokers that join racks get their share with at most a tenth more copies than needed', async () => {
    const sizes = fc.record({
      racks: fc.integer({ min: 1, max: 5 }),
      old: fc.integer({ min: 5, max: 9 }),
      joined: fc.integer({ min: 1, max: 5 }),
      seed: fc.nat(),
    });
    const property = fc.property(sizes, ({ joined, ...size }) => {
      const cluster = grown({ ...size, brokers: size.old + joined, topics: 6, partitions: 24 });
      const after = balanced(cluster);
      expect(copies(cluster.topics, after)).toBeLessThanOrEqual(copiesMin(cluster, after) * 1.1);
      expect(gap(counts(cluster.brokers, leadersOf(after)))).toBeLessThanOrEqual(1);
    });
    await fc.assert(property, { ...RUNS, numRuns: 100 });
  });

  test('a new broker gets a share of each topic', () => {
    const cluster = grown({ brokers: 4, old: 3, racks: 1, topics: 10, partitions: 12 });
    for (const partitions of balanced(cluster)) {
      expect(gap(counts(cluster.brokers, partitions.flat()))).toBeLessThanOrEqual(2);
      expect(gap(counts(cluster.brokers, leadersOf([partitions])))).toBeLessThanOrEqual(2);
    }
  });

  test('100,000 partitions go from 24 to 30 brokers in three racks', () => {
    const cluster = grown({ brokers: 30, old: 24, racks: 3, topics: 1_000, partitions: 100 });
    const startedAt = process.cpuUsage();
    const after = balanced(cluster);
    const { user } = process.cpuUsage(startedAt);
    expect(gap(counts(cluster.brokers, after.flat(2)))).toBeLessThanOrEqual(1);
    expect(gap(counts(cluster.brokers, leadersOf(after)))).toBeLessThanOrEqual(1);
    expect(copies(cluster.topics, after)).toBe(60_000);
    // It takes about a second. A search that is quadratic in the partitions takes minutes.
    expect(user / 1e6).toBeLessThan(10);
  });
});
