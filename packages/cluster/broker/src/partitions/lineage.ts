/** How replicas compare and pass on what compaction has taken from their logs (docs/design/log.md#lineage). */
import type { Offset } from '@moldau/base';
import type { Lineage, PartitionLog } from '@moldau/log';
import type { FollowerLineage, LeaderLineage } from '@moldau/proto';
import { cleanOffsetAfterRead, continuesHistory, type PurgeState } from '@moldau/records';
import type { EpochHistory } from './divergence.ts';

type Superseding = Pick<Lineage, 'supersedingEnd' | 'supersedingEpoch'>;

/** Returns why the follower cannot continue the leader's log from this position; undefined if it can. */
export function lineageFault(
  leader: PurgeState & { readonly startOffset: Offset; readonly epochs: EpochHistory },
  follower: FollowerLineage,
  position: Offset,
): string | undefined {
  const { cleanOffset, supersedingEnd, supersedingEpoch } = follower;
  if (cleanOffset === undefined) return undefined;
  if (supersedingEnd > leader.startOffset && supersedingEpoch >= 0) {
    const own = leader.epochs.endOffsetFor(supersedingEpoch);
    if (own?.epoch !== supersedingEpoch || own.endOffset < supersedingEnd)
      return 'it lacks values, because an unclean election has lost the records that had replaced them';
  }
  if (continuesHistory({ position, cleanOffset, resumesInTransaction: follower.hasOpenTransaction }, leader))
    return undefined;
  return 'it was away while the leader dropped tombstones or transaction markers (delete.retention.ms)';
}

export function followerLineage(log: PartitionLog): Omit<FollowerLineage, 'isNewCopy' | 'wantsNewCopy'> {
  return {
    cleanOffset: copiedCleanOffset(log),
    hasOpenTransaction: log.openTransactions.length > 0,
    ...supersedingOf(log),
  };
}

/**
 * Returns what a follower inherits with the records from this offset on; undefined if compaction has not reached them.
 *
 * @param cleanOffset that of the log before the records were read
 */
export function leaderLineage(log: PartitionLog, from: Offset, cleanOffset: Offset): LeaderLineage | undefined {
  if (from >= Math.max(log.cleanOffset, log.lineage.supersedingEnd)) return undefined;
  const { purgeOffset, lossOffset } = log.lineage;
  return { purgeOffset, lossOffset, cleanOffset: Math.min(cleanOffset, log.cleanOffset), ...supersedingOf(log) };
}

/** Updates the lineage of a follower's log, before it appends the leader's records below `end`. */
export function inheritLineage(log: PartitionLog, leader: LeaderLineage | undefined, end: Offset): void {
  if (leader === undefined) {
    if (log.lineage.copiedCleanOffset > 0) log.updateLineage({ copiedCleanOffset: 0 });
    return;
  }
  const { purgeOffset, lossOffset, supersedingEnd, supersedingEpoch } = leader;
  log.updateLineage({
    copiedCleanOffset: cleanOffsetAfterRead({ cleanOffset: copiedCleanOffset(log) }, leader),
    ...(purgeOffset > log.endOffset && { purgeOffset: Math.min(purgeOffset, end) }),
    ...(lossOffset > log.endOffset && { lossOffset: Math.min(lossOffset, end) }),
    ...(supersedingEnd > Math.max(log.endOffset, log.lineage.supersedingEnd) && { supersedingEnd, supersedingEpoch }),
  });
}

/** Forgets what the lineage says of offsets after the log's end, because other records will get them. */
export function cutLineage(log: PartitionLog): void {
  const { lineage, endOffset } = log;
  log.updateLineage({
    purgeOffset: Math.min(lineage.purgeOffset, endOffset),
    lossOffset: Math.min(lineage.lossOffset, endOffset),
    copiedCleanOffset: 0,
    ...supersedingAt(log, Math.min(lineage.supersedingEnd, endOffset)),
  });
}

/** A damaged log is presented to the leader as empty. */
function copiedCleanOffset({ startOffset, endOffset, damagedAt, lineage }: PartitionLog): Offset | undefined {
  return startOffset === endOffset || damagedAt !== undefined ? undefined : lineage.copiedCleanOffset;
}

function supersedingOf(log: PartitionLog): Superseding {
  const { supersedingEnd, supersedingEpoch } = log.lineage;
  // A log of an earlier version knows only the end of its own compactions.
  return log.compactedEnd > supersedingEnd
    ? supersedingAt(log, log.compactedEnd)
    : { supersedingEnd, supersedingEpoch };
}

function supersedingAt({ epochs }: PartitionLog, end: Offset): Superseding {
  return {
    supersedingEnd: end,
    supersedingEpoch: epochs.entries.findLast(({ startOffset }) => startOffset < end)?.epoch ?? -1,
  };
}
