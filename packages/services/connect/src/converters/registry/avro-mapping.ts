/** Reads an Avro schema as one of Connect. The attributes `connect.*` restore what Confluent's converter and ours keep there. */

import { NUMBER_LENGTH_MAX, unreachable, unscaledFromBytes, unscaledToBytes } from '@moldau/base';
import type { AvroRecord, AvroType, AvroUnion, RawObject } from '@moldau/schemas';
import { DataError } from '../../data/data-error.ts';
import { decimalBytes, decimalFromBytes, floatOf } from '../../data/numbers.ts';
import { LOGICAL, type Schema } from '../../data/schema.ts';
import { timeSchema } from '../../data/time.ts';
import { isStruct, mismatch } from '../../data/value.ts';
import { problemOf } from '../../sdk/built-in.ts';
import { factsOf, textAttribute } from './attributes.ts';
import {
  AVRO_LOGICAL,
  arrayMapping,
  decimalSchema,
  entriesMapping,
  entriesOf,
  isLogicalName,
  type Mapping,
  MappingBudget,
  primitiveMapping,
  read,
  structMapping,
  withFacts,
  write,
} from './mapping.ts';

const UNION = 'io.confluent.connect.avro.Union';
const UNNAMED = /^io\.confluent\.connect\.avro\.ConnectDefault\d*$/;
const MAP_ENTRY = /^io\.confluent\.connect\.avro\.MapEntry\d*$/;

/** Returns the mapping of a type. Throws `UnmappableError`. */
export function avroMapping(type: AvroType, extent: MappingBudget = new MappingBudget()): Mapping {
  const mapping = extent.within(() => shapeOf(type, extent));
  const { properties } = type;
  const { schema } = mapping;
  const name = textAttribute(properties, 'connect.name');
  const keepsName = isLogicalName(schema.name) || isLogicalName(name);
  return withFacts(mapping, {
    name: keepsName ? undefined : name,
    doc: textAttribute(properties, 'connect.doc') ?? ('doc' in type ? type.doc : undefined),
    ...factsOf(properties, schema.parameters),
  });
}

function shapeOf(type: AvroType, extent: MappingBudget): Mapping {
  switch (type.kind) {
    case 'null':
      return withFacts(primitiveMapping('string'), { optional: true });
    case 'boolean':
    case 'string':
      return withLogicalName(primitiveMapping(type.kind), type);
    case 'enum':
      return primitiveMapping('string');
    case 'int':
    case 'long':
      return integerMapping(type);
    case 'float':
      return { ...primitiveMapping('float32'), read: (raw) => floatOf(raw, 'float32') };
    case 'double':
      return primitiveMapping('float64');
    case 'bytes':
    case 'fixed':
      return decimalMapping(type) ?? primitiveMapping('bytes');
    case 'array': {
      const { items } = type;
      const [key, value] = items.kind === 'record' && isMapEntry(items) ? items.fields : [];
      if (key === undefined || value === undefined) return arrayMapping(avroMapping(items, extent));
      return entriesMapping(avroMapping(key.type, extent), avroMapping(value.type, extent));
    }
    case 'map':
      return mapMapping(avroMapping(type.items, extent));
    case 'record':
      return recordMapping(type, extent);
    case 'union':
      return unionMapping(type, extent);
    default:
      return unreachable(type);
  }
}

function integerMapping(type: AvroType): Mapping {
  const { logicalType, 'connect.type': narrow, 'connect.name': name } = type.properties;
  const is = (avro: string, connect: string): boolean =>
    logicalType === avro || (logicalType === undefined && name === connect);
  const time = (kind: 'date' | 'time' | 'timestamp'): Mapping => ({
    ...primitiveMapping('int64'),
    schema: timeSchema(kind),
  });
  if (type.kind === 'long')
    return is('timestamp-millis', LOGICAL.timestamp)
      ? time('timestamp')
      : withLogicalName(primitiveMapping('int64'), type);
  if (is('date', LOGICAL.date)) return time('date');
  if (is('time-millis', LOGICAL.time)) return time('time');
  return primitiveMapping(narrow === 'int8' || narrow === 'int16' ? narrow : 'int32');
}

function withLogicalName(mapping: Mapping, { properties }: AvroType): Mapping {
  const name = textAttribute(properties, 'logicalType');
  return name === undefined ? mapping : withFacts(mapping, { parameters: { [AVRO_LOGICAL]: name } });
}

function decimalMapping(type: AvroType): Mapping | undefined {
  const { logical, properties } = type;
  const declared = logical?.kind === 'decimal' ? logical : undefined;
  const noted =
    properties['connect.name'] === LOGICAL.decimal ? factsOf(properties, {}).parameters?.['scale'] : undefined;
  const scale = declared?.scale ?? Number(noted);
  if (!(Math.abs(scale) <= NUMBER_LENGTH_MAX)) return undefined;
  const plain = decimalSchema(scale);
  const precision = declared?.precision ?? Number.POSITIVE_INFINITY;
  const isNoted = declared !== undefined && noted === undefined;
  const schema: Schema = isNoted
    ? { ...plain, parameters: { ...plain.parameters, 'connect.decimal.precision': String(precision) } }
    : plain;
  return {
    schema,
    read: (raw) => decimalFromBytes(raw as Uint8Array, schema),
    write(value) {
      const unscaled = unscaledFromBytes(decimalBytes(value, schema));
      if (String(unscaled).replace('-', '').length > precision)
        throw new DataError(`The decimal has more than the ${precision} digits of its Avro type.`);
      return unscaledToBytes(unscaled, type.kind === 'fixed' ? type.size : 1);
    },
  };
}

function isMapEntry({ name, properties, fields }: AvroRecord): boolean {
  const isMarked = MAP_ENTRY.test(name) || properties['connect.internal.type'] === 'MapEntry';
  return isMarked && fields.map((field) => field.name).join() === 'key,value';
}

function mapMapping(values: Mapping): Mapping {
  return {
    schema: { type: 'map', keys: { type: 'string' }, values: values.schema },
    read: (raw) => new Map(Object.entries(raw as RawObject).map(([key, item]) => [key, read(values, item)])),
    write: (map) =>
      Object.fromEntries(
        entriesOf(map).map(([key, item]) => {
          if (typeof key !== 'string') throw mismatch('a string as the key of a map', key);
          return [key, write(values, item)];
        }),
      ),
  };
}

function recordMapping(record: AvroRecord, extent: MappingBudget): Mapping {
  const fields = record.fields.map((field) => {
    const mapping = avroMapping(field.type, extent);
    // A decimal often has the default "", which is no number. Payloads have all fields, so they can be read without it.
    const fallback = problemOf(() => read(mapping, field.default)) === undefined ? read(mapping, field.default) : null;
    return [field.name, withFacts(mapping, { doc: field.doc, default: fallback ?? undefined })] as const;
  });
  return structMapping(UNNAMED.test(record.name) ? undefined : record.name, new Map(fields));
}

/** Maps an Avro union. Several branches become a struct with one optional field for each. */
function unionMapping(union: AvroUnion, extent: MappingBudget): Mapping {
  const optional = union.indexes.has('null') || undefined;
  const branches = [...union.indexes].flatMap(([name, index]) => {
    const type = union.branches[index];
    return type === undefined || type.kind === 'null' ? [] : { name, mapping: avroMapping(type, extent) };
  });
  const [first, second] = branches;
  if (second === undefined) return withFacts(first?.mapping ?? primitiveMapping('string'), { optional });
  const shortName = (name: string): string => name.slice(name.lastIndexOf('.') + 1);
  const areShort = new Set(branches.map(({ name }) => shortName(name))).size === branches.length;
  const members = branches.map((branch) => ({ ...branch, field: areShort ? shortName(branch.name) : branch.name }));
  const fields = members.map(({ field, mapping }) => ({ name: field, schema: { ...mapping.schema, optional: true } }));
  return {
    schema: { type: 'struct', name: UNION, fields, ...(optional && { optional }) },
    read(raw) {
      const wrapper = raw as RawObject;
      return Object.fromEntries(
        members.map(({ name, field, mapping }) => [
          field,
          Object.hasOwn(wrapper, name) ? read(mapping, wrapper[name]) : null,
        ]),
      );
    },
    write(value) {
      if (!isStruct(value)) return primitiveMapping('string').write(value);
      const [[field, inner] = ['', null], other] = Object.entries(value).filter(([, part]) => part !== null);
      const member = members.find((one) => one.field === field);
      if (member === undefined || other !== undefined)
        throw new DataError('The value of a union must be a struct in which just the field of one branch is set.');
      return { [member.name]: write(member.mapping, inner) };
    },
  };
}
