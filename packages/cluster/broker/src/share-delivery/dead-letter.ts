import { type Checksum, type Offset, present, utf8Encode } from '@moldau/base';
import {
  BATCH_HEADER_BYTES,
  BatchBuilder,
  type BatchProducer,
  type CompressionPorts,
  compress,
  DECOMPRESSED_BYTES_MAX,
  type RecordData,
  withRecords,
} from '@moldau/records';

// What a dead letter contains. The headers are those of Kafka 4.4 (KIP-1191), except for `content.missing`.

const PREFIX = '__dlq.errors.';
const CONTENT_MISSING = `${PREFIX}content.missing`;
/** Size up to which letters share a batch. */
export const BATCH_BYTES_MAX: number = 1024 * 1024;
/** The default of zlib. Every consumer reads gzip. */
const GZIP_LEVEL = 6;
/** A rejection may quote the record, and the letter that names it must be small. */
const REASON_LENGTH_MAX = 300;

/** The copy of a record that a share group has given up. */
export interface DeadLetter {
  readonly offset: Offset;
  readonly deliveryCount: number;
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
 * Returns what to send after the topic has rejected these letters: the first half of them, or the only one without its
 * content. Undefined when nothing more can be left out.
 */
export function reduceLetters(rejected: readonly DeadLetter[], rejection: string): readonly DeadLetter[] | undefined {
  if (rejected.length > 1) return rejected.slice(0, Math.ceil(rejected.length / 2));
  const letter = present(rejected[0], 'a letter of a batch');
  if (typeof letter.content !== 'object') return undefined;
  return [{ ...letter, content: `the dead-letter topic rejects the record: ${rejection}` }];
}

/** Returns a key that no letter of another record has, so that compaction keeps this one. */
function ownKey({ offset }: DeadLetter, { groupId, topic, partition }: Origin): Uint8Array {
  return utf8Encode(`${groupId}/${topic}/${partition}/${offset}`);
}

function recordOf({ offset, deliveryCount, content }: DeadLetter, origin: Origin): RecordData {
  const texts = new Map([
    [`${PREFIX}topic`, origin.topic],
    [`${PREFIX}partition`, `${origin.partition}`],
    [`${PREFIX}offset`, `${offset}`],
    [`${PREFIX}group`, origin.groupId],
    [`${PREFIX}delivery.count`, `${deliveryCount}`],
    [
      `${PREFIX}message`,
      deliveryCount >= origin.deliveriesMax ? 'delivery count limit reached' : 'rejected by a consumer',
    ],
  ]);
  if (typeof content === 'string') texts.set(CONTENT_MISSING, content.slice(0, REASON_LENGTH_MAX));
  const added = Array.from(texts, ([name, text]) => ({ name, value: utf8Encode(text) }));
  if (typeof content !== 'object') return { key: null, value: null, headers: added };
  const { key, value, headers } = content;
  return { key, value, headers: [...headers.filter(({ name }) => !texts.has(name)), ...added] };
}
