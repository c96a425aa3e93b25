import { MalformedBytesError, type Offset } from '@moldau/base';
import { type BatchHeader, type CompressionPorts, decompressedRecords, inSteps } from '@moldau/records';
import type { OffsetMap } from './offset-map.ts';
import { walkInOrder } from './record-walk.ts';

/**
 * Puts the keys of a batch's records into the map, from the offset `from` on. If the map is full, returns the offset of
 * the first record that did not fit.
 */
export async function enterKeys(
  ports: CompressionPorts,
  map: OffsetMap,
  { batch, header, from }: { readonly batch: Uint8Array; readonly header: BatchHeader; readonly from: Offset },
): Promise<Offset | undefined> {
  let fullAt: Offset | undefined;
  try {
    const records = await decompressedRecords(ports, batch, header);
    const walk = walkInOrder(records, header, ({ key, offsetDelta }) => {
      const offset = header.baseOffset + offsetDelta;
      // Earlier records of the batch were in the map of the last compaction. They could fill this one again.
      const isNew = key !== undefined && offset >= from;
      if (isNew && !map.put(records.subarray(...key), offset)) fullAt = offset;
      return fullAt === undefined;
    });
    await inSteps(walk, ports.timers);
  } catch (error) {
    // The compaction keeps a batch that it cannot read. Keys from its readable beginning do no harm: their records stay.
    if (!(error instanceof MalformedBytesError)) throw error;
  }
  return fullAt;
}
