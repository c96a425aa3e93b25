import { isShallow } from '@moldau/base';
import { javaScalar } from '../data/java-json.ts';
import { jsonText } from '../data/json-text.ts';
import type { JsonObject, JsonValue } from '../data/json-value.ts';
import { asFloat } from '../data/scalars.ts';
import { SchemaError } from '../errors.ts';
import { DEPTH_MAX } from '../limits.ts';
import type { ParsedAvro } from './parse.ts';
import { type AvroField, type AvroNamed, type AvroType, namespaceOf, shortName } from './types.ts';

type Order = 'given' | 'sorted';
type Attribute = readonly [name: string, text: string | undefined];

/** Java drops these attributes from the types for which they have no meaning. */
const RESERVED = /^(doc|fields|items|name|namespace|size|symbols|values|aliases)$/;
const LOGICAL = /^(decimal|big-decimal|uuid|date|duration|time-(milli|micro)s|(local-)?timestamp-(milli|micro|nano)s)$/;

/**
 * Returns the text of a schema with its attributes in the order of Avro's Java library. `sorted` also sorts the aliases
 * and the attributes of users. `stored` and `resolved` need a schema that was parsed with its numbers as written. A `key`
 * has one line for each named type, wherever that is defined. @throws SchemaError
 */
export function printAvro(
  { root, defined }: ParsedAvro,
  purpose: 'stored' | 'resolved' | 'former' | 'key',
  order: Order,
): string {
  const met = new Set<AvroNamed>();
  const names = new Set(Array.from(defined, ({ name }) => name));
  const isFormer = purpose === 'former';
  const isNormal = !isFormer && order === 'sorted';
  let depth = 0;
  const text = (value: JsonValue | undefined): string | undefined =>
    value === undefined
      ? undefined
      : jsonText(value, order, isFormer || purpose === 'key' ? JSON.stringify : javaScalar);
  const attributes = (properties: JsonObject, first: readonly string[] = []): Attribute[] =>
    Array.from(new Set([...first, ...inOrder(Object.keys(properties), order)]), (name) => [
      name,
      text(properties[name]),
    ]);
  const extras = (properties: JsonObject): Attribute[] =>
    attributes(properties, isNormal ? logicalAttributes(properties) : []).filter(
      ([name]) => isFormer || !RESERVED.test(name),
    );
  const aliases = (names: readonly string[]): Attribute => [
    'aliases',
    names.length === 0 ? undefined : text(inOrder(isFormer ? names : [...new Set(names)], order)),
  ];

  /** A definition moves to the first use of its name, so the text can be deeper than its source. */
  function print(type: AvroType, namespace: string): string {
    if (depth++ > DEPTH_MAX) throw tooDeep();
    const printed = level(type, namespace);
    depth--;
    return printed;
  }

  function level(type: AvroType, namespace: string): string {
    if (type.kind === 'union') return `[${type.branches.map((branch) => print(branch, namespace)).join(',')}]`;
    if ('name' in type) {
      const isDue = !met.has(type) && (purpose === 'resolved' || defined.has(type));
      met.add(type);
      if (purpose === 'key') return JSON.stringify(type.name);
      return isDue ? definition(type, namespace) : JSON.stringify(reference(type.name, namespace));
    }
    const kind = `"${type.kind}"`;
    if (!('items' in type))
      return extras(type.properties).length === 0 ? kind : object([['type', kind], ...extras(type.properties)]);
    const items: Attribute = [type.kind === 'array' ? 'items' : 'values', print(type.items, namespace)];
    return object([['type', kind], items, ...extras(type.properties)]);
  }

  /** A name without a namespace needs a dot where the namespace around it has the same name. */
  function reference(name: string, namespace: string): string {
    return !name.includes('.') && names.has(`${namespace}.${name}`) ? `.${name}` : relative(name, namespace);
  }

  function definition(type: AvroNamed, around: string): string {
    const namespace = namespaceOf(type.name);
    return object([
      ['type', text(type.kind === 'record' && type.isError ? 'error' : type.kind)],
      ['name', text(shortName(type.name))],
      ['namespace', namespace === around ? undefined : text(namespace)],
      ['doc', isNormal && type.doc === '' ? undefined : text(type.doc)],
      ...body(type, namespace),
      ...extras(type.properties),
      aliases(
        type.aliases.map((alias) =>
          alias.includes('.') || namespace === '' ? relative(alias, namespace) : `.${alias}`,
        ),
      ),
    ]);
  }

  function body(type: AvroNamed, namespace: string): Attribute[] {
    if (type.kind === 'fixed') return [['size', String(type.size)]];
    if (type.kind === 'record') return [['fields', `[${type.fields.map((one) => field(one, namespace)).join(',')}]`]];
    return [
      ['symbols', text(type.symbols)],
      ['default', text(type.default)],
    ];
  }

  function field(one: AvroField, namespace: string): string {
    return object([
      ['name', text(one.name)],
      ['type', print(one.type, namespace)],
      ['doc', text(one.doc)],
      ['default', text(isFormer ? one.defaultJson : javaDefault(one, isNormal && purpose !== 'key'))],
      ['order', text(one.order)],
      aliases(one.aliases),
      ...attributes(one.properties),
    ]);
  }

  const whole = print(root, '');
  // The iterator also visits the types that the definitions add.
  if (purpose === 'key') return [whole, ...Array.from(met, (type) => definition(type, ''))].join('\n');
  if (!isShallow(JSON.parse(whole))) throw tooDeep();
  return whole;
}

function tooDeep(): SchemaError {
  return new SchemaError(`The schema has more than ${DEPTH_MAX} levels when each type is defined at its first use.`);
}

/** Returns the attributes that come first in a normalised text. */
function logicalAttributes({ logicalType, scale }: JsonObject): string[] {
  if (logicalType === 'decimal') return ['logicalType', 'precision', ...(scale ? ['scale'] : [])];
  return typeof logicalType === 'string' && LOGICAL.test(logicalType) ? ['logicalType'] : [];
}

/** Java makes a double of a float's default that is text, and when it normalises also of a whole number. */
function javaDefault({ type, defaultJson }: AvroField, isNormal: boolean): JsonValue | undefined {
  const { kind } = (type.kind === 'union' && type.branches[0]) || type;
  const converts = typeof defaultJson === 'string' ? kind === type.kind : isNormal;
  const float = converts && (kind === 'float' || kind === 'double') ? asFloat(defaultJson) : undefined;
  return Number.isFinite(float) ? float : defaultJson;
}

function relative(name: string, namespace: string): string {
  const isReserved = /^(null|boolean|int|long|float|double|bytes|string)$/.test(shortName(name));
  return namespaceOf(name) === namespace && !isReserved ? shortName(name) : name;
}

function inOrder(names: readonly string[], order: Order): readonly string[] {
  return order === 'sorted' ? names.toSorted() : names;
}

function object(attributes: readonly Attribute[]): string {
  const members = attributes.flatMap(([name, text]) => (text === undefined ? [] : `${JSON.stringify(name)}:${text}`));
  return `{${members.join(',')}}`;
}
