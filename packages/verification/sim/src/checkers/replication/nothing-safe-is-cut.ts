import { changedGhosts } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/**
 * The log's observer in the world reports truncations and deletions when they happen, since the state afterwards does
 * not show them.
 */
export const nothingSafeIsCut: Invariant = {
  name: 'replication/nothing-safe-is-cut',
  // Limits of the check: retention may delete less than configured, and its timing is not checked.
  sentence:
    "No replica truncates below its high watermark. No log starts above the offset up to which retention may delete, which is never above the high watermark. No log is deleted before the broker's metadata has passed its own registration (NATS 7556).",
  create() {
    const check = violationReporter(nothingSafeIsCut.name);
    return (observation) => {
      const { ghost } = observation;
      check(ghost.truncationsBelowHighWatermark.length === 0, () => ghost.truncationsBelowHighWatermark.join('; '));
      check(ghost.unfoundedDeletions.length === 0, () => ghost.unfoundedDeletions.join('; '));
      for (const { key, partition } of changedGhosts(observation)) {
        // `evicted-is-uploaded` judges these.
        if (partition.tierId !== '') continue;
        const { legalStart } = partition;
        for (const [brokerId, { startOffset }] of ghost.logsOf(key)) {
          check(
            startOffset <= legalStart,
            () =>
              `the log of ${key} on broker ${brokerId} starts at ${startOffset}, retention may delete only below ${legalStart}`,
          );
        }
      }
    };
  },
};
