import type { Offset } from '@moldau/base';
import { changedPartitions } from '../changes.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/**
 * A replica whose broker was fenced when the request was answered may still hold the deleted records, and may be
 * elected before it has followed a leader again. It is judged only after it has deleted them.
 */
export const deletedStaysDeleted: Invariant = {
  name: 'replication/deleted-stays-deleted',
  // Limits of the check: only responses of a leader that has led since the request; a replica whose broker was fenced
  // at that time is judged after it has followed the leader.
  sentence:
    'When a request to delete records is answered, every member of the ISR has deleted them. A replica that has deleted them never holds them again while it is in the ISR.',
  create() {
    const check = violationReporter(deletedStaysDeleted.name);
    const answered = new Map<string, Offset>();
    /** Maps `broker topicId:partition` to the highest confirmed start offset that the replica's log has reached. */
    const gone = new Map<string, Offset>();
    return (observation) => {
      for (const { key, state, registered } of changedPartitions(observation)) {
        const deletedStart = observation.ghost.partition(key)?.deletedStart ?? 0;
        if (deletedStart === 0) continue;
        const isNews = answered.get(key) !== deletedStart;
        answered.set(key, deletedStart);
        for (const { broker, replica } of registered) {
          if (!state.isr.includes(broker.brokerId)) continue;
          const name = `${broker.brokerId} ${key}`;
          const what = `broker ${broker.brokerId}, in the ISR of ${key}, starts at ${replica.startOffset}`;
          check(
            !isNews || replica.startOffset >= deletedStart,
            () => `${what} although the deletion below ${deletedStart} was confirmed`,
          );
          const before = gone.get(name) ?? 0;
          check(replica.startOffset >= before, () => `${what}, but started at ${before} before`);
          if (replica.startOffset >= deletedStart) gone.set(name, deletedStart);
        }
      }
    };
  },
};
