import { ByteReader, type Offset } from '@moldau/base';
import type { KeyRecord } from '@moldau/proto';
import {
  type BatchHeader,
  batchEndOffset,
  boundedTimestamp,
  isAppendTime,
  RecordCursor,
  readRecord,
} from '@moldau/records';
import type { BrokerView, Partition } from '../broker-view.ts';
import { visitBatches } from '../stored-batches.ts';

/** A read takes further batches along if the next record is at most so many offsets away. */
const NEAR_OFFSETS = 256;
const NEAR_BYTES = 256 * 1024;
/** What a record adds to a response beyond its own bytes. */
const OVERHEAD_BYTES = 32;
/** About a millisecond. */
const RECORDS_PER_STEP = 1_000;

/** The bytes that a response may still get. A record may exceed them. */
export interface Room {
  bytes: number;
}

/**
 * Reads the records at these offsets in one pass, as far as there is room and time. So keys that were written together
 * share a read.
 *
 * @param offsets ascending, and each once
 * @returns for each offset that it has reached, its record, or null if the log has none
 * @throws RequestError
 */
export async function recordsAt(
  broker: BrokerView,
  partition: Partition,
  offsets: readonly Offset[],
  { room, deadlineMs }: { readonly room: Room; readonly deadlineMs: number },
): Promise<Map<Offset, KeyRecord | null>> {
  const records = new Map<Offset, KeyRecord | null>();
  const next = (): Offset => offsets[records.size] ?? Infinity;
  const passTo = (offset: Offset): void => {
    while (room.bytes > 0 && next() < offset) records.set(next(), null);
  };
  function* take(plain: Uint8Array, header: BatchHeader): Generator<void, void> {
    const cursor = new RecordCursor(plain);
    const gapCount = header.lastOffsetDelta + 1 - header.recordCount;
    for (let index = 0; index < header.recordCount && room.bytes > 0 && next() < batchEndOffset(header); index++) {
      const skipped = Math.max(0, next() - header.baseOffset - gapCount - index);
      cursor.skipRecords(skipped);
      index += skipped;
      cursor.nextRecord();
      const offset = header.baseOffset + cursor.offsetDelta;
      passTo(offset);
      if (offset < next()) continue;
      // The bytes are only lent.
      records.set(offset, keyRecordOf(new Uint8Array(plain.subarray(cursor.start, cursor.end)), header));
      room.bytes -= cursor.end - cursor.start + OVERHEAD_BYTES;
      if (records.size % RECORDS_PER_STEP === 0) yield;
    }
  }
  while (room.bytes > 0 && next() < Infinity && (records.size === 0 || broker.clock.nowMs() < deadlineMs)) {
    const from = next();
    const maxBytes = (offsets[records.size + 1] ?? Infinity) - from <= NEAR_OFFSETS ? NEAR_BYTES : 1;
    const end = await visitBatches(broker, partition, { from, maxBytes }, (batch, header) => {
      const isWanted = room.bytes > 0 && next() < batchEndOffset(header);
      return isWanted ? broker.open(batch, header, (plain) => take(plain, header)) : undefined;
    });
    passTo(Math.max(end, from + 1));
  }
  return records;
}

function keyRecordOf(bytes: Uint8Array, header: BatchHeader): KeyRecord {
  const { offsetDelta, timestampDelta, value, headers } = readRecord(new ByteReader(bytes));
  return {
    offset: header.baseOffset + offsetDelta,
    leaderEpoch: header.leaderEpoch,
    timestampMs: isAppendTime(header) ? header.maxTimestamp : boundedTimestamp(header.baseTimestamp + timestampDelta),
    value: value ?? new Uint8Array(0),
    headers: headers.map((each) => ({ name: each.name, value: each.value ?? undefined })),
  };
}
