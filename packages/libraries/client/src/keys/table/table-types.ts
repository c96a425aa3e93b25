import type { AbortSignalLike } from '@moldau/base';
import type { StoredRecord } from '../key-types.ts';

/** The limits of a wait for a table. */
export interface TableWaitOptions {
  /** Ends the wait with ABORTED. */
  readonly signal?: AbortSignalLike | undefined;
  /** Maximum time in which the table reads nothing, in ms; default 30,000. */
  readonly timeoutMs?: number | undefined;
}

/** Options of `client.table`. The signal and the time apply only until the table is returned. */
export interface TableOptions extends TableWaitOptions {
  /**
   * Maximum size of the rows; default 268,435,456 (256 MiB). A row counts with the bytes of its record and 400 more. Beyond
   * it the table fails with TABLE_FULL. While it reads its topic again, it needs as much once more.
   */
  readonly bytesMax?: number | undefined;
  /**
   * What happens if a codec or a schema rejects the last record of a key. Default `fail`: the table fails with BAD_RECORD.
   * With `skip` the key has no row, and a warning is logged.
   */
  readonly onBadRecord?: 'fail' | 'skip' | undefined;
}

/** Options of `table.caughtUp`. */
export interface CaughtUpOptions extends TableWaitOptions {
  /** The result of an append or a send to the table's topic. The table then waits only for that record, and asks no broker. */
  readonly to?: { readonly partition: number; readonly offset: bigint } | undefined;
}

/** Options of `table.watch`. */
export interface WatchOptions {
  /** Whether the current rows come first, followed by `snapshot-end`. Default false. */
  readonly snapshot?: boolean | undefined;
  /** Ends the loop with ABORTED. */
  readonly signal?: AbortSignalLike | undefined;
}

/** What a watcher of a table gets. `set` is a row of the snapshot, or a new or changed one. */
export type TableEvent<Key = Uint8Array, Value = Uint8Array> =
  | { readonly type: 'set'; readonly key: Key; readonly row: StoredRecord<Value> }
  | { readonly type: 'delete'; readonly key: Key }
  | { readonly type: 'snapshot-end' };
