/** Reads the schemas and payloads that Kafka's JsonConverter writes. */

import { type Json, unreachable } from '@moldau/base';
import { DataError } from '../data/data-error.ts';
import { exactNumberOf, parseJsonWith } from '../data/json.ts';
import { decimalFromBytes, decimalText, floatOf, integerOf } from '../data/numbers.ts';
import { type Field, LOGICAL, type PrimitiveType, type Schema, type Value } from '../data/schema.ts';
import { inField, insteadOfNull, mismatch } from '../data/value.ts';

/** A long number. Only the schema tells whether it is an integer, a float or a decimal. */
class Literal {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export type Node = Json<number | Literal>;
type ObjectNode = { readonly [name: string]: Node };

/** The names of the primitive types in JSON. */
export const TYPE_NAMES: ReadonlyMap<PrimitiveType, string> = new Map([
  ['int8', 'int8'],
  ['int16', 'int16'],
  ['int32', 'int32'],
  ['int64', 'int64'],
  ['float32', 'float'],
  ['float64', 'double'],
  ['boolean', 'boolean'],
  ['string', 'string'],
  ['bytes', 'bytes'],
]);
const NOT_FINITE: readonly Node[] = ['NaN', 'Infinity', '-Infinity'];

export function parseNode(text: string): Node {
  return parseJsonWith(text, (literal) => new Literal(literal));
}

export function isObject(node: Node | undefined): node is ObjectNode {
  return typeof node === 'object' && node !== null && !isArray(node) && !(node instanceof Literal);
}

function isArray(node: Node | undefined): node is readonly Node[] {
  return Array.isArray(node);
}

/** Returns the schema that a node describes. Throws `DataError`. */
export function readSchema(node: Node | undefined): Schema {
  if (!isObject(node)) throw mismatch('a schema', node);
  const { optional, name, version, doc, parameters, default: fallback } = node;
  const schema: Schema = {
    ...readShape(node),
    ...(optional === true && { optional }),
    ...(typeof name === 'string' && { name }),
    ...(typeof version === 'number' && { version }),
    ...(typeof doc === 'string' && { doc }),
    ...(isObject(parameters) && { parameters: Object.fromEntries(Object.entries(parameters).map(readParameter)) }),
  };
  return fallback === undefined || fallback === null ? schema : { ...schema, default: readValue(fallback, schema) };
}

function readShape({ type, items, keys, values, fields }: ObjectNode): Schema {
  if (type === 'array') return { type, items: readSchema(items) };
  if (type === 'map') return { type, keys: readSchema(keys), values: readSchema(values) };
  if (type === 'struct') {
    if (!isArray(fields)) throw mismatch('the list of the fields of a struct', fields);
    const read = fields.map(readField);
    if (new Set(read.map(({ name }) => name)).size < read.length) throw new DataError('A struct has a field twice.');
    return { type, fields: read };
  }
  for (const [primitive, name] of TYPE_NAMES) if (name === type) return { type: primitive };
  throw new DataError(
    `The type of a schema must be one of: ${[...TYPE_NAMES.values()].join(', ')}, array, map, struct.`,
  );
}

function readField(node: Node): Field {
  const name = isObject(node) ? node['field'] : undefined;
  if (typeof name !== 'string') throw mismatch('the name of a field under "field"', name);
  return { name, schema: inField(name, () => readSchema(node)) };
}

function readParameter([name, value]: readonly [string, Node]): [string, string] {
  if (typeof value !== 'string') throw mismatch('a string as the parameter of a schema', value);
  return [name, value];
}

interface ReadRules {
  /** Whether null becomes the default of its schema. */
  readonly usesDefaults: boolean;
  /** Whether a property that the schema lacks is left out. Default: it is refused, unless it is null. */
  readonly dropsUndeclared?: boolean;
}

/** Returns the value that a node has under a schema. Throws `DataError`. */
export function readValue(node: Node | undefined, schema: Schema, rules: ReadRules = { usesDefaults: true }): Value {
  if (node === undefined || node === null) return insteadOfNull(schema, rules.usesDefaults);
  if (schema.type === 'array') {
    if (!isArray(node)) throw mismatch('an array', toPlainValue(node));
    return node.map((item) => readValue(item, schema.items, rules));
  }
  if (schema.type === 'map') {
    return new Map(
      pairsOf(node).map(([key, item]) => [readValue(key, schema.keys, rules), readValue(item, schema.values, rules)]),
    );
  }
  if (schema.type === 'struct') {
    if (!isObject(node)) throw mismatch('an object', toPlainValue(node));
    if (rules.dropsUndeclared !== true) checkDeclared(node, schema.fields);
    const read = ({ name, schema: own }: Field): Value =>
      readValue(Object.hasOwn(node, name) ? node[name] : null, own, rules);
    return Object.fromEntries(schema.fields.map((field) => [field.name, inField(field.name, () => read(field))]));
  }
  if (schema.name !== LOGICAL.decimal) return readPrimitive(toPlainValue(node), schema.type);
  if (typeof node === 'string') return decimalFromBytes(readBytes(node), schema);
  return decimalText(node instanceof Literal ? node.text : node, schema);
}

function checkDeclared(node: ObjectNode, fields: readonly Field[]): void {
  const declaredCount = fields.reduce((count, { name }) => count + Number(Object.hasOwn(node, name)), 0);
  if (Object.keys(node).length === declaredCount) return;
  const declared = new Set(fields.map(({ name }) => name));
  // The name is a part of the record, so the error does not quote it.
  if (Object.entries(node).some(([name, value]) => value !== null && !declared.has(name)))
    throw new DataError(
      'An object has a property that its schema does not declare, and that would be lost. Declare it. JsonSchemaConverter leaves it out with json.fail.unknown.properties=false.',
    );
}

function pairsOf(node: Node): readonly (readonly Node[])[] {
  if (isObject(node)) return Object.entries(node);
  if (isArray(node) && node.every(isArray) && node.every((pair) => pair.length === 2)) return node;
  if (isArray(node) && node.every(isObject) && node.every((pair) => Object.hasOwn(pair, 'key')))
    return node.map(({ key = null, value = null }) => [key, value]);
  throw mismatch('an object or a list of pairs', toPlainValue(node));
}

function toPlainValue(node: Node): unknown {
  return node instanceof Literal ? exactNumberOf(node.text) : node;
}

function readPrimitive(value: unknown, type: PrimitiveType): Value {
  switch (type) {
    case 'int8':
    case 'int16':
    case 'int32':
    case 'int64':
      return integerOf(value, type);
    case 'float32':
    case 'float64':
      return floatOf(typeof value === 'string' && NOT_FINITE.includes(value) ? Number(value) : value, type);
    case 'boolean':
      if (typeof value !== 'boolean') throw mismatch('a boolean', value);
      return value;
    case 'string':
      if (typeof value !== 'string') throw mismatch('a string', value);
      return value;
    case 'bytes':
      return readBytes(value);
    default:
      return unreachable(type);
  }
}

function readBytes(value: unknown): Uint8Array {
  // Buffer skips what is not base64.
  if (typeof value !== 'string' || value.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(value))
    throw mismatch('base64', value);
  return new Uint8Array(Buffer.from(value, 'base64'));
}
