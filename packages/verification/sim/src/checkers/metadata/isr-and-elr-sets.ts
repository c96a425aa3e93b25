import { NO_LEADER } from '@moldau/base';
import { inSyncMinimum, meetsMinimum } from '@moldau/metadata';
import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';

/** KIP-966. Kafka's TLA+ specification calls it ValidControllerIsrAndElr. */
export const isrAndElrSets: Invariant = {
  name: 'metadata/isr-and-elr-sets',
  sentence:
    'ISR and ELR are disjoint subsets of the replicas, the ELR is empty while the ISR has min.insync.replicas members in min.insync.zones zones, and a leader is a replica.',
  create() {
    const check = violationReporter(isrAndElrSets.name);
    const tracker = new ImageTracker();
    return (observation) => {
      for (const { after } of tracker.next(observation)) {
        for (const topic of after.topics.values()) {
          const minimum = inSyncMinimum(after, topic.name);
          for (const state of topic.partitions) {
            const { topicId, partition, replicas, isr, elr, leader } = state;
            const members = replicas.map((replica) => replica.brokerId);
            const name = `${topicId}:${partition}`;
            check(new Set(isr).size === isr.length, () => `${name}: isr ${isr} names a broker twice`);
            check(
              isr.every((member) => members.includes(member)),
              () => `${name}: isr ${isr} of replicas ${members}`,
            );
            check(
              elr.every((member) => members.includes(member)),
              () => `${name}: elr ${elr} of replicas ${members}`,
            );
            check(!elr.some((member) => isr.includes(member)), () => `${name}: isr ${isr} and elr ${elr}`);
            check(
              elr.length === 0 || !meetsMinimum(isr, state, minimum),
              () => `${name}: elr ${elr} beside isr ${isr}, which is enough`,
            );
            check(
              leader === NO_LEADER || members.includes(leader),
              () => `${name}: leader ${leader} of replicas ${members}`,
            );
          }
        }
      }
    };
  },
};
