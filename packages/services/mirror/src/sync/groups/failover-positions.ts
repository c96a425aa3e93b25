/**
 * The positions with which groups and queues went on after a forced failover to a point. The old source has later ones, whose
 * results a failback removes. So it gets these. All functions throw MoldauError.
 */
import { splitBySize } from '@moldau/base';
import { offsetRecordBytes, positionKey } from '@moldau/metadata';
import { type FailoverPoint, FailoverPositions, type PointPosition } from '@moldau/proto';
import { type Call, mapConcurrently } from '../../cluster/call.ts';
import type { StoredLink } from '../../history/history-entries.ts';
import type { EntrySet } from '../../link/link-store.ts';
import type { Reversal } from '../state-sync.ts';

/** Size of the positions in one record or request. */
const PART_BYTES_MAX = 512 * 1024;

/** The offsets of groups, or the start offsets of queues. */
type Kind = 'positions' | 'queue-starts';

/** @param positions all of one topic. Even none are stored, because that tells a failback that the topic had none */
export async function storePositions(
  { name, store }: StoredLink,
  topicId: string,
  positions: Readonly<Record<Kind, readonly PointPosition[]>>,
  call: Call,
): Promise<void> {
  await mapConcurrently(['positions', 'queue-starts'] as const, (kind) => {
    const set = positionSet(kind, name, topicId);
    const added = partsOf(positions[kind]).map((own, part) => ({ part, positions: own }));
    const removed = store.members(set).filter(({ part }) => part >= added.length);
    return store.changeMembers(set, { added, removed }, call);
  });
}

/**
 * Returns the positions to which a failback lowers those of the old source, in at least one part that fits into a request. One that
 * the new source has not got goes back to the start, since all its results may lie in the tail.
 *
 * @param existing returns the positions of the old source that the link copies, in some of its topics
 */
export async function positionsAtFailover(
  kind: Kind,
  { link, oldStore, points, hasTail }: Reversal,
  existing: (
    points: readonly FailoverPoint[],
  ) => Promise<readonly Pick<PointPosition, 'groupId' | 'topicId' | 'partition'>[]>,
): Promise<PointPosition[][]> {
  const partsIn = ({ topicId }: FailoverPoint) => oldStore.members(positionSet(kind, link.name, topicId));
  const noted = hasTail ? points.filter((point) => partsIn(point).length > 0) : [];
  const stored = noted.flatMap((point) =>
    partsIn(point).flatMap(({ positions }) => positions.map((each) => ({ ...each, topicId: point.sourceTopicId }))),
  );
  const starts = (noted.length === 0 ? [] : await existing(noted)).map((at) => ({ ...at, offset: 0, metadata: '' }));
  return partsOf(lastOfEach([...starts, ...stored]));
}

export function lastOfEach(positions: readonly PointPosition[]): PointPosition[] {
  return [...new Map(positions.map((position) => [positionKey(position), position])).values()];
}

function positionSet(kind: Kind, name: string, topicId: string): EntrySet<FailoverPositions> {
  return { kind, scope: topicId, name, codec: FailoverPositions, idOf: ({ part }) => part };
}

function partsOf(positions: readonly PointPosition[]): PointPosition[][] {
  return positions.length === 0 ? [[]] : [...splitBySize(positions, PART_BYTES_MAX, offsetRecordBytes)];
}
