import { topicNameProblem } from '@moldau/base';
import type { Codec } from '@moldau/client';
import type { TopicRef } from '../task/topic-ref.ts';
import { TopologyError } from '../topology-error.ts';

/** A topic with the codecs of its keys and values. */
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
export interface SinkTopic<K, V> extends TopicRef {
  readonly key: Encoder<K>;
  readonly value: Encoder<V>;
}

/**
 * Describes a topic. With `partitions`, joins are checked when the topology is built, and not only when it starts.
 *
 * @throws TopologyError
 */
export function topic<K, V>(
  name: string,
  key: Codec<K>,
  value: Codec<V>,
  { partitions }: { readonly partitions?: number | undefined } = {},
): Topic<K, V> {
  checkName(name);
  for (const codec of [key, value]) {
    if (typeof codec?.encode !== 'function' || typeof codec.decode !== 'function') {
      throw new TopologyError(`topic ${name} needs a codec for keys and one for values, such as string() or json()`);
    }
  }
  if (partitions !== undefined && !(Number.isSafeInteger(partitions) && partitions > 0)) {
    throw new TopologyError(`the partitions of ${name} must be a whole number of at least 1, not ${partitions}`);
  }
  return { name, isInternal: false, partitions, key, value };
}

/** Checks a name that becomes part of the names of topics and directories. @throws TopologyError */
export function checkName(name: string): void {
  if (typeof name === 'string' && topicNameProblem(name) === undefined) return;
  throw new TopologyError(
    `${JSON.stringify(name)} is not a valid name: use 1 to 249 letters, digits, '.', '_' and '-'`,
  );
}
