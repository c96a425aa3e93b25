import type { ControllerEpoch, NodeId } from '@moldau/base';
import type { QuorumView } from '../../observation.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/**
 * Votes and terms are read from the network, where they take effect: a crashed node may forget what it never sent. So a
 * term may decrease from one life to the next, but not below a term that the replica has sent in any life.
 */
export const oneVotePerTerm: Invariant = {
  name: 'quorum/one-vote-per-term',
  // Limits of the check: votes and terms are read from messages, so a vote that was never sent is not seen.
  sentence:
    'A replica votes once per term, also across crashes. Its term never decreases within a life, and never falls below a term in which it has sent a message.',
  create() {
    const terms = new Map<string, ControllerEpoch>();
    /** The last view of each node, with the name of its replica. */
    const judged = new Map<NodeId, { readonly node: QuorumView; readonly replica: string }>();
    const check = violationReporter(oneVotePerTerm.name);
    return ({ quorum, ghost }) => {
      check(ghost.doubleVotes.length === 0, () => ghost.doubleVotes.join('; '));
      for (const node of quorum) {
        let last = judged.get(node.nodeId);
        if (last?.node !== node) {
          last = { node, replica: `${node.nodeId}/${node.directoryId}` };
          judged.set(node.nodeId, last);
          const life = `${last.replica}/${node.life}`;
          const known = terms.get(life) ?? 0;
          check(node.term >= known, () => `node ${node.nodeId} moved from term ${known} back to ${node.term}`);
          terms.set(life, node.term);
        }
        const spoken = ghost.terms.get(last.replica) ?? 0;
        check(
          node.term >= spoken,
          () => `node ${node.nodeId} sent messages in term ${spoken} and is back in term ${node.term}`,
        );
      }
    };
  },
};
