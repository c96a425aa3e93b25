/**
 * A reader is compatible if it accepts every value that the writer accepts. That cannot be decided quickly in general,
 * so each rule of the reader must follow from a rule of the writer. What does not follow is reported.
 *
 * The writer is a list of schemas that all hold. Its `anyOf` and `oneOf` are cases that are compared one by one.
 */

import { quoted } from '@moldau/base';
import { type Comparison, TooComplexError } from '../comparison.ts';
import { jsonText } from '../data/json-text.ts';
import { pathTo, pathToAll, truncate, Walk } from '../data/walk.ts';
import { MisfitError } from '../errors.ts';
import { DEPTH_MAX } from '../limits.ts';
import type { CompatibilityPolicy } from '../schema.ts';
import { limitProblems } from './limit-problems.ts';
import { ANY_KIND, ANYTHING, type JsonNode, KINDS, kindBit, kindsText, NOTHING } from './node.ts';
import type { Pattern } from './pattern.ts';
import { Sameness } from './sameness.ts';
import { validateJson } from './validate.ts';

/** Problems that one subschema passes on. */
const PROBLEMS_MAX = 100;

interface Problem {
  readonly path: string;
  readonly text: string;
}

/** The values that fit all `nodes` and have one of the `kinds`. */
interface Writer {
  readonly nodes: readonly JsonNode[];
  readonly kinds: number;
  /** The lists of branches of which `nodes` already has one. */
  readonly decided: readonly (readonly JsonNode[])[];
}

/** Reports the rules of a reader that the values of a writer may break. */
export function compareJson(
  roots: { readonly reader: JsonNode; readonly writer: JsonNode },
  comparison: Comparison,
  policy: CompatibilityPolicy,
): void {
  for (const { path, text } of new Comparer(comparison, policy).compare([roots.writer], roots.reader, '$'))
    comparison.report(path, text);
}

/** A walk whose steps are those of a comparison. */
class ComparingWalk extends Walk {
  readonly #comparison: Comparison;

  constructor(comparison: Comparison) {
    super(0);
    this.#comparison = comparison;
  }

  override spend(steps: number): void {
    this.#comparison.spend(steps);
  }
}

class Comparer {
  readonly #comparison: Comparison;
  readonly #sameness: Sameness;
  /** A pair that is being compared has no problems yet, which ends the cycles of recursive schemas. */
  readonly #results = new Map<string, { readonly path: string; readonly problems: readonly Problem[] }>();
  /** The keys without problems, in order. Those that relied on a pair that then failed are forgotten. */
  readonly #passed: string[] = [];
  /** `EXACT` makes no allowance for defaults, or for branches that may overlap. */
  readonly #policy: CompatibilityPolicy | 'EXACT';
  #depth: number;

  constructor(comparison: Comparison, policy: CompatibilityPolicy | 'EXACT', depth = 0) {
    this.#policy = policy;
    this.#depth = depth;
    this.#comparison = comparison;
    this.#sameness = new Sameness(comparison);
  }

  compare(
    nodes: readonly JsonNode[],
    reader: JsonNode | undefined,
    path: string,
    kinds = ANY_KIND,
  ): readonly Problem[] {
    return this.#remembered(this.#narrowed({ nodes: [], kinds, decided: [] }, nodes), reader ?? ANYTHING, path);
  }

  #narrowed(writer: Writer, more: readonly JsonNode[]): Writer {
    const nodes = new Set([...writer.nodes, ...more]);
    let { kinds } = writer;
    for (const node of nodes) {
      this.#comparison.spend(1 + node.allOf.length);
      kinds &= node.kinds;
      for (const part of conjuncts(node)) nodes.add(part);
    }
    return { nodes: [...nodes], kinds, decided: writer.decided };
  }

  #remembered(writer: Writer, reader: JsonNode, path: string): readonly Problem[] {
    if (reader === ANYTHING || writer.kinds === 0) return [];
    this.#comparison.spend(10 + writer.nodes.length);
    const key = `${reader.id} ${writer.kinds} ${writer.decided.length} ${writer.nodes.map(({ id }) => id)}`;
    const known = this.#results.get(key);
    if (known !== undefined) {
      this.#comparison.spend(known.problems.length);
      return known.problems.map((problem) => relocateProblem(problem, known.path, path));
    }
    if (++this.#depth > 2 * DEPTH_MAX) throw new TooComplexError('a comparison has too many levels');
    const start = this.#passed.length;
    this.#results.set(key, { path, problems: [] });
    const problems = this.#cases(writer, reader, path).slice(0, PROBLEMS_MAX);
    this.#depth--;
    if (problems.length === 0) this.#passed.push(key);
    else for (const passed of this.#passed.splice(start)) this.#results.delete(passed);
    this.#results.set(key, { path, problems });
    return problems;
  }

  #cases(writer: Writer, reader: JsonNode, path: string): readonly Problem[] {
    if (writer.nodes.some((node) => this.#sameness.holds(reader, node))) return [];
    if (writer.nodes.some(({ values }) => values !== undefined)) return this.#listed(writer, reader, path);
    const open = writer.nodes
      .flatMap(({ anyOf, oneOf }) => [anyOf, oneOf])
      .find((branches) => branches.length > 0 && !writer.decided.includes(branches));
    if (open === undefined) return this.#rules(writer, reader, path);
    const decided = { ...writer, decided: [...writer.decided, open] };
    return open.flatMap((branch) => this.#remembered(this.#narrowed(decided, [branch]), reader, path));
  }

  /** The writer lists its values, so each can be validated. */
  #listed({ nodes, kinds }: Writer, reader: JsonNode, path: string): Problem[] {
    const values = [...(nodes.find((node) => node.values !== undefined)?.values?.values() ?? [])];
    this.#comparison.spend(values.length);
    return values.flatMap((value) => {
      const fits = (node: JsonNode): boolean | undefined =>
        this.#decide((walk) => validateJson(node, value, walk) === undefined);
      if ((kindBit(value) & kinds) === 0 || nodes.some((node) => fits(node) === false) || fits(reader)) return [];
      const shown = typeof value === 'string' ? quoted(value) : quoted(jsonText(value)).slice(1, -1);
      return { path, text: `The writer allows the value ${shown}, but the reader does not.` };
    });
  }

  #rules(writer: Writer, reader: JsonNode, path: string): readonly Problem[] {
    const here = (text: string): Problem => ({ path, text });
    const extra = writer.kinds & ~reader.kinds;
    if (extra !== 0) return [here(kindProblem(writer.kinds, reader.kinds))];
    const { nodes, kinds } = writer;
    const limits = limitProblems(nodes, kinds, reader);
    return [
      ...(reader.values !== undefined && !isCovered(kinds, reader.values)
        ? [here('The reader allows only the values that it lists, but the writer allows others.')]
        : []),
      ...limits.map(here),
      ...(kinds & KINDS.array ? this.#arrays(nodes, reader, path) : []),
      ...(kinds & KINDS.object
        ? [...this.#properties(nodes, reader, path), ...this.#presence(writer, reader, path)]
        : []),
      ...conjuncts(reader).flatMap((part) => this.#remembered(writer, part, path)),
      ...[reader.anyOf, reader.oneOf].flatMap((branches) => this.#branches(writer, branches, path)),
      ...(this.#overlaps(writer, reader.oneOf)
        ? [here('A value of the writer may fit several branches of the reader\'s "oneOf". Use "anyOf".')]
        : []),
      ...this.#conditions(writer, reader, path),
    ];
  }

  /** As in Confluent's registry, the branches of a `oneOf` are taken to exclude one another unless it replaces an `anyOf`. */
  #overlaps(writer: Writer, branches: readonly JsonNode[]): boolean {
    const has = (keyword: 'anyOf' | 'oneOf'): boolean => writer.nodes.some((node) => node[keyword].length > 1);
    if (branches.length < 2 || (this.#policy !== 'EXACT' && (has('oneOf') || !has('anyOf')))) return false;
    const possible = branches.filter((branch) => !this.#isEmpty(this.#narrowed(writer, [branch])));
    return possible.some((one, index) =>
      possible.slice(0, index).some((other) => !this.#isEmpty(this.#narrowed(writer, [one, other]))),
    );
  }

  /** Whether plainly no value fits all the schemas: by their kinds, their lists of values, or those of a required property. */
  #isEmpty({ nodes, kinds }: Writer, isProperty = false): boolean {
    if (kinds === 0) return true;
    if (nodes.some(({ values }) => values !== undefined))
      return this.#listed({ nodes, kinds, decided: [] }, NOTHING, '$').length === 0;
    if (kinds !== KINDS.object || isProperty) return false;
    return nodes
      .flatMap(({ required }) => required)
      .some((name) => {
        this.#comparison.spend(nodes.length);
        const parts = nodes.flatMap((node) => this.#schemasOf(node, name, 'writer'));
        return this.#isEmpty(this.#narrowed({ nodes: [], kinds: ANY_KIND, decided: [] }, parts), true);
      });
  }

  /** Whether the writer has no value that the reader's `not` describes. */
  #excludes(writer: Writer, not: JsonNode): boolean {
    // The sides change places, so the results of this comparer do not apply.
    const covers = (theirs: JsonNode): boolean =>
      this.#sameness.holds(not, theirs) ||
      new Comparer(this.#comparison, 'EXACT', this.#depth).compare([not], theirs, '$', writer.kinds).length === 0;
    return this.#isEmpty(this.#narrowed(writer, [not])) || writer.nodes.some((node) => node.not && covers(node.not));
  }

  #branches(writer: Writer, branches: readonly JsonNode[], path: string): readonly Problem[] {
    if (branches.length === 0) return [];
    const groups = [KINDS.null, KINDS.boolean, KINDS.integer, KINDS.fraction, KINDS.string, KINDS.array, KINDS.object];
    const lost: number[] = [];
    const problems = groups.flatMap((kinds) => {
      if ((writer.kinds & kinds) === 0) return [];
      let closest: readonly Problem[] | undefined;
      for (const branch of branches) {
        if ((this.#narrowed({ nodes: [], kinds, decided: [] }, [branch]).kinds & kinds) === 0) continue;
        const found = this.#remembered({ ...writer, kinds }, branch, path);
        if (closest === undefined || found.length < closest.length) closest = found;
        if (found.length === 0) break;
      }
      if (closest === undefined) lost.push(kinds);
      return closest ?? [];
    });
    const kinds = lost.reduce((all, kind) => all | kind, 0);
    if (kinds === 0) return problems;
    return [{ path, text: `The writer allows ${kindsText(kinds)}, but no branch of the reader does.` }, ...problems];
  }

  #conditions(writer: Writer, { not, condition }: JsonNode, path: string): Problem[] {
    const problems: Problem[] = [];
    const same = (ours: JsonNode, theirs: JsonNode | undefined): boolean =>
      theirs !== undefined && this.#sameness.holds(ours, theirs);
    if (not !== undefined && !this.#excludes(writer, not))
      problems.push({ path, text: 'The reader excludes values with "not", but the writer does not exclude the same.' });
    if (condition === undefined) return problems;
    const theirs = writer.nodes.find((node) => same(condition.test, node.condition?.test))?.condition;
    for (const side of ['passed', 'failed'] as const) {
      const known = theirs === undefined ? [] : [theirs[side] ?? ANYTHING, ...(side === 'passed' ? [theirs.test] : [])];
      problems.push(...this.#remembered(this.#narrowed(writer, known), condition[side] ?? ANYTHING, path));
    }
    return problems;
  }

  #arrays(nodes: readonly JsonNode[], reader: JsonNode, path: string): Problem[] {
    const most = nodes.reduce((least, { maxItems }) => Math.min(least, maxItems), Number.POSITIVE_INFINITY);
    const prefix = [reader, ...nodes].reduce((longest, node) => Math.max(longest, node.prefixItems.length), 0);
    const problems: Problem[] = [];
    for (let index = 0; index <= prefix && index < most; index++) {
      this.#comparison.spend(nodes.length);
      const written = nodes.flatMap((node) => node.prefixItems[index] ?? restOfItems(node) ?? []);
      const place = index < prefix ? pathTo(path, index) : pathToAll(path);
      problems.push(
        ...this.compare(written, reader.prefixItems[index] ?? reader.items ?? reader.unevaluatedItems, place),
      );
    }
    const { contains } = reader;
    const implies = (node: JsonNode): boolean =>
      contains !== undefined &&
      node.contains !== undefined &&
      node.minContains >= reader.minContains &&
      node.maxContains <= reader.maxContains &&
      (reader.maxContains === Number.POSITIVE_INFINITY
        ? this.compare([node.contains], contains, path).length === 0
        : this.#sameness.holds(contains, node.contains));
    if (contains !== undefined && !nodes.some(implies))
      problems.push({
        path,
        text: 'The reader requires items with "contains", but the writer does not require the same.',
      });
    return problems;
  }

  #properties(nodes: readonly JsonNode[], reader: JsonNode, path: string): Problem[] {
    const names = new Set([reader, ...nodes].flatMap((node) => [...node.properties.keys()]));
    this.#comparison.spend(names.size * (1 + nodes.length));
    const problems = [...names].flatMap((name) => this.#property(nodes, reader, name, pathTo(path, name)));
    const rest = reader.additionalProperties ?? reader.unevaluatedProperties;
    const others = [...reader.patternProperties, [undefined, rest] as const];
    for (const [pattern, part] of others) {
      if (this.#policy === 'LENIENT' && (part === NOTHING || nodes.every(isOpen))) continue;
      // One schema of the writer must keep all the properties that can fall under this part of the reader.
      const results = [...nodes, ANYTHING].map((node) =>
        this.#othersOf(node, reader, pattern).flatMap((written) => this.compare([written], part, pathToAll(path))),
      );
      if (results.some(({ length }) => length === 0)) continue;
      const isClosed = part === NOTHING && pattern === undefined;
      const closed = { path, text: 'The writer allows additional properties, but the reader does not.' };
      problems.push(...(isClosed ? [closed] : (results[0]?.slice(0, PROBLEMS_MAX) ?? [])));
    }
    return problems;
  }

  #property(nodes: readonly JsonNode[], reader: JsonNode, name: string, path: string): readonly Problem[] {
    const written = nodes.flatMap((node) => this.#schemasOf(node, name, 'writer'));
    const problems = this.#schemasOf(reader, name, 'reader').flatMap((part) => this.compare(written, part, path));
    if (problems.length === 0) return problems;
    if (written.every((node) => node === ANYTHING) && reader.properties.has(name)) {
      if (this.#policy === 'LENIENT' && !nodes.some(({ properties }) => properties.has(name))) return [];
      const text =
        'The reader restricts this property, but the writer allows any value for it. Properties can be added only to an object with "additionalProperties": false.';
      return [{ path, text }];
    }
    if (!reader.properties.has(name) && (reader.additionalProperties ?? reader.unevaluatedProperties) === NOTHING)
      return this.#policy === 'LENIENT'
        ? []
        : [{ path, text: 'The writer has this property, but the reader allows no additional properties.' }];
    return problems;
  }

  #schemasOf(node: JsonNode, name: string, side: 'reader' | 'writer'): JsonNode[] {
    const matches = node.patternProperties.map(([pattern]) => this.#decide((walk) => pattern.matches(name, walk)));
    // A pattern that cannot run may or may not apply: a reader gets all that could, and a writer none.
    const isUnsure = matches.includes(undefined);
    const matching = node.patternProperties.filter((_entry, index) => matches[index] ?? side === 'reader');
    const declared = node.properties.get(name);
    const found = [...(declared ? [declared] : []), ...matching.map(([, part]) => part)];
    if (declared !== undefined || matches.includes(true) || (isUnsure && side === 'writer')) return found;
    const rest = node.additionalProperties ?? this.#unevaluatedFor(node, name, side);
    return rest === undefined ? found : [...found, rest];
  }

  /** Returns `unevaluatedProperties` of a reader, unless a schema that always applies declares the property. */
  #unevaluatedFor(node: JsonNode, name: string, side: 'reader' | 'writer'): JsonNode | undefined {
    if (node.unevaluatedProperties === undefined) return undefined;
    const { nodes } = this.#narrowed({ nodes: [], kinds: ANY_KIND, decided: [] }, [node]);
    if (nodes.some(({ properties }) => properties.has(name))) return undefined;
    return side === 'reader' || evaluateOnlyNames(nodes) ? node.unevaluatedProperties : undefined;
  }

  /** Returns the schemas of a writer for the undeclared properties that match a pattern of the reader, or none of them. */
  #othersOf(node: JsonNode, reader: JsonNode, pattern: Pattern | undefined): JsonNode[] {
    this.#comparison.spend(
      node.patternProperties.length * (pattern === undefined ? reader.patternProperties.length : 1),
    );
    const shared = node.patternProperties.find(([{ source }]) => source === pattern?.source);
    if (shared !== undefined) return [shared[1]];
    const isElsewhere = ({ source }: Pattern): boolean =>
      pattern === undefined && reader.patternProperties.some(([other]) => other.source === source);
    const { nodes } = this.#narrowed({ nodes: [], kinds: ANY_KIND, decided: [] }, [node]);
    const rest = node.additionalProperties ?? (evaluateOnlyNames(nodes) ? node.unevaluatedProperties : undefined);
    return [...node.patternProperties.flatMap(([theirs, part]) => (isElsewhere(theirs) ? [] : part)), rest ?? ANYTHING];
  }

  #presence(writer: Writer, reader: JsonNode, path: string): Problem[] {
    const { nodes } = writer;
    const required = new Set(nodes.flatMap((node) => node.required));
    this.#comparison.spend(required.size + reader.required.length);
    const problems = reader.required
      .filter(
        (name) =>
          !required.has(name) &&
          (this.#policy === 'EXACT' || reader.properties.get(name)?.json['default'] === undefined),
      )
      .map((name) => ({
        path: pathTo(path, name),
        text: 'The reader requires this property and has no default for it, but the writer does not require it.',
      }));
    const isAbsent = (name: string): boolean =>
      nodes.some((node) => this.#schemasOf(node, name, 'writer').includes(NOTHING));
    for (const [name, others] of reader.dependentRequired) {
      const implied = new Set(nodes.flatMap((node) => node.dependentRequired.get(name) ?? []));
      this.#comparison.spend(nodes.length + implied.size + others.length);
      const other = others.find((one) => !required.has(one) && !implied.has(one));
      if (other !== undefined && !isAbsent(name))
        problems.push({
          path: pathTo(path, other),
          text: `The reader requires this property beside ${quoted(name)}, but the writer does not.`,
        });
    }
    const objects = { ...writer, kinds: KINDS.object };
    for (const [name, schema] of reader.dependentSchemas) {
      const known = nodes.flatMap((node) => node.dependentSchemas.get(name) ?? []);
      if (!isAbsent(name)) problems.push(...this.#remembered(this.#narrowed(objects, known), schema, path));
    }
    const written = nodes.flatMap((node) => node.propertyNames ?? []);
    if (this.compare(written, reader.propertyNames, path, KINDS.string).length > 0)
      problems.push({ path, text: 'The reader allows fewer names with "propertyNames" than the writer.' });
    return problems;
  }

  /** Returns undefined if the question cannot be answered, as for a pattern that cannot run. */
  #decide(question: (walk: Walk) => boolean): boolean | undefined {
    try {
      return question(new ComparingWalk(this.#comparison));
    } catch (error) {
      if (error instanceof MisfitError) return undefined;
      throw error;
    }
  }
}

/** Returns a problem of a subschema for another place that uses it. */
function relocateProblem(problem: Problem, from: string, to: string): Problem {
  return problem.path.startsWith(from) ? { ...problem, path: truncate(to + problem.path.slice(from.length)) } : problem;
}

function conjuncts({ allOf, dynamicRef }: JsonNode): readonly JsonNode[] {
  return dynamicRef === undefined ? allOf : [...allOf, dynamicRef.target];
}

function isOpen({ additionalProperties, unevaluatedProperties, patternProperties }: JsonNode): boolean {
  return (additionalProperties ?? unevaluatedProperties ?? ANYTHING) === ANYTHING && patternProperties.length === 0;
}

function restOfItems(node: JsonNode): JsonNode | undefined {
  const isAlone = conjuncts(node).length === 0 && node.contains === undefined && evaluateOnlyNames([node]);
  return node.items ?? (isAlone ? node.unevaluatedItems : undefined);
}

/** Whether a schema and those that always apply with it evaluate no properties but the declared ones. */
function evaluateOnlyNames(nodes: readonly JsonNode[]): boolean {
  return nodes.every((node, index) => {
    const count = node.anyOf.length + node.oneOf.length + node.dependentSchemas.size + node.patternProperties.length;
    const rest = node.additionalProperties ?? (index === 0 ? undefined : node.unevaluatedProperties);
    return count === 0 && node.condition === undefined && rest === undefined;
  });
}

/** Whether a list has all values of the kinds. Only null and the booleans are that few. */
function isCovered(kinds: number, values: ReadonlyMap<string, unknown>): boolean {
  const covered =
    (values.has('null') ? KINDS.null : 0) | (values.has('true') && values.has('false') ? KINDS.boolean : 0);
  return (kinds & ~covered) === 0;
}

function kindProblem(written: number, read: number): string {
  const theirs = written === ANY_KIND ? 'any value' : kindsText(written);
  return `The writer allows ${theirs}, but the reader ${read === 0 ? 'allows no value' : `only ${kindsText(read)}`}.`;
}
