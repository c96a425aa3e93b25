/** Reads the JSON of requests and of stored records. Null is the same as a missing field. All throw a Rejection. */
import { INT32_MAX, quoted } from '@moldau/base';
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
import { list, readShape, record, wholeNumber } from '@moldau/shapes';
import { z } from 'zod';
import { type Reason, Rejection } from './rejection.ts';

/** Ids and versions are 32 bits wide in records and in clients. */
export const NUMBER_MAX: number = INT32_MAX;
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

/** Reads a value, whose name is for the message. */
type Reader<T> = (json: unknown, name: string) => T;

const TEXT = z.string();
/** Some clients send numbers as strings. */
const INTEGER = z.preprocess(
  (json) => (typeof json === 'string' && /^-?\d+$/.test(json) ? Number(json) : json),
  wholeNumber(-NUMBER_MAX, NUMBER_MAX),
);
const FLAG = z.union([z.boolean(), z.stringbool({ truthy: ['true'], falsy: ['false'] })], 'true or false');
const SCALAR = z.union([TEXT, z.number(), z.boolean()], 'a string').transform(String);
const SORTED_SET = list(TEXT).transform((texts) => [...new Set(texts)].sort());
const OBJECTS = list(record(z.unknown()));
const REFERENCES = list(z.object({ name: TEXT, subject: TEXT, version: INTEGER }));

/** Metadata in its one form: sorted, without repetitions and without empty parts. */
const METADATA = optionalFields({
  tags: sortedMap(SORTED_SET),
  properties: sortedMap(SCALAR),
  sensitive: unlessEmpty(SORTED_SET),
});

/** The order of the fields is that of the guid. */
const RULE = optionalFields({
  name: TEXT,
  doc: TEXT,
  kind: TEXT,
  mode: TEXT,
  type: TEXT,
  tags: unlessEmpty(SORTED_SET),
  params: sortedMap(SCALAR),
  expr: TEXT,
  onSuccess: TEXT,
  onFailure: TEXT,
  disabled: FLAG,
}).transform((rule) => {
  if (!rule['name']) throw new Rejection('invalidRuleSet', 'A rule has no name. Give each rule one.');
  return { ...rule, disabled: rule['disabled'] ?? false };
});
const RULE_SET = optionalFields({
  ...Object.fromEntries(RULE_LISTS.map((name) => [name, unlessEmpty(list(RULE))])),
  enableAt: TEXT,
});

/** The words that Confluent's registry and clients can read. Stored rules may have others. */
const RULE_WORDS = optionalFields({
  kind: z.enum(['TRANSFORM', 'CONDITION']),
  mode: z.enum(['UPGRADE', 'DOWNGRADE', 'UPDOWN', 'WRITE', 'READ', 'WRITEREAD']),
});
const RULE_SET_WORDS = optionalFields({
  ...Object.fromEntries(RULE_LISTS.map((name) => [name, list(RULE_WORDS)])),
  enableAt: z.enum(['ALL', 'CLIENT', 'GATEWAY', 'SERVER', 'NONE']),
});

const CONFIG = optionalFields({
  compatibilityLevel: z
    .unknown()
    .transform((json) => oneOf(COMPATIBILITY_LEVELS, json, 'compatibility', 'invalidCompatibilityLevel')),
  normalize: FLAG,
  alias: TEXT,
  compatibilityGroup: TEXT,
  defaultMetadata: METADATA,
  overrideMetadata: METADATA,
  defaultRuleSet: RULE_SET,
  overrideRuleSet: RULE_SET,
  aliasForDeks: TEXT,
  compatibilityPolicy: TEXT,
  validateFields: FLAG,
  validateNewSchemas: FLAG,
  validateRules: FLAG,
});

export const fieldsOf: Reader<Fields> = readerOf(record(z.unknown()));
export const textOf: Reader<string> = readerOf(TEXT);
export const integerOf: Reader<number> = readerOf(INTEGER);
export const flagOf: Reader<boolean> = readerOf(FLAG);
export const metadataOf: Reader<SchemaMetadata> = readerOf(METADATA);

export function contentOf(fields: Fields): Content {
  return {
    schemaType: oneOf(SCHEMA_TYPES, fields['schemaType'] || 'AVRO', 'schemaType', 'invalidSchema'),
    schema: schemaTextOf(fields['schema'] ?? ''),
    references: optional(fields, 'references', readerOf(REFERENCES)) ?? [],
    metadata: optional(fields, 'metadata', metadataOf),
    ruleSet: optional(fields, 'ruleSet', readerOf(RULE_SET)),
  };
}

export function configOf(fields: Fields): RegistryConfig {
  return readerOf(CONFIG)(fields, 'the config');
}

/** Checks a rule set that is about to be stored. */
export function checkRuleSet(ruleSet: RuleSet | undefined, name: string): void {
  readerOf(RULE_SET_WORDS)(ruleSet ?? {}, name);
}

export function modeOf(json: unknown): Mode {
  return oneOf(MODES, json, 'mode', 'invalidMode');
}

export function optional<T>(fields: Fields, name: string, read: Reader<T>): T | undefined {
  const json = fields[name];
  return json === undefined || json === null ? undefined : read(json, name);
}

/** Returns the rules of one list of a checked rule set. */
export function rulesOf(ruleSet: RuleSet | undefined, name: (typeof RULE_LISTS)[number]): readonly Fields[] {
  return readerOf(OBJECTS)(ruleSet?.[name] ?? [], name);
}

function readerOf<T>(schema: z.ZodType<T>): Reader<T> {
  const fail = (message: string): Rejection => new Rejection('badRequest', `The request is not valid: ${message}.`);
  return (json, where) => readShape(schema, json, { where, fail });
}

/** An object with these fields in this order, without those that are null or undefined. */
function optionalFields(shape: Readonly<Record<string, z.ZodType>>): z.ZodType<Fields> {
  return z
    .object(Object.fromEntries(Object.entries(shape).map(([name, schema]) => [name, schema.nullish()])))
    .transform((fields) => Object.fromEntries(Object.entries(fields).filter(([, value]) => value != null)));
}

function sortedMap(value: z.ZodType): z.ZodType {
  const sorted = (map: Fields): Fields =>
    Object.fromEntries(
      Object.keys(map)
        .sort()
        .map((key) => [key, map[key]]),
    );
  return unlessEmpty(record(value).transform(sorted));
}

function unlessEmpty(schema: z.ZodType<object>): z.ZodType {
  return schema.transform((value) => (Object.keys(value).length === 0 ? undefined : value));
}

function schemaTextOf(json: unknown): string {
  if (typeof json === 'string') return json;
  throw new Rejection(
    'invalidSchema',
    'The field schema must be a string. Put the text of the schema into a JSON string.',
  );
}

function oneOf<T extends string>(known: readonly T[], json: unknown, name: string, reason: Reason): T {
  const found = known.find((each) => typeof json === 'string' && each === json.toUpperCase());
  if (found !== undefined) return found;
  const given = typeof json === 'string' ? ` ${quoted(json)}` : '';
  throw new Rejection(reason, `The ${name}${given} is not valid. Use one of ${known.join(', ')}.`);
}
