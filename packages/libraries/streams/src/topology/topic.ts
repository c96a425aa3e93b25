import { topicNameProblem } from '@moldau/base';
import type { Codec, DeclaredTopic, TypedTopic } from '@moldau/client';
import type { TopicRef } from '../task/topic-ref.ts';
import { TopologyError } from '../topology-error.ts';
import { outputCodec } from './output-codec.ts';
import { schemaKeyCodec } from './schema-keys.ts';

/** A declared topic whose keys and values have codecs. */
export interface Topic<K, V> extends TopicRef {
  readonly key: Codec<K>;
  readonly value: Codec<V>;
}

/** The half of a codec that writing needs. Codecs never get null. */
export interface Encoder<T> {
  readonly encode: (value: NonNullable<T>) => Uint8Array;
  /** Returns the part of an encoded key that chooses the partition. Default: all of it. */
  readonly partitionKey?: (encoded: Uint8Array) => Uint8Array;
}

/** A topic to which such keys and values can be written. */
export interface SinkTopic<K, V> extends Omit<DeclaredTopic, 'key' | 'value'> {
  readonly isInternal?: boolean;
  readonly key: Encoder<K>;
  readonly value: Encoder<V>;
}

/** A topic from which such keys and values can be read. */
export type SourceTopic<K, V> = DeclaredTopic<unknown, K, unknown, V>;

/** A topic as a source reads it. Its own codecs are those for stores and internal topics. */
export interface Source<K, V> extends Topic<K, V> {
  /** Decodes the records. Default: its own codecs. */
  readonly declared?: SourceTopic<K, V>;
}

/**
 * Declares a topic with two codecs, as `defineTopic` of the client does. With `partitions`, joins are checked when the
 * topology is built, and not only when it starts.
 *
 * @throws TopologyError
 */
export function topic<K, V>(
  name: string,
  key: Codec<K>,
  value: Codec<V>,
  { partitions }: { readonly partitions?: number | undefined } = {},
): Topic<K, V> & Pick<TypedTopic<K, K, V, V>, 'has'> {
  checkName(name);
  for (const codec of [key, value]) {
    if (typeof codec?.encode !== 'function' || typeof codec.decode !== 'function') {
      throw new TopologyError(`topic ${name} needs a codec for keys and one for values, such as string() or json()`);
    }
  }
  if (partitions !== undefined && !(Number.isSafeInteger(partitions) && partitions > 0)) {
    throw new TopologyError(`the partitions of ${name} must be a whole number of at least 1, not ${partitions}`);
  }
  const has = <M extends { readonly topic: string }>(message: M): message is M & { key: K | null; value: V | null } =>
    message.topic === name;
  return { name, isInternal: false, partitions, key, value, has };
}

/** Returns what a topology knows of a topic. @throws TopologyError */
export function refOf(given: SinkTopic<never, never>): TopicRef {
  if (typeof given?.key?.encode !== 'function' || typeof given.value?.encode !== 'function') {
    const what = typeof given === 'string' ? `the name ${JSON.stringify(given)}` : `this ${typeof given}`;
    throw new TopologyError(`a topic must be the result of defineTopic() or topic(), not ${what}`);
  }
  checkName(given.name);
  // The writer and the reader of an internal topic find each other by its identity.
  return isRef(given) ? given : { name: given.name, isInternal: false, partitions: given.partitions };
}

/** @throws TopologyError */
export function sourceOf<K, V>(declared: SourceTopic<K, V>): Source<K, V> {
  const { name, partitions } = refOf(declared);
  const key = hasSchema(declared.key) ? schemaKeyCodec(declared.key) : declared.key;
  const value = hasSchema(declared.value) ? outputCodec<V>('value') : declared.value;
  return { name, isInternal: false, partitions, key, value, declared };
}

/** Whether a key or value has a schema. What it decodes then need not be what it encodes. */
export function hasSchema(part: unknown): boolean {
  return 'hasSchema' in Object(part);
}

/** Whether the producers of a source put the id of a schema into its keys, so that a new version moves them. */
export function hasKeySchema({ declared }: TopicRef & { readonly declared?: { readonly key: unknown } }): boolean {
  return hasSchema(declared?.key);
}

function isRef<T extends { readonly isInternal?: boolean }>(given: T): given is T & TopicRef {
  return given.isInternal !== undefined;
}

/** Checks a name that becomes part of the names of topics and directories. @throws TopologyError */
export function checkName(name: string): void {
  if (typeof name === 'string' && topicNameProblem(name) === undefined) return;
  throw new TopologyError(
    `${JSON.stringify(name)} is not a valid name: use 1 to 249 letters, digits, '.', '_' and '-'`,
  );
}
