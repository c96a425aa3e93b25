/**
 * What a key, a value or a header means, with its mask applied. Filters and responses both start from here, and the
 * bytes of a masked part do not get past this file. So no filter and no format can show masked data.
 */
import { isUtf8 } from 'node:buffer';
import { MalformedBytesError, utf8Text } from '@moldau/base';
import { stringifyJson } from '@moldau/http';
import { readMessageIndexes } from '@moldau/registry-client';
import { MisfitError, type Schema, type SchemaType } from '@moldau/schemas';
import type { FoundSchema, Frame } from './frame.ts';
import { maskJson } from './mask-json.ts';
import type { Mask } from './masking.ts';

/** A key, a value or a header as a user may see it. */
export type Content =
  | { readonly kind: 'hidden'; readonly error?: string }
  | {
      readonly kind: 'bytes';
      /** The bytes of the record, or the text of masked JSON. */
      readonly bytes: Uint8Array;
      readonly isMasked: boolean;
      /** Why the schema that the bytes name was not used. */
      readonly error?: string;
    }
  | {
      readonly kind: 'schema';
      readonly json: string;
      /** The bytes of the record, or those of `json` if it is masked. */
      readonly bytes: Uint8Array;
      readonly isMasked: boolean;
      readonly type: SchemaType;
      readonly name: Frame['name'];
      /** The name of a Protobuf message that is not the first of its schema. */
      readonly message?: string | undefined;
    };

/** A frame, with the outcome of the search for its schema. */
export interface Framing extends Frame {
  readonly schema: FoundSchema;
}

export function contentOf(bytes: Uint8Array, mask: Mask, framing?: Framing): Content {
  if (mask === 'whole') return { kind: 'hidden' };
  const content: Content = framing === undefined ? { kind: 'bytes', bytes, isMasked: false } : bySchema(bytes, framing);
  return mask.length === 0 || content.kind === 'hidden' ? content : applyMask(content, mask);
}

function bySchema(bytes: Uint8Array, framing: Framing): Content {
  const { name, schema } = framing;
  if ('missing' in schema) return { kind: 'bytes', bytes, isMasked: false, error: schema.missing };
  try {
    return { kind: 'schema', ...jsonBySchema(framing, schema), bytes, isMasked: false, type: schema.type, name };
  } catch (error) {
    if (!(error instanceof MisfitError || error instanceof MalformedBytesError)) throw error;
    return { kind: 'bytes', bytes, isMasked: false, error: `the bytes do not fit schema ${name}: ${error.message}` };
  }
}

/** @throws MisfitError, MalformedBytesError */
function jsonBySchema(
  { payload, indexesInHeader }: Frame,
  schema: Schema,
): { json: string; message?: string | undefined } {
  if (schema.type === 'JSON') return { json: jsonTextOf(payload) ?? stringifyJson(schema.decode(payload)) };
  if (schema.type === 'AVRO') return { json: stringifyJson(schema.decode(payload)) };
  const { messageIndexes, payload: rest } = readMessageIndexes(indexesInHeader ?? payload);
  const path = messageIndexes.join();
  return {
    json: stringifyJson(schema.decode(indexesInHeader ? payload : rest, messageIndexes)),
    message: path === '0' ? undefined : schema.messages.find(({ indexes }) => indexes.join() === path)?.name,
  };
}

function applyMask(content: Exclude<Content, { kind: 'hidden' }>, paths: Exclude<Mask, 'whole'>): Content {
  const text = content.kind === 'schema' ? content.json : jsonTextOf(content.bytes);
  // The reason for a misfit may name keys of a map, so it is left out.
  if (text === undefined || !isDocument(text))
    return { kind: 'hidden', error: 'it is hidden whole, because it cannot be read as an object with fields to mask' };
  const json = maskJson(text, paths, { hasUnions: content.kind === 'schema' && content.type === 'AVRO' });
  // The bytes of a schema's format may have fields that the schema does not know.
  if (content.kind === 'schema') return { ...content, json, bytes: Buffer.from(json), isMasked: true };
  return json === text ? content : { kind: 'bytes', bytes: Buffer.from(json), isMasked: true };
}

/** Returns the bytes as UTF-8, with U+FFFD for those that are not. */
export function textOf(bytes: Uint8Array): string {
  return bufferOf(bytes).toString();
}

export function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** Returns the text without a byte order mark, if it is valid JSON. */
export function jsonTextOf(bytes: Uint8Array): string | undefined {
  if (!isUtf8(bytes)) return undefined;
  const text = utf8Text(bytes);
  try {
    JSON.parse(text);
    return text;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Whether a text begins as an object or an array does. `42` and `true` are more likely text than JSON. */
export function isDocument(text: string): boolean {
  return /^\s*[[{]/.test(text);
}

/** Control characters other than white space and escape. Numbers in binary have them, and are often valid UTF-8. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: it finds them
const BINARY = /[\0-\x08\x0e-\x1a\x1c-\x1f]/;

/** Returns the text, unless the bytes look like binary data. */
export function plainTextOf(bytes: Uint8Array): string | undefined {
  const text = textOf(bytes);
  return BINARY.test(text) || (text.includes('\ufffd') && !isUtf8(bytes)) ? undefined : text;
}
