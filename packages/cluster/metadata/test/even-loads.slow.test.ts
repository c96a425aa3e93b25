import { describe, expect, test } from 'vitest';
import { addLoad, balanceReplicas, evenLoads, type Load, noLoad, placeReplicas, replicaLoad } from '../src/index.ts';
import type { LoadRequest } from '../src/placement/even-loads.ts';
import { seededRandom } from './fixtures.ts';

const [MIB, GIB] = [2 ** 20, 2 ** 30];
const SPACE = { capacityBytes: 1, roomBytes: Number.POSITIVE_INFINITY };
const SEEDS = Array.from({ length: 40 }, (_, seed) => seed + 1);

/** Brokers with even counts. A few partitions have most of each measure, and those of broker 0 have three times more. */
function skewed(seed: number, brokerCount = 6, partitionCount = 120): LoadRequest {
  const random = seededRandom(seed);
  const brokers = Array.from({ length: brokerCount }, (_, brokerId) => ({
    brokerId,
    rack: seed % 2 ? `${brokerId % 3}` : '',
    host: '',
  }));
  const targets = new Map(brokers.map(({ brokerId }) => [brokerId, SPACE]));
  const placed = placeReplicas({ brokers, partitionCount, replicationFactor: 3, existing: [] }, random);
  const partitions = byCounts({ brokers, targets }, placed).map((replicas) => {
    const draw = (unit: number): number =>
      Math.round((random.uint32() / 2 ** 32) ** 4 * unit * (replicas.includes(0) ? 3 : 1));
    return {
      replicas,
      holders: replicas,
      load: { bytes: draw(10 * GIB), bytesIn: draw(MIB), bytesOut: draw(3 * MIB) },
    };
  });
  return { brokers, targets, partitions };
}

function byCounts({ brokers, targets }: Omit<LoadRequest, 'partitions'>, placed: readonly (readonly number[])[]) {
  return balanceReplicas({ brokers, targets: new Set(targets.keys()), topics: [placed], start: 0 })
    .flat()
    .map((ids) => ids ?? []);
}

function moved(request: LoadRequest): LoadRequest {
  const { placed } = evenLoads(request);
  return {
    ...request,
    partitions: request.partitions.map(({ load }, at) => ({
      load,
      replicas: placed[at] ?? [],
      holders: placed[at] ?? [],
    })),
  };
}

const placement = ({ partitions }: LoadRequest) => partitions.map(({ replicas }) => replicas);

function totals({ brokers, partitions }: LoadRequest, measure: keyof Load): number[] {
  const sums = brokers.map(noLoad);
  for (const { replicas, load } of partitions)
    for (const [at, id] of replicas.entries()) addLoad(sums[id] ?? noLoad(), replicaLoad(load, at, replicas.length));
  return sums.map((each) => each[measure]);
}

/** The highest load of any broker in any measure, where the mean is 1. */
function peak(request: LoadRequest): number {
  const all = (['bytes', 'bytesIn', 'bytesOut'] as const).map((measure) => totals(request, measure));
  return Math.max(...all.map((each) => (Math.max(...each) * each.length) / each.reduce((a, b) => a + b)));
}

/** Two brokers, and partitions as their replicas and their load. */
function pair(rows: readonly [number[], Partial<Load>][], second = SPACE): LoadRequest {
  return {
    brokers: [0, 1].map((brokerId) => ({ brokerId, rack: '', host: '' })),
    targets: new Map([
      [0, SPACE],
      [1, second],
    ]),
    partitions: rows.map(([replicas, load]) => ({ replicas, holders: replicas, load: { ...noLoad(), ...load } })),
  };
}

const four = (replicas: number[], load: Partial<Load>) =>
  Array.from({ length: 4 }, (): [number[], Partial<Load>] => [replicas, load]);

describe('even loads', () => {
  test.each(SEEDS)('brokers come within a tenth of the mean, and stay there (seed %i)', (seed) => {
    const before = skewed(seed);
    const after = moved(before);
    expect(peak(before)).toBeGreaterThan(1.3);
    expect(peak(after)).toBeLessThan(1.1);
    const places = (ids: readonly number[]) => new Set(ids.map((id) => before.brokers[id]?.rack || id)).size;
    expect(placement(after).filter((ids) => places(ids) < 3)).toEqual([]);
    expect(byCounts(after, placement(after)), 'the automatic balancer').toEqual(placement(after));
    const random = seededRandom(seed);
    const noisy = (rate: number): number => rate * (0.95 + (0.1 * random.uint32()) / 2 ** 32);
    const partitions = after.partitions.map(({ load, ...rest }) => ({
      ...rest,
      load: { ...load, bytesIn: noisy(load.bytesIn), bytesOut: noisy(load.bytesOut) },
    }));
    expect(evenLoads({ ...after, partitions }).placed, 'the next plan').toEqual(placement(after));
  });

  test('leaders of busy partitions change without a copy', () => {
    const after = moved(pair([...four([0, 1], { bytesOut: MIB }), ...four([1, 0], {})]));
    expect(totals(after, 'bytesOut')).toEqual([2 * MIB, 2 * MIB]);
  });

  test.each([
    ['equal disks', SPACE, [2, 2]],
    ['a larger disk', { ...SPACE, capacityBytes: 3 }, [1, 3]],
    ['little room', { ...SPACE, roomBytes: 1.5 * GIB }, [3, 1]],
  ])('bytes follow %s', (_, space, expected) => {
    const after = moved(pair([...four([0], { bytes: GIB }), ...four([1], {})], space));
    expect(totals(after, 'bytes')).toEqual(expected.map((each) => each * GIB));
  });

  test.each([
    ['a small cluster', pair([...four([0], { bytes: 10 * MIB, bytesIn: 10_000 }), ...four([1], {})])],
    [
      'one giant',
      pair([
        [[0], { bytes: 100 * GIB }],
        [[0], { bytes: 1.1 * GIB }],
        [[1], { bytes: GIB }],
        [[1], { bytes: GIB }],
      ]),
    ],
    [
      'a cordoned broker',
      { ...pair([...four([0], { bytes: GIB }), ...four([1], {})]), targets: new Map([[0, SPACE]]) },
    ],
  ])('nothing moves for %s', (_, request) => {
    expect(evenLoads(request).placed).toEqual(placement(request));
  });

  test('a search that reaches its limit says so', () => {
    expect([evenLoads(skewed(1)).isComplete, evenLoads(skewed(1), 100).isComplete]).toEqual([true, false]);
  });

  test('one plan evens out 100,000 partitions on 30 brokers', () => {
    expect(peak(moved(skewed(1, 30, 100_000)))).toBeLessThan(1.1);
  });
});
