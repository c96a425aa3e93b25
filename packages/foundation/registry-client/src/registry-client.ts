import {
  ERROR_CODES,
  type Mode,
  type RegistryConfig,
  SCHEMA_TYPES,
  type Schema,
  type SchemaDefinition,
  type SchemaVersion,
  type SubjectVersion,
} from './api-types.ts';
import { qualified, split } from './contexts.ts';
import { RegistryError } from './registry-error.ts';
import { ResponseCache } from './response-cache.ts';
import {
  badResponse,
  configOf,
  integerOf,
  listOf,
  modeOf,
  objectOf,
  schemaOf,
  schemaVersionOf,
  subjectVersionOf,
  textOf,
} from './responses.ts';
import {
  type Call,
  invalid,
  type RegistryCallOptions,
  type RegistryClientOptions,
  Transport,
  unlessAborted,
} from './transport.ts';

const NOT_FOUND: readonly number[] = [ERROR_CODES.subjectNotFound, ERROR_CODES.versionNotFound];
/** Callers use the id of a version in their own context. There the id of another context names another schema. */
const OWN_CONTEXT = { searchContexts: false };

/** The options of a call: these, all optional, with a deadline and a signal. */
type Options<T> = RegistryCallOptions & { readonly [Name in keyof T]?: T[Name] | undefined };
/** `deleted` includes what is soft-deleted. */
type Deleted = { deleted: boolean };
/** `offset` entries are skipped, and at most `limit` returned. */
type Paged = Deleted & { offset: number; limit: number };
/** The scope of a call. Without `subject`, a call concerns the whole registry. `:.NAME:` is a context. */
type Scope = { subject: string };
/** The option `normalize`. With `normalize`, differences of notation do not make a new schema. */
type Normalized = { normalize: boolean };
/** The live versions that the subject must have. Otherwise Moldau's registry answers 409; others ignore this, as they do `expectedId` and `expectedLevel`. */
type ExpectedVersions = { expectedVersions: readonly number[] };

/**
 * The client of a registry with Confluent's REST API. It needs no closing. Only `schemaById`, `schemaByGuid` and
 * `schemaId` use a cache. Every method rejects with a `RegistryError`.
 */
export class RegistryClient {
  readonly #transport: Transport;
  readonly #schemas = new ResponseCache<Schema>(({ schema }) => schema.length);
  readonly #ids = new ResponseCache<number>(() => 0);

  /** @throws RegistryError for a wrong URL or timeout */
  constructor(
    options: RegistryClientOptions,
    /** For a proxy: the IP address of its caller. */
    forwardedFor?: string,
  ) {
    this.#transport = new Transport(options, forwardedFor);
  }

  /** Returns the schema of an id. `subject` selects the context. */
  async schemaById(id: number, options: Options<Scope> = {}): Promise<Schema> {
    const { subject, timeoutMs, signal } = options;
    const ask = async (): Promise<Schema> =>
      schemaOf(await this.#get(`/schemas/ids/${checkWholeNumber(id)}`, { timeoutMs, query: { subject } }));
    return unlessAborted(this.#schemas.get(`${id} ${subject ?? ''}`, ask), signal);
  }

  /** Returns the schema of a guid. */
  async schemaByGuid(guid: string, { timeoutMs, signal }: RegistryCallOptions = {}): Promise<Schema> {
    const path = guidPath(guid);
    const ask = async (): Promise<Schema> => schemaOf(await this.#get(path, { timeoutMs }));
    return unlessAborted(this.#schemas.get(guid, ask), signal);
  }

  /** Returns the id for a serializer. It registers the schema, or with `register: false` only looks it up. */
  async schemaId(
    subject: string,
    schema: SchemaDefinition,
    options: Options<Normalized & { register: boolean }> = {},
  ): Promise<number> {
    const { register = true, normalize, timeoutMs, signal } = options;
    const call = { normalize, timeoutMs };
    const ask = async (): Promise<number> =>
      register ? this.register(subject, schema, call) : (await this.lookup(subject, schema, call)).id;
    return unlessAborted(this.#ids.get(JSON.stringify([subject, normalize, bodyOf(schema)]), ask), signal);
  }

  /** Adds a version unless the subject has this schema, and returns the id. `id` and `version` need the mode IMPORT. */
  async register(
    subject: string,
    schema: SchemaDefinition,
    options: Options<Normalized & ExpectedVersions & { id: number; version: number }> = {},
  ): Promise<number> {
    const { normalize, id, version } = options;
    const call = {
      ...options,
      query: { normalize, ...versionsQuery(options) },
      body: { ...bodyOf(schema), id, version },
    };
    return integerOf(
      objectOf(await this.#transport.send('POST', `/subjects/${subjectSegment(subject)}/versions`, call))['id'],
    );
  }

  /** Returns the version of a subject that has this schema. */
  async lookup(
    subject: string,
    schema: SchemaDefinition,
    options: Options<Normalized & Deleted> = {},
  ): Promise<SchemaVersion> {
    const call = {
      ...options,
      query: { ...pick(options, 'normalize', 'deleted'), ...OWN_CONTEXT },
      body: bodyOf(schema),
    };
    return schemaVersionOf(await this.#transport.send('POST', `/subjects/${subjectSegment(subject)}`, call));
  }

  /** Compares a schema with one version, or without `version` with those that `register` would compare it with. */
  async checkCompatibility(
    subject: string,
    schema: SchemaDefinition,
    options: Options<Normalized & { version: number | 'latest' }> = {},
  ): Promise<{ readonly isCompatible: boolean; readonly messages: readonly string[] }> {
    const { version, normalize } = options;
    const path =
      version === undefined ? `/subjects/${subjectSegment(subject)}/versions` : versionPath(subject, version);
    const ask = async (verbose: boolean) => {
      const call = { ...options, query: { normalize, verbose }, body: bodyOf(schema) };
      return objectOf(await this.#transport.send('POST', `/compatibility${path}`, call));
    };
    // A verbose check calls an invalid schema incompatible. Only the short one rejects it.
    const short = await ask(false);
    const response = short['is_compatible'] === false ? await ask(true) : short;
    const { is_compatible: isCompatible, messages } = response;
    if (typeof isCompatible !== 'boolean') throw badResponse('lacks is_compatible');
    return { isCompatible, messages: listOf(messages ?? [], textOf) };
  }

  /** Returns the names of the subjects. */
  async subjects(options: Options<Paged & { subjectPrefix: string; deletedOnly: boolean }> = {}): Promise<string[]> {
    const query = pick(options, 'subjectPrefix', 'deleted', 'deletedOnly', 'offset', 'limit');
    return listOf(await this.#get('/subjects', { ...options, query }), textOf);
  }

  /** Returns the versions of many subjects with their schemas. */
  async schemas(
    options: Options<Paged & { subjectPrefix: string; latestOnly: boolean }> = {},
  ): Promise<SchemaVersion[]> {
    const query = pick(options, 'subjectPrefix', 'deleted', 'latestOnly', 'offset', 'limit');
    return listOf(await this.#get('/schemas', { ...options, query }), schemaVersionOf);
  }

  /** Like {@link schemas}. A version in the format of a plugin is no error: it is listed without its schema. */
  async schemasOfAnyType(
    options: Options<Paged & { subjectPrefix: string }> = {},
  ): Promise<(SchemaVersion | (SubjectVersion & { readonly id: number }))[]> {
    const query = pick(options, 'subjectPrefix', 'deleted', 'offset', 'limit');
    return listOf(await this.#get('/schemas', { ...options, query }), (item) => {
      const { schemaType, id } = objectOf(item);
      const isKnown = SCHEMA_TYPES.some((type) => type === (schemaType ?? 'AVRO'));
      return isKnown ? schemaVersionOf(item) : { ...subjectVersionOf(item), id: integerOf(id) };
    });
  }

  /** Returns the highest id in the context of an id that exists; undefined if the registry does not say. */
  async highestId(id: number, options: Options<Scope> = {}): Promise<number | undefined> {
    const query = { ...pick(options, 'subject'), fetchMaxId: true };
    const { maxId } = objectOf(await this.#get(`/schemas/ids/${checkWholeNumber(id)}`, { ...options, query }));
    return maxId == null ? undefined : integerOf(maxId);
  }

  /** Keeps Moldau's registry from giving out ids up to this one, in all contexts. Returns the highest reserved id. */
  async reserveIds(highestId: number, options: RegistryCallOptions = {}): Promise<number> {
    const response = await this.#transport.send('PUT', '/reserved-ids', { ...options, body: { highestId } });
    return integerOf(objectOf(response)['highestId']);
  }

  /** Returns the id of the cluster that has the registry's topic. */
  async clusterId(options: RegistryCallOptions = {}): Promise<string> {
    const { scope } = objectOf(await this.#get('/v1/metadata/id', options));
    return textOf(objectOf(objectOf(scope)['clusters'])['kafka-cluster']);
  }

  /** Returns the version numbers of a subject. */
  async versions(subject: string, options: Options<Paged & { deletedOnly: boolean }> = {}): Promise<number[]> {
    const query = pick(options, 'deleted', 'deletedOnly', 'offset', 'limit');
    return listOf(await this.#get(`/subjects/${subjectSegment(subject)}/versions`, { ...options, query }), integerOf);
  }

  /** Returns one version of a subject. */
  async version(subject: string, version: number | 'latest', options: Options<Deleted> = {}): Promise<SchemaVersion> {
    const query = { ...pick(options, 'deleted'), ...OWN_CONTEXT };
    const name = options.deleted ? await this.#amongDeleted(subject, version, options) : version;
    return schemaVersionOf(await this.#get(versionPath(subject, name), { ...options, query }));
  }

  /**
   * Returns the version that is stored under exactly this subject, also a soft-deleted one. `version` follows an alias,
   * which can be set at any time. What a reference or an id means must not change with it.
   */
  async storedVersion(
    subject: string,
    version: number | 'latest',
    options: RegistryCallOptions = {},
  ): Promise<SchemaVersion> {
    const call = { ...options, deleted: version !== 'latest' };
    try {
      const found = await this.version(subject, version, call);
      if (qualified(found.subject) === qualified(subject)) return found;
    } catch (error) {
      // The subject that an alias names may lack the version.
      if (!(error instanceof RegistryError && NOT_FOUND.includes(error.errorCode))) throw error;
    }
    // The list follows no alias. It covers one context, which may be that of the registry's URL.
    const stored = (await this.schemas({ ...call, subjectPrefix: subject })).findLast(
      (each) => split(each.subject).name === split(subject).name && (version === 'latest' || each.version === version),
    );
    if (stored !== undefined) return stored;
    const message = `version ${version} of the subject ${JSON.stringify(subject)} is not registered`;
    throw new RegistryError('refused', message, { status: 404, errorCode: ERROR_CODES.versionNotFound });
  }

  /** Returns the latest version whose metadata has all these properties. */
  async latestWithMetadata(
    subject: string,
    properties: Readonly<Record<string, string>>,
    options: Options<Deleted> = {},
  ): Promise<SchemaVersion> {
    const query = new URLSearchParams({ deleted: String(options.deleted ?? false) });
    for (const [key, value] of Object.entries(properties)) {
      query.append('key', key);
      query.append('value', value);
    }
    return schemaVersionOf(await this.#get(`/subjects/${subjectSegment(subject)}/metadata?${query}`, options));
  }

  /** Returns the ids of the schemas that reference a version. */
  async referencedBy(
    subject: string,
    version: number | 'latest',
    options: RegistryCallOptions = {},
  ): Promise<number[]> {
    const call = { ...options, query: OWN_CONTEXT };
    return listOf(await this.#get(`${versionPath(subject, version)}/referencedby`, call), integerOf);
  }

  /** Returns the versions that have the schema of an id. */
  async versionsOfId(id: number, options: Options<Scope & Paged> = {}): Promise<SubjectVersion[]> {
    const query = pick(options, 'subject', 'deleted', 'offset', 'limit');
    return listOf(
      await this.#get(`/schemas/ids/${checkWholeNumber(id)}/versions`, { ...options, query }),
      subjectVersionOf,
    );
  }

  /** Returns the contexts that have the schema of a guid. */
  async contextsOfGuid(guid: string, options: RegistryCallOptions = {}): Promise<string[]> {
    return listOf(await this.#get(`${guidPath(guid)}/ids`, options), (each) => textOf(objectOf(each)['context']));
  }

  /** Returns the deleted versions. A permanent delete needs a soft delete before it. */
  async deleteSubject(
    subject: string,
    options: Options<ExpectedVersions & { permanent: boolean }> = {},
  ): Promise<number[]> {
    return listOf(
      await this.#delete(`/subjects/${subjectSegment(subject)}`, options, versionsQuery(options)),
      integerOf,
    );
  }

  /** Returns the deleted version. A permanent delete needs a soft delete before it. */
  async deleteVersion(
    subject: string,
    version: number | 'latest',
    options: Options<{ permanent: boolean; expectedId: number }> = {},
  ): Promise<number> {
    const name = options.permanent ? await this.#amongDeleted(subject, version, options) : version;
    return integerOf(await this.#delete(versionPath(subject, name), options, { expected_id: options.expectedId }));
  }

  /** Returns the settings that apply. With `defaultToGlobal: false`, a subject without its own is an error. */
  async config(options: Options<Scope & { defaultToGlobal: boolean }> = {}): Promise<RegistryConfig> {
    return configOf(await this.#get(scopedPath('/config', options), { ...options, query: inheritanceQuery(options) }));
  }

  /** Changes the given settings and keeps the others. */
  async setConfig(config: RegistryConfig, options: Options<Scope & { expectedLevel: string }> = {}): Promise<void> {
    const { compatibilityLevel: compatibility, ...others } = config;
    await this.#transport.send('PUT', scopedPath('/config', options), {
      ...options,
      query: { expected_value: options.expectedLevel },
      body: { compatibility, ...others },
    });
  }

  /** Removes the settings, so that the defaults apply. */
  async deleteConfig(options: Options<Scope> = {}): Promise<void> {
    await this.#transport.send('DELETE', scopedPath('/config', options), options);
  }

  /** Returns the mode that applies. With `defaultToGlobal: false`, a subject without its own is an error. */
  async mode(options: Options<Scope & { defaultToGlobal: boolean }> = {}): Promise<Mode> {
    return modeOf(await this.#get(scopedPath('/mode', options), { ...options, query: inheritanceQuery(options) }));
  }

  /** Sets the mode. IMPORT needs `force` where schemas exist. */
  async setMode(mode: Mode, options: Options<Scope & { force: boolean }> = {}): Promise<void> {
    const call = { ...options, query: pick(options, 'force'), body: { mode } };
    await this.#transport.send('PUT', scopedPath('/mode', options), call);
  }

  /** Removes the mode, so that the default applies. */
  async deleteMode(options: Options<Scope> = {}): Promise<void> {
    await this.#transport.send('DELETE', scopedPath('/mode', options), options);
  }

  /** Returns the names of the contexts. The default one is `.`. */
  async contexts(options: RegistryCallOptions = {}): Promise<string[]> {
    return listOf(await this.#get('/contexts', options), textOf);
  }

  /** Returns the formats that the registry knows. */
  async schemaTypes(options: RegistryCallOptions = {}): Promise<string[]> {
    return listOf(await this.#get('/schemas/types', options), textOf);
  }

  /** Names a version that may be soft-deleted. In the API, `latest` never is. */
  async #amongDeleted(
    subject: string,
    version: number | 'latest',
    options: RegistryCallOptions,
  ): Promise<number | 'latest'> {
    if (version !== 'latest') return version;
    return (await this.versions(subject, { ...options, deleted: true })).at(-1) ?? version;
  }

  #get(path: string, call: Call): Promise<unknown> {
    return this.#transport.send('GET', path, call);
  }

  async #delete(path: string, options: Options<{ permanent: boolean }>, expected: Call['query']): Promise<unknown> {
    try {
      return await this.#transport.send('DELETE', path, {
        ...options,
        query: { ...pick(options, 'permanent'), ...expected },
      });
    } finally {
      this.#ids.clear();
      if (options.permanent) this.#schemas.clear();
    }
  }
}

function versionsQuery({ expectedVersions }: Options<ExpectedVersions>): Call['query'] {
  return { expected_versions: expectedVersions && (expectedVersions.join() || 'none') };
}

/** Omits the defaults, which registries from before JSON Schema and Protobuf reject. */
function bodyOf({ schema, schemaType, references, metadata, ruleSet }: SchemaDefinition): SchemaDefinition {
  return {
    schema,
    schemaType: schemaType === 'AVRO' ? undefined : schemaType,
    references: references?.length ? references : undefined,
    metadata,
    ruleSet,
  };
}

function subjectSegment(subject: string): string {
  if (typeof subject !== 'string' || subject === '' || /\p{Cs}/u.test(subject))
    throw invalid(`${JSON.stringify(subject)} is not the name of a subject`);
  // A server reads `.` and `..` as another path. The prefix of the default context keeps them names.
  return encodeURIComponent(/^\.\.?$/.test(subject) ? `:.:${subject}` : subject);
}

function checkWholeNumber(number: number): number {
  if (!Number.isSafeInteger(number)) throw invalid(`an id or a version is a whole number, not ${String(number)}`);
  return number;
}

function guidPath(guid: string): string {
  if (!/^[0-9a-f-]{36}$/i.test(guid)) throw invalid(`${JSON.stringify(guid)} is not a guid`);
  return `/schemas/guids/${guid}`;
}

function versionPath(subject: string, version: number | 'latest'): string {
  return `/subjects/${subjectSegment(subject)}/versions/${version === 'latest' ? version : checkWholeNumber(version)}`;
}

function scopedPath(path: string, { subject }: Options<Scope>): string {
  return subject === undefined ? path : `${path}/${subjectSegment(subject)}`;
}

function inheritanceQuery(options: Options<Scope & { defaultToGlobal: boolean }>): NonNullable<Call['query']> {
  return options.subject === undefined ? {} : { defaultToGlobal: options.defaultToGlobal ?? true };
}

function pick<T, Name extends keyof T & string>(options: T, ...names: readonly Name[]): Record<string, T[Name]> {
  return Object.fromEntries(names.map((option) => [option, options[option]]));
}
