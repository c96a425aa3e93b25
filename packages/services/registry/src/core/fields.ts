/** Reads the JSON of requests and of stored records. Null is the same as a missing field. All throw a Refusal. */
import {
  COMPATIBILITY_LEVELS,
  MODES,
  type Mode,
  type RegistryConfig,
  type RuleSet,
  SCHEMA_TYPES,
  type SchemaMetadata,
  type SchemaReference,
  type SchemaType,
} from '@moldau/registry-client';
import { quoted, type Reason, Refusal } from './refusal.ts';

/** Ids and versions are 32 bits wide in records and in clients. */
export const NUMBER_MAX: number = 2 ** 31 - 1;
export const RULE_LISTS = ['migrationRules', 'domainRules', 'encodingRules'] as const;

export type Fields = Readonly<Record<string, unknown>>;

/** A schema with all that belongs to its identity. */
export interface Content {
  readonly schemaType: SchemaType;
  readonly schema: string;
  readonly references: readonly SchemaReference[];
  readonly metadata: SchemaMetadata | undefined;
  readonly ruleSet: RuleSet | undefined;
}

/** The readers of the settings. The last five settings are only stored. */
const SETTINGS: Readonly<Record<string, (json: unknown, name: string) => unknown>> = {
  compatibilityLevel: (json) => oneOf(COMPATIBILITY_LEVELS, json, 'compatibility', 'invalidCompatibilityLevel'),
  normalize: flagOf,
  alias: textOf,
  compatibilityGroup: textOf,
  defaultMetadata: metadataOf,
  overrideMetadata: metadataOf,
  defaultRuleSet: ruleSetOf,
  overrideRuleSet: ruleSetOf,
  aliasForDeks: textOf,
  compatibilityPolicy: textOf,
  validateFields: flagOf,
  validateNewSchemas: flagOf,
  validateRules: flagOf,
};

export function contentOf(fields: Fields): Content {
  return {
    schemaType: oneOf(SCHEMA_TYPES, fields['schemaType'] || 'AVRO', 'schemaType', 'invalidSchema'),
    schema: schemaTextOf(fields['schema'] ?? ''),
    references: listOf(fields['references'] ?? [], 'references').map(referenceOf),
    metadata: optional(fields, 'metadata', metadataOf),
    ruleSet: optional(fields, 'ruleSet', ruleSetOf),
  };
}

export function configOf(fields: Fields): RegistryConfig {
  return defined(Object.entries(SETTINGS).map(([name, read]) => [name, optional(fields, name, read)]));
}

export function modeOf(json: unknown): Mode {
  return oneOf(MODES, json, 'mode', 'invalidMode');
}

export function optional<T>(fields: Fields, name: string, read: (json: unknown, name: string) => T): T | undefined {
  const json = fields[name];
  return json === undefined || json === null ? undefined : read(json, name);
}

export function fieldsOf(json: unknown, name: string): Fields {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) throw wrongType(name, 'a JSON object');
  return json as Fields;
}

export function textOf(json: unknown, name: string): string {
  if (typeof json !== 'string') throw wrongType(name, 'a string');
  return json;
}

/** Some clients send numbers as strings. */
export function integerOf(json: unknown, name: string): number {
  const number = typeof json === 'string' && /^-?\d+$/.test(json) ? Number(json) : json;
  if (typeof number === 'number' && Number.isInteger(number) && Math.abs(number) <= NUMBER_MAX) return number;
  throw wrongType(name, `a whole number up to ${NUMBER_MAX}`);
}

export function flagOf(json: unknown, name: string): boolean {
  const flag = typeof json === 'string' ? json.toLowerCase() : json;
  if (flag === true || flag === 'true') return true;
  if (flag === false || flag === 'false') return false;
  throw wrongType(name, 'true or false');
}

/** Returns the metadata in its one form: sorted, without repetitions and without empty parts. */
export function metadataOf(json: unknown, name: string): SchemaMetadata {
  const fields = fieldsOf(json, name);
  return defined([
    ['tags', optional(fields, 'tags', (tags) => mapOf(tags, 'tags', (each) => setOf(each, 'tags') ?? []))],
    ['properties', optional(fields, 'properties', (properties) => mapOf(properties, 'properties', scalarOf))],
    ['sensitive', optional(fields, 'sensitive', setOf)],
  ]);
}

/** Returns the rules of one list of a checked rule set. */
export function rulesOf(ruleSet: RuleSet | undefined, list: (typeof RULE_LISTS)[number]): readonly Fields[] {
  return listOf(ruleSet?.[list] ?? [], list).map((rule) => fieldsOf(rule, 'a rule'));
}

function ruleSetOf(json: unknown, name: string): RuleSet {
  const fields = fieldsOf(json, name);
  const lists = RULE_LISTS.map((list) => [list, rulesOf(fields, list).map(ruleOf)] as const);
  return defined([
    ...lists.filter(([, rules]) => rules.length > 0),
    ['enableAt', optional(fields, 'enableAt', textOf)],
  ]);
}

/** The order of the fields is that of the guid. */
function ruleOf(rule: Fields): Fields {
  if (!rule['name']) throw new Refusal('invalidRuleSet', 'A rule has no name. Give each rule one.');
  const texts = (...names: string[]) => names.map((name) => [name, optional(rule, name, textOf)] as const);
  return defined([
    ...texts('name', 'doc', 'kind', 'mode', 'type'),
    ['tags', optional(rule, 'tags', setOf)],
    ['params', optional(rule, 'params', (params) => mapOf(params, 'params', scalarOf))],
    ...texts('expr', 'onSuccess', 'onFailure'),
    ['disabled', optional(rule, 'disabled', flagOf) ?? false],
  ]);
}

function referenceOf(json: unknown): SchemaReference {
  const { name, subject, version } = fieldsOf(json, 'a reference');
  return {
    name: textOf(name, 'the name of a reference'),
    subject: textOf(subject, 'the subject of a reference'),
    version: integerOf(version, 'the version of a reference'),
  };
}

function schemaTextOf(json: unknown): string {
  if (typeof json === 'string') return json;
  throw new Refusal(
    'invalidSchema',
    'The field schema must be a string. Put the text of the schema into a JSON string.',
  );
}

function oneOf<T extends string>(known: readonly T[], json: unknown, name: string, reason: Reason): T {
  const found = known.find((each) => typeof json === 'string' && each === json.toUpperCase());
  if (found !== undefined) return found;
  const given = typeof json === 'string' ? ` ${quoted(json)}` : '';
  throw new Refusal(reason, `The ${name}${given} is not valid. Use one of ${known.join(', ')}.`);
}

function listOf(json: unknown, name: string): readonly unknown[] {
  if (!Array.isArray(json)) throw wrongType(name, 'a list');
  return json;
}

function scalarOf(json: unknown, name: string): string {
  return typeof json === 'number' || typeof json === 'boolean' ? String(json) : textOf(json, name);
}

function setOf(json: unknown, name: string): readonly string[] | undefined {
  const texts = [...new Set(listOf(json, name).map((each) => textOf(each, `each of ${name}`)))].sort();
  return texts.length === 0 ? undefined : texts;
}

function mapOf<T>(json: unknown, name: string, read: (json: unknown, name: string) => T): object | undefined {
  const fields = fieldsOf(json, name);
  const keys = Object.keys(fields).sort();
  if (keys.length === 0) return undefined;
  return Object.fromEntries(keys.map((key) => [key, read(fields[key], `each value of ${name}`)]));
}

function defined(entries: readonly (readonly [string, unknown])[]): Fields {
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

function wrongType(name: string, expected: string): Refusal {
  return new Refusal('badRequest', `The request is not valid: ${name} must be ${expected}.`);
}
