import { type RegistryClient, RegistryError } from '@moldau/registry-client';
import { fetchSource, parseSchema, SchemaError, type SchemaSource } from '@moldau/schemas';
import type { FoundSchema, SchemaName } from './frame.ts';

/** More schemas than the records of a topic have. Binary data that only looks like a frame names any number of them. */
export const SCHEMAS_MAX = 200;
/** A registry that is down delays records for this time, and is then left alone for {@link MISS_KEPT_MS}. */
const LOOKUP_MS_MAX = 3_000;
export const MISS_KEPT_MS = 5_000;
/** Ids that the registry does not know are asked for so often in {@link MISS_KEPT_MS}. */
const MISSES_MAX = 200;

/** The text of a schema with its references, or why there is none. Threads can exchange it. */
export type FoundSource = SchemaSource | { readonly missing: string };

/** Finds the schemas that records name. A failure is an outcome, because the record is shown anyway. */
export class SchemaFinder {
  readonly #registry: RegistryClient | undefined;
  readonly #sources = new Map<SchemaName, SchemaSource>();
  readonly #schemas = new WeakMap<FoundSource, FoundSchema>();
  readonly #misses = new Map<SchemaName, FoundSource>();
  #outage: FoundSource | undefined;
  #missesUntilMs = 0;

  constructor(registry: RegistryClient | undefined) {
    this.#registry = registry;
  }

  async schema(name: SchemaName): Promise<FoundSchema> {
    const source = await this.source(name);
    const schema = this.#schemas.get(source) ?? parseFoundSchema(name, source);
    this.#schemas.set(source, schema);
    return schema;
  }

  async source(name: SchemaName): Promise<FoundSource> {
    if (this.#registry === undefined)
      return { missing: `the bytes name schema ${name}, but no registry is configured` };
    if (performance.now() >= this.#missesUntilMs) {
      this.#misses.clear();
      this.#outage = undefined;
    }
    const known = this.#sources.get(name) ?? this.#misses.get(name) ?? this.#outage;
    if (known !== undefined) return known;
    if (this.#misses.size >= MISSES_MAX)
      return { missing: `the registry does not know ${MISSES_MAX} other schemas either` };
    try {
      const source = { ...(await fetchSource(this.#registry, name, { timeoutMs: LOOKUP_MS_MAX })), isRegistered: true };
      if (this.#sources.size >= SCHEMAS_MAX) this.#sources.clear();
      this.#sources.set(name, source);
      return source;
    } catch (error) {
      if (!(error instanceof RegistryError || error instanceof SchemaError)) throw error;
      return this.#missed(name, error);
    }
  }

  #missed(name: SchemaName, error: RegistryError | SchemaError): FoundSource {
    const isOutage = error instanceof RegistryError && error.retriable;
    if (this.#misses.size === 0 || isOutage) this.#missesUntilMs = performance.now() + MISS_KEPT_MS;
    const miss = { missing: `the registry does not give the schema of the bytes: ${error.message}` };
    this.#misses.set(name, miss);
    if (isOutage) this.#outage = miss;
    return miss;
  }
}

export function parseFoundSchema(name: SchemaName, source: FoundSource): FoundSchema {
  if ('missing' in source) return source;
  try {
    return parseSchema(source);
  } catch (error) {
    if (!(error instanceof SchemaError)) throw error;
    return { missing: `schema ${name} cannot be read: ${error.message}` };
  }
}
