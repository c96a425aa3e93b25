import { type Invariant, violationReporter } from '../checker.ts';

/** Kafka's RaftEventSimulationTest calls these SnapshotAtLogStart and LeaderNeverLoadSnapshot. */
export const snapshotAtLogStart: Invariant = {
  name: 'quorum/snapshot-at-log-start',
  sentence:
    'A log that does not start at the first entry is preceded by a snapshot, and a leader never installs a snapshot.',
  create() {
    const check = violationReporter(snapshotAtLogStart.name);
    const before = new Map<
      string,
      { readonly leaderOf: number | undefined; readonly snapshotIndex: number; readonly commitIndex: number }
    >();
    return ({ quorum }) => {
      for (const node of quorum) {
        const life = `${node.nodeId}/${node.directoryId}/${node.life}`;
        check(
          node.baseIndex <= node.snapshotIndex,
          () =>
            `the log of node ${node.nodeId} starts after ${node.baseIndex}, but its snapshot ends at ${node.snapshotIndex}`,
        );
        check(
          node.snapshotIndex <= node.commitIndex,
          () => `node ${node.nodeId} has a snapshot of uncommitted entries`,
        );
        const last = before.get(life);
        if (last?.leaderOf === node.term && node.role === 'leader' && node.snapshotIndex !== last.snapshotIndex) {
          // A snapshot that the leader took itself covers only entries that were committed one step earlier.
          check(
            node.snapshotIndex <= last.commitIndex,
            () =>
              `leader ${node.nodeId} installed a snapshot up to ${node.snapshotIndex}, its commit index was ${last.commitIndex}`,
          );
          check(node.termAt(node.commitIndex) !== undefined, () => `leader ${node.nodeId} lost its log to a snapshot`);
        }
        before.set(life, {
          leaderOf: node.role === 'leader' ? node.term : undefined,
          snapshotIndex: node.snapshotIndex,
          commitIndex: node.commitIndex,
        });
      }
    };
  },
};
