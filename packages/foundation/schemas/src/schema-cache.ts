import { RecentlyUsed } from '@moldau/base';
import type { RegistryCallOptions } from '@moldau/registry-client';
import { SchemaError } from './errors.ts';
import { parseSchema } from './parse-schema.ts';
import { fetchSource, type SchemaFinder, type SchemaKey, sourceCharacters } from './resolve-source.ts';
import type { Schema } from './schema.ts';

/** Parsed schemas that a cache keeps. */
const SCHEMAS_KEPT_MAX = 1000;
/** Characters of their texts and references. A parsed schema takes some 20 bytes for each. */
const CHARACTERS_KEPT_MAX = 8 * 1024 * 1024;

/** A schema that cannot be parsed is kept too, so that each of its records does not parse it again. */
type Entry = Schema | SchemaError;

/** Parsed schemas by id. A loop over records calls `peek`, and awaits `get` only if that returns nothing. */
export class SchemaCache {
  readonly #registry: SchemaFinder;
  readonly #call: RegistryCallOptions;
  readonly #entries = new RecentlyUsed<SchemaKey, Entry>({
    entriesMax: SCHEMAS_KEPT_MAX,
    sizeMax: CHARACTERS_KEPT_MAX,
  });
  readonly #loading = new Map<SchemaKey, Promise<Entry>>();

  constructor(registry: SchemaFinder, call: RegistryCallOptions = {}) {
    this.#registry = registry;
    this.#call = call;
  }

  /** Returns a schema that is loaded. */
  peek(key: SchemaKey): Schema | undefined {
    const entry = this.#entries.get(key);
    return entry instanceof SchemaError ? undefined : entry;
  }

  /**
   * Returns a schema, and loads it with its references if needed. Callers of one key share the requests, which have the
   * deadline of the client. A `RegistryError` is not kept. @throws RegistryError, SchemaError
   */
  async get(key: SchemaKey): Promise<Schema> {
    const entry = this.#entries.get(key) ?? (await this.#shared(key));
    if (entry instanceof SchemaError) throw entry;
    return entry;
  }

  #shared(key: SchemaKey): Promise<Entry> {
    const loading = this.#loading.get(key) ?? this.#load(key).finally(() => this.#loading.delete(key));
    this.#loading.set(key, loading);
    return loading;
  }

  async #load(key: SchemaKey): Promise<Entry> {
    const source = await fetchSource(this.#registry, key, this.#call);
    try {
      const schema = parseSchema({ ...source, isRegistered: true });
      this.#entries.set(key, schema, sourceCharacters(source));
      return schema;
    } catch (error) {
      if (!(error instanceof SchemaError)) throw error;
      this.#entries.set(key, error, error.message.length);
      return error;
    }
  }
}
