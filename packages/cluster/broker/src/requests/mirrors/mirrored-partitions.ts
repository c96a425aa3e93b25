import { type ErrorCode, enforce, type Offset, RequestError } from '@moldau/base';
import type { AppendResult } from '@moldau/log';
import { checkMirrorGuard } from '@moldau/metadata';
import type { AppendMirroredRequest, MirroredPartition, MirroredResult } from '@moldau/proto';
import {
  type BatchHeader,
  compressionCodec,
  parseBatchHeader,
  producerResetBatch,
  recordBatches,
  validateBatches,
} from '@moldau/records';
import type { MirrorState } from '@moldau/settings';
import type { Access } from '../../access/authorization/access.ts';
import { type LedPartition, ledPartition } from '../leadership.ts';
import { withBucketDeadline } from '../limits/bucket-deadline.ts';
import { CODEC_MAX } from '../produce/record-rules.ts';
import type { RequestContext } from '../request-context.ts';

// The leader's side of a mirror (docs/design/mirror.md). Every request may be sent again, and by several copiers.

/** Time limit for the replication of a request. */
const WAIT_MS_MAX = 8_000;
/** Requests that wait in one partition. Each copier has one. */
const WAITS_MAX = 1_000;

type Response = Partial<MirroredResult>;

/** Returns where a copier continues. @throws RequestError */
export async function describeMirrored(
  context: RequestContext,
  access: Access,
  at: MirroredPartition,
): Promise<Response> {
  enforce(access.topicIdRejection('consume', at.topicId));
  const partition = ledPartition(context, at);
  const { log, config } = partition;
  const { endOffset } = log;
  const { startOffset = -1 } = partition.history;
  const openTransactions = log.openTransactions.length;
  await awaitReplication(context, partition, endOffset);
  return {
    state: config.mirrorState,
    logStartOffset: startOffset,
    endOffset,
    openTransactions,
    purgeOffset: log.purgeOffset,
    lossOffset: log.lineage.lossOffset,
    supersedingEnd: Math.max(log.lineage.supersedingEnd, partition.history.manifest?.wholeFrom ?? 0),
    lastBatch: await inTime(context, partition, headerBefore(context, partition, endOffset)),
  };
}

/** Appends batches of another cluster at their offsets, and follows its log start offset. @throws RequestError */
export async function appendMirrored(
  context: RequestContext,
  access: Access,
  request: AppendMirroredRequest,
): Promise<Response> {
  const { records: bytes, expectedEnd, logStartOffset, purgeOffset, lossOffset } = request;
  const partition = writablePartition(context, access, request, request.isStopped ? 'stopped' : 'mirroring');
  const { log, leader, counters } = partition;
  if (log.endOffset !== expectedEnd) {
    const message = `the log ends at offset ${log.endOffset}, not ${expectedEnd}: another copier has written to it`;
    throw new RequestError('INVALID_RECORD_STATE', message);
  }
  // The source has accepted the batches, perhaps under an earlier max.message.bytes. Their records are not opened.
  const batches = bytes.length === 0 ? [] : validateBatches(bytes, context.checksum);
  if (batches.some(({ header }) => compressionCodec(header) > CODEC_MAX))
    throw new RequestError('UNSUPPORTED_COMPRESSION_TYPE', 'a batch has an unknown compression codec');
  const resumesAt = Math.min(logStartOffset, batches[0]?.header.baseOffset ?? logStartOffset);
  const deleting = resumesAt > expectedEnd ? skipTo(context, partition, resumesAt) : undefined;
  if (deleting !== undefined) {
    await inTime(context, partition, deleting);
    return await appendMirrored(context, access, request);
  }
  if (batches.length > 0) {
    partition.history.announceLoss(lossOffset);
    enforceAppended(partition.appendMirrored({ bytes, batches }, leader));
  }
  counters.bytesIn += bytes.length;
  for (const { header } of batches) counters.messagesIn += header.recordCount;
  const { endOffset } = log;
  const openTransactions = log.openTransactions.length;
  // Followers inherit them with these batches. Raised step by step, they would make a lagging one copy anew at each step.
  const reached = (offset: Offset): Offset => (offset <= endOffset ? offset : 0);
  log.inheritPurges({ purgeOffset: reached(purgeOffset), lossOffset: reached(lossOffset) });
  await awaitReplication(context, partition, endOffset);
  const start = Math.min(logStartOffset, endOffset);
  if (partition.leader === leader) await followStart(context, partition, start, batches.length === 0);
  return { logStartOffset: partition.history.startOffset ?? -1, endOffset, openTransactions };
}

/** Prepares a copy for producers of this cluster. @throws RequestError */
export async function promoteMirrored(
  context: RequestContext,
  access: Access,
  at: MirroredPartition,
): Promise<Response> {
  const partition = writablePartition(context, access, at, 'stopped');
  const { log, leader } = partition;
  // The offsets that the copy has not reached get other records.
  partition.history.announceLoss(0);
  for (const { producerId, producerEpoch, coordinatorEpoch, transactionStart } of log.producers) {
    if (transactionStart < 0) continue;
    const abort = { outcome: 'abort', coordinatorEpoch: Math.max(coordinatorEpoch, 0), raisesEpoch: false } as const;
    enforceAppended(partition.endTransaction({ ...abort, producer: { producerId, producerEpoch } }, leader));
  }
  if (log.endOffset > 0) resetProducers(context, partition, log.endOffset);
  const { endOffset } = log;
  const { startOffset = -1 } = partition.history;
  await awaitReplication(context, partition, endOffset);
  return { logStartOffset: startOffset, endOffset };
}

/** @throws RequestError */
function writablePartition(
  context: RequestContext,
  access: Access,
  at: MirroredPartition,
  state: MirrorState,
): LedPartition {
  // The batches include markers, and name any producer.
  enforce(access.clusterRejection('writeMirrored') ?? access.topicIdRejection('produce', at.topicId));
  checkMirrorGuard(context.image(), at.guard);
  const partition = ledPartition(context, at);
  const { topic, config, leader } = partition;
  if (config.mirrorState !== state)
    throw new RequestError('POLICY_VIOLATION', `topic ${topic} has mirror.state=${config.mirrorState}, not ${state}`);
  if (!leader.hasMinIsr)
    throw new RequestError('NOT_ENOUGH_REPLICAS', 'fewer replicas than min.insync.replicas are in sync');
  checkRoom(partition);
  return partition;
}

/**
 * Continues the log at an offset below which the source has deleted everything. A log cannot end in a gap, so a producer
 * reset takes the last offset of it. This also ends transactions whose markers were in the gap. Their records are
 * deleted first, or consumers would take them as committed.
 *
 * @returns the deletion if it takes time. Nothing is appended then, and the request begins again after it
 * @throws RequestError
 */
function skipTo(context: RequestContext, partition: LedPartition, offset: Offset): Promise<void> | undefined {
  if (partition.highWatermark < partition.log.endOffset)
    throw new RequestError('OFFSET_NOT_AVAILABLE', 'the last batches are not replicated yet; try again');
  const deleting = moveStart(partition, partition.highWatermark);
  if (deleting === undefined) resetProducers(context, partition, offset - 1);
  return deleting;
}

/**
 * Follows the start offset of the source. Copying must not wait for the storage coordinator, so only a request without
 * records does. The response to any other names the old start, and the copier sends the new one again.
 *
 * @throws RequestError
 */
async function followStart(
  context: RequestContext,
  partition: LedPartition,
  offset: Offset,
  waits: boolean,
): Promise<void> {
  const deleting = waits || partition.history.deletionCount === 0 ? moveStart(partition, offset) : undefined;
  if (deleting === undefined) return;
  if (waits) return await inTime(context, partition, deleting);
  deleting.catch((err: unknown) => {
    if (!(err instanceof RequestError)) return context.stopProcess(err);
    context.logger.debug('start of a mirrored partition is not stored yet', { topic: partition.topic, offset, err });
  });
}

function moveStart(partition: LedPartition, offset: Offset): Promise<void> | undefined {
  const deleting = partition.history.deleteBelow(offset);
  partition.progressed();
  return deleting;
}

function inTime<T>(context: RequestContext, partition: LedPartition, work: Promise<T>): Promise<T> {
  return withBucketDeadline(context, partition, context.clock.nowMs() + WAIT_MS_MAX, () => work);
}

/** @throws RequestError */
function resetProducers({ clock, checksum }: RequestContext, partition: LedPartition, offset: Offset): void {
  if (!Number.isSafeInteger(offset + 1))
    throw new RequestError('INVALID_RECORD', `the partition has no offsets left after ${offset}`);
  const batch = producerResetBatch(offset, clock.wallMs(), checksum);
  enforceAppended(partition.appendMirrored(recordBatches(batch), partition.leader));
}

/** @throws RequestError */
function enforceAppended(outcome: AppendResult): void {
  if (outcome.kind === 'rejected') throw new RequestError(outcome.code, outcome.message);
}

/** @throws RequestError */
function checkRoom({ acks, history }: LedPartition): void {
  if (acks.size + history.deletionCount >= WAITS_MAX)
    throw new RequestError('REQUEST_TIMED_OUT', `${WAITS_MAX} requests wait for the replicas; try again later`);
}

/** Resolves when the high watermark has reached the offset. @throws RequestError */
async function awaitReplication(
  { clock }: RequestContext,
  partition: LedPartition,
  requiredOffset: Offset,
): Promise<void> {
  if (partition.highWatermark >= requiredOffset) return;
  checkRoom(partition);
  const code = await new Promise<ErrorCode | undefined>((resolve) => {
    const wait = { baseOffset: requiredOffset, requiredOffset, deadlineMs: clock.nowMs() + WAIT_MS_MAX };
    partition.awaitReplication({ ...wait, answerTo: { produced: (_, __, error) => resolve(error) } });
  });
  if (code !== undefined) throw new RequestError(code, `the log is not replicated up to offset ${requiredOffset}`);
}

/** Returns the header of the batch that ends at this offset; undefined if there is none. @throws RequestError */
async function headerBefore(
  context: RequestContext,
  { history }: LedPartition,
  end: Offset,
): Promise<BatchHeader | undefined> {
  if (end <= (history.startOffset ?? 0)) return undefined;
  const read = await history.readRemaining(context, end - 1, { maxBytes: 1, end, minOneBatch: true });
  const [part] = read.parts;
  const header = part && parseBatchHeader(part);
  read.release();
  return header;
}
