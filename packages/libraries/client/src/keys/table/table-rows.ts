import { checkTableSize, type Row, type RowChange } from './row-records.ts';
import type { TableWatcher } from './table-watcher.ts';

/** The rows of a table. Their watchers get each change in the turn in which it is made. */
export class TableRows<Key, Value> {
  readonly watchers: Set<TableWatcher<Key, Value>> = new Set();
  readonly #rows = new Map<string, Row<Key, Value>>();
  readonly #topic: string;
  readonly #bytesMax: number;
  #bytes = 0;

  constructor(topic: string, bytesMax: number) {
    this.#topic = topic;
    this.#bytesMax = bytesMax;
  }

  get byId(): ReadonlyMap<string, Row<Key, Value>> {
    return this.#rows;
  }

  /** @throws MoldauError TABLE_FULL */
  apply(changes: Iterable<RowChange<Key, Value>>): void {
    for (const [id, row] of changes) {
      const before = this.#rows.get(id);
      this.#bytes += (row?.bytes ?? 0) - (before?.bytes ?? 0);
      if (row === undefined) this.#rows.delete(id);
      else this.#rows.set(id, row);
      for (const watcher of this.watchers) watcher.changed(id, { before, row });
    }
    checkTableSize(this.#topic, { bytes: this.#bytes, bytesMax: this.#bytesMax });
  }

  /**
   * Makes these the only rows. Watchers get the differences.
   *
   * @param isSameTopic whether an equal version means the same record
   */
  replace(changes: Iterable<RowChange<Key, Value>>, isSameTopic: boolean): void {
    const next = new Map(changes);
    for (const id of this.#rows.keys()) {
      const [before, row] = [this.#rows.get(id)?.record, next.get(id)?.record];
      if (row === undefined) next.set(id, undefined);
      else if (
        isSameTopic &&
        (['partition', 'version', 'timestamp'] as const).every((name) => row[name] === before?.[name])
      )
        next.delete(id);
    }
    this.apply(next);
  }

  /** Frees the rows, and ends the watchers with the error. */
  end(error: unknown): void {
    this.#rows.clear();
    for (const watcher of this.watchers) watcher.fail(error);
  }
}
