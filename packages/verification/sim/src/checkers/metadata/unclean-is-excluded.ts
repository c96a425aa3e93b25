import { type DirectoryId, type NodeId, present, topicPartitionKey } from '@moldau/base';
import { allPartitions, type BrokerState, type ClusterImage, topicDurability } from '@moldau/metadata';
import type { DirectoryVerdict } from '@moldau/proto';
import type { Observation } from '../../observation.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { ImageTracker } from '../image-tracker.ts';
import { newestImage } from '../partition-state.ts';

/**
 * KIP-966. After a crash that left the directory intact, replicas of topics whose acknowledgements wait for the flush
 * stay eligible. A leader may later add an excluded replica to the ISR again, under the broker's new epoch.
 */
export const uncleanIsExcluded: Invariant = {
  name: 'metadata/unclean-is-excluded',
  // Limits of the check: those of `leader-was-eligible`; a single replica that was reported as damaged is left to
  // `leader-candidate-completeness`.
  sentence:
    'A broker that crashed does not register as cleanly stopped. A replica in a directory that is registered as damaged or new, and not as offline, is in no ISR and no ELR. After any crash, neither is a replica of a `replicated` topic.',
  create() {
    const check = violationReporter(uncleanIsExcluded.name);
    const tracker = new ImageTracker();
    /** Maps each broker to its last life whose registration was judged. */
    const registered = new Map<NodeId, number>();
    /** Judges the metadata batch that registers the broker. */
    const checkRegistration = ({ ghost }: Observation, image: ClusterImage, broker: BrokerState): void => {
      const { brokerId } = broker;
      for (const { topicId, partition, isr, elr } of allPartitions(image)) {
        if (!isr.includes(brokerId) && !elr.includes(brokerId)) continue;
        const name = topicPartitionKey(topicId, partition);
        const directoryId = ghost.directoryOf(brokerId, name);
        // The broker has not created this replica yet, and there is no record that it could lack.
        if (directoryId === undefined && ghost.partition(name)?.trueHighWatermark === 0) continue;
        const verdicts = verdictsFor(broker, directoryId);
        const lost = verdicts.some((verdict) => verdict === 'damaged' || verdict === 'new');
        const crashed = verdicts.includes('crashed-intact');
        // The durability of that metadata batch. A later batch of the same event may have changed it.
        const topic = present(image.topics.get(topicId), 'the topic of a partition');
        const flushed = topicDurability(image, topic.name) === 'flushed';
        check(
          !lost && (flushed || !crashed),
          () =>
            `${name}: broker ${brokerId} restarted ${lost ? 'empty or damaged' : 'after a crash'} and is in isr ${isr} or elr ${elr}`,
        );
      }
    };
    /** Judges the first registration of each life. The broker has lost nothing before a later one. */
    const checkVerdicts = (observation: Observation): void => {
      const image = newestImage(observation);
      for (const { brokerId, life, brokerEpoch } of observation.brokers) {
        if (registered.get(brokerId) === life) continue;
        const broker = image?.brokers.get(brokerId);
        if (broker?.brokerEpoch !== brokerEpoch) continue;
        registered.set(brokerId, life);
        const { afterCrash } = observation.ghost;
        check(
          !broker.directories.some(({ directoryId, verdict }) => verdict === 'clean' && afterCrash.has(directoryId)),
          () => `broker ${brokerId} crashed, but registers as cleanly stopped in epoch ${brokerEpoch}`,
        );
      }
    };
    return (observation) => {
      checkVerdicts(observation);
      for (const { before, after, isSingle } of tracker.next(observation)) {
        if (before === undefined || !isSingle) continue;
        for (const broker of after.brokers.values()) {
          if (broker.brokerEpoch === after.offset) checkRegistration(observation, after, broker);
        }
      }
    };
  },
};

/**
 * Returns the verdict on the replica's directory, or on all online directories if the replica's directory is unknown.
 * An offline directory has no verdict: it was not examined.
 */
function verdictsFor(broker: BrokerState, directoryId: DirectoryId | undefined): readonly DirectoryVerdict[] {
  const { directories, offlineDirectories } = broker;
  const isOffline = (id: DirectoryId): boolean => offlineDirectories.some((each) => each.directoryId === id);
  if (directoryId !== undefined && isOffline(directoryId)) return [];
  const online = directories.filter((each) => !isOffline(each.directoryId));
  if (directoryId === undefined) return online.map(({ verdict }) => verdict);
  return [online.find((each) => each.directoryId === directoryId)?.verdict ?? 'new'];
}
