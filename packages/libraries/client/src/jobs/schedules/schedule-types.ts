import type { DelayText } from '../../core/records/delays.ts';

/**
 * What a schedule does when its oldest due tick is more than a minute late. `once`: one job, for the latest tick. `skip`:
 * jobs only for the ticks of the last minute. `all`: a job for each of the latest 1,000 ticks.
 */
export type MissedTicks = 'skip' | 'once' | 'all';

interface CronOptions {
  /** A cron expression: five fields, six that begin with the seconds, or a name such as `@daily`. */
  readonly cron: string;
  /** A name of the IANA database, such as `Europe/Prague`. Default `UTC`. */
  readonly timeZone?: string | undefined;
  readonly every?: undefined;
}

interface IntervalOptions {
  /**
   * The interval, in ms or as text, from 1 s to 366 days. The ticks are its multiples in Unix time: `1h` ticks at each
   * full hour of UTC.
   */
  readonly every: number | DelayText;
  readonly cron?: undefined;
  readonly timeZone?: undefined;
}

/** When a schedule ticks, and the job that each tick makes. Key and value together have at most 16,384 bytes. */
export type ScheduleOptions<K, V> = (CronOptions | IntervalOptions) & {
  readonly value: V;
  readonly key?: K | undefined;
  /** What happens to ticks that are more than a minute late. Default `once`. */
  readonly missed?: MissedTicks | undefined;
};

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
}

/** The schedule that made a job. */
export interface JobSchedule {
  readonly name: string;
  /** The time for which the job was planned, in Unix ms; after `runNow`, the time of that call. */
  readonly tickMs: number;
}

/** What a worker does for the schedules of its queue. */
export interface SchedulerHealth {
  /**
   * - `none`: it knows of no schedules.
   * - `denied`: its login may not see whether the queue has schedules.
   * - `standby`: it waits to be elected.
   * - `active`: it makes the jobs of all schedules.
   * - `failing`: it cannot make the jobs of some or all schedules. It keeps trying.
   */
  readonly state: 'none' | 'denied' | 'standby' | 'active' | 'failing';
  /** Why it is `denied` or `failing`; otherwise empty. */
  readonly reason: string;
}
