import type { Message } from '@moldau/client';
import { SCHEMA_ID_HEADERS, unframe, unframeGuid } from '@moldau/registry-client';
import type { Schema } from '@moldau/schemas';

/** What a record has besides its place in the log. */
export type RecordParts = Pick<Message, 'key' | 'value' | 'headers'>;

/** The id or the guid of a schema in the registry. */
export type SchemaName = number | string;

/** A schema, or why there is none. */
export type FoundSchema = Schema | { readonly missing: string };

/** A key or a value that names its schema. */
export interface Frame {
  readonly name: SchemaName;
  readonly payload: Uint8Array;
  /** The message indexes of Protobuf, if they are not at the start of the payload. */
  readonly indexesInHeader?: Uint8Array;
}

/** Returns the frame of a key or value, from its header or from its first bytes. */
export function frameOf(record: RecordParts, part: 'key' | 'value'): Frame | undefined {
  const bytes = record[part];
  if (bytes === null || (bytes[0] !== 0 && record.headers.length === 0)) return undefined;
  const header = record.headers.findLast(({ name }) => name === SCHEMA_ID_HEADERS[part])?.value;
  const moved = header ? unframeGuid(header) : undefined;
  if (moved !== undefined) return { name: moved.guid, payload: bytes, indexesInHeader: moved.payload };
  const framed = unframe(bytes);
  // Ids begin at 1. Small 64-bit numbers begin with five zeros.
  return framed === undefined || framed.id === 0 ? undefined : { name: framed.id, payload: framed.payload };
}
