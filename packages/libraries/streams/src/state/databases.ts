import type { Binary } from './binary.ts';

/** A key and its new value. `null` deletes it. */
export type Write = readonly [key: Binary, value: Uint8Array | null];

/** An ordered map on disk. Reads throw `StateCorruptError` if they find damage. */
export interface Database {
  get(key: Binary): Uint8Array | undefined;
  /** Atomic, but not synced: a power loss may lose any writes, not only the latest. One call at a time. */
  write(writes: readonly Write[]): Promise<void>;
  /** Yields the entries with `start <= key < end` in order. It may miss writes that come meanwhile. */
  entries(range: { readonly start: Binary; readonly end: Binary }): AsyncIterable<readonly [Binary, Uint8Array]>;
  /**
   * Rewrites the files of some keys without their deleted and replaced values. The first call has the start `''`, and
   * each returns the start of the next one; undefined at the end. Writes may run meanwhile.
   */
  compact(start: Binary): Promise<Binary | undefined>;
  close(): Promise<void>;
}

/** The port of local state: one database for each task. Names consist of letters, digits, `_`, `.` and `-`. */
export interface Databases {
  readonly instanceId: string;
  /** State in memory has none, because no operator could read them. */
  readonly discarded?: DiscardedDatabases;
  list(): Promise<readonly string[]>;
  /** Opens a database, or creates it. @throws StateCorruptError */
  open(name: string): Promise<Database>;
  /** Deletes a database that is not open. */
  remove(name: string): Promise<void>;
  close(): Promise<void>;
}

/** Databases that are set aside for operators, until their tasks have whole state again. They are never opened. */
export interface DiscardedDatabases {
  /** Their places, by name. */
  readonly paths: ReadonlyMap<string, string>;
  /** Moves a database here. It is not open, and its name is not here yet. */
  add(name: string): Promise<void>;
  remove(name: string): Promise<void>;
}

/** Returns the range of the keys `<space>/...`. */
export function keysOf(space: string): { readonly start: Binary; readonly end: Binary } {
  return { start: `${space}/`, end: `${space}0` };
}
