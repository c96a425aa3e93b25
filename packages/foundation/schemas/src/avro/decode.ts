/**
 * Avro's binary encoding. An int or long is a zigzag varint. Bytes and strings follow their length. A union begins with
 * the index of its branch. An array or map is blocks of items, each after its count, and then the count 0. A negative
 * count is followed by the size of the block in bytes.
 *
 * If the whole schema is `bytes`, Confluent's serializers write no length.
 */

import { base64Encode, setOwnProperty, unreachable } from '@moldau/base';
import { type Form, floatJson, type RawValue } from '../data/scalars.ts';
import { Source } from '../data/source.ts';
import { decodingSteps, nameSteps, OBJECT_STEPS, validationSteps } from '../data/walk.ts';
import { bytesJson, timeJson } from './logical.ts';
import { type AvroCollection, type AvroRecord, type AvroType, type AvroUnion, typeName } from './types.ts';

/** The form of the decoded value. With `none` the payload is only checked, and no object or string is made. */
type Result = Form | 'none';

/** Returns the value of a payload. @throws MisfitError */
export function decodeAvro(type: AvroType, payload: Uint8Array, result: Result): RawValue {
  const source = new Source(payload, result === 'none' ? validationSteps(payload) : decodingSteps(payload));
  const value = type.kind === 'bytes' ? readBytes(type, payload.length, source, result) : read(type, source, result);
  const left = source.end - source.position;
  if (left > 0) throw source.misfit(`The value is followed by ${left} more ${left === 1 ? 'byte' : 'bytes'}.`);
  return value;
}

function read(type: AvroType, source: Source, result: Result): RawValue {
  switch (type.kind) {
    case 'string':
      return readString(source, result);
    case 'int':
    case 'long': {
      const value = source.zigzag();
      if (type.kind === 'int' && source.high !== 0) throw source.misfit('The int has more than 32 bits.');
      return result === 'json' && type.logical !== undefined ? timeJson(value, type.logical) : value;
    }
    case 'union':
      return readUnion(type, source, result);
    case 'record':
      return readRecord(type, source, result);
    case 'null':
      return null;
    case 'double':
      return result === 'json' ? floatJson(source.double(), 64) : source.double();
    case 'float':
      return result === 'json' ? floatJson(source.float(), 32) : source.float();
    case 'boolean': {
      const byte = source.byte();
      if (byte > 1) throw source.misfit('The byte of a boolean must be 0 or 1.');
      return byte === 1;
    }
    case 'enum': {
      const symbol = type.symbols[Number(source.zigzag())];
      if (symbol === undefined) throw source.misfit('The enum has no symbol with this index.');
      source.spend(nameSteps(symbol));
      return symbol;
    }
    case 'array':
    case 'map':
      return readCollection(type, source, result);
    case 'bytes':
    case 'fixed':
      return readBytes(type, type.kind === 'fixed' ? type.size : readLength(source), source, result);
    default:
      return unreachable(type);
  }
}

function readBytes({ logical }: AvroType, count: number, source: Source, result: Result): RawValue {
  const bytes = source.bytes(count);
  if (result !== 'json') return bytes;
  return logical === undefined ? base64Encode(bytes) : bytesJson(bytes, logical, source);
}

function readRecord({ fields }: AvroRecord, source: Source, result: Result): RawValue {
  const record: Record<string, RawValue> | null = result === 'none' ? null : {};
  source.spend(OBJECT_STEPS);
  for (const { name, type } of fields) {
    source.enter(name);
    source.spend(nameSteps(name));
    const value = read(type, source, result);
    if (record !== null) setOwnProperty(record, name, value);
    source.leave();
  }
  return record;
}

function readUnion(union: AvroUnion, source: Source, result: Result): RawValue {
  const branch = union.branches[Number(source.zigzag())];
  if (branch === undefined) throw source.misfit('The union has no branch with this index.');
  const value = read(branch, source, result);
  if (value === null || !union.isChoice || result === 'none') return value;
  if (result === 'json' && !union.isAmbiguous && !looksForeign(branch, value)) return value;
  source.spend(OBJECT_STEPS + nameSteps(typeName(branch)));
  return { [typeName(branch)]: value };
}

/** Whether a value has another kind than usual for its type: NaN is a string, and a time beyond the year 9999 a number. */
function looksForeign({ kind, logical }: AvroType, value: RawValue): boolean {
  if (kind === 'float' || kind === 'double') return typeof value === 'string';
  return logical !== undefined && (typeof value === 'number' || typeof value === 'bigint');
}

function readCollection({ kind, items }: AvroCollection, source: Source, result: Result): RawValue {
  const list: RawValue[] = [];
  const map: Record<string, RawValue> = {};
  source.spend(OBJECT_STEPS);
  let index = 0;
  for (let count = readCount(source); count > 0; count = readCount(source)) {
    // Items such as null take no bytes, so the end of the payload does not bound this loop.
    if (count > source.end - source.position && takesBytes(kind, items))
      throw source.misfit('The data ends too early.');
    source.spend(count);
    for (const end = index + count; index < end; index++) {
      const key = kind === 'map' ? source.string(readLength(source)) : index;
      source.enter(key);
      const value = read(items, source, result);
      source.leave();
      if (result === 'none') continue;
      if (typeof key === 'string') setOwnProperty(map, key, value);
      else list.push(value);
    }
  }
  return kind === 'map' ? map : list;
}

function takesBytes(kind: 'array' | 'map', items: AvroType): boolean {
  return kind === 'map' || (items.kind !== 'null' && items.kind !== 'record' && items.kind !== 'fixed');
}

function readCount(source: Source): number {
  const count = Number(source.zigzag());
  if (count < 0) readLength(source);
  return Math.abs(count);
}

function readString(source: Source, result: Result): string | null {
  if (result !== 'none') return source.string(readLength(source));
  source.skipString(readLength(source));
  return null;
}

function readLength(source: Source): number {
  const length = source.zigzag();
  if (length < 0) throw source.misfit('A length is negative.');
  return Number(length);
}
