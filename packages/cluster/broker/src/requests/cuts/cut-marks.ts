/** What the leader of a partition notes for a cut. */
import type { Offset } from '@moldau/base';
import type { TopicImage } from '@moldau/metadata';
import type { CutMark } from '@moldau/proto';
import type { Partition } from '../../partitions/partition.ts';
import { isLedHere, type LedPartition } from '../leadership.ts';
import type { RequestContext } from '../request-context.ts';

export interface PartitionToMark {
  readonly topicIndex: number;
  readonly replica: Partition;
}

/** Returns the partitions that this broker should lead. @param topics undefined for one that is deleted */
export function partitionsToMark(
  { nodeId, partition: find }: RequestContext,
  topics: readonly (TopicImage | undefined)[],
): PartitionToMark[] {
  return topics.flatMap((topic, topicIndex) =>
    (topic?.partitions ?? []).flatMap(({ topicId, partition, leader }) => {
      const replica = leader === nodeId ? find(topicId, partition) : undefined;
      return replica === undefined ? [] : { topicIndex, replica };
    }),
  );
}

/** Runs while commits wait, so it only copies numbers. */
export function marksOf(partitions: readonly PartitionToMark[]): CutMark[] {
  const marks: CutMark[] = [];
  for (const { topicIndex, replica } of partitions) {
    if (!isLedHere(replica)) continue;
    marks.push({
      topicIndex,
      partition: replica.partition,
      leaderEpoch: replica.leaderEpoch,
      hasTransactions: replica.log.hasTransactions,
      doubt: doubtAbout(replica),
      startOffset: replica.history.startOffset ?? 0,
      stableOffset: replica.lastStableOffset,
      endOffset: replica.highWatermark,
      compactedOffset: compactedOffset(replica),
    });
  }
  return marks;
}

function doubtAbout({ leader, history, config }: LedPartition): string {
  // The former leader may have confirmed a marker above the high watermark of this one.
  if (!leader.reachedEpochStart)
    return leader.hasMinIsr
      ? 'has a new leader, which does not know its high watermark yet'
      : 'has too few in-sync replicas';
  const needsManifest = history.startOffset === undefined || (history.isTiered && config.isCompacted);
  return needsManifest && history.manifest === undefined
    ? 'has a leader that has not read its state in object storage yet'
    : '';
}

/**
 * Replicas compact independently, and a copier may have read from a former leader that had come further than this one.
 * But no replica compacts beyond its last stable offset. Those of all former leaders are at most the start of this epoch,
 * and at most the present one.
 */
function compactedOffset({ leader, log, history: { manifest }, config }: LedPartition): Offset {
  const compactedEnd = Math.max(log.compactedEnd, manifest?.compactedEnd ?? 0);
  if (!config.isCompacted && compactedEnd === 0) return 0;
  const reach = Math.max(compactedEnd, log.lineage.supersedingEnd, manifest?.wholeFrom ?? 0, leader.epochStart);
  return Math.min(reach, log.lastStableOffset);
}
