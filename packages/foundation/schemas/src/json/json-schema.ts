import { JsonError, setOwnProperty, utf8Decode, utf8Encode } from '@moldau/base';
import { javaJson } from '../data/java-json.ts';
import { jsonText, parseJsonValue } from '../data/json-text.ts';
import { isList, isObject, type JsonValue } from '../data/json-value.ts';
import { misfitOf, validationSteps, Walk } from '../data/walk.ts';
import { MisfitError } from '../errors.ts';
import type { MessageName, Misfit, Schema, SchemaForms, SchemaSource, ValidationOptions } from '../schema.ts';
import { schemaJson } from '../schema-text.ts';
import type { JsonNode } from './node.ts';
import { parseJsonSchema } from './parse.ts';
import { jsonSample } from './sample.ts';
import { validateJson } from './validate.ts';

/** A parsed JSON Schema. A payload is JSON text in UTF-8. */
export class JsonSchema implements Schema {
  readonly type = 'JSON';
  readonly messages: readonly MessageName[] = [];
  readonly root: JsonNode;
  readonly #written: string;
  readonly #gaps: () => string[];

  /** @throws SchemaError */
  constructor(source: SchemaSource) {
    const { root, gaps } = parseJsonSchema(source);
    this.root = root;
    this.#gaps = gaps;
    this.#written = source.text;
  }

  get text(): string {
    return javaJson(this.#written, 'given');
  }

  get normalized(): string {
    return javaJson(this.#written, 'sorted');
  }

  get gaps(): readonly string[] {
    return this.#gaps();
  }

  forms(normalize: boolean): SchemaForms {
    const former = jsonText(schemaJson(this.#written), normalize ? 'sorted' : 'given');
    return { text: normalize ? this.normalized : this.text, former, key: former };
  }

  hasTopLevelField(name: string): boolean {
    const { properties } = this.root.json;
    return isObject(properties) && Object.hasOwn(properties, name);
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

  encode(value: unknown): Uint8Array {
    return this.#encode(value, {});
  }

  encodeStandard(value: unknown): Uint8Array {
    return this.#encode(value, { checksFormats: true });
  }

  validate(payload: Uint8Array, _indexes?: readonly number[], options: ValidationOptions = {}): Misfit | undefined {
    return misfitOf(() => this.#check(this.decode(payload), payload, options));
  }

  sample(): JsonValue {
    return jsonSample(this.root);
  }

  serialized(): string {
    return this.text;
  }

  resolved(): string {
    return this.text;
  }

  #encode(given: unknown, options: ValidationOptions): Uint8Array {
    const value = jsonOf(given, new Walk(0));
    const payload = utf8Encode(jsonText(value));
    this.#check(value, payload, options);
    return payload;
  }

  #check(value: JsonValue, payload: Uint8Array, { checksFormats }: ValidationOptions): void {
    const misfit = validateJson(this.root, value, new Walk(validationSteps(payload)), checksFormats);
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
