import {
  bytesEqual,
  type ErrorCode,
  getOrCreate,
  isRetriable,
  type LogFields,
  type Offset,
  randomUuid,
  sleep,
  type Timer,
} from '@moldau/base';
import type { SharePush } from '@moldau/proto';
import { MoldauError } from '../../core/base/errors.ts';
import type { ClientPorts } from '../../core/ports/ports.ts';
import { Attempt } from './attempt.ts';
import { ACCEPTED, losesRecords, type Outcome } from './share-stream.ts';
import type { PushSource } from './shared-partitions.ts';
import type { SharedRecord } from './shared-records.ts';
import type { WorkerPeers, WorkerSettings } from './worker-options.ts';

// A worker holds a record from its delivery until its outcome is confirmed. Its lock has these states:
//
//   held ──the stream or the leader ends──> unclaimed ──sent to the leader──> claimed ──granted──> held
//                                               ^──────────try again───────────┘ └──refused──> gone
//
// A claim carries the outcome if there is one. Kafka's protocol has no claims: there the lock is gone at
// once. In every state, a second delivery of a job that still runs becomes the lock of that run.

/** How often the locks are checked within their duration, and the longest time between checks. */
const CHECKS_PER_LOCK = 6;
const CHECK_MS_MAX = 2_000;
/** Longest time until a lock is renewed. Brokers take a worker for blocked after 15 s. */
const RENEW_MS_MAX = 10_000;
/** The most that brokers add to a lock. */
const BLOCKED_MS_MAX = 60 * 60_000;
const CLAIM_RETRY_MS = 100;
/** Time after which a job that waits for its lock gives its place to the jobs of other partitions. */
const START_WAIT_MS_MAX = 4_000;
/** Time for which outcomes that find no leader may hold up the jobs of other partitions. */
const OUTCOME_WAIT_MS_MAX = 60_000;
/** Number of outcomes that wait beyond that time. Twice as many would stop the worker. */
const KEPT_OUTCOMES_MAX = 5_000;

export const HANDED_BACK: Outcome = { ...ACCEPTED, outcome: 'release', isHandedBack: true };
const INTERRUPTED: Outcome = { ...ACCEPTED, outcome: 'release', error: 'the worker could not renew its lock in time' };
const RENEWAL: Outcome = { ...ACCEPTED, outcome: 'renew' };

/** The lock of one delivery. A new object replaces it with each claim, so that earlier answers are ignored. */
interface Lock {
  state: 'held' | 'unclaimed' | 'claimed' | 'gone';
  /** Duration of the group's locks. */
  readonly lockMs: number;
  /** Undefined if its broker has no claims. */
  readonly claimEpoch: number | undefined;
  /** Time at which the lock began or was renewed. */
  renewedMs: number;
  /** Time at which the lock began, or of its last renewal that the broker has confirmed. */
  confirmedMs: number;
}

/** A record that this worker has acquired. */
export interface HeldRecord extends SharedRecord {
  from: PushSource;
  deliveryCount: number;
  /** Whether the group allows no delivery after this one. */
  isAtLimit: boolean;
  lock: Lock;
  /** Whether its broker can take it back without counting the delivery. */
  readonly mayHandBack: boolean;
  readonly isRateLimited: boolean;
  /** Whether the broker gives the record up if the worker crashes. It then runs alone. */
  readonly isLastAttempt: boolean;
  readonly attempt: Attempt;
  /** Time at which its handling began. */
  startedMs: number | undefined;
  /** Whether its handler was called. */
  hasHandler: boolean;
  outcome: Outcome | undefined;
  /** Time for which its start or its outcome has waited for a leader. A blocked event loop adds nothing to it. */
  waitedMs: number;
  /** Wakes the start that waits for the lock. */
  changed: PromiseWithResolvers<void> | undefined;
}

interface Delivery {
  readonly push: Pick<SharePush, 'lockMs' | 'mayHandBack' | 'isRateLimited' | 'claimEpoch'>;
  readonly from: PushSource;
  readonly lockedMs: number;
  readonly isLastAttempt: boolean;
  readonly isAtLimit: boolean;
}

interface HeldEvents {
  readonly peers: WorkerPeers;
  /** Returns the subscription at the present leader, if there is one. */
  readonly sourceOf: (partition: number) => PushSource | undefined;
  readonly isDeleted: (topicId: string) => boolean;
  readonly warn: (event: string, held: HeldRecord, fields: LogFields) => void;
  /** Called once for each record, when the worker has nothing more to tell or to learn about it. */
  readonly onEnded: (held: HeldRecord) => void;
  /** Called when {@link HeldRecords.unconfirmed} may have fallen. */
  readonly onAnswer: () => void;
  readonly onFailure: (error: unknown) => void;
}

/** Renews and claims the locks of a worker, and brings the outcomes of its jobs to the leaders. */
export class HeldRecords {
  readonly claimant: { readonly id: string; blockedMsMax: number };
  readonly #ports: ClientPorts;
  readonly #events: HeldEvents;
  readonly #isOrdered: boolean;
  readonly #all = new Set<HeldRecord>();
  /** The latest delivery of each record, by partition and offset. */
  readonly #latest = new Map<number, Map<Offset, HeldRecord>>();
  #unconfirmed = 0;
  #checkTimer: Timer | undefined;
  /** Time of the next check. A check that is late tells that the event loop was blocked. */
  #checkAtMs = Number.POSITIVE_INFINITY;
  /** Time until which handlers wait for the locks that have grown old in such a block. */
  #catchUpEndMs = Number.NEGATIVE_INFINITY;
  #retryTimer: Timer | undefined;
  #isClosed = false;

  constructor(ports: ClientPorts, { timeoutMs, orderBy }: WorkerSettings, events: HeldEvents) {
    this.claimant = { id: randomUuid(ports.random), blockedMsMax: 0 };
    this.setTimeoutMs(timeoutMs);
    this.#ports = ports;
    this.#events = events;
    this.#isOrdered = orderBy !== undefined;
    events.peers.add(this);
  }

  /** Sets the longest attempt, which later subscriptions add to the locks. */
  setTimeoutMs(timeoutMs = 0): void {
    this.claimant.blockedMsMax = Math.min(Math.ceil(timeoutMs), BLOCKED_MS_MAX);
  }

  /** Number of outcomes that no leader has confirmed. */
  get unconfirmed(): number {
    return this.#unconfirmed;
  }

  /** The records without an outcome. */
  get unfinished(): HeldRecord[] {
    return [...this.#all].filter(({ outcome }) => outcome === undefined);
  }

  mayClaim(partition: number): boolean {
    for (const { lock } of this.#latest.get(partition)?.values() ?? [])
      if (lock.claimEpoch !== undefined && lock.state !== 'gone') return true;
    return false;
  }

  /** Returns the job to start; undefined if this worker runs it already, or has just finished it. */
  add(shared: SharedRecord, { push, from, lockedMs, isLastAttempt, isAtLimit }: Delivery): HeldRecord | undefined {
    if (this.#isClosed) return undefined;
    const { offset, deliveryCount, record } = shared;
    const { lockMs, claimEpoch, mayHandBack, isRateLimited } = push;
    const lock: Lock = { state: 'held', lockMs, claimEpoch, renewedMs: lockedMs, confirmedMs: lockedMs };
    const latest = getOrCreate(this.#latest, from.partition, () => new Map<Offset, HeldRecord>());
    const earlier = latest.get(offset);
    // The late push of a former leader must not replace a lock.
    if (earlier !== undefined && hasEnded(from)) return undefined;
    this.#checkLater(lockMs);
    if (earlier?.from.topicId === from.topicId && standsFor(earlier, shared)) {
      Object.assign(earlier, { from, deliveryCount, isAtLimit, lock });
      earlier.attempt.regain();
      if (earlier.outcome !== undefined) this.#send(earlier);
      return undefined;
    }
    const held: HeldRecord = {
      offset,
      deliveryCount,
      isAtLimit,
      record,
      from,
      lock,
      mayHandBack,
      isRateLimited,
      isLastAttempt,
      attempt: new Attempt(this.#ports),
      startedMs: undefined,
      hasHandler: false,
      outcome: undefined,
      waitedMs: 0,
      changed: undefined,
    };
    latest.set(offset, held);
    this.#all.add(held);
    if (earlier?.outcome !== undefined) this.drop(earlier);
    else if (earlier !== undefined) this.#loseLock(earlier, 'its offset was delivered again');
    return held;
  }

  /**
   * Tells whether a handler may be called, or when to ask again. It may block the event loop, so it needs a fresh lock,
   * and so do the other jobs of the client. After `never` the caller has nothing more to do with the record.
   */
  startOf(held: HeldRecord): 'now' | 'never' | Promise<void> {
    if (held.outcome !== undefined) return 'never';
    const nowMs = this.#ports.clock.nowMs();
    this.#follow(held);
    this.#noticeExpiry(held, nowMs);
    if (held.attempt.isLost) {
      if (held.lock.claimEpoch === undefined) this.drop(held);
      else this.settle(held, HANDED_BACK);
      return 'never';
    }
    for (const peer of this.#events.peers)
      if (peer.isCatchingUp(nowMs)) return sleep(this.#ports.timers, CLAIM_RETRY_MS);
    if (isFresh(held.lock, nowMs)) return 'now';
    held.changed ??= Promise.withResolvers();
    return held.changed.promise;
  }

  /** Sends the outcome of a job. Returns false if it is void, because the job is lost or was handed back. */
  settle(held: HeldRecord, outcome: Outcome): boolean {
    if (held.outcome !== undefined || !this.#all.has(held)) return false;
    const { attempt, lock } = held;
    // A handler that saw the signal may have left its work undone. And a broker without claims may take a late outcome for
    // that of the next attempt, and start the next job of its key.
    const isSafe =
      lock.claimEpoch === undefined
        ? !attempt.isInterrupted && !this.#isOrdered
        : lock.state === 'held' || !attempt.isInterrupted;
    if (lock.state === 'gone' || (attempt.isLost && !isSafe)) {
      this.drop(held);
      return false;
    }
    held.outcome = attempt.isInterrupted ? INTERRUPTED : outcome;
    held.waitedMs = 0;
    this.#unconfirmed++;
    wake(held);
    if (lock.state !== 'unclaimed') this.#send(held);
    return !attempt.isInterrupted;
  }

  /** Forgets a record. Unless the broker has its outcome, it delivers it again when its lock ends. */
  drop(held: HeldRecord): void {
    if (!this.#all.delete(held)) return;
    const latest = this.#latest.get(held.from.partition);
    if (latest?.get(held.offset) === held) latest.delete(held.offset);
    if (held.outcome !== undefined) this.#unconfirmed--;
    held.lock.state = 'gone';
    this.#events.onEnded(held);
  }

  /** Claims the records whose stream or leader has ended, as far as their new leaders are known. */
  followSources(): void {
    for (const held of this.#all) this.#follow(held);
  }

  /** Aborts the signals of the jobs, and forgets them. */
  close(): void {
    this.#isClosed = true;
    this.#events.peers.delete(this);
    this.#checkTimer?.cancel();
    this.#retryTimer?.cancel();
    for (const held of this.#all) {
      if (held.outcome === undefined) held.attempt.close();
      this.drop(held);
      wake(held);
    }
  }

  #follow(held: HeldRecord): void {
    const { lock, from } = held;
    if (lock.state === 'gone') return;
    if (lock.claimEpoch === undefined) {
      if (held.outcome !== undefined) return;
      if (from.stream.isClosed) this.#loseLock(held, 'the connection to its broker has ended');
      else if (from.isDeposed) this.#lose(held, 'its broker no longer leads the partition');
      return;
    }
    const source = this.#events.sourceOf(from.partition);
    // All subscriptions of a stream share their locks.
    if (!hasEnded(from) && lock.state === 'held' && source?.stream === from.stream && source.topicId === from.topicId)
      held.from = source;
    else if (hasEnded(from) || (source !== undefined && source !== from)) lock.state = 'unclaimed';
    if (lock.state !== 'unclaimed') return;
    if (this.#events.isDeleted(from.topicId)) {
      this.#loseLock(held, 'its topic was deleted');
      return;
    }
    if (source?.topicId !== from.topicId || hasEnded(source)) return;
    held.from = source;
    held.lock = { ...lock, state: 'claimed' };
    this.#send(held);
  }

  /** Sends the outcome, or else a renewal. */
  #send(held: HeldRecord): void {
    const { offset, deliveryCount, lock, from, outcome = RENEWAL } = held;
    const claimEpoch = lock.state === 'claimed' ? lock.claimEpoch : undefined;
    if (outcome === RENEWAL) lock.renewedMs = this.#ports.clock.nowMs();
    const sentMs = lock.renewedMs;
    // A lock that may have ended would make the broker refuse its neighbours too.
    const answer =
      outcome === ACCEPTED && lock.claimEpoch !== undefined && isFresh(lock, this.#ports.clock.nowMs())
        ? from.stream.accept(from.subscription, offset, deliveryCount)
        : from.stream.acknowledge({
            subscription: from.subscription,
            firstOffset: offset,
            endOffset: offset + 1,
            deliveryCount,
            claimEpoch,
            ...outcome,
          });
    answer
      .then((code) => {
        if (held.lock !== lock || lock.state === 'gone' || outcome !== (held.outcome ?? RENEWAL)) return;
        if (code !== undefined && this.#claimsAfter(held, code, { wasClaim: claimEpoch !== undefined }))
          this.#claimLater(lock);
        else if (outcome === RENEWAL) this.#renewed(held, code, sentMs);
        else this.#answered(held, code);
      })
      .catch(this.#events.onFailure);
  }

  #claimsAfter({ lock, from }: HeldRecord, code: ErrorCode, { wasClaim }: { readonly wasClaim: boolean }): boolean {
    if (lock.claimEpoch === undefined) return false;
    // A broker does not know a subscription that it has refused.
    if (code === 'INVALID_REQUEST') return this.#events.sourceOf(from.partition) !== from;
    return code === 'INVALID_RECORD_STATE' ? !wasClaim : isRetriable(code) || losesRecords(code);
  }

  #claimLater(lock: Lock): void {
    lock.state = 'unclaimed';
    this.#retryTimer ??= this.#ports.timers.after(CLAIM_RETRY_MS, () => {
      this.#retryTimer = undefined;
      this.followSources();
    });
  }

  #renewed(held: HeldRecord, code: ErrorCode | undefined, sentMs: number): void {
    const { lock } = held;
    if (code === undefined) {
      lock.confirmedMs = Math.max(lock.confirmedMs, sentMs);
      if (lock.state === 'claimed') lock.state = 'held';
      if (lock.claimEpoch !== undefined) held.attempt.regain();
      wake(held);
      return;
    }
    this.#events.warn('worker.acknowledgement_failed', held, { outcome: 'renew', code });
    const reason = `the broker answered the renewal of its lock with ${code}`;
    if (lock.claimEpoch !== undefined) this.#loseLock(held, reason);
    else if (losesRecords(code)) this.#lose(held, reason);
  }

  #answered(held: HeldRecord, code: ErrorCode | undefined): void {
    // A duplicate: only the confirmation of the earlier leader was lost.
    if (code !== undefined && code !== 'DUPLICATE_SEQUENCE_NUMBER')
      this.#events.warn('worker.acknowledgement_failed', held, { outcome: held.outcome?.outcome, code });
    this.drop(held);
    this.#events.onAnswer();
  }

  #checkLater(lockMs: number): void {
    const intervalMs = Math.min(lockMs / CHECKS_PER_LOCK, CHECK_MS_MAX);
    if (this.#checkTimer !== undefined) return;
    const { clock, timers } = this.#ports;
    this.#checkAtMs = clock.nowMs() + intervalMs;
    this.#checkTimer = timers.after(intervalMs, () => {
      this.#noticeBlock(clock.nowMs());
      this.#checkAtMs = Number.POSITIVE_INFINITY;
      this.#checkTimer = undefined;
      for (const held of [...this.#all]) this.#check(held, intervalMs);
      if (this.#all.size > 0) this.#checkLater(lockMs);
    });
  }

  #noticeBlock(nowMs: number): void {
    if (nowMs - this.#checkAtMs <= CHECK_MS_MAX) return;
    this.#checkAtMs = nowMs;
    this.#catchUpEndMs = nowMs + START_WAIT_MS_MAX;
  }

  /** Whether the event loop was just blocked, and a renewal or an outcome of that time is not confirmed yet. */
  isCatchingUp(nowMs: number): boolean {
    this.#noticeBlock(nowMs);
    if (nowMs >= this.#catchUpEndMs) return false;
    for (const { lock } of this.#all) if (lock.state !== 'gone' && !isFresh(lock, nowMs)) return true;
    this.#catchUpEndMs = Number.NEGATIVE_INFINITY;
    return false;
  }

  /** Renews a lock after a third of its time, and ends the waits that have taken too long. */
  #check(held: HeldRecord, intervalMs: number): void {
    const nowMs = this.#ports.clock.nowMs();
    this.#follow(held);
    const { lock, attempt, outcome, hasHandler } = held;
    if (lock.state === 'gone') return;
    const waits = outcome === undefined ? !hasHandler && !isFresh(lock, nowMs) : lock.state !== 'held';
    held.waitedMs = waits ? held.waitedMs + intervalMs : 0;
    if (outcome !== undefined) {
      const holdsUp = held.isLastAttempt || this.#unconfirmed > KEPT_OUTCOMES_MAX;
      if (holdsUp && held.waitedMs > OUTCOME_WAIT_MS_MAX) this.#answered(held, 'REQUEST_TIMED_OUT');
      return;
    }
    this.#noticeExpiry(held, nowMs);
    // A lost job that still runs keeps its lock if it can. One that waits will not start, so its lock should end.
    const keepsLock = lock.state === 'held' && (!attempt.isLost || hasHandler);
    if (held.waitedMs > START_WAIT_MS_MAX) this.settle(held, HANDED_BACK);
    else if (keepsLock && nowMs >= lock.renewedMs + Math.min(lock.lockMs / 3, RENEW_MS_MAX)) this.#send(held);
  }

  /** A lock counts as gone at the last check before it expires, so that the handler is told before another worker starts. */
  #noticeExpiry(held: HeldRecord, nowMs: number): void {
    const { confirmedMs, lockMs, claimEpoch } = held.lock;
    const endMs = confirmedMs + lockMs + (claimEpoch === undefined ? 0 : this.claimant.blockedMsMax);
    if (nowMs + lockMs / CHECKS_PER_LOCK > endMs) this.#lose(held, 'its lock was not renewed in time');
  }

  #loseLock(held: HeldRecord, reason: string): void {
    held.lock.state = 'gone';
    if (held.outcome === undefined) this.#lose(held, reason);
    else this.#answered(held, 'INVALID_RECORD_STATE');
  }

  #lose(held: HeldRecord, reason: string): void {
    if (held.attempt.isLost) return;
    if (held.hasHandler) this.#events.warn('worker.job_lost', held, { reason });
    held.attempt.lose(new MoldauError('INVALID_RECORD_STATE', `the worker has lost the job, because ${reason}`));
    wake(held);
  }
}

/** Whether the run of an earlier delivery does the work of this one. After an unclean election it can be another job. */
function standsFor(earlier: HeldRecord, { record, deliveryCount }: SharedRecord): boolean {
  const { record: before, outcome, attempt, hasHandler } = earlier;
  if (!hasHandler || attempt.isInterrupted || typeof before === 'string' || typeof record === 'string') return false;
  if (outcome?.outcome === 'release' && (outcome.isHandedBack || deliveryCount > earlier.deliveryCount)) return false;
  return (
    before.timestampMs === record.timestampMs && isSame(before.key, record.key) && isSame(before.value, record.value)
  );
}

function isSame(left: Uint8Array | null, right: Uint8Array | null): boolean {
  return left === null || right === null ? left === right : bytesEqual(left, right);
}

/** Whether enough of the lock is left for a job that blocks the event loop. Without claims, renewals may be forbidden. */
function isFresh({ state, claimEpoch, confirmedMs, lockMs }: Lock, nowMs: number): boolean {
  return claimEpoch === undefined || (state === 'held' && nowMs - confirmedMs <= (2 * lockMs) / 3);
}

function hasEnded({ stream, isDeposed }: PushSource): boolean {
  return isDeposed || stream.isClosed;
}

function wake(held: HeldRecord): void {
  held.changed?.resolve(undefined);
  held.changed = undefined;
}
