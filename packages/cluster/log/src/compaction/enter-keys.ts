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
      // Skip records below `from`: the last compaction has covered them, and their keys could fill the map again.
      const isNew = key !== undefined && offset >= from;
      if (isNew && !map.put(records.subarray(...key), offset)) fullAt = offset;
      return fullAt === undefined;
    });
    await inSteps(walk, ports.timers);
  } catch (error) {
    // Ignore a malformed batch, which the compaction keeps whole. Keys from its readable beginning may stay in the map,
    // since their records stay in the log.
    if (!(error instanceof MalformedBytesError)) throw error;
  }
  return fullAt;
}
