import { type ErrorCode, errorCodeFromNumber, NO_ERROR, RequestError } from '@moldau/base';
import { allowsQueueRecords, type TopicImage, topicByName, topicsOfQueue } from '@moldau/metadata';
import { AlterConfigsRequest, ConfigChange, ControllerService } from '@moldau/proto';
import type { BrokerView } from '../broker-view.ts';

/** Ends the declaration of a group that is being deleted. Returns GROUP_ID_NOT_FOUND if no topic lists it. */
export async function releaseQueue(broker: BrokerView, name: string): Promise<ErrorCode | undefined> {
  const image = broker.image();
  const topics = topicsOfQueue(image, name).flatMap((topic) => topicByName(image, topic) ?? []);
  if (topics.length === 0) return 'GROUP_ID_NOT_FOUND';
  try {
    if (!allowsQueueRecords(image.features)) return await unlist(broker, name, topics);
    for (const topic of topics) {
      const ends = await broker.states.queueEnds(topic);
      await broker.changeMetadata(ControllerService.deleteQueue, { name, topicId: topic.topicId, ends });
    }
    return undefined;
  } catch (err) {
    if (!(err instanceof RequestError)) throw err;
    broker.logger.warn('a queue was not deleted', { queue: name, err });
    // Clients repeat the deletion of a group after this code, but not after those of a missing controller or leader.
    return 'COORDINATOR_NOT_AVAILABLE';
  }
}

/** Removes the queue from `queue.groups`. @throws RequestError */
async function unlist(
  broker: BrokerView,
  value: string,
  topics: readonly TopicImage[],
): Promise<ErrorCode | undefined> {
  const change = { resourceType: 'topic', name: 'queue.groups', value, listChange: 'subtract' } as const;
  const changes = topics.map(({ name }) => ConfigChange.create({ ...change, resourceName: name }));
  const request = AlterConfigsRequest.create({ changes });
  const { outcomes } = await broker.changeMetadata(ControllerService.alterConfigs, request);
  return outcomes
    .flatMap(({ errorCode }) => (errorCode === NO_ERROR ? [] : errorCodeFromNumber(errorCode)))
    .find((code) => code !== 'UNKNOWN_TOPIC_OR_PARTITION');
}
