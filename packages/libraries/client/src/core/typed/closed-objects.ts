/**
 * Closes the objects of a JSON Schema. Libraries describe an object whose unknown properties they ignore as open: it
 * may have any other property. A registry then refuses to add even an optional property, because an old record may have
 * it with another type. So the client registers such objects as closed, and leaves their unknown properties out of what
 * it writes.
 */
import { ALTERNATIVES, branchesOf, isIntersection, isNode, itemOf, type Node, propertyOf } from './schema-nodes.ts';
import type { JsonSchema } from './standard-schema.ts';

const OTHER_PROPERTY_KEYWORDS = ['additionalProperties', 'patternProperties', 'unevaluatedProperties'];
const CHILDREN = [...ALTERNATIVES, 'items', 'additionalItems', 'additionalProperties'];
const DEFINITIONS = ['definitions', '$defs'];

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

function mapValues(nodes: Node, change: (node: unknown) => unknown): Node {
  return Object.fromEntries(Object.entries(nodes).map(([name, node]) => [name, change(node)]));
}
