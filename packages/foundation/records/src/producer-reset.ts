import type { Checksum, Offset } from '@moldau/base';
import { assignBatch, type BatchHeader, isControl } from './batch-header.ts';
import { markerBatch } from './control-record.ts';

// A mirrored log has the producer ids of another cluster, which this cluster gives to its own producers too. A producer
// reset makes a log forget all producers before it. It is an abort marker of a producer id that no cluster assigns, so
// every client skips it.

/** Clusters assign ids from 0 upwards. */
export const RESET_PRODUCER_ID: number = Number.MAX_SAFE_INTEGER;

export function producerResetBatch(baseOffset: Offset, timestampMs: number, checksum: Checksum): Uint8Array {
  const producer = { producerId: RESET_PRODUCER_ID, producerEpoch: 0 };
  const batch = markerBatch({ outcome: 'abort', coordinatorEpoch: 0 }, producer, timestampMs, checksum);
  assignBatch(batch, 0, { baseOffset, leaderEpoch: -1 });
  return batch;
}

export function isProducerReset(header: BatchHeader): boolean {
  return header.producerId === RESET_PRODUCER_ID && isControl(header);
}
