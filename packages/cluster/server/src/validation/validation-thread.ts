import path from 'node:path';
import type { Worker } from 'node:worker_threads';
import { isError, Semaphore } from '@moldau/base';
import { limitedThread } from '@moldau/host/limited-thread';
import { SERVER_ENTRY_FILE } from '../entry-file.ts';
import { NO_FIELD, PROGRESS, type Turn, type TurnResult } from './turn.ts';

/** Interval of the watchdog. It counts its ticks and not the time, so that a pause of the process blames no record. */
const TICK_MS = 50;
/** Heap of the thread: enough for the largest record when parsed. A thread that needs more ends; the broker runs on. */
const HEAP_MIB_MAX = 1024;

/** The end of a turn. */
export type TurnEnd =
  | TurnResult
  /** The thread has ended while it worked on the field at this position. */
  | { readonly kind: 'stuck'; readonly at: number; readonly isCompiling: boolean; readonly error: Error | 'timeout' }
  /** The thread has ended for a reason that is not in the records. */
  | { readonly kind: 'failed'; readonly error: Error };

interface RunningThread {
  readonly worker: Worker;
  readonly progress: Int32Array;
}

/**
 * Runs turns in a thread, one at a time and in order. The thread starts with the first turn. It is ended when one
 * field takes too long, and the next turn starts another.
 */
export class ValidationThread {
  readonly #timeoutMs: number;
  readonly #turns = new Semaphore(1);
  #started: RunningThread | undefined;
  #onEnd: ((end: TurnResult | Error) => void) | undefined;
  #isClosed = false;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** @param turnOf called when the turn begins, so that waiting turns hold no copy of their records */
  run(turnOf: () => Turn): Promise<TurnEnd> {
    return this.#turns.run(() => this.#run(turnOf()));
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#started?.worker.terminate();
  }

  async #run(turn: Turn): Promise<TurnEnd> {
    if (this.#isClosed) return stoppingTurnEnd();
    this.#started ??= this.#start();
    const { worker, progress } = this.#started;
    const ended = Promise.withResolvers<TurnResult | Error | 'timeout'>();
    this.#onEnd = ended.resolve;
    const watchdog = this.#watch(progress, () => ended.resolve('timeout'));
    worker.postMessage(turn);
    const end = await ended.promise;
    clearInterval(watchdog);
    this.#onEnd = undefined;
    if (end !== 'timeout' && !isError(end)) return end;
    const at = Atomics.load(progress, PROGRESS.field);
    const isCompiling = Atomics.load(progress, PROGRESS.isCompiling) === 1;
    this.#started = undefined;
    await worker.terminate();
    if (this.#isClosed) return stoppingTurnEnd();
    if (at !== NO_FIELD) return { kind: 'stuck', at, isCompiling, error: end };
    return { kind: 'failed', error: end === 'timeout' ? new Error('the validation was interrupted') : end };
  }

  #watch(progress: Int32Array, onStuck: () => void): NodeJS.Timeout {
    let seen = NO_FIELD;
    let ticks = 0;
    return setInterval(() => {
      const at = Atomics.load(progress, PROGRESS.field);
      ticks = at === seen && at !== NO_FIELD ? ticks + 1 : 0;
      seen = at;
      if (ticks * TICK_MS >= this.#timeoutMs) onStuck();
    }, TICK_MS);
  }

  #start(): RunningThread {
    const progress = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));
    progress[PROGRESS.field] = NO_FIELD;
    const { dir, base } = path.parse(SERVER_ENTRY_FILE);
    const worker = limitedThread(path.join(dir, 'validation-thread', base), {
      workerData: progress,
      resourceLimits: { maxOldGenerationSizeMb: HEAP_MIB_MAX },
    });
    const onFailure = (error: Error): void => {
      if (this.#started?.worker !== worker) return;
      this.#started = undefined;
      this.#onEnd?.(error);
    };
    worker.on('message', (result: TurnResult) => this.#started?.worker === worker && this.#onEnd?.(result));
    worker.on('error', onFailure);
    worker.on('exit', () => onFailure(new Error('the validation thread has ended')));
    worker.unref();
    return { worker, progress };
  }
}

function stoppingTurnEnd(): TurnEnd {
  return { kind: 'failed', error: new Error('the broker is stopping') };
}
