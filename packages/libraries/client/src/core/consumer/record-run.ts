import { type AbortSignalLike, LogThrottle } from '@moldau/base';
import type { RecordData } from '@moldau/records';
import { murmur2 } from '@moldau/records';
import { MoldauError } from '../base/errors.ts';
import { abortable, delay, LinkedAbortController, throwIfAborted } from '../base/waiting.ts';
import type { Standby } from '../cluster/standby.ts';
import type { ClientPorts } from '../ports/ports.ts';
import type { Message } from '../records/record.ts';
import type { DeadLetters } from './dead-letters.ts';
import type { PartitionReader } from './fetch/partition-reader.ts';
import type { ReaderSet } from './fetch/reader-set.ts';
import type { TakenRecord } from './fetch/taken-records.ts';
import { isLoss } from './group/committer.ts';
import type { GroupMembership } from './group/group-membership.ts';
import { RecordLanes } from './record-lanes.ts';
import type { RunEnding } from './run-ending.ts';
import { type RunSettings, retryWaitMs } from './run-options.ts';

/** A message with its bytes. */
export interface KeyedMessage<K, V> {
  readonly message: Message<K, V>;
  readonly bytes: RecordData;
  /** Why the record cannot be decoded, if it is to become a dead letter for that. */
  readonly badError: MoldauError | undefined;
  readonly record: TakenRecord;
}

/** Parts of the consumer that a run uses. */
export interface RunParts<K, V> {
  readonly ports: ClientPorts;
  readonly standby: Standby | undefined;
  readonly readers: ReaderSet;
  readonly membership: GroupMembership | undefined;
  /** Undefined without a dead-letter topic. */
  readonly letters: DeadLetters | undefined;
  readonly ending: RunEnding;
  /** Aborts when the consumer ends. */
  readonly aborter: AbortSignalLike;
  /** Takes the next record of a wanted partition; undefined if none has arrived. @throws MoldauError */
  readonly take: (isWanted: (reader: PartitionReader) => boolean) => KeyedMessage<K, V> | undefined;
  /** Resolves when records arrive, or at the next {@link wake}. */
  readonly nextEvent: () => Promise<void>;
  readonly wake: () => void;
  /** Returns to the first record that is not handled. Resolves with false if the signal of the run has aborted. */
  readonly recover: () => Promise<boolean>;
}

interface Job<K, V> {
  readonly taken: KeyedMessage<K, V>;
  /** Records of one lane are handled one after the other. */
  readonly lane: string | undefined;
}

/**
 * Maximum number of records of one partition from the first unprocessed one on. Of these, all that are processed already
 * are handled again after a crash.
 */
const TAKEN_MAX = 1_000;
/** Time after which a transaction gets no more records, as in Kafka Streams. Consumers wait for its end. */
const TRANSACTION_MS = 100;
/** Number of records after which sockets and timers get their turn, because handlers may run in microtasks alone. */
const RECORDS_PER_TURN = 200;

/**
 * Passes the records of a consumer to a handler, several at a time. States: running -> ending -> ended. While it is
 * ending, it takes no more records and waits for the current handlers.
 */
export class RecordRun<K, V> {
  readonly #parts: RunParts<K, V>;
  readonly #settings: RunSettings;
  readonly #handler: (taken: KeyedMessage<K, V>) => unknown;
  readonly #lanes: RecordLanes<Job<K, V>>;
  readonly #aborter: LinkedAbortController;
  /** All records of a transaction. Their partitions are kept until it ends. Undefined without a transaction. */
  readonly #held: TakenRecord[] | undefined;
  /** Time at which the first of them was taken. */
  #heldSinceMs = Infinity;
  #isLast: (message: Message<K, V>) => boolean = () => false;
  #hasLast = false;
  /** Records in handlers, with the time at which the current attempt began. The oldest one is first. */
  readonly #busy = new Map<TakenRecord, number>();
  /** Only {@link run} repeats attempts. */
  readonly #retryLog: LogThrottle;
  #failure: { readonly error: unknown } | undefined;

  constructor(parts: RunParts<K, V>, settings: RunSettings, handler: (taken: KeyedMessage<K, V>) => unknown) {
    this.#parts = parts;
    this.#retryLog = new LogThrottle(parts.ports.timers);
    this.#settings = settings;
    this.#handler = handler;
    this.#lanes = new RecordLanes(settings.concurrency);
    const isTransaction = settings.delivery === 'exactly-once';
    this.#held = isTransaction ? [] : undefined;
    // A transaction contains all records that were taken, or none.
    this.#aborter = new LinkedAbortController(isTransaction ? undefined : settings.signal, parts.aborter);
    this.#aborter.addEventListener('abort', parts.wake);
  }

  /** Resolves at the signal or the consumer's end, when all handlers have finished. @throws the error of a handler; MoldauError */
  async run(): Promise<void> {
    try {
      await this.#takeAll();
    } catch (error) {
      this.#fail(error);
    }
    for (this.#start(); this.#lanes.runningCount > 0; this.#start()) await this.#parts.nextEvent();
    this.#retryLog.close();
    this.#aborter.unlink();
    const { readers, membership } = this.#parts;
    readers.rewindTaken();
    // A close commits too, and within its own time.
    this.#parts.ending.end();
    await membership?.autoCommit();
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /**
   * Handles the records of one transaction: those that arrive within {@link TRANSACTION_MS} of the first one, as long as
   * there are any. Returns their number; 0 if the signal aborted before the first one. {@link release} must follow.
   *
   * @param isLast whether the transaction ends with this record
   * @throws the error of a handler; MoldauError
   */
  async runTransaction(isLast: (message: Message<K, V>) => boolean): Promise<number> {
    this.#isLast = isLast;
    const { signal } = this.#settings;
    const { wake, nextEvent } = this.#parts;
    signal?.addEventListener('abort', wake);
    try {
      await this.#takeAll();
    } catch (error) {
      this.#fail(error);
    }
    for (this.#start(); this.#lanes.runningCount > 0; this.#start()) await nextEvent();
    signal?.removeEventListener('abort', wake);
    this.#aborter.unlink();
    if (this.#failure !== undefined) throw this.#failure.error;
    throwIfAborted(this.#parts.aborter);
    return this.#held?.length ?? 0;
  }

  /** Releases the records of a transaction that has ended. If it was aborted, they are taken again. */
  release(isCommitted: boolean): void {
    const { readers, membership } = this.#parts;
    for (const record of this.#held ?? []) {
      record.isProcessed = isCommitted;
      record.isBusy = false;
    }
    if (isCommitted) for (const reader of new Set(this.#held?.map((record) => record.reader))) readers.settled(reader);
    else if (membership?.commits.isInDoubt !== true) readers.rewindTaken();
    membership?.polled();
  }

  /** Whether the transaction gets no more records. */
  #isFull(): boolean {
    if (this.#held === undefined) return false;
    const nowMs = this.#parts.ports.clock.nowMs();
    return this.#hasLast || this.#settings.signal?.aborted === true || nowMs >= this.#heldSinceMs + TRANSACTION_MS;
  }

  async #takeAll(): Promise<void> {
    let count = 0;
    while (!this.#aborter.aborted && !this.#isFull()) {
      // Created before the checks, so that it includes all later events.
      const event = this.#parts.nextEvent();
      const taken = this.#takeSome();
      const commitsFirst = taken.length > 0 && this.#settings.delivery === 'at-most-once';
      if (commitsFirst) await this.#commitFirst(taken);
      this.#start();
      const isIdle = taken.length === 0 && this.#lanes.runningCount === 0 && !this.#lanes.hasParked;
      if (isIdle && (this.#heldSinceMs < Infinity || this.#parts.readers.isAtEnd)) return;
      // A commit may have waited for events itself, and then this one never comes.
      const isSaturated = !commitsFirst && this.#lanes.runningCount >= this.#settings.concurrency;
      if (taken.length === 0 || isSaturated) await event;
      count += taken.length;
      if (count < RECORDS_PER_TURN) continue;
      count = 0;
      await this.#endOfTurn();
    }
  }

  /** Takes as many records as can be handled at once, and puts them into their lanes. */
  #takeSome(): readonly TakenRecord[] {
    const records: TakenRecord[] = [];
    while (this.#lanes.room > 0 && !this.#hasLast) {
      const taken = this.#parts.take(this.#isWanted);
      if (taken === undefined) break;
      const lane = this.#laneOf(taken);
      this.#lanes.add(lane, { taken, lane });
      records.push(taken.record);
      if (this.#held === undefined) continue;
      taken.record.isBusy = true;
      this.#held.push(taken.record);
      this.#hasLast = this.#isLast(taken.message);
      this.#heldSinceMs = Math.min(this.#heldSinceMs, this.#parts.ports.clock.nowMs());
    }
    return records;
  }

  readonly #isWanted = (reader: PartitionReader): boolean =>
    this.#parts.readers.takenCount(reader) < TAKEN_MAX &&
    (this.#settings.orderBy === 'key' || !this.#lanes.has(reader.key));

  #laneOf({ record: { reader }, bytes: { key } }: KeyedMessage<K, V>): string | undefined {
    if (this.#settings.orderBy === 'partition') return reader.key;
    // Keys with the same hash only wait for each other without need.
    return key === null ? undefined : `${reader.key} ${murmur2(key)}`;
  }

  /** Commits the offsets after these records. If that fails, the records are not handled, and can be taken again. */
  async #commitFirst(records: readonly TakenRecord[]): Promise<void> {
    const { readers, membership } = this.#parts;
    for (const record of records) {
      record.isProcessed = true;
      record.isBusy = true;
    }
    try {
      await membership?.commitProcessed(this.#parts.aborter);
    } catch (error) {
      for (const record of records) {
        record.isProcessed = false;
        record.isBusy = false;
      }
      for (const reader of new Set(records.map((record) => record.reader))) readers.rewind(reader);
      membership?.polled(this.#busySinceMs);
      if (!isLoss(error)) throw error;
      if (membership?.mustBeReplaced) await this.#replaceMember(membership);
    }
  }

  /** Waits for the current handlers first, as a rebalance does, because they may still seek or pause their partitions. */
  async #replaceMember(membership: GroupMembership): Promise<void> {
    this.#start();
    if (this.#busy.size > 0) {
      const reason = 'a commit got no response, so the run takes no records until its current handlers have ended';
      const partitions = [...new Set([...this.#busy.keys()].map(({ reader }) => reader.key))];
      this.#parts.ports.logger.warn('consumer.waits_for_handlers', { partitions, reason });
    }
    for (; this.#busy.size > 0; this.#start()) await this.#parts.nextEvent();
    try {
      await membership.replaceMember(this.#parts.aborter);
    } catch (error) {
      if (!(isLoss(error) || this.#parts.aborter.aborted)) throw error;
    }
  }

  /** Starts the handlers of the records that are next in their lanes. */
  #start(): void {
    // A record that was dropped meanwhile frees its lane without a handler, whose end would wake the run.
    if (this.#lanes.hasParked && this.#lanes.unpark(({ taken }) => this.#isPaused(taken.record))) this.#parts.wake();
    for (let job = this.#lanes.start(); job !== undefined; job = this.#lanes.start()) {
      if (this.#isPaused(job.taken.record)) this.#lanes.park(job);
      else if (this.#mayHandle(job.taken.record)) this.#handle(job).catch((error: unknown) => this.#fail(error));
      else this.#lanes.ended(job.lane);
    }
    this.#parts.membership?.polled(this.#busySinceMs);
  }

  /** A pause does not hold back a record that is committed already, or that belongs to an open transaction. */
  #isPaused(record: TakenRecord): boolean {
    return (
      record.reader.paused &&
      this.#settings.delivery === 'at-least-once' &&
      this.#mayHandle(record) &&
      !record.isProcessed
    );
  }

  /** With `at-most-once`, nobody else handles a record whose offset is committed. */
  #mayHandle({ isProcessed, isDropped, reader }: TakenRecord): boolean {
    if (isProcessed) return true;
    // The member keeps the partitions of a transaction until it has ended.
    return !(this.#aborter.aborted || isDropped || (reader.withheld && this.#held === undefined));
  }

  async #handle({ taken, lane }: Job<K, V>): Promise<void> {
    const { message, record } = taken;
    const { ports, readers, membership, wake, ending } = this.#parts;
    const call = ending.handlers.begin();
    // A transaction is repeated as a whole.
    const retries = this.#held === undefined ? this.#settings.retries : 0;
    readers.handled.add(message);
    for (let attempts = 1; this.#mayHandle(record); attempts++) {
      record.isBusy = true;
      this.#busy.set(record, ports.clock.nowMs());
      let failure: { readonly error: unknown } | undefined;
      try {
        await call.run(() => this.#handler(taken));
      } catch (error) {
        failure = { error };
      }
      this.#busy.delete(record);
      record.isBusy = this.#held !== undefined;
      if (failure === undefined) {
        record.isProcessed = true;
        break;
      }
      const { topic, partition, offset } = message;
      // The handler's own commit was rejected. The run outlives the loss of a partition, as it does without that commit.
      if (this.#held === undefined && isLoss(failure.error) && !readers.has(record.reader)) {
        ports.logger.warn('consumer.handler_failed', { topic, partition, offset: Number(offset), err: failure.error });
        break;
      }
      if (attempts > retries || taken.badError !== undefined) {
        const letters = this.#held === undefined ? this.#parts.letters : undefined;
        if (letters === undefined) this.#fail(failure.error);
        else await this.#giveUp(taken, letters, { attempts, error: failure.error });
        break;
      }
      const waitMs = retryWaitMs(this.#settings, attempts);
      const fields = { topic, partition, offset: Number(offset), attempts, waitMs, err: failure.error };
      this.#retryLog.note('retry', (count) => ports.logger.warn('consumer.handler_failed', { ...fields, count }));
      // The member may give the partition up meanwhile. Another one then handles the record.
      membership?.polled(this.#busySinceMs);
      wake();
      await delay(ports.timers, waitMs, this.#aborter).catch(() => undefined);
    }
    readers.handled.delete(message);
    readers.settled(record.reader);
    this.#lanes.ended(lane);
    ending.handlers.end(call);
    membership?.polled(this.#busySinceMs);
    wake();
  }

  /** Writes the dead letter, after which the record counts as processed. */
  async #giveUp(
    { message, bytes, record }: KeyedMessage<K, V>,
    letters: DeadLetters,
    failure: { readonly attempts: number; readonly error: unknown },
  ): Promise<void> {
    if (!this.#mayHandle(record)) {
      // The handler may have failed only because the run ends. Whoever reads the partition next gets the record.
      const { topic, partition, offset } = message;
      const fields = { topic, partition, offset: Number(offset), err: failure.error };
      this.#parts.ports.logger.warn('consumer.handler_failed', fields);
      return;
    }
    record.isBusy = true;
    try {
      await abortable(letters.send({ message, bytes, ...failure }), this.#parts.aborter);
      record.isProcessed = true;
    } catch (error) {
      this.#fail(error);
    }
    record.isBusy = false;
  }

  /** Time since which the oldest record is being handled; Infinity if there is none. */
  get #busySinceMs(): number {
    const [sinceMs = Infinity] = this.#busy.values();
    return sinceMs;
  }

  /** Ends the run with this error. Only the first one counts. */
  #fail(error: unknown): void {
    this.#failure ??= { error };
    this.#aborter.abort(new MoldauError('CLOSED', 'the run has failed'));
  }

  #endOfTurn(): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#parts.ports.timers.endOfTurn(() => resolve());
    return promise;
  }
}
