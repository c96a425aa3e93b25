import { INT32_MAX, numberOrKind, quoted } from '@moldau/base';
import { MoldauError } from '../../base/errors.ts';

/**
 * Position at which reading starts: the start or the end of the log, an offset, or the first record with this Unix time
 * in ms or a later one. If there is no such record, the end.
 */
export type StartFrom = 'earliest' | 'latest' | bigint | { readonly timestamp: number };

/** What a consumer does when the log does not contain its position: it fails, or skips to an end of the log. */
export type OnOffsetOutOfRange = 'fail' | 'earliest' | 'latest';

/** Where a group starts in a topic in which it has no offset. */
export type OffsetReset =
  | 'earliest'
  | 'latest'
  /** Fail with NO_COMMITTED_OFFSET, until a `seek`. */
  | 'none'
  /** The first record that is at most this old (KIP-1106). */
  | { readonly durationMs: number };

export function startAfterReset(reset: Exclude<OffsetReset, 'none'>, nowWallMs: number): StartFrom {
  return typeof reset === 'object' ? { timestamp: Math.max(Math.floor(nowWallMs - reset.durationMs), 0) } : reset;
}

/** @throws MoldauError INVALID_ARGUMENT */
export function checkStart(from: StartFrom): void {
  const ok =
    from === 'earliest' ||
    from === 'latest' ||
    (typeof from === 'bigint' && from >= 0n && from <= BigInt(Number.MAX_SAFE_INTEGER)) ||
    (typeof from === 'object' && Number.isSafeInteger(from?.timestamp) && from.timestamp >= 0);
  if (!ok) {
    throw new MoldauError(
      'INVALID_ARGUMENT',
      `a start position must be 'earliest', 'latest', an offset as bigint or {timestamp} in ms, not ${shown(from)}`,
    );
  }
}

function shown(from: unknown): string {
  if (typeof from === 'string') return quoted(from);
  const hasTime = typeof from === 'object' && from !== null && 'timestamp' in from;
  return hasTime ? `{timestamp: ${numberOrKind(from.timestamp)}}` : numberOrKind(from);
}

/** Checks the leader epoch that is given with a start. @throws MoldauError INVALID_ARGUMENT */
export function checkStartEpoch(name: string, leaderEpoch: number, start: StartFrom): void {
  if (!Number.isInteger(leaderEpoch) || leaderEpoch < -1 || leaderEpoch > INT32_MAX)
    throw new MoldauError('INVALID_ARGUMENT', `${name} must be a whole number from -1 to ${INT32_MAX}`);
  if (typeof start !== 'bigint') throw new MoldauError('INVALID_ARGUMENT', `${name} needs an offset as the start`);
}
