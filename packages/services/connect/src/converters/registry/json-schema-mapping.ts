/** Reads a JSON Schema as one of Connect. That needs one type for each value, besides null. */

import { type JsonNode, KINDS } from '@moldau/schemas';
import { stringifyJson } from '../../data/json-writer.ts';
import { type Field, LOGICAL, type PrimitiveType, type Schema } from '../../data/schema.ts';
import { timeKindOf, timeSchema } from '../../data/time.ts';
import { problemOf } from '../../sdk/built-in.ts';
import { parseNode, readValue } from '../json-reader.ts';
import { factsOf, textAttribute } from './attributes.ts';
import { isLogicalName, MappingBudget, UnmappableError } from './mapping.ts';

const INTEGERS: readonly PrimitiveType[] = ['int8', 'int16', 'int32', 'int64'];

/** Returns the schema of Connect. Throws `UnmappableError`. */
export function connectSchema(node: JsonNode, extent: MappingBudget = new MappingBudget()): Schema {
  return extent.within(() => {
    const shape = shapeOf(node, extent);
    const { json } = node;
    const title = textAttribute(json, 'title');
    const doc = textAttribute(json, 'description');
    const described: Schema = { ...shape, ...(doc !== undefined && { doc }), ...factsOf(json, shape.parameters) };
    const schema = title !== undefined && isSuitableName(title, described) ? { ...described, name: title } : described;
    const given = json['default'] ?? null;
    const fallback = (): Schema['default'] => readValue(parseNode(stringifyJson(given)), schema);
    // JSON Schema does not require a default to fit.
    return given === null || problemOf(fallback) !== undefined ? schema : { ...schema, default: fallback() };
  });
}

function isSuitableName(name: string, schema: Schema): boolean {
  if (!isLogicalName(name)) return !isLogicalName(schema.name);
  if (name === LOGICAL.decimal) return schema.type === 'bytes' && schema.parameters?.['scale'] !== undefined;
  return timeSchema(timeKindOf({ ...schema, name }) ?? 'date').type === schema.type;
}

function shapeOf(node: JsonNode, extent: MappingBudget): Schema {
  const choices = [...node.anyOf, ...node.oneOf];
  const inner = [...node.allOf, ...choices.filter(({ kinds }) => kinds !== KINDS.null)];
  const [only, other] = inner;
  if (only !== undefined && other === undefined && node.properties.size === 0) {
    const schema = connectSchema(only, extent);
    return choices.some(({ kinds }) => kinds === KINDS.null) ? { ...schema, optional: true } : schema;
  }
  if (only !== undefined) throw unmappable();
  const kinds = node.values === undefined ? node.kinds : node.kinds & kindsOfValues(node);
  const shape = shapeOfKinds(node, kinds & ~KINDS.null, extent);
  return kinds & KINDS.null ? { ...shape, optional: true } : shape;
}

function kindsOfValues({ values }: JsonNode): number {
  let kinds = 0;
  for (const value of values?.values() ?? []) {
    if (typeof value === 'object' && value !== null) throw unmappable();
    const number = typeof value === 'bigint' || Number.isInteger(value) ? KINDS.integer : KINDS.fraction;
    kinds |=
      value === null
        ? KINDS.null
        : typeof value === 'string'
          ? KINDS.string
          : typeof value === 'boolean'
            ? KINDS.boolean
            : number;
  }
  return kinds;
}

function shapeOfKinds(node: JsonNode, kinds: number, extent: MappingBudget): Schema {
  const marked = textAttribute(node.json, 'connect.type');
  const isNumber = kinds !== 0 && (kinds & ~(KINDS.integer | KINDS.fraction)) === 0;
  if (marked === 'bytes' && (isNumber || kinds === KINDS.string)) return { type: 'bytes' };
  if (isNumber) {
    const integer = INTEGERS.find((type) => type === marked) ?? (kinds === KINDS.integer ? 'int64' : undefined);
    return { type: integer ?? (marked === 'float32' ? marked : 'float64') };
  }
  if (kinds === KINDS.string || kinds === KINDS.boolean) return { type: kinds === KINDS.string ? 'string' : 'boolean' };
  if (kinds === KINDS.array && node.items !== undefined && node.prefixItems.length === 0) {
    const [keys, values] = ['key', 'value'].map((name) =>
      marked === 'map' ? node.items?.properties.get(name) : undefined,
    );
    if (keys === undefined || values === undefined) return { type: 'array', items: connectSchema(node.items, extent) };
    return { type: 'map', keys: connectSchema(keys, extent), values: connectSchema(values, extent) };
  }
  if (kinds !== KINDS.object || node.patternProperties.length > 0) throw unmappable();
  if (Object.hasOwn(node.json, 'properties')) return { type: 'struct', fields: fieldsOf(node, extent) };
  if (node.additionalProperties === undefined) throw unmappable();
  return { type: 'map', keys: { type: 'string' }, values: connectSchema(node.additionalProperties, extent) };
}

/** Returns the fields of an object. A converter writes no `required`: it allows null for the optional ones. */
function fieldsOf(node: JsonNode, extent: MappingBudget): Field[] {
  const required = new Set(node.required);
  const fields = Array.from(node.properties, ([name, part], place) => {
    const index = part.json['connect.index'];
    const schema = connectSchema(part, extent);
    const isPresent = required.has(name) || typeof index === 'number';
    return {
      name,
      schema: isPresent ? schema : { ...schema, optional: true },
      index: typeof index === 'number' ? index : place,
    };
  });
  return fields.sort((one, other) => one.index - other.index).map(({ name, schema }) => ({ name, schema }));
}

function unmappable(): UnmappableError {
  return new UnmappableError('The schema allows several types for one value.');
}
