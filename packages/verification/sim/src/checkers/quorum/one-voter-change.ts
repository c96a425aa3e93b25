import { type Invariant, violationReporter } from '../checker.ts';

/** Raft thesis, 4.1, with its correction: a change needs a committed entry of the leader's own term before it. */
export const oneVoterChange: Invariant = {
  name: 'quorum/one-voter-change',
  // Limits of the check: checked when a running leader starts a change.
  sentence:
    'Consecutive voter sets differ by at most one voter. A leader starts a change only after an entry of its own term is committed, and while no other change is pending.',
  create() {
    const check = violationReporter(oneVoterChange.name);
    const last = new Map<string, { readonly index: number; readonly names: ReadonlySet<string> }>();
    return ({ quorum }) => {
      for (const node of quorum) {
        const life = `${node.nodeId}/${node.directoryId}/${node.life}`;
        const before = last.get(life);
        if (before?.index === node.votersIndex) continue;
        const names = new Set(node.voters.map((voter) => `${voter.nodeId}/${voter.directoryId}`));
        last.set(life, { index: node.votersIndex, names });
        if (before === undefined || node.role !== 'leader' || node.termAt(node.votersIndex) !== node.term) continue;
        const differing =
          [...names].filter((name) => !before.names.has(name)).length +
          [...before.names].filter((name) => !names.has(name)).length;
        check(differing <= 1, () => `node ${node.nodeId} changes ${differing} voters at once at ${node.votersIndex}`);
        check(
          before.index <= node.commitIndex,
          () =>
            `node ${node.nodeId} starts a change at ${node.votersIndex} while the change at ${before.index} is pending`,
        );
        check(
          node.termAt(node.commitIndex) === node.term,
          () => `node ${node.nodeId} changes voters in term ${node.term} before an entry of that term is committed`,
        );
      }
    };
  },
};
