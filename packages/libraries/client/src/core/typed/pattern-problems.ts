import { jsonPathText, printable } from '@moldau/base';
import { planPattern, planProblem } from '@moldau/registry-client/patterns';
import { jsonSchemaOf } from './registrations.ts';
import { ALTERNATIVES, isNode } from './schema-nodes.ts';
import type { SchemaPart } from './topic-part.ts';
import type { FieldPlace } from './validation.ts';

/** Characters of a pattern in a message. */
const PATTERN_SHOWN_MAX = 60;
const SAME_PLACE = [...ALTERNATIVES, 'not', 'if', 'then', 'else'];
const ANY_CHILD = ['items', 'prefixItems', 'additionalItems', 'contains', 'additionalProperties', 'propertyNames'];

/**
 * Names the patterns of a schema for which brokers would reject strings that the schema accepts.
 *
 * @throws MoldauError INVALID_ARGUMENT if it has no JSON Schema
 */
export function patternProblems(field: FieldPlace, part: SchemaPart): string[] {
  const flags = new Map<string, string>();
  const options = part.schema['~standard'].vendor === 'zod' ? { override: notingFlags(flags) } : undefined;
  const problems = new Map<string, string | undefined>();
  let instructions = 0;
  return [...patternsOf(jsonSchemaOf(field, part, options), '$')].flatMap(([path, source]) => {
    if (!problems.has(source)) {
      const plan = planPattern(source, instructions);
      instructions += plan.instructions;
      const lost = flags.get(source);
      problems.set(source, planProblem(plan) ?? (lost && `JSON Schema does not have its flag ${lost}`));
    }
    const shown = source.length > PATTERN_SHOWN_MAX ? `${source.slice(0, PATTERN_SHOWN_MAX)}…` : source;
    const problem = problems.get(source);
    return problem === undefined ? [] : printable(`the pattern /${shown}/ at ${path}, because ${problem}`);
  });
}

/** Zod derives only the source of a regular expression. Its option `override` shows each schema that it converts. */
function notingFlags(flags: Map<string, string>): (seen: { readonly zodSchema: unknown }) => void {
  const definitionOf = (schema: unknown): { readonly pattern?: unknown; readonly checks?: readonly unknown[] } =>
    Object(Object(schema)._zod?.def);
  return ({ zodSchema }) => {
    for (const check of [zodSchema, ...(definitionOf(zodSchema).checks ?? [])]) {
      const { source, flags: all = '' } = Object(definitionOf(check).pattern);
      const [lost] = /[ims]/.exec(all) ?? [];
      if (lost !== undefined) flags.set(source, lost);
    }
  };
}

function* patternsOf(node: unknown, path: string): Generator<readonly [path: string, source: string]> {
  if (Array.isArray(node)) for (const each of node) yield* patternsOf(each, path);
  if (!isNode(node)) return;
  const entries = (keyword: string): [string, unknown][] => Object.entries(Object(node[keyword]));
  if (typeof node['pattern'] === 'string') yield [path, node['pattern']];
  for (const keyword of SAME_PLACE) yield* patternsOf(node[keyword], path);
  for (const keyword of ANY_CHILD) yield* patternsOf(node[keyword], `${path}[*]`);
  for (const [name, child] of entries('properties'))
    yield* patternsOf(child, `${path}${jsonPathText([name]).slice(1)}`);
  for (const [source, child] of entries('patternProperties')) {
    yield [`${path}[*]`, source];
    yield* patternsOf(child, `${path}[*]`);
  }
  for (const [name, child] of [...entries('definitions'), ...entries('$defs')]) yield* patternsOf(child, name);
}
