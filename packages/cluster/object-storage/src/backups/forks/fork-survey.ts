/** What a new topic would get from its heads. It is found out before the topic exists. */
import { JobQueue, type Offset, type PartitionId } from '@moldau/base';
import { type CoordinatorContext, folderAccess } from '../../coordinator/coordinator-context.ts';
import { TIER_LIMITS_DEFAULT } from '../../formats/limits.ts';
import type { PartitionManifest } from '../../formats/partition-manifest.ts';
import { BlobCache } from '../../reads/blob-cache.ts';
import { RemoteLog } from '../../reads/remote-log.ts';
import { retainedExtents } from '../../uploads/tree/retention.ts';
import { truncationDropsEarlier, truncationKeeps, truncationMeetsDamage } from '../../uploads/tree/truncation.ts';
import { RETURN_GRACE_MS, type Retention } from '../topic-template.ts';

/** Trees that a fork reads at a time. */
const SURVEYS_MAX = 16;
/** Partitions of a fork by time or of a point up to which the keeper checks each extent at the cut. */
const THOROUGH_PARTITIONS_MAX = 64;
/** Cache of one fork or verification. It holds the blocks that neighbouring roots share. */
const REQUEST_CACHE_BYTES = 32 * 1024 * 1024;

export interface Finding {
  readonly partition: PartitionId;
  /** Compaction may have removed values whose successors the cut removes too. */
  readonly lacksKeys: boolean;
  readonly isEmpty: boolean;
  /** A batch with a later timestamp hides earlier ones. */
  readonly dropsEarlier: boolean;
  /** Retention would soon delete records. */
  readonly expires: boolean;
  /** Whether its leader will meet damage when it loads the partition; undefined if the cut was too large to check. */
  readonly isDamaged: boolean | undefined;
}

/**
 * Reads roots and pages, and the extents that the leaders will need: those at a cut, and all of small compacted partitions.
 *
 * @throws errors of the storage
 */
export async function survey(
  context: CoordinatorContext,
  manifests: readonly PartitionManifest[],
  { isCompacted, ...retention }: Retention & { readonly isCompacted: boolean },
): Promise<Finding[]> {
  const isThorough = manifests.length <= THOROUGH_PARTITIONS_MAX;
  const isSmall = manifests.reduce((sum, { bytes }) => sum + bytes, 0) <= TIER_LIMITS_DEFAULT.roundBytes;
  const [blobs, queue] = [emptyCache(context), new JobQueue(SURVEYS_MAX)];
  const job = {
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
    const lacksKeys = !(await truncationKeeps(remote, compactionReach(manifest)));
    const dropsEarlier = await truncationDropsEarlier(remote, { isThorough });
    const isChecked = isThorough || isSmall || (manifest.truncation?.end ?? manifest.truncation?.timeMs) === undefined;
    return [
      {
        partition,
        lacksKeys,
        dropsEarlier,
        isEmpty,
        isDamaged: isChecked ? await truncationMeetsDamage(remote, { isWhole: isCompacted && isSmall }) : undefined,
        expires: !isEmpty && (await retainedExtents(remote, job)).start > manifest.start,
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

/** Records below this offset may have replaced others. */
export function compactionReach({ wholeFrom, compactedEnd }: PartitionManifest): Offset {
  return Math.max(wholeFrom, compactedEnd);
}

/** @throws ObjectStoreError */
export function emptyCache(context: CoordinatorContext): BlobCache {
  return new BlobCache(context, folderAccess(context, '').bucket, {
    ...TIER_LIMITS_DEFAULT,
    cacheBytes: REQUEST_CACHE_BYTES,
  });
}
