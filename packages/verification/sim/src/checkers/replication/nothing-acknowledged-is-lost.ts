import { changedGhosts } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/**
 * The log of a stopped broker counts as last known, and after a restart as recovered. Faults stay within the budget
 * under which no record may be lost, so every loss is a bug. The ghost says where a log may start: replicas that all
 * dropped the head of their logs would otherwise confirm each other.
 */
export const nothingAcknowledgedIsLost: Invariant = {
  name: 'replication/nothing-acknowledged-is-lost',
  // Limits of the check: a log counts with everything that it was given, flushed or not
  // (`leader-candidate-completeness` checks the flush), and after a restart with what it recovered; does not apply to
  // exempt partitions.
  sentence:
    'Every record that was acknowledged, shown to a consumer or replicated is in the log of some replica, unless retention, compaction or a request has deleted it.',
  create() {
    const check = violationReporter(nothingAcknowledgedIsLost.name);
    const looked = new Map<string, { readonly rewrites: number; readonly count: number }>();
    return (observation) => {
      const { ghost } = observation;
      for (const { key, partition } of changedGhosts(observation)) {
        if (partition.exempt !== undefined) continue;
        const logs = ghost.logsOf(key).map(([, log]) => log);
        const rewrites = logs.reduce((sum, log) => sum + log.rewrites, 0);
        const { witnessed, legalStart } = partition;
        const before = looked.get(key);
        for (let at = before?.rewrites === rewrites ? before.count : 0; at < witnessed.length; at++) {
          const offset = witnessed[at] ?? 0;
          if (offset < legalStart) continue;
          const value = partition.valueAt(offset);
          check(
            logs.some((log) => partition.recordAt(log, offset)?.value === value) ||
              partition.mayLack(offset, observation.nowMs),
            () => `${key} offset ${offset}, known as ${value}, is in no log`,
          );
        }
        looked.set(key, { rewrites, count: witnessed.length });
      }
    };
  },
};
