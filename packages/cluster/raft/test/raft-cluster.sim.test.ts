import { describe, expect, test } from 'vitest';
import { RandomSchedule } from './harness/random-schedule.ts';
import type { TestCluster } from './harness/test-cluster.ts';

/** These seeds also catch the planted bugs of Raft. The rarest one needs seed 154. */
const SEEDS = 160;

function describeCluster(cluster: TestCluster): string {
  return cluster.running
    .map(
      ({ replica, raft }) =>
        `${replica.nodeId}: ${JSON.stringify(raft?.status)} followers ${JSON.stringify(raft?.followers())}`,
    )
    .join('\n');
}

describe('raft cluster under random loss, crashes, wipes and voter changes', () => {
  test(`${SEEDS} seeds keep all invariants and recover`, () => {
    let committed = 0;
    for (let seed = 1; seed <= SEEDS; seed++) {
      const schedule = new RandomSchedule(seed);
      try {
        schedule.run();
        schedule.heal();
        const { cluster, invariants } = schedule;
        committed += invariants.committedCount;
        const leader = cluster.leader;
        if (leader === undefined) throw new Error('no leader after all faults ended');
        const { commitIndex, lastIndex } = leader.running.status;
        expect(commitIndex, 'the leader commits its whole log').toBe(lastIndex);
        for (const node of cluster.running) {
          const same =
            node.applied.length === leader.applied.length &&
            node.applied.every((each, at) => each === leader.applied[at]);
          expect(same, `node ${node.replica.nodeId} has the leader's state: ${describeCluster(cluster)}`).toBe(true);
        }
      } catch (error) {
        throw new Error(`seed ${seed}: ${String(error)}`, { cause: error });
      }
    }
    expect(committed).toBeGreaterThan(SEEDS * 20);
  });
});
