import { assert, type LeaderEpoch, type Offset, type ProducerId } from '@moldau/base';
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  type BatchRecord,
  compressionCodec,
  decodeMarker,
  isControl,
  isTransactional,
  readBatchRecords,
  readRecords,
  splitBatches,
} from '@moldau/records';
import { gunzipAtOnce } from '@moldau/sim-host';

/** One record as the ghost remembers it. Values are unique within a run, so equal values mean the same record. */
export interface GhostRecord {
  readonly epoch: LeaderEpoch;
  /** Empty for a record without a value, which deletes its key in a compacted topic. */
  readonly value: string;
  /** Undefined for a record without a key. */
  readonly key: string | undefined;
  /** The transaction of a record or a marker. Only a marker has the outcome. */
  readonly transaction?: { readonly producerId: ProducerId; readonly outcome: 'commit' | 'abort' | undefined };
  /** The highest timestamp of its batch. */
  readonly batchMs?: number;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface PlacedRecord extends GhostRecord {
  readonly offset: Offset;
}

const decoder = new TextDecoder();
/** Decodes each byte to one character: keys of groups are not UTF-8, and different keys must stay different. */
const byteDecoder = new TextDecoder('latin1');

export function keyText(key: Uint8Array): string {
  return byteDecoder.decode(key);
}

export function valueText(value: Uint8Array | null): string {
  return value === null ? '' : decoder.decode(value);
}

/** Returns the records of a batch. No workload compresses, but a broker uses gzip for a large dead letter. */
function recordsOf(bytes: Uint8Array, header: BatchHeader, position: number): readonly BatchRecord[] {
  if (compressionCodec(header) === 0) return readBatchRecords(bytes, header, position);
  return readRecords(gunzipAtOnce(bytes.subarray(position + BATCH_HEADER_BYTES, position + header.sizeBytes)), header);
}

function remembered(header: BatchHeader, record: BatchRecord): PlacedRecord {
  const { leaderEpoch, producerId } = header;
  const { key, value, headers } = record;
  const outcome = isControl(header) ? decodeMarker(record).outcome : undefined;
  return {
    offset: record.offset,
    epoch: leaderEpoch,
    batchMs: header.maxTimestamp,
    value: valueText(value),
    key: key === null ? undefined : keyText(key),
    ...(headers.length > 0 && {
      headers: Object.fromEntries(headers.map((each) => [each.name, valueText(each.value)])),
    }),
    ...(isTransactional(header) && { transaction: { producerId, outcome } }),
  };
}

/** Content of one replica's log, derived from its appends, truncations and recoveries. */
export class ReplicaLog {
  readonly #records = new Map<Offset, PlacedRecord>();
  #startOffset: Offset = 0;
  #endOffset: Offset = 0;
  /** Counts truncations, resets and recoveries. After one, earlier comparisons no longer hold. */
  rewrites = 0;

  get startOffset(): Offset {
    return this.#startOffset;
  }

  get endOffset(): Offset {
    return this.#endOffset;
  }

  /** Number of records. Each offset has one, unless compaction has removed it. */
  get recordCount(): number {
    return this.#records.size;
  }

  at(offset: Offset): GhostRecord | undefined {
    return this.#records.get(offset);
  }

  records(): Iterable<PlacedRecord> {
    return this.#records.values();
  }

  /** Appends whole batches as the log stores them. Returns their records in order. */
  append(batches: Uint8Array): readonly { readonly offset: Offset; readonly record: GhostRecord }[] {
    const added: { offset: Offset; record: GhostRecord }[] = [];
    for (const { header, position } of splitBatches(batches)) {
      assert(header.baseOffset >= this.#endOffset, 'an appended batch must start at or after the log end offset', {
        baseOffset: header.baseOffset,
      });
      for (const record of recordsOf(batches, header, position)) {
        const known = remembered(header, record);
        this.#records.set(record.offset, known);
        added.push({ offset: record.offset, record: known });
      }
      this.#endOffset = header.baseOffset + header.lastOffsetDelta + 1;
    }
    return added;
  }

  truncateTo(endOffset: Offset): void {
    for (const offset of this.#records.keys()) if (offset >= endOffset) this.#records.delete(offset);
    this.#endOffset = Math.min(this.#endOffset, endOffset);
    this.rewrites++;
  }

  /** Drops all records. The log restarts at `startOffset`. */
  resetTo(startOffset: Offset): void {
    this.#records.clear();
    this.#startOffset = startOffset;
    this.#endOffset = startOffset;
    this.rewrites++;
  }

  /** Copies the records at `[from, to)` from another log. The range continues this log. */
  recall(known: ReplicaLog, from: Offset, to: Offset): void {
    for (const [offset, record] of known.#records) if (offset >= from && offset < to) this.#records.set(offset, record);
    this.#endOffset = Math.max(this.#endOffset, to);
  }

  /** Adds those records of whole batches that lie within the log and are still unknown. */
  complete(batches: Uint8Array): void {
    for (const { header, position } of splitBatches(batches)) {
      for (const record of recordsOf(batches, header, position)) {
        if (record.offset >= this.#endOffset || this.#records.has(record.offset)) continue;
        this.#records.set(record.offset, remembered(header, record));
      }
    }
  }

  /** Drops the records at `[from, to)` that these batches do not contain, because compaction has removed them. */
  compact(from: Offset, to: Offset, batches: readonly Uint8Array[]): void {
    const kept = new Set<Offset>();
    for (const bytes of batches) {
      for (const { header, position } of splitBatches(bytes))
        for (const { offset } of recordsOf(bytes, header, position)) kept.add(offset);
    }
    for (const offset of this.#records.keys())
      if (offset >= from && offset < to && !kept.has(offset)) this.#records.delete(offset);
    this.rewrites++;
  }

  /** Lowers the start. These batches have the records from there up to `end`. */
  refill(startOffset: Offset, end: Offset, batches: readonly Uint8Array[]): void {
    const later = [...this.#records.values()].filter(({ offset }) => offset >= end);
    this.#records.clear();
    for (const bytes of batches) this.complete(bytes);
    for (const offset of this.#records.keys()) if (offset < startOffset || offset >= end) this.#records.delete(offset);
    for (const record of later) this.#records.set(record.offset, record);
    this.#startOffset = startOffset;
    this.rewrites++;
  }

  copy(): ReplicaLog {
    const copy = new ReplicaLog();
    copy.recall(this, this.#startOffset, this.#endOffset);
    return copy;
  }

  /** Moves the end past the last batch: after a truncation, a log may end there. */
  endAt(endOffset: Offset): void {
    assert(endOffset >= this.#endOffset, 'the log end must not lie within the last batch', { endOffset });
    this.#endOffset = endOffset;
  }

  advanceStart(startOffset: Offset): void {
    if (startOffset <= this.#startOffset) return;
    for (const offset of this.#records.keys()) if (offset < startOffset) this.#records.delete(offset);
    this.#startOffset = startOffset;
  }
}
