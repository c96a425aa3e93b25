import { assert, type ErrorCode, type Offset, present } from '@moldau/base';
import { DELIVERY_COUNT_MAX, type StateChanges, type StoredRecords } from '@moldau/coordinators';
import type { ShareTotals } from '@moldau/proto';
import { delayBytes } from '../delays/delay-memory.ts';
import {
  delayedBlock,
  firstDue,
  folded,
  fromOffset,
  type ReadRecords,
  readState,
  splitsUncounted,
  withEarlierRetries,
  withRecord,
  woken,
} from '../delays/delayed-runs.ts';
import { hasRoomInLists, type JoinedPartition, joinedRuns, mayList } from '../delays/run-joins.ts';
import { type KeyedRecord, KeyOrder } from '../order/key-order.ts';
import { mustRunAlone, type ReadyTimes, readyTimes } from '../runs/ready-times.ts';
import { RecordRuns, type Run } from '../runs/record-runs.ts';
import {
  type Claimant,
  DUE_AFTER_CRASH,
  DUE_BY_REQUEST,
  droppedState,
  hasRetry,
  isDone,
  isFinished,
  isUnread,
  needsReading,
  type RecordState,
  restoredState,
  storedState,
  UNREAD,
} from '../runs/record-state.ts';
import { type UnfinishedRecords, unfinishedIn } from '../runs/unfinished-records.ts';
import { listUnread } from '../runs/unread-lists.ts';
import { hasOffset } from '../runs/waiting-records.ts';
import { JobFates } from './job-fates.ts';
import { type PurgedRange, type PurgeStep, purgeStep } from './purge.ts';
import type { QueueTally } from './queue-tally.ts';
import { type AcquiredRecords, RecordLocks, type ShareNow, UNCLAIMED } from './record-locks.ts';

// The delivery state of one share group in one partition. Pure: takes requests and times, returns results.
//
//   unread ──read──> available ──acquire──> acquired ──accept──> acknowledged
//                        ^                     │ └──reject, or the delivery limit──> archiving ──copied──> archived
//                        └── release, timeout ─┘                                 (without dead letters: archived)
//
// Records below the start offset are acknowledged or archived. Records from the end offset on are unread: whether they
// exist, and when they are due, is known when their batch has been read. After a failover this is read again, so that
// such records need no stored state. Records with a delay wait in the runs of `delayed-runs.ts` until they are acquired.
//
// This object never goes back: a change counts at once, and the leader stores it as often as necessary. The member gets
// its response when the change is stored. A failover before that delivers the record again.

/**
 * Maximum number of runs. Above it no record behind the end offset is read. It bounds the records that wait: a run has
 * up to 128 that wait for a retry, or up to 1,024 that are delayed.
 */
export const RUNS_MAX = 20_000;
/**
 * Number of runs above which due records are not split out of their delayed runs. It exceeds {@link RUNS_MAX}, because
 * a full partition must split runs to get empty.
 */
const RUNS_WITH_WOKEN_MAX = 30_000;
/** A smaller step back of the wall clock delays retries too little to store them all again. */
const CLOCK_STEP_MS_MIN = 5_000;
/**
 * Number of runs from which an action splits no more of them. A job that is made due keeps a run, and such jobs must not
 * stop the partition. A cancelled one joins its neighbours, so that limit only bounds the stored state.
 */
const ALTERED_RUNS_MAX: Record<JobAction, number> = { run: 18_000, cancel: 50_000, expire: 50_000 };

/**
 * Minimum number of attempts before a record's deliveries get smaller. Otherwise that begins at half of the delivery
 * limit, as in Kafka.
 */
const FULL_DELIVERIES_MIN = 2;

/**
 * The outcome that a member reports for records. `gap`: they do not exist. `handBack`: a release that is no attempt.
 * `expire`: their time has passed, so they end without a dead letter.
 */
export type AcknowledgeType = 'gap' | 'accept' | 'release' | 'handBack' | 'reject' | 'expire' | 'renew';

/** An acknowledgement of the records `[first, end)`. */
export interface Acknowledgement {
  readonly first: Offset;
  readonly end: Offset;
  readonly type: AcknowledgeType;
  /** Released records wait until this Unix time in ms; 0: not at all. */
  readonly dueMs?: number;
  /** The number of the delivery that is acknowledged. Default and 0: any. */
  readonly deliveryCount?: number;
}

/** A record that is given up and waits for its dead letter. */
export interface DeadRecord {
  readonly offset: Offset;
  readonly deliveryCount: number;
}

export type AcknowledgeResult = { readonly error: ErrorCode } | { readonly error: undefined; readonly change: number };

/** A request for records of `[first, end)`. */
export interface Acquisition {
  readonly first: Offset;
  readonly end: Offset;
  readonly recordsMax: number;
  /** End offsets of the batches, in order. If they are given, the last batch is acquired to its end. */
  readonly batchEnds?: readonly Offset[];
  /** Takes one record that must run alone. Other acquisitions leave such records out. */
  readonly isLastAttempt?: boolean;
  readonly claimant?: Claimant | undefined;
}

/** Settings of the group. They may change while it runs. */
export interface ShareRules {
  /** Time for which a member acquires records, in ms. */
  readonly lockMs: number;
  /** After this number of deliveries a record is given up. */
  readonly deliveriesMax: number;
  /** Maximum number of acquired records. */
  readonly locksMax: number;
  /** Whether records that are given up are copied to a dead-letter topic. */
  readonly hasDeadLetters: boolean;
  /** Whether a record waits until all earlier ones with its key are finished. */
  readonly isOrderedByKey?: boolean;
  /** Whether a later record with the same key may replace one that waits. */
  readonly isCompacted?: boolean;
}

/** Records `[first, end)` whose headers must be read to count them. */
export interface UncountedRecords {
  readonly first: Offset;
  readonly end: Offset;
  /** The earliest due time of a record that counts. Records with an earlier time are done. */
  readonly dueMsMin: number;
  /** The only offsets that are not done, if the run was stored with a list. */
  readonly listed?: readonly Offset[] | undefined;
  /** Number of records that are not done, as far as it is known without reading. */
  readonly count: number;
}

/** What a user can do with a job that waits: end it without a dead letter, as cancelled or as expired, or make it due now. */
export type JobAction = 'cancel' | 'expire' | 'run';

/** Far more than the jobs that are run by hand while no worker takes them. */
const REQUESTS_NOTED_MAX = 1_000;

type RunFilter = (run: Run<RecordState>) => boolean;

export class SharePartition {
  readonly fates: JobFates;
  #rules: ShareRules;
  #times: ReadyTimes;
  readonly #runs: RecordRuns<RecordState>;
  readonly recordLocks: RecordLocks;
  /** The log start offset. Earlier records are not delivered, and no acknowledgement of them is rejected. */
  #logStart: Offset = 0;
  #change = 0;
  /** The last reading of the wall clock by which the retries have their times, also that of an earlier leader. */
  #retryClockMs: number;
  #storedChange = 0;
  #storedStart: Offset;
  #givenUp: number;
  #deleted: number;
  #expired: number;
  #order: KeyOrder | undefined;
  /** When users last asked to run jobs now, in Unix ms, the oldest first. The stored state has no such time. */
  readonly #requestedMs = new Map<Offset, number>();

  /** Restores the stored state. @param onLocks told how many records a member has acquired, or lost if it is negative */
  constructor(
    rules: ShareRules,
    stored: StoredRecords,
    onLocks: (memberId: string, count: number) => void = () => undefined,
  ) {
    this.#rules = rules;
    this.#times = readyTimes(rules.deliveriesMax);
    this.#storedStart = stored.startOffset;
    this.#retryClockMs = stored.retryClockMs ?? 0;
    this.fates = new JobFates(stored.fates);
    this.#givenUp = stored.totals?.givenUp ?? 0;
    this.#deleted = stored.totals?.deleted ?? 0;
    this.#expired = stored.totals?.expired ?? 0;
    this.#runs = new RecordRuns(stored.startOffset, (left, right) => joinedRuns(left, right, this.#joined));
    this.recordLocks = new RecordLocks(this.#runs, { rules: () => this.#rules, change: () => this.touch(), onLocks });
    for (const batch of stored.batches) {
      if (batch.end <= this.#runs.endOffset) continue;
      this.#runs.append(batch.first, UNREAD);
      this.#runs.append(batch.end, restoredState(batch));
    }
    this.#advance();
    this.#applyOrder();
  }

  get rules(): ShareRules {
    return this.#rules;
  }

  set rules(rules: ShareRules) {
    if (rules.deliveriesMax !== this.#rules.deliveriesMax) this.#times = readyTimes(rules.deliveriesMax);
    this.#rules = rules;
    this.#applyOrder();
  }

  /** The offset below which all records are acknowledged or archived. */
  get startOffset(): Offset {
    return this.#runs.startOffset;
  }

  /** The offset from which all records are unread. */
  get endOffset(): Offset {
    return this.#runs.endOffset;
  }

  /** Number of acquired records. */
  get locks(): number {
    return this.recordLocks.count;
  }

  /** Number of runs, which the memory of this object is proportional to. */
  get runs(): number {
    return this.#runs.count;
  }

  /** Estimated memory of the records that wait for their time, a retry or their key. */
  get delayBytes(): number {
    return this.#runs.sum(delayBytes) + (this.#order?.bytes ?? 0);
  }

  /** Number of records that wait for their dead letter. */
  get deadCount(): number {
    let count = 0;
    for (const { first, end } of this.#runs.atMost(zeroIfArchiving, 0)) count += end - first;
    return count;
  }

  /** Records that were given up, have expired, or were deleted from the log before they were done. */
  get totals(): ShareTotals {
    return { givenUp: this.#givenUp, deleted: this.#deleted, expired: this.#expired || undefined };
  }

  /** Whether no record behind the end offset may be read now. */
  get isFull(): boolean {
    return this.#runs.count >= RUNS_MAX || this.#order?.isFull === true;
  }

  /**
   * Returns the first record that may be acquired now, or must be read to find out. Undefined when all known records are
   * acquired, done or wait, and no more may be read. It leaves out those of {@link nextRestored} and
   * {@link nextLastAttempt}.
   *
   * @param from known records below it are passed over, because they cannot be read now
   */
  next({ wallMs }: ShareNow, from: Offset = 0): Offset | undefined {
    if (this.locks >= this.rules.locksMax) return undefined;
    const ready = this.#firstReady({ wallMs, from });
    return this.#order === undefined ? ready : this.#order.next(ready);
  }

  #firstReady(of: { readonly wallMs: number; readonly from: Offset }): Offset | undefined {
    const readyMs = this.#mayWake ? this.#times.withDelayed : this.#times.withoutDelayed;
    for (const { first, end, state } of this.#runs.atMost(readyMs, of.wallMs)) {
      if (end <= of.from) continue;
      const ready = state.waiting === undefined ? Math.max(first, of.from) : firstDue(state.waiting, of);
      if (ready !== undefined) return ready;
    }
    return this.isFull ? undefined : this.#runs.endOffset;
  }

  /** Returns the first record that may be acquired now for its last attempt. */
  nextLastAttempt({ wallMs }: ShareNow): Offset | undefined {
    if (this.locks >= this.rules.locksMax) return undefined;
    const [due] = this.#runs.atMost(this.#times.lastAttempt, wallMs);
    return due !== undefined && due.first < this.#deliverableEnd ? due.first : undefined;
  }

  /** Returns the start of the first restored run that must be read again, because one of its delayed records is due. */
  nextRestored({ wallMs }: ShareNow, from: Offset = 0): Offset | undefined {
    // With an order, `next` reads all of them for their keys.
    if (this.#order !== undefined) return undefined;
    for (const { first } of this.#runs.atMost(restoredMs, wallMs)) if (first >= from) return first;
    return undefined;
  }

  /** Whether all records of `[first, end)` were read before. */
  hasRead(first: Offset, end: Offset): boolean {
    for (const { state } of this.#runs.within(first, end)) if (needsReading(state)) return false;
    return end <= (this.#order?.end ?? this.endOffset);
  }

  /** Whether the record is unread, also by earlier leaders as far as the stored state tells. */
  isNew(offset: Offset): boolean {
    const run = this.#runs.at(offset);
    return offset >= this.endOffset || (run !== undefined && isUnread(run.state));
  }

  /** Adds what was read about the records from `first` on. Records that were read before keep their state. */
  read(first: Offset, records: readonly ReadRecords[]): void {
    const end = records.at(-1)?.end ?? first;
    let from = Math.max(first, this.startOffset);
    if (from < end) this.#runs.append(end, UNREAD);
    for (let at = 0; from < end; ) {
      // Each change may join runs, so the next one is looked up again.
      const run = present(this.#runs.at(from), 'a run at each offset');
      const until = Math.min(run.end, end);
      const part: ReadRecords[] = [];
      for (let each = records[at]; each !== undefined; each = records[++at]) {
        if (each.end > from) part.push(each.end > until ? { end: until, due: each.due } : each);
        if (each.end >= until) break;
      }
      if (needsReading(run.state) && !splitsUncounted(run, from, until))
        this.#runs.set(this.#afterReading(run, from, part));
      from = until;
    }
    // The gaps of one large batch can make so many runs that lists are worth their size now.
    if (this.#dropsAbsent) this.#runs.set([...this.#runs.within(first, end)]);
    this.#advance();
  }

  /** Adds the keys of the records `[first, end)`, after {@link read}. Only a group with an order needs them. */
  readKeys(range: { readonly first: Offset; readonly end: Offset }, records: readonly KeyedRecord[]): void {
    this.#order?.read(range, records, this.#nextChange);
  }

  /**
   * Yields the records that are not done, from an offset up to the end offset. A change of the state invalidates the
   * iterator.
   */
  *unfinished(from: Offset): Iterable<UnfinishedRecords> {
    for (const run of this.#runs.within(from)) yield* unfinishedIn(run, from);
  }

  /** Returns the records that must be read to learn whether this one waits; undefined when that is known. */
  toRead(offset: Offset): { readonly first: Offset; readonly end: Offset } | undefined {
    const run = this.#runs.at(offset);
    if (run?.state.listed !== undefined && !hasOffset(run.state.listed, offset)) return undefined;
    if (this.isNew(offset)) return { first: offset, end: offset + 1 };
    return run !== undefined && needsReading(run.state) ? run : undefined;
  }

  /** Whether there is room for the runs that {@link alter} may add. */
  mayAlter(offset: Offset, action: JobAction): boolean {
    const run = this.#runs.at(offset);
    const splitsNothing = run !== undefined && (run.end - run.first === 1 || isFinished(run.state));
    return splitsNothing || offset < this.startOffset || this.runs < ALTERED_RUNS_MAX[action];
  }

  /**
   * Ends a record, or makes it due. It must be `waiting` in {@link unfinished}. To become due, it must not be held
   * behind its key.
   */
  alter(offset: Offset, action: JobAction): void {
    const run = present(this.#runs.at(offset), 'the run of a waiting record');
    const change = ++this.#change;
    if (action === 'cancel') this.fates.add('cancelled', { first: offset, end: offset + 1, change });
    if (action === 'expire') this.#noteExpired({ first: offset, end: offset + 1, change });
    if (action !== 'run') this.#order?.finished({ first: offset, end: offset + 1, change });
    const fields =
      action !== 'run'
        ? ({ kind: 'archived', dueMs: 0 } as const)
        : ({ kind: 'available', dueMs: DUE_BY_REQUEST } as const);
    const mayBeginList = mayList(this.#joined);
    const part = action !== 'run' && mayBeginList ? delayedBlock(run, offset) : run;
    this.#runs.set(withRecord(part, offset, { ...fields, change }));
    this.#advance();
    const keptEnd = Math.max(this.#order?.end ?? this.startOffset, this.#logStart);
    if (hasRoomInLists(this.#runs)) listUnread(this.#runs, { offset, change, keptEnd, mayBeginList });
    this.#advance();
  }

  get #joined(): JoinedPartition {
    return { runs: this.#runs, unstoredChange: this.#storedChange + 1 };
  }

  /** Notes since when a job is due that a user has asked to run now. */
  noteRequest(offset: Offset, wallMs: number): void {
    const [oldest] = this.#requestedMs.set(offset, wallMs).keys();
    if (this.#requestedMs.size > REQUESTS_NOTED_MAX && oldest !== undefined) this.#requestedMs.delete(oldest);
  }

  /** Returns the time of the request for a job that was run by one, if this leader knows it; otherwise `dueMs`. */
  dueSince(offset: Offset, dueMs: number, wallMs: number): number {
    return dueMs === DUE_BY_REQUEST ? Math.min(this.#requestedMs.get(offset) ?? dueMs, wallMs) : dueMs;
  }

  /** Adds the records that wait or are delayed to the tally. Returns those that cannot be told apart without reading. */
  count(tally: QueueTally): UncountedRecords[] {
    const uncounted: UncountedRecords[] = [];
    for (const { first, end, state } of this.#runs.within()) {
      const { kind, dueMs, passedMs, waitingCount, waiting, listed } = state;
      if (kind === 'available')
        tally.add(
          first,
          end - first,
          this.dueSince(first, dueMs, tally.wallMs),
          Number.isFinite(passedMs) ? passedMs : 0,
        );
      else if (kind === 'unread') uncounted.push({ first, end, dueMsMin: 0, count: end - first });
      else if (waiting !== undefined) tally.addEach(waiting);
      else if (kind === 'delayed' && dueMs > tally.wallMs) tally.add(first, waitingCount, dueMs);
      else if (kind === 'delayed') uncounted.push({ first, end, dueMsMin: dueMs, listed, count: waitingCount });
    }
    return uncounted;
  }

  /** Acquires available records for the member. */
  acquire(memberId: string, asked: Acquisition, now: ShareNow): readonly AcquiredRecords[] {
    const of = { ...asked, end: Math.min(asked.end, this.#deliverableEnd) };
    if (of.end <= of.first) return [];
    const { isLastAttempt = false } = of;
    const isWanted = ({ state }: Run<RecordState>): boolean =>
      isDue(state, now.wallMs) && mustRunAlone(state, this.rules.deliveriesMax) === isLastAttempt;
    if (!isLastAttempt) this.#wake(of, now);
    const limits = isLastAttempt ? { first: of.first, end: of.end, recordsMax: 1 } : of;
    const end = this.#throttledEnd(of.first, this.#endOfAcquisition(limits, isWanted), isWanted);
    const acquired: AcquiredRecords[] = [];
    for (const run of this.#runs.within(of.first, end)) {
      if (!isWanted(run)) continue;
      const [first, until] = [Math.max(run.first, of.first), Math.min(run.end, end)];
      acquired.push({ first, end: until, deliveryCount: Math.min(run.state.deliveryCount + 1, DELIVERY_COUNT_MAX) });
    }
    for (const records of acquired) this.recordLocks.lock({ memberId, claimant: of.claimant }, records, now);
    return acquired;
  }

  /**
   * Applies the acknowledgements of a member, all or none of them. They may be confirmed when {@link isStored} holds for
   * the change.
   */
  acknowledge(memberId: string, acknowledgements: readonly Acknowledgement[], now: ShareNow): AcknowledgeResult {
    let from = 0;
    for (const { first, end, deliveryCount = 0 } of acknowledgements) {
      if (first < from || end <= first) return { error: 'INVALID_REQUEST' };
      from = end;
      if (!this.#isAcquiredBy(memberId, first, end)) return { error: 'INVALID_RECORD_STATE' };
      // The member may have got the record again since. The late outcome must not end that attempt, and free its key.
      for (const { state } of deliveryCount > 0 ? this.#runs.within(first, end) : [])
        if (deliveryCount < state.deliveryCount && (this.#order ?? state.claimant) !== undefined)
          return { error: 'INVALID_RECORD_STATE' };
    }
    // New retries have their times by this reading.
    this.#followClock(now);
    // A renewal is confirmed without a write.
    const change = acknowledgements.some(({ type }) => type !== 'renew') ? ++this.#change : 0;
    for (const { first, end, type, dueMs = 0 } of acknowledgements) {
      // Deleted records may be done, or belong to another member.
      const owned = [...this.#runs.within(first, end)].filter(
        ({ state }) => state.memberId === memberId && state.kind === 'acquired',
      );
      for (const run of owned) {
        const [begin, until] = [Math.max(first, run.first), Math.min(end, run.end)];
        if (type === 'renew') this.recordLocks.renew(begin, until, now);
        else this.#unlock({ first: begin, end: until, state: run.state }, type, { dueMs, change });
      }
    }
    this.#advance();
    return { error: undefined, change };
  }

  /** Releases all records that the member has acquired. */
  releaseAll(memberId: string): void {
    this.#release(this.recordLocks.of(memberId));
  }

  /** Must be called periodically. Ends locks that have timed out. Returns whether there is something to store or deliver. */
  tick(now: ShareNow): boolean {
    const hasMovedRetries = this.#followClock(now);
    const expired = this.recordLocks.expired(now);
    this.#release(expired);
    const [ready] = this.#runs.atMost(this.#times.withDelayed, now.wallMs);
    if (hasMovedRetries || expired.length > 0) return true;
    return (ready ?? this.nextRestored(now) ?? this.nextLastAttempt(now)) !== undefined;
  }

  /**
   * Moves the waiting retries back with a wall clock that was set back, because their times stand for durations. Returns
   * whether there were any.
   */
  #followClock({ wallMs }: ShareNow): boolean {
    const byMs = this.#retryClockMs - wallMs;
    this.#retryClockMs = wallMs;
    if (byMs < CLOCK_STEP_MS_MIN) return false;
    const change = ++this.#change;
    let hasMoved = false;
    this.#runs.update(this.#runs.startOffset, this.#runs.endOffset, (state) => {
      const moved = withEarlierRetries(state, { byMs, wallMs, change });
      hasMoved ||= moved !== undefined;
      return moved ?? state;
    });
    return hasMoved;
  }

  /**
   * Archives the records below the new start of the log. Those that are acquired or given up stay, because they may
   * need a dead letter.
   */
  logStartsAt(offset: Offset): void {
    if (offset <= this.#logStart) return;
    const first = Math.max(this.#logStart, this.startOffset);
    this.#logStart = offset;
    this.#runs.append(offset, UNREAD);
    this.#archiveDeleted(first, offset);
    this.#order?.logStartsAt(offset);
    this.#advance();
  }

  /** Cancels the waiting records in the first run of a range. */
  purge({ first: from, end }: PurgedRange): Pick<PurgeStep, 'next' | 'unread'> {
    const first = Math.max(from, this.startOffset);
    if (first >= end) return { next: end };
    this.#runs.append(end, UNREAD);
    const change = ++this.#change;
    const step = purgeStep(present(this.#runs.at(first), 'a run at each offset'), { first, end }, change);
    for (const range of step.cancelled) {
      this.fates.add('cancelled', { ...range, change });
      this.#order?.finished({ ...range, change });
    }
    if (step.runs.length > 0) this.#runs.set(step.runs);
    this.#advance();
    return step;
  }

  /** Returns the first records that must be copied to the dead-letter topic. */
  deadLetters(recordsMax: number): DeadRecord[] {
    const dead: DeadRecord[] = [];
    for (const { first, end, state } of this.#runs.atMost(zeroIfArchiving, 0)) {
      for (let offset = first; offset < end; offset++) {
        if (dead.push({ offset, deliveryCount: state.deliveryCount }) === recordsMax) return dead;
      }
    }
    return dead;
  }

  /** Whether the record is given up and waits for its dead letter. */
  isDead(offset: Offset): boolean {
    const run = this.#runs.at(offset);
    return run?.state.kind === 'archiving';
  }

  /** Archives records of {@link deadLetters} that were copied to the dead-letter topic. */
  archived(offsets: readonly Offset[]): void {
    if (offsets.length === 0) return;
    const change = ++this.#change;
    for (const offset of offsets) {
      this.#runs.update(offset, offset + 1, (state) => {
        assert(state.kind === 'archiving', 'a record waits until its dead letter is written', { offset });
        return { ...state, kind: 'archived', change };
      });
    }
    this.#advance();
  }

  /** Makes {@link changes} return something to store, even if nothing has changed. Returns the number of this change. */
  touch(): number {
    return ++this.#change;
  }

  isStored(change: number): boolean {
    return change <= this.#storedChange;
  }

  /** Returns what must be stored; undefined when everything is stored. */
  changes(): StateChanges | undefined {
    const isNews = this.#change > this.#storedChange || this.startOffset !== this.#storedStart;
    if (!isNews) return undefined;
    const changed = this.#runs.atMost(negatedChange, -(this.#storedChange + 1));
    const batches = Array.from(changed, ({ first, end, state }) => ({
      first,
      end,
      ...storedState(state),
    }));
    const totals = this.#givenUp + this.#deleted + this.#expired > 0 ? this.totals : undefined;
    const retryClockMs = batches.some(hasRetry) ? Math.floor(this.#retryClockMs) : undefined;
    return {
      change: this.#change,
      startOffset: this.startOffset,
      batches,
      totals,
      fates: this.fates.changes(),
      retryClockMs,
    };
  }

  /** Notes that the coordinator has stored a result of {@link changes}. */
  stored({ change, startOffset, fates }: StateChanges): void {
    assert(change >= this.#storedChange, 'changes are stored in order', { change });
    this.#storedChange = change;
    this.#storedStart = startOffset;
    this.fates.stored(fates, change);
    this.#order?.stored(change);
  }

  get #deliverableEnd(): Offset {
    return this.#order?.deliverableEnd ?? Number.POSITIVE_INFINITY;
  }

  #applyOrder(): void {
    if (this.rules.isOrderedByKey !== true) {
      this.#order?.freeAll();
      this.#order = undefined;
    } else if (this.#order === undefined) {
      this.#order = new KeyOrder(this.#runs);
      this.#order.logStartsAt(this.#logStart);
    }
  }

  /** Returns the offset at which an acquisition ends because it has enough records. */
  #endOfAcquisition({ first, end, recordsMax, batchEnds }: Acquisition, isWanted: RunFilter): Offset {
    let left = Math.min(recordsMax, this.rules.locksMax - this.locks);
    if (left <= 0) return first;
    for (const run of this.#runs.within(first, end)) {
      if (!isWanted(run)) continue;
      const from = Math.max(run.first, first);
      const count = Math.min(run.end, end) - from;
      if (count < left) {
        left -= count;
        continue;
      }
      const enough = from + left;
      return Math.min(end, batchEnds?.find((batchEnd) => batchEnd >= enough) ?? enough);
    }
    return end;
  }

  /**
   * Shortens an acquisition of `[first, end)` that has a record which has crashed after many attempts: to a half, and again
   * with each further one. Most neighbours of a record that kills its members are then done before their last attempt.
   */
  #throttledEnd(first: Offset, end: Offset, isWanted: RunFilter): Offset {
    const fullDeliveries = Math.max(FULL_DELIVERIES_MIN, Math.ceil(this.rules.deliveriesMax / 2));
    let until = end;
    for (const run of this.#runs.within(first, end)) {
      const halvings = run.state.deliveryCount - fullDeliveries + 1;
      if (halvings <= 0 || run.state.dueMs !== DUE_AFTER_CRASH || !isWanted(run)) continue;
      until = Math.min(until, Math.max(first, run.first) + Math.max(1, Math.floor((end - first) / 2 ** halvings)));
    }
    return until;
  }

  #isAcquiredBy(memberId: string, first: Offset, end: Offset): boolean {
    if (end <= this.#logStart) return true;
    const from = Math.max(first, this.#logStart);
    if (from < this.startOffset || end > this.endOffset) return false;
    for (const { state } of this.#runs.within(from, end)) {
      if (state.kind !== 'acquired' || state.memberId !== memberId) return false;
    }
    return true;
  }

  /** Ends the lock of acquired records. */
  #unlock(
    { first, end, state: { deliveryCount, passedMs, memberId, dueMs: dueBeforeMs } }: Run<RecordState>,
    type: Exclude<AcknowledgeType, 'renew'>,
    { dueMs, change }: { readonly dueMs: number; readonly change: number },
  ): void {
    const isGivenUp = type === 'reject' || (type === 'release' && deliveryCount >= this.rules.deliveriesMax);
    let state: RecordState = { ...UNREAD, kind: 'archived', deliveryCount, passedMs, change };
    if (isGivenUp) {
      this.#givenUp += end - first;
      this.fates.add('failed', { first, end, change });
      if (this.rules.hasDeadLetters) state = { ...state, kind: 'archiving' };
    } else if (type === 'release') state = { ...state, kind: 'available', dueMs };
    else if (type === 'handBack')
      state = { ...state, kind: 'available', deliveryCount: deliveryCount - 1, dueMs: dueBeforeMs };
    else if (type === 'accept') state = { ...state, kind: 'acknowledged' };
    else if (type === 'expire') this.#noteExpired({ first, end, change });
    this.recordLocks.unlocked(memberId, end - first);
    this.#runs.set([{ first, end, state }]);
    this.#archiveDeleted(first, end);
    if (isFinished(state)) this.#order?.finished({ first, end, change });
    else if (first < this.#logStart) this.#order?.logStartsAt(this.#logStart);
  }

  #noteExpired(range: PurgedRange & { readonly change: number }): void {
    this.#expired += range.end - range.first;
    this.fates.add('expired', range);
  }

  /** Ends attempts that got no answer. A last one that was not alone does not count: a neighbour may have crashed it. */
  #release(released: readonly Run<RecordState>[]): void {
    if (released.length === 0) return;
    const change = ++this.#change;
    for (const run of released) {
      const { deliveryCount, dueMs, memberId } = run.state;
      // The delivery of an earlier leader may never have arrived.
      if (memberId === UNCLAIMED) {
        this.#unlock(run, 'handBack', { dueMs, change });
        continue;
      }
      const isRepeated = deliveryCount > 1 && deliveryCount >= this.rules.deliveriesMax && dueMs !== DUE_AFTER_CRASH;
      const crashed = { ...run, state: { ...run.state, dueMs: DUE_AFTER_CRASH } };
      this.#unlock(crashed, isRepeated ? 'handBack' : 'release', { dueMs: DUE_AFTER_CRASH, change });
    }
    this.#advance();
  }

  /** The number of the next change. A run with this number is stored with the next write, but does not cause one. */
  get #nextChange(): number {
    return this.#change + 1;
  }

  /** Whether delayed records may get runs of their own. They always may if nothing else would ever free a run. */
  get #mayWake(): boolean {
    if (this.#runs.count < RUNS_WITH_WOKEN_MAX) return true;
    const [other] = this.#runs.atMost(zeroIfAvailableOrArchiving, 0);
    return other === undefined;
  }

  /**
   * Whether records that the log lacks are stored as done. Each replica compacts by itself, and the next leader must not
   * deliver a replaced record after its successor.
   */
  get #dropsAbsent(): boolean {
    return this.rules.isOrderedByKey === true && this.rules.isCompacted === true;
  }

  /** Returns the runs for the records of `run` that were read, from `first` on. */
  #afterReading(run: Run<RecordState>, first: Offset, records: readonly ReadRecords[]): Run<RecordState>[] {
    const hasDelays = records.some(({ due }) => due !== 'absent' && due > 0);
    const change = this.#nextChange;
    const absent = this.#dropsAbsent ? droppedState(change) : undefined;
    if (hasDelays || run.state.kind === 'delayed') return folded(run, first, records, { change, absent });
    return records.map(({ end, due }, index) => ({
      first: records[index - 1]?.end ?? first,
      end,
      state: due === 'absent' && absent !== undefined ? absent : readState(due),
    }));
  }

  /** Makes as many delayed records available as the acquisition may take. */
  #wake({ first, end, recordsMax }: Acquisition, { wallMs }: ShareNow): void {
    if (!this.#mayWake) return;
    let left = Math.min(recordsMax, this.rules.locksMax - this.locks);
    for (let from = first; left > 0; ) {
      const run = this.#firstOf(from, end, ({ waiting }) => waiting !== undefined && waiting.readyMs <= wallMs);
      if (run === undefined) return;
      const { runs, count } = woken(run, { first, end, wallMs, recordsMax: left }, this.#nextChange);
      this.#runs.set(runs);
      left -= count;
      from = run.end;
    }
  }

  /**
   * Returns the first wanted run that overlaps `[first, end)`. Callers search again after each change, because it may
   * join runs.
   */
  #firstOf(first: Offset, end: Offset, isWanted: (state: RecordState) => boolean): Run<RecordState> | undefined {
    if (first < end) for (const run of this.#runs.within(first, end)) if (isWanted(run.state)) return run;
    return undefined;
  }

  /** Ends those records of `[first, end)` that wait for a delivery, but are no longer in the log. */
  #archiveDeleted(first: Offset, end: Offset): void {
    const deletedEnd = Math.min(end, this.#logStart);
    const change = this.#nextChange;
    for (let from = first; ; ) {
      const run = this.#firstOf(from, deletedEnd, ({ kind }) => ['available', 'unread', 'delayed'].includes(kind));
      if (run === undefined) return;
      const isDelayed = run.state.kind === 'delayed';
      const [begin, until] = [isDelayed ? run.first : Math.max(from, run.first), Math.min(run.end, deletedEnd)];
      const { rest, count } = isDelayed ? fromOffset(run, until, change) : { rest: [], count: until - begin };
      this.#runs.set([{ first: begin, end: until, state: droppedState(change) }, ...rest]);
      this.#deleted += count;
      from = until;
    }
  }

  /** Moves the start offset behind all records that are done. */
  #advance(): void {
    for (let { head } = this.#runs; head !== undefined && isDone(head.state); head = this.#runs.head) {
      this.#runs.startAt(head.end);
    }
    this.#runs.startAt(this.#runs.head?.state.waiting?.offsets[0] ?? this.startOffset);
  }
}

function restoredMs(state: RecordState): number {
  return needsReading(state) && !isUnread(state) ? state.dueMs : Number.POSITIVE_INFINITY;
}

function zeroIfArchiving({ kind }: RecordState): number {
  return kind === 'archiving' ? 0 : 1;
}

function zeroIfAvailableOrArchiving({ kind }: RecordState): number {
  return kind === 'available' || kind === 'archiving' ? 0 : 1;
}

function negatedChange({ change }: RecordState): number {
  return -change;
}

function isDue({ kind, dueMs, isHeld }: RecordState, wallMs: number): boolean {
  return kind === 'available' && dueMs <= wallMs && !isHeld;
}
