import { type Codec, type KnownOptions, type Logger, warnOfUnknownOptions } from '@moldau/base';
import { checkNumber, checkObject, kindOf } from '../checks.ts';
import { checkTopicName } from '../cluster/topic-name.ts';
import { string } from '../codec.ts';
import { MoldauError } from '../errors.ts';
import type { JsonSchema, StandardSchema } from './standard-schema.ts';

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
   * A schema or a codec. Default: `string()`. With a registry, the bytes of a key with a schema contain the id of the
   * schema, so a change of that schema moves keys to other partitions.
   */
  readonly key?: Key;
  readonly value: Value;
  /** What is registered, unchanged. Default: what the schema gives by Standard JSON Schema. */
  readonly jsonSchema?: { readonly key?: JsonSchema; readonly value?: JsonSchema } | undefined;
}

const DEFINITION_OPTIONS: KnownOptions<keyof TopicDefinition<unknown, unknown>> = {
  names: { key: true, value: true, jsonSchema: true, partitions: true, replicationFactor: true, configs: true },
  renamed: { schema: 'value', numPartitions: 'partitions', configEntries: 'configs' },
};

/** `defineTopic` has no logger, so the clients that use a topic check the names of its definition. */
const definitions = new WeakMap<TypedTopic, TopicDefinition<unknown, unknown>>();

/** A key or value that is JSON. */
export interface SchemaPart<Input = unknown, Output = Input> {
  readonly schema: StandardSchema<Input, Output>;
  readonly jsonSchema: JsonSchema | undefined;
}

/** A key that a codec writes. */
interface CodecPart<Input = unknown, Output = Input> {
  encode(input: Input): Uint8Array;
  decode(bytes: Uint8Array): Output;
}

/** A topic with the types of its records. Producers take the inputs, and consumers give the outputs. */
export interface TypedTopic<KeyInput = unknown, Key = KeyInput, ValueInput = unknown, Value = ValueInput>
  extends TopicLayout {
  readonly name: string;
  readonly key: SchemaPart<KeyInput, Key> | CodecPart<KeyInput, Key>;
  readonly value: SchemaPart<ValueInput, Value>;
  /** Whether a message is from this topic. It narrows the types of a consumer of several topics. */
  has<M extends { readonly topic: string }>(
    message: M,
  ): message is M & { readonly key: Key | null; readonly value: Value | null };
}

/** The type of the keys that consumers of a topic get. */
export type KeyOf<T> = T extends TypedTopic<infer _KeyInput, infer Key, infer _ValueInput, infer _Value> ? Key : never;
/** The type of the values that consumers of a topic get. */
export type ValueOf<T> =
  T extends TypedTopic<infer _KeyInput, infer _Key, infer _ValueInput, infer Value> ? Value : never;

type InputOf<S> = S extends StandardSchema ? NonNullable<S['~standard']['types']>['input'] : CodedBy<S>;
type OutputOf<S> = S extends StandardSchema ? NonNullable<S['~standard']['types']>['output'] : CodedBy<S>;
type CodedBy<S> = S extends Codec<infer T> ? T : never;

/**
 * Describes a topic whose values are JSON and fit a schema. Pass the result in place of the topic's name to `send`,
 * `enqueue`, `client.consumer` and `client.worker`. It contacts no cluster: `client.ensureTopic` creates the topic.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export function defineTopic<Value extends StandardSchema, Key extends StandardSchema | Codec<unknown> = Codec<string>>(
  name: string,
  definition: TopicDefinition<Key, Value>,
): TypedTopic<InputOf<Key>, OutputOf<Key>, InputOf<Value>, OutputOf<Value>>;
export function defineTopic(
  name: string,
  definition: TopicDefinition<StandardSchema | Codec<unknown>, StandardSchema>,
): TypedTopic {
  checkTopicName(name);
  checkObject('the definition of a topic', definition);
  const { key = string(), value, jsonSchema = {}, partitions, replicationFactor, configs } = definition;
  checkNumber('partitions', partitions);
  checkNumber('replicationFactor', replicationFactor);
  if (configs !== undefined) checkObject('configs', configs);
  checkJsonSchemas(jsonSchema);
  if (!isSchema(value))
    throw invalid(name, `value must be a Standard Schema, such as one of zod, not ${kindOf(value)}`);
  if (!isSchema(key) && !(typeof key?.encode === 'function' && typeof key.decode === 'function'))
    throw invalid(name, `key must be a Standard Schema or a codec, such as string(), not ${kindOf(key)}`);
  if (!isSchema(key) && jsonSchema.key !== undefined) throw invalid(name, 'jsonSchema.key needs a schema as key');
  const topic: TypedTopic = {
    name,
    key: isSchema(key) ? { schema: key, jsonSchema: jsonSchema.key } : codecPart(key),
    value: { schema: value, jsonSchema: jsonSchema.value },
    partitions,
    replicationFactor,
    configs,
    has: (message): message is typeof message & { key: unknown; value: unknown } => message.topic === name,
  };
  definitions.set(topic, definition);
  return topic;
}

/** Logs the unknown options that {@link defineTopic} got for this topic. */
export function warnOfDefinition(logger: Logger, topic: TypedTopic): void {
  warnOfUnknownOptions(logger, 'defineTopic', definitions.get(topic), DEFINITION_OPTIONS);
}

/** Whether the argument is the result of {@link defineTopic}. */
export function isTypedTopic(given: unknown): given is TypedTopic {
  return typeof given === 'object' && given !== null && 'has' in given && 'value' in given && 'name' in given;
}

/** Some libraries make functions of their schemas, and zod's have the methods of a codec too. */
function isSchema(given: StandardSchema | Codec<unknown>): given is StandardSchema {
  return typeof Object(given)['~standard']?.validate === 'function';
}

function codecPart(codec: Codec<unknown>): CodecPart {
  return { encode: (input) => codec.encode(input), decode: (bytes) => codec.decode(bytes) };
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
