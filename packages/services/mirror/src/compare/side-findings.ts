/** What operators are told about two compared sides. */
import { counted } from '@moldau/base';
import { someNames } from '../cluster/some-names.ts';
import { configOf } from '../cluster/topics.ts';
import type { Finding } from '../history/findings.ts';
import { type ComparedPartition, lacksCopy, sumOf } from './judgement.ts';
import type { ComparedSides } from './sides.ts';

export interface TopicFinding extends Finding {
  readonly topic: string;
}

export function hiddenFindings({ source }: ComparedSides): Finding[] {
  if (source === undefined || source.hidden.length === 0) return [];
  const message = `it is unknown what the source has under ${someNames(source.hidden)}, because its login may not describe all such topics`;
  return [{ message, remedy: 'allow that login to read them, or leave them out with moldau mirror edit' }];
}

export function uncopiedFindings({ partitions }: ComparedSides): TopicFinding[] {
  return byTopic(partitions.filter(lacksCopy), (own) => ({
    message: `there is no copy of ${counted(own.length, 'partition')} with ${offsetsText(own.map((it) => it.missingOffsets))}`,
    remedy:
      own[0]?.relation === 'unrelated'
        ? 'this cluster has another topic of that name: see moldau mirror check'
        : 'let a copier run, and see moldau mirror status',
  }));
}

/** Leaves out the topics that each cluster shortens at its own pace: by size, or as jobs are finished. */
export function earlierFindings({ partitions, target }: ComparedSides): TopicFinding[] {
  const shortened = target.topics.filter(
    (topic) => Number(configOf(topic, 'retention.bytes')) >= 0 || configOf(topic, 'queue.groups') !== '',
  );
  const names = new Set(shortened.map(({ name }) => name));
  return byTopic(
    partitions.filter(({ topic, earlierOffsets }) => earlierOffsets?.source && !names.has(topic)),
    (own) => ({
      message: `the source has ${offsetsText(own.map((it) => it.earlierOffsets?.source))} below the start of the copy`,
      remedy: 'they stay only there. To copy them, run moldau mirror repair with --anew before a failover',
    }),
  );
}

export function offsetsText(counts: readonly (number | undefined)[]): string {
  const sum = sumOf(counts);
  return sum === undefined ? 'an unknown number of offsets' : counted(sum, 'offset');
}

export function byTopic(
  partitions: readonly ComparedPartition[],
  findingOf: (own: readonly ComparedPartition[]) => Finding,
): TopicFinding[] {
  return [...Map.groupBy(partitions, ({ topic }) => topic)].map(([topic, own]) => ({ topic, ...findingOf(own) }));
}
