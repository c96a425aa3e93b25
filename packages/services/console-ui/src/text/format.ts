/** Numbers and times as text. The forms do not depend on the locale, so that they agree with the command line. */

/** A whole number as the API gives it. Those beyond 2^53 are not of the type `number`. */
export type Whole = number | bigint | string;

/** Stands for a value that is not known. */
export const NONE = '–';

/** Formats a whole number with every digit, such as `1,234,567`. */
export function formatCount(count: Whole | null | undefined): string {
  return count === null || count === undefined ? NONE : String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** Formats a count with its noun, such as `1 topic` or `2,000 topics`. */
export function pluralize(count: Whole, one: string, many = `${one}s`): string {
  return `${formatCount(count)} ${String(count) === '1' ? one : many}`;
}

/**
 * Formats a number of records as `1,234`, or as `at most 1,234` if it is a difference of offsets. Such a difference
 * also counts transaction markers, aborted records, and records that compaction has removed. Zero is always exact.
 */
export function formatRecordCount(count: Whole | null | undefined, { isExact }: { readonly isExact: boolean }): string {
  return `${isExact || Number(count ?? 0) === 0 ? '' : 'at most '}${formatCount(count)}`;
}

/** Formats a difference of offsets for a sentence, such as `at most 2,000 records`. */
export function atMostRecords(offsets: Whole): string {
  return `${formatRecordCount(offsets, { isExact: false })} ${String(offsets) === '1' ? 'record' : 'records'}`;
}

/**
 * Formats a number of jobs, with "about" if the broker could not read all offsets in time. Those offsets count as jobs,
 * but each may be waiting, delayed, or no job at all.
 */
export function formatJobCount(
  count: number | null | undefined,
  { unread }: { readonly unread?: number | null },
): string {
  return `${unread && typeof count === 'number' ? 'about ' : ''}${formatCount(count)}`;
}

/** Formats a size, such as `512 B` or `1.50 MiB`. */
export function formatBytes(bytes: Whole | null | undefined): string {
  if (bytes === null || bytes === undefined) return NONE;
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'];
  let [value, unit] = [Number(bytes), 0];
  for (; value >= 1023.5 && unit < units.length - 1; unit++) value /= 1024;
  return `${value.toFixed(unit === 0 || value >= 99.95 ? 0 : value >= 9.995 ? 1 : 2)} ${units[unit]}`;
}

/** Formats a rate or an average, such as `0.4` or `1,250`. */
export function formatRate(rate: number | null | undefined): string {
  if (rate === null || rate === undefined) return NONE;
  return rate > 0 && rate < 9.95 ? rate.toFixed(1) : formatCount(Math.round(rate));
}

/** Formats a duration in its two largest units, such as `250 ms`, `3 min 20 s` or `7 d`. */
export function formatDuration(durationMs: Whole | null | undefined): string {
  if (durationMs === null || durationMs === undefined) return NONE;
  const ms = Math.max(0, Math.round(Number(durationMs)));
  if (ms < 1000) return ms === 0 ? '0 s' : `${ms} ms`;
  const seconds = Math.floor(ms / 1000);
  const parts = [
    [Math.floor(seconds / 86_400), 'd'],
    [Math.floor(seconds / 3600) % 24, 'h'],
    [Math.floor(seconds / 60) % 60, 'min'],
    [seconds % 60, 's'],
  ] as const;
  const first = parts.findIndex(([amount]) => amount > 0);
  return parts
    .slice(first, first + 2)
    .flatMap(([amount, unit]) => (amount > 0 ? `${formatCount(amount)} ${unit}` : []))
    .join(' ');
}

/** Formats a time as `2026-03-01 14:05:09` in the browser's time zone; with `exact` also the milliseconds. */
export function formatTime(unixMs: Whole, { exact = false } = {}): string {
  const time = new Date(Number(unixMs));
  const local = new Date(time.getTime() - time.getTimezoneOffset() * 60_000);
  if (Number.isNaN(local.getTime())) return String(unixMs);
  return local
    .toISOString()
    .slice(0, exact ? -1 : -5)
    .replace('T', ' ');
}

/** `PREPARING_REBALANCE`, `PreparingRebalance` and `preparing-rebalance` become `Preparing rebalance`. */
export function formatWord(word: string): string {
  const words = word
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/[_-]/g, ' ')
    .toLowerCase();
  return (words.charAt(0).toUpperCase() + words.slice(1)).replace(/\bisr\b/i, 'ISR');
}

/** Formats bytes per second, such as `1.50 MiB/s`. */
export function formatByteRate(bytesPerSecond: number | null | undefined): string {
  return bytesPerSecond === null || bytesPerSecond === undefined ? NONE : `${formatBytes(bytesPerSecond)}/s`;
}

/** Like {@link formatDuration}, from seconds. */
export function formatSeconds(seconds: number | null): string {
  return formatDuration(seconds === null ? null : seconds * 1000);
}
