import { assert, isUnsent, present, type RpcCloseReason } from '@moldau/base';
import type { ProduceResult } from '@moldau/proto';
import { MoldauError } from '../base/errors.ts';
import { backoffMs } from '../base/waiting.ts';
import { awaitsTakeover } from '../cluster/standby.ts';
import { attemptEnd, rejectedRecords } from './attempt-outcome.ts';
import type { AttemptOutcome, BatchVerdict } from './in-flight-batches.ts';
import type { PartitionQueue } from './partition-queue.ts';
import type { ProducerBatch } from './producer-batch.ts';
import type { SenderContext, SenderParts } from './sender-context.ts';
import type { SenderStreams } from './sender-streams.ts';

/** Time for which the health shows why records have expired. A service that is not ready gets no next record to try. */
const EXPIRY_SHOWN_MS = 10_000;

/** Decides what becomes of the batches of a sender after an attempt, or without one: success, another attempt or failure. */
export class BatchOutcomes {
  readonly #context: SenderContext;
  readonly #busy: ReadonlySet<PartitionQueue>;
  readonly #drainSoon: () => void;
  readonly #streams: SenderStreams;
  /** The last expiry of records that did not reach their leader. */
  #expiry: { readonly queue: PartitionQueue; readonly obstacle: string; readonly atMs: number } | undefined;
  #hasUnknown = false;

  constructor({ context, busy, drainSoon }: SenderParts, streams: SenderStreams) {
    this.#context = context;
    this.#busy = busy;
    this.#drainSoon = drainSoon;
    this.#streams = streams;
  }

  /** Whether a batch has ever failed that may still arrive. */
  get hasUnknown(): boolean {
    return this.#hasUnknown;
  }

  onEnd(queue: PartitionQueue, batch: ProducerBatch, end: ProduceResult | RpcCloseReason): void {
    const { metadata, ports } = this.#context;
    const { topic, partition } = queue;
    const recordCount = batch.partCountMax;
    const { baseOffset, error, refresh, identityLost, ...ended } = attemptEnd(end, { topic, partition, recordCount });
    const outcome = ended.outcome === 'rejected' ? this.#rejection(queue, batch, end, error) : ended.outcome;
    if (outcome === 'delivered' && this.#context.standby?.isLeaving) {
      // Another cluster has taken over, and may never get this batch.
      this.answered(queue, batch, 'unknown', -1);
      return;
    }
    assert(outcome === 'delivered' || error !== undefined, 'a failed attempt has an error');
    batch.jobIds = 'jobIds' in end ? end.jobIds : undefined;
    batch.verdicts = 'verdicts' in end ? end.verdicts : undefined;
    batch.lastError = error;
    if ('correlation' in end) this.reached(queue);
    else {
      queue.unreached = error;
      if (isUnsent(end)) batch.unsentAttempts++;
    }
    if (error !== undefined && outcome !== 'delivered') this.#logFailure(batch, error, outcome);
    if (outcome === 'tooLarge') queue.rejectedSize(batch.sizeBytes);
    this.answered(queue, batch, outcome, baseOffset);
    if (identityLost) {
      queue.identityVoid = true;
      queue.sent.breakOff();
    }
    if (outcome === 'delivered') {
      queue.failedAttempts = 0;
      queue.retryAtMs = 0;
    } else if (outcome !== 'tooLarge' && !(queue.hasRejectedRecords && error?.retriable === false)) {
      const hinted = 'currentLeader' in end && metadata.learnLeader(topic, partition, end.currentLeader);
      queue.failedAttempts++;
      if (!hinted) queue.retryAtMs = ports.clock.nowMs() + backoffMs(ports.random, queue.failedAttempts);
      if (refresh && !hinted) metadata.refreshSoon();
    }
    this.#drainSoon();
  }

  /**
   * Decides whether the records that the broker has not named are sent again. They are not if an earlier attempt may
   * have been appended, or in a transaction, which fails as a whole.
   */
  #rejection(
    queue: PartitionQueue,
    batch: ProducerBatch,
    end: ProduceResult | RpcCloseReason,
    error: MoldauError | undefined,
  ): AttemptOutcome {
    // A transaction must not wait, because the failover waits for its end.
    if (awaitsTakeover(this.#context, error?.code) && !batch.isTransactional) return 'notAppended';
    const { topic, partition } = queue;
    const { recordCount } = batch;
    const errors = batch.withChains(rejectedRecords(end, { topic, partition, recordCount }));
    if (errors.size === 0 || batch.maybeAppended) return 'rejected';
    batch.recordErrors = errors;
    if (batch.isTransactional) return 'rejected';
    const isPartly = errors.size < recordCount;
    queue.hasRejectedRecords = isPartly || this.#context.limits.idempotent;
    return isPartly ? 'partlyRejected' : 'rejected';
  }

  reached(queue: PartitionQueue): void {
    queue.unreached = undefined;
    if (this.#expiry?.queue === queue) this.#expiry = undefined;
  }

  #logFailure({ attempts }: ProducerBatch, error: MoldauError, outcome: AttemptOutcome): void {
    const { topic, partition, code, message: reason } = error;
    const fields = { topic, partition, code, reason, outcome, attempts };
    this.#context.ports.logger.debug('producer.attempt_failed', fields);
  }

  answered(queue: PartitionQueue, batch: ProducerBatch, outcome: AttemptOutcome, baseOffset: number): void {
    for (const verdict of queue.sent.answered(batch, outcome)) {
      this.#settle(queue, verdict.batch, verdict.kind, baseOffset);
    }
  }

  #settle(
    queue: PartitionQueue,
    batch: ProducerBatch,
    kind: BatchVerdict<ProducerBatch>['kind'],
    baseOffset: number,
  ): void {
    const cause = batch.lastError;
    switch (kind) {
      case 'retry':
        return;
      case 'delivered':
        batch.succeed(baseOffset);
        return;
      case 'rejected':
        assert(cause !== undefined, 'a rejection has a reason');
        if (batch.maybeAppended) this.failUnknown(queue, batch, cause.message);
        else batch.fail(cause);
        return;
      case 'overtaken':
        batch.fail(
          new MoldauError(
            'OUT_OF_ORDER_SEQUENCE_NUMBER',
            'the record was not written, but later ones were: if it is sent again, it comes after them',
            { topic: queue.topic, partition: queue.partition, attempts: batch.attempts, cause },
          ),
        );
    }
  }

  expire(queue: PartitionQueue, nowMs: number): void {
    if (queue.firstDeadlineMs > nowMs) return;
    const { limits, ports } = this.#context;
    const { topic, partition } = queue;
    const obstacle = this.#obstacleOf(queue, Infinity);
    if (obstacle !== undefined) this.#expiry = { queue, obstacle, atMs: ports.clock.nowMs() };
    for (const batch of [...queue.batches()]) {
      if (batch.deadlineMs > nowMs) continue;
      const cause = batch.lastError ?? queue.unreached;
      const why = obstacle ?? (cause && `last attempt: ${cause.message}`);
      const message = `not delivered within ${limits.deliveryTimeoutMs} ms${why === undefined ? '' : `; ${why}`}`;
      this.giveUp(
        queue,
        batch,
        new MoldauError('TIMED_OUT', message, { topic, partition, attempts: batch.attempts, cause }),
      );
    }
  }

  /** Returns why records do not reach a leader now, or have just failed to. */
  obstacle(): string | undefined {
    const nowMs = this.#context.ports.clock.nowMs();
    for (const queue of this.#busy) {
      const obstacle = this.#obstacleOf(queue, nowMs);
      if (obstacle !== undefined) return obstacle;
    }
    return this.#expiry !== undefined && nowMs - this.#expiry.atMs < EXPIRY_SHOWN_MS
      ? this.#expiry.obstacle
      : undefined;
  }

  /** @param atMs a connection that is being opened counts only if it is overdue at this time */
  #obstacleOf({ topic, partition, unreached }: PartitionQueue, atMs: number): string | undefined {
    const name = `partition ${partition} of ${topic}`;
    const { metadata } = this.#context;
    const address = metadata.leader(topic, partition)?.address;
    if (address === undefined) {
      const failure = metadata.probe();
      if (failure !== undefined) return `no leader of ${name} is known: ${failure.message}`;
      return `${name} has no leader${unreached ? `; before, ${unreached.message}` : ''}`;
    }
    if (unreached !== undefined) return `${name}: ${unreached.message}`;
    const stream = this.#streams.joined.get(address);
    if (stream === undefined || stream.isConnected || !stream.isOverdue(atMs)) return undefined;
    return `${name}: its leader at ${address} does not answer the attempt to connect`;
  }

  /** Tells the queues that waited for a connection without an attempt, as all with acks 0 do. */
  onUnconnected(address: string, reason: RpcCloseReason): void {
    const { metadata, ports } = this.#context;
    for (const queue of this.#busy) {
      const { topic, partition } = queue;
      const leader = metadata.leader(topic, partition);
      if (leader?.address !== address || queue.sent.batches.length > 0) continue;
      const { outcome, error } = attemptEnd(reason, { topic, partition, recordCount: 0 });
      if (outcome === 'rejected') this.dropAll(queue, present(error, 'the reason of a rejection'));
      queue.unreached = error;
      queue.sentEpoch = leader.leaderEpoch;
      queue.retryAtMs = ports.clock.nowMs() + backoffMs(ports.random, ++queue.failedAttempts);
      metadata.refreshSoon();
    }
  }

  dropAll(queue: PartitionQueue, error: MoldauError): void {
    for (const batch of [...queue.batches()]) this.giveUp(queue, batch, error);
  }

  /** The topic was created again with fewer partitions. Batches wait for theirs as long as for a missing topic. */
  dropStranded(queue: PartitionQueue, partitionCount: number, nowMs: number): void {
    const [first] = queue.batches();
    if (first === undefined || nowMs - first.createdMs < this.#context.limits.topicTimeoutMs) return;
    const { topic, partition } = queue;
    const message = `topic ${topic} now has partitions 0 to ${partitionCount - 1}, not ${partition}`;
    this.dropAll(queue, new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', message, { topic, partition, retriable: false }));
  }

  giveUp(queue: PartitionQueue, batch: ProducerBatch, error: MoldauError): void {
    const isHeld = batch.inFlight && this.#streams.joined.get(queue.sentTo)?.isConnected === false;
    if (isHeld) batch.unsentAttempts++;
    const sent = (batch.inFlight && !isHeld) || batch.maybeAppended;
    queue.remove(batch);
    this.#streams.joined.get(queue.sentTo)?.forget(new Set([batch]));
    if (sent) this.failUnknown(queue, batch, error.message);
    else batch.fail(error);
    this.#drainSoon();
  }

  failUnknown(queue: PartitionQueue, batch: ProducerBatch, why: string): void {
    this.#hasUnknown = true;
    batch.fail(outcomeUnknown(queue, batch, why));
    this.#drainSoon();
  }
}

function outcomeUnknown(queue: PartitionQueue, batch: ProducerBatch, why: string): MoldauError {
  return new MoldauError(
    'OUTCOME_UNKNOWN',
    `sent ${batch.attempts - batch.unsentAttempts} times without an acknowledgement, so the log may contain the record: check before sending it again (${why})`,
    { topic: queue.topic, partition: queue.partition, attempts: batch.attempts, cause: batch.lastError },
  );
}
