import {
  type AbortSignalLike,
  assert,
  deeplyStringifiable,
  present,
  stringifiable,
  warnOfUnknownOptions,
} from '@moldau/base';
import { addresseeIn, type BatchRecord, type RecordData, withoutAddress } from '@moldau/records';
import { CALL_OPTIONS, SIGNAL_OPTIONS } from '../base/call-options.ts';
import { type CloseOptions, checkCloseOptions } from '../base/closing.ts';
import { errorText, MoldauError } from '../base/errors.ts';
import type { PartitionName } from '../base/partition-name.ts';
import { abortable, LinkedAbortController, throwIfAborted } from '../base/waiting.ts';
import type { ClientParts } from '../cluster/client-parts.ts';
import type { CommittedOffset, OffsetAndMetadata } from '../cluster/coordinator/committed-offset.ts';
import { connectionHealth, type Health, health } from '../cluster/health.ts';
import { checkIsolation, ISOLATION } from '../cluster/isolation.ts';
import { tracedHandler } from '../ports/tracing.ts';
import { codecOrBytes } from '../records/codec.ts';
import { frameWarning } from '../records/frames.ts';
import type { Message } from '../records/record.ts';
import type { OffsetCommitter, OffsetTransaction, Transaction } from '../transactions/transaction.ts';
import { AwaitedFields } from './awaited-fields.ts';
import { warnOfConsumerOptions } from './consumer-option-names.ts';
import {
  type ConsumerOptions,
  checkRack,
  checkReadOptions,
  type EndOffset,
  isOfGroup,
  PREFETCH_BYTES,
} from './consumer-options.ts';
import { type ConsumerOwner, ConsumerTies, type ConsumerUse } from './consumer-ties.ts';
import { DeadLetters, type LetterClient } from './dead-letters.ts';
import { runInTransactions } from './exactly-once.ts';
import { Fetcher } from './fetch/fetcher.ts';
import type { OnUnreadable, PartitionReader } from './fetch/partition-reader.ts';
import { type HandledRecord, ReaderSet } from './fetch/reader-set.ts';
import { checkStart, checkStartEpoch, type StartFrom } from './fetch/start-position.ts';
import { GroupMembership } from './group/group-membership.ts';
import { groupSettings } from './group/group-settings.ts';
import { LoopEnding } from './loop-ending.ts';
import { checkAssignments, readersForAssignments } from './manual-assignment.ts';
import { decodeMessage, type FieldsReader, type MessageDecoder } from './message-decoder.ts';
import { ProgressTracker } from './progress-tracker.ts';
import { checkUntil, currentEnds, setEnds } from './read-ends.ts';
import { type KeyedMessage, RecordRun } from './record-run.ts';
import { RunEnding } from './run-ending.ts';
import {
  type ExactlyOnceOptions,
  isExactlyOnce,
  type RunOptions,
  runSettings,
  warnOfRunOptions,
} from './run-options.ts';

/** Records of one partition, in order. */
export interface MessageBatch<K, V> extends PartitionName {
  readonly messages: readonly Message<K, V>[];
  /** Offset after the last record that consumers can read. */
  readonly highWatermark: bigint;
  /** The epoch of the leader that wrote the last record read; -1 if it is unknown. See `leaderEpoch` of an assignment. */
  readonly leaderEpoch?: number;
}

/** How far a partition is read, with the records since its previous report. There may be none. */
export interface ReadProgress<K, V> extends MessageBatch<K, V> {
  /** All records below this offset are delivered. Reading can continue here. */
  readonly nextOffset: bigint;
  /** Offset after the last record that consumers can read; -1 until the broker has named it. */
  readonly highWatermark: bigint;
}

/** State of one iterator. A stream or an operator calls it again while `next` waits, which `for await` never does. */
interface Loop {
  isWaiting: boolean;
  isReturned: boolean;
}

const TOPIC_TIMEOUT_MS = 5_000;

/**
 * Reads fixed partitions, or those that its group assigns to it. Created by `client.consumer(...)`. Iterate over it,
 * and close it with `close()` or `await using`. A record is processed when the loop asks for the next one, or calls
 * `commit()`. A loop that is left before that puts its record or batch back, so the next loop begins with it.
 * Only one loop at a time can read. Between loops it fetches nothing, and without a group it then needs no closing.
 */
export class Consumer<K = Uint8Array, V = Uint8Array> implements OffsetCommitter {
  readonly #source: ClientParts;
  readonly #options: ConsumerOptions<K, V>;
  readonly #decoder: MessageDecoder<K, V>;
  /** Validates the keys and values of typed topics; undefined with codecs. */
  readonly #fields: AwaitedFields<K, V> | undefined;
  readonly #owner: ConsumerOwner;
  readonly #client: LetterClient;
  readonly #fetcher: Fetcher;
  /** Ends all waiting operations when the caller's signal aborts or the consumer is closed. */
  readonly #aborter: LinkedAbortController;
  readonly #readers: ReaderSet;
  readonly #membership: GroupMembership | undefined;
  readonly #ties: ConsumerTies;
  /** Whether records are wanted: from `start()` or a read until the end of a loop or run. */
  #isWanted = false;
  /** Number of lookups that are under way, which a signal or the client must be able to end. */
  #lookupCount = 0;
  #runEnding: RunEnding | undefined;
  #loopEnding: LoopEnding | undefined;
  #starting: Promise<void> | undefined;
  #isStarted = false;
  /** Whether a loop waits for the next item. */
  #isLoopWaiting = false;
  #arrival: PromiseWithResolvers<void> = Promise.withResolvers();
  #iterating = false;
  /** The iterator that has asked for an item last. */
  #loop: Loop | undefined;
  /** Whether a position that moves without records wakes the loop. Only `until` and {@link progress} need that. */
  #watchesPositions = false;
  /** The message that was taken last, in bytes. */
  #lastBytes: RecordData | undefined;
  /** Why the start or the last loop has failed, until the next one begins. */
  #failure: string | undefined;
  #closing: Promise<void> | undefined;

  /**
   * @internal Programs call `client.consumer()`.
   * @throws MoldauError INVALID_ARGUMENT
   */
  constructor(
    source: ClientParts,
    options: ConsumerOptions<K, V>,
    owner: ConsumerOwner,
    readFields: FieldsReader<K, V> | undefined,
    client: LetterClient,
  ) {
    warnOfConsumerOptions(source.ports.logger, options);
    checkUntil(options);
    checkReadOptions(options);
    const membership = isOfGroup(options) ? groupSettings(options) : undefined;
    if (!isOfGroup(options)) checkAssignments(options.assignments);
    const { key, value, onBadRecord = 'fail', prefetchBytes = PREFETCH_BYTES, isolation = ISOLATION } = options;
    checkIsolation(isolation);
    const { rack = '' } = options;
    checkRack(rack);
    const arrived = (): void => this.#arrival.resolve();
    // The group takes the partitions of deleted topics away, so its members wait for them without a limit.
    const topicTimeoutMs = isOfGroup(options) ? Number.POSITIVE_INFINITY : (options.topicTimeoutMs ?? TOPIC_TIMEOUT_MS);
    this.#source = source;
    this.#options = options;
    const warnOfFrame = frameWarning(source.ports.logger);
    this.#decoder = { key: codecOrBytes(key), value: codecOrBytes(value), onBadRecord, warnOfFrame };
    this.#fields = readFields && new AwaitedFields(readFields, arrived);
    this.#owner = owner;
    this.#client = client;
    this.#aborter = new LinkedAbortController();
    this.#aborter.addEventListener('abort', arrived);
    this.#fetcher = new Fetcher(
      source,
      {
        prefetchBytes,
        onCorrupt: onBadRecord === 'fail' ? 'fail' : 'skip',
        topicTimeoutMs,
        isolation,
        rack,
        history: options.history,
        onOffsetOutOfRange: options.onOffsetOutOfRange ?? 'fail',
        group: membership?.groupId,
      },
      { onArrival: arrived, onMoved: () => this.#watchesPositions && arrived() },
    );
    this.#readers = new ReaderSet(this.#fetcher, (reader) => reader.prepare(source.ports, arrived));
    const hooks = {
      readers: this.#readers,
      onUnreadable: this.#onUnreadable,
      changed: arrived,
      mayRest: () => this.#restSoon(),
    };
    this.#membership = membership && new GroupMembership(source, membership, hooks);
    this.#ties = new ConsumerTies({
      owner,
      use: () => this.#use(),
      signal: options.signal,
      onAbort: (reason) => this.#aborter.abort(reason),
      standby: source.standby,
      onMoved: ({ fromClusterId, toClusterId }, pointOf) => {
        for (const reader of this.#readers.all) options.history?.(reader)?.failedOver();
        if (this.#membership !== undefined)
          this.#membership.failedOver({ isSameCluster: fromClusterId === toClusterId });
        // Within one cluster, the leader epochs show what a log has lost.
        else if (fromClusterId !== toClusterId) this.#readers.failedOver(pointOf);
        arrived();
      },
    });
  }

  /**
   * Finds the topics and starts to prefetch, or joins the group and waits for its assignment. The first read does this
   * too. When it resolves, `latest` stands for an offset, so the consumer gets all records that are sent afterwards.
   *
   * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, INVALID_ARGUMENT, UNREACHABLE, CLOSED, and what keeps one out of a
   *   group
   */
  async start(): Promise<void> {
    await this.#startReading();
    const moving = this.#readers.all.filter(({ start }) => start === 'latest' || typeof start === 'object');
    if (moving.length === 0) return;
    await this.#whileTied(() => abortable(this.#fetcher.located(moving), this.#aborter));
    for (const { start, failure } of moving) if (start !== undefined && failure !== undefined) throw failure;
  }

  /** A loop does not wait for all positions, so that a partition without a leader holds up no other. */
  #startReading(): Promise<void> {
    this.#want();
    return this.#started();
  }

  #started(): Promise<void> {
    this.#starting ??= this.#whileTied(() => this.#start()).catch((error: unknown) => {
      if (!this.#iterating) this.#wantNoMore();
      // The caller may correct the reason, so the next start tries again.
      this.#starting = undefined;
      this.#failure = errorText(error);
      throw error;
    });
    return this.#starting;
  }

  /** Returns the assigned partitions; none before {@link start} has finished. */
  assignments(): readonly PartitionName[] {
    return this.#readers.all.map(({ topic, partition }) => ({ topic, partition }));
  }

  /** Returns the messages one at a time, up to `until` or without end. @throws MoldauError */
  [Symbol.asyncIterator](): AsyncIterableIterator<Message<K, V>> {
    return this.#iterator(
      () => this.#takeMessage(),
      (message) => [message],
    );
  }

  /** Returns the messages in arrays, one record batch of one partition at a time. @throws MoldauError */
  batches(): AsyncIterableIterator<MessageBatch<K, V>> {
    return this.#iterator(
      () => this.#takeBatch(),
      ({ messages }) => messages,
    );
  }

  /**
   * Like {@link batches}, and also reports when the position or the high watermark of a partition moves without a
   * message: at its start, and over markers of transactions, aborted records and gaps. Not for group members.
   *
   * @throws MoldauError
   */
  progress(): AsyncIterableIterator<ReadProgress<K, V>> {
    if (this.#membership !== undefined)
      throw new MoldauError('INVALID_ARGUMENT', 'progress() needs assignments: a group member reads with batches()');
    this.#watchesPositions = true;
    const tracker = new ProgressTracker();
    return this.#iterator(
      () => this.#takeProgress(tracker),
      ({ messages }) => messages,
    );
  }

  /**
   * Passes each message to the handler, several at a time if `concurrency` allows it, until the signal aborts, the
   * consumer is closed, or all messages before `until` are handled. If the handler throws (after `retries`), the run
   * ends with that error when the other handlers have finished, unless it has a `deadLetterTopic`.
   * The group commits only offsets below which all records
   * are handled. The next run or loop continues at the first record that was not. With `delivery: 'exactly-once'`
   * the handler also gets a transaction.
   *
   * @throws the error of the handler; MoldauError, like the loops
   */
  run(handler: (message: Message<K, V>) => unknown, options?: RunOptions): Promise<void>;
  run<ProducedK, ProducedV>(
    handler: (message: Message<K, V>, transaction: Transaction<ProducedK, ProducedV>) => unknown,
    options: ExactlyOnceOptions<ProducedK, ProducedV>,
  ): Promise<void>;
  async run<ProducedK, ProducedV>(
    handler: (message: Message<K, V>, transaction: Transaction<ProducedK, ProducedV>) => unknown,
    options: RunOptions | ExactlyOnceOptions<ProducedK, ProducedV> = {},
  ): Promise<void> {
    const given = runSettings(handler, options);
    warnOfRunOptions(this.#source.ports.logger, options);
    if (given.delivery !== 'at-least-once') this.#member();
    const letters = this.#deadLetters(given.deadLetterTopic);
    // A record that would end the run becomes a letter.
    const buriesBad = letters !== undefined && this.#decoder.onBadRecord === 'fail';
    this.#beginReading();
    const ending = new RunEnding(this.#source.ports, this.#group, given.signal);
    const settings = { ...given, signal: ending.signal };
    this.#runEnding = ending;
    try {
      this.#want();
      this.#isLoopWaiting = true;
      this.#readers.takeBack();
      this.#membership?.polled();
      const isReady = await this.#untilAborted(settings.signal, async (signal) => {
        // Aborts the open transaction of an earlier process with the same id, which blocks the readers of its results. A
        // group that still waits for that process admits no member before its session timeout.
        if (isExactlyOnce(options)) await options.producer.transaction(() => undefined, { signal });
        if (letters !== undefined) await letters.prepare(signal);
        await abortable(this.#startReading(), signal);
        await this.#recover(signal);
        // What an earlier loop has got counts as processed, unless its transaction has failed.
        this.#readers.uncommitted.clear();
      });
      const decoder: MessageDecoder<K, V> = buriesBad ? { ...this.#decoder, onBadRecord: 'raw' } : this.#decoder;
      const parts = {
        ports: this.#source.ports,
        standby: this.#source.standby,
        readers: this.#readers,
        membership: this.#membership,
        letters,
        ending,
        aborter: this.#aborter,
        take: (isWanted: (reader: PartitionReader) => boolean) => this.#takeWanted(isWanted, decoder),
        nextEvent: () => {
          this.#arrival = Promise.withResolvers();
          return this.#arrival.promise;
        },
        wake: () => this.#arrival.resolve(),
        recover: () => this.#untilAborted(settings.signal, (signal) => this.#recover(signal)),
      };
      const traced = tracedHandler(this.#source.ports.tracing, this.#group, handler);
      if (isReady && isExactlyOnce(options)) {
        await runInTransactions(parts, settings, { consumer: this, producer: options.producer, handler: traced });
      } else if (isReady) {
        // Without exactly-once, the type of the handler has no second parameter.
        const handle = traced as (message: Message<K, V>) => unknown;
        await new RecordRun<K, V>(parts, settings, ({ message, badError }) =>
          badError === undefined ? handle(message) : Promise.reject(badError),
        ).run();
      }
      throwIfAborted(this.#aborter);
      this.#endReading();
    } catch (error) {
      if (this.#closing !== undefined && !(error instanceof MoldauError && error.code === 'CLOSED'))
        this.#source.ports.logger.warn('consumer.handler_failed', { group: this.#group, err: error });
      await this.#endOfLoop(error);
    } finally {
      ending.end();
      if (this.#runEnding === ending) this.#runEnding = undefined;
      await letters?.close();
    }
  }

  /** Returns the state for a probe, at once. A consumer whose loop or run has thrown is `failed` until it reads again. */
  health(): Health {
    if (this.#closing !== undefined || this.#options.signal?.aborted || this.#owner.isClosed())
      return health('closed', 'the consumer is closed');
    const failure = this.#failure ?? this.#membership?.failureText;
    if (failure !== undefined) return health('failed', failure);
    if (!this.#isStarted) {
      const reason = this.#starting === undefined ? 'nothing reads it yet' : this.#source.metadata.probe()?.message;
      return health('starting', reason ?? this.#membership?.waitReason ?? 'it has no assignment yet');
    }
    if (this.#membership?.isStalled)
      return health('stalled', 'no record was finished or requested within maxPollIntervalMs');
    return connectionHealth(this.#source.metadata, this.#fetcher.unread ?? this.#membership?.coordinatorFailure);
  }

  /** Returns the offset of the next message; undefined while it is unknown. @throws MoldauError INVALID_ARGUMENT */
  position(topic: string, partition: number): bigint | undefined {
    const reader = this.#reader(topic, partition);
    return reader.hasPosition ? BigInt(this.#readers.position(reader)) : undefined;
  }

  /**
   * Continues at another position. Prefetched records of the partition are dropped. With the `leaderEpoch` that was
   * stored with an offset, reading throws a `LogTruncatedError` if the log has lost the records before it.
   *
   * @throws MoldauError INVALID_ARGUMENT
   */
  seek(
    topic: string,
    partition: number,
    to: StartFrom,
    options: { readonly leaderEpoch?: number | undefined } = {},
  ): void {
    warnOfUnknownOptions(this.#source.ports.logger, 'consumer.seek', options, { names: { leaderEpoch: true } });
    const { leaderEpoch } = options;
    checkStart(to);
    if (leaderEpoch !== undefined) checkStartEpoch('leaderEpoch', leaderEpoch, to);
    const reader = this.#reader(topic, partition);
    // A failover that the consumer has missed concerns the position before this one.
    this.#tie();
    this.#restSoon();
    reader.seek(to, leaderEpoch);
    this.#readers.restart(reader);
  }

  /**
   * Stops the delivery of these partitions until {@link resume}, or until the group takes them away. Without a list it
   * pauses all, also those that are assigned before the next `resume`.
   */
  pause(partitions?: readonly PartitionName[]): void {
    const { pauses, all } = this.#readers;
    if (partitions === undefined) pauses.coversNew = true;
    for (const { topic, partition } of partitions ?? all) pauses.pause(this.#reader(topic, partition));
  }

  /** Delivers these partitions (default: all) again after {@link pause}. */
  resume(partitions: readonly PartitionName[] = [...this.#readers.all, ...this.#readers.carried.all]): void {
    const { pauses, carried } = this.#readers;
    pauses.coversNew = false;
    for (const each of partitions) {
      const reader =
        carried.find(each) ??
        (pauses.wasPaused(each) ? this.#readers.find(each) : this.#reader(each.topic, each.partition));
      if (reader !== undefined) reader.paused = false;
    }
    this.#arrival.resolve();
  }

  /**
   * Commits offsets for the group and resolves when they are replicated. Without `offsets` it commits all delivered
   * records, so the caller must have processed them. With `offsets` it commits those (the next offset to read), only
   * for partitions of this member. While the group rebalances or its coordinator changes, it tries again until
   * `timeoutMs` (default 30,000). Without a group it stores nothing, and only confirms the current record of a loop.
   *
   * @throws MoldauError UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION: the member has lost the partition of the current
   * records, so they are read again; FENCED_INSTANCE_ID, OFFSET_METADATA_TOO_LARGE, INVALID_ARGUMENT, TIMED_OUT, UNREACHABLE
   */
  async commit(
    offsets?: readonly OffsetAndMetadata[],
    options: { readonly signal?: AbortSignalLike; readonly timeoutMs?: number } = {},
  ): Promise<void> {
    warnOfUnknownOptions(this.#source.ports.logger, 'consumer.commit', options, CALL_OPTIONS);
    if (this.#membership === undefined && offsets === undefined) this.#readers.confirm();
    else await this.#member().commit(offsets, options);
  }

  /**
   * Starts a rebalance of the group, for example because the user data of an assignor has changed. During a rebalance,
   * another one follows it. Only for the classic protocol.
   *
   * @throws MoldauError INVALID_ARGUMENT
   */
  rejoin(): void {
    this.#member().rejoin();
  }

  /** Called by `Transaction.commitOffsets`. */
  async commitInTransaction(
    transaction: OffsetTransaction,
    offsets: readonly OffsetAndMetadata[] | undefined,
    { signal }: { readonly signal: AbortSignalLike },
  ): Promise<void> {
    await this.#member().commit(offsets, { signal, transaction });
  }

  /** Returns the group's committed offsets for these partitions (default: the assigned ones). @throws MoldauError */
  async committed(
    partitions: readonly PartitionName[] = this.assignments(),
    options: { readonly signal?: AbortSignalLike; readonly timeoutMs?: number } = {},
  ): Promise<readonly CommittedOffset[]> {
    warnOfUnknownOptions(this.#source.ports.logger, 'consumer.committed', options, CALL_OPTIONS);
    return await this.#member().committed(partitions, options);
  }

  /**
   * Requests the current end offsets of the partitions from their leaders.
   *
   * @throws MoldauError also ABORTED, by either signal, and CLOSED
   */
  async endOffsets(options: { readonly signal?: AbortSignalLike } = {}): Promise<readonly EndOffset[]> {
    warnOfUnknownOptions(this.#source.ports.logger, 'consumer.endOffsets', options, SIGNAL_OPTIONS);
    const signal = new LinkedAbortController(this.#aborter, options.signal);
    try {
      return await this.#whileTied(async () => {
        await abortable(this.#started(), signal);
        const { isolation = ISOLATION } = this.#options;
        return deeplyStringifiable(await currentEnds(this.#source, this.assignments(), { isolation, signal }));
      });
    } finally {
      signal.unlink();
    }
  }

  /** Returns the number of records that were not delivered yet, as of the last fetch; undefined while it is unknown. */
  lag(): readonly (PartitionName & { readonly lag: bigint | undefined })[] {
    return this.#readers.all.map((reader) => {
      const { topic, partition, start, highWatermark } = reader;
      const known = start === undefined && highWatermark >= 0;
      return stringifiable({
        topic,
        partition,
        lag: known ? BigInt(Math.max(highWatermark - this.#readers.position(reader), 0)) : undefined,
      });
    });
  }

  /**
   * Takes no more records, and gives the handlers of `run` or the running body of a `for await` loop `timeoutMs` to end.
   * A group member then commits its processed records (with `autoCommit`) and leaves the group, within 5 s. With
   * `drain: false` it neither waits, commits nor leaves. Can be called repeatedly. It does not wait for a handler or
   * body that calls it.
   *
   * @throws MoldauError INVALID_ARGUMENT
   */
  close(options: CloseOptions = {}): Promise<void> {
    checkCloseOptions(this.#source.ports.logger, 'consumer.close', options);
    this.#runEnding?.stop(options);
    this.#loopEnding?.stop(options);
    this.#closing ??= this.#close(options.drain ?? true);
    return this.#closing;
  }

  /** Calls {@link close} at the end of the block of `await using`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #close(drain: boolean): Promise<void> {
    if (drain && this.#runEnding !== undefined) await this.#runEnding.stopped();
    if (drain && this.#loopEnding?.isBusy) await this.#loopEnding.stopped();
    // A commit in `onRevoked` must not cover a record whose body has not ended.
    this.#readers.leave();
    this.#abortAsClosed();
    await this.#membership?.close({ drain });
    this.#readers.end();
    this.#ties.untie();
  }

  #abortAsClosed(): void {
    this.#aborter.abort(new MoldauError('CLOSED', 'the consumer is closed'));
  }

  #use(): ConsumerUse {
    if (this.#runEnding?.isNested === false) return 'run';
    if (this.#loopEnding?.isCalling) return 'closing-loop';
    if (!this.#loopEnding?.isIndependent) return 'none';
    return this.#membership === undefined ? 'loop' : 'group-loop';
  }

  #tie(): void {
    // The client has closed only the consumers that were tied to it.
    if (this.#owner.isClosed()) this.#closing ??= this.#close(false);
    if (this.#closing === undefined) this.#ties.tie();
  }

  async #whileTied<T>(lookUp: () => Promise<T>): Promise<T> {
    this.#tie();
    this.#lookupCount++;
    try {
      return await lookUp();
    } finally {
      this.#lookupCount--;
      this.#restSoon();
    }
  }

  #want(): void {
    if (this.#isWanted) return;
    this.#isWanted = true;
    this.#tie();
    this.#fetcher.resume();
  }

  #wantNoMore(): void {
    // Brokers keep the tombstones for a reader with a history only while it is subscribed.
    if (this.#options.history !== undefined && this.#isStarted && !this.#readers.isAtEnd) return;
    this.#isWanted = false;
    this.#restSoon();
  }

  /** Gives up what only reading needs. A loop that follows in the same turn keeps the streams. */
  #restSoon(): void {
    if (this.#isWanted || this.#closing !== undefined) return;
    this.#source.ports.timers.endOfTurn(() => {
      if (this.#isWanted || this.#closing !== undefined) return;
      this.#fetcher.rest();
      if (this.#lookupCount === 0 && (this.#membership?.rest() ?? true)) this.#ties.untie();
    });
  }

  async #start(): Promise<void> {
    this.#failure = undefined;
    if (isOfGroup(this.#options)) {
      await abortable(this.#member().start(), this.#aborter);
      // A call outside of a loop starts the time within which the application must request records.
      if (!this.#isLoopWaiting) this.#membership?.handedOut();
    } else {
      const { assignments, until, isolation = ISOLATION, topicTimeoutMs: timeoutMs = TOPIC_TIMEOUT_MS } = this.#options;
      const { metadata } = this.#source;
      const limits = { timeoutMs, missingMs: this.#options.topicTimeoutMs, signal: this.#aborter };
      const readers = await readersForAssignments(metadata, assignments, {
        ...limits,
        onUnreadable: this.#onUnreadable,
      });
      if (until !== undefined) {
        await setEnds(this.#source, readers, { until, isolation, signal: this.#aborter });
        this.#watchesPositions = true;
      }
      throwIfAborted(this.#aborter);
      this.#readers.add(readers);
    }
    this.#isStarted = true;
  }

  /** @throws MoldauError INVALID_ARGUMENT */
  #deadLetters(topic: string | undefined): DeadLetters | undefined {
    if (topic === undefined) return undefined;
    const options = this.#options;
    const read = isOfGroup(options) ? options.topics : options.assignments.map((each) => each.topic);
    const isRead =
      typeof read === 'function'
        ? read(topic)
        : read instanceof RegExp
          ? topic.search(read) >= 0
          : read.includes(topic);
    if (isRead)
      throw new MoldauError('INVALID_ARGUMENT', `deadLetterTopic must be another topic than ${topic}, which is read`);
    return new DeadLetters(this.#client, { topic, group: this.#group });
  }

  /** Handler of batches whose records cannot be read; undefined if their error is thrown. */
  get #onUnreadable(): OnUnreadable | undefined {
    if (this.#decoder.onBadRecord === 'fail') return undefined;
    const { logger } = this.#source.ports;
    return ({ topic, partition, message }, endOffset) =>
      logger.warn('consumer.unreadable_batch_skipped', { topic, partition, endOffset, reason: message });
  }

  /** @throws MoldauError INVALID_ARGUMENT */
  #member(): GroupMembership {
    if (this.#membership !== undefined) return this.#membership;
    const message = 'this consumer has no group, so it cannot commit offsets: create it with group and topics';
    throw new MoldauError('INVALID_ARGUMENT', message);
  }

  #reader(topic: string, partition: number): PartitionReader {
    const reader = this.#readers.find({ topic, partition });
    if (reader !== undefined) return reader;
    const message = `partition ${partition} of topic ${topic} is not assigned to this consumer: if it is not started yet, await start() first`;
    throw new MoldauError('INVALID_ARGUMENT', message, { topic, partition });
  }

  /** @throws MoldauError INVALID_ARGUMENT */
  #beginReading(): void {
    if (this.#iterating) throw new MoldauError('INVALID_ARGUMENT', 'another loop reads this consumer: end it first');
    this.#iterating = true;
    this.#failure = undefined;
  }

  #endReading(): void {
    this.#loopEnding?.end();
    this.#iterating = false;
    this.#isLoopWaiting = false;
    this.#wantNoMore();
    // A member that stalled before its first assignment would never finish its start.
    if (this.#isStarted) this.#membership?.handedOut();
  }

  get #group(): string | undefined {
    return isOfGroup(this.#options) ? this.#options.group : undefined;
  }

  #iterator<T>(take: () => T | undefined, messagesOf: (item: T) => readonly Message<K, V>[]): AsyncIterableIterator<T> {
    this.#beginReading();
    const { ports } = this.#source;
    // Without a context, a close could not tell that it is called by the body for which it would wait.
    const ending = ports.handlerContext && new LoopEnding(ports, ports.handlerContext, this.#group);
    this.#loopEnding = ending;
    const channel = ports.tracing?.receive;
    const received = async (next: Promise<IteratorResult<T>>): Promise<IteratorResult<T>> => {
      const result = await next;
      if (result.done || messagesOf(result.value).length === 0) return result;
      await channel?.tracePromise(() => Promise.resolve(), { group: this.#group, messages: messagesOf(result.value) });
      return result;
    };
    const loop: Loop = { isWaiting: false, isReturned: false };
    let last: Promise<IteratorResult<T>>;
    const next = (): Promise<IteratorResult<T>> => {
      if (loop.isReturned) return end();
      if (loop.isWaiting) return last.then(next, end);
      last = this.#next(take, loop);
      return channel?.hasSubscribers ? received(last) : last;
    };
    const end = (): Promise<IteratorResult<T>> => {
      if (loop.isReturned) return Promise.resolve({ done: true, value: undefined });
      loop.isReturned = true;
      if (this.#loop === loop) {
        this.#readers.leave();
        this.#membership?.loopLeft();
      }
      ending?.end();
      if (loop.isWaiting) {
        this.#endReading();
        this.#arrival.resolve();
      }
      this.#iterating = false;
      if (!this.#isLoopWaiting) this.#wantNoMore();
      return Promise.resolve({ done: true, value: undefined });
    };
    const iterator: AsyncIterableIterator<T> = {
      [Symbol.asyncIterator]: () => iterator,
      next,
      return: end,
      throw: end,
    };
    return ending?.watch(iterator) ?? iterator;
  }

  /**
   * Returns the next item. Most items belong to a batch that was already read. An async function for each would take
   * more time than decoding it.
   */
  #next<T>(take: () => T | undefined, loop: Loop): Promise<IteratorResult<T>> {
    try {
      this.#want();
      this.#loop = loop;
      this.#isLoopWaiting = true;
      this.#readers.takeBack();
      if (this.#closing !== undefined) this.#abortAsClosed();
      this.#membership?.polled();
      const mustRecover = this.#membership?.commits.askedForMore() === true || this.#readers.unconfirmed !== undefined;
      const value = this.#isStarted && !mustRecover ? this.#deliver(take) : undefined;
      return value === undefined ? this.#nextLater(take, loop, mustRecover) : Promise.resolve({ done: false, value });
    } catch (error) {
      return this.#endOfLoop(error);
    }
  }

  async #nextLater<T>(take: () => T | undefined, loop: Loop, mustRecover: boolean): Promise<IteratorResult<T>> {
    loop.isWaiting = true;
    try {
      if (!this.#isStarted) await this.#startReading();
      if (mustRecover) await this.#recover(this.#aborter);
      while (!loop.isReturned && !this.#readers.isAtEnd) {
        const isIdle = !this.#readers.selectReady();
        if (isIdle) await this.#nextArrival();
        // A loop over prefetched records runs in microtasks alone. The sockets need the event loop between batches.
        // Records that the loop has waited for are delivered at once.
        if (!(isIdle && this.#readers.selectReady())) await this.#endOfTurn();
        const value = loop.isReturned ? undefined : this.#deliver(take);
        if (value !== undefined) return { done: false, value };
      }
      // Another loop may have begun since this one has returned.
      if (!loop.isReturned) this.#endReading();
      return { done: true, value: undefined };
    } catch (error) {
      if (loop.isReturned && !this.#aborter.aborted) throw error;
      return await this.#endOfLoop(error);
    } finally {
      loop.isWaiting = false;
    }
  }

  /** Takes the next item, if there is one, and remembers that the application processes it. @throws MoldauError */
  #deliver<T>(take: () => T | undefined): T | undefined {
    throwIfAborted(this.#aborter);
    this.#membership?.throwFailure();
    const { current } = this.#readers;
    if (current === undefined) return undefined;
    const { position, positionEpoch } = current;
    const value = take();
    if (value === undefined) return undefined;
    this.#isLoopWaiting = false;
    this.#loopEnding?.delivered();
    const record = isOneRecord(value) ? value : undefined;
    if (record === undefined && !hasMessages(value)) return value;
    this.#readers.handOut(current, position, positionEpoch, record);
    if (this.#membership !== undefined) {
      this.#readers.uncommitted.handedOut(current, position, positionEpoch);
      this.#membership.handedOut();
    }
    return value;
  }

  /** Returns to the first record that a loop has put back, or a failed transaction has not committed. @throws MoldauError */
  async #recover(signal: AbortSignalLike): Promise<void> {
    if (this.#membership === undefined) this.#readers.putBack();
    else await this.#membership.commits.recover(signal);
  }

  /** The signal of a run ends the work without an error. Returns false if it has aborted. */
  async #untilAborted(
    signal: AbortSignalLike | undefined,
    work: (signal: AbortSignalLike) => Promise<void>,
  ): Promise<boolean> {
    const aborter = new LinkedAbortController(this.#aborter, signal);
    try {
      await work(aborter);
    } catch (error) {
      if (!(signal?.aborted && error === aborter.reason)) throw error;
    } finally {
      aborter.unlink();
    }
    return signal?.aborted !== true;
  }

  /** A loop ends without an error if this consumer was closed. Any other CLOSED is that of a handler or a producer. */
  #endOfLoop(error: unknown): Promise<IteratorResult<never>> {
    this.#endReading();
    const { reason } = this.#aborter;
    const isClosed = reason === undefined ? this.#closing !== undefined : reason.code === 'CLOSED';
    if (isClosed) return Promise.resolve({ done: true, value: undefined });
    this.#failure = errorText(error);
    return Promise.reject(reason ?? error);
  }

  async #nextArrival(): Promise<void> {
    this.#arrival = Promise.withResolvers();
    // Records may have arrived since the last check.
    const hasFailed = this.#membership?.hasFailed || this.#readers.all.some((reader) => reader.isFailureDue);
    if (this.#readers.selectReady() || hasFailed || this.#aborter.aborted) return;
    await this.#arrival.promise;
  }

  #endOfTurn(): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#source.ports.timers.endOfTurn(() => resolve());
    return promise;
  }

  /** Takes the next message for a run, from a wanted partition. @throws MoldauError */
  #takeWanted(
    isWanted: (reader: PartitionReader) => boolean,
    decoder: MessageDecoder<K, V>,
  ): KeyedMessage<K, V> | undefined {
    throwIfAborted(this.#aborter);
    this.#membership?.throwFailure();
    do {
      const { current } = this.#readers;
      if (current === undefined || !isWanted(current)) continue;
      const before = { offset: current.position, leaderEpoch: current.positionEpoch };
      const message = this.#takeMessage(decoder);
      if (message === undefined) continue;
      const record = this.#readers.take(current, before);
      const badError = decoder === this.#decoder ? undefined : message.bad?.error;
      return { message, bytes: present(this.#lastBytes, 'the bytes of a message'), badError, record };
    } while (this.#readers.selectReady(isWanted));
    this.#throwFailure();
    return undefined;
  }

  /** Returns the next message of the current partition; undefined at the end of a batch. */
  #takeMessage(decoder = this.#decoder): Message<K, V> | undefined {
    const reader = this.#readers.current;
    while (reader !== undefined && !reader.isHeld) {
      const waitingBytes = reader.waitingBytes;
      const record = reader.peek();
      if (record === undefined) {
        this.#readers.grant(reader, waitingBytes - reader.waitingBytes);
        break;
      }
      const message = this.#decode(reader, record, decoder);
      if (message === 'stop') break;
      reader.pass(record, message !== undefined);
      this.#lastBytes = record;
      if (message !== undefined) return message;
    }
    this.#throwFailure();
    return undefined;
  }

  #takeBatch(): MessageBatch<K, V> | undefined {
    const first = this.#takeMessage();
    const reader = this.#readers.current;
    if (first === undefined || reader === undefined) return undefined;
    const messages = [first];
    while (reader.inBatch) {
      const record = reader.peek();
      assert(record !== undefined, 'a batch that has more shows it');
      const message = this.#decodeAfter(messages, reader, record);
      if (message === 'stop') break;
      reader.pass(record, message !== undefined);
      if (message !== undefined) messages.push(message);
    }
    const { topic, partition, positionEpoch: leaderEpoch } = reader;
    return stringifiable({ topic, partition, messages, leaderEpoch, highWatermark: BigInt(reader.highWatermark) });
  }

  #takeProgress(tracker: ProgressTracker): ReadProgress<K, V> | undefined {
    const found = tracker.nextFound();
    const batch = found === undefined ? this.#takeBatch() : undefined;
    const reader = found ?? (batch === undefined ? tracker.scan(this.#readers.all) : this.#readers.current);
    if (reader === undefined) return undefined;
    tracker.markReported(reader);
    const { topic, partition, position, positionEpoch: leaderEpoch, highWatermark } = reader;
    const messages = batch?.messages ?? [];
    return stringifiable({
      topic,
      partition,
      messages,
      leaderEpoch,
      nextOffset: BigInt(position),
      highWatermark: BigInt(highWatermark),
    });
  }

  /**
   * A rejected record ends the array before it. It is the first record of the next array, and its error is thrown
   * there.
   */
  #decodeAfter(
    messages: readonly Message<K, V>[],
    reader: PartitionReader,
    record: BatchRecord,
  ): Message<K, V> | undefined | 'stop' {
    assert(messages.length > 0, 'something stands before it');
    try {
      return this.#decode(reader, record);
    } catch (error) {
      if (error instanceof MoldauError && error.code === 'BAD_RECORD') return 'stop';
      throw error;
    }
  }

  /**
   * Returns `stop` if the record waits for an asynchronous validator, and undefined if it is skipped or is a dead letter
   * that was sent back to another group.
   *
   * @throws MoldauError BAD_RECORD
   */
  #decode(reader: PartitionReader, read: BatchRecord, decoder = this.#decoder): Message<K, V> | undefined | 'stop' {
    const addressee = this.#membership && addresseeIn(reader.topic, read.headers);
    if (addressee !== undefined && addressee !== this.#group) return undefined;
    // A handler may pass the headers on, and brokers obey `__job.group` in any topic.
    const record = addressee === undefined ? read : { ...read, headers: withoutAddress(read.headers) };
    if (this.#fields === undefined) return decodeMessage(decoder, reader, record);
    const fields = this.#fields.take(reader, read);
    return fields === undefined ? 'stop' : decodeMessage(decoder, reader, record, fields);
  }

  /** Throws the failure of a partition when all its records before it are delivered. */
  #throwFailure(): void {
    for (const reader of this.#readers.all) {
      if (reader.isFailureDue) throw reader.failure;
    }
  }
}

/** A loop gets messages or batches. */
function isOneRecord(value: unknown): value is HandledRecord {
  return typeof value === 'object' && value !== null && 'offset' in value;
}

/** A report of progress may have none. */
function hasMessages(value: unknown): boolean {
  return (
    typeof value === 'object' &&
    value !== null &&
    'messages' in value &&
    Array.isArray(value.messages) &&
    value.messages.length > 0
  );
}
