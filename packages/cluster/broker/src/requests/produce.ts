import {
  assert,
  type ErrorCode,
  type LeaderEpoch,
  type Offset,
  type PartitionId,
  requiredLevel,
  type TopicId,
  type WorkQueues,
} from '@moldau/base';
import { beginsUnjoined } from '@moldau/coordinators';
import { allowsTransactions, isInternalTopic, sharedUnitText, type TopicConfig, zoneShortage } from '@moldau/metadata';
import type { Acknowledged, JobIdCheck } from '@moldau/proto';
import { type BatchHeader, isTransactional, type RecordBatches, withAppendTime } from '@moldau/records';
import type { Access } from '../access/authorization/access.ts';
import type { Partition } from '../partitions/partition.ts';
import type { JobBatch } from '../queues/ids/job-deduplication.ts';
import { isConverted } from './batch-preparation.ts';
import { duplicateRejection } from './foreign-duplicates.ts';
import {
  aheadOfDeposed,
  epochFault,
  isLedHere,
  type LedPartition,
  notLedHere,
  replicationWaitMs,
} from './leadership.ts';
import { checkBatches, type ProduceRejection, produceError } from './record-rules.ts';
import type { RequestContext } from './request-context.ts';
import {
  foreignTransactionRejection,
  joinBatch,
  startKey,
  type TransactionAsk,
  tryAgain,
} from './transaction-starts.ts';

// Batches of a producer are checked and appended. With acks=all the request then waits for the replicas:
//
//   produce ──> does this broker lead? ──> are the batches valid? ──> append ──> done, or waits for the replicas
//                                                   └──> checked later ────────────┘
//
// Batches are checked once, when they arrive. If that takes longer than the turn, they are appended later, and so are the
// next ones of their connection for the partition. Then the leadership and the transaction are checked again.
// Before the first batch of a transaction, the coordinator is asked: see coordinator/transaction-partitions.ts.

export const ACKS_NONE = 0;
const ACKS_LEADER = 1;
export const ACKS_ALL = -1;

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
}

export type ProduceOutcome =
  | ProduceRejection
  /** `acknowledged` is the guarantee that the batch has; undefined when the producer wants no response. */
  | {
      readonly kind: 'done';
      readonly partition: Partition;
      readonly baseOffset: Offset;
      /** -1 unless the topic uses LogAppendTime, or the batch has jobs with ids. */
      readonly appendTimeMs: number;
      readonly acknowledged: Acknowledged | undefined;
      /** Set if the ids of its jobs were checked. */
      readonly jobIds?: JobIdCheck | undefined;
    }
  /**
   * The request must be answered when the high watermark reaches `requiredOffset`. The caller registers it with the
   * partition.
   */
  | {
      readonly kind: 'waits';
      readonly partition: Partition;
      readonly baseOffset: Offset;
      readonly appendTimeMs: number;
      readonly requiredOffset: Offset;
      readonly deadlineMs: number;
      /** Set if the ids of its jobs were checked. */
      readonly jobIds?: JobIdCheck | undefined;
    };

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
  const outcome = checkAndAppend(context, access, ask, partition);
  if (outcome instanceof Promise) return outcome.then((later) => countOutcome(partition, later));
  return countOutcome(partition, outcome);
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

function countOutcome(partition: Partition, outcome: ProduceOutcome): ProduceOutcome {
  if (outcome.kind === 'rejected') partition.counters.failedProduceRequests++;
  return outcome;
}

function checkAndAppend(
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
  if (header !== undefined && isTransactional(header))
    return takeTransactional(context, ask, partition, records, header);
  return take(context, ask, partition, records);
}

/** Checks the records of batches whose headers are valid, and appends them. */
function take(
  context: RequestContext,
  ask: ProduceAsk,
  partition: Partition,
  records: RecordBatches,
): ProduceOutcome | Promise<ProduceOutcome> {
  const { preparation } = context;
  const { config } = partition;
  const mustWait =
    config.schemaRules !== undefined || ask.earlier.isBusy(partition) || context.queues.mayReject(partition, records);
  const begun = mustWait ? undefined : preparation.prepare(records, config);
  if (begun !== undefined && !(begun instanceof Promise)) {
    if ('kind' in begun) return begun;
    if (!begun.hasJobIds) return append(context, ask, partition, begun);
    const outcome = context.deduplication.appendAtOnce(context, jobBatch(context, ask, partition, begun));
    if (outcome !== undefined) return outcome;
  }
  return ask.earlier.run(partition, async () => {
    const kept = await (begun ?? preparation.prepare(records, config));
    if ('kind' in kept) return kept;
    // The log answers other batches without an append. A duplicate must get its offset, whatever the registry says by now.
    if (
      config.schemaRules !== undefined &&
      kept.batches.every(({ header }) => partition.log.isNextOfProducer(header, partition.foreignIdEnd))
    ) {
      const of = { topic: partition.topic, rules: config.schemaRules };
      const rejection = leaderRejection(context, ask, partition) ?? (await context.validation.rejection(kept, of));
      if (rejection !== undefined) return rejection;
    }
    if (context.queues.mayReject(partition, kept)) {
      const rejection = await context.queues.rejection(partition, kept);
      if (rejection !== undefined) return leaderRejection(context, ask, partition) ?? rejection;
    }
    countConversions(partition, records, config);
    if (kept.hasJobIds) return context.deduplication.appendLater(context, jobBatch(context, ask, partition, kept));
    return leaderRejection(context, ask, partition) ?? append(context, ask, partition, kept);
  });
}

function jobBatch(context: RequestContext, ask: ProduceAsk, partition: Partition, records: RecordBatches): JobBatch {
  return {
    partition,
    records,
    append: (kept, timeMs) => leaderRejection(context, ask, partition) ?? append(context, ask, partition, kept, timeMs),
  };
}

function takeTransactional(
  context: RequestContext,
  ask: ProduceAsk,
  partition: Partition,
  records: RecordBatches,
  header: BatchHeader,
): ProduceOutcome | Promise<ProduceOutcome> {
  if (!allowsTransactions(context.image().features))
    return produceError('INVALID_RECORD', `transactional batches need ${requiredLevel(6)}`);
  if (ask.transactionalId === '')
    return produceError('TRANSACTIONAL_ID_AUTHORIZATION_FAILED', 'a transactional batch needs a transactional id');
  const { starts } = context;
  const key = startKey(partition, header);
  const isReady = !starts.isBusy(key) && !beginsUnjoined(partition, header, ask.joinedAfter);
  if (isReady) return take(context, ask, partition, records);
  return starts.run(key, async () => {
    const rejection = leaderRejection(context, ask, partition);
    if (rejection !== undefined) return rejection;
    if (!beginsUnjoined(partition, header, ask.joinedAfter)) return take(context, ask, partition, records);
    const joined = await joinBatch(context, partition, header, ask);
    if (typeof joined === 'object') return joined;
    return (
      leaderRejection(context, ask, partition) ?? take(context, { ...ask, joinedAfter: joined }, partition, records)
    );
  });
}

/** Returns why this broker accepts no batches for the partition now. */
function leaderRejection(context: RequestContext, ask: ProduceAsk, partition: Partition): ProduceRejection | undefined {
  const { acks } = ask;
  if (acks !== ACKS_NONE && acks !== ACKS_LEADER && acks !== ACKS_ALL) {
    return produceError('INVALID_REQUIRED_ACKS', `acks must be -1, 0 or 1, not ${acks}`);
  }
  if (!isLedHere(partition)) return { kind: 'rejected', ...notLedHere(context, ask) };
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

function countConversions({ counters }: Partition, { batches }: RecordBatches, config: TopicConfig): void {
  for (const { header } of batches) {
    if (isConverted(header, config)) counters.messageConversions += header.recordCount;
  }
}

/** @param timeMs the append time of a batch that gets one in every topic */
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
  const hasAppendTime = timeMs !== undefined || config.messageTimestampType === 'LogAppendTime';
  const appendTimeMs = hasAppendTime ? (timeMs ?? context.clock.wallMs()) : -1;
  const records = hasAppendTime ? withAppendTime(checked, appendTimeMs, context.checksum) : checked;
  const outcome = partition.append(records, leader);
  const mayBeForeign = header !== undefined && header.producerId < partition.foreignIdEnd;
  if (outcome.kind === 'rejected') {
    if (outcome.code !== 'OUT_OF_ORDER_SEQUENCE_NUMBER') return outcome;
    const outOfOrder = { ...outcome, ...aheadOfDeposed(partition) };
    if (!mayBeForeign || !isTransactional(header)) return outOfOrder;
    return foreignTransactionRejection(context, partition, header, ask).then((rejection) => rejection ?? outOfOrder);
  }
  if (outcome.kind === 'appended') {
    let count = 0;
    for (const { header } of records.batches) count += header.recordCount;
    counters.messagesIn += count;
    context.produced.add(partition.topicId, ask.clientId, count);
  }
  if (outcome.kind === 'appended' || !mayBeForeign) return accepted(context, ask, partition, outcome, appendTimeMs);
  return duplicateRejection(context, partition, records.bytes, outcome).then((rejection) => {
    if (partition.leader !== leader) return afterAppend('NOT_LEADER_OR_FOLLOWER');
    return rejection ?? accepted(context, ask, partition, outcome, appendTimeMs);
  });
}

/** Returns the outcome of batches that the log has at these offsets. */
function accepted(
  context: RequestContext,
  ask: ProduceAsk,
  partition: Partition,
  { baseOffset, endOffset: requiredOffset }: { readonly baseOffset: Offset; readonly endOffset: Offset },
  appendTimeMs: number,
): ProduceOutcome {
  const { acks } = ask;
  const { leader } = partition;
  assert(leader !== undefined, 'only a leader accepts batches');
  if (acks === ACKS_NONE) return { kind: 'done', partition, baseOffset, appendTimeMs, acknowledged: undefined };
  if (acks === ACKS_LEADER) return { kind: 'done', partition, baseOffset, appendTimeMs, acknowledged: 'appended' };
  const deadlineMs = context.clock.nowMs() + replicationWaitMs(leader, ask.timeoutMs);
  return { kind: 'waits', partition, baseOffset, appendTimeMs, requiredOffset, deadlineMs };
}
