/**
 * The offsets with which groups went on after a forced failover to a point. The old source has later ones, whose results a
 * failback removes. So it gets these. All functions throw MoldauError.
 */
import { splitBySize } from '@moldau/base';
import { offsetRecordBytes } from '@moldau/metadata';
import { type FailoverPoint, FailoverPositions, type PointPosition } from '@moldau/proto';
import type { Call } from '../cluster/call.ts';
import type { EntrySet } from '../link/link-store.ts';
import type { StoredLink } from './history-entries.ts';

/** Size of the positions in one record or request. */
const PART_BYTES_MAX = 512 * 1024;

/** @param positions all of one topic */
export async function storePositions(
  { name, store }: StoredLink,
  topicId: string,
  positions: readonly PointPosition[],
  call: Call,
): Promise<void> {
  const added = partsOf(positions).map((own, part) => ({ part, positions: own }));
  await store.changeMembers(positionSet(name, topicId), { added }, call);
}

/** Returns the stored positions under the topic ids of the old source, in parts that fit into a request. */
export function positionsAtFailover({ name, store }: StoredLink, points: readonly FailoverPoint[]): PointPosition[][] {
  const all = points.flatMap(({ topicId, sourceTopicId, cutMs }) =>
    (cutMs === 0 ? [] : store.members(positionSet(name, topicId))).flatMap(({ positions }) =>
      positions.map((position) => ({ ...position, topicId: sourceTopicId })),
    ),
  );
  return partsOf(all);
}

function positionSet(name: string, topicId: string): EntrySet<FailoverPositions> {
  return { kind: 'positions', scope: topicId, name, codec: FailoverPositions, idOf: ({ part }) => part };
}

function partsOf(positions: readonly PointPosition[]): PointPosition[][] {
  return [...splitBySize(positions, PART_BYTES_MAX, offsetRecordBytes)];
}
