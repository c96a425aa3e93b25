// The way from a consumed record to a row.
import { base64Encode, type Logger, stringifiable } from '@moldau/base';
import { versionText } from '@moldau/records';
import { unframe } from '@moldau/registry-client/framing';
import { keptMessage } from '../../admin/store/latest-records.ts';
import { MoldauError } from '../../core/base/errors.ts';
import type { MessageBatch } from '../../core/consumer/consumer.ts';
import { readField } from '../../core/consumer/typed-fields.ts';
import type { Message } from '../../core/records/record.ts';
import { isSchemaPart } from '../../core/typed/topic-part.ts';
import type { DeclaredTopic } from '../../core/typed/typed-topic.ts';
import type { StoredRecord } from '../key-types.ts';

/** About the memory of the objects of a row. */
const ROW_BYTES = 400;

/** A record with a key, before it is decoded. */
export interface RowRecord {
  readonly id: string;
  readonly message: Message;
  readonly version: string;
  readonly bytes: number;
}

export interface Row<Key, Value> {
  readonly key: Key;
  readonly record: StoredRecord<Value>;
  readonly bytes: number;
}

/** The new state of a key. Without a row it is deleted. */
export type RowChange<Key, Value> = readonly [id: string, row: Row<Key, Value> | undefined];

/** Returns what identifies the row of a key. It leaves out the id of a schema, because readers need no registry. */
export function rowId(topic: DeclaredTopic, key: Uint8Array): string {
  return base64Encode((isSchemaPart(topic.key) ? unframe(key)?.payload : undefined) ?? key);
}

/** Returns the records of a batch that have a key. */
export function rowRecords(topic: DeclaredTopic, batch: MessageBatch<Uint8Array, Uint8Array>): RowRecord[] {
  const { messages, leaderEpoch = -1 } = batch;
  return messages.flatMap((message) => {
    const { key, value, headers, offset } = message;
    if (key === null) return [];
    const version = leaderEpoch < 0 ? String(offset) : versionText({ offset: Number(offset), leaderEpoch });
    const headerBytes = headers.reduce((sum, header) => sum + header.name.length + (header.value?.length ?? 0), 0);
    const bytes = ROW_BYTES + key.length + (value?.length ?? 0) + headerBytes;
    return { id: rowId(topic, key), message: keptMessage(message), version, bytes };
  });
}

/** @throws MoldauError BAD_RECORD */
export async function decodeRows<Key, Value>(
  topic: DeclaredTopic<unknown, Key, unknown, Value>,
  records: Iterable<RowRecord>,
  { onBadRecord, logger }: { readonly onBadRecord: 'fail' | 'skip'; readonly logger: Logger },
): Promise<RowChange<Key, Value>[]> {
  const changes: RowChange<Key, Value>[] = [];
  const skipped: MoldauError[] = [];
  for (const record of records) {
    const row = record.message.value === null ? undefined : await decodeRow(topic, record);
    if (row instanceof MoldauError && onBadRecord === 'fail') throw row;
    if (row instanceof MoldauError) skipped.push(row);
    // The earlier value of a skipped record is out of date.
    changes.push([record.id, row instanceof MoldauError ? undefined : row]);
  }
  if (skipped.length > 0)
    logger.warn('table.records_skipped', { topic: topic.name, count: skipped.length, reason: skipped[0]?.message });
  return changes;
}

async function decodeRow<Key, Value>(
  topic: DeclaredTopic<unknown, Key, unknown, Value>,
  { message, version, bytes }: RowRecord,
): Promise<Row<Key, Value> | MoldauError> {
  const { partition, offset, timestamp, headers } = message;
  const place = { topic: topic.name, partition, offset: Number(offset) };
  const key = await readField(topic.key, message.key, { ...place, part: 'key' });
  if (key instanceof MoldauError) return key;
  const value = await readField(topic.value, message.value, { ...place, part: 'value' });
  if (value instanceof MoldauError) return value;
  const record = stringifiable({ value: value.output as Value, version, partition, offset, timestamp, headers });
  return { key: key.output as Key, record, bytes };
}

/** @throws MoldauError TABLE_FULL */
export function checkTableSize(
  topic: string,
  { bytes, bytesMax }: Readonly<Record<'bytes' | 'bytesMax', number>>,
): void {
  if (bytes <= bytesMax) return;
  const message = `the rows of topic ${topic} need more than ${bytesMax} bytes: raise bytesMax of the table, or read single keys with client.keys`;
  throw new MoldauError('TABLE_FULL', message, { topic });
}
