// A stream meets the row that a plain table had at each record's time. Three things can prevent that, and each is a dead
// letter: the history has expired, compaction has removed the row, or the update comes after the record.
import { bytesEqual } from '@moldau/base';
import type { Codec } from '@moldau/client';
import { JoinedKeys } from '../stores/joined-keys.ts';
import { type Stamped, unstamp } from '../stores/layout.ts';
import type { CacheEntry } from '../stores/object-cache.ts';
import { TableHistory } from '../stores/table-history.ts';
import { decoderOf, encoderOf } from '../task/failure.ts';
import { GRACE_MS_DEFAULT, SKEW_MS_MAX } from '../task/progress.ts';
import type { TaskContext } from '../task/task-context.ts';
import { plausibleMs } from '../time/plausible.ts';
import type { FlowTime } from '../topology/flow-time.ts';
import { ABSENT, EXPIRED, type JoiningStream } from './flow.ts';

export interface JoinedTable<K, V> {
  readonly store: string;
  readonly key: Codec<K>;
  readonly value: Codec<V>;
  readonly time: FlowTime;
  readonly streams: readonly JoiningStream[];
  /** Whether its rows have the keys of their records, by which compaction goes. */
  readonly keepsKeys: boolean;
}

export function historyOf(store: string): string {
  return `${store}-history`;
}

export class PastRows<K, V> {
  readonly #task: TaskContext;
  readonly #table: JoinedTable<K, V>;
  readonly #encode: (row: V) => Uint8Array;
  readonly #decode: (bytes: Uint8Array) => V;
  readonly #history: TableHistory;
  readonly #joined: JoinedKeys<K>;
  /** Those of them that had no row. */
  readonly #unmatched: JoinedKeys<K>;
  /** The time of the first compacted record that this task has read. Compaction has left no later row of such a key. */
  #compactedFromMs = Number.POSITIVE_INFINITY;

  constructor(task: TaskContext, table: JoinedTable<K, V>) {
    const { store, time, streams } = table;
    this.#task = task;
    this.#table = table;
    this.#encode = encoderOf(store, table.value);
    this.#decode = decoderOf(store, table.value, 'state');
    this.#history = new TableHistory(task, historyOf(store), {
      streamsMs: () => this.#streamsMs,
      tableMs: () => Math.max(...time.sources.map(({ name }) => task.sourceTimes.get(name)?.timeMs ?? -1)),
      graceMs: Math.max(...streams.map((stream) => stream.graceMs())),
    });
    this.#joined = new JoinedKeys(task, encoderOf(store, table.key));
    this.#unmatched = new JoinedKeys(task, encoderOf(store, table.key));
  }

  /** Returns the row that a record meets. @param row the current one */
  at(key: K, row: CacheEntry<V>, atMs: number): Stamped<V | null> {
    const hasRow = row.value !== null;
    const isCurrent = hasRow && (row.timestamp <= atMs || row.timestamp > plausibleMs(this.#task.host.time));
    const isSpared = isCurrent && row.timestamp >= this.#compactedFromMs;
    if (!isSpared && atMs < this.#compactedMs) return EXPIRED;
    const replaced = isCurrent ? undefined : this.#history.at(row.storeKey, atMs, hasRow);
    if (replaced === 'unknown') return EXPIRED;
    this.#joined.note(key, atMs);
    if (isCurrent) return row;
    const found = replaced === undefined ? row : unstamp(replaced, this.#decode);
    if (found.value !== null && found.timestamp <= atMs + SKEW_MS_MAX) return found;
    this.#unmatched.note(key, atMs);
    return ABSENT;
  }

  /** Must be called before the row changes. */
  note(key: K, row: CacheEntry<V>, next: V | null, timestamp: number): void {
    const task = this.#task;
    const bytes = row.value === null ? undefined : (row.encoded ?? this.#encode(row.value));
    this.#history.note(row.storeKey, bytes && { bytes, timestamp: row.timestamp }, timestamp);
    if (task.input !== undefined && task.host.isCompacted?.(task.input))
      this.#history.noteCompacted(row.storeKey, timestamp, { isDeleted: next === null });
    if (this.#table.keepsKeys && timestamp <= this.#compactedMs)
      this.#compactedFromMs = Math.min(this.#compactedFromMs, timestamp);
    if (!this.#isMissed(key, timestamp, { isNew: bytes === undefined })) return;
    // The table takes it all the same, or later records would miss it too.
    const isSame = next === null || bytes === undefined ? next === row.value : bytesEqual(bytes, this.#encode(next));
    if (!isSame) task.drop(this.#table.store, 'late');
  }

  /** Whether a record has been joined that should have met this update. */
  #isMissed(key: K, timestamp: number, { isNew }: { readonly isNew: boolean }): boolean {
    // A record that is far ahead of its stream and of the table has a wrong clock, and must cost only itself.
    const trustedMs = Math.max(timestamp, this.#streamsMs, this.#task.joined.timeMs) + GRACE_MS_DEFAULT;
    const joinedMs = this.#joined.latestMs(key, trustedMs);
    if (timestamp < joinedMs) return true;
    // An update that is no older than a record counts only if it is before that in the order of the input.
    if (!this.#task.isOvertaken) return false;
    if (timestamp === joinedMs) return true;
    const unmatchedMs = isNew ? this.#unmatched.latestMs(key, trustedMs) : -1;
    return unmatchedMs >= 0 && timestamp <= unmatchedMs + SKEW_MS_MAX;
  }

  get #streamsMs(): number {
    return Math.min(...this.#table.streams.map((stream) => stream.time.of(this.#task)));
  }

  get #compactedMs(): number {
    return this.#task.host.compactedMs?.(this.#table.time.sources) ?? -1;
  }
}
