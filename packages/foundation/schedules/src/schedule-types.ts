/**
 * What a schedule does when its oldest due tick is more than a minute late. `once`: one job, for the latest tick. `skip`:
 * jobs only for the ticks of the last minute. `all`: a job for each of the latest 1,000 ticks.
 */
export type MissedTicks = 'skip' | 'once' | 'all';

/** The first and the last of consecutive ticks that made no job, in Unix ms. */
export interface SkippedTicks {
  readonly firstMs: number;
  readonly lastMs: number;
}

/** A stored schedule. If its definition cannot be read, it has a `problem`, and no times or job. */
export interface ScheduleDescription {
  readonly name: string;
  readonly cron?: string;
  readonly timeZone?: string;
  readonly everyMs?: number;
  readonly missed?: MissedTicks;
  readonly key?: Uint8Array | null;
  readonly value?: Uint8Array | null;
  /** The first tick that is still to be handled, in Unix ms. It can lie in the past, for example while no worker runs. */
  readonly nextTickMs: number | undefined;
  /** The latest tick that made a job, in Unix ms. */
  readonly lastTickMs: number | undefined;
  /** The ticks that were skipped most recently. */
  readonly skipped: SkippedTicks | undefined;
  /** What is wrong, and what helps. */
  readonly problem: string | undefined;
  /** How other tools read the cron expression differently. */
  readonly warnings: readonly string[];
}

/** The schedule that made a job. */
export interface JobSchedule {
  readonly name: string;
  /** The time for which the job was planned, in Unix ms; after `runNow`, the time of that call. */
  readonly tickMs: number;
}
