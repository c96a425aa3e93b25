export { cronWarnings } from './cron-warnings.ts';
export { ROUND_TIMEOUT_MS, ROUND_WRITE_TIMEOUT_MS, type RoundPart, RoundPlanner } from './round-planner.ts';
export {
  type Definition,
  definitionRecord,
  isScheduleTopic,
  jobTopicOf,
  progressRecord,
  ROUND_RECORD,
  type ScheduleRecord,
  scheduleTopicOf,
} from './schedule-records.ts';
export { SCHEDULES_MAX, ScheduleTable } from './schedule-table.ts';
export type { JobSchedule, MissedTicks, ScheduleDescription, SkippedTicks } from './schedule-types.ts';
export { tickJob } from './tick-job.ts';
export {
  EVERY_MS_MAX,
  EVERY_MS_MIN,
  isMissedTicks,
  isSameTiming,
  LATE_MS_MAX,
  type Timing,
  tickAfter,
  timingProblem,
} from './ticks.ts';
