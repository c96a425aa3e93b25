import { present } from '@moldau/base';
import type { Message, RecordHeader, StoredRecord } from '@moldau/client';
import { HttpError } from '@moldau/http';
import type { RecordDecoder } from '../decode/record-decoder.ts';
import type { FormatQuery } from '../decode/shapes.ts';
import type { KeyRecord } from './shapes.ts';

/** Returns a record that was read by its key as the routes show it. @throws HttpError */
export async function keyRecord(
  decoder: RecordDecoder,
  { version, ...message }: Message & StoredRecord,
  query: FormatQuery,
): Promise<KeyRecord> {
  checkKeysVisible(decoder, message.topic, message.headers);
  const [record] = await decoder.decode([message], query);
  return { ...present(record, 'the decoded record'), version };
}

/** A read by key would confirm a guess of a masked key, and the id of a row would show it. @throws HttpError */
export function checkKeysVisible({ masking }: RecordDecoder, topic: string, headers?: readonly RecordHeader[]): void {
  const { key } = masking.of(topic, headers);
  if (key === 'whole' || key.length > 0)
    throw new HttpError(403, 'KEYS_MASKED', `this server masks the keys of topic ${topic}: search by other parts`);
}
