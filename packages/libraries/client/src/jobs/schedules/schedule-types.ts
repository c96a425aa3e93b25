import type { MissedTicks } from '@moldau/schedules';
import type { DelayText } from '../../core/records/delay-options.ts';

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

/** Who makes the jobs of a queue's schedules. That is always the brokers, and `moldau why` reports their problems. */
export interface SchedulerHealth {
  readonly state: 'brokers';
  readonly reason: '';
}
