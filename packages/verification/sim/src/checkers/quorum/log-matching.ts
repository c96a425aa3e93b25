import { type Invariant, violationReporter } from '../checker.ts';
import { entryHash, LogTracker } from './log-tracker.ts';

/**
 * Raft paper, figure 3. Each entry is compared together with the term of the entry before it. Equality of the whole
 * prefix follows by induction.
 */
export const logMatching: Invariant = {
  name: 'quorum/log-matching',
  // Limits of the check: compacted entries are not compared.
  sentence: 'Two logs that have an entry with the same index and term are identical up to that entry.',
  create() {
    const known = new Map<string, { readonly hash: number; readonly previousTerm: number | undefined }>();
    const tracker = new LogTracker();
    const check = violationReporter(logMatching.name);
    return ({ quorum }) => {
      for (const node of quorum) {
        const { from, to } = tracker.fresh(node);
        for (let index = from; index <= to; index++) {
          const entry = node.entryAt(index);
          if (entry === undefined) continue;
          const hash = entryHash(entry);
          const previousTerm = node.termAt(index - 1);
          const position = `${index}@${entry.term}`;
          const other = known.get(position);
          if (other === undefined) {
            known.set(position, { hash, previousTerm });
            continue;
          }
          check(other.hash === hash, () => `entry ${position} differs on node ${node.nodeId}`);
          check(
            previousTerm === undefined || other.previousTerm === undefined || previousTerm === other.previousTerm,
            () =>
              `the entry before ${position} has term ${previousTerm} on node ${node.nodeId}, and ${other.previousTerm} elsewhere`,
          );
        }
      }
    };
  },
};
