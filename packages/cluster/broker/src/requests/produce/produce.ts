import {
  assert,
  type ErrorCode,
  type LeaderEpoch,
  type Offset,
  type PartitionId,
  type TopicId,
  type WorkQueues,
} from '@moldau/base';
import { beginsUnjoined } from '@moldau/coordinators';
import type { Acknowledged } from '@moldau/proto';
import { type BatchHeader, isTransactional, type RecordBatches, withAppendTime } from '@moldau/records';
import { isScheduleTopic } from '@moldau/schedules';
import type { Access } from '../../access/authorization/access.ts';
import type { Partition } from '../../partitions/partition.ts';
import { notLedHere, replicationWaitMs } from '../leadership.ts';
import type { RequestContext } from '../request-context.ts';
import { joinBatch, startKey, type TransactionAsk, tryAgain } from '../transactions/transaction-starts.ts';
import { type AdmissionReport, admit } from './admission.ts';
import { ACKS_ALL, ACKS_LEADER, ACKS_NONE, leaderRejection } from './produce-leader.ts';
import { checkBatches, type ProduceRejection, produceError } from './record-rules.ts';
import { awaitRetry, explainRejection, overtakingRejection, verifyDuplicate } from './sequence-checks.ts';

// The batches of a producer take four steps:
//
//   check    May the client write? Does this broker lead, with enough replicas? Are the headers valid?
//   admit    Which of the records does the topic take? See admission.ts.
//   append   The log gives them offsets, or recognises a batch that was sent before.
//   wait     With acks=all, the response waits for the replicas.
//
// If admission takes longer than the turn, the leadership and the transaction are checked again before the append.
// Before the first batch of a transaction, the coordinator is asked: see ../transactions/transaction-starts.ts.

/**
 * Memory of a waiting batch in addition to its bytes: its entries in the log's tail, in the journal's queue, and here.
 * Measured: 627 bytes of memory for a batch of 75 bytes. Without this, small batches could use eight times the counted
 * memory.
 */
export const BATCH_OVERHEAD_BYTES = 512;

/** The batches for one partition, from a gRPC or Kafka client. */
export interface ProduceAsk extends TransactionAsk {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  /** -1 if the producer does not know it. */
  readonly leaderEpoch: LeaderEpoch;
  readonly acks: number;
  readonly clientId: string;
  readonly timeoutMs: number;
  /** The bytes belong to the log from now on if it accepts them. */
  readonly records: Uint8Array;
  /** The batches of the connection that are not appended yet. Those of other connections do not wait for them. */
  readonly earlier: WorkQueues<Partition>;
  /** The producer's rights, if they are limited and its records may define schedules. */
  readonly scheduleAuthor?: Access;
  /** Whether the response has a verdict for each record with a condition. Otherwise a conflict fails the batch. */
  readonly takesVerdicts?: boolean;
}

export type ProduceOutcome =
  | ProduceRejection
  /** `acknowledged` is the guarantee that the batch has; undefined when the producer wants no response. */
  | (AdmissionReport & {
      readonly kind: 'done';
      readonly partition: Partition;
      readonly baseOffset: Offset;
      /** The time that the broker has given the records; -1 if they keep the producer's timestamps. */
      readonly appendTimeMs: number;
      readonly acknowledged: Acknowledged | undefined;
    })
  /**
   * The request must be answered when the high watermark reaches `requiredOffset`. The caller registers it with the
   * partition.
   */
  | (AdmissionReport & {
      readonly kind: 'waits';
      readonly partition: Partition;
      readonly baseOffset: Offset;
      readonly appendTimeMs: number;
      readonly requiredOffset: Offset;
      readonly deadlineMs: number;
    });

/**
 * Checks and appends the batches. Their order in the log is the order of a connection's calls. Batches that can be
 * checked at once are appended synchronously; otherwise the result is a promise.
 */
export function produce(
  context: RequestContext,
  access: Access,
  ask: ProduceAsk,
): ProduceOutcome | Promise<ProduceOutcome> {
  const denial = access.topicIdRejection('produce', ask.topicId);
  if (denial !== undefined) return { kind: 'rejected', ...denial };
  const partition = context.partition(ask.topicId, ask.partition);
  if (partition === undefined) return { kind: 'rejected', ...notLedHere(context, ask) };
  const maySchedule = access.isRestricted && isScheduleTopic(partition.topic);
  const outcome = checkAndAdmit(context, access, maySchedule ? { ...ask, scheduleAuthor: access } : ask, partition);
  if (outcome instanceof Promise) return outcome.then((later) => noteOutcome(ask, partition, later));
  return noteOutcome(ask, partition, outcome);
}

/**
 * Returns the rejection for a batch that was appended but not acknowledged. It may still be replicated, so the producer
 * must send the same batch again.
 */
export function afterAppend(code: ErrorCode): ProduceRejection {
  return produceError(code, OUTCOMES[code] ?? code);
}

const OUTCOMES: Partial<Record<ErrorCode, string>> = {
  NOT_LEADER_OR_FOLLOWER: 'the leader changed before the batch was replicated; send it again to the new leader',
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: 'the ISR became too small after the batch was appended; send it again',
  REQUEST_TIMED_OUT: 'the batch was appended but not replicated in time; send it again, or use a longer timeout',
};

function noteOutcome(ask: ProduceAsk, partition: Partition, outcome: ProduceOutcome): ProduceOutcome {
  if (outcome.kind !== 'rejected') return outcome;
  partition.counters.failedProduceRequests++;
  awaitRetry(partition, ask.records, outcome.code);
  return outcome;
}

function checkAndAdmit(
  context: RequestContext,
  access: Access,
  ask: ProduceAsk,
  partition: Partition,
): ProduceOutcome | Promise<ProduceOutcome> {
  const rejection = leaderRejection(context, ask, partition);
  if (rejection !== undefined) return rejection;
  const { config, counters } = partition;
  counters.produceRequests++;
  counters.bytesIn += ask.records.length;
  const batches = checkBatches(ask.records, config, context);
  if (!Array.isArray(batches)) return batches;
  // The batches say whether they are transactional, not the request.
  if (access.isRestricted && batches.some((batch) => isTransactional(batch.header))) {
    const denial = access.rejection('writeTransaction', ask.transactionalId);
    if (denial !== undefined) return { kind: 'rejected', ...denial };
  }
  const records = { bytes: ask.records, batches };
  const header = batches[0]?.header;
  // A topic with an index of keys refuses transactions, so none joins it.
  if (header !== undefined && isTransactional(header) && config.keyIndex === 'none')
    return joinAndAdmit(context, access, ask, partition, records, header);
  return admit(context, access, ask, partition, records, append);
}

/** Admits a transactional batch, once its coordinator has added the partition to the transaction. */
function joinAndAdmit(
  context: RequestContext,
  access: Access,
  ask: ProduceAsk,
  partition: Partition,
  records: RecordBatches,
  header: BatchHeader,
): ProduceOutcome | Promise<ProduceOutcome> {
  if (ask.transactionalId === '')
    return produceError('TRANSACTIONAL_ID_AUTHORIZATION_FAILED', 'a transactional batch needs a transactional id');
  const { starts } = context;
  const key = startKey(partition, header);
  const isReady = !starts.isBusy(key) && !beginsUnjoined(partition, header, ask.joinedAfter);
  if (isReady) return admit(context, access, ask, partition, records, append);
  return starts.run(key, async () => {
    const rejection = leaderRejection(context, ask, partition);
    if (rejection !== undefined) return rejection;
    if (!beginsUnjoined(partition, header, ask.joinedAfter))
      return admit(context, access, ask, partition, records, append);
    const joined = await joinBatch(context, partition, header, ask);
    if (typeof joined === 'object') return joined;
    return (
      leaderRejection(context, ask, partition) ??
      admit(context, access, { ...ask, joinedAfter: joined }, partition, records, append)
    );
  });
}

/** Appends admitted records. @param timeMs an append time that they get, whatever the topic's timestamp type */
function append(
  context: RequestContext,
  ask: ProduceAsk,
  partition: Partition,
  checked: RecordBatches,
  timeMs?: number,
): ProduceOutcome | Promise<ProduceOutcome> {
  const { leader, config, counters } = partition;
  assert(leader !== undefined, 'only a leader appends');
  const header = checked.batches[0]?.header;
  if (header !== undefined && isTransactional(header) && beginsUnjoined(partition, header, ask.joinedAfter))
    return tryAgain('the transaction ended while the batch was prepared');
  const overtaking = overtakingRejection(partition, header);
  if (overtaking !== undefined) return overtaking;
  const hasAppendTime = timeMs !== undefined || config.messageTimestampType === 'LogAppendTime';
  const appendTimeMs = hasAppendTime ? (timeMs ?? context.clock.wallMs()) : -1;
  const records = hasAppendTime ? withAppendTime(checked, appendTimeMs, context.checksum) : checked;
  const outcome = partition.append(records, leader);
  if (outcome.kind === 'rejected') return explainRejection(context, ask, partition, header, outcome);
  if (outcome.kind === 'appended') {
    let count = 0;
    for (const { header } of records.batches) count += header.recordCount;
    counters.messagesIn += count;
    context.produced.add(partition.topicId, ask.clientId, count);
  }
  const verifying = outcome.kind === 'appended' ? undefined : verifyDuplicate(context, partition, records, outcome);
  if (verifying === undefined) return doneOrWaiting(context, ask, partition, outcome, appendTimeMs);
  return verifying.then((rejection) => {
    if (partition.leader !== leader) return afterAppend('NOT_LEADER_OR_FOLLOWER');
    return rejection ?? doneOrWaiting(context, ask, partition, outcome, appendTimeMs);
  });
}

/** Returns the outcome of batches that the log has at these offsets. */
function doneOrWaiting(
  context: RequestContext,
  ask: ProduceAsk,
  partition: Partition,
  { baseOffset, endOffset: requiredOffset }: { readonly baseOffset: Offset; readonly endOffset: Offset },
  appendTimeMs: number,
): ProduceOutcome {
  const { acks } = ask;
  const { leader } = partition;
  assert(leader !== undefined, 'only a leader accepts batches');
  if (acks !== ACKS_ALL) leader.promise(requiredOffset);
  if (acks === ACKS_NONE) return { kind: 'done', partition, baseOffset, appendTimeMs, acknowledged: undefined };
  if (acks === ACKS_LEADER) return { kind: 'done', partition, baseOffset, appendTimeMs, acknowledged: 'appended' };
  const deadlineMs = context.clock.nowMs() + replicationWaitMs(leader, ask.timeoutMs);
  return { kind: 'waits', partition, baseOffset, appendTimeMs, requiredOffset, deadlineMs };
}
