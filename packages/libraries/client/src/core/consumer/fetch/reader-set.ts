import type { LeaderEpoch, Offset } from '@moldau/base';
import { MoldauError } from '../../base/errors.ts';
import { type PartitionName, partitionKey } from '../../base/partition-name.ts';
import { CarriedReaders } from './carried-readers.ts';
import type { Fetcher } from './fetcher.ts';
import type { PartitionReader, Place } from './partition-reader.ts';
import { Pauses } from './pauses.ts';
import { type TakenRecord, TakenRecords } from './taken-records.ts';
import { UncommittedRecords } from './uncommitted-records.ts';

/** Loops that may be left at the same record before one throws. An iterator cannot tell a `break` from a failure. */
const LEFT_COUNT_MAX = 10;

/** One record that the application handles. */
export type HandledRecord = PartitionName & { readonly offset: bigint };

/**
 * Assigned partitions of a consumer. Selects the partition to deliver from, and remembers which records the application
 * processes.
 */
export class ReaderSet {
  readonly uncommitted: UncommittedRecords = new UncommittedRecords();
  /** The records in the handlers of a run, or between their retries. The oldest one is first. */
  readonly handled: Set<HandledRecord> = new Set();
  readonly pauses: Pauses = new Pauses();
  readonly carried: CarriedReaders = new CarriedReaders();
  readonly #fetcher: Fetcher;
  readonly #prepare: (reader: PartitionReader) => void;
  #readers: readonly PartitionReader[] = [];
  #turn = 0;
  /** Partition whose records the application processes, and the position before those records. */
  #processing: PartitionReader | undefined;
  #processingOffset: Offset = 0;
  #processingEpoch: LeaderEpoch = -1;
  /** Position after those records. */
  #processingEnd: Offset = 0;
  /** Whether the loop was left at those records. */
  #isLeft = false;
  /** Where loops were last left in each partition, and how often in a row. */
  readonly #leftAt = new WeakMap<PartitionReader, { readonly offset: Offset; readonly count: number }>();
  /** What a loop processes, if that is a single record. */
  #processingRecord: HandledRecord | undefined;
  /** Records that a run has taken, by partition. */
  readonly #taken = new Map<PartitionReader, TakenRecords>();
  /** Taken records of partitions that were removed or have another position, as long as handlers need them. */
  #dropped: readonly { readonly reader: PartitionReader; readonly taken: TakenRecords }[] = [];
  /** Whether the partition was removed whose records the loop processes. */
  #isProcessingLost = false;

  /** @param prepare starts the decompression of the next batches of a reader */
  constructor(fetcher: Fetcher, prepare: (reader: PartitionReader) => void) {
    this.#fetcher = fetcher;
    this.#prepare = prepare;
  }

  get all(): readonly PartitionReader[] {
    return this.#readers;
  }

  /** Partition that is delivered at the moment. */
  get current(): PartitionReader | undefined {
    return this.#readers[this.#turn];
  }

  /** Whether all partitions are read to their ends. Only a consumer with `until` has ends. */
  get isAtEnd(): boolean {
    return this.#readers.length > 0 && this.#readers.every((reader) => reader.isAtEnd);
  }

  /** Whether only fetches keep records from the application. While a partition is held, another must have unread ones. */
  get awaitsFetches(): boolean {
    const free = this.#readers.filter(({ isHeld }) => !isHeld);
    if (free.length === this.#readers.length) return free.length > 0;
    return free.some(({ position, highWatermark }) => position < highWatermark);
  }

  /** The record that the application has been handling for the longest time. Unknown while it has a batch. */
  get longestHandled(): HandledRecord | undefined {
    const [oldest] = this.handled;
    return oldest ?? (this.#processing && this.#processingRecord);
  }

  /** Whether the application processes records of this partition. */
  isProcessing(reader: PartitionReader): boolean {
    if ((this.#processing === reader && !this.#isLeft) || this.#taken.get(reader)?.isBusy === true) return true;
    return this.#dropped.some((each) => each.reader === reader && each.taken.isBusy);
  }

  /** Partitions that were removed while the application processed records, which it still does. */
  get lostWhileProcessing(): readonly (PartitionName & { readonly isResumed: boolean })[] {
    const lost = this.#dropped.filter(({ reader, taken }) => taken.isBusy && !this.has(reader));
    const ofRun = lost.map(({ reader }) => {
      const isResumed = [...this.#taken.keys()].some((each) => partitionKey(each) === partitionKey(reader));
      return { topic: reader.topic, partition: reader.partition, isResumed };
    });
    return this.#isProcessingLost ? [...ofRun, ...this.uncommitted.orphans] : ofRun;
  }

  /** The partition in which the last loop was left at records that are not confirmed, until {@link putBack}. */
  get unconfirmed(): PartitionReader | undefined {
    return this.#isLeft && this.#processingOffset < this.#processingEnd ? this.#processing : undefined;
  }

  /** Whether a run has taken records since {@link rewindTaken}. */
  get hasTaken(): boolean {
    return this.#taken.size > 0;
  }

  find({ topic, partition }: PartitionName): PartitionReader | undefined {
    return this.#readers.find((each) => each.topic === topic && each.partition === partition);
  }

  has(reader: PartitionReader): boolean {
    return this.#readers.includes(reader);
  }

  add(readers: readonly PartitionReader[]): void {
    this.#readers = [...this.#readers, ...readers];
    if (this.pauses.coversNew) for (const reader of readers) this.pauses.pause(reader);
    this.#fetcher.add(readers);
  }

  remove(readers: readonly PartitionReader[]): void {
    const gone = new Set(readers);
    this.#readers = this.#readers.filter((each) => !gone.has(each));
    this.#fetcher.remove(readers);
    this.#turn = 0;
    if (this.#processing !== undefined && gone.has(this.#processing)) {
      this.#processing = undefined;
      this.#isProcessingLost = !this.#isLeft;
    }
    for (const reader of readers) {
      this.#drop(reader);
      this.uncommitted.removed(reader);
    }
  }

  /** Subscribes again, because the reader has a new position. */
  restart(reader: PartitionReader): void {
    if (this.#processing === reader) this.#processing = undefined;
    this.#drop(reader);
    this.uncommitted.sought(reader);
    this.#fetcher.restart(reader);
  }

  /** Continues at the same positions in the cluster that has taken over. */
  failedOver(pointOf: (partition: PartitionName) => Offset): void {
    for (const reader of this.#readers) {
      reader.failedOver(pointOf(reader));
      this.#fetcher.restart(reader);
    }
  }

  /** Continues before the first record that a run has taken and not processed. */
  rewind(reader: PartitionReader): void {
    const place = this.#taken.get(reader)?.place;
    if (place !== undefined) this.#moveTo(reader, place);
  }

  /** Rewinds all partitions. No handler may be running. */
  rewindTaken(): void {
    for (const reader of [...this.#taken.keys()]) this.rewind(reader);
    this.#taken.clear();
    this.#dropped = [];
  }

  /** Continues before the first record of each partition that a loop has got and that is not committed. */
  rewindUncommitted(): void {
    for (const [reader, place] of this.uncommitted.clear()) this.#moveTo(reader, place);
  }

  /** Resolves when each of these readers has a position, has failed or is removed. */
  located(readers: readonly PartitionReader[]): Promise<void> {
    return this.#fetcher.located(readers);
  }

  grant(reader: PartitionReader, bytes: number): void {
    this.#fetcher.grant(reader, bytes);
  }

  /** Selects the next partition with records to deliver, of those that are wanted. Returns false if there is none. */
  selectReady(isWanted: (reader: PartitionReader) => boolean = () => true): boolean {
    for (let step = 1; step <= this.#readers.length; step++) {
      const turn = (this.#turn + step) % this.#readers.length;
      const reader = this.#readers[turn];
      if (reader === undefined || reader.isHeld || !reader.hasWaiting || !isWanted(reader)) continue;
      this.#prepare(reader);
      if (!reader.isReady) continue;
      this.#turn = turn;
      return true;
    }
    return false;
  }

  /**
   * Remembers that the application processes records of this partition. `offset` and `leaderEpoch` are the position
   * before them.
   */
  handOut(reader: PartitionReader, offset: Offset, leaderEpoch: LeaderEpoch, record?: HandledRecord): void {
    this.#processing = reader;
    this.#processingRecord = record;
    this.#processingOffset = offset;
    this.#processingEpoch = leaderEpoch;
    this.#processingEnd = reader.position;
    this.#isLeft = false;
  }

  /** The loop ends, and has not said that its current records are processed. */
  leave(): void {
    this.#isLeft = true;
  }

  /** The records of a running loop are processed. */
  confirm(): void {
    if (!this.#isLeft) this.takeBack();
  }

  /**
   * Continues before the records at which the last loop was left. Until then a commit of offsets can still confirm them.
   *
   * @throws MoldauError INVALID_ARGUMENT once for each {@link LEFT_COUNT_MAX} loops, so that a program can go on trying
   */
  putBack(): void {
    const reader = this.unconfirmed;
    this.#processing = undefined;
    if (reader === undefined) return;
    const offset = this.#processingOffset;
    reader.returnTo({ offset, leaderEpoch: this.#processingEpoch });
    this.uncommitted.putBack(reader, offset);
    this.#fetcher.restart(reader);
    const last = this.#leftAt.get(reader);
    const count = last?.offset === offset ? last.count + 1 : 1;
    this.#leftAt.set(reader, { offset, count });
    if (count % LEFT_COUNT_MAX !== 0) return;
    const { topic, partition } = reader;
    const message = `${count} loops in a row were left at offset ${offset} of ${topic}/${partition}, and the next one gets that record again: if it is processed, await consumer.commit() before you leave the loop`;
    throw new MoldauError('INVALID_ARGUMENT', message, { topic, partition });
  }

  /** Sets the position up to which the application has processed its current records. */
  processedUpTo(reader: PartitionReader, place: Place): void {
    if (this.#processing === reader) {
      this.#processingOffset = place.offset;
      this.#processingEpoch = place.leaderEpoch;
    }
    this.#taken.get(reader)?.processedUpTo(place);
  }

  /** The application requests more records, so the previous ones are processed, unless their loop was left. */
  takeBack(): void {
    if (this.unconfirmed === undefined) this.#processing = undefined;
    this.#isProcessingLost = false;
  }

  /** Returns the position up to which all records are processed. */
  processed(reader: PartitionReader): Place | undefined {
    return this.#processing === reader ? this.#processingPlace : this.delivered(reader);
  }

  /** Returns the offset of the next record to deliver. */
  position(reader: PartitionReader): Offset {
    return this.unconfirmed === reader ? this.#processingOffset : reader.position;
  }

  /** Returns the position after the records that a loop got and has not put back, or that a run has processed. */
  delivered(reader: PartitionReader): Place | undefined {
    if (this.unconfirmed === reader) return this.#processingPlace;
    return this.#taken.get(reader)?.place ?? reader.place;
  }

  /** Remembers that a run has taken the record at this position. */
  take(reader: PartitionReader, before: Place): TakenRecord {
    const record = { reader, before, isProcessed: false, isBusy: false, isDropped: false };
    const taken = this.#taken.get(reader) ?? new TakenRecords();
    taken.add(record);
    this.#taken.set(reader, taken);
    return record;
  }

  /** Number of records of a partition that a run has taken, from the first unprocessed one on. */
  takenCount(reader: PartitionReader): number {
    return this.#taken.get(reader)?.count ?? 0;
  }

  /** Must be called after a taken record of the partition has changed. */
  settled(reader: PartitionReader): void {
    this.#taken.get(reader)?.trim();
  }

  end(): void {
    this.#fetcher.end();
  }

  get #processingPlace(): Place {
    return { offset: this.#processingOffset, leaderEpoch: this.#processingEpoch };
  }

  #moveTo(reader: PartitionReader, place: Place): void {
    reader.returnTo(place);
    this.restart(reader);
  }

  #drop(reader: PartitionReader): void {
    const taken = this.#taken.get(reader);
    if (taken === undefined) return;
    taken.drop();
    this.#taken.delete(reader);
    this.#dropped = [...this.#dropped, { reader, taken }].filter((each) => each.taken.isBusy);
  }
}
