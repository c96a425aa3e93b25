/**
 * A sink that stores offsets in its own system has two for each partition, and the commit in the group tells which counts.
 * Its metadata has the offset that the sink had stored by then. The commit itself may be further: after markers of
 * transactions, and after records that were dropped or became dead letters.
 */

import { SINK_OFFSET_PREFIX } from '@moldau/base';
import type { CommittedOffset } from '@moldau/client';
import type { StoredOffset } from '../data/record.ts';

type Commit = Pick<CommittedOffset, 'offset' | 'leaderEpoch' | 'metadata'>;

/** Returns the metadata of a sink's commit. */
export function commitMetadata(stored: bigint): string {
  return `${SINK_OFFSET_PREFIX} offset=${stored}`;
}

/** Whether a task has made this commit. One of 0.3.0 has no metadata, but unlike an operator's it has an epoch. */
export function isByTask(commit: Commit | undefined): commit is Commit & { readonly offset: bigint } {
  return commit?.offset !== undefined && (commit.metadata.startsWith(SINK_OFFSET_PREFIX) || commit.leaderEpoch >= 0);
}

/** Returns at which of the two offsets a task continues. With `outdated` that is the group's, and the stored one must go. */
export function startOf(
  stored: StoredOffset,
  commit: Commit | undefined,
  { topicId, canForget }: { readonly topicId: string; readonly canForget: boolean },
): 'stored' | 'group' | 'outdated' {
  // After a forced failover the mirror has new records at offsets that the sink has stored.
  if (canForget && stored.epoch !== undefined && stored.epoch.topicId !== topicId) return 'outdated';
  if (commit?.offset === undefined && stored.outlastsGroup === true) return 'stored';
  // Only a reset, or the deletion of the topic, removes an offset of the group.
  if (!isByTask(commit)) return canForget ? 'outdated' : 'stored';
  if (stored.offset >= commit.offset) return 'stored';
  const [, named] = / offset=(\d+)/.exec(commit.metadata) ?? [];
  // A worker of 0.3.0 may have gone on without storing offsets.
  if (named === undefined) return canForget ? 'group' : 'stored';
  // Another offset than the commit knows is that of a system which was restored from a backup.
  return BigInt(named) === stored.offset ? 'group' : 'stored';
}
