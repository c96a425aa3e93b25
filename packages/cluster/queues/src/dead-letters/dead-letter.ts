import { type Checksum, type Offset, present, utf8Encode } from '@moldau/base';
import {
  BATCH_HEADER_BYTES,
  BatchBuilder,
  type BatchProducer,
  type CompressionPorts,
  compress,
  DECOMPRESSED_BYTES_MAX,
  type RecordData,
  withDeadLetterFacts,
  withRecords,
} from '@moldau/records';

/** Size up to which letters share a batch. */
export const BATCH_BYTES_MAX: number = 1024 * 1024;
/** Compression level of a letter that is too large: zlib's default. The codec is gzip, which every consumer reads. */
const GZIP_LEVEL = 6;
/** Maximum length of the reason for missing content. The reason may quote the record, and the letter must stay small. */
const REASON_LENGTH_MAX = 300;
/** Length to which a worker's error is cut when its letter is too large. */
const SHORT_ERROR_LENGTH = 100;

/** The copy of a record that a share group has given up. */
export interface DeadLetter {
  readonly offset: Offset;
  readonly deliveryCount: number;
  /** The error that the member has reported, if it is known. */
  readonly error: string | undefined;
  /** The record, or why it is missing. Undefined: the group wants no content. */
  readonly content: RecordData | string | undefined;
}

/** Where the records of dead letters come from. */
export interface Origin {
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
  readonly deliveriesMax: number;
}

/** A batch, and the letters in it. */
export interface LetterBatch {
  readonly letters: readonly DeadLetter[];
  readonly records: Uint8Array;
}

/** Returns the first letters as one batch. A single letter above `bytesMax` is compressed, and may still be too large. */
export async function letterBatch(
  ports: CompressionPorts & { readonly checksum: Checksum },
  letters: readonly DeadLetter[],
  of: {
    readonly origin: Origin;
    readonly producer: BatchProducer;
    readonly wallMs: number;
    readonly bytesMax: number;
    /** Whether the topic rejects a record without a key. */
    readonly needsKeys: boolean;
  },
): Promise<LetterBatch> {
  const { origin, producer, wallMs, bytesMax, needsKeys } = of;
  const builder = new BatchBuilder({ producer });
  for (const letter of letters) {
    const copy = recordOf(letter, origin);
    const record = needsKeys && copy.key === null ? { ...copy, key: ownKey(letter, origin) } : copy;
    if (builder.recordCount > 0 && builder.sizeBytesWith(record, wallMs) > Math.min(bytesMax, BATCH_BYTES_MAX)) break;
    builder.append(record, wallMs);
  }
  const batch = { letters: letters.slice(0, builder.recordCount), records: builder.finish(ports.checksum) };
  if (batch.records.length <= bytesMax) return batch;
  const plain = batch.records.subarray(BATCH_HEADER_BYTES);
  const packed = await compress(ports, 'gzip', plain, GZIP_LEVEL);
  // Readers would refuse to decompress it.
  if (plain.length > DECOMPRESSED_BYTES_MAX) return batch;
  return { ...batch, records: withRecords(batch.records, packed, 'gzip', ports.checksum) };
}

/**
 * Returns what to send after the topic has rejected these letters: the first half of them, or the only one with a short
 * error, then without its content, then without the error. Undefined when nothing more can be left out.
 */
export function reduceLetters(rejected: readonly DeadLetter[], rejection: string): readonly DeadLetter[] | undefined {
  if (rejected.length > 1) return rejected.slice(0, Math.ceil(rejected.length / 2));
  const letter = present(rejected[0], 'a letter of a batch');
  const { error = '', content } = letter;
  if (error.length > SHORT_ERROR_LENGTH) return [{ ...letter, error: error.slice(0, SHORT_ERROR_LENGTH) }];
  if (typeof content === 'object')
    return [{ ...letter, content: `the dead-letter topic rejects the record: ${rejection}` }];
  return error === '' ? undefined : [{ ...letter, error: undefined }];
}

/** Returns a key that no letter of another record has, so that compaction keeps this one. */
function ownKey({ offset }: DeadLetter, { groupId, topic, partition }: Origin): Uint8Array {
  return utf8Encode(`${groupId}/${topic}/${partition}/${offset}`);
}

function recordOf({ offset, deliveryCount, error, content }: DeadLetter, origin: Origin): RecordData {
  const isAtLimit = deliveryCount >= origin.deliveriesMax;
  const { key = null, value = null, headers = [] } = typeof content === 'object' ? content : {};
  const facts = {
    topic: origin.topic,
    partition: `${origin.partition}`,
    offset: `${offset}`,
    group: origin.groupId,
    'delivery.count': `${deliveryCount}`,
    message: error ?? (isAtLimit ? 'delivery count limit reached' : 'rejected by a consumer'),
    'content.missing': typeof content === 'string' ? content.slice(0, REASON_LENGTH_MAX) : undefined,
  };
  return { key, value, headers: withDeadLetterFacts(headers, facts) };
}
