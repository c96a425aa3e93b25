/**
 * The layout of Confluent's registry, to the blank, because a guid is a hash of the stored text. It differs only where
 * Confluent's text changes the meaning: rounded numbers, escaped bytes, weak imports, the first value of an enum.
 */

import { getOrCreate, INT32_MAX, utf8Encode } from '@moldau/base';
import {
  type Container,
  type Declaration,
  type EnumDeclaration,
  FIELD_NUMBER_MAX,
  type FieldDeclaration,
  type FileDeclaration,
  type MessageDeclaration,
  type MethodDeclaration,
  type Option,
  type OptionValue,
  type Reservations,
  reservedBy,
  sortedBy,
} from './declarations.ts';
import { Lines, rangeText } from './lines.ts';
import { folded, type Respell } from './option-forms.ts';
import type { Scope } from './scope.ts';
import { escaped } from './tokens.ts';
import { scalarOf } from './types.ts';

/** A statement: its whole line, or a function that prints it. */
type Item = string | (() => void);

/** Returns the text to store. With `normal` it is the normalised one. @throws SchemaError if the text is too long */
export function printFile(file: FileDeclaration, scope: Scope, normal?: Respell): string {
  return new Printer(normal).file(file, scope) || 'syntax = "proto2";\n';
}

class Printer {
  readonly #normal: Respell | undefined;
  readonly #lines = new Lines();

  constructor(normal: Respell | undefined) {
    this.#normal = normal;
  }

  file(file: FileDeclaration, scope: Scope): string {
    if (file.syntax === 'proto3' || (file.statesSyntax && !this.#normal)) this.#print([`syntax = "${file.syntax}";`]);
    if (file.name !== '') this.#print([`package ${file.name};`]);
    const imports = sortedBy(
      this.#ordered(file.imports, ({ path }) => path),
      ({ kind }) => kind ?? '',
    ).map(({ path, kind }) => `import ${kind === undefined ? '' : `${kind} `}${stringText(utf8Encode(path))};`);
    const services = file.services.map((service) =>
      this.#block(`service ${service.name}`, [
        this.#options(service, scope),
        service.methods.map((method) => this.#method(method, scope)),
      ]),
    );
    const head = [this.#normal ? [...new Set(imports)] : imports, this.#options(file, scope)];
    for (const section of [...head, this.#types(file, scope), this.#extensions(file, scope), services])
      if (section.length > 0) this.#print(['', ...section]);
    return this.#lines.text;
  }

  #types({ messages, enums }: Container, scope: Scope): Item[] {
    return [
      ...messages.map((one) => this.#message(`message ${one.name}`, one, scope)),
      ...enums.map((one) => this.#enum(one, scope)),
    ];
  }

  #message(head: Item, message: MessageDeclaration, around: Scope): Item {
    const scope = around.child(message.name) ?? around;
    const members = new Map<string | undefined, FieldDeclaration[]>();
    for (const field of this.#ordered(message.fields, ({ number }) => number))
      getOrCreate(members, field.oneof, () => []).push(field);
    const fields = (oneof: string | undefined, areGroups: boolean): Item[] =>
      (members.get(oneof) ?? [])
        .filter(({ group }) => Boolean(group) === areGroups)
        .map((one) => this.#field(one, scope));
    const oneofs = this.#ordered(message.oneofs, ({ name }) => members.get(name)?.[0]?.number ?? 0).map((oneof) =>
      this.#block(`oneof ${oneof.name}`, [
        this.#options(oneof, scope),
        fields(oneof.name, false),
        fields(oneof.name, true),
      ]),
    );
    const statements = message.extensionRanges.flatMap((all) =>
      this.#normal ? all.ranges.map((range) => ({ ...all, ranges: [range] })) : all,
    );
    const ranges = this.#ordered(statements, ({ ranges }) => ranges[0]?.first ?? 0).map(({ ranges, options }) =>
      this.#statement(
        `extensions ${ranges.map((range) => rangeText(range, FIELD_NUMBER_MAX)).join(', ')}`,
        options,
        scope,
      ),
    );
    return this.#block(head, [
      this.#reserved(message, FIELD_NUMBER_MAX),
      this.#options(message, scope),
      fields(undefined, false),
      oneofs,
      fields(undefined, true),
      ranges,
      this.#extensions(message, scope),
      this.#types(message, scope),
    ]);
  }

  #field({ label, type, keyType, name, number, options, group }: FieldDeclaration, scope: Scope): Item {
    const start = label === undefined ? '' : `${label} `;
    if (group !== undefined)
      return this.#message(
        this.#statement(`${start}group ${group.name} = ${number}`, options, scope, ''),
        group,
        scope,
      );
    const written = keyType === undefined ? this.#type(type, scope) : `map<${keyType}, ${this.#type(type, scope)}>`;
    const ordered = sortedBy(options, (option) => ['default', 'json_name'].indexOf(option.name));
    return this.#statement(`${start}${written} ${name} = ${number}`, ordered, scope);
  }

  #extensions({ extensions }: Container, scope: Scope): Item[] {
    const blocks = new Map<string, { readonly extendee: string; readonly fields: FieldDeclaration[] }>();
    let count = 0;
    for (const field of extensions) {
      if (field.opensBlock && !this.#normal) count++;
      const extendee = this.#type(field.extendee ?? '', scope);
      getOrCreate(blocks, `${count} ${extendee}`, () => ({ extendee, fields: [] })).fields.push(field);
    }
    return Array.from(blocks.values(), ({ extendee, fields }) =>
      this.#block(`extend ${extendee}`, [
        this.#ordered(fields, ({ number }) => number).map((one) => this.#field(one, scope)),
      ]),
    );
  }

  #enum(declaration: EnumDeclaration, scope: Scope): Item {
    // The first value is the default.
    const first = declaration.values[0]?.number;
    const byName = this.#ordered(declaration.values, ({ name }) => name);
    const values = this.#ordered(byName, ({ number }) => (number === first ? Number.NEGATIVE_INFINITY : number));
    const statements = values.map(({ name, number, options }) =>
      this.#statement(`${name} = ${number}`, options, scope),
    );
    return this.#block(`enum ${declaration.name}`, [
      [...this.#reserved(declaration, INT32_MAX), ...this.#options(declaration, scope), ...statements],
    ]);
  }

  #method(method: MethodDeclaration, scope: Scope): Item {
    const [input, output] = [method.input, method.output].map(
      ({ isStream, type }) => `${isStream ? 'stream ' : ''}${this.#type(type, scope)}`,
    );
    const head = `rpc ${method.name} (${input}) returns (${output})`;
    return method.options.length === 0 ? `${head};` : this.#block(head, [this.#options(method, scope)], '};');
  }

  #reserved(owner: Reservations, max: number): Item[] {
    const { ranges, names } = reservedBy(owner);
    const single = [...sortedBy(ranges, ({ first }) => first), ...names.sort()].map((one) => [one]);
    return (this.#normal ? single : owner.reserved).map((parts) => {
      const texts = parts.map((part) =>
        typeof part === 'string' ? stringText(utf8Encode(part)) : rangeText(part, max),
      );
      return `reserved ${texts.join(', ')};`;
    });
  }

  #options({ options }: Declaration, scope: Scope): Item[] {
    return (this.#normal?.(options, scope) ?? options).map(({ name, value }) => () => {
      this.#value(`option ${name} = `, value);
      this.#lines.add(';\n');
    });
  }

  #statement(head: string, given: readonly Option[], scope: Scope, end = ';\n'): Item {
    return () => {
      const options = this.#normal?.(given, scope) ?? given;
      const [first, second] = options;
      if (first === undefined) this.#lines.add(head);
      else if (second === undefined) this.#value(`${head} [${first.name} = `, first.value);
      else this.#list(`${head} [`, options, ' = ');
      this.#lines.add(first === undefined ? end : `]${end}`);
    };
  }

  #value(before: string, value: OptionValue): void {
    if (value.kind === 'word') this.#lines.add(before + value.text);
    else if (value.kind === 'string') this.#lines.add(before + stringText(value.bytes));
    else {
      if (value.kind === 'message') this.#list(`${before}{`, folded(value.entries), ': ');
      else
        this.#list(
          `${before}[`,
          value.items.map((item) => ({ name: '', value: item })),
          '',
        );
      this.#lines.add(value.kind === 'message' ? '}' : ']');
    }
  }

  #list(opening: string, entries: readonly Option[], sign: string): void {
    this.#lines.add(`${opening}\n`);
    this.#lines.indented(() => {
      for (const [index, { name, value }] of entries.entries()) {
        this.#value(name + sign, value);
        this.#lines.add(index < entries.length - 1 ? ',\n' : '\n');
      }
    });
  }

  #block(head: Item, sections: readonly (readonly Item[])[], end = '}'): Item {
    return () => {
      if (typeof head === 'string') this.#lines.add(head);
      else head();
      this.#lines.add(' {');
      for (const section of sections.filter(({ length }) => length > 0)) {
        this.#lines.add('\n');
        this.#lines.indented(() => this.#print(section));
      }
      this.#print([end]);
    };
  }

  #print(items: readonly Item[]): void {
    for (const item of items) {
      if (typeof item === 'string') this.#lines.add(`${item}\n`);
      else item();
    }
  }

  #type(name: string, scope: Scope): string {
    return this.#normal ? (scalarOf(name) ?? scope.absolute(name)) : name;
  }

  #ordered<T>(items: readonly T[], keyOf: (item: T) => string | number): readonly T[] {
    return this.#normal ? sortedBy(items, keyOf) : items;
  }
}

/** The characters 7 to 13 have letters. */
function stringText(bytes: Uint8Array): string {
  const short = (found: string, octal?: string): string =>
    octal ? `\\${'abtnvfr'[Number.parseInt(octal, 8) - 7]}` : found;
  return `"${escaped(bytes, true)
    .replace(/\\(?:(007|01[0-5])|.)/g, short)
    .replaceAll("'", "\\'")}"`;
}
