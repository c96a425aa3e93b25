/** Which topics and groups a link copies, and which of them have moved to the target. */

import { partitionKey } from '@moldau/client/parts';
import { matchesPattern, matchesTopicPattern } from '@moldau/metadata';
import type { FailoverPoint, MirrorLink } from '@moldau/proto';

/** Whether the topic belongs to the link. It may have moved. */
export function selectsTopic({ topics, excludedTopics }: MirrorLink, name: string): boolean {
  return matchesTopicPattern(topics, name) && !matchesPattern(excludedTopics, name);
}

/** Whether the link copies the offsets of the group. */
export function copiesGroup({ groups, excludedGroups, movedGroups }: MirrorLink, groupId: string): boolean {
  return (
    matchesPattern(groups, groupId) && !matchesPattern(excludedGroups, groupId) && !matchesPattern(movedGroups, groupId)
  );
}

/** Whether the link copies the state and the configs of the queue. */
export function copiesQueue(link: MirrorLink, groupId: string): boolean {
  return link.copiesQueues && copiesGroup(link, groupId);
}

/** Returns the names of the topics whose failover has begun or ended. Copiers leave them alone. */
export function movedTopics({ movingTopics, failoverPoints }: MirrorLink): Set<string> {
  return new Set([...movingTopics, ...failoverPoints.map(({ topic }) => topic)]);
}

/** Returns the topics whose failover has not begun. */
export function unmoved<T extends { readonly name: string }>(link: MirrorLink, topics: readonly T[]): T[] {
  const moved = movedTopics(link);
  return topics.filter(({ name }) => !moved.has(name));
}

/** Whether a failover of the whole link has not begun. */
export function isWorking({ state }: MirrorLink): boolean {
  return state === 'active' || state === 'paused';
}

/** Returns the failover points, lowered to where the failover has found that the clusters differ. */
export function agreedPoints({ failoverPoints, divergences }: MirrorLink): FailoverPoint[] {
  const offsets = new Map(divergences.map((each) => [partitionKey(each), each.offset]));
  return failoverPoints.map((point) => ({
    ...point,
    endOffsets: point.endOffsets.map((end, partition) => offsets.get(partitionKey({ ...point, partition })) ?? end),
  }));
}
