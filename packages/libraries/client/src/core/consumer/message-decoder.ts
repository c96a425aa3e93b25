import { type Codec, stringifiable } from '@moldau/base';
import type { BatchRecord } from '@moldau/records';
import { MoldauError } from '../base/errors.ts';
import type { PartitionName } from '../base/partition-name.ts';
import type { FrameWarning } from '../records/frames.ts';
import type { Message } from '../records/record.ts';

/** Codecs of a consumer, and its handling of bad records. */
export interface MessageDecoder<K, V> {
  readonly key: Codec<K>;
  readonly value: Codec<V>;
  readonly onBadRecord: 'fail' | 'skip' | 'raw';
  readonly warnOfFrame: FrameWarning;
}

/** The key and value of a record, or why it is bad. */
export type DecodedFields<K, V> = Pick<Message<K, V>, 'key' | 'value'> | MoldauError;

/** Decodes the records of typed topics, in place of codecs. Its promise never rejects. */
export type FieldsReader<K, V> = (
  from: PartitionName,
  record: BatchRecord,
) => DecodedFields<K, V> | Promise<DecodedFields<K, V>>;

/**
 * Converts a record to a message. Returns undefined if the record is skipped.
 *
 * @param fields default: those that the codecs return
 * @throws MoldauError BAD_RECORD
 */
export function decodeMessage<K, V>(
  { key: keys, value: values, onBadRecord, warnOfFrame }: MessageDecoder<K, V>,
  from: PartitionName,
  record: BatchRecord,
  fields?: DecodedFields<K, V>,
): Message<K, V> | undefined {
  if (fields instanceof MoldauError) return badMessage(onBadRecord, from, record, fields);
  const { topic, partition } = from;
  const { key, value, headers } = record;
  const offset = BigInt(record.offset);
  const timestamp = record.timestampMs;
  try {
    const decodedKey = fields === undefined ? (key === null ? null : keys.decode(key)) : fields.key;
    const decodedValue = fields === undefined ? (value === null ? null : values.decode(value)) : fields.value;
    warnOfFrame(topic, 'key', key, decodedKey);
    warnOfFrame(topic, 'value', value, decodedValue);
    return stringifiable({ topic, partition, offset, timestamp, key: decodedKey, value: decodedValue, headers });
  } catch (cause) {
    const message = `a codec rejected the record at offset ${record.offset} of ${topic}/${partition}: ${String(cause)}`;
    return badMessage(onBadRecord, from, record, new MoldauError('BAD_RECORD', message, { topic, partition, cause }));
  }
}

function badMessage(
  onBadRecord: MessageDecoder<never, never>['onBadRecord'],
  { topic, partition }: PartitionName,
  { key, value, headers, offset, timestampMs: timestamp }: BatchRecord,
  error: MoldauError,
): Message<never, never> | undefined {
  switch (onBadRecord) {
    case 'fail':
      throw error;
    case 'skip':
      return undefined;
    case 'raw': {
      const bad = { error, key, value };
      return stringifiable({
        topic,
        partition,
        offset: BigInt(offset),
        timestamp,
        key: null,
        value: null,
        headers,
        bad,
      });
    }
  }
}
