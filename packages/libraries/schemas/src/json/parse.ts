/**
 * A first pass makes the nodes of all documents, and finds their addresses and anchors. References are resolved after
 * it, so they can point forward. Nothing is ever fetched from an address.
 */

import { getOrCreate, quoted } from '@moldau/base';
import { isList, isObject, type JsonObject, type JsonValue, kindOf, own } from '../data/json-value.ts';
import { pathTo } from '../data/walk.ts';
import { SchemaError } from '../errors.ts';
import { NAME_LENGTH_MAX } from '../limits.ts';
import type { SchemaSource } from '../schema.ts';
import { inReference, schemaJson } from '../schema-text.ts';
import { Keywords, readKeywords } from './keywords.ts';
import { ANYTHING, type Draft, JsonNode, NOTHING, type Resource } from './node.ts';
import { Pattern } from './pattern.ts';

/** The address of a document that has no `$id`. */
const DEFAULT_ADDRESS = 'schema://registry/';
const DRAFTS: readonly (readonly [RegExp, Draft])[] = [
  [/draft-04/, 4],
  [/draft-06/, 6],
  [/2019-09/, 2019],
  [/2020-12/, 2020],
];
/** A reference to one of these accepts any value. */
const META_SCHEMA = /^https?:\/\/json-schema\.org\/(draft-0[467]|draft\/20(19-09|20-12))\/(schema|meta\/[\w-]+)$/;

interface Link {
  readonly node: JsonNode;
  readonly resource: Resource;
  readonly keyword: string;
  readonly target: string;
  readonly path: string;
  /** The reference that has the link. */
  readonly document: string | undefined;
}

/** Parses a JSON Schema. Without `$schema` it has draft 7, and a reference has the draft of the schema. @throws SchemaError */
export function parseJsonSchema(json: JsonValue, { references = [] }: SchemaSource): JsonNode {
  const parser = new Parser();
  const root = parser.document(json, DEFAULT_ADDRESS, 7);
  const { address = DEFAULT_ADDRESS, draft = 7 } = root.resource ?? {};
  for (const { name, text } of references) {
    inReference(name, () => parser.reference(schemaJson(text), { name, base: address, draft }));
  }
  parser.link();
  return root;
}

class Parser {
  readonly #nodes = new Map<JsonObject, JsonNode>();
  readonly #resources = new Map<string, Resource>();
  readonly #byName = new Map<string, Resource>();
  readonly #patterns = new Map<string, Pattern>();
  readonly #links: Link[] = [];
  #instructions = 0;
  #document: string | undefined;

  document(json: JsonValue, address: string, draft: Draft): JsonNode {
    return this.#node(json, this.#resource(json, address, draft), '$');
  }

  reference(json: JsonValue, { name, base, draft }: { name: string; base: string; draft: Draft }): void {
    this.#document = name;
    const address = addressOf(name, base) ?? addressOf(name, DEFAULT_ADDRESS) ?? DEFAULT_ADDRESS;
    const resource = this.#resource(json, address, draft);
    this.#byName.set(name, this.#node(json, resource, '$').resource ?? resource);
  }

  link(): void {
    // A pointer to a place that is no known keyword makes further nodes and links.
    for (const link of this.#links) {
      const { node, keyword, document } = link;
      this.#document = document;
      const fragment = fragmentOf(link.target);
      const find = (): JsonNode => this.#target(link, fragment);
      const target = document === undefined ? find() : inReference(document, find);
      if (keyword !== '$ref' && target.resource?.dynamicAnchors.get(fragment) === target)
        node.dynamicRef = { target, anchor: fragment };
      else node.allOf = [target, ...node.allOf];
    }
  }

  #resource(json: JsonValue, address: string, around: Draft): Resource {
    const resource = { address, json, draft: draftOf(json, around), anchors: new Map(), dynamicAnchors: new Map() };
    if (!this.#resources.has(address)) this.#resources.set(address, resource);
    return resource;
  }

  #node(json: JsonValue, around: Resource, path: string): JsonNode {
    if (typeof json === 'boolean') return json ? ANYTHING : NOTHING;
    if (!isObject(json))
      throw new SchemaError(`${path}: A schema is an object or a boolean, but this is ${kindOf(json)}.`);
    const known = this.#nodes.get(json);
    if (known !== undefined) return known;
    // Before 2019-09, `$ref` makes the keywords beside it meaningless.
    const isOnlyRef = around.draft <= 7 && typeof own(json, '$ref') === 'string';
    const id = isOnlyRef && json !== around.json ? undefined : own(json, around.draft === 4 ? 'id' : '$id');
    const resource = typeof id === 'string' ? this.#resourceOf(json, id, around) : around;
    const node = new JsonNode(this.#nodes.size + 2, json, resource);
    this.#nodes.set(json, node);
    const keywords = new Keywords(json, path, {
      node: (part, at) => this.#node(part, resource, at),
      pattern: (source) => this.#pattern(source),
    });
    if (typeof id === 'string' && fragmentOf(id) !== '') resource.anchors.set(fragmentOf(id), node);
    if (resource.draft >= 2019) addAnchors(node, keywords, resource);
    for (const keyword of [
      '$ref',
      ...(resource.draft < 2019 ? [] : [resource.draft === 2019 ? '$recursiveRef' : '$dynamicRef']),
    ]) {
      const target = keywords.text(keyword);
      if (target !== undefined) this.#links.push({ node, resource, keyword, target, path, document: this.#document });
    }
    for (const keyword of ['definitions', '$defs']) keywords.namedNodes(keyword);
    if (!isOnlyRef) readKeywords(node, keywords, resource.draft);
    return node;
  }

  #resourceOf(json: JsonObject, id: string, around: Resource): Resource {
    const address = addressOf(id, around.address) ?? around.address;
    if (address.length > NAME_LENGTH_MAX) throw new SchemaError(`An $id has more than ${NAME_LENGTH_MAX} characters.`);
    if (address === around.address) return around;
    const resource = this.#resource(json, address, around.draft);
    if (json === around.json && this.#resources.get(around.address) === around)
      this.#resources.set(around.address, resource);
    return resource;
  }

  #pattern(source: string): Pattern {
    return getOrCreate(this.#patterns, source, () => {
      const pattern = new Pattern(source, this.#instructions);
      this.#instructions += pattern.instructions;
      return pattern;
    });
  }

  #target({ resource: around, target, path }: Link, fragment: string): JsonNode {
    const [name = ''] = target.split('#', 1);
    const resource =
      name === '' ? around : (this.#resources.get(addressOf(name, around.address) ?? '') ?? this.#byName.get(name));
    if (resource === undefined && META_SCHEMA.test(name)) return ANYTHING;
    if (resource === undefined)
      throw new SchemaError(
        `${path}: The schema ${quoted(name)} is unknown. Add a reference with this name, because no address is fetched.`,
      );
    const found =
      fragment === '' || fragment.startsWith('/') ? this.#pointed(resource, fragment) : resource.anchors.get(fragment);
    if (found === undefined) throw new SchemaError(`${path}: The $ref ${quoted(target)} points to nothing.`);
    return found;
  }

  #pointed(start: Resource, pointer: string): JsonNode | undefined {
    let [json, resource, path]: [JsonValue | undefined, Resource, string] = [start.json, start, '$'];
    for (const escaped of pointer.split('/').slice(1)) {
      const step = escaped.replaceAll('~1', '/').replaceAll('~0', '~');
      if (isObject(json)) resource = this.#nodes.get(json)?.resource ?? resource;
      json = isList(json) ? json[Number(step)] : isObject(json) ? own(json, step) : undefined;
      if (json === undefined) return undefined;
      path = pathTo(path, step);
    }
    return this.#node(json, resource, path);
  }
}

function addAnchors(node: JsonNode, keywords: Keywords, { anchors, dynamicAnchors, draft, json }: Resource): void {
  const dynamic = draft === 2020 ? keywords.text('$dynamicAnchor') : undefined;
  for (const name of [keywords.text('$anchor'), dynamic]) if (name !== undefined) anchors.set(name, node);
  if (dynamic !== undefined) dynamicAnchors.set(dynamic, node);
  if (draft === 2019 && json === node.json && own(node.json, '$recursiveAnchor') === true) dynamicAnchors.set('', node);
}

function draftOf(json: JsonValue, around: Draft): Draft {
  const name = isObject(json) ? own(json, '$schema') : undefined;
  return typeof name === 'string' ? (DRAFTS.find(([pattern]) => pattern.test(name))?.[1] ?? 7) : around;
}

/** Returns an absolute address without its fragment. */
function addressOf(relative: string, base: string): string | undefined {
  return URL.canParse(relative, base) ? new URL(relative, base).href.split('#', 1)[0] : undefined;
}

function fragmentOf(address: string): string {
  const fragment = address.includes('#') ? address.slice(address.indexOf('#') + 1) : '';
  try {
    return decodeURIComponent(fragment);
  } catch (error) {
    // Many schemas do not escape a percent sign.
    if (error instanceof URIError) return fragment;
    throw error;
  }
}
