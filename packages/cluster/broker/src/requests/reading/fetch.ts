import {
  type ErrorCode,
  type LeaderEpoch,
  type Offset,
  type PartitionId,
  RequestError,
  type TopicId,
} from '@moldau/base';
import { isSoleCopy } from '@moldau/metadata';
import type { Access } from '../../access/authorization/access.ts';
import type { Partition, ReadFrom } from '../../partitions/partition.ts';
import { aheadOfDeposed, epochFault, notLedHere } from '../leadership.ts';
import type { RequestContext } from '../request-context.ts';

/** The position of a consumer, for gRPC and Kafka clients. */
interface FetchAsk {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  readonly offset: Offset;
  /** -1 if unknown. */
  readonly leaderEpoch: LeaderEpoch;
  /** Epoch of the record before `offset`; -1 if unknown. */
  readonly lastFetchedEpoch: LeaderEpoch;
  readonly from: ReadFrom;
}

export interface FetchRejection {
  readonly kind: 'rejected';
  readonly code: ErrorCode;
  readonly message: string;
  /** The log diverges from the consumer's position. It agrees up to this offset (KIP-320). */
  readonly diverging?: { readonly epoch: LeaderEpoch; readonly endOffset: Offset };
}

/** Checks whether the partition can be read on this broker from this position. */
export function startFetch(
  context: RequestContext,
  access: Access,
  ask: FetchAsk,
): FetchRejection | { readonly kind: 'reads'; readonly partition: Partition } {
  const denial = access.topicIdRejection('consume', ask.topicId);
  if (denial !== undefined) return { kind: 'rejected', ...denial };
  const partition = context.partition(ask.topicId, ask.partition);
  if (partition?.servesReads(ask.from) !== true) {
    if (partition !== undefined) partition.counters.failedFetchRequests++;
    return { kind: 'rejected', ...notLedHere(context, ask) };
  }
  const fault =
    epochFault(ask.leaderEpoch, partition.leaderEpoch) ??
    notHereYet(ask, partition) ??
    onlyAtLeader(ask.offset, partition) ??
    readAtSuccessor(ask, partition) ??
    truncationFault(ask, partition) ??
    outOfRange(ask, partition);
  if (fault === undefined) return { kind: 'reads', partition };
  partition.counters.failedFetchRequests++;
  return { kind: 'rejected', ...fault };
}

/** Returns why a running consumer cannot continue from its position; undefined when it can. */
export function interruption(access: Access, partition: Partition, position: Offset): FetchRejection | undefined {
  // The right may have been revoked since the fetch began.
  const denial = access.rejection('consume', partition.topic);
  if (denial !== undefined) return { kind: 'rejected', ...denial };
  if (position >= partition.log.startOffset) return undefined;
  const elsewhere = onlyAtLeader(position, partition);
  if (elsewhere !== undefined) return { kind: 'rejected', ...elsewhere };
  if (partition.history.isEvicted(position)) return undefined;
  return { kind: 'rejected', code: 'OFFSET_OUT_OF_RANGE', message: 'the record at this position was deleted' };
}

/**
 * Returns the rejection for a failed read. When this is the only replica, the damage is permanent, so the error code must
 * not make the consumer retry.
 */
export function readFault({ logger }: RequestContext, partition: Partition, error: unknown): FetchRejection {
  const { topic, partition: number, log, state, nodeId } = partition;
  if (!(error instanceof RequestError)) {
    logger.error('log cannot be read for a consumer', { topic, partition: number, err: error });
    const message = 'this broker cannot read the log; try another replica';
    return { kind: 'rejected', code: 'KAFKA_STORAGE_ERROR', message };
  }
  if (error.code === 'KAFKA_STORAGE_ERROR' && log.damagedAt !== undefined && isSoleCopy(state, nodeId)) {
    const message = `the only copy is damaged behind offset ${log.damagedAt}: what is before can be read. Seek past it, or recreate the topic`;
    return { kind: 'rejected', code: 'CORRUPT_MESSAGE', message };
  }
  return { kind: 'rejected', code: error.code, message: error.message };
}

/** Returns the end of the records that a consumer may read now. */
export function readableEnd(partition: Partition, isCommittedOnly: boolean): Offset {
  return isCommittedOnly ? partition.lastStableOffset : partition.highWatermark;
}

type Fault = Omit<FetchRejection, 'kind'>;

/**
 * A follower sends the consumer back to the leader if it does not have the offset yet. It must not decide that the
 * position is invalid, because the leader may have the records, or the last fetched epoch may not have reached this
 * follower.
 */
function notHereYet({ offset }: FetchAsk, { leader, log }: Partition): Fault | undefined {
  if (leader !== undefined || offset <= log.endOffset) return undefined;
  const message = `this follower has records up to offset ${log.endOffset}, not up to ${offset}`;
  return { code: 'OFFSET_NOT_AVAILABLE', message };
}

/** A follower does not read the bucket, and does not know where the log starts there. */
function onlyAtLeader(offset: Offset, { leader, history }: Partition): Fault | undefined {
  if (leader !== undefined || !history.isEvicted(offset)) return undefined;
  return { code: 'NOT_LEADER_OR_FOLLOWER', message: `only the leader reads offset ${offset} from object storage` };
}

/** Returns a fault if this leader may be deposed, and the consumer may have read further at its successor. */
function readAtSuccessor({ offset, lastFetchedEpoch }: FetchAsk, partition: Partition): Fault | undefined {
  const { leader, log } = partition;
  const isAhead = leader !== undefined && (offset > log.endOffset || lastFetchedEpoch > leader.leaderEpoch);
  return isAhead ? aheadOfDeposed(partition, `fetch ${offset} ${lastFetchedEpoch}`) : undefined;
}

/** Checks whether the log diverges from what the consumer has read (KIP-320). */
function truncationFault({ lastFetchedEpoch, offset }: FetchAsk, { log, history }: Partition): Fault | undefined {
  if (lastFetchedEpoch < 0) return undefined;
  const own = history.endOffsetFor(lastFetchedEpoch);
  if (own !== undefined && own.epoch === lastFetchedEpoch && own.endOffset >= offset) return undefined;
  const diverging = own ?? { epoch: -1, endOffset: log.endOffset };
  const message = `the log diverges from epoch ${lastFetchedEpoch} before offset ${offset}`;
  return { code: 'OFFSET_OUT_OF_RANGE', message, diverging };
}

function outOfRange({ offset }: FetchAsk, { log, history }: Partition): Fault | undefined {
  const { startOffset = 0 } = history;
  const { endOffset } = log;
  if (offset >= startOffset && offset <= endOffset) return undefined;
  const message = `offset ${offset} is outside [${startOffset}, ${endOffset}]; reset the position`;
  return { code: 'OFFSET_OUT_OF_RANGE', message };
}
