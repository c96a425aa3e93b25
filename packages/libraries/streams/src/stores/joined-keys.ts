// When the keys of a table were last joined, so that an update which a record has missed is noticed. Only recent keys are
// known, and only in memory. Any other key counts as joined at the latest time that is forgotten, which after a restart is
// the one that the task has committed. A table that lags a little is past that time, and so causes no false alarms.
import type { TaskContext } from '../task/task-context.ts';
import { identityOf } from './layout.ts';

/** It knows between one and two times as many keys. They take a few MB. */
const GENERATION_COUNT = 50_000;

export class JoinedKeys<K> {
  readonly #task: TaskContext;
  readonly #encode: (key: K) => Uint8Array;
  #recent = new Map<unknown, number>();
  #older = new Map<unknown, number>();
  #forgottenMs: number;

  constructor(task: TaskContext, encode: (key: K) => Uint8Array) {
    this.#task = task;
    this.#encode = encode;
    this.#forgottenMs = task.joined.timeMs;
  }

  note(key: K, timeMs: number): void {
    const identity = identityOf(key, this.#encode);
    if (timeMs > (this.#recent.get(identity) ?? -1)) this.#recent.set(identity, timeMs);
    if (this.#recent.size < GENERATION_COUNT) return;
    // A wrong clock must not count for all keys.
    const trustedMs = this.#task.joined.timeMs;
    for (const ms of this.#older.values()) this.#forgottenMs = Math.max(this.#forgottenMs, Math.min(ms, trustedMs));
    [this.#older, this.#recent] = [this.#recent, new Map()];
  }

  /** Returns the latest time at which a key may have been joined, or -1. It forgets a time after `trustedMs`. */
  latestMs(key: K, trustedMs: number = Number.POSITIVE_INFINITY): number {
    const identity = identityOf(key, this.#encode);
    let latestMs = this.#forgottenMs;
    for (const times of [this.#recent, this.#older]) {
      const timeMs = times.get(identity) ?? -1;
      if (timeMs > trustedMs) times.delete(identity);
      else latestMs = Math.max(latestMs, timeMs);
    }
    return latestMs;
  }
}
