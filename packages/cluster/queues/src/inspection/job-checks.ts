import { RequestError, shortened } from '@moldau/base';
import type { SharePartitionKey, StoredRecords } from '@moldau/coordinators';
import { closedGroups, closesGroup } from '@moldau/metadata';
import type { BrokerView, Partition } from '../broker-view.ts';
import { NO_STATE } from '../state/declared-queues.ts';

/**
 * Returns the stored state of a queue without opening it. Undefined if the group has no jobs in the partition, because it has
 * started only in others.
 *
 * @throws RequestError GROUP_ID_NOT_FOUND if the group is no queue of the topic
 */
export async function storedQueue(
  { states }: BrokerView,
  key: SharePartitionKey,
  { topic, config, leaderEpoch, history }: Partition,
): Promise<StoredRecords | undefined> {
  const stored = await states.read(key, leaderEpoch, history.epochs.entries);
  if (stored.startOffset >= 0) return stored;
  if (config.queueGroups.includes(key.groupId)) return NO_STATE;
  if ((await states.list(key.groupId)).some(({ topicId }) => topicId === key.topicId)) return undefined;
  const message = `${shortened(key.groupId)} is not a declared queue of topic ${topic}, and none of its workers has read the topic; moldau group list shows the queues`;
  throw new RequestError('GROUP_ID_NOT_FOUND', message);
}

/** Refuses to change a queue whose state a mirror copies: the change would be lost, or stop the copying. @throws RequestError */
export function checkNotMirrored(broker: BrokerView, groupId: string, { topic, config }: Partition): void {
  if (config.mirrorState === 'mirroring')
    throw new RequestError(
      'POLICY_VIOLATION',
      `topic ${topic} is a read-only mirror; change the job in its source, or run moldau mirror failover`,
    );
  if (closesGroup(closedGroups(broker.image(), topic, 'queues'), groupId))
    throw new RequestError(
      'POLICY_VIOLATION',
      `queue ${shortened(groupId)} is closed because of a failover of its mirror; change the job in the cluster that takes over`,
    );
}
