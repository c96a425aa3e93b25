import type { Clock, Logger } from '@moldau/base';
import type { MoldauError } from '../errors.ts';

/** Minimum time between two log lines. When no record can be written, the log must not fill the disk. */
const INTERVAL_MS = 10_000;

/**
 * Logs failures of records from `enqueue`: the first at once, then the number of further ones, at most one line per
 * interval.
 */
export class FailureLog {
  readonly #clock: Clock;
  readonly #logger: Logger;
  #toldMs = -Infinity;
  #recordCount = 0;
  #latest: MoldauError | undefined;

  constructor(ports: { readonly clock: Clock; readonly logger: Logger }) {
    this.#clock = ports.clock;
    this.#logger = ports.logger;
  }

  failed(error: MoldauError, recordCount: number): void {
    this.#latest = error;
    this.#recordCount += recordCount;
    if (this.#clock.nowMs() - this.#toldMs >= INTERVAL_MS) this.tell();
  }

  /** Logs the failures that are not logged yet. */
  tell(): void {
    if (this.#latest === undefined) return;
    const { code, message, topic, partition } = this.#latest;
    const fields = { code, reason: message, topic, partition, recordCount: this.#recordCount };
    this.#logger.error('producer.enqueued_records_failed', fields);
    this.#toldMs = this.#clock.nowMs();
    this.#recordCount = 0;
    this.#latest = undefined;
  }
}
