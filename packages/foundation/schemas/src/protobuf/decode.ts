/**
 * A message is a sequence of fields: the varint `number << 3 | wire type`, and then a varint (0), 8 bytes (1), a length
 * and as many bytes (2), or 4 bytes (5). 3 and 4 enclose a group. Of a field that occurs twice the last value counts, but
 * messages are merged. So a nested message is read last, from all the ranges that it has.
 */

import { base64Encode, setOwnProperty, unreachable } from '@moldau/base';
import { type Form, floatJson, type RawObject, type RawValue } from '../data/scalars.ts';
import { joinHalves, Source } from '../data/source.ts';
import { decodingSteps, nameSteps, OBJECT_STEPS, validationSteps } from '../data/walk.ts';
import { DELIMITED, GROUP_END, GROUP_START, type ProtoField, type ProtoMessage, type ProtoType } from './types.ts';
import { readableOf } from './well-known.ts';

/** The form of the decoded value. With `none` the payload is only checked. */
type Result = Form | 'none';
/** Start and end of each part of a message, one after the other. */
type Ranges = number[];
/** What has been read for a field: a value, the list of a repeated field, or the ranges of a message. */
type Slot = RawValue | RawValue[] | Ranges | undefined;

/**
 * Returns the value of a payload. Absent fields that have no presence get their zero values, and unknown fields are
 * skipped. A raw map is a list of `{ key, value }`. @throws MisfitError
 */
export function decodeProtobuf(message: ProtoMessage, payload: Uint8Array, result: Result): RawValue {
  const source = new Source(payload, result === 'none' ? validationSteps(payload) : decodingSteps(payload));
  return readMessage(message, [0, payload.length], source, result);
}

function readMessage(message: ProtoMessage, ranges: Ranges, source: Source, result: Result): RawValue {
  const { position, end } = source;
  source.spend(OBJECT_STEPS + (message.fields.length >> 4));
  const slots: Slot[] = new Array(message.fields.length);
  const chosen = message.declaration.oneofs.length === 0 ? undefined : new Map<string, ProtoField>();
  for (let index = 0; index < ranges.length; index += 2) {
    source.position = ranges[index] as number;
    source.end = ranges[index + 1] as number;
    while (source.position < source.end) {
      const tag = readTag(source);
      const field = message.byNumber.get(tag >>> 3);
      if (field === undefined) {
        if (message.unreadable.has(tag >>> 3))
          throw source.misfit(`The schema declares the field ${tag >>> 3} wrongly.`);
        skip(tag, source);
        continue;
      }
      if (field.oneof !== undefined && chosen !== undefined) {
        const earlier = chosen.get(field.oneof);
        if (earlier !== undefined && earlier !== field) {
          finalValue(earlier, slots[earlier.index], source, 'none');
          slots[earlier.index] = undefined;
        }
        chosen.set(field.oneof, field);
      }
      source.enter(field.name);
      slots[field.index] = readField(field, tag & 7, slots[field.index], source, result);
      source.leave();
    }
  }
  const object: Record<string, RawValue> | null = result === 'none' ? null : {};
  for (const field of message.fields) {
    const value = finalValue(field, slots[field.index], source, result);
    if (object === null || value === undefined) continue;
    source.spend(nameSteps(field.name));
    setOwnProperty(object, field.name, value);
  }
  source.position = position;
  source.end = end;
  return object !== null && result === 'json' && message.isBuiltIn ? readableOf(message, object, source) : object;
}

function readField(field: ProtoField, wire: number, slot: Slot, source: Source, result: Result): Slot {
  const { type } = field;
  const isList = field.label === 'repeated' || field.label === 'map';
  if (wire !== field.wire && !(isList && wire === DELIMITED && type.kind !== 'message'))
    throw source.misfit(`The field has the wire type ${wire}, but its type has ${field.wire}.`);
  if (!isList && type.kind !== 'message') return readScalar(type, source, result);
  const list = (slot ?? []) as RawValue[];
  if (type.kind === 'message') {
    const start = wire === GROUP_START ? source.position : source.skip(readLength(source));
    const end = wire === GROUP_START ? skipGroup(field.number, source) : source.position;
    if (!isList) list.push(start, end);
    else {
      source.enter(list.length);
      list.push(readMessage(type, [start, end], source, result));
      source.leave();
    }
  } else if (wire === field.wire) list.push(readScalar(type, source, result));
  else {
    const { end } = source;
    const start = source.skip(readLength(source));
    source.end = source.position;
    source.position = start;
    source.spend(source.end - start);
    while (source.position < source.end) list.push(readScalar(type, source, result));
    source.end = end;
  }
  return list;
}

/** Returns the value of a field when its whole message has been read, or undefined if it has none. */
function finalValue(field: ProtoField, slot: Slot, source: Source, result: Result): RawValue | undefined {
  const { type, label } = field;
  if (label === 'repeated' || label === 'map') {
    if (result === 'none') return undefined;
    source.spend(OBJECT_STEPS);
    return label === 'map' && result === 'json' ? mapOf(field, (slot ?? []) as RawObject[], source) : (slot ?? []);
  }
  if (slot === undefined && label !== 'required') return label === 'implicit' ? zeroOf(type, result) : undefined;
  if (slot !== undefined && type.kind !== 'message') return slot;
  source.enter(field.name);
  if (slot === undefined || type.kind !== 'message') throw source.misfit('The required field is missing.');
  const value = readMessage(type, slot as Ranges, source, result);
  source.leave();
  return value;
}

function mapOf({ type }: ProtoField, entries: readonly RawObject[], source: Source): RawObject {
  const [keyField, valueField] = type.kind === 'message' ? type.fields : [];
  const zero = (field: ProtoField | undefined): RawValue =>
    field?.type.kind === 'message'
      ? readMessage(field.type, [], source, 'json')
      : field
        ? zeroOf(field.type, 'json')
        : null;
  const map: Record<string, RawValue> = {};
  for (const { key, value } of entries)
    setOwnProperty(map, String(key ?? zero(keyField)), value === undefined ? zero(valueField) : value);
  return map;
}

/** Returns the value of an absent field. */
export function zeroOf(type: ProtoType, result: Result): RawValue {
  if (type.kind === 'enum') return type.first;
  if (type.kind === 'bytes') return result === 'raw' ? new Uint8Array(0) : '';
  if (type.kind === 'string') return '';
  return type.kind === 'bool' ? false : 0;
}

function readScalar(type: Exclude<ProtoType, ProtoMessage>, source: Source, result: Result): RawValue {
  switch (type.kind) {
    case 'string':
      if (result !== 'none') return source.string(readLength(source));
      source.skipString(readLength(source));
      return null;
    case 'int32':
      return source.varint() | 0;
    case 'int64':
      return joinHalves(source.varint(), source.high | 0);
    case 'double':
      return result === 'json' ? floatJson(source.double(), 64) : source.double();
    case 'bool':
      return (source.varint() | source.high) !== 0;
    case 'enum': {
      const number = source.varint() | 0;
      const name = type.names.get(number);
      source.spend(nameSteps(name ?? '') >> 2);
      return name ?? number;
    }
    case 'uint32':
      return source.varint();
    case 'uint64':
      return joinHalves(source.varint(), source.high);
    case 'sint32': {
      const bits = source.varint();
      return (bits >>> 1) ^ -(bits & 1);
    }
    case 'sint64':
      return source.zigzag();
    case 'float':
      return result === 'json' ? floatJson(source.float(), 32) : source.float();
    case 'fixed32':
      return source.fixed32() >>> 0;
    case 'sfixed32':
      return source.fixed32();
    case 'fixed64':
      return joinHalves(source.fixed32() >>> 0, source.fixed32() >>> 0);
    case 'sfixed64':
      return joinHalves(source.fixed32() >>> 0, source.fixed32());
    case 'bytes': {
      const bytes = source.bytes(readLength(source));
      return result === 'json' ? base64Encode(bytes) : bytes;
    }
    default:
      return unreachable(type);
  }
}

function skip(tag: number, source: Source): void {
  const wire = tag & 7;
  if (wire === 0) source.varint();
  else if (wire === 1 || wire === 5) source.skip(wire === 1 ? 8 : 4);
  else if (wire === DELIMITED) source.skip(readLength(source));
  else if (wire === GROUP_START) {
    source.enter(tag >>> 3);
    skipGroup(tag >>> 3, source);
    source.leave();
  } else throw source.misfit(`The field ${tag >>> 3} has the wire type ${wire}, which cannot begin a field.`);
}

/** Returns where the fields of a group end. Nested groups are passed once for each level, so that costs steps. */
function skipGroup(number: number, source: Source): number {
  for (;;) {
    const end = source.position;
    const tag = readTag(source);
    if (tag === number * 8 + GROUP_END) return end;
    source.spend(1);
    skip(tag, source);
  }
}

function readTag(source: Source): number {
  const tag = source.varint();
  if (tag < 8 || source.high !== 0) throw source.misfit('The number of a field is not valid.');
  return tag;
}

function readLength(source: Source): number {
  return source.varint() + source.high * 2 ** 32;
}
