/** Writes a schema of Connect as a JSON Schema of draft 7, in the layout of Confluent's converter. */

import { parseJson } from '../../data/json.ts';
import { type JsonStyle, stringifyJson, writeJson } from '../../data/json-writer.ts';
import { LOGICAL, type Schema, type Struct } from '../../data/schema.ts';
import { checkDepth } from '../../data/value.ts';
import { attributesOf, withoutUndefined } from './attributes.ts';

interface Style extends JsonStyle {
  /** Whether objects allow other properties. */
  readonly isOpen: boolean;
}

/** Returns the text of the JSON Schema. Throws `DataError`. */
export function jsonSchemaText(schema: Schema, style: Style): string {
  return stringifyJson(describeSchema(schema, style, 0));
}

function describeSchema(schema: Schema, style: Style, depth: number): Struct {
  checkDepth(depth);
  const value = schema.default ?? null;
  const required = withoutUndefined({
    ...shapeOf(schema, style, depth + 1),
    title: schema.name,
    description: schema.doc,
    default: value === null ? undefined : parseJson(writeJson({ value, schema }, { ...style, usesDefaults: true })),
    ...attributesOf(schema),
  });
  return schema.optional === true ? { oneOf: [{ type: 'null' }, required] } : required;
}

function shapeOf(schema: Schema, style: Style, depth: number): Struct {
  const inner = (part: Schema): Struct => describeSchema(part, style, depth);
  const object = (fields: readonly (readonly [string, Schema])[]): Struct => ({
    type: 'object',
    properties: Object.fromEntries(
      fields.map(([name, part], index) => [name, { ...inner(part), 'connect.index': index }]),
    ),
    ...(!style.isOpen && { additionalProperties: false }),
  });
  if (schema.type === 'struct') return object(schema.fields.map(({ name, schema: own }) => [name, own]));
  if (schema.type === 'array') return { type: 'array', items: inner(schema.items) };
  if (schema.type === 'string' || schema.type === 'boolean') return { type: schema.type };
  const marked = { 'connect.type': schema.type };
  if (schema.type === 'map') {
    if (schema.keys.type === 'string') return { type: 'object', ...marked, additionalProperties: inner(schema.values) };
    const pair = object([
      ['key', schema.keys],
      ['value', schema.values],
    ]);
    return { type: 'array', ...marked, items: pair };
  }
  if (schema.type !== 'bytes') return { type: schema.type.startsWith('int') ? 'integer' : 'number', ...marked };
  return { type: schema.name === LOGICAL.decimal && style.decimals === 'NUMERIC' ? 'number' : 'string', ...marked };
}
