import type { KnownOptions } from '@moldau/base';
import type { Definition } from '@moldau/schedules';
import { EVERY_MS_MAX, EVERY_MS_MIN, isMissedTicks, type Timing, tickAfter, timingProblem } from '@moldau/schedules';
import { checkText } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import type { ScheduleOptions } from '../schedules/schedule-types.ts';
import { durationMs } from '../sending/delays.ts';
import { checkOptionNames } from './declared-queue.ts';

type Options = ScheduleOptions<unknown, unknown>;

/** Longest name of a schedule. Each of its jobs has it in a header. */
const NAME_LENGTH_MAX = 200;

const SCHEDULE_OPTIONS: KnownOptions<keyof Options> = {
  names: { cron: true, timeZone: true, every: true, value: true, key: true, missed: true },
  renamed: { pattern: 'cron', tz: 'timeZone', interval: 'every', data: 'value' },
};

/** Checks the arguments of `set`, and returns the times of the schedule. @throws MoldauError INVALID_ARGUMENT */
export function scheduleSettings(name: string, options: Options, nowMs: number): Pick<Definition, 'timing' | 'missed'> {
  checkText('name', name);
  if (name === '' || name.length > NAME_LENGTH_MAX || /[\p{Cc}\p{Cs}]/u.test(name))
    throw new MoldauError(
      'INVALID_ARGUMENT',
      `the name of a schedule must have 1 to ${NAME_LENGTH_MAX} printable characters`,
    );
  checkOptionNames('schedules.set', options, SCHEDULE_OPTIONS);
  const { missed = 'once' } = options;
  if (!isMissedTicks(missed)) throw invalid(name, `missed must be skip, once or all, not ${String(missed)}`);
  const timing = timingOf(name, options);
  const problem = timingProblem(timing);
  if (problem !== undefined) throw invalid(name, problem);
  if (tickAfter(timing, nowMs) === Infinity) throw invalid(name, `cron "${options.cron}" matches no date`);
  return { timing, missed };
}

function timingOf(name: string, { cron, timeZone, every }: Options): Timing {
  if ((cron === undefined) === (every === undefined)) throw invalid(name, 'give either cron or every');
  if (cron !== undefined) {
    checkText('cron', cron);
    if (timeZone !== undefined) checkText('timeZone', timeZone);
    return { cron, timeZone: timeZone ?? 'UTC' };
  }
  if (timeZone !== undefined) throw invalid(name, 'an interval has no time zone: use cron for a local time');
  return { everyMs: durationMs('every', every, { min: EVERY_MS_MIN, max: EVERY_MS_MAX }) };
}

function invalid(name: string, problem: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', `schedule ${name}: ${problem}`);
}
