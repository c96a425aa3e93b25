/** The changes since the last observation. Each list is made once, however many checkers read it. */
import type { PartitionGhost } from '../ghost/partition-ghost.ts';
import type { BrokerView, Observation, ReplicaView } from '../observation.ts';
import { newestImage, type PartitionFacts, partitionsOf, registeredBrokers, replicaOf } from './partition-state.ts';

type Listing<Item> = (observation: Observation) => readonly Item[];

interface RunningReplica {
  readonly broker: BrokerView;
  readonly replica: ReplicaView;
}

interface ChangedPartition extends Pick<PartitionFacts, 'key' | 'state'> {
  /** The partition's replicas in the registered processes of their brokers. */
  readonly registered: readonly RunningReplica[];
}

interface CurrentLeader extends RunningReplica, Pick<PartitionFacts, 'key' | 'state'> {
  readonly ghost: PartitionGhost | undefined;
}

/** Returns all running replicas of the changed partitions. */
export const changedReplicas: Listing<ReplicaView> = once((observation) => {
  const found: ReplicaView[] = [];
  if (observation.changed?.size === 0) return found;
  for (const { replicas } of observation.brokers)
    for (const replica of replicas) if (isChanged(observation, replica.key)) found.push(replica);
  return found;
});

/** Returns the changed partitions as the newest metadata has them. */
export const changedPartitions: Listing<ChangedPartition> = once((observation) => {
  const found: ChangedPartition[] = [];
  const image = newestImage(observation);
  if (image === undefined || observation.changed?.size === 0) return found;
  const brokers = registeredBrokers(observation, image);
  for (const { key, state } of partitionsOf(image)) {
    if (!isChanged(observation, key)) continue;
    const registered: RunningReplica[] = [];
    for (const broker of brokers) {
      const replica = replicaOf(broker, key);
      if (replica !== undefined) registered.push({ broker, replica });
    }
    found.push({ key, state, registered });
  }
  return found;
});

/** Returns what the ghost knows of the changed partitions. */
export const changedGhosts: Listing<{ readonly key: string; readonly partition: PartitionGhost }> = once(
  ({ ghost, changed }) => {
    const found: { key: string; partition: PartitionGhost }[] = [];
    for (const key of changed ?? ghost.partitions.keys()) {
      const partition = ghost.partition(key);
      if (partition !== undefined) found.push({ key, partition });
    }
    return found;
  },
);

/**
 * Returns the leaders of changed partitions that match the newest metadata: the registered process runs and leads in
 * the newest epoch.
 */
export const currentLeaders: Listing<CurrentLeader> = once((observation) => {
  const found: CurrentLeader[] = [];
  for (const { key, state, registered } of changedPartitions(observation)) {
    for (const { broker, replica } of registered) {
      if (broker.brokerId === state.leader && replica.role === 'leader' && replica.leaderEpoch === state.leaderEpoch)
        found.push({ key, state, broker, replica, ghost: observation.ghost.partition(key) });
    }
  }
  return found;
});

function isChanged({ changed }: Observation, key: string): boolean {
  return changed === undefined || changed.has(key);
}

/** All checkers see one observation before any sees the next, so the last list is enough. */
function once<Item>(list: Listing<Item>): Listing<Item> {
  let listed: Observation | undefined;
  let items: readonly Item[] = [];
  return (observation) => {
    if (observation !== listed) items = list(observation);
    listed = observation;
    return items;
  };
}
