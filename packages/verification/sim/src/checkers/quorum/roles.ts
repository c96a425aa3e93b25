import { type Invariant, violationReporter } from '../checker.ts';

export const roles: Invariant = {
  name: 'quorum/roles',
  // Limits of the check: entries that are pending when a node stops leading are not seen.
  sentence:
    'Only a voter campaigns or leads, or a node that does not know that its removal is committed. A replica is a follower if the voter set names its directory, and an observer otherwise. No node commits entries that it does not hold.',
  create() {
    const check = violationReporter(roles.name);
    return ({ quorum }) => {
      for (const node of quorum) {
        const voter = node.voters.some((each) => each.nodeId === node.nodeId && each.directoryId === node.directoryId);
        // Its log may be the only one that can win an election and commit the removal (Raft thesis, 4.2.2).
        const leaving = node.votersIndex > node.commitIndex;
        if (node.role === 'leader' || node.role === 'candidate' || node.role === 'prospective') {
          check(voter || leaving, () => `node ${node.nodeId} is ${node.role}, but not a voter`);
        }
        if (node.role === 'follower')
          check(voter, () => `node ${node.nodeId} is a follower, but its directory is not a voter`);
        if (node.role === 'observer') check(!voter, () => `node ${node.nodeId} is an observer, but a voter`);
        check(
          node.commitIndex <= node.lastIndex,
          () =>
            `node ${node.nodeId} committed up to ${node.commitIndex}, but holds entries only up to ${node.lastIndex}`,
        );
      }
    };
  },
};
