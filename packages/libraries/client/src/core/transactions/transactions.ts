import { type AbortSignalLike, assert } from '@moldau/base';
import { errorFromCall, MoldauError } from '../base/errors.ts';
import { partitionKey } from '../base/partition-name.ts';
import { abortable, LinkedAbortController, throwIfAborted, within } from '../base/waiting.ts';
import type { ClientParts } from '../cluster/client-parts.ts';
import type { OffsetAndMetadata } from '../cluster/coordinator/committed-offset.ts';
import { isFencing, transactionError } from '../cluster/coordinator/transaction-errors.ts';
import type { OwnEnd } from '../cluster/own-commits.ts';
import { awaitsTakeover } from '../cluster/standby.ts';
import type { DelayOptions } from '../records/delay-options.ts';
import type { ProducerRecord, RecordMetadata } from '../records/record.ts';
import type { DeclaredTopic } from '../typed/typed-topic.ts';
import { type OffsetCommitter, type OffsetTransaction, Transaction, type TransactionOutcome } from './transaction.ts';
import { type PartitionById, TransactionalId, type TransactionalIdentity } from './transactional-id.ts';

/** Options of a producer with transactions. */
export interface TransactionSettings {
  readonly transactionalId: string;
  readonly transactionTimeoutMs: number;
  /** Maximum time of each call to a coordinator, with all attempts, in ms. */
  readonly timeoutMs: number;
  /** Whether partitions must be added to a transaction before the first record for them is sent. */
  readonly addsPartitions: boolean;
}

/** Parts of the producer that its transactions use. */
export interface TransactionHooks<K, V> {
  readonly send: (
    topic: string | DeclaredTopic,
    record: ProducerRecord<K, V>,
    delay: DelayOptions | undefined,
  ) => Promise<RecordMetadata>;
  readonly enqueue: (
    topic: string | DeclaredTopic,
    record: ProducerRecord<K, V>,
    delay: DelayOptions | undefined,
  ) => boolean;
  readonly ready: (signal: AbortSignalLike) => Promise<void>;
  /** Resolves when all accepted records are acknowledged or failed. */
  readonly flush: () => Promise<void>;
  /** Fails all records that are not acknowledged. */
  readonly drop: (error: MoldauError) => void;
  /** Called when records for further partitions can be sent. */
  readonly onReady: () => void;
}

/** Maximum time to wait for records in flight before an abort. */
const FLUSH_MS_MAX = 5_000;
/** Maximum time for an abort. The next transaction, or the coordinator after a while, completes it. */
const ABORT_MS_MAX = 5_000;
/** Maximum time for one attempt to end the last transaction. The consumer that waits for it tries again. */
const SETTLE_MS_MAX = 5_000;

interface AddedPartition extends PartitionById {
  isAdded: boolean;
}

/**
 * Transactions of one producer, one at a time. A failed record or commit of offsets makes the transaction fail as a
 * whole, because a part of it would be missing.
 */
export class Transactions<K, V> {
  readonly #source: ClientParts;
  readonly #settings: TransactionSettings;
  readonly #hooks: TransactionHooks<K, V>;
  readonly #id: TransactionalId;
  /** Ends with the first failure of the open transaction; undefined without one. */
  #open: LinkedAbortController | undefined;
  /** Partitions of the open transaction. Only with `addsPartitions`. */
  readonly #partitions = new Map<string, AddedPartition>();
  /** The ends of the records of the open transaction, by partition. */
  readonly #ends = new Map<string, OwnEnd>();
  #isAdding = false;
  /** Consumers with offsets in the open transaction, or in the last one if that has failed. */
  #listeners: ((outcome: TransactionOutcome) => void)[] = [];
  /** Set while the last transaction is ended for a consumer. It never rejects. */
  #settling: Promise<void> | undefined;

  constructor(source: ClientParts, settings: TransactionSettings, hooks: TransactionHooks<K, V>) {
    this.#source = source;
    this.#settings = settings;
    this.#hooks = hooks;
    this.#id = new TransactionalId(source, settings.transactionalId, settings.transactionTimeoutMs);
  }

  get transactionalId(): string {
    return this.#settings.transactionalId;
  }

  get fatalError(): MoldauError | undefined {
    return this.#id.fatalError;
  }

  /** Whether a transaction runs, or the last one must still be aborted. */
  get isOpen(): boolean {
    return this.#open !== undefined || this.#id.mayAbort;
  }

  /** Identity for the records of the open transaction. */
  get identity(): TransactionalIdentity | undefined {
    return this.#id.identity;
  }

  /**
   * Runs the function, then commits. If anything fails, it aborts the transaction and throws.
   *
   * @throws the error of the function; MoldauError
   */
  async run<T>(
    work: (transaction: Transaction<K, V>) => T | Promise<T>,
    options: { readonly signal?: AbortSignalLike | undefined },
  ): Promise<T> {
    if (this.#open !== undefined) {
      const message = `${this.#name} is still open: await it first, or create a producer with another id`;
      throw new MoldauError('INVALID_ARGUMENT', message);
    }
    const open = new LinkedAbortController(options.signal);
    this.#open = open;
    try {
      await this.#prepare(open);
      return await this.#complete(work, open);
    } catch (error) {
      this.#source.transactionFailures.failed(this.transactionalId);
      throw error;
    } finally {
      open.unlink();
      this.#partitions.clear();
      this.#ends.clear();
      this.#open = undefined;
    }
  }

  /** Whether a record for this partition can be sent now. Otherwise `onReady` is called when it can. */
  mayWrite(topicId: string, partition: number): boolean {
    this.#id.begin();
    if (!this.#settings.addsPartitions) return true;
    const key = `${topicId} ${partition}`;
    const found = this.#partitions.get(key);
    if (found?.isAdded) return true;
    if (found === undefined) this.#partitions.set(key, { topicId, partition, isAdded: false });
    this.#addSoon();
    return false;
  }

  /** Must be called when a batch is acknowledged. */
  written(end: OwnEnd): void {
    const key = partitionKey(end);
    if (end.offset > (this.#ends.get(key)?.offset ?? -1)) this.#ends.set(key, end);
  }

  /** Must be called when an enqueued record has failed. */
  enqueuedFailed(error: MoldauError): void {
    if (this.#open !== undefined) this.#failed(error, this.#open);
  }

  /** Aborts the open transaction, so that consumers need not wait for its timeout. */
  async close(error: MoldauError): Promise<void> {
    this.#open?.abort(error);
    await this.#abort();
  }

  async #prepare(open: LinkedAbortController): Promise<void> {
    try {
      throwIfAborted(open);
      if (this.#settling !== undefined) await abortable(this.#settling, open);
      await this.#id.prepare({ timeoutMs: this.#settings.timeoutMs, signal: open });
    } catch (error) {
      // The error may be the OUTCOME_UNKNOWN of the last commit. A loop goes on after that, and must not skip its record.
      for (const listener of this.#listeners) listener('aborted');
      throw error;
    }
    this.#listeners = [];
  }

  async #complete<T>(
    work: (transaction: Transaction<K, V>) => T | Promise<T>,
    open: LinkedAbortController,
  ): Promise<T> {
    const transaction = new Transaction<K, V>({
      send: (topic, record, delay) => this.#send(topic, record, delay, open),
      enqueue: (topic, record, delay) => this.#enqueue(topic, record, delay, open),
      ready: () => this.#hooks.ready(open),
      failure: () => open.reason,
      commitOffsets: (consumer, offsets) => this.#commitOffsets(consumer, offsets, open),
    });
    let outcome: TransactionOutcome = 'aborted';
    const stopListening = this.#source.standby?.listen({
      onMoved: () => {
        const error = new MoldauError('FAILOVER', `${this.#name} has ended, because another cluster has taken over`);
        open.abort(error);
        this.#hooks.drop(error);
      },
    });
    try {
      const result = await work(transaction);
      await transaction.end();
      await this.#hooks.flush();
      throwIfAborted(open);
      // Also a rejection leaves it unknown: an earlier attempt may have succeeded.
      outcome = 'unknown';
      await this.#id.end(true, { timeoutMs: this.#settings.timeoutMs, signal: open });
      outcome = 'committed';
      for (const end of this.#ends.values()) this.#source.ownCommits.addEnd(end);
      return result;
    } catch (error) {
      open.abort(new MoldauError('CLOSED', 'the transaction has failed'));
      await Promise.allSettled([transaction.end()]);
      await this.#flushBriefly();
      await this.#abort();
      throw error;
    } finally {
      stopListening?.();
      for (const listener of this.#listeners) listener(outcome);
      if (outcome === 'committed') this.#listeners = [];
    }
  }

  /** Ends the last transaction, as the next one would. A consumer needs its outcome to find the next record. */
  async #settle(signal: AbortSignalLike): Promise<void> {
    if (this.#open !== undefined) return;
    this.#settling ??= this.#id
      .settle({ timeoutMs: SETTLE_MS_MAX, signal })
      .catch((err: unknown) => {
        this.#source.ports.logger.warn('producer.end_failed', { transactionalId: this.transactionalId, err });
      })
      .then(() => {
        this.#settling = undefined;
      });
    await abortable(this.#settling, signal);
  }

  async #send(
    topic: string | DeclaredTopic,
    record: ProducerRecord<K, V>,
    delay: DelayOptions | undefined,
    open: LinkedAbortController,
  ): Promise<RecordMetadata> {
    throwIfAborted(open);
    try {
      return await this.#hooks.send(topic, record, delay);
    } catch (error) {
      throw this.#failed(error, open);
    }
  }

  #enqueue(
    topic: string | DeclaredTopic,
    record: ProducerRecord<K, V>,
    delay: DelayOptions | undefined,
    open: LinkedAbortController,
  ): boolean {
    throwIfAborted(open);
    try {
      return this.#hooks.enqueue(topic, record, delay);
    } catch (error) {
      throw this.#failed(error, open);
    }
  }

  async #commitOffsets(
    consumer: OffsetCommitter,
    offsets: readonly OffsetAndMetadata[] | undefined,
    open: LinkedAbortController,
  ): Promise<void> {
    // The consumer also hears of a transaction that has failed already, because it must read the records again.
    const { identity } = this.#id;
    assert(identity !== undefined, 'an open transaction has an identity');
    try {
      const transaction: OffsetTransaction = {
        identity,
        begin: () => {
          if (!open.aborted) this.#id.begin();
        },
        unanswered: () => this.#id.offsetsUnanswered(),
        onEnded: (listener) => this.#listeners.push(listener),
        failures: this.#source.transactionFailures,
        settle: (signal) => this.#settle(signal),
      };
      await consumer.commitInTransaction(transaction, offsets, { signal: open });
    } catch (error) {
      throw this.#failed(error, open);
    }
  }

  /** Marks the transaction as failed, so that it cannot be committed. Returns the error to throw. */
  #failed(error: unknown, open: LinkedAbortController): unknown {
    const failure = errorFromCall(error);
    if (!(failure instanceof MoldauError)) return failure;
    if (open.reason?.code === 'FAILOVER') return open.reason;
    const told = this.#id.failed(this.#withAdvice(failure));
    open.abort(told);
    return told;
  }

  #withAdvice(failure: MoldauError): MoldauError {
    const { code, message, topic, partition, attempts } = failure;
    const details = { topic, partition, attempts, cause: failure };
    if (isFencing(code)) return transactionError('PRODUCER_FENCED', this.transactionalId, details);
    if (awaitsTakeover(this.#source, code) || (code === 'OUTCOME_UNKNOWN' && this.#id.hasMoved))
      return new MoldauError('FAILOVER', `${this.#name} is aborted; repeat it after the failover: ${message}`, details);
    if (code !== 'OUTCOME_UNKNOWN') return failure;
    // The abort removes the record, if it was written.
    const text = `${this.#name} is aborted, because a record was not acknowledged: ${message}`;
    return new MoldauError('TIMED_OUT', text, details);
  }

  get #name(): string {
    return `the transaction of ${this.transactionalId}`;
  }

  /**
   * Waits for the records in flight, and fails the others. Before `transaction.version` 2, a record that arrives after
   * the abort could get into the next transaction.
   */
  async #flushBriefly(): Promise<void> {
    const late = (): MoldauError => new MoldauError('TIMED_OUT', `${this.#name} is aborted`);
    const limits = { timeoutMs: FLUSH_MS_MAX, signal: undefined, late };
    await within(this.#source.ports.timers, this.#hooks.flush(), limits).catch(() => this.#hooks.drop(late()));
  }

  /** A failure is only logged, because the caller gets the reason of the abort. */
  async #abort(): Promise<void> {
    try {
      await this.#id.abort({ timeoutMs: ABORT_MS_MAX });
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      const { code, message: reason } = error;
      const fields = { transactionalId: this.transactionalId, code, reason };
      this.#source.ports.logger.warn('producer.abort_failed', fields);
    }
  }

  /** Adds all wanted partitions in one request, one request at a time. */
  #addSoon(): void {
    const open = this.#open;
    if (this.#isAdding || open === undefined) return;
    this.#isAdding = true;
    this.#source.ports.timers.endOfTurn(() => {
      const wanted = [...this.#partitions.values()].filter(({ isAdded }) => !isAdded);
      const limits = { timeoutMs: this.#settings.timeoutMs, signal: open };
      const added = wanted.length === 0 ? Promise.resolve() : this.#id.add(wanted, limits);
      added.then(
        () => {
          this.#isAdding = false;
          for (const partition of wanted) partition.isAdded = true;
          this.#hooks.onReady();
        },
        (error: unknown) => {
          this.#isAdding = false;
          const failure = this.#failed(error, open);
          this.#hooks.drop(
            failure instanceof MoldauError ? failure : new MoldauError('UNKNOWN_SERVER_ERROR', String(failure)),
          );
        },
      );
    });
  }
}
