import { BATCH_BYTES, PARTITIONS } from '../clients/load-client.ts';

/** What Kafka's producer may have in flight: five batches for each partition. */
export const IN_FLIGHT_BYTES_MAX: number = 5 * PARTITIONS * BATCH_BYTES;
/** An acknowledgement is the total of synced bytes, as a double. */
export const TOTAL_BYTES = 8;

export function encodeTotal(total: number): Buffer {
  const bytes = Buffer.allocUnsafe(TOTAL_BYTES);
  bytes.writeDoubleLE(total);
  return bytes;
}

/** Returns the last of one or more whole acknowledgements. It includes the others. */
export function lastTotalIn(bytes: Buffer): number {
  return bytes.readDoubleLE(bytes.length - TOTAL_BYTES);
}
