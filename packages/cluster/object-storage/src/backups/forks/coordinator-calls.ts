import { NO_LEADER, type NodeId, type PartitionId, RequestError, RpcError, type UnaryMethod } from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import { type ClusterImage, topicByName } from '@moldau/metadata';

/** Timeout of a call to a coordinator. It exceeds the coordinator's own waits for metadata and for transactions. */
const COORDINATOR_TIMEOUT_MS = 2000;

/**
 * Returns the partitions of an internal topic, grouped by their leader. The map is empty if the topic has not been
 * created yet.
 */
export function partitionsByLeader(image: ClusterImage, topic: string): Map<NodeId, PartitionId[]> {
  const byLeader = Map.groupBy(topicByName(image, topic)?.partitions ?? [], ({ leader }) => leader);
  return new Map([...byLeader].map(([leader, states]) => [leader, states.map(({ partition }) => partition)]));
}

/**
 * Sends a request to the group, share group or transaction coordinators on one broker. A failure is returned, not
 * thrown, since many brokers are called and most failures are temporary.
 */
export async function callCoordinator<Request, Response>(
  channels: BrokerChannels,
  brokerId: NodeId,
  method: UnaryMethod<Request, Response>,
  request: Request,
): Promise<Response | RequestError> {
  const channel = brokerId === NO_LEADER ? undefined : channels.to(brokerId);
  if (channel === undefined)
    return new RequestError(
      'COORDINATOR_NOT_AVAILABLE',
      'a partition of a group or transaction coordinator has no leader',
    );
  try {
    return await channel.call(method, request, { timeoutMs: COORDINATOR_TIMEOUT_MS });
  } catch (cause) {
    if (cause instanceof RequestError) return cause;
    if (!(cause instanceof RpcError)) throw cause;
    const message = `the coordinator on broker ${brokerId} did not answer (${cause.message})`;
    return new RequestError('COORDINATOR_NOT_AVAILABLE', message, { cause });
  }
}
