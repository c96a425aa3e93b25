import { z } from '@hono/zod-openapi';
import { DecodedRecord } from '../../decode/shapes.ts';
import { gaps, Long, NamedState, PartitionId, PartitionRef } from './resource.ts';

export const JobCounts = z.object({
  waiting: Long.nullable(),
  delayed: Long.nullable(),
  running: Long.nullable(),
  failed: Long.nullable().openapi({ description: 'Jobs that were given up, also those that were sent back since.' }),
  deleted: Long.nullable().openapi({ description: 'Jobs that were deleted from their topic before they were done.' }),
  expiring: Long.nullable().openapi({ description: 'Delayed jobs that retention may delete before they are due.' }),
  unread: Long.nullable().openapi({ description: 'Jobs of which it is unknown whether they wait or are delayed.' }),
  oldest_seconds: z.number().nullable().openapi({ description: 'For how long the oldest waiting job has been due.' }),
  workers: z.int().nullable().openapi({ description: 'For several partitions, the highest number.' }),
});
export type JobCounts = z.infer<typeof JobCounts>;

/** `GET ~/queues` returns a `PartialList` of them. */
export const QueueSummary = JobCounts.extend({
  queue_id: z.string(),
  topics: z.array(z.string()).nullable(),
  is_declared: z.boolean().nullable().openapi({ description: 'Whether its topic lists it in `queue.groups`.' }),
  is_ordered_by_key: z.boolean().nullable(),
  is_paused: z.boolean().nullable(),
  rate_limit: z.object({ jobs: z.int(), window_ms: z.int(), is_reached: z.boolean() }).nullable(),
}).openapi('QueueSummary');
export type QueueSummary = z.infer<typeof QueueSummary>;

/** `GET ~/queues/{queue_id}` */
export const QueueDetail = QueueSummary.extend({
  partitions: z.array(PartitionRef.extend(JobCounts.shape)),
  ...gaps,
}).openapi('QueueDetail');
export type QueueDetail = z.infer<typeof QueueDetail>;

const QueueState = z
  .strictObject({
    topics: z.array(z.strictObject({ name: z.string(), id: z.string(), ends: z.array(Long.min(0)).nullable() })),
    jobs: Long.nullable(),
  })
  .openapi('QueueState', {
    description: 'From a preview. A purge spares later jobs, and a deletion is refused if there are more.',
  });

/** `POST ~/queues/{queue_id}/delete` and `purge` */
export const DeleteQueueRequest = z
  .strictObject({ validate_only: z.boolean().optional(), expected_state: QueueState.optional() })
  .openapi('DeleteQueueRequest');

export const QueueDeletion = z
  .object({
    state: QueueState,
    effects: z
      .array(z.string())
      .openapi({ description: 'What happens to its jobs, schedules and topic, in sentences.' }),
    error: z
      .object({ code: z.string(), message: z.string() })
      .nullable()
      .openapi({ description: 'Why its schedules stay, although the queue is deleted.' }),
  })
  .openapi('QueueDeletion');
export type QueueDeletion = z.infer<typeof QueueDeletion>;

export const QueuePurge = z
  .object({
    state: QueueState,
    job_count: Long.nullable().openapi({
      description: 'Its waiting and delayed jobs just before the purge; null if unknown.',
    }),
    effects: z.array(z.string()).openapi({ description: 'What happens to its jobs, in sentences.' }),
  })
  .openapi('QueuePurge');
export type QueuePurge = z.infer<typeof QueuePurge>;

const OffsetRange = z.strictObject({ partition_id: PartitionId, start_offset: Long.min(0), end_offset: Long.min(0) });

export const DeadLetter = DecodedRecord.pick({
  partition_id: true,
  offset: true,
  timestamp: true,
  key: true,
  value: true,
})
  .extend({
    job_id: z
      .string()
      .nullable()
      .openapi({ description: '`@PARTITION:OFFSET` if the letter has no id; null if it is masked or unknown.' }),
    reason: z.string().nullable().openapi({ description: 'null under a mask, because an error may quote its record.' }),
    attempts: z.int().nullable(),
    has_record: z.boolean().openapi({ description: 'false: it only names its job, and cannot be sent back.' }),
  })
  .openapi('DeadLetter');
export type DeadLetter = z.infer<typeof DeadLetter>;

/** `GET ~/queues/{queue_id}/dead-letters` has those that were not sent back. */
export const DeadLetterList = z
  .object({
    topic_name: z.string().nullable().openapi({ description: 'null if the queue keeps no dead letters.' }),
    topic_id: z.string().optional(),
    resent_group_id: z.string().optional().openapi({ description: 'To resend or discard needs Read on this group.' }),
    reads_committed: z.boolean().openapi({ description: 'Whether the workers skip the jobs of aborted transactions.' }),
    data: z.array(DeadLetter).openapi({ description: 'The newest ones.' }),
    count: Long,
    is_count_exact: z
      .boolean()
      .openapi({ description: 'false: only a part of the topic was read, so there may be more.' }),
    ranges: z.array(OffsetRange).openapi({ description: 'Where all of them are.' }),
  })
  .openapi('DeadLetterList');
export type DeadLetterList = z.infer<typeof DeadLetterList>;

/** `POST ~/queues/{queue_id}/dead-letters:resend` */
export const ResendRequest = z
  .strictObject({
    expected_topic_id: NamedState.optional().openapi({ description: 'The `topic_id` of the list.' }),
    ranges: z
      .array(OffsetRange)
      .min(1)
      .refine((all) => new Set(all.map((each) => each.partition_id)).size === all.length, 'give each partition once'),
    validate_only: z.boolean().optional().openapi({ description: 'Only finds `other_readers`, and sends nothing.' }),
  })
  .openapi('ResendRequest');
export type ResendRequest = z.infer<typeof ResendRequest>;

export const ResendResult = z
  .object({
    sent_count: Long,
    is_transactional: z.boolean(),
    other_readers: z.object({ consumer_groups: z.array(z.string()), queues: z.array(z.string()), ...gaps }).openapi({
      description:
        'The groups that would get the letters too, as far as the caller may describe them. With any, nothing is sent.',
    }),
    error: z
      .object({ code: z.string(), message: z.string() })
      .nullable()
      .openapi({ description: 'Why it has stopped after some letters. The same request goes on from there.' }),
  })
  .openapi('ResendResult');
export type ResendResult = z.infer<typeof ResendResult>;

/** `POST ~/queues/{queue_id}/dead-letters:discard` */
export const DiscardRequest = ResendRequest.omit({ validate_only: true }).openapi('DiscardRequest');
export type DiscardRequest = z.infer<typeof DiscardRequest>;

export const DiscardResult = z.object({ discarded_count: Long }).openapi('DiscardResult');
