import type { ProducerId } from '@moldau/base';
import type { BatchHeader } from '@moldau/records';

/** Longer than the back-off of any client. A producer that gives its batch up changes its epoch or id. */
const WAIT_MS_MAX = 10_000;
/** The oldest one is forgotten first. */
const PRODUCERS_MAX = 1_000;

/**
 * The first batch of each producer that this broker has told to try again. A producer from before a failover may begin at
 * any sequence, so the log alone would let its next batch overtake that one.
 */
export class AwaitedRetries {
  readonly #batches = new Map<ProducerId, { readonly header: BatchHeader; readonly untilMs: number }>();

  add(header: BatchHeader, nowMs: number): void {
    if (this.before(header, nowMs) !== undefined) return;
    this.#batches.set(header.producerId, { header, untilMs: nowMs + WAIT_MS_MAX });
    const [oldest] = this.#batches.keys();
    if (oldest !== undefined && this.#batches.size > PRODUCERS_MAX) this.#batches.delete(oldest);
  }

  /** Returns the awaited batch that belongs before this one. Any other batch of the producer ends the wait. */
  before({ producerId, producerEpoch, baseSequence }: BatchHeader, nowMs: number): BatchHeader | undefined {
    const { header, untilMs = 0 } = this.#batches.get(producerId) ?? {};
    if (header?.producerEpoch === producerEpoch && header.baseSequence < baseSequence && nowMs < untilMs) return header;
    this.#batches.delete(producerId);
    return undefined;
  }
}
