import { utf8Decode } from '@moldau/base';
import { DataError } from './data-error.ts';
import { writeJson } from './json-writer.ts';
import { floatOf, floatText } from './numbers.ts';
import { dateOf, timeKindOf, timeToMs } from './time.ts';
import { base64Of, type Data } from './value.ts';

/**
 * Returns a value as text: a string as it is, bytes as base64, a date or time in ISO 8601 and UTC, and the rest as JSON.
 * For a header that `SimpleHeaderConverter` has read as text, this is the text that it had.
 */
export function textOf({ value, schema }: Data): string {
  if (value === null || typeof value === 'string') return String(value);
  if (value instanceof Uint8Array) return base64Of(value);
  if (schema?.type === 'float32' || schema?.type === 'float64') return floatText(floatOf(value, schema.type));
  const kind = timeKindOf(schema);
  if (kind === undefined) return writeJson({ value, schema }, { decimals: 'NUMERIC', usesDefaults: true });
  const timestamp = dateOf(timeToMs(value, kind)).toISOString();
  const [date = '', time = ''] = timestamp.split('T');
  return { date, time, timestamp }[kind];
}

const WITHOUT_MARK = new TextDecoder('utf-8', { fatal: true });

/** Decodes UTF-8, by default with its byte order mark. It throws `DataError` rather than replace a character. */
export function utf8Text(bytes: Uint8Array, dropsMark = false): string {
  try {
    return dropsMark ? WITHOUT_MARK.decode(bytes) : utf8Decode(bytes);
  } catch (error) {
    throw error instanceof TypeError
      ? new DataError('The bytes are not UTF-8. ByteArrayConverter passes on any bytes.')
      : error;
  }
}
