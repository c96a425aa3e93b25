import { base64Encode } from '@moldau/base';
import { MisfitError, SchemaError } from '../errors.ts';
import {
  type Declaration,
  type EnumDeclaration,
  type FieldDeclaration,
  type MessageDeclaration,
  type NumberRange,
  reservedBy,
} from './declarations.ts';
import { type DescriptorTypes, descriptorTypes, optionFields, wordValue } from './descriptor-options.ts';
import type {
  EnumDescriptor,
  FieldDescriptor,
  FileDescriptor,
  MessageDescriptor,
  Named,
  RangeDescriptor,
} from './descriptor-shape.ts';
import { encodeProtobuf } from './encode.ts';
import type { ProtoFile } from './link.ts';
import { entryName, impliedMessages } from './map-entries.ts';
import type { Scope } from './scope.ts';
import { escaped, textOf } from './tokens.ts';
import { scalarOf } from './types.ts';

/** Returns the FileDescriptorProto of a file in base64. Clients give it its name. @throws SchemaError for a wrong option */
export function writeDescriptor(file: ProtoFile): string {
  const types = descriptorTypes(file.extensions);
  try {
    return base64Encode(encodeProtobuf(types('FileDescriptorProto'), new Writer(file, types).file(), 'raw'));
  } catch (error) {
    throw error instanceof MisfitError ? new SchemaError(`An option does not fit its type. ${error.message}`) : error;
  }
}

class Writer {
  readonly #file: ProtoFile;
  readonly #types: DescriptorTypes;

  constructor(file: ProtoFile, types: DescriptorTypes) {
    this.#file = file;
    this.#types = types;
  }

  file(): FileDescriptor {
    const { declaration: file, scope } = this.#file;
    const indexes = (kind: string): number[] => file.imports.flatMap((one, index) => (one.kind === kind ? index : []));
    return {
      ...this.#named(file, 'File', scope),
      name: 'default',
      package: file.name || undefined,
      syntax: file.syntax === 'proto3' ? file.syntax : undefined,
      dependency: file.imports.map(({ path }) => path),
      public_dependency: indexes('public'),
      weak_dependency: indexes('weak'),
      message_type: file.messages.map((message) => this.#message(message, scope)),
      enum_type: file.enums.map((one) => this.#enum(one, scope)),
      extension: file.extensions.map((field) => this.#field(field, scope)),
      service: file.services.map((service) => ({
        ...this.#named(service, 'Service', scope),
        method: service.methods.map((method) => ({
          ...this.#named(method, 'Method', scope),
          input_type: scope.absolute(method.input.type),
          output_type: scope.absolute(method.output.type),
          client_streaming: method.input.isStream || undefined,
          server_streaming: method.output.isStream || undefined,
        })),
      })),
    };
  }

  #message(message: MessageDeclaration, around: Scope): MessageDescriptor {
    const scope = around.child(message.name) ?? around;
    const { syntax } = this.#file.declaration;
    const oneofs = message.oneofs.map((oneof) => this.#named(oneof, 'Oneof', scope));
    const indexes = new Map(oneofs.map(({ name }, index) => [name, index]));
    const fields = message.fields.map((declaration) => {
      const field = this.#field(declaration, scope);
      if (!field.proto3_optional) return { ...field, oneof_index: indexes.get(declaration.oneof) };
      // An optional field of proto3 is a oneof of its own, whose name must be free.
      let name = declaration.name.replace(/^_?/, '_');
      while (scope.child(name) !== undefined || indexes.has(name)) name = `X${name}`;
      indexes.set(name, oneofs.length);
      return { ...field, oneof_index: oneofs.push({ name }) - 1 };
    });
    // Entries come last, so that the indexes of the other messages are those of the text.
    const entries = impliedMessages(message, syntax);
    const range = ({ first, last }: NumberRange): RangeDescriptor => ({ start: first, end: last + 1 });
    return {
      ...this.#named(message, 'Message', scope),
      field: fields,
      oneof_decl: oneofs,
      nested_type: [...message.messages, ...entries].map((nested) => this.#message(nested, scope)),
      enum_type: message.enums.map((one) => this.#enum(one, scope)),
      extension: message.extensions.map((field) => this.#field(field, scope)),
      extension_range: message.extensionRanges.flatMap(({ ranges }) => ranges.map(range)),
      reserved_range: reservedBy(message).ranges.map(range),
      reserved_name: reservedBy(message).names,
    };
  }

  #field(field: FieldDeclaration, scope: Scope): FieldDescriptor {
    const isMap = field.keyType !== undefined;
    const type = isMap ? entryName(field.name) : field.type;
    const scalar = scalarOf(type);
    const jsonName = field.options.find(({ name }) => name === 'json_name')?.value;
    return {
      ...this.#named(field, 'Field', scope),
      number: field.number,
      label: `LABEL_${(isMap ? 'repeated' : (field.label ?? 'optional')).toUpperCase()}`,
      type: field.group ? 'TYPE_GROUP' : `TYPE_${(scalar ?? scope.find(type)?.type?.kind ?? 'message').toUpperCase()}`,
      type_name: scalar === undefined ? scope.absolute(type) : undefined,
      extendee: field.extendee && scope.absolute(field.extendee),
      default_value: defaultText(field),
      json_name: jsonName?.kind === 'string' ? textOf(jsonName.bytes) : undefined,
      proto3_optional: (field.label === 'optional' && this.#file.declaration.syntax === 'proto3') || undefined,
    };
  }

  #enum(declaration: EnumDeclaration, scope: Scope): EnumDescriptor {
    return {
      ...this.#named(declaration, 'Enum', scope),
      value: declaration.values.map((value) => ({ ...this.#named(value, 'EnumValue', scope), number: value.number })),
      reserved_range: reservedBy(declaration).ranges.map(({ first, last }) => ({ start: first, end: last })),
      reserved_name: reservedBy(declaration).names,
    };
  }

  #named({ name, options }: Declaration, kind: string, scope: Scope): Named {
    return { name, options: optionFields(this.#types(`${kind}Options`), options, scope) };
  }
}

function defaultText({ options, type }: FieldDeclaration): string | undefined {
  const value = options.find(({ name }) => name === 'default')?.value;
  if (value?.kind === 'string') return type === 'bytes' ? escaped(value.bytes, false) : textOf(value.bytes);
  if (value?.kind !== 'word') return undefined;
  const integer = wordValue(value.text, { kind: 'int64' });
  return typeof integer === 'bigint' ? String(integer) : value.text;
}
