import { z } from '@hono/zod-openapi';
import { gaps, Long, listOf } from './resource.ts';

/** `POST ~/backups` makes one. */
export const RestorePointData = z
  .object({
    id: z.string(),
    time_ms: Long.openapi({ description: 'The point has all that was acknowledged before this time.' }),
    topics_count: z.int(),
    partitions_count: z.int(),
    size_bytes: Long,
    left_out_count: z.int().openapi({ description: 'Topics whose records it lacks.' }),
    left_out: z
      .array(z.object({ topic_name: z.string(), reason: z.string() }))
      .openapi({ description: 'The first few.' }),
    damaged: z.array(z.object({ topic_name: z.string().nullable(), reason: z.string() })).openapi({
      description:
        'The first few topics with records that are known to be unreadable. Null stands for the whole point.',
    }),
  })
  .openapi('RestorePoint');
export type RestorePointData = z.infer<typeof RestorePointData>;

/** `GET ~/backups`: the newest point is the first. */
export const BackupList = listOf(RestorePointData)
  .extend({
    now_ms: Long,
    store_id: z.string().nullable(),
    schedule: z.object({ is_enabled: z.boolean(), interval_ms: Long, retention_ms: Long }).nullable(),
    restore: z
      .object({
        store_id: z.string(),
        point: RestorePointData,
        is_done: z.boolean(),
        step: z.string(),
        problem: z.string().nullable(),
        warnings: z.array(z.string()),
      })
      .nullable()
      .openapi({ description: 'The restore that has filled this cluster, or is filling it.' }),
    ...gaps,
  })
  .openapi('BackupList');
export type BackupList = z.infer<typeof BackupList>;

/** `GET ~/deleted-topics` */
export const DeletedTopicData = z
  .object({
    topic_name: z.string(),
    topic_id: z.string(),
    deleted_ms: Long,
    expires_ms: Long,
    partitions_count: z.int(),
    size_bytes: Long,
    has_group_offsets: z.boolean().openapi({ description: 'An undelete under the old name brings them back.' }),
    omissions: z.array(z.string()).openapi({ description: 'The records that an undelete is known not to bring back.' }),
    purge_loss: z.string().openapi({ description: 'What a purge loses.' }),
  })
  .openapi('DeletedTopic');
export type DeletedTopicData = z.infer<typeof DeletedTopicData>;

const configs = z
  .array(z.strictObject({ name: z.string(), value: z.string() }))
  .optional()
  .openapi({ description: 'They replace those of the source.' });

/** `POST ~/topics/{topic_name}/fork` */
export const ForkTopicRequest = z
  .strictObject({
    topic_name: z.string().openapi({ description: 'Of the fork.' }),
    time_ms: Long.min(0).optional().openapi({ description: 'Without it and a point, the fork has all records.' }),
    point_id: z.string().min(1).optional(),
    replication_factor: z.int().min(1).max(32_767).optional(),
    configs,
  })
  .openapi('ForkTopicRequest');
export type ForkTopicRequest = z.infer<typeof ForkTopicRequest>;

/** `POST ~/deleted-topics/{topic_name}/undelete` */
export const UndeleteTopicRequest = z
  .strictObject({
    topic_id: z
      .string()
      .min(1)
      .optional()
      .openapi({ description: 'Default: the last topic of that name, with a warning if there are others.' }),
    topic_name: z.string().optional().openapi({ description: 'Default: the old name.' }),
    configs,
  })
  .openapi('UndeleteTopicRequest');
export type UndeleteTopicRequest = z.infer<typeof UndeleteTopicRequest>;

/** `DELETE ~/deleted-topics/{topic_name}` */
export const PurgeTopicQuery = z.object({ topic_id: z.string().min(1) });

export const MadeTopicData = z
  .object({
    topic_name: z.string(),
    topic_id: z.string(),
    partitions_count: z.int(),
    warnings: z.array(z.string()),
    has_group_offsets: z.boolean(),
    is_partial: z.boolean().openapi({ description: 'It lacks records or offsets. A warning says which.' }),
  })
  .openapi('MadeTopic');
export type MadeTopicData = z.infer<typeof MadeTopicData>;
