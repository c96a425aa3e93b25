import { type AbortSignalLike, Fifo } from '@moldau/base';
import { MoldauError } from '../../core/base/errors.ts';
import { LinkedAbortController } from '../../core/base/waiting.ts';
import type { Row } from './row-records.ts';
import type { TableEvent } from './table-types.ts';

/** Size of the changes that wait for a watcher one by one. Watchers share the rows, so this is not spent for each. */
const BACKLOG_BYTES_MAX = 16 * 1024 * 1024;

/** The row of a key before and after one or more changes. */
interface Change<Key, Value> {
  readonly before: Row<Key, Value> | undefined;
  readonly row: Row<Key, Value> | undefined;
}

/**
 * The events that one loop over `table.watch` has yet to get. Once its backlog is full, further changes are merged by key. So
 * a slow watcher holds up nothing, needs memory only in proportion to the table, and still arrives at the table's state.
 */
export class TableWatcher<Key, Value> implements AsyncIterableIterator<TableEvent<Key, Value>> {
  readonly #watchers: Set<TableWatcher<Key, Value>>;
  readonly #aborter: LinkedAbortController;
  #snapshot: Iterator<Row<Key, Value>, undefined> | undefined;
  #backlog = new Fifo<Change<Key, Value>>();
  #backlogBytes = 0;
  /** The changes that follow the backlog. */
  readonly #merged = new Map<string, Change<Key, Value>>();
  #arrival: PromiseWithResolvers<void> | undefined;
  #isEnded = false;
  #failure: { readonly error: unknown } | undefined;

  constructor(
    watchers: Set<TableWatcher<Key, Value>>,
    snapshot: readonly Row<Key, Value>[] | undefined,
    signal: AbortSignalLike | undefined,
  ) {
    this.#watchers = watchers.add(this);
    this.#snapshot = snapshot?.values();
    this.#aborter = new LinkedAbortController(signal);
    this.#aborter.addEventListener('abort', () => this.fail(this.#aborter.reason));
  }

  changed(id: string, change: Change<Key, Value>): void {
    if (this.#merged.size === 0 && this.#backlogBytes < BACKLOG_BYTES_MAX) this.#add(change);
    else {
      const { before } = this.#merged.get(id) ?? change;
      this.#merged.delete(id);
      if ((before ?? change.row) !== undefined) this.#merged.set(id, { before, row: change.row });
    }
    this.#wake();
  }

  /** A loop ends without an error if its table was closed. */
  fail(error: unknown): void {
    if (!(error instanceof MoldauError && error.code === 'CLOSED')) this.#failure = { error };
    this.#end();
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async next(): Promise<IteratorResult<TableEvent<Key, Value>>> {
    while (!this.#isEnded) {
      const value = this.#take();
      if (value !== undefined) return { done: false, value };
      this.#arrival ??= Promise.withResolvers();
      await this.#arrival.promise;
    }
    if (this.#failure !== undefined) throw this.#failure.error;
    return { done: true, value: undefined };
  }

  return(): Promise<IteratorResult<TableEvent<Key, Value>>> {
    this.#end();
    return Promise.resolve({ done: true, value: undefined });
  }

  #take(): TableEvent<Key, Value> | undefined {
    if (this.#snapshot !== undefined) {
      const row = this.#snapshot.next().value;
      if (row !== undefined) return eventOf({ before: undefined, row });
      this.#snapshot = undefined;
      return { type: 'snapshot-end' };
    }
    if (this.#backlog.length === 0) {
      for (const change of this.#merged.values()) this.#add(change);
      this.#merged.clear();
    }
    const change = this.#backlog.shift();
    if (change === undefined) return undefined;
    this.#backlogBytes -= bytesOf(change);
    return eventOf(change);
  }

  #add(change: Change<Key, Value>): void {
    if ((change.before ?? change.row) === undefined) return;
    this.#backlog.push(change);
    this.#backlogBytes += bytesOf(change);
  }

  #end(): void {
    this.#isEnded = true;
    this.#watchers.delete(this);
    this.#aborter.unlink();
    this.#snapshot = undefined;
    this.#backlog = new Fifo();
    this.#merged.clear();
    this.#wake();
  }

  #wake(): void {
    this.#arrival?.resolve();
    this.#arrival = undefined;
  }
}

function bytesOf<Key, Value>({ before, row }: Change<Key, Value>): number {
  return (row ?? before)?.bytes ?? 0;
}

function eventOf<Key, Value>({ before, row }: Change<Key, Value>): TableEvent<Key, Value> | undefined {
  return row === undefined
    ? before && { type: 'delete', key: before.key }
    : { type: 'set', key: row.key, row: row.record };
}
