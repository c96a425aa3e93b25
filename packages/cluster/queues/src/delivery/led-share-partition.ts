import {
  Backoff,
  type Deferred,
  type Denial,
  deferred,
  type ErrorCode,
  type Offset,
  RequestError,
  sleep,
  WorkQueues,
} from '@moldau/base';
import type { SharePartitionKey } from '@moldau/coordinators';
import { closedGroups, closesGroup, type ShareGroupConfig, shareGroupConfig } from '@moldau/metadata';
import type { ShareEpochStart } from '@moldau/proto';
import { batchEndOffset } from '@moldau/records';
import type { Partition, PartitionLeader, PartitionReader, TurnTask } from '../broker-view.ts';
import { DeadLetters } from '../dead-letters/dead-letter-producer.ts';
import { Permits } from '../rate/permits.ts';
import { alterJob, type JobOutcome } from '../state/job-actions.ts';
import {
  type Acknowledgement,
  type AcquiredRecords,
  type JobAction,
  type ShareNow,
  SharePartition,
  type ShareRules,
} from '../state/share-partition.ts';
import { type Candidate, LastAttempts } from './last-attempts.ts';
import { type ShareContext, shareRules } from './share-context.ts';
import { READ_BYTES_MAX, type ReadBatches, ShareReader } from './share-reader.ts';
import { ShareWarnings } from './share-warnings.ts';

// One partition of a share group on the leader of the partition:
//
//   loading ──state opened──> serving ──leadership ends, or another leader has opened the state──> ended
//
// Requests for records form a queue. Only the first one reads, so that no two requests read the same records. It is
// asked again when it gets them, because its client may have gone or have enough from other partitions.
//
// One write of the state is under way at a time. It contains all changes before it, and is repeated until it succeeds.
//
// A leader whose metadata lags may not know that it is deposed, and would deliver what its successor has finished. So it
// delivers only under a lease, which each accepted write renews. The successor fences these writes when it opens the
// state, and confirms no acknowledgement until that lease has ended.

/** A read has room for this many times the records that are wanted, because their sizes differ. */
const READ_AHEAD = 2;
/** Time that a member waits for the response to an acknowledgement. The change is stored later if it can be. */
const RESPONSE_MS_MAX = 15_000;
/** Duration of the lease from the moment at which a write is sent. Short, because a failover waits for its end. */
const LEASE_MS = 250;
/** The same with room for a predecessor whose clock runs slow. */
const PREDECESSOR_LEASE_MS = LEASE_MS * 1.1;
/** Longest preparation that a member waits for before it asks other partitions: a disk or a coordinator may hang. */
const HEAD_START_MS_MAX = 500;
/** Maximum number of dead letters in one batch, and so of those that a failover can double. */
const DEAD_LETTERS_MAX = 500;
/** A truncation is noticed if the group reads again within so many changes of the leader. */
const EPOCHS_SENT_MAX = 1000;
const RETRY_MS = { msMin: 50, msMax: 2000 };

/** Time that a request waits for the state to be opened. The opening goes on after it. */
const OPENING_MS_MAX = 2000;

/** Where a group starts if it has never read the partition. Undefined: as its config says. */
export type ShareStart = 'earliest' | 'latest' | undefined;

/** The limits of a request for records. */
export interface RecordsWanted {
  readonly recordsMax: number;
  readonly bytesMax: number;
  /** Whether the last batch may be delivered to its end, so that it is not sent twice. */
  readonly isWholeBatches: boolean;
}

export interface DeliveredRecords {
  readonly acquired: readonly AcquiredRecords[];
  /** The batches with these records, in whole. */
  readonly parts: readonly Uint8Array[];
  readonly bytes: number;
  readonly release: () => void;
}

export interface RecordsRequest extends Candidate {
  /** Called before records are acquired. Undefined: the request has ended. */
  wants(): RecordsWanted | undefined;
  deliver(records: DeliveredRecords): void;
  /** Called when the preparation of a delivery has brought nothing for this request, or takes too long. */
  passedOver(): void;
  failed(error: { readonly code: ErrorCode; readonly message: string }): void;
}

interface WaitingResponse {
  readonly change: number;
  readonly count: number;
  readonly deadlineMs: number;
  readonly done: (error: ErrorCode | undefined) => void;
}

export class LedSharePartition implements PartitionReader, TurnTask {
  queued = false;
  readonly key: SharePartitionKey;
  readonly partition: Partition;
  /** Members that have asked for records or acknowledged some, and have not left. */
  readonly members: Set<string> = new Set();
  /** Number of offsets in the log before the start of the group, if this leader has fixed it. */
  skippedOffsets = 0;
  readonly #context: ShareContext;
  readonly #leader: PartitionLeader;
  readonly #start: ShareStart;
  /** End of the log at the first request. Records that arrive while the state is opened are new to the group. */
  readonly #firstEnd: Offset;
  /** The requests that wait for the state to be opened share this. */
  #opening: (Deferred<Denial | undefined> & { readonly deadlineMs: number }) | undefined;
  readonly #ended: (ended: LedSharePartition) => void;
  /**
   * The waiting requests, each with the time that the lease must cover. That time is fixed, so a slow write cannot
   * delay a request forever.
   */
  readonly #queue = new Map<RecordsRequest, number>();
  readonly #warnings: ShareWarnings;
  readonly #reader: ShareReader;
  readonly #lastAttempts: LastAttempts;
  /** The total of deleted records at the last warning. */
  #deleted = 0;
  #answers: WaitingResponse[] = [];
  #state: SharePartition | undefined;
  #stateEpoch = 0;
  #sequence = 0;
  /** Whether the last read found only records that wait, and whether it was one of restored records. */
  #isSkipping = false;
  #hasReadRestored = false;
  /** Whether the memory for delayed records stopped its reading when it last looked. */
  #wasStopped = false;
  /** Whether a pause or a failover of a mirror kept a request waiting when it last looked. */
  #wasClosed = false;
  #leaseEndMs = Number.NEGATIVE_INFINITY;
  #predecessorEndMs = Number.NEGATIVE_INFINITY;
  #isRenewing = false;
  #isReading = false;
  #isWriting = false;
  #isBurying = false;
  #deadLetters: DeadLetters | undefined;
  /** Only under a rate limit. */
  #permits: Permits | undefined;
  /** The configs of the group are read again when those in the metadata have changed. */
  #config: { readonly of: unknown; readonly value: ShareGroupConfig } | undefined;
  /** Number of calls of {@link alter} that have not ended. */
  #alterations = 0;
  readonly #alterTurns = new WorkQueues<this>();
  /** Unix time until which an earlier leader may have delivered records. */
  #predecessorEndWallMs = 0;
  #hasEnded = false;

  constructor(
    context: ShareContext,
    key: SharePartitionKey,
    partition: Partition,
    leader: PartitionLeader,
    start: ShareStart,
    ended: (ended: LedSharePartition) => void,
  ) {
    this.#context = context;
    this.key = key;
    this.partition = partition;
    this.#leader = leader;
    this.#start = start;
    this.#firstEnd = partition.log.endOffset;
    this.#ended = ended;
    this.#warnings = new ShareWarnings(context, key.groupId, partition);
    this.#reader = new ShareReader(context, {
      groupId: key.groupId,
      partition,
      warnings: this.#warnings,
      isCommittedOnly: () => this.config.isCommittedOnly,
      onRead: () => this.#noteMemory(),
    });
    this.#lastAttempts = new LastAttempts(context, key.groupId, this);
    partition.addConsumer(this);
    this.#open().catch(context.broker.stopProcess);
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Whether a delivery waits for the disk, for decompression, for the lease or for free permits. */
  get #isPreparing(): boolean {
    return this.#isReading || this.#isRenewing || this.#permits?.isExpected === true;
  }

  /** Undefined while the state is being loaded. */
  get state(): SharePartition | undefined {
    return this.#state;
  }

  /** Unix time since which no dead letter could be written; undefined when none waits for that reason. */
  get deadLettersFailSinceMs(): number | undefined {
    return this.#deadLetters?.failsSinceMs;
  }

  /** Configs of the group. */
  get config(): ShareGroupConfig {
    const image = this.#context.broker.image();
    if (this.#config?.of !== image.configs) {
      this.#config = { of: image.configs, value: shareGroupConfig(image, this.key.groupId) };
    }
    return this.#config.value;
  }

  get #rules(): ShareRules {
    return shareRules(this.#context, this.config);
  }

  get #letters(): DeadLetters {
    this.#deadLetters ??= new DeadLetters(this.#context, this.key.groupId, this.partition);
    return this.#deadLetters;
  }

  /** The first record that could be delivered now for its last attempt. */
  get lastAttempt(): Offset | undefined {
    const offset = this.#ifReadable(this.#state?.nextLastAttempt(this.#now()));
    return offset !== undefined && offset < this.#reader.end && !this.#isClosed ? offset : undefined;
  }

  /** The limit that keeps newer records from the group: that of its runs, or the broker's memory for delayed records. */
  get limitReached(): 'runs' | 'memory' | undefined {
    if (this.#state === undefined || this.#state.endOffset >= this.#reader.end) return undefined;
    if (this.#state.isFull) return 'runs';
    return this.#context.delayMemory.stops(this) ? 'memory' : undefined;
  }

  /** Whether nobody needs this object: no request waits, and everything is stored. */
  get isIdle(): boolean {
    if (this.#alterations > 0) return false;
    if (this.#queue.size > 0 || this.#answers.length > 0 || this.#isWriting || this.#isReading || this.#isBurying)
      return false;
    return this.#state !== undefined && this.#state.locks === 0 && this.#state.changes() === undefined;
  }

  /** Whether members hold records, or their acknowledgements are not stored yet. */
  get isBusy(): boolean {
    return this.#state === undefined || this.#state.locks > 0 || this.#answers.length > 0 || this.#isWriting;
  }

  /** Whether the rate limit has lately kept records from a member. */
  get isRateLimited(): boolean {
    return this.config.rateLimit > 0 && this.#permits?.isLimited === true;
  }

  /** Number of records that the rate limit allows now. */
  get #permitted(): number {
    return this.config.rateLimit === 0 ? Number.POSITIVE_INFINITY : (this.#permits?.count ?? 0);
  }

  /** Time that a member has to take a last attempt. Under a rate limit it also waits for a permit. */
  get #offerMs(): number {
    const { lockMs, rateLimit, rateWindowMs } = this.config;
    return rateLimit === 0 ? lockMs : lockMs + rateWindowMs;
  }

  /** Whether an ordered queue waits for the lease of the previous leader to end. Until then that leader could still deliver a job. */
  get #awaitsPredecessor(): boolean {
    return this.config.isOrderedByKey && this.#now().ms < this.#predecessorEndMs;
  }

  /** Whether members get no more records: the queue is paused, waits for its previous leader, or moves to another cluster. */
  get #isClosed(): boolean {
    if (this.config.isPaused || this.#awaitsPredecessor) return true;
    return closesGroup(closedGroups(this.#context.broker.image(), this.partition.topic, 'queues'), this.key.groupId);
  }

  /** Resolves when the start offset is stored, or with the reason why it is not yet. */
  opened(): Promise<Denial | undefined> {
    if (this.#state !== undefined) return Promise.resolve(undefined);
    this.#opening ??= { ...deferred(), deadlineMs: this.#now().ms + OPENING_MS_MAX };
    return this.#opening.promise;
  }

  /** Queues a request for records. It may be answered before this returns. */
  request(request: RecordsRequest): void {
    if (!this.#queue.has(request)) this.#queue.set(request, this.#now().ms);
    this.#serve();
  }

  /** Whether the request waits for the preparation of a delivery. It will be called when that has ended or takes too long. */
  prepares(request: RecordsRequest): boolean {
    return this.#isPreparing && this.#queue.has(request);
  }

  cancel(request: RecordsRequest): void {
    this.#queue.delete(request);
  }

  /**
   * Applies the acknowledgements, all or none. Resolves when they are stored, or with the error.
   *
   * @param error why the records have failed, for their dead letters
   */
  acknowledge(
    memberId: string,
    acknowledgements: readonly Acknowledgement[],
    error = '',
  ): Promise<ErrorCode | undefined> {
    if (this.#hasEnded) return Promise.resolve('NOT_LEADER_OR_FOLLOWER');
    // The locks of an earlier leader are not known here.
    if (this.#state === undefined) return Promise.resolve('INVALID_RECORD_STATE');
    if (this.rejectsRenewal(acknowledgements)) return Promise.resolve('INVALID_RECORD_STATE');
    const now = this.#now();
    // A worker changes the configs of its group just before it reads.
    this.#state.rules = this.#rules;
    const result = this.#state.acknowledge(memberId, acknowledgements, now);
    if (result.error !== undefined) return Promise.resolve(result.error);
    const [failed] = acknowledgements;
    if (error !== '' && failed !== undefined && this.#state.isDead(failed.first)) this.#letters.explain(failed, error);
    this.#context.broker.turn.send(this);
    if (result.change === 0) return Promise.resolve(undefined);
    for (const { type, first, end } of acknowledgements)
      if (type === 'accept') this.#context.counters.done.add(this.key.topicId, this.key.groupId, end - first);
    const count = acknowledgements.reduce((sum, { first, end }) => sum + end - first, 0);
    return this.#awaitStored(result.change, count);
  }

  /** Cancels a job or makes it due. Resolves when that is stored. @throws RequestError */
  async alter(offset: Offset, action: JobAction): Promise<JobOutcome> {
    this.#alterations++;
    try {
      const denial = this.#hasEnded ? undefined : await this.opened();
      if (denial !== undefined) throw new RequestError(denial.code, denial.message);
      this.#currentState();
      if (offset >= this.partition.log.endOffset) return { outcome: 'unknown', mayHaveStarted: false };
      if (offset >= this.#reader.end)
        throw new RequestError(
          'OFFSET_NOT_AVAILABLE',
          'the job is not replicated yet, or waits behind an open transaction; try again',
        );
      // One at a time, because each change may make the state forget what was read for another.
      const outcome = await this.#alterTurns.run(this, () => this.#readAndAlter(offset, action));
      // Also without a change: the outcome may rest on one that is not stored, and this leader may be deposed.
      const stored = this.#awaitStored(this.#currentState().touch(), 0);
      this.#context.broker.turn.send(this);
      const error = await stored;
      if (error !== undefined) throw new RequestError(error, 'the change of the job may not be stored; try again');
      return outcome;
    } finally {
      this.#alterations--;
    }
  }

  /** @throws RequestError */
  async #readAndAlter(offset: Offset, action: JobAction): Promise<JobOutcome> {
    const state = this.#currentState();
    for (let range = state.toRead(offset); range !== undefined; range = this.#currentState().toRead(offset)) {
      if (!state.mayAlter && state.isNew(offset)) break;
      await this.#reader.readAside(state, range);
    }
    const deliveredUntilMs = offset < this.#leader.epochStart ? this.#predecessorEndWallMs : -1;
    return alterJob(state, { offset, action, deliveredUntilMs });
  }

  /** @throws RequestError */
  #currentState(): SharePartition {
    if (this.#hasEnded || this.#state === undefined)
      throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'the leader has changed; refresh the metadata');
    this.#state.logStartsAt(this.partition.history.startOffset ?? 0);
    return this.#state;
  }

  /** Whether one of the acknowledgements is a renewal, and the group allows none. */
  rejectsRenewal(acknowledgements: readonly Acknowledgement[]): boolean {
    return !this.config.allowsRenewals && acknowledgements.some(({ type }) => type === 'renew');
  }

  /** Makes the records of a member that has left available for others. */
  releaseAll(memberId: string): void {
    this.#state?.releaseAll(memberId);
    this.#context.broker.turn.send(this);
  }

  /** Must be called about ten times a second. @param stalledMs time since the last call in which this broker served nobody */
  tick(stalledMs: number): void {
    const now = this.#now();
    while (this.#answers[0] !== undefined && this.#answers[0].deadlineMs <= now.ms) {
      this.#answers.shift()?.done('REQUEST_TIMED_OUT');
    }
    if (this.#opening !== undefined && this.#opening.deadlineMs <= now.ms) {
      this.#endOpening({ code: 'COORDINATOR_NOT_AVAILABLE', message: 'the state of the share group is not open yet' });
    }
    if (this.#state === undefined) return;
    this.#answer();
    for (const [request, sinceMs] of this.#queue) {
      if (!this.#isPreparing || now.ms - sinceMs >= HEAD_START_MS_MAX) request.passedOver();
      if (!this.#isPreparing) this.#queue.set(request, now.ms);
    }
    this.#state.rules = this.#rules;
    if (stalledMs > 0 && this.#state.locks > 0) this.#state.extendLocks(stalledMs);
    if (this.#state.tick(now) || (this.#wasClosed && !this.#isClosed)) this.#context.broker.turn.send(this);
    this.#lastAttempts.review(this.lastAttempt !== undefined, this.#queue, this.#offerMs);
    const unread = this.partition.highWatermark - this.#state.endOffset;
    this.#noteMemory();
    if (this.limitReached === 'runs') this.#warnings.full(unread, this.#state.runs);
    if (this.limitReached === 'memory') this.#warnings.outOfMemory(unread);
    this.#warn();
  }

  #noteMemory(): void {
    const wasStopped = this.#wasStopped;
    this.#context.delayMemory.set(this, this.#hasEnded ? 0 : (this.#state?.delayBytes ?? 0));
    this.#wasStopped = this.#context.delayMemory.stops(this);
    if (wasStopped && !this.#wasStopped) this.#context.broker.turn.send(this);
  }

  #warn(): void {
    const deleted = this.#state?.totals.deleted ?? this.#deleted;
    this.#warnings.deleted(deleted - this.#deleted);
    this.#deleted = deleted;
    this.#warnings.flush(this.#hasEnded);
  }

  moved(): void {
    this.#state?.logStartsAt(this.partition.history.startOffset ?? 0);
    if (this.#queue.size > 0) this.#context.broker.turn.send(this);
  }

  leadershipEnded(): void {
    this.end({ code: 'NOT_LEADER_OR_FOLLOWER', message: 'the leader has changed; refresh the metadata' });
  }

  end(reason: { readonly code: ErrorCode; readonly message: string }): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#warn();
    this.#lastAttempts.end();
    this.#noteMemory();
    this.partition.removeConsumer(this);
    this.#endOpening(reason);
    for (const { done } of this.#answers.splice(0)) done(reason.code);
    const queue = [...this.#queue.keys()];
    this.#queue.clear();
    this.#ended(this);
    for (const request of queue) request.failed(reason);
  }

  runTurn(): void {
    this.#serve();
    if (this.#hasEnded) return;
    if (!this.#isWriting) this.#write().catch(this.#context.broker.stopProcess);
    if (!this.#isBurying) this.#writeDeadLetters().catch(this.#context.broker.stopProcess);
  }

  #now(): ShareNow {
    const { clock } = this.#context.broker;
    return { ms: clock.nowMs(), wallMs: clock.wallMs() };
  }

  // Reading.

  #serve(): void {
    const state = this.#state;
    if (state === undefined || this.#isReading || this.#hasEnded) return;
    state.logStartsAt(this.partition.history.startOffset ?? 0);
    // A worker changes the delivery limit of its group just before it reads.
    state.rules = this.#rules;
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
      if (!this.partition.servesAsLeader()) {
        // This broker may no longer lead. It is asked again when this is known.
        this.partition.holdConsumers();
        return;
      }
      const allowed = this.#lastAttempts.allowed(request, lastAttempt !== undefined);
      if (allowed === 'nothing') continue;
      const isLast = allowed === 'last-attempt';
      const end = this.#reader.end;
      const now = this.#now();
      const [next, restored] = [
        (isLast ? lastAttempt : this.#ifReadable(this.#next(state, now))) ?? end,
        this.#ifReadable(state.nextRestored(now)) ?? end,
      ];
      // The two take turns, so that deliveries go on while the delayed records are read again.
      const readsRestored = restored < end && (next >= end || !this.#hasReadRestored);
      const from = readsRestored ? restored : next;
      // A later request may be allowed to take the last attempt.
      if (from >= end && lastAttempt !== undefined) continue;
      if (from >= end) return;
      // Unread records may be delayed, and reading them needs no permit.
      if (this.#permitted === 0 && state.hasRead(from, from + 1)) {
        this.#askPermits(isLast ? 1 : wanted.recordsMax);
        return;
      }
      if (sinceMs >= this.#leaseEndMs) {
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
        this.#isReading = true;
        read.then((ready) => this.#readEnded(ready)).catch((error: unknown) => this.#readFailed(error));
        return;
      }
      this.#deliverBatches(read);
      // The next request continues in another turn, so that other work is not held up.
      if (this.#queue.size > 0) this.#context.broker.turn.send(this);
      return;
    }
  }

  #next(state: SharePartition, now: ShareNow): Offset | undefined {
    const next = state.next(now);
    if (next !== state.endOffset || !this.#context.delayMemory.stops(this)) return next;
    this.#wasStopped = true;
    return undefined;
  }

  /** Returns the offset, unless its record must wait for the bucket. */
  #ifReadable(offset: Offset | undefined): Offset | undefined {
    const { history } = this.partition;
    if (offset === undefined || !history.isEvicted(offset) || !history.isUnavailable) return offset;
    this.partition.holdConsumers();
    return undefined;
  }

  #askPermits(records: number): void {
    this.#permits ??= new Permits(this.#context, this.key, {
      isPreparing: () => this.#isPreparing,
      answered: () => {
        this.#serve();
        this.#passOver();
      },
    });
    this.#permits.ask(records, this.config);
  }

  #renewLease(state: SharePartition): void {
    if (this.#isRenewing) return;
    this.#isRenewing = true;
    state.touch();
    this.#context.broker.turn.send(this);
  }

  /** Renews the lease, after the coordinator has accepted a request that was sent at `sentMs`. */
  #leaseRenewed(sentMs: number): void {
    this.#leaseEndMs = sentMs + LEASE_MS;
    if (!this.#isRenewing) return;
    this.#isRenewing = false;
    this.#serve();
    this.#passOver();
  }

  #passOver(): void {
    if (!this.#isPreparing) for (const request of this.#queue.keys()) request.passedOver();
  }

  #readEnded(ready: ReadBatches): void {
    this.#isReading = false;
    if (this.#hasEnded) ready.read.release();
    else this.#deliverBatches(ready);
    this.#passOver();
    this.#context.broker.turn.send(this);
  }

  #readFailed(error: unknown): void {
    this.#isReading = false;
    if (this.#context.broker.reads.isBucketUnavailable(error)) {
      this.partition.holdConsumers();
      this.#passOver();
      return;
    }
    const { code, message } = this.#context.broker.reads.fault(this.partition, error);
    const queue = [...this.#queue.keys()];
    this.#queue.clear();
    for (const request of queue) request.failed({ code, message });
  }

  /** Acquires the records for the first request that still wants some. */
  #deliverBatches({ from, read, batches }: ReadBatches): void {
    const { lastAttempt } = this;
    for (const [request, sinceMs] of this.#queue) {
      const allowed = this.#lastAttempts.allowed(request, lastAttempt !== undefined);
      if (allowed === 'nothing') continue;
      if (sinceMs >= this.#leaseEndMs || this.#isClosed) break;
      const wanted = request.wants();
      if (wanted === undefined) {
        this.#queue.delete(request);
        request.passedOver();
        continue;
      }
      const batchEnds = batches.map(({ header }) => batchEndOffset(header));
      const hasRateLimit = this.config.rateLimit > 0;
      const recordsMax = Math.min(wanted.recordsMax, this.#permitted);
      const isWholeBatches = wanted.isWholeBatches && !hasRateLimit;
      const isLastAttempt = allowed === 'last-attempt';
      const of = { first: from, end: read.nextOffset, recordsMax, isLastAttempt, ...(isWholeBatches && { batchEnds }) };
      const acquired = recordsMax === 0 ? [] : (this.#state?.acquire(request.memberId, of, this.#now()) ?? []);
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
      request.deliver({ acquired, parts, bytes, release: read.release });
      if (isLastAttempt) this.#lastAttempts.delivered();
      return;
    }
    read.release();
  }

  // The state.

  async #open(): Promise<void> {
    const backoff = new Backoff(this.#context.broker.random, RETRY_MS);
    const { states } = this.#context.broker;
    const { leaderEpoch } = this.#leader;
    while (!this.#hasEnded) {
      try {
        const sentMs = this.#now().ms;
        const opened = await states.open(this.key, leaderEpoch, this.#epochStarts());
        this.#stateEpoch = opened.stateEpoch;
        this.#sequence = opened.sequence;
        this.#leaseRenewed(sentMs);
        let { startOffset } = opened;
        // No leader has delivered from a state without a start offset.
        if (leaderEpoch > 0 && startOffset >= 0) this.#predecessorEndMs = this.#now().ms + PREDECESSOR_LEASE_MS;
        this.#predecessorEndWallMs = startOffset < 0 ? -1 : this.#now().wallMs + PREDECESSOR_LEASE_MS;
        if (startOffset < 0) {
          // The high watermark may be too low until it has reached the start of this epoch.
          if (!this.#leader.reachedEpochStart) throw new RequestError('COORDINATOR_NOT_AVAILABLE', 'not settled');
          startOffset = await this.#firstOffset();
          this.skippedOffsets = Math.max(startOffset - (this.partition.history.startOffset ?? 0), 0);
          await states.write(this.key, this.#nextWriter(), { startOffset, batches: [] });
        }
        if (this.#hasEnded) return;
        this.#state = new SharePartition(this.#rules, { ...opened, startOffset }, (memberId, count) =>
          this.#lastAttempts.locksChanged(memberId, count),
        );
        this.#deleted = this.#state.totals.deleted;
        this.#state.logStartsAt(this.partition.history.startOffset ?? 0);
        this.#endOpening(undefined);
        this.#context.broker.turn.send(this);
        return;
      } catch (error) {
        this.#failed(error);
      }
      await sleep(this.#context.broker.timers, backoff.next());
    }
  }

  /** After an unclean election the coordinator learns from them which offsets have other records now. */
  #epochStarts(): ShareEpochStart[] {
    const { leaderEpoch: epoch, epochStart: startOffset } = this.#leader;
    const earlier = this.partition.log.epochs.entries.filter((each) => each.epoch < epoch);
    return [...earlier.slice(-EPOCHS_SENT_MAX), { epoch, startOffset }];
  }

  #endOpening(failure: Denial | undefined): void {
    this.#opening?.resolve(failure);
    this.#opening = undefined;
  }

  /** @throws RequestError */
  async #firstOffset(): Promise<Offset> {
    const offsetReset = this.#start ?? this.config.offsetReset;
    const { history, highWatermark } = this.partition;
    const isDeclared = this.partition.config.queueGroups.includes(this.key.groupId);
    if (offsetReset === 'earliest' || isDeclared) return history.knownStart();
    if (offsetReset === 'latest') return Math.min(this.#firstEnd, highWatermark);
    const sinceMs = Math.max(0, this.#now().wallMs - offsetReset.agoMs);
    const found = await this.#context.broker.reads.recordByTime(this.partition, sinceMs);
    return Math.min(found?.offset ?? highWatermark, highWatermark);
  }

  async #write(): Promise<void> {
    const backoff = new Backoff(this.#context.broker.random, RETRY_MS);
    this.#isWriting = true;
    for (let changes = this.#state?.changes(); changes !== undefined; changes = this.#state?.changes()) {
      if (this.#hasEnded) break;
      try {
        const sentMs = this.#now().ms;
        await this.#context.broker.states.write(this.key, this.#nextWriter(), changes);
        this.#state?.stored(changes);
        // The next records of their keys are free now.
        if (this.config.isOrderedByKey) this.#context.broker.turn.send(this);
        backoff.reset();
        this.#answer();
        this.#leaseRenewed(sentMs);
      } catch (error) {
        this.#failed(error);
        await sleep(this.#context.broker.timers, backoff.next());
      }
    }
    this.#isWriting = false;
  }

  /**
   * Copies records that are given up to the dead-letter topic. Each batch follows a write of the state. So a record with
   * a letter is never delivered again, a failover doubles one batch at most, and a leader that is replaced stops.
   */
  async #writeDeadLetters(): Promise<void> {
    const state = this.#state;
    if (state === undefined) return;
    this.#isBurying = true;
    while (!this.#hasEnded) {
      const dead = state.deadLetters(DEAD_LETTERS_MAX);
      if (dead.length === 0) break;
      const confirmed = this.#awaitStored(state.touch(), 0);
      this.#context.broker.turn.send(this);
      if ((await confirmed) !== undefined || this.#hasEnded) {
        await sleep(this.#context.broker.timers, RETRY_MS.msMax);
        continue;
      }
      state.archived(await this.#letters.copy(dead, this.config));
      this.#context.broker.turn.send(this);
    }
    this.#isBurying = false;
  }

  #nextWriter(): { readonly stateEpoch: number; readonly leaderEpoch: number; readonly sequence: number } {
    return { stateEpoch: this.#stateEpoch, leaderEpoch: this.#leader.leaderEpoch, sequence: ++this.#sequence };
  }

  /** Resolves when the change is stored and no predecessor delivers, or with the error. `count`: acknowledged records. */
  #awaitStored(change: number, count: number): Promise<ErrorCode | undefined> {
    return new Promise((done) => {
      this.#answers.push({ change, count, deadlineMs: this.#now().ms + RESPONSE_MS_MAX, done });
    });
  }

  #answer(): void {
    if (this.#now().ms < this.#predecessorEndMs) return;
    while (this.#answers[0] !== undefined && this.#state?.isStored(this.#answers[0].change)) {
      const response = this.#answers.shift();
      if (response === undefined) return;
      this.#context.counters.acknowledgements += response.count;
      response.done(this.partition.servesAsLeader() ? undefined : 'NOT_LEADER_OR_FOLLOWER');
    }
  }

  /** Decides whether a request to the coordinator is repeated. */
  #failed(error: unknown): void {
    if (!(error instanceof RequestError)) throw error;
    const { code, message } = error;
    const { groupId, topicId, partition } = this.key;
    this.#context.broker.logger.debug('state of a share group is not available', {
      groupId,
      topicId,
      partition,
      code,
    });
    if (code === 'FENCED_STATE_EPOCH' || code === 'FENCED_LEADER_EPOCH') {
      this.end({
        code: 'NOT_LEADER_OR_FOLLOWER',
        message: `the state of the share group was replaced (${message}); try again`,
      });
    }
  }
}
