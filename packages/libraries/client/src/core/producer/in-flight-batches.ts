import { assert } from '@moldau/base';
import { sequenceAfter } from '@moldau/records';

/**
 * A sent batch of one partition that is not settled yet.
 *
 * The {@link InFlightBatches} holds these batches in the order of their sequence numbers. It decides when each may be
 * sent, so that the records of a partition reach its log once and in order, whatever fails.
 *
 * States of a batch: admitted -> in flight -> (waiting -> in flight)* -> removed (delivered, rejected, overtaken,
 * expired, lost).
 *
 * - While a batch waits to be sent again, no new batch is sent. Batches are sent again only when none is in flight;
 *   then all waiting batches leave in order. So a later batch never passes an earlier one.
 * - The broker recognises duplicates of only its latest `inFlightMax` batches. So no batch is sent that many places
 *   after the oldest one, even if those between them are delivered.
 * - Sequence numbers start at 0 for each (producer id, epoch). A batch that is removed undelivered leaves a gap
 *   before the numbers of its successors: the sequence is `broken`. When no batch is in flight, the sequence is renewed under a
 *   higher epoch, which also fences requests of the old epoch that are still on their way. A batch that may have been
 *   appended is never renumbered: the broker recognises a duplicate by the old number, and cannot by a new one.
 * - A batch that is too large for its topic, or has some records that the topic rejects, also breaks the sequence, with or
 *   without sequence numbers. At the renewal its parts take its place.
 */
export interface InFlightBatch {
  readonly recordCount: number;
  /** Sequence number of the first record. */
  sequence: number;
  /** Whether any attempt may have been appended. */
  maybeAppended: boolean;
  inFlight: boolean;
  /** Position in the order of admission, across all renewals. */
  ordinal: number;
}

/**
 * Outcome of an attempt to send a batch.
 *
 * - `notAppended`: certainly not appended. The batch may be sent again.
 * - `unknown`: possibly appended. The batch may be sent again under the same sequence number.
 * - `outOfSequence`: certainly not appended, because the broker expects another sequence number.
 * - `tooLarge`, `partlyRejected`: certainly not appended, and never will be. Its parts may be.
 * - `refused`: certainly not appended, and never will be.
 */
export type AttemptOutcome =
  'delivered' | 'notAppended' | 'unknown' | 'outOfSequence' | 'tooLarge' | 'partlyRejected' | 'rejected';

/** Action that the owner must take for a batch after a response. */
export interface BatchVerdict<B> {
  readonly batch: B;
  readonly kind: 'delivered' | 'retry' | 'rejected' | 'overtaken';
}

export class InFlightBatches<B extends InFlightBatch> {
  readonly #inFlightMax: number;
  readonly #sequenced: boolean;
  #batches: B[] = [];
  #inFlightCount = 0;
  #rewinding = false;
  #broken = false;
  #sequenceNext = 0;
  #ordinalNext = 0;
  #ordinalDelivered = -1;

  constructor(options: { readonly inFlightMax: number; readonly sequenced: boolean }) {
    this.#inFlightMax = options.inFlightMax;
    this.#sequenced = options.sequenced;
  }

  get batches(): readonly B[] {
    return this.#batches;
  }

  get inFlightCount(): number {
    return this.#inFlightCount;
  }

  /** Whether {@link renew} is due. */
  get mustRenew(): boolean {
    return this.#broken && this.#inFlightCount === 0;
  }

  get mayAdmit(): boolean {
    return !this.#rewinding && !this.#broken && this.#isInWindow(this.#ordinalNext);
  }

  /** Assigns the sequence number. The batch then counts as sent. */
  admit(batch: B): void {
    assert(this.mayAdmit, 'a batch is admitted only when all batches before it are in flight');
    batch.sequence = this.#sequenceNext;
    batch.ordinal = this.#ordinalNext++;
    batch.inFlight = true;
    this.#sequenceNext = sequenceAfter(this.#sequenceNext, batch.recordCount);
    this.#batches.push(batch);
    this.#inFlightCount++;
  }

  /**
   * Returns the batches that must be sent again now, in order. They then count as sent. After a split there can be more
   * batches than may be in flight: the others wait until these are answered.
   */
  takeResends(): readonly B[] {
    if (!this.#rewinding || this.#broken || this.#inFlightCount > 0) return [];
    const resent = this.#batches.filter(({ ordinal }) => this.#isInWindow(ordinal));
    for (const batch of resent) batch.inFlight = true;
    this.#inFlightCount = resent.length;
    this.#rewinding = resent.length < this.#batches.length;
    return resent;
  }

  /** Processes the end of an attempt. The verdicts list the batches to settle or to send again. */
  answered(batch: B, outcome: AttemptOutcome): readonly BatchVerdict<B>[] {
    assert(batch.inFlight && this.#batches.includes(batch), 'only a batch in flight can be answered');
    batch.inFlight = false;
    this.#inFlightCount--;
    switch (outcome) {
      case 'delivered':
        this.#remove(batch);
        this.#ordinalDelivered = Math.max(this.#ordinalDelivered, batch.ordinal);
        return [{ batch, kind: 'delivered' }, ...this.#takeOvertaken()];
      case 'rejected':
        this.#remove(batch);
        // An earlier attempt may have been appended, and its successors with it. The sequence is broken all the same.
        this.#break();
        return [{ batch, kind: 'rejected' }];
      case 'unknown':
        batch.maybeAppended = true;
        break;
      case 'notAppended':
        break;
      case 'tooLarge':
      case 'partlyRejected':
        this.#broken = true;
        break;
      case 'outOfSequence':
        // Behind a batch that must be sent again, this error only follows from that one. At the head, the sequence itself
        // is invalid.
        if (this.#batches[0] === batch) this.#break();
        break;
    }
    this.#rewinding = true;
    return [{ batch, kind: 'retry' }, ...this.#takeOvertaken()];
  }

  /** Removes a batch that the owner gives up, in flight or not. */
  forget(batch: B): void {
    if (batch.inFlight) this.#inFlightCount--;
    batch.inFlight = false;
    this.#remove(batch);
    this.#break();
  }

  /** Invalidates the sequence numbers, for example after the topic was created again. */
  breakOff(): void {
    if (this.#batches.length > 0) this.#break();
    else this.#sequenceNext = 0;
  }

  /**
   * Restarts the sequence numbers at 0; the owner raises the epoch. Returns the batches that may have been appended
   * under the old numbers: they are removed, and their outcome is unknown. The others wait to be sent, each as the
   * parts that `partsOf` returns.
   */
  renew(partsOf: (batch: B) => readonly B[]): readonly B[] {
    assert(this.mustRenew, 'a sequence is renewed when it is broken and nothing is in flight');
    const lost = this.#batches.filter((batch) => batch.maybeAppended);
    this.#batches = this.#batches.filter((batch) => !batch.maybeAppended).flatMap(partsOf);
    this.#sequenceNext = 0;
    for (const batch of this.#batches) {
      // None of these batches was overtaken, and parts have no ordinal yet.
      batch.ordinal = this.#ordinalNext++;
      batch.sequence = this.#sequenceNext;
      this.#sequenceNext = sequenceAfter(this.#sequenceNext, batch.recordCount);
    }
    this.#broken = false;
    this.#rewinding = this.#batches.length > 0;
    return lost;
  }

  #isInWindow(ordinal: number): boolean {
    return ordinal - (this.#batches[0]?.ordinal ?? ordinal) < this.#inFlightMax;
  }

  #break(): void {
    if (this.#sequenced) this.#broken = true;
    this.#rewinding = this.#batches.some((batch) => !batch.inFlight);
  }

  #remove(batch: B): void {
    this.#batches.splice(this.#batches.indexOf(batch), 1);
  }

  /**
   * Removes batches that are certainly not in the log while a later one is. A broker that checks sequence numbers
   * cannot cause this. If it happened, sending the earlier batch again would put the log out of order, so the
   * application must decide.
   */
  #takeOvertaken(): BatchVerdict<B>[] {
    if (!this.#sequenced) return [];
    const overtaken = this.#batches.filter(
      (batch) => !batch.inFlight && !batch.maybeAppended && batch.ordinal < this.#ordinalDelivered,
    );
    if (overtaken.length === 0) return [];
    for (const batch of overtaken) this.#remove(batch);
    this.#break();
    return overtaken.map((batch) => ({ batch, kind: 'overtaken' }));
  }
}
