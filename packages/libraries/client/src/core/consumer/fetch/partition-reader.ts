import { assert, type Checksum, Fifo, type LeaderEpoch, MalformedBytesError, type Offset } from '@moldau/base';
import type { AbortedTransaction } from '@moldau/proto';
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  type BatchRecord,
  batchEndOffset,
  type CompressionPorts,
  compressionCodec,
  decompressedRecords,
  isChecksumRight,
  isControl,
  readRecords,
  splitBatches,
} from '@moldau/records';
import { LogTruncatedError, MoldauError } from '../../base/errors.ts';
import { partitionKey } from '../../base/partition-name.ts';
import { AbortedRecords } from './aborted-records.ts';
import { PassedEpochs } from './passed-epochs.ts';
import type { StartFrom } from './start-position.ts';

type Content =
  | { readonly kind: 'compressed' | 'decompressing' }
  | { readonly kind: 'records'; readonly bytes: Uint8Array }
  /** The error is thrown when the batch is to be read. */
  | { readonly kind: 'unreadable'; readonly reason: unknown };

/** A received batch that was not completely delivered. */
interface WaitingBatch {
  readonly header: BatchHeader;
  /** The batch as received. Its size counts for the prefetch limit. */
  readonly bytes: Uint8Array;
  /** The records of the batch. Compressed ones are decompressed in the background, before they are needed. */
  content: Content;
  /** Decoded when the batch is read. */
  records: readonly BatchRecord[] | undefined;
  recordNext: number;
  /** Whether its next records are being validated. */
  isSuspended?: boolean;
}

/** Number of batches of a partition that are decompressed: the current one and the next. */
const DECOMPRESSED_AHEAD = 2;

/** Position in a partition: the next offset, and the leader epoch of the record before it (-1 if it is unknown). */
export interface Place {
  readonly offset: Offset;
  readonly leaderEpoch: LeaderEpoch;
}

/** Called for a skipped batch whose checksum is right and whose records cannot be read, with the offset after it. */
export type OnUnreadable = (error: MoldauError, endOffset: Offset) => void;

/** Result of receiving records. */
export type PushVerdict = 'taken' | 'corrupt';

/**
 * One assigned partition: its received records, and the positions of delivery and of receipt. Each position includes
 * the leader epoch of the batch before it. With that the leader checks whether its log is still the one that was read
 * (KIP-320).
 */
export class PartitionReader {
  readonly topic: string;
  readonly partition: number;
  /** Its `partitionKey`, for code that needs it with each record. */
  readonly key: string;
  /** Start position, until its offset is known. */
  start: StartFrom | undefined;
  /** The leader epoch of the record before a {@link start} that is an offset; -1 if it is unknown. */
  startEpoch: LeaderEpoch = -1;
  position: Offset = 0;
  /** No record at or after this offset is delivered. */
  end: Offset = Infinity;
  highWatermark: Offset = -1;
  logStartOffset: Offset = -1;
  paused = false;
  /** Whether delivery is stopped, because the partition was just assigned or is about to be given up. */
  withheld = false;
  /** Whether delivery is stopped until the group has stored the position. */
  isUnstored = false;
  /** The reader needs no tombstone below this offset. Undefined until it has heard from the log at its start. */
  cleanOffset: Offset | undefined;
  /** Id of the topic. A topic that was created again under the same name has another id. */
  topicId = '';
  /** Id of the topic from which records were received since the position was set. */
  receivedTopicId: string | undefined;
  /** Error that ended the fetching. It is thrown when all received records are delivered. A seek clears it. */
  failure: MoldauError | undefined;
  /** Whether the broker has yet to compare the epoch of the start with its log. Even a reader at its end waits for that. */
  isUnchecked = false;
  /** The start that was asked for, until a record is delivered. */
  #askedStart: StartFrom | undefined;
  /** No delivered record lies between this offset and {@link position}. */
  #recordsEnd: Offset = 0;
  #positionEpoch: LeaderEpoch = -1;
  readonly #passedEpochs = new PassedEpochs();
  #receiveOffset: Offset = 0;
  #receiveEpoch: LeaderEpoch = -1;
  #waiting = new Fifo<WaitingBatch>();
  #waitingBytes = 0;
  /** The position at the last failover. Places up to it have the leader epochs of another cluster. */
  #movedAt: Offset = -1;
  readonly #onUnreadable: OnUnreadable | undefined;

  /** @param options `onUnreadable`: without it such a batch is thrown, and not passed */
  constructor(
    topic: string,
    partition: number,
    options: { readonly start: StartFrom; readonly onUnreadable?: OnUnreadable | undefined },
  ) {
    this.topic = topic;
    this.partition = partition;
    this.key = partitionKey(this);
    this.start = options.start;
    this.#askedStart = options.start;
    this.#onUnreadable = options.onUnreadable;
  }

  /** Leader epoch of the batch before {@link position}; -1 if nothing was read. */
  get positionEpoch(): LeaderEpoch {
    return this.#positionEpoch;
  }

  /** Returns the leader epoch of the record before an offset up to {@link position}; -1 if it is unknown. */
  epochBefore(offset: Offset): LeaderEpoch {
    const { place } = this;
    if (place?.offset === offset) return place.leaderEpoch;
    if (!this.hasPosition || offset > this.position) return -1;
    return this.#passedEpochs.before(offset) ?? this.#positionEpoch;
  }

  get receiveOffset(): Offset {
    return this.#receiveOffset;
  }

  /** Leader epoch of the batch before {@link receiveOffset}; -1 if nothing was read. */
  get receiveEpoch(): LeaderEpoch {
    return this.#receiveEpoch;
  }

  /** Whether {@link position} is known. It is not while the start is being looked up. */
  get hasPosition(): boolean {
    return this.start === undefined || this.hasWaiting;
  }

  /** Whether all records before {@link end} are delivered. */
  get isAtEnd(): boolean {
    return this.position >= this.end && this.hasPosition && !this.isUnchecked;
  }

  /** Whether all records before {@link end} are received, so that nothing remains to be fetched. */
  get hasReceivedAll(): boolean {
    return this.start === undefined && this.#receiveOffset >= this.end && !this.isUnchecked;
  }

  /** Whether nothing is left to read, and only the check of the epoch keeps it from its end. */
  get awaitsCheck(): boolean {
    return this.isUnchecked && this.#receiveOffset >= this.end;
  }

  /** Position after all delivered records; undefined while it is unknown. */
  get place(): Place | undefined {
    if (this.hasPosition) return { offset: this.position, leaderEpoch: this.#positionEpoch };
    return typeof this.start === 'bigint' ? { offset: Number(this.start), leaderEpoch: this.startEpoch } : undefined;
  }

  /**
   * The start that can be looked up again without a loss: the reader has no record yet, and was to begin with whichever
   * the log still has.
   */
  get unreadStart(): StartFrom | undefined {
    const start = this.#askedStart;
    return !this.hasWaiting && (start === 'earliest' || typeof start === 'object') ? start : undefined;
  }

  /**
   * Moves a place after the last delivered record over the markers, and the aborted and skipped records that follow it. A
   * position before them would look like a loss once retention or compaction has removed them.
   */
  pastMarkers(place: Place): Place {
    if (this.start !== undefined || place.offset < this.#recordsEnd || place.offset > this.position) return place;
    let past = place.offset < this.position ? { offset: this.position, leaderEpoch: this.#positionEpoch } : place;
    for (const { header, records, recordNext } of this.#waiting) {
      if (!isControl(header) && recordNext !== records?.length) break;
      const offset = batchEndOffset(header);
      if (offset > past.offset) past = { offset, leaderEpoch: header.leaderEpoch };
    }
    return past;
  }

  get waitingBytes(): number {
    return this.#waitingBytes;
  }

  get hasWaiting(): boolean {
    return this.#waiting.length > 0;
  }

  /** Whether the next batch can be read. */
  get isReady(): boolean {
    return this.#waiting.first !== undefined && isReadable(this.#waiting.first);
  }

  /** Whether delivery is stopped. */
  get isHeld(): boolean {
    return this.paused || this.withheld || this.isUnstored || this.isAtEnd;
  }

  /** Whether {@link failure} is the next thing to deliver. */
  get isFailureDue(): boolean {
    return this.failure !== undefined && !this.hasWaiting && !this.isHeld;
  }

  /** Continues at another position. Received records are dropped. Only with an epoch does that resume an earlier read. */
  seek(to: StartFrom, leaderEpoch: LeaderEpoch = -1): void {
    if (leaderEpoch < 0) this.cleanOffset = undefined;
    this.start = to;
    this.#askedStart = to;
    this.startEpoch = leaderEpoch;
    this.failure = undefined;
    this.#drop();
  }

  /** Continues at a position that it has had. */
  returnTo({ offset, leaderEpoch }: Place): void {
    const { failure, cleanOffset } = this;
    const isOfOldCluster = offset <= this.#movedAt;
    this.seek(BigInt(offset));
    this.cleanOffset = cleanOffset;
    this.startAt(offset, isOfOldCluster ? -1 : leaderEpoch);
    // Without an epoch, no leader would find the loss again.
    if (isOfOldCluster && failure instanceof LogTruncatedError) this.failure = failure;
  }

  /** Continues in another cluster, which has the same records below `point`. Received records are dropped. */
  failedOver(point: Offset): void {
    const { topic, partition, place } = this;
    this.highWatermark = -1;
    this.logStartOffset = -1;
    if (place === undefined) return;
    this.#movedAt = place.offset;
    this.returnTo(place);
    if (place.offset <= point) return;
    const message = `the log lost records before offset ${place.offset} that were delivered: the cluster that has taken over has the same records up to offset ${point}; seek to continue`;
    this.failure ??= new LogTruncatedError(message, { topic, partition, divergentOffset: BigInt(point) });
  }

  /**
   * Sets the offset at which reading starts. With an epoch, the leader checks whether its log is still the one that was
   * read.
   */
  startAt(offset: Offset, leaderEpoch: LeaderEpoch = -1): void {
    this.start = undefined;
    this.receivedTopicId = undefined;
    this.#receiveOffset = offset;
    this.#receiveEpoch = leaderEpoch;
    this.isUnchecked = leaderEpoch >= 0;
    this.#passedEpochs.restart(this.hasWaiting ? Math.max(offset, this.position) : offset);
    // Records received before a reset are delivered first, and the position follows them.
    if (this.hasWaiting) return;
    this.position = offset;
    this.#recordsEnd = offset;
    this.#positionEpoch = leaderEpoch;
  }

  /**
   * Takes whole batches from the leader. The first one may start before the requested offset. Corrupt bytes are dropped.
   * Records of `aborted` transactions are skipped.
   */
  receive(bytes: Uint8Array, checksum: Checksum, aborted: readonly AbortedTransaction[] = []): PushVerdict {
    const batches = splitOrNothing(bytes);
    if (batches === undefined) return 'corrupt';
    if (batches.some(({ header, position }) => !isChecksumRight(bytes, header, checksum, position))) return 'corrupt';
    const skipped = abortedOrNothing(bytes, batches, aborted);
    if (skipped === undefined) return 'corrupt';
    for (const { header, position } of batches) {
      if (batchEndOffset(header) <= this.#receiveOffset) continue;
      // The application gets these bytes, so they must be a plain Uint8Array and not a Buffer.
      const own = new Uint8Array(bytes.buffer, bytes.byteOffset + position, header.sizeBytes);
      const isSkipped = skipped.has(header);
      const isPlain = isSkipped || compressionCodec(header) === 0;
      const content: Content = isPlain
        ? { kind: 'records', bytes: own.subarray(BATCH_HEADER_BYTES) }
        : { kind: 'compressed' };
      this.#waiting.push({ header, bytes: own, content, records: isSkipped ? NO_RECORDS : undefined, recordNext: 0 });
      this.#waitingBytes += header.sizeBytes;
      this.#receiveOffset = batchEndOffset(header);
      this.#receiveEpoch = header.leaderEpoch;
    }
    return 'taken';
  }

  /**
   * Skips the first batch with a wrong checksum, and takes those before it. Without such a batch it skips all. Returns false
   * if the headers cannot be read.
   */
  skipCorrupt(bytes: Uint8Array, checksum: Checksum, aborted: readonly AbortedTransaction[]): boolean {
    const batches = splitOrNothing(bytes) ?? [];
    const bad = batches.find(({ header, position }) => !isChecksumRight(bytes, header, checksum, position));
    const last = bad ?? batches.at(-1);
    if (last === undefined) return false;
    // The damage may be in the header's own end offset.
    const end = batches[batches.indexOf(last) + 1]?.header.baseOffset ?? batchEndOffset(last.header);
    if (end <= this.#receiveOffset) return false;
    if (bad !== undefined && bad.position > 0) this.receive(bytes.subarray(0, bad.position), checksum, aborted);
    this.#receiveOffset = Math.max(end, this.#receiveOffset);
    this.#passSkipped();
    return true;
  }

  /** Drops the received records, so that they are fetched again. */
  dropUndelivered(): void {
    this.#drop();
    this.#receiveOffset = this.position;
    this.#receiveEpoch = this.#positionEpoch;
  }

  /**
   * Handles a diverging log: the leader does not have the record before {@link receiveOffset} with the epoch that was
   * read. Up to `endOffset` it has the records written until `epoch` (-1: it has no epoch that old).
   *
   * - `again`: undelivered records were dropped; fetch from the delivered position.
   * - `unchecked`: fetch again without the epoch.
   * - `truncated`: the log lost records that were delivered.
   */
  diverged(epoch: LeaderEpoch, endOffset: Offset): 'again' | 'unchecked' | 'truncated' {
    if (epoch >= 0 && endOffset < this.position) return 'truncated';
    const undelivered = this.#receiveOffset !== this.position || this.#receiveEpoch !== this.#positionEpoch;
    this.dropUndelivered();
    if (undelivered) return 'again';
    if (epoch >= 0) return 'truncated';
    // Retention removes epochs with their last record, so a missing epoch is no proof of a loss. The range of offsets decides.
    this.#positionEpoch = -1;
    this.#receiveEpoch = -1;
    this.isUnchecked = false;
    this.#passedEpochs.restart(this.position);
    return 'unchecked';
  }

  /**
   * Returns where the delivered records differ from a log in which `epoch` ends at `endOffset`. After two unclean
   * elections, that log can have more records of the epoch than the one that was read.
   */
  divergence(epoch: LeaderEpoch, endOffset: Offset): Pick<LogTruncatedError, 'divergentOffset' | 'isUpperBound'> {
    const own =
      epoch < this.#positionEpoch
        ? this.#passedEpochs.endOf(epoch)
        : { epoch: this.#positionEpoch, end: this.position };
    // The epoch -1 ends where the reader began.
    const isUpperBound = own.epoch !== epoch && own.epoch !== -1;
    return { divergentOffset: BigInt(Math.min(endOffset, own.end, this.position)), isUpperBound };
  }

  /** Decompresses the next batches. Calls `ready` when one can be read, or has failed. */
  prepare(ports: CompressionPorts, ready: () => void): void {
    for (let index = 0; index < DECOMPRESSED_AHEAD; index++) {
      const batch = this.#waiting.at(index);
      if (batch?.content.kind !== 'compressed') continue;
      batch.content = { kind: 'decompressing' };
      const done = (content: Content): void => {
        batch.content = content;
        ready();
      };
      decompressedRecords(ports, batch.bytes, batch.header).then(
        (bytes) => done({ kind: 'records', bytes }),
        (reason: unknown) => done({ kind: 'unreadable', reason }),
      );
    }
  }

  /**
   * Returns the next record of the current batch without passing it. Returns undefined at the end of the batch, which
   * is then removed, at {@link end}, and when no batch can be read.
   *
   * @throws MoldauError CORRUPT_MESSAGE
   */
  peek(): BatchRecord | undefined {
    for (;;) {
      const batch = this.#waiting.first;
      if (batch === undefined || !isReadable(batch)) return undefined;
      if (batch.header.baseOffset >= this.end) return this.#stopAtEnd();
      batch.records ??= this.#read(batch);
      while (batch.recordNext < batch.records.length) {
        const record = batch.records[batch.recordNext];
        if (record !== undefined && record.offset >= this.position)
          return record.offset < this.end ? record : this.#stopAtEnd();
        batch.recordNext++;
      }
      this.#waiting.shift();
      this.#waitingBytes -= batch.header.sizeBytes;
      this.#advance(Math.max(this.position, batchEndOffset(batch.header)), batch.header.leaderEpoch);
      this.#passSkipped();
      // A batch without records ends no delivery, so the next one follows at once.
      if (batch.records.length > 0) return undefined;
    }
  }

  /** Moves past the record that {@link peek} returned. */
  pass(record: BatchRecord, isDelivered = true): void {
    const batch = this.#waiting.first;
    assert(batch?.records?.[batch.recordNext] === record, 'the record that is passed is the next one');
    batch.recordNext++;
    this.#askedStart = undefined;
    if (isDelivered) this.#recordsEnd = record.offset + 1;
    this.#advance(record.offset + 1, batch.header.leaderEpoch);
  }

  /**
   * Makes the current batch unreadable until `resume` is called, and returns some records after the one that
   * {@link peek} returned. A seek ends the suspension with the batch.
   */
  suspend(followingMax: number): { readonly following: readonly BatchRecord[]; readonly resume: () => void } {
    const batch = this.#waiting.first;
    assert(batch?.records !== undefined, 'a batch is suspended while it is read');
    batch.isSuspended = true;
    const resume = (): void => {
      batch.isSuspended = false;
    };
    return { following: batch.records.slice(batch.recordNext + 1, batch.recordNext + 1 + followingMax), resume };
  }

  /** Whether the current batch has more records before {@link end}. */
  get inBatch(): boolean {
    const batch = this.#waiting.first;
    const next = batch?.records?.[batch.recordNext];
    return next !== undefined && next.offset < this.end;
  }

  /** Compaction may have removed the last records before the end, so a later record is what shows the end. */
  #stopAtEnd(): undefined {
    this.position = Math.max(this.position, this.end);
    return undefined;
  }

  /** Moves the position over the offsets that a reset or a corrupt batch has skipped, once all before them is delivered. */
  #passSkipped(): void {
    if (this.hasWaiting || this.start !== undefined || this.#receiveOffset <= this.position) return;
    this.position = this.#receiveOffset;
    this.#positionEpoch = this.#receiveEpoch;
    this.#passedEpochs.restart(this.position);
  }

  #advance(position: Offset, epoch: LeaderEpoch): void {
    if (epoch !== this.#positionEpoch) this.#passedEpochs.pass(this.#positionEpoch, this.position);
    this.position = position;
    this.#positionEpoch = epoch;
  }

  #read(batch: WaitingBatch): readonly BatchRecord[] {
    try {
      return contentOf(this, batch);
    } catch (error) {
      const isUnreadable = error instanceof MoldauError && error.code === 'CORRUPT_MESSAGE';
      if (!isUnreadable || this.#onUnreadable === undefined) throw error;
      this.#onUnreadable(error, batchEndOffset(batch.header));
      return NO_RECORDS;
    }
  }

  #drop(): void {
    this.#waiting = new Fifo();
    this.#waitingBytes = 0;
  }
}

/** Returns undefined if the bytes are no whole batches. */
export function splitOrNothing(bytes: Uint8Array): ReturnType<typeof splitBatches> | undefined {
  try {
    return splitBatches(bytes);
  } catch (error) {
    if (error instanceof MalformedBytesError) return undefined;
    throw error;
  }
}

const NO_RECORDS: readonly BatchRecord[] = [];
const NO_BATCHES: ReadonlySet<BatchHeader> = new Set();

/** Returns the batches of aborted transactions; undefined if a marker cannot be read. */
function abortedOrNothing(
  bytes: Uint8Array,
  batches: ReturnType<typeof splitBatches>,
  aborted: readonly AbortedTransaction[],
): ReadonlySet<BatchHeader> | undefined {
  if (aborted.length === 0) return NO_BATCHES;
  const records = new AbortedRecords(aborted);
  const isAborted = ({ header, position }: (typeof batches)[number]): boolean =>
    records.include(bytes.subarray(position, position + header.sizeBytes), header);
  try {
    return new Set(batches.filter(isAborted).map(({ header }) => header));
  } catch (error) {
    if (error instanceof MalformedBytesError) return undefined;
    throw error;
  }
}

function isReadable({ content, isSuspended }: WaitingBatch): boolean {
  return (content.kind === 'records' && isSuspended !== true) || content.kind === 'unreadable';
}

function contentOf({ topic, partition }: PartitionReader, { header, content }: WaitingBatch): readonly BatchRecord[] {
  if (isControl(header)) return NO_RECORDS;
  try {
    if (content.kind === 'unreadable') throw content.reason;
    assert(content.kind === 'records', 'a batch is read when it has been decompressed');
    return readRecords(content.bytes, header);
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
    // The checksum is right, so the producer wrote invalid records.
    const message = `the records of the batch at offset ${header.baseOffset} cannot be read (${error.message}): seek to ${batchEndOffset(header)} to continue after it, or set onBadRecord to 'skip'`;
    throw new MoldauError('CORRUPT_MESSAGE', message, { topic, partition, retriable: false, cause: error });
  }
}
