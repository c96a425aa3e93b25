/** Finds the subschemas of a JSON Schema that apply to a part of a value. */

export type Node = Readonly<Record<string, unknown>>;

export const ALTERNATIVES: readonly string[] = ['anyOf', 'oneOf', 'allOf'];
/** Number of alternatives and references that are followed for one value. A value with more is kept whole. */
const BRANCHES_MAX = 1000;

/** Returns the alternatives that a value of the type may fit; undefined if they are not all known. */
export function branchesOf(nodes: readonly unknown[], type: string, root: unknown): Node[] | undefined {
  const open = [...nodes];
  const branches: Node[] = [];
  for (const node of open) {
    if (node === false) continue;
    if (!isNode(node) || isIntersection(node) || open.length > BRANCHES_MAX) return undefined;
    const alternatives = ALTERNATIVES.flatMap((name) => node[name] ?? []);
    if (typeof node['$ref'] === 'string') open.push(resolve(node['$ref'], root));
    else if (alternatives.length > 0) open.push(...alternatives);
    else if ([node['type'] ?? type].flat().includes(type)) branches.push(node);
  }
  return branches.length === 0 ? undefined : branches;
}

export function propertyOf(node: Node, name: string): unknown {
  const { properties, patternProperties, additionalProperties = true } = node;
  if (isNode(properties) && Object.hasOwn(properties, name)) return properties[name];
  return patternProperties === undefined ? additionalProperties : true;
}

export function itemOf({ items = true, additionalItems = true, prefixItems }: Node, index: number): unknown {
  if (prefixItems !== undefined) return true;
  return Array.isArray(items) ? (items[index] ?? additionalItems) : items;
}

/** Follows a JSON pointer within the schema. Returns undefined for other references. */
export function resolve(reference: string, root: unknown): unknown {
  const [start, ...steps] = reference.split('/');
  let node = start === '#' ? root : undefined;
  for (const step of steps) node = isNode(node) ? node[step.replaceAll('~1', '/').replaceAll('~0', '~')] : undefined;
  return node;
}

/** Whether several subschemas describe the properties of one object. */
export function isIntersection(node: Node): boolean {
  const { allOf } = node;
  if (Array.isArray(allOf) && allOf.length > 1) return true;
  return 'properties' in node && [...ALTERNATIVES, '$ref', 'if'].some((name) => name in node);
}

export function isNode(given: unknown): given is Node {
  return typeof given === 'object' && given !== null && !Array.isArray(given);
}
