/**
 * Loads the imports of a file, resolves the names of types, and checks the rules that the grammar does not cover.
 * Confluent's registry checks hardly any of these rules. So a broken one is an error only in a new file, and else a gap.
 */

import { quoted } from '@moldau/base';
import { SchemaError } from '../errors.ts';
import { GAPS_MAX } from '../limits.ts';
import { inReference } from '../schema-text.ts';
import { BUILT_IN_FILES, builtInFile, isBuiltInFile } from './built-in-files.ts';
import {
  type Container,
  camelName,
  type EnumDeclaration,
  emptyMessage,
  FIELD_NUMBER_MAX,
  type FieldDeclaration,
  type FileDeclaration,
  type MessageDeclaration,
  type NumberRange,
  optionWord,
  type Reservations,
  reservedBy,
} from './declarations.ts';
import { entryName, impliedMessages } from './map-entries.ts';
import { Scope } from './scope.ts';
import { textOf } from './tokens.ts';
import {
  addField,
  DELIMITED,
  GROUP_START,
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
  readonly gaps: readonly string[];
}

interface Loaded {
  readonly path: string | undefined;
  readonly file: FileDeclaration;
  readonly imports: Set<Loaded>;
  /** The imports that it passes on. */
  readonly exports: Loaded[];
  /** The imports without a reference. Often they only declare options. */
  readonly unknown: string[];
}

/** Where a name is used. */
interface Site extends Loaded {
  readonly scope: Scope;
  readonly visible: ReadonlySet<FileDeclaration>;
  /** Reports a broken rule. `isShared`: it is broken by files that may each be right alone. */
  flaw(place: string, problem: string, isShared?: boolean): undefined;
}

/** Links a file. `load` returns the reference of a path. @throws SchemaError */
export function link(
  file: FileDeclaration,
  load: (path: string) => FileDeclaration | undefined,
  isRegistered = false,
): ProtoFile {
  const root = new Scope();
  let builtIn: Scope | undefined;
  root.builtIn = () => (builtIn ??= linkBuiltIn([...BUILT_IN_FILES.keys()]));
  const extensions: { extendee: string; field: ProtoField }[] = [];
  const gaps: string[] = [];
  const packageOf = ({ name }: FileDeclaration): Scope =>
    name === '' ? root : name.split('.').reduce((scope, part) => scope.define(part, undefined), root);
  const sites = loadAll(file, load).map(
    (one): Site => ({
      ...one,
      scope: packageOf(one.file),
      visible: visibleFrom(one),
      flaw(place, problem, isShared) {
        const message = `${one.path === undefined ? '' : `Reference ${quoted(one.path)}: `}${place}: ${problem}`;
        if (!isRegistered && (isShared || one.path === undefined)) throw new SchemaError(message);
        if (gaps.length < GAPS_MAX) gaps.push(message);
      },
    }),
  );
  const [messages = []] = sites.map((site) => define(site.file, site));
  for (const site of sites) linkFields(site.file.messages, site);
  for (const site of sites) checkServices(site);
  for (const site of sites) linkExtensions(site.file, site, extensions);
  return { declaration: file, scope: packageOf(file), messages, extensions, gaps };
}

/** Returns the root scope of built-in files. Each call makes new types, because extensions change them. */
export function linkBuiltIn(paths: readonly string[]): Scope {
  const imports = paths.map((path) => ({ path, kind: undefined }));
  return link({ ...emptyMessage(''), syntax: 'proto3', statesSyntax: true, imports, services: [] }, () => undefined)
    .scope;
}

function loadAll(file: FileDeclaration, load: (path: string) => FileDeclaration | undefined): Loaded[] {
  const files = new Map<string | undefined, Loaded>();
  const add = (path: string | undefined, found: FileDeclaration): Loaded => {
    const loaded = { path, file: found, imports: new Set<Loaded>(), exports: [], unknown: [] };
    files.set(path, loaded);
    return loaded;
  };
  const imported = (path: string): Loaded | undefined => {
    const found = builtInFile(path) ?? inReference(path, () => load(path));
    return found && add(path, found);
  };
  add(undefined, file);
  for (const importer of files.values()) {
    for (const { path, kind } of importer.file.imports) {
      const loaded = files.get(path) ?? imported(path);
      if (loaded === undefined) {
        importer.unknown.push(path);
        continue;
      }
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
function define(container: Container, site: Site): ProtoMessage[] {
  const { file } = site;
  const messages = container.messages.map((declaration) => defineMessage(declaration, site));
  for (const declaration of container.enums) {
    const own = defineName(declaration.name, site);
    own.type ??= enumOf(declaration, own.name, site);
    // For `protoc` the values are siblings of their enum. For Confluent, two enums can both have `UNKNOWN`.
    const values = { ...site, scope: new Scope(site.scope.name) };
    for (const { name } of declaration.values) defineName(name, values);
  }
  for (const { name } of [...container.extensions, ...(container === file ? file.services : [])])
    defineName(name, site);
  return messages;
}

/** Of two messages with one name, the first counts. */
function defineMessage(declaration: MessageDeclaration, around: Site): ProtoMessage {
  const scope = defineName(declaration.name, around);
  if (scope.type?.kind === 'message') return scope.type;
  const site = { ...around, scope };
  const nested = define(declaration, site);
  const implied = impliedMessages(declaration, site.file.syntax);
  for (const one of implied) defineMessage(one, site);
  for (const { name } of [...declaration.fields, ...declaration.oneofs]) defineName(name, site);
  const lists = { fields: [], byNumber: new Map(), byName: new Map(), required: [], unreadable: new Set<number>() };
  const isBuiltIn = BUILT_IN_FILES.has(site.path ?? '');
  scope.type = { kind: 'message', name: scope.name, declaration, isBuiltIn, nested, implied, ...lists };
  return scope.type;
}

function defineName(name: string, { scope, file, flaw }: Site): Scope {
  const known = scope.child(name);
  const own = scope.define(name, file);
  if (known !== undefined) flaw(own.name, `The name ${quoted(own.name)} is defined twice.`, known.file !== file);
  if (/\W/.test(name)) flaw(own.name, 'A name has only letters, digits and _.');
  return own;
}

function enumOf(declaration: EnumDeclaration, name: string, site: Site): ProtoEnum {
  const [first] = declaration.values;
  if (first === undefined) site.flaw(name, 'An enum needs a value.');
  const names = new Map<number, string>();
  const isReserved = reservations(declaration, []);
  const allowsAlias = optionWord(declaration, 'allow_alias') === 'true';
  for (const value of declaration.values) {
    if (value.number !== (value.number | 0))
      site.flaw(name, `The number of ${quoted(value.name)} has more than 32 bits.`);
    if (isReserved(value)) site.flaw(name, `The name or number of ${quoted(value.name)} is reserved.`);
    if (!names.has(value.number)) names.set(value.number, value.name);
    else if (!allowsAlias) site.flaw(name, `The number ${value.number} is used twice. Set allow_alias, or change it.`);
  }
  const numbers = new Map(declaration.values.map((value) => [value.name, value.number]));
  return {
    kind: 'enum',
    name,
    names,
    numbers,
    first: (site.file.syntax === 'proto3' ? names.get(0) : first?.name) ?? 0,
  };
}

function checkServices(site: Site): void {
  for (const { name, methods } of site.file.services) {
    for (const { type } of methods.flatMap(({ input, output }) => [input, output])) messageOf(type, site, name);
  }
}

function linkFields(messages: readonly MessageDeclaration[], around: Site): void {
  for (const declaration of messages) {
    const scope = around.scope.child(declaration.name);
    if (scope?.type?.kind !== 'message' || scope.type.declaration !== declaration) continue;
    const message = scope.type;
    const site = { ...around, scope };
    linkFields([...declaration.messages, ...message.implied], site);
    const isReserved = reservations(
      declaration,
      declaration.extensionRanges.flatMap(({ ranges }) => ranges),
    );
    for (const field of declaration.fields) {
      if (isReserved(field)) site.flaw(message.name, `The name or number of ${quoted(field.name)} is reserved.`);
      if (linkField(field, field.name, message, site) === undefined) message.unreadable.add(field.number);
    }
  }
}

function linkExtensions(container: Container, site: Site, all: { extendee: string; field: ProtoField }[]): void {
  for (const field of container.extensions) {
    const name = site.scope.child(field.name)?.name ?? field.name;
    const message = messageOf(field.extendee ?? '', site, name);
    const linked = message && linkField(field, `[${name}]`, message, site);
    if (message && linked) all.push({ extendee: message.name, field: linked });
  }
  for (const message of container.messages)
    linkExtensions(message, { ...site, scope: site.scope.child(message.name) ?? site.scope }, all);
}

function linkField(
  declaration: FieldDeclaration,
  name: string,
  message: ProtoMessage,
  site: Site,
): ProtoField | undefined {
  const { number, keyType, oneof, options } = declaration;
  const place = `${message.name}.${name}`;
  if (number < 1 || number > FIELD_NUMBER_MAX || (number >= 19_000 && number < 20_000))
    site.flaw(place, `The number of a field is 1 to ${FIELD_NUMBER_MAX}, but not 19000 to 19999.`);
  const other = message.byNumber.get(number);
  if (other !== undefined)
    return site.flaw(
      place,
      `The field ${quoted(other.name)} already has the number ${number}.`,
      declaration.extendee !== undefined,
    );
  // Both have been reported.
  if (number < 1 || number > FIELD_NUMBER_MAX || message.byName.get(name)?.name === name) return undefined;
  if (keyType !== undefined && !isKeyType(keyType))
    site.flaw(place, 'The key of a map is an integer, a bool or a string.');
  const isProto3 = site.file.syntax === 'proto3';
  if (isProto3 && options.some((option) => option.name === 'default')) site.flaw(place, 'proto3 has no defaults.');
  const type = typeOf(keyType === undefined ? declaration.type : entryName(declaration.name), site, place);
  if (type === undefined) return undefined;
  const framing = declaration.group === undefined ? DELIMITED : GROUP_START;
  const wire = type.kind === 'message' ? framing : type.kind === 'enum' ? 0 : SCALARS[type.kind].wire;
  const hasPresence = type.kind === 'message' || (oneof ?? declaration.extendee) !== undefined;
  const isMap = keyType !== undefined || (declaration.label === 'repeated' && isEntry(type));
  const label = isMap ? 'map' : (declaration.label ?? (hasPresence ? 'optional' : 'implicit'));
  const isPacked =
    label === 'repeated' && wire !== framing && (optionWord(declaration, 'packed') ?? String(isProto3)) === 'true';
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

function typeOf(
  name: string,
  { scope, visible, unknown: [unknown], flaw }: Site,
  place: string,
): ProtoType | undefined {
  const kind = scalarOf(name);
  if (kind !== undefined) return { kind };
  const { type, file } = scope.find(name) ?? {};
  if (type === undefined || file === undefined) {
    const advice =
      unknown === undefined
        ? 'Check its name and the imports.'
        : `The import ${quoted(unknown)} is unknown. Add a reference with this name.`;
    return flaw(place, `The type ${quoted(name)} is not defined. ${advice}`, unknown !== undefined);
  }
  if (!visible.has(file) && !isBuiltInFile(file))
    flaw(place, `The type ${quoted(name)} is in a file that this one does not import.`);
  return type;
}

function messageOf(name: string, site: Site, place: string): ProtoMessage | undefined {
  const type = typeOf(name, site, place);
  return type === undefined || type.kind === 'message'
    ? type
    : site.flaw(place, `The type ${quoted(name)} is not a message.`);
}

/** Returns a test of names and numbers. It searches the ranges by halves, because there can be as many as fields. */
function reservations(
  owner: Reservations,
  more: readonly NumberRange[],
): (of: { name: string; number: number }) => boolean {
  const { ranges, names } = reservedBy(owner);
  const reservedNames = new Set(names);
  let reach = Number.NEGATIVE_INFINITY;
  const sorted = [...ranges, ...more]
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
