/** How one replica drops the records that a failback has removed (docs/design/mirror.md#failback). */

import type { Offset } from '@moldau/base';
import { NO_PRODUCERS, type PartitionLog } from '@moldau/log';
import type { PartitionState, TopicConfig } from '@moldau/metadata';
import { cutLineage } from './lineage.ts';

/** Whether the log still reaches into the partition's removed tail. */
export function hasRemovedTail(log: PartitionLog, state: PartitionState, { mirrorState }: TopicConfig): boolean {
  const { tailRemoval } = state;
  if (tailRemoval === undefined || log.endOffset <= tailRemoval.offset) return false;
  const { latest } = log.epochs;
  if (latest >= 0) return latest < tailRemoval.leaderEpoch;
  // An empty log may have no epoch that tells its age. It counts as old only during the failback.
  return mirrorState === 'stopped' && state.leaderEpoch === tailRemoval.leaderEpoch;
}

/** Makes the log end at or below the offset. Durable when resolved. */
export async function dropTail(
  log: PartitionLog,
  offset: Offset,
  { isTiered, isEligible }: { readonly isTiered: boolean; readonly isEligible: boolean },
): Promise<void> {
  // A transaction that is open again may begin in evicted records. A follower learns of it only from its leader.
  const mayMissTransaction = isTiered && !isEligible && log.startOffset > 0 && log.hasTransactions;
  if (offset > log.startOffset && !mayMissTransaction) await log.truncateTo(offset, { rebuildsProducers: true });
  // Retention may also pass the offset during the truncation. A tiered log gets its start from the bucket or the leader.
  if (log.endOffset > offset) await log.resetTo(isTiered ? 0 : offset, [], NO_PRODUCERS);
  cutLineage(log);
}
