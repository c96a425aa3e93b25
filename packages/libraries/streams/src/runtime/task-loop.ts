/**
 * The loop of an instance. It alone runs, commits, starts and stops tasks, one step after the other. Fetches, restores,
 * the group and the commit under way only leave their results, and wake the loop.
 *
 * There is one response to every failure of a commit: all active tasks start again from what the cluster has committed.
 * That is also right when the outcome is unknown, because offsets and changelogs are committed together.
 */
import { type AbortSignalLike, sleep } from '@moldau/base';
import { LogTruncatedError, MoldauError } from '@moldau/client';
import type { Wait } from '../time/outages.ts';
import { CommitPace } from './commit-pace.ts';
import type { Context } from './context.ts';
import { isCorruption, isTransient, retryMs } from './failures.ts';
import type { GlobalTable } from './global-table.ts';
import { Housekeeping } from './housekeeping.ts';
import { LocalTask, type Role } from './local-task.ts';
import { Membership } from './membership.ts';
import { Notifier } from './notifier.ts';
import {
  BACKLOG_BYTES_MAX,
  type LagOf,
  type PreparedCommit,
  type RunningTask,
  type TaskParts,
} from './running-task.ts';
import type { TaskStatus } from './status.ts';
import { TimeWatch } from './time-watch.ts';
import { Writer } from './writer.ts';

/** Time for which tasks run before sockets and timers get their turn. */
const SLICE_MS = 10;
/**
 * The same during a commit. Each of its round trips waits for a slice. The backlog of a long commit survives two
 * collections, and then costs a full one.
 */
const COMMIT_SLICE_MS = 1;
/** Longest sleep, and so the precision of punctuations by the wall clock. */
const TICK_MS = 50;
/** Sleep while a task waits for a source. A marker of a transaction may end the wait, and sends no notification. */
const MERGE_TICK_MS = 2;
/** Unread offsets of a partition that put off an early commit. Fewer may be markers, which send no notification. */
const BACKLOG_LAG_MIN = 100n;
/** Uncommitted state at which the loop commits early. */
const BUFFERED_BYTES_MAX = 32 * 1024 * 1024;
const CACHED_COUNT_MAX = 100_000;

export class TaskLoop {
  readonly membership: Membership;
  readonly tasks: Map<string, LocalTask> = new Map();
  readonly #context: Context;
  readonly #globals: readonly GlobalTable[];
  readonly #stop: AbortSignalLike;
  readonly #notifier: Notifier;
  readonly #writer: Writer;
  readonly #housekeeping: Housekeeping;
  readonly #pace: CommitPace;
  readonly #parts: TaskParts & { readonly onRestored: () => void };
  /** The commit under way. It never rejects, but sets `#commitFailure`. */
  #committing: Promise<void> | undefined;
  #commitFailure: { readonly error: unknown } | undefined;
  #positionsAtMs = 0;
  #sleepMs = 0;
  #turn = 0;
  #failureCount = 0;

  constructor(context: Context, globals: readonly GlobalTable[], stop: AbortSignalLike) {
    this.#context = context;
    this.#globals = globals;
    this.#stop = stop;
    this.#notifier = new Notifier(context.timers);
    this.#writer = new Writer(context);
    this.#housekeeping = new Housekeeping(context);
    // With `updates: 'latest'` each commit causes output, and the application has asked for less of it.
    const mayBeEarly = !context.plan.topology.outline?.some(({ kind }) => kind === 'latest');
    this.#pace = new CommitPace({ intervalMs: context.settings.commitIntervalMs, mayBeEarly });
    const notify = (): void => this.#notifier.notify();
    const caughtUp = (): string[] =>
      [...this.tasks.values()].flatMap((task) => (task.stored && task.isCaughtUp ? task.id : []));
    this.membership = new Membership(context, {
      caughtUp,
      onChange: notify,
      history: (source) => this.tasks.get(this.membership.taskOf(source))?.running?.historyOf(source.topic),
    });
    const globalStore = (name: string) => {
      const table = globals.find(({ subtopology }) => subtopology.stores.some((store) => store.name === name));
      if (table === undefined) throw new Error(`the topology has no store ${name} for this task`);
      return table.state.store(name);
    };
    const watch = new TimeWatch(context, notify);
    const { consumer } = this.membership;
    const maySort = (): boolean => this.membership.orders.maySort === true;
    this.#parts = { consumer, writer: this.#writer, watch, globalStore, maySort, onRestored: notify };
    stop.addEventListener('abort', notify);
  }

  get waits(): readonly Wait[] {
    return this.#parts.watch.waits;
  }

  statuses(): readonly TaskStatus[] {
    const lagOf = this.#lags();
    return [...this.tasks.values()].map(({ id, phase: state, running, stored }) => {
      const lag = running?.lag(lagOf) ?? stored?.copy.lag;
      const timeMs = running?.timeMs;
      return {
        id,
        state,
        lag,
        restoredCount: stored?.copy.restoredCount ?? 0,
        ...(timeMs !== undefined && { timeMs }),
      };
    });
  }

  /** Runs until the signal aborts, and commits then. After an error of a task it commits nothing more. */
  async run(): Promise<void> {
    const { fail, logger } = this.#context;
    const housekeeping = this.#housekeeping.run(this.#stop).catch(fail);
    const watching = this.#parts.watch.run(this.#stop).catch(fail);
    try {
      await this.#resetWriter();
      if (!this.#stop.aborted) this.#fetch().catch(fail);
      while (!this.#stop.aborted) await this.#step().catch((error: unknown) => this.#recover(error));
      // The purge ends at the last commit, so that must be past the markers that have arrived.
      this.#positionsAtMs = 0;
      await this.#notifier.wait(0, () => this.#observe());
      await this.#commitAll().catch((error: unknown) => {
        if (!this.#isRecoverable(error)) throw error;
        logger.warn('streams.last_commit_failed', { err: error });
      });
    } catch (error) {
      fail(error);
    }
    await this.#committing;
    await this.#writer.close();
    await Promise.all([...this.tasks.values()].map((task) => task.close().catch(fail)));
    this.tasks.clear();
    await Promise.all([this.membership.close(), housekeeping, watching, this.#housekeeping.purge()]);
  }

  /** Keeps the work that it has done in one cluster from reaching the one that has taken over. */
  abandon(): Promise<void> {
    this.membership.isLost = true;
    this.#housekeeping.abandon();
    return this.#writer.abandon();
  }

  async #fetch(): Promise<void> {
    const { membership } = this;
    for (let isOpen = true; isOpen; ) {
      try {
        for await (const batch of membership.consumer.batches()) {
          // A task seeks when it begins to run, so a batch that arrives before can be dropped.
          if (!membership.isLost) this.tasks.get(membership.taskOf(batch))?.running?.push(batch);
          this.#notifier.notify();
        }
        isOpen = false;
      } catch (error) {
        if (!(error instanceof LogTruncatedError)) throw error;
        this.#rewind(error);
      }
    }
    if (!this.#stop.aborted) throw new MoldauError('CLOSED', 'the client was closed before the application');
  }

  /** Continues with the records that have replaced lost ones. The results of the lost ones stay. */
  #rewind({ topic = '', partition = 0, divergentOffset, isUpperBound }: LogTruncatedError): void {
    const { membership } = this;
    const { logger, counters } = this.#context;
    counters.truncations++;
    const doubt = isUpperBound && { reason: 'records before this offset may differ too, and are not read again' };
    logger.warn('streams.source_truncated', {
      topic,
      partition,
      offset: Number(divergentOffset),
      isUpperBound,
      ...doubt,
    });
    membership.consumer.seek(topic, partition, divergentOffset);
    this.tasks.get(membership.taskOf({ topic, partition }))?.running?.truncate(topic, divergentOffset);
  }

  async #step(): Promise<void> {
    const { membership } = this;
    await this.#notifier.wait(this.#sleepMs, () => this.#observe());
    this.#sleepMs = 0;
    this.#throwIfFailed();
    if (membership.hasChanged) return await membership.follow((roles) => this.#takeRoles(roles));
    for (const task of this.tasks.values()) task.activate();
    const { warmUps } = membership.orders;
    if (warmUps.length > 0 && warmUps.every((id) => this.tasks.get(id)?.isCaughtUp)) membership.claimWarmUps();
    const sleepMs = this.#process();
    const { clock, counters } = this.#context;
    const pace = this.#pace;
    pace.note(counters.processed + counters.results, clock.nowMs());
    if (this.#running.some(({ isStalled }) => isStalled)) pace.dueMs = 0;
    const isFull = this.#isFull();
    if (isFull || this.#writer.backlogBytes >= BACKLOG_BYTES_MAX) await this.#committed();
    if (this.#committing === undefined) {
      // On a backlog, the tasks often run empty before the consumer has passed on its next batch.
      const isDrained = (): boolean =>
        sleepMs > 0 && membership.consumer.lag().every(({ lag = 0n }) => lag < BACKLOG_LAG_MIN);
      await (isFull || pace.isDue(clock.nowMs(), isDrained) ? this.#beginCommit() : this.#writer.send());
    }
    const untilCommitMs = pace.dueMs - clock.nowMs();
    this.#sleepMs = untilCommitMs > 0 ? Math.min(sleepMs, untilCommitMs) : sleepMs;
  }

  get #running(): readonly RunningTask[] {
    return [...this.tasks.values()].flatMap(({ running }) => running ?? []);
  }

  #lags(): LagOf {
    const lags = new Map(
      this.membership.consumer.lag().map(({ topic, partition, lag }) => [`${topic}/${partition}`, lag]),
    );
    return ({ topic, partition }) => lags.get(`${topic}/${partition}`);
  }

  #observe(): void {
    if (this.membership.isLost) return;
    const nowMs = this.#context.clock.nowMs();
    const running = this.#running;
    const merging = running.filter(({ isMerging }) => isMerging);
    if (merging.length > 0) {
      const lagOf = this.#lags();
      for (const task of merging) task.noteLags(lagOf, nowMs);
    }
    if (nowMs < this.#positionsAtMs) return;
    this.#positionsAtMs = nowMs + TICK_MS;
    for (const task of running) task.notePositions();
  }

  /** Runs the tasks for one slice, beginning with another one each time. Returns how long the loop may sleep. */
  #process(): number {
    const deadlineMs = this.#context.clock.nowMs() + (this.#committing === undefined ? SLICE_MS : COMMIT_SLICE_MS);
    const running = this.#running;
    const first = this.#turn++ % Math.max(running.length, 1);
    const outcomes = [...running.slice(first), ...running.slice(0, first)].map((task) => task.process(deadlineMs));
    if (outcomes.includes('busy')) return 0;
    return outcomes.includes('waiting') ? MERGE_TICK_MS : TICK_MS;
  }

  #isFull(): boolean {
    let [bytes, count] = [0, 0];
    for (const { running, stored } of this.tasks.values()) {
      if (running === undefined) continue;
      bytes += stored?.state.bufferedBytes ?? 0;
      count += running.cachedCount;
    }
    return bytes >= BUFFERED_BYTES_MAX || count >= CACHED_COUNT_MAX;
  }

  /** Resolves when the commit is under way. The tasks can then go on, and their records belong to the next one. */
  async #beginCommit(): Promise<void> {
    this.#throwIfFailed();
    const prepared = this.#running.flatMap((task) => task.prepareCommit() ?? []);
    if (prepared.length === 0) return;
    this.#pace.begun(this.#context.clock.nowMs());
    await this.#writer.send();
    this.#throwIfFailed();
    this.#committing = this.#commit(prepared)
      .catch((error: unknown) => {
        this.#commitFailure = { error };
      })
      .then(() => {
        this.#committing = undefined;
        this.#notifier.notify();
      });
  }

  async #commit(prepared: readonly PreparedCommit[]): Promise<void> {
    const { clock, counters } = this.#context;
    const startedMs = clock.nowMs();
    const offsets = prepared.flatMap((each) => each.offsets);
    const ends = await this.#writer.commit(this.membership.consumer, offsets);
    this.#housekeeping.committed(offsets);
    // All writes must have ended before a failure of one is handled.
    const results = await Promise.allSettled(prepared.map((each) => each.confirm(ends)));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    this.#failureCount = 0;
    counters.commits++;
    counters.commitMs += clock.nowMs() - startedMs;
  }

  /** Waits for the commit under way. */
  async #committed(): Promise<void> {
    await this.#committing;
    this.#throwIfFailed();
  }

  async #commitAll(): Promise<void> {
    await this.#committed();
    await this.#beginCommit();
    await this.#committed();
  }

  #throwIfFailed(): void {
    if (this.#commitFailure !== undefined) throw this.#commitFailure.error;
    if (this.membership.isLost) throw new MoldauError('UNKNOWN_MEMBER_ID', 'the group has removed this instance');
  }

  async #takeRoles(roles: ReadonlyMap<string, Role>): Promise<void> {
    const leaving = [...this.tasks.values()].filter((task) => {
      const role = roles.get(task.id);
      return role === undefined || !task.has(role);
    });
    if (leaving.some(({ running }) => running !== undefined)) {
      // The failure is handled in the next step. The tasks must stop now, because their partitions are about to go.
      await this.#commitAll().catch((error: unknown) => {
        this.#commitFailure = { error };
      });
    }
    for (const task of leaving.filter(({ id }) => !roles.has(id))) {
      this.tasks.delete(task.id);
      await task.close();
    }
    for (const [id, role] of roles) {
      const task = this.tasks.get(id) ?? new LocalTask(this.#context, this.#parts, role);
      this.tasks.set(id, task);
      if (!task.has(role)) task.begin(role);
    }
  }

  #isRecoverable(error: unknown): boolean {
    // Any call about a lost partition fails.
    return isTransient(error) || isCorruption(error) || (this.membership.isLost && error instanceof MoldauError);
  }

  /** @throws the error, if the instance cannot go on after it */
  async #recover(error: unknown): Promise<void> {
    const { logger, counters, timers } = this.#context;
    if (!this.#isRecoverable(error)) throw error;
    for (const table of this.#globals) table.check();
    logger.warn('streams.work_discarded', { err: error });
    counters.recoveries++;
    await this.#committing;
    this.#commitFailure = undefined;
    for (const task of this.tasks.values()) if (task.phase !== 'standby') task.suspend();
    await this.#writer.close();
    await sleep(timers, retryMs(++this.#failureCount), this.#stop);
    await this.#resetWriter();
    this.membership.isLost = false;
    if (!this.#stop.aborted) await this.membership.follow((roles) => this.#takeRoles(roles));
  }

  async #resetWriter(): Promise<void> {
    const { logger, timers } = this.#context;
    for (let failures = 1; !this.#stop.aborted; failures++) {
      try {
        return await this.#writer.reset(this.#stop);
      } catch (error) {
        if (this.#stop.aborted && error instanceof MoldauError) return;
        if (!isTransient(error)) throw error;
        logger.warn('streams.producer_failed', { err: error });
        await sleep(timers, retryMs(failures), this.#stop);
      }
    }
  }
}
