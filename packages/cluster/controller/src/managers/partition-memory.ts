/** Keeps new partitions within what the heaps of the nodes hold, because a node must load all of its own to start. */
import { type NodeId, RequestError } from '@moldau/base';
import { type ClusterImage, HEAP_PERCENTS, isInternalTopic, shareBytes } from '@moldau/metadata';
import { withRecords } from './configs.ts';
import type { Decision, DecisionContext } from './decision.ts';
import { imageShares } from './metadata-budget.ts';

/** Heap for a topic or a partition. A broker has only its entry in the image. */
const ENTRY_BYTES = { controller: 1_000, broker: 500 };
/** Heap of a broker for one of its replicas. */
const REPLICA_BYTES = 6_000;

/** Returns the decision, unless it adds partitions of users beyond a budget. @throws RequestError */
export function withinPartitionMemory<Response>(
  image: ClusterImage,
  decision: Decision<Response>,
  context: DecisionContext,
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
  for (const { role, owner, bytes } of imageShares(image, 'topics and partitions', context)) {
    const entriesMax = Math.floor(bytes / ENTRY_BYTES[role]);
    if (entryCount > entriesMax)
      throw refusal(
        `The cluster would have ${entryCount} topics and partitions, and their share of the heap of ${owner} holds ${entriesMax}`,
        `give the ${role}s more memory`,
      );
  }
  for (const brokerId of new Set(ofUsers.flatMap(({ replicas }) => replicas.map((each) => each.brokerId)))) {
    const [count = 0, countMax] = [
      counts.get(brokerId),
      Math.floor(
        shareBytes(context.heapBytesOf?.(brokerId) ?? Infinity, HEAP_PERCENTS.broker.replicas) / REPLICA_BYTES,
      ),
    ];
    if (count > countMax)
      throw refusal(
        `Broker ${brokerId} would have ${count} replicas, and their share of its heap holds ${countMax}`,
        'give it more memory, or add brokers',
      );
  }
  return decision;
}

function refusal(cause: string, toDo: string): RequestError {
  return new RequestError('POLICY_VIOLATION', `${cause}. Delete topics, or ${toDo}.`);
}
