/**
 * Adapts an input to its JSON Schema. A schema may accept an input that its JSON Schema does not: `' ann@shop.example'`
 * before a `trim`, `'12'` before a `coerce`, an object with the properties of two branches of a union. The producer
 * then looks for another input that fits, and that gives consumers the same output.
 */
import { misfitOf, typeOf } from './misfit.ts';
import { branchesOf, isNode, itemOf, type Node, propertyOf } from './schema-nodes.ts';

/** Digits that a double always keeps. The rest of `0.1 + 0.2` is an error of rounding. */
const PRECISION = 15;

/**
 * Returns the value with the parts that do not fit replaced by their outputs, as far as that helps. A transform would
 * then run twice, so the caller validates the result and compares with {@link isSameOutput}.
 */
export function fittedInput(of: { readonly value: unknown; readonly output: unknown }, schema: unknown): unknown {
  const fitPart = (value: unknown, output: unknown, node: unknown): unknown => {
    const fits = (candidate: unknown): boolean => misfitOf(candidate, node, schema) === undefined;
    if (value !== undefined && fits(value)) return value;
    const branches = typeof value === 'object' && value !== null ? branchesOf([node], typeOf(value), schema) : [];
    for (const branch of branches ?? []) {
      if (misfitOf(value, branch, schema)?.isOtherKind) continue;
      const candidate = isNode(value) ? fitObject(value, Object(output), branch) : fitArray(value, output, branch);
      if (fits(candidate)) return candidate;
    }
    const rounded = typeof output === 'number' ? Number(output.toPrecision(PRECISION)) : undefined;
    return [output, rounded].filter((each) => each !== undefined && fits(each)).concat([value])[0];
  };
  const fitArray = (items: unknown, outputs: unknown, branch: Node): unknown =>
    Array.from(Object(items), (item, index) => fitPart(item, Object(outputs)[index], itemOf(branch, index)));
  const fitObject = (object: Node, outputs: Node, branch: Node): unknown => {
    const required: readonly string[] = Array.isArray(branch['required']) ? branch['required'] : [];
    const entries = [...new Set([...Object.keys(object), ...required])].flatMap((name) => {
      const [node, output] = [propertyOf(branch, name), own(outputs, name)];
      const fitted = node === false && output === undefined ? undefined : fitPart(own(object, name), output, node);
      return fitted === undefined ? [] : [[name, fitted]];
    });
    return Object.fromEntries(entries);
  };
  return fitPart(of.value, of.output, schema);
}

/** Compares two outputs. A property that `input` lacks has a default, which may be a new id or the time. */
export function isSameOutput(left: unknown, right: unknown, input: unknown): boolean {
  if (typeof left === 'number' && typeof right === 'number')
    return left.toPrecision(PRECISION) === right.toPrecision(PRECISION);
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) return left === right;
  // Dates and URLs have no properties to compare.
  if ('toJSON' in left) return JSON.stringify(left) === JSON.stringify(right);
  const names = Object.keys(left);
  if (names.length !== Object.keys(right).length) return false;
  return names.every((name) => {
    if (!Object.hasOwn(right, name)) return false;
    const isDefault = isNode(input) && !Object.hasOwn(input, name);
    return isDefault || isSameOutput(own(left, name), own(right, name), own(Object(input), name));
  });
}

function own(object: object, name: string): unknown {
  return Object.hasOwn(object, name) ? Reflect.get(object, name) : undefined;
}
