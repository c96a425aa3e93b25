/**
 * A first pass makes the nodes of all documents, and finds their addresses and anchors. References are resolved after
 * it, so they can point forward. Nothing is ever fetched from an address. A flaw counts only if the root leads to it.
 */

import { getOrCreate, quoted } from '@moldau/base';
import { isList, isObject, type JsonObject, type JsonValue, kindOf, own } from '../data/json-value.ts';
import { pathTo } from '../data/walk.ts';
import { SchemaError } from '../errors.ts';
import { GAPS_MAX, NAME_LENGTH_MAX } from '../limits.ts';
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

interface Flaw {
  readonly node: JsonNode;
  readonly message: string;
  /** Whether a new schema may have it, because it lies in a reference, which is registered. */
  readonly isInherited: boolean;
}

/** Parses a JSON Schema. Without `$schema` it has draft 7, and a reference has the draft of the schema. @throws SchemaError */
export function parseJsonSchema({ text, references = [], isRegistered }: SchemaSource): {
  root: JsonNode;
  gaps: () => string[];
} {
  const parser = new Parser();
  const root = parser.document(schemaJson(text), DEFAULT_ADDRESS, 7);
  const { address = DEFAULT_ADDRESS, draft = 7 } = root.resource ?? {};
  for (const { name, text } of references) {
    inReference(name, () => parser.reference(schemaJson(text), { name, base: address, draft }));
  }
  parser.link();
  const used = parser.usedBy(root);
  const flaws = parser.flaws.filter(({ node }) => used.has(node));
  const refused = isRegistered ? undefined : flaws.find(({ isInherited }) => !isInherited);
  if (refused !== undefined) throw new SchemaError(refused.message);
  const patterns = new Set([...used].flatMap((node) => [node.pattern, ...node.patternProperties.map(([one]) => one)]));
  return {
    root,
    gaps: () =>
      [...flaws.map(({ message }) => message), ...[...patterns].flatMap((one) => one?.problem() ?? [])].slice(
        0,
        GAPS_MAX,
      ),
  };
}

class Parser {
  readonly flaws: Flaw[] = [];
  /** The nodes that each node applies. */
  readonly #uses = new Map<JsonNode, JsonNode[]>();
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
      const target = this.#target(link, fragment);
      if (typeof target === 'string') {
        node.missingRef = link.target;
        this.#flaw(node, `${link.path}: ${target}`, false);
        continue;
      }
      this.#use(node, target);
      if (keyword !== '$ref' && target.resource?.dynamicAnchors.get(fragment) === target)
        node.dynamicRef = { target, anchor: fragment };
      else node.allOf = [target, ...node.allOf];
    }
  }

  usedBy(root: JsonNode): Set<JsonNode> {
    const dynamic = [...this.#resources.values()].flatMap(({ dynamicAnchors }) => [...dynamicAnchors.values()]);
    const used = new Set([root, ...dynamic]);
    for (const node of used) for (const part of this.#uses.get(node) ?? []) used.add(part);
    return used;
  }

  #use(node: JsonNode, part: JsonNode): JsonNode {
    getOrCreate(this.#uses, node, () => []).push(part);
    return part;
  }

  #flaw(node: JsonNode, problem: string, isInherited = this.#document !== undefined): void {
    const message = this.#document === undefined ? problem : `Reference ${quoted(this.#document)}: ${problem}`;
    this.flaws.push({ node, message, isInherited });
  }

  #resource(json: JsonValue, address: string, around: Draft): Resource {
    const resource = { address, json, draft: draftOf(json, around), anchors: new Map(), dynamicAnchors: new Map() };
    if (!this.#resources.has(address)) this.#resources.set(address, resource);
    return resource;
  }

  #node(json: JsonValue, around: Resource, path: string): JsonNode {
    if (typeof json === 'boolean') return json ? ANYTHING : NOTHING;
    if (!isObject(json)) {
      const problem = `${path}: A schema is an object or a boolean, but this is ${kindOf(json)}.`;
      if (json === around.json) throw new SchemaError(problem);
      const empty = this.#node({}, around, path);
      this.#flaw(empty, problem);
      return empty;
    }
    const known = this.#nodes.get(json);
    if (known !== undefined) return known;
    // Before 2019-09, `$ref` makes the keywords beside it meaningless.
    const isOnlyRef = around.draft <= 7 && typeof own(json, '$ref') === 'string';
    const id = isOnlyRef && json !== around.json ? undefined : own(json, around.draft === 4 ? 'id' : '$id');
    const resource = typeof id === 'string' ? this.#resourceOf(json, id, around) : around;
    const node = new JsonNode(this.#nodes.size + 2, json, resource);
    this.#nodes.set(json, node);
    const keywords = new Keywords(json, path, {
      node: (part, at) => this.#use(node, this.#node(part, resource, at)),
      flaw: (problem) => this.#flaw(node, problem),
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
    for (const keyword of ['definitions', '$defs']) {
      const definitions = own(json, keyword);
      for (const [name, part] of Object.entries(isObject(definitions) ? definitions : {}))
        this.#node(part, resource, pathTo(pathTo(path, keyword), name));
    }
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

  /** Text says why there is no target. */
  #target({ resource: around, target }: Link, fragment: string): JsonNode | string {
    const [name = ''] = target.split('#', 1);
    const resource =
      name === '' ? around : (this.#resources.get(addressOf(name, around.address) ?? '') ?? this.#byName.get(name));
    if (resource === undefined && META_SCHEMA.test(name)) return ANYTHING;
    if (resource === undefined)
      return `The schema ${quoted(name)} is unknown. Add a reference with this name, because no address is fetched.`;
    // Confluent's registry also finds `definitions` under the name `$defs`.
    const found =
      fragment === '' || fragment.startsWith('/')
        ? (this.#pointed(resource, fragment) ??
          this.#pointed(resource, fragment.replace(/^\/\$defs\//, '/definitions/')))
        : resource.anchors.get(fragment);
    return found ?? `The $ref ${quoted(target)} points to nothing.`;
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
