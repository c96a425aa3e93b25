/**
 * An interpreter with a budget of steps. Nested `anyOf` and `$ref` can make any validator take exponential time, and
 * generated code cannot be stopped. A failure is a value here, because each branch that does not fit makes one.
 */

import { isMultiple, quoted } from '@moldau/base';
import { jsonText } from '../data/json-text.ts';
import { isList, isNumeric, isObject, type JsonObject, type JsonValue } from '../data/json-value.ts';
import { pathOf, type Walk } from '../data/walk.ts';
import { DEPTH_MAX } from '../limits.ts';
import type { Misfit } from '../schema.ts';
import { type Bound, type JsonNode, kindBit, kindsText, type Resource } from './node.ts';

/** Schemas that are applied within one another. A cycle of references that reads no data ends here. */
const NESTING_MAX = 4 * DEPTH_MAX;

interface Failure {
  /** The innermost step is first. */
  readonly trail: (string | number)[];
  readonly reason: () => string;
}

/** The properties or items that a schema has evaluated. It is kept only below `unevaluatedProperties` or `unevaluatedItems`. */
type Seen = Set<string | number> | undefined;

/** Returns the first misfit of a value. @throws MisfitError if the value cannot be checked within the limits */
export function validateJson(node: JsonNode, value: JsonValue, walk: Walk, checksFormats = false): Misfit | undefined {
  const failure = new Validator(walk, checksFormats).check(node, value, undefined);
  return failure && { path: pathOf(failure.trail.reverse()), reason: failure.reason() };
}

class Validator {
  readonly #walk: Walk;
  /** The resource of each schema that is being applied, for dynamic references. */
  readonly #scope: (Resource | undefined)[] = [];
  #checksFormats: boolean;
  #skippedFormats = 0;

  constructor(walk: Walk, checksFormats: boolean) {
    this.#checksFormats = checksFormats;
    this.#walk = walk;
  }

  check(node: JsonNode, value: JsonValue, outer: Seen): Failure | undefined {
    this.#walk.spend(1);
    const kind = kindBit(value);
    if ((node.kinds & kind) === 0)
      return fail(() =>
        node.kinds === 0
          ? 'The schema allows no value here.'
          : `Expected ${kindsText(node.kinds)}, but found ${kindsText(kind)}.`,
      );
    if (this.#scope.length >= NESTING_MAX) throw this.#walk.misfit('The schema refers to itself too often.');
    if (node.missingRef !== undefined)
      throw this.#walk.misfit(
        `The value cannot be checked, because the $ref ${quoted(node.missingRef)} has no target.`,
      );
    const rest = isList(value) ? node.unevaluatedItems : isObject(value) ? node.unevaluatedProperties : undefined;
    const seen: Seen = rest === undefined ? outer : new Set();
    this.#scope.push(node.resource);
    const failure =
      this.#listed(node, value) ??
      this.#own(node, value, seen) ??
      this.#combined(node, value, seen) ??
      (rest && this.#unevaluated(rest, value, seen));
    this.#scope.pop();
    if (rest !== undefined) this.#merge(seen, outer);
    return failure;
  }

  #listed({ values }: JsonNode, value: JsonValue): Failure | undefined {
    if (values === undefined || values.has(this.#text(value))) return undefined;
    return fail(() => `The value is not ${values.size === 1 ? 'the one' : 'one of those'} that the schema lists.`);
  }

  #own(node: JsonNode, value: JsonValue, seen: Seen): Failure | undefined {
    if (typeof value === 'string') return this.#string(node, value);
    if (isNumeric(value)) return this.#number(node, value);
    if (isList(value)) return this.#array(node, value, seen);
    return isObject(value) ? this.#object(node, value, seen) : undefined;
  }

  #number({ minimum, maximum, multipleOf }: JsonNode, value: number | bigint): Failure | undefined {
    if (minimum !== undefined && (minimum.isExclusive ? value <= minimum.limit : value < minimum.limit))
      return fail(() => `The number must be ${boundText(minimum, 'minimum')}.`);
    if (maximum !== undefined && (maximum.isExclusive ? value >= maximum.limit : value > maximum.limit))
      return fail(() => `The number must be ${boundText(maximum, 'maximum')}.`);
    if (multipleOf === undefined) return undefined;
    this.#walk.spend(16);
    return isMultiple(value, multipleOf) ? undefined : fail(() => `The number must be a multiple of ${multipleOf}.`);
  }

  #string({ minLength, maxLength, pattern, format, json }: JsonNode, value: string): Failure | undefined {
    // A character is one or two units of UTF-16.
    if (value.length < 2 * minLength || value.length > maxLength) {
      this.#walk.spend(value.length >> 3);
      const length = value.length - (value.match(/[\ud800-\udbff][\udc00-\udfff]/g)?.length ?? 0);
      const failure = outside(length, minLength, maxLength, 'characters of the string');
      if (failure !== undefined) return failure;
    }
    if (format !== undefined && !this.#checksFormats) this.#skippedFormats++;
    else if (format !== undefined) {
      this.#walk.spend(8 + (value.length >> 1));
      if (!format(value)) return fail(() => `The string does not have the format "${json['format']}".`);
    }
    if (pattern === undefined || pattern.matches(value, this.#walk)) return undefined;
    return fail(() => `The string does not match the pattern ${quoted(pattern.source)}.`);
  }

  #array(node: JsonNode, list: readonly JsonValue[], seen: Seen): Failure | undefined {
    const wrongSize = outside(list.length, node.minItems, node.maxItems, 'items');
    if (wrongSize !== undefined) return wrongSize;
    for (let index = 0; index < list.length; index++) {
      const item = node.prefixItems[index] ?? node.items;
      if (item === undefined) break;
      const failure = this.#part(item, list[index] ?? null, index);
      if (failure !== undefined) return failure;
      seen?.add(index);
    }
    if (node.uniqueItems && new Set(list.map((item) => this.#text(item))).size < list.length)
      return fail(() => 'The array has an item twice.');
    const { contains } = node;
    if (contains === undefined) return undefined;
    let count = 0;
    for (const [index, item] of list.entries()) {
      if (this.#part(contains, item, index) !== undefined) continue;
      count++;
      if (node.resource?.draft === 2020) seen?.add(index);
    }
    return outside(count, node.minContains, node.maxContains, 'items that fit "contains"');
  }

  #object(node: JsonNode, object: JsonObject, seen: Seen): Failure | undefined {
    for (const name of node.required) {
      this.#walk.spend(1);
      if (!Object.hasOwn(object, name)) return { trail: [name], reason: () => 'The required property is missing.' };
    }
    const names = Object.keys(object);
    this.#walk.spend(names.length);
    for (const name of names) {
      const failure = this.#property(node, object, name, seen) ?? this.#dependent(node, object, name, seen);
      if (failure !== undefined) return failure;
    }
    return outside(names.length, node.minProperties, node.maxProperties, 'properties');
  }

  #property(node: JsonNode, object: JsonObject, name: string, seen: Seen): Failure | undefined {
    if (node.propertyNames !== undefined && this.#part(node.propertyNames, name, name) !== undefined)
      return { trail: [name], reason: () => 'The name of the property does not fit "propertyNames".' };
    const value = object[name] ?? null;
    const declared = node.properties.get(name);
    let failure = declared && this.#part(declared, value, name);
    let isKnown = declared !== undefined;
    for (const [pattern, part] of node.patternProperties) {
      if (failure !== undefined || !pattern.matches(name, this.#walk)) continue;
      failure = this.#part(part, value, name);
      isKnown = true;
    }
    if (!isKnown && node.additionalProperties === undefined) return undefined;
    seen?.add(name);
    return isKnown || node.additionalProperties === undefined
      ? failure
      : this.#part(node.additionalProperties, value, name);
  }

  #dependent(node: JsonNode, object: JsonObject, name: string, seen: Seen): Failure | undefined {
    if (node.dependentRequired.size + node.dependentSchemas.size === 0) return undefined;
    for (const other of node.dependentRequired.get(name) ?? []) {
      this.#walk.spend(1);
      if (!Object.hasOwn(object, other))
        return { trail: [other], reason: () => `The property is missing, but ${quoted(name)} requires it.` };
    }
    const schema = node.dependentSchemas.get(name);
    return schema && this.check(schema, object, seen);
  }

  #combined(node: JsonNode, value: JsonValue, seen: Seen): Failure | undefined {
    for (const part of node.allOf) {
      const failure = this.check(part, value, seen);
      if (failure !== undefined) return failure;
    }
    const { dynamicRef, anyOf, oneOf, not, condition } = node;
    const failure =
      (dynamicRef && this.check(this.#dynamic(dynamicRef.anchor) ?? dynamicRef.target, value, seen)) ??
      (anyOf.length > 0 ? this.#branches('anyOf', anyOf, value, seen) : undefined) ??
      (oneOf.length > 0 ? this.#branches('oneOf', oneOf, value, seen) : undefined);
    if (failure !== undefined) return failure;
    if (not !== undefined && this.check(not, value, undefined) === undefined)
      return fail(() => 'The value fits the schema under "not".');
    const next = condition && (this.#try(condition.test, value, seen) ? condition.failed : condition.passed);
    return next && this.check(next, value, seen);
  }

  #branches(keyword: string, branches: readonly JsonNode[], value: JsonValue, seen: Seen): Failure | undefined {
    let fitting = 0;
    const skipped = this.#skippedFormats;
    const candidates: Failure[] = [];
    for (const branch of branches) {
      const failure = this.#try(branch, value, seen);
      if (failure === undefined) fitting++;
      else if (branch.kinds & kindBit(value)) candidates.push(failure);
      if (fitting > 0 && keyword === 'anyOf' && seen === undefined) return undefined;
    }
    if (fitting > 1 && keyword === 'oneOf' && this.#skippedFormats > skipped) {
      // The branches may differ only in their formats.
      this.#checksFormats = true;
      const failure = this.#branches(keyword, branches, value, undefined);
      this.#checksFormats = false;
      return failure;
    }
    if (fitting > 1 && keyword === 'oneOf') return fail(() => 'The value fits several branches of "oneOf".');
    if (fitting > 0) return undefined;
    // The only branch for this kind of value knows the exact place.
    return candidates.length === 1 ? candidates[0] : fail(() => `The value fits no branch of "${keyword}".`);
  }

  /** Applies a schema whose failure is no failure of the value. */
  #try(node: JsonNode, value: JsonValue, outer: Seen): Failure | undefined {
    const seen: Seen = outer && new Set();
    const failure = this.check(node, value, seen);
    if (failure === undefined) this.#merge(seen, outer);
    return failure;
  }

  #unevaluated(rest: JsonNode, value: JsonValue, seen: Seen): Failure | undefined {
    const parts = isList(value) ? [...value.entries()] : Object.entries(isObject(value) ? value : {});
    this.#walk.spend(parts.length);
    for (const [step, part] of parts) {
      const failure = seen?.has(step) ? undefined : this.#part(rest, part, step);
      if (failure !== undefined) return failure;
      seen?.add(step);
    }
    return undefined;
  }

  #dynamic(anchor: string): JsonNode | undefined {
    this.#walk.spend(this.#scope.length >> 2);
    return this.#scope.find((resource) => resource?.dynamicAnchors.has(anchor))?.dynamicAnchors.get(anchor);
  }

  #part(node: JsonNode, value: JsonValue, step: string | number): Failure | undefined {
    this.#walk.enter(step);
    const failure = this.check(node, value, undefined);
    this.#walk.leave();
    failure?.trail.push(step);
    return failure;
  }

  #merge(from: Seen, into: Seen): void {
    if (from === undefined || into === undefined) return;
    this.#walk.spend(from.size);
    for (const step of from) into.add(step);
  }

  #text(value: JsonValue): string {
    const text = jsonText(value, 'sorted');
    this.#walk.spend(1 + (text.length >> (typeof value === 'string' ? 4 : 0)));
    return text;
  }
}

function fail(reason: () => string): Failure {
  return { trail: [], reason };
}

function outside(count: number, least: number, most: number, what: string): Failure | undefined {
  if (count >= least && count <= most) return undefined;
  return fail(
    () => `The number of ${what} is ${count}, but must be ${count < least ? `at least ${least}` : `at most ${most}`}.`,
  );
}

/** Returns a bound as words, such as `at least 5`. */
export function boundText({ limit, isExclusive }: Bound, side: 'minimum' | 'maximum'): string {
  if (side === 'minimum') return `${isExclusive ? 'above' : 'at least'} ${limit}`;
  return `${isExclusive ? 'below' : 'at most'} ${limit}`;
}
