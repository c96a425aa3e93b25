import type { MissedTicks } from '@moldau/schedules';
import type { DelayText } from '../../core/records/delays.ts';

export type { JobSchedule, MissedTicks, ScheduleDescription, SkippedTicks } from '@moldau/schedules';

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

/** What a worker does for the schedules of its queue. */
export interface SchedulerHealth {
  /**
   * - `brokers`: nothing, because the brokers make the jobs. The other states are those below level 18 of
   *   `metadata.version`.
   * - `none`: it knows of no schedules.
   * - `denied`: its login may not see whether the queue has schedules.
   * - `standby`: it waits to be elected.
   * - `active`: it makes the jobs of all schedules.
   * - `failing`: it cannot make the jobs of some or all schedules. It keeps trying.
   */
  readonly state: 'brokers' | 'none' | 'denied' | 'standby' | 'active' | 'failing';
  /** Why it is `denied` or `failing`; otherwise empty. */
  readonly reason: string;
}
