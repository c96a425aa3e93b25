// An undeleted topic has a new id, like one that was created again. But a deletion takes the offsets of groups with it,
// and only an undelete brings them back. That proves nothing for the source of a stream, whose running task goes on in
// a new topic and commits there. The task of a table stops.
import type { AdminOptions, Client, CommittedOffset, TopicDescription } from '@moldau/client';
import { tagOf } from '../task/time-report.ts';
import type { Manifest } from './manifest.ts';
import { decodeMetadata } from './offset-metadata.ts';

type Source = Manifest['sources'][number];

/** Returns the manifest with the present ids of the tables' topics that were undeleted. @throws MoldauError */
export async function followUndeleted(
  client: Client,
  manifest: Manifest,
  now: {
    readonly topics: ReadonlyMap<string, { readonly topicId: string }>;
    readonly offsets: readonly CommittedOffset[];
  },
  options: AdminOptions = {},
): Promise<Manifest> {
  const changed = manifest.sources.flatMap(({ topic, topicId, isStream }) =>
    isStream || topicId === undefined || topicId === (now.topics.get(topic)?.topicId ?? topicId) ? [] : topic,
  );
  if (changed.length === 0) return manifest;
  const described = await client.admin().describeTopics(changed, options);
  const sources = manifest.sources.map((source) => {
    const topic = described.find(({ name }) => name === source.topic);
    return topic && isUndeleted(source, topic, now.offsets) ? { ...source, topicId: topic.topicId } : source;
  });
  return { ...manifest, sources };
}

function isUndeleted(
  { topic, topicId = '' }: Source,
  now: TopicDescription,
  offsets: readonly CommittedOffset[],
): boolean {
  const own = new Map(offsets.filter((each) => each.topic === topic).map((each) => [each.partition, each]));
  // A late commit or a tool can put the old offsets into a new topic. Its leader epochs begin with 0, unlike those of an
  // undeleted one.
  const continues = now.partitions.every(({ partition, leaderEpoch }) => {
    const { offset, metadata = '' } = own.get(partition) ?? {};
    return leaderEpoch > 0 && decodeMetadata(metadata).positions.get(tagOf(topicId)) === Number(offset);
  });
  return continues && [...own.values()].some(({ offset = 0n }) => offset > 0n);
}
