import { getOrCreate, MalformedBytesError } from '@moldau/base';
import {
  ERROR_CODES,
  frame,
  keySchemaId,
  latestKeySchema,
  RegistryClient,
  RegistryError,
  readMessageIndexes,
  unframe,
} from '@moldau/registry-client';
import {
  AvroSchema,
  MisfitError,
  parseSchema,
  type Schema as RegistrySchema,
  SchemaCache,
  SchemaError,
} from '@moldau/schemas';
import { DataError } from '../../data/data-error.ts';
import type { Schema, Value } from '../../data/schema.ts';
import { unsentIn } from '../../data/unsent.ts';
import type { Data } from '../../data/value.ts';
import { DependencyError } from '../../sdk/errors.ts';
import type { AsyncConverter, ConverterContext } from '../../sdk/plugin.ts';
import { conformToSchema, schemaKey, schemaOfPrimitive } from './conform.ts';
import type { Format } from './format.ts';
import { clientOptions, type RegistrySettings, STRATEGY } from './settings.ts';

/** Pairs of a topic and a schema whose writers are kept. */
const WRITERS_KEPT_MAX = 1000;

interface Writer {
  /** By `performance.now()`. */
  readonly expiresAtMs: number;
  write(value: Value): Uint8Array;
}

type Reader = (payload: Uint8Array) => Data;

/** Puts the id of a schema before each payload. Only the first record of a schema waits for the registry. */
export class RegistryConverter implements AsyncConverter {
  readonly #format: Format;
  readonly #settings: RegistrySettings;
  readonly #part: ConverterContext['part'];
  readonly #signal: AbortSignal | undefined;
  readonly #registry: RegistryClient;
  readonly #schemas: SchemaCache;
  /** A number for each schema. Equal schemas share one, because some connectors make a new object for each record. */
  readonly #numbers = new Map<string, number>();
  readonly #numbersByIdentity = new WeakMap<Schema, number>();
  #nextNumber = 0;
  /** The writers, by the number of the schema and the topic. */
  readonly #writers = new Map<string, Writer>();
  readonly #readers = new WeakMap<RegistrySchema, Map<string, Reader>>();

  constructor(format: Format, settings: RegistrySettings, context: ConverterContext | undefined) {
    this.#format = format;
    this.#settings = settings;
    this.#part = context?.part ?? 'value';
    this.#signal = context?.signal;
    this.#registry = new RegistryClient(clientOptions(settings));
    this.#schemas = new SchemaCache(this.#registry, { signal: this.#signal });
  }

  encode(
    { value, schema = schemaOfPrimitive(value) }: Data,
    topic: string,
  ): Uint8Array | null | Promise<Uint8Array | null> {
    if (value === null) return null;
    return withConnectErrors(() => {
      const key = `${schema === undefined ? '' : this.#numberOf(schema)} ${topic}`;
      const known = this.#writers.get(key);
      if (known !== undefined && performance.now() < known.expiresAtMs) return known.write(value);
      return this.#writer(schema, topic).then((writer) => {
        if (this.#writers.size >= WRITERS_KEPT_MAX) this.#writers.clear();
        this.#writers.set(key, writer);
        return writer.write(value);
      });
    });
  }

  decode(bytes: Uint8Array | null): Data | Promise<Data> {
    if (bytes === null) return { value: null };
    const framed = unframe(bytes);
    if (framed === undefined)
      throw new DataError(
        'The bytes do not begin with 0 and a schema id. Choose the converter that suits their producer.',
      );
    return withConnectErrors(() => {
      const { id, payload } = framed;
      const known = this.#schemas.peek(id);
      return known ? this.#read(known, payload) : this.#schemas.get(id).then((schema) => this.#read(schema, payload));
    });
  }

  #read(schema: RegistrySchema, bytes: Uint8Array): Data {
    this.#checkType(schema);
    const { messageIndexes, payload } =
      schema.type === 'PROTOBUF' ? readMessageIndexes(bytes) : { messageIndexes: undefined, payload: bytes };
    let readers = this.#readers.get(schema);
    if (readers === undefined) {
      readers = new Map();
      this.#readers.set(schema, readers);
    }
    return getOrCreate(readers, messageIndexes?.join() ?? '', () => this.#format.reader(schema, messageIndexes))(
      payload,
    );
  }

  #numberOf(schema: Schema): number {
    const known = this.#numbersByIdentity.get(schema);
    if (known !== undefined) return known;
    if (this.#numbers.size >= WRITERS_KEPT_MAX) this.#numbers.clear();
    const number = getOrCreate(this.#numbers, schemaKey(schema), () => this.#nextNumber++);
    this.#numbersByIdentity.set(schema, number);
    return number;
  }

  async #writer(source: Schema | undefined, topic: string): Promise<Writer> {
    const settings = this.#settings;
    const unsent = source && this.#format.type !== 'JSON' ? unsentIn(source) : undefined;
    // A reader with the whole schema would get null, and in Protobuf the later fields would change their numbers.
    if (unsent !== undefined)
      throw new DataError(
        `The database did not send the unchanged value of ${unsent}, and this format cannot leave it out. Give the table REPLICA IDENTITY FULL. ` +
          'Then start the source once with errors.tolerance=all and snapshot.mode=always.',
      );
    const { id, target, isLatest } = await this.#target(source, topic);
    this.#checkType(target);
    const { write, messageIndexes } = this.#format.writer(target, source);
    const rules = { scrubs: this.#format.scrubs, usesDefaults: !settings['ignore.default.for.nullables'] };
    const ttlMs = isLatest ? settings['latest.cache.ttl.sec'] * 1000 : -1;
    return {
      expiresAtMs: ttlMs < 0 ? Number.POSITIVE_INFINITY : performance.now() + ttlMs,
      write: (value) =>
        frame(id, write(source === undefined ? value : conformToSchema(value, source, rules)), messageIndexes),
    };
  }

  async #target(
    source: Schema | undefined,
    topic: string,
  ): Promise<{ id: number; target: RegistrySchema; isLatest?: true }> {
    const {
      'auto.register.schemas': register,
      'use.schema.id': fixedId,
      'normalize.schemas': normalize,
    } = this.#settings;
    const signal = this.#signal;
    if (!register && fixedId >= 0) return { id: fixedId, target: await this.#configuredSchema(fixedId) };
    if (!register && this.#settings['use.latest.version']) {
      const subject = this.#subject(topic, source?.name);
      const { id } = await (this.#part === 'key'
        ? latestKeySchema(this.#registry, subject, { signal })
        : this.#registry.version(subject, 'latest', { signal }));
      return { id, target: await this.#schemas.get(id), isLatest: true };
    }
    if (source === undefined)
      throw new DataError(
        'The value has no schema. Register one, and set auto.register.schemas=false and use.latest.version=true.',
      );
    const { type } = this.#format;
    const target = parseSchema({ type, text: this.#format.textOf(source) });
    const subject = this.#subject(topic, recordName(target));
    // Another spelling would be another version in a registry of Confluent.
    const definition = { schemaType: type, schema: target.forms(false).former };
    const options = { register, normalize, signal };
    const id = await (this.#part === 'key'
      ? keySchemaId(this.#registry, { subject, schema: definition }, options)
      : this.#registry.schemaId(subject, definition, options));
    return { id, target };
  }

  /**
   * Returns the schema with the configured id. A wrong id would hit every record, and `errors.tolerance` would drop
   * them all.
   */
  async #configuredSchema(id: number): Promise<RegistrySchema> {
    try {
      const schema = await this.#schemas.get(id);
      this.#checkType(schema);
      return schema;
    } catch (error) {
      const cause = connectError(error);
      if (!(cause instanceof DataError)) throw cause;
      throw new DependencyError(`Check use.schema.id=${id}. ${cause.message}`, { retriable: false });
    }
  }

  #subject(topic: string, record: string | undefined): string {
    const setting = this.#part === 'key' ? 'key.subject.name.strategy' : 'value.subject.name.strategy';
    const [, strategy] = STRATEGY.exec(this.#settings[setting]) ?? [];
    if (strategy === 'Topic') return `${topic}-${this.#part}`;
    if (record === undefined) throw new DataError(`The schema has no name, but ${strategy}NameStrategy needs one.`);
    return strategy === 'Record' ? record : `${topic}-${record}`;
  }

  #checkType({ type }: RegistrySchema): void {
    if (type !== this.#format.type)
      throw new DataError(`The schema has the type ${type}, but this converter is for ${this.#format.type}.`);
  }
}

/** Returns the name of the schema's record. An optional struct is a union in Avro, and has the name of its record. */
function recordName(schema: RegistrySchema): string | undefined {
  const branches = schema instanceof AvroSchema && schema.root.kind === 'union' ? schema.root.branches : [];
  return schema.recordName() ?? branches.find((branch) => branch.kind === 'record')?.name;
}

/** Runs work that may wait, and turns its errors into those of Connect. */
function withConnectErrors<T>(work: () => T | Promise<T>): T | Promise<T> {
  try {
    const result = work();
    return result instanceof Promise ? result.catch((error: unknown) => Promise.reject(connectError(error))) : result;
  } catch (error) {
    throw connectError(error);
  }
}

export function connectError(error: unknown): unknown {
  if (error instanceof MisfitError || error instanceof MalformedBytesError)
    return new DataError(`The data does not fit its schema. ${error.message}`);
  if (error instanceof SchemaError) return new DataError(`The schema is not valid. ${error.message}`);
  if (!(error instanceof RegistryError)) return error;
  const isAboutSchema = SCHEMA_REJECTIONS.includes(error.errorCode) || error.status === 409;
  if (isAboutSchema) return new DataError(`The registry rejected the schema of the record: ${error.message}`);
  const retriable = error.retriable || error.failure === 'aborted';
  const advice = retriable ? 'The task tries again.' : 'Check schema.registry.url, the login and its rights.';
  return new DependencyError(`The converter cannot use the schema registry: ${error.message}. ${advice}`, {
    retriable,
  });
}

/** Other rejections, such as a wrong login or a read-only registry, would hit every record. */
const SCHEMA_REJECTIONS: readonly number[] = [
  ERROR_CODES.subjectNotFound,
  ERROR_CODES.versionNotFound,
  ERROR_CODES.schemaNotFound,
  ERROR_CODES.invalidSchema,
];
