import { z } from '@hono/zod-openapi';
import { BrokerId, expectedTopicId, gaps, Long, outcome, PartitionId, PartitionRef, validateOnly } from './resource.ts';

const Partitions = z.union([z.literal('all'), z.array(PartitionRef).min(1)]);

/** A partition with the state on which its move was planned. */
const ExpectedPartition = PartitionRef.extend({
  ...expectedTopicId,
  expected_replicas: z.array(BrokerId).optional().openapi({
    description: 'Answers 409 if the partition has others by now. During a move, its target counts.',
  }),
});

/** `POST ~/elections` returns `PartitionOutcomes`. */
export const ElectionRequest = z
  .strictObject({
    type: z.enum(['PREFERRED', 'UNCLEAN']).openapi({ description: 'UNCLEAN can lose records.' }),
    partitions: Partitions,
  })
  .openapi('ElectionRequest');
export type ElectionRequest = z.infer<typeof ElectionRequest>;

/** `GET ~/reassignments` returns a `PartialList` of them. */
export const ReassignmentProgress = PartitionRef.extend({
  topic_id: z.string(),
  leader_id: z.int().nullable(),
  target_replicas: z.array(z.int()),
  adding_replicas: z.array(z.int()),
  removing_replicas: z.array(z.int()),
  caught_up_replicas: z.array(z.int()),
  size_bytes: Long.nullable().openapi({ description: 'Of the leader. Each added replica copies as much.' }),
  left_bytes: Long.nullable().openapi({ description: 'What the added replicas together still lack.' }),
}).openapi('ReassignmentProgress');
export type ReassignmentProgress = z.infer<typeof ReassignmentProgress>;

/** `POST ~/reassignments` */
export const ReassignRequest = z
  .strictObject({
    plan: z.discriminatedUnion('type', [
      z.strictObject({
        type: z.literal('MOVES'),
        moves: z.array(ExpectedPartition.extend({ replicas: z.array(BrokerId).min(1) })).min(1),
      }),
      z.strictObject({
        type: z.literal('SPREAD'),
        topics: z
          .array(z.strictObject({ topic_name: z.string(), partition_ids: z.array(PartitionId).optional() }))
          .min(1),
        broker_ids: z.array(BrokerId).min(1).optional(),
        replication_factor: z.int().min(1).optional(),
      }),
      z.strictObject({
        type: z.literal('DRAIN'),
        broker_id: BrokerId,
        whole_unit: z.boolean().optional().describe('Also empties the other shards of its unit.'),
      }),
      z.strictObject({ type: z.literal('BALANCE') }),
    ]),
    bytes_per_second: Long.min(1)
      .optional()
      .openapi({ description: 'Limits all moves of the cluster until they end.' }),
    ...validateOnly,
  })
  .openapi('ReassignRequest');
export type ReassignRequest = z.infer<typeof ReassignRequest>;

export const ReassignResult = z
  .object({
    data: z.array(
      PartitionRef.extend({
        topic_id: z.string(),
        current_replicas: z.array(z.int()),
        target_replicas: z.array(z.int()),
        adding_replicas: z.array(z.int()),
        removing_replicas: z.array(z.int()),
        size_bytes: Long.nullable(),
        ...outcome,
      }),
    ),
    warnings: z.array(z.string()).openapi({ description: 'Which partitions are left with fewer copies.' }),
    ...gaps,
  })
  .openapi('ReassignResult');
export type ReassignResult = z.infer<typeof ReassignResult>;

/** `POST ~/reassignments:cancel` returns `PartitionOutcomes`. */
export const CancelRequest = z
  .strictObject({ partitions: z.union([z.literal('all'), z.array(ExpectedPartition).min(1)]), ...validateOnly })
  .openapi('CancelReassignmentsRequest');
export type CancelRequest = z.infer<typeof CancelRequest>;
