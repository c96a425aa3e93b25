/** Checks the JSON of responses. The URL may name another server, so nothing is assumed. */
import {
  COMPATIBILITY_LEVELS,
  MODES,
  type Mode,
  type RegistryConfig,
  SCHEMA_TYPES,
  type Schema,
  type SchemaVersion,
  type SubjectVersion,
} from './api-types.ts';
import { RegistryError } from './registry-error.ts';

export function objectOf(json: unknown): Readonly<Record<string, unknown>> {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) throw badResponse('lacks an object');
  return json as Record<string, unknown>;
}

export function listOf<T>(json: unknown, itemOf: (item: unknown) => T): T[] {
  if (!Array.isArray(json)) throw badResponse('lacks a list');
  return json.map((item) => itemOf(item));
}

export function textOf(json: unknown): string {
  if (typeof json !== 'string') throw badResponse('lacks a string');
  return json;
}

export function integerOf(json: unknown): number {
  if (typeof json !== 'number' || !Number.isSafeInteger(json)) throw badResponse('lacks a whole number');
  return json;
}

export function subjectVersionOf(json: unknown): SubjectVersion {
  const { subject, version } = objectOf(json);
  return { subject: textOf(subject), version: integerOf(version) };
}

export function schemaOf(json: unknown): Schema {
  const { schema, schemaType, references, metadata, ruleSet, guid } = objectOf(json);
  return {
    schemaType: oneOf(SCHEMA_TYPES, schemaType ?? 'AVRO'),
    schema: textOf(schema),
    references: listOf(references ?? [], (item) => ({
      name: textOf(objectOf(item)['name']),
      ...subjectVersionOf(item),
    })),
    ...(metadata != null && { metadata: objectOf(metadata) }),
    ...(ruleSet != null && { ruleSet: objectOf(ruleSet) }),
    ...(guid != null && { guid: textOf(guid) }),
  };
}

export function schemaVersionOf(json: unknown): SchemaVersion {
  const { id, deleted, ts } = objectOf(json);
  return {
    ...subjectVersionOf(json),
    id: integerOf(id),
    ...schemaOf(json),
    ...(typeof deleted === 'boolean' && { deleted }),
    ...(typeof ts === 'number' && { ts }),
  };
}

export function configOf(json: unknown): RegistryConfig {
  const { isLevelInherited, ...config }: Record<string, unknown> = objectOf(json);
  if (isLevelInherited === true) config['compatibilityLevel'] = null;
  if (config['compatibilityLevel'] != null) oneOf(COMPATIBILITY_LEVELS, config['compatibilityLevel']);
  return Object.fromEntries(Object.entries(config).filter(([, value]) => value !== null));
}

export function modeOf(json: unknown): Mode {
  return oneOf(MODES, objectOf(json)['mode']);
}

export function badResponse(problem: string): RegistryError {
  return new RegistryError('bad-answer', `the response ${problem}: check that the URL names a schema registry`);
}

function oneOf<T extends string>(known: readonly T[], json: unknown): T {
  const found = known.find((name) => name === json);
  if (found === undefined) throw badResponse(`lacks one of ${known.join(', ')}`);
  return found;
}
