import { MoldauError } from '../base/errors.ts';
import type { Registrations } from './registrations.ts';
import { schemaPart } from './schema-codec.ts';
import { isSchemaPart, type TopicPart } from './topic-part.ts';
import type { DeclaredTopic } from './typed-topic.ts';

/** Registers the schemas of a topic, and returns codecs that write their ids. @throws MoldauError */
export async function registeredCodecs<KeyInput, Key, ValueInput, Value>(
  topic: DeclaredTopic<KeyInput, Key, ValueInput, Value>,
  registrations: Registrations | undefined,
): Promise<Pick<DeclaredTopic<KeyInput, Key, ValueInput, Value>, 'key' | 'value'>> {
  const register = async <I, O>(name: 'key' | 'value', part: TopicPart<I, O>): Promise<TopicPart<I, O>> => {
    if (registrations === undefined || !isSchemaPart(part)) return part;
    const field = { topic: topic.name, part: name };
    const registration = registrations.of(field, part, topic.configs);
    const id = await registration.id;
    if (id instanceof MoldauError) throw id;
    return schemaPart(part.schema, part.jsonSchema, field, registration);
  };
  const value = await register('value', topic.value);
  return { key: await register('key', topic.key), value };
}
