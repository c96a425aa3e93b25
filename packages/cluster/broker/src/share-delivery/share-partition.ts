import { assert, type ErrorCode, type Offset } from '@moldau/base';
import { DELIVERY_COUNT_MAX, type StateBatch, type StateChanges, type StoredState } from '@moldau/coordinators';
import { RecordRuns, type Run } from './record-runs.ts';

// The delivery state of one share group in one partition. Pure: takes requests and times, returns results.
//
//   unread ──read──> available ──acquire──> acquired ──accept──> acknowledged
//                        ^                     │ └──reject, or the delivery limit──> archiving ──copied──> archived
//                        └── release, timeout ─┘                                 (without dead letters: archived)
//
// Records below the start offset are acknowledged or archived. Records from the end offset on are unread: whether they
// exist, and when they are due, is known when their batch has been read. After a failover this is read again, so that
// such records need no stored state.
//
// This object never goes back: a change counts at once, and the leader stores it as often as necessary. The member gets
// its response when the change is stored. A failover before that delivers the record again.

/**
 * Maximum number of runs. Above it no record behind the end offset is read. It bounds the records that wait for their
 * time: each one with a time of its own is a run.
 */
const RUNS_MAX = 20_000;

/** The outcome that a member reports for records. `gap`: they do not exist. */
export type AcknowledgeType = 'gap' | 'accept' | 'release' | 'reject' | 'renew';

/** An acknowledgement of the records `[first, end)`. */
export interface Acknowledgement {
  readonly first: Offset;
  readonly end: Offset;
  readonly type: AcknowledgeType;
  /** Released records wait until this Unix time in ms; 0: not at all. */
  readonly dueMs?: number;
}

/** Records `[first, end)` that a member has acquired. */
export interface AcquiredRecords {
  readonly first: Offset;
  readonly end: Offset;
  /** Number of deliveries, including this one. */
  readonly deliveryCount: number;
}

/** A record that is given up and waits for its dead letter. */
export interface DeadRecord {
  readonly offset: Offset;
  readonly deliveryCount: number;
}

export type AcknowledgeResult = { readonly error: ErrorCode } | { readonly error: undefined; readonly change: number };

/** The due time of the records up to `end`, from their batch. */
export interface ReadRecords {
  readonly end: Offset;
  /** Unix time in ms at which they are due; 0: at once; `absent`: they do not exist or must not be delivered. */
  readonly due: number | 'absent';
}

/** A request for records of `[first, end)`. */
export interface Acquisition {
  readonly first: Offset;
  readonly end: Offset;
  readonly recordsMax: number;
  /** End offsets of the batches, in order. If they are given, the last batch is acquired to its end. */
  readonly batchEnds?: readonly Offset[];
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
}

/** The two clocks: locks use the monotonic one, due times the wall clock. */
export interface ShareNow {
  readonly ms: number;
  readonly wallMs: number;
}

interface RecordState {
  readonly kind: StoredState | 'unread' | 'acquired';
  readonly deliveryCount: number;
  readonly dueMs: number;
  /** The member that has acquired the records; empty for others. */
  readonly memberId: string;
  /** Monotonic time at which the lock ends; 0 without a lock. */
  readonly lockEndMs: number;
  /** Number of the last change that must be stored; 0: none. */
  readonly change: number;
}

const UNREAD: RecordState = { kind: 'unread', deliveryCount: 0, dueMs: 0, memberId: '', lockEndMs: 0, change: 0 };

export class SharePartition {
  rules: ShareRules;
  readonly #runs: RecordRuns<RecordState>;
  /** Records below it were deleted from the log. They are not delivered, and no acknowledgement of them is rejected. */
  #logStart: Offset = 0;
  #change = 0;
  #storedChange = 0;
  #storedStart: Offset;
  #locks = 0;

  /** Restores the stored state. The batches are in order and do not overlap. */
  constructor(rules: ShareRules, stored: { readonly startOffset: Offset; readonly batches: readonly StateBatch[] }) {
    this.rules = rules;
    this.#storedStart = stored.startOffset;
    this.#runs = new RecordRuns(stored.startOffset, mergeStates);
    for (const { first, end, state: kind, deliveryCount, dueMs } of stored.batches) {
      if (end <= this.#runs.endOffset) continue;
      this.#runs.append(first, UNREAD);
      this.#runs.append(end, { ...UNREAD, kind, deliveryCount, dueMs });
    }
    this.#advance();
  }

  /** All records below it are acknowledged or archived. */
  get startOffset(): Offset {
    return this.#runs.startOffset;
  }

  /** All records from it on are unread. */
  get endOffset(): Offset {
    return this.#runs.endOffset;
  }

  /** Number of acquired records. */
  get locks(): number {
    return this.#locks;
  }

  /** Number of runs, which the memory of this object is proportional to. */
  get runs(): number {
    return this.#runs.count;
  }

  /** Number of records that wait for their dead letter. */
  get deadCount(): number {
    let count = 0;
    for (const { first, end } of this.#runs.atMost(zeroIfArchiving, 0)) count += end - first;
    return count;
  }

  /**
   * Returns the first record that may be acquired now, or must be read to find out. Undefined when all known records are
   * acquired, done or wait, and no more may be read.
   */
  next({ wallMs }: ShareNow): Offset | undefined {
    if (this.#locks >= this.rules.locksMax) return undefined;
    const [ready] = this.#runs.atMost(readyMs, wallMs);
    if (ready !== undefined) return ready.first;
    return this.#runs.count < RUNS_MAX ? this.#runs.endOffset : undefined;
  }

  /** Whether all records of `[first, end)` were read before. */
  hasRead(first: Offset, end: Offset): boolean {
    for (const { state } of this.#runs.within(first, end)) if (state.kind === 'unread') return false;
    return end <= this.endOffset;
  }

  /** Adds what was read about the records from `first` on. Records that were read before keep their state. */
  read(first: Offset, records: readonly ReadRecords[]): void {
    let from = Math.max(first, this.startOffset);
    for (const { end, due } of records) {
      if (end <= from) continue;
      const isAbsent = due === 'absent';
      const dueMs = isAbsent ? 0 : due;
      const state: RecordState = { ...UNREAD, kind: isAbsent ? 'archived' : 'available', dueMs };
      const known = Math.min(end, this.endOffset);
      this.#runs.update(from, known, (before) => (before.kind === 'unread' ? state : before));
      if (end > this.endOffset) {
        this.#runs.append(from, UNREAD);
        this.#runs.append(end, state);
      }
      from = end;
    }
    this.#advance();
  }

  /** Acquires available records for the member. */
  acquire(memberId: string, of: Acquisition, now: ShareNow): readonly AcquiredRecords[] {
    const end = this.#endOfAcquisition(of, now);
    const acquired: AcquiredRecords[] = [];
    for (const run of this.#runs.within(of.first, end)) {
      if (!isDue(run.state, now.wallMs)) continue;
      const [first, until] = [Math.max(run.first, of.first), Math.min(run.end, end)];
      acquired.push({ first, end: until, deliveryCount: Math.min(run.state.deliveryCount + 1, DELIVERY_COUNT_MAX) });
    }
    const lockEndMs = now.ms + this.rules.lockMs;
    for (const { first, end: until, deliveryCount } of acquired) {
      this.#runs.update(first, until, ({ change }) => {
        return { kind: 'acquired', deliveryCount, dueMs: 0, memberId, lockEndMs, change };
      });
      this.#locks += until - first;
    }
    return acquired;
  }

  /**
   * Applies the acknowledgements of a member, all or none of them. They may be confirmed when {@link isStored} holds for
   * the change.
   */
  acknowledge(memberId: string, acknowledgements: readonly Acknowledgement[], now: ShareNow): AcknowledgeResult {
    let from = 0;
    for (const { first, end } of acknowledgements) {
      if (first < from || end <= first) return { error: 'INVALID_REQUEST' };
      from = end;
      if (!this.#isAcquiredBy(memberId, first, end)) return { error: 'INVALID_RECORD_STATE' };
    }
    // A lock is not stored, so a renewal is no change.
    const change = acknowledgements.some(({ type }) => type !== 'renew') ? ++this.#change : 0;
    for (const { first, end, type, dueMs = 0 } of acknowledgements) {
      // Deleted records may be done, or belong to another member.
      const owned = [...this.#runs.within(first, end)].filter(
        ({ state }) => state.memberId === memberId && state.kind === 'acquired',
      );
      for (const run of owned) {
        const [begin, until] = [Math.max(first, run.first), Math.min(end, run.end)];
        if (type === 'renew') {
          const lockEndMs = now.ms + this.rules.lockMs;
          this.#runs.update(begin, until, (state) => ({ ...state, lockEndMs }));
          continue;
        }
        this.#locks -= until - begin;
        this.#runs.update(begin, until, (state) => this.#after(state, type, { dueMs, change }));
        this.#archiveDeleted(begin, until);
      }
    }
    this.#advance();
    return { error: undefined, change };
  }

  /** Releases all records that the member has acquired. */
  releaseAll(memberId: string): void {
    const acquired = [...this.#runs.atMost(unlockedMs, Number.MAX_VALUE)];
    this.#release(acquired.filter(({ state }) => state.memberId === memberId));
  }

  /** Prolongs all locks, because their members could not reach the leader for this time. */
  extendLocks(ms: number): void {
    this.#runs.update(this.startOffset, this.endOffset, (state) =>
      state.kind === 'acquired' ? { ...state, lockEndMs: state.lockEndMs + ms } : state,
    );
  }

  /** Must be called periodically. Ends locks that have timed out. Returns whether there is something to store or deliver. */
  tick(now: ShareNow): boolean {
    const expired = [...this.#runs.atMost(unlockedMs, now.ms)];
    this.#release(expired);
    const [ready] = this.#runs.atMost(readyMs, now.wallMs);
    return expired.length > 0 || ready !== undefined;
  }

  /**
   * The records below the offset were deleted from the log. Those that are acquired or given up stay, because they may
   * need a dead letter.
   */
  logStartsAt(offset: Offset): void {
    if (offset <= this.#logStart) return;
    const first = Math.max(this.#logStart, this.startOffset);
    this.#logStart = offset;
    this.#runs.append(offset, UNREAD);
    this.#archiveDeleted(first, offset);
    this.#advance();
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
    const [run] = this.#runs.within(offset, offset + 1);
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
    const batches = Array.from(changed, ({ first, end, state }) => ({ first, end, ...storedState(state) }));
    return { change: this.#change, startOffset: this.startOffset, batches };
  }

  /** The changes are stored. */
  stored({ change, startOffset }: StateChanges): void {
    assert(change >= this.#storedChange, 'changes are stored in order', { change });
    this.#storedChange = change;
    this.#storedStart = startOffset;
  }

  /** Returns the offset at which an acquisition ends because it has enough records. */
  #endOfAcquisition({ first, end, recordsMax, batchEnds }: Acquisition, { wallMs }: ShareNow): Offset {
    let left = Math.min(recordsMax, this.rules.locksMax - this.#locks);
    if (left <= 0) return first;
    for (const run of this.#runs.within(first, end)) {
      if (!isDue(run.state, wallMs)) continue;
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

  #isAcquiredBy(memberId: string, first: Offset, end: Offset): boolean {
    if (end <= this.#logStart) return true;
    const from = Math.max(first, this.#logStart);
    if (from < this.startOffset || end > this.endOffset) return false;
    for (const { state } of this.#runs.within(from, end)) {
      if (state.kind !== 'acquired' || state.memberId !== memberId) return false;
    }
    return true;
  }

  #after(
    { deliveryCount }: RecordState,
    type: 'gap' | 'accept' | 'release' | 'reject',
    { dueMs, change }: { readonly dueMs: number; readonly change: number },
  ): RecordState {
    const state = { ...UNREAD, deliveryCount, change };
    const isGivenUp = type === 'reject' || (type === 'release' && deliveryCount >= this.rules.deliveriesMax);
    if (isGivenUp) return { ...state, kind: this.rules.hasDeadLetters ? 'archiving' : 'archived' };
    if (type === 'release') return { ...state, kind: 'available', dueMs };
    return { ...state, kind: type === 'accept' ? 'acknowledged' : 'archived' };
  }

  #release(released: readonly Run<RecordState>[]): void {
    if (released.length === 0) return;
    const change = ++this.#change;
    for (const { first, end } of released) {
      this.#locks -= end - first;
      this.#runs.update(first, end, (state) => this.#after(state, 'release', { dueMs: 0, change }));
      this.#archiveDeleted(first, end);
    }
    this.#advance();
  }

  /** Ends those records of `[first, end)` that wait for a delivery, but are no longer in the log. */
  #archiveDeleted(first: Offset, end: Offset): void {
    this.#runs.update(first, Math.min(end, this.#logStart), (state) => {
      return state.kind === 'available' || state.kind === 'unread' ? { ...state, kind: 'archived', dueMs: 0 } : state;
    });
  }

  /** Moves the start offset behind all records that are done. */
  #advance(): void {
    for (let { head } = this.#runs; head !== undefined && isDone(head.state); head = this.#runs.head) {
      this.#runs.startAt(head.end);
    }
  }
}

/**
 * Returns the state of two neighbours as one run, which is stored again if either has changed. Records that are done are
 * joined however they ended: behind one waiting record they would otherwise use up the runs.
 */
function mergeStates(left: RecordState, right: RecordState): RecordState | undefined {
  const isSame =
    left.kind === right.kind &&
    left.deliveryCount === right.deliveryCount &&
    left.dueMs === right.dueMs &&
    left.memberId === right.memberId &&
    left.lockEndMs === right.lockEndMs;
  if (!isSame && !(isDone(left) && isDone(right))) return undefined;
  return left.change >= right.change ? left : right;
}

/** Unix time in ms from which the records may be acquired, or must be read. */
function readyMs({ kind, dueMs }: RecordState): number {
  return kind === 'available' || kind === 'unread' ? dueMs : Number.POSITIVE_INFINITY;
}

function unlockedMs({ kind, lockEndMs }: RecordState): number {
  return kind === 'acquired' ? lockEndMs : Number.POSITIVE_INFINITY;
}

function zeroIfArchiving({ kind }: RecordState): number {
  return kind === 'archiving' ? 0 : 1;
}

function negatedChange({ change }: RecordState): number {
  return -change;
}

function isDone({ kind }: RecordState): boolean {
  return kind === 'acknowledged' || kind === 'archived';
}

function isDue({ kind, dueMs }: RecordState, wallMs: number): boolean {
  return kind === 'available' && dueMs <= wallMs;
}

/** An acquired record is stored as it was before: after a failover it is delivered again. */
function storedState({ kind, deliveryCount, dueMs }: RecordState): Omit<StateBatch, 'first' | 'end'> {
  if (kind === 'acquired') return { state: 'available', deliveryCount: deliveryCount - 1, dueMs: 0 };
  assert(kind !== 'unread', 'unread records have no changes');
  return { state: kind, deliveryCount, dueMs };
}
