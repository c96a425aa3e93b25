/** The topics in which a link copies the positions of groups and queues. All calls throw MoldauError. */

import type { Offset } from '@moldau/base';
import { partitionKey } from '@moldau/client/parts';
import type { ClaimedTopic, FailoverPoint } from '@moldau/proto';
import type { Call, Clusters } from '../../cluster/call.ts';
import { endOffsets } from '../../cluster/end-offsets.ts';
import { findOrphans } from '../../cluster/hidden-topics.ts';
import {
  checkNoneFailed,
  configOf,
  inSource,
  listCopies,
  listSource,
  listTopics,
  type Topic,
} from '../../cluster/topics.ts';
import { oldCopies } from '../../history/history-entries.ts';
import type { SyncRound } from '../state-sync.ts';

/** A topic of the target. */
export interface GroupTopic extends Topic {
  readonly sourceTopicId: string;
  /** Present if the topic has moved. */
  readonly point?: FailoverPoint;
  /** The partitions that are being copied anew. They keep the positions that fit their old copy. */
  readonly partial?: readonly number[];
}

export interface GroupTopics {
  /** By name. */
  readonly topics: ReadonlyMap<string, GroupTopic>;
  /** Those that have an error, or whose original the source hides. A later round may have them again. */
  readonly leftOut: readonly Topic[];
}

/** Returns the copies and the topics that have moved. */
export async function groupTopics(
  { source, target }: Clusters,
  { link, store, copies, halted = [], handover }: SyncRound,
  call: Call,
): Promise<GroupTopics> {
  const { failoverPoints, movingTopics } = link;
  // A group that moves needs its positions in all topics. A copier catches up in a later round.
  const { topics: listed, failures } = await listSource(source, link, call);
  if (handover !== undefined) checkNoneFailed(failures);
  // Offsets of a topic that was created again, or has lost records, mean other records.
  const originals = new Set(listed.map(({ topicId }) => topicId));
  const current = movingTopics.length === 0 ? copies : await listCopies(target, link, call);
  const sound = current
    .filter((copy) => configOf(copy, 'mirror.error') === '')
    .map(
      (copy): GroupTopic => ({
        ...copy,
        sourceTopicId: inSource(copy).topicId,
        partial: [...oldCopies({ name: link.name, store }, copy).keys()],
      }),
    );
  const points = new Map(failoverPoints.map((point) => [point.topicId, point]));
  const moved = (points.size === 0 ? [] : (await listTopics(target, call)).topics).flatMap((topic): GroupTopic[] => {
    const point = points.get(topic.topicId);
    if (point === undefined) return [];
    return [{ ...topic, partitionCount: point.endOffsets.length, sourceTopicId: point.sourceTopicId, point }];
  });
  const usable = [...sound, ...moved].filter(({ sourceTopicId }) => originals.has(sourceTopicId));
  const topics = new Map(usable.map((topic) => [topic.name, topic]));
  const unusable = [...current, ...halted].filter(({ name }) => !topics.has(name));
  const orphans = await findOrphans(source, link, unusable, call);
  const failed = new Set(failures.map(({ name }) => name));
  const leftOut = [
    ...unusable.filter(({ topicId }) => !orphans.has(topicId)),
    ...moved.filter(({ name }) => failed.has(name)),
  ];
  return { topics, leftOut };
}

/**
 * Returns where the records of the source end in the target, by {@link partitionKey}. After a failover, a position beyond that
 * would skip the first new records. A partition whose leader does not answer is missing.
 */
export async function copiedEnds(
  { target }: Clusters,
  topics: ReadonlyMap<string, GroupTopic>,
  call: Call,
): Promise<ReadonlyMap<string, Offset>> {
  const copies = [...topics.values()].filter(({ point }) => point === undefined);
  const ends = new Map(copies.length === 0 ? [] : (await endOffsets(target, copies, call)).ends);
  for (const { name: topic, point } of topics.values())
    for (const [partition, end] of point?.endOffsets.entries() ?? []) ends.set(partitionKey({ topic, partition }), end);
  for (const { name: topic, partial = [] } of copies)
    for (const partition of partial) ends.delete(partitionKey({ topic, partition }));
  return ends;
}

/** Returns the topics of the old source in a failback. */
export function claimedTopics(points: readonly FailoverPoint[]): ClaimedTopic[] {
  return points.map((point) => ({ topicId: point.sourceTopicId, endOffsets: point.endOffsets }));
}

/** Whether a group that moves must wait for the copy. A topic that moves or has moved gets no more records. */
export function awaitsCopy(
  { handover }: SyncRound,
  topic: GroupTopic | undefined,
  { position, end }: { readonly position: Offset; readonly end: Offset | undefined },
): boolean {
  if (topic === undefined || topic.point !== undefined) return false;
  return end === undefined || (position > end && handover?.topics.has(topic.name) !== true);
}
