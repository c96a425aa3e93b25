import { exponentialBackoffMs, present } from '@moldau/base';
import { gapsAfterRound } from './clock-jumps.ts';
import type { Definition, Progress } from './schedule-records.ts';
import type { ScheduleTable } from './schedule-table.ts';
import type { SkippedTicks } from './schedule-types.ts';
import { dueTicks, LATE_MS_MAX } from './ticks.ts';

/** What one round, which is a transaction of the scheduler, writes for one schedule. */
export interface RoundPart {
  readonly name: string;
  readonly definition: Definition;
  readonly ticksMs: readonly number[];
  readonly skipped: SkippedTicks | undefined;
  readonly progress: Progress;
}

/** The jobs of a schedule were refused `count` times in a row. */
interface Refusal {
  /** The definition whose jobs were refused. A schedule that is set again starts without refusals. */
  readonly definition: Definition;
  readonly count: number;
  /** Most schedules in the round of its next attempt. */
  readonly roundMax: number;
  readonly retryAtMs: number;
  readonly reason: string;
}

/** Longest time for which the open round of a dead scheduler holds back later jobs of the queue. */
export const ROUND_TIMEOUT_MS = 5_000;
/** Maximum time of one write of a round. A job that cannot be written fails before its transaction expires. */
export const ROUND_WRITE_TIMEOUT_MS = 3_000;
/** Most schedules in one round. Workers get no later job while its transaction is open. */
const ROUND_SCHEDULES_MAX = 256;
/** A round takes no further schedule when it has this many jobs. */
const ROUND_JOBS_MAX = 1_000;
/**
 * Number of jobs that skipping counts as in a round. Finding the last skipped tick costs about as much as this many
 * ticks.
 */
const SKIP_COST_JOBS = 30;
/** A round takes no further job when its keys and values have this size. */
const ROUND_BYTES_MAX = 1_048_576;
/** A removed schedule keeps its progress this long, so that a `set` that races with the removal repeats no tick. */
const REMOVED_PROGRESS_MS = 86_400_000;
const RETRY = { msMin: 250, msMax: 10_000 };

/**
 * Chooses the ticks of each round, which is one transaction. One refused job aborts the round, and may fail the other jobs
 * of its batch. So schedules with refusals wait, come last, and get ever smaller rounds of their own.
 */
export class RoundPlanner {
  readonly #table: ScheduleTable;
  readonly #refusals = new Map<string, Refusal>();
  #excused = { fromMs: Infinity, untilMs: 0 };

  constructor(table: ScheduleTable) {
    this.#table = table;
  }

  /** Returns when the next round is due, by the cluster's clock; Infinity if no schedule ticks. */
  nextRoundMs(): number {
    for (const [name, { definition }] of this.#refusals)
      if (definition !== this.#table.definition(name)) this.#refusals.delete(name);
    return this.#table.names().reduce((earliest, name) => Math.min(earliest, this.#dueMs(name)), Infinity);
  }

  /** Returns the schedules that are due at the latest reading of the cluster's clock. */
  due(): readonly string[] {
    return this.#table.names().filter((name) => this.#dueMs(name) <= this.#table.clockMs);
  }

  /** Returns the parts of a round. @param due some of the result of {@link due} */
  plan(due: readonly string[] = this.due()): readonly RoundPart[] {
    const refusals = due.reduce((least, name) => Math.min(least, this.#refusalCount(name)), Infinity);
    const chosen = due
      .filter((name) => this.#refusalCount(name) === refusals)
      .sort((left, right) => this.#dueMs(left) - this.#dueMs(right));
    const parts: RoundPart[] = [];
    let roundMax = ROUND_SCHEDULES_MAX;
    let jobs = 0;
    let bytes = 0;
    for (const name of chosen) {
      roundMax = Math.min(roundMax, this.#refusals.get(name)?.roundMax ?? roundMax);
      if (parts.length >= roundMax || jobs >= ROUND_JOBS_MAX || bytes >= ROUND_BYTES_MAX) break;
      const definition = present(this.#table.definition(name), 'the definition of a due schedule');
      const jobBytes = (definition.key?.length ?? 0) + (definition.value?.length ?? 0);
      const part = this.#partOf(name, definition, Math.ceil((ROUND_BYTES_MAX - bytes) / jobBytes));
      parts.push(part);
      jobs += part.ticksMs.length + (part.skipped === undefined ? 0 : SKIP_COST_JOBS);
      bytes += part.ticksMs.length * jobBytes;
    }
    return parts;
  }

  /** Returns the removed schedules whose progress the round deletes. */
  expired(): readonly string[] {
    return this.#table.removedBefore(this.#table.clockMs - REMOVED_PROGRESS_MS).slice(0, ROUND_SCHEDULES_MAX);
  }

  /** Treats the ticks from this time on as if they had become due now. So they make their jobs, whatever `missed` says. */
  excuse(fromMs: number): void {
    this.#excused = { fromMs, untilMs: this.#table.clockMs + LATE_MS_MAX };
  }

  committed({ name }: RoundPart): void {
    this.#refusals.delete(name);
  }

  /** @param failedCount number of schedules whose jobs have failed in the same round */
  refused({ name, definition }: RoundPart, reason: string, failedCount: number): void {
    const count = this.#refusalCount(name) + 1;
    const retryAtMs = this.#table.clockMs + exponentialBackoffMs(RETRY, count);
    this.#refusals.set(name, { definition, count, roundMax: Math.ceil(failedCount / 4), retryAtMs, reason });
  }

  /** Returns why the last job of the schedule was refused. */
  refusal(name: string): string | undefined {
    return this.#refusals.get(name)?.reason;
  }

  #partOf(name: string, definition: Definition, jobsMax: number): RoundPart {
    const moved = this.#table.afterJump(name);
    if (moved !== undefined) return { name, definition, ticksMs: [], skipped: undefined, progress: moved };
    const [firstMs, nowMs] = [this.#table.nextTickMs(name), this.#table.clockMs];
    const isExcused = firstMs >= this.#excused.fromMs && nowMs <= this.#excused.untilMs;
    const due = dueTicks(isExcused ? { ...definition, missed: 'all' } : definition, { firstMs, nowMs });
    const ticksMs = due.ticksMs.slice(0, jobsMax);
    const before = this.#table.progress(name);
    const throughMs = present(ticksMs.at(-1) ?? due.skipped?.lastMs, 'a tick of a due schedule');
    const ifAhead = (timeMs = 0): number | undefined => (timeMs > throughMs ? timeMs : undefined);
    const progress = {
      throughMs,
      lastTickMs: ticksMs.at(-1) ?? before?.lastTickMs,
      skipped: due.skipped ?? before?.skipped,
      gaps: gapsAfterRound(before?.gaps, { firstMs, nowMs }),
      leftMs: ifAhead(before?.leftMs),
      ignoredSinceMs: ifAhead(before?.ignoredSinceMs),
    };
    return { name, definition, ticksMs, skipped: due.skipped, progress };
  }

  #dueMs(name: string): number {
    const { retryAtMs = 0 } = this.#refusals.get(name) ?? {};
    // A wait that is longer than any back-off began before the clock was set back.
    const waitsUntilMs = retryAtMs - this.#table.clockMs > RETRY.msMax ? 0 : retryAtMs;
    return Math.max(this.#table.afterJump(name) === undefined ? this.#table.nextTickMs(name) : 0, waitsUntilMs);
  }

  #refusalCount(name: string): number {
    return this.#refusals.get(name)?.count ?? 0;
  }
}
