import { type Offset, present } from '@moldau/base';
import { isFarAhead, type LogConfig } from '@moldau/log';
import type { TierEntry } from '@moldau/proto';

export type TreeEntry = TierEntry;

/** The configs of a topic that apply to its copy in the bucket. */
export type RemoteConfig = Pick<LogConfig, 'retentionMs' | 'retentionBytes' | 'compaction'>;

/**
 * Two extents are joined only if they were written in the same eighth of the retention time or of the minimum
 * compaction lag. That bounds how much a join delays the deletion or compaction of the older records.
 */
const PARTS_OF_A_WAIT = 8;
/** A timestamp that is up to this much older than its append still shows when that was. */
const BEHIND_MS_MAX = 3_600_000;

/**
 * Whether the highest timestamp of a batch says nothing about the time of its append. Otherwise it protects the batch
 * if the uploading leader's clock was behind, and the next leader would take new records for old ones.
 */
export function isUntimed(maxTimestamp: number, appendMs: number): boolean {
  return maxTimestamp < appendMs - BEHIND_MS_MAX || isFarAhead(maxTimestamp, appendMs);
}

/**
 * Whether a time of append is too far ahead to be used. Either its clock was wrong, and later appends have inherited it,
 * or this one is. The records then have an age without it: by their timestamps, or as {@link isUntimed} ones.
 */
export function isFromFuture(appendMs: number, wallMs: number): boolean {
  return appendMs > wallMs + BEHIND_MS_MAX;
}

/** Returns the entry without a time of append that {@link isFromFuture}. */
export function withoutFutureAppend(entry: TreeEntry, wallMs: number): TreeEntry {
  return isFromFuture(entry.newestMs, wallMs) ? { ...entry, newestMs: 0 } : entry;
}

/** Estimates the timestamp of the entry's last record. */
export function lastTimestampOf({ newestMs, maxTimestamp }: TreeEntry): number {
  return maxTimestamp < 0 ? newestMs : Math.min(newestMs, maxTimestamp);
}

/**
 * Returns the age that the entry's {@link isUntimed} records have at least; Infinity if it has none. The age is
 * measured in the time for which the partition has had leaders, since the uploader's wall clock may have been behind.
 */
export function untimedAgeMs(
  { untimedLedMs, maxTimestamp, at, end }: TreeEntry,
  { ledMs, compactedEnd }: { readonly ledMs: number; readonly compactedEnd: Offset },
): number {
  if (untimedLedMs !== undefined) return ledMs - untimedLedMs;
  // Before level 18 nothing marked such records. An entry that is lost, or emptied by compaction, has no timestamp either.
  return maxTimestamp < 0 && at !== undefined && end > compactedEnd ? ledMs : Infinity;
}

/** Returns one tree entry that covers these adjacent entries. The result does not point to a blob yet. */
export function joined(entries: readonly TreeEntry[]): TreeEntry {
  const whole = { ...present(entries[0], 'the first of joined entries'), at: undefined };
  for (const entry of entries.slice(1)) {
    whole.end = entry.end;
    whole.bytes += entry.bytes;
    whole.maxTimestamp = Math.max(whole.maxTimestamp, entry.maxTimestamp);
    whole.oldestMs = Math.min(whole.oldestMs, entry.oldestMs);
    whole.newestMs = Math.max(whole.newestMs, entry.newestMs);
    if (entry.untimedLedMs !== undefined)
      whole.untimedLedMs = Math.max(whole.untimedLedMs ?? -Infinity, entry.untimedLedMs);
    if (entry.abortedFrom !== undefined) whole.abortedFrom = Math.min(whole.abortedFrom ?? Infinity, entry.abortedFrom);
  }
  return whole;
}

export function bytesOf(entries: readonly TreeEntry[]): number {
  return entries.reduce((sum, { bytes }) => sum + bytes, 0);
}

/**
 * Returns the index of the first loose extent. Loose extents are the small ones at the end of a tree, which still share
 * their objects (packs) with other partitions.
 */
export function looseIndex(entries: readonly TreeEntry[]): number {
  return entries.findLastIndex(({ at }) => at?.isPack !== true) + 1;
}

/**
 * Whether a later extent may be joined to an earlier one. Both must lie in the same fixed period of time, so that
 * repeated joins do not delay retention or compaction further.
 */
export function mayJoin(pair: { earlier: TreeEntry; later: TreeEntry }, config: RemoteConfig, nowMs: number): boolean {
  return [config.retentionMs, config.compaction?.lagMsMin ?? 0].every((waitMs) => {
    const period = ({ newestMs }: TreeEntry): number =>
      Math.floor(Math.max(newestMs, nowMs - waitMs) / (waitMs / PARTS_OF_A_WAIT));
    return waitMs <= 0 || period(pair.later) <= period(pair.earlier);
  });
}
