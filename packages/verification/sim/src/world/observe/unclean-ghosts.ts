import { NO_LEADER } from '@moldau/base';
import { type PartitionState, partitionOf, unelectedOf } from '@moldau/metadata';
import { ImageTracker } from '../../checkers/image-tracker.ts';
import { newestImage, partitionsOf, registeredBrokers, replicaOf } from '../../checkers/partition-state.ts';
import type { Coverage } from '../../coverage.ts';
import type { Ghost } from '../../ghost/ghost.ts';
import type { Observation } from '../../observation.ts';

/**
 * Tracks what unclean elections lose. Nothing is known of the partition from the election until the new leader has
 * started its epoch and flushed its log: until then it may still receive records from the previous leader, or crash.
 * After that, its log is what remains.
 */
export function uncleanGhosts(
  ghost: Ghost,
  coverage: Pick<Coverage, 'uncleanElections'>,
): (observation: Observation) => void {
  const tracker = new ImageTracker();
  return (observation) => {
    for (const { before: earlier, after } of tracker.next(observation)) {
      for (const { key, state } of ghost.uncleanAsked.size > 0 ? partitionsOf(after) : []) {
        const before = earlier && partitionOf(earlier, state.topicId, state.partition);
        if (before === undefined || before === state || !ghost.uncleanAsked.has(key)) continue;
        const partition = ghost.partition(key);
        const isRecovery = earlier !== undefined && unelectedOf(earlier, before) !== undefined;
        if (isRecovery && partition?.outdated.has(state.leader)) partition.regain(ghost.log(state.leader, key));
        for (const brokerId of state.isr) partition?.outdated.delete(brokerId);
        // An earlier request excuses no loss in the recovery of a quorum.
        if (!wasUnclean(before, state) || isRecovery) continue;
        coverage.uncleanElections++;
        if (partition === undefined) continue;
        ghost.partitions.delete(key);
        ghost.unsettled.set(key, partition);
      }
    }
    if (ghost.unsettled.size > 0) settle(observation);
  };
}

function wasUnclean(before: PartitionState, { leader, leaderEpoch }: PartitionState): boolean {
  if (leader === NO_LEADER || leaderEpoch === before.leaderEpoch) return false;
  return !before.isr.includes(leader) && !before.elr.includes(leader);
}

function settle(observation: Observation): void {
  const { ghost } = observation;
  const image = newestImage(observation);
  if (image === undefined) return;
  const registered = registeredBrokers(observation, image);
  for (const { key, state } of partitionsOf(image)) {
    const partition = ghost.unsettled.get(key);
    const broker = partition && registered.find(({ brokerId }) => brokerId === state.leader);
    const replica = broker && replicaOf(broker, key);
    const start = replica?.epochs.at(-1);
    if (partition === undefined || replica?.role !== 'leader' || start?.epoch !== state.leaderEpoch) continue;
    if (replica.flushedEnd < start.startOffset) continue;
    const logs = ghost.logsOf(key);
    partition.beginUncleanEpoch(state.leaderEpoch, ghost.log(state.leader, key), logs);
    // Forces the checkers to compare these logs again.
    for (const [, log] of logs) log.rewrites++;
    ghost.unsettled.delete(key);
    ghost.partitions.set(key, partition);
    ghost.touched.add(key);
  }
}
