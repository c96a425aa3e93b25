import { MoldauError } from '@moldau/client';
import { sequenceAfter } from '@moldau/records';
import type { TopicPartition } from './kafka-cluster.ts';

/** A broker recognises duplicates of this many latest batches of a producer. */
const WINDOW_BATCHES = 5;
const RECORDS_PER_BATCH_MAX = 10;

export interface PendingRecord {
  readonly key: string;
  readonly value: string | null;
  readonly createdWallMs: number;
  readonly deadlineMs: number;
  readonly kept: (offset: bigint) => void;
  readonly failed: (error: MoldauError) => void;
}

export interface QueuedBatch {
  /** Number of batches before it. */
  readonly ordinal: number;
  readonly baseSequence: number;
  readonly records: readonly PendingRecord[];
  wasSent: boolean;
  isInFlight: boolean;
}

/**
 * A producer's state of one partition: queued records, and batches with assigned sequences. After a batch fails, the
 * queue sends nothing until all batches in flight are back. It then sends the remaining ones again in order.
 */
export class PartitionQueue {
  readonly at: TopicPartition;
  readonly #queue: PendingRecord[] = [];
  #batches: QueuedBatch[] = [];
  #nextSequence: number;
  #nextOrdinal = 0;
  #isHeld = false;
  #isReturning = false;

  constructor(at: TopicPartition, firstSequence = 0) {
    this.at = at;
    this.#nextSequence = firstSequence;
  }

  get isEmpty(): boolean {
    return this.#queue.length === 0 && this.#batches.length === 0;
  }

  get #inFlight(): number {
    return this.#batches.filter(({ isInFlight }) => isInFlight).length;
  }

  add(record: PendingRecord): void {
    this.#queue.push(record);
  }

  /** Returns whether no earlier batch is outstanding, so that an error concerns this batch itself. */
  isFirst(batch: QueuedBatch): boolean {
    return this.#batches[0] === batch;
  }

  /** Returns the next batch to send, and marks it as in flight. */
  next(): QueuedBatch | undefined {
    if (this.#isHeld) return undefined;
    const batch = this.#batches.find(({ isInFlight }) => !isInFlight) ?? this.#begin();
    if (batch !== undefined) batch.isInFlight = true;
    return batch;
  }

  /** @param baseOffset negative if the batch was written earlier and its offset is no longer known */
  kept(batch: QueuedBatch, baseOffset: number): void {
    this.#batches = this.#batches.filter((each) => each !== batch);
    for (const [index, { kept }] of batch.records.entries()) kept(baseOffset < 0 ? -1n : BigInt(baseOffset + index));
  }

  failed(batch: QueuedBatch): void {
    batch.isInFlight = false;
    this.#isHeld = true;
  }

  /**
   * Returns true once after a failure, when no batch is in flight any more. The caller must then call {@link
   * sendAgain}.
   */
  takeBack(): boolean {
    if (!this.#isHeld || this.#isReturning || this.#inFlight > 0) return false;
    this.#isReturning = true;
    return true;
  }

  sendAgain(): void {
    this.#isHeld = false;
    this.#isReturning = false;
  }

  /** Fails records whose deadline has passed. Returns true if a batch was among them: no record can follow it. */
  expire(nowMs: number): boolean {
    while ((this.#queue[0]?.deadlineMs ?? nowMs + 1) <= nowMs) this.#queue.shift()?.failed(neverSent());
    const oldest = this.#batches[0]?.records[0];
    if (oldest === undefined || oldest.deadlineMs > nowMs || this.#inFlight > 0) return false;
    this.end();
    return true;
  }

  end(): void {
    for (const { wasSent, records } of this.#batches.splice(0)) {
      for (const { failed } of records) failed(wasSent ? unknownOutcome() : neverSent());
    }
    for (const { failed } of this.#queue.splice(0)) failed(neverSent());
  }

  #begin(): QueuedBatch | undefined {
    const ordinal = this.#nextOrdinal;
    // Later batches may be answered before the oldest one. They must not push it out of the window.
    if (ordinal - (this.#batches[0]?.ordinal ?? ordinal) >= WINDOW_BATCHES) return undefined;
    const records = this.#queue.splice(0, RECORDS_PER_BATCH_MAX);
    if (records.length === 0) return undefined;
    const batch: QueuedBatch = {
      ordinal,
      baseSequence: this.#nextSequence,
      records,
      wasSent: false,
      isInFlight: false,
    };
    this.#nextOrdinal++;
    this.#nextSequence = sequenceAfter(this.#nextSequence, records.length);
    this.#batches.push(batch);
    return batch;
  }
}

function neverSent(): MoldauError {
  return new MoldauError('TIMED_OUT', 'the record was never sent');
}

function unknownOutcome(): MoldauError {
  return new MoldauError('OUTCOME_UNKNOWN', 'the record was sent, but not answered in time');
}
