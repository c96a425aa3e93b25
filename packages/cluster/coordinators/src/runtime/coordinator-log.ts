import {
  assert,
  DiskError,
  type ErrorCode,
  type LeaderEpoch,
  MalformedBytesError,
  type Offset,
  type Ports,
  type ProducerEpoch,
  type ProducerId,
  RequestError,
  type Timer,
} from '@moldau/base';
import { AgeClock, type ReadResult } from '@moldau/log';
import {
  BatchBuilder,
  type BatchHeader,
  decodeMarker,
  isControl,
  isTransactional,
  type RecordBatches,
  readBatchRecords,
  recordBatches,
  splitBatches,
} from '@moldau/records';
import type { Leadership, Replica, ReplicaListener } from './broker-access.ts';
import { type CoordinatorOutage, remedyOf } from './coordinator-outage.ts';
import { beginsUnjoined } from './transaction-partitions.ts';

/** An append is one batch, so it is written completely or not at all. A frame of the journal holds at most 32 MiB. */
const APPEND_BYTES_MAX = 12 * 1024 * 1024;
/**
 * Maximum size of the writes of a partition that wait for replication. Above it, writes are rejected and the client
 * retries.
 */
const WAITING_BYTES_MAX = 32 * 1024 * 1024;
/** Delay before a failed load is repeated. The partition may have another leader by then. */
const RELOAD_MS = 1000;
/** Size of one read during loading. A read returns at least one batch, whatever its size. */
const LOAD_BYTES = 1024 * 1024;
/** Delay before a failed read of markers is repeated. The partition may have another leader by then. */
const READ_AGAIN_MS = 1000;
/** Maximum number of records that an outage names. Further ones show when these are skipped. */
const NAMED_OFFSETS_MAX = 100;

const SKIPPED = 'coordinator record is skipped, as the config says';

/** Rejections that concern the producer of a transaction. Its client must not repeat the request. */
const PRODUCER_FAULTS: readonly ErrorCode[] = ['INVALID_PRODUCER_EPOCH', 'INVALID_TXN_STATE', 'PRODUCER_FENCED'];

/** The producer whose transaction the records of an append belong to. */
export interface TransactionProducer {
  readonly producerId: ProducerId;
  readonly producerEpoch: ProducerEpoch;
}

/** A producer whose transaction has been joined to the partition. */
export interface JoinedProducer extends TransactionProducer {
  /** See {@link joinTransaction}. */
  readonly joinedAfter: Offset;
}

/** The position of a record in the log. */
export interface RecordPlace {
  readonly offset: Offset;
  /** The record takes effect when this producer's transaction commits. Undefined outside of transactions. */
  readonly producerId: ProducerId | undefined;
  /** When it was written, by {@link CoordinatorLog.ageMs}. */
  readonly writtenMs: number;
}

/** Why a coordinator cannot answer now. COORDINATOR_NOT_AVAILABLE: it is out of service. */
export type CoordinatorFault = 'NOT_COORDINATOR' | 'COORDINATOR_LOAD_IN_PROGRESS' | 'COORDINATOR_NOT_AVAILABLE';

/** A partition of a coordinator's topic that this broker leads. */
export interface CoordinatedPartition {
  readonly partition: Replica;
  readonly leader: Leadership;
  /** Records that the operator has given up. Each counts as the deletion of its key. */
  readonly skipped: ReadonlySet<Offset>;
}

export interface CoordinatorLogEvents<R> {
  /** The leadership has ended, or the coordinator is out of service. The state may be inconsistent: drop it. */
  readonly ended: () => void;
  /** Called for each record that was in the log when this coordinator began, in order. */
  readonly replayed: (record: R, place: RecordPlace) => void;
  /** Called once, when all replayed records are replicated, so that the loaded state is final. */
  readonly loaded: () => void;
  /** The log cannot be read now. It is replayed again from its start later: the state so far must be dropped. */
  readonly loadFailed: (error: RequestError | DiskError) => void;
  /** A marker is replicated, or was read from the log. It ends the producer's transaction in this partition. */
  readonly transactionEnded?: (producerId: ProducerId, outcome: 'abort' | 'commit') => void;
}

/** Callbacks for the outcome of an append. */
export interface CoordinatorWrite {
  /**
   * The append is replicated. Called once unless the leadership ends, possibly after `timedOut`.
   *
   * @param baseOffset offset of the first record; the others follow it without gaps
   */
  committed(baseOffset: Offset): void;
  /** The append was not replicated in time. It may still be replicated later. */
  timedOut(): void;
}

interface WaitingWrite {
  readonly baseOffset: Offset;
  readonly endOffset: Offset;
  readonly deadlineMs: number;
  readonly bytes: number;
  readonly write: CoordinatorWrite;
}

interface ReplayFailure {
  readonly offset: Offset;
  readonly error: unknown;
}

/** Applies the record or the batch at an offset, and handles its failure. */
type Attempt = (offset: Offset, apply: () => void) => void;

/** A key and a value as a log stores them. */
export interface KeyAndValue {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
}

/** The records of one kind of coordinator. */
export interface RecordFormat<R> {
  encode(record: R): KeyAndValue;
  /**
   * Returns undefined for a kind of record that this version does not know.
   *
   * @throws MalformedBytesError
   */
  decode(key: Uint8Array, value: Uint8Array | null): R | undefined;
  /** The error code for records that do not fit into one batch. */
  readonly tooLarge: ErrorCode;
}

/** The ports that every coordinator needs. */
export type CoordinatorPorts = Pick<Ports, 'clock' | 'checksum' | 'logger' | 'timers' | 'stopProcess'>;

/**
 * A partition of a coordinator's topic during one leader epoch of this broker. It is read once from the start and then
 * appended to. Writes take effect in the order of the log when the high watermark reaches them, however late. So the
 * state in memory always equals a replay up to the high watermark. It listens to the partition as a consumer does,
 * because the partition's queue of acknowledgements drops a write at its deadline.
 *
 * The log also contains the markers that end transactions. The coordinator of the transactions has them appended, so
 * they are read back from the log, and later writes take effect after them.
 *
 * The next coordinator would load the same records and fail in the same way. So an error while records are applied, or in
 * a later {@link step} on them, does not end the process: it takes this partition's coordinator out of service.
 *
 *   replaying ──> loaded ──> ended
 *       └───────────┴──────> out of service
 */
export class CoordinatorLog<R> implements ReplicaListener {
  readonly #ports: CoordinatorPorts;
  readonly #format: RecordFormat<R>;
  readonly #partition: Replica;
  readonly #leader: Leadership;
  readonly #skipped: ReadonlySet<Offset>;
  /** The log end offset when this coordinator began. */
  readonly #replayEnd: Offset;
  readonly #events: CoordinatorLogEvents<R>;
  readonly #ageClock: AgeClock;
  /** Age-clock time of the last write. */
  #writtenMs = Number.NEGATIVE_INFINITY;
  #waiting: WaitingWrite[] = [];
  #waitingBytes = 0;
  #late = 0;
  /** Everything below this offset has taken effect. Undefined during the replay. */
  #effectiveEnd: Offset | undefined;
  /** Records of others are being read from the disk. */
  #isReading = false;
  #readAgainMs = Number.POSITIVE_INFINITY;
  #bytes = 0;
  #isReplayed = false;
  #isLoaded = false;
  #reload: Timer | undefined;
  #hasEnded = false;
  #outage: CoordinatorOutage | undefined;

  constructor(
    ports: CoordinatorPorts,
    format: RecordFormat<R>,
    { partition, leader, skipped }: CoordinatedPartition,
    events: CoordinatorLogEvents<R>,
  ) {
    this.#ports = ports;
    this.#format = format;
    this.#partition = partition;
    this.#leader = leader;
    this.#skipped = skipped;
    this.#replayEnd = partition.log.endOffset;
    this.#events = events;
    this.#ageClock = new AgeClock(ports.clock);
    partition.addConsumer(this);
  }

  get leaderEpoch(): LeaderEpoch {
    return this.#leader.leaderEpoch;
  }

  /** Whether this broker may answer from the state in memory now. */
  get serves(): boolean {
    return !this.#hasEnded && this.#partition.servesAsLeader();
  }

  /** Whether {@link CoordinatorLogEvents.loaded} was called. */
  get isLoaded(): boolean {
    return this.#isLoaded;
  }

  /** Why requests cannot be answered now; undefined if they can. */
  get fault(): CoordinatorFault | undefined {
    if (this.#outage !== undefined) return 'COORDINATOR_NOT_AVAILABLE';
    if (!this.serves) return 'NOT_COORDINATOR';
    return this.#isLoaded ? undefined : 'COORDINATOR_LOAD_IN_PROGRESS';
  }

  /** Undefined unless the coordinator is out of service. */
  get outage(): CoordinatorOutage | undefined {
    return this.#outage;
  }

  /** Bytes read and appended since the start. */
  get bytes(): number {
    return this.#bytes;
  }

  /**
   * The time in Unix milliseconds by which entries expire. It continues across coordinators, because the last batch of
   * the log has the time of its write.
   */
  get ageMs(): number {
    return this.#ageClock.nowMs();
  }

  /** Time since the last write. The next coordinator would not count it. */
  get unnotedMs(): number {
    return this.ageMs - this.#writtenMs;
  }

  get endOffset(): Offset {
    return this.#partition.log.endOffset;
  }

  get startOffset(): Offset {
    return this.#partition.log.startOffset;
  }

  get highWatermark(): Offset {
    return this.#leader.highWatermark;
  }

  /** Whether everything below the offset has taken effect. Markers do so a moment after their replication. */
  hasApplied(end: Offset): boolean {
    return this.#effectiveEnd !== undefined && this.#effectiveEnd >= end;
  }

  /**
   * Appends the records. Returns undefined if they are in the log; `write` then gets the outcome. Otherwise nothing was
   * written.
   *
   * @param producer makes the records part of this producer's transaction
   */
  append(
    records: readonly R[],
    write: CoordinatorWrite,
    timeoutMs: number,
    producer?: JoinedProducer,
  ): ErrorCode | undefined {
    assert(records.length > 0, 'an append has records');
    if (!this.serves) return 'NOT_COORDINATOR';
    if (!this.#leader.hasMinIsr || this.#waitingBytes >= WAITING_BYTES_MAX) return 'COORDINATOR_NOT_AVAILABLE';
    const builder = new BatchBuilder(producer && { transactional: true, producer: { ...producer, baseSequence: -1 } });
    const { ageMs } = this;
    for (const record of records) builder.append({ ...this.#format.encode(record), headers: [] }, ageMs);
    const batch = builder.finish(this.#ports.checksum);
    if (batch.length > APPEND_BYTES_MAX) return this.#format.tooLarge;
    const checked = recordBatches(batch);
    const header = checked.batches[0]?.header;
    // The transaction has ended since its coordinator was asked. The client repeats the request and gets the reason.
    if (producer && header && beginsUnjoined(this.#partition, header, producer.joinedAfter))
      return 'COORDINATOR_NOT_AVAILABLE';
    const outcome = this.#appendBatch(checked);
    if (outcome.kind === 'rejected') {
      this.#ports.logger.warn('coordinator records could not be written', {
        topic: this.#partition.topic,
        code: outcome.code,
        reason: outcome.message,
      });
      if (PRODUCER_FAULTS.includes(outcome.code)) return outcome.code;
      return outcome.code === 'KAFKA_STORAGE_ERROR' ? 'NOT_COORDINATOR' : 'COORDINATOR_NOT_AVAILABLE';
    }
    this.#writtenMs = ageMs;
    const deadlineMs = this.#ports.clock.nowMs() + timeoutMs;
    const { baseOffset, endOffset } = outcome;
    this.#waiting.push({ baseOffset, endOffset, deadlineMs, bytes: batch.length, write });
    this.#waitingBytes += batch.length;
    this.#bytes += batch.length;
    return undefined;
  }

  /** An error of the partition is no fault of the stored records, so a {@link step} must not outlive it. */
  #appendBatch(batch: RecordBatches): ReturnType<Replica['append']> {
    try {
      return this.#partition.append(batch, this.#leader);
    } catch (error) {
      this.#ports.stopProcess(error);
      throw error;
    }
  }

  /**
   * Runs a step that stored state causes without a request, such as a timeout or an expiry. Returns undefined if the step
   * fails, which takes the coordinator out of service, and after the end of the coordinator.
   *
   * @param concerns whether a record holds the state on which the step works
   */
  step<T>(concerns: (record: R) => boolean, run: () => T): T | undefined {
    if (this.#hasEnded) return undefined;
    try {
      return run();
    } catch (error) {
      this.#fail(error, () => this.#offsetsOf(concerns));
      return undefined;
    }
  }

  /**
   * Reports writes that have waited too long. All have the same timeout, so the oldest expire first. Also repeats a
   * failed read of markers.
   */
  expire(nowMs: number): void {
    if (nowMs >= this.#readAgainMs) {
      this.#readAgainMs = Number.POSITIVE_INFINITY;
      this.#isReading = false;
      this.moved();
    }
    for (; ; this.#late++) {
      const next = this.#waiting[this.#late];
      if (next === undefined || next.deadlineMs > nowMs) return;
      this.#applying(next.baseOffset, () => next.write.timedOut());
    }
  }

  /** Starts to load the state. Repeats it after a failure, until the leadership ends. */
  load(): void {
    this.#replay().then(
      () => {
        if (this.#hasEnded) return;
        this.#isReplayed = true;
        this.#reached();
      },
      (error: unknown) => {
        if (this.#hasEnded) return;
        if (!(error instanceof RequestError || error instanceof DiskError)) {
          this.#ports.stopProcess(error);
          return;
        }
        this.#events.loadFailed(error);
        this.#reload = this.#ports.timers.after(RELOAD_MS, () => this.load());
      },
    );
  }

  /** When the high watermark has reached the end of the replay, what was replayed is final. */
  #reached(): void {
    if (this.#isLoaded || this.#hasEnded || !this.#isReplayed || this.highWatermark < this.#replayEnd) return;
    this.#isLoaded = true;
    this.step(() => false, this.#events.loaded);
  }

  /**
   * Applies all records that were in the log when this coordinator began, in order.
   *
   * @throws RequestError or DiskError when the log cannot be read
   */
  async #replay(): Promise<void> {
    this.#bytes = 0;
    this.#effectiveEnd = undefined;
    const failures: ReplayFailure[] = [];
    const attempt: Attempt = (offset, apply) => {
      try {
        apply();
      } catch (error) {
        if (this.#leavesOut(offset, error)) return;
        if (failures.length < NAMED_OFFSETS_MAX) failures.push({ offset, error });
      }
    };
    await this.#readLog(this.#replayEnd, {
      goesOn: () => !this.#hasEnded,
      read: (bytes, from) => {
        this.#replayBatches(bytes, from, attempt);
        this.#bytes += bytes.length;
      },
    });
    if (this.#hasEnded) return;
    if (failures[0] !== undefined) {
      this.#fail(failures[0].error, () => Promise.resolve(failures.map(({ offset }) => offset)));
      return;
    }
    if (this.#writtenMs >= 0) this.#ageClock.continueFrom(this.#writtenMs);
    this.#effectiveEnd = this.#replayEnd;
    this.#takeEffect();
  }

  /**
   * Reads the log from its start. `read` gets whole batches, and must leave out their records below `from`.
   *
   * @throws RequestError or DiskError when the log cannot be read
   */
  async #readLog(
    end: Offset,
    { goesOn, read }: { readonly goesOn: () => boolean; readonly read: (bytes: Uint8Array, from: Offset) => void },
  ): Promise<void> {
    const { log } = this.#partition;
    let from = log.startOffset;
    while (from < end && goesOn()) {
      const { parts, bytes, nextOffset } = await log.read(from, { maxBytes: LOAD_BYTES, end, minOneBatch: true });
      // Without bytes, compaction has removed the last records before the end.
      if (bytes === 0 || !goesOn()) return;
      for (const part of parts) read(part, from);
      from = nextOffset;
    }
  }

  moved(): void {
    this.#takeEffect();
    this.#reached();
  }

  leadershipEnded(): void {
    this.#hasEnded = true;
    this.#waiting = [];
    this.#waitingBytes = 0;
    this.#events.ended();
  }

  /** Stops listening to the partition. */
  close(): void {
    this.#hasEnded = true;
    this.#reload?.cancel();
    this.#partition.removeConsumer(this);
  }

  /** Applies what is replicated, in the order of the log. */
  #takeEffect(): void {
    while (this.#effectiveEnd !== undefined && !this.#isReading && !this.#hasEnded) {
      const from = this.#commitWaiting(this.#effectiveEnd);
      const end = Math.min(this.#leader.highWatermark, this.#waiting[0]?.baseOffset ?? Number.POSITIVE_INFINITY);
      if (from >= end) return;
      const { log } = this.#partition;
      const limits = { maxBytes: LOAD_BYTES, end, minOneBatch: true };
      const read = log.read(Math.max(from, log.startOffset), limits);
      if (read instanceof Promise) this.#awaitRead(read, end);
      else this.#applyMarkers(read, end);
    }
  }

  /** Reports the own writes from this offset on as far as they are replicated. Returns the end of the last one. */
  #commitWaiting(from: Offset): Offset {
    const { highWatermark } = this.#leader;
    let count = 0;
    let end = from;
    for (const { baseOffset, endOffset, bytes } of this.#waiting) {
      if (baseOffset !== end || endOffset > highWatermark) break;
      count++;
      end = endOffset;
      this.#waitingBytes -= bytes;
    }
    this.#effectiveEnd = end;
    const done = this.#waiting.splice(0, count);
    this.#late = Math.max(0, this.#late - count);
    for (const { baseOffset, write } of done) this.#applying(baseOffset, () => write.committed(baseOffset));
    return end;
  }

  #awaitRead(read: Promise<ReadResult>, end: Offset): void {
    this.#isReading = true;
    read.then(
      (result) => {
        this.#isReading = false;
        if (this.#hasEnded) return;
        this.#applyMarkers(result, end);
        this.moved();
      },
      (error: unknown) => {
        if (this.#hasEnded) return;
        const { topic, partition } = this.#partition;
        this.#ports.logger.error('markers of transactions cannot be read; retrying', { topic, partition, err: error });
        this.#readAgainMs = this.#ports.clock.nowMs() + READ_AGAIN_MS;
      },
    );
  }

  /**
   * Applies the batches that others have appended. They are all markers, since clients cannot produce to these topics.
   */
  #applyMarkers({ parts, bytes, nextOffset, release }: ReadResult, end: Offset): void {
    for (const part of parts) {
      for (const { header, position } of splitBatches(part)) {
        if (isControl(header)) this.#applying(header.baseOffset, () => this.#applyMarker(part, header, position));
      }
    }
    release();
    this.#effectiveEnd = bytes === 0 ? end : nextOffset;
  }

  #applyMarker(bytes: Uint8Array, header: BatchHeader, position: number): void {
    if (this.#skipped.has(header.baseOffset)) {
      this.#warn(SKIPPED, header.baseOffset);
      return;
    }
    const [record] = readBatchRecords(bytes, header, position);
    if (record !== undefined) this.#events.transactionEnded?.(header.producerId, decodeMarker(record).outcome);
  }

  #replayBatches(bytes: Uint8Array, from: Offset, attempt: Attempt): void {
    for (const { header, position } of splitBatches(bytes)) {
      attempt(header.baseOffset, () => {
        if (isControl(header)) {
          this.#applyMarker(bytes, header, position);
          return;
        }
        // A marker has the time of another clock.
        this.#writtenMs = header.maxTimestamp;
        const producerId = isTransactional(header) ? header.producerId : undefined;
        for (const { offset, key, value } of readBatchRecords(bytes, header, position)) {
          if (offset < from || key === null) continue;
          attempt(offset, () =>
            this.#replayRecord({ key, value }, { offset, producerId, writtenMs: header.maxTimestamp }),
          );
        }
      });
    }
  }

  #replayRecord({ key, value }: KeyAndValue, place: RecordPlace): void {
    const isSkipped = this.#skipped.has(place.offset);
    // If it were only left out, an earlier record of its key would count until compaction removes that one.
    const record = this.#format.decode(key, isSkipped ? null : value);
    if (record !== undefined) this.#events.replayed(record, place);
    if (isSkipped) this.#warn(SKIPPED, place.offset);
    // Kafka or a later version wrote it, and nothing here depends on it.
    else if (record === undefined) this.#warn('coordinator record is of an unknown kind', place.offset);
  }

  /** Returns whether the replay goes on without a record that it could not apply, and logs it if so. */
  #leavesOut(offset: Offset, error: unknown): boolean {
    if (!this.#skipped.has(offset)) return false;
    const { topic, partition } = this.#partition;
    const fields = { topic, partition, offset, err: error };
    this.#ports.logger.error('coordinator record cannot be read and is skipped', fields);
    return true;
  }

  #warn(event: string, offset: Offset): void {
    const { topic, partition } = this.#partition;
    this.#ports.logger.warn(event, { topic, partition, offset });
  }

  /** Like {@link step}, for the batch at an offset. */
  #applying(offset: Offset, apply: () => void): void {
    if (this.#hasEnded) return;
    try {
      apply();
    } catch (error) {
      this.#fail(error, () => Promise.resolve([offset]));
    }
  }

  /** Takes the coordinator out of service. Later errors follow from the first one, since the state is dropped. */
  #fail(err: unknown, findOffsets: () => Promise<readonly Offset[]>): void {
    if (this.#outage !== undefined) return;
    const { topic, partition } = this.#partition;
    const sinceMs = Math.floor(this.#ports.clock.wallMs());
    const outage = { topic, partition, sinceMs, reason: String(err), offsets: [] };
    this.#outage = outage;
    this.close();
    this.#events.ended();
    findOffsets()
      .then((offsets) => {
        this.#outage = { ...outage, offsets };
        const fields = { topic, partition, offsets: offsets.join(), err, toDo: remedyOf(this.#outage) };
        this.#ports.logger.error('a coordinator is out of service', fields);
      })
      .catch(this.#ports.stopProcess);
  }

  /** Finds the records that a step concerns, the newest first. The state in memory has no offsets, so the log is read. */
  async #offsetsOf(concerns: (record: R) => boolean): Promise<readonly Offset[]> {
    const latest = new Map<string, Offset>();
    const note = ({ key, value }: KeyAndValue, offset: Offset): void => {
      const record = this.#format.decode(key, value);
      if (record === undefined || !concerns(record)) return;
      if (value === null || this.#skipped.has(offset)) latest.delete(key.join());
      else latest.set(key.join(), offset);
    };
    const read = (bytes: Uint8Array, from: Offset): void => {
      for (const { header, position } of splitBatches(bytes)) {
        if (isControl(header)) continue;
        ifReadable(() => {
          for (const { offset, key, value } of readBatchRecords(bytes, header, position))
            if (offset >= from && key !== null) ifReadable(() => note({ key, value }, offset));
        });
      }
    };
    try {
      await this.#readLog(this.endOffset, { goesOn: () => this.#partition.leader === this.#leader, read });
    } catch (error) {
      if (!(error instanceof RequestError || error instanceof DiskError)) throw error;
      const { topic, partition } = this.#partition;
      this.#ports.logger.error('the records of a failed coordinator cannot be read', { topic, partition, err: error });
      return [];
    }
    return [...latest.values()].sort((left, right) => right - left).slice(0, NAMED_OFFSETS_MAX);
  }
}

/** Runs a read and ignores malformed records. The replay has logged those, and no state comes from them. */
function ifReadable(read: () => void): void {
  try {
    read();
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
  }
}
