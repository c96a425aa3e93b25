/**
 * The database of a task, which knows whether it is whole.
 *
 * Writes are not synced, because the changelog has the data. But after a power loss or a flipped bit LevelDB may skip
 * writes in the middle of its log and keep later ones, so the checkpoint would claim data that is gone. Each write
 * therefore puts the head under a new key, and deletes the previous key. A skipped write leaves two heads behind.
 *
 * Keys: `format` (decimal text; only in the first write), `h/<number of the write>` (the head, as JSON).
 */
import { type AbortSignalLike, assert, utf8Decode, utf8Encode } from '@moldau/base';
import type { HistoryMark } from '@moldau/client';
import type { Binary } from './binary.ts';
import { type Database, type Databases, keysOf, type Write } from './databases.ts';
import { type Checkpoint, type LocalStoreSpec, StateCorruptError } from './task-state.ts';

const FORMAT = '1';
const FORMAT_KEY = 'format';
const HEADS = keysOf('h');

/** What the data of a database is. */
export interface Head {
  readonly task: string;
  readonly stores: readonly LocalStoreSpec[];
  readonly checkpoint: Checkpoint;
  /**
   * The leader epoch of the record before an offset, by changelog. Versions before 0.2 move the checkpoint and leave
   * this as it is, so an epoch counts only while its offset is that of the checkpoint.
   */
  readonly epochs?: readonly (readonly [name: string, offset: string, leaderEpoch: number])[];
  /** What the reader of each log knew at an offset. Like an epoch, it counts only while that is the checkpoint. */
  readonly marks?: readonly (readonly [name: string, offset: string, mark: HistoryMark])[];
  readonly savedAtMs: number;
  /** Unix time before which no deleted row is left in the files. State of 0.3.0 has none. */
  readonly compactedAtMs?: number;
}

interface StoredHead extends Omit<Head, 'checkpoint'> {
  readonly checkpoint: readonly (readonly [name: string, offset: string])[];
}

/** closed -> open -> closed. A failure lasts until `wipe`. */
export class TaskDatabase {
  readonly #databases: Databases;
  readonly #name: string;
  #database: Database | undefined;
  #writeCount = 0;
  /** Never rejects. */
  #writing: Promise<void> | undefined;
  /** The running step of a compaction. Never rejects. */
  #compacting: Promise<unknown> | undefined;
  #failure: { readonly error: unknown } | undefined;

  constructor(databases: Databases, name: string) {
    this.#databases = databases;
    this.#name = name;
  }

  /** Returns the head, unless the database is new. @throws StateCorruptError */
  async open(): Promise<Head | undefined> {
    const database = await this.#databases.open(this.#name);
    this.#database = database;
    this.#writeCount = 0;
    const format = database.get(FORMAT_KEY);
    if (format === undefined) {
      for await (const _ of database.entries({ start: '', end: '\xff' })) {
        throw new StateCorruptError('the first write to the state is lost');
      }
      return undefined;
    }
    if (utf8Decode(format) !== FORMAT) {
      throw new StateCorruptError(`the state has format ${utf8Decode(format)}, and this version reads ${FORMAT}`);
    }
    const heads: (readonly [Binary, Uint8Array])[] = [];
    for await (const entry of database.entries(HEADS)) heads.push(entry);
    const [only] = heads;
    if (only === undefined || heads.length > 1) throw new StateCorruptError('a write to the state is lost');
    this.#writeCount = Number(only[0].slice(HEADS.start.length));
    const head: StoredHead = JSON.parse(utf8Decode(only[1]));
    return { ...head, checkpoint: new Map(head.checkpoint.map(([name, offset]) => [name, BigInt(offset)])) };
  }

  get(key: Binary): Uint8Array | undefined {
    const database = this.usable();
    try {
      return database.get(key);
    } catch (error) {
      throw this.fail(error);
    }
  }

  /** Includes the write in progress. */
  async *entries(range: Parameters<Database['entries']>[0]): ReturnType<Database['entries']> {
    await this.#writing;
    try {
      yield* this.usable().entries(range);
    } catch (error) {
      throw error instanceof StateCorruptError ? this.fail(error) : error;
    }
  }

  /** Adds the head to `writes`, and writes them atomically. */
  async write(writes: Write[], head: Head): Promise<void> {
    const database = this.usable();
    const stored: StoredHead = { ...head, checkpoint: [...head.checkpoint].map(([name, at]) => [name, `${at}`]) };
    writes.push(this.#writeCount === 0 ? [FORMAT_KEY, utf8Encode(FORMAT)] : [HEADS.start + this.#writeCount, null]);
    this.#writeCount++;
    writes.push([HEADS.start + this.#writeCount, utf8Encode(JSON.stringify(stored))]);
    assert(this.#writing === undefined, 'the previous write to the state has ended');
    this.#writing = database.write(writes).catch((error: unknown) => void this.fail(error));
    await this.#writing;
    this.#writing = undefined;
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /** Removes deleted rows from the files. Returns false if that has ended early. The next use throws a failure. */
  async compact(stop: AbortSignalLike): Promise<boolean> {
    const database = this.#database;
    await this.#writing;
    for (let start: Binary | undefined = ''; start !== undefined; ) {
      if (database === undefined || database !== this.#database || stop.aborted) return false;
      const step: Promise<Binary | undefined> = database.compact(start).catch((error) => void this.fail(error));
      this.#compacting = step;
      start = await step;
    }
    return this.#failure === undefined;
  }

  /** Remembers the first failure, and returns the error. */
  fail(error: unknown): unknown {
    this.#failure ??= { error };
    return error;
  }

  /** Returns the database, or throws why it cannot be used. */
  usable(): Database {
    if (this.#failure !== undefined) throw this.#failure.error;
    if (this.#database === undefined) throw new Error(`the state ${this.#name} is closed`);
    return this.#database;
  }

  get discardedPath(): string | undefined {
    return this.#databases.discarded?.paths.get(this.#name);
  }

  async removeDiscarded(): Promise<void> {
    await this.#databases.discarded?.remove(this.#name);
  }

  /**
   * Leaves the database open and empty. Its data is set aside, unless it is damaged. If older data is still set aside,
   * that stays instead, because this data has never been whole.
   */
  async wipe(): Promise<void> {
    await this.close();
    if (this.#writeCount > 0 && this.#failure === undefined && this.discardedPath === undefined)
      await this.#databases.discarded?.add(this.#name);
    await this.#databases.remove(this.#name);
    await this.open();
    this.#failure = undefined;
  }

  async close(): Promise<void> {
    const database = this.#database;
    this.#database = undefined;
    await Promise.all([this.#writing, this.#compacting]);
    await database?.close();
  }
}
