import { z } from '@hono/zod-openapi';
import { expectedTopicId, resource, validateOnly } from './resource.ts';

const ConfigSource = z.enum([
  'DYNAMIC_TOPIC_CONFIG',
  'DYNAMIC_BROKER_CONFIG',
  'DYNAMIC_DEFAULT_BROKER_CONFIG',
  'STATIC_BROKER_CONFIG',
  'DEFAULT_CONFIG',
  'UNKNOWN',
]);

/** `GET ~/broker-configs`, `GET ~/brokers/{broker_id}/configs`, `GET ~/topics/{topic_name}/configs` */
export const ConfigData = z
  .object({
    ...resource,
    config_type: z.literal('BROKER').optional(),
    broker_id: z.int().optional(),
    topic_name: z.string().optional(),
    topic_id: z
      .string()
      .optional()
      .openapi({ description: 'Among the configs of one topic, if the caller may describe it.' }),
    name: z.string(),
    value: z.string().nullable(),
    is_default: z.boolean(),
    is_read_only: z.boolean(),
    is_sensitive: z.boolean(),
    source: ConfigSource,
    synonyms: z.array(z.object({ name: z.string(), value: z.string().nullable(), source: ConfigSource })),
    type: z.string(),
    documentation: z.string(),
    warning: z.string().optional().openapi({ description: 'Why the value has no effect.' }),
  })
  .openapi('ConfigData');
export type ConfigData = z.infer<typeof ConfigData>;

/** `POST` to the path of the configs with `:alter` after it. */
export const AlterConfigsRequest = z
  .strictObject({
    data: z.array(
      z.strictObject({
        name: z.string(),
        value: z.string().nullish(),
        operation: z.enum(['SET', 'DELETE']).nullish(),
        expected_value: z.string().nullable().optional().openapi({
          description: 'Answers 409 if the topic, broker or cluster itself sets another by now. null: it sets none.',
        }),
      }),
    ),
    ...expectedTopicId,
    ...validateOnly,
  })
  .openapi('AlterConfigsRequest');
export type AlterConfigsRequest = z.infer<typeof AlterConfigsRequest>;

/** `POST` to the path of the configs with `:plan` after it. */
export const PlanConfigsRequest = AlterConfigsRequest.omit({ validate_only: true }).openapi('PlanConfigsRequest');

/** `PUT` to the path of one config. */
export const UpdateConfigRequest = z.strictObject({ value: z.string().nullish() }).openapi('UpdateConfigRequest');
