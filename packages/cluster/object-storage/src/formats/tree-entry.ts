import { present } from '@moldau/base';
import type { LogConfig } from '@moldau/log';
import type { TierEntry } from '@moldau/proto';

export type TreeEntry = TierEntry;

/** The configs of a topic that apply to its copy in the bucket. */
export type RemoteConfig = Pick<LogConfig, 'retentionMs' | 'retentionBytes' | 'compaction'>;

/** Joining extents delays the retention or compaction of the older one by at most one such part of its time. */
const PARTS_OF_A_WAIT = 8;
/** A timestamp that is further ahead is wrong. Within this time, the clock may be behind instead. */
const AHEAD_MS_MAX = 365 * 24 * 3_600_000;

/**
 * Returns the time from which the entry ages. The time of the upload does not lower a credible timestamp: if the clock of
 * that leader was behind, its successor would delete new records.
 */
export function agesFromMs({ newestMs, maxTimestamp }: TreeEntry, nowMs: number): number {
  return maxTimestamp > nowMs + AHEAD_MS_MAX ? newestMs : Math.max(newestMs, maxTimestamp);
}

/** Returns the entry that covers these neighbours, still without a pointer. */
export function joined(entries: readonly TreeEntry[]): TreeEntry {
  const whole = { ...present(entries[0], 'the first of joined entries'), at: undefined };
  for (const entry of entries.slice(1)) {
    whole.end = entry.end;
    whole.bytes += entry.bytes;
    whole.maxTimestamp = Math.max(whole.maxTimestamp, entry.maxTimestamp);
    whole.oldestMs = Math.min(whole.oldestMs, entry.oldestMs);
    whole.newestMs = Math.max(whole.newestMs, entry.newestMs);
    if (entry.abortedFrom !== undefined) whole.abortedFrom = Math.min(whole.abortedFrom ?? Infinity, entry.abortedFrom);
  }
  return whole;
}

export function bytesOf(entries: readonly TreeEntry[]): number {
  return entries.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** Returns the index of the first loose extent: of those at the end that lie in packs. */
export function looseIndex(entries: readonly TreeEntry[]): number {
  return entries.findLastIndex(({ at }) => at?.isPack !== true) + 1;
}

/** Whether a later extent may join one. The periods are fixed, so that repeated joining adds no further delay. */
export function mayJoin(pair: { earlier: TreeEntry; later: TreeEntry }, config: RemoteConfig, nowMs: number): boolean {
  return [config.retentionMs, config.compaction?.lagMsMin ?? 0].every((waitMs) => {
    const period = ({ newestMs }: TreeEntry): number =>
      Math.floor(Math.max(newestMs, nowMs - waitMs) / (waitMs / PARTS_OF_A_WAIT));
    return waitMs <= 0 || period(pair.later) <= period(pair.earlier);
  });
}
