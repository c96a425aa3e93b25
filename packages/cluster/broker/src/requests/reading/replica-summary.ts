/** One page of what `read_committed` gives on a replica or in the bucket, as checksums. A client compares the pages. */
import { ByteWriter, base64Encode, MalformedBytesError, type Offset, RequestError, yieldToIo } from '@moldau/base';
import { AbortedBatches, KeyDigest, type ReadResult, type UnfinishedRecords } from '@moldau/log';
import { RecordSummary, type ReplicaSummary, type SummarizeReplicaRequest } from '@moldau/proto';
import {
  type BatchHeader,
  batchEndOffset,
  isAppendTime,
  isControl,
  isTransactional,
  splitBatches,
  type WalkedRecord,
  walkRecords,
} from '@moldau/records';
import { HistoryUnavailable } from '../../partitions/history.ts';
import type { Partition } from '../../partitions/partition.ts';
import type { RequestContext } from '../request-context.ts';
import { readFault } from './fetch.ts';

/** A page ends with the batch that brings it to this size, stored and decompressed. Equal logs so have equal pages. */
const PAGE_BYTES = 8 * 1024 * 1024;
/** Records of one page. They take about 400 kB, or 3 MB with long keys. */
const PAGE_RECORDS_MAX = 10_000;
const READ_BYTES = 256 * 1024;
/** The part of a key that a summary shows. */
const KEY_BYTES_MAX = 256;
const SECRET_BYTES = 16;
/** Hashing these takes about 2 ms. */
const RECORDS_PER_STEP = 500;

type Offsets = Pick<ReplicaSummary, 'logStart' | 'lastStableOffset' | 'highWatermark' | 'compactableEnd'>;
type Unfinished = Pick<UnfinishedRecords, 'within'>;

/** @param unfinished undefined for a topic without declared queues. @throws RequestError */
export async function summarizeReplica(
  context: RequestContext,
  replica: Partition,
  request: SummarizeReplicaRequest,
  unfinished: Unfinished | undefined,
): Promise<ReplicaSummary> {
  const { log, role } = replica;
  const { fromOffset, endOffset, keySecret, fromBucket } = request;
  if (fromOffset < 0 || endOffset < fromOffset || ![0, SECRET_BYTES].includes(keySecret.length))
    throw new RequestError(
      'INVALID_REQUEST',
      `a summary needs a range of offsets, and no secret or one of ${SECRET_BYTES} bytes`,
    );
  const checkInSync = (): void => {
    if (replica.role !== role || replica.log !== log || replica.isChanging || !replica.servesReads('any replica'))
      throw new RequestError(
        'NOT_LEADER_OR_FOLLOWER',
        `the replica of ${replica.topic}-${replica.partition} on broker ${context.nodeId} is not in sync`,
      );
  };
  checkInSync();
  if (fromBucket && role.kind !== 'leader')
    throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'only the leader reads the bucket');
  const offsetsOf = fromBucket ? bucketOffsets : logOffsets;
  if (endOffset > offsetsOf(replica).highWatermark)
    throw new RequestError('OFFSET_NOT_AVAILABLE', `the replica has not reached offset ${endOffset}`);
  const page = new Page(context, request, unfinished);
  const open = new Map(log.openTransactions.map(({ producerId, firstOffset }) => [producerId, firstOffset]));
  while (!page.isFull) {
    const read = await (fromBucket ? readBucket : readNext)(context, replica, page);
    try {
      checkInSync();
      await page.add(read, open);
    } finally {
      read.release();
    }
    await yieldToIo(context.timers);
  }
  checkInSync();
  const { nextOffset, batchesChecksum, hasGaps, records } = page;
  const kind = { isTiered: replica.tierId !== '', keepsHistory: replica.config.keyIndex === 'history' };
  return { ...offsetsOf(replica), nextOffset, batchesChecksum, hasGaps, records, ...kind };
}

function logOffsets({ log }: Partition): Offsets {
  const { startOffset: logStart, lastStableOffset, highWatermark } = log;
  // The log may be a copy of one that was compacted.
  const compactedEnd = Math.max(log.compactedEnd, log.lineage.supersedingEnd);
  const compactableEnd = log.config.compaction === undefined ? compactedEnd : highWatermark;
  return { logStart, lastStableOffset, highWatermark, compactableEnd };
}

/** @throws HistoryUnavailable */
function bucketOffsets(replica: Partition): Offsets {
  const { manifest } = replica.history;
  if (manifest === undefined) throw new HistoryUnavailable('the leader has not read its state yet');
  const { start, stableEnd, compactedEnd } = manifest;
  const local = logOffsets(replica);
  const end = Math.min(stableEnd, local.lastStableOffset);
  const compactableEnd = Math.max(compactedEnd, local.compactableEnd);
  return { logStart: Math.min(start, end), lastStableOffset: end, highWatermark: end, compactableEnd };
}

function readBucket(
  { bucketReads }: RequestContext,
  { history }: Partition,
  { nextOffset }: Page,
): Promise<ReadResult> {
  return bucketReads.run(async () => {
    const { manifest } = history;
    if (manifest === undefined) throw new HistoryUnavailable('the leader has not read its state yet');
    const limits = { maxBytes: READ_BYTES, end: manifest.stableEnd, minOneBatch: true, withAborted: true };
    return await manifest.read(Math.max(nextOffset, manifest.start), limits);
  });
}

async function readNext(context: RequestContext, replica: Partition, { nextOffset }: Page): Promise<ReadResult> {
  const { log } = replica;
  try {
    return await context.diskReads.forConsumers(log).run(async () =>
      log.read(Math.max(nextOffset, log.startOffset), {
        maxBytes: READ_BYTES,
        end: log.highWatermark,
        minOneBatch: true,
        withAborted: true,
      }),
    );
  } catch (cause) {
    const { code, message } = readFault(context, replica, cause);
    // Retention has overtaken the read. The client's next attempt begins at the new log start.
    throw new RequestError(code === 'OFFSET_OUT_OF_RANGE' ? 'OFFSET_NOT_AVAILABLE' : code, message, { cause });
  }
}

/** A summary while its batches are added. */
class Page {
  nextOffset: Offset;
  batchesChecksum = 0;
  hasGaps = false;
  readonly records: RecordSummary[] = [];
  readonly #context: RequestContext;
  readonly #request: SummarizeReplicaRequest;
  readonly #unfinished: Unfinished | undefined;
  readonly #digest: KeyDigest | undefined;
  #bytes = 0;

  constructor(context: RequestContext, request: SummarizeReplicaRequest, unfinished: Unfinished | undefined) {
    this.#context = context;
    this.#request = request;
    this.#unfinished = unfinished;
    this.#digest = request.keySecret.length > 0 ? new KeyDigest(request.keySecret) : undefined;
    this.nextOffset = request.fromOffset;
  }

  get isFull(): boolean {
    return (
      this.nextOffset >= this.#request.endOffset || this.#bytes >= PAGE_BYTES || this.records.length >= PAGE_RECORDS_MAX
    );
  }

  /** @param open the first offsets of the open transactions, by producer id */
  async add(read: ReadResult, open: ReadonlyMap<number, Offset>): Promise<void> {
    if (read.bytes === 0) this.#skipTo(this.#request.endOffset);
    const aborted = new AbortedBatches(read.aborted ?? []);
    for (const part of read.parts) {
      for (const { header, position } of splitBatches(part)) {
        if (!this.isFull) this.#skipTo(header.baseOffset);
        if (this.isFull) return;
        this.#bytes += header.sizeBytes;
        this.hasGaps ||= header.recordCount <= header.lastOffsetDelta;
        const isOpen = isTransactional(header) && header.baseOffset >= (open.get(header.producerId) ?? Infinity);
        if (header.recordCount > 0 && !isControl(header) && !isOpen && !aborted.has(header))
          await this.#addCommitted(part.subarray(position, position + header.sizeBytes), header);
        if (this.records.length < PAGE_RECORDS_MAX)
          this.nextOffset = Math.min(batchEndOffset(header), this.#request.endOffset);
      }
    }
  }

  #skipTo(offset: Offset): void {
    if (offset <= this.nextOffset) return;
    this.hasGaps = true;
    this.nextOffset = Math.min(offset, this.#request.endOffset);
  }

  async #addCommitted(batch: Uint8Array, header: BatchHeader): Promise<void> {
    const { checksum, preparation } = this.#context;
    const identity = new ByteWriter(12).int64(header.baseOffset).uint32(header.crc).finish();
    this.batchesChecksum = checksum.crc32c(identity, this.batchesChecksum);
    const digest = this.#digest;
    if (digest === undefined) return;
    const isUnfinished = this.#unfinished === undefined ? () => true : await this.#unfinished.within(batch, header);
    const visit = (plain: Uint8Array, record: WalkedRecord): boolean => {
      const offset = header.baseOffset + record.offsetDelta;
      if (offset < this.nextOffset || offset >= this.#request.endOffset) return true;
      const key = record.key && plain.subarray(...record.key);
      if (key !== undefined) digest.update(key);
      // Compaction encodes the timestamp again, so its value counts and not its bytes.
      const timestampMs = isAppendTime(header) ? header.maxTimestamp : record.timestampMs;
      this.records.push({
        offset,
        keyHash: key === undefined ? '' : base64Encode(new Uint8Array(digest.words.buffer, 0, 12)),
        checksum: checksum.crc32c(plain.subarray(record.key?.[0] ?? record.valueStart, record.end), timestampMs >>> 0),
        isTombstone: record.valueBytes < 0,
        isFinished: isUnfinished?.(offset) !== true,
        key: key && this.#request.withKeys ? new Uint8Array(key.subarray(0, KEY_BYTES_MAX)) : undefined,
      });
      this.nextOffset = offset + 1;
      return this.records.length < PAGE_RECORDS_MAX;
    };
    try {
      await preparation.read(batch, header, (plain) => {
        this.#bytes += plain.length;
        return walkRecords(plain, header, (record) => visit(plain, record), RECORDS_PER_STEP);
      });
    } catch (error) {
      if (!(error instanceof MalformedBytesError)) throw error;
      // Compaction keeps a batch that it cannot read, so the rest counts as one record at its last offset.
      const offset = batchEndOffset(header) - 1;
      if (offset < this.nextOffset || offset >= this.#request.endOffset) return;
      this.records.push(RecordSummary.create({ offset, checksum: header.crc, isFinished: isUnfinished === undefined }));
      this.nextOffset = offset + 1;
    }
  }
}
