import { isUtf8 } from 'node:buffer';
import {
  type ConfigField,
  DataError,
  textOf as dataText,
  field,
  type RawConfig,
  type SinkContext,
  type SinkRecord,
  stringifyJson,
  type Value,
} from '@moldau/connect';

/** What a sink writes of a record as JSON. */
export type RecordForm = 'value' | 'envelope';

export const RECORD_FORM: ConfigField<RecordForm> = field.choice(['value', 'envelope'], {
  default: 'value',
  doc: 'An envelope has topic, partition, offset, timestamp, key, value and headers. Without one a tombstone is a bad record.',
});

/** Returns the converter of keys for a sink with this form. A key that is not written must not fail the task. */
export function keyConverterFor(form: RecordForm): RawConfig {
  return { 'key.converter': form === 'envelope' ? 'StringConverter' : 'ByteArrayConverter' };
}

/** Returns the error for a tombstone that a sink cannot write. `remedy` names the settings with which it can. */
export function tombstoneError(remedy: string): DataError {
  return new DataError(
    `The record is a tombstone, which deletes its key. Set ${remedy}, or drop tombstones with the transform Filter and the predicate RecordIsTombstone.`,
  );
}

/** Returns a record as one line of JSON. Throws `DataError`. */
export function recordJson(record: SinkRecord, form: RecordForm): string {
  const { origin, timestamp = null, key = null, value } = record;
  if (form === 'value' && value === null) throw tombstoneError('record.form=envelope');
  if (form === 'value') return stringifyJson(value);
  const headers = (record.headers ?? []).map((header) => ({
    name: header.name,
    // The header converter reads a date as its number of days, which means nothing without the schema.
    value: header.schema?.name === undefined || header.value === null ? header.value : dataText(header),
  }));
  return stringifyJson({ ...origin, timestamp, key, value, headers });
}

/** Returns bytes unchanged, text as UTF-8, and any other value as JSON. Throws `DataError`. */
export function bytesOf(value: Value): Buffer {
  if (value instanceof Uint8Array) return Buffer.from(value.buffer, value.byteOffset, value.length);
  return Buffer.from(typeof value === 'string' ? value : stringifyJson(value));
}

/** Decodes UTF-8. Throws `DataError`, because a replacement character would hide the loss. */
export function textOf(bytes: Buffer): string {
  if (!isUtf8(bytes)) throw new DataError('The bytes are not text in UTF-8.');
  return bytes.toString();
}

/** Returns what `make` returns. If it throws `DataError`, the record is rejected and the result is undefined. */
export function orRejected<T>(context: SinkContext<unknown>, record: SinkRecord, make: () => T): T | undefined {
  try {
    return make();
  } catch (error) {
    if (!(error instanceof DataError)) throw error;
    context.reject(record, error);
    return undefined;
  }
}
