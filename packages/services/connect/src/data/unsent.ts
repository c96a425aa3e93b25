/**
 * A database does not send a large value that an update has left unchanged. Its field is then missing from the row and from the
 * schema, and a header names it. The row is the value of a record, or `before` and `after` of a change event.
 */

import type { ConnectRecord } from './record.ts';
import type { Schema, Struct, Value } from './schema.ts';
import { textOf } from './text.ts';
import { fieldOf, isList, isMap, isStruct } from './value.ts';

/** The text that Debezium writes in place of a value that the database did not send. */
export const DEBEZIUM_PLACEHOLDER = '__debezium_unavailable_value';

/** The name of the header, and of a parameter of the row's schema. Both have the names of the fields, with commas. */
const UNSENT = '__moldau.unsent';
const ROWS = ['before', 'after'];

/** Takes the fields that a record's row lacks out of its schema, and names them in a header. */
export function withUnsent<R extends ConnectRecord>(record: R, names: readonly string[]): R {
  if (names.length === 0) return record;
  const { value, valueSchema: schema, headers = [] } = record;
  const narrowed = (row: Schema): Schema =>
    row.type === 'struct'
      ? {
          ...row,
          fields: row.fields.filter(({ name }) => !names.includes(name)),
          parameters: { ...row.parameters, [UNSENT]: names.join() },
        }
      : row;
  const valueSchema =
    schema?.type === 'struct' && isEvent(value)
      ? {
          ...schema,
          fields: schema.fields.map((each) =>
            ROWS.includes(each.name) ? { ...each, schema: narrowed(each.schema) } : each,
          ),
        }
      : schema && narrowed(schema);
  return {
    ...record,
    valueSchema,
    headers: [...headers, { name: UNSENT, value: names.join(), schema: { type: 'string' } }],
  };
}

/** Returns the fields that a record lacks because its database did not send them. */
export function unsentOf({ headers = [] }: ConnectRecord): string[] {
  return headers.flatMap((header) => {
    if (header.name !== UNSENT) return [];
    return (header.value instanceof Uint8Array ? Buffer.from(header.value).toString() : textOf(header)).split(',');
  });
}

/** Returns the names of the fields that `withUnsent` has taken out of a schema, if there are any. */
export function unsentIn(schema: Schema): string | undefined {
  const rows = [schema, ...(schema.type === 'struct' ? schema.fields.map((each) => each.schema) : [])];
  return rows.map(({ parameters }) => parameters?.[UNSENT]).find((names) => names !== undefined);
}

const FORMS = [DEBEZIUM_PLACEHOLDER, btoa(DEBEZIUM_PLACEHOLDER)].map((form) => Buffer.from(form));

/** Whether the bytes of a value can have Debezium's placeholder. That costs less than to search its fields. */
export function mayHavePlaceholder(bytes: Uint8Array): boolean {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return FORMS.some((form) => buffer.includes(form));
}

/** Returns a function that takes the fields with a placeholder out of a record. */
export function withoutPlaceholders(placeholder: string): <R extends ConnectRecord>(record: R) => R {
  const bytes = Buffer.from(placeholder);
  // JSON without a schema has bytes as base64, and Debezium writes an hstore as JSON.
  const texts = [placeholder, bytes.toString('base64'), JSON.stringify({ [placeholder]: placeholder })];
  const isPlaceholder = (value: Value): boolean => {
    if (typeof value === 'string') return texts.includes(value);
    if (value instanceof Uint8Array) return bytes.equals(value);
    if (isList(value)) return value.length === 1 && value.every(isPlaceholder);
    return isMap(value) ? value.has(placeholder) : isStruct(value) && fieldOf(value, placeholder) === placeholder;
  };
  return (record) => {
    const names = new Set<string>();
    const kept = (row: Value | undefined): Value => {
      if (!isStruct(row) || !Object.values(row).some(isPlaceholder)) return row ?? null;
      for (const [name, value] of Object.entries(row)) if (isPlaceholder(value)) names.add(name);
      return Object.fromEntries(Object.entries(row).filter(([name]) => !names.has(name)));
    };
    const { value } = record;
    const rest = isEvent(value)
      ? { ...value, before: kept(value['before']), after: kept(value['after']) }
      : kept(value);
    return names.size === 0 ? record : withUnsent({ ...record, value: rest }, [...names]);
  };
}

function isEvent(value: Value): value is Struct {
  return isStruct(value) && typeof fieldOf(value, 'op') === 'string' && isStruct(fieldOf(value, 'source'));
}
