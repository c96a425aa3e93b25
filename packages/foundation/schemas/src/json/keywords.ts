/** Reads the keywords that constrain values. Unknown keywords, and those of other drafts, are annotations. */

import { quoted } from '@moldau/base';
import { jsonText } from '../data/json-text.ts';
import { isList, isNumeric, isObject, type JsonObject, type JsonValue, own } from '../data/json-value.ts';
import { pathTo } from '../data/walk.ts';
import { formatOf } from './formats.ts';
import { ANY_KIND, type Bound, type Draft, type JsonNode, KINDS, NOTHING, NUMBERS } from './node.ts';
import { type Pattern, patternProblem } from './pattern.ts';

const TYPES: ReadonlyMap<JsonValue, number> = new Map([
  ['null', KINDS.null],
  ['boolean', KINDS.boolean],
  ['integer', KINDS.integer],
  ['number', NUMBERS],
  ['string', KINDS.string],
  ['array', KINDS.array],
  ['object', KINDS.object],
]);

/** Fills a node from its keywords. */
export function readKeywords(node: JsonNode, keywords: Keywords, draft: Draft): void {
  readValues(node, keywords, draft);
  readArrays(node, keywords, draft);
  readObjects(node, keywords, draft);
  node.allOf = keywords.branches('allOf') ?? node.allOf;
  node.anyOf = keywords.branches('anyOf') ?? node.anyOf;
  node.oneOf = keywords.branches('oneOf') ?? node.oneOf;
  node.not = keywords.node('not');
  if (draft < 7) return;
  const [test, passed, failed] = ['if', 'then', 'else'].map((keyword) => keywords.node(keyword));
  if (test !== undefined) node.condition = { test, passed, failed };
}

function readValues(node: JsonNode, keywords: Keywords, draft: Draft): void {
  const type = keywords.value('type');
  if (type !== undefined) {
    const kinds = (isList(type) ? type : [type]).map((name) => TYPES.get(name));
    if (kinds.length === 0 || !kinds.every((kind) => kind !== undefined))
      keywords.invalid('type', `one or more of ${[...TYPES.keys()].join(', ')}`);
    node.kinds = kinds.reduce<number>((all, kind) => all | (kind ?? ANY_KIND), 0);
  }
  const listed = keywords.value('enum');
  if (listed !== undefined && !isList(listed)) keywords.invalid('enum', 'a list');
  if (isList(listed)) node.values = new Map(listed.map((value) => [jsonText(value, 'sorted'), value]));
  const constant = draft === 4 ? undefined : keywords.value('const');
  if (constant !== undefined) {
    const text = jsonText(constant, 'sorted');
    node.values = new Map(node.values?.has(text) === false ? [] : [[text, constant]]);
  }
  node.minimum = boundOf(keywords, 'minimum');
  node.maximum = boundOf(keywords, 'maximum');
  node.multipleOf = keywords.number('multipleOf');
  if (node.multipleOf !== undefined && node.multipleOf <= 0)
    node.multipleOf = keywords.invalid('multipleOf', 'above 0');
  node.minLength = keywords.count('minLength') ?? node.minLength;
  node.maxLength = keywords.count('maxLength') ?? node.maxLength;
  const pattern = keywords.text('pattern');
  if (pattern !== undefined) node.pattern = keywords.pattern('pattern', pattern);
  node.format = formatOf(keywords.value('format'), draft);
}

function boundOf(keywords: Keywords, keyword: 'minimum' | 'maximum'): Bound | undefined {
  const other = keyword === 'minimum' ? 'exclusiveMinimum' : 'exclusiveMaximum';
  const limit = keywords.number(keyword);
  // Draft 4 has a flag, and later drafts a number. Both forms are read in any draft.
  const flag = keywords.value(other);
  const exclusive = typeof flag === 'boolean' ? undefined : keywords.number(other);
  if (
    exclusive !== undefined &&
    (limit === undefined || (keyword === 'minimum' ? exclusive >= limit : exclusive <= limit))
  )
    return { limit: exclusive, isExclusive: true };
  return limit === undefined ? undefined : { limit, isExclusive: flag === true };
}

function readArrays(node: JsonNode, keywords: Keywords, draft: Draft): void {
  const isTuple = draft < 2020 && isList(keywords.value('items'));
  if (isTuple || draft === 2020)
    node.prefixItems = keywords.nodes(isTuple ? 'items' : 'prefixItems') ?? node.prefixItems;
  node.items = keywords.node(isTuple ? 'additionalItems' : 'items');
  node.minItems = keywords.count('minItems') ?? node.minItems;
  node.maxItems = keywords.count('maxItems') ?? node.maxItems;
  const unique = keywords.value('uniqueItems') ?? false;
  if (typeof unique !== 'boolean') keywords.invalid('uniqueItems', 'true or false');
  node.uniqueItems = unique === true;
  if (draft >= 6) node.contains = keywords.node('contains');
  if (draft < 2019) return;
  node.minContains = keywords.count('minContains') ?? node.minContains;
  node.maxContains = keywords.count('maxContains') ?? node.maxContains;
  node.unevaluatedItems = keywords.node('unevaluatedItems');
}

function readObjects(node: JsonNode, keywords: Keywords, draft: Draft): void {
  node.properties = keywords.namedNodes('properties') ?? node.properties;
  const patterns = keywords.namedNodes('patternProperties');
  if (patterns !== undefined)
    node.patternProperties = Array.from(patterns, ([source, part]) => [
      keywords.pattern('patternProperties', source),
      part,
    ]);
  node.additionalProperties = keywords.node('additionalProperties');
  node.required = keywords.names('required', keywords.value('required')) ?? node.required;
  node.minProperties = keywords.count('minProperties') ?? node.minProperties;
  node.maxProperties = keywords.count('maxProperties') ?? node.maxProperties;
  if (draft >= 6) node.propertyNames = keywords.node('propertyNames');
  if (draft >= 2019) node.unevaluatedProperties = keywords.node('unevaluatedProperties');
  const required = new Map<string, readonly string[]>();
  const schemas = new Map<string, JsonNode>();
  for (const keyword of draft < 2019 ? ['dependencies'] : ['dependencies', 'dependentRequired', 'dependentSchemas']) {
    for (const [name, value] of keywords.entries(keyword) ?? []) {
      if (keyword === 'dependentRequired' || (keyword === 'dependencies' && isList(value)))
        required.set(name, keywords.names(keyword, value) ?? []);
      else schemas.set(name, keywords.part(value, keyword, name));
    }
  }
  if (required.size > 0) node.dependentRequired = required;
  if (schemas.size > 0) node.dependentSchemas = schemas;
}

interface Maker {
  node(json: JsonValue, path: string): JsonNode;
  pattern(source: string): Pattern;
  flaw(message: string): void;
}

/** The keywords of one schema. Each method returns undefined for an absent keyword, and for one that it reports as a flaw. */
export class Keywords {
  readonly #json: JsonObject;
  readonly #path: string;
  readonly #maker: Maker;

  constructor(json: JsonObject, path: string, maker: Maker) {
    this.#json = json;
    this.#path = path;
    this.#maker = maker;
  }

  value(keyword: string): JsonValue | undefined {
    return own(this.#json, keyword);
  }

  text(keyword: string): string | undefined {
    const value = this.value(keyword);
    if (value === undefined || typeof value === 'string') return value;
    return this.invalid(keyword, 'a string');
  }

  number(keyword: string): number | bigint | undefined {
    const value = this.value(keyword);
    if (value === undefined || isNumeric(value)) return value;
    return this.invalid(keyword, 'a number');
  }

  count(keyword: string): number | undefined {
    const value = this.number(keyword);
    if (value === undefined) return undefined;
    if (value < 0 || !Number.isInteger(Number(value))) return this.invalid(keyword, 'a whole number, 0 or more');
    return Number(value);
  }

  names(keyword: string, value: JsonValue | undefined): readonly string[] | undefined {
    if (value === undefined || (isList(value) && value.every((name) => typeof name === 'string'))) return value;
    return this.invalid(keyword, 'a list of the names of properties');
  }

  entries(keyword: string): [string, JsonValue][] | undefined {
    const value = this.value(keyword);
    if (value !== undefined && !isObject(value)) return this.invalid(keyword, 'an object');
    return value && Object.entries(value);
  }

  pattern(keyword: string, source: string): Pattern {
    const problem = patternProblem(source);
    if (problem !== undefined) this.invalid(keyword, `a regular expression, but ${quoted(source)} is not (${problem})`);
    return this.#maker.pattern(source);
  }

  part(json: JsonValue, ...steps: readonly (string | number)[]): JsonNode {
    return this.#maker.node(json, steps.reduce(pathTo, this.#path));
  }

  node(keyword: string): JsonNode | undefined {
    const value = this.value(keyword);
    return value === undefined ? undefined : this.part(value, keyword);
  }

  nodes(keyword: string): JsonNode[] | undefined {
    const value = this.value(keyword);
    if (value !== undefined && !isList(value)) return this.invalid(keyword, 'a list of schemas');
    return value?.map((json, index) => this.part(json, keyword, index));
  }

  branches(keyword: string): JsonNode[] | undefined {
    const nodes = this.nodes(keyword);
    if (nodes?.length !== 0) return nodes;
    this.invalid(keyword, 'a list of at least one schema');
    return keyword === 'allOf' ? [] : [NOTHING];
  }

  namedNodes(keyword: string): Map<string, JsonNode> | undefined {
    const entries = this.entries(keyword);
    return entries && new Map(entries.map(([name, json]) => [name, this.part(json, keyword, name)]));
  }

  invalid(keyword: string, expected: string): undefined {
    this.#maker.flaw(`${this.#path}: The keyword "${keyword}" must be ${expected}.`);
  }
}
