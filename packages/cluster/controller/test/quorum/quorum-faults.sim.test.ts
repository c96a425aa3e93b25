import type { PlantedBug } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import { FaultyQuorum } from './faulty-quorum.ts';
import { host, QuorumWorld } from './quorum-world.ts';

const SEEDS = 40;
const SEEDS_TO_CATCH = 400;

describe('quorum under faults of processes, power and links', () => {
  test(`${SEEDS} seeds keep all invariants and recover`, async () => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      await new FaultyQuorum(seed, new Set()).run().catch((error: unknown) => {
        throw new Error(`seed ${seed}: ${String(error)}`, { cause: error });
      });
    }
  });

  test('planted bug: a vote answered before it is on disk is found', async () => {
    let found: unknown;
    for (let seed = 1; seed <= SEEDS_TO_CATCH && found === undefined; seed++) {
      try {
        await new FaultyQuorum(seed, new Set<PlantedBug>(['vote-not-fsynced'])).run();
      } catch (error) {
        found = error;
        // The same seed passes without the bug.
        await new FaultyQuorum(seed, new Set()).run();
      }
    }
    expect(String(found)).toContain('InvariantError');
  });

  test('planted bug: a leader that does not step down without a majority is found', async () => {
    for (const bugs of [new Set<PlantedBug>(), new Set<PlantedBug>(['unheard-leader-keeps-leading'])]) {
      const world = new QuorumWorld({ seed: 'deposed', plantedBugs: bugs });
      await world.run(async () => {
        await world.startAll();
        const old = await world.leaderReady();
        for (const nodeId of world.nodes.keys()) {
          if (nodeId !== old.nodeId) world.network.partition(host(old.nodeId), host(nodeId));
        }
        await world.pause(5000);
        const leaders = [...world.nodes.values()].filter(({ state }) => state.leading);
        expect(leaders).toHaveLength(bugs.size === 0 ? 1 : 2);
      });
    }
  });
});
