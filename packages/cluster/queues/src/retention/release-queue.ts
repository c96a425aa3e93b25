import { type ErrorCode, RequestError } from '@moldau/base';
import { topicByName, topicsOfQueue } from '@moldau/metadata';
import { ControllerService } from '@moldau/proto';
import type { BrokerView } from '../broker-view.ts';

/** Ends the declaration of a group that is being deleted. Returns GROUP_ID_NOT_FOUND if no topic lists it. */
export async function releaseQueue(broker: BrokerView, name: string): Promise<ErrorCode | undefined> {
  const image = broker.image();
  const topics = topicsOfQueue(image, name).flatMap((topic) => topicByName(image, topic) ?? []);
  if (topics.length === 0) return 'GROUP_ID_NOT_FOUND';
  try {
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
