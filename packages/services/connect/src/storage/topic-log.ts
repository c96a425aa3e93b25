/**
 * One of the worker's compacted topics, as a log that every worker follows. It has one partition. Keys and values are
 * JSON, and a header has the number of their format (docs/design/connect.md).
 */
import { type Logger, utf8Decode, utf8Encode } from '@moldau/base';
import type { Client, Message, ProducerRecord } from '@moldau/client';
import { TopicStore } from '@moldau/client/parts';

const FORMAT_HEADER = 'moldau.connect.format';
const FORMAT = '1';
/** Like format 1, with sealed values. A worker that knows none would take them for the passwords. */
export const SEALED_FORMAT = '2';
/** Time for a read to the end, and for a write. It outlasts the election of a new leader. */
const CALL_MS_MAX = 15_000;

/** Returns a record of such a topic. A value of null deletes the key. */
export function logRecord(key: string, value: object | null, format: string = FORMAT): ProducerRecord {
  return {
    key: utf8Encode(key),
    value: value && utf8Encode(JSON.stringify(value)),
    headers: { [FORMAT_HEADER]: format },
  };
}

export interface LogParts {
  readonly client: Client;
  readonly topic: string;
  readonly logger: Logger;
}

/** The state that a log fills. See the options of `TopicStore`. */
interface LogState<V> {
  readonly apply: (key: string, value: V | null, isRepeated: boolean) => void;
  readonly reset: () => void;
}

/** Passes each committed record to `apply`, in order. */
export class TopicLog<V extends object> extends TopicStore {
  constructor(parts: LogParts, { apply, reset }: LogState<V>) {
    super(parts.client, {
      topic: parts.topic,
      apply: (message, isRepeated) => applyRecord<V>(parts, message, (key, value) => apply(key, value, isRepeated)),
      reset,
      timeoutMs: CALL_MS_MAX,
      producer: { deliveryTimeoutMs: CALL_MS_MAX, requestTimeoutMs: CALL_MS_MAX / 3 },
    });
  }

  /** Resolves when the entries are acknowledged. @throws MoldauError */
  async writeEntries(entries: Iterable<readonly [key: string, value: V | null]>): Promise<void> {
    await Promise.all([...entries].map(([key, value]) => this.write(logRecord(key, value))));
  }
}

function applyRecord<V>(
  { topic, logger }: LogParts,
  { key, value, headers, offset }: Message,
  apply: (key: string, value: V | null) => void,
): void {
  const format = headers.find(({ name }) => name === FORMAT_HEADER)?.value;
  if (!format || key === null) logger.warn('connect.foreign_record_skipped', { topic, offset: Number(offset) });
  else if ([FORMAT, SEALED_FORMAT].includes(utf8Decode(format)))
    apply(utf8Decode(key), value && JSON.parse(utf8Decode(value)));
  else
    throw new Error(
      `the record at offset ${offset} of ${topic} has a format after ${SEALED_FORMAT}: upgrade this worker`,
    );
}
