import { counted } from '@moldau/base';
import { partitionKey } from '@moldau/client/parts';
import type { MirrorLink, MirrorProblem } from '@moldau/proto';
import type { Call, Clusters } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import { configOf, inSource, partitionsOf, sourceTopics, targetTopics, withConfigs } from '../cluster/topics.ts';

/** Finds the moved topics that go on beyond their failover point in the source. @throws MoldauError */
export async function findLateWrites(
  { source, target }: Clusters,
  link: MirrorLink,
  call: Call,
): Promise<MirrorProblem[]> {
  if (link.failoverPoints.length === 0) return [];
  const points = new Map(link.failoverPoints.map((point) => [point.sourceTopicId, point.endOffsets]));
  const originals = (await sourceTopics(source, link, call)).filter(({ topicId }) => points.has(topicId));
  const { ends, failure } = await endOffsets(source, originals, call);
  if (failure !== undefined) throw failure;
  const counts = new Map<string, number>();
  for (const at of originals.flatMap(partitionsOf)) {
    const count = (ends.get(partitionKey(at)) ?? 0) - (points.get(at.topicId)?.[at.partition] ?? 0);
    if (count > 0) counts.set(at.topic, (counts.get(at.topic) ?? 0) + count);
  }
  const grown = originals.filter(({ name }) => counts.has(name));
  if (grown.length === 0) return [];
  const moved = new Set(link.failoverPoints.map(({ topicId }) => topicId));
  // After a failback the original grows as a copy. The next failover moves the producers back, and closes the topic here.
  const open = (await targetTopics(target, link, call)).filter((topic) => configOf(topic, 'mirror.link') === '');
  const active = new Set(open.map(({ name }) => name));
  return (await withConfigs(source, grown, call))
    .filter((topic) => active.has(topic.name) && !moved.has(inSource(topic).topicId))
    .map(({ name }) => ({
      topic: name,
      message: `the topic has moved here, but the source has ${counted(counts.get(name) ?? 0, 'offset')} beyond the failover point. The mirror does not copy them. If that number grows, a producer still writes to the source: move it here`,
    }));
}
