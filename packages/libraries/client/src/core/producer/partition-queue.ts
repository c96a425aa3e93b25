import { type AbortSignalLike, Fifo } from '@moldau/base';
import type { MoldauError } from '../base/errors.ts';
import { InFlightBatches } from './in-flight-batches.ts';
import type { ProducerBatch, ProducerIdentity } from './producer-batch.ts';
import type { ProducerLimits } from './producer-options.ts';

/** Number of a producer's latest batches in which the broker recognises duplicates (KIP-98). */
const IN_FLIGHT_MAX = 5;

/**
 * Batches of one partition: one gathers records, some are closed, those in `sent` are in flight or wait for a retry. Only the producer uses
 * it.
 */
export class PartitionQueue {
  readonly topic: string;
  readonly partition: number;
  readonly sent: InFlightBatches<ProducerBatch>;
  /** Id of the topic that the sequence numbers belong to. */
  topicId = '';
  /** With a standby: the stay in the cluster that the ids and epochs belong to. */
  stay: AbortSignalLike | undefined;
  identity: ProducerIdentity | undefined;
  /** Whether the broker has a higher epoch for this producer id. The next renewal then needs a new id. */
  identityVoid = false;
  /** Whether the sequence waits for its renewal because of rejected records. That is no reason for a backoff. */
  hasRejectedRecords = false;
  gathering: ProducerBatch | undefined;
  readonly closed: Fifo<ProducerBatch> = new Fifo();
  /** Address of the broker that received the batches in flight. */
  sentTo = '';
  sentEpoch = -1;
  /** Why the leader could not be reached, until a broker answers or the queue is empty. */
  unreached: MoldauError | undefined;
  failedAttempts = 0;
  retryAtMs = 0;
  /** Largest batch that the topic accepts, as far as its rejections have shown. */
  batchBytesMax: number;

  constructor(topic: string, partition: number, limits: ProducerLimits) {
    this.topic = topic;
    this.partition = partition;
    this.batchBytesMax = limits.batchBytesMax;
    // Without sequence numbers the order is lost when one of several batches in flight fails.
    const inFlightMax = limits.idempotent ? IN_FLIGHT_MAX : 1;
    this.sent = new InFlightBatches({ inFlightMax, sequenced: limits.idempotent });
  }

  get isEmpty(): boolean {
    return this.gathering === undefined && this.closed.length === 0 && this.sent.batches.length === 0;
  }

  /** Earliest deadline. Batches are created in order, so the first one expires first. */
  get firstDeadlineMs(): number {
    const first = this.sent.batches[0] ?? this.closed.first ?? this.gathering;
    return first?.deadlineMs ?? Infinity;
  }

  /** Batches that are not settled, oldest first. */
  *batches(): Iterable<ProducerBatch> {
    yield* this.sent.batches;
    yield* this.closed;
    if (this.gathering !== undefined) yield this.gathering;
  }

  /**
   * Lowers the limit after a batch of this size was rejected. The response does not contain the limit, so a few halvings
   * find it.
   */
  rejectedSize(sizeBytes: number): void {
    this.batchBytesMax = Math.min(this.batchBytesMax, Math.floor(sizeBytes / 2));
  }

  /**
   * Returns the next closed batch without removing it. A batch that was closed before the topic's limit was known is
   * split first.
   */
  nextClosed(): ProducerBatch | undefined {
    const batch = this.closed.first;
    const parts = batch?.split(this.batchBytesMax) ?? [];
    if (parts[0] !== batch) {
      this.closed.shift();
      this.closed.unshift(parts);
    }
    return parts[0];
  }

  /** Closes the batch that gathers records. */
  close(): ProducerBatch | undefined {
    const batch = this.gathering;
    this.gathering = undefined;
    if (batch !== undefined) this.closed.push(batch);
    return batch;
  }

  /** Removes a batch that the owner gives up. */
  remove(batch: ProducerBatch): void {
    if (this.gathering === batch) this.gathering = undefined;
    else if (this.sent.batches.includes(batch)) this.sent.forget(batch);
    else if (this.closed.first === batch) this.closed.shift();
    else this.closed.remove((each) => each === batch);
  }

  /** Returns the time at which the gathering batch must be sent, if it is not closed before. */
  lingerEndMs(lingerMs: number): number {
    if (this.gathering === undefined) return Infinity;
    return this.gathering.urgent ? this.gathering.createdMs : this.gathering.createdMs + lingerMs;
  }
}
