import type { ControllerEpoch, MetadataOffset } from '@moldau/base';

/**
 * - `data`: the user's bytes
 * - `noop`: the first entry of each leader's term, empty. Committing it commits everything before it.
 * - `voters`: an encoded voter set, in force as soon as it is in the log (thesis, 4.1)
 */
export type EntryKind = 'data' | 'noop' | 'voters';

/** One entry of the metadata log. The first has index 1. The payload must not change after it is appended. */
export interface Entry {
  readonly index: MetadataOffset;
  readonly term: ControllerEpoch;
  readonly kind: EntryKind;
  readonly payload: Uint8Array;
}

/** Overhead of an entry in messages and memory, rounded up. Limits count it besides the payload. */
const ENTRY_OVERHEAD_BYTES = 32;

export function entryBytes(entry: Entry): number {
  return entry.payload.length + ENTRY_OVERHEAD_BYTES;
}

/** Index and term of an entry. Two logs that share a position share all entries before it. */
export interface LogPosition {
  readonly index: MetadataOffset;
  readonly term: ControllerEpoch;
}
