import { JOB_SCHEDULE, JOB_TICK, type RecordHeader } from '@moldau/records';
import { headerText } from '../../core/records/record.ts';
import type { JobSchedule } from './schedule-types.ts';

/** Returns the schedule that made a job; undefined for other jobs. */
export function scheduleOf(headers: readonly RecordHeader[]): JobSchedule | undefined {
  const name = headerText({ headers }, JOB_SCHEDULE);
  if (name === undefined) return undefined;
  const tickMs = Number(headerText({ headers }, JOB_TICK));
  return Number.isSafeInteger(tickMs) ? { name, tickMs } : undefined;
}
