/** A type of Avro or Protobuf as a schema of Connect, with the conversions of its values. */

import type { RawObject, RawValue } from '@moldau/schemas';
import { DataError } from '../../data/data-error.ts';
import { integerOf } from '../../data/numbers.ts';
import { LOGICAL, type PrimitiveType, type Schema, type Value } from '../../data/schema.ts';
import { timeKindOf } from '../../data/time.ts';
import { inField, isList, isMap, isStruct, mismatch } from '../../data/value.ts';

/** Types in a schema of Connect, which writes out each use of a named type. */
const TYPES_MAX = 20_000;
/** Levels of such a schema. A recursive type exceeds them. */
const LEVELS_MAX = 60;

/** The parameter that keeps a logical type of Avro which Connect lacks, such as `timestamp-micros`. */
export const AVRO_LOGICAL = 'avro.logical.type';

/** Neither conversion gets null. */
export interface Mapping {
  readonly schema: Schema;
  read(raw: RawValue): Value;
  write(value: Value): RawValue;
}

/** No schema of Connect can describe a type. */
export class UnmappableError extends DataError {}

/** Ends the mapping of a type that is recursive or too large. */
export class MappingBudget {
  #types = 0;
  #levels = 0;

  within<T>(work: () => T): T {
    if (++this.#types > TYPES_MAX || ++this.#levels > LEVELS_MAX)
      throw new UnmappableError('The schema is recursive, or too large for a schema of Connect.');
    const result = work();
    this.#levels--;
    return result;
  }
}

/** Returns what `map` returns, or undefined if Connect has no schema for the type. */
export function ifMappable<T>(map: () => T): T | undefined {
  try {
    return map();
  } catch (error) {
    if (error instanceof UnmappableError) return undefined;
    throw error;
  }
}

export function read(mapping: Mapping, raw: RawValue | undefined): Value {
  return raw === null || raw === undefined ? null : mapping.read(raw);
}

export function write(mapping: Mapping, value: Value): RawValue {
  return value === null ? null : mapping.write(value);
}

/** Returns a mapping whose schema has further facts. */
export function withFacts(mapping: Mapping, facts: Partial<Omit<Schema, 'type'>>): Mapping {
  const given = Object.entries(facts).filter(([, fact]) => fact !== undefined);
  return { ...mapping, schema: { ...mapping.schema, ...Object.fromEntries(given) } };
}

/** Maps a type whose raw values are those of Connect. The encoder checks the values. */
export function primitiveMapping(type: PrimitiveType): Mapping {
  const same = (value: Value | RawValue): Value & RawValue => {
    if (typeof value !== 'object' || value instanceof Uint8Array) return value;
    throw mismatch(`a value of the type ${type}`, value);
  };
  const isNarrow = type === 'int8' || type === 'int16' || type === 'int64';
  const write = type === 'bytes' ? onlyBytes : same;
  return { schema: { type }, read: isNarrow ? (raw) => integerOf(raw, type) : same, write };
}

/** Checks that a value is bytes. The encoder would read a string or a decimal as base64. */
function onlyBytes(value: Value): Uint8Array {
  if (value instanceof Uint8Array) return value;
  throw mismatch('bytes', value);
}

export function arrayMapping(items: Mapping): Mapping {
  return {
    schema: { type: 'array', items: items.schema },
    read: (raw) => (raw as readonly RawValue[]).map((item) => read(items, item)),
    write(value) {
      if (!isList(value)) throw mismatch('an array', value);
      return value.map((item) => write(items, item));
    },
  };
}

/** Maps a map that is a list of `{ key, value }`. */
export function entriesMapping(keys: Mapping, values: Mapping): Mapping {
  return {
    schema: { type: 'map', keys: keys.schema, values: values.schema },
    read: (raw) =>
      new Map((raw as readonly RawObject[]).map(({ key, value }) => [read(keys, key), read(values, value)])),
    write: (map) => entriesOf(map).map(([key, value]) => ({ key: write(keys, key), value: write(values, value) })),
  };
}

/** Returns the entries of a map, or of an object without a schema. */
export function entriesOf(value: Value): (readonly [Value, Value])[] {
  if (isMap(value)) return [...value];
  if (isStruct(value)) return Object.entries(value);
  throw mismatch('a Map', value);
}

/** Maps a struct. Null in a required field is left out, so that the default of the target applies. */
export function structMapping(name: string | undefined, fields: ReadonlyMap<string, Mapping>): Mapping {
  const list = [...fields];
  return {
    schema: {
      type: 'struct',
      ...(name !== undefined && { name }),
      fields: list.map(([field, { schema }]) => ({ name: field, schema })),
    },
    read(raw) {
      const object = raw as RawObject;
      const part = (field: string, mapping: Mapping): Value =>
        Object.hasOwn(object, field)
          ? inField(field, () => read(mapping, object[field]))
          : valueIfAbsent(mapping.schema);
      return Object.fromEntries(list.map(([field, mapping]) => [field, part(field, mapping)]));
    },
    write(value) {
      if (!isStruct(value)) throw mismatch('a struct', value);
      const entries: [string, RawValue][] = [];
      for (const [field, part] of Object.entries(value)) {
        const mapping = fields.get(field);
        if (part === null && mapping?.schema.optional !== true) continue;
        inField(field, () => {
          if (mapping === undefined) throw new DataError('The schema in the registry lacks this field.');
          entries.push([field, write(mapping, part)]);
        });
      }
      return Object.fromEntries(entries);
    },
  };
}

function valueIfAbsent(schema: Schema): Value {
  return schema.optional === true ? null : (schema.default ?? null);
}

/** Rejects a time whose target has another unit. Both are numbers, so no value would show it. */
export function checkUnits(source: Schema | undefined, target: Schema): void {
  if (source === undefined) return;
  if (source.type === 'struct' && target.type === 'struct') {
    const targets = new Map(target.fields.map(({ name, schema }) => [name, schema]));
    for (const { name, schema } of source.fields) inField(name, () => checkUnits(schema, targets.get(name) ?? schema));
  } else if (source.type === 'array' && target.type === 'array') checkUnits(source.items, target.items);
  else if (source.type === 'map' && target.type === 'map') checkUnits(source.values, target.values);
  const [ours, theirs] = [source, target].map((schema) => timeKindOf(schema) ?? schema.parameters?.[AVRO_LOGICAL]);
  const isSameUnit = ours === theirs || (ours === 'timestamp' && theirs === 'local-timestamp-millis');
  if (ours !== undefined && theirs !== undefined && !isSameUnit)
    throw new DataError(`The value is a ${ours}, but the schema in the registry has a ${theirs}.`);
}

/** Returns the schema of a decimal. */
export function decimalSchema(scale: number): Schema {
  return { type: 'bytes', name: LOGICAL.decimal, version: 1, parameters: { scale: String(scale) } };
}

/** Whether a name is that of a logical type. It says how values look, so an attribute of a schema cannot just claim it. */
export function isLogicalName(name: string | undefined): boolean {
  return Object.values<string | undefined>(LOGICAL).includes(name);
}
