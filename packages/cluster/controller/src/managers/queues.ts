/** The rules for topics with declared queues. */
import { listValue, RequestError } from '@moldau/base';
import { type ClusterImage, isInternalTopic, topicConfig, topicConfigValue } from '@moldau/metadata';
import type { ConfigChange } from '@moldau/proto';
import { affectedTopics } from './affected-topics.ts';

/** Maximum length of a group id, the same as in the group coordinator. */
export const GROUP_ID_LENGTH_MAX = 4096;
/** Maximum number of declared queues of a topic. Each replica reads the state of each one for its retention. */
const QUEUE_GROUPS_MAX = 32;

/** Returns why a topic cannot have its `queue.groups` beside its other configs. */
export function queueProblem(topic: string, inForce: (config: string) => string): RequestError | undefined {
  const groups = listValue(inForce('queue.groups'));
  if (groups.length === 0) return undefined;
  if (isInternalTopic(topic))
    return invalid(`${topic} holds internal state of the brokers. Declare the queue on another topic.`);
  if (groups.length > QUEUE_GROUPS_MAX)
    return invalid(
      `queue.groups of ${topic} would have ${groups.length} groups, and the limit is ${QUEUE_GROUPS_MAX}. Delete a group, or use another topic.`,
    );
  if (groups.some(({ length }) => length === 0 || length > GROUP_ID_LENGTH_MAX))
    return invalid(`A group id has 1 to ${GROUP_ID_LENGTH_MAX} characters. Check queue.groups of ${topic}.`);
  if (!listValue(inForce('cleanup.policy')).includes('compact')) return undefined;
  return invalid(
    `Topic ${topic} cannot have both queue.groups and compaction, which would remove jobs that wait. Read a compacted topic with a consumer, or set cleanup.policy=delete on the topic.`,
  );
}

/** Returns why changes of configs would harm a declared queue. A default of the cluster concerns all topics. */
export function changedQueueProblem(
  { before, after }: Readonly<Record<'before' | 'after', ClusterImage>>,
  changes: readonly ConfigChange[],
): RequestError | undefined {
  const relevant = changes.filter(
    ({ resourceType, name }) => resourceType === 'topic' || name.endsWith('cleanup.policy'),
  );
  for (const { name: topic } of affectedTopics(after, relevant)) {
    const { queueGroups, isTiered } = topicConfig(after, topic);
    if (queueGroups.length === 0) continue;
    const old = topicConfig(before, topic);
    if (!isTiered && old.isTiered && (old.localRetentionMs >= 0 || old.localRetentionBytes >= 0))
      return invalid(
        `Topic ${topic} has declared queues, whose waiting jobs may be only in the bucket. To end its tiering, first remove all limits of its retention, and wait until the replicas have downloaded its records.`,
      );
    const problem = queueProblem(topic, (config) => topicConfigValue(after, topic, config));
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function invalid(message: string): RequestError {
  return new RequestError('INVALID_CONFIG', message);
}
