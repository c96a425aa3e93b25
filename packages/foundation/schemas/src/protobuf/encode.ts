import { quoted, unreachable } from '@moldau/base';
import { isList, isObject } from '../data/json-value.ts';
import { bytesOf, floatOf, type GivenForm, INT32, INT64, integerOf, UINT32, UINT64 } from '../data/scalars.ts';
import { Sink } from '../data/sink.ts';
import { optionWord } from './declarations.ts';
import type { Scope } from './scope.ts';
import { standardScalar } from './standard-json.ts';
import {
  DELIMITED,
  GROUP_END,
  GROUP_START,
  type ProtoEnum,
  type ProtoField,
  type ProtoMessage,
  type ProtoType,
} from './types.ts';
import { fieldsOf, shortSample, takesNull } from './well-known.ts';

const ANY = 'google.protobuf.Any';

/** `scope` has the types that an `Any` can name. */
type MessageSink = Sink & { readonly scope: Scope | undefined };

/** Returns the payload of a value. Fields have their names of the file or of JSON, and null is absent. @throws MisfitError */
export function encodeProtobuf(message: ProtoMessage, value: unknown, form: GivenForm, scope?: Scope): Uint8Array {
  const sink = Object.assign(new Sink(), { scope });
  writeMessage(message, value, sink, form);
  return sink.finish();
}

function writeMessage(message: ProtoMessage, given: unknown, sink: MessageSink, form: GivenForm): void {
  const object = form !== 'raw' && message.isBuiltIn ? fieldsOf(message, given, sink) : given;
  if (!isObject(object)) throw sink.expected('an object', object);
  if (message.isBuiltIn && message.name === ANY && '@type' in object) {
    writeAny(message, object, sink, form);
    return;
  }
  const values = new Map<ProtoField, unknown>();
  const taken = new Map<string | ProtoField, string>();
  for (const [name, item] of Object.entries(object)) {
    if (item === undefined) continue;
    const field = message.byName.get(name);
    if (field === undefined) throw sink.misfit(`The message ${quoted(message.name)} has no field ${quoted(name)}.`);
    const value = form === 'standard' && field.label !== 'repeated' ? standardScalar(field.type, item) : item;
    if (value === null && !(form !== 'raw' && field.label !== 'repeated' && takesNull(field.type))) {
      // Readers would see the zero value.
      if (optionWord(message.declaration, 'map_entry') === 'true') throw sink.misfit('A map cannot hold null.');
      continue;
    }
    const other = taken.get(field.oneof ?? field);
    if (other !== undefined) throw sink.misfit(`Only one of ${quoted(other)} and ${quoted(name)} can be set.`);
    taken.set(field.oneof ?? field, name);
    values.set(field, value);
  }
  // Java also writes the zero values in the entries of a map.
  const keepsZeros = form === 'standard' && optionWord(message.declaration, 'map_entry') === 'true';
  for (const field of [...values.keys()].sort((a, b) => a.number - b.number)) {
    sink.enter(field.name);
    if (keepsZeros) writeTagged(field, values.get(field), sink, form);
    else writeField(field, values.get(field), sink, form);
    sink.leave();
  }
  const missing = message.required.find((field) => !values.has(field));
  if (missing === undefined) return;
  sink.enter(missing.name);
  throw sink.misfit('The required field is missing.');
}

/** Writes `{ "@type": address, ...fields }`. A message that Protobuf's JSON gives a form of its own stands under `value`. */
function writeAny(
  any: ProtoMessage,
  object: Readonly<Record<string, unknown>>,
  sink: MessageSink,
  form: GivenForm,
): void {
  const { '@type': address, ...fields } = object;
  const type =
    typeof address === 'string' ? sink.scope?.find(`.${address.slice(address.lastIndexOf('/') + 1)}`)?.type : undefined;
  if (type?.kind !== 'message') throw sink.misfit('The "@type" names no message of the schema or its imports.');
  const hasForm = type.name === ANY || (type.name.startsWith('google.') && shortSample(type) !== undefined);
  writeMessage(any, { type_url: address }, sink, form);
  sink.enter('value');
  sink.varint(2 * 8 + DELIMITED);
  writeValue(type, hasForm && Object.keys(fields).join() === 'value' ? fields['value'] : fields, sink, form);
  sink.leave();
}

function writeField(field: ProtoField, value: unknown, sink: MessageSink, form: GivenForm): void {
  if (field.label === 'map' && form !== 'raw') {
    if (!isObject(value)) throw sink.expected('an object', value);
    const hasBoolKeys = field.type.kind === 'message' && field.type.fields[0]?.type.kind === 'bool';
    for (const [name, item] of Object.entries(value)) {
      const key = hasBoolKeys && /^(true|false)$/.test(name) ? name === 'true' : name;
      sink.enter(name);
      writeTagged(field, { key, value: item }, sink, form);
      sink.leave();
    }
  } else if (field.label === 'repeated' || field.label === 'map') writeList(field, value, sink, form);
  else {
    const start = sink.position;
    const valueStart = writeTagged(field, value, sink, form);
    if (field.label === 'implicit' && sink.isZeroFrom(valueStart)) sink.position = start;
  }
}

function writeList(field: ProtoField, list: unknown, sink: MessageSink, form: GivenForm): void {
  if (!isList(list)) throw sink.expected('an array', list);
  const isPacked = field.isPacked && list.length > 0;
  if (isPacked) sink.varint(field.number * 8 + DELIMITED);
  const start = sink.position;
  for (const [index, given] of list.entries()) {
    const item = form === 'standard' ? standardScalar(field.type, given) : given;
    sink.enter(index);
    if (isPacked) writeValue(field.type, item, sink, form);
    else writeTagged(field, item, sink, form);
    sink.leave();
  }
  if (isPacked) sink.prefixLength(start);
}

/** Returns where the value begins. */
function writeTagged({ number, wire, type }: ProtoField, value: unknown, sink: MessageSink, form: GivenForm): number {
  sink.varint(number * 8 + wire);
  const start = sink.position;
  if (wire === GROUP_START && type.kind === 'message') {
    writeMessage(type, value, sink, form);
    sink.varint(number * 8 + GROUP_END);
  } else writeValue(type, value, sink, form);
  return start;
}

function writeValue(type: ProtoType, value: unknown, sink: MessageSink, form: GivenForm): void {
  switch (type.kind) {
    case 'message': {
      const start = sink.position;
      writeMessage(type, value, sink, form);
      sink.prefixLength(start);
      return;
    }
    case 'string':
    case 'bytes': {
      const bytes = type.kind === 'string' ? sink.utf8(value) : bytesOf(value, sink);
      sink.varint(bytes.length);
      sink.bytes(bytes);
      return;
    }
    case 'bool':
      if (typeof value !== 'boolean') throw sink.expected('a boolean', value);
      sink.byte(Number(value));
      return;
    case 'enum':
      sink.varint(enumNumber(type, value, sink));
      return;
    case 'int32':
    case 'int64':
      sink.varint(integerOf(value, type.kind === 'int32' ? INT32 : INT64, sink));
      return;
    case 'uint32':
    case 'uint64':
      sink.varint(integerOf(value, type.kind === 'uint32' ? UINT32 : UINT64, sink));
      return;
    case 'sint32':
    case 'sint64':
      sink.zigzag(integerOf(value, type.kind === 'sint32' ? INT32 : INT64, sink));
      return;
    case 'fixed32':
    case 'sfixed32':
      sink.fixed32(Number(integerOf(value, type.kind === 'fixed32' ? UINT32 : INT32, sink)));
      return;
    case 'fixed64':
    case 'sfixed64':
      sink.fixed64(integerOf(value, type.kind === 'fixed64' ? UINT64 : INT64, sink));
      return;
    case 'float':
      sink.float(floatOf(value, 32, sink));
      return;
    case 'double':
      sink.double(floatOf(value, 64, sink));
      return;
    default:
      unreachable(type);
  }
}

function enumNumber({ name, numbers }: ProtoEnum, value: unknown, sink: MessageSink): number | bigint {
  if (typeof value !== 'string') return integerOf(value, INT32, sink);
  const number = numbers.get(value);
  if (number === undefined) throw sink.misfit(`The string is not a value of the enum ${quoted(name)}.`);
  return number;
}
