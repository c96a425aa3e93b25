import { isUnsent, NO_ERROR, type RpcCloseReason } from '@moldau/base';
import type { ProduceResult } from '@moldau/proto';
import { QUEUE_FULL } from '@moldau/records';
import { errorFromCall, errorFromWire, MoldauError, type MoldauErrorDetails, rpcErrorOf } from '../base/errors.ts';
import type { AttemptOutcome } from './in-flight-batches.ts';

/** Result of an attempt, as the {@link InFlightBatches} needs it. */
export interface AttemptEnd {
  readonly outcome: AttemptOutcome;
  /** -1 if unknown. */
  readonly baseOffset: number;
  readonly error: MoldauError | undefined;
  /** Whether the leader may have changed, so that metadata must be refreshed. */
  readonly refresh: boolean;
  /** Whether the producer id is invalid. A higher epoch does not help: the producer needs a new id. */
  readonly identityLost: boolean;
}

export function attemptEnd(
  end: ProduceResult | RpcCloseReason,
  batch: { readonly topic: string; readonly partition: number; readonly recordCount: number },
): AttemptEnd {
  const { recordCount, ...where } = batch;
  if (!('correlation' in end)) {
    const failure = errorFromCall(rpcErrorOf(end), where);
    const error = failure instanceof MoldauError ? failure : new MoldauError('UNREACHABLE', end.message, where);
    // The broker has read no batch of a stream whose login it rejects.
    if (end.code === 'unauthenticated')
      return { outcome: 'rejected', baseOffset: -1, error, refresh: false, identityLost: false };
    const outcome = isUnsent(end) ? 'notAppended' : 'unknown';
    return { outcome, baseOffset: -1, error, refresh: true, identityLost: false };
  }
  if (end.errorCode === NO_ERROR) {
    return { outcome: 'delivered', baseOffset: end.baseOffset, error: undefined, refresh: false, identityLost: false };
  }
  const error = errorOf(end, end.message, where);
  const outcome = outcomeOf(error, { recordCount, wasAppended: end.baseOffset >= 0 });
  return {
    outcome,
    baseOffset: -1,
    error,
    refresh: outcome !== 'delivered' && error.retriable,
    identityLost: error.code === 'INVALID_PRODUCER_EPOCH',
  };
}

function errorOf(result: ProduceResult, message: string, where: MoldauErrorDetails): MoldauError {
  const error = errorFromWire(result.errorCode, message, where);
  const isQueueFull = result.queueFull || (error.code === 'POLICY_VIOLATION' && message.startsWith(QUEUE_FULL));
  return isQueueFull ? new MoldauError('QUEUE_FULL', error.message, where) : error;
}

/**
 * Classifies an error response. Most errors are returned before the append. Three can follow it, when the broker stops
 * waiting for replicas: REQUEST_TIMED_OUT and NOT_ENOUGH_REPLICAS_AFTER_APPEND always do. NOT_LEADER_OR_FOLLOWER occurs
 * before and after the append, and the next leader may keep records that the old one appended. In that case the
 * response contains their base offset.
 */
function outcomeOf(
  error: MoldauError,
  { recordCount, wasAppended }: { readonly recordCount: number; readonly wasAppended: boolean },
): AttemptOutcome {
  switch (error.code) {
    case 'NOT_LEADER_OR_FOLLOWER':
      return wasAppended ? 'unknown' : 'notAppended';
    case 'DUPLICATE_SEQUENCE_NUMBER':
      return 'delivered';
    case 'OUT_OF_ORDER_SEQUENCE_NUMBER':
    case 'UNKNOWN_PRODUCER_ID':
    case 'INVALID_PRODUCER_EPOCH':
      return 'outOfSequence';
    case 'NOT_ENOUGH_REPLICAS':
    case 'LEADER_NOT_AVAILABLE':
    case 'FENCED_LEADER_EPOCH':
    case 'UNKNOWN_LEADER_EPOCH':
    case 'UNKNOWN_TOPIC_ID':
    case 'UNKNOWN_TOPIC_OR_PARTITION':
    case 'KAFKA_STORAGE_ERROR':
    case 'CORRUPT_MESSAGE':
    case 'CONCURRENT_TRANSACTIONS':
      return 'notAppended';
    case 'MESSAGE_TOO_LARGE':
    case 'RECORD_LIST_TOO_LARGE':
      return recordCount > 1 ? 'tooLarge' : 'rejected';
    case 'UNKNOWN_SERVER_ERROR':
      return 'unknown';
    default:
      return error.retriable ? 'unknown' : 'rejected';
  }
}

/**
 * Returns the errors of the records for which a batch is rejected (KIP-467), by their index. Empty if the broker names
 * none.
 */
export function rejectedRecords(
  end: ProduceResult | RpcCloseReason,
  { recordCount, ...where }: { readonly topic: string; readonly partition: number; readonly recordCount: number },
): ReadonlyMap<number, MoldauError> {
  if (!('correlation' in end)) return new Map();
  const named = end.recordErrors.filter(({ index }) => index >= 0 && index < recordCount);
  return new Map(named.map(({ index, message }) => [index, errorOf(end, message || end.message, where)]));
}
