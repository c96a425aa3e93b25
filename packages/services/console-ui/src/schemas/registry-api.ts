import type { CompatibilityLevel, Mode, SchemaType } from '@moldau/console';
import { encoded, queryOf } from '../state/address.ts';

/** The pause between polls. It is long, because schemas seldom change, and their lists are large. */
export const SCHEMAS_POLL_MS = 30_000;

export const FORMATS: Readonly<Record<SchemaType, string>> = {
  AVRO: 'Avro',
  JSON: 'JSON Schema',
  PROTOBUF: 'Protobuf',
};

/** What each compatibility level demands of a new version of a schema. */
export const LEVELS: Readonly<Record<CompatibilityLevel, string>> = {
  BACKWARD: 'A new version can read the data of the latest version.',
  BACKWARD_TRANSITIVE: 'A new version can read the data of all versions.',
  FORWARD: 'The latest version can read the data of a new version.',
  FORWARD_TRANSITIVE: 'All versions can read the data of a new version.',
  FULL: 'A new version and the latest version can read the data of each other.',
  FULL_TRANSITIVE: 'A new version and all versions can read the data of each other.',
  NONE: 'Every new version is accepted, also one that breaks consumers.',
};

export const MODES: Readonly<Record<Mode, string>> = {
  READWRITE: 'Schemas can be registered and deleted.',
  READONLY: 'No schema can be registered or deleted.',
  READONLY_OVERRIDE: 'No schema can be registered or deleted, whatever the mode of a subject is.',
  IMPORT: 'Schemas are registered with their ids and versions, and without a check of compatibility.',
};

/** Returns the query by which a change names the versions of its subject that were shown. */
export function expectedVersions(versions: readonly number[]): string {
  return queryOf({ expected_versions: versions.join() || 'none' });
}

export function subjectPath(subject: string): string {
  return encoded`/registry/subjects/${subject}`;
}
