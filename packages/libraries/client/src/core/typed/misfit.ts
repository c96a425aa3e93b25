/**
 * Checks a value against the keywords that schema libraries derive. Their JSON Schema can be narrower than the schema
 * itself, which trims, coerces or has flags. Unknown keywords pass, so this check rejects nothing that a broker would
 * accept. The validator of the brokers would bring re2js into every client, and is much slower.
 */
import { isMultiple } from '@moldau/base';
import { isNode, itemOf, type Node, propertyOf, resolve } from './schema-nodes.ts';

/** References and alternatives that are followed without a step into the value. */
const NESTING_MAX = 20;

/** The first place at which a value does not fit. It names no value. */
export interface Misfit {
  readonly path: (string | number)[];
  readonly reason: string;
  /** Whether the value was probably meant for another branch of a union. */
  readonly isOtherKind?: boolean;
}

const EXPRESSIONS = new WeakMap<Node, RegExp | undefined>();

/** @param node a part of the JSON Schema `root` */
export function misfitOf(value: unknown, node: unknown, root: unknown, nesting = 0): Misfit | undefined {
  if (node === false) return { path: [], reason: 'is not allowed' };
  if (!isNode(node) || nesting > NESTING_MAX) return undefined;
  const { $ref, type, allOf, anyOf, oneOf } = node;
  if (typeof $ref === 'string') return misfitOf(value, resolve($ref, root), root, nesting + 1);
  if (type !== undefined && !hasType(value, type))
    return { path: [], reason: `must have the type ${[type].flat().join(' or ')}`, isOtherKind: true };
  if (!isListed(value, node)) return { path: [], reason: 'is none of the listed values', isOtherKind: true };
  let misfit = ownMisfit(value, node, root);
  if (Array.isArray(allOf)) for (const part of allOf) misfit ??= misfitOf(value, part, root, nesting + 1);
  return misfit ?? unionMisfit(value, anyOf, root, nesting) ?? unionMisfit(value, oneOf, root, nesting);
}

/** Returns the type of a value in JSON Schema. A whole number is a `number` here. */
export function typeOf(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

function hasType(value: unknown, type: unknown): boolean {
  if (Array.isArray(type)) return type.some((each) => hasType(value, each));
  return type === 'integer' ? Number.isInteger(value) : type === typeOf(value);
}

function isListed(value: unknown, node: Node): boolean {
  if (typeof value === 'object' && value !== null) return true;
  const listed = node['enum'];
  return (!('const' in node) || node['const'] === value) && (!Array.isArray(listed) || listed.includes(value));
}

function unionMisfit(value: unknown, branches: unknown, root: unknown, nesting: number): Misfit | undefined {
  if (!Array.isArray(branches)) return undefined;
  let best: Misfit | undefined;
  for (const branch of branches) {
    const misfit = misfitOf(value, branch, root, nesting + 1);
    if (misfit === undefined) return undefined;
    if (best === undefined || (best.isOtherKind && !misfit.isOtherKind)) best = misfit;
  }
  return best;
}

function ownMisfit(value: unknown, node: Node, root: unknown): Misfit | undefined {
  if (Array.isArray(value)) return arrayMisfit(value, node, root);
  if (isNode(value)) return objectMisfit(value, node, root);
  let reason: string | undefined;
  if (typeof value === 'string') reason = stringProblem(value, node);
  else if (typeof value === 'number') reason = numberProblem(value, node);
  return reason === undefined ? undefined : { path: [], reason };
}

function arrayMisfit(items: readonly unknown[], node: Node, root: unknown): Misfit | undefined {
  const reason = countProblem(items.length, node['minItems'], node['maxItems'], 'items');
  if (reason !== undefined) return { path: [], reason };
  for (let index = 0; index < items.length; index++) {
    const misfit = misfitOf(items[index], itemOf(node, index), root);
    if (misfit !== undefined) return below(index, misfit);
  }
  return undefined;
}

function objectMisfit(object: Node, node: Node, root: unknown): Misfit | undefined {
  const { required, propertyNames } = node;
  // Tags come first. Otherwise each branch of a recursive union would walk the whole tree.
  for (const name of Array.isArray(required) ? required : []) {
    if (!Object.hasOwn(object, name)) return { path: [name], reason: 'is missing' };
    const property = propertyOf(node, name);
    if (isNode(property) && 'const' in property && !isListed(object[name], property))
      return { path: [name], reason: 'is none of the listed values', isOtherKind: true };
  }
  for (const name of Object.keys(object)) {
    if (object[name] === undefined) continue;
    if (misfitOf(name, propertyNames, root) !== undefined) return { path: [name], reason: 'has a wrong name' };
    const misfit = misfitOf(object[name], propertyOf(node, name), root);
    if (misfit !== undefined) return below(name, misfit);
  }
  return undefined;
}

function below(step: string | number, { path, reason }: Misfit): Misfit {
  return { path: [step, ...path], reason };
}

function stringProblem(text: string, node: Node): string | undefined {
  const { minLength, maxLength, pattern } = node;
  // A character is one or two units of UTF-16.
  const mayBeWrong = text.length < 2 * Number(minLength) || text.length > Number(maxLength);
  const problem = mayBeWrong ? countProblem([...text].length, minLength, maxLength, 'characters') : undefined;
  if (problem !== undefined || typeof pattern !== 'string') return problem;
  if (!EXPRESSIONS.has(node)) EXPRESSIONS.set(node, compile(pattern));
  try {
    return EXPRESSIONS.get(node)?.test(text) === false ? 'does not match its pattern' : undefined;
  } catch (error) {
    // JavaScript's engine runs out of stack on megabytes of base64. That of the brokers does not.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Brokers match code points, as the flag `u` does. That flag rejects needless escapes such as `\_`. */
function compile(pattern: string): RegExp | undefined {
  for (const flags of ['u', '']) {
    try {
      return RegExp(pattern, flags);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
    }
  }
  return undefined;
}

function numberProblem(value: number, node: Node): string | undefined {
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum, multipleOf } = node;
  if (typeof minimum === 'number' && value < minimum) return `must be at least ${minimum}`;
  if (typeof maximum === 'number' && value > maximum) return `must be at most ${maximum}`;
  if (typeof exclusiveMinimum === 'number' && value <= exclusiveMinimum) return `must be above ${exclusiveMinimum}`;
  if (typeof exclusiveMaximum === 'number' && value >= exclusiveMaximum) return `must be below ${exclusiveMaximum}`;
  const isBetween = typeof multipleOf === 'number' && multipleOf > 0 && !isMultiple(value, multipleOf);
  return isBetween ? `must be a multiple of ${multipleOf}` : undefined;
}

function countProblem(count: number, least: unknown, most: unknown, what: string): string | undefined {
  if (typeof least === 'number' && count < least) return `must have at least ${least} ${what}`;
  return typeof most === 'number' && count > most ? `must have at most ${most} ${what}` : undefined;
}
