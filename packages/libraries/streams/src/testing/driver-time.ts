import { QUIET_AFTER_MS } from '../task/progress.ts';
import type { Task, TimeHost } from '../task/task.ts';
import { NO_REPORT } from '../task/time-report.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import { TimeBoard, type TimeOptions } from '../time/time-board.ts';
import type { TimePlan } from '../topology/time-plan.ts';

/** A task of the driver, with the sources of which it has a partition. */
export interface DrivenTask {
  readonly partition: number;
  readonly sources: readonly TopicRef[];
  readonly task: Task;
}

/** Event time in the test driver. It uses the board of an instance, and no record is ever under way when it looks. */
export class DriverTime {
  readonly #plan: TimePlan;
  readonly #board: TimeBoard;
  readonly #quietAfterMs: number;
  readonly #wallClockMs: () => number;
  #waitedMs = 0;

  constructor(
    plan: TimePlan,
    options: { readonly [Name in keyof TimeOptions]?: number | undefined },
    wallClockMs: () => number,
  ) {
    const { quietAfterMs = QUIET_AFTER_MS, wallClockDelayMs } = options;
    this.#plan = plan;
    this.#board = new TimeBoard(plan, { quietAfterMs, wallClockDelayMs, backlogAfterMs: 0 });
    this.#quietAfterMs = quietAfterMs;
    this.#wallClockMs = wallClockMs;
  }

  /** @param before the task that the new one replaces */
  hostOf(sources: readonly TopicRef[], before: Task | undefined): TimeHost {
    return {
      reports: new Map(sources.map((source) => [source.name, before?.report(source) ?? NO_REPORT])),
      quietAfterMs: this.#quietAfterMs,
      nowMs: () => this.#wallClockMs() + this.#waitedMs,
      // The clock of a test says nothing about its timestamps.
      horizonMs: () => Number.POSITIVE_INFINITY,
    };
  }

  /**
   * Lets all partitions become quiet, without a turn of the wall clock. Their last records count as those of the present,
   * since the clock of a test says nothing about its timestamps. Returns whether a step may notice that.
   */
  wait(tasks: readonly DrivenTask[]): boolean {
    const { carried, pools } = this.#plan;
    const waitsForOthers =
      carried.size > 0 || pools.some(({ length }) => length > 1) || tasks.some(({ partition }) => partition > 0);
    const hasJump = tasks.some(({ task, sources }) => sources.some((each) => task.report(each).jumpMs !== undefined));
    if (!waitsForOthers && !hasJump) return false;
    for (const { task, sources } of tasks) for (const source of sources) task.vouch(source);
    this.#waitedMs += Number.isFinite(this.#quietAfterMs) ? this.#quietAfterMs : QUIET_AFTER_MS;
    return true;
  }

  /** Passes time on by one step. Returns whether anything has changed. */
  advance(tasks: readonly DrivenTask[], endOf: (source: TopicRef, partition: number) => bigint): boolean {
    const look = () =>
      tasks.flatMap(({ partition, sources, task }) =>
        sources.map((source) => {
          const end = endOf(source, partition);
          return { source: source.name, partition, committed: end, end, report: task.report(source) };
        }),
      );
    const timesOf = (sightings: ReturnType<typeof look>): string =>
      sightings.map(({ report }) => `${report.timeMs} ${[...report.progress.values()]}`).join();
    const before = look();
    const wallMs = this.#wallClockMs();
    this.#board.observe(before, { nowMs: wallMs + this.#waitedMs, wallMs, horizonMs: Number.POSITIVE_INFINITY });
    for (const { partition, sources, task } of tasks) {
      for (const source of sources) {
        task.noteEnd(source);
        task.raiseTime(source, this.#board.markAt(source.name, partition, endOf(source, partition))?.timeMs ?? -1);
      }
    }
    const isReleasing = tasks.map(({ task }) => task.advance()).includes(true);
    return isReleasing || timesOf(look()) !== timesOf(before);
  }
}
