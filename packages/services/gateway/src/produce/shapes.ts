import { z } from '@hono/zod-openapi';
import { INT32_MAX } from '@moldau/base';
import { ErrorShape } from '../app/openapi.ts';
import { checkUnixMs, partitionParameter, wholeNumber } from '../app/parameters.ts';
import { Outcome } from '../app/record-outcome.ts';

const PartFormat = z.enum(['auto', 'json', 'text', 'hex', 'base64', 'schema']).openapi('ProduceFormat', {
  description:
    '`auto` writes a string as text, and other JSON as it was sent. `json` keeps the quotes of a string. `schema` ' +
    'encodes with a schema of the registry; it is the default if a subject, a schema id or a message is given.',
});
const subject = z.string().min(1).optional().openapi({ description: 'Default TOPIC-key or TOPIC-value.' });
const schemaId = wholeNumber(1, INT32_MAX).optional().openapi({ description: "Default: the subject's latest." });
const message = z.string().optional().openapi({ description: 'The Protobuf message. Default: the first.' });

export const ProduceQuery = z.object({
  key: z.string().optional().openapi({ description: 'For records without their own.' }),
  partition_id: partitionParameter.optional().openapi({ description: 'For records without their own.' }),
  timestamp: wholeNumber()
    .superRefine(checkUnixMs)
    .optional()
    .openapi({ description: 'Unix time in ms, for records without their own.' }),
  header: z
    .array(z.string().regex(/=/, 'must be NAME=VALUE'))
    .optional()
    .openapi({ description: 'NAME=VALUE, added to each record.' }),
  key_format: PartFormat.optional(),
  key_subject: subject,
  key_schema_id: schemaId,
  key_message: message,
  value_format: PartFormat.optional(),
  value_subject: subject,
  value_schema_id: schemaId,
  value_message: message,
  header_format: z.enum(['text', 'hex', 'base64']).default('text'),
});
export type ProduceQuery = z.infer<typeof ProduceQuery>;

const HeaderValue = z.union([z.string(), z.strictObject({ base64: z.string() }), z.null()]);

/** Describes what `jsonRecordOf` reads. */
export const NewRecord = z
  .strictObject({
    key: z.unknown().optional().openapi({ description: 'Any JSON. Missing or null: no key.' }),
    value: z.unknown().optional().openapi({ description: 'Any JSON; it must be given. null is a tombstone.' }),
    headers: z
      .union([z.array(z.strictObject({ name: z.string(), value: HeaderValue })), z.record(z.string(), HeaderValue)])
      .optional(),
    partition_id: z.int().min(0).max(INT32_MAX).optional().openapi({ description: 'Default: by the key.' }),
    timestamp: z
      .union([z.int().min(0), z.string()])
      .optional()
      .openapi({ description: 'Unix time in ms, or ISO 8601. Default: now.' }),
  })
  .openapi('NewRecord', { required: ['value'] });

export const Outcomes = z.object({ records: z.array(Outcome) }).openapi('Outcomes');

export const Encoding = z.enum(['readable', 'confluent']).openapi('Encoding', {
  description:
    'How data with a schema is read. `readable` is the form that reads return, with bytes in base64. `confluent` is ' +
    "that of the REST Proxy, in which a character of Avro's bytes and decimals is one byte.",
});
export type Encoding = z.infer<typeof Encoding>;

/** A key or a value in Confluent's REST API v3. `HEX` and `message` are additions. */
export const TypedData = z
  .object({
    type: z.enum(['BINARY', 'JSON', 'STRING', 'AVRO', 'JSONSCHEMA', 'PROTOBUF', 'HEX']).nullish(),
    subject: z.string().min(1).nullish(),
    subject_name_strategy: z.enum(['TOPIC_NAME', 'RECORD_NAME', 'TOPIC_RECORD_NAME']).nullish(),
    schema_id: z.int().min(1).max(INT32_MAX).nullish(),
    schema_version: z.int().min(1).max(INT32_MAX).nullish(),
    schema: z.string().nullish().openapi({ description: 'It is registered if it is new.' }),
    message: z.string().nullish().openapi({ description: 'The Protobuf message. Default: the first.' }),
    data: z.unknown().optional(),
  })
  .openapi('ProduceRequestData');
export type TypedData = z.infer<typeof TypedData>;

export const TypedRecord = z
  .strictObject({
    partition_id: z.int().min(0).max(INT32_MAX).nullish(),
    headers: z
      .array(z.object({ name: z.string(), value: z.string().nullish().openapi({ description: 'In base64.' }) }))
      .nullish(),
    key: z.union([TypedData, z.null()]).optional(),
    value: z.union([TypedData, z.null()]).optional(),
    timestamp: z.string().nullish().openapi({ format: 'date-time' }),
  })
  .openapi('ProduceRequest');
export type TypedRecord = z.infer<typeof TypedRecord>;

const TypedSize = z.object({
  type: z.string().optional(),
  size: z.int(),
  subject: z.string().optional(),
  schema_id: z.int().optional(),
  schema_version: z.int().optional(),
});

export const DeliveryReport = z
  .object({
    error_code: z.literal(200),
    cluster_id: z.string(),
    topic_name: z.string(),
    partition_id: z.int(),
    offset: z.int().openapi({ format: 'int64' }),
    timestamp: z.string().openapi({ format: 'date-time' }),
    key: TypedSize.optional(),
    value: TypedSize.optional(),
  })
  .openapi('ProduceResponse');
export type DeliveryReport = z.infer<typeof DeliveryReport>;

export const EntryId = z.string().min(1).max(80);

export const TypedBatch = z
  .strictObject({ entries: z.array(z.strictObject({ id: EntryId, ...TypedRecord.shape })) })
  .openapi('ProduceBatchRequest');

export const BatchReport = z
  .object({
    successes: z.array(z.object({ id: EntryId, ...DeliveryReport.shape }).omit({ error_code: true })),
    failures: z.array(z.object({ id: EntryId, ...ErrorShape.shape })),
  })
  .openapi('ProduceBatchResponse');
