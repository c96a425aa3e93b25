import type { LeaderEpoch, PartitionId, TopicId } from '@moldau/base';
import { isInternalTopic, sharedUnitText, zoneShortage } from '@moldau/metadata';
import type { Partition } from '../../partitions/partition.ts';
import { epochFault, isLedHere, type LedPartition, notLedHere } from '../leadership.ts';
import type { RequestContext } from '../request-context.ts';
import { type ProduceRejection, produceError } from './record-rules.ts';

export const ACKS_NONE = 0;
export const ACKS_LEADER = 1;
export const ACKS_ALL = -1;

/** The fields of a produce request that decide whether a leader can take it. */
interface WriteAsk {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  readonly leaderEpoch: LeaderEpoch;
  readonly acks: number;
}

/** Returns why this broker accepts no batches for the partition now. */
export function leaderRejection(
  context: RequestContext,
  ask: WriteAsk,
  partition: Partition,
): ProduceRejection | undefined {
  const { acks } = ask;
  if (acks !== ACKS_NONE && acks !== ACKS_LEADER && acks !== ACKS_ALL) {
    return produceError('INVALID_REQUIRED_ACKS', `acks must be -1, 0 or 1, not ${acks}`);
  }
  if (!isLedHere(partition) || partition.missingSuccessors().length > 0)
    return { kind: 'rejected', ...notLedHere(context, ask) };
  if (isInternalTopic(partition.topic)) {
    return produceError(
      'INVALID_TOPIC_EXCEPTION',
      `only brokers write to ${partition.topic}; produce to another topic`,
    );
  }
  if (partition.config.mirrorState !== 'none') return produceError('POLICY_VIOLATION', readOnlyText(partition));
  const { leader } = partition;
  const fault = epochFault(ask.leaderEpoch, leader.leaderEpoch);
  if (fault !== undefined) return produceError(fault.code, fault.message);
  // A stop waits until the successors have all that was acknowledged, so that must not grow.
  if (acks === ACKS_LEADER && context.isStopping())
    return produceError('NOT_LEADER_OR_FOLLOWER', `broker ${context.nodeId} is stopping; refresh the metadata`);
  if (acks !== ACKS_ALL || leader.hasMinIsr) return undefined;
  return produceError('NOT_ENOUGH_REPLICAS', `${isrShortage(partition)}; nothing was appended`);
}

/** Returns a clause that says which minimum the in-sync replicas miss. */
export function isrShortage({ leader, minimum }: LedPartition): string {
  const shortage = zoneShortage(leader.isr, minimum);
  if (shortage !== undefined) return `the in-sync replicas are in ${shortage}`;
  const shared = sharedUnitText(leader.isr, minimum.domainOf);
  return shared === undefined
    ? `only ${leader.isr.length} replicas are in sync, fewer than min.insync.replicas`
    : `fewer copies than min.insync.replicas are in sync: the ISR has ${shared}`;
}

function readOnlyText({ topic, config }: Partition): string {
  return config.mirrorState === 'mirroring'
    ? `topic ${topic} is a read-only mirror; produce to its source, or run moldau mirror failover`
    : `topic ${topic} is read-only because of a failover of its mirror; produce to the cluster that takes over`;
}
