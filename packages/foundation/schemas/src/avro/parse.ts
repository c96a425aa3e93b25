/**
 * References come in any order and can refer to one another. So they are read twice: the first pass finds the names, and
 * the second one the types of the fields. So is the schema itself, which can use a name before its definition.
 */

import { type JsonNumbers, quoted, withoutComments } from '@moldau/base';
import { jsonText } from '../data/json-text.ts';
import { isList, isNumeric, isObject, type JsonObject, type JsonValue, kindOf, own } from '../data/json-value.ts';
import { misfitOf, pathTo, pathToAll, Walk } from '../data/walk.ts';
import { SchemaError } from '../errors.ts';
import { COMPARISON_STEPS_MAX, NAME_LENGTH_MAX } from '../limits.ts';
import type { SchemaSource } from '../schema.ts';
import { inReference, schemaJson } from '../schema-text.ts';
import { defaultValue } from './defaults.ts';
import { logicalOf } from './logical.ts';
import {
  type AvroEnum,
  type AvroField,
  type AvroNamed,
  type AvroPrimitiveName,
  type AvroRecord,
  type AvroType,
  type AvroUnion,
  jsonKind,
  namespaceOf,
  shortName,
  typeName,
} from './types.ts';

const PRIMITIVES: readonly AvroPrimitiveName[] = [
  'null',
  'boolean',
  'int',
  'long',
  'float',
  'double',
  'bytes',
  'string',
];
const NAME = /^[\p{L}_][\p{L}\p{Nd}_]*$/u;
const NAMED_ATTRIBUTES = ['type', 'name', 'namespace', 'doc', 'aliases'];

/** A schema, and the named types that its own text defines. */
export interface ParsedAvro {
  readonly root: AvroType;
  readonly defined: ReadonlySet<AvroNamed>;
}

interface Place {
  readonly namespace: string;
  readonly path: string;
}

/** Parses an Avro schema. @throws SchemaError */
export function parseAvro(
  { text, references = [], isRegistered }: SchemaSource,
  numbers?: JsonNumbers<number | bigint>,
): ParsedAvro {
  // Avro's parser for Java allows comments, so files of schemas often begin with a licence.
  const avroJson = (written: string): JsonValue => schemaJson(withoutComments(written), numbers);
  const documents = references.map(({ name, text }) => ({ name, json: inReference(name, () => avroJson(text)) }));
  const json = avroJson(text);
  const ahead = new Parser(new Map());
  ahead.document(json, 'names');
  const parser = new Parser(ahead.types);
  for (const pass of ['names', 'references'] as const) {
    for (const { name, json } of documents) inReference(name, () => parser.document(json, pass));
  }
  const root = parser.document(json, 'schema');
  for (const { first, second, place } of parser.repeated) {
    if (outline(first) !== outline(second))
      throw invalid(place, `The type ${quoted(first.name)} is defined twice. Use its name the second time.`);
  }
  const walk = new Walk(COMPARISON_STEPS_MAX);
  for (const { field, path, isOwn } of parser.defaults) {
    walk.trail.length = 0;
    const misfit = misfitOf(() => {
      field.default = defaultValue(field.type, field.defaultJson ?? null, walk);
    });
    if (misfit !== undefined && isOwn && isRegistered !== true)
      throw new SchemaError(`${path}: The default does not fit the type of the field. ${misfit.reason}`);
  }
  return { root, defined: parser.defined };
}

type Definitions = Map<string, { readonly type: AvroNamed; readonly json: JsonObject }>;

class Parser {
  readonly defined = new Set<AvroNamed>();
  readonly defaults: { readonly field: AvroField; readonly path: string; readonly isOwn: boolean }[] = [];
  readonly repeated: { readonly first: AvroNamed; readonly second: AvroNamed; readonly place: Place }[] = [];
  readonly types: Definitions = new Map();
  /** The schema's own types. Each gets its fields when its definition is reached. */
  readonly #ahead: Definitions;
  #pass: 'names' | 'references' | 'schema' = 'names';

  constructor(ahead: Definitions) {
    this.#ahead = ahead;
  }

  document(json: JsonValue, pass: 'names' | 'references' | 'schema'): AvroType {
    this.#pass = pass;
    return this.#type(json, { namespace: '', path: '$' });
  }

  #type(json: JsonValue | undefined, place: Place): AvroType {
    if (typeof json === 'string') return this.#byName(json, place);
    if (isList(json)) return this.#union(json, place);
    if (!isObject(json)) throw invalid(place, `A type is a name, an object or a list, but this is ${kindOf(json)}.`);
    const kind = own(json, 'type');
    if (typeof kind !== 'string') throw invalid(place, 'The attribute "type" must be the name of a type.');
    if (kind === 'record' || kind === 'error' || kind === 'enum' || kind === 'fixed')
      return this.#named(json, kind, place);
    if (kind === 'array' || kind === 'map') {
      const attribute = kind === 'array' ? 'items' : 'values';
      if (own(json, attribute) === undefined) throw invalid(place, `The ${kind} lacks "${attribute}".`);
      const items = this.#type(json[attribute], { ...place, path: pathToAll(place.path) });
      return { kind, items, properties: without(json, ['type', attribute]) };
    }
    const type = this.#byName(kind, place);
    if ('name' in type) return type;
    const properties = without(json, ['type']);
    return { ...type, properties, logical: logicalOf(type.kind, properties) };
  }

  #byName(name: string, place: Place): AvroType {
    const kind = PRIMITIVES.find((primitive) => primitive === name);
    if (kind !== undefined) return { kind, properties: {}, logical: undefined };
    const find = (types: Definitions) => types.get(fullName(name, place.namespace)) ?? types.get(name);
    const found = find(this.types) ?? (this.#pass === 'schema' ? find(this.#ahead) : undefined);
    if (found !== undefined) return found.type;
    if (this.#pass === 'names') return { kind: 'null', properties: {} };
    throw invalid(place, `The type ${quoted(name)} is not defined. Define it, or add a reference.`);
  }

  #union(list: readonly JsonValue[], place: Place): AvroUnion {
    const branches = list.map((json) => this.#type(json, place));
    const indexes = new Map<string, number>();
    for (const [index, branch] of branches.entries()) {
      if (branch.kind === 'union') throw invalid(place, 'A union cannot contain another union directly.');
      if (indexes.has(typeName(branch)) && this.#pass !== 'names')
        throw invalid(place, `The union has the type ${quoted(typeName(branch))} twice.`);
      indexes.set(typeName(branch), index);
    }
    return {
      kind: 'union',
      branches,
      indexes,
      isChoice: branches.filter(({ kind }) => kind !== 'null').length > 1,
      isAmbiguous: new Set(branches.map(jsonKind)).size < branches.length,
      properties: {},
    };
  }

  #named(json: JsonObject, kind: 'record' | 'error' | 'enum' | 'fixed', place: Place): AvroNamed {
    const name = definedName(json, place);
    const known = this.types.get(name);
    if (known !== undefined && this.defined.has(known.type)) {
      const second = namedType(json, kind, name, place);
      if (second.kind === 'record') this.#fields(second, json, place.path);
      this.repeated.push({ first: known.type, second, place });
      return known.type;
    }
    const isOwn = this.#pass === 'schema';
    const type = (isOwn ? this.#ahead.get(name) : known)?.type ?? namedType(json, kind, name, place);
    if (isOwn) this.defined.add(type);
    if (type !== known?.type) this.types.set(name, { type, json });
    // Two references can define the same type. The first one counts.
    if (type.kind === 'record' && this.types.get(name)?.json === json) this.#fields(type, json, place.path);
    return type;
  }

  #fields(record: AvroRecord, json: JsonObject, path: string): void {
    const namespace = namespaceOf(record.name);
    const list = own(json, 'fields');
    if (!isList(list)) throw invalid({ path }, `The record ${quoted(record.name)} needs the list "fields".`);
    for (const item of list) {
      const field = this.#field(item, { namespace, path });
      if (this.#pass === 'names') continue;
      if (record.fieldsByName.has(field.name))
        throw invalid({ path }, `The record ${quoted(record.name)} has the field ${quoted(field.name)} twice.`);
      record.fields.push(field);
      record.fieldsByName.set(field.name, field);
      if (field.defaultJson !== undefined)
        this.defaults.push({ field, path: pathTo(path, field.name), isOwn: this.#pass === 'schema' });
    }
  }

  #field(json: JsonValue, around: Place): AvroField {
    if (!isObject(json)) throw invalid(around, `A field is an object, but this is ${kindOf(json)}.`);
    const name = checkedName(own(json, 'name'), 'field', around);
    const place = { ...around, path: pathTo(around.path, name) };
    if (own(json, 'type') === undefined) throw invalid(place, 'The field lacks "type".');
    const order = optionalText(json, 'order', place)?.toLowerCase();
    if (order !== undefined && !['ascending', 'descending', 'ignore'].includes(order))
      throw invalid(place, 'The order must be ascending, descending or ignore.');
    return {
      name,
      type: this.#type(json['type'], place),
      aliases: texts(json, 'aliases', place),
      doc: docOf(json),
      order: order === 'ascending' ? undefined : order,
      properties: without(json, ['name', 'type', 'doc', 'default', 'order', 'aliases']),
      defaultJson: own(json, 'default'),
      default: undefined,
    };
  }
}

/** Returns what two definitions of one name must share. Docs and aliases do not count. */
function outline(named: AvroNamed): string {
  const use = (type: AvroType): JsonValue => {
    if ('name' in type) return type.name;
    return type.kind === 'union'
      ? type.branches.map(use)
      : [type.kind, type.properties, 'items' in type && use(type.items)];
  };
  const field = ({ name, type, properties, defaultJson }: AvroField): JsonValue => [
    name,
    use(type),
    properties,
    defaultJson !== undefined && [defaultJson],
  ];
  const body = named.kind === 'record' ? named.fields.map(field) : named.kind === 'enum' ? named.symbols : named.size;
  return jsonText([named.kind, named.properties, body], 'sorted');
}

function namedType(
  json: JsonObject,
  kind: 'record' | 'error' | 'enum' | 'fixed',
  name: string,
  place: Place,
): AvroNamed {
  const aliases = texts(json, 'aliases', place).map((alias) => fullName(alias, namespaceOf(name)));
  const named = { name, aliases, doc: docOf(json) };
  const rest = (...attributes: string[]): JsonObject => without(json, [...NAMED_ATTRIBUTES, ...attributes]);
  if (kind === 'enum') return { kind, ...named, ...symbolsOf(json, place), properties: rest('symbols', 'default') };
  if (kind !== 'fixed') {
    const properties = rest('fields');
    return { kind: 'record', ...named, isError: kind === 'error', fields: [], fieldsByName: new Map(), properties };
  }
  const size = isNumeric(json['size']) ? Number(json['size']) : -1;
  if (!Number.isInteger(size) || size < 0 || size >= 2 ** 31)
    throw invalid(place, `The fixed type ${quoted(name)} needs "size", a number of bytes.`);
  const properties = rest('size');
  return { kind, ...named, size, properties, logical: logicalOf(kind, properties, size) };
}

function symbolsOf(json: JsonObject, place: Place): Pick<AvroEnum, 'symbols' | 'indexes' | 'default'> {
  if (own(json, 'symbols') === undefined) throw invalid(place, 'The enum needs the list "symbols".');
  const symbols = texts(json, 'symbols', place).map((symbol) => checkedName(symbol, 'symbol', place));
  const indexes = new Map(symbols.map((symbol, index) => [symbol, index]));
  const repeated = symbols.find((symbol, index) => indexes.get(symbol) !== index);
  if (repeated !== undefined) throw invalid(place, `The enum has the symbol ${quoted(repeated)} twice.`);
  const fallback = optionalText(json, 'default', place);
  if (fallback !== undefined && !indexes.has(fallback))
    throw invalid(place, `The default ${quoted(fallback)} is not a symbol of the enum.`);
  return { symbols, indexes, default: fallback };
}

function definedName(json: JsonObject, place: Place): string {
  const given = own(json, 'name');
  if (typeof given !== 'string') throw invalid(place, `The ${String(json['type'])} lacks "name".`);
  const name = fullName(given, optionalText(json, 'namespace', place) ?? place.namespace);
  if (name.length > NAME_LENGTH_MAX) throw invalid(place, `A name has more than ${NAME_LENGTH_MAX} characters.`);
  // Java has long accepted any namespace, and connectors make them from names such as `my-server`.
  checkedName(shortName(name), 'type', place);
  if (PRIMITIVES.some((primitive) => primitive === name))
    throw invalid(place, `The name ${quoted(name)} belongs to a primitive type.`);
  return name;
}

function fullName(name: string, namespace: string): string {
  if (name.includes('.')) return name.replace(/^\./, '');
  return namespace === '' ? name : `${namespace}.${name}`;
}

function checkedName(name: JsonValue | undefined, what: string, place: Place): string {
  if (typeof name !== 'string') throw invalid(place, `A ${what} lacks "name".`);
  if (name.length > NAME_LENGTH_MAX) throw invalid(place, `A name has more than ${NAME_LENGTH_MAX} characters.`);
  if (NAME.test(name)) return name;
  throw invalid(place, `${quoted(name)} is not a valid ${what} name. Use letters, digits and _, and no digit first.`);
}

/** Java ignores a `doc` that is no string. */
function docOf({ doc }: JsonObject): string | undefined {
  return typeof doc === 'string' ? doc : undefined;
}

function optionalText(json: JsonObject, attribute: string, place: Place): string | undefined {
  const value = own(json, attribute) ?? undefined;
  if (value === undefined || typeof value === 'string') return value;
  throw invalid(place, `The attribute "${attribute}" must be a string.`);
}

function texts(json: JsonObject, attribute: string, place: Place): readonly string[] {
  const value = own(json, attribute) ?? [];
  if (isList(value) && value.every((item) => typeof item === 'string')) return value;
  throw invalid(place, `The attribute "${attribute}" must be a list of strings.`);
}

function without(json: JsonObject, attributes: readonly string[]): JsonObject {
  return Object.fromEntries(Object.entries(json).filter(([name]) => !attributes.includes(name)));
}

function invalid({ path }: Pick<Place, 'path'>, problem: string): SchemaError {
  return new SchemaError(`${path}: ${problem}`);
}
