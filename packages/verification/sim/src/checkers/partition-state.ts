import type { PartitionId, TopicId } from '@moldau/base';
import { allPartitions, type ClusterImage, type PartitionState } from '@moldau/metadata';
import { partitionKey } from '../ghost/partition-key.ts';
import type { BrokerView, Observation, ReplicaView } from '../observation.ts';

/** Returns the newest committed metadata that any controller has applied; undefined before the first. */
export function newestImage({ quorum, newestImage: known }: Observation): ClusterImage | undefined {
  let newest = known;
  for (const { image } of quorum) if (newest === undefined || image.offset > newest.offset) newest = image;
  return newest;
}

/** Returns the brokers whose running process is the registered one. */
export function registeredBrokers(observation: Observation, image: ClusterImage): BrokerView[] {
  return observation.brokers.filter((broker) => image.brokers.get(broker.brokerId)?.brokerEpoch === broker.brokerEpoch);
}

/** Returns whether a broker still coordinates groups in a leader epoch that has ended. */
export function hasDeposedCoordinator(observation: Observation): boolean {
  const image = newestImage(observation);
  const partitions = image === undefined ? [] : partitionsOf(image);
  return observation.brokers.some(({ coordinators }) =>
    coordinators.some(({ key, leaderEpoch }) =>
      partitions.some((each) => each.key === key && each.state.leaderEpoch > leaderEpoch),
    ),
  );
}

export function replicaOf(broker: BrokerView, key: string): ReplicaView | undefined {
  return broker.replicas.find((replica) => replica.key === key);
}

const factsOf = new WeakMap<ClusterImage, readonly PartitionFacts[]>();

/** Returns all partitions of the image, with the key that ghosts and replicas use. */
export function partitionsOf(image: ClusterImage): readonly PartitionFacts[] {
  const known = factsOf.get(image);
  if (known !== undefined) return known;
  const facts = [...allPartitions(image)].map((state) => {
    const { topicId, partition } = state;
    return { topicId, partition, key: partitionKey(topicId, partition), state };
  });
  factsOf.set(image, facts);
  return facts;
}

export interface PartitionFacts {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  readonly key: string;
  readonly state: PartitionState;
}
