/** What a failback tells the operator before it changes a topic, and what it refuses. */
import { MoldauError } from '@moldau/client';
import { someNames } from '../cluster/some-names.ts';
import { isCompacted } from '../cluster/topics.ts';
import { offsetsText } from '../compare/side-findings.ts';
import { releaseText, retainsLess } from '../history/kept-records.ts';
import { needsDenial } from '../history/saved-topics.ts';
import type { SurveyedTopic } from './survey.ts';

/** What the level of the old source and the operator allow. */
export interface Means {
  /** False below level 17 of `metadata.version`: a topic with a tail is then deleted and created again. */
  readonly keepsTopics: boolean;
  /** False below level 18: a copy then follows the start and the retention of its source, and has no old copy. */
  readonly keepsRecords: boolean;
  readonly acceptsLoss: boolean;
}

/** @throws MoldauError if early records would be lost */
export function checkKept(topics: readonly SurveyedTopic[], { keepsRecords, acceptsLoss }: Means): void {
  const [early] = topics.flatMap((topic) => earlyText(topic) ?? []);
  if (early === undefined || keepsRecords || acceptsLoss) return;
  const message = `${early}, and its copier would delete them. To keep them, first raise metadata.version of this cluster to 18; or use --accept-loss`;
  throw new MoldauError('POLICY_VIOLATION', message);
}

/** Below level 18 nothing can store that a right is not to be copied back. @throws MoldauError unless that is accepted */
export function revivalWarnings(revoked: readonly string[], { acceptsLoss }: Means): string[] {
  if (revoked.length === 0) return [];
  const text = `these rights were revoked here after the last copy, and the failback copies them back: ${someNames(revoked)}`;
  if (acceptsLoss) return [text];
  const message = `${text}. First remove them in the source too, or raise metadata.version of this cluster to 18; or use --accept-loss`;
  throw new MoldauError('POLICY_VIOLATION', message);
}

export function* topicWarnings(topic: SurveyedTopic, means: Means): Generator<string> {
  const { original, promoted, tails } = topic;
  const { name, point, partitionCount } = original;
  const early = earlyText(topic);
  if (early !== undefined)
    yield means.keepsRecords
      ? `${early}. They stay in the topic, or are saved where the copy must begin anew; ${releaseText(name)}`
      : `${early}. Its copier will delete them`;
  if (partitionCount > promoted.partitionCount)
    yield `topic ${name} has more partitions here than in the source. They stay empty, and the mirror reports them until the source has ${partitionCount} too`;
  if (tails.length === 0) return;
  const meanwhile = means.keepsRecords
    ? 'Its records are saved until the new copy is whole'
    : 'Until then only the source has its records. To save them, first raise metadata.version to 18';
  if (!means.keepsTopics)
    yield `topic ${name} is deleted and copied again. It keeps its replicas and configs, but not its id or the offsets of groups that only this cluster has. To keep the topic, first raise metadata.version to 17`;
  else if (isCompacted(original))
    yield `topic ${name} is compacted, so each partition that loses records is emptied and copied again. ${meanwhile}`;
  if (needsDenial(point, means))
    yield `if this cluster checks ACLs, only super users can save and read the records that are removed from topic ${name}`;
}

function earlyText({ original, promoted, partitions, keptEnds }: SurveyedTopic): string | undefined {
  const counts = keptEnds.flatMap((end, partition) =>
    end > 0 ? end - (partitions[partition]?.target?.start ?? 0) : [],
  );
  const why = retainsLess({ original: promoted, copy: original }) ? 'does not retain as long' : 'has deleted';
  return counts.length === 0 ? undefined : `topic ${original.name} has ${offsetsText(counts)} that the source ${why}`;
}
