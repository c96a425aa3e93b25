/** The grammar of the language specifications of proto2 and proto3. Comments are dropped. */

import { INT32_MAX, quoted } from '@moldau/base';
import {
  type Container,
  type Declaration,
  type EnumDeclaration,
  emptyMessage,
  FIELD_NUMBER_MAX,
  type FieldDeclaration,
  type FileDeclaration,
  type MessageDeclaration,
  type MethodDeclaration,
  NESTING_MAX,
  type NumberRange,
  type Option,
  type OptionValue,
  type Reservations,
  type ServiceDeclaration,
} from './declarations.ts';
import { Tokens, textOf } from './tokens.ts';

const LABELS = ['optional', 'required', 'repeated'] as const;

/** Parses the text of a .proto file. A registered one may break the rules that Confluent's parser lacks. @throws SchemaError */
export function parseText(text: string, isRegistered = false): FileDeclaration {
  return new Parser(text, isRegistered).file();
}

class Parser {
  readonly #tokens: Tokens;
  #syntax: 'proto2' | 'proto3' = 'proto2';
  readonly #isStrict: boolean;

  constructor(text: string, isRegistered: boolean) {
    this.#isStrict = !isRegistered;
    this.#tokens = new Tokens(text);
  }

  file(): FileDeclaration {
    const tokens = this.#tokens;
    const statesSyntax = /^syntax$/.test(tokens.next);
    this.#header();
    const lists = { options: [], imports: [], messages: [], enums: [], extensions: [], services: [] };
    const file: FileDeclaration = { name: '', syntax: this.#syntax, statesSyntax, ...lists };
    let name = '';
    while (tokens.next !== '') {
      if (tokens.takes(';') || this.#option(file) || this.#member(file, 0)) continue;
      if (tokens.takes('service')) file.services.push(this.#service());
      else if (/^import$/.test(tokens.next)) {
        tokens.take();
        const kind = (['public', 'weak'] as const).find((word) => tokens.takes(word));
        file.imports.push({ kind, path: textOf(tokens.string()) });
        tokens.expect(';');
      } else if (name === '' && tokens.takes('package')) {
        name = tokens.dottedName();
        if (name.startsWith('.') || name.split('.').length > NESTING_MAX)
          throw tokens.error(`A package has 1 to ${NESTING_MAX} names with dots between them.`);
        tokens.expect(';');
      } else throw tokens.unexpected('message, enum, import, option, service or extend');
    }
    return { ...file, name };
  }

  #header(): void {
    const tokens = this.#tokens;
    if (tokens.next === 'edition') throw tokens.error('Editions are not supported. Use syntax = "proto3".');
    if (!tokens.takes('syntax')) return;
    tokens.expect('=');
    const syntax = textOf(tokens.string());
    if (syntax !== 'proto2' && syntax !== 'proto3')
      throw tokens.error(`The syntax must be proto2 or proto3, not ${quoted(syntax)}.`);
    this.#syntax = syntax;
    tokens.expect(';');
  }

  /** Reads a message, an enum or extensions, if one of them is next. */
  #member(container: Container, depth: number): boolean {
    const tokens = this.#tokens;
    if (tokens.takes('message')) container.messages.push(this.#message(tokens.name(), depth));
    else if (tokens.takes('enum')) container.enums.push(this.#enum());
    else if (tokens.takes('extend')) {
      const extendee = tokens.dottedName();
      const { extensions } = container;
      const start = extensions.length;
      this.#body(undefined, () =>
        extensions.push({ ...this.#field({ extendee }, depth), opensBlock: extensions.length === start }),
      );
    } else return false;
    return true;
  }

  #message(name: string, depth: number): MessageDeclaration {
    const tokens = this.#tokens;
    if (depth >= NESTING_MAX) throw tokens.error(`Messages are nested more than ${NESTING_MAX} levels deep.`);
    const message = emptyMessage(name);
    this.#body(message, () => {
      if (this.#member(message, depth + 1)) return;
      if (tokens.takes('reserved')) this.#reserved(message, FIELD_NUMBER_MAX);
      else if (tokens.takes('extensions')) {
        const ranges = this.#list(() => this.#range(FIELD_NUMBER_MAX));
        message.extensionRanges.push({ ranges, options: this.#endWithOptions() });
      } else if (tokens.takes('oneof')) {
        const oneof = { name: tokens.name(), options: [] };
        const before = message.fields.length;
        this.#body(oneof, () => message.fields.push(this.#field({ oneof: oneof.name }, depth)));
        if (message.fields.length === before && this.#isStrict)
          throw tokens.error(`The oneof ${quoted(oneof.name)} has no field.`);
        message.oneofs.push(oneof);
      } else message.fields.push(this.#field({}, depth));
    });
    return message;
  }

  #field(
    { oneof, extendee }: { readonly oneof?: string; readonly extendee?: string },
    depth: number,
  ): FieldDeclaration {
    const tokens = this.#tokens;
    const label = LABELS.find((word) => tokens.takes(word));
    let type = tokens.dottedName();
    let keyType: string | undefined;
    const isGroup = type === 'group';
    if (isGroup && (extendee !== undefined || (this.#syntax === 'proto3' && this.#isStrict)))
      throw tokens.error('Groups are not supported in proto3 or as extensions. Use a nested message.');
    if (type === 'map' && tokens.takes('<')) {
      keyType = tokens.name();
      tokens.expect(',');
      type = tokens.dottedName();
      tokens.expect('>');
      if (label !== undefined || (this.#isStrict && (oneof ?? extendee) !== undefined))
        throw tokens.error('A map cannot have a label, be in a oneof, or be an extension.');
    }
    if (label !== undefined && oneof !== undefined) throw tokens.error(`A field of a oneof cannot be ${label}.`);
    if (label === 'required' && this.#syntax === 'proto3') throw tokens.error('proto3 has no required fields.');
    if (this.#syntax === 'proto2' && (label ?? oneof ?? keyType) === undefined)
      throw tokens.error(
        'In proto2 a field is optional, required or repeated. For proto3, begin with syntax = "proto3";',
      );
    const name = tokens.name();
    tokens.expect('=');
    const number = tokens.integer();
    const field = { name, number, label, type, keyType, oneof, extendee, options: this.#inBrackets() };
    if (isGroup) return { ...field, name: name.toLowerCase(), type: name, group: this.#message(name, depth + 1) };
    tokens.expect(';');
    return field;
  }

  #enum(): EnumDeclaration {
    const tokens = this.#tokens;
    const declaration: EnumDeclaration = {
      name: tokens.name(),
      options: [],
      values: [],
      reserved: [],
    };
    this.#body(declaration, () => {
      if (tokens.takes('reserved')) this.#reserved(declaration, INT32_MAX);
      else {
        const name = tokens.name();
        tokens.expect('=');
        declaration.values.push({ name, number: tokens.integer(), options: this.#endWithOptions() });
      }
    });
    return declaration;
  }

  #service(): ServiceDeclaration {
    const tokens = this.#tokens;
    const service: ServiceDeclaration = { name: tokens.name(), options: [], methods: [] };
    const side = (word: string): MethodDeclaration['input'] => {
      if (word !== '') tokens.expect(word);
      tokens.expect('(');
      const found = { isStream: tokens.takes('stream'), type: tokens.dottedName() };
      tokens.expect(')');
      return found;
    };
    this.#body(service, () => {
      tokens.expect('rpc');
      const method = { name: tokens.name(), options: [], input: side(''), output: side('returns') };
      if (!tokens.takes(';')) this.#body(method, () => tokens.expect('option'));
      service.methods.push(method);
    });
    return service;
  }

  #body(owner: Declaration | undefined, statement: () => void): void {
    const tokens = this.#tokens;
    tokens.expect('{');
    while (!tokens.takes('}')) {
      if (tokens.next === '') throw tokens.unexpected('"}"');
      if (!tokens.takes(';') && !(owner !== undefined && this.#option(owner))) statement();
    }
  }

  #reserved({ reserved }: Reservations, max: number): void {
    const tokens = this.#tokens;
    reserved.push(this.#list(() => (tokens.isAtString ? textOf(tokens.string()) : this.#range(max))));
    tokens.expect(';');
  }

  #range(max: number): NumberRange {
    const tokens = this.#tokens;
    const first = tokens.integer();
    const last = !tokens.takes('to') ? first : tokens.takes('max') ? max : tokens.integer();
    if (this.#isStrict && (last < first || first < -(2 ** 31) || last > max))
      throw tokens.error(`A range goes upward, to at most ${max}.`);
    return { first, last };
  }

  #list<T>(item: () => T): T[] {
    const items = [item()];
    while (this.#tokens.takes(',')) items.push(item());
    return items;
  }

  #option({ options }: Declaration): boolean {
    if (!this.#tokens.takes('option')) return false;
    options.push(this.#assignment());
    this.#tokens.expect(';');
    return true;
  }

  #endWithOptions(): Option[] {
    const options = this.#inBrackets();
    this.#tokens.expect(';');
    return options;
  }

  #inBrackets(): Option[] {
    if (!this.#tokens.takes('[')) return [];
    const options = this.#list(() => this.#assignment());
    this.#tokens.expect(']');
    return options;
  }

  #assignment(): Option {
    const tokens = this.#tokens;
    const parts: string[] = [];
    do {
      if (parts.length >= NESTING_MAX) throw tokens.error(`The name of an option has more than ${NESTING_MAX} parts.`);
      if (!tokens.takes('(')) parts.push(tokens.name());
      else {
        parts.push(`(${tokens.dottedName()})`);
        tokens.expect(')');
      }
    } while (tokens.takes('.'));
    tokens.expect('=');
    return { name: parts.join('.'), value: this.#value(0) };
  }

  #value(depth: number): OptionValue {
    const tokens = this.#tokens;
    if (depth >= NESTING_MAX) throw tokens.error(`An option has more than ${NESTING_MAX} levels.`);
    if (tokens.isAtString) return { kind: 'string', bytes: tokens.string() };
    if (tokens.takes('{')) return this.#aggregate('}', depth);
    if (tokens.takes('<')) return this.#aggregate('>', depth);
    if (tokens.takes('[')) {
      const items: OptionValue[] = [];
      while (!tokens.takes(']')) {
        if (items.length > 0) tokens.expect(',');
        items.push(this.#value(depth + 1));
      }
      return { kind: 'list', items };
    }
    const sign = tokens.takes('-') ? '-' : '';
    if (sign === '') tokens.takes('+');
    if (!/^\.?\w/.test(tokens.next)) throw tokens.unexpected('a value');
    return { kind: 'word', text: sign + (/^[A-Za-z_]/.test(tokens.next) ? tokens.dottedName() : tokens.take()) };
  }

  #aggregate(closing: string, depth: number): OptionValue {
    const tokens = this.#tokens;
    const entries: Option[] = [];
    while (!tokens.takes(closing)) {
      let name = tokens.takes('[') ? `[${tokens.dottedName()}` : tokens.dottedName();
      if (name.startsWith('[')) {
        name += `${tokens.takes('/') ? `/${tokens.dottedName()}` : ''}]`;
        tokens.expect(']');
      }
      tokens.takes(':');
      entries.push({ name, value: this.#value(depth + 1) });
      if (!tokens.takes(',')) tokens.takes(';');
    }
    return { kind: 'message', entries };
  }
}
