import type { PartitionId, TopicId } from '@moldau/base';
import { hasReplica, topicByName } from '@moldau/metadata';
import type { KafkaContext } from './kafka-context.ts';

/** Poll interval, in ms. Opening a log takes a few milliseconds. */
const LOOK_EVERY_MS = 5;
/** Maximum wait, in ms. The leader may have failed. A client that sends a request too early gets a retriable error. */
const SERVED_WAIT_MS_MAX = 1_000;

/**
 * Waits until new partitions are served, as far as this broker can tell: the ones it leads, and the ones it follows as
 * soon as their leaders replicate to it. Clients write to a new topic at once, and a producer with acks=0 would not
 * even learn that the leader is not ready.
 */
export async function awaitServed(context: KafkaContext, topics: readonly string[]): Promise<void> {
  const { requests, timers } = context;
  const missing = topics.flatMap((name) => replicasHere(context, name));
  const deadlineMs = requests.clock.nowMs() + SERVED_WAIT_MS_MAX;
  for (;;) {
    while (missing.length > 0 && isServed(context, missing.at(-1))) missing.pop();
    if (missing.length === 0 || requests.clock.nowMs() >= deadlineMs) return;
    await new Promise<void>((resolve) => {
      timers.after(LOOK_EVERY_MS, resolve);
    });
  }
}

interface ReplicaHere {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
}

function replicasHere({ requests }: KafkaContext, name: string): ReplicaHere[] {
  const topic = topicByName(requests.image(), name);
  if (topic === undefined) return [];
  return topic.partitions.flatMap((state, partition) =>
    hasReplica(state, requests.nodeId) ? [{ topicId: topic.topicId, partition }] : [],
  );
}

function isServed({ requests }: KafkaContext, replica: ReplicaHere | undefined): boolean {
  if (replica === undefined) return true;
  return requests.partition(replica.topicId, replica.partition)?.servesReads('any replica') ?? false;
}
