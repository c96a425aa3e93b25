import { z } from '@hono/zod-openapi';
import { wholeNumber } from '../../app/parameters.ts';
import { DecodedRecord } from '../../decode/shapes.ts';
import { Long, NamedState } from './resource.ts';

const JobState = z.enum(['waiting', 'delayed', 'running']);
const topic_name = z.string().optional().openapi({ description: 'Needed only if the queue reads several topics.' });
const jobName = { job_id: z.string().openapi({ description: 'Its id, or `@PARTITION:OFFSET`.' }), topic_name };

/** `GET ~/queues/{queue_id}/jobs` */
export const JobQuery = z.object({
  topic_name,
  state: JobState.optional(),
  limit: wholeNumber(1, 1000).optional().openapi({ description: 'Default 100.' }),
  after: z.string().optional().openapi({ description: 'The `next` of the page before.' }),
});

const Job = DecodedRecord.pick({
  topic_name: true,
  partition_id: true,
  offset: true,
  timestamp: true,
  key: true,
  value: true,
})
  .extend({
    job_id: z.string().openapi({ description: '`@PARTITION:OFFSET` if a mask hides its id.' }),
    state: JobState,
    due_ms: Long.openapi({ description: 'Unix time from which it may start.' }),
    attempts: z.int(),
    is_held: z.boolean().nullable().openapi({ description: 'Whether it waits for an earlier job of its key.' }),
  })
  .openapi('Job');
export type Job = z.infer<typeof Job>;

export const JobList = z
  .object({
    data: z.array(Job).openapi({ description: 'By partition and offset. Any page may be short or empty.' }),
    topic_id: z.string(),
    next: z.string().nullable().openapi({ description: 'null on the last page.' }),
  })
  .openapi('JobList');
export type JobList = z.infer<typeof JobList>;

/** `POST ~/queues/{queue_id}/jobs:cancel` and `jobs:run` */
export const JobRequest = z
  .strictObject({
    ...jobName,
    expected_topic_id: NamedState.optional().openapi({ description: 'The `topic_id` of the list.' }),
  })
  .openapi('JobRequest');

export const JobResult = z
  .object({ may_have_started: z.boolean().openapi({ description: 'Whether a worker may have had the job before.' }) })
  .openapi('JobResult');
export type JobResult = z.infer<typeof JobResult>;

/** `GET ~/queues/{queue_id}/job` */
export const JobFateQuery = z.object(jobName);

export const JobFate = z
  .object({
    job_id: z.string(),
    state: z.enum([...JobState.options, 'done', 'failed', 'cancelled', 'expired', 'finished', 'unknown']).openapi({
      description: '`finished`: it is no longer known how it ended. `unknown`: there is no such job, or no longer.',
    }),
    topic_name: z.string(),
    partition_id: z.int().nullable(),
    offset: Long.nullable(),
    attempts: z.int().nullable(),
    due_ms: Long.nullable(),
    reason: z
      .string()
      .nullable()
      .openapi({ description: 'Why it has failed. null under a mask, as for a dead letter.' }),
  })
  .openapi('JobFate');
export type JobFate = z.infer<typeof JobFate>;

const Schedule = DecodedRecord.pick({ key: true, value: true })
  .extend({
    schedule_name: z.string(),
    version: z.string().openapi({ description: 'Changes with its times, and with what is shown of its job.' }),
    cron: z.string().nullable(),
    time_zone: z.string().nullable(),
    every_ms: Long.nullable(),
    missed: z.enum(['skip', 'once', 'all']).nullable(),
    next_tick_ms: Long.nullable(),
    last_tick_ms: Long.nullable(),
    problem: z.string().nullable(),
    warnings: z.array(z.string()),
  })
  .openapi('Schedule');
export type Schedule = z.infer<typeof Schedule>;

/** `GET ~/queues/{queue_id}/schedules` */
export const ScheduleList = z.object({ data: z.array(Schedule) }).openapi('ScheduleList');
export type ScheduleList = z.infer<typeof ScheduleList>;

/** `POST ~/queues/{queue_id}/schedules:remove` */
export const ScheduleRequest = z
  .strictObject({ schedule_name: z.string(), expected_version: z.string().optional() })
  .openapi('ScheduleRequest');
export type ScheduleRequest = z.infer<typeof ScheduleRequest>;

/** `POST ~/queues/{queue_id}/schedules:run` */
export const RunScheduleRequest = ScheduleRequest.extend({
  job_id: z.string().optional().openapi({ description: 'A repetition with the same id sends no second job.' }),
}).openapi('RunScheduleRequest');

export const ScheduledJob = z
  .object({
    job_id: z.string(),
    is_duplicate: z.boolean().openapi({ description: 'The queue is known to have had a job with this id.' }),
  })
  .openapi('ScheduledJob');
export type ScheduledJob = z.infer<typeof ScheduledJob>;
