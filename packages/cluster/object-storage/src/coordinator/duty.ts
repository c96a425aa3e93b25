import { type BackoffBounds, exponentialBackoffMs, RequestError } from '@moldau/base';
import { isStorageError } from '../formats/storage-error.ts';
import type { CoordinatorContext } from './coordinator-context.ts';

/** Failures in a row from which a duty of the keeper is a problem. */
const REPORTED_FAILURES_MIN = 3;

interface Failure {
  readonly error: Error;
  readonly count: number;
  /** Unix time. */
  readonly sinceMs: number;
}

/** Work of the keeper in the background. It runs once at a time, and waits longer after each failure. */
export class Duty {
  readonly #context: CoordinatorContext;
  readonly #name: string;
  readonly #retry: BackoffBounds;
  #nextMs = -Infinity;
  #failure: Failure | undefined;

  constructor(context: CoordinatorContext, name: string, retry: BackoffBounds) {
    this.#context = context;
    this.#name = name;
    this.#retry = retry;
  }

  /** A lasting failure of the storage. Missing controllers and replicas are problems of their own. */
  get failure(): Failure | undefined {
    const { count = 0, error } = this.#failure ?? {};
    return count >= REPORTED_FAILURES_MIN && isStorageError(error) ? this.#failure : undefined;
  }

  /** Of any kind; undefined after a success. */
  get lastError(): Error | undefined {
    return this.#failure?.error;
  }

  /** Starts the work, unless it runs or waits. @param restMs the wait after a success */
  run(work: () => Promise<unknown>, restMs = 0): void {
    const { clock, stopProcess } = this.#context;
    if (clock.nowMs() < this.#nextMs) return;
    this.#nextMs = Infinity;
    work()
      .then(
        () => {
          this.#failure = undefined;
          this.#nextMs = clock.nowMs() + restMs;
        },
        (error: unknown) => this.#failed(error),
      )
      .catch(stopProcess);
  }

  #failed(error: unknown): void {
    if (!(isStorageError(error) || error instanceof RequestError)) throw error;
    const { clock, counts, logger } = this.#context;
    const { count = 0, sinceMs = Math.floor(clock.wallMs()) } = this.#failure ?? {};
    this.#failure = { error, count: count + 1, sinceMs };
    this.#nextMs = clock.nowMs() + exponentialBackoffMs(this.#retry, count + 1);
    counts.failures++;
    logger.warn('work of the keeper has failed; retrying', { work: this.#name, err: error });
  }
}
