import type { NodeId } from '@moldau/base';
import type { BrokerParts } from './broker-parts.ts';
import type { DirectoryUpkeep } from './directory-upkeep.ts';
import type { Recurring } from './recurring.ts';

/** Interval at which timeouts of acks=all, of slow followers and of groups are checked. A timeout is late by at most this. */
const ACK_SWEEP_MS = 100;
/** Interval at which the lag of followers is checked. The permitted lag is `replica.lag.time.max.ms`. */
const LAG_CHECK_MS = 1000;
const RETENTION_CHECK_MS = 30_000;
/** Interval at which offline data directories are opened again: a disk may have free space or be mounted by then. */
const REOPEN_MS = 10_000;

/** Starts the periodic work of a broker, which runs until `recurring` stops. */
export function startPeriodicTasks(recurring: Recurring, parts: BrokerParts, upkeep: DirectoryUpkeep): void {
  recurring.every(ACK_SWEEP_MS, (stalledMs) => {
    sweep(parts, stalledMs);
    upkeep.resumeRetention();
  });
  recurring.every(LAG_CHECK_MS, () => {
    checkLag(parts);
    upkeep.followRequests();
    parts.workReports.tick();
    parts.share.sweepIds();
    parts.keys.tick();
  });
  recurring.every(parts.config.retentionCheckMs ?? RETENTION_CHECK_MS, () => upkeep.applyRetention());
  recurring.every(REOPEN_MS, () => upkeep.retryOffline());
}

function sweep(parts: BrokerParts, stalledMs: number): void {
  const { audit, coordinators, partitions, ports, share, witness } = parts;
  const nowMs = ports.clock.nowMs();
  parts.timeline.load.tick(ACK_SWEEP_MS);
  if (parts.timeline.load.patienceMs > 0) partitions.paces.excuse();
  partitions.paces.tick(nowMs, stalledMs);
  const awaited = (brokerId: NodeId): void => witness.awaited(brokerId);
  for (const partition of partitions.restless) {
    partition.tick(nowMs, stalledMs);
    partition.leader?.forEachAwaited(nowMs - witness.awaitedAfterMs, awaited);
    if (partition.isAtRest) partitions.restless.delete(partition);
  }
  witness.tick(ACK_SWEEP_MS);
  checkSilence(parts, nowMs);
  // Deadlines that are moved by a stall must not drift with the usual delay of timers.
  const lostMs = stalledMs >= ACK_SWEEP_MS ? stalledMs : 0;
  coordinators.sweep({ stalledMs, lostMs });
  share.sweep(lostMs);
  audit.sweep();
}

function checkSilence(
  { peerSilence, lease, link, logger, observer, replicas, witness }: BrokerParts,
  nowMs: number,
): void {
  const contacts = lease.over(nowMs)
    ? {
        unreachableIds: witness.unreachableIds(),
        silentIds: witness.silentIds(),
        hasPeerWithController: witness.hasPeerWithController(),
        seemsQuorumDown: link.seemsQuorumDown,
      }
    : undefined;
  if (!peerSilence.update(contacts, observer.image.brokers)) return;
  const { silentIds } = peerSilence;
  if (silentIds.length === 0) {
    logger.info('broker no longer assumes that it is cut off');
    return;
  }
  logger.warn('broker cannot reach the active controller and some other brokers', { brokerIds: silentIds });
  for (const partition of replicas.partitions()) partition.peersFellSilent();
}

function checkLag(parts: BrokerParts): void {
  const { directories, partitions, quotas, replicas, timeline } = parts;
  timeline.events.tick(quotas.waiting());
  // On a full disk, leaders without records resign too.
  const isFull = directories.online.some((directory) => {
    const [anyLog] = directory.logs();
    return anyLog?.isFull;
  });
  for (const partition of isFull ? replicas.led() : partitions.restless) {
    partition.progressed();
    partition.handOverIfDamaged();
  }
}
