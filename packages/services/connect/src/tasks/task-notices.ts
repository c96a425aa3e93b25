import { type Logger, shortened } from '@moldau/base';
import type { Redact } from '../worker/secrets.ts';

/** Notes and warnings are part of a record in the status topic. */
const TEXT_LENGTH_MAX = 500;
const WARNINGS_MAX = 20;
/** Each gauge is a series of the worker's metrics. */
const GAUGES_MAX = 20;

/** What a task says about itself besides its state. */
export interface Notices {
  readonly note: string | undefined;
  readonly warnings: readonly string[];
  readonly gauges: ReadonlyMap<string, number>;
}

/** Collects the notices of a task, in a worker and in the test drivers. See `TaskContext` for the methods. */
export class TaskNotices implements Notices {
  readonly gauges: Map<string, number> = new Map();
  note: string | undefined;
  readonly #warnings = new Map<string, string>();
  readonly #logger: Logger;
  readonly #hide: Redact;
  #hasOverflowed = false;

  constructor(logger: Logger, hide: Redact) {
    this.#logger = logger;
    this.#hide = hide;
  }

  get warnings(): readonly string[] {
    const more = this.#hasOverflowed
      ? [`The task had more than ${WARNINGS_MAX} warnings. The others are left out.`]
      : [];
    return [...this.#warnings.values(), ...more];
  }

  setNote(note: string | undefined): void {
    this.note = note && this.#shown(note);
  }

  warn(key: string, text: string | undefined): void {
    const isNew = !this.#warnings.has(key);
    if (text === undefined) this.#warnings.delete(key);
    else if (isNew && this.#warnings.size >= WARNINGS_MAX) this.#hasOverflowed = true;
    else {
      this.#warnings.set(key, this.#shown(text));
      if (isNew) this.#logger.warn('connect.task_warning', { warning: text });
    }
    if (this.#warnings.size === 0) this.#hasOverflowed = false;
  }

  setGauge(name: string, value: number | undefined): void {
    if (!/^[a-z][a-z0-9_]{0,63}$/.test(name)) throw new Error('the name of a gauge has 1 to 64 of: a-z 0-9 _');
    if (value === undefined) this.gauges.delete(name);
    else if (this.gauges.has(name) || this.gauges.size < GAUGES_MAX) this.gauges.set(name, value);
    else throw new Error(`a task has at most ${GAUGES_MAX} gauges`);
  }

  #shown(text: string): string {
    return shortened(this.#hide(text), TEXT_LENGTH_MAX);
  }
}
