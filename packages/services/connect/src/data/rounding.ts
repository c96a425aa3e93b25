/** Replaces exact numbers for those who cannot take them. Each function throws `DataError` rather than lose a digit. */
import { doubleOf, isExactNumber } from './exact-number.ts';
import type { ConnectRecord } from './record.ts';
import { LOGICAL, type Schema, type Value } from './schema.ts';
import { checkDepth, type Data, isList, isMap, isStruct } from './value.ts';

/** Returns the record with doubles, or the same record if it has no exact number. */
export function roundedRecord<R extends ConnectRecord>(record: R): R {
  const { key = null, keySchema, value, valueSchema, headers } = record;
  const parts = [{ value: key, schema: keySchema }, { value, schema: valueSchema }, ...(headers ?? [])];
  if (!parts.some(isExact)) return record;
  return { ...record, key: settled(key), value: settled(value), headers: headers?.map(roundedData) };
}

/** Likewise for a key, a value or a header. */
export function roundedData<D extends Data>(data: D): D {
  return isExact(data) ? { ...data, value: settled(data.value) } : data;
}

/** Returns a value with the text of each exact number where `target` has a decimal or a string, and elsewhere a double. */
export function settledFor(target: Schema | undefined, value: Value): Value {
  return hasExactNumber(value, 0) ? settled(value, target) : value;
}

function isExact({ value, schema }: Data): boolean {
  return schema === undefined && hasExactNumber(value, 0);
}

function hasExactNumber(value: Value, depth: number): boolean {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return false;
  if (isExactNumber(value)) return true;
  checkDepth(depth);
  return (isMap(value) ? [...value.values()] : Object.values(value)).some((part) => hasExactNumber(part, depth + 1));
}

function settled(value: Value, target?: Schema): Value {
  if (isExactNumber(value))
    return target?.name === LOGICAL.decimal || target?.type === 'string' ? value.rawJSON : doubleOf(value.rawJSON);
  const inner = target?.type === 'array' ? target.items : target?.type === 'map' ? target.values : undefined;
  if (isList(value)) return value.map((item) => settled(item, inner));
  if (isMap(value)) return new Map([...value].map(([key, item]) => [key, settled(item, inner)]));
  if (!isStruct(value)) return value;
  const fields = new Map(target?.type === 'struct' ? target.fields.map(({ name, schema }) => [name, schema]) : []);
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, settled(item, fields.get(name) ?? inner)]),
  );
}
