/** Writes a schema of Connect as an Avro schema, in the layout of Confluent's converter. The order of attributes counts, because another text is another version. */

import { stringifyJson } from '../../data/json-writer.ts';
import { decimalBytes } from '../../data/numbers.ts';
import { type Field, LOGICAL, type PrimitiveType, type Schema, type Struct, type Value } from '../../data/schema.ts';
import { timeKindOf } from '../../data/time.ts';
import { checkDepth, inField, isList, isMap, isStruct } from '../../data/value.ts';
import { attributesOf, withoutUndefined } from './attributes.ts';
import { conformToSchema, schemaKey, validName } from './conform.ts';
import { AVRO_LOGICAL } from './mapping.ts';

const NAMESPACE = 'io.confluent.connect.avro';
/** The precision of a decimal whose schema has none. */
const PRECISION = 64;
const TYPES: Readonly<Record<PrimitiveType, string>> = {
  int8: 'int',
  int16: 'int',
  int32: 'int',
  int64: 'long',
  float32: 'float',
  float64: 'double',
  boolean: 'boolean',
  string: 'string',
  bytes: 'bytes',
};
const TIMES = { date: 'date', time: 'time-millis', timestamp: 'timestamp-millis' };

interface Style {
  readonly scrubs: boolean;
  readonly keepsFacts: boolean;
}

/** Returns the text of the Avro schema. Throws `DataError`. */
export function avroText(schema: Schema, style: Style): string {
  return stringifyJson(new Writer(style).type(schema, 0));
}

class Writer {
  readonly #style: Style;
  /** The name of each record that has been defined, by its content. */
  readonly #names = new Map<string, string>();
  readonly #taken = new Set<string>();

  constructor(style: Style) {
    this.#style = style;
  }

  type(schema: Schema, depth: number): Value {
    checkDepth(depth);
    const type = this.#required(schema, depth + 1);
    if (schema.optional !== true) return type;
    // Before Avro 1.12 a default must fit the first branch.
    return (schema.default ?? null) === null ? ['null', type] : [type, 'null'];
  }

  #required(schema: Schema, depth: number): Value {
    const facts = this.#facts(schema);
    if (schema.type === 'struct')
      return this.#record(schema.name ?? `${NAMESPACE}.ConnectDefault`, schema.fields, facts, depth, schema.parameters);
    if (schema.type === 'array') return { type: 'array', items: this.type(schema.items, depth), ...facts };
    if (schema.type !== 'map') {
      const isNarrow = this.#style.keepsFacts && (schema.type === 'int8' || schema.type === 'int16');
      return {
        type: TYPES[schema.type],
        ...decimalAttributes(schema),
        ...facts,
        ...(isNarrow && { 'connect.type': schema.type }),
        ...withoutUndefined({ logicalType: logicalType(schema) }),
      };
    }
    if (hasTextKeys(schema)) return { type: 'map', values: this.type(schema.values, depth), ...facts };
    const fields = [
      { name: 'key', schema: schema.keys },
      { name: 'value', schema: schema.values },
    ];
    return { type: 'array', items: this.#record(`${NAMESPACE}.MapEntry`, fields, {}, depth), ...facts };
  }

  #facts(schema: Schema): Struct {
    if (!this.#style.keepsFacts) return {};
    const parameters = Object.fromEntries(
      Object.entries(schema.parameters ?? {}).filter(([name]) => name !== AVRO_LOGICAL),
    );
    return withoutUndefined({
      'connect.doc': schema.doc,
      ...attributesOf({ ...schema, parameters }),
      'connect.default': Object.hasOwn(TYPES, schema.type) ? this.#defaultOf(schema) : undefined,
      'connect.name': schema.name,
    });
  }

  /**
   * Defines an Avro record, or refers to its earlier definition. A different record with the same name gets a number.
   * Avro's own docs come from the parameters. The `doc` of a schema is only its `connect.doc`.
   */
  #record(
    wanted: string,
    fields: readonly Field[],
    facts: Struct,
    depth: number,
    parameters: Schema['parameters'] = {},
  ): Value {
    const content = schemaKey({ type: 'struct', name: wanted, fields }) + stringifyJson(facts);
    const known = this.#names.get(content);
    if (known !== undefined) return known;
    const parts = wanted.split('.');
    const base = parts
      .map((part, index) =>
        this.#style.scrubs || index === parts.length - 1 ? validName(part, this.#style.scrubs) : part,
      )
      .join('.');
    let name = base;
    for (let number = 2; this.#taken.has(name); number++) name = `${base}${number}`;
    this.#taken.add(name);
    // A name without a dot would take the namespace around it.
    this.#names.set(content, name.includes('.') ? name : `.${name}`);
    const dot = name.lastIndexOf('.');
    return {
      type: 'record',
      name: name.slice(dot + 1),
      namespace: name.slice(0, Math.max(dot, 0)),
      ...withoutUndefined({ doc: parameters[`${NAMESPACE}.record.doc`] }),
      fields: fields.map((field) =>
        inField(field.name, () => this.#field(field, parameters[`${NAMESPACE}.field.doc.${field.name}`], depth)),
      ),
      ...facts,
    };
  }

  #field({ name, schema }: Field, doc: string | undefined, depth: number): Value {
    return withoutUndefined({
      name: validName(name, this.#style.scrubs),
      type: this.type(schema, depth),
      doc,
      default: this.#defaultOf(schema) ?? (schema.optional ? null : undefined),
    });
  }

  #defaultOf(schema: Schema): Value | undefined {
    const given = schema.default ?? null;
    const rules = { scrubs: this.#style.scrubs, usesDefaults: true };
    return given === null ? undefined : this.#default(conformToSchema(given, schema, rules), schema);
  }

  #default(value: Value | undefined, schema: Schema): Value {
    if (value === null || value === undefined) return null;
    if (schema.type === 'array' && isList(value)) return value.map((item) => this.#default(item, schema.items));
    if (schema.type === 'map' && isMap(value)) {
      const entries = Array.from(
        value,
        ([key, item]) => [this.#default(key, schema.keys), this.#default(item, schema.values)] as const,
      );
      return hasTextKeys(schema) ? new Map(entries) : entries.map(([key, item]) => ({ key, value: item }));
    }
    if (schema.type === 'struct' && isStruct(value)) {
      const fields = schema.fields.map(({ name, schema: own }) => [validName(name, this.#style.scrubs), own] as const);
      return Object.fromEntries(fields.map(([name, own]) => [name, this.#default(value[name], own)]));
    }
    const raw = schema.name === LOGICAL.decimal ? decimalBytes(value, schema) : value;
    // Each character stands for one byte.
    return raw instanceof Uint8Array ? Buffer.from(raw).toString('latin1') : raw;
  }
}

function hasTextKeys({ keys }: Schema & { type: 'map' }): boolean {
  return keys.type === 'string' && keys.optional !== true;
}

function decimalAttributes({ name, parameters = {} }: Schema): Struct {
  if (name !== LOGICAL.decimal) return {};
  const scale = Number(parameters['scale']);
  return { scale, precision: Number(parameters['connect.decimal.precision'] ?? Math.max(PRECISION, scale)) };
}

function logicalType(schema: Schema): string | undefined {
  if (schema.name === LOGICAL.decimal) return 'decimal';
  const kind = timeKindOf(schema);
  return kind === undefined ? schema.parameters?.[AVRO_LOGICAL] : TIMES[kind];
}
