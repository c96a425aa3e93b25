/** Decides whether the copies have reached a cut of the source, and what is then stored as the point. */
import type { Offset } from '@moldau/base';
import { partitionKey } from '@moldau/client/parts';
import { LEFT_OUT_TOPICS_MAX, markKey } from '@moldau/metadata';
import type { Cut, PointMark, PointPosition } from '@moldau/proto';
import { type BatchHeader, isProducerReset, isTransactional } from '@moldau/records';
import type { ConfiguredTopic, Topic } from '../cluster/topics.ts';

/** A cut with all that the copies must reach. Its topic ids are those of the source. */
export interface AskedCut extends Omit<Cut, 'pointMs'> {
  /** Unix ms at which it was asked for, or of the source's own point if that stands for a part of it. */
  readonly timeMs: number;
  /** When it was asked for, by the monotonic clock. */
  readonly askedMs: number;
  /** The topics without transactions that it refers to: the inputs of its groups, and schemas. */
  readonly others: readonly (Topic & { readonly endOffsets: readonly Offset[] })[];
  /** Copies that had marks before it was asked for, and whose originals were gone. */
  readonly orphanIds: readonly string[];
}

/** The copies as a copier knows them. */
export interface Copies {
  /** Those that it copies now, by the id of their original. */
  readonly followed: ReadonlyMap<string, ConfiguredTopic>;
  /** Whether nothing copies this topic until an operator acts. No point waits for it. */
  readonly isLeftOut: (topic: string) => boolean;
  /** The topics that have failed over. */
  readonly moved: ReadonlySet<string>;
  /** The copies whose originals the source may hide, so that no cut says whether they have transactions. */
  readonly hidden: readonly string[];
}

export interface PointContent {
  readonly marks: readonly PointMark[];
  readonly positions: readonly PointPosition[];
  readonly leftOutTopics: readonly string[];
}

export function idsOf(items: readonly { readonly topicId: string }[]): Set<string> {
  return new Set(items.map(({ topicId }) => topicId));
}

/** Returns the offsets that the copy of each topic must reach. */
export function neededEnds({ topics, others, positions }: AskedCut): AskedCut['others'] {
  const read = new Map<string, Offset>();
  for (const position of positions)
    read.set(markKey(position), Math.max(read.get(markKey(position)) ?? 0, position.offset));
  const inputIds = idsOf(positions);
  return [
    ...topics.map(({ name, topicId, partitions }) => ({
      name,
      topicId,
      partitionCount: partitions.length,
      endOffsets: partitions.map(({ endOffset }) => endOffset),
    })),
    ...others.map((topic) => {
      const upToPosition = (end: Offset, partition: number): Offset =>
        Math.min(end, read.get(markKey({ ...topic, partition })) ?? 0);
      return inputIds.has(topic.topicId) ? { ...topic, endOffsets: topic.endOffsets.map(upToPosition) } : topic;
    }),
  ];
}

/** Returns the topics whose copies have not reached the cut. @param ends of the copies, by {@link partitionKey} */
export function awaitedTopics(cut: AskedCut, copies: Copies, ends: ReadonlyMap<string, Offset>): string[] {
  const { followed, isLeftOut, moved } = copies;
  return neededEnds(cut).flatMap(({ name: topic, topicId, endOffsets }) => {
    const endOf = (partition: number): Offset =>
      followed.has(topicId) ? (ends.get(partitionKey({ topic, partition })) ?? 0) : 0;
    const isReached = endOffsets.every((end, partition) => end <= endOf(partition));
    return isReached || isLeftOut(topic) || moved.has(topic) ? [] : topic;
  });
}

/**
 * Returns a topic in which the source has compacted records beyond the cut. They may have replaced earlier ones before those
 * were copied, so a copy that ends at the cut could lack keys.
 */
export function compactedPast(cut: Pick<Cut, 'topics'>, later: Cut): string | undefined {
  const now = new Map(later.topics.map(({ topicId, partitions }) => [topicId, partitions]));
  return cut.topics.find(({ topicId, partitions }) =>
    partitions.some(
      ({ stableOffset }, partition) => (now.get(topicId)?.[partition]?.compactedOffset ?? 0) > stableOffset,
    ),
  )?.name;
}

/** Returns a cut that is reached, under the ids of the copies. */
export function contentOf(cut: AskedCut, { followed, moved, hidden }: Copies): PointContent {
  const needed = neededEnds(cut);
  const unfollowed = needed.flatMap(({ name, topicId, endOffsets }) =>
    followed.has(topicId) || moved.has(name) || endOffsets.every((end) => end === 0) ? [] : name,
  );
  const ends = new Map(needed.map(({ topicId, endOffsets }) => [topicId, endOffsets]));
  const inCopy = <T extends Pick<PointMark, 'topicId' | 'partition'>>(item: T): T[] => {
    const copy = followed.get(item.topicId);
    return copy !== undefined && item.partition < copy.partitionCount ? [{ ...item, topicId: copy.topicId }] : [];
  };
  return {
    leftOutTopics: [...new Set([...unfollowed, ...hidden, ...cut.leftOutTopics])].sort().slice(0, LEFT_OUT_TOPICS_MAX),
    marks: cut.topics.flatMap(({ topicId, partitions }) =>
      partitions.flatMap(({ startOffset, stableOffset, endOffset }, partition) =>
        inCopy({ topicId, partition, startOffset, stableOffset, endOffset }),
      ),
    ),
    // A group may commit an offset beyond the end of the log.
    positions: cut.positions.flatMap((it) => {
      const end = ends.get(it.topicId)?.[it.partition];
      return end === undefined ? [] : inCopy({ ...it, offset: Math.min(it.offset, end) });
    }),
  };
}

/** Keeps the oldest cut and the newest, so that the point advances at any lag. */
export function thinned<T>(cuts: readonly T[]): T[] {
  return cuts.filter((_, index) => index % 2 === 0 || index === cuts.length - 1);
}

/** The producer reset of a failover is a marker too, and is in every topic that has moved. */
export function isOfTransaction(header: BatchHeader): boolean {
  return isTransactional(header) && !isProducerReset(header);
}
