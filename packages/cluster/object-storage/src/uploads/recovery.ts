/**
 * Recovery from the bucket: a new leader that may lack uploaded records makes its log continue the copy in the bucket,
 * before it serves any client.
 */
import { concatBytes, type Offset, type Ports, RequestError, sleep } from '@moldau/base';
import { EpochHistory, NO_PRODUCERS } from '@moldau/log';
import { isInternalTopic } from '@moldau/metadata';
import { batchPlaceAt, recordBatches } from '@moldau/records';
import { continues } from '../formats/partition-manifest.ts';
import { DamagedRange, RemoteLog } from '../reads/remote-log.ts';
import { hasSameRecords, type LedManifest } from './led-manifest.ts';
import { noteDamage, type TieringContext } from './tiering-context.ts';
import { producersAt } from './tree/uploaded-producers.ts';

/** The size of one append of downloaded batches. */
const APPEND_BYTES = 1024 * 1024;
const FLUSH_POLL_MS = 10;
/** A download pauses after this time, so that partitions which have finished their recovery need not wait for it. */
const DOWNLOAD_TURN_MS = 1000;

/**
 * Sizes, as fractions of `roundBytes`, that decide whether a recovery from the bucket downloads all records of a
 * partition. The partition may have at most `max` (4 MiB). It counts as at least `min` (256 KiB), because even a tiny
 * partition costs requests.
 */
const SMALL_SHARES = { max: 1 / 16, min: 1 / 256 };

/**
 * Chooses the partitions whose recovery downloads all records. Small compacted topics that are never evicted, such as
 * schemas, should not depend on the bucket later. Together they may download `roundBytes`, smallest topic first. All
 * other partitions serve at once, and read their older records from the bucket.
 */
export function chooseWholeDownloads({ limits: { roundBytes } }: TieringContext, leds: readonly LedManifest[]): void {
  const resident = leds.filter((led) => led.partition.config.isResident && !isInternalTopic(led.partition.topic));
  const costOf = ({ manifest }: LedManifest): number => Math.max(manifest.bytes, roundBytes * SMALL_SHARES.min);
  const totals = new Map<string, number>();
  const totalOf = ({ key }: LedManifest): number => totals.get(key.tierId) ?? 0;
  for (const led of resident) totals.set(led.key.tierId, totalOf(led) + costOf(led));
  let leftBytes = roundBytes;
  for (const led of resident.sort((left, right) => totalOf(left) - totalOf(right))) {
    if (led.manifest.truncation === undefined)
      led.isSmall ??= costOf(led) <= Math.min(leftBytes, roundBytes * SMALL_SHARES.max);
    if (led.isSmall) leftBytes -= costOf(led);
  }
}

/**
 * Has the storage coordinator save the manifests, in the bucket, if a recovery is about to replace local records with
 * those that the manifests name, or if a failback has removed records.
 */
export async function prepareRecoveries(
  { commits, coordinator }: TieringContext,
  leds: readonly LedManifest[],
): Promise<void> {
  const replaced = leds.filter(
    (led) => led.manifest.truncation === undefined && !led.hasRemovedTail && needsRecords(led),
  );
  // If the first upload of a log is unfinished, mark it as finished, because no disk has the records from which it
  // could start again.
  const changes = replaced
    .filter(({ manifest }) => manifest.end < manifest.firstCopyEnd)
    .map((led) => ({ led, base: led.manifest, next: { ...led.manifest, firstCopyEnd: led.manifest.end } }));
  await commits.commit(changes);
  const shortened = leds.filter((led) => led.removedFrom !== undefined && !led.hasRemovedTail);
  if ([...replaced, ...shortened].every(({ unsavedAt }) => unsavedAt === undefined)) return;
  await coordinator.save();
  await commits.refresh();
}

/**
 * Recovers one partition. Returns true when the log is flushed and continues the copy in the bucket, and false if the
 * download has paused. It is safe to repeat after a failure or a crash.
 */
export async function recoverFromBucket(context: TieringContext, led: LedManifest): Promise<boolean> {
  const { partition, manifest } = led;
  const { log } = partition;
  checkRecovering(led);
  if (manifest.truncation !== undefined || led.hasRemovedTail)
    throw (
      led.failure ??
      new RequestError(
        'COORDINATOR_NOT_AVAILABLE',
        "the partition's records in the bucket are not truncated to the chosen offset or time yet",
      )
    );
  if (led.removedFrom !== undefined) await settleTailRemoval(led);
  if (needsRecords(led)) {
    if (!led.isOpen || led.unsavedAt !== undefined || manifest.end < manifest.firstCopyEnd)
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', "the partition's manifest is not in the bucket yet");
    // Drop only the damaged part of the log, because the records before the damage may reach further than the copy in
    // the bucket.
    while (log.damagedAt !== undefined) {
      led.download = undefined;
      await partition.dropDamage();
      checkRecovering(led);
    }
    if (!continues(log, manifest) && !(await download(context, led, new RemoteLog(context.cache, manifest))))
      return false;
    checkRecovering(led);
  }
  log.setHighWatermark(manifest.end);
  await flushed(context.ports, led);
  return true;
}

/** Checks that the bucket has lost a failback's tail for good, and empties a log that lacks an open transaction. */
async function settleTailRemoval(led: LedManifest): Promise<void> {
  const { partition, manifest } = led;
  // A storage coordinator that reloads its state would bring the tail back.
  if (!led.isOpen || led.unsavedAt !== undefined)
    throw new RequestError('COORDINATOR_NOT_AVAILABLE', "the partition's manifest is not in the bucket yet");
  // A transaction whose marker was in the tail is open again, and its first records may be evicted.
  const { startOffset, endOffset } = partition.log;
  if (startOffset <= manifest.stableEnd || endOffset > manifest.end) return;
  await partition.startOver({ offset: 0, epochs: [], producerState: NO_PRODUCERS });
  checkRecovering(led);
}

/**
 * Recovers a replica of `__tier_state`, which has no copy in the bucket. A damaged log is emptied, and the storage
 * coordinator then reloads its state from the cluster manifest.
 */
export async function recoverCoordinatorLog(ports: Ports, led: LedManifest): Promise<true> {
  const { partition } = led;
  checkRecovering(led);
  if (partition.log.damagedAt !== undefined)
    await partition.startOver({ offset: 0, epochs: [], producerState: NO_PRODUCERS });
  await flushed(ports, led);
  return true;
}

/**
 * Whether the log may have to be rebuilt from the partition manifest, which must then be saved in the bucket first.
 * That includes an empty log with an empty manifest. The truncation of a restored or forked partition may have emptied
 * the manifest, and a storage coordinator that reloads its state must not undo that truncation.
 */
function needsRecords({ manifest, partition: { log } }: LedManifest): boolean {
  return manifest.end >= 0 && (log.endOffset === 0 || log.damagedAt !== undefined || !continues(log, manifest));
}

/**
 * Replaces the log with the bucket's batches from the last stable offset on, so that the log knows the open
 * transactions. Internal topics, and small topics that are never evicted, get all batches. Returns false if it pauses;
 * the next call continues.
 */
async function download(context: TieringContext, led: LedManifest, remote: RemoteLog): Promise<boolean> {
  const { ports } = context;
  const { manifest } = remote;
  const { log, topic } = led.partition;
  const pauseMs = ports.clock.nowMs() + DOWNLOAD_TURN_MS;
  // Internal topics need all records, because coordinators read only the disk. Other topics can leave damaged records
  // in the bucket.
  const isWhole = isInternalTopic(topic) || (led.isSmall === true && led.damage === undefined);
  const from = isWhole ? manifest.start : manifest.stableEnd;
  try {
    if (led.download?.from !== from || !hasSameRecords(led.download.manifest, manifest))
      await startOver(led, remote, from);
    while (log.endOffset < manifest.end) {
      const { batches, endsExtent } = await copied(remote, Math.max(from, log.endOffset));
      await flushed(ports, led);
      checkRecovering(led);
      if (batches.length === 0)
        throw new DamagedRange({ base: log.endOffset, end: manifest.end }, 'the bucket has no batch for them');
      log.appendAsFollower(recordBatches(batches));
      log.setHighWatermark(log.endOffset);
      led.failure = undefined;
      // Pause only at the end of an extent. The extent stays in the cache until it is read to its end, and other
      // downloads may be waiting for room in the cache.
      if (endsExtent && ports.clock.nowMs() >= pauseMs) break;
    }
  } catch (error) {
    if (error instanceof DamagedRange) noteDamage(context, led, error);
    throw error;
  }
  return log.endOffset >= manifest.end;
}

async function startOver(led: LedManifest, remote: RemoteLog, from: Offset): Promise<void> {
  const { manifest } = remote;
  led.download = undefined;
  const { batches } = await copied(remote, from);
  // Start the log at a batch boundary. After DeleteRecords, the offset may lie within a batch.
  const offset = Math.min(from, batchPlaceAt(batches)?.baseOffset ?? Infinity);
  const epochs = new EpochHistory();
  epochs.replaceWith(manifest.epochs);
  epochs.truncateTo(offset);
  epochs.advanceStart(offset);
  const producerState = await producersAt(remote, offset);
  checkRecovering(led);
  await led.partition.startOver({ offset, epochs: epochs.entries, producerState });
  checkRecovering(led);
  led.partition.log.inheritPurges(manifest);
  led.download = { manifest, from };
}

/**
 * Reads the next batches into a new buffer. They must be copied, because the log takes ownership of the buffer, and the
 * cache still needs its own bytes.
 */
async function copied(remote: RemoteLog, from: Offset): Promise<{ batches: Uint8Array; endsExtent: boolean }> {
  const read = await remote.read(from, { maxBytes: APPEND_BYTES, end: remote.manifest.end, minOneBatch: true });
  const batches = concatBytes(read.parts);
  read.release();
  return { batches, endsExtent: read.nextOffset === read.extentEnd };
}

async function flushed({ timers }: Ports, led: LedManifest): Promise<void> {
  const { log } = led.partition;
  while (log.flushedEnd < log.endOffset) {
    checkRecovering(led);
    await sleep(timers, FLUSH_POLL_MS);
  }
}

function checkRecovering({ isCurrent, partition }: LedManifest): void {
  if (!isCurrent || partition.isChanging || partition.log.isClosed)
    throw new RequestError(
      'NOT_LEADER_OR_FOLLOWER',
      "the replica's role or log changed during its recovery from the bucket",
    );
}
