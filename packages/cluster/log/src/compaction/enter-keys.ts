import { MalformedBytesError, type Offset } from '@moldau/base';
import { type BatchHeader, type CompressionPorts, decompressedRecords, inSteps } from '@moldau/records';
import type { Lineage } from '../lineage.ts';
import type { CompactionConfig } from '../log-config.ts';
import type { OffsetMap } from './offset-map.ts';
import { walkInOrder } from './record-walk.ts';

/** Which records a compaction removes, in a log or in its copy in the bucket. */
export interface CompactionScope extends Pick<CompactionConfig, 'keepsHistory'> {
  /** Whether it is time to drop the tombstones that earlier compactions have left. */
  readonly areTombstonesDue?: boolean;
}

/**
 * Puts the keys of a batch's superseding records into the map, from the offset `from` on. If the map is full, returns the
 * offset of the first record that did not fit.
 */
export async function enterKeys(
  ports: CompressionPorts,
  map: OffsetMap,
  { keepsHistory = false }: CompactionScope,
  { batch, header, from }: { readonly batch: Uint8Array; readonly header: BatchHeader; readonly from: Offset },
): Promise<Offset | undefined> {
  let fullAt: Offset | undefined;
  try {
    const records = await decompressedRecords(ports, batch, header);
    const walk = walkInOrder(records, header, ({ key, valueBytes, offsetDelta }) => {
      if (keepsHistory && valueBytes >= 0) return true;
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

/** Whether a compaction with this complete map has no record to remove, and need not read the old ones again. */
export function removesNothing(map: OffsetMap, { keepsHistory, areTombstonesDue }: CompactionScope): boolean {
  return keepsHistory === true && areTombstonesDue !== true && map.size === 0;
}

/** Whether the compacted part of a log is known to have no tombstone. In a history, the first one raises the superseding end. */
export function hasNoCompactedTombstone({ keepsHistory }: CompactionConfig, { supersedingEnd }: Lineage): boolean {
  return keepsHistory === true && supersedingEnd === 0;
}
