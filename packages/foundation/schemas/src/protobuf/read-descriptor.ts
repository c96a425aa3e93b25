import { quoted, utf8Encode } from '@moldau/base';
import { SchemaError } from '../errors.ts';
import {
  type Declaration,
  type EnumDeclaration,
  FIELD_NUMBER_MAX,
  type FieldDeclaration,
  type FileDeclaration,
  type MessageDeclaration,
  type NumberRange,
  type Option,
  optionWord,
} from './declarations.ts';
import type {
  EnumDescriptor,
  FieldDescriptor,
  FileDescriptor,
  MessageDescriptor,
  Named,
  RangeDescriptor,
} from './descriptor-shape.ts';
import { unescaped } from './tokens.ts';
import { scalarOf } from './types.ts';

/** Returns the options of a `File`, a `Field` or another kind. */
type OptionReader = (kind: string, options: Named['options']) => Option[];

/** Returns what a descriptor declares. @throws SchemaError */
export function readDescriptor(file: FileDescriptor, options: OptionReader): FileDeclaration {
  return new Reader(options).file(file);
}

class Reader {
  readonly #options: OptionReader;
  #isProto3 = false;

  constructor(options: OptionReader) {
    this.#options = options;
  }

  file(file: FileDescriptor): FileDeclaration {
    const syntax = file.syntax || 'proto2';
    if (syntax !== 'proto2' && syntax !== 'proto3')
      throw new SchemaError(`The syntax must be proto2 or proto3, not ${quoted(syntax)}.`);
    this.#isProto3 = syntax === 'proto3';
    const kinds = new Map([
      ...file.weak_dependency.map((index) => [index, 'weak'] as const),
      ...file.public_dependency.map((index) => [index, 'public'] as const),
    ]);
    return {
      name: file.package ? checkDottedName(file.package) : '',
      syntax,
      statesSyntax: Boolean(file.syntax),
      options: this.#options('File', file.options),
      imports: file.dependency.map((path, index) => ({ path, kind: kinds.get(index) })),
      messages: file.message_type.map((message) => this.#message(message)),
      enums: file.enum_type.map((one) => this.#enum(one)),
      extensions: file.extension.map((field) => this.#field(field, [])),
      services: file.service.map((service) => ({
        ...this.#named(service, 'Service'),
        methods: service.method.map((method) => ({
          ...this.#named(method, 'Method'),
          input: { type: checkDottedName(method.input_type), isStream: method.client_streaming === true },
          output: { type: checkDottedName(method.output_type), isStream: method.server_streaming === true },
        })),
      })),
    };
  }

  #message(message: MessageDescriptor): MessageDeclaration {
    const oneofs = message.oneof_decl.map((oneof) => this.#named(oneof, 'Oneof'));
    const range = ({ start = 0, end = 0 }: RangeDescriptor): NumberRange => ({
      first: start,
      last: Math.min(end - 1, FIELD_NUMBER_MAX),
    });
    const nested = message.nested_type.map((one) => this.#message(one));
    // Text cannot give the message of a group an index, so no other index may depend on it.
    const groupNames = new Set(message.field.map(groupName));
    const counted = nested.findLastIndex((one) => !groupNames.has(one.name) && optionWord(one, 'map_entry') !== 'true');
    const groups = new Map(nested.slice(counted + 1).map((one) => [one.name, one]));
    const fields = message.field.map((field) => this.#field(field, oneofs, groups));
    const used = new Set(fields.map(({ oneof }) => oneof));
    return {
      ...this.#named(message, 'Message'),
      fields,
      oneofs: oneofs.filter(({ name }) => used.has(name)),
      messages: nested.filter(({ name }) => !groupNames.has(name)),
      enums: message.enum_type.map((one) => this.#enum(one)),
      extensions: message.extension.map((field) => this.#field(field, [])),
      extensionRanges: message.extension_range.map((one) => ({ ranges: [range(one)], options: [] })),
      reserved: [...message.reserved_range.map(range), ...message.reserved_name].map((one) => [one]),
    };
  }

  #field(
    field: FieldDescriptor,
    oneofs: readonly Declaration[],
    groups?: Map<string, MessageDeclaration>,
  ): FieldDeclaration {
    const { name, options } = this.#named(field, 'Field');
    const group = groups?.get(groupName(field));
    if (field.type === 'TYPE_GROUP' && !groups?.delete(groupName(field)))
      throw new SchemaError(`${name}: In a descriptor, a group must follow the nested messages, and be no extension.`);
    const type = scalarOf(String(field.type).slice('TYPE_'.length).toLowerCase()) ?? checkDottedName(field.type_name);
    const oneof = field.proto3_optional ? undefined : oneofs[field.oneof_index ?? -1]?.name;
    const isOptional = oneof === undefined && (!this.#isProto3 || field.proto3_optional === true);
    const given =
      field.label === 'LABEL_REPEATED' ? 'repeated' : field.label === 'LABEL_REQUIRED' ? 'required' : undefined;
    if (field.json_name !== undefined)
      options.push({ name: 'json_name', value: { kind: 'string', bytes: utf8Encode(field.json_name) } });
    if (field.default_value !== undefined) options.push(defaultOption(field.default_value, type));
    const extendee = field.extendee === undefined ? undefined : checkDottedName(field.extendee);
    const label = given ?? (isOptional ? 'optional' : undefined);
    return { name, options, number: field.number ?? 0, label, type, keyType: undefined, oneof, extendee, group };
  }

  #enum(descriptor: EnumDescriptor): EnumDeclaration {
    return {
      ...this.#named(descriptor, 'Enum'),
      values: descriptor.value.map((value) => ({ ...this.#named(value, 'EnumValue'), number: value.number ?? 0 })),
      reserved: [
        ...descriptor.reserved_range.map(({ start = 0, end = 0 }) => [{ first: start, last: end }]),
        ...descriptor.reserved_name.map((name) => [name]),
      ],
    };
  }

  #named({ name = '', options }: Named, kind: string): Declaration {
    return { name: checkWord(name, /^[A-Za-z_]\w*$/), options: this.#options(kind, options) };
  }
}

function groupName({ type, type_name: name = '' }: FieldDescriptor): string {
  return type === 'TYPE_GROUP' ? name.slice(name.lastIndexOf('.') + 1) : '';
}

function defaultOption(text: string, type: string): Option {
  if (type !== 'string' && type !== 'bytes')
    return { name: 'default', value: { kind: 'word', text: checkWord(text, /^[\w.+-]+$/) } };
  return { name: 'default', value: { kind: 'string', bytes: type === 'bytes' ? unescaped(text) : utf8Encode(text) } };
}

function checkDottedName(name = ''): string {
  return checkWord(name, /^[\w.-]+$/);
}

function checkWord(word: string, pattern: RegExp): string {
  if (pattern.test(word)) return word;
  throw new SchemaError(`The descriptor has ${quoted(word)}, which is not a valid name or number.`);
}
