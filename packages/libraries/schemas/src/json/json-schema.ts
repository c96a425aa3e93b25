import { JsonError, setOwnProperty, utf8Decode, utf8Encode } from '@moldau/base';
import { jsonText, parseJsonValue } from '../data/json-text.ts';
import { isList, isObject, type JsonValue } from '../data/json-value.ts';
import { misfitOf, validationSteps, Walk } from '../data/walk.ts';
import { MisfitError } from '../errors.ts';
import type { MessageName, Misfit, Schema, SchemaSource } from '../schema.ts';
import { schemaJson } from '../schema-text.ts';
import type { JsonNode } from './node.ts';
import { parseJsonSchema } from './parse.ts';
import { jsonSample } from './sample.ts';
import { validateJson } from './validate.ts';

/** A parsed JSON Schema. A payload is JSON text in UTF-8. */
export class JsonSchema implements Schema {
  readonly type = 'JSON';
  readonly text: string;
  readonly normalized: string;
  readonly messages: readonly MessageName[] = [];
  readonly root: JsonNode;

  /** @throws SchemaError */
  constructor(source: SchemaSource) {
    const json = schemaJson(source.text);
    this.root = parseJsonSchema(json, source);
    this.text = jsonText(json);
    this.normalized = jsonText(json, 'sorted');
  }

  recordName(): string | undefined {
    const { title } = this.root.json;
    return typeof title === 'string' ? title : undefined;
  }

  decode(payload: Uint8Array): JsonValue {
    try {
      return parseJsonValue(utf8Decode(payload));
    } catch (error) {
      if (error instanceof JsonError) throw new MisfitError({ path: '$', reason: `The data is ${error.message}.` });
      throw error instanceof TypeError ? new MisfitError({ path: '$', reason: 'The data is not UTF-8.' }) : error;
    }
  }

  encode(given: unknown): Uint8Array {
    const value = jsonOf(given, new Walk(0));
    const payload = utf8Encode(jsonText(value));
    this.#check(value, payload);
    return payload;
  }

  validate(payload: Uint8Array): Misfit | undefined {
    return misfitOf(() => this.#check(this.decode(payload), payload));
  }

  sample(): JsonValue {
    return jsonSample(this.root);
  }

  serialized(): string {
    return this.text;
  }

  #check(value: JsonValue, payload: Uint8Array): void {
    const misfit = validateJson(this.root, value, new Walk(validationSteps(payload)));
    if (misfit !== undefined) throw new MisfitError(misfit);
  }
}

function jsonOf(value: unknown, walk: Walk): JsonValue {
  if (value === null || typeof value === 'string' || typeof value === 'boolean' || typeof value === 'bigint')
    return value;
  if (typeof value === 'number') {
    if (Number.isFinite(value)) return value;
    throw walk.misfit('JSON has no NaN and no infinity.');
  }
  const part = (item: unknown, step: string | number): JsonValue => {
    walk.enter(step);
    const json = jsonOf(item, walk);
    walk.leave();
    return json;
  };
  if (isList(value)) return Array.from(value, part);
  if (!isObject(value)) throw walk.expected('a value of JSON', value);
  const object: Record<string, JsonValue> = {};
  for (const [name, item] of Object.entries(value))
    if (item !== undefined) setOwnProperty(object, name, part(item, name));
  return object;
}
