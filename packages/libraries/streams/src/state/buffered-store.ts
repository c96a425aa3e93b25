/**
 * One store of a task. A write passes three layers before it is only on disk, and a read takes the first that has it:
 *
 *   open -- drain --> drained -- seal --> sealed -- release --> disk
 *
 * Keys on disk: `d/<store>/<key>` for data, `p/<store>/<id>` for the pages of its `KeyTree`. The pages pass the same
 * layers as the data, so both agree in each of them.
 */
import { assert } from '@moldau/base';
import type { ByteEntry, ByteStore, KeyRange } from '../task/byte-store.ts';
import { type Binary, fromBinary, toBinary } from './binary.ts';
import { keysOf, type Write } from './databases.ts';
import { KeyTree } from './key-tree.ts';
import type { TaskDatabase } from './task-database.ts';
import { type Change, type CommittedStore, type LocalStoreSpec, StateCorruptError } from './task-state.ts';

/** Memory of a buffered write besides its key and value: an entry of a map, an object and two arrays. */
const WRITE_OVERHEAD_BYTES = 256;

type Read = (key: Binary) => Uint8Array | undefined;

/** The drained and the sealed writes of one range of keys. */
class Space {
  readonly #database: TaskDatabase;
  readonly #prefix: Binary;
  drained = new Map<Binary, Uint8Array | null>();
  sealed = new Map<Binary, Uint8Array | null>();

  constructor(database: TaskDatabase, name: string) {
    this.#database = database;
    this.#prefix = keysOf(name).start;
  }

  readonly get: Read = (key) => {
    const value = this.drained.get(key);
    return value === undefined ? this.getCommitted(key) : (value ?? undefined);
  };

  readonly getCommitted: Read = (key) => {
    const value = this.sealed.get(key);
    return value === undefined ? this.#database.get(this.#prefix + key) : (value ?? undefined);
  };

  seal(writes: Write[]): void {
    this.sealed = this.drained;
    this.drained = new Map();
    for (const [key, value] of this.sealed) writes.push([this.#prefix + key, value]);
  }
}

export class BufferedStore implements ByteStore {
  readonly #database: TaskDatabase;
  readonly #dataName: string;
  readonly #data: Space;
  readonly #pages: Space;
  readonly #open = new Map<Binary, Change>();
  #tree: KeyTree | undefined;
  #openBytes = 0;
  #drainedBytes = 0;

  constructor(database: TaskDatabase, spec: LocalStoreSpec) {
    const name = encodeURIComponent(spec.name);
    this.#database = database;
    this.#dataName = `d/${name}`;
    this.#data = new Space(database, this.#dataName);
    this.#pages = new Space(database, `p/${name}`);
    this.#tree = spec.isOrdered ? new KeyTree(this.#pages.get) : undefined;
  }

  get bufferedBytes(): number {
    return this.#openBytes + this.#drainedBytes + (this.#tree?.changedBytes ?? 0);
  }

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#get(toBinary(key));
  }

  put(key: Uint8Array, value: Uint8Array): void {
    this.apply({ key, value });
  }

  delete(key: Uint8Array): void {
    this.apply({ key, value: null });
  }

  range(range: KeyRange, countMax: number): readonly ByteEntry[] {
    return this.#range(this.#tree, this.#get, range, countMax);
  }

  apply(change: Change): void {
    const key = toBinary(change.key);
    const before = this.#open.get(key);
    try {
      if (change.value === null) this.#tree?.delete(key);
      else if (!before?.value) this.#tree?.add(key);
    } catch (error) {
      throw this.#database.fail(error);
    }
    this.#open.set(key, change);
    this.#openBytes += memoryOf(change) - (before === undefined ? 0 : memoryOf(before));
  }

  committed(): CommittedStore {
    return {
      get: (key) => this.#data.getCommitted(toBinary(key)),
      range: (range, countMax) =>
        this.#range(this.#tree && new KeyTree(this.#pages.getCommitted), this.#data.getCommitted, range, countMax),
      scan: (start) => this.#scan(start),
    };
  }

  drain(): Change[] {
    const changes = [...this.#open.values()];
    for (const [key, { value }] of this.#open) this.#data.drained.set(key, value);
    for (const [key, page] of this.#tree?.drain() ?? []) {
      this.#pages.drained.set(key, page);
      this.#drainedBytes += page?.length ?? 0;
    }
    this.#open.clear();
    this.#drainedBytes += this.#openBytes;
    this.#openBytes = 0;
    return changes;
  }

  /** Makes the drained writes the committed ones, and appends them to `writes`. */
  seal(writes: Write[]): void {
    this.#data.seal(writes);
    this.#pages.seal(writes);
    this.#drainedBytes = 0;
  }

  /** Forgets the sealed writes, when the database has them. */
  release(): void {
    this.#data.sealed.clear();
    this.#pages.sealed.clear();
  }

  rollback(): void {
    this.#open.clear();
    this.#data.drained.clear();
    this.#pages.drained.clear();
    this.#tree &&= new KeyTree(this.#pages.get);
    this.#openBytes = 0;
    this.#drainedBytes = 0;
  }

  readonly #get: Read = (key) => {
    const change = this.#open.get(key);
    return change === undefined ? this.#data.get(key) : (change.value ?? undefined);
  };

  #range(tree: KeyTree | undefined, read: Read, range: KeyRange, countMax: number): ByteEntry[] {
    assert(tree !== undefined, 'a store that is read by range is ordered', { store: this.#dataName });
    const { start, end, isReversed = false } = range;
    try {
      const keys = tree.range({ start: start && toBinary(start), end: end && toBinary(end), isReversed, countMax });
      return keys.map((key) => {
        const value = read(key);
        if (value === undefined) throw new StateCorruptError('the value of a key in a store is missing');
        return [fromBinary(key), value];
      });
    } catch (error) {
      throw this.#database.fail(error);
    }
  }

  async *#scan(from: Uint8Array): AsyncIterable<ByteEntry> {
    const { start, end } = keysOf(this.#dataName);
    for await (const [key, value] of this.#database.entries({ start: start + toBinary(from), end })) {
      yield [fromBinary(key.slice(start.length)), value];
    }
  }
}

function memoryOf({ key, value }: Change): number {
  return 2 * key.length + (value?.length ?? 0) + WRITE_OVERHEAD_BYTES;
}
