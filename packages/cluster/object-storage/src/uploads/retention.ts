/**
 * Retention of a tiered partition. As in any partition, the leader's segments decide what expires. Records that are
 * only in the bucket are grouped into the segments that they would fill on a disk, and expire in the same way.
 */

import { type PartitionManifest, startingAt } from '../formats/partition-manifest.ts';
import { isFromFuture } from '../formats/tree-entry.ts';
import { evictedTimes } from '../reads/evicted-times.ts';
import { RemoteLog } from '../reads/remote-log.ts';
import type { LedManifest } from './led-manifest.ts';
import type { ManifestChange } from './manifest-commits.ts';
import type { TieringContext } from './tiering-context.ts';
import { evictedRetainedFrom } from './tree/retention.ts';

/**
 * Returns the manifest without the records that have expired on the leader's disk. If the bucket has older records than
 * the disk, it returns the manifest unchanged.
 */
export function retainedOnDisk(
  { partition: { log }, config, kept }: LedManifest,
  manifest: PartitionManifest,
): PartitionManifest {
  // The disk's segments also decide if the log lacks no records and the topic sets no `local.retention.*`. Such a log
  // has deleted only records that have expired in the bucket too.
  const isFirst =
    manifest.root === undefined || manifest.start >= log.startOffset || (kept.isWhole && !kept.hasLocalRetention);
  return isFirst ? startingAt(manifest, log.retainedFrom(config, log.finishedEnd)) : manifest;
}

/**
 * Applies retention to a partition manifest, and returns the result. It also updates the manifest's size in bytes, and
 * the highest timestamp of the records that are only in the bucket.
 */
export async function retained({ cache, ports }: TieringContext, led: LedManifest): Promise<PartitionManifest> {
  const { manifest: base, measured } = led;
  const { log } = led.partition;
  const config = { ...log.config, ...led.config };
  const nowMs = log.ageNowMs;
  const ledMs = led.ledMs(ports.clock.nowMs());
  const task = { config, nowMs, ledMs, wallMs: ports.clock.wallMs(), laterBytes: log.bytesFrom(base.end) };
  const isSmall = config.retentionBytes < 0 || base.bytes + task.laterBytes < config.retentionBytes;
  const knownMs = measured?.firstMs ?? 0;
  const isYoung =
    config.retentionMs < 0 || (knownMs >= task.nowMs - config.retentionMs && !isFromFuture(knownMs, task.wallMs));
  const isSettled = log.startOffset <= base.start || (isSmall && isYoung && base.evictedTimes?.end === log.startOffset);
  if (base.root === undefined || (measured?.start === base.start && isSettled)) return base;
  // One record beyond the finished ones shows whether a declared queue holds records that have expired.
  const end = Math.min(log.startOffset, Math.max(base.start, log.finishedEnd) + 1);
  const { start: expiredEnd, firstMs } = await evictedRetainedFrom(new RemoteLog(cache, base), end, task);
  const start = Math.max(base.start, Math.min(expiredEnd, log.finishedEnd));
  const isHeld = start < expiredEnd;
  const manifest = retainedOnDisk(led, startingAt(base, start));
  const remote = new RemoteLog(cache, manifest);
  const bytes = await remote.bytesFrom(manifest.start);
  const isSame = manifest.start === base.start && bytes === base.bytes;
  const isKnown = isSame && base.evictedTimes?.end === log.startOffset;
  const times = isKnown ? base.evictedTimes : await evictedTimes(remote, log.startOffset);
  led.measured = { start: manifest.start, firstMs: isHeld ? undefined : firstMs, isHeld };
  return isSame && times === base.evictedTimes ? base : { ...manifest, bytes, evictedTimes: times };
}

/**
 * Notes what the logs know of their declared queues, which may be minutes old. The result leaves out the changes that
 * delete records of a queue whose offsets were reset since.
 */
export function queueCheck(
  leds: readonly LedManifest[],
): (changes: readonly ManifestChange[]) => Promise<ManifestChange[]> {
  const known = new Map(leds.map((led) => [led, led.partition.log.unfinished]));
  return async (changes) => {
    const answers = await Promise.all(
      changes.map(async ({ led, base, next }) => {
        const unfinished = known.get(led) ?? led.partition.log.unfinished;
        return unfinished === undefined || next.start === base.start || (await unfinished.confirm());
      }),
    );
    return changes.filter((_, at) => answers[at]);
  };
}
