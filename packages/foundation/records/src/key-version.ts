// The version of a key names its last record: `OFFSET@EPOCH`. An offset alone can recur after a log has lost records,
// while leader epochs only rise, also across a failover or a restore.
import type { LeaderEpoch, Offset } from '@moldau/base';

/** The header of a record that is appended only if its key has this version. The leader removes it. Its value is UTF-8. */
export const IF_VERSION = '__if.version';
/** The version of a key that is new or deleted. */
export const NO_VERSION = 'none';
/** As the value of {@link IF_VERSION}: the record stands or falls with the one before it in its batch, which has its key. */
export const VERSION_OF_PREVIOUS = 'previous';

export interface KeyVersion {
  readonly offset: Offset;
  /** -1 from a Kafka client that does not know it. */
  readonly leaderEpoch: LeaderEpoch;
}

export function versionText({ offset, leaderEpoch }: KeyVersion): string {
  return `${offset}@${leaderEpoch}`;
}

/** Reads `OFFSET@EPOCH` or `OFFSET`. Returns undefined for any other text. */
export function parseVersion(text: string): KeyVersion | undefined {
  const match = /^(\d{1,16})(?:@(\d{1,10}))?$/.exec(text);
  const offset = Number(match?.[1]);
  return Number.isSafeInteger(offset) ? { offset, leaderEpoch: Number(match?.[2] ?? -1) } : undefined;
}
