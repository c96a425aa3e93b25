/**
 * Writes a schema of Connect as a proto3 file. Fields are numbered by their place. The options of confluent/meta.proto
 * keep names, parameters and defaults. What a message or a list cannot hold directly is put into a message with the one
 * field `value`, which the parameter `connect.wrapper` marks.
 */

import { DataError } from '../../data/data-error.ts';
import { writeJson } from '../../data/json-writer.ts';
import { type Field, LOGICAL, type PrimitiveType, type Schema } from '../../data/schema.ts';
import { checkDepth, inField } from '../../data/value.ts';
import { schemaKey, validName } from './conform.ts';

/** The Protobuf scalar of each primitive type, and its message in wrappers.proto. */
const SCALARS: Readonly<Record<PrimitiveType, readonly [string, string]>> = {
  int8: ['int32', 'Int32'],
  int16: ['int32', 'Int32'],
  int32: ['int32', 'Int32'],
  int64: ['int64', 'Int64'],
  float32: ['float', 'Float'],
  float64: ['double', 'Double'],
  boolean: ['bool', 'Bool'],
  string: ['string', 'String'],
  bytes: ['bytes', 'Bytes'],
};
/** The message and the file of each logical type. */
const LOGICAL_TYPES: ReadonlyMap<string | undefined, readonly [string, string]> = new Map([
  [LOGICAL.decimal, ['confluent.type.Decimal', 'confluent/type/decimal']],
  [LOGICAL.date, ['google.type.Date', 'google/type/date']],
  [LOGICAL.time, ['google.type.TimeOfDay', 'google/type/timeofday']],
  [LOGICAL.timestamp, ['google.protobuf.Timestamp', 'google/protobuf/timestamp']],
]);

interface Style {
  readonly scrubs: boolean;
  /** How a scalar can be null. */
  readonly nulls: 'optional' | 'wrapper' | 'zero';
}

type Parameters = Readonly<Record<string, string | undefined>>;

/** Returns the text of the file. Its first message stands for the schema. Throws `DataError`. */
export function protobufText(schema: Schema, style: Style): string {
  return new Writer(style, schema).text;
}

class Writer {
  readonly text: string;
  readonly #style: Style;
  readonly #imports = new Set<string>();
  /** The messages within the first one. */
  readonly #nested: string[] = [];
  readonly #names = new Map<string, string>();
  readonly #taken = new Set<string>();
  readonly #root: string;
  #unnamed = 0;

  constructor(style: Style, schema: Schema) {
    this.#style = style;
    const parts = schema.type === 'struct' ? (schema.name?.split('.').slice(0, -1) ?? []) : [];
    const name = this.#freeName(schema);
    const namespace = parts.map((part) => validName(part, true)).join('.');
    this.#root = namespace === '' ? name : `${namespace}.${name}`;
    if (schema.type === 'struct') for (const field of schema.fields) this.#taken.add(validName(field.name, true));
    const body = this.#body(schema, this.#root, 0);
    const imports = [...this.#imports].sort().map((path) => `import "${path}.proto";`);
    const head = ['syntax = "proto3";', ...(namespace === '' ? [] : [`package ${namespace};`]), ...imports];
    this.text = [...head, `message ${name} {`, body, ...this.#nested, '}'].join('\n');
  }

  #freeName(schema: Schema): string {
    const given = schema.type === 'struct' ? schema.name?.split('.').at(-1) : undefined;
    const base = given === undefined ? `ConnectDefault${++this.#unnamed}` : validName(given, true);
    let name = base;
    for (let number = 2; this.#taken.has(name); number++) name = `${base}${number}`;
    this.#taken.add(name);
    return name;
  }

  #body(schema: Schema, fullName: string, depth: number): string {
    checkDepth(depth);
    const isStruct = schema.type === 'struct';
    const fields = isStruct ? schema.fields : [{ name: 'value', schema }];
    const facts = isStruct
      ? factsOf({ ...schema, name: schema.name === fullName ? undefined : schema.name })
      : { 'connect.wrapper': 'true' };
    const meta = this.#meta('message', facts);
    const lines = fields.map((field, index) => inField(field.name, () => this.#field(field, index + 1, depth)));
    return [...(meta === '' ? [] : [`option ${meta};`]), ...lines].join('\n');
  }

  #field({ name, schema }: Field, number: number, depth: number): string {
    const item = schema.type === 'array' ? schema.items : schema.type === 'map' ? schema.values : schema;
    const given = schema.default ?? null;
    const isMessage = item.type === 'struct' || (item !== schema && isCollection(item));
    const meta = this.#meta('field', {
      ...(!isMessage && factsOf(item)),
      'connect.default':
        given === null ? undefined : writeJson({ value: given, schema }, { decimals: 'NUMERIC', usesDefaults: true }),
    });
    return `${this.#labelled(schema, depth + 1)} ${validName(name, this.#style.scrubs)} = ${number}${meta && ` [${meta}]`};`;
  }

  #labelled(schema: Schema, depth: number): string {
    if (schema.type === 'array') return `repeated ${this.#type(schema.items, depth)}`;
    if (schema.type === 'map') {
      const key = this.#type(schema.keys, depth);
      if (!['int32', 'int64', 'bool', 'string'].includes(key))
        throw new DataError('In Protobuf the key of a map must be an integer, a boolean or a string.');
      return `map<${key}, ${this.#type(schema.values, depth)}>`;
    }
    const type = this.#type(schema, depth);
    if (schema.optional !== true || schema.type === 'struct' || LOGICAL_TYPES.has(schema.name)) return type;
    if (this.#style.nulls !== 'wrapper') return this.#style.nulls === 'optional' ? `optional ${type}` : type;
    this.#imports.add('google/protobuf/wrappers');
    return `.google.protobuf.${SCALARS[schema.type][1]}Value`;
  }

  #type(schema: Schema, depth: number): string {
    if (schema.type !== 'struct' && schema.type !== 'array' && schema.type !== 'map') {
      const [message, path] = LOGICAL_TYPES.get(schema.name) ?? [];
      if (path === undefined) return SCALARS[schema.type][0];
      this.#imports.add(path);
      return `.${message}`;
    }
    const key = schemaKey({ ...schema, optional: undefined, default: undefined });
    const known = this.#names.get(key);
    if (known !== undefined) return known;
    const name = this.#freeName(schema);
    const fullName = `${this.#root}.${name}`;
    this.#names.set(key, `.${fullName}`);
    this.#nested.push(`message ${name} {\n${this.#body(schema, fullName, depth)}\n}`);
    return `.${fullName}`;
  }

  #meta(kind: 'message' | 'field', parameters: Parameters): string {
    const entries = Object.entries(parameters).flatMap(([key, value]) =>
      value === undefined ? [] : `{key: ${JSON.stringify(key)}, value: ${JSON.stringify(value)}}`,
    );
    if (entries.length === 0) return '';
    this.#imports.add('confluent/meta');
    return `(confluent.${kind}_meta) = {params: [${entries.join(', ')}]}`;
  }
}

function isCollection({ type }: Schema): boolean {
  return type === 'array' || type === 'map';
}

function factsOf({ type, name, version, parameters = {} }: Schema): Parameters {
  const { 'connect.decimal.precision': precision, ...others } = parameters;
  const isLogical = LOGICAL_TYPES.has(name);
  return {
    ...(precision !== undefined && { precision }),
    ...others,
    'connect.type': type === 'int8' || type === 'int16' ? type : undefined,
    'connect.name': isLogical ? undefined : name,
    'connect.version': isLogical ? undefined : version?.toString(),
  };
}
