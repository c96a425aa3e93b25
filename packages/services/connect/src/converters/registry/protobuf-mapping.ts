/** Reads a message of Protobuf as a schema of Connect. The fields of a oneof are optional fields of their message. */

import { formatDecimal, NUMBER_LENGTH_MAX, unscaledFromBytes, unscaledToBytes } from '@moldau/base';
import { ProtobufSchema, type ProtoField, type ProtoMessage, type ProtoType, type RawObject } from '@moldau/schemas';
import { DataError } from '../../data/data-error.ts';
import { decimalBytes, decimalText, floatOf } from '../../data/numbers.ts';
import type { PrimitiveType, Schema, Value } from '../../data/schema.ts';
import { parseNode, readValue } from '../json-reader.ts';
import {
  arrayMapping,
  decimalSchema,
  entriesMapping,
  isLogicalName,
  type Mapping,
  MappingBudget,
  primitiveMapping,
  read,
  structMapping,
  withFacts,
  write,
} from './mapping.ts';
import { type TimePrecision, timeMapping } from './protobuf-times.ts';

type Meta = ReadonlyMap<string, string>;

interface Scope {
  readonly budget: MappingBudget;
  readonly precision: TimePrecision;
}

const WRAPPER = /^google\.protobuf\.(Double|Float|U?Int(32|64)|Bool|String|Bytes)Value$/;
const UNNAMED = /(^|\.)ConnectDefault\d+$/;
const ZEROS: Readonly<Partial<Record<Schema['type'], Value>>> = {
  string: '',
  boolean: false,
  bytes: new Uint8Array(0),
};

/** Returns the mapping of a message. Throws `UnmappableError`. */
export function protobufMapping(message: ProtoMessage, precision: TimePrecision = 'milliseconds'): Mapping {
  return typeMapping(message, new Map(), { budget: new MappingBudget(), precision });
}

function typeMapping(type: ProtoType, meta: Meta, scope: Scope): Mapping {
  return scope.budget.within(() => {
    if (type.kind !== 'message') return withMeta(scalarMapping(type.kind, meta), meta);
    const time = type.isBuiltIn ? timeMapping(type.name, scope.precision) : undefined;
    if (time !== undefined) return time;
    if (type.isBuiltIn && type.name === 'confluent.type.Decimal') return decimalMapping(meta);
    const own = ProtobufSchema.metaOf(type);
    const [first] = type.fields;
    if (first !== undefined && type.isBuiltIn && WRAPPER.test(type.name))
      return wrapperMapping(first.name, typeMapping(first.type, meta, scope));
    if (first !== undefined && type.fields.length === 1 && own.has('connect.wrapper'))
      return wrapperMapping(first.name, fieldMapping(first, scope));
    const fields = new Map(type.fields.map((field) => [field.name, withDefault(fieldMapping(field, scope), field)]));
    return withMeta(structMapping(UNNAMED.test(type.name) ? undefined : type.name, fields), own);
  });
}

function fieldMapping(field: ProtoField, scope: Scope): Mapping {
  const meta = ProtobufSchema.metaOf(field);
  const { type, label } = field;
  const [key, value] = label === 'map' && type.kind === 'message' ? type.fields : [];
  if (key !== undefined && value !== undefined)
    return entriesMapping(typeMapping(key.type, new Map(), scope), typeMapping(value.type, meta, scope));
  const mapping = typeMapping(type, meta, scope);
  return label === 'repeated'
    ? arrayMapping(mapping)
    : withFacts(mapping, { optional: label === 'optional' || undefined });
}

/** Gives a field without presence its zero value as the default, which lets a sink add its column. */
function withDefault(mapping: Mapping, field: ProtoField): Mapping {
  const text = ProtobufSchema.metaOf(field).get('connect.default');
  if (text !== undefined) return withFacts(mapping, { default: readValue(parseNode(text), mapping.schema) });
  if (field.label !== 'implicit') return mapping;
  return withFacts(mapping, {
    default: field.type.kind === 'enum' ? field.type.first : (ZEROS[mapping.schema.type] ?? 0),
  });
}

function scalarMapping(kind: Exclude<ProtoType['kind'], 'message'>, meta: Meta): Mapping {
  // A number that the enum does not list becomes its digits.
  if (kind === 'enum') return { ...primitiveMapping('string'), read: String };
  if (kind === 'float') return { ...primitiveMapping('float32'), read: (raw) => floatOf(raw, 'float32') };
  if (kind === 'string' || kind === 'bytes') return primitiveMapping(kind);
  if (kind === 'double' || kind === 'bool') return primitiveMapping(kind === 'bool' ? 'boolean' : 'float64');
  const narrow = meta.get('connect.type');
  const small: PrimitiveType = narrow === 'int8' || narrow === 'int16' ? narrow : 'int32';
  return primitiveMapping(kind === 'int32' || kind === 'sint32' || kind === 'sfixed32' ? small : 'int64');
}

function withMeta(mapping: Mapping, meta: Meta): Mapping {
  const name = meta.get('connect.name');
  const version = Number(meta.get('connect.version'));
  const parameters = [...meta].filter(([key]) => !/^connect\.(name|version|type|default|wrapper)$/.test(key));
  return withFacts(mapping, {
    name: isLogicalName(name) ? undefined : name,
    version: Number.isInteger(version) ? version : undefined,
    parameters: parameters.length === 0 ? undefined : Object.fromEntries(parameters),
  });
}

function wrapperMapping(name: string, inner: Mapping): Mapping {
  return {
    schema: inner.schema,
    read: (raw) => read(inner, (raw as RawObject)[name]),
    write: (value) => ({ [name]: write(inner, value) }),
  };
}

/** Maps a decimal. Each value has its own scale, so the values are text unless the field states one scale for all. */
function decimalMapping(meta: Meta): Mapping {
  const stated = Number(meta.get('scale'));
  const precision = meta.get('precision');
  const hasScale = Math.abs(stated) <= NUMBER_LENGTH_MAX;
  const plain = decimalSchema(hasScale ? stated : 0);
  const parameters = {
    ...plain.parameters,
    ...(precision !== undefined && { 'connect.decimal.precision': precision }),
  };
  return {
    schema: hasScale ? { ...plain, parameters } : { type: 'string' },
    read(raw) {
      const [bytes, scale] = [(raw as RawObject)['value'] as Uint8Array, Number((raw as RawObject)['scale'])];
      if (Math.max(bytes.length, Math.abs(scale)) > NUMBER_LENGTH_MAX)
        throw new DataError(`A decimal has more than ${NUMBER_LENGTH_MAX} bytes or places.`);
      return decimalText(formatDecimal({ unscaled: unscaledFromBytes(bytes), scale }), plain);
    },
    write(value) {
      const scale = hasScale ? stated : (decimalText(value, plain).split('.')[1]?.length ?? 0);
      const unscaled = unscaledFromBytes(decimalBytes(value, decimalSchema(scale)));
      return { value: unscaledToBytes(unscaled), precision: String(unscaled).replace('-', '').length, scale };
    },
  };
}
