import { concatBytes, MalformedBytesError, type Ports, partitionPoint, RecentlyUsed } from '@moldau/base';
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  batchEndOffset,
  type CompressionPorts,
  compressionCodec,
  decompressedRecords,
  headerWithCount,
  isChecksumRight,
  parseBatchHeader,
  RecordCursor,
  withRecords,
} from '@moldau/records';
import type { AcquiredRecords } from '../state/record-locks.ts';

/** Size from which a batch is trimmed. A smaller one is sent faster than it is trimmed. */
const TRIMMED_BYTES_MIN = 4096;
/** Memory for the opened batches of a broker. */
const OPENED_BYTES_MAX = 32 * 1024 * 1024;
/** The records of a compressed batch are listed only up to this size, which takes a few milliseconds. */
const DECOMPRESSED_BYTES_MAX = OPENED_BYTES_MAX / 8;

/** A checked copy of a batch, with the places of its records. */
interface OpenedBatch {
  readonly header: Uint8Array;
  /** Decompressed. */
  readonly records: Uint8Array;
  /** For each record, in rising order. */
  readonly offsetDeltas: Int32Array;
  /** The position of each record, and then the end of the last. */
  readonly starts: Int32Array;
}

type TrimmerPorts = CompressionPorts & Pick<Ports, 'checksum' | 'stopProcess'>;

/**
 * Reduces batches to their acquired records, as compaction would leave them. A member that takes one record at a time
 * would otherwise receive and decode the whole batch for each. A batch is checked and opened once, so that a delivery
 * costs only as much as its own records.
 */
export class BatchTrimmer {
  readonly #ports: TrimmerPorts;
  /** `whole`: the batch is never trimmed. */
  readonly #opened = new RecentlyUsed<string, OpenedBatch | 'whole'>({ sizeMax: OPENED_BYTES_MAX });
  #isDecompressing = false;

  constructor(ports: TrimmerPorts) {
    this.#ports = ports;
  }

  /**
   * Returns the batch with only its acquired records. A damaged batch stays as it is, and so does a compressed one
   * until it is decompressed.
   *
   * @param of differs between all partitions
   * @param acquired in order
   */
  trim(of: string, batch: Uint8Array, acquired: readonly AcquiredRecords[]): Uint8Array {
    if (batch.length < TRIMMED_BYTES_MIN) return batch;
    const header = parseBatchHeader(batch);
    const [first, end] = [header.baseOffset, batchEndOffset(header)];
    const ranges = acquired.filter((each) => each.first < end && each.end > first);
    const count = ranges.reduce((sum, each) => sum + Math.min(each.end, end) - Math.max(each.first, first), 0);
    if (count * 2 > header.recordCount) return batch;
    // A truncation or a compaction may put another batch at the same offset.
    const key = `${of} ${first} ${header.leaderEpoch} ${header.sizeBytes} ${header.crc}`;
    const opened = this.#opened.get(key) ?? this.#open(key, batch, header);
    if (opened === 'whole') return batch;
    const spans = ranges.map(
      (each) => [indexFrom(opened, each.first - first), indexFrom(opened, each.end - first)] as const,
    );
    const kept = spans.map(([from, to]) => opened.records.subarray(opened.starts[from], opened.starts[to]));
    if (kept.reduce((sum, { length }) => sum + length, BATCH_HEADER_BYTES) >= batch.length) return batch;
    const keptCount = spans.reduce((sum, [from, to]) => sum + to - from, 0);
    return withRecords(headerWithCount(opened.header, keptCount), concatBytes(kept), undefined, this.#ports.checksum);
  }

  /** Forgets the batches that were not used since the last call. */
  sweep(): void {
    this.#opened.evictUnused();
  }

  #open(key: string, batch: Uint8Array, header: BatchHeader): OpenedBatch | 'whole' {
    const isCompressed = compressionCodec(header) !== 0;
    if (isCompressed && this.#isDecompressing) return 'whole';
    // A new checksum would hide damage from the member.
    if (!isChecksumRight(batch, header, this.#ports.checksum, 0)) return 'whole';
    const copy = concatBytes([batch]);
    if (!isCompressed) return this.#keep(key, listed(copy, header, copy.subarray(BATCH_HEADER_BYTES)));
    this.#isDecompressing = true;
    this.#decompress(key, copy, header).catch(this.#ports.stopProcess);
    return 'whole';
  }

  async #decompress(key: string, batch: Uint8Array, header: BatchHeader): Promise<void> {
    const records = await decompressedRecords(this.#ports, batch, header).catch(wholeIfMalformed);
    this.#isDecompressing = false;
    const isListed = records !== 'whole' && records.length <= DECOMPRESSED_BYTES_MAX;
    this.#keep(key, isListed ? listed(batch, header, concatBytes([records])) : 'whole');
  }

  #keep(key: string, opened: OpenedBatch | 'whole'): OpenedBatch | 'whole' {
    const bytes = opened === 'whole' ? 0 : opened.records.length + 2 * opened.starts.byteLength;
    this.#opened.set(key, opened, Math.max(bytes, TRIMMED_BYTES_MIN));
    return opened;
  }
}

function listed(batch: Uint8Array, header: BatchHeader, records: Uint8Array): OpenedBatch | 'whole' {
  const { recordCount, lastOffsetDelta } = header;
  if (recordCount > records.length) return 'whole';
  const [offsetDeltas, starts] = [new Int32Array(recordCount), new Int32Array(recordCount + 1)];
  const cursor = new RecordCursor(records);
  try {
    for (let index = 0; index < recordCount; index++) {
      cursor.nextRecord();
      if (cursor.offsetDelta <= (offsetDeltas[index - 1] ?? -1) || cursor.offsetDelta > lastOffsetDelta) return 'whole';
      offsetDeltas[index] = cursor.offsetDelta;
      starts[index + 1] = cursor.end;
    }
    cursor.finish();
  } catch (error) {
    return wholeIfMalformed(error);
  }
  return { header: concatBytes([batch.subarray(0, BATCH_HEADER_BYTES)]), records, offsetDeltas, starts };
}

/** The member reports such a batch. */
function wholeIfMalformed(error: unknown): 'whole' {
  if (error instanceof MalformedBytesError) return 'whole';
  throw error;
}

/** Returns the index of the first record at or after this distance from the base offset. */
function indexFrom({ offsetDeltas }: OpenedBatch, offsetDelta: number): number {
  return partitionPoint(offsetDeltas.length, (index) => (offsetDeltas[index] ?? 0) < offsetDelta);
}
