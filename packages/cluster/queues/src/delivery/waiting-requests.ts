import type { Denial, Offset } from '@moldau/base';
import { closedGroups, closesGroup } from '@moldau/metadata';
import { batchEndOffset } from '@moldau/records';
import { Permits } from '../rate/permits.ts';
import type { ShareNow } from '../state/record-locks.ts';
import type { SharePartition } from '../state/share-partition.ts';
import type { Claims } from './claims.ts';
import { LastAttempts } from './last-attempts.ts';
import type { Lease } from './lease.ts';
import type { RecordsRequest } from './records-request.ts';
import { type ShareContext, type ShareOwner, shareNow, shareRules } from './share-context.ts';
import { READ_BYTES_MAX, type ReadBatches, type ShareReader } from './share-reader.ts';

/** Size of a read, as a multiple of the expected size of the wanted records. Their sizes differ. */
const READ_AHEAD = 2;
/**
 * Longest time that a member waits for this partition's read, lease or permits before it asks other partitions. A disk
 * or a coordinator may hang.
 */
const HEAD_START_MS_MAX = 500;

type Owner = ShareOwner & { readonly state: SharePartition | undefined; readonly claims: Claims };

/**
 * The requests that wait for records of one share partition, in the order of their arrival. Only the first one causes a
 * read, so that no two requests read the same records. After the read it is asked again what it wants, because its client
 * may have gone or have enough from other partitions.
 */
export class WaitingRequests {
  readonly #context: ShareContext;
  readonly #owner: Owner;
  readonly #lease: Lease;
  readonly #reader: ShareReader;
  readonly #lastAttempts: LastAttempts;
  /**
   * The waiting requests, each with the time that the lease must cover. That time is fixed, so a slow write cannot
   * delay a request forever.
   */
  readonly #queue = new Map<RecordsRequest, number>();
  /** The permits of this partition; undefined until a rate limit needs some. */
  #permits: Permits | undefined;
  /** The read for which deliveries wait. */
  #reading: { readonly sinceMs: number; readonly isOfBucket: boolean } | undefined;
  /** Whether a read of the bucket takes so long that the records on the disk are delivered meanwhile. */
  #isBucketSlow = false;
  /** Whether the last read found no record to deliver. The next read of new records is then a large one. */
  #isSkipping = false;
  /** Whether the last read was for a delayed run that was restored from the stored state. */
  #hasReadRestored = false;
  /** The value of {@link isOutOfMemory} at the last check. */
  #wasOutOfMemory = false;
  /** Whether the queue was closed at the last attempt to serve a request. */
  #wasClosed = false;

  constructor(context: ShareContext, owner: Owner, lease: Lease, reader: ShareReader) {
    this.#context = context;
    this.#owner = owner;
    this.#lease = lease;
    this.#reader = reader;
    this.#lastAttempts = new LastAttempts(context, owner.key.groupId, owner);
  }

  get isEmpty(): boolean {
    return this.#queue.size === 0;
  }

  get isReading(): boolean {
    return this.#reading !== undefined || this.#isBucketSlow;
  }

  /** Whether the broker's memory for delayed records keeps this share partition from reading newer ones. */
  get isOutOfMemory(): boolean {
    return this.#context.delayMemory.stopsReading(this);
  }

  /** The first record that could be delivered now for its last attempt. */
  get lastAttempt(): Offset | undefined {
    const offset = this.#ifReadable(this.#owner.state?.nextLastAttempt(shareNow(this.#context)));
    if (offset === undefined || offset >= this.#reader.end) return undefined;
    return this.#isClosed || this.#owner.claims.keepsBack(offset) ? undefined : offset;
  }

  /** Whether the rate limit has lately kept records from a member. */
  get isRateLimited(): boolean {
    return this.#owner.config.rateLimit > 0 && this.#permits?.isLimited === true;
  }

  /** Whether a delivery waits for the disk, for decompression, for the lease or for free permits. */
  get #isPreparing(): boolean {
    return this.#reading !== undefined || this.#lease.isRenewing || this.#permits?.isExpected === true;
  }

  /** Number of records that the rate limit allows now. */
  get #permitted(): number {
    return this.#owner.config.rateLimit === 0 ? Number.POSITIVE_INFINITY : (this.#permits?.count ?? 0);
  }

  /** Time that a member has to take a last attempt. Under a rate limit it also waits for a permit. */
  get #offerMs(): number {
    const { lockMs, rateLimit, rateWindowMs } = this.#owner.config;
    return rateLimit === 0 ? lockMs : lockMs + rateWindowMs;
  }

  /** Whether members get no more records: the queue is paused, waits for its previous leader, or moves to another cluster. */
  get #isClosed(): boolean {
    const { isPaused, isOrderedByKey } = this.#owner.config;
    if (this.#owner.claims.isHandingOver) return true;
    // A job that the previous leader delivers now could overlap with a later job of its key.
    if (isPaused || (isOrderedByKey && this.#lease.predecessorMayDeliver)) return true;
    return closesGroup(
      closedGroups(this.#context.broker.image(), this.#owner.partition.topic, 'queues'),
      this.#owner.key.groupId,
    );
  }

  /** Queues a request for records. It may be answered before this returns. */
  add(request: RecordsRequest): void {
    if (!this.#queue.has(request)) this.#queue.set(request, this.#context.broker.clock.nowMs());
    this.serve();
  }

  /**
   * Whether the request waits for a read, the lease or permits. If so, it is called back when that has ended or takes
   * too long.
   */
  prepares(request: RecordsRequest): boolean {
    return this.#isPreparing && this.#queue.has(request);
  }

  /** Whether the request waits for the write that renews the lease, and that write is younger than `ageMsMax`. */
  awaitsLease(request: RecordsRequest, ageMsMax: number): boolean {
    return (this.#lease.renewingMs ?? ageMsMax) < ageMsMax && this.#queue.has(request);
  }

  cancel(request: RecordsRequest): void {
    this.#queue.delete(request);
  }

  /** Notes that a member has acquired this many records, or lost them if the number is negative. */
  locksChanged(memberId: string, count: number): void {
    this.#lastAttempts.locksChanged(memberId, count);
  }

  /** Lets the requests that have waited long enough ask their other partitions. Must be called periodically. */
  endHeadStarts(nowMs: number): void {
    if (this.#reading?.isOfBucket && nowMs - this.#reading.sinceMs >= HEAD_START_MS_MAX) {
      this.#reading = undefined;
      this.#isBucketSlow = true;
      this.#context.broker.turn.send(this.#owner);
    }
    for (const [request, sinceMs] of this.#queue) {
      if (!this.#isPreparing || nowMs - sinceMs >= HEAD_START_MS_MAX) request.passedOver();
      if (!this.#isPreparing) this.#queue.set(request, nowMs);
    }
  }

  /** Looks for changes of which no event tells: the end of a pause, an expired offer, free memory. Must be called periodically. */
  review(): void {
    if (this.#wasClosed && !this.#isClosed) this.#context.broker.turn.send(this.#owner);
    this.#lastAttempts.review(this.lastAttempt !== undefined, this.#queue, this.#offerMs);
    this.noteMemory();
  }

  /** Reports the memory of the delayed records to the broker's total, and resumes reading if there is room again. */
  noteMemory(): void {
    const wasOutOfMemory = this.#wasOutOfMemory;
    this.#context.delayMemory.set(this, this.#owner.hasEnded ? 0 : (this.#owner.state?.delayBytes ?? 0));
    this.#wasOutOfMemory = this.isOutOfMemory;
    if (wasOutOfMemory && !this.#wasOutOfMemory) this.#context.broker.turn.send(this.#owner);
  }

  /** Serves the requests after the lease or the permits have arrived. */
  resume(): void {
    this.serve();
    this.#passOver();
  }

  /** Gives back the locks and the memory of a share partition that has ended. */
  release(): void {
    this.#lastAttempts.end();
    this.noteMemory();
  }

  failAll(reason: Denial): void {
    const queue = [...this.#queue.keys()];
    this.#queue.clear();
    for (const request of queue) request.failed(reason);
  }

  /** Delivers records to the first request that can get some, or begins to prepare that. */
  serve(): void {
    const state = this.#owner.state;
    if (state === undefined || this.#reading !== undefined || this.#owner.hasEnded) return;
    state.logStartsAt(this.#owner.partition.history.startOffset ?? 0);
    // A worker changes the delivery limit of its group just before it reads.
    state.rules = shareRules(this.#owner);
    this.#wasClosed = this.#isClosed;
    const { lastAttempt } = this;
    this.#lastAttempts.review(lastAttempt !== undefined, this.#queue, this.#offerMs);
    for (const [request, sinceMs] of this.#queue) {
      const wanted = request.wants();
      if (wanted === undefined) {
        request.passedOver();
        this.#queue.delete(request);
        continue;
      }
      if (this.#wasClosed) continue;
      if (!this.#owner.partition.servesAsLeader()) {
        // This broker may no longer lead. The partition notifies its consumers when that is known.
        this.#owner.partition.holdConsumers();
        return;
      }
      const allowed = this.#lastAttempts.allowed(request, lastAttempt !== undefined);
      if (allowed === 'nothing') continue;
      const isLast = allowed === 'last-attempt';
      const end = this.#reader.end;
      const now = shareNow(this.#context);
      const [next, restored] = [
        (isLast ? lastAttempt : this.#ifReadable(this.#next(state, now))) ?? end,
        this.#ifReadable(state.nextRestored(now, this.#readableStart)) ?? end,
      ];
      // Reads of restored runs alternate with other reads, so that deliveries go on meanwhile.
      const readsRestored = restored < end && (next >= end || !this.#hasReadRestored);
      const from = readsRestored ? restored : next;
      // A later request may be allowed to take the last attempt.
      if (from >= end && lastAttempt !== undefined) continue;
      if (from >= end) return;
      if (this.#owner.claims.keepsBack(from) && state.hasRead(from, from + 1)) return;
      // Unread records may be delayed, and reading them needs no permit.
      if (this.#permitted === 0 && state.hasRead(from, from + 1)) {
        this.#askPermits(isLast ? 1 : wanted.recordsMax);
        return;
      }
      if (!this.#lease.covers(sinceMs)) {
        this.#renewLease(state);
        return;
      }
      this.#hasReadRestored = readsRestored;
      const isSearch = readsRestored || (this.#isSkipping && !state.hasRead(from, from + 1));
      const bytes = isSearch
        ? READ_BYTES_MAX
        : READ_AHEAD * (isLast ? 1 : wanted.recordsMax) * this.#reader.recordBytes;
      const read = this.#reader.read(state, from, Math.min(wanted.bytesMax, bytes));
      if (read instanceof Promise) {
        this.#await(read, from);
        return;
      }
      this.#deliverBatches(read);
      // The next request continues in another turn, so that other work is not held up.
      if (this.#queue.size > 0) this.#context.broker.turn.send(this.#owner);
      return;
    }
  }

  #next(state: SharePartition, now: ShareNow): Offset | undefined {
    const next = state.next(now, Math.max(this.#readableStart, this.#owner.claims.passingStart(state)));
    if (next !== state.endOffset || !this.isOutOfMemory) return next;
    this.#wasOutOfMemory = true;
    return undefined;
  }

  /** The start of the log on the disk while the bucket cannot be read; otherwise 0. */
  get #readableStart(): Offset {
    const { history, log } = this.#owner.partition;
    return history.isTiered && (history.isUnavailable || this.#isBucketSlow) ? log.startOffset : 0;
  }

  /** Returns the offset, unless its record must wait for the bucket. */
  #ifReadable(offset: Offset | undefined): Offset | undefined {
    const { history } = this.#owner.partition;
    if (offset === undefined || !history.isEvicted(offset) || this.#readableStart === 0) return offset;
    this.#owner.partition.holdConsumers();
    return undefined;
  }

  #askPermits(records: number): void {
    this.#permits ??= new Permits(this.#context, this.#owner.key, {
      isPreparing: () => this.#isPreparing,
      answered: () => this.resume(),
    });
    this.#permits.ask(records, this.#owner.config);
  }

  #renewLease(state: SharePartition): void {
    if (this.#lease.isRenewing) return;
    this.#lease.awaitRenewal();
    state.touch();
    this.#context.broker.turn.send(this.#owner);
  }

  #passOver(): void {
    if (!this.#isPreparing) for (const request of this.#queue.keys()) request.passedOver();
  }

  #await(read: Promise<ReadBatches>, from: Offset): void {
    const reading = {
      sinceMs: this.#context.broker.clock.nowMs(),
      isOfBucket: this.#owner.partition.history.isEvicted(from),
    };
    this.#reading = reading;
    read
      .finally(() => {
        if (this.#reading === reading) this.#reading = undefined;
        else this.#isBucketSlow = false;
      })
      .then((ready) => this.#readEnded(ready))
      .catch((error: unknown) => this.#readFailed(error));
  }

  #readEnded(ready: ReadBatches): void {
    if (this.#owner.hasEnded) ready.read.release();
    else this.#deliverBatches(ready);
    this.#passOver();
    this.#context.broker.turn.send(this.#owner);
  }

  #readFailed(error: unknown): void {
    if (this.#context.broker.reads.isBucketUnavailable(error)) {
      this.#owner.partition.holdConsumers();
      this.#passOver();
      return;
    }
    const { code, message } = this.#context.broker.reads.fault(this.#owner.partition, error);
    this.failAll({ code, message });
  }

  /** Acquires the records for the first request that still wants some. */
  #deliverBatches({ from, read, batches }: ReadBatches): void {
    const { state } = this.#owner;
    if (state !== undefined && this.#reader.endExpired(state, batches)) this.#context.broker.turn.send(this.#owner);
    const { lastAttempt } = this;
    for (const [request, sinceMs] of this.#queue) {
      const allowed = this.#lastAttempts.allowed(request, lastAttempt !== undefined);
      if (allowed === 'nothing') continue;
      if (!this.#lease.covers(sinceMs) || this.#isClosed) break;
      const wanted = request.wants();
      if (wanted === undefined) {
        this.#queue.delete(request);
        request.passedOver();
        continue;
      }
      const batchEnds = batches.map(({ header }) => batchEndOffset(header));
      const hasRateLimit = this.#owner.config.rateLimit > 0;
      const recordsMax = this.#owner.claims.keepsBack(from) ? 0 : Math.min(wanted.recordsMax, this.#permitted);
      const isWholeBatches = wanted.isWholeBatches && !hasRateLimit;
      const isLastAttempt = allowed === 'last-attempt';
      const of = {
        first: from,
        end: read.nextOffset,
        recordsMax,
        isLastAttempt,
        claimant: request.claimant,
        ...(isWholeBatches && { batchEnds }),
      };
      const acquired = recordsMax === 0 ? [] : (state?.acquire(request.memberId, of, shareNow(this.#context)) ?? []);
      this.#isSkipping = acquired.length === 0;
      // The request keeps its place. The records wait for their time, or were read for a later request.
      if (acquired.length === 0 && lastAttempt !== undefined) continue;
      if (acquired.length === 0) break;
      this.#queue.delete(request);
      const parts = batches.flatMap(({ part, header, position }) => {
        const isNeeded = acquired.some(({ first, end }) => first < batchEndOffset(header) && end > header.baseOffset);
        return isNeeded ? [part.subarray(position, position + header.sizeBytes)] : [];
      });
      const bytes = parts.reduce((sum, part) => sum + part.length, 0);
      const count = acquired.reduce((sum, { first, end }) => sum + end - first, 0);
      this.#context.counters.deliveries += count;
      if (hasRateLimit) this.#permits?.use(count);
      if (isLastAttempt) this.#lastAttempts.acquiredBy(request.memberId);
      request.deliver({ acquired, parts, bytes, isAlone: isLastAttempt, release: read.release });
      if (isLastAttempt) this.#lastAttempts.delivered();
      return;
    }
    read.release();
  }
}
