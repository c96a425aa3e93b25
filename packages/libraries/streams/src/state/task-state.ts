/**
 * The local state of tasks. It is a copy of their changelogs, and holds committed data only.
 *
 * An active task repeats: write to `store`, `drain` into the changelogs, commit the transaction, `commit`. After an
 * abort it calls `rollback`. A standby or restoring task calls `restore`. Data and checkpoint change in one atomic
 * write, so after a crash the task only reads its changelogs from the checkpoint on.
 */
import type { AbortSignalLike } from '@moldau/base';
import type { HistoryMark } from '@moldau/client';
import type { ByteEntry, ByteStore } from '../task/byte-store.ts';
import type { StoreSpec } from '../topology/topology.ts';

/** A store, and the identity of the topic that it copies. */
export interface LocalStoreSpec extends Pick<StoreSpec, 'name' | 'layout' | 'isOrdered'> {
  /** Topic id of the changelog, or of the source of a global store. State of another id is discarded. */
  readonly changelogId: string;
}

/** A record of a changelog. `null` deletes the key. */
export interface Change {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
}

/** The next offset to read from each changelog, by the name of its store. A global task names its partitions instead. */
export type Checkpoint = ReadonlyMap<string, bigint>;

/** What the readers of all logs of a task know at its next checkpoint, by the names in that checkpoint. */
export type HistoryMarks = ReadonlyMap<string, HistoryMark>;

/** The committed content of a store. */
export interface CommittedStore extends Pick<ByteStore, 'get' | 'range'> {
  /** Yields the entries from the key `start` on, also of a store without `isOrdered`. */
  scan(start: Uint8Array): AsyncIterable<ByteEntry>;
}

/**
 * The stores of one task.
 *
 * After a read has thrown `StateCorruptError`, so do `drain`, `commit` and `restore`, because a step may have caught
 * the first error. Abort the transaction, `wipe`, and restore. Any other failure of the disk is final in the same way.
 */
export interface TaskState {
  /** Returns the store that the task reads and writes. It stays valid after `rollback` and `wipe`. */
  store(name: string): ByteStore;
  /** Returns a store without the writes of the open transaction, for queries. */
  committed(name: string): CommittedStore;
  /** Offsets of the last `commit` or `restore`. A changelog that is missing here is read from its start. */
  readonly checkpoint: Checkpoint;
  /** Returns the leader epoch of the record before the checkpoint of a changelog; -1 if it is unknown. */
  epochOf(name: string): number;
  /** Returns the mark at the checkpoint of a log. State that the task has written itself has none, nor that of 0.2. */
  markOf(name: string): HistoryMark | undefined;
  /**
   * Unix time of the last `commit` or `restore` that changed something, in ms. State that is behind its changelog and
   * older than `delete.retention.ms` may have missed tombstones: `wipe` it.
   */
  readonly savedAtMs: number;
  /** Memory of the writes that wait for `commit`, in bytes. The runtime bounds it by committing early. */
  readonly bufferedBytes: number;
  /** Returns the last write of each key since the previous `drain`, by store. A transaction may call it many times. */
  drain(): ReadonlyMap<string, readonly Change[]>;
  /**
   * Keeps what was drained, once its transaction has committed. Later writes stay buffered for the next transaction.
   * The effect is immediate, so the task may continue. The promise resolves when the data has left memory: await it
   * before the next `commit`.
   *
   * @param offsets for each changelog that got records, the offset after the last one
   * @param epochs the leader epochs of these last records
   */
  commit(offsets: Checkpoint, epochs?: ReadonlyMap<string, number>, marks?: HistoryMarks): Promise<void>;
  /** Forgets all writes that were not passed to `commit`. */
  rollback(): void;
  /**
   * Applies committed records of a changelog. No writes may be buffered. The promise is like that of `commit`.
   *
   * @param offset the next offset to read
   * @param leaderEpoch of the record before it
   */
  restore(
    store: string,
    records: readonly Change[],
    offset: bigint,
    leaderEpoch?: number,
    marks?: HistoryMarks,
  ): Promise<void>;
  /** Empties the stores and the checkpoint. Undamaged data on disk is set aside, unless older data still is. */
  wipe(): Promise<void>;
  /** The place of the data that `wipe` or `open` has set aside, also in an earlier run. */
  readonly discardedPath: string | undefined;
  /** Deletes that data. Call it when the state is whole again. */
  removeDiscarded(): Promise<void>;
  /** Forgets the buffered writes, and keeps the rest for the next `open`. */
  close(): Promise<void>;
}

/** The local state of one instance. No other instance can use it until `close`. */
export interface StateDirectory {
  /** A UUID that stays the same across restarts. */
  readonly instanceId: string;
  /**
   * Opens or creates the state of a task, which must not be open. It starts empty if the stored state is corrupt, has
   * another format, or belongs to other changelogs.
   *
   * @param task any text that identifies the task, such as `<subtopology>-<partition>`
   * @throws StateLayoutError
   */
  open(task: string, stores: readonly LocalStoreSpec[]): Promise<TaskState>;
  /** Returns the checkpoints of all tasks that have state here, open or not, for the assignment. */
  checkpoints(): ReadonlyMap<string, Checkpoint>;
  /** Deletes the state of the tasks that have not been open for `idleMs`, counted from the start of this instance. */
  clean(idleMs: number): Promise<void>;
  /** Removes deleted rows from the files of the open tasks whose last compaction was a week ago, one at a time. */
  compact(stop: AbortSignalLike): Promise<void>;
  /** Closes the directory and its open tasks. */
  close(): Promise<void>;
}

/** The local state of a task is damaged. Its changelogs are not affected. */
export class StateCorruptError extends Error {
  override readonly name = 'StateCorruptError';
}

/** A store has another layout than the one that its changelog was written with. */
export class StateLayoutError extends Error {
  override readonly name = 'StateLayoutError';
}
