import { assert, boundedDelayMs, isUnsent, present, type RpcCloseReason, type Timer } from '@moldau/base';
import { ApiService, InitProducerIdRequest, type ProduceResult } from '@moldau/proto';
import { MoldauError } from '../base/errors.ts';
import { backoffMs } from '../base/waiting.ts';
import type { BrokerCalls } from '../cluster/broker-calls.ts';
import type { ClusterMetadata, Leader } from '../cluster/cluster-metadata.ts';
import { QUIET_LOOK_MS, type Suspect, type Suspects } from '../cluster/lookout.ts';
import { awaitsTakeover, type Standby } from '../cluster/standby.ts';
import type { ClientPorts } from '../ports/ports.ts';
import { attemptEnd, rejectedRecords } from './attempt-outcome.ts';
import type { DeliveryClock } from './delivery-clock.ts';
import type { AttemptOutcome, BatchVerdict } from './in-flight-batches.ts';
import type { PartitionQueue } from './partition-queue.ts';
import type { ProduceAttempt, ProduceStream, StreamUser } from './produce-stream.ts';
import type { ProducerBatch, ProducerIdentity } from './producer-batch.ts';
import type { ProducerLimits } from './producer-options.ts';
import { newSequences, type SequencePool, type Sequences, type TopicQueues } from './sequence-pool.ts';
import type { StreamPool } from './stream-pool.ts';

/** Largest producer epoch: the protocol has signed 16-bit epochs. */
const PRODUCER_EPOCH_MAX = 2 ** 15 - 1;
/** Time for which the health shows why records have expired. A service that is not ready gets no next record to try. */
const EXPIRY_SHOWN_MS = 10_000;

/** Identity and partitions of the open transaction. */
interface SenderTransactions {
  readonly transactionalId: string;
  readonly identity: ProducerIdentity | undefined;
  /** Whether records for the partition can be sent now. Otherwise {@link Sender.drainSoon} is called when they can. */
  mayWrite(topicId: string, partition: number): boolean;
}

/** What a client lends to its producers while they are busy. */
export interface SenderPools {
  readonly streams: StreamPool;
  readonly sequences: SequencePool;
}

/** Objects that the sender shares with the rest of its client. */
export interface SenderContext {
  readonly ports: ClientPorts;
  readonly pools: SenderPools;
  readonly calls: BrokerCalls;
  readonly metadata: ClusterMetadata;
  readonly standby?: Standby | undefined;
  readonly limits: ProducerLimits;
  /** The clock of the batches' deadlines. */
  readonly deliveryClock: DeliveryClock;
  /** Transactions that the records belong to; undefined without a transactional id. */
  readonly transactions: SenderTransactions | undefined;
  readonly onIdle: () => void;
}

/**
 * Sends batches from the partition queues to the partition leaders. All work is done once per turn of the event loop,
 * in `#drain`: batches that were queued in one turn leave in one message per broker. A producer without unsettled
 * batches does not wait for the rest of the turn: it sends as soon as the calling code has returned.
 *
 * States: idle <-> active, and either -> ended. An idle sender has no batch, stream, timer or listener, so nothing of
 * the client refers to it.
 */
export class Sender {
  readonly #context: SenderContext;
  /** Queues that contain batches. */
  readonly #busy = new Set<PartitionQueue>();
  /** The streams that it has joined, by address. */
  readonly #streams = new Map<string, ProduceStream>();
  /** The streams that it has left last. Other producers may use them now, and the pool may have closed them. */
  readonly #lastStreams = new Map<string, ProduceStream>();
  readonly #user: StreamUser;
  /** Removes its listeners; undefined while it is idle. */
  #stopListening: (() => void) | undefined;
  #sequences: Sequences | undefined;
  #lastSequences: Sequences | undefined;
  /** Whether the sequences come from the pool, and go back there. */
  #isBorrowing: boolean;
  /** Batches with acks 0 keep it active until then: no response shows that they have left, or where the leader is. */
  #activeUntilMs = 0;
  /** The last expiry of records that did not reach their leader. */
  #expiry: { readonly queue: PartitionQueue; readonly obstacle: string; readonly atMs: number } | undefined;
  #identityAsked = false;
  #draining = false;
  #wakeAtMs = Infinity;
  #wakeTimer: Timer | undefined;
  #ended = false;
  readonly #suspects: Suspects = (nowMs) => this.#findSuspects(nowMs);

  constructor(context: SenderContext) {
    this.#context = context;
    const { limits, deliveryClock, transactions } = context;
    this.#isBorrowing = limits.idempotent && transactions === undefined;
    this.#user = {
      limits,
      onReady: () => this.drainSoon(),
      onThrottle: (address, leftMs) => deliveryClock.throttled(address, limits.waitsForQuota ? leftMs : 0),
      onClose: (address, reason) => {
        deliveryClock.throttled(address, 0);
        this.#streams.delete(address);
        if (isUnsent(reason)) this.#onUnconnected(address, reason);
        this.drainSoon();
      },
    };
  }

  get isIdle(): boolean {
    return this.#stopListening === undefined;
  }

  /** Makes the sender active, and returns its queues by topic. {@link queued} or {@link drainSoon} must follow. */
  activate(): Map<string, TopicQueues> {
    if (this.#sequences !== undefined && !this.isIdle) return this.#sequences.topics;
    const { metadata, standby, limits, pools } = this.#context;
    const unsubscribe = metadata.onChange(() => this.#onMetadata());
    const leaveStandby = standby?.listen({
      isBusy: () => [...this.#busy].some(({ sent }) => sent.inFlightCount > 0),
      onMoved: () => this.#onMoved(),
    });
    this.#stopListening = () => {
      unsubscribe();
      leaveStandby?.();
    };
    this.#sequences ??= this.#isBorrowing
      ? pools.sequences.take(limits.batchBytesMax, this.#lastSequences)
      : newSequences(limits.batchBytesMax);
    return this.#sequences.topics;
  }

  #becomeIdle(): void {
    if (this.#stopListening === undefined) return;
    const { metadata, pools, onIdle } = this.#context;
    this.#stopListening();
    this.#stopListening = undefined;
    metadata.lookout.unwatch(this.#suspects);
    this.#wakeTimer?.cancel();
    this.#wakeAtMs = Infinity;
    for (const [address, stream] of this.#streams) {
      stream.leave(this.#user);
      this.#lastStreams.set(address, stream);
    }
    this.#streams.clear();
    if (this.#isBorrowing) {
      this.#lastSequences = present(this.#sequences, 'the sequences of an active sender');
      this.#sequences = undefined;
      pools.sequences.giveBack(this.#lastSequences);
    }
    onIdle();
  }

  /** The producer id for queues that have none. An id is valid only in the cluster that gave it. */
  get #identity(): ProducerIdentity | undefined {
    return this.#sequences?.stay === this.#context.standby?.stay ? this.#sequences?.identity : undefined;
  }

  set #identity(identity: ProducerIdentity | undefined) {
    // An id may arrive after the batches that needed it have failed.
    if (this.#sequences === undefined) return;
    this.#sequences.identity = identity;
    this.#sequences.stay = this.#context.standby?.stay;
  }

  /** Must be called after a record was added to this queue. */
  queued(queue: PartitionQueue): void {
    const isIdle = this.#busy.size === 0;
    this.#busy.add(queue);
    if (isIdle) this.#drainBy(queueMicrotask);
    else this.drainSoon();
  }

  drainSoon(): void {
    this.#drainBy((run) => this.#context.ports.timers.endOfTurn(run));
  }

  #drainBy(schedule: (run: () => void) => void): void {
    if (this.#draining || this.#ended) return;
    this.#draining = true;
    schedule(() => {
      this.#draining = false;
      if (!this.#ended) this.#drain();
    });
  }

  /** Batches that are not settled. */
  *unsettled(): Iterable<ProducerBatch> {
    for (const queue of this.#busy) yield* queue.batches();
  }

  /** Fails the remaining batches and closes its streams, unless other producers use them. */
  end(): void {
    this.#ended = true;
    this.drop(closedError());
    this.#busy.clear();
    this.#becomeIdle();
    for (const stream of this.#lastStreams.values()) if (stream.userCount === 0) stream.close();
    this.#lastStreams.clear();
  }

  /** Fails all batches that are not settled. */
  drop(error: MoldauError): void {
    for (const queue of this.#busy) this.#dropAll(queue, error);
  }

  #dropAll(queue: PartitionQueue, error: MoldauError): void {
    for (const batch of [...queue.batches()]) this.#giveUp(queue, batch, error);
  }

  /** The topic was created again with fewer partitions. Batches wait for theirs as long as for a missing topic. */
  #dropStranded(queue: PartitionQueue, partitionCount: number, nowMs: number): void {
    const [first] = queue.batches();
    if (first === undefined || nowMs - first.createdMs < this.#context.limits.topicTimeoutMs) return;
    const { topic, partition } = queue;
    const message = `topic ${topic} now has partitions 0 to ${partitionCount - 1}, not ${partition}`;
    this.#dropAll(
      queue,
      new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', message, { topic, partition, retriable: false }),
    );
  }

  #drain(): void {
    const nowMs = this.#context.ports.clock.nowMs();
    const deliveryMs = this.#context.deliveryClock.nowMs();
    const outgoing = new Map<string, ProduceAttempt[]>();
    for (const queue of this.#busy) {
      this.#expire(queue, deliveryMs);
      if (queue.isEmpty) {
        queue.unreached = undefined;
        this.#busy.delete(queue);
      } else this.#advance(queue, nowMs, outgoing);
    }
    if (this.#ended) {
      // An `onDelivery` has closed the producer. Batches with acks 0 had left their queues by then.
      for (const { batch } of [...outgoing.values()].flat()) if (!batch.isSettled) batch.fail(closedError());
      return;
    }
    if (this.#busy.size > 0) this.#context.metadata.lookout.watch(this.#suspects);
    for (const [address, attempts] of outgoing) {
      this.#stream(address).send(this.#user, attempts);
    }
    if (this.#context.limits.acks === 0 && outgoing.size > 0) {
      this.#activeUntilMs = nowMs + QUIET_LOOK_MS;
      for (const attempts of outgoing.values()) for (const { batch } of attempts) batch.succeed(-1);
    }
    if (nowMs < this.#activeUntilMs) this.#wake(this.#activeUntilMs);
    else if (this.#busy.size === 0) this.#becomeIdle();
  }

  /** Collects the batches that this queue may send now, or schedules the next attempt. */
  #advance(queue: PartitionQueue, nowMs: number, outgoing: Map<string, ProduceAttempt[]>): void {
    const { metadata, limits, standby } = this.#context;
    if (standby?.isLeaving) return;
    if (queue.stay !== standby?.stay) this.#enterCluster(queue);
    const { sent } = queue;
    const topic = metadata.topic(queue.topic);
    const leader = metadata.leader(queue.topic, queue.partition);
    this.#wake(this.#context.deliveryClock.realMs(queue.firstDeadlineMs));
    const gone = topic === undefined ? metadata.gone(queue.topic, limits.topicTimeoutMs) : undefined;
    if (gone !== undefined) {
      this.#dropAll(queue, gone);
      return;
    }
    if (topic === undefined || leader === undefined) {
      if (topic !== undefined && queue.partition >= topic.partitionCount)
        this.#dropStranded(queue, topic.partitionCount, nowMs);
      this.#awaitLeader(queue, nowMs);
      return;
    }
    const { transactions } = this.#context;
    const isPrepared =
      transactions === undefined
        ? this.#prepareInFlight(queue, topic.topicId)
        : this.#joinTransaction(queue, topic.topicId, transactions);
    if (!isPrepared) return;
    // The backoff belongs to the previous leader. A new leader is tried at once.
    if (nowMs < queue.retryAtMs && leader.leaderEpoch <= queue.sentEpoch) {
      this.#wake(queue.retryAtMs);
      return;
    }
    if (!this.#stream(leader.address).ready(this.#user)) return;
    // Parts of a batch that was too large are in `sent` already, and are compressed before they are sent.
    if (!sent.batches.every((batch) => this.#isPacked(batch))) return;
    const batches = [...sent.takeResends()];
    const unanswered = limits.acks === 0;
    while (unanswered || sent.mayAdmit) {
      const batch = this.#next(queue, nowMs);
      if (batch === undefined) break;
      if (!unanswered) sent.admit(batch);
      batches.push(batch);
    }
    if (batches.length === 0) return;
    if (unanswered) this.#reached(queue);
    queue.sentTo = leader.address;
    queue.sentEpoch = leader.leaderEpoch;
    const attempts = outgoing.get(leader.address) ?? [];
    for (const batch of batches) attempts.push(this.#attempt(queue, batch, leader));
    outgoing.set(leader.address, attempts);
  }

  /** Returns the next batch that is due and was never sent. */
  #next(queue: PartitionQueue, nowMs: number): ProducerBatch | undefined {
    if (queue.closed.length === 0) {
      const lingerEndMs = queue.lingerEndMs(this.#context.limits.lingerMs);
      if (lingerEndMs > nowMs) {
        this.#wake(lingerEndMs);
        return undefined;
      }
      if (queue.close() !== undefined) this.#sequences?.topics.get(queue.topic)?.sticky.batchClosed(queue.partition);
    }
    const batch = queue.nextClosed();
    if (batch === undefined || !this.#isPacked(batch)) return undefined;
    queue.closed.shift();
    return batch;
  }

  /**
   * Returns whether the batch is ready to be sent. If not, it is being compressed, and the queue is drained again
   * afterwards. One batch of a partition is compressed at a time, in its place, which keeps the order.
   */
  #isPacked(batch: ProducerBatch): boolean {
    const { limits, ports } = this.#context;
    if (limits.compression === 'none' || batch.isPacked) return true;
    batch.pack(ports, limits.compression)?.then(
      () => this.drainSoon(),
      (error: unknown) => {
        // The batch is sent uncompressed.
        const fields = { partition: batch.partition, codec: limits.compression, err: error };
        ports.logger.error('producer.compression_failed', fields);
        this.drainSoon();
      },
    );
    return false;
  }

  /**
   * Makes the sequence numbers of the sent batches valid for this topic id and producer id. Returns false if batches must wait
   * for that.
   */
  #prepareInFlight(queue: PartitionQueue, topicId: string): boolean {
    const { sent } = queue;
    const { idempotent, batchBytesMax } = this.#context.limits;
    const renamed = queue.topicId !== topicId && queue.topicId !== '';
    if (renamed) {
      sent.breakOff();
      queue.batchBytesMax = batchBytesMax;
    }
    if (sent.mustRenew) this.#renew(queue);
    else if (renamed && idempotent && sent.batches.length > 0) return false;
    else if (renamed) this.#raiseEpoch(queue);
    queue.topicId = topicId;
    if (!idempotent) return true;
    queue.identity ??= this.#identity;
    if (queue.identity === undefined) this.#askIdentity();
    return queue.identity !== undefined;
  }

  /**
   * Makes the sequence numbers valid for the open transaction. Returns false if batches must wait. Only the coordinator
   * raises the epoch of a producer with transactions, so a gap in the numbers ends the transaction.
   */
  #joinTransaction(queue: PartitionQueue, topicId: string, transactions: SenderTransactions): boolean {
    const { sent } = queue;
    const { identity } = transactions;
    assert(identity !== undefined, 'records are accepted only in a transaction');
    const isNew = !isSameIdentity(queue.identity, identity) || queue.topicId !== topicId;
    if (isNew && sent.batches.length === 0) {
      if (sent.mustRenew) sent.renew((batch) => [batch]);
      sent.breakOff();
      queue.identity = identity;
      queue.topicId = topicId;
    } else if (isNew || sent.mustRenew) {
      const { lastError: cause } = sent.batches[0] ?? {};
      const { topic, partition } = queue;
      const reason = cause?.message ?? 'an earlier record of the partition has failed';
      const code = cause?.code ?? 'TRANSACTION_ABORTABLE';
      this.#dropAll(queue, new MoldauError(code, reason, { topic, partition, cause }));
      return false;
    }
    return transactions.mayWrite(topicId, queue.partition);
  }

  /** Renumbers the waiting batches. They lose their rejected records, and are split if they are too large. */
  #renew(queue: PartitionQueue): void {
    const rejections: ProducerBatch[] = [];
    const lost = queue.sent.renew((batch) => {
      const { rest, refused } = batch.sift();
      if (refused !== undefined) rejections.push(refused);
      return rest.split(queue.batchBytesMax);
    });
    queue.hasRejectedRecords = false;
    for (const batch of rejections) batch.fail(present(batch.lastError, 'the reason of a rejection'));
    for (const batch of lost) this.#failUnknown(queue, batch, 'its sequence number is no longer valid');
    if (queue.identityVoid) this.#loseIdentity(queue);
    else this.#raiseEpoch(queue);
  }

  #raiseEpoch(queue: PartitionQueue): void {
    const { identity } = queue;
    if (identity === undefined) return;
    if (identity.producerEpoch < PRODUCER_EPOCH_MAX) {
      queue.identity = { ...identity, producerEpoch: identity.producerEpoch + 1 };
      return;
    }
    this.#loseIdentity(queue);
  }

  #loseIdentity(queue: PartitionQueue): void {
    if (this.#identity?.producerId === queue.identity?.producerId) this.#identity = undefined;
    queue.identity = undefined;
    queue.identityVoid = false;
  }

  #attempt(queue: PartitionQueue, batch: ProducerBatch, leader: Leader): ProduceAttempt {
    const { limits, ports } = this.#context;
    batch.attempts++;
    return {
      batch,
      item: {
        topicId: queue.topicId,
        partition: queue.partition,
        leaderEpoch: leader.leaderEpoch,
        acks: limits.acks === 'all' ? -1 : limits.acks,
        timeoutMs: boundedDelayMs(limits.requestTimeoutMs),
        records: batch.stamp(queue.identity, ports.checksum),
        transactionalId: this.#context.transactions?.transactionalId ?? '',
      },
      onEnd: (end) => this.#onEnd(queue, batch, end),
    };
  }

  #onEnd(queue: PartitionQueue, batch: ProducerBatch, end: ProduceResult | RpcCloseReason): void {
    const { metadata, ports } = this.#context;
    const { topic, partition } = queue;
    const { recordCount } = batch;
    const { baseOffset, error, refresh, identityLost, ...ended } = attemptEnd(end, { topic, partition, recordCount });
    const outcome = ended.outcome === 'rejected' ? this.#rejection(queue, batch, end, error) : ended.outcome;
    if (outcome === 'delivered' && this.#context.standby?.isLeaving) {
      // Another cluster has taken over, and may never get this batch.
      this.#answered(queue, batch, 'unknown', -1);
      return;
    }
    assert(outcome === 'delivered' || error !== undefined, 'a failed attempt has an error');
    batch.jobIds = 'jobIds' in end ? end.jobIds : undefined;
    batch.lastError = error;
    if ('correlation' in end) this.#reached(queue);
    else {
      queue.unreached = error;
      if (isUnsent(end)) batch.unsentAttempts++;
    }
    if (error !== undefined && outcome !== 'delivered') this.#logFailure(batch, error, outcome);
    if (outcome === 'tooLarge') queue.rejectedSize(batch.sizeBytes);
    this.#answered(queue, batch, outcome, baseOffset);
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
    this.drainSoon();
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
    const errors = rejectedRecords(end, { topic, partition, recordCount });
    if (errors.size === 0 || batch.maybeAppended) return 'rejected';
    batch.recordErrors = errors;
    if (batch.isTransactional) return 'rejected';
    const isPartly = errors.size < recordCount;
    queue.hasRejectedRecords = isPartly || this.#context.limits.idempotent;
    return isPartly ? 'partlyRejected' : 'rejected';
  }

  #reached(queue: PartitionQueue): void {
    queue.unreached = undefined;
    if (this.#expiry?.queue === queue) this.#expiry = undefined;
  }

  #logFailure({ attempts }: ProducerBatch, error: MoldauError, outcome: AttemptOutcome): void {
    const { topic, partition, code, message: reason } = error;
    const fields = { topic, partition, code, reason, outcome, attempts };
    this.#context.ports.logger.debug('producer.attempt_failed', fields);
  }

  #answered(queue: PartitionQueue, batch: ProducerBatch, outcome: AttemptOutcome, baseOffset: number): void {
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
        if (batch.maybeAppended) this.#failUnknown(queue, batch, cause.message);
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

  #expire(queue: PartitionQueue, nowMs: number): void {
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
      this.#giveUp(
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
    const address = this.#context.metadata.leader(topic, partition)?.address;
    if (address === undefined) return `${name} has no leader${unreached ? `; before, ${unreached.message}` : ''}`;
    if (unreached !== undefined) return `${name}: ${unreached.message}`;
    const stream = this.#streams.get(address);
    if (stream === undefined || stream.isConnected || !stream.isOverdue(atMs)) return undefined;
    return `${name}: its leader at ${address} does not answer the attempt to connect`;
  }

  /** Tells the queues that waited for a connection without an attempt, as all with acks 0 do. */
  #onUnconnected(address: string, reason: RpcCloseReason): void {
    const { metadata, ports } = this.#context;
    for (const queue of this.#busy) {
      const { topic, partition } = queue;
      const leader = metadata.leader(topic, partition);
      if (leader?.address !== address || queue.sent.batches.length > 0) continue;
      const { outcome, error } = attemptEnd(reason, { topic, partition, recordCount: 0 });
      if (outcome === 'rejected') this.#dropAll(queue, present(error, 'the reason of a rejection'));
      queue.unreached = error;
      queue.sentEpoch = leader.leaderEpoch;
      queue.retryAtMs = ports.clock.nowMs() + backoffMs(ports.random, ++queue.failedAttempts);
      metadata.refreshSoon();
    }
  }

  #giveUp(queue: PartitionQueue, batch: ProducerBatch, error: MoldauError): void {
    const isHeld = batch.inFlight && this.#streams.get(queue.sentTo)?.isConnected === false;
    if (isHeld) batch.unsentAttempts++;
    const sent = (batch.inFlight && !isHeld) || batch.maybeAppended;
    queue.remove(batch);
    this.#streams.get(queue.sentTo)?.forget(new Set([batch]));
    if (sent) this.#failUnknown(queue, batch, error.message);
    else batch.fail(error);
    this.drainSoon();
  }

  #failUnknown(queue: PartitionQueue, batch: ProducerBatch, why: string): void {
    // The batch may still arrive. Only a higher epoch of the same id keeps it from following this producer's next ones.
    this.#isBorrowing = false;
    batch.fail(outcomeUnknown(queue, batch, why));
    this.drainSoon();
  }

  #stream(address: string): ProduceStream {
    const open = this.#streams.get(address);
    if (open !== undefined) return open;
    const { pools, limits } = this.#context;
    let stream = this.#lastStreams.get(address);
    this.#lastStreams.delete(address);
    // Earlier batches with acks 0 may still wait in their stream, and must not be overtaken.
    if (stream?.isClosing === false && (stream.userCount === 0 || limits.acks === 0)) stream.join(this.#user);
    else stream = pools.streams.join(address, this.#user);
    this.#streams.set(address, stream);
    return stream;
  }

  #findSuspects(nowMs: number): readonly Suspect[] | undefined {
    const { metadata, limits } = this.#context;
    const awaited = new Set([...this.#busy].map(({ topic, partition }) => metadata.leader(topic, partition)?.address));
    // With acks 0 the queues are empty again at once.
    const suspects = [...this.#streams].flatMap(
      ([address, stream]) => ((limits.acks === 0 || awaited.has(address)) && stream.suspect(nowMs)) || [],
    );
    return this.#busy.size > 0 || suspects.length > 0 ? suspects : undefined;
  }

  /**
   * Takes back batches in flight to a broker that is no longer the leader and has not reported that, and sends them to
   * the new leader. A broker that is cut off may stay silent for long, and could no longer acknowledge the batches.
   */
  #onMetadata(): void {
    for (const queue of this.#busy) {
      const leader = this.#context.metadata.leader(queue.topic, queue.partition);
      if (leader === undefined || leader.address === queue.sentTo || queue.sent.inFlightCount === 0) continue;
      const inFlight = new Set(queue.sent.batches.filter((batch) => batch.inFlight));
      const stream = this.#streams.get(queue.sentTo);
      const isHeld = stream?.isConnected === false;
      stream?.takeBack(inFlight);
      for (const batch of inFlight) {
        if (isHeld) batch.unsentAttempts++;
        this.#answered(queue, batch, isHeld ? 'notAppended' : 'unknown', -1);
      }
    }
    this.drainSoon();
  }

  /** Fails the batches that the old cluster may have. The new one may have their copies, and would not recognise them. */
  #onMoved(): void {
    const error = new MoldauError('FAILOVER', 'another cluster has taken over');
    for (const queue of this.#busy) {
      const unknown = queue.sent.batches.filter(({ inFlight, maybeAppended }) => inFlight || maybeAppended);
      for (const batch of unknown) if (!batch.isSettled) this.#giveUp(queue, batch, error);
    }
    this.#identity = undefined;
    this.drainSoon();
  }

  /** Numbers the waiting batches from 0, for a producer id of the current cluster. */
  #enterCluster(queue: PartitionQueue): void {
    queue.stay = this.#context.standby?.stay;
    queue.identity = undefined;
    queue.identityVoid = false;
    queue.topicId = '';
    queue.failedAttempts = 0;
    queue.retryAtMs = 0;
    queue.sent.breakOff();
    if (queue.sent.mustRenew) this.#renew(queue);
  }

  #askIdentity(): void {
    if (this.#identityAsked) return;
    this.#identityAsked = true;
    const { calls, limits } = this.#context;
    const asked = calls.any(
      (channel, options) => channel.call(ApiService.initProducerId, InitProducerIdRequest.create({}), options),
      {
        timeoutMs: limits.deliveryTimeoutMs,
        followsFailover: true,
        isHedged: true,
      },
    );
    asked.then(
      ({ producerId, producerEpoch }) => {
        this.#identityAsked = false;
        this.#identity = { producerId, producerEpoch };
        this.drainSoon();
      },
      (error: unknown) => {
        this.#identityAsked = false;
        if (!this.#ended) this.#failWithoutIdentity(error);
      },
    );
  }

  #failWithoutIdentity(error: unknown): void {
    const why = 'the producer got no producer id';
    const failure =
      error instanceof MoldauError
        ? new MoldauError(error.code, `${why}: ${error.message}`, { cause: error })
        : new MoldauError('UNKNOWN_SERVER_ERROR', `${why}: ${String(error)}`, { cause: error });
    for (const queue of this.#busy) {
      if (queue.identity !== undefined) continue;
      for (const batch of [...queue.batches()]) this.#giveUp(queue, batch, failure);
    }
  }

  /** Requests metadata again while the partition has no leader, with growing backoff. */
  #awaitLeader(queue: PartitionQueue, nowMs: number): void {
    const { metadata, ports } = this.#context;
    if (nowMs >= queue.retryAtMs) {
      queue.failedAttempts++;
      queue.retryAtMs = nowMs + backoffMs(ports.random, queue.failedAttempts);
      metadata.lookAgain(queue.topic);
    }
    this.#wake(queue.retryAtMs);
  }

  /** Schedules a drain at this time or earlier. */
  #wake(atMs: number): void {
    if (atMs >= this.#wakeAtMs || this.#ended) return;
    this.#wakeTimer?.cancel();
    this.#wakeAtMs = atMs;
    this.#wakeTimer = this.#context.ports.timers.after(Math.max(atMs - this.#context.ports.clock.nowMs(), 0), () => {
      this.#wakeAtMs = Infinity;
      this.drainSoon();
    });
  }
}

function closedError(): MoldauError {
  return new MoldauError('CLOSED', 'the producer was closed before the record was delivered');
}

function isSameIdentity(one: ProducerIdentity | undefined, other: ProducerIdentity): boolean {
  return one?.producerId === other.producerId && one.producerEpoch === other.producerEpoch;
}

function outcomeUnknown(queue: PartitionQueue, batch: ProducerBatch, why: string): MoldauError {
  return new MoldauError(
    'OUTCOME_UNKNOWN',
    `sent ${batch.attempts - batch.unsentAttempts} times without an acknowledgement, so the log may contain the record: check before sending it again (${why})`,
    { topic: queue.topic, partition: queue.partition, attempts: batch.attempts, cause: batch.lastError },
  );
}
