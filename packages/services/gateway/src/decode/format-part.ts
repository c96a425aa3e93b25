import { isUtf8 } from 'node:buffer';
import { unreachable } from '@moldau/base';
import { JsonText } from '@moldau/http';
import { bufferOf, type Content, isDocument, jsonTextOf, plainTextOf, textOf } from './content.ts';
import type { DecodedPart, Format, FormatQuery } from './shapes.ts';

type Visible = Exclude<Content, { kind: 'hidden' }>;

interface Formatted extends Pick<DecodedPart, 'type' | 'error'> {
  readonly text: string;
}

const SCHEMA_TYPES = { AVRO: 'AVRO', PROTOBUF: 'PROTOBUF', JSON: 'JSONSCHEMA' } as const;
const TEXT_TYPES: readonly DecodedPart['type'][] = ['STRING', 'HEX', 'BINARY'];

/** Returns content in a format, or with the reason in the nearest one that it fits. */
export function formatPart(
  content: Content | null,
  format: Format,
  { json_as_text: asText, max_length: lengthMax = Infinity }: Pick<FormatQuery, 'json_as_text' | 'max_length'>,
): DecodedPart | null {
  if (content === null) return null;
  if (content.kind === 'hidden')
    return { type: 'HIDDEN', data: null, size: null, masked: true, ...(content.error && { error: content.error }) };
  const { type, text, error } = formatContent(content, format);
  const isCut = text.length > lengthMax;
  const isText = asText === 'true' || TEXT_TYPES.includes(type);
  return {
    type,
    data: isCut ? startOf(text, lengthMax) : isText ? text : new JsonText(text),
    size: content.isMasked ? null : content.bytes.length,
    ...(content.kind === 'schema' &&
      (typeof content.name === 'number' ? { schema_id: content.name } : { schema_guid: content.name })),
    ...(content.kind === 'schema' && content.message !== undefined && { message: content.message }),
    ...(content.isMasked && { masked: true }),
    ...(isCut && { truncated: true }),
    ...(error !== undefined && { error }),
  };
}

/** Returns at most so many characters, without half of a surrogate pair at the end. */
export function startOf(text: string, lengthMax: number): string {
  return text.slice(0, (text.codePointAt(lengthMax - 1) ?? 0) > 0xffff ? lengthMax - 1 : lengthMax);
}

function formatContent(content: Visible, format: Format): Formatted {
  const { bytes } = content;
  switch (format) {
    case 'auto':
      return guessFormat(content);
    case 'schema':
      if (content.kind === 'schema') return guessFormat(content);
      return { error: 'the bytes do not name a schema', ...guessFormat(content) };
    case 'json': {
      const text = content.kind === 'schema' ? content.json : jsonTextOf(bytes);
      return text === undefined ? { error: 'the bytes are not JSON', ...guessFormat(content) } : { type: 'JSON', text };
    }
    case 'text':
      return isUtf8(bytes)
        ? { type: 'STRING', text: textOf(bytes) }
        : { ...base64(bytes), error: 'the bytes are not UTF-8' };
    case 'hex':
      return { type: 'HEX', text: bufferOf(bytes).toString('hex') };
    case 'base64':
      return base64(bytes);
    default:
      return unreachable(format);
  }
}

function guessFormat(content: Visible): Formatted {
  if (content.kind === 'schema') return { type: SCHEMA_TYPES[content.type], text: content.json };
  const reason = content.error !== undefined && { error: content.error };
  const text = plainTextOf(content.bytes);
  if (text === undefined) return { ...base64(content.bytes), ...reason };
  const json = isDocument(text) ? jsonTextOf(content.bytes) : undefined;
  return json === undefined ? { type: 'STRING', text, ...reason } : { type: 'JSON', text: json, ...reason };
}

function base64(bytes: Uint8Array): Formatted {
  return { type: 'BINARY', text: bufferOf(bytes).toString('base64') };
}
