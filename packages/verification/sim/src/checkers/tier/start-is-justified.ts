import { changedGhosts, currentLeaders } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

export const startIsJustified: Invariant = {
  name: 'tier/start-is-justified',
  // Limits of the check: those of `nothing-safe-is-cut`; switching tiering off may give up all saved records.
  sentence:
    'The start of a manifest, and the log start that a leader names, pass only records that retention or a request may delete. The bucket does not bring deleted records back.',
  create() {
    const check = violationReporter(startIsJustified.name);
    return (observation) => {
      for (const { key, partition } of changedGhosts(observation)) {
        const start = partition.uploaded?.manifest.start ?? 0;
        check(
          start <= Math.max(partition.legalStart, partition.firstOffset),
          () => `the manifest of ${key} starts at ${start}, above ${partition.legalStart}`,
        );
      }
      for (const {
        key,
        ghost,
        replica: { historyStart, startOffset },
      } of currentLeaders(observation)) {
        if (ghost === undefined || ghost.tierId === '' || historyStart === undefined) continue;
        const what = (): string => `the leader of ${key} names the log start ${historyStart}`;
        check(historyStart <= ghost.legalStart, () => `${what()}, above ${ghost.legalStart}`);
        check(
          historyStart >= Math.min(ghost.deletedStart, startOffset),
          () => `${what()} after a deletion below ${ghost.deletedStart}`,
        );
      }
    };
  },
};
