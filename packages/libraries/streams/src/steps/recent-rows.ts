// The rows that a computed table has replaced lately, for a live stream that lags behind it. In a backlog the order of the
// input makes each record meet the right row, so these are only in memory: a changelog would slow down every update.
import { Fifo, present } from '@moldau/base';
import type { Codec } from '@moldau/client';
import { copyOf, identityOf, type Stamped } from '../stores/layout.ts';
import { decoderOf, encoderOf } from '../task/failure.ts';
import { perTask, type TaskContext } from '../task/task-context.ts';
import { EXPIRED, type TableFlow } from './flow.ts';

/** For each table of a task. That is a second of a very busy table. */
const BYTES_MAX = 8 * 1024 * 1024;
/** Memory of an update without its row, roughly. */
const UPDATE_BYTES = 200;

interface Update {
  readonly identity: unknown;
  readonly timeMs: number;
  /** The latest time of the updates of its key up to it. */
  readonly latestMs: number;
  replaced: Uint8Array | undefined;
  previous: Update | undefined;
}

/** Lets the streams that join a table, or a table that is computed from it, read the rows of their own places. */
export function withRecentRows<K, V>(table: TableFlow<K, V>, codecs: Codecs<K, V>): TableFlow<K, V> {
  const recentOf = perTask((task) => new RecentRows(task, table.anchor, codecs));
  let isNeeded = false;
  return {
    ...table,
    needHistory(stream) {
      if (stream.readsHistory) return table.needHistory?.(stream);
      if (isNeeded) return;
      isNeeded = true;
      table.needOld();
      table.outlet.attach((task) => recentOf(task).note);
    },
    lookup(task, stream) {
      if (stream?.readsHistory !== false) return table.lookup(task, stream);
      const [read, recent] = [table.lookup(task), recentOf(task)];
      return (key, atMs = Number.POSITIVE_INFINITY) => recent.at(key, read(key), atMs);
    },
  };
}

type Codecs<K, V> = { readonly key: Codec<K>; readonly value: Codec<V> };

class RecentRows<K, V> {
  readonly #task: TaskContext;
  readonly #encodeKey: (key: K) => Uint8Array;
  readonly #encode: (row: V) => Uint8Array;
  readonly #decode: (bytes: Uint8Array) => V;
  readonly #updates = new Fifo<Update>();
  readonly #lastOfKey = new Map<unknown, Update>();
  #bytes = 0;
  /** It has all updates after this time. */
  #forgottenMs: number;

  constructor(task: TaskContext, name: string, codecs: Codecs<K, V>) {
    this.#task = task;
    this.#encodeKey = encoderOf(name, codecs.key);
    this.#encode = encoderOf(name, codecs.value);
    this.#decode = decoderOf(name, codecs.value, 'state');
    this.#forgottenMs = task.updated.timeMs;
  }

  at(key: K, row: Stamped<V | null>, atMs: number): Stamped<V | null> {
    const updatedMs = this.#task.updated.timeMs;
    this.#forgottenMs = Math.min(this.#forgottenMs, updatedMs);
    if (atMs >= updatedMs) return row;
    if (atMs < this.#forgottenMs) return row.value !== null && row.timestamp <= atMs ? row : EXPIRED;
    let first: Update | undefined;
    let update = this.#lastOfKey.get(identityOf(key, this.#encodeKey));
    for (; update !== undefined && update.latestMs > atMs; update = update.previous) {
      // It came after a later update, so no row has had the one without the other.
      if (update.timeMs <= atMs) return EXPIRED;
      first = update;
    }
    if (first === undefined) return row;
    return { value: first.replaced === undefined ? null : this.#decode(copyOf(first.replaced)), timestamp: atMs };
  }

  readonly note = (key: K, _row: V | null, timestamp: number, old: V | null = null): void => {
    const task = this.#task;
    if (task.place === undefined) return;
    const identity = identityOf(key, this.#encodeKey);
    const previous = this.#lastOfKey.get(identity);
    // A wrong clock may have raised the place.
    const timeMs = Math.min(task.place.timeMs, timestamp);
    const replaced = old === null ? undefined : this.#encode(old);
    const update = { identity, timeMs, latestMs: Math.max(timeMs, previous?.latestMs ?? -1), replaced, previous };
    task.noteUpdate(timeMs < task.place.timeMs ? { ...task.place, timeMs } : task.place);
    this.#lastOfKey.set(identity, update);
    this.#updates.push(update);
    this.#bytes += UPDATE_BYTES + (replaced?.length ?? 0);
    while (this.#bytes > BYTES_MAX) this.#forget(present(this.#updates.shift(), 'an update'));
  };

  #forget(update: Update): void {
    this.#forgottenMs = Math.max(this.#forgottenMs, update.timeMs);
    this.#bytes -= UPDATE_BYTES + (update.replaced?.length ?? 0);
    if (this.#lastOfKey.get(update.identity) === update) this.#lastOfKey.delete(update.identity);
    // The next update of its key still points to it.
    update.replaced = undefined;
    update.previous = undefined;
  }
}
