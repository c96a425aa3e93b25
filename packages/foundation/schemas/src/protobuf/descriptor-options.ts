/** Options between their text and the messages of a descriptor, such as `FieldOptions` with its extensions. */

import { assert, setOwnProperty, utf8Encode } from '@moldau/base';
import { isList, isObject, own } from '../data/json-value.ts';
import type { RawObject, RawValue } from '../data/scalars.ts';
import { itemsOf, type Option, type OptionValue } from './declarations.ts';
import { linkBuiltIn, type ProtoFile } from './link.ts';
import type { Scope } from './scope.ts';
import { integerLiteral, textOf } from './tokens.ts';
import { addField, type ProtoField, type ProtoMessage, type ProtoType } from './types.ts';

/** Returns a message of descriptor.proto by its name. */
export type DescriptorTypes = (name: string) => ProtoMessage;

/** Returns the types of descriptors, with the options that these extensions declare. */
export function descriptorTypes(extensions: ProtoFile['extensions']): DescriptorTypes {
  const scope = linkBuiltIn(['google/protobuf/descriptor.proto']);
  for (const { extendee, field } of extensions) {
    const type = extendee.endsWith('Options') ? scope.resolve(`.${extendee}`)?.type : undefined;
    if (type?.kind === 'message' && !type.byNumber.has(field.number)) addField(type, field, field.name);
  }
  return (name) => {
    const type = scope.resolve(`google.protobuf.${name}`)?.type;
    assert(type?.kind === 'message', 'descriptor.proto has the message', { name });
    return type;
  };
}

/** Returns the options in a decoded message. */
export function optionsOf(message: ProtoMessage, fields: RawObject | undefined): Option[] {
  return entriesOf(message, fields ?? {}).flatMap(({ name, value }) =>
    itemsOf(value).map((item) => ({
      name: name.replace(/^\[(.*)\]$/, '($1)'),
      value: item,
    })),
  );
}

function entriesOf(message: ProtoMessage, fields: RawObject): Option[] {
  return Object.entries(fields).flatMap(([name, value]) => {
    const field = message.byName.get(name);
    if (field === undefined || isUnset(field, value)) return [];
    if (!Array.isArray(value)) return { name, value: optionValue(field.type, value) };
    return { name, value: { kind: 'list', items: value.map((item) => optionValue(field.type, item)) } };
  });
}

/** Whether a descriptor leaves the value out. */
export function isUnset({ label, type }: ProtoField, value: RawValue): boolean {
  if (isList(value) || value instanceof Uint8Array) return value.length === 0 && label !== 'optional';
  return label === 'implicit' && (type.kind === 'enum' ? value === type.first : !value);
}

function optionValue(type: ProtoType, value: RawValue): OptionValue {
  if (value instanceof Uint8Array) return { kind: 'string', bytes: value };
  if (type.kind === 'message') return { kind: 'message', entries: entriesOf(type, value as RawObject) };
  if (type.kind === 'string') return { kind: 'string', bytes: utf8Encode(String(value)) };
  const text = String(value);
  return { kind: 'word', text: type.kind === 'enum' ? text : text.replace('Infinity', 'inf').replace('NaN', 'nan') };
}

/** Returns the fields of a message of options. An option that no file declares has no number, and is left out. */
export function optionFields(message: ProtoMessage, options: readonly Option[], scope: Scope): RawObject | undefined {
  const fields: Record<string, RawValue> = {};
  for (const option of options) assign(fields, message, withBraces(option, scope));
  return Object.keys(fields).length === 0 ? undefined : fields;
}

/** Returns `(a).b = 1` as `[full.a] = { b: 1 }`. */
export function withBraces({ name, value }: Option, scope: Scope): Option {
  const [first = '', ...rest] = Array.from(name.matchAll(/\(([^)]*)\)|[^.]+/g), ([part, extension]) =>
    extension === undefined ? part : `[${scope.find(extension, 'any')?.name ?? extension}]`,
  );
  const nest = (inner: OptionValue, part: string): OptionValue => ({
    kind: 'message',
    entries: [{ name: part, value: inner }],
  });
  return { name: first, value: rest.reduceRight(nest, value) };
}

function assign(fields: Record<string, RawValue>, message: ProtoMessage, { name, value }: Option): void {
  const field = message.byName.get(name);
  if (field === undefined) return;
  const earlier = own(fields, field.name);
  if (field.label !== 'repeated' && field.label !== 'map')
    setOwnProperty(fields, field.name, rawOf(field.type, value, earlier));
  else {
    const list: RawValue[] = Array.isArray(earlier) ? earlier : [];
    for (const item of itemsOf(value)) list.push(rawOf(field.type, item, undefined));
    setOwnProperty(fields, field.name, list);
  }
}

/** A value of the wrong kind is passed on, so that the encoder reports it. */
export function rawOf(type: ProtoType, value: OptionValue, earlier: RawValue | undefined): RawValue {
  // A normalised text has the parts of one message as a list.
  if (value.kind === 'list')
    return type.kind === 'message'
      ? value.items.reduce((all: RawValue, item) => rawOf(type, item, all), earlier ?? {})
      : [];
  if (value.kind === 'string') return type.kind === 'bytes' ? value.bytes : textOf(value.bytes);
  if (value.kind === 'word') return wordValue(value.text, type);
  const fields = (isObject(earlier) ? earlier : {}) as Record<string, RawValue>;
  if (type.kind === 'message') for (const entry of value.entries) assign(fields, type, entry);
  return fields;
}

/** Returns what a word means for a type. */
export function wordValue(text: string, { kind }: ProtoType): RawValue {
  if (kind === 'bool' && /^(true|false)$/i.test(text)) return text.toLowerCase() === 'true';
  const integer = integerLiteral(text.replace(/^-/, ''));
  if (integer !== undefined) return text.startsWith('-') ? -integer : integer;
  if (kind !== 'float' && kind !== 'double') return text;
  return text
    .replace(/^(-?)inf(inity)?$/i, '$1Infinity')
    .replace(/^-?nan$/i, 'NaN')
    .replace(/f$/, '');
}
