import type { ByteReader, ByteWriter, LeaderEpoch, Offset } from '@moldau/base';

/**
 * What compaction has taken from a log, here or in the logs that it was copied from. Offsets and leader epochs do not show
 * that (docs/design/log.md#lineage). The journal and the checkpoint store it as:
 *
 *     i64 purge offset, i64 copied clean offset, i64 superseding end, i32 superseding epoch
 *
 * Each stores the loss offset apart from these, and only if it is above 0.
 */
export interface Lineage {
  /** One above the highest offset at which a tombstone or transaction marker was dropped. */
  readonly purgeOffset: Offset;
  /**
   * One above the highest offset at which a record was dropped that a consumer needs: a tombstone, or a finished job.
   * It stays 0 below level 19 of `metadata.version`.
   */
  readonly lossOffset: Offset;
  /** The lowest clean offset of the leaders from which the log has copied since it was empty. */
  readonly copiedCleanOffset: Offset;
  /** Values were removed because of records or markers below this offset. An unfinished copy may end before it. */
  readonly supersedingEnd: Offset;
  /** The leader epoch of the record before `supersedingEnd`; -1 if it is unknown. */
  readonly supersedingEpoch: LeaderEpoch;
}

/** How far a log, or its copy in a bucket or another cluster, lacks tombstones, markers and finished jobs. */
export type Purges = Pick<Lineage, 'purgeOffset' | 'lossOffset'>;

/** The lineage of a log that was never compacted, or only by a version before 0.3. */
export const NO_LINEAGE: Lineage = {
  purgeOffset: 0,
  lossOffset: 0,
  copiedCleanOffset: 0,
  supersedingEnd: 0,
  supersedingEpoch: -1,
};

export function isSameLineage(left: Lineage, right: Lineage): boolean {
  return (
    left.purgeOffset === right.purgeOffset &&
    left.lossOffset === right.lossOffset &&
    left.copiedCleanOffset === right.copiedCleanOffset &&
    left.supersedingEnd === right.supersedingEnd &&
    left.supersedingEpoch === right.supersedingEpoch
  );
}

export function hasLineage({ lineage }: { readonly lineage: Lineage }): boolean {
  return !isSameLineage(lineage, NO_LINEAGE);
}

/** Returns the lineage of a log that now ends at this offset. Its removed values are still missing. */
export function truncatedLineage(lineage: Lineage, end: Offset): Lineage {
  return { ...lineage, ...purgesBelow(lineage, end) };
}

/** Returns the purges of a log or a copy that ends at this offset. */
export function purgesBelow({ purgeOffset, lossOffset }: Purges, end: Offset): Purges {
  return { purgeOffset: Math.min(purgeOffset, end), lossOffset: Math.min(lossOffset, end) };
}

export function writeLineage(writer: ByteWriter, lineage: Lineage): void {
  writer.int64(lineage.purgeOffset).int64(lineage.copiedCleanOffset);
  writer.int64(lineage.supersedingEnd).int32(lineage.supersedingEpoch);
}

export function readLineage(reader: ByteReader): Lineage {
  return {
    purgeOffset: reader.int64(),
    lossOffset: 0,
    copiedCleanOffset: reader.int64(),
    supersedingEnd: reader.int64(),
    supersedingEpoch: reader.int32(),
  };
}
