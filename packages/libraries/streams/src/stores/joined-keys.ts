// When the keys of a table were last joined, so that an update which a record has missed is noticed. Only recent keys are
// known, and only in memory. Any other key counts as joined at the latest time that is forgotten, which after a restart is
// the one that the task has committed. A table that lags a little is past that time, and so causes no false alarms.
import { RecentlyUsed } from '@moldau/base';
import type { TaskContext } from '../task/task-context.ts';
import { identityOf } from './layout.ts';

/** They take a few MB. */
const KEYS_MAX = 50_000;

export class JoinedKeys<K> {
  readonly #encode: (key: K) => Uint8Array;
  readonly #times: RecentlyUsed<string, number>;
  #forgottenMs: number;

  constructor(task: TaskContext, encode: (key: K) => Uint8Array) {
    this.#encode = encode;
    this.#forgottenMs = task.joined.timeMs;
    this.#times = new RecentlyUsed({ entriesMax: KEYS_MAX }, (timeMs) => {
      // A wrong clock must not count for all keys.
      this.#forgottenMs = Math.max(this.#forgottenMs, Math.min(timeMs, task.joined.timeMs));
    });
  }

  note(key: K, timeMs: number): void {
    const identity = String(identityOf(key, this.#encode));
    if (timeMs > (this.#times.get(identity) ?? -1)) this.#times.set(identity, timeMs);
  }

  /** Returns the latest time at which a key may have been joined, or -1. It forgets a time after `trustedMs`. */
  latestMs(key: K, trustedMs: number = Number.POSITIVE_INFINITY): number {
    const identity = String(identityOf(key, this.#encode));
    const timeMs = this.#times.get(identity) ?? -1;
    if (timeMs <= trustedMs) return Math.max(timeMs, this.#forgottenMs);
    this.#times.delete(identity);
    return this.#forgottenMs;
  }
}
