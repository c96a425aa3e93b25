import { describe, expect, test } from 'vitest';
import { FaultyQuorum } from './faulty-quorum.ts';
import { host, QuorumWorld } from './quorum-world.ts';

const SEEDS = 40;

describe('quorum under faults of processes, power and links', () => {
  test(`${SEEDS} seeds keep all invariants and recover`, async () => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      await new FaultyQuorum(seed).run().catch((error: unknown) => {
        throw new Error(`seed ${seed}: ${String(error)}`, { cause: error });
      });
    }
  });

  test('a leader steps down without a majority', async () => {
    const world = new QuorumWorld({ seed: 'deposed' });
    await world.run(async () => {
      await world.startAll();
      const old = await world.leaderReady();
      for (const nodeId of world.nodes.keys()) {
        if (nodeId !== old.nodeId) world.network.partition(host(old.nodeId), host(nodeId));
      }
      await world.pause(5000);
      const leaders = [...world.nodes.values()].filter(({ state }) => state.leading);
      expect(leaders).toHaveLength(1);
    });
  });
});
