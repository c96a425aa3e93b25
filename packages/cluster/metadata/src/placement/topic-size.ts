import { RequestError } from '@moldau/base';

/** Replicas of a forked or restored topic. One batch creates it, which must fit into a log entry (16 MiB). */
const TOPIC_REPLICAS_MAX = 150_000;

/** Returns why a topic is too large to be created from partition manifests; undefined if it is not. */
export function topicSizeProblem(topic: {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
}): RequestError | undefined {
  const replicas = topic.partitions * topic.replicationFactor;
  if (replicas <= TOPIC_REPLICAS_MAX) return undefined;
  const message = `Topic ${topic.name} would begin with ${replicas} replicas; the maximum is ${TOPIC_REPLICAS_MAX}. Begin with a lower replication factor, or restore into fewer brokers.`;
  return new RequestError('POLICY_VIOLATION', message);
}
