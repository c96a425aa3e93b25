import { type Codec, encodeChecked, numberOrKind, utf8DecodeLossy } from '@moldau/base';
import {
  checkedHeaders,
  isValidTimestamp,
  type RecordData,
  type RecordHeader,
  TIMESTAMP_END_MS,
} from '@moldau/records';
import { checkObject } from '../base/checks.ts';
import { MoldauError } from '../base/errors.ts';

/** Headers to send: names with text (UTF-8), bytes or null, or a list in which names may repeat. */
export type HeadersInit = Readonly<Record<string, string | Uint8Array | null>> | readonly RecordHeader[];

/** A record to send. */
export interface ProducerRecord<K = Uint8Array, V = Uint8Array> {
  /** Records with the same key go to the same partition, in order. Missing or null: no key. */
  readonly key?: K | null | undefined;
  /** null deletes the key in a compacted topic. */
  readonly value: V | null;
  readonly headers?: HeadersInit | undefined;
  /** Unix time in whole ms, at least 0 and less than 2^52 - 1; -1 for none, as old clients send. Default: now. */
  readonly timestamp?: number | undefined;
  /** Default: determined by the key; without a key, any partition. */
  readonly partition?: number | undefined;
}

/** Position of a record in the log. */
export interface RecordMetadata {
  readonly partition: number;
  /** -1n if it is unknown (acks 0, or an old duplicate). */
  readonly offset: bigint;
  /** Unix time in ms. */
  readonly timestamp: number;
  /**
   * For a record with the header `__job.id`: whether the broker dropped it, because a job had this id before. `offset` is
   * then that job's. Missing if no broker has told: the producer logs `producer.job_id_unconfirmed`.
   */
  readonly duplicate?: boolean;
}

/** A record that was consumed. */
export interface Message<K = Uint8Array, V = Uint8Array> {
  readonly topic: string;
  readonly partition: number;
  readonly offset: bigint;
  /** Unix time in ms. */
  readonly timestamp: number;
  readonly key: K | null;
  /** null: a tombstone. */
  readonly value: V | null;
  /** Their values are bytes, whose `toString()` gives numbers such as `116,49`. Read text with {@link headerText}. */
  readonly headers: readonly RecordHeader[];
  /**
   * Set only with `onBadRecord: 'raw'` for a record that a codec or a schema rejected. `key` and `value` of the message are null;
   * those here are its bytes.
   */
  readonly bad?: { readonly error: MoldauError; readonly key: Uint8Array | null; readonly value: Uint8Array | null };
}

/**
 * Returns the value of a header as UTF-8 text, or undefined if the header is missing or its value is null. If the name
 * repeats, the last header counts, as with `lastHeader` of Kafka's Java client. Bytes that are not UTF-8 become U+FFFD.
 *
 * @param message a consumed message, or a job
 */
export function headerText(message: Pick<Message, 'headers'>, name: string): string | undefined {
  const value = message.headers.findLast((header) => header.name === name)?.value ?? undefined;
  return value === undefined ? undefined : utf8DecodeLossy(value);
}

/** A record that was consumed, and is sent as its bytes through a producer with any codecs. */
export class CopiedRecord implements ProducerRecord<never, never> {
  readonly value = null;
  readonly data: RecordData;

  constructor(data: RecordData) {
    this.data = data;
  }
}

const NO_HEADERS: readonly RecordHeader[] = [];
/** Maximum size of a record's lengths, deltas and attributes. */
const RECORD_OVERHEAD_BYTES_MAX = 48;
const HEADER_OVERHEAD_BYTES_MAX = 10;

export interface EncodedRecord {
  readonly data: RecordData;
  readonly timestamp: number;
  /** Whether the caller has chosen the timestamp. */
  readonly hasOwnTimestamp?: boolean;
  /** Whether a broker drops it if an earlier record had its id. */
  readonly hasCheckedId?: boolean | undefined;
  readonly partition: number | undefined;
  /** Bytes that choose the partition instead of the key. */
  readonly partitionKey?: Uint8Array | undefined;
  /** Only for a record with a condition: the records that follow it in the same batch, and stand or fall with it. */
  readonly chained?: readonly RecordData[] | undefined;
  /** Upper bound of its size in a batch, with the chained records. */
  readonly bytesMax: number;
  /** Set while a validator, the registry or the cluster has not answered. The key and value in `data` are then not final. */
  readonly pending?: Promise<FinalFields> | undefined;
}

/** The key and value of a pending record, or why it is not sent. */
export type FinalFields = Pick<RecordData, 'key' | 'value'> | MoldauError;

/**
 * Encodes and checks a record, before it uses buffer space or is combined with other records.
 *
 * @throws MoldauError BAD_RECORD, INVALID_ARGUMENT
 */
export function encodeRecord<K, V>(
  topic: string,
  record: ProducerRecord<K, V>,
  codecs: { readonly key: Codec<K>; readonly value: Codec<V> },
  nowMs: number,
): EncodedRecord {
  checkRecord(topic, record);
  const { timestamp = nowMs, partition } = record;
  if (!isValidTimestamp(timestamp)) {
    const message = `a timestamp must be in whole ms since 1970, at most ${TIMESTAMP_END_MS - 1}, not ${numberOrKind(timestamp)}`;
    throw new MoldauError('INVALID_ARGUMENT', message, { topic });
  }
  if (partition !== undefined && !(Number.isSafeInteger(partition) && partition >= 0)) {
    throw new MoldauError(
      'INVALID_ARGUMENT',
      `a partition must be a whole number of at least 0, not ${numberOrKind(partition)}`,
      {
        topic,
      },
    );
  }
  const key = record.key === undefined || record.key === null ? null : encode(topic, 'key', codecs.key, record.key);
  const value = record.value === null ? null : encode(topic, 'value', codecs.value, record.value);
  const headers = record.headers === undefined ? NO_HEADERS : headersOf(topic, record.headers);
  const data = { key, value, headers };
  return {
    data,
    timestamp,
    hasOwnTimestamp: record.timestamp !== undefined,
    partition,
    bytesMax: recordBytesMax(data),
  };
}

/** Rejects a value that was passed in place of its record. @throws MoldauError INVALID_ARGUMENT, BAD_RECORD */
export function checkRecord(topic: string, record: ProducerRecord<unknown, unknown>): void {
  checkObject('record', record);
  if (record.value !== undefined || 'value' in (record as object)) return;
  const message =
    'the record has no field "value": write send(topic, { value: ... }), or { key, value: null } to delete a key';
  throw new MoldauError('BAD_RECORD', message, { topic });
}

/** Returns the record with other headers. @throws MoldauError BAD_RECORD */
export function withHeaders(topic: string, record: EncodedRecord, headers: readonly RecordHeader[]): EncodedRecord {
  const data = { ...record.data, headers: headersOf(topic, headers) };
  return { ...record, data, bytesMax: recordBytesMax(data) };
}

/** Copies the bytes of a record that has to wait, because the caller may reuse its buffers when its call returns. */
export function withOwnBytes(record: EncodedRecord): EncodedRecord {
  // A transferred buffer is empty and cannot be copied. The batch rejects it.
  const copy = (bytes: Uint8Array | null): Uint8Array | null => (bytes?.length ? new Uint8Array(bytes) : bytes);
  const { data, partitionKey } = record;
  const headers = data.headers.map(({ name, value }) => ({ name, value: copy(value) }));
  return {
    ...record,
    data: { key: copy(data.key), value: copy(data.value), headers },
    partitionKey: partitionKey && new Uint8Array(partitionKey),
  };
}

/** Returns the record as one that is `pending` until a check has passed, and fails with its error. */
export function waitingFor(record: EncodedRecord, check: Promise<MoldauError | undefined> | undefined): EncodedRecord {
  if (check === undefined) return record;
  const own = withOwnBytes(record);
  return { ...own, pending: check.then((error) => error ?? own.pending ?? own.data) };
}

/** Returns an upper bound of the record's size in a batch. */
export function recordBytesMax({ key, value, headers }: RecordData): number {
  let bytesMax = RECORD_OVERHEAD_BYTES_MAX + (key?.length ?? 0) + (value?.length ?? 0);
  // A UTF-16 unit has at most three bytes in UTF-8.
  for (const header of headers)
    bytesMax += HEADER_OVERHEAD_BYTES_MAX + header.name.length * 3 + (header.value?.length ?? 0);
  return bytesMax;
}

function encode<T>(topic: string, what: string, codec: Codec<T>, value: T): Uint8Array {
  try {
    return encodeChecked(codec, value);
  } catch (error) {
    throw new MoldauError('BAD_RECORD', `the codec of the ${what} rejected it: ${String(error)}`, {
      topic,
      cause: error,
    });
  }
}

/** Returns the headers as a new list. @throws MoldauError BAD_RECORD */
export function headersOf(topic: string, init: HeadersInit): readonly RecordHeader[] {
  const headers = checkedHeaders(init);
  if (typeof headers === 'string') throw new MoldauError('BAD_RECORD', headers, { topic });
  return headers;
}
