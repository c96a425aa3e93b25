import type { NodeId, Offset, Timer, TopicId } from '@moldau/base';
import type { AbortedTransaction } from '@moldau/log';
import type { Access } from '../access/authorization/access.ts';
import { ConsumerReads } from '../partitions/consumer-reads.ts';
import { HistoryUnavailable } from '../partitions/history.ts';
import { LogCursor } from '../partitions/log-cursor.ts';
import type { Partition, PartitionReader, ReadFrom } from '../partitions/partition.ts';
import { notLedHere } from '../requests/leadership.ts';
import { type FetchRejection, interruption, readableEnd, readFault, startFetch } from '../requests/reading/fetch.ts';
import { ReadReplicas } from '../requests/reading/read-replicas.ts';
import type { TurnTask } from '../turn.ts';
import { withoutBareGaps } from './bare-gaps.ts';
import type { WantedPartition } from './fetch-sessions.ts';
import { hasKafkaListener, type KafkaContext, topicFor } from './kafka-context.ts';
import type { KafkaCall } from './kafka-handler.ts';
import type { ResponseRoom } from './response-bytes.ts';

// One Fetch request: reads what is available; if that is too little, waits for more records until there is enough or
// the time is up.
//
//   reading ──enough, or nothing to wait for──> answered
//      │ └──too little──> waiting ──new records──> reading
//      └──connection closed──> finished without a response
//
// A response never exceeds the client's limit, except for its first batch, which is included at any size. Otherwise a
// client with a limit on what it receives, such as librdkafka, would lose its connection again and again over the same
// response.
//
// Room in the budget of responses is taken when a read begins, so a request that only waits holds none.
//
// A disk read that has started is waited for. Otherwise a consumer that lags on one partition would always be answered
// from another partition that is in memory. The same holds for the cache of the bucket, but a download holds up no other
// partition. It goes on after the response, and a later request finds it in the cache.

/** Maximum wait for records, in ms. After it the response is empty, and the client asks again. */
const WAIT_MS_MAX = 60_000;
/** Extra time for a disk read that has not finished when the wait ends, in ms. */
const READ_GRACE_MS = 10_000;
/** Time after which a read of the bucket's cache counts as a download. */
const BUCKET_PATIENCE_MS = 10;
/** Memory that one partition of a waiting request takes. */
const PARTITION_BYTES = 512;

export interface FetchBounds {
  /** Rack of the consumer; empty if unknown. */
  readonly rackId: string;
  readonly waitMs: number;
  readonly bytesMin: number;
  readonly bytesMax: number;
  /** Only records of ended transactions are read. */
  readonly isCommittedOnly: boolean;
  /** Further partitions may be added while the request waits. */
  readonly isInSession: boolean;
  /** The reader copies the partitions: it holds their tombstones and markers, and learns how far they are dropped. */
  readonly keepsTombstones: boolean;
}

/** One partition of the request, and the records read from it. */
export class PartitionFetch implements PartitionReader {
  readonly wanted: WantedPartition;
  readonly topicId: TopicId;
  readonly #owner: Fetching;
  readonly partition: Partition | undefined;
  /** The replica that the consumer should read from. It is named in the response in place of records (KIP-392). */
  readonly readInstead: NodeId | undefined;
  /** The clean offset before the first read, for a reader that keeps tombstones. */
  readonly cleanOffset: Offset | undefined;
  readonly parts: Uint8Array[] = [];
  /** By the offset of the marker. Several reads may return the same transaction. */
  readonly aborted: Map<Offset, AbortedTransaction> = new Map();
  bytes = 0;
  /** Number of offsets that the parts span. */
  offsets = 0;
  /** The next batch is too large for the rest of the response. */
  doesNotFit = false;
  /** The last read returned the next batch whatever its size, if there was one. */
  tookAnySize = false;
  refused: FetchRejection | undefined;
  #cursor: LogCursor | undefined;

  constructor(
    owner: Fetching,
    wanted: WantedPartition,
    at: { topicId: TopicId; readInstead?: NodeId | undefined; cleanOffset?: Offset | undefined } & ReturnType<
      typeof startFetch
    >,
  ) {
    this.#owner = owner;
    this.wanted = wanted;
    this.topicId = at.topicId;
    this.refused = at.kind === 'rejected' ? at : undefined;
    this.partition = at.kind === 'rejected' ? undefined : at.partition;
    this.readInstead = at.readInstead;
    this.cleanOffset = at.cleanOffset;
  }

  get cursor(): LogCursor {
    if (this.#cursor !== undefined) return this.#cursor;
    this.#cursor = this.#owner.cursorOf(this);
    return this.#cursor;
  }

  get position(): number {
    return this.#cursor?.position ?? this.wanted.offset;
  }

  /** The batches of the response. */
  get records(): readonly Uint8Array[] {
    return this.#owner.recordsOf(this);
  }

  /** Whether the response has only offsets, and nothing else can follow before the replica changes. */
  isIdle(isCommittedOnly: boolean): boolean {
    const { partition, wanted } = this;
    if (partition === undefined || this.refused !== undefined || this.readInstead !== undefined) return false;
    return this.bytes === 0 && wanted.offset >= readableEnd(partition, isCommittedOnly);
  }

  moved(): void {
    this.#owner.dirty(this);
  }

  leadershipEnded(): void {
    this.fail({ kind: 'rejected', code: 'NOT_LEADER_OR_FOLLOWER', message: 'the leader has changed' });
    this.#owner.dirty(this);
  }

  /** Rejects the partition. Records that were already read stay valid, so then the response contains those. */
  fail(rejected: FetchRejection): void {
    if (this.bytes === 0) this.refused ??= rejected;
  }

  close(): void {
    this.#cursor?.close();
    this.partition?.removeConsumer(this);
  }
}

export class Fetching implements TurnTask {
  queued = false;
  readonly partitions: PartitionFetch[];
  readonly #context: KafkaContext;
  readonly #call: KafkaCall;
  readonly #access: Access;
  readonly #from: ReadFrom;
  readonly #replicas: ReadReplicas;
  readonly #bounds: Omit<FetchBounds, 'rackId'>;
  readonly #reads: ConsumerReads<PartitionFetch>;
  readonly #room: ResponseRoom;
  /** The limit of the client, or that of the budget when it was last asked. */
  #bytesMax = 0;
  /** Partitions whose disk read is running or queued, with the maximum bytes that it may return. */
  readonly #pending = new Map<PartitionFetch, number>();
  /** A batch did not fit beside the disk reads in progress. It is tried again when they have finished. */
  #isHeldBack = false;
  #dirty = new Set<PartitionFetch>();
  #added: WantedPartition[] = [];
  #bytes = 0;
  #isLate = false;
  #timer: Timer | undefined;
  #patience: Timer | undefined;
  #waitsForBucket = true;
  #done: (() => void) | undefined;
  #isClosed = false;

  constructor(context: KafkaContext, call: KafkaCall, wanted: readonly WantedPartition[], bounds: FetchBounds) {
    this.#context = context;
    this.#call = call;
    this.#access = context.authorizer.admit(call);
    this.#from = call.apiVersion >= ANY_REPLICA_FROM_VERSION ? 'any replica' : 'leader';
    this.#replicas = new ReadReplicas(context.requests, bounds.rackId, hasKafkaListener);
    this.#room = call.roomForRecords(() => this.#roomCame());
    const bytesMax = Math.max(1, bounds.bytesMax);
    const { isCommittedOnly, isInSession, keepsTombstones } = bounds;
    const waitMs = Math.max(0, Math.min(bounds.waitMs, WAIT_MS_MAX));
    this.#bounds = {
      waitMs,
      bytesMax,
      bytesMin: Math.min(bounds.bytesMin, bytesMax),
      isCommittedOnly,
      isInSession,
      keepsTombstones,
    };
    this.#reads = new ConsumerReads(context.requests, (partition) => this.dirty(partition));
    call.hold(wanted.length * PARTITION_BYTES);
    this.partitions = wanted.map((each) => this.#open(each));
  }

  /** Total size of the records that were read. */
  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Returns `undefined` if the records are available at once, else a promise that resolves when the response is ready.
   */
  run(): Promise<void> | undefined {
    this.#readAll(this.partitions);
    if (this.#isEnough()) {
      this.#close();
      return undefined;
    }
    // Register with the partitions only now: most requests find their records at once and never need to.
    for (const each of this.partitions) each.partition?.addConsumer(each);
    this.#call.onClose(() => this.#finish());
    this.#timer = this.#context.timers.after(this.#bounds.waitMs, () => this.#late());
    return new Promise((resolve) => {
      this.#done = resolve;
    });
  }

  /** Adds a partition to a request that waits. It is read at the end of the turn. */
  add(wanted: WantedPartition): void {
    if (this.#isClosed) return;
    this.#added.push(wanted);
    this.#context.requests.turn.send(this);
  }

  dirty(partition: PartitionFetch): void {
    if (this.#isClosed) return;
    this.#dirty.add(partition);
    this.#context.requests.turn.send(this);
  }

  recordsOf({ parts }: PartitionFetch): readonly Uint8Array[] {
    // A reader that copies the partition needs its batches as they are.
    return this.#bounds.keepsTombstones ? parts : withoutBareGaps(parts, this.#context.requests.checksum);
  }

  cursorOf(of: PartitionFetch): LogCursor {
    const { partition } = of;
    if (partition === undefined) throw new Error('a rejected partition is not read');
    const fault = (error: unknown): void => {
      this.#endRead(of);
      if (error instanceof HistoryUnavailable && partition.leader !== undefined) {
        partition.holdConsumers();
        this.#passOverBucket();
        return;
      }
      of.fail(readFault(this.#context.requests, partition, error));
      this.dirty(of);
    };
    const on = { read: () => this.dirty(of), fault };
    return new LogCursor(partition.history, of.wanted.offset, on, { withAborted: this.#bounds.isCommittedOnly });
  }

  runTurn(): void {
    if (this.#isClosed) return;
    const dirty = this.#dirty;
    this.#dirty = new Set();
    for (const wanted of this.#added.splice(0)) {
      this.#call.hold(PARTITION_BYTES);
      const added = this.#open(wanted);
      added.partition?.addConsumer(added);
      this.partitions.push(added);
      dirty.add(added);
    }
    this.#readAll(dirty);
    if (this.#isHeldBack && this.#pending.size === 0) {
      this.#isHeldBack = false;
      this.#readAll(this.partitions);
    }
    if (this.#isEnough()) this.#finish();
  }

  #open(wanted: WantedPartition): PartitionFetch {
    const usesIds = this.#call.apiVersion >= TOPIC_IDS_FROM_VERSION;
    const { requests } = this.#context;
    const topic = topicFor(requests, this.#access, 'consume', usesIds ? { topicId: wanted.topicId } : wanted);
    if ('code' in topic)
      return new PartitionFetch(this, wanted, { topicId: wanted.topicId, kind: 'rejected', ...topic });
    const { topicId } = topic;
    const { partition, offset, leaderEpoch, lastFetchedEpoch } = wanted;
    const from = this.#from;
    const start = startFetch(requests, this.#access, {
      topicId,
      partition,
      offset,
      leaderEpoch,
      lastFetchedEpoch,
      from,
    });
    if (start.kind === 'rejected') return new PartitionFetch(this, wanted, { topicId, ...start });
    start.partition.counters.fetchRequests++;
    const readInstead = this.#replicas.choose(start.partition, offset);
    const { keepsTombstones } = this.#bounds;
    if (keepsTombstones) start.partition.holdTombstones(offset);
    const cleanOffset = keepsTombstones ? start.partition.history.purge.cleanOffset : undefined;
    return new PartitionFetch(this, wanted, { topicId, readInstead, cleanOffset, ...start });
  }

  #readAll(partitions: Iterable<PartitionFetch>): void {
    this.#bytesMax = Math.min(this.#bounds.bytesMax, this.#room.bytesMax());
    if (this.#bytesMax === 0) {
      // A request without room must not keep the disk reads that it was granted from others.
      for (const partition of this.partitions) this.#endRead(partition);
    } else {
      for (const partition of partitions) {
        if (this.#isFull()) break;
        this.#read(partition);
      }
    }
    let bytes = this.#bytes;
    for (const reading of this.#pending.values()) bytes += reading;
    this.#room.hold(bytes);
  }

  #roomCame(): void {
    if (this.#bytesMax === 0) for (const partition of this.partitions) this.dirty(partition);
  }

  #read(of: PartitionFetch): void {
    while (!this.#isFull() && this.#readOnce(of) && this.#bytes < this.#bounds.bytesMin);
  }

  /** Reads the next batches of a partition. Returns whether there may be more. */
  #readOnce(of: PartitionFetch): boolean {
    const { partition, wanted } = of;
    if (of.refused !== undefined || of.readInstead !== undefined || of.doesNotFit) return false;
    if (partition === undefined) return false;
    if (!partition.servesReads(this.#from)) {
      this.#endRead(of);
      of.fail({
        kind: 'rejected',
        ...notLedHere(this.#context.requests, { topicId: of.topicId, partition: wanted.partition }),
      });
      return false;
    }
    const [ownRoom, room] = [wanted.bytesMax - of.bytes, this.#roomFor(of)];
    const bytesMax = Math.min(ownRoom, room);
    const end = readableEnd(partition, this.#bounds.isCommittedOnly);
    if (bytesMax <= 0 || of.position >= end) {
      this.#endRead(of);
      if (of.position < end && room < ownRoom) this.#holdBack(of);
      return false;
    }
    const ended = interruption(this.#access, partition, of.position);
    if (ended !== undefined) {
      this.#endRead(of);
      of.fail(ended);
      return false;
    }
    const minOneBatch = this.#bytes === 0 && [...this.#pending.values()].every((bytes) => bytes === 0);
    // A disk read keeps the limits that it began with.
    if (!of.cursor.onDisk) of.tookAnySize = minOneBatch;
    const from = of.cursor.position;
    const isEvicted = partition.history.isEvicted(from);
    // A read of the bucket has at least one batch, and may have lost its room.
    const isTooLarge = isEvicted && of.cursor.readBytes > bytesMax;
    if (isTooLarge && !minOneBatch && !(of.tookAnySize && this.#pending.has(of))) {
      this.#endRead(of);
      if (this.#bytes > 0) of.doesNotFit = true;
      else this.#isHeldBack = true;
      return false;
    }
    const read = this.#reads.take(of, partition, end, bytesMax, minOneBatch);
    if (read === 'held' || (read === 'later' && isEvicted && !this.#waitsForBucket)) {
      this.#pending.delete(of);
      return false;
    }
    if (read === 'later') {
      if (isEvicted) this.#patience ??= this.#context.timers.after(BUCKET_PATIENCE_MS, () => this.#passOverBucket());
      // A read that is only queued does not take room in the response yet.
      this.#pending.set(of, of.cursor.onDisk ? this.#pending.get(of) || bytesMax : 0);
      return false;
    }
    this.#pending.delete(of);
    if (read === undefined) {
      if (of.tookAnySize) return false;
      // Meanwhile the other partitions turned out to have nothing: read again, whatever the size.
      if (minOneBatch) return true;
      this.#holdBack(of);
      return false;
    }
    of.parts.push(...read.parts);
    for (const each of read.aborted ?? []) of.aborted.set(each.markerOffset, each);
    of.bytes += read.bytes;
    of.offsets += read.nextOffset - from;
    this.#bytes += read.bytes;
    this.#call.whenSent(read.release);
    return true;
  }

  #passOverBucket(): void {
    this.#waitsForBucket = false;
    for (const each of this.#pending.keys())
      if (each.partition?.history.isEvicted(each.position)) this.#pending.delete(each);
    this.#context.requests.turn.send(this);
  }

  #endRead(of: PartitionFetch): void {
    this.#pending.delete(of);
    this.#reads.end(of);
  }

  /** Without disk reads in progress, the batch will not fit later either. */
  #holdBack(of: PartitionFetch): void {
    if (this.#pending.size > 0) this.#isHeldBack = true;
    else of.doesNotFit = true;
  }

  #roomFor(of: PartitionFetch): number {
    let room = this.#bytesMax - this.#bytes;
    for (const [other, bytes] of this.#pending) if (other !== of) room -= bytes;
    return room;
  }

  #isFull(): boolean {
    return this.#bytes > 0 && this.#bytes >= this.#bytesMax;
  }

  #isEnough(): boolean {
    if (this.#isFull()) return true;
    if (this.#pending.size > 0) return false;
    if (this.#bytes >= this.#bounds.bytesMin || this.#isLate || this.#bounds.waitMs === 0) return true;
    const hasNews = ({ refused, readInstead, doesNotFit }: PartitionFetch): boolean =>
      refused !== undefined || readInstead !== undefined || doesNotFit;
    return (this.partitions.length === 0 && !this.#bounds.isInSession) || this.partitions.some(hasNews);
  }

  #late(): void {
    this.#isLate = true;
    if (this.#isEnough()) this.#finish();
    else this.#timer = this.#context.timers.after(READ_GRACE_MS, () => this.#finish());
  }

  #finish(): void {
    if (this.#isClosed) return;
    this.#close();
    this.#done?.();
  }

  #close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#patience?.cancel();
    for (const each of this.partitions) each.close();
    this.#reads.close();
    this.#pending.clear();
    this.#room.hold(this.#bytes);
    this.#dirty.clear();
  }
}

const TOPIC_IDS_FROM_VERSION = 13;
/** First version with a preferred read replica, so that a consumer can read from a follower (KIP-392). */
const ANY_REPLICA_FROM_VERSION = 11;
