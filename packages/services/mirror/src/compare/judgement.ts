/** Judges two listed clusters, partition by partition. A figure that could not be found out is undefined, never 0. */
import type { Offset } from '@moldau/base';
import { partitionKey } from '@moldau/client/parts';
import { matchesPattern } from '@moldau/metadata';
import type { FailoverPoint, MirrorLink } from '@moldau/proto';
import { type ConfiguredTopic, type FailedTopic, failedText, inSource, isCopy, type Topic } from '../cluster/topics.ts';

export interface Offsets {
  readonly start: Offset;
  /** The first offset that `retention.ms` still keeps. Two logs delete the earlier ones at different times. */
  readonly retained: Offset;
  /** The last stable offset. */
  readonly stable: Offset;
  readonly end: Offset;
}

export interface Side<T extends Topic> {
  readonly topics: readonly T[];
  /** By {@link partitionKey}. Lacks the partitions whose leaders did not answer. */
  readonly offsets: ReadonlyMap<string, Offsets>;
}

export interface Sides {
  /** Undefined if it did not answer. `hidden` has the names and patterns of topics that its login may not see. */
  readonly source:
    | (Side<Topic> & { readonly hidden: readonly string[]; readonly failures: readonly FailedTopic[] })
    | undefined;
  readonly target: Side<ConfiguredTopic>;
}

/**
 * `pair`: the target's partition is or was a copy of the source's. `unrelated`: both have a topic of this name, and
 * neither is a copy of the other. `unseen`: the source does not answer, hides the name, or lists it with an error.
 */
type Relation = 'pair' | 'only in source' | 'only in target' | 'unrelated' | 'unseen';

export interface ComparedPartition {
  readonly topic: string;
  readonly partition: number;
  readonly relation: Relation;
  readonly source: Offsets | undefined;
  readonly target: Offsets | undefined;
  /** Offsets of the source beyond the end of the copy, or beyond its failover point. Without a copy, all of them. */
  readonly missingOffsets: number | undefined;
  /** Retained offsets that one side has below the start of the other. Undefined unless both sides of a pair are known. */
  readonly earlierOffsets: { readonly source: number; readonly target: number } | undefined;
  /** Why the partition could not be compared. */
  readonly unknown: string | undefined;
}

export const SILENT = 'the source does not answer';
export const HIDDEN = "the source's login may not describe it";

/** @param points pair the topics that are no copies now */
export function judgeSides(link: MirrorLink, sides: Sides, points: readonly FailoverPoint[]): ComparedPartition[] {
  const originals = new Map(sides.source?.topics.map((topic) => [topic.name, topic]));
  const owns = new Map(sides.target.topics.map((topic) => [topic.name, topic]));
  const pointed = new Map(points.map((point) => [point.topic, point]));
  return [...new Set([...originals.keys(), ...owns.keys(), ...pointed.keys()])].sort().flatMap((topic) => {
    const [original, own, point] = [originals.get(topic), owns.get(topic), pointed.get(topic)];
    const originalId = point?.sourceTopicId ?? (own && isCopy(own, link) ? inSource(own).topicId : undefined);
    const ownCount = Math.max(own?.partitionCount ?? 0, point?.endOffsets.length ?? 0);
    const relationOf = (partition: number): Relation => {
      if (original === undefined) return whyUnseen(sides, topic) === undefined ? 'only in target' : 'unseen';
      if (ownCount > 0 && original.topicId !== originalId) return 'unrelated';
      if (partition >= original.partitionCount) return 'only in target';
      return partition < ownCount ? 'pair' : 'only in source';
    };
    return Array.from({ length: Math.max(original?.partitionCount ?? 0, ownCount) }, (_, partition) =>
      judgePartition(
        sides,
        { topic, partition, relation: relationOf(partition) },
        {
          isInSource: partition < (original?.partitionCount ?? 0),
          pointEnd: point && (point.endOffsets[partition] ?? 0),
        },
      ),
    );
  });
}

/** Returns why the source may have a topic that its side lacks. */
function whyUnseen({ source }: Sides, topic: string): string | undefined {
  if (source === undefined) return SILENT;
  const failed = source.failures.find(({ name }) => name === topic);
  if (failed !== undefined) return failedText(failed);
  return matchesPattern(source.hidden, topic) ? HIDDEN : undefined;
}

function judgePartition(
  sides: Sides,
  at: Pick<ComparedPartition, 'topic' | 'partition' | 'relation'>,
  { isInSource, pointEnd }: { readonly isInSource: boolean; readonly pointEnd: Offset | undefined },
): ComparedPartition {
  const key = partitionKey(at);
  const [source, target] = [sides.source?.offsets.get(key), sides.target.offsets.get(key)];
  const found = { ...at, source, target, missingOffsets: undefined, earlierOffsets: undefined, unknown: undefined };
  if (at.relation === 'unseen') return { ...found, unknown: whyUnseen(sides, at.topic) };
  if (!isInSource) return { ...found, missingOffsets: 0 };
  if (source === undefined) return { ...found, unknown: 'it has no leader that answers in the source' };
  if (at.relation !== 'pair') return { ...found, missingOffsets: source.end - source.start };
  const copyEnd = pointEnd ?? target?.end;
  if (copyEnd === undefined) return { ...found, unknown: 'it has no leader that answers here' };
  const below = (own: Offsets, other: Offsets): number =>
    Math.max(Math.min(other.start, own.end, copyEnd) - own.retained, 0);
  return {
    ...found,
    // A new copy begins where the source does.
    missingOffsets: Math.max(source.end - (copyEnd === 0 ? source.start : copyEnd), 0),
    earlierOffsets: target && { source: below(source, target), target: below(target, source) },
  };
}

/** Whether the source has the partition, and the target has no copy of it. */
export function lacksCopy({ relation, source, unknown }: ComparedPartition): boolean {
  return relation === 'only in source' || (relation === 'unrelated' && (source ?? unknown) !== undefined);
}

/** Returns the sum of the counts; undefined if one is unknown. */
export function sumOf(counts: readonly (number | undefined)[]): number | undefined {
  return counts.includes(undefined) ? undefined : counts.reduce<number>((sum, count = 0) => sum + count, 0);
}
