// A key begins with the id of its schema, so under another id it is another key: it goes to another partition, and
// neither compaction nor a tombstone removes its old value. So keys are written only with the first version of their
// subject. Whoever accepts the move deletes that version, whose id can still be read afterwards.
import { ERROR_CODES, type SchemaDefinition, type SchemaVersion } from './api-types.ts';
import type { RegistryClient } from './registry-client.ts';
import { RegistryError } from './registry-error.ts';
import type { RegistryCallOptions } from './transport.ts';

const NOT_FOUND: readonly number[] = [
  ERROR_CODES.subjectNotFound,
  ERROR_CODES.versionNotFound,
  ERROR_CODES.schemaNotFound,
];

/**
 * Returns the id for a serializer of keys. It registers the schema only as the first version of its subject.
 *
 * @throws RegistryError with the status 409 if the first version is another schema
 */
export async function keySchemaId(
  registry: RegistryClient,
  { subject, schema }: { readonly subject: string; readonly schema: SchemaDefinition },
  { register, ...options }: RegistryCallOptions & { readonly register: boolean; readonly normalize?: boolean },
): Promise<number> {
  const first = await firstVersion(registry, subject, options);
  if (first !== undefined) {
    const found = await registry.lookup(subject, schema, options).catch(unlessMissing);
    return keptId(first, found?.id);
  }
  const id = register
    ? await registry.register(subject, schema, options)
    : (await registry.lookup(subject, schema, options)).id;
  // Another writer may have been faster.
  const winner = await firstVersion(registry, subject, options);
  return winner === undefined ? id : keptId(winner, id);
}

/** Returns the latest version of a subject of keys. @throws RegistryError with the status 409 if it is not the first */
export async function latestKeySchema(
  registry: RegistryClient,
  subject: string,
  options: RegistryCallOptions,
): Promise<SchemaVersion> {
  const latest = await registry.version(subject, 'latest', options);
  keptId((await firstVersion(registry, subject, options)) ?? latest, latest.id);
  return latest;
}

function keptId({ subject, version, id }: SchemaVersion, wanted: number | undefined): number {
  if (id === wanted) return id;
  const message =
    `the keys of subject ${subject} have the schema of its version ${version}, with the id ${id}. Another schema would ` +
    'move each key to another partition, and leave its old value in a compacted topic. Keep that schema, or write to ' +
    `a new topic. If the keys may move, or have moved already, run "moldau schema delete ${subject} ${version}"`;
  throw new RegistryError('refused', message, { status: 409 });
}

async function firstVersion(
  registry: RegistryClient,
  subject: string,
  options: RegistryCallOptions,
): Promise<SchemaVersion | undefined> {
  const versions = (await registry.versions(subject, options).catch(unlessMissing)) ?? [];
  if (versions.length === 0) return undefined;
  const first = versions.reduce((least, each) => Math.min(least, each));
  return await registry.version(subject, first, options);
}

function unlessMissing(error: unknown): undefined {
  if (error instanceof RegistryError && NOT_FOUND.includes(error.errorCode)) return undefined;
  throw error;
}
