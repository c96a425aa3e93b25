import { assert, present } from '@moldau/base';
import { ApiService, InitProducerIdRequest } from '@moldau/proto';
import { MoldauError } from '../base/errors.ts';
import type { BatchOutcomes } from './batch-outcomes.ts';
import type { PartitionQueue } from './partition-queue.ts';
import type { ProducerBatch, ProducerIdentity } from './producer-batch.ts';
import type { SenderContext, SenderParts, SenderTransactions } from './sender-context.ts';
import { newSequences, type Sequences, type TopicQueues } from './sequence-pool.ts';

/** Largest producer epoch: the protocol has signed 16-bit epochs. */
const PRODUCER_EPOCH_MAX = 2 ** 15 - 1;

/** Keeps the producer id, the epochs and the sequence numbers of a sender's queues valid. */
export class Sequencer {
  readonly #context: SenderContext;
  readonly #busy: ReadonlySet<PartitionQueue>;
  readonly #drainSoon: () => void;
  readonly #outcomes: BatchOutcomes;
  #sequences: Sequences | undefined;
  #lastSequences: Sequences | undefined;
  #identityAsked = false;

  constructor({ context, busy, drainSoon }: SenderParts, outcomes: BatchOutcomes) {
    this.#context = context;
    this.#busy = busy;
    this.#drainSoon = drainSoon;
    this.#outcomes = outcomes;
  }

  get topics(): ReadonlyMap<string, TopicQueues> | undefined {
    return this.#sequences?.topics;
  }

  /** Returns the queues by topic. It keeps them at least until {@link release}. */
  acquire(): Map<string, TopicQueues> {
    const { limits, pools } = this.#context;
    this.#sequences ??= this.#isBorrowing
      ? pools.sequences.take(limits.batchBytesMax, this.#lastSequences)
      : newSequences(limits.batchBytesMax);
    return this.#sequences.topics;
  }

  release(): void {
    if (this.#isBorrowing) {
      this.#lastSequences = present(this.#sequences, 'the sequences of an active sender');
      this.#sequences = undefined;
      this.#context.pools.sequences.giveBack(this.#lastSequences);
    }
  }

  /** Makes the numbers of a queue valid for this topic id. Returns false if its batches must wait. */
  prepare(queue: PartitionQueue, topicId: string): boolean {
    const { transactions } = this.#context;
    return transactions === undefined
      ? this.#prepareInFlight(queue, topicId)
      : this.#joinTransaction(queue, topicId, transactions);
  }

  forgetIdentity(): void {
    this.#identity = undefined;
  }

  /**
   * Whether the sequences come from the pool, and go back there. A batch with an unknown outcome may still arrive. Only a
   * higher epoch of the same id keeps it from following this producer's next ones.
   */
  get #isBorrowing(): boolean {
    const { limits, transactions } = this.#context;
    return limits.idempotent && transactions === undefined && !this.#outcomes.hasUnknown;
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

  /** Numbers the waiting batches from 0, for a producer id of the current cluster. */
  enterCluster(queue: PartitionQueue): void {
    queue.stay = this.#context.standby?.stay;
    queue.identity = undefined;
    queue.identityVoid = false;
    queue.topicId = '';
    queue.failedAttempts = 0;
    queue.retryAtMs = 0;
    queue.sent.breakOff();
    if (queue.sent.mustRenew) this.#renew(queue);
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
      this.#outcomes.dropAll(queue, new MoldauError(code, reason, { topic, partition, cause }));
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
    for (const batch of lost) this.#outcomes.failUnknown(queue, batch, 'its sequence number is no longer valid');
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
        this.#drainSoon();
      },
      (error: unknown) => {
        this.#identityAsked = false;
        this.#failWithoutIdentity(error);
      },
    );
  }

  #failWithoutIdentity(error: unknown): void {
    // The code names the cluster, as in Kafka, but the right to write to any topic is enough.
    const isDenied = error instanceof MoldauError && error.code === 'CLUSTER_AUTHORIZATION_FAILED';
    const why = `the producer got no producer id${isDenied ? ', for which its user needs Write on the topic' : ''}`;
    const failure =
      error instanceof MoldauError
        ? new MoldauError(error.code, `${why}: ${error.message}`, { cause: error })
        : new MoldauError('UNKNOWN_SERVER_ERROR', `${why}: ${String(error)}`, { cause: error });
    for (const queue of this.#busy) {
      if (queue.identity !== undefined) continue;
      for (const batch of [...queue.batches()]) this.#outcomes.giveUp(queue, batch, failure);
    }
  }
}

function isSameIdentity(one: ProducerIdentity | undefined, other: ProducerIdentity): boolean {
  return one?.producerId === other.producerId && one.producerEpoch === other.producerEpoch;
}
