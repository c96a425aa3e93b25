import { type Codec, type KnownOptions, kindOf, type Logger, warnOfUnknownOptions } from '@moldau/base';
import { checkChoice, checkNumber, checkObject } from '../base/checks.ts';
import { MoldauError } from '../base/errors.ts';
import { checkTopicName } from '../base/topic-name.ts';
import { string } from '../records/codec.ts';
import { indexedKey } from './indexed-key.ts';
import { schemaPart } from './schema-codec.ts';
import type { JsonSchema, StandardSchema } from './standard-schema.ts';
import type { SchemaPart, TopicPart } from './topic-part.ts';
import type { FieldPlace } from './validation.ts';

/** How a topic is created. */
interface TopicLayout {
  /** Default: the cluster's `num.partitions`. */
  readonly partitions?: number | undefined;
  /** Default: the cluster's `default.replication.factor`. */
  readonly replicationFactor?: number | undefined;
  readonly configs?: Readonly<Record<string, string>> | undefined;
}

/** Options of {@link defineTopic}. */
export interface TopicDefinition<Key, Value> extends TopicLayout {
  /**
   * A schema or a codec. Default: `string()`. With a registry, the JSON Schema of a key cannot change, because its id
   * is part of the key.
   */
  readonly key?: Key;
  /** A schema or a codec. */
  readonly value: Value;
  /**
   * Sets the config `key.index`, which `client.keys` needs. `last` keeps the last record of each key, and `history` all its
   * records until a tombstone erases them. It cannot change once the topic exists. Keys that are JSON then have sorted properties
   * and no schema id. Default: no index.
   */
  readonly keyIndex?: 'last' | 'history' | undefined;
  /** What is registered, unchanged. Default: what the schema gives by Standard JSON Schema. */
  readonly jsonSchema?: { readonly key?: JsonSchema; readonly value?: JsonSchema } | undefined;
}

const DEFINITION_OPTIONS: KnownOptions<keyof TopicDefinition<unknown, unknown>> = {
  names: {
    key: true,
    value: true,
    keyIndex: true,
    jsonSchema: true,
    partitions: true,
    replicationFactor: true,
    configs: true,
  },
  renamed: { schema: 'value', numPartitions: 'partitions', configEntries: 'configs' },
};

/** `defineTopic` has no logger, so the clients that use a topic check the names of its definition. */
const definitions = new WeakMap<DeclaredTopic, TopicDefinition<unknown, unknown>>();

/**
 * A topic with the codecs and types of its records, for the client, for streams and for tests. Writers take the inputs,
 * and readers give the outputs.
 */
export interface DeclaredTopic<KeyInput = unknown, Key = KeyInput, ValueInput = unknown, Value = ValueInput>
  extends TopicLayout {
  readonly name: string;
  readonly key: TopicPart<KeyInput, Key>;
  readonly value: TopicPart<ValueInput, Value>;
}

/** A declared topic whose values have a schema. */
export interface TypedTopic<KeyInput = unknown, Key = KeyInput, ValueInput = unknown, Value = ValueInput>
  extends DeclaredTopic<KeyInput, Key, ValueInput, Value> {
  readonly key: SchemaPart<KeyInput, Key> | TopicPart<KeyInput, Key>;
  readonly value: SchemaPart<ValueInput, Value>;
  /** Whether a message is from this topic. It narrows the types of a consumer of several topics. */
  has<M extends { readonly topic: string }>(
    message: M,
  ): message is M & { readonly key: Key | null; readonly value: Value | null };
}

/**
 * For the last overload of a method that takes a name or a declared topic. `Parameters` and the types of mocks see only that
 * overload, with `unknown` for `Inferred`, so they get `OfName`. TypeScript 7 also reports only its error, so a call with a
 * declared topic gets `OfTopic`, and the error names the wrong field instead of the topic.
 */
export type ByTopic<Inferred, OfName, OfTopic> = unknown extends Inferred ? OfName : OfTopic;

/** The type of the keys that consumers of a topic get. */
export type KeyOf<T> = T extends { readonly key: { decode(bytes: Uint8Array): infer Key } } ? Key : never;
/** The type of the values that consumers of a topic get. */
export type ValueOf<T> = T extends { readonly value: { decode(bytes: Uint8Array): infer Value } } ? Value : never;

/** What gives keys or values their type. */
export type Form = StandardSchema | Codec<unknown>;
export type InputOf<S> = S extends StandardSchema ? NonNullable<S['~standard']['types']>['input'] : CodedBy<S>;
export type OutputOf<S> = S extends StandardSchema ? NonNullable<S['~standard']['types']>['output'] : CodedBy<S>;
type CodedBy<S> = S extends Codec<infer T> ? T : never;

/**
 * Declares a topic. Keys and values have a schema, with which they are JSON, or a codec. Pass the result in place of the
 * topic's name to the client, to streams and to `startCluster`. It contacts no cluster: `client.ensureTopic` creates the
 * topic.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export function defineTopic<Value extends StandardSchema, Key extends Form = Codec<string>>(
  name: string,
  definition: TopicDefinition<Key, Value>,
): TypedTopic<InputOf<Key>, OutputOf<Key>, InputOf<Value>, OutputOf<Value>>;
// It takes schemas too, because the compiler reports the error of the last overload.
export function defineTopic<Value extends Form, Key extends Form = Codec<string>>(
  name: string,
  definition: TopicDefinition<Key, Value>,
): DeclaredTopic<InputOf<Key>, OutputOf<Key>, InputOf<Value>, OutputOf<Value>> &
  Pick<TypedTopic<unknown, OutputOf<Key>, unknown, OutputOf<Value>>, 'has'>;
export function defineTopic(
  name: string,
  definition: TopicDefinition<Form, Form>,
): DeclaredTopic & Pick<TypedTopic, 'has'> {
  checkTopicName(name);
  checkObject('the definition of a topic', definition);
  const { key = string(), value, jsonSchema = {}, partitions, replicationFactor, configs, keyIndex } = definition;
  checkNumber('partitions', partitions);
  checkNumber('replicationFactor', replicationFactor);
  if (configs !== undefined) checkObject('configs', configs);
  checkChoice('keyIndex', keyIndex, ['last', 'history']);
  if (keyIndex !== undefined && (configs?.['key.index'] ?? keyIndex) !== keyIndex)
    throw invalid(name, 'keyIndex and the config key.index differ: leave the config out');
  checkJsonSchemas(jsonSchema);
  const isIndexed = (keyIndex ?? configs?.['key.index'] ?? 'none') !== 'none';
  if (isIndexed && jsonSchema.key !== undefined)
    throw invalid(name, 'the keys of a topic with keyIndex are not registered: leave jsonSchema.key out');
  const keyField = { topic: name, part: 'key' } as const;
  const keyPart = partOf(key, jsonSchema.key, keyField);
  const topic: DeclaredTopic & Pick<TypedTopic, 'has'> = {
    name,
    key: isIndexed ? indexedKey(keyPart, keyField) : keyPart,
    value: partOf(value, jsonSchema.value, { topic: name, part: 'value' }),
    partitions,
    replicationFactor,
    configs: keyIndex === undefined ? configs : { ...configs, 'key.index': keyIndex },
    has: (message): message is typeof message & { key: unknown; value: unknown } => message.topic === name,
  };
  definitions.set(topic, definition);
  return topic;
}

/** Logs the unknown options that {@link defineTopic} got for this topic. */
export function warnOfDefinition(logger: Logger, topic: DeclaredTopic): void {
  warnOfUnknownOptions(logger, 'defineTopic', definitions.get(topic), DEFINITION_OPTIONS);
}

/** Whether the argument is the result of {@link defineTopic}, or of `topic` of streams. */
export function isDeclaredTopic(given: unknown): given is DeclaredTopic {
  return typeof given === 'object' && given !== null && 'key' in given && 'value' in given && 'name' in given;
}

function partOf(given: Form, jsonSchema: JsonSchema | undefined, field: FieldPlace): TopicPart {
  const { topic, part } = field;
  if (isSchema(given)) return schemaPart(given, jsonSchema, field);
  if (typeof given?.encode !== 'function' || typeof given.decode !== 'function') {
    const forms = 'a Standard Schema or a codec, such as one of zod or string()';
    throw invalid(topic, `${part} must be ${forms}, not ${kindOf(given)}`);
  }
  if (jsonSchema !== undefined) throw invalid(topic, `jsonSchema.${part} needs a schema as ${part}`);
  return given;
}

/** Some libraries make functions of their schemas, and zod's have the methods of a codec too. */
function isSchema(given: Form): given is StandardSchema {
  return typeof Object(given)['~standard']?.validate === 'function';
}

function checkJsonSchemas(given: object): void {
  checkObject('jsonSchema', given);
  for (const [part, schema] of Object.entries(given)) {
    if (part !== 'key' && part !== 'value')
      throw new MoldauError('INVALID_ARGUMENT', `jsonSchema has ${part}: write jsonSchema: { value: SCHEMA }`);
    if (schema !== undefined) checkObject(`jsonSchema.${part}`, schema);
  }
}

function invalid(topic: string, problem: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', `topic ${topic}: ${problem}`, { topic });
}
