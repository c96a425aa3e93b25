/** The entry `@moldau/schemas/resolve-source`. It loads none of the formats, so the event loop of a broker can use it. */

import {
  contextOf,
  qualified,
  type RegistryCallOptions,
  type RegistryClient,
  type SchemaDefinition,
  type SchemaReference,
} from '@moldau/registry-client';
import { SchemaError } from './errors.ts';
import { REFERENCES_MAX, SCHEMA_LENGTH_MAX } from './limits.ts';
import type { ReferencedText, SchemaSource } from './schema.ts';

/** The id of a schema, or its guid. */
export type SchemaKey = number | string;

/** The calls of a `RegistryClient` that find a schema with its references. */
export type SchemaFinder = Pick<RegistryClient, 'schemaById' | 'schemaByGuid' | 'contextsOfGuid' | 'storedVersion'>;

/** Fetches the schema that a record names, with its references. @throws RegistryError, SchemaError */
export async function fetchSource(
  registry: SchemaFinder,
  key: SchemaKey,
  options: RegistryCallOptions = {},
): Promise<SchemaSource> {
  if (typeof key === 'number') return await resolveSource(registry, await registry.schemaById(key, options), options);
  const schema = await registry.schemaByGuid(key, options);
  // A guid covers only the names of the references, and each context has its own subjects of these names.
  const [first, ...others] = schema.references.length === 0 ? [] : await registry.contextsOfGuid(key, options);
  const inContext = (context: string | undefined): Promise<SchemaSource> =>
    resolveSource(registry, { ...schema, subject: qualified('', context) }, options);
  const source = await inContext(first);
  for (const other of others) {
    if (JSON.stringify(await inContext(other)) === JSON.stringify(source)) continue;
    throw new SchemaError(`the contexts ${first} and ${other} both have the schema ${key}, with different references`);
  }
  return source;
}

/**
 * Fetches the direct and indirect references of a schema, for `parseSchema`. As in the registry, a reference follows no
 * alias, and one without a context is in that of its referrer. It stops at the first one past the limits, and
 * `parseSchema` then rejects the source. @throws RegistryError
 */
export async function resolveSource(
  registry: Pick<RegistryClient, 'storedVersion'>,
  schema: SchemaDefinition & { readonly subject?: string },
  options: RegistryCallOptions = {},
): Promise<SchemaSource> {
  const { schema: text, schemaType: type = 'AVRO' } = schema;
  const references: ReferencedText[] = [];
  const wanted = new Map<string, SchemaReference>();
  const want = ({ subject: referrer = '', references: list = [] }: typeof schema): void => {
    for (const each of list)
      if (!wanted.has(each.name))
        wanted.set(each.name, { ...each, subject: qualified(each.subject, contextOf(referrer)) });
  };
  want(schema);
  for (const { name, subject, version } of wanted.values()) {
    if (references.length > REFERENCES_MAX || sourceCharacters({ text, references }) > SCHEMA_LENGTH_MAX) break;
    const found = await registry.storedVersion(subject, version === -1 ? 'latest' : version, options);
    references.push({ name, text: found.schema });
    want(found);
  }
  return { type, text, references };
}

/** Returns the characters of a schema with its references. */
export function sourceCharacters({ text, references = [] }: Pick<SchemaSource, 'text' | 'references'>): number {
  return references.reduce((sum, reference) => sum + reference.text.length, text.length);
}
