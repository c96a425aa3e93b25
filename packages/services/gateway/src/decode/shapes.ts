/** A record as the routes return it, and the parameters that choose its form. */

import { z } from '@hono/zod-openapi';
import { FIELDS_MAX, parseField } from './json-fields.ts';

export const Format = z.enum(['auto', 'json', 'text', 'hex', 'base64', 'schema']).openapi('Format', {
  description:
    '`auto` is the first that fits: the schema that the bytes name, a JSON object or array, text, base64. ' +
    'Bytes that do not fit the chosen format come in one that they fit, with `error`.',
});
export type Format = z.infer<typeof Format>;

/** The query parameters of each route that returns records. */
export const FormatQuery = z.object({
  key_format: Format.default('auto'),
  value_format: Format.default('auto'),
  header_format: z.enum(['auto', 'json', 'text', 'hex', 'base64']).default('auto'),
  json_as_text: z
    .enum(['true', 'false'])
    .default('false')
    .openapi({ description: 'Sends JSON data as a string, for clients whose parser rounds 64-bit numbers.' }),
  max_length: z.coerce.number<string>().int().min(1).optional().openapi({
    description: 'Cuts data after so many characters, and the headers of a record after so many in all.',
  }),
  field: z
    .array(
      z
        .string()
        .max(200)
        .refine(parseField, "write a field as value.price, key.id, value.lines[0] or value['first name']"),
    )
    .max(FIELDS_MAX)
    .optional()
    .openapi({ description: 'Also returns these fields of JSON, such as `value.lines[0].price`. May be repeated.' }),
});
export type FormatQuery = z.infer<typeof FormatQuery>;

/** The form of a record in a list of jobs, schedules or dead letters. */
export const PREVIEW: FormatQuery = FormatQuery.parse({ json_as_text: 'true', max_length: '400' });

export const DecodedPart = z
  .object({
    type: z.enum(['JSON', 'STRING', 'HEX', 'BINARY', 'AVRO', 'PROTOBUF', 'JSONSCHEMA', 'HIDDEN']),
    data: z.unknown().openapi({
      description: 'A string for STRING, HEX and BINARY (base64), null for HIDDEN, otherwise JSON with exact numbers.',
    }),
    size: z.int().nullable().openapi({ description: 'In bytes; null if something is masked.' }),
    schema_id: z.int().optional(),
    schema_guid: z.string().optional(),
    message: z.string().optional().openapi({ description: 'The Protobuf message, unless it is the first.' }),
    masked: z.literal(true).optional().openapi({ description: 'The data is not that of the record, in any format.' }),
    truncated: z.literal(true).optional().openapi({ description: 'The data is a string: the start of its text.' }),
    error: z.string().optional().openapi({ description: 'Why the data has another type than it should have.' }),
  })
  .openapi('DecodedPart');
export type DecodedPart = z.infer<typeof DecodedPart>;

export const DecodedRecord = z
  .object({
    topic_name: z.string(),
    partition_id: z.int(),
    offset: z.int().openapi({ format: 'int64' }),
    timestamp: z.int().openapi({ format: 'int64', description: 'Unix time in ms; -1 if the record has none.' }),
    key: z.union([DecodedPart, z.null()]),
    value: z.union([DecodedPart, z.null()]).openapi({ description: 'null for a tombstone.' }),
    headers: z.array(z.object({ name: z.string(), value: z.union([DecodedPart, z.null()]) })),
    fields: z
      .array(z.string().nullable())
      .optional()
      .openapi({ description: 'The JSON text of each `field`, with … if it is cut; null if the record has none.' }),
    headers_omitted: z.int().optional().openapi({ description: 'The number of headers beyond `max_length`.' }),
  })
  .openapi('Record');
export type DecodedRecord = z.infer<typeof DecodedRecord>;
