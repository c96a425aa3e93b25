import { z } from '@hono/zod-openapi';
import { pageParameters } from '../consume/page.ts';
import { DecodedPart, DecodedRecord, FormatQuery } from '../decode/shapes.ts';
import { ProduceQuery } from '../produce/shapes.ts';

/** The key is in the query, because a browser can send neither an empty segment of a path nor `..`. */
export const KeyQuery = ProduceQuery.pick({
  key_format: true,
  key_subject: true,
  key_schema_id: true,
  key_message: true,
}).extend({
  key: z.string().openapi({ description: 'Text, or what key_format says. For a schema that is no string: JSON.' }),
});
export type KeyQuery = z.infer<typeof KeyQuery>;

export const ReadQuery = FormatQuery.extend(KeyQuery.shape);
export type ReadQuery = z.infer<typeof ReadQuery>;

const { max_records, max_bytes } = pageParameters(0);
export const HistoryQuery = ReadQuery.extend({
  after: z.string().optional().openapi({ description: 'Begins after the record with this version.' }),
  max_records,
  max_bytes,
});

export const AppendQuery = ProduceQuery.omit({ partition_id: true, timestamp: true }).extend(KeyQuery.shape);

export const Conditions = z.object({
  'If-Match': z.string().optional().openapi({ description: 'The ETag that the key must have.', example: '"7@0"' }),
  'If-None-Match': z
    .string()
    .optional()
    .openapi({ description: 'For a write `*`: the key must be new or deleted. For a read: the ETags that you have.' }),
});

export const KeyRecord = DecodedRecord.extend({
  version: z.string().openapi({ description: 'The version that this record has given its key.' }),
}).openapi('KeyRecord');
export type KeyRecord = z.infer<typeof KeyRecord>;

export const KeyHistory = z
  .object({
    records: z.array(KeyRecord),
    has_more: z.boolean().openapi({ description: 'If so, pass the version of the last record as `after`.' }),
  })
  .openapi('KeyHistory');
export type KeyHistory = z.infer<typeof KeyHistory>;

export const Appended = z
  .object({
    version: z.string().nullable().openapi({ description: 'The new version of the key; null after a tombstone.' }),
    partition_id: z.int(),
    offset: z.int().openapi({ format: 'int64', description: 'Of the last record.' }),
  })
  .openapi('Appended');

const id = z.string().openapi({ description: 'Identifies the row: the bytes of its key in base64.' });
export const TableRow = KeyRecord.extend({ id }).openapi('TableRow', { description: 'The event `set`.' });
export const TableDeletion = z
  .object({ id, key: z.union([DecodedPart, z.null()]) })
  .openapi('TableDeletion', { description: 'The event `delete`.' });
