/** A JSON Schema without the differences between its drafts. References can form cycles. */

import { isList, isNumeric, type JsonObject, type JsonValue } from '../data/json-value.ts';
import type { Pattern } from './pattern.ts';

/** One bit for each kind of value. A number is an `integer` or a `fraction`. */
export const KINDS = { null: 1, boolean: 2, integer: 4, fraction: 8, string: 16, array: 32, object: 64 } as const;
export const NUMBERS = 12;
export const ANY_KIND = 127;

/** A lower or upper bound of numbers. */
export interface Bound {
  readonly limit: number | bigint;
  readonly isExclusive: boolean;
}

/** A part of a document with its own base address. */
export interface Resource {
  readonly address: string;
  readonly json: JsonValue;
  readonly draft: Draft;
  readonly anchors: Map<string, JsonNode>;
  /** `$recursiveAnchor` has the empty name. */
  readonly dynamicAnchors: Map<string, JsonNode>;
}

export type Draft = 4 | 6 | 7 | 2019 | 2020;

/** Whether a string has a `format`. */
export type Format = (text: string) => boolean;

/** One schema or subschema. All nodes have all properties, which keeps the code that reads them fast. */
export class JsonNode {
  readonly id: number;
  /** Its keywords as they are written. */
  readonly json: JsonObject;
  readonly resource: Resource | undefined;
  /** The bits of {@link KINDS} that `type` allows. */
  kinds: number = ANY_KIND;
  /** The values of `enum` or `const`, by their sorted text. */
  values: ReadonlyMap<string, JsonValue> | undefined = undefined;

  minimum: Bound | undefined = undefined;
  maximum: Bound | undefined = undefined;
  multipleOf: number | bigint | undefined = undefined;

  minLength = 0;
  maxLength: number = Number.POSITIVE_INFINITY;
  pattern: Pattern | undefined = undefined;
  format: Format | undefined = undefined;

  prefixItems: readonly JsonNode[] = NONE;
  /** The schema of the items after the prefix. */
  items: JsonNode | undefined = undefined;
  unevaluatedItems: JsonNode | undefined = undefined;
  minItems = 0;
  maxItems: number = Number.POSITIVE_INFINITY;
  uniqueItems = false;
  contains: JsonNode | undefined = undefined;
  minContains = 1;
  maxContains: number = Number.POSITIVE_INFINITY;

  properties: ReadonlyMap<string, JsonNode> = NO_NAMES;
  patternProperties: readonly (readonly [Pattern, JsonNode])[] = NONE;
  additionalProperties: JsonNode | undefined = undefined;
  unevaluatedProperties: JsonNode | undefined = undefined;
  propertyNames: JsonNode | undefined = undefined;
  required: readonly string[] = NONE;
  minProperties = 0;
  maxProperties: number = Number.POSITIVE_INFINITY;
  dependentRequired: ReadonlyMap<string, readonly string[]> = NO_NAMES;
  dependentSchemas: ReadonlyMap<string, JsonNode> = NO_NAMES;

  /** The schemas that always apply, including the target of `$ref`. */
  allOf: readonly JsonNode[] = NONE;
  /** A `$ref` of a registered schema whose target is missing. Confluent's registry may have fetched it. */
  missingRef: string | undefined = undefined;
  /** The first target of `$dynamicRef` or `$recursiveRef`, and the anchor that can replace it. */
  dynamicRef: { readonly target: JsonNode; readonly anchor: string } | undefined = undefined;
  anyOf: readonly JsonNode[] = NONE;
  oneOf: readonly JsonNode[] = NONE;
  not: JsonNode | undefined = undefined;
  condition: Condition | undefined = undefined;

  constructor(id: number, json: JsonObject = {}, resource?: Resource) {
    this.id = id;
    this.json = json;
    this.resource = resource;
  }
}

/** `if`, `then` and `else`. */
export interface Condition {
  readonly test: JsonNode;
  readonly passed: JsonNode | undefined;
  readonly failed: JsonNode | undefined;
}

const NONE: readonly never[] = [];
const NO_NAMES: ReadonlyMap<string, never> = new Map<string, never>();

/** The schema `true`. */
export const ANYTHING: JsonNode = new JsonNode(0);
/** The schema `false`. */
export const NOTHING: JsonNode = Object.assign(new JsonNode(1), { kinds: 0 });

/** Returns the bit of {@link KINDS} for a value. */
export function kindBit(value: JsonValue): number {
  if (typeof value === 'string') return KINDS.string;
  if (isNumeric(value)) return typeof value === 'bigint' || Number.isInteger(value) ? KINDS.integer : KINDS.fraction;
  if (typeof value === 'boolean') return KINDS.boolean;
  if (value === null) return KINDS.null;
  return isList(value) ? KINDS.array : KINDS.object;
}

/** Returns the kinds as words, such as `a string or null`. */
export function kindsText(kinds: number): string {
  const numbers = ['', 'an integer', 'a number with a fraction', 'a number'][(kinds & NUMBERS) / KINDS.integer];
  return [
    kinds & KINDS.object && 'an object',
    kinds & KINDS.array && 'an array',
    kinds & KINDS.string && 'a string',
    numbers,
    kinds & KINDS.boolean && 'a boolean',
    kinds & KINDS.null && 'null',
  ]
    .filter(Boolean)
    .join(' or ');
}
