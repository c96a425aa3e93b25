/** The configs that follow from the declarations of queues, and the rules that keep other requests from undoing them. */

import { getOrCreate, letterBytesMax, letterTopicsOf, RequestError } from '@moldau/base';
import {
  type ClusterImage,
  type ConfigResource,
  configResourceKey,
  declaredQueue,
  groupConfigValue,
  queueRecordsOf,
  topicById,
  topicConfig,
  topicConfigValue,
  topicsOfQueue,
} from '@moldau/metadata';
import { type ConfigChange, type QueueRecord, QueueRules } from '@moldau/proto';
import { keyIndexProblem } from './key-indexes.ts';
import { isSameConfig, isUnmet, type Requirement, requirements } from './required-configs.ts';

/** The configs of a queue's topic or group that only a request which names them changes. */
const OF_QUEUES = /^(queue|share|errors\.deadletterqueue)\./;
/** The configs that limit a queue. */
export const LIMITS: RegExp = /^(queue|share\.rate)\./;

const TAKES_LETTERS = 'errors.deadletterqueue.group.enable';

/** A queue with a stored declaration. */
interface StoredQueue {
  readonly topic: string;
  readonly record: QueueRecord;
}

/** Returns the configs that a declaration in the image needs. */
export function requiredConfigs(image: ClusterImage, { topic, record }: StoredQueue): Requirement[] {
  const { name, rules = QueueRules.create({}) } = record;
  const { isOrderedByKey, deadLetterTopic } = rules;
  // A topic has one window for all its queues.
  const idWindowMs = Math.max(...queueRecordsOf(image, topic).map((each) => each.rules?.idWindowMs ?? 0));
  const required = [
    ...requirements('group', name, {
      'share.auto.offset.reset': 'earliest',
      'share.isolation.level': 'read_committed',
      'share.order': isOrderedByKey === undefined ? undefined : isOrderedByKey ? 'key' : 'none',
      'share.delivery.count.limit': rules.deliveries && { min: rules.deliveries },
      'share.rate.limit': rules.rateLimit,
      'share.rate.window.ms': rules.rateWindowMs,
      'errors.deadletterqueue.topic.name': deadLetterTopic,
      'errors.deadletterqueue.copy.record.enable': deadLetterTopic && 'true',
    }),
    ...requirements('topic', topic, {
      'queue.id.window.ms': rules.idWindowMs && idWindowMs,
      // On a shared topic this config is the default of the other queues.
      'queue.max.bytes': name === topic ? rules.maxBytes : undefined,
    }),
  ];
  const letterTopics = letterTopicsOf(record).filter((each) => image.topicIds.has(each));
  return [...required, ...letterTopics.flatMap((each) => letterConfigs(image, { topic, record }, each))];
}

function letterConfigs(image: ClusterImage, { topic, record }: StoredQueue, deadLetterTopic: string): Requirement[] {
  const keeping = record.keepsFailed ? { 'retention.ms': -1, 'retention.bytes': -1, 'cleanup.policy': 'delete' } : {};
  // A former topic gets no more letters. Without its mark, an operator has released it, or it was created anew.
  if (deadLetterTopic !== record.rules?.deadLetterTopic)
    return topicConfigValue(image, deadLetterTopic, TAKES_LETTERS) === 'true'
      ? requirements('topic', deadLetterTopic, keeping)
      : [];
  return requirements('topic', deadLetterTopic, {
    [TAKES_LETTERS]: 'true',
    ...keeping,
    ...(record.keepsFailed && {
      'max.message.bytes': { min: letterBytesMax(topicConfig(image, topic).maxMessageBytes) },
    }),
  });
}

/** Returns the changes after which the configs agree with a declaration. */
export function missingConfigs(image: ClusterImage, queue: StoredQueue): Requirement[] {
  return requiredConfigs(image, queue).filter((each) => {
    const inForce = each.resourceType === 'group' ? groupConfigValue : topicConfigValue;
    return isUnmet(each, inForce(image, each.resourceName, each.name));
  });
}

/**
 * Returns the further configs of a new topic that queues have as their dead-letter topic. They replace a lower size limit.
 *
 * @throws RequestError if the topic's own configs would delete failed jobs
 */
export function newLetterConfigs(
  image: ClusterImage,
  topic: string,
  own: readonly Readonly<Record<'name' | 'value', string>>[],
): Record<'name' | 'value', string>[] {
  const added = new Map<string, string>();
  const ownValue = (config: string): string | undefined => own.find(({ name }) => name === config)?.value;
  for (const queue of queuesUsing(image, { type: 'topic', name: topic }))
    for (const required of letterConfigs(image, queue, topic)) {
      const { name, value = '', isMinimum } = required;
      const ofKeys = keyIndexProblem(topic, (config) => (config === name ? value : ownValue(config)));
      if (ofKeys !== undefined) throw ofKeys;
      const given = ownValue(name);
      if (!isUnmet(required, added.get(name) ?? given ?? topicConfigValue(image, topic, name))) continue;
      if (given !== undefined && !isMinimum) {
        const message = `Queue ${queue.record.name} needs ${name}=${value} for its failed jobs in ${topic}. Leave that config out.`;
        throw new RequestError('POLICY_VIOLATION', message);
      }
      added.set(name, value);
    }
  return [...added].map(([name, value]) => ({ name, value }));
}

/**
 * Returns the changes that keep the declarations true after a change of one resource, such as a default of the cluster.
 *
 * @throws RequestError if one of the asked changes contradicts a declaration
 */
export function queueChanges(
  after: ClusterImage,
  resource: ConfigResource,
  asked: readonly ConfigChange[],
): ConfigChange[] {
  const changes = queuesUsing(after, resource).flatMap((queue) => {
    const missing = missingConfigs(after, queue);
    const undone = missing.find((each) => asked.some((change) => isSameConfig(each, change)));
    if (undone === undefined) return missing;
    const { name, value, isMinimum, resourceType } = undone;
    const advice =
      resourceType === 'topic' && resource.name !== queue.topic
        ? 'It keeps its failed jobs here. Remove them with moldau dead-letter resend or discard.'
        : 'Change its declaration, in defineQueue or the cluster file.';
    const message = `Queue ${queue.record.name} needs ${name}=${value}${isMinimum ? ' or more' : ''}. ${advice}`;
    throw new RequestError('POLICY_VIOLATION', message);
  });
  // Queues may share a dead-letter topic. The last change of a config counts, so that must be the highest minimum.
  const rank = ({ isMinimum, value }: Requirement): number => (isMinimum ? Number(value) : 0);
  return changes.sort((left, right) => rank(left) - rank(right));
}

/** Returns those of these configs that stay when a request replaces all configs of the resource. */
export function keptForQueues(image: ClusterImage, resource: ConfigResource, configs: readonly string[]): string[] {
  const { type: resourceType, name: resourceName } = resource;
  const isOfQueue =
    resourceType === 'group'
      ? topicsOfQueue(image, resourceName).length > 0
      : resourceType === 'topic' && topicConfig(image, resourceName).queues.length > 0;
  const required = queuesUsing(image, resource).flatMap((queue) => requiredConfigs(image, queue));
  const isOfLetters = required.some((each) => isSameConfig(each, { resourceType, resourceName, name: 'retention.ms' }));
  return configs.filter(
    (name) =>
      (isOfLetters && name === TAKES_LETTERS) ||
      (isOfQueue && OF_QUEUES.test(name)) ||
      required.some((each) => isSameConfig(each, { resourceType, resourceName, name })),
  );
}

/** Returns why a config request cannot give a topic this `queue.groups`. The copy of a mirror follows its source. */
export function listingProblem(
  image: ClusterImage,
  topic: string,
  groups: readonly string[],
): RequestError | undefined {
  const { queues, queueGroups, mirrorState } = topicConfig(image, topic);
  if (mirrorState === 'mirroring') return undefined;
  // If several topics list a queue, all but one are copies.
  const removed = queues.find(
    ({ name, isStored }) => !groups.includes(name) && (isStored || topicsOfQueue(image, name).length === 1),
  );
  if (removed !== undefined) {
    const message = `Topic ${topic} keeps the jobs of queue ${removed.name}, so queue.groups must list it. To give them up, run moldau queue delete ${removed.name}.`;
    return new RequestError('POLICY_VIOLATION', message);
  }
  for (const name of groups.filter((each) => !queueGroups.includes(each))) {
    const own = topicsOfQueue(image, name).find((each) => declaredQueue(image, each, name)?.isStored);
    if (own !== undefined) return declaredElsewhere({ name, topic: own });
  }
  return undefined;
}

export function declaredElsewhere({ name, topic }: Readonly<Record<'name' | 'topic', string>>): RequestError {
  const message = `Queue ${name} belongs to topic ${topic}. Leave queue.groups out of a copy of that topic, and give another queue another name. To move the queue, first run moldau queue delete ${name}.`;
  return new RequestError('POLICY_VIOLATION', message);
}

/** Returns the queues that depend on the configs of a resource, but not the copies of a mirror. */
function queuesUsing(image: ClusterImage, resource: ConfigResource): StoredQueue[] {
  return (queuesByResource(image).get(configResourceKey(resource)) ?? []).filter(
    ({ topic, record }) =>
      topicConfig(image, topic).mirrorState !== 'mirroring' && declaredQueue(image, topic, record.name)?.isStored,
  );
}

/** The index for each state of the declarations, since one request may name many resources. */
const indexes = new WeakMap<ClusterImage['queues'], ReadonlyMap<string, readonly StoredQueue[]>>();

/** Returns all declarations, by the {@link configResourceKey} of each resource that they name. */
function queuesByResource(image: ClusterImage): ReadonlyMap<string, readonly StoredQueue[]> {
  const known = indexes.get(image.queues);
  if (known !== undefined) return known;
  const index = new Map<string, StoredQueue[]>();
  for (const record of [...image.queues.values()].flat()) {
    const topic = topicById(image, record.topicId)?.name ?? '';
    const resources: ConfigResource[] = [
      { type: 'cluster', name: '' },
      { type: 'group', name: record.name },
      ...Array.from(new Set([topic, ...letterTopicsOf(record)]), (name) => ({ type: 'topic', name }) as const),
    ];
    for (const resource of resources) getOrCreate(index, configResourceKey(resource), () => []).push({ topic, record });
  }
  indexes.set(image.queues, index);
  return index;
}
