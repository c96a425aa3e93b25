/** The refusals of deletions. The nodes that delete and the previews both ask for them. */
import { listValue, RequestError } from '@moldau/base';
import { isInternalTopic } from '../topic-name.ts';

/** Returns why a topic cannot be deleted. */
export function topicDeletionProblem(topic: string): RequestError | undefined {
  if (!isInternalTopic(topic)) return undefined;
  return new RequestError(
    'INVALID_TOPIC_EXCEPTION',
    `Brokers store their own state in ${topic}. It cannot be deleted.`,
  );
}

/**
 * Returns why the oldest records of a topic cannot be deleted.
 *
 * @param inForce returns undefined for a config that is not known, which refuses nothing
 */
export function recordDeletionProblem(
  topic: string,
  inForce: (config: string) => string | undefined,
): RequestError | undefined {
  if (isInternalTopic(topic))
    return new RequestError(
      'INVALID_TOPIC_EXCEPTION',
      `${topic} holds internal state of the brokers, which delete its records themselves`,
    );
  const keyIndex = inForce('key.index') ?? 'none';
  if (keyIndex !== 'none')
    return new RequestError(
      'POLICY_VIOLATION',
      `topic ${topic} has key.index=${keyIndex}, so its records are deleted only by key; append a tombstone for each key`,
    );
  const policies = listValue(inForce('cleanup.policy') ?? 'delete');
  if (policies.includes('delete')) return undefined;
  const message =
    policies.length === 0
      ? `topic ${topic} has an empty cleanup.policy, so it keeps all records; first set cleanup.policy=delete`
      : `topic ${topic} is only compacted: records are removed when newer ones have the same key; or set cleanup.policy=compact,delete`;
  return new RequestError('POLICY_VIOLATION', message);
}
