import { type Checksum, isMissing, type Offset } from '@moldau/base';
import { batchEndOffset } from '@moldau/records';
import type { EpochHistory } from '../epoch-history.ts';
import type { OpenSegment } from '../segment/open-segments.ts';
import type { Segment } from '../segment/segment.ts';
import { scanSegment } from '../segment/segment-scan.ts';
import type { SegmentStore } from '../segment/segment-store.ts';
import type { ReadResult } from './log-types.ts';
import type { ReadLimits } from './tail.ts';
import { type FoundByTimestamp, foundInBatch, type TimestampQuery } from './timestamps.ts';

/** A checkpoint or a compaction changed the segments while they were read. The caller must read again. */
interface SegmentsChanged {
  readonly kind: 'changed';
}

/** A segment is damaged at `offset`. It is unknown what lies between there and the next valid batch. */
export interface SegmentDamage {
  readonly kind: 'damaged';
  readonly path: string;
  readonly offset: Offset;
  readonly fault: string;
}

/** Batches from the segments of a log. */
export interface SegmentBatches extends ReadResult {
  readonly kind: 'read';
  /**
   * Whether the segments have no batch from the requested offset up to the read's end offset. The next batch, if any,
   * is then in memory.
   */
  readonly isAtEnd: boolean;
}

export type SegmentRead = SegmentBatches | SegmentsChanged | SegmentDamage;

/**
 * The extra bytes that each read of a segment fetches. A read starts at an index entry, which may lie this far before
 * the requested offset.
 */
const INDEX_SLACK_BYTES = 64 * 1024;
/** Maximum size of one read. Its checksums take less than 1 ms, and each running read holds this much memory. */
export const READ_BYTES_MAX: number = 4 * 1024 * 1024;
const EPOCH_FAULT = 'the epoch of a batch is wrong';

/** The parts of a log that a read of its segments needs. */
export interface ReadableLog {
  readonly segments: SegmentStore;
  readonly checksum: Checksum;
  readonly epochs: EpochHistory;
  /** The end offset of the valid records in the segments. The files may still have truncated records after it. */
  readonly writtenEnd: Offset;
}

/** Reads whole batches of one segment, starting with the batch that contains or follows `from`. */
export async function readSegments(log: ReadableLog, from: Offset, limits: ReadLimits): Promise<SegmentRead> {
  const store = log.segments;
  for (let segment = store.segmentFor(from); segment !== undefined; segment = store.next(segment)) {
    const current = segment;
    try {
      const result = await store.read(current, (open) => readSegment(open, current, log, from, limits));
      // Return the result, unless this segment has no batch after `from` because it ends with a gap in the offsets. In
      // that case, continue with the next segment.
      if (result.kind !== 'read' || result.bytes > 0 || result.isAtLimit) return result;
      // Start again if compaction has replaced this segment, because the new one may hold the batches of the next one
      // too.
      if (!store.segments.includes(current)) return { kind: 'changed' };
    } catch (error) {
      if (!isMissing(error) || store.segments.includes(current)) throw error;
      return { kind: 'changed' };
    }
  }
  return { kind: 'read', parts: [], bytes: 0, nextOffset: from, release: nothingToRelease, isAtEnd: true };
}

function nothingToRelease(): void {
  // An empty read has no buffer to give back.
}

/** Returns the batches of one disk read. Reads again only when it does not contain a whole batch. */
async function readSegment(
  open: OpenSegment,
  segment: Segment,
  log: ReadableLog,
  from: Offset,
  limits: ReadLimits,
): Promise<SegmentRead & { isAtLimit?: boolean }> {
  const { buffers } = open;
  let memory: Uint8Array | undefined;
  const releaseChunks = (): void => {
    if (memory !== undefined) buffers.give(memory);
    memory = undefined;
  };
  /** The batches found so far, as one view of the read buffer. They are adjacent, since they come from one read. */
  let part: Uint8Array = new Uint8Array(0);
  let nextOffset = from;
  let isAtLimit = false;
  let isAtEnd = false;
  let isEpochWrong = false;
  const range = log.segments.rangeFrom(open.index.positionBelow(from), open.index, segment);
  const readEnd = Math.min(limits.end, log.writtenEnd);
  const scan = await scanSegment(
    open.file,
    {
      ...range,
      windowBytes: Math.min(limits.maxBytes, READ_BYTES_MAX) + INDEX_SLACK_BYTES,
      memory: (bytes) => {
        releaseChunks();
        memory = buffers.take(bytes);
        return memory;
      },
      isEnough: () => part.length > 0,
    },
    log.checksum,
    (batch, header) => {
      const end = batchEndOffset(header);
      if (end <= from) return true;
      isAtLimit = end > readEnd;
      isAtEnd = isAtLimit && part.length === 0;
      if (isAtLimit) return false;
      // Use the last offset of the batch: the log, and therefore its epoch history, may start within the batch.
      isEpochWrong = header.leaderEpoch !== log.epochs.epochAt(end - 1);
      if (isEpochWrong) return false;
      const isForced = part.length === 0 && limits.minOneBatch;
      isAtLimit = part.length + batch.length > limits.maxBytes && !isForced;
      if (isAtLimit) return false;
      const start = part.length === 0 ? batch.byteOffset : part.byteOffset;
      part = new Uint8Array(batch.buffer, start, part.length + batch.length);
      nextOffset = end;
      return part.length < limits.maxBytes;
    },
  );
  const fault = isEpochWrong ? EPOCH_FAULT : scan.fault;
  const bytes = part.length;
  if (bytes > 0) return { kind: 'read', parts: [part], bytes, nextOffset, isAtLimit, isAtEnd, release: releaseChunks };
  releaseChunks();
  if (fault === undefined)
    return { kind: 'read', parts: [], bytes, nextOffset, isAtLimit, isAtEnd, release: nothingToRelease };
  if (log.segments.wasTruncated(segment, range)) return { kind: 'changed' };
  return { kind: 'damaged', path: segment.path, offset: nextOffset, fault };
}

/**
 * Searches the segments for the first record in `[fromOffset, writtenEnd)` that matches the timestamp query. If the
 * search meets damage, it returns the damage, because the record may be in there. It skips a damaged range only when
 * the checkpoint or the index shows that all timestamps there are older.
 */
export async function findTimestamp(
  log: ReadableLog,
  query: TimestampQuery,
): Promise<FoundByTimestamp | SegmentDamage | SegmentsChanged | undefined> {
  const store = log.segments;
  const segments = [...store.segments];
  for (const [index, segment] of segments.entries()) {
    if (query.fromOffset >= log.writtenEnd || segment.baseOffset >= log.writtenEnd) break;
    if ((segments[index + 1]?.baseOffset ?? Infinity) <= query.fromOffset) continue;
    if (segment.maxTimestamp < query.timestampMs) continue;
    if (!store.segments.includes(segment)) return { kind: 'changed' };
    try {
      const found = await store.read(segment, (open) => findInSegment(open, segment, log, query));
      if (found !== undefined) return found;
    } catch (error) {
      if (!isMissing(error) || store.segments.includes(segment)) throw error;
      return { kind: 'changed' };
    }
  }
  return undefined;
}

async function findInSegment(
  { file, index }: OpenSegment,
  segment: Segment,
  log: ReadableLog,
  query: TimestampQuery,
): Promise<FoundByTimestamp | SegmentDamage | SegmentsChanged | undefined> {
  const { timestampMs, fromOffset } = query;
  const startBytes = Math.max(index.positionBeforeTimestamp(timestampMs), index.positionBelow(fromOffset));
  const range = log.segments.rangeFrom(startBytes, index, segment);
  let found: FoundByTimestamp | undefined;
  let isEpochWrong = false;
  let offset = range.firstOffset;
  const scan = await scanSegment(file, range, log.checksum, (batch, header) => {
    const end = batchEndOffset(header);
    if (end > log.writtenEnd) return false;
    if (end > fromOffset) {
      // Use the last offset of the batch: the log, and therefore its epoch history, may start within the batch.
      isEpochWrong = header.leaderEpoch !== log.epochs.epochAt(end - 1);
      if (isEpochWrong) return false;
      found = foundInBatch(batch, header, query);
    }
    offset = end;
    return found === undefined && end < log.writtenEnd;
  });
  const fault = isEpochWrong ? EPOCH_FAULT : scan.fault;
  if (fault === undefined) return found;
  return log.segments.wasTruncated(segment, range)
    ? { kind: 'changed' }
    : { kind: 'damaged', path: segment.path, offset, fault };
}
