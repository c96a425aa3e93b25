/** The partitions of both sides as a copier has last reported them. */
import { partitionKey } from '@moldau/client/parts';
import type { MirrorLink, MirrorProgress } from '@moldau/proto';
import { lagRecords, lagSeconds } from './partition-lag.ts';

/**
 * Age at which a report counts as missing. A copier reports every second, and every few seconds while a cluster does
 * not answer.
 */
export const REPORT_AGE_MS_MAX = 15_000;

export interface PartitionStatus {
  readonly topic: string;
  readonly partition: number;
  readonly hasCopy: boolean;
  /** The last known ends; -1 if none is known. */
  readonly sourceEndOffset: number;
  readonly endOffset: number;
  /** Offsets that the target lacks. Unless `isLagKnown`, there may be more. */
  readonly lagRecords: number;
  readonly isLagKnown: boolean;
  readonly lagSeconds: number;
  /** Unix ms. The copy has all records that the source had at this time. */
  readonly completeMs: number;
  /** Offsets that the source deleted before they were copied. */
  readonly skippedRecords: number;
}

export function reportedPartitions({ topics, uncopied }: MirrorProgress, atMs: number): PartitionStatus[] {
  const found = new Map<string, PartitionStatus>();
  for (const { topic, partitions } of topics) {
    for (const [partition, each] of partitions.entries()) {
      const [records, seconds] = [lagRecords(each), lagSeconds(each, atMs)];
      // A copy that seems whole, but was not found so for long, has lost sight of its source.
      const isInSight = !each.isSourceUnknown && (records > 0 || seconds * 1000 <= REPORT_AGE_MS_MAX);
      found.set(partitionKey({ topic, partition }), {
        topic,
        partition,
        hasCopy: true,
        sourceEndOffset: each.sourceEnd,
        endOffset: each.copyEnd,
        lagRecords: records,
        isLagKnown: each.sourceEnd >= 0 && isInSight,
        lagSeconds: seconds,
        completeMs: each.completeMs,
        skippedRecords: each.skippedOffsets,
      });
    }
  }
  const copies = new Set(topics.map(({ topicId }) => topicId));
  for (const { topic, partition, sourceStart, sourceEnd, sinceMs, otherTopicId } of uncopied) {
    const key = partitionKey({ topic, partition });
    // It has got a copy since the comparison.
    if (found.has(key) && !copies.has(otherTopicId)) continue;
    found.set(key, {
      topic,
      partition,
      hasCopy: false,
      sourceEndOffset: sourceEnd,
      endOffset: -1,
      lagRecords: sourceEnd - sourceStart,
      // The comparison is older than the report.
      isLagKnown: false,
      lagSeconds: lagSeconds({ completeMs: sinceMs }, atMs),
      completeMs: sinceMs,
      skippedRecords: 0,
    });
  }
  return [...found.values()];
}

/** Corrects the partitions of moved topics: the last report is older than their failover. */
export function withFailoverPoints(
  reported: readonly PartitionStatus[],
  { failoverPoints }: MirrorLink,
  whole: ReadonlySet<string>,
): PartitionStatus[] {
  const points = new Map(failoverPoints.map(({ topic, endOffsets }) => [topic, endOffsets]));
  return reported.map((each) => {
    const endOffset = points.get(each.topic)?.[each.partition];
    if (endOffset === undefined || !each.hasCopy) return each;
    const isLagKnown = whole.has(each.topic);
    const sourceEndOffset = isLagKnown ? endOffset : each.sourceEndOffset;
    return { ...each, endOffset, sourceEndOffset, isLagKnown, lagRecords: Math.max(sourceEndOffset - endOffset, 0) };
  });
}
