import { MoldauError } from '../base/errors.ts';
import { bytes } from '../records/codec.ts';
import { checkRecord, type EncodedRecord, encodeRecord, type ProducerRecord, withOwnBytes } from '../records/record.ts';
import type { Registrations } from './registrations.ts';
import { type Written, writeJson } from './schema-codec.ts';
import { isSchemaPart } from './topic-part.ts';
import type { DeclaredTopic } from './typed-topic.ts';

const BYTES = bytes();

/**
 * Encodes and validates a record. If a validator or the registry needs time, the record is `pending`.
 *
 * @throws MoldauError BAD_RECORD, INVALID_ARGUMENT
 */
export function encodeTypedRecord(
  topic: DeclaredTopic,
  record: ProducerRecord<unknown, unknown>,
  of: { readonly registrations: Registrations | undefined; readonly nowMs: number },
): EncodedRecord {
  checkRecord(topic.name, record);
  const write = (name: 'key' | 'value'): Written | undefined => {
    const [part, field] = [topic[name], { topic: topic.name, part: name }];
    if (!isSchemaPart(part) || record[name] === null) return undefined;
    return writeJson(part.schema, record[name], field, () => of.registrations?.of(field, part, topic.configs));
  };
  const key = record.key === undefined ? undefined : write('key');
  const value = write('value');
  // A spread would leave out the getters of a class.
  const { headers, timestamp, partition } = record;
  const encoded = encodeRecord<unknown, unknown>(
    topic.name,
    { key: key?.bytes ?? record.key, value: value?.bytes ?? record.value, headers, timestamp, partition },
    { key: key ? BYTES : topic.key, value: value ? BYTES : topic.value },
    of.nowMs,
  );
  const partitionKey = encoded.data.key === null ? undefined : topic.key.partitionKey?.(encoded.data.key);
  if (key?.later === undefined && value?.later === undefined)
    return partitionKey === undefined ? encoded : { ...encoded, partitionKey };
  const waiting = withOwnBytes({ ...encoded, partitionKey });
  const pending = Promise.all([key?.later ?? waiting.data.key, value?.later ?? waiting.data.value]).then(
    ([key, value]) => {
      if (key instanceof MoldauError) return key;
      return value instanceof MoldauError ? value : { key, value };
    },
  );
  return { ...waiting, pending };
}
