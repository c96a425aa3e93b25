import { z } from '@hono/zod-openapi';
import { checkUnixMs } from '../../app/parameters.ts';
import { Traffic } from './cluster.ts';
import { BrokerId, expectedTopicId, gaps, Link, Long, PartitionId, resource, validateOnly } from './resource.ts';

/** `GET ~/topics`, `GET ~/topics/{topic_name}`; `DELETE` deletes the topic. */
export const TopicData = z
  .object({
    ...resource,
    topic_name: z.string(),
    is_internal: z.boolean(),
    replication_factor: z.int(),
    partitions_count: z.int(),
    partitions: Link,
    configs: Link,
    partition_reassignments: Link,
    warnings: z
      .array(z.string())
      .optional()
      .openapi({ description: 'The configs of a new topic that have no effect.' }),
  })
  .openapi('TopicData');
export type TopicData = z.infer<typeof TopicData>;

/** `POST ~/topics` */
export const CreateTopicRequest = z
  .strictObject({
    topic_name: z.string(),
    partitions_count: z.int32().optional(),
    replication_factor: z.int().min(-1).max(32_767).optional(),
    replicas_assignments: z.record(z.string().regex(/^\d{1,9}$/), z.array(BrokerId)).optional(),
    configs: z.array(z.strictObject({ name: z.string(), value: z.string().nullish() })).optional(),
    ...validateOnly,
  })
  .openapi('CreateTopicRequest');
export type CreateTopicRequest = z.infer<typeof CreateTopicRequest>;

/** `PATCH ~/topics/{topic_name}` */
export const GrowTopicRequest = z
  .strictObject({ partitions_count: PartitionId, ...expectedTopicId, ...validateOnly })
  .openapi('GrowTopicRequest');

const Keeping = z.enum(['all', 'part', 'none', 'unknown']);

/** `GET ~/topics/{topic_name}/deletion` */
export const TopicDeletionData = z
  .object({
    topic_id: z.string(),
    keeps: Keeping.openapi({ description: 'Which records an undelete could bring back.' }),
    loss: z.string().openapi({ description: 'What is deleted.' }),
    undoing: z.array(z.string()).openapi({ description: 'What can come back, and for how long.' }),
  })
  .openapi('TopicDeletion');
export type TopicDeletionData = z.infer<typeof TopicDeletionData>;

/** `DELETE ~/topics/{topic_name}` */
export const DeleteTopicQuery = z.object({
  ...expectedTopicId,
  expected_keeps: Keeping.optional().openapi({
    description: 'Answers 409 if an undelete would bring back less by now.',
  }),
});

const partition = { ...resource, topic_name: z.string(), partition_id: z.int() };

export const PartitionData = z
  .object({ ...partition, leader: Link.optional(), replicas: Link, reassignment: Link })
  .openapi('PartitionData');

export const PartitionOffsets = z
  .object({ ...partition, earliest_offset: Long, latest_offset: Long })
  .openapi('PartitionWithOffsetsData');

export const ReplicaData = z
  .object({ ...partition, broker_id: z.int(), is_leader: z.boolean(), is_in_sync: z.boolean(), broker: Link })
  .openapi('ReplicaData');

export const ReassignmentData = z
  .object({ ...partition, adding_replicas: z.array(z.int()), removing_replicas: z.array(z.int()), replicas: Link })
  .openapi('ReassignmentData');

/** `GET ~/topic-names` returns a `PartialList` of them. */
export const TopicName = z.object({ topic_name: z.string(), is_plumbing: z.boolean() }).openapi('TopicName');
export type TopicName = z.infer<typeof TopicName>;

const recordCounts = {
  records_count: Long.nullable().openapi({ description: 'Without markers of transactions, as far as they are known.' }),
  is_records_count_exact: z.boolean().nullable().openapi({ description: 'false: it is an upper bound.' }),
};

/** `GET ~/topic-summaries` returns a `PartialList` of them. */
export const TopicSummary = z
  .object({
    topic_name: z.string(),
    topic_id: z.string(),
    is_internal: z.boolean(),
    is_plumbing: z.boolean().nullable().optional().openapi({
      description: 'It holds the state of the brokers, of a service or of a streams application. Only in the list.',
    }),
    partitions_count: z.int(),
    replication_factor: z.int(),
    offline_partitions_count: z.int(),
    under_replicated_partitions_count: z.int(),
    moving_partitions_count: z.int(),
    ...recordCounts,
    size_bytes: Long.nullable().openapi({ description: 'Of one replica of each partition.' }),
    bucket_bytes: Long.nullable().optional().openapi({ description: 'Of a tiered topic. Not in the list.' }),
    undelete_ms: Long.nullable()
      .optional()
      .openapi({ description: 'Likewise: how long its uploaded records are kept after a deletion.' }),
    cleanup_policy: z.string().nullable(),
    retention_ms: z.number().nullable(),
    key_index: z.string().nullable().openapi({ description: '`none`, `last` or `history`.' }),
    traffic: Traffic.nullable(),
  })
  .openapi('TopicSummary');
export type TopicSummary = z.infer<typeof TopicSummary>;

export const PartitionSummary = z
  .object({
    partition_id: z.int(),
    leader_id: z.int().nullable(),
    leader_epoch: z.int(),
    replicas: z.array(z.int()),
    isr: z.array(z.int()),
    elr: z.array(z.int()),
    offline_replicas: z.array(z.int()),
    adding_replicas: z.array(z.int()),
    removing_replicas: z.array(z.int()),
    earliest_offset: Long.nullable(),
    latest_offset: Long.nullable(),
    ...recordCounts,
    size_bytes: Long.nullable(),
  })
  .openapi('PartitionSummary');
export type PartitionSummary = z.infer<typeof PartitionSummary>;

/** `GET ~/topics/{topic_name}/summary` */
export const TopicDetail = TopicSummary.extend({ ...resource, partitions: z.array(PartitionSummary), ...gaps }).openapi(
  'TopicDetail',
);
export type TopicDetail = z.infer<typeof TopicDetail>;

/** `POST ~/topics/{topic_name}/records:delete` */
export const DeleteRecordsRequest = z
  .strictObject({
    partitions: z.union([
      z.literal('all').openapi({ description: 'Empties the topic, unless there is a time.' }),
      z.array(z.strictObject({ partition_id: PartitionId, before_offset: Long.min(0) })).min(1),
    ]),
    before_time_ms: Long.min(0).superRefine(checkUnixMs).optional().openapi({
      description: 'With `all`: each partition keeps its first record of this time or a later one, and all after it.',
    }),
    ...expectedTopicId,
    ...validateOnly,
  })
  .openapi('DeleteRecordsRequest');
export type DeleteRecordsRequest = z.infer<typeof DeleteRecordsRequest>;

export const DeletedRecords = z
  .object({
    topic_id: z.string(),
    loss: z.string().openapi({ description: 'What is lost, in words.' }),
    data: z.array(z.object({ partition_id: z.int(), earliest_offset: Long, records_count: Long })),
  })
  .openapi('DeletedRecords');
export type DeletedRecords = z.infer<typeof DeletedRecords>;
