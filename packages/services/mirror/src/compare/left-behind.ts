import { counted } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { EARLIEST, partitionKey } from '@moldau/client/parts';
import type { MirrorLink, MirrorProblem } from '@moldau/proto';
import type { Call, Clusters } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import { movedTopics } from '../cluster/link-scope.ts';
import { configOf, isCopy, partitionsOf, sourceTopics, targetTopics, withConfigs } from '../cluster/topics.ts';
import { findLateWrites } from './late-writes.ts';

/** Finds the records of the source under names that have moved, which no copier will bring. @throws MoldauError */
export async function findLeftBehind(clusters: Clusters, link: MirrorLink, call: Call): Promise<MirrorProblem[]> {
  return [...(await findLateWrites(clusters, link, call)), ...(await findUncopied(clusters, link, call))];
}

async function findUncopied({ source, target }: Clusters, link: MirrorLink, call: Call): Promise<MirrorProblem[]> {
  const [isWhole, moved] = [link.state === 'failed-over', movedTopics(link)];
  if (!isWhole && moved.size === 0) return [];
  const copied = new Set(link.failoverPoints.map(({ sourceTopicId }) => sourceTopicId));
  const all = await sourceTopics(source, link, call);
  const topics = all.filter(({ name, topicId }) => !copied.has(topicId) && (isWhole || moved.has(name)));
  if (topics.length === 0) return [];
  // A failback makes copies in the source. The next failover closes the topics here.
  const isReversed =
    isWhole &&
    ((await withConfigs(source, all, call)).some((topic) => isCopy(topic, link)) ||
      (await targetTopics(target, link, call)).some((topic) => configOf(topic, 'mirror.link') === link.name));
  if (isReversed) return [];
  const { ends: starts } = await endOffsets(source, topics, call, () => EARLIEST);
  const { ends } = await endOffsets(source, topics, call);
  return topics.flatMap((topic) => {
    let count = 0;
    for (const key of partitionsOf(topic).map(partitionKey)) {
      const [start, end] = [starts.get(key), ends.get(key)];
      if (start === undefined || end === undefined)
        throw new MoldauError('LEADER_NOT_AVAILABLE', `${key} has no leader that answers in the source`);
      count += end - start;
    }
    const message = `the source has ${counted(count, 'offset')} in this topic, which has no copy and gets none after its failover. Export them there with moldau consume, and move its producers here`;
    return count > 0 ? { topic: topic.name, message } : [];
  });
}
