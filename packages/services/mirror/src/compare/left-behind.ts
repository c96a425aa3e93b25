import { counted } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { partitionKey } from '@moldau/client/parts';
import type { MirrorLink, MirrorProblem } from '@moldau/proto';
import type { Call, Clusters } from '../cluster/call.ts';
import { movedTopics } from '../cluster/link-scope.ts';
import { configOf, inSource, isCopy, withConfigs } from '../cluster/topics.ts';
import { HIDDEN } from './judgement.ts';
import { compareSides } from './sides.ts';

/** Finds the records of the source under names that have moved, which no copier will bring. @throws MoldauError */
export async function findLeftBehind(
  clusters: Clusters,
  { link, skipsHidden }: { readonly link: MirrorLink; readonly skipsHidden: boolean },
  call: Call,
): Promise<MirrorProblem[]> {
  const [isWhole, moved, points] = [link.state === 'failed-over', movedTopics(link), link.failoverPoints];
  if (!isWhole && points.length === 0) return [];
  const moves = (topic: string): boolean => isWhole || moved.has(topic);
  const { source, target, partitions } = await compareSides(clusters, { link, points, moves, skipsHidden }, call);
  const unseen = new Set(partitions.filter(({ relation }) => relation === 'unseen').map(({ topic }) => topic));
  const message = `${HIDDEN}, so the source may have records beyond the failover point`;
  const hidden = points.flatMap(({ topic }) => (unseen.has(topic) ? { topic, message } : []));
  const counts = new Map<string, number>();
  for (const each of partitions.filter(({ topic }) => !unseen.has(topic))) {
    if (each.missingOffsets === undefined)
      throw new MoldauError('LEADER_NOT_AVAILABLE', `${partitionKey(each)}: ${each.unknown}`);
    if (each.missingOffsets > 0) counts.set(each.topic, (counts.get(each.topic) ?? 0) + each.missingOffsets);
  }
  if (counts.size === 0) return hidden;
  // After a failback the originals grow as copies. The next failover moves the producers back, and closes the topics here.
  const originals = await withConfigs(clusters.source, source?.topics ?? [], call);
  const closers = new Map(target.topics.map((topic) => [topic.name, configOf(topic, 'mirror.link')]));
  const isReversed =
    isWhole && (originals.some((topic) => isCopy(topic, link)) || [...closers.values()].includes(link.name));
  const copyIds = new Map(points.map(({ sourceTopicId, topicId }) => [sourceTopicId, topicId]));
  const left = originals.flatMap((original) => {
    const [topic, count, copyId] = [original.name, counts.get(original.name), copyIds.get(original.topicId)];
    if (count === undefined) return [];
    if (copyId === undefined) return isReversed ? [] : { topic, message: uncopiedText(count) };
    return closers.get(topic) === '' && inSource(original).topicId !== copyId
      ? { topic, message: lateText(count) }
      : [];
  });
  return [...left, ...hidden];
}

function uncopiedText(count: number): string {
  return `the source has ${counted(count, 'offset')} in this topic, which has no copy and gets none after its failover. Export them there with moldau consume, and move its producers here`;
}

function lateText(count: number): string {
  return `the topic has moved here, but the source has ${counted(count, 'offset')} beyond the failover point. The mirror does not copy them. If that number grows, a producer still writes to the source: move it here`;
}
