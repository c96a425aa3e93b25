import { type Logger, shortened } from '@moldau/base';
import type { Redact } from '../worker/secrets.ts';

/** Notes and warnings are part of a record in the status topic. */
const TEXT_LENGTH_MAX = 500;
const WARNINGS_MAX = 20;
/** Each gauge is a series of the worker's metrics. */
const GAUGES_MAX = 20;
/** Shorter waits are ordinary work. Each change of the note is a write to the status topic. */
const LONG_WAIT_MS = 3_000;

/** What a task says about itself besides its state. */
export interface Notices {
  readonly note: string | undefined;
  /** Whether it has long been waiting: `idle` for work, or `held-up` in its work. `blocked`: it has named an obstacle. */
  readonly wait: 'idle' | 'held-up' | 'blocked' | undefined;
  /** Whether the last flush of a sink has kept records for later. */
  readonly isCollecting: boolean;
  readonly warnings: readonly string[];
  readonly gauges: ReadonlyMap<string, number>;
}

interface Wait {
  /** A function gives a text that may change during the wait. */
  readonly what: string | (() => string);
  readonly sinceMs: number;
  readonly isIdle: boolean;
}

/** Collects the notices of a task, in a worker and in the test drivers. See `TaskContext` for the methods. */
export class TaskNotices implements Notices {
  readonly gauges: Map<string, number> = new Map();
  isCollecting = false;
  #note: string | undefined;
  #obstacle: string | undefined;
  readonly #waits = new Set<Wait>();
  readonly #warnings = new Map<string, string>();
  readonly #logger: Logger;
  readonly #hide: Redact;
  #hasOverflowed = false;

  constructor(logger: Logger, hide: Redact) {
    this.#logger = logger;
    this.#hide = hide;
  }

  /** The note of the connector, and what the worker has long been waiting for. */
  get note(): string | undefined {
    const waits = this.#longWaits().map(({ what }) => `waiting for ${typeof what === 'string' ? what : what()}`);
    const text = [this.#note, this.#obstacle, ...waits].filter(Boolean).join('; ');
    return text === '' ? undefined : this.#shown(text);
  }

  get wait(): Notices['wait'] {
    if (this.#obstacle !== undefined) return 'blocked';
    const waits = this.#longWaits();
    if (waits.length === 0) return undefined;
    return waits.every(({ isIdle }) => isIdle) ? 'idle' : 'held-up';
  }

  get warnings(): readonly string[] {
    const more = this.#hasOverflowed
      ? [`The task had more than ${WARNINGS_MAX} warnings. The others are left out.`]
      : [];
    return [...this.#warnings.values(), ...more].map((text) => this.#shown(text));
  }

  setNote(note: string | undefined): void {
    this.#note = note;
  }

  setObstacle(text: string | undefined): void {
    if (this.#obstacle === undefined && text !== undefined)
      this.#logger.warn('connect.task_warning', { warning: text });
    this.#obstacle = text;
  }

  /** Begins a wait, which the note names if it takes long. Returns the function that ends it. */
  beginWait(what: Wait['what'], { isIdle = false }: { readonly isIdle?: boolean } = {}): () => void {
    const wait = { what, isIdle, sinceMs: performance.now() };
    this.#waits.add(wait);
    return () => this.#waits.delete(wait);
  }

  during<T>(what: string, work: T | Promise<T>): Promise<T> {
    return Promise.resolve(work).finally(this.beginWait(what));
  }

  /** Removes the note and the waits of a run that has ended. */
  endRun(): void {
    this.#note = undefined;
    this.#obstacle = undefined;
    this.isCollecting = false;
    this.#waits.clear();
  }

  warn(key: string, text: string | undefined): void {
    const isNew = !this.#warnings.has(key);
    if (text === undefined) this.#warnings.delete(key);
    else if (isNew && this.#warnings.size >= WARNINGS_MAX) this.#hasOverflowed = true;
    else {
      this.#warnings.set(key, text);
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

  #longWaits(): Wait[] {
    return [...this.#waits].filter(({ sinceMs }) => performance.now() - sinceMs >= LONG_WAIT_MS);
  }

  #shown(text: string): string {
    return shortened(this.#hide(text), TEXT_LENGTH_MAX);
  }
}
