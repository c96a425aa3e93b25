/** Options between their text and the messages of a descriptor, such as `FieldOptions` with its extensions. */

import { assert, setOwnProperty, utf8Encode } from '@moldau/base';
import { isList, isObject, own } from '../data/json-value.ts';
import type { RawObject, RawValue } from '../data/scalars.ts';
import { BUILT_IN_FILES } from './built-in-files.ts';
import type { Option, OptionValue } from './declarations.ts';
import { link, type ProtoFile } from './link.ts';
import { parseText } from './parse-text.ts';
import type { Scope } from './scope.ts';
import { integerLiteral, textOf } from './tokens.ts';
import { addField, type ProtoField, type ProtoMessage, type ProtoType } from './types.ts';

/** Returns a message of descriptor.proto by its name. */
export type DescriptorTypes = (name: string) => ProtoMessage;

/** Returns the types of descriptors, with the options that these extensions declare. */
export function descriptorTypes(extensions: ProtoFile['extensions']): DescriptorTypes {
  const { scope } = link(parseText(BUILT_IN_FILES.get('google/protobuf/descriptor.proto') ?? ''), () => undefined);
  for (const { extendee, field } of extensions) {
    const type = extendee.endsWith('Options') ? scope.resolve(`.${extendee}`)?.type : undefined;
    if (type?.kind === 'message' && !type.byNumber.has(field.number)) addField(type, field, field.name);
  }
  return (name) => {
    const type = scope.child(name)?.type;
    assert(type?.kind === 'message', 'descriptor.proto has the message', { name });
    return type;
  };
}

/** Returns the options in a decoded message. */
export function optionsOf(message: ProtoMessage, fields: RawObject | undefined): Option[] {
  return entriesOf(message, fields ?? {}).flatMap(({ name, value }) =>
    (value.kind === 'list' ? value.items : [value]).map((item) => ({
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

function isUnset({ label, type }: ProtoField, value: RawValue): boolean {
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
  for (const { name, value } of options) {
    const [first = '', ...rest] = Array.from(name.matchAll(/\(([^)]*)\)|[^.]+/g), ([part, extension]) =>
      extension === undefined ? part : `[${scope.resolve(extension, 'any')?.name}]`,
    );
    const nested = rest.reduceRight<OptionValue>(
      (inner, part) => ({ kind: 'message', entries: [{ name: part, value: inner }] }),
      value,
    );
    assign(fields, message, { name: first, value: nested });
  }
  return Object.keys(fields).length === 0 ? undefined : fields;
}

function assign(fields: Record<string, RawValue>, message: ProtoMessage, { name, value }: Option): void {
  const field = message.byName.get(name);
  if (field === undefined) return;
  const earlier = own(fields, field.name);
  if (field.label !== 'repeated' && field.label !== 'map')
    setOwnProperty(fields, field.name, rawOf(field.type, value, earlier));
  else {
    const list: RawValue[] = Array.isArray(earlier) ? earlier : [];
    for (const item of value.kind === 'list' ? value.items : [value]) list.push(rawOf(field.type, item, undefined));
    setOwnProperty(fields, field.name, list);
  }
}

/** A value of the wrong kind is passed on, so that the encoder reports it. */
function rawOf(type: ProtoType, value: OptionValue, earlier: RawValue | undefined): RawValue {
  if (value.kind === 'list') return [];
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
