/**
 * Examines the partition manifests of a fork or an undelete before the new topic is created, to find what it would
 * lack.
 */
import { type Offset, type PartitionId, Semaphore, type TopicCompaction } from '@moldau/base';
import { type CoordinatorContext, folderAccess } from '../../coordinator/coordinator-context.ts';
import { TIER_LIMITS_DEFAULT } from '../../formats/limits.ts';
import type { PartitionManifest } from '../../formats/partition-manifest.ts';
import { BlobCache } from '../../reads/blob-cache.ts';
import { RemoteLog } from '../../reads/remote-log.ts';
import { retainedExtents } from '../../uploads/tree/retention.ts';
import { truncationDropsEarlier, truncationKeeps, truncationMeetsDamage } from '../../uploads/tree/truncation.ts';
import { RETURN_GRACE_MS, type Retention } from '../topic-template.ts';

/** The most partition trees that a fork reads at once. */
const SURVEYS_MAX = 16;
/**
 * A fork by time or from a restore point downloads and checks the extent at which each new partition will end. It checks
 * this many partitions however long that takes.
 */
const CHECKED_PARTITIONS_MIN = 64;
/** After this time a large fork checks no further partition, so that it answers within a client's usual timeout. */
const CHECKING_MS_MAX = 5000;
/**
 * The cache size of one fork or verification. The cache lets tree roots that lie in the same object share its download.
 */
const REQUEST_CACHE_BYTES = 32 * 1024 * 1024;

export interface Finding {
  readonly partition: PartitionId;
  /**
   * Whether the new partition may lack keys. Compaction may have removed a key's value in favour of a later value, and
   * that later value lies beyond the end of the new partition.
   */
  readonly lacksKeys: boolean;
  readonly isEmpty: boolean;
  /** Whether records from before the chosen time are dropped, because they follow a batch with a later timestamp. */
  readonly dropsEarlier: boolean;
  /** Whether retention would soon delete some of the records. */
  readonly expires: boolean;
  /** Whether the partition's first leader will run into damage; undefined if there was no time to check. */
  readonly isDamaged: boolean | undefined;
}

/**
 * Finds out what each partition of a forked or undeleted topic would lack. It reads the roots and pages of their trees,
 * and the extents that the first leaders will need: those at a truncation point, and all extents of small compacted
 * topics.
 *
 * @throws errors of object storage
 */
export async function survey(
  context: CoordinatorContext,
  manifests: readonly PartitionManifest[],
  { compaction, ...retention }: Retention & { readonly compaction: TopicCompaction },
): Promise<Finding[]> {
  const deadlineMs = context.clock.nowMs() + CHECKING_MS_MAX;
  const { roundBytes } = { ...TIER_LIMITS_DEFAULT, ...context.storage?.tuning };
  const isSmall = manifests.reduce((sum, { bytes }) => sum + bytes, 0) <= roundBytes;
  using blobs = emptyCache(context);
  const queue = new Semaphore(SURVEYS_MAX);
  const task = {
    config: retention,
    wallMs: context.clock.wallMs(),
    nowMs: context.clock.wallMs() + RETURN_GRACE_MS,
    laterBytes: 0,
  };
  let hasEnded = false;
  const one = async (manifest: PartitionManifest, partition: PartitionId): Promise<Finding[]> => {
    if (hasEnded) return [];
    const remote = new RemoteLog(blobs, manifest);
    const isEmpty = !(await truncationKeeps(remote, manifest.start + 1));
    const lacksKeys = !(await truncationKeeps(remote, compactionReach(manifest, compaction)));
    const isThorough = isSmall || partition < CHECKED_PARTITIONS_MIN || context.clock.nowMs() < deadlineMs;
    const dropsEarlier = await truncationDropsEarlier(remote, { isThorough });
    const isChecked = isThorough || (manifest.truncation?.end ?? manifest.truncation?.timeMs) === undefined;
    return [
      {
        partition,
        lacksKeys,
        dropsEarlier,
        isEmpty,
        isDamaged: isChecked
          ? await truncationMeetsDamage(remote, { isWhole: compaction !== 'none' && isSmall })
          : undefined,
        expires: !isEmpty && (await retainedExtents(remote, task)).start > manifest.start,
      },
    ];
  };
  try {
    return (
      await Promise.all(manifests.map((manifest, partition) => queue.run(() => one(manifest, partition))))
    ).flat();
  } finally {
    hasEnded = true;
  }
}

/** Returns the offset below which compaction may have removed values in favour of later ones. */
export function compactionReach({ wholeFrom, compactedEnd }: PartitionManifest, compaction: TopicCompaction): Offset {
  // Most compactions of a history remove nothing, and the others raise `wholeFrom`.
  return compaction === 'history' ? wholeFrom : Math.max(wholeFrom, compactedEnd);
}

/** Returns a new cache for one request. @throws ObjectStoreError */
export function emptyCache(context: CoordinatorContext): BlobCache {
  return new BlobCache(context, folderAccess(context, '').bucket, {
    ...TIER_LIMITS_DEFAULT,
    cacheBytes: REQUEST_CACHE_BYTES,
  });
}
