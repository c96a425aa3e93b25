import {
  type AbortSignalLike,
  assert,
  type Codec,
  LogThrottle,
  stringifiable,
  type Timer,
  unixMsProblem,
  warnOfUnknownOptions,
} from '@moldau/base';
import { IF_VERSION, partitionOfKey } from '@moldau/records';
import { SIGNAL_OPTIONS } from '../base/call-options.ts';
import { errorFromCall, MoldauError } from '../base/errors.ts';
import { checkTopicName } from '../base/topic-name.ts';
import { abortable, LinkedAbortController, throwIfAborted } from '../base/waiting.ts';
import type { ClientParts } from '../cluster/client-parts.ts';
import type { KnownTopic } from '../cluster/cluster-metadata.ts';
import { connectionHealth, type Health, health } from '../cluster/health.ts';
import { codecOrBytes } from '../records/codec.ts';
import type { DelayOptions } from '../records/delay-options.ts';
import {
  CopiedRecord,
  type EncodedRecord,
  encodeRecord,
  type ProducerRecord,
  type RecordMetadata,
  recordBytesMax,
  withOwnBytes,
} from '../records/record.ts';
import type { Transaction } from '../transactions/transaction.ts';
import { Transactions } from '../transactions/transactions.ts';
import type { Registrations } from '../typed/registrations.ts';
import { encodeTypedRecord } from '../typed/typed-record.ts';
import { type ByTopic, type DeclaredTopic, isDeclaredTopic, warnOfDefinition } from '../typed/typed-topic.ts';
import { BufferPool } from './buffer-pool.ts';
import type { BusyProducers } from './busy-producers.ts';
import { DeliveryClock } from './delivery-clock.ts';
import { PartitionQueue } from './partition-queue.ts';
import { StickyPartition } from './partitioner.ts';
import { PendingRecords, type Unplaced } from './pending-records.ts';
import { isUnawaited, ProducerBatch, type RecordSettlement } from './producer-batch.ts';
import {
  DELAY_OPTIONS,
  PRODUCER_OPTIONS,
  type ProducerOptions,
  producerLimits,
  type ResolvedLimits,
  SEND_OPTIONS,
  type SendOptions,
  transactionOptions,
} from './producer-options.ts';
import type { ProducerWarnings } from './producer-warnings.ts';
import type { RecordHook } from './record-hook.ts';
import { Sender } from './sender.ts';
import type { SenderPools } from './sender-context.ts';
import type { TopicQueues } from './sequence-pool.ts';
import { acceptTraced } from './traced-record.ts';
import { WaitingSends } from './waiting-sends.ts';

/** What the producers of a client have in common. */
export interface ProducerPools extends SenderPools {
  readonly warnings: ProducerWarnings;
}

/** Objects that a producer shares with its client. */
export interface ProducerContext extends ClientParts {
  /** Undefined without a registry. */
  readonly registrations: Registrations | undefined;
  readonly hook: RecordHook;
  readonly pools: ProducerPools;
  /** Undefined for a producer whose owner closes it. */
  readonly busyProducers?: BusyProducers;
  readonly onClosed?: () => void;
}

/** Records that wait for the metadata of their topic or for its workers, in order. */
interface UnknownTopic {
  readonly records: Unplaced[];
  readonly placed: Promise<void>;
}

/** Number of first batches that take only the memory that they need. A producer for one request never reuses a buffer. */
const UNPOOLED_BATCHES = 4;

/** Default time that `close` waits for the delivery of records, in ms. */
const CLOSE_TIMEOUT_MS = 30_000;

/**
 * Sends records. Created by `client.producer(...)`. It needs no closing: an idle producer holds no resources, and
 * `client.close()` delivers the records of the others.
 *
 * Its memory is limited by `bufferBytesMax`. When the buffer is full, `send` waits for free space, in order, and
 * `enqueue` rejects records.
 */
export class Producer<K = Uint8Array, V = Uint8Array> {
  readonly #context: ProducerContext;
  readonly #limits: ResolvedLimits;
  readonly #missingMs: number | undefined;
  readonly #codecs: { readonly key: Codec<K>; readonly value: Codec<V> };
  readonly #onDelivery: ProducerOptions<K, V>['onDelivery'];
  /** Topics whose definitions were checked. */
  readonly #declared = new WeakSet<DeclaredTopic>();
  readonly #pool: BufferPool;
  readonly #deliveryClock: DeliveryClock;
  readonly #sender: Sender;
  readonly #transactions: Transactions<K, V> | undefined;
  readonly #unknown = new Map<string, UnknownTopic>();
  readonly #pending: PendingRecords;
  readonly #waiting: WaitingSends;
  readonly #settledListeners = new Set<() => void>();
  readonly #failureLog: LogThrottle;
  /** Ends all waiting operations. */
  readonly #aborter = new LinkedAbortController();
  readonly #fits = (bytes: number): boolean => this.#bufferedBytes + bytes <= this.#limits.bufferBytesMax;
  #bufferedBytes = 0;
  #batchCount = 0;
  /** Whether the timer of the failure log runs. */
  #isLogging = false;
  #rejectedBytes = 0;
  /** Number of flushes that wait for records to get room. Meanwhile no batch lingers, because it holds that room. */
  #roomFlushCount = 0;
  #enqueueFailure: MoldauError | undefined;
  #closing: Promise<void> | undefined;
  #closed = false;

  /** @internal Programs call `client.producer()`. */
  constructor(context: ProducerContext, options: ProducerOptions<K, V>) {
    warnOfUnknownOptions(context.ports.logger, 'producer', options, PRODUCER_OPTIONS);
    this.#context = context;
    this.#limits = producerLimits(options, {
      protocol: context.calls.protocol,
      clientId: context.connections.clientId,
    });
    const { batchBytesMax, requestBytesMax } = this.#limits;
    if (batchBytesMax < (options.batchBytesMax ?? 0)) {
      const reason = 'a batch must fit into a request: raise requestBytesMax for larger ones';
      context.pools.warnings.once('producer.batch_size_lowered', { batchBytesMax, requestBytesMax, reason });
    }
    this.#pool = new BufferPool(this.#limits);
    this.#deliveryClock = new DeliveryClock(context.ports.clock);
    this.#waiting = new WaitingSends(context.ports, this.#deliveryClock, this.#limits.deliveryTimeoutMs);
    this.#missingMs = options.topicTimeoutMs;
    this.#codecs = { key: codecOrBytes(options.key), value: codecOrBytes(options.value) };
    this.#onDelivery = options.onDelivery;
    this.#failureLog = new LogThrottle({ after: (delayMs, run) => this.#logLater(delayMs, run) });
    this.#pending = new PendingRecords(context.ports, this.#limits.deliveryTimeoutMs, {
      onReady: (topic, unplaced) => this.#route(topic, unplaced),
      onFailed: (topic, unplaced, error) => this.#failUnplaced(topic, [unplaced], error),
    });
    const transactional = transactionOptions(options, this.#limits);
    if (transactional !== undefined) {
      // Clients of the Kafka protocol have to add partitions to transactions.
      const addsPartitions = context.isKafka;
      const settings = { ...transactional, addsPartitions, timeoutMs: this.#limits.deliveryTimeoutMs };
      this.#transactions = new Transactions(context, settings, {
        send: (topic, record, delay) => {
          warnOfUnknownOptions(context.ports.logger, 'transaction.send', delay, DELAY_OPTIONS);
          return this.#send(topic, record, delay, undefined);
        },
        enqueue: (topic, record, delay) => this.#enqueue(topic, record, delay),
        ready: (signal) => this.ready({ signal }),
        flush: () => this.#flushed(),
        drop: (error) => this.drop(error),
        onReady: () => this.#sender.drainSoon(),
      });
    }
    this.#sender = new Sender({
      ...context,
      limits: this.#limits,
      deliveryClock: this.#deliveryClock,
      transactions: this.#transactions,
      onIdle: () => this.#leaveIfIdle(),
    });
  }

  /** Size of all records that are neither acknowledged nor failed. */
  get bufferedBytes(): number {
    return this.#bufferedBytes;
  }

  /** Returns at once whether the cluster, and the leaders for which it has records, can be reached. `failed`: it is fenced. */
  health(): Health {
    if (this.#isClosed) return health('closed', 'the producer is closed');
    const fatal = this.#transactions?.fatalError;
    if (fatal !== undefined) return health('failed', fatal.message);
    const obstacle = this.#sender.obstacle();
    return obstacle === undefined
      ? connectionHealth(this.#context.metadata, undefined)
      : health('disconnected', obstacle);
  }

  /**
   * Sends a record and resolves when it is acknowledged according to `acks`. When the signal aborts, only the waiting
   * ends: the record may still be written. A typed topic validates and encodes the record in place of the codecs. With
   * `delay` or `at`, workers get the record later.
   *
   * @throws MoldauError by rejection: BAD_RECORD, INVALID_ARGUMENT, UNKNOWN_TOPIC_OR_PARTITION, MESSAGE_TOO_LARGE,
   * TIMED_OUT (not written), OUTCOME_UNKNOWN (possibly written), INCOMPATIBLE_SCHEMA, ABORTED, CLOSED, and the broker's
   * rejections
   */
  send(topic: string, record: ProducerRecord<K, V>, options?: SendOptions): Promise<RecordMetadata>;
  send<Key, Value>(
    topic: DeclaredTopic<Key, unknown, Value, unknown>,
    record: NoInfer<ProducerRecord<Key, Value>>,
    options?: SendOptions,
  ): Promise<RecordMetadata>;
  send<Key, Value>(
    topic: ByTopic<Value, string, DeclaredTopic<Key, unknown, Value, unknown>>,
    record: NoInfer<ByTopic<Value, ProducerRecord<K, V>, ProducerRecord<Key, Value>>>,
    options?: SendOptions,
  ): Promise<RecordMetadata>;
  send(topic: string | DeclaredTopic, record: ProducerRecord<K, V>, options?: SendOptions): Promise<RecordMetadata> {
    warnOfUnknownOptions(this.#context.ports.logger, 'producer.send', options, SEND_OPTIONS);
    return this.#transactions === undefined
      ? this.#send(topic, record, options, options?.signal)
      : Promise.reject(this.#onlyInTransactions());
  }

  #send(
    to: string | DeclaredTopic,
    record: ProducerRecord<K, V>,
    delay: DelayOptions | undefined,
    signal: AbortSignalLike | undefined,
  ): Promise<RecordMetadata> {
    const { promise, resolve, reject } = Promise.withResolvers<RecordMetadata>();
    try {
      throwIfAborted(signal);
      const encoded = this.#encode(to, record, delay);
      const topic = typeof to === 'string' ? to : to.name;
      const channel = this.#context.ports.tracing?.send;
      if (channel?.hasSubscribers) {
        acceptTraced(channel, { topic, record: encoded, settlement: { resolve, reject } }, (traced, settlement) =>
          this.#acceptInOrder(topic, this.#checkSize(topic, traced), settlement),
        );
      } else this.#acceptInOrder(topic, encoded, { resolve, reject });
    } catch (error) {
      reject(error);
    }
    return abortable(promise, signal);
  }

  /**
   * @internal Sends a record with a condition, and those that are chained to it.
   * @throws MoldauError MESSAGE_TOO_LARGE, CLOSED
   */
  sendChain(topic: string, record: EncodedRecord, settlement: RecordSettlement): void {
    this.#throwIfClosed();
    this.#acceptInOrder(topic, this.#checkSize(topic, record), settlement);
  }

  /** @internal Fails all records that are not settled: with this error, or with OUTCOME_UNKNOWN if they were sent. */
  drop(error: MoldauError): void {
    this.#dropUnbatched(error);
    this.#sender.drop(error);
  }

  #acceptInOrder(topic: string, record: EncodedRecord, settlement: RecordSettlement): void {
    if (this.#hasRoom(record.bytesMax)) this.#accept(topic, record, settlement);
    else this.#acceptLater(topic, withOwnBytes(record), settlement);
  }

  /**
   * Runs the function and commits what it sent: consumers get either all records of a transaction or none. The producer
   * needs a `transactionalId`, and has one transaction at a time. If the function throws, or a part of the transaction
   * fails, it is aborted, and the error is thrown. To repeat it, call this again.
   *
   * @throws the error of the function; MoldauError PRODUCER_FENCED: another producer with the same id was started, or
   * the transaction timed out; OUTCOME_UNKNOWN: no response to the commit; INVALID_ARGUMENT, TIMED_OUT, ABORTED, CLOSED
   */
  async transaction<T>(
    work: (transaction: Transaction<K, V>) => T | Promise<T>,
    options: { readonly signal?: AbortSignalLike } = {},
  ): Promise<T> {
    warnOfUnknownOptions(this.#context.ports.logger, 'producer.transaction', options, SIGNAL_OPTIONS);
    this.#throwIfClosed();
    if (this.#transactions === undefined)
      throw new MoldauError('INVALID_ARGUMENT', 'a producer needs a transactionalId for transactions');
    this.#context.busyProducers?.add(this);
    try {
      return await this.#transactions.run(work, options);
    } finally {
      this.#leaveIfIdle();
    }
  }

  /**
   * Accepts a record without a promise. Returns false if the buffer is full: then the record was not accepted, and
   * {@link ready} tells when to try again. `onDelivery` reports the outcome, and the next {@link flush} throws the
   * first failure.
   *
   * @throws MoldauError BAD_RECORD, INVALID_ARGUMENT, MESSAGE_TOO_LARGE, CLOSED
   */
  enqueue(topic: string, record: ProducerRecord<K, V>, options?: DelayOptions): boolean;
  enqueue<Key, Value>(
    topic: DeclaredTopic<Key, unknown, Value, unknown>,
    record: NoInfer<ProducerRecord<Key, Value>>,
    options?: DelayOptions,
  ): boolean;
  enqueue<Key, Value>(
    topic: ByTopic<Value, string, DeclaredTopic<Key, unknown, Value, unknown>>,
    record: NoInfer<ByTopic<Value, ProducerRecord<K, V>, ProducerRecord<Key, Value>>>,
    options?: DelayOptions,
  ): boolean;
  enqueue(topic: string | DeclaredTopic, record: ProducerRecord<K, V>, options?: DelayOptions): boolean {
    if (this.#transactions !== undefined) throw this.#onlyInTransactions();
    return this.#enqueue(topic, record, options);
  }

  #enqueue(to: string | DeclaredTopic, record: ProducerRecord<K, V>, delay: DelayOptions | undefined): boolean {
    warnOfUnknownOptions(this.#context.ports.logger, 'enqueue', delay, DELAY_OPTIONS);
    const encoded = this.#encode(to, record, delay);
    const topic = typeof to === 'string' ? to : to.name;
    if (!this.#hasRoom(encoded.bytesMax)) {
      this.#rejectedBytes = encoded.bytesMax;
      return false;
    }
    const channel = this.#context.ports.tracing?.send;
    if (channel?.hasSubscribers) {
      // The buffer may exceed its limit by the added headers of this one record.
      acceptTraced(channel, { topic, record: encoded, settlement: undefined }, (traced, settlement) =>
        this.#accept(topic, traced, settlement),
      );
    } else this.#accept(topic, encoded, undefined);
    return true;
  }

  /**
   * Resolves when there is space for the record that {@link enqueue} rejected last.
   *
   * @throws MoldauError ABORTED, CLOSED
   */
  async ready(options: { readonly signal?: AbortSignalLike } = {}): Promise<void> {
    warnOfUnknownOptions(this.#context.ports.logger, 'producer.ready', options, SIGNAL_OPTIONS);
    throwIfAborted(options.signal);
    this.#throwIfClosed();
    if (this.#hasRoom(this.#rejectedBytes)) return;
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#waiting.add({ bytes: this.#rejectedBytes, timesOut: false, enter: resolve, fail: reject });
    await abortable(promise, options.signal);
  }

  /**
   * Sends all waiting records at once. Resolves when all records that were accepted before this call are acknowledged
   * or failed.
   *
   * @throws MoldauError the first failure since the last flush of a record from `enqueue`; ABORTED
   */
  async flush(options: { readonly signal?: AbortSignalLike } = {}): Promise<void> {
    warnOfUnknownOptions(this.#context.ports.logger, 'producer.flush', options, SIGNAL_OPTIONS);
    throwIfAborted(options.signal);
    await abortable(this.#flushed(), options.signal);
    this.#throwEnqueueFailure();
  }

  #throwEnqueueFailure(): void {
    const failure = this.#enqueueFailure;
    if (failure === undefined) return;
    this.#enqueueFailure = undefined;
    if (this.#onDelivery === undefined) this.#context.busyProducers?.told();
    throw failure;
  }

  /**
   * Accepts no more records, delivers the remaining ones and closes the connections. Can be called repeatedly.
   *
   * @param options `timeoutMs`: maximum time for the delivery, default 30,000. Records that remain then fail with
   * CLOSED or OUTCOME_UNKNOWN. `drain: false` is the same as 0.
   * @throws MoldauError the failure of a record from `enqueue` that neither `flush` nor `onDelivery` has reported, unless
   * `drain` is false
   */
  async close(options: { readonly timeoutMs?: number; readonly drain?: boolean } = {}): Promise<void> {
    warnOfUnknownOptions(this.#context.ports.logger, 'producer.close', options, {
      names: { timeoutMs: true, drain: true },
    });
    await this.end(options);
    if (options.drain !== false && this.#onDelivery === undefined) this.#throwEnqueueFailure();
  }

  /** @internal Closes for the client, which reports failures itself when it has disconnected. */
  end(options: { readonly timeoutMs?: number; readonly drain?: boolean }): Promise<void> {
    this.#closing ??= this.#close(options.drain === false ? 0 : (options.timeoutMs ?? CLOSE_TIMEOUT_MS));
    return this.#closing;
  }

  /** Calls {@link close} at the end of the block of `await using`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #close(timeoutMs: number): Promise<void> {
    this.#closed = true;
    if (timeoutMs > 0 && this.#bufferedBytes > 0) await this.#flushedWithin(timeoutMs);
    const error = new MoldauError('CLOSED', 'the producer is closed');
    if (timeoutMs > 0) await this.#transactions?.close(error);
    this.#dropUnbatched(error);
    this.#aborter.abort(error);
    this.#sender.end();
    this.#failureLog.close();
    this.#context.busyProducers?.delete(this);
    this.#context.onClosed?.();
  }

  /** Lets the client forget this producer, if `close` would have nothing to do. */
  #leaveIfIdle(): void {
    const isBusy = this.#bufferedBytes > 0 || !this.#sender.isIdle || this.#transactions?.isOpen || this.#isLogging;
    if (isBusy || this.#closed) return;
    this.#context.busyProducers?.delete(this);
  }

  #logLater(delayMs: number, log: () => void): Timer {
    this.#isLogging = true;
    return this.#context.ports.timers.after(delayMs, () => {
      this.#isLogging = false;
      log();
      this.#leaveIfIdle();
    });
  }

  /** Fails the records that are in no batch. Those that wait for room go first, or they would enter the freed space. */
  #dropUnbatched(error: MoldauError): void {
    this.#waiting.drop(error);
    this.#pending.drop(error);
    for (const [topic, { records }] of this.#unknown) this.#failUnplaced(topic, records.splice(0), error);
  }

  async #flushedWithin(timeoutMs: number): Promise<void> {
    const late = Promise.withResolvers<void>();
    const timer = this.#context.ports.timers.after(timeoutMs, () => late.resolve());
    await Promise.race([this.#flushed(), late.promise]);
    // A remaining timer would keep the process alive.
    timer.cancel();
  }

  /** Ends the lingering of the batches that are not settled, and returns them. */
  #hurry(): Set<ProducerBatch> {
    const batches = new Set(this.#sender.unsettled());
    for (const batch of batches) batch.urgent = true;
    this.#sender.drainSoon();
    return batches;
  }

  async #flushed(): Promise<void> {
    const needsRoom = !this.#waiting.isEmpty;
    if (needsRoom) {
      this.#roomFlushCount++;
      this.#hurry();
    }
    await this.#waiting.flushed();
    if (needsRoom) this.#roomFlushCount--;
    if (!this.#pending.isEmpty) await this.#pending.flushed();
    await Promise.all([...this.#unknown.values()].map(({ placed }) => placed));
    const left = this.#hurry();
    const isDone = (): boolean => {
      for (const batch of left) if (batch.isSettled) left.delete(batch);
      return left.size === 0;
    };
    if (isDone()) return;
    const done = Promise.withResolvers<void>();
    const listener = (): void => {
      if (isDone()) done.resolve();
    };
    this.#settledListeners.add(listener);
    await done.promise;
    this.#settledListeners.delete(listener);
  }

  #encode(to: string | DeclaredTopic, record: ProducerRecord<K, V>, delay: DelayOptions | undefined): EncodedRecord {
    this.#throwIfClosed();
    const { ports, registrations, pools, hook } = this.#context;
    const nowMs = ports.clock.wallMs();
    const isTyped = isDeclaredTopic(to);
    const topic = isTyped ? to.name : to;
    if (!isTyped) checkTopicName(topic);
    else if (!this.#declared.has(to)) {
      this.#declared.add(to);
      warnOfDefinition(ports.logger, to);
    }
    if (record instanceof CopiedRecord) {
      const { data } = record;
      return this.#checkSize(topic, { data, timestamp: nowMs, partition: undefined, bytesMax: recordBytesMax(data) });
    }
    const encoded = isTyped
      ? encodeTypedRecord(to, record, { registrations, nowMs })
      : encodeRecord(topic, record, this.#codecs, nowMs);
    if (record.headers !== undefined) checkNoCondition(topic, encoded);
    const problem = record.timestamp === undefined ? undefined : unixMsProblem(record.timestamp);
    if (problem !== undefined) pools.warnings.once('producer.timestamp_not_ms', { topic, reason: problem });
    return this.#checkSize(topic, hook.prepare(topic, encoded, record, delay));
  }

  #checkSize(topic: string, encoded: EncodedRecord): EncodedRecord {
    if (encoded.bytesMax > this.#limits.recordBytesMax) {
      const message = `a record of ${encoded.bytesMax} bytes does not fit into a request of ${this.#limits.requestBytesMax}: raise requestBytesMax or send it in parts`;
      throw new MoldauError('MESSAGE_TOO_LARGE', message, { topic });
    }
    if (encoded.bytesMax <= this.#limits.bufferBytesMax) return encoded;
    throw new MoldauError(
      'MESSAGE_TOO_LARGE',
      `a record of ${encoded.bytesMax} bytes is larger than the whole buffer of ${this.#limits.bufferBytesMax}: raise bufferBytesMax or send it in parts`,
      { topic },
    );
  }

  #onlyInTransactions(): MoldauError {
    const message = 'a producer with a transactionalId sends records only in transaction(...)';
    return new MoldauError('INVALID_ARGUMENT', message);
  }

  get #isClosed(): boolean {
    return this.#closed || this.#context.busyProducers?.isClosed === true;
  }

  #throwIfClosed(): void {
    if (this.#isClosed) throw new MoldauError('CLOSED', 'the producer is closed');
  }

  /**
   * Whether the buffer has room for a new record. Waiting records come first, so records of one sender keep their
   * order.
   */
  #hasRoom(bytesMax: number): boolean {
    return this.#waiting.isEmpty && this.#fits(bytesMax);
  }

  #acceptLater(topic: string, record: EncodedRecord, settlement: RecordSettlement): void {
    this.#waiting.add({
      bytes: record.bytesMax,
      timesOut: true,
      enter: () => this.#accept(topic, record, settlement),
      fail: (error) => settlement?.reject(error),
    });
  }

  #accept(topic: string, record: EncodedRecord, settlement: RecordSettlement): void {
    if (this.#bufferedBytes === 0) this.#context.busyProducers?.add(this);
    this.#bufferedBytes += record.bytesMax;
    if (record.pending !== undefined || this.#pending.holds(topic))
      this.#pending.add(topic, { record: withOwnBytes(record), settlement });
    else this.#route(topic, { record, settlement });
  }

  #route(topic: string, unplaced: Unplaced): void {
    const known = this.#context.metadata.topic(topic);
    const unknown = this.#unknown.get(topic);
    if (unknown !== undefined) unknown.records.push({ ...unplaced, record: withOwnBytes(unplaced.record) });
    else if (known === undefined || (unplaced.record.partition ?? 0) >= known.partitionCount) {
      this.#learnTopic(topic, unplaced);
    } else this.#place(known, unplaced);
  }

  /** Also used for a topic that may have grown, because the record is for a partition that it did not have. */
  #learnTopic(topic: string, first: Unplaced): void {
    const records = [{ ...first, record: withOwnBytes(first.record) }];
    const asked = this.#context.metadata.awaitTopic(topic, {
      timeoutMs: this.#limits.topicTimeoutMs,
      // Only the default is extended: it is short so that a wrong address shows soon.
      loginTimeoutMs: this.#missingMs === undefined ? this.#limits.deliveryTimeoutMs : undefined,
      missingMs: this.#missingMs,
      signal: this.#aborter,
      partitionsMin: (first.record.partition ?? 0) + 1,
    });
    const fail = (error: unknown): void => {
      this.#unknown.delete(topic);
      this.#failUnplaced(topic, records, failureOf(error, topic));
    };
    const place = (known: KnownTopic): void => {
      this.#unknown.delete(topic);
      for (const each of records) this.#place(known, each);
    };
    const placed = asked.then(place, fail);
    this.#unknown.set(topic, { records, placed });
  }

  /** If a record cannot be put into a batch, only this record fails. */
  #place(topic: KnownTopic, unplaced: Unplaced): void {
    try {
      this.#put(topic, unplaced);
    } catch (error) {
      const failure = errorFromCall(error);
      const message = `the record could not be put into a batch: ${String(error)}`;
      const isKnown = failure instanceof MoldauError;
      const told = isKnown ? failure : new MoldauError('BAD_RECORD', message, { topic: topic.name, cause: error });
      this.#failUnplaced(topic.name, [unplaced], told);
      this.#sender.drainSoon();
    }
  }

  #put(topic: KnownTopic, { record, settlement }: Unplaced): void {
    const queue = this.#queueFor(topic, record);
    const batch = queue.gathering ?? this.#newBatch(queue);
    batch.append(record, settlement);
    if (this.#roomFlushCount > 0) batch.urgent = true;
    queue.gathering = batch;
    this.#sender.queued(queue);
  }

  /**
   * Returns a queue whose gathering batch has space for the record, or that has none. Full batches are closed. A record
   * without a key then goes to the next partition with its successors: in the old one it would be a batch by itself.
   */
  #queueFor(topic: KnownTopic, record: EncodedRecord): PartitionQueue {
    const { queues, sticky } = this.#queuesOf(topic);
    for (;;) {
      const partition = this.#partitionOf(topic, sticky, record);
      if (partition >= topic.partitionCount) {
        const range = `topic ${topic.name} has partitions 0 to ${topic.partitionCount - 1}, not ${partition}`;
        throw new MoldauError('INVALID_ARGUMENT', range, { topic: topic.name, partition });
      }
      let queue = queues[partition];
      if (queue === undefined) {
        queue = new PartitionQueue(topic.name, partition, this.#limits);
        queues[partition] = queue;
      }
      if (queue.gathering === undefined || queue.gathering.fits(record, queue.batchBytesMax)) return queue;
      queue.close();
      sticky.batchClosed(partition);
    }
  }

  #queuesOf({ name }: KnownTopic): TopicQueues {
    const topics = this.#sender.activate();
    let found = topics.get(name);
    if (found === undefined) {
      found = { queues: [], sticky: new StickyPartition(this.#context.ports.random) };
      topics.set(name, found);
    }
    return found;
  }

  #partitionOf(topic: KnownTopic, sticky: StickyPartition, record: EncodedRecord): number {
    if (record.partition !== undefined) return record.partition;
    const key = this.#context.hook.partitionKeyOf(record) ?? record.data.key;
    if (key !== null) return partitionOfKey(key, topic.partitionCount);
    return sticky.choose(topic.partitionCount, () =>
      Array.from({ length: topic.partitionCount }, (_, partition) => partition).filter(
        (p) => this.#context.metadata.leader(topic.name, p) !== undefined,
      ),
    );
  }

  #newBatch(queue: PartitionQueue): ProducerBatch {
    const createdMs = this.#context.ports.clock.nowMs();
    this.#context.metadata.refreshIfOld(createdMs);
    const deadlineMs = this.#deliveryClock.nowMs() + this.#limits.deliveryTimeoutMs;
    const times = { createdMs, deadlineMs, isTransactional: this.#transactions !== undefined };
    const pool = ++this.#batchCount > UNPOOLED_BATCHES ? this.#pool : undefined;
    return new ProducerBatch(queue.partition, times, pool, (batch, baseOffset, error) => {
      const { topic, partition } = queue;
      const { recordCount } = batch;
      if (error !== undefined && batch.unawaitedCount > 0) this.#enqueuedFailed(error, batch.unawaitedCount);
      if (error === undefined && batch.hasUnconfirmedIds) this.#context.hook.onUnconfirmedIds(topic);
      if (this.#transactions !== undefined && baseOffset >= 0n)
        this.#transactions.written({
          topic,
          partition,
          topicId: queue.topicId,
          offset: Number(baseOffset) + recordCount,
        });
      if (error === undefined && this.#limits.waitsForQuota) this.#waiting.delivered();
      this.#release(batch.reservedBytes);
      if (this.#onDelivery !== undefined) {
        const leaderEpoch = this.#context.metadata.leader(topic, partition)?.leaderEpoch ?? -1;
        const dropped = batch.jobIds && { duplicateCount: batch.jobIds.duplicates.length };
        this.#onDelivery(stringifiable({ topic, partition, recordCount, baseOffset, leaderEpoch, error, ...dropped }));
      }
      for (const listener of this.#settledListeners) listener();
    });
  }

  /** Fails records that are in no batch. `onDelivery` reports them together. */
  #failUnplaced(topic: string, unplaced: readonly Unplaced[], error: MoldauError): void {
    if (unplaced.length === 0) return;
    let bytes = 0;
    let unawaitedCount = 0;
    for (const { record, settlement } of unplaced) {
      bytes += record.bytesMax;
      if (isUnawaited(settlement)) unawaitedCount++;
      settlement?.reject(error);
    }
    if (unawaitedCount > 0) this.#enqueuedFailed(error, unawaitedCount);
    this.#release(bytes);
    const partition = error.partition ?? -1;
    this.#onDelivery?.(
      stringifiable({ topic, partition, recordCount: unplaced.length, baseOffset: -1n, leaderEpoch: -1, error }),
    );
    this.#leaveIfIdle();
  }

  #enqueuedFailed(error: MoldauError, recordCount: number): void {
    if (this.#transactions !== undefined) this.#transactions.enqueuedFailed(error);
    else if (this.#enqueueFailure === undefined) {
      this.#enqueueFailure = error;
      if (this.#onDelivery === undefined) this.#context.busyProducers?.failed(error);
    }
    const { code, message: reason, topic, partition } = error;
    const { logger } = this.#context.ports;
    const log = (count: number): void =>
      logger.error('producer.enqueued_records_failed', { code, reason, topic, partition, recordCount: count });
    this.#failureLog.note('enqueued', log, recordCount);
  }

  #release(reservedBytes: number): void {
    this.#bufferedBytes -= reservedBytes;
    assert(this.#bufferedBytes >= 0, 'the buffer releases only reserved bytes', { bufferedBytes: this.#bufferedBytes });
    this.#waiting.admit(this.#fits);
  }
}

/** A broker acknowledges the batch of a record that it drops for its condition, and other brokers ignore the condition. */
function checkNoCondition(topic: string, { data }: EncodedRecord): void {
  if (!data.headers.some(({ name }) => name === IF_VERSION)) return;
  const message = `a producer cannot tell whether the condition in the header ${IF_VERSION} has held: use client.keys(topic).append`;
  throw new MoldauError('BAD_RECORD', message, { topic });
}

function failureOf(error: unknown, topic: string): MoldauError {
  const failure = errorFromCall(error, { topic });
  if (failure instanceof MoldauError) return failure;
  return new MoldauError('UNKNOWN_SERVER_ERROR', `the metadata of topic ${topic} could not be read: ${String(error)}`, {
    topic,
    cause: error,
  });
}
