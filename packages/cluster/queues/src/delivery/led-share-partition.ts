import { type Denial, type ErrorCode, type LeaderEpoch, type Offset, RequestError, WorkQueues } from '@moldau/base';
import type { SharePartitionKey, StoredRecords } from '@moldau/coordinators';
import { type ShareGroupConfig, shareGroupConfig } from '@moldau/metadata';
import type { Partition, PartitionLeader, PartitionReader, TurnTask } from '../broker-view.ts';
import { DeadLetterWriter } from '../dead-letters/dead-letter-writer.ts';
import type { Claimant } from '../runs/record-state.ts';
import { alterJob, type JobOutcome, mayBeDelivered } from '../state/job-actions.ts';
import type { PurgedRange } from '../state/purge.ts';
import {
  type Acknowledgement,
  type JobAction,
  RUNS_MAX,
  SharePartition,
  type ShareRules,
} from '../state/share-partition.ts';
import { Claims } from './claims.ts';
import { Lease } from './lease.ts';
import { type ShareContext, shareNow, shareRules } from './share-context.ts';
import { ShareReader } from './share-reader.ts';
import { ShareWarnings } from './share-warnings.ts';
import { type ShareStart, StateWriter } from './state-writer.ts';
import { WaitingRequests } from './waiting-requests.ts';

// One partition of a share group on the leader of the partition:
//
//   loading ──state opened──> serving ──leadership ends, or another leader has opened the state──> ended
//
// It applies acknowledgements, claims and cancellations to the state, and connects four parts: the waiting requests get records
// while the lease lasts, the state writer stores the changes and renews the lease, and the dead-letter writer copies
// the records that are given up.

/** Maximum number of claims that wait for the state or the log. Workers repeat the others. */
const UNDECIDED_MAX = 20_000;
/** Number of runs from which no record is read for a claim. Only claims of records that nobody got can reach it. */
const CLAIMED_RUNS_MAX = 2 * RUNS_MAX;
const CLAIM_ERRORS = { ended: 'DUPLICATE_SEQUENCE_NUMBER', refused: 'INVALID_RECORD_STATE' } as const;
const LEADER_CHANGED: Denial = {
  code: 'NOT_LEADER_OR_FOLLOWER',
  message: 'the leader has changed; refresh the metadata',
};

type Answer = Promise<ErrorCode | undefined>;

/** Steps of a purge in one request. Each may read the log, and handles up to about a thousand delayed records. */
const PURGE_STEPS_MAX = 64;

export class LedSharePartition implements PartitionReader, TurnTask {
  queued = false;
  readonly key: SharePartitionKey;
  readonly partition: Partition;
  /** Members that have asked for records or acknowledged some, and have not left. */
  readonly members: Set<string> = new Set();
  /** Subscriptions that learn of the end at once, also while they want no records: they have claims to make. */
  readonly watchers: Set<{ failed(reason: Denial): void }> = new Set();
  readonly claims: Claims;
  readonly #context: ShareContext;
  readonly #leader: PartitionLeader;
  readonly #ended: (ended: LedSharePartition) => void;
  readonly #warnings: ShareWarnings;
  readonly #reader: ShareReader;
  readonly #lease: Lease;
  readonly #requests: WaitingRequests;
  readonly #writer: StateWriter;
  readonly #deadLetters: DeadLetterWriter;
  /** The total of deleted records at the last warning. */
  #deleted = 0;
  #state: SharePartition | undefined;
  /** The group's parsed configs, and the configs of the metadata from which they were parsed. */
  #config: { readonly of: unknown; readonly value: ShareGroupConfig } | undefined;
  /** Number of calls of {@link alter} and {@link purge} that have not ended. */
  #alterations = 0;
  /** Number of claims that are not decided. */
  #undecided = 0;
  readonly #alterationQueue = new WorkQueues<this>();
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
    this.#ended = ended;
    this.#warnings = new ShareWarnings(context, key.groupId, partition);
    this.#reader = new ShareReader(context, {
      groupId: key.groupId,
      partition,
      warnings: this.#warnings,
      isCommittedOnly: () => this.config.isCommittedOnly,
      onRead: () => this.#requests.noteMemory(),
    });
    this.#lease = new Lease(context.broker.clock);
    this.claims = new Claims(context, this, leader);
    this.#requests = new WaitingRequests(context, this, this.#lease, this.#reader);
    this.#writer = new StateWriter(context, this, {
      leader,
      lease: this.#lease,
      start,
      events: {
        opened: (stored, { hadDeliveries }) => {
          this.#restore(stored);
          if (!hadDeliveries) this.claims.endWait();
        },
        leaseRenewed: () => this.#requests.resume(),
        fenced: (reason) => this.end(reason),
      },
    });
    this.#deadLetters = new DeadLetterWriter(context, this, (state) => this.#writer.confirm(state));
    partition.addConsumer(this);
    this.#writer.open().catch(context.broker.stopProcess);
  }

  /** The requests of members that wait for records. */
  get requests(): Pick<
    WaitingRequests,
    'add' | 'cancel' | 'prepares' | 'awaitsLease' | 'lastAttempt' | 'isRateLimited'
  > {
    return this.#requests;
  }

  /** See {@link StateWriter.skippedOffsets}. */
  get skippedOffsets(): number {
    return this.#writer.skippedOffsets;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** The delivery state; undefined while it is being loaded. */
  get state(): SharePartition | undefined {
    return this.#state;
  }

  /** Unix time since which no dead letter could be written; undefined when none waits for that reason. */
  get deadLettersFailSinceMs(): number | undefined {
    return this.#deadLetters.failsSinceMs;
  }

  /** Configs of the group. */
  get config(): ShareGroupConfig {
    const image = this.#context.broker.image();
    if (this.#config?.of !== image.configs) {
      this.#config = { of: image.configs, value: shareGroupConfig(image, this.key.groupId) };
    }
    return this.#config.value;
  }

  get #handedBackEnd(): Offset {
    return this.#context.handedBackEnds.get(this.partition.role) ?? 0;
  }

  get #rules(): ShareRules {
    return shareRules(this);
  }

  /** The limit that keeps newer records from the group: that of its runs, or the broker's memory for delayed records. */
  get limitReached(): 'runs' | 'memory' | undefined {
    if (this.#state === undefined || this.#state.endOffset >= this.#reader.end) return undefined;
    if (this.#state.isFull) return 'runs';
    return this.#requests.isOutOfMemory ? 'memory' : undefined;
  }

  /** Whether nobody needs this object: no request waits, and everything is stored. */
  get isIdle(): boolean {
    if (this.#alterations > 0 || this.#undecided > 0) return false;
    if (!this.#requests.isEmpty || this.#requests.isReading || this.#writer.isBusy || this.#deadLetters.isWriting)
      return false;
    return this.#state !== undefined && this.#state.locks === 0 && this.#state.changes() === undefined;
  }

  /** Whether members hold records, or their acknowledgements are not stored yet. */
  get isBusy(): boolean {
    return this.#state === undefined || this.#state.locks > 0 || this.#writer.isBusy;
  }

  /** Resolves when the start offset is stored, or with the reason why it is not yet. */
  opened(): Promise<Denial | undefined> {
    return this.#state === undefined ? this.#writer.awaitOpened() : Promise.resolve(undefined);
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
    const now = shareNow(this.#context);
    // A worker changes the configs of its group just before it reads.
    this.#state.rules = this.#rules;
    const result = this.#state.acknowledge(memberId, acknowledgements, now);
    if (result.error !== undefined) return Promise.resolve(result.error);
    const [failed] = acknowledgements;
    if (error !== '' && failed !== undefined && this.#state.isDead(failed.first))
      this.#deadLetters.keepError(failed, error);
    this.#context.broker.turn.send(this);
    if (result.change === 0) return Promise.resolve(undefined);
    for (const { type, first, end } of acknowledgements)
      if (type === 'handBack')
        this.#context.handedBackEnds.set(this.partition.role, Math.max(this.#handedBackEnd, end));
      else if (type === 'accept') this.#context.counters.done.add(this.key.topicId, this.key.groupId, end - first);
    const count = acknowledgements.reduce((sum, { first, end }) => sum + end - first, 0);
    return this.#writer.awaitStored(result.change, count);
  }

  /** Like {@link acknowledge}, for one record that the member got from an earlier leader or over an earlier stream. */
  async claim(
    { epoch, ...holder }: { readonly memberId: string; readonly claimant: Claimant; readonly epoch: LeaderEpoch },
    acknowledgement: Acknowledgement & { readonly deliveryCount: number },
    error: string,
  ): Promise<ErrorCode | undefined> {
    const { first: offset, deliveryCount } = acknowledgement;
    if (this.#undecided >= UNDECIDED_MAX) return 'REQUEST_TIMED_OUT';
    this.#undecided++;
    try {
      const denial = this.#hasEnded ? undefined : await this.opened();
      if (denial !== undefined) return denial.code;
      this.#currentState();
      if (!this.claims.hasRecord(offset, epoch)) return 'INVALID_RECORD_STATE';
      if (offset >= this.#reader.end) return 'OFFSET_NOT_AVAILABLE';
      const answers = await this.#alterationQueue.run(this, async (): Promise<Answer[]> => {
        const state = this.#currentState();
        for (let range = state.toRead(offset); range !== undefined; range = this.#currentState().toRead(offset)) {
          if (state.runs >= CLAIMED_RUNS_MAX) return [Promise.resolve('INVALID_RECORD_STATE')];
          await this.#reader.readIntoState(state, range);
        }
        const outcome = this.claims.decide(state, { ...holder, offset, deliveryCount }, acknowledgement.type);
        const answer =
          outcome === 'granted' ? this.acknowledge(holder.memberId, [acknowledgement], error) : CLAIM_ERRORS[outcome];
        // The decision may rest on a change that is not stored, and this leader may be deposed.
        return [this.#writer.confirm(state), Promise.resolve(answer)];
      });
      return Promise.all(answers).then((codes) => codes.find((code) => code !== undefined));
    } catch (failure) {
      if (failure instanceof RequestError) return failure.code;
      throw failure;
    } finally {
      this.#undecided--;
    }
  }

  /** Ends jobs or makes them due. Resolves when that is stored, with undefined if the log lacks one. @throws RequestError */
  alter(offsets: readonly Offset[], action: JobAction): Promise<JobOutcome[] | undefined> {
    return this.#alterUpTo(Math.max(...offsets), async () => {
      const outcomes: JobOutcome[] = [];
      for (const offset of offsets) outcomes.push(await this.#readAndAlter(offset, action));
      return outcomes;
    });
  }

  /** Cancels the waiting jobs in a first part of the range. Resolves with its end when that is stored. @throws RequestError */
  async purge({ first, end }: PurgedRange): Promise<Offset> {
    const reached = await this.#alterUpTo(end - 1, async () => {
      let from = first;
      for (let steps = 0; from < end && steps < PURGE_STEPS_MAX; steps++) {
        const { next, unread } = this.#currentState().purge({ first: from, end });
        if (unread !== undefined) await this.#reader.readIntoState(this.#currentState(), unread);
        from = next;
      }
      return from;
    });
    if (reached !== undefined) return reached;
    throw new RequestError('OFFSET_OUT_OF_RANGE', `the partition ends before offset ${end}; begin the purge again`);
  }

  /** Makes and stores a change of the jobs up to this one. Returns undefined if the log ends before it. @throws RequestError */
  async #alterUpTo<T>(offset: Offset, change: () => Promise<T>): Promise<T | undefined> {
    this.#alterations++;
    try {
      const denial = this.#hasEnded ? undefined : await this.opened();
      if (denial !== undefined) throw new RequestError(denial.code, denial.message);
      this.#currentState();
      if (offset >= this.partition.log.endOffset) return undefined;
      if (offset >= this.#reader.end)
        throw new RequestError(
          'OFFSET_NOT_AVAILABLE',
          'the job is not replicated yet, or waits behind an open transaction; try again',
        );
      // Jobs are changed one at a time, because a change may make the state forget what was read for another job.
      const outcome = await this.#alterationQueue.run(this, change);
      // This write is needed even if nothing has changed: the outcome may depend on an unsaved change, and this leader may
      // be deposed.
      await this.confirm();
      return outcome;
    } finally {
      this.#alterations--;
    }
  }

  /** Resolves when all changes so far are stored, and so proves that this leader is not deposed. @throws RequestError */
  async confirm(): Promise<void> {
    const error = await this.#writer.confirm(this.#currentState());
    if (error !== undefined) throw new RequestError(error, 'it is unknown whether the change was saved; try again');
  }

  /** @throws RequestError */
  async #readAndAlter(offset: Offset, action: JobAction): Promise<JobOutcome> {
    const state = this.#currentState();
    for (let range = state.toRead(offset); range !== undefined; range = this.#currentState().toRead(offset)) {
      if (!state.mayAlter(offset, action) && state.isNew(offset)) break;
      await this.#reader.readIntoState(state, range);
    }
    const predecessorMs = offset < this.#leader.epochStart ? this.#lease.predecessorEndWallMs : -1;
    const deliveredUntilMs = Math.max(
      predecessorMs,
      offset < this.#handedBackEnd ? shareNow(this.#context).wallMs : -1,
    );
    const expired = action === 'expire' ? this.#reader.expired(offset) : undefined;
    if (expired !== undefined) return { outcome: 'changed', mayHaveStarted: mayBeDelivered(expired, deliveredUntilMs) };
    const altered = alterJob(state, { offset, action, deliveredUntilMs });
    if (action === 'run' && altered.outcome === 'changed') state.noteRequest(offset, shareNow(this.#context).wallMs);
    return altered;
  }

  /** @throws RequestError */
  #currentState(): SharePartition {
    if (this.#hasEnded || this.#state === undefined)
      throw new RequestError(LEADER_CHANGED.code, LEADER_CHANGED.message);
    this.#state.logStartsAt(this.partition.history.startOffset ?? 0);
    return this.#state;
  }

  /** Whether one of the acknowledgements is a renewal, and the group allows none. */
  rejectsRenewal(acknowledgements: readonly Acknowledgement[]): boolean {
    return !this.config.allowsRenewals && acknowledgements.some(({ type }) => type === 'renew');
  }

  /** Makes the records of a member that has left available for others, at once or after its time for claims. */
  releaseAll(memberId: string, { mayClaim }: { readonly mayClaim: boolean }): void {
    if (mayClaim) this.#state?.recordLocks.disconnected(memberId, shareNow(this.#context));
    else this.#state?.releaseAll(memberId);
    this.#context.broker.turn.send(this);
  }

  /**
   * Ends the locks and waits that have expired. Must be called about ten times a second.
   *
   * @param stalledMs time since the last call in which this broker served nobody
   */
  tick(stalledMs: number): void {
    const now = shareNow(this.#context);
    this.#writer.tick(this.#state, now.ms);
    if (this.#state === undefined) return;
    this.#requests.endHeadStarts(now.ms);
    this.#keepFates(this.#state);
    this.#state.rules = this.#rules;
    if (stalledMs > 0) this.#state.recordLocks.extend(stalledMs);
    this.claims.tick(this.#state, { stalledMs, isDeciding: this.#undecided > 0 });
    if (this.#state.tick(now)) this.#context.broker.turn.send(this);
    this.#requests.review();
    const unread = this.partition.highWatermark - this.#state.endOffset;
    if (this.limitReached === 'runs') this.#warnings.full(unread, this.#state.runs);
    if (this.limitReached === 'memory') this.#warnings.outOfMemory(unread);
    this.#warn();
  }

  #keepFates(state: SharePartition): void {
    const { clock } = this.#context.broker;
    const { queues, jobIdWindowMs } = this.partition.config;
    const queue = queues.find(({ name }) => name === this.key.groupId);
    // A failure or a cancellation must be known for as long as its id would count.
    if (queue !== undefined)
      state.fates.keep(state, { windowMs: Math.max(queue.fateMs, jobIdWindowMs), wallMs: clock.wallMs() });
  }

  #warn(): void {
    const deleted = this.#state?.totals.deleted ?? this.#deleted;
    this.#warnings.deleted(deleted - this.#deleted);
    this.#deleted = deleted;
    this.#warnings.flush(this.#hasEnded);
  }

  moved(): void {
    this.#state?.logStartsAt(this.partition.history.startOffset ?? 0);
    if (!this.#requests.isEmpty) this.#context.broker.turn.send(this);
  }

  /** Stores all locks before the broker gives up its leadership. If that fails, members can still claim their records. */
  async prepareHandOver(): Promise<void> {
    this.claims.beginHandOver();
    if (this.#state !== undefined && this.claims.storeAll(this.#state)) await this.#writer.confirm(this.#state);
  }

  leadershipEnded(): void {
    if (!this.#hasEnded && this.#state !== undefined && this.claims.storeAll(this.#state))
      this.#writer.writeLast(this.#state).catch(this.#context.broker.stopProcess);
    this.end();
  }

  end(reason: Denial = LEADER_CHANGED): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#warn();
    this.#requests.release();
    this.partition.removeConsumer(this);
    this.#writer.end(reason);
    this.#ended(this);
    this.#requests.failAll(reason);
    for (const watcher of this.watchers) watcher.failed(reason);
  }

  runTurn(): void {
    this.#requests.serve();
    if (this.#hasEnded || this.#state === undefined) return;
    this.#writer.write(this.#state);
    this.#deadLetters.write(this.#state);
  }

  #restore(stored: StoredRecords): void {
    this.#state = new SharePartition(this.#rules, stored, (memberId, count) =>
      this.#requests.locksChanged(memberId, count),
    );
    this.#state.recordLocks.inherit(stored, shareNow(this.#context), this.#leader.startedMs);
    this.#deleted = this.#state.totals.deleted;
    this.#keepFates(this.#state);
    this.#state.logStartsAt(this.partition.history.startOffset ?? 0);
  }
}
