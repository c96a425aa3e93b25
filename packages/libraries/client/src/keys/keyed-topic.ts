import type { Codec, Logger } from '@moldau/base';
import { checkObject } from '../core/base/checks.ts';
import { checkTopicName } from '../core/base/topic-name.ts';
import { checkNoCodecs } from '../core/consumer/typed-options.ts';
import { codecOrBytes } from '../core/records/codec.ts';
import { type DeclaredTopic, isDeclaredTopic, warnOfDefinition } from '../core/typed/typed-topic.ts';

/** The codecs of a topic that is given by its name. */
export interface KeyCodecs<K = Uint8Array, V = Uint8Array> {
  /** Default: bytes. */
  readonly key?: Codec<K>;
  /** Default: bytes. */
  readonly value?: Codec<V>;
}

/** Returns a topic with its codecs, whether it is declared or named. @throws MoldauError INVALID_ARGUMENT */
export function keyedTopic(
  logger: Logger,
  topic: string | DeclaredTopic,
  codecs: KeyCodecs<unknown, unknown>,
): DeclaredTopic {
  checkObject('options', codecs);
  if (isDeclaredTopic(topic)) {
    checkNoCodecs(codecs);
    warnOfDefinition(logger, topic);
    return topic;
  }
  checkTopicName(topic);
  return { name: topic, key: codecOrBytes(codecs.key), value: codecOrBytes(codecs.value) };
}
