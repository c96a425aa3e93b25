import { queueRecordsOf, type TopicImage, topicConfig } from '@moldau/metadata';
import type { KnownDeclarations, QueueRecord, ShortEpoch } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import type { RequestContext } from '../request-context.ts';

/** Returns what a mirror needs to copy the declarations of these topics' queues; undefined if the cluster stores none. */
export function knownDeclarations(
  context: RequestContext,
  access: Access,
  asked: readonly TopicImage[],
): KnownDeclarations {
  const image = context.image();
  const topics = asked
    .filter(({ name }) => access.allows('describeTopicConfigs', name))
    .map(({ name, topicId, partitions }) => ({
      topicId,
      records: queueRecordsOf(image, name),
      listed: topicConfig(image, name).queueGroups,
      leaderEpochs: partitions.map(({ leaderEpoch }) => leaderEpoch),
    }));
  const shortEpochs = topics.flatMap(({ records }) => records.flatMap((record) => shortEpochsOf(context, record)));
  return { metadataOffset: image.offset, topics, shortEpochs };
}

function shortEpochsOf(context: RequestContext, { topicId, starts }: QueueRecord): ShortEpoch[] {
  return starts.flatMap(({ historyEnd, leaderEpoch }, partition) => {
    const replica = context.partition(topicId, partition);
    if (replica?.leader === undefined) return [];
    const endOffset = replica.log.epochs.endOffsetFor(leaderEpoch)?.endOffset ?? replica.log.endOffset;
    return endOffset < historyEnd ? { topicId, partition, leaderEpoch, endOffset } : [];
  });
}
