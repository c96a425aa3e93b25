import { ObjectStoreError, RequestError } from '@moldau/base';
import { isInternalTopic } from '@moldau/metadata';
import { BlobWriter } from '../formats/blob-writer.ts';
import { MissingSecret } from '../formats/bucket.ts';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import { DamagedRange, RemoteLog } from '../reads/remote-log.ts';
import { expected } from './failures.ts';
import type { LedManifest } from './led-manifest.ts';
import type { ManifestChange } from './manifest-commits.ts';
import { queueCheck, retained, retainedOnDisk } from './retention.ts';
import { noteDamage, type TieringContext } from './tiering-context.ts';
import type { LocalLog } from './tree/local-batches.ts';
import { performTruncation, withoutTail, withTruncation } from './tree/truncation.ts';
import { isRepackDue, upload } from './tree/upload.ts';

/** How many partitions a round of uploads works on at once. Each may hold a few extents in memory. */
const LANES = 4;
/**
 * A round of uploads commits its new partition manifests after uploading this multiple of `roundBytes`, so that a
 * failure loses little work.
 */
export const COMMIT_ROUNDS = 4;
/** How long the truncation of a restored or forked partition waits for damaged records, before it gives them up. */
const TRUNCATION_DAMAGE_WAIT_MS = 60_000;

/**
 * Applies retention, and commits the higher log start offsets. It uploads nothing, so it also works while uploads fail.
 */
export async function retentionRound(context: TieringContext, leds: readonly LedManifest[]): Promise<void> {
  const { commits, freeze } = context;
  for (const led of leds) led.failure = undefined;
  const confirmed = queueCheck(leds);
  const commit = async (changes: readonly ManifestChange[]): Promise<void> => {
    const allowed = await confirmed(changes);
    if (!freeze.isOn) await commits.commit(allowed);
  };
  // Handle the partitions whose oldest records are on the disk first, since they need no request to the bucket.
  const onDisk = leds
    .filter((led) => led.isReady)
    .map((led) => ({ led, base: led.manifest, next: retainedOnDisk(led, led.manifest) }))
    .filter(({ base, next }) => next.start > base.start);
  if (onDisk.length > 0) await commit(onDisk);
  const { changes, outage } = await gather(
    context,
    leds.toReversed(),
    () => true,
    (led) => retained(context, led),
  );
  await commit(changes);
  if (outage !== undefined) throw outage;
}

/**
 * Uploads the waiting batches, and rewrites the extents that lie in old packs.
 *
 * @param sealsOnly set for an extra round between the regular ones, which uploads only full extents
 */
export async function uploadRound(
  context: TieringContext,
  leds: readonly LedManifest[],
  sealsOnly: boolean,
): Promise<void> {
  const { limits, ports, cache, commits } = context;
  const wallMs = Math.floor(ports.clock.wallMs());
  const commitBytes = COMMIT_ROUNDS * limits.roundBytes;
  // Limit the bytes that each partition uploads, and the bytes of old extents that are rewritten. Otherwise one
  // partition's backlog, or the daily rewrite, would keep the other partitions waiting.
  const busy = leds.filter(({ waitingBytes }) => waitingBytes >= limits.extentBytes);
  const bytesMax = Math.max(2 * limits.extentBytes, commitBytes / Math.max(busy.length, 1));
  let repackBytes = sealsOnly ? 0 : commitBytes;
  const mustRepack = ({ manifest }: LedManifest): boolean => repackBytes > 0 && isRepackDue(manifest, limits, wallMs);
  const left = (
    sealsOnly ? busy : leds.filter((led) => led.uploadEnd > led.manifest.end || mustRepack(led))
  ).toReversed();
  while (left.some((led) => led.isReady)) {
    const out = await newWriter(context);
    const work = (led: LedManifest): Promise<PartitionManifest> => {
      const repacks = mustRepack(led);
      if (repacks) repackBytes -= Math.min(led.manifest.bytes, limits.extentBytes);
      const end = Math.min(led.uploadEnd, led.partition.log.damagedAt ?? Infinity);
      const task = { out, log: logOf(led), config: led.config, end, bytesMax, wallMs, sealsOnly, repacks };
      const { queueGroups, isCompacted, keyIndex, mirrorState } = led.partition.config;
      return upload(new RemoteLog(cache, led.manifest), {
        ...task,
        state: { log: led.partition.log, ledMs: led.ledMs(ports.clock.nowMs()) },
        dropsDuplicates: queueGroups.length > 0 && !isCompacted,
        dropsConflicts: keyIndex !== 'none' && mirrorState === 'none',
        onDamage: (damage) => noteDamage(context, led, damage),
      });
    };
    const { changes, outage } = await gather(context, left, () => out.bytes < commitBytes && !out.hasFailed, work);
    await out.finish();
    await commits.commit(changes, out.generation);
    if (outage !== undefined) throw outage;
  }
}

/**
 * Truncates the restored and forked partitions that are not truncated yet, and those whose tail a failback removes.
 * Their new blobs share one object in the bucket.
 */
export async function truncationRound(context: TieringContext, leds: readonly LedManifest[]): Promise<void> {
  const { limits, ports, cache, commits } = context;
  const left = leds.filter((led) => led.needsTruncation).reverse();
  while (left.length > 0) {
    const out = await newWriter(context);
    const task = { out, checksum: ports.checksum, wallMs: Math.floor(ports.clock.wallMs()) };
    const goesOn = (): boolean => out.bytes < COMMIT_ROUNDS * limits.roundBytes && !out.hasFailed;
    const { changes, outage } = await gather(context, left, goesOn, (led) => {
      const { removedFrom } = led;
      if (removedFrom !== undefined) {
        led.wantedStart = Math.min(led.wantedStart, removedFrom);
        return withoutTail(new RemoteLog(cache, withTruncation(led.manifest, { end: removedFrom })), out);
      }
      const onLoss = givesUpDamage(led, ports.clock.nowMs())
        ? (lost: DamagedRange) => noteDamage(context, led, lost)
        : undefined;
      // Drop `evictedTimes`, because other records will get the offsets after the truncation point.
      return performTruncation(new RemoteLog(cache, { ...led.manifest, evictedTimes: undefined }), { ...task, onLoss });
    });
    await out.finish();
    await commits.commit(changes, out.generation);
    if (outage !== undefined) throw outage;
  }
}

/**
 * Whether a restored or forked partition should stop waiting for its damaged records, and give them up. Consumers then
 * get an error for those records. The result is false for internal topics, where the operator decides, because a
 * coordinator would silently go on without the records.
 */
function givesUpDamage({ failure, waiting, partition }: LedManifest, nowMs: number): boolean {
  return (
    failure instanceof DamagedRange &&
    nowMs - waiting.sinceMs >= TRUNCATION_DAMAGE_WAIT_MS &&
    !isInternalTopic(partition.topic)
  );
}

/**
 * Returns a writer for new objects in the bucket, with the generation that the storage coordinator currently
 * prescribes. It first checks that this broker has the same bucket and secret as the storage coordinator.
 */
export async function newWriter(context: TieringContext): Promise<BlobWriter> {
  const { ports, bucket, commits, coordinator, limits } = context;
  const answers = await commits.refresh();
  await coordinator.prove(answers);
  return new BlobWriter(ports, bucket, answers, limits);
}

/**
 * Runs the work on partitions from the end of `left` while `goesOn` returns true, and returns their changed manifests.
 * The failure of one partition does not hold up the others. An outage of the bucket ends all work, since every
 * partition would wait for it.
 */
export async function gather(
  { failures }: TieringContext,
  left: LedManifest[],
  goesOn: () => boolean,
  work: (led: LedManifest) => Promise<PartitionManifest>,
): Promise<{ changes: ManifestChange[]; outage: Error | undefined }> {
  const changes: ManifestChange[] = [];
  let outage: Error | undefined;
  const take = (): LedManifest | undefined => (outage === undefined && goesOn() ? left.pop() : undefined);
  const lane = async (): Promise<void> => {
    for (let led = take(); led !== undefined; led = take()) {
      if (!(led.isRecoveringFromBucket ? led.needsTruncation : led.isReady)) continue;
      const base = led.manifest;
      try {
        const next = await work(led);
        if (next !== base) changes.push({ led, base, next });
      } catch (error) {
        led.failure = expected(error);
        if (error instanceof ObjectStoreError && error.mayPass) outage = error;
        else if (error instanceof ObjectStoreError || error instanceof MissingSecret) failures.note('reads', error);
        else if (led.isCurrent && led.manifest === base)
          failures.log('a partition cannot update its copy in object storage', led.partition, led.failure.message);
      }
    }
  };
  await Promise.all(Array.from({ length: LANES }, lane));
  return { changes, outage };
}

/**
 * Returns a view of the log for one upload. Its reads fail once the leadership ends, because the log may then get other
 * records.
 */
export function logOf(led: LedManifest): LocalLog {
  const { log } = led.partition;
  const read: LocalLog['read'] = async (from, limits) => {
    const result = await log.read(from, limits);
    if (led.isCurrent) return result;
    result.release();
    throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'the leadership has ended');
  };
  const { startOffset, compactedEnd, epochs, highWatermark, lastStableOffset } = log;
  return {
    read,
    startOffset,
    compactedEnd,
    epochs,
    highWatermark,
    lastStableOffset,
    appendAges: (range) => log.appendAges(range),
    get lineage() {
      return log.lineage;
    },
    get endOffset() {
      return log.endOffset;
    },
  };
}
