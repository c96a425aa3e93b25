import { enforce, type PartitionId, RequestError, type TopicId } from '@moldau/base';
import type { ProducerInfo } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import { notLedHere } from '../leadership.ts';
import type { RequestContext } from '../request-context.ts';

/** Returns the producers that this broker's replica remembers, also if it follows (KIP-664). @throws RequestError */
export function describeProducers(
  context: RequestContext,
  access: Access,
  at: { readonly topicId: TopicId; readonly partition: PartitionId },
): ProducerInfo[] {
  enforce(access.topicIdRejection('describeProducers', at.topicId));
  const replica = context.partition(at.topicId, at.partition);
  if (replica === undefined) {
    const { code, message } = notLedHere(context, at);
    throw new RequestError(code, message);
  }
  return replica.log.producers.map(({ lastAppendMs, transactionStart, ...producer }) => ({
    ...producer,
    lastTimestamp: lastAppendMs,
    transactionStartOffset: transactionStart,
  }));
}
