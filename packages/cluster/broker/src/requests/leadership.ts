import { type ErrorCode, type PartitionId, RequestError, type TopicId } from '@moldau/base';
import { brokersText, partitionOf, topicById } from '@moldau/metadata';
import { CurrentLeader } from '@moldau/proto';
import type { Partition } from '../partitions/partition.ts';
import type { PartitionLeader } from '../partitions/partition-leader.ts';
import type { RequestContext } from './request-context.ts';

// Decides whether this broker answers for a topic or partition, and which error and leader the client gets otherwise.

/** Why a partition cannot be written or read on this broker. */
export interface ElsewhereRejection {
  readonly code: 'NOT_LEADER_OR_FOLLOWER' | 'UNKNOWN_TOPIC_ID' | 'UNKNOWN_TOPIC_OR_PARTITION';
  readonly message: string;
}

interface PartitionAsk {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
}

/** A partition that this broker leads now. */
export type LedPartition = Partition & { readonly leader: PartitionLeader };

/** Far above a flush of a disk that works. */
const OWN_DISK_WAIT_MS = 5000;

const NO_METADATA_MESSAGE =
  'this broker has not heard from the controllers since it started; try again, use another broker, or run moldau why';

/**
 * Refuses a request while the broker has only the metadata that it has stored. The code says that nothing was done. A
 * Kafka handler that does not catch the error closes the connection. Java's admin client then asks another broker, which
 * it does after few error codes. @throws RequestError
 */
export function checkCurrent(isCurrent: () => boolean): void {
  if (!isCurrent()) throw new RequestError('NOT_LEADER_OR_FOLLOWER', NO_METADATA_MESSAGE);
}

/**
 * Returns the error for a request to the leader of a topic that this broker does not know. Clients may give up when a
 * topic does not exist, so outdated metadata must not say that.
 */
export function unknownTopicHere(
  { isCurrent }: Pick<RequestContext, 'isCurrent'>,
  by: 'name' | 'id',
): ElsewhereRejection {
  if (!isCurrent()) return { code: 'NOT_LEADER_OR_FOLLOWER', message: NO_METADATA_MESSAGE };
  const code = by === 'name' ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'UNKNOWN_TOPIC_ID';
  return { code, message: 'this broker does not know this topic (yet)' };
}

/** Whether this broker may answer as the partition's leader. Must be checked again after each `await`. */
export function isLedHere(partition: Partition | undefined): partition is LedPartition {
  return partition?.servesAsLeader() === true;
}

/** @throws RequestError when this broker does not lead the partition */
export function ledPartition(context: RequestContext, ask: PartitionAsk): LedPartition {
  const partition = context.partition(ask.topicId, ask.partition);
  if (isLedHere(partition)) return partition;
  const { code, message } = notLedHere(context, ask);
  throw new RequestError(code, message);
}

/**
 * Returns how long a request with this timeout waits for the replicas. Kafka answers at once if there are no others, so
 * clients send timeouts as low as 0. Here the response still waits for the leader's disk.
 */
export function replicationWaitMs({ isr }: PartitionLeader, timeoutMs: number): number {
  return Math.max(timeoutMs, isr.length === 1 ? OWN_DISK_WAIT_MS : 0);
}

/** Returns why this broker does not serve the partition. */
export function notLedHere(context: RequestContext, { topicId, partition }: PartitionAsk): ElsewhereRejection {
  const topic = topicById(context.image(), topicId);
  if (topic === undefined || !context.isCurrent()) return unknownTopicHere(context, 'id');
  if (topic.partitions[partition] === undefined) {
    const message = `topic ${topic.name} has ${topic.partitions.length} partitions; partition ${partition} does not exist`;
    return { code: 'UNKNOWN_TOPIC_OR_PARTITION', message };
  }
  const missingIds = context.partition(topicId, partition)?.missingSuccessors() ?? [];
  if (missingIds.length > 0) {
    const message = `broker ${context.nodeId} has lost the active controller and ${brokersText(missingIds)}, which may lead this partition by now; refresh the metadata`;
    return { code: 'NOT_LEADER_OR_FOLLOWER', message };
  }
  return { code: 'NOT_LEADER_OR_FOLLOWER', message: 'another broker leads this partition; refresh the metadata' };
}

/**
 * Returns the rejection for a client that is ahead of this leader, if the leader may be deposed. The client may have come
 * that far at the successor, so a final error from this log would be wrong.
 *
 * @param position is the same in the client's retries
 */
export function aheadOfDeposed(partition: Partition, position: string): ElsewhereRejection | undefined {
  if (!partition.mayBeOfSuccessor(position)) return undefined;
  return { code: 'NOT_LEADER_OR_FOLLOWER', message: 'the client is ahead of this broker, which may no longer lead' };
}

/** Returns the current leader, as far as this broker knows, for a rejection with one of these codes (KIP-951). */
export function leaderInstead(
  context: RequestContext,
  code: ErrorCode,
  { topicId, partition }: PartitionAsk,
): CurrentLeader | undefined {
  if (code !== 'NOT_LEADER_OR_FOLLOWER' && code !== 'FENCED_LEADER_EPOCH') return undefined;
  const image = context.image();
  const state = partitionOf(image, topicId, partition);
  if (state === undefined || !context.isCurrent()) return undefined;
  return CurrentLeader.create({
    leaderId: state.leader,
    leaderEpoch: state.leaderEpoch,
    grpcAddress: image.brokers.get(state.leader)?.grpcAddress ?? '',
  });
}

/** Compares the client's leader epoch with the current one. Returns undefined when the client may continue. */
export function epochFault(
  known: number,
  current: number,
): { readonly code: 'FENCED_LEADER_EPOCH' | 'UNKNOWN_LEADER_EPOCH'; readonly message: string } | undefined {
  if (known < 0 || known === current) return undefined;
  if (known < current) {
    return { code: 'FENCED_LEADER_EPOCH', message: `leader epoch ${known} has ended; the current one is ${current}` };
  }
  return {
    code: 'UNKNOWN_LEADER_EPOCH',
    message: `this broker leads in epoch ${current} and does not know epoch ${known} yet`,
  };
}
