import { type BackoffBounds, exponentialBackoffMs, RequestError } from '@moldau/base';
import { isStorageError } from '../formats/storage-error.ts';
import type { CoordinatorContext } from './coordinator-context.ts';

/** After this many failures in a row, background work of the storage coordinator is reported as a problem. */
const REPORTED_FAILURES_MIN = 3;

interface Failure {
  readonly error: Error;
  readonly count: number;
  /** Unix time of the first failure in a row. */
  readonly sinceMs: number;
}

/**
 * One kind of background work of the storage coordinator. Its runs never overlap, and it backs off after each failure.
 */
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

  /**
   * The failure to report, if object storage has made the work fail repeatedly. A failure for lack of a controller or
   * of replicas is not returned, because other problems already report that.
   */
  get failure(): Failure | undefined {
    const { count = 0, error } = this.#failure ?? {};
    return count >= REPORTED_FAILURES_MIN && isStorageError(error) ? this.#failure : undefined;
  }

  /** The error of the last run, whatever its kind; undefined if that run succeeded. */
  get lastError(): Error | undefined {
    return this.#failure?.error;
  }

  /**
   * Starts the work, unless it is already running or is waiting for its next run.
   *
   * @param restMs the pause after a successful run
   */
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
    logger.warn('background work of the storage coordinator has failed; retrying', { work: this.#name, err: error });
  }
}
