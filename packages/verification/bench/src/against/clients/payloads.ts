import { randomInt } from 'node:crypto';
import { nativeChecksum, nodeCompression } from '@moldau/host';
import { atOnce, BATCH_HEADER_BYTES, BatchBuilder, compressLz4, DEFAULT_LEVELS, withRecords } from '@moldau/records';
import type { Compression } from './load-client.ts';

const FIELDS = ['symbol', 'price', 'volume', 'time', 'venue', 'account', 'order', 'side', 'currency', 'status'];
const NUMBER_END = 1_000_000;

/**
 * Returns text that resembles JSON: one record per line, each with this number of bytes. The producer takes its records
 * from it, because generating each one would take processor time from the measured brokers.
 */
export function payloadLines(count: number, recordBytes: number): string {
  return Array.from({ length: count }, () => {
    let record = '{';
    while (record.length < recordBytes) {
      record += `"${FIELDS[randomInt(FIELDS.length)]}":${randomInt(NUMBER_END)},`;
    }
    return record.slice(0, recordBytes);
  }).join('\n');
}

/** Returns a compressed batch with one record. Its checksum is right, whatever number of records its header claims. */
export function compressedBatch(codec: Compression, claimedRecords: number): Promise<Uint8Array> {
  return withCompressed(batchOf(claimedRecords), batchOf(1).subarray(BATCH_HEADER_BYTES), codec);
}

/** Returns a batch whose records are lines of {@link payloadLines}. */
export async function payloadBatch(count: number, recordBytes: number, codec?: Compression): Promise<Uint8Array> {
  const builder = new BatchBuilder();
  const nowMs = Date.now();
  for (const line of payloadLines(count, recordBytes).split('\n'))
    builder.append({ key: null, value: Buffer.from(line), headers: [] }, nowMs);
  const batch = builder.finish(nativeChecksum);
  return codec === undefined ? batch : await withCompressed(batch, batch.subarray(BATCH_HEADER_BYTES), codec);
}

async function withCompressed(batch: Uint8Array, records: Uint8Array, codec: Compression): Promise<Uint8Array> {
  const level = DEFAULT_LEVELS[codec];
  const compressed =
    codec === 'lz4' ? atOnce(compressLz4(records, level)) : await nodeCompression.compress(codec, records, level);
  return withRecords(batch, compressed, codec, nativeChecksum);
}

function batchOf(records: number): Uint8Array {
  const builder = new BatchBuilder();
  const nowMs = Date.now();
  for (let i = 0; i < records; i++) builder.append({ key: null, value: new Uint8Array(1), headers: [] }, nowMs);
  return builder.finish(nativeChecksum);
}
