import { getOrCreate, INT32_MAX, utf8Encode } from '@moldau/base';
import { SchemaError } from '../errors.ts';
import { SCHEMA_LENGTH_MAX } from '../limits.ts';
import {
  type Container,
  type Declaration,
  type EnumDeclaration,
  FIELD_NUMBER_MAX,
  type FieldDeclaration,
  type FileDeclaration,
  type MessageDeclaration,
  type MethodDeclaration,
  type NumberRange,
  type Option,
  type OptionValue,
  type Reservations,
} from './declarations.ts';
import { Scope } from './scope.ts';
import { escaped } from './tokens.ts';
import { scalarOf } from './types.ts';

/**
 * Returns the text of a file. It is the same for a text and for its descriptor: options are sorted, and each type has
 * one spelling. `sorted` also sorts imports, fields, enums and reservations. Messages keep their order, because records
 * name them by it. Without a scope, types are spelled as they are given. @throws SchemaError if the text is too long
 */
export function printFile(file: FileDeclaration, scope: Scope | undefined, order: 'given' | 'sorted'): string {
  return new Printer(file, order === 'sorted').file(scope ?? new Scope());
}

class Printer {
  readonly #file: FileDeclaration;
  readonly #sorts: boolean;
  #text = '';
  #indent = '';

  constructor(file: FileDeclaration, sorts: boolean) {
    this.#file = file;
    this.#sorts = sorts;
  }

  file(scope: Scope): string {
    const file = this.#file;
    this.#line(`syntax = "${file.syntax}";`);
    if (file.name !== '') this.#line(`package ${file.name};`);
    if (file.imports.length > 0) this.#gap();
    for (const { path, kind } of this.#ordered(file.imports, ({ path }) => path))
      this.#line(`import ${kind === undefined ? '' : `${kind} `}${stringText(path)};`);
    if (file.options.length > 0) this.#gap();
    this.#options(file);
    this.#members(file, scope);
    for (const service of this.#ordered(file.services, ({ name }) => name)) {
      this.#gap();
      this.#block(`service ${service.name}`, service, () => {
        for (const method of service.methods) this.#method(method, scope);
      });
    }
    return this.#text;
  }

  #members({ messages, enums, extensions }: Container, scope: Scope): void {
    for (const message of messages) this.#message(message, scope.child(message.name) ?? scope);
    for (const declaration of this.#ordered(enums, ({ name }) => name)) this.#enum(declaration);
    const groups = new Map<string, FieldDeclaration[]>();
    for (const field of this.#ordered(extensions, ({ name }) => name))
      getOrCreate(groups, this.#type(field.extendee ?? '', scope), () => []).push(field);
    for (const [extendee, fields] of groups) {
      this.#gap();
      this.#block(`extend ${extendee}`, undefined, () => this.#fields(fields, scope));
    }
  }

  #message(message: MessageDeclaration, scope: Scope): void {
    const oneofs = new Map(message.oneofs.map((oneof) => [oneof.name, oneof]));
    const groups = new Map<Declaration, FieldDeclaration[]>();
    for (const field of this.#ordered(message.fields, ({ number }) => number))
      getOrCreate(groups, oneofs.get(field.oneof ?? '') ?? field, () => []).push(field);
    this.#gap();
    this.#block(`message ${message.name}`, message, () => {
      this.#reservations(message, FIELD_NUMBER_MAX);
      for (const [owner, fields] of groups) {
        if (owner === fields[0]) this.#fields(fields, scope);
        else this.#block(`oneof ${owner.name}`, owner, () => this.#fields(fields, scope));
      }
      this.#ranges('extensions', message.extensionRanges, FIELD_NUMBER_MAX);
      this.#members(message, scope);
    });
  }

  #fields(fields: readonly FieldDeclaration[], scope: Scope): void {
    for (const { label, type, keyType, name, number, options } of fields) {
      const written = keyType === undefined ? this.#type(type, scope) : `map<${keyType}, ${this.#type(type, scope)}>`;
      this.#line(`${label === undefined ? '' : `${label} `}${written} ${name} = ${number}${inBrackets(options)};`);
    }
  }

  #enum(declaration: EnumDeclaration): void {
    // The first value is the default.
    const { values } = declaration;
    const ordered = [...values.slice(0, 1), ...this.#ordered(values.slice(1), ({ number }) => number)];
    this.#gap();
    this.#block(`enum ${declaration.name}`, declaration, () => {
      this.#reservations(declaration, INT32_MAX);
      for (const { name, number, options } of ordered) this.#line(`${name} = ${number}${inBrackets(options)};`);
    });
  }

  #method(method: MethodDeclaration, scope: Scope): void {
    const side = ({ isStream, type }: MethodDeclaration['input']): string =>
      `(${isStream ? 'stream ' : ''}${this.#type(type, scope)})`;
    const head = `rpc ${method.name} ${side(method.input)} returns ${side(method.output)}`;
    if (method.options.length === 0) this.#line(`${head};`);
    else this.#block(head, method);
  }

  #reservations({ reserved, reservedNames }: Reservations, max: number): void {
    this.#ranges('reserved', reserved, max);
    const names = this.#ordered(reservedNames, (name) => name);
    if (names.length > 0) this.#line(`reserved ${names.map(stringText).join(', ')};`);
  }

  #ranges(keyword: string, ranges: readonly NumberRange[], max: number): void {
    const texts = this.#ordered(ranges, ({ first }) => first).map(({ first, last }) =>
      first === last ? first : `${first} to ${last === max ? 'max' : last}`,
    );
    if (texts.length > 0) this.#line(`${keyword} ${texts.join(', ')};`);
  }

  #options({ options }: Declaration): void {
    for (const option of sortedBy(options, ({ name }) => name)) this.#line(`option ${assignment(option)};`);
  }

  #type(name: string, scope: Scope): string {
    return scalarOf(name) ?? scope.spelling(name, this.#file);
  }

  #block(head: string, owner: Declaration | undefined, body?: () => void): void {
    this.#line(`${head} {`);
    this.#indent += '  ';
    if (owner !== undefined) this.#options(owner);
    body?.();
    this.#indent = this.#indent.slice(2);
    this.#line('}');
  }

  #gap(): void {
    if (this.#indent === '') this.#text += '\n';
  }

  #line(line: string): void {
    this.#text += `${this.#indent}${line}\n`;
    if (this.#text.length > SCHEMA_LENGTH_MAX)
      throw new SchemaError(`The formatted schema has more than ${SCHEMA_LENGTH_MAX} characters.`);
  }

  #ordered<T>(items: readonly T[], keyOf: (item: T) => string | number): readonly T[] {
    return this.#sorts ? sortedBy(items, keyOf) : items;
  }
}

function sortedBy<T>(items: readonly T[], keyOf: (item: T) => string | number): T[] {
  return items.toSorted((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
}

function inBrackets(options: readonly Option[]): string {
  return options.length === 0
    ? ''
    : ` [${sortedBy(options, ({ name }) => name)
        .map(assignment)
        .join(', ')}]`;
}

function assignment({ name, value }: Option): string {
  return `${name} = ${valueText(value)}`;
}

function valueText(value: OptionValue): string {
  if (value.kind === 'word') return value.text;
  if (value.kind === 'string') return `"${escaped(value.bytes, true)}"`;
  if (value.kind === 'list') return `[${value.items.map(valueText).join(', ')}]`;
  const entries = sortedBy(value.entries, ({ name }) => name);
  return `{${entries.map((entry) => `${entry.name}: ${valueText(entry.value)}`).join(', ')}}`;
}

function stringText(text: string): string {
  return `"${escaped(utf8Encode(text), true)}"`;
}
