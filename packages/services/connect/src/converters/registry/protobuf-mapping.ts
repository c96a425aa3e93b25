/** Reads a message of Protobuf as a schema of Connect. The fields of a oneof are optional fields of their message. */

import { DAY_MS, formatDecimal, NUMBER_LENGTH_MAX, unscaledFromBytes, unscaledToBytes } from '@moldau/base';
import { ProtobufSchema, type ProtoField, type ProtoMessage, type ProtoType, type RawObject } from '@moldau/schemas';
import { DataError } from '../../data/data-error.ts';
import { decimalBytes, decimalText, floatOf } from '../../data/numbers.ts';
import type { PrimitiveType, Schema, Value } from '../../data/schema.ts';
import { dateOf, timeSchema, timeToMs } from '../../data/time.ts';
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

type Meta = ReadonlyMap<string, string>;

const WRAPPER = /^google\.protobuf\.(Double|Float|U?Int(32|64)|Bool|String|Bytes)Value$/;
const UNNAMED = /(^|\.)ConnectDefault\d+$/;
const ZEROS: Readonly<Partial<Record<Schema['type'], Value>>> = {
  string: '',
  boolean: false,
  bytes: new Uint8Array(0),
};

const TIMES: ReadonlyMap<string, Mapping> = new Map<string, Mapping>([
  [
    'google.protobuf.Timestamp',
    {
      schema: timeSchema('timestamp'),
      read: (raw) => dateOf(numberField(raw, 'seconds') * 1000 + Math.floor(numberField(raw, 'nanos') / 1e6)).getTime(),
      write(value) {
        const ms = timeToMs(value, 'timestamp');
        const seconds = Math.floor(ms / 1000);
        return { seconds, nanos: (ms - seconds * 1000) * 1e6 };
      },
    },
  ],
  [
    'google.type.Date',
    {
      schema: timeSchema('date'),
      read(raw) {
        const date = dateOf(
          new Date(0).setUTCFullYear(numberField(raw, 'year'), numberField(raw, 'month') - 1, numberField(raw, 'day')),
        );
        if (date.getUTCMonth() + 1 !== numberField(raw, 'month'))
          throw new DataError('The date is not a day of the calendar.');
        return date.getTime() / DAY_MS;
      },
      write(value) {
        const date = dateOf(timeToMs(value, 'date'));
        return { year: date.getUTCFullYear(), month: date.getUTCMonth() + 1, day: date.getUTCDate() };
      },
    },
  ],
  [
    'google.type.TimeOfDay',
    {
      schema: timeSchema('time'),
      read: (raw) =>
        ((numberField(raw, 'hours') * 60 + numberField(raw, 'minutes')) * 60 + numberField(raw, 'seconds')) * 1000 +
        Math.floor(numberField(raw, 'nanos') / 1e6),
      write(value) {
        const ms = timeToMs(value, 'time');
        const seconds = Math.floor(ms / 1000);
        return {
          hours: Math.floor(seconds / 3600),
          minutes: Math.floor(seconds / 60) % 60,
          seconds: seconds % 60,
          nanos: (ms % 1000) * 1e6,
        };
      },
    },
  ],
]);

/** Returns the mapping of a message. Throws `UnmappableError`. */
export function protobufMapping(message: ProtoMessage): Mapping {
  return typeMapping(message, new Map(), new MappingBudget());
}

function typeMapping(type: ProtoType, meta: Meta, extent: MappingBudget): Mapping {
  return extent.within(() => {
    if (type.kind !== 'message') return withMeta(scalarMapping(type.kind, meta), meta);
    const time = type.isBuiltIn ? TIMES.get(type.name) : undefined;
    if (time !== undefined) return time;
    if (type.isBuiltIn && type.name === 'confluent.type.Decimal') return decimalMapping(meta);
    const own = ProtobufSchema.metaOf(type);
    const [first] = type.fields;
    if (first !== undefined && type.isBuiltIn && WRAPPER.test(type.name))
      return wrapperMapping(first.name, typeMapping(first.type, meta, extent));
    if (first !== undefined && type.fields.length === 1 && own.has('connect.wrapper'))
      return wrapperMapping(first.name, fieldMapping(first, extent));
    const fields = new Map(type.fields.map((field) => [field.name, withDefault(fieldMapping(field, extent), field)]));
    return withMeta(structMapping(UNNAMED.test(type.name) ? undefined : type.name, fields), own);
  });
}

function fieldMapping(field: ProtoField, extent: MappingBudget): Mapping {
  const meta = ProtobufSchema.metaOf(field);
  const { type, label } = field;
  const [key, value] = label === 'map' && type.kind === 'message' ? type.fields : [];
  if (key !== undefined && value !== undefined)
    return entriesMapping(typeMapping(key.type, new Map(), extent), typeMapping(value.type, meta, extent));
  const mapping = typeMapping(type, meta, extent);
  return label === 'repeated'
    ? arrayMapping(mapping)
    : withFacts(mapping, { optional: label === 'optional' || undefined });
}

/** Gives a field without presence its zero value as the default, which lets a sink add its column. */
function withDefault(mapping: Mapping, field: ProtoField): Mapping {
  const text = ProtobufSchema.metaOf(field).get('connect.default');
  if (text !== undefined) return withFacts(mapping, { default: readValue(parseNode(text), mapping.schema, true) });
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
      const [bytes, scale] = [(raw as RawObject)['value'] as Uint8Array, numberField(raw, 'scale')];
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

function numberField(message: unknown, name: string): number {
  return Number((message as RawObject)[name]);
}
