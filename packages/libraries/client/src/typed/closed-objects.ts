/**
 * Libraries describe an object whose unknown properties they ignore as open: it may have any other property. A registry
 * then refuses to add even an optional property, because an old record may have it with another type. So the client
 * registers such objects as closed, and leaves their unknown properties out of what it writes.
 */
import type { JsonSchema } from './standard-schema.ts';

type Node = Readonly<Record<string, unknown>>;

const ALTERNATIVES = ['anyOf', 'oneOf', 'allOf'];
const OTHER_PROPERTY_KEYWORDS = ['additionalProperties', 'patternProperties', 'unevaluatedProperties'];
const CHILDREN = [...ALTERNATIVES, 'items', 'additionalItems', 'additionalProperties'];
const DEFINITIONS = ['definitions', '$defs'];
/** Number of alternatives and references that are followed for one value. A value with more is kept whole. */
const BRANCHES_MAX = 1000;

/** Returns the schema with `additionalProperties: false` in each object that says nothing about other properties. */
export function withClosedObjects(schema: JsonSchema): unknown {
  let sharesDefinitions = false;
  const close = (node: unknown): unknown => {
    if (Array.isArray(node)) return node.map(close);
    if (!isNode(node)) return node;
    // Each part of an intersection would forbid the properties of the others.
    if (isIntersection(node)) {
      sharesDefinitions ||= JSON.stringify(node).includes('"$ref"');
      return node;
    }
    const closed = { ...node };
    for (const name of CHILDREN) if (name in node) closed[name] = close(node[name]);
    if (!isNode(node['properties'])) return closed;
    closed['properties'] = mapValues(node['properties'], close);
    return OTHER_PROPERTY_KEYWORDS.some((name) => name in node) ? closed : { ...closed, additionalProperties: false };
  };
  const root = close(schema);
  if (!isNode(root)) return root;
  const definitions = DEFINITIONS.flatMap((name) => {
    const nodes = root[name];
    return isNode(nodes) ? [[name, mapValues(nodes, close)]] : [];
  });
  return sharesDefinitions ? root : { ...root, ...Object.fromEntries(definitions) };
}

/**
 * Returns a JSON value without the properties that the schema forbids and that the validator has left out of its
 * `output`. Returns the value itself if it has none.
 */
export function withoutUnknown(of: { readonly value: unknown; readonly output: unknown }, schema: unknown): unknown {
  const visit = (value: unknown, output: unknown, nodes: readonly unknown[]): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    const isArray = Array.isArray(value);
    const branches = branchesOf(nodes, isArray ? 'array' : 'object', schema);
    if (branches === undefined) return value;
    const outputs: Node = Object(output);
    const kept: [string, unknown][] = [];
    let isChanged = false;
    for (const [name, child] of Object.entries(value)) {
      const inner = branches.map((branch) => (isArray ? itemOf(branch, Number(name)) : propertyOf(branch, name)));
      const isUnknown = !isArray && inner.every((node) => node === false) && !Object.hasOwn(outputs, name);
      const visited = isUnknown ? undefined : visit(child, outputs[name], inner);
      if (!isUnknown) kept.push([name, visited]);
      isChanged ||= visited !== child;
    }
    if (!isChanged) return value;
    return isArray ? kept.map(([, item]) => item) : Object.fromEntries(kept);
  };
  return visit(of.value, of.output, [schema]);
}

/** Returns the alternatives that a value of the type may fit; undefined if they are not all known. */
function branchesOf(nodes: readonly unknown[], type: string, root: unknown): Node[] | undefined {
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

function propertyOf(node: Node, name: string): unknown {
  const { properties, patternProperties, additionalProperties = true } = node;
  if (isNode(properties) && Object.hasOwn(properties, name)) return properties[name];
  return patternProperties === undefined ? additionalProperties : true;
}

function itemOf({ items = true, additionalItems = true, prefixItems }: Node, index: number): unknown {
  if (prefixItems !== undefined) return true;
  return Array.isArray(items) ? (items[index] ?? additionalItems) : items;
}

/** Follows a JSON pointer within the schema. Returns undefined for other references. */
function resolve(reference: string, root: unknown): unknown {
  const [start, ...steps] = reference.split('/');
  let node = start === '#' ? root : undefined;
  for (const step of steps) node = isNode(node) ? node[step.replaceAll('~1', '/').replaceAll('~0', '~')] : undefined;
  return node;
}

/** Whether several subschemas describe the properties of one object. */
function isIntersection(node: Node): boolean {
  const { allOf } = node;
  if (Array.isArray(allOf) && allOf.length > 1) return true;
  return 'properties' in node && [...ALTERNATIVES, '$ref', 'if'].some((name) => name in node);
}

function isNode(given: unknown): given is Node {
  return typeof given === 'object' && given !== null && !Array.isArray(given);
}

function mapValues(nodes: Node, change: (node: unknown) => unknown): Node {
  return Object.fromEntries(Object.entries(nodes).map(([name, node]) => [name, change(node)]));
}
