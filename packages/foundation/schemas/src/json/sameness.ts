import { getOrCreate } from '@moldau/base';
import type { Comparison } from '../comparison.ts';
import type { JsonNode } from './node.ts';

/** The rules of a node as text, and the nodes that they name. */
interface Shape {
  readonly text: string;
  readonly parts: readonly JsonNode[];
}

/** Tells whether two schemas have the same rules, also behind their references. Annotations do not count. */
export class Sameness {
  readonly #comparison: Comparison;
  readonly #shapes = new Map<JsonNode, Shape>();
  /** Pairs that are known to be the same, as `id id`. */
  readonly #same = new Set<string>();

  constructor(comparison: Comparison) {
    this.#comparison = comparison;
  }

  holds(reader: JsonNode, writer: JsonNode): boolean {
    const visited = new Set<string>();
    const pairs = [[reader, writer] as const];
    for (const [left, right] of pairs) {
      const key = `${left.id} ${right.id}`;
      if (visited.has(key) || this.#same.has(key)) continue;
      visited.add(key);
      const [ours, theirs] = [this.#shape(left), this.#shape(right)];
      this.#comparison.spend(2 + (Math.min(ours.text.length, theirs.text.length) >> 8));
      if (ours.text !== theirs.text) return false;
      this.#comparison.spend(ours.parts.length);
      for (const [index, part] of ours.parts.entries()) pairs.push([part, theirs.parts[index] ?? part]);
    }
    for (const key of visited) this.#same.add(key);
    return true;
  }

  #shape(node: JsonNode): Shape {
    return getOrCreate(this.#shapes, node, () => shapeOf(node));
  }
}

function shapeOf(node: JsonNode): Shape {
  const sorted = <T>(map: ReadonlyMap<string, T>): [string, T][] => [...map].sort(([a], [b]) => (a < b ? -1 : 1));
  const properties = sorted(node.properties);
  const dependents = sorted(node.dependentSchemas);
  const { condition } = node;
  const singles = [
    ...[node.items, node.unevaluatedItems, node.contains, node.additionalProperties, node.unevaluatedProperties],
    ...[node.propertyNames, node.not, node.dynamicRef?.target, condition?.test, condition?.passed, condition?.failed],
  ];
  const lists = [node.prefixItems, node.allOf, node.anyOf, node.oneOf];
  const named = [properties, dependents, node.patternProperties.map(([{ source }, part]) => [source, part] as const)];
  const rules = [
    ...[node.kinds, node.values && [...node.values.keys()].sort(), node.minimum, node.maximum, node.multipleOf],
    ...[node.minLength, node.maxLength, node.pattern?.source, node.minItems, node.maxItems, node.uniqueItems],
    ...[node.minContains, node.maxContains, node.required.toSorted(), node.minProperties, node.maxProperties],
    ...[sorted(node.dependentRequired), node.dynamicRef?.anchor, node.missingRef],
    singles.map((part) => Number(part !== undefined)),
    lists.map(({ length }) => length),
    named.map((entries) => entries.map(([name]) => name)),
  ];
  return {
    text: JSON.stringify(rules, (_name, value) => (typeof value === 'bigint' ? String(value) : value)),
    parts: [...singles.filter((part) => part !== undefined), ...lists.flat(), ...named.flat().map(([, part]) => part)],
  };
}
