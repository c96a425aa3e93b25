import type { PartitionId, TopicId } from '@moldau/base';
import type { ProducerInfo } from '@moldau/proto';
import { type Access, enforce } from '../authorization/access.ts';
import { ledPartition } from './leadership.ts';
import type { RequestContext } from './request-context.ts';

/** Returns the producers that the leader of a partition remembers. @throws RequestError */
export function describeProducers(
  context: RequestContext,
  access: Access,
  at: { readonly topicId: TopicId; readonly partition: PartitionId },
): ProducerInfo[] {
  enforce(access.topicIdRefusal('describeProducers', at.topicId));
  return ledPartition(context, at).log.producers.map(({ lastAppendMs, transactionStart, ...producer }) => ({
    ...producer,
    lastTimestamp: lastAppendMs,
    transactionStartOffset: transactionStart,
  }));
}
