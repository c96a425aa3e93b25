import type { ProducerId } from '@moldau/base';
import type { BatchHeader } from '@moldau/records';

/** As many as a log remembers. The oldest one is forgotten first. */
const PRODUCERS_MAX = 20_000;

/**
 * The last batch of each producer that this broker has told to try again. A producer from before a failover may begin at
 * any sequence, so the log cannot tell whether an earlier batch is still under way. But a client retries its oldest batch
 * first.
 */
export class AwaitedRetries {
  readonly #batches = new Map<ProducerId, Pick<BatchHeader, 'producerEpoch' | 'baseSequence'>>();

  add({ producerId, producerEpoch, baseSequence }: BatchHeader): void {
    this.#batches.set(producerId, { producerEpoch, baseSequence });
    const [oldest] = this.#batches.keys();
    if (oldest !== undefined && this.#batches.size > PRODUCERS_MAX) this.#batches.delete(oldest);
  }

  /** Returns whether the producer has gone back to this batch, and ends the wait. */
  take({ producerId, producerEpoch, baseSequence }: BatchHeader): boolean {
    const last = this.#batches.get(producerId);
    this.#batches.delete(producerId);
    return last?.producerEpoch === producerEpoch && baseSequence <= last.baseSequence;
  }
}
