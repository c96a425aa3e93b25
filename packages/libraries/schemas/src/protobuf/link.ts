/** Loads the imports of a file, resolves the names of types, and checks the rules that the grammar does not cover. */

import { quoted } from '@moldau/base';
import { SchemaError } from '../errors.ts';
import { inReference } from '../schema-text.ts';
import { BUILT_IN_FILES } from './built-in-files.ts';
import {
  type Container,
  camelName,
  type EnumDeclaration,
  FIELD_NUMBER_MAX,
  type FieldDeclaration,
  type FileDeclaration,
  type MessageDeclaration,
  type NumberRange,
  optionWord,
} from './declarations.ts';
import { entryMessage, entryName } from './map-entries.ts';
import { parseText } from './parse-text.ts';
import { Scope } from './scope.ts';
import { textOf } from './tokens.ts';
import {
  addField,
  DELIMITED,
  type ProtoEnum,
  type ProtoField,
  type ProtoMessage,
  type ProtoType,
  SCALARS,
  scalarOf,
} from './types.ts';

/** A file with its types. */
export interface ProtoFile {
  readonly declaration: FileDeclaration;
  /** Its package. */
  readonly scope: Scope;
  /** Its top-level messages. */
  readonly messages: readonly ProtoMessage[];
  /** The extensions of all loaded files. */
  readonly extensions: readonly { readonly extendee: string; readonly field: ProtoField }[];
}

interface Loaded {
  readonly path: string | undefined;
  readonly file: FileDeclaration;
  readonly imports: Set<Loaded>;
  /** The imports that it passes on. */
  readonly exports: Loaded[];
}

/** Where a name is used. */
interface Site {
  readonly scope: Scope;
  readonly file: FileDeclaration;
  readonly visible: ReadonlySet<FileDeclaration>;
}

/** Links a file. `load` returns the reference of a path. @throws SchemaError */
export function link(file: FileDeclaration, load: (path: string) => FileDeclaration | undefined): ProtoFile {
  const files = loadAll(file, load);
  const root = new Scope();
  const extensions: { extendee: string; field: ProtoField }[] = [];
  const within = <T>({ path }: Loaded, work: () => T): T => (path === undefined ? work() : inReference(path, work));
  const packageOf = ({ name }: FileDeclaration): Scope =>
    name === '' ? root : name.split('.').reduce((scope, part) => scope.define(part, undefined), root);
  const [messages = []] = files.map((one) =>
    within(one, () => define(one.file, packageOf(one.file), one.file, BUILT_IN_FILES.has(one.path ?? ''))),
  );
  const sites = files.map((one) => ({
    one,
    site: { scope: packageOf(one.file), file: one.file, visible: visibleFrom(one) },
  }));
  for (const { one, site } of sites) within(one, () => linkFields(one.file.messages, site));
  for (const { one, site } of sites) within(one, () => checkServices(site));
  for (const { one, site } of sites) within(one, () => linkExtensions(one.file, site, extensions));
  return { declaration: file, scope: packageOf(file), messages, extensions };
}

function loadAll(file: FileDeclaration, load: (path: string) => FileDeclaration | undefined): Loaded[] {
  const files = new Map<string | undefined, Loaded>();
  const add = (path: string | undefined, found: FileDeclaration): Loaded => {
    const loaded = { path, file: found, imports: new Set<Loaded>(), exports: [] };
    files.set(path, loaded);
    return loaded;
  };
  const imported = (path: string): FileDeclaration => {
    const text = BUILT_IN_FILES.get(path);
    const found = text === undefined ? inReference(path, () => load(path)) : parseText(text);
    if (found === undefined)
      throw new SchemaError(`The import ${quoted(path)} is unknown. Add a reference with this name.`);
    return found;
  };
  add(undefined, file);
  for (const importer of files.values()) {
    for (const { path, kind } of importer.file.imports) {
      const loaded = files.get(path) ?? add(path, imported(path));
      if (kind === 'public' && !importer.imports.has(loaded)) importer.exports.push(loaded);
      importer.imports.add(loaded);
    }
  }
  return [...files.values()];
}

function visibleFrom({ file, imports }: Loaded): Set<FileDeclaration> {
  const visible = new Set(imports);
  for (const { exports } of visible) for (const passed of exports) visible.add(passed);
  return new Set([file, ...Array.from(visible, (loaded) => loaded.file)]);
}

/** Adds the names of a file or message, and returns its messages. */
function define(container: Container, scope: Scope, file: FileDeclaration, isBuiltIn: boolean): ProtoMessage[] {
  const defineMessage = (declaration: MessageDeclaration, around: Scope): ProtoMessage => {
    const own = around.define(declaration.name, file);
    const nested = define(declaration, own, file, isBuiltIn);
    for (const { name } of [...declaration.fields, ...declaration.oneofs]) own.define(name, file);
    for (const entry of entriesOf(declaration, file)) defineMessage(entry, own);
    const lists = { fields: [], byNumber: new Map(), byName: new Map(), required: [] };
    own.type = { kind: 'message', name: own.name, declaration, isBuiltIn, nested, ...lists };
    return own.type;
  };
  for (const declaration of container.enums) {
    const own = scope.define(declaration.name, file);
    own.type = enumOf(declaration, own.name, file);
    // The values of an enum are its siblings, not its children.
    for (const { name } of declaration.values) scope.define(name, file);
  }
  for (const { name } of [...container.extensions, ...(container === file ? file.services : [])])
    scope.define(name, file);
  return container.messages.map((declaration) => defineMessage(declaration, scope));
}

function entriesOf({ fields }: MessageDeclaration, { syntax }: FileDeclaration): MessageDeclaration[] {
  return fields.filter(({ keyType }) => keyType !== undefined).map((field) => entryMessage(field, syntax));
}

function enumOf(declaration: EnumDeclaration, name: string, { syntax }: FileDeclaration): ProtoEnum {
  const [first] = declaration.values;
  if (first === undefined) throw invalid(name, 'An enum needs a value.');
  if (syntax === 'proto3' && first.number !== 0) throw invalid(name, 'In proto3 the first value of an enum must be 0.');
  const names = new Map<number, string>();
  const isReserved = reservations(declaration.reserved, declaration.reservedNames);
  const allowsAlias = optionWord(declaration, 'allow_alias') === 'true';
  for (const value of declaration.values) {
    if (value.number !== (value.number | 0))
      throw invalid(name, `The number of ${quoted(value.name)} has more than 32 bits.`);
    if (isReserved(value)) throw invalid(name, `The name or number of ${quoted(value.name)} is reserved.`);
    if (!names.has(value.number)) names.set(value.number, value.name);
    else if (!allowsAlias)
      throw invalid(name, `The number ${value.number} is used twice. Set allow_alias, or change it.`);
  }
  const numbers = new Map(declaration.values.map((value) => [value.name, value.number]));
  return { kind: 'enum', name, names, numbers, first: first.name };
}

function checkServices(site: Site): void {
  for (const { name, methods } of site.file.services) {
    for (const { type } of methods.flatMap(({ input, output }) => [input, output])) messageOf(type, site, name);
  }
}

function linkFields(messages: readonly MessageDeclaration[], around: Site): void {
  for (const { name } of messages) {
    const scope = around.scope.child(name);
    if (scope?.type?.kind !== 'message') continue;
    const message = scope.type;
    const { declaration } = message;
    const site = { ...around, scope };
    linkFields([...declaration.messages, ...entriesOf(declaration, site.file)], site);
    const isReserved = reservations(
      [...declaration.reserved, ...declaration.extensionRanges],
      declaration.reservedNames,
    );
    for (const field of declaration.fields) {
      if (isReserved(field)) throw invalid(message.name, `The name or number of ${quoted(field.name)} is reserved.`);
      linkField(field, field.name, message, site);
    }
  }
}

function linkExtensions(container: Container, site: Site, all: { extendee: string; field: ProtoField }[]): void {
  for (const field of container.extensions) {
    const name = site.scope.child(field.name)?.name ?? field.name;
    const message = messageOf(field.extendee ?? '', site, name);
    all.push({ extendee: message.name, field: linkField(field, `[${name}]`, message, site) });
  }
  for (const message of container.messages)
    linkExtensions(message, { ...site, scope: site.scope.child(message.name) ?? site.scope }, all);
}

function linkField(declaration: FieldDeclaration, name: string, message: ProtoMessage, site: Site): ProtoField {
  const { number, keyType, oneof, options } = declaration;
  const place = `${message.name}.${name}`;
  if (number < 1 || number > FIELD_NUMBER_MAX || (number >= 19_000 && number < 20_000))
    throw invalid(place, `The number of a field is 1 to ${FIELD_NUMBER_MAX}, but not 19000 to 19999.`);
  const other = message.byNumber.get(number);
  if (other !== undefined) throw invalid(place, `The field ${quoted(other.name)} already has the number ${number}.`);
  if (keyType !== undefined && !isKeyType(keyType))
    throw invalid(place, 'The key of a map is an integer, a bool or a string.');
  const isProto3 = site.file.syntax === 'proto3';
  if (isProto3 && options.some((option) => option.name === 'default')) throw invalid(place, 'proto3 has no defaults.');
  const type = typeOf(keyType === undefined ? declaration.type : entryName(declaration.name), site, place);
  const wire = type.kind === 'message' ? DELIMITED : type.kind === 'enum' ? 0 : SCALARS[type.kind].wire;
  const hasPresence = type.kind === 'message' || (oneof ?? declaration.extendee) !== undefined;
  const isMap = keyType !== undefined || (declaration.label === 'repeated' && isEntry(type));
  const label = isMap ? 'map' : (declaration.label ?? (hasPresence ? 'optional' : 'implicit'));
  const isPacked =
    label === 'repeated' && wire !== DELIMITED && (optionWord(declaration, 'packed') ?? String(isProto3)) === 'true';
  const jsonName = options.find((option) => option.name === 'json_name')?.value;
  const field = { name, number, declaration, type, label, oneof, wire, isPacked } as const;
  return addField(message, field, jsonName?.kind === 'string' ? textOf(jsonName.bytes) : camelName(name));
}

function isKeyType(name: string): boolean {
  return scalarOf(name) !== undefined && !['float', 'double', 'bytes'].includes(name);
}

/** Whether a type is the written-out message of a map's entries. */
function isEntry(type: ProtoType): boolean {
  if (type.kind !== 'message' || optionWord(type.declaration, 'map_entry') !== 'true') return false;
  const [key, value, other] = type.declaration.fields;
  const isSingle = (field: FieldDeclaration | undefined, name: string): boolean =>
    field?.name === name && field.label !== 'repeated' && (field.keyType ?? field.oneof) === undefined;
  return isSingle(key, 'key') && isSingle(value, 'value') && other === undefined && isKeyType(key?.type ?? '');
}

function typeOf(name: string, { scope, visible }: Site, place: string): ProtoType {
  const kind = scalarOf(name);
  if (kind !== undefined) return { kind };
  const found = scope.resolve(name);
  if (found?.type === undefined || found.file === undefined)
    throw invalid(place, `The type ${quoted(name)} is not defined. Check its name and the imports.`);
  if (!visible.has(found.file))
    throw invalid(place, `The type ${quoted(name)} is in a file that this one does not import.`);
  return found.type;
}

function messageOf(name: string, site: Site, place: string): ProtoMessage {
  const type = typeOf(name, site, place);
  if (type.kind !== 'message') throw invalid(place, `The type ${quoted(name)} is not a message.`);
  return type;
}

/** Returns a test of names and numbers. It searches the ranges by halves, because there can be as many as fields. */
function reservations(
  ranges: readonly NumberRange[],
  names: readonly string[],
): (of: { name: string; number: number }) => boolean {
  const reservedNames = new Set(names);
  let reach = Number.NEGATIVE_INFINITY;
  const sorted = ranges
    .toSorted((a, b) => a.first - b.first)
    .map(({ first, last }) => {
      reach = Math.max(reach, last);
      return { first, reach };
    });
  return ({ name, number }) => {
    let [low, high] = [0, sorted.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((sorted[middle]?.first ?? 0) <= number) low = middle + 1;
      else high = middle;
    }
    return reservedNames.has(name) || number <= (sorted[low - 1]?.reach ?? Number.NEGATIVE_INFINITY);
  };
}

function invalid(place: string, problem: string): SchemaError {
  return new SchemaError(`${place}: ${problem}`);
}
