import type { AbortSignalLike } from '@moldau/base';
import type { RecordHeader } from '@moldau/records';
import type { HeadersInit } from '../core/records/record.ts';

/** A record that was read by its key. */
export interface StoredRecord<Value = Uint8Array> {
  readonly value: Value;
  /** The version that this record has given its key. Compare versions only for equality. */
  readonly version: string;
  readonly partition: number;
  readonly offset: bigint;
  /** Unix time in ms. */
  readonly timestamp: number;
  readonly headers: readonly RecordHeader[];
}

/** The last record of an append. */
export interface AppendResult {
  /** The key's new version; null after a tombstone. */
  readonly version: string | null;
  readonly partition: number;
  readonly offset: bigint;
}

/** The limits of a call for a key. */
export interface KeyCallOptions {
  /** Ends the call with ABORTED, or with OUTCOME_UNKNOWN if its records may still be written. */
  readonly signal?: AbortSignalLike | undefined;
  /** Maximum time for all attempts together, in ms; default 30,000. For a history, it applies to each page. */
  readonly timeoutMs?: number | undefined;
}

/** Options of `keys.history`. */
export interface HistoryOptions extends KeyCallOptions {
  /** Leaves out the records up to the one with this version, such as those that a snapshot includes. Default: none. */
  readonly after?: string | null | undefined;
}

/** Options of `keys.append`. */
export interface AppendOptions extends KeyCallOptions {
  /** The version that the key must have; null if it must be new or deleted. */
  readonly ifVersion: string | null;
  /** The headers of each record. */
  readonly headers?: HeadersInit | undefined;
}

/** Options of `keys.update`. `after` needs a topic with histories. */
export interface UpdateOptions extends HistoryOptions, Pick<AppendOptions, 'headers'> {}

/**
 * The function of `keys.update`. It gets the values of a key and its version, and returns the values to append. It may run
 * several times.
 */
export type Decide<Value, ReadValue = Value> = (
  values: ReadValue[],
  current: { readonly version: string | null },
) => readonly (Value | null)[] | Promise<readonly (Value | null)[]>;
