import type { MetadataOffset } from '@moldau/base';
import { type Invariant, violationReporter } from '../checker.ts';

/**
 * A stopped voter counts as having the entry, so only running voters are judged. The check fails when so many of them
 * lack the entry that no majority can have it.
 */
export const commitOnMajority: Invariant = {
  name: 'quorum/commit-on-majority',
  sentence:
    'The commit index never decreases within a life, and committed entries are on the disks of a majority of the voters.',
  create() {
    const commits = new Map<string, MetadataOffset>();
    const check = violationReporter(commitOnMajority.name);
    return ({ quorum }) => {
      for (const node of quorum) {
        const life = `${node.nodeId}/${node.directoryId}/${node.life}`;
        const known = commits.get(life) ?? 0;
        if (node.commitIndex === known) continue;
        check(
          node.commitIndex >= known,
          () => `node ${node.nodeId} moved its commit index from ${known} back to ${node.commitIndex}`,
        );
        commits.set(life, node.commitIndex);
        if (node.role !== 'leader' || node.votersIndex > node.commitIndex) continue;
        const lacking = node.voters.filter((voter) => {
          const view = quorum.find((other) => other.nodeId === voter.nodeId && other.directoryId === voter.directoryId);
          return view !== undefined && view.persistedIndex < node.commitIndex && view.baseIndex < node.commitIndex;
        });
        check(
          lacking.length <= Math.floor((node.voters.length - 1) / 2),
          () =>
            `leader ${node.nodeId} commits ${node.commitIndex}, which is not on the disks of ${lacking.map((voter) => voter.nodeId)}`,
        );
      }
    };
  },
};
