import { z } from '@hono/zod-openapi';
import { checkUnixMs } from '../../app/parameters.ts';
import {
  expectedTopicId,
  gaps,
  Link,
  Long,
  outcome,
  PartitionId,
  PartitionRef,
  resource,
  validateOnly,
} from './resource.ts';

export const GroupState = z.enum([
  'UNKNOWN',
  'PREPARING_REBALANCE',
  'COMPLETING_REBALANCE',
  'RECONCILING',
  'STABLE',
  'DEAD',
  'EMPTY',
]);

const group = { ...resource, consumer_group_id: z.string() };
const consumer = { consumer_id: z.string(), instance_id: z.string().nullable(), client_id: z.string() };

/**
 * `GET ~/consumer-groups`, `GET ~/consumer-groups/{consumer_group_id}`; `DELETE` deletes the group. A URL cannot have
 * the segments `.` and `..`: write `-` in the path, and the name in the query as `name`.
 */
export const GroupData = z
  .object({
    ...group,
    is_simple: z.boolean(),
    partition_assignor: z.string(),
    state: GroupState,
    type: z.literal('UNKNOWN'),
    is_mixed_consumer_group: z.boolean(),
    coordinator: Link,
    consumers: Link,
    lag_summary: Link,
  })
  .openapi('ConsumerGroupData');

export const ConsumerData = z.object({ ...group, ...consumer, assignments: Link }).openapi('ConsumerData');

export const AssignmentData = z
  .object({ ...group, consumer_id: z.string(), ...PartitionRef.shape, partition: Link, lag: Link })
  .openapi('ConsumerAssignmentData');

export const LagData = z
  .object({ ...group, ...PartitionRef.shape, current_offset: Long, log_end_offset: Long, lag: Long, ...consumer })
  .openapi('ConsumerLagData');

export const LagSummaryData = z
  .object({
    ...group,
    max_lag_consumer_id: z.string(),
    max_lag_instance_id: z.string().nullable(),
    max_lag_client_id: z.string(),
    max_lag_topic_name: z.string(),
    max_lag_partition_id: z.int(),
    max_lag: Long,
    total_lag: Long,
    max_lag_consumer: Link,
    max_lag_partition: Link,
  })
  .openapi('ConsumerGroupLagSummaryData');

const LagSeconds = z.number().nullable().openapi({ description: 'The age of the oldest record that is not read yet.' });

const lagRecords = {
  lag_records: Long.nullable().openapi({
    description: 'Committed records that wait. `lag` counts offsets, also those of markers and aborted records.',
  }),
  is_lag_records_exact: z.boolean().openapi({ description: 'False if `lag_records` is only an upper bound.' }),
};

/** `GET ~/consumer-group-summaries?topic_name=&lag_seconds=false` returns a `PartialList` of them. */
export const GroupSummary = z
  .object({
    consumer_group_id: z.string(),
    state: GroupState,
    protocol_type: z.string(),
    coordinator_id: z.int().nullable(),
    members_count: z.int().nullable(),
    topics: z.array(z.string()),
    owner: z
      .object({ kind: z.string(), message: z.string() })
      .optional()
      .openapi({ description: 'Whose state it holds. Such a group is not reset or deleted by hand.' }),
    lag: Long.nullable(),
    lag_seconds: LagSeconds,
  })
  .openapi('ConsumerGroupSummary');
export type GroupSummary = z.infer<typeof GroupSummary>;

/** `GET ~/consumer-groups/{consumer_group_id}/summary` */
export const GroupDetail = GroupSummary.extend({
  ...resource,
  ...lagRecords,
  partition_assignor: z.string(),
  generation: z.int(),
  offsets_version: z.string().openapi({ description: 'Changes with its committed offsets.' }),
  members: z.array(z.object({ ...consumer, host: z.string(), assignments: z.array(PartitionRef) })),
  partitions: z.array(
    PartitionRef.extend({
      current_offset: Long.nullable(),
      log_end_offset: Long.nullable(),
      lag: Long.nullable(),
      lag_seconds: LagSeconds,
      ...lagRecords,
      consumer_id: z.string().nullable(),
    }),
  ),
  ...gaps,
}).openapi('ConsumerGroupDetail');
export type GroupDetail = z.infer<typeof GroupDetail>;

/** A partition with the state on which the change of its offset was planned. */
const ExpectedOffset = PartitionRef.extend({
  ...expectedTopicId,
  expected_offset: Long.min(0).nullable().optional().openapi({
    description: 'Answers 409 if the group has committed another by now. null: it has none.',
  }),
});
export type ExpectedOffset = z.infer<typeof ExpectedOffset>;

/** `POST ~/consumer-groups/{consumer_group_id}/offsets:reset` */
export const ResetOffsetsRequest = z
  .strictObject({
    to: z.discriminatedUnion('type', [
      z.strictObject({ type: z.literal('EARLIEST') }),
      z.strictObject({ type: z.literal('LATEST') }),
      z.strictObject({ type: z.literal('TIME'), time_ms: Long.min(0).superRefine(checkUnixMs) }),
      z.strictObject({ type: z.literal('OFFSET'), offset: Long.min(0) }),
      z.strictObject({ type: z.literal('SHIFT'), by: Long }),
      z.strictObject({ type: z.literal('GROUP'), consumer_group_id: z.string() }),
      z.strictObject({ type: z.literal('OFFSETS'), offsets: z.array(ExpectedOffset.extend({ offset: Long.min(0) })) }),
    ]),
    topics: z
      .array(z.strictObject({ topic_name: z.string(), partition_ids: z.array(PartitionId).optional() }))
      .min(1)
      .optional()
      .openapi({ description: 'Default: all partitions in which the group has committed.' }),
    ...validateOnly,
  })
  .openapi('ResetOffsetsRequest');
export type ResetOffsetsRequest = z.infer<typeof ResetOffsetsRequest>;

/** To apply exactly what a preview has shown, send its new offsets as `OFFSETS`, with the state that it has shown. */
export const ResetOffsetsResult = z
  .object({
    obstacle: z.string().nullable().openapi({ description: 'Why the reset would be rejected now.' }),
    data: z.array(
      PartitionRef.extend({
        topic_id: z.string(),
        current_offset: Long.nullable(),
        new_offset: Long,
        earliest_offset: Long,
        latest_offset: Long,
        is_clamped: z.boolean().openapi({ description: 'The target was outside the log.' }),
        ...outcome,
      }),
    ),
  })
  .openapi('ResetOffsetsResult');
export type ResetOffsetsResult = z.infer<typeof ResetOffsetsResult>;

/** `POST ~/consumer-groups/{consumer_group_id}/offsets:delete` returns `PartitionOutcomes`. */
export const DeleteOffsetsRequest = z
  .strictObject({ partitions: z.array(ExpectedOffset).min(1) })
  .openapi('DeleteOffsetsRequest');
export type DeleteOffsetsRequest = z.infer<typeof DeleteOffsetsRequest>;
