import { isList, isObject, type JsonValue, own } from '../data/json-value.ts';
import { DEPTH_MAX, SAMPLE_VALUES_MAX } from '../limits.ts';
import { ANYTHING, type JsonNode, KINDS, NUMBERS } from './node.ts';

/** Characters of a string, and items of an array, that a sample has to reach a minimum. */
const FILL_MAX = 100;
/** Schemas that are combined for one value. */
const COMBINED_MAX = 50;

const FORMATS: ReadonlyMap<JsonValue | undefined, string> = new Map([
  ['date-time', '2026-01-31T14:30:00Z'],
  ['date', '2026-01-31'],
  ['time', '14:30:00Z'],
  ['duration', 'PT1H'],
  ['email', 'name@example.com'],
  ['hostname', 'example.com'],
  ['ipv4', '192.0.2.1'],
  ['ipv6', '2001:db8::1'],
  ['uri', 'https://example.com/'],
  ['uuid', '00000000-0000-4000-8000-000000000000'],
]);

/** Returns an example: that of the schema, its default, or a value of the first type that it allows. */
export function jsonSample(root: JsonNode): JsonValue {
  const open = new Set<JsonNode>();
  let count = 0;
  const ends = (node: JsonNode): boolean =>
    count > SAMPLE_VALUES_MAX || applicableSchemas(node).some((part) => open.has(part));

  function sample(node: JsonNode, depth: number): JsonValue {
    if (++count > 10 * SAMPLE_VALUES_MAX || depth >= DEPTH_MAX / 2) return null;
    const nodes = applicableSchemas(node);
    const [given] = nodes.flatMap(examplesOf);
    if (given !== undefined) {
      count += sizeOf(given, 10 * SAMPLE_VALUES_MAX);
      return given;
    }
    const kinds = nodes.reduce((all, part) => all & part.kinds, node.kinds);
    const hasProperties = nodes.some(({ properties }) => properties.size > 0);
    if (kinds & KINDS.object && (hasProperties || !(kinds & KINDS.string))) return object(nodes, depth);
    if (kinds & KINDS.string) {
      const length = nodes.reduce((most, { minLength }) => Math.max(most, minLength), 0);
      return (
        nodes.map(({ json }) => FORMATS.get(json['format'])).find(Boolean) ?? 'x'.repeat(Math.min(length, FILL_MAX))
      );
    }
    if (kinds & NUMBERS) return number(nodes);
    if (kinds & KINDS.array) return array(nodes.find((part) => part.items ?? part.prefixItems[0]) ?? node, depth);
    return kinds & KINDS.boolean ? false : null;
  }

  function object(nodes: readonly JsonNode[], depth: number): JsonValue {
    const names = nodes.flatMap((node) => node.required);
    count += names.length >> 4;
    const required = new Set(names);
    const owners = nodes.filter((node) => node.properties.size > 0 && !open.has(node));
    for (const node of owners) open.add(node);
    const entries: [string, JsonValue][] = [];
    for (const [name, part] of nodes.flatMap((node) => [...node.properties])) {
      if (++count > 10 * SAMPLE_VALUES_MAX) break;
      if (required.has(name) || (part.kinds !== 0 && !ends(part))) entries.push([name, sample(part, depth + 1)]);
    }
    for (const node of owners) open.delete(node);
    return Object.fromEntries(entries);
  }

  function array({ prefixItems, items = ANYTHING, minItems, maxItems }: JsonNode, depth: number): JsonValue {
    const usual =
      prefixItems.length > 0 ? prefixItems.length : Number(items !== ANYTHING && items.kinds !== 0 && !ends(items));
    const length = Math.min(Math.max(usual, minItems), maxItems, FILL_MAX);
    return Array.from({ length }, (_item, index) => sample(prefixItems[index] ?? items, depth + 1));
  }

  return sample(root, 0);
}

/** Returns a schema with those that always apply, and with one branch of each choice. */
function applicableSchemas(node: JsonNode): JsonNode[] {
  const nodes = new Set([node]);
  for (const { allOf, anyOf, oneOf, dynamicRef } of nodes) {
    const chosen = [anyOf, oneOf].map((list) => (list[0]?.kinds === KINDS.null ? (list[1] ?? list[0]) : list[0]));
    for (const part of [...allOf.slice(0, COMBINED_MAX), ...chosen, dynamicRef?.target])
      if (part !== undefined && nodes.size < COMBINED_MAX) nodes.add(part);
  }
  return [...nodes];
}

function examplesOf({ json, values }: JsonNode): JsonValue[] {
  const examples = own(json, 'examples');
  const [listed] = values?.values() ?? [];
  return [isList(examples) ? examples[0] : undefined, own(json, 'default') ?? undefined, listed].filter(
    (value) => value !== undefined,
  );
}

/** Returns about the number of values in an example, up to a bound. */
function sizeOf(value: JsonValue, most: number): number {
  if (typeof value === 'string') return value.length >> 4;
  let size = 1;
  for (const part of isList(value) ? value : isObject(value) ? Object.values(value) : []) {
    size += sizeOf(part, most - size);
    if (size > most) break;
  }
  return size;
}

function number(nodes: readonly JsonNode[]): number {
  const { minimum } = nodes.find((node) => node.minimum) ?? ANYTHING;
  const { maximum } = nodes.find((node) => node.maximum) ?? ANYTHING;
  const step = Number(nodes.find((node) => node.multipleOf)?.multipleOf ?? 1);
  const [low, high] = [Number(minimum?.limit ?? -Number.MAX_VALUE), Number(maximum?.limit ?? Number.MAX_VALUE)];
  const fits = (value: number): boolean =>
    (minimum?.isExclusive ? value > low : value >= low) && (maximum?.isExclusive ? value < high : value <= high);
  const near = (low >= 0 ? Math.ceil(low / step) : Math.floor(high / step)) * step;
  return [0, near, near + step, near - step, (low + high) / 2].find(fits) ?? 0;
}
