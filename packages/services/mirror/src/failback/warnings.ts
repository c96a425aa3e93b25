import { isCompacted } from '../cluster/topics.ts';
import { offsetsText } from '../compare/side-findings.ts';
import { releaseText, retainsLess } from '../history/kept-records.ts';
import { needsDenial } from '../history/saved-topics.ts';
import type { SurveyedTopic } from './survey.ts';

export function* topicWarnings(topic: SurveyedTopic): Generator<string> {
  const { original, promoted, tails } = topic;
  const { name, point, partitionCount } = original;
  const early = earlyText(topic);
  if (early !== undefined)
    yield `${early}. They stay in the topic, or are saved where the copy must begin anew; ${releaseText(name)}`;
  if (partitionCount > promoted.partitionCount)
    yield `topic ${name} has more partitions here than in the source. They stay empty, and the mirror reports them until the source has ${partitionCount} too`;
  if (tails.length === 0) return;
  if (isCompacted(original))
    yield `topic ${name} is compacted, so each partition that loses records is emptied and copied again. Its records are saved until the new copy is whole`;
  if (needsDenial(point))
    yield `if this cluster checks ACLs, only super users can save and read the records that are removed from topic ${name}`;
}

function earlyText({ original, promoted, partitions, keptEnds }: SurveyedTopic): string | undefined {
  const counts = keptEnds.flatMap((end, partition) =>
    end > 0 ? end - (partitions[partition]?.target?.start ?? 0) : [],
  );
  const why = retainsLess({ original: promoted, copy: original }) ? 'does not retain as long' : 'has deleted';
  return counts.length === 0 ? undefined : `topic ${original.name} has ${offsetsText(counts)} that the source ${why}`;
}
