/** Applies the limits of retention to the bucket's copy. Writes nothing, and downloads no extent. */
import type { Offset } from '@moldau/base';
import type { LogConfig } from '@moldau/log';
import type { TreeEntry } from '../../formats/tree-entry.ts';
import type { RemoteLog } from '../../reads/remote-log.ts';

/** A timestamp that is further ahead of the wall clock is wrong. Within this time, the clock may be behind instead. */
const AHEAD_MS_MAX = 3_600_000;

type SegmentLimits = Pick<LogConfig, 'segmentBytesMax' | 'segmentMsMax'>;

interface RetentionJob {
  readonly config: Pick<LogConfig, 'retentionMs' | 'retentionBytes'>;
  /** Time of the age clock. */
  readonly nowMs: number;
  readonly wallMs: number;
  /** Size of the log after the head's end. */
  readonly laterBytes: number;
}

/** Neighbouring extents that a log would have in one segment. */
interface Segment {
  readonly first: TreeEntry;
  readonly end: Offset;
  readonly bytes: number;
  readonly newestMs: number;
}

/**
 * Returns the offset below which the evicted records have expired. They expire in segments, as they would have on a disk.
 * `firstMs` is the time from which the first remaining segment ages.
 */
export async function evictedRetainedFrom(
  remote: RemoteLog,
  localStart: Offset,
  job: RetentionJob & { readonly config: SegmentLimits },
): Promise<{ start: Offset; firstMs?: number }> {
  const { manifest } = remote;
  const end = Math.max(manifest.start, Math.min(localStart, manifest.end));
  if (isOld(manifest.newestMs, job)) return { start: end };
  let [start, bytes] = [manifest.start, await remote.bytesFrom(manifest.start)];
  for await (const segment of segmentsBelow(remote, end, { ...job.config, wallMs: job.wallMs })) {
    bytes -= segment.bytes;
    if (!isEnough(bytes, job) && !isOld(segment.newestMs, job)) return { start, firstMs: segment.newestMs };
    start = Math.min(segment.end, end);
  }
  return { start };
}

/**
 * Returns what this retention keeps: the extents from `start` on. The first may have expired in part, and a disk may have
 * given up that part. So only a log that starts above `keepFrom` is known to lack records.
 */
export async function retainedExtents(
  remote: RemoteLog,
  job: RetentionJob,
): Promise<{ start: Offset; keepFrom: Offset }> {
  const { manifest } = remote;
  let bytes = await remote.bytesFrom(manifest.start);
  const first = await remote.firstExtent(manifest.start, (entry) => {
    // The size of such a page includes deleted extents.
    if (entry.height > 0 && entry.base < manifest.start) return true;
    if (!isEnough(bytes - entry.bytes, job) && !isOld(writtenMsOf(entry, job.wallMs), job)) return true;
    bytes -= entry.bytes;
    return false;
  });
  if (first === undefined) return { start: manifest.end, keepFrom: manifest.end };
  const start = Math.max(first.base, manifest.start);
  return { start, keepFrom: isEnough(bytes, job) || isOld(first.oldestMs, job) ? first.end - 1 : start };
}

/**
 * Returns the time from which an entry ages. As on a disk, a timestamp in the future counts as the time of the write. But
 * that time does not lower a credible timestamp: the clock of the leader that uploaded may have been behind.
 */
export function writtenMsOf({ newestMs, maxTimestamp, height }: TreeEntry, wallMs: number): number {
  // The wrong timestamp of a page may hide credible ones.
  if (maxTimestamp > wallMs + AHEAD_MS_MAX) return height === 0 ? newestMs : wallMs;
  return Math.max(newestMs, maxTimestamp);
}

/** Whether an extent would be in the segment that begins with `first`, as far as `segment.ms` goes. */
export function isInPeriod(first: TreeEntry, later: TreeEntry, segmentMsMax: number): boolean {
  // A first copy uploads the records of a long time at once.
  return Math.max(later.uploadedMs - first.uploadedMs, later.oldestMs - first.oldestMs) < segmentMsMax;
}

async function* segmentsBelow(
  remote: RemoteLog,
  end: Offset,
  { segmentBytesMax, segmentMsMax, wallMs }: SegmentLimits & { readonly wallMs: number },
): AsyncGenerator<Segment> {
  let open: Segment | undefined;
  for await (const entry of remote.extents(remote.manifest.start, ({ base }) => base < end)) {
    if (open && (open.bytes + entry.bytes > segmentBytesMax || !isInPeriod(open.first, entry, segmentMsMax))) {
      yield open;
      open = undefined;
    }
    const { first = entry, bytes = 0, newestMs = 0 } = open ?? {};
    const writtenMs = writtenMsOf(entry, wallMs);
    open = { first, end: entry.end, bytes: bytes + entry.bytes, newestMs: Math.max(newestMs, writtenMs) };
  }
  if (open !== undefined) yield open;
}

function isOld(timeMs: number, { config: { retentionMs }, nowMs }: RetentionJob): boolean {
  return retentionMs >= 0 && timeMs < nowMs - retentionMs;
}

/** Whether extents of this size, and the log after them, hold all that `retention.bytes` asks for. */
function isEnough(bytes: number, { config: { retentionBytes }, laterBytes }: RetentionJob): boolean {
  return retentionBytes >= 0 && bytes + laterBytes >= retentionBytes;
}
