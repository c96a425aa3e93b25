/** Maps schemas and values to those of Parquet. Each value is checked here, so that one record cannot spoil an object. */

import { unreachable } from '@moldau/base';
import {
  DataError,
  fieldOf,
  isList,
  isMap,
  isStruct,
  LOGICAL,
  type Schema,
  TIME_UNITS,
  type Value,
} from '@moldau/connect';
import type { SchemaElement } from 'hyparquet-writer';
import { parseTimestamp } from '../sql/times.ts';

/** The most that readers accept, and what 16 bytes hold. */
const DECIMAL_DIGITS_MAX = 38;
/** What a value counts at least: a number, or the reference to an object. */
const VALUE_BYTES = 8;

/** Adds up the size of a row. */
interface Size {
  bytes: number;
}

export interface Column {
  /** The column and its children, depth first. */
  readonly elements: readonly SchemaElement[];
  /** Returns a value as the library takes it. Throws `DataError`. */
  cell(value: Value | undefined, size: Size): unknown;
}

interface Shape {
  readonly element: Omit<SchemaElement, 'name'>;
  readonly children?: readonly SchemaElement[];
  /** Returns undefined for a value of another type. */
  cell(value: NonNullable<Value>, size: Size): unknown;
}

/** Throws `DataError` for a schema that Parquet cannot express. */
export function columnOf(name: string, schema: Schema, debeziumTimes: boolean): Column {
  const {
    element,
    children = [],
    cell,
  } = logicalShape(schema) ?? (debeziumTimes ? debeziumShape(schema) : undefined) ?? shapeOf(schema, debeziumTimes);
  return {
    elements: [{ ...element, name, repetition_type: schema.optional ? 'OPTIONAL' : 'REQUIRED' }, ...children],
    cell(given, size) {
      const value = given ?? (schema.optional ? null : (schema.default ?? null));
      size.bytes += VALUE_BYTES;
      if (value === null && schema.optional) return null;
      const made = value === null ? undefined : cell(value, size);
      if (made === undefined) throw new DataError(`The value of ${name} does not fit its schema (${schema.type}).`);
      return made;
    },
  };
}

function shapeOf(schema: Schema, debeziumTimes: boolean): Shape {
  switch (schema.type) {
    case 'boolean':
      return { element: { type: 'BOOLEAN' }, cell: (value) => (typeof value === 'boolean' ? value : undefined) };
    case 'int8':
      return integer({ type: 'INT32', converted_type: 'INT_8' }, 8);
    case 'int16':
      return integer({ type: 'INT32', converted_type: 'INT_16' }, 16);
    case 'int32':
      return integer({ type: 'INT32' }, 32);
    case 'int64':
      return integer({ type: 'INT64' }, 64);
    case 'float32':
    case 'float64':
      return {
        element: { type: schema.type === 'float32' ? 'FLOAT' : 'DOUBLE' },
        cell: (value) => (typeof value === 'number' || typeof value === 'bigint' ? Number(value) : undefined),
      };
    case 'string':
      return {
        element: { type: 'BYTE_ARRAY', converted_type: 'UTF8' },
        cell: (value, size) => (typeof value === 'string' ? countBytes(value, size) : undefined),
      };
    case 'bytes':
      return {
        element: { type: 'BYTE_ARRAY' },
        // A view would keep its whole batch in memory.
        cell: (value, size) => (value instanceof Uint8Array ? countBytes(new Uint8Array(value), size) : undefined),
      };
    case 'array': {
      const item = columnOf('element', schema.items, debeziumTimes);
      return {
        element: { converted_type: 'LIST', num_children: 1 },
        children: [{ name: 'list', repetition_type: 'REPEATED', num_children: 1 }, ...item.elements],
        cell: (value, size) => (isList(value) ? value.map((each) => item.cell(each, size)) : undefined),
      };
    }
    case 'map': {
      const keys = columnOf('key', { ...schema.keys, optional: false }, debeziumTimes);
      const values = columnOf('value', schema.values, debeziumTimes);
      const pair: SchemaElement = { name: 'key_value', repetition_type: 'REPEATED', num_children: 2 };
      return {
        element: { converted_type: 'MAP', num_children: 1 },
        children: [pair, ...keys.elements, ...values.elements],
        cell: (map, size) =>
          isMap(map)
            ? Array.from(map, ([key, value]) => ({ key: keys.cell(key, size), value: values.cell(value, size) }))
            : undefined,
      };
    }
    case 'struct': {
      if (schema.fields.length === 0) throw new DataError('Parquet has no struct without fields.');
      const fields = schema.fields.map(({ name, schema: own }) => ({
        name,
        column: columnOf(name, own, debeziumTimes),
      }));
      return {
        element: { num_children: fields.length },
        children: fields.flatMap(({ column }) => column.elements),
        cell: (value, size) =>
          isStruct(value)
            ? Object.fromEntries(fields.map(({ name, column }) => [name, column.cell(fieldOf(value, name), size)]))
            : undefined,
      };
    }
    default:
      return unreachable(schema);
  }
}

function logicalShape({ name, parameters }: Schema): Shape | undefined {
  if (name === LOGICAL.date) return integer({ type: 'INT32', converted_type: 'DATE' }, 32);
  if (name === LOGICAL.time) return integer({ type: 'INT32', converted_type: 'TIME_MILLIS' }, 32);
  if (name === LOGICAL.timestamp) return integer({ type: 'INT64', converted_type: 'TIMESTAMP_MILLIS' }, 64);
  return name === LOGICAL.decimal ? decimal(Number(parameters?.['scale'])) : undefined;
}

/** Only a ZonedTimestamp is an instant. The other times are those of a clock without a zone. */
function debeziumShape({ name }: Schema): Shape | undefined {
  const { kind, unitNs } = TIME_UNITS.get(name) ?? {};
  if (kind === 'date') return integer({ type: 'INT32', converted_type: 'DATE' }, 32);
  if (name === 'io.debezium.time.ZonedTimestamp')
    return {
      element: { type: 'INT64', converted_type: 'TIMESTAMP_MICROS' },
      cell(value) {
        if (value === 'infinity' || value === '-infinity') return (2n ** 63n - 1n) * (value === 'infinity' ? 1n : -1n);
        return typeof value === 'string' ? parseTimestamp(value) : undefined;
      },
    };
  if (kind === undefined) return undefined;
  const unit = unitNs === 1n ? 'NANOS' : unitNs === 1000n ? 'MICROS' : 'MILLIS';
  const bits = kind === 'time' && unit === 'MILLIS' ? 32 : 64;
  return integer(
    {
      type: `INT${bits}`,
      logical_type: { type: kind === 'time' ? 'TIME' : 'TIMESTAMP', isAdjustedToUTC: false, unit },
    },
    bits,
  );
}

function integer(element: Shape['element'], bits: number): Shape {
  const bound = 2 ** (bits - 1);
  return {
    element,
    cell(value) {
      const isWhole = typeof value === 'bigint' || (typeof value === 'number' && Number.isInteger(value));
      if (!isWhole || value < -bound || value >= bound) return undefined;
      return bits === 64 ? BigInt(value) : Number(value);
    },
  };
}

function decimal(scale: number): Shape {
  if (!Number.isInteger(scale) || scale < 0 || scale > DECIMAL_DIGITS_MAX)
    throw new DataError(`The scale of a decimal in Parquet is 0 to ${DECIMAL_DIGITS_MAX}.`);
  const precision = DECIMAL_DIGITS_MAX;
  return {
    element: { type: 'FIXED_LEN_BYTE_ARRAY', type_length: 16, converted_type: 'DECIMAL', precision, scale },
    cell(value) {
      const [, whole, fraction = ''] = (typeof value === 'string' && /^(-?\d+)(?:\.(\d+))?$/.exec(value)) || [];
      if (whole === undefined || fraction.length > scale) return undefined;
      return whole.replace(/^-?0*/, '').length + scale > precision
        ? undefined
        : BigInt(whole + fraction.padEnd(scale, '0'));
    },
  };
}

function countBytes<T extends string | Uint8Array>(value: T, size: Size): T {
  size.bytes += Buffer.byteLength(value);
  return value;
}
