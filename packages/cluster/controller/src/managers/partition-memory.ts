/** Keeps new partitions within what the heaps of the nodes hold, because a node must load all of its own to start. */
import { type NodeId, RequestError } from '@moldau/base';
import { type ClusterImage, HEAP_BYTES_DEFAULT, isInternalTopic } from '@moldau/metadata';
import { withRecords } from './configs.ts';
import type { Decision, DecisionContext } from './decision.ts';

/** Heap of a controller for a topic or a partition. A controller keeps little else, so they may take half of it. */
const ENTRY_BYTES = 1_000;
/** Heap of a broker for one of its replicas. They may take a quarter of it. */
const REPLICA_BYTES = 6_000;

/** Returns the decision, unless it adds partitions of users beyond a budget. @throws RequestError */
export function withinPartitionMemory<Response>(
  image: ClusterImage,
  decision: Decision<Response>,
  { heapBytes = HEAP_BYTES_DEFAULT, heapBytesOf }: DecisionContext,
): Decision<Response> {
  const added = decision.records.flatMap(({ record }) => (record?.kind === 'partition' ? record.value : []));
  if (added.length === 0) return decision;
  const { topics } = withRecords(image, decision.records);
  const ofUsers = added.filter(({ topicId }) => !isInternalTopic(topics.get(topicId)?.name ?? ''));
  if (ofUsers.length === 0) return decision;
  const counts = new Map<NodeId, number>();
  let entryCount = 0;
  for (const { partitions } of topics.values()) {
    entryCount += 1 + partitions.length;
    for (const { replicas } of partitions)
      for (const { brokerId } of replicas) counts.set(brokerId, (counts.get(brokerId) ?? 0) + 1);
  }
  const entriesMax = Math.floor(heapBytes / 2 / ENTRY_BYTES);
  if (entryCount > entriesMax)
    throw refusal(
      `The cluster would have ${entryCount} topics and partitions, and half of the controller's heap holds ${entriesMax}`,
      'give the controllers more memory',
    );
  for (const brokerId of new Set(ofUsers.flatMap(({ replicas }) => replicas.map((each) => each.brokerId)))) {
    const [count = 0, countMax] = [
      counts.get(brokerId),
      Math.floor((heapBytesOf?.(brokerId) ?? Infinity) / 4 / REPLICA_BYTES),
    ];
    if (count > countMax)
      throw refusal(
        `Broker ${brokerId} would have ${count} replicas, and a quarter of its heap holds ${countMax}`,
        'give it more memory, or add brokers',
      );
  }
  return decision;
}

function refusal(cause: string, toDo: string): RequestError {
  return new RequestError('POLICY_VIOLATION', `${cause}. Delete topics, or ${toDo}.`);
}
