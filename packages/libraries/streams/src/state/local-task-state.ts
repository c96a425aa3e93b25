import { type AbortSignalLike, assert, type Clock, present } from '@moldau/base';
import type { HistoryMark } from '@moldau/client';
import type { ByteStore } from '../task/byte-store.ts';
import { BufferedStore } from './buffered-store.ts';
import type { Write } from './databases.ts';
import type { Head, TaskDatabase } from './task-database.ts';
import type { Change, Checkpoint, CommittedStore, HistoryMarks, TaskState } from './task-state.ts';

/** Time for which the files may keep a deleted row. It is the default of `max.compaction.lag.ms`, as in the changelogs. */
const COMPACTION_PERIOD_MS = 7 * 24 * 3_600_000;

/** The stores of a task in one database. */
export class LocalTaskState implements TaskState {
  readonly #database: TaskDatabase;
  readonly #clock: Clock;
  readonly #onClosed: () => void;
  readonly #stores: ReadonlyMap<string, BufferedStore>;
  #head: Head;

  constructor(database: TaskDatabase, head: Head, clock: Clock, onClosed: () => void) {
    this.#database = database;
    this.#head = head;
    this.#clock = clock;
    this.#onClosed = onClosed;
    this.#stores = new Map(head.stores.map((spec) => [spec.name, new BufferedStore(database, spec)]));
  }

  get checkpoint(): Checkpoint {
    return this.#head.checkpoint;
  }

  epochOf(name: string): number {
    const { checkpoint, epochs } = this.#head;
    return epochs?.find(([each, offset]) => each === name && offset === `${checkpoint.get(name)}`)?.[2] ?? -1;
  }

  markOf(name: string): HistoryMark | undefined {
    const { checkpoint, marks } = this.#head;
    return marks?.find(([each, offset]) => each === name && offset === `${checkpoint.get(name)}`)?.[2];
  }

  get savedAtMs(): number {
    return this.#head.savedAtMs;
  }

  get bufferedBytes(): number {
    let bytes = 0;
    for (const store of this.#stores.values()) bytes += store.bufferedBytes;
    return bytes;
  }

  store(name: string): ByteStore {
    return this.#store(name);
  }

  committed(name: string): CommittedStore {
    return this.#store(name).committed();
  }

  drain(): ReadonlyMap<string, readonly Change[]> {
    this.#database.usable();
    const drained = new Map<string, Change[]>();
    for (const [name, store] of this.#stores) {
      const changes = store.drain();
      if (changes.length > 0) drained.set(name, changes);
    }
    return drained;
  }

  async commit(
    offsets: Checkpoint,
    epochs: ReadonlyMap<string, number> = new Map(),
    marks: HistoryMarks = new Map(),
  ): Promise<void> {
    this.#database.usable();
    const writes: Write[] = [];
    for (const store of this.#stores.values()) store.seal(writes);
    const { checkpoint } = this.#head;
    if (writes.length === 0 && [...offsets].every(([name, offset]) => checkpoint.get(name) === offset)) return;
    this.#head = {
      ...this.#head,
      checkpoint: new Map([...checkpoint, ...offsets]),
      epochs: [
        ...(this.#head.epochs ?? []).filter(([name]) => !offsets.has(name)),
        ...[...epochs].map(([name, epoch]) => [name, `${offsets.get(name)}`, epoch] as const),
      ],
      marks: [...marks].map(([name, mark]) => [name, `${offsets.get(name) ?? checkpoint.get(name) ?? 0}`, mark]),
      savedAtMs: this.#clock.wallMs(),
    };
    await this.#database.write(writes, this.#head);
    for (const store of this.#stores.values()) store.release();
  }

  rollback(): void {
    for (const store of this.#stores.values()) store.rollback();
  }

  async restore(
    name: string,
    records: readonly Change[],
    offset: bigint,
    leaderEpoch = -1,
    marks?: HistoryMarks,
  ): Promise<void> {
    assert(this.bufferedBytes === 0, 'a task that restores has no writes of its own', { task: this.#head.task });
    const store = this.#store(name);
    for (const record of records) store.apply(record);
    store.drain();
    await this.commit(new Map([[name, offset]]), new Map([[name, leaderEpoch]]), marks);
  }

  async wipe(): Promise<void> {
    this.#head = { ...this.#head, checkpoint: new Map(), epochs: [], marks: [], savedAtMs: this.#clock.wallMs() };
    await this.#database.wipe();
    this.rollback();
    for (const store of this.#stores.values()) store.release();
  }

  /** Removes deleted rows from the files, if that is due. The next commit stores its time. */
  async compact(stop: AbortSignalLike): Promise<void> {
    const compactedAtMs = this.#clock.wallMs();
    if (Math.abs(compactedAtMs - (this.#head.compactedAtMs ?? 0)) < COMPACTION_PERIOD_MS) return;
    if (await this.#database.compact(stop)) this.#head = { ...this.#head, compactedAtMs };
  }

  get discardedPath(): string | undefined {
    return this.#database.discardedPath;
  }

  removeDiscarded(): Promise<void> {
    return this.#database.removeDiscarded();
  }

  async close(): Promise<void> {
    this.rollback();
    try {
      await this.#database.close();
    } finally {
      this.#onClosed();
    }
  }

  #store(name: string): BufferedStore {
    return present(this.#stores.get(name), `the store ${name}`);
  }
}
