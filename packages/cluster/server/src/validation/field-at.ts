import { present, type RecordFields } from '@moldau/base';

/** Numbers that describe one field in `RecordFields.fields`. */
export const FIELD_NUMBERS = 4;

/** A key or a value. */
export interface Field {
  /** Of its record in the batch. */
  readonly index: number;
  readonly part: 'key' | 'value';
  readonly bytes: Uint8Array;
}

/** Returns the field whose numbers begin at `at`. */
export function fieldAt({ bytes, fields }: Pick<RecordFields, 'bytes' | 'fields'>, at: number): Field {
  return {
    index: present(fields[at], 'a field'),
    part: fields[at + 1] === 1 ? 'key' : 'value',
    bytes: bytes.subarray(fields[at + 2], fields[at + 3]),
  };
}

/** Returns the fields in `[start, end)` with a copy of their bytes. A view would take its whole buffer to a thread. */
export function copyOfFields(
  { bytes, fields }: Pick<RecordFields, 'bytes' | 'fields'>,
  { start, end }: { readonly start: number; readonly end: number },
): { readonly bytes: Uint8Array<ArrayBuffer>; readonly fields: Int32Array } {
  const first = present(fields[start + 2], 'a field');
  return {
    bytes: new Uint8Array(bytes.subarray(first, fields[end - 1])),
    fields: fields.slice(start, end).map((number, at) => (at % FIELD_NUMBERS >= 2 ? number - first : number)),
  };
}
