/** What a link stores about the history of each copy. */
import type { LeaderEpoch, Offset } from '@moldau/base';
import { CleanOffset, DoubtfulGap, SavedPartition, SourceEpoch } from '@moldau/proto';
import type { CopyPartition } from '../cluster/mirror-calls.ts';
import type { EntrySet, LinkStore } from '../link/link-store.ts';
import { epochBefore } from './source-epochs.ts';

/** A link by its name, and its store. */
export interface StoredLink {
  readonly name: string;
  readonly store: LinkStore;
}

type OfTopic = Pick<CopyPartition, 'topicId'>;

export function epochSet(name: string, { topicId, partition }: CopyPartition): EntrySet<SourceEpoch> {
  return { kind: 'epochs', scope: `${topicId}.${partition}`, name, codec: SourceEpoch, idOf: ({ epoch }) => epoch };
}

/** Returns the source's epoch of the batch of a copy that ends at this offset; -1 if none is stored. */
export function lastEpochOf({ name, store }: StoredLink, at: CopyPartition, endOffset: Offset): LeaderEpoch {
  return epochBefore(store.members(epochSet(name, at)), endOffset);
}

/** Has one member: the last leader of the source that has confirmed the copy, and the end of the copy at that time. */
export function leaderSet(name: string, { topicId, partition }: CopyPartition): EntrySet<SourceEpoch> {
  return { kind: 'leader', scope: `${topicId}.${partition}`, name, codec: SourceEpoch, idOf: () => 0 };
}

/** Returns the epoch of the leader that has confirmed the copy, and sent all its later batches; -1 if none is stored. */
export function confirmedEpochOf({ name, store }: StoredLink, at: CopyPartition, endOffset: Offset): LeaderEpoch {
  return store.members(leaderSet(name, at)).find(({ startOffset }) => startOffset <= endOffset)?.epoch ?? -1;
}

/**
 * Whether the source's leader of this epoch may lack the last batch of a copy: it has not sent that batch, and has not
 * confirmed it. False for a copy without stored epochs.
 */
export function isUnseenBy(
  leaderEpoch: LeaderEpoch,
  stored: StoredLink,
  at: CopyPartition,
  endOffset: Offset,
): boolean {
  const lastEpoch = lastEpochOf(stored, at, endOffset);
  return lastEpoch >= 0 && ![lastEpoch, confirmedEpochOf(stored, at, endOffset)].includes(leaderEpoch);
}

export function cleanSet(name: string, { topicId, partition }: CopyPartition): EntrySet<CleanOffset> {
  return { kind: 'clean', scope: `${topicId}.${partition}`, name, codec: CleanOffset, idOf: ({ offset }) => offset };
}

/** Returns the offset below which a copy needs no tombstones. Copies of earlier releases have stored none. */
export function cleanOffsetOf(stored: readonly CleanOffset[]): Offset {
  return stored.length === 0 ? 0 : Math.min(...stored.map(({ offset }) => offset));
}

export function savedSet(name: string, { topicId }: OfTopic): EntrySet<SavedPartition> {
  const idOf = ({ savedTopicId, partition }: SavedPartition): string => `${savedTopicId}.${partition}`;
  return { kind: 'saved', scope: topicId, name, codec: SavedPartition, idOf };
}

export function gapSet(name: string, { topicId }: OfTopic): EntrySet<DoubtfulGap> {
  return { kind: 'gaps', scope: topicId, name, codec: DoubtfulGap, idOf: ({ partition }) => partition };
}

/** Returns the old copy of each partition that is being copied anew, by the number of the partition. */
export function oldCopies({ name, store }: StoredLink, topic: OfTopic): Map<number, SavedPartition> {
  const emptied = store.members(savedSet(name, topic)).filter(({ wholeOffset }) => wholeOffset > 0);
  return new Map(emptied.sort((left, right) => left.savedMs - right.savedMs).map((each) => [each.partition, each]));
}

/** Whether a partition with this old copy and this end lacks records that it once had. */
export function isPartial(old: SavedPartition, end: Offset): boolean {
  return old.isRestoring || end < old.wholeOffset;
}
