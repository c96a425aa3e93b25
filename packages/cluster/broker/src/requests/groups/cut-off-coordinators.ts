// A broker that is cut off hears of no election. So it sends clients away from the coordinators that may be replaced.
import { OFFSETS_TOPIC, partitionForKey, TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import { type PartitionState, topicByName } from '@moldau/metadata';
import type { RequestContext } from '../request-context.ts';

export const CUT_OFF_MESSAGE =
  'this broker is cut off from the cluster and does not know the coordinator; use another broker';

const TOPICS = { group: OFFSETS_TOPIC, transaction: TRANSACTIONS_TOPIC } as const;

export type CutOffView = Pick<RequestContext, 'image' | 'peerSilence'>;

type Kind = 'group' | 'transaction';

/** Whether another broker should name the coordinator of this group or transactional id. */
export function doubtsCoordinator(context: CutOffView, kind: Kind, key: string): boolean {
  const state = partitionOfKey(context, kind, key);
  return state !== undefined && context.peerSilence.doubtsLeader(state);
}

/**
 * Waits for a response that depends on the other members of a group. Returns undefined once the group may have another
 * coordinator: they join there, and a Kafka client would wait here until their sessions end.
 */
export function whileCoordinator<T>(
  context: CutOffView,
  groupId: string,
  response: Promise<T>,
): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const unwatch = context.peerSilence.watch(() => {
      const state = partitionOfKey(context, 'group', groupId);
      if (state !== undefined && context.peerSilence.hasSilentSuccessor(state)) resolve(undefined);
    });
    response.finally(unwatch).then(resolve, reject);
  });
}

function partitionOfKey({ image }: CutOffView, kind: Kind, key: string): PartitionState | undefined {
  const partitions = topicByName(image(), TOPICS[kind])?.partitions;
  return partitions?.[partitionForKey(key, partitions.length)];
}
