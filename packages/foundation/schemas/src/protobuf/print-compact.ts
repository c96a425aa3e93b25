import { getOrCreate, INT32_MAX, utf8Encode } from '@moldau/base';
import {
  type Container,
  camelName,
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
  reservedBy,
  sortedBy,
} from './declarations.ts';
import { Lines, rangeText } from './lines.ts';
import type { Respell } from './option-forms.ts';
import { Scope } from './scope.ts';
import { escaped, textOf } from './tokens.ts';
import { scalarOf } from './types.ts';

interface Style {
  /** Whether imports, fields, enums and reservations are sorted. Messages keep their order, because records name them by it. */
  readonly sorts?: boolean;
  /** Whether it disregards what Confluent's texts lose: the place of oneofs and groups, weak imports, an enum's first value. */
  readonly isKey?: boolean;
  readonly respell?: Respell | undefined;
}

/**
 * Returns a text for comparing: options are sorted, and each type has one spelling. Without a scope, types are spelled as
 * they are given. Earlier releases stored this text, so it must not change unless `isKey`. @throws SchemaError
 */
export function printCompact(file: FileDeclaration, scope: Scope = new Scope(), style: Style = {}): string {
  return new Printer(file, style).file(scope);
}

class Printer {
  readonly #file: FileDeclaration;
  readonly #style: Style;
  readonly #lines = new Lines();

  constructor(file: FileDeclaration, style: Style) {
    this.#file = file;
    this.#style = style;
  }

  file(scope: Scope): string {
    const file = this.#file;
    this.#line(`syntax = "${file.syntax}";`);
    if (file.name !== '') this.#line(`package ${file.name};`);
    const imports = this.#style.isKey ? keptImports(file) : file.imports;
    if (imports.length > 0) this.#gap();
    for (const { path, kind } of this.#ordered(imports, ({ path }) => path))
      this.#line(`import ${kind === undefined ? '' : `${kind} `}${stringText(path)};`);
    if (file.options.length > 0) this.#gap();
    this.#options(file, scope);
    this.#members(file, scope);
    for (const service of this.#ordered(file.services, ({ name }) => name)) {
      this.#gap();
      this.#block(`service ${service.name}`, service, scope, () => {
        for (const method of service.methods) this.#method(method, scope);
      });
    }
    return this.#lines.text;
  }

  #members({ messages, enums, extensions }: Container, scope: Scope): void {
    for (const message of messages) this.#message(message, scope.child(message.name) ?? scope);
    for (const declaration of this.#ordered(enums, ({ name }) => name)) this.#enum(declaration, scope);
    const groups = new Map<string, FieldDeclaration[]>();
    for (const field of this.#ordered(extensions, ({ name }) => name))
      getOrCreate(groups, this.#type(field.extendee ?? '', scope), () => []).push(field);
    for (const [extendee, fields] of groups) {
      this.#gap();
      this.#block(`extend ${extendee}`, undefined, scope, () => this.#fields(fields, scope));
    }
  }

  #message(message: MessageDeclaration, scope: Scope, head = `message ${message.name}`): void {
    const oneofs = new Map(message.oneofs.map((oneof) => [oneof.name, oneof]));
    const groups = new Map<Declaration, FieldDeclaration[]>();
    const ordered = this.#ordered(message.fields, ({ number }) => number);
    const rank = ({ oneof, group }: FieldDeclaration): number => (group ? 2 : 0) + (oneof ? 1 : 0);
    for (const field of this.#style.isKey ? sortedBy(ordered, rank) : ordered)
      getOrCreate(groups, oneofs.get(field.oneof ?? '') ?? field, () => []).push(field);
    this.#gap();
    this.#block(head, message, scope, () => {
      this.#reservations(message, FIELD_NUMBER_MAX);
      for (const [owner, fields] of groups) {
        if (owner === fields[0]) this.#fields(fields, scope);
        else this.#block(`oneof ${owner.name}`, owner, scope, () => this.#fields(fields, scope));
      }
      this.#ranges(
        'extensions',
        message.extensionRanges.flatMap(({ ranges }) => ranges),
        FIELD_NUMBER_MAX,
      );
      this.#members(message, scope);
    });
  }

  #fields(fields: readonly FieldDeclaration[], scope: Scope): void {
    for (const { label, type, keyType, name, number, options, group } of fields) {
      const isImplied = ({ name: option, value }: Option): boolean =>
        option === 'json_name' && value.kind === 'string' && textOf(value.bytes) === camelName(name);
      const start = label === undefined ? '' : `${label} `;
      const end = ` = ${number}${this.#inBrackets(
        options.filter((option) => !isImplied(option)),
        scope,
      )}`;
      const written = keyType === undefined ? this.#type(type, scope) : `map<${keyType}, ${this.#type(type, scope)}>`;
      if (group === undefined) this.#line(`${start}${written} ${name}${end};`);
      else this.#message(group, scope.child(group.name) ?? scope, `${start}group ${group.name}${end}`);
    }
  }

  #enum(declaration: EnumDeclaration, scope: Scope): void {
    // The first value is the default.
    const values = this.#style.isKey ? this.#ordered(declaration.values, ({ name }) => name) : declaration.values;
    const ordered = [...values.slice(0, 1), ...this.#ordered(values.slice(1), ({ number }) => number)];
    this.#gap();
    this.#block(`enum ${declaration.name}`, declaration, scope, () => {
      this.#reservations(declaration, INT32_MAX);
      for (const { name, number, options } of ordered)
        this.#line(`${name} = ${number}${this.#inBrackets(options, scope)};`);
    });
  }

  #method(method: MethodDeclaration, scope: Scope): void {
    const side = ({ isStream, type }: MethodDeclaration['input']): string =>
      `(${isStream ? 'stream ' : ''}${this.#type(type, scope)})`;
    const head = `rpc ${method.name} ${side(method.input)} returns ${side(method.output)}`;
    if (method.options.length === 0) this.#line(`${head};`);
    else this.#block(head, method, scope);
  }

  #reservations(owner: Reservations, max: number): void {
    const reserved = reservedBy(owner);
    this.#ranges('reserved', reserved.ranges, max);
    const names = this.#ordered(reserved.names, (name) => name);
    if (names.length > 0) this.#line(`reserved ${names.map(stringText).join(', ')};`);
  }

  #ranges(keyword: string, ranges: readonly NumberRange[], max: number): void {
    const texts = this.#ordered(ranges, ({ first }) => first).map((range) => rangeText(range, max));
    if (texts.length > 0) this.#line(`${keyword} ${texts.join(', ')};`);
  }

  #options({ options }: Declaration, scope: Scope): void {
    for (const assignment of this.#assignments(options, scope)) this.#line(`option ${assignment};`);
  }

  #inBrackets(options: readonly Option[], scope: Scope): string {
    const assignments = this.#assignments(options, scope);
    return assignments.length === 0 ? '' : ` [${assignments.join(', ')}]`;
  }

  #assignments(options: readonly Option[], scope: Scope): string[] {
    const sorted = sortedBy(this.#style.respell?.(options, scope) ?? options, ({ name }) => name);
    return sorted.map(({ name, value }) => `${name} = ${valueText(value)}`);
  }

  #type(name: string, scope: Scope): string {
    return scalarOf(name) ?? scope.spelling(name, this.#file);
  }

  #block(head: string, owner: Declaration | undefined, scope: Scope, body?: () => void): void {
    this.#line(`${head} {`);
    this.#lines.indented(() => {
      if (owner !== undefined) this.#options(owner, scope);
      body?.();
    });
    this.#line('}');
  }

  #gap(): void {
    if (this.#lines.indent === '') this.#line('');
  }

  #line(line: string): void {
    this.#lines.add(`${line}\n`);
  }

  #ordered<T>(items: readonly T[], keyOf: (item: T) => string | number): readonly T[] {
    return this.#style.sorts ? sortedBy(items, keyOf) : items;
  }
}

function keptImports({ imports }: FileDeclaration): FileDeclaration['imports'] {
  const distinct = new Map(imports.map((one) => [`${one.kind} ${one.path}`, one]));
  return sortedBy([...distinct.values()], ({ kind }) => kind ?? '').filter(({ kind }) => kind !== 'weak');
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
