import { base64Decode, MalformedBytesError, quoted, utf8Encode } from '@moldau/base';
import { MisfitError, SchemaError } from '../errors.ts';
import {
  type Declaration,
  type EnumDeclaration,
  FIELD_NUMBER_MAX,
  type FieldDeclaration,
  type FileDeclaration,
  type MessageDeclaration,
  type NumberRange,
  type Option,
} from './declarations.ts';
import { decodeProtobuf } from './decode.ts';
import { type DescriptorTypes, optionsOf } from './descriptor-options.ts';
import type {
  EnumDescriptor,
  FieldDescriptor,
  FileDescriptor,
  MessageDescriptor,
  Named,
  RangeDescriptor,
} from './descriptor-shape.ts';
import { parseText } from './parse-text.ts';
import { printFile } from './print.ts';
import { unescaped } from './tokens.ts';
import { scalarOf } from './types.ts';

/** Whether a text is base64. A .proto file has other characters, such as `;` or `{`. */
export function isDescriptor(text: string): boolean {
  return /^[A-Za-z0-9+/]+={0,2}$/.test(text.trim());
}

/** Reads a FileDescriptorProto in base64. Options that `types` does not know are dropped. @throws SchemaError */
export function readDescriptor(text: string, types: DescriptorTypes): FileDeclaration {
  const declaration = new Reader(types).file(decodeDescriptor(text, types));
  // What the parser accepts can be stored as text, and be read again.
  return parseText(printFile(declaration, undefined, 'given'));
}

function decodeDescriptor(text: string, types: DescriptorTypes): FileDescriptor {
  try {
    return decodeProtobuf(types('FileDescriptorProto'), base64Decode(text.trim()), 'raw') as unknown as FileDescriptor;
  } catch (error) {
    if (!(error instanceof MisfitError || error instanceof MalformedBytesError)) throw error;
    throw new SchemaError(
      `The schema is neither a .proto file nor a FileDescriptorProto in base64 (${error.message}).`,
    );
  }
}

class Reader {
  readonly #types: DescriptorTypes;
  #isProto3 = false;

  constructor(types: DescriptorTypes) {
    this.#types = types;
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
      options: optionsOf(this.#types('FileOptions'), file.options),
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
    return {
      ...this.#named(message, 'Message'),
      fields: message.field.map((field) => this.#field(field, oneofs)),
      oneofs,
      messages: message.nested_type.map((nested) => this.#message(nested)),
      enums: message.enum_type.map((one) => this.#enum(one)),
      extensions: message.extension.map((field) => this.#field(field, [])),
      extensionRanges: message.extension_range.map(range),
      reserved: message.reserved_range.map(range),
      reservedNames: [...message.reserved_name],
    };
  }

  #field(field: FieldDescriptor, oneofs: readonly Declaration[]): FieldDeclaration {
    const { name, options } = this.#named(field, 'Field');
    if (field.type === 'TYPE_GROUP') throw new SchemaError(`${name}: Groups are not supported. Use a nested message.`);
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
    return { name, options, number: field.number ?? 0, label, type, keyType: undefined, oneof, extendee };
  }

  #enum(descriptor: EnumDescriptor): EnumDeclaration {
    return {
      ...this.#named(descriptor, 'Enum'),
      values: descriptor.value.map((value) => ({ ...this.#named(value, 'EnumValue'), number: value.number ?? 0 })),
      reserved: descriptor.reserved_range.map(({ start = 0, end = 0 }) => ({ first: start, last: end })),
      reservedNames: [...descriptor.reserved_name],
    };
  }

  #named({ name = '', options }: Named, kind: string): Declaration {
    return { name: checkWord(name, /^[A-Za-z_]\w*$/), options: optionsOf(this.#types(`${kind}Options`), options) };
  }
}

function defaultOption(text: string, type: string): Option {
  if (type !== 'string' && type !== 'bytes')
    return { name: 'default', value: { kind: 'word', text: checkWord(text, /^[\w.+-]+$/) } };
  return { name: 'default', value: { kind: 'string', bytes: type === 'bytes' ? unescaped(text) : utf8Encode(text) } };
}

function checkDottedName(name = ''): string {
  return checkWord(name, /^[\w.]+$/);
}

function checkWord(word: string, pattern: RegExp): string {
  if (pattern.test(word)) return word;
  throw new SchemaError(`The descriptor has ${quoted(word)}, which is not a valid name or number.`);
}
