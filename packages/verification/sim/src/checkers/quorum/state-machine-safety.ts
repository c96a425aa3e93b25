import type { MetadataOffset, NodeId } from '@moldau/base';
import type { Observation, QuorumView } from '../../observation.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { entryHash } from './log-tracker.ts';

/** This check also records the committed entries in the ghost, where other checkers read them. */
export const stateMachineSafety: Invariant = {
  name: 'quorum/state-machine-safety',
  // Limits of the check: brokers are compared by offset and term, not record by record.
  sentence:
    'No two nodes commit different entries at the same index, and each broker applies a prefix of the committed log.',
  create() {
    const seen = new Map<string, MetadataOffset>();
    /** The last view of each node. The same view has committed nothing new. */
    const judged = new Map<NodeId, QuorumView>();
    const check = violationReporter(stateMachineSafety.name);
    const commit = (node: QuorumView, ghost: Observation['ghost']): void => {
      if (judged.get(node.nodeId) === node) return;
      judged.set(node.nodeId, node);
      const life = `${node.nodeId}/${node.directoryId}/${node.life}`;
      const from = Math.max(seen.get(life) ?? 0, node.baseIndex) + 1;
      for (let index = from; index <= node.commitIndex; index++) {
        const entry = node.entryAt(index);
        if (entry === undefined) continue;
        const hash = entryHash(entry);
        const known = ghost.committed.get(index);
        check(
          known === undefined || (known.term === entry.term && known.hash === hash),
          () => `node ${node.nodeId} commits term ${entry.term} at ${index}, term ${known?.term} was committed there`,
        );
        ghost.committed.set(index, { term: entry.term, hash });
        ghost.committedEnd = Math.max(ghost.committedEnd, index);
      }
      seen.set(life, node.commitIndex);
    };
    return ({ quorum, brokers, ghost }) => {
      for (const node of quorum) commit(node, ghost);
      for (const broker of brokers) {
        const { offset, epoch } = broker.image;
        const known = ghost.committed.get(offset);
        check(
          known === undefined || known.term === epoch,
          () =>
            `broker ${broker.brokerId} applied term ${epoch} at ${offset}, the committed entry has term ${known?.term}`,
        );
      }
    };
  },
};
