import type { ByteEntry, ByteStore, KeyRange } from '../task/byte-store.ts';
import { Failure } from '../task/failure.ts';
import type { TaskContext } from '../task/task-context.ts';
import { pack } from './layout.ts';

/** A scan reads few entries first, because most end early, and then more. */
const PAGE_COUNT_MIN = 8;
const PAGE_COUNT_MAX = 1_024;
const ZERO = Uint8Array.of(0);

/** A store as steps use it: a write is undone with its record, and a failure of the store is never a bad record. */
export class StoreAccess implements Pick<ByteStore, 'get' | 'range'> {
  readonly task: TaskContext;
  readonly name: string;
  readonly #store: ByteStore;

  constructor(task: TaskContext, name: string) {
    this.task = task;
    this.name = name;
    this.#store = task.host.store(name);
  }

  get(key: Uint8Array): Uint8Array | undefined {
    try {
      return this.#store.get(key);
    } catch (error) {
      throw this.#failure(error);
    }
  }

  range(range: KeyRange, countMax: number): readonly ByteEntry[] {
    try {
      return this.#store.range(range, countMax);
    } catch (error) {
      throw this.#failure(error);
    }
  }

  /** Writes or deletes an entry. The caller mostly knows the previous value, which saves a read. */
  replace(key: Uint8Array, { previous, next }: Record<'previous' | 'next', Uint8Array | undefined>): void {
    if (previous === undefined && next === undefined) return;
    this.write(key, next);
    this.task.onUndo(() => this.write(key, previous));
  }

  /** Writes or deletes an entry for good. */
  write(key: Uint8Array, value: Uint8Array | undefined): void {
    try {
      if (value === undefined) this.#store.delete(key);
      else this.#store.put(key, value);
    } catch (error) {
      throw this.#failure(error);
    }
  }

  #failure(error: unknown): unknown {
    return this.task.isAttempting ? new Failure('state', this.name, error) : error;
  }
}

/** Reads a range page by page. */
export function* scan(store: Pick<ByteStore, 'range'>, range: KeyRange): Generator<ByteEntry, void> {
  let rest = range;
  for (let count = PAGE_COUNT_MIN; ; count = Math.min(count * 4, PAGE_COUNT_MAX)) {
    const page = store.range(rest, count);
    yield* page;
    const last = page[count - 1]?.[0];
    if (last === undefined) return;
    rest = range.isReversed ? { ...range, end: last } : { ...range, start: pack(last, ZERO) };
  }
}
