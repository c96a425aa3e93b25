import type { Denial } from '@moldau/base';
import { type ClusterImage, topicByName } from '@moldau/metadata';
import type { Access } from './access.ts';

/** Decides about deleting a topic by name. A caller that may describe the topic learns when it does not exist. */
export function topicDeletionRejection(access: Access, image: ClusterImage, name: string): Denial | undefined {
  if (access.allows('deleteTopic', name)) return undefined;
  if (access.allows('describeTopic', name) && topicByName(image, name) === undefined)
    return { code: 'UNKNOWN_TOPIC_OR_PARTITION', message: 'There is no such topic. Check the name.' };
  return access.rejection('deleteTopic', name);
}
