/** A leader that may lack uploaded records makes its log continue the bucket's copy before it serves anybody. */
import { concatBytes, type Offset, type Ports, RequestError, sleep } from '@moldau/base';
import { EpochHistory, forgottenProducers, NO_PRODUCERS } from '@moldau/log';
import { isInternalTopic } from '@moldau/metadata';
import { batchPlaceAt, recordBatches } from '@moldau/records';
import { continues } from '../formats/partition-manifest.ts';
import { DamagedRange, RemoteLog } from '../reads/remote-log.ts';
import { hasSameRecords, type LedManifest } from './led-manifest.ts';
import { noteDamage, type TieringContext } from './tiering-context.ts';

/** Size of one append of adopted batches. */
const APPEND_BYTES = 1024 * 1024;
const FLUSH_POLL_MS = 10;
/** A download pauses after this time, so that the partitions which are ready need not wait for it. */
const DOWNLOAD_TURN_MS = 1000;

/** Shares of `roundBytes`, 4 MiB and 256 KiB: the most that a small partition has, and what its requests count for. */
const SMALL_SHARES = { max: 1 / 16, min: 1 / 256 };

/**
 * Small resident topics, such as schemas, should not need the bucket later. They get `roundBytes` of downloads, the smallest
 * first. All others serve at once, with their history in the bucket.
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

/** Has the heads saved if a log is about to give up records for them. */
export async function prepareRecoveries(
  { commits, coordinator }: TieringContext,
  leds: readonly LedManifest[],
): Promise<void> {
  const replaced = leds.filter((led) => led.manifest.truncation === undefined && needsRecords(led));
  // A first copy ends here: no disk has the records from which it could begin again.
  const changes = replaced
    .filter(({ manifest }) => manifest.end < manifest.firstCopyEnd)
    .map((led) => ({ led, base: led.manifest, next: { ...led.manifest, firstCopyEnd: led.manifest.end } }));
  await commits.commit(changes);
  if (replaced.every(({ unsavedAt }) => unsavedAt === undefined)) return;
  await coordinator.save();
  await commits.refresh();
}

/** Returns true when the flushed log continues the head, and false for a pause. It may be repeated after a failure or a crash. */
export async function recoverFromBucket(context: TieringContext, led: LedManifest): Promise<boolean> {
  const { partition, manifest } = led;
  const { log } = partition;
  checkRecovering(led);
  if (manifest.truncation !== undefined)
    throw led.failure ?? new RequestError('COORDINATOR_NOT_AVAILABLE', 'the cut of its history is not stored yet');
  if (needsRecords(led)) {
    if (!led.isOpen || led.unsavedAt !== undefined || manifest.end < manifest.firstCopyEnd)
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', 'the keeper has not saved the head yet');
    // The records before the damage may reach further than the head.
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

/** The keeper's log has no head. An empty one makes the keeper recover from its catalog. */
export async function recoverCoordinatorLog(ports: Ports, led: LedManifest): Promise<true> {
  const { partition } = led;
  checkRecovering(led);
  if (partition.log.damagedAt !== undefined)
    await partition.startOver({ offset: 0, epochs: [], producerState: NO_PRODUCERS });
  await flushed(ports, led);
  return true;
}

/** An empty log counts too. A cut may have emptied its head, and a keeper that recovers must not bring that cut back. */
function needsRecords({ manifest, partition: { log } }: LedManifest): boolean {
  return manifest.end >= 0 && (log.endOffset === 0 || log.damagedAt !== undefined || !continues(log, manifest));
}

/**
 * Replaces the log by the batches from the stable end on, so that it knows the open transactions. Coordinators' and small
 * resident partitions get all batches. Returns false for a pause, after which the next call goes on.
 */
async function download(context: TieringContext, led: LedManifest, remote: RemoteLog): Promise<boolean> {
  const { ports } = context;
  const { manifest } = remote;
  const { log, topic } = led.partition;
  const pauseMs = ports.clock.nowMs() + DOWNLOAD_TURN_MS;
  // Coordinators read only the disk. Consumers read around damage in the bucket.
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
        throw new DamagedRange({ base: log.endOffset, end: manifest.end }, 'they have no batch');
      log.appendAsFollower(recordBatches(batches));
      log.setHighWatermark(log.endOffset);
      led.failure = undefined;
      // The cache holds an extent until its end is read, and other downloads wait for the room.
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
  // After DeleteRecords, the offset may lie within a batch.
  const offset = Math.min(from, batchPlaceAt(batches)?.baseOffset ?? Infinity);
  const epochs = new EpochHistory();
  epochs.replaceWith(manifest.epochs);
  epochs.truncateTo(offset);
  epochs.advanceStart(offset);
  checkRecovering(led);
  const producerState = forgottenProducers(manifest.producerIdMax);
  await led.partition.startOver({ offset, epochs: epochs.entries, producerState });
  led.download = { manifest, from };
}

/** The log takes the bytes, and the cache keeps its own. */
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
    throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'the replica is changing');
}
