import type { BrokerEpoch, NodeId } from '@moldau/base';
import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';

export const brokerEpochsAreUnique: Invariant = {
  name: 'metadata/broker-epochs-are-unique',
  // Limits of the check: `isr-is-active` and `leader-was-eligible` check that the old epoch is fenced before a new one
  // begins.
  sentence: "A broker's epoch never decreases, and each epoch belongs to one incarnation of one broker.",
  create() {
    const check = violationReporter(brokerEpochsAreUnique.name);
    const tracker = new ImageTracker();
    const owners = new Map<BrokerEpoch, string>();
    const newest = new Map<NodeId, BrokerEpoch>();
    return (observation) => {
      for (const { after } of tracker.next(observation)) {
        for (const { brokerId, brokerEpoch, incarnationId } of after.brokers.values()) {
          // A recovery gives all brokers one epoch, which no run may have.
          const owner = incarnationId === '' ? 'no run' : `${brokerId}/${incarnationId}`;
          const known = owners.get(brokerEpoch);
          check(
            known === undefined || known === owner,
            () => `epoch ${brokerEpoch} belongs to ${known} and to ${owner}`,
          );
          owners.set(brokerEpoch, owner);
          const before = newest.get(brokerId) ?? 0;
          check(brokerEpoch >= before, () => `broker ${brokerId} went from epoch ${before} back to ${brokerEpoch}`);
          newest.set(brokerId, brokerEpoch);
        }
      }
    };
  },
};
