import { present } from '@moldau/base';
import type { BatchRecord } from '@moldau/records';
import { MoldauError } from '../base/errors.ts';
import { readJson } from '../typed/schema-codec.ts';
import { isSchemaPart, type TopicPart } from '../typed/topic-part.ts';
import type { DeclaredTopic } from '../typed/typed-topic.ts';
import { badField, type FieldPlace, type Validated } from '../typed/validation.ts';
import type { DecodedFields, FieldsReader } from './message-decoder.ts';

const NOTHING = { output: null };

/**
 * Returns the reader of the keys and values of these topics. It needs no registry: the schema of the program decides,
 * whichever schema the record names.
 */
export function typedFields(topics: readonly DeclaredTopic[]): FieldsReader<unknown, unknown> {
  const byName = new Map<string, DeclaredTopic>();
  for (const topic of topics) {
    if ((byName.get(topic.name) ?? topic) !== topic)
      throw new MoldauError('INVALID_ARGUMENT', `topic ${topic.name} has two definitions: give a consumer one`);
    byName.set(topic.name, topic);
  }
  return ({ topic, partition }, record: BatchRecord) => {
    const typed = present(byName.get(topic), 'the definition of a topic that is read');
    const { offset } = record;
    const key = readField(typed.key, record.key, { topic, partition, offset, part: 'key' });
    const value = readField(typed.value, record.value, { topic, partition, offset, part: 'value' });
    if (key instanceof Promise || value instanceof Promise) return Promise.all([key, value]).then(joinFields);
    return joinFields([key, value]);
  };
}

function joinFields([key, value]: readonly [Validated<unknown>, Validated<unknown>]): DecodedFields<unknown, unknown> {
  if (key instanceof MoldauError) return key;
  return value instanceof MoldauError ? value : { key: key.output, value: value.output };
}

/** Decodes and validates one key or value. */
export function readField(
  part: TopicPart,
  bytes: Uint8Array | null,
  field: FieldPlace,
): Validated<unknown> | Promise<Validated<unknown>> {
  if (bytes === null) return NOTHING;
  if (isSchemaPart(part)) return readJson(part.schema, bytes, field);
  try {
    return { output: part.decode(bytes) };
  } catch (cause) {
    return badField(field, 'is rejected by its codec', cause);
  }
}
