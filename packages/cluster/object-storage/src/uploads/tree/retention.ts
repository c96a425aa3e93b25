/**
 * Applies `retention.ms` and `retention.bytes` to a partition's copy in the bucket. It writes nothing, and downloads no
 * extent.
 */
import type { Offset } from '@moldau/base';
import { agesFromMs, isFarAhead, type LogConfig } from '@moldau/log';
import { type TreeEntry, untimedAgeMs, withoutFutureAppend } from '../../formats/tree-entry.ts';
import { DamagedRange, type RemoteLog } from '../../reads/remote-log.ts';

type SegmentLimits = Pick<LogConfig, 'segmentBytesMax' | 'segmentMsMax'>;

interface RetentionTask {
  readonly config: Pick<LogConfig, 'retentionMs' | 'retentionBytes' | 'queues'>;
  /** The current time by the log's retention clock, which follows the wall clock but never jumps ahead. */
  readonly nowMs: number;
  readonly wallMs: number;
  /** The size of the local records after the manifest's end offset, which are not uploaded yet. */
  readonly laterBytes: number;
}

interface EvictedTask extends RetentionTask {
  readonly config: RetentionTask['config'] & SegmentLimits;
  /** For how long the partition has had leaders. */
  readonly ledMs: number;
}

/** Adjacent extents whose records a local log would have in one segment. */
interface Segment {
  readonly first: TreeEntry;
  readonly end: Offset;
  readonly bytes: number;
  readonly newestMs: number;
}

/**
 * Returns the offset below which the evicted records have expired. They expire a segment at a time, as they would on a
 * disk. `firstMs` is the time from which the first remaining segment ages.
 */
export async function evictedRetainedFrom(
  remote: RemoteLog,
  localStart: Offset,
  task: EvictedTask,
): Promise<{ start: Offset; firstMs?: number }> {
  const { manifest } = remote;
  const end = Math.max(manifest.start, Math.min(localStart, manifest.end));
  if (isOld(manifest.newestMs, task) && !(await hasYoungUntimed(remote, task))) return { start: end };
  let [start, bytes] = [manifest.start, await remote.bytesFrom(manifest.start)];
  for await (const segment of segmentsBelow(remote, end, task)) {
    bytes -= segment.bytes;
    if (!hasExpired({ newestMs: segment.newestMs, laterBytes: bytes }, task))
      return { start, firstMs: segment.newestMs };
    start = Math.min(segment.end, end);
  }
  return { start };
}

/**
 * Returns the offset `start` of the first extent that the given retention keeps. That extent may have expired in part,
 * and a disk may have deleted that part. So a log is known to lack records only if it starts above `keepFrom`.
 */
export async function retainedExtents(
  remote: RemoteLog,
  task: RetentionTask,
): Promise<{ start: Offset; keepFrom: Offset }> {
  const { manifest } = remote;
  let bytes = await remote.bytesFrom(manifest.start);
  const first = await remote.firstExtent(manifest.start, (entry) => {
    // Look inside a page that spans the log start offset, because its size includes deleted extents.
    if (entry.height > 0 && entry.base < manifest.start) return true;
    if (!hasExpired({ newestMs: writtenMsOf(entry, task.wallMs), laterBytes: bytes - entry.bytes }, task)) return true;
    bytes -= entry.bytes;
    return false;
  });
  if (first === undefined) return { start: manifest.end, keepFrom: manifest.end };
  const start = Math.max(first.base, manifest.start);
  return { start, keepFrom: isEnough(bytes, task) || isOld(first.oldestMs, task) ? first.end - 1 : start };
}

/** Returns the time from which the age of a tree entry counts. */
export function writtenMsOf(entry: TreeEntry, wallMs: number): number {
  // One wrong timestamp in a page may hide plausible ones, so such a page counts as new.
  if (entry.height > 0 && isFarAhead(entry.maxTimestamp, wallMs)) return wallMs;
  return agesFromMs(entry, { nowMs: wallMs, wallMs });
}

/** Whether `segment.ms` would let the extent `later` be in a segment that begins with the extent `first`. */
export function isInPeriod(first: TreeEntry, later: TreeEntry, segmentMsMax: number): boolean {
  // Compare the times of the records as well as those of the uploads, because the first upload of a log copies old and
  // new records at once.
  return Math.max(later.uploadedMs - first.uploadedMs, later.oldestMs - first.oldestMs) < segmentMsMax;
}

/** Whether records without a usable timestamp have not expired. A lost root keeps none, since nobody can read its records. */
async function hasYoungUntimed(remote: RemoteLog, task: EvictedTask): Promise<boolean> {
  const progress = { ...remote.manifest, ledMs: task.ledMs };
  try {
    return (await remote.root()).entries.some((entry) => !isOld(task.nowMs - untimedAgeMs(entry, progress), task));
  } catch (error) {
    if (error instanceof DamagedRange) return false;
    throw error;
  }
}

async function* segmentsBelow(remote: RemoteLog, end: Offset, task: EvictedTask): AsyncGenerator<Segment> {
  const { segmentBytesMax, segmentMsMax } = task.config;
  const progress = { ...remote.manifest, ledMs: task.ledMs };
  let open: Segment | undefined;
  for await (const entry of remote.extents(remote.manifest.start, ({ base }) => base < end)) {
    if (open && (open.bytes + entry.bytes > segmentBytesMax || !isInPeriod(open.first, entry, segmentMsMax))) {
      yield open;
      open = undefined;
    }
    const { first = entry, bytes = 0, newestMs = 0 } = open ?? {};
    const dated = withoutFutureAppend(entry, task.wallMs);
    const writtenMs = Math.max(writtenMsOf(dated, task.wallMs), task.nowMs - untimedAgeMs(entry, progress));
    open = { first, end: entry.end, bytes: bytes + entry.bytes, newestMs: Math.max(newestMs, writtenMs) };
  }
  if (open !== undefined) yield open;
}

/** Whether records have expired by time, or by the size of the extents after them. */
function hasExpired(
  { newestMs, laterBytes }: { readonly newestMs: number; readonly laterBytes: number },
  task: RetentionTask,
): boolean {
  const { queues } = task.config;
  if (queues !== undefined && newestMs >= task.nowMs - queues.ageMsMin) return false;
  return isEnough(laterBytes, task) || isOld(newestMs, task);
}

function isOld(timeMs: number, { config: { retentionMs, queues }, nowMs }: RetentionTask): boolean {
  return retentionMs >= 0 && timeMs < nowMs - Math.max(retentionMs, queues?.ageMsMin ?? 0);
}

/** Whether extents of this size, together with the records that are not uploaded yet, reach `retention.bytes`. */
function isEnough(bytes: number, { config: { retentionBytes }, laterBytes }: RetentionTask): boolean {
  return retentionBytes >= 0 && bytes + laterBytes >= retentionBytes;
}
