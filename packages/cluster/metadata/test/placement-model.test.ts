import type { NodeId } from '@moldau/base';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type PlacementBroker, placeReplicas } from '../src/index.ts';
import { seededRandom } from './fixtures.ts';

/** The rule of place-replicas.ts in its simplest form, without regard to speed. */
function nextReplica(
  ring: readonly PlacementBroker[],
  chosen: readonly PlacementBroker[],
  placed: readonly (readonly NodeId[])[],
): PlacementBroker {
  const cost = ({ brokerId, rack, host }: PlacementBroker): readonly number[] => [
    chosen.filter((each) => each.rack === rack).length,
    chosen.filter((each) => each.host !== '' && each.host === host).length,
    chosen.length === 0 ? placed.filter((ids) => ids[0] === brokerId).length : 0,
    placed.filter((ids) => ids.includes(brokerId)).length,
  ];
  const less = (left: readonly number[], right: readonly number[]): boolean => {
    const at = left.findIndex((value, index) => value !== right[index]);
    return at >= 0 && (left[at] ?? 0) < (right[at] ?? 0);
  };
  const free = ring.filter((broker) => !chosen.includes(broker));
  return free.reduce((best, broker) => (less(cost(broker), cost(best)) ? broker : best));
}

/** Returns the numbers of racks and hosts of the first replica, of the first two, and so on. */
function spreadOf(replicas: readonly PlacementBroker[]): number[][] {
  const labels = [replicas.map(({ rack }) => rack), replicas.map(({ host, brokerId }) => host || String(brokerId))];
  return labels.map((names) => names.map((_, index) => new Set(names.slice(0, index + 1)).size));
}

const brokers = fc.array(fc.record({ rack: fc.constantFrom('', 'a', 'b', 'c'), host: fc.constantFrom('', 'h', 'i') }), {
  minLength: 1,
  maxLength: 9,
});

test('placement: the result matches the simple model', async () => {
  await fc.assert(
    fc.property(brokers, fc.nat(1000), fc.nat(8), (labels, seed, factor) => {
      const all = labels.map((label, brokerId) => ({ brokerId, ...label }));
      const replicationFactor = 1 + (factor % all.length);
      const request = { brokers: all, partitionCount: 12, replicationFactor, existing: [] };
      const placed = placeReplicas(request, seededRandom(seed));
      // Placing partitions with one replica reveals the ring, because leaders follow it.
      const round = placeReplicas({ ...request, partitionCount: all.length, replicationFactor: 1 }, seededRandom(seed));
      const ring = round.flat().map((id) => all.find(({ brokerId }) => brokerId === id) ?? all[0]);
      const seats = ring.filter((broker) => broker !== undefined);
      for (const [partition, ids] of placed.entries()) {
        const start = partition % seats.length;
        const turned = [...seats.slice(start), ...seats.slice(0, start)];
        const chosen: PlacementBroker[] = [];
        while (chosen.length < replicationFactor) chosen.push(nextReplica(turned, chosen, placed.slice(0, partition)));
        // One follower may have moved up to be the successor, if the first replicas stay as far apart.
        const expected = chosen.map(({ brokerId }) => brokerId);
        expect(ids.toSpliced(1, 1)).toEqual(expected.filter((id) => id !== ids[1]));
        expect(spreadOf(ids.flatMap((id) => all[id] ?? []))).toEqual(spreadOf(chosen));
      }
    }),
    { numRuns: 200 },
  );
});
