import { type ErrorCode, errorCodeFromNumber, NO_ERROR, RequestError } from '@moldau/base';
import { topicConfig } from '@moldau/metadata';
import { AlterConfigsRequest, ConfigChange, ControllerService } from '@moldau/proto';
import type { BrokerView } from '../broker-view.ts';

/** Removes a group that is being deleted from `queue.groups` of all topics. Returns GROUP_ID_NOT_FOUND if none lists it. */
export async function releaseQueue(broker: BrokerView, groupId: string): Promise<ErrorCode | undefined> {
  const image = broker.image();
  const change = { resourceType: 'topic', name: 'queue.groups', value: groupId, listChange: 'subtract' } as const;
  const changes = [...image.topics.values()]
    .filter(({ name }) => topicConfig(image, name).queueGroups.includes(groupId))
    .map(({ name }) => ConfigChange.create({ ...change, resourceName: name }));
  if (changes.length === 0) return 'GROUP_ID_NOT_FOUND';
  try {
    const request = AlterConfigsRequest.create({ changes });
    const { outcomes } = await broker.changeMetadata(ControllerService.alterConfigs, request);
    return outcomes
      .flatMap(({ errorCode }) => (errorCode === NO_ERROR ? [] : errorCodeFromNumber(errorCode)))
      .find((code) => code !== 'UNKNOWN_TOPIC_OR_PARTITION');
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    // Clients repeat the deletion of a group after this code, but not after those of a missing controller.
    return 'COORDINATOR_NOT_AVAILABLE';
  }
}
