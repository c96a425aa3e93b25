import type { Denial } from '@moldau/base';
import type { SharePartitionKey } from '@moldau/coordinators';
import type { Access } from '../broker-view.ts';

/** Decides whether a member may take or acknowledge records. It is asked again before each delivery. */
export function shareDenial(access: Access, { groupId, topicId }: SharePartitionKey): Denial | undefined {
  return access.rejection('joinGroup', groupId) ?? access.topicIdRejection('consume', topicId);
}
