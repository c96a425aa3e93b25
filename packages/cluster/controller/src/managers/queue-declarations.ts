/** Stores and ends the declarations of queues (docs/design/queues.md#declarations). */

import { QUEUE_RULE_RANGES, RequestError, topicNameProblem } from '@moldau/base';
import {
  type ClusterImage,
  checkMirrorGuard,
  deadLetterTopicProblem,
  declaredQueue,
  groupConfigValue,
  queueRecord,
  queueRecordsOf,
  shareGroupConfig,
  type TopicImage,
  topicById,
  topicConfig,
  topicConfigValue,
  topicsOfQueue,
} from '@moldau/metadata';
import {
  ConfigChange,
  DeclareQueueRequest,
  type DeclareQueueResponse,
  type DeleteQueueRequest,
  type DeleteQueueResponse,
  type MetadataRecord,
  QueueRecord,
  QueueRules,
  type QueueStart,
  type StoreQueueRequest,
} from '@moldau/proto';
import { configRecords, withRecords } from './configs.ts';
import type { Decision } from './decision.ts';
import { keyIndexProblem } from './key-indexes.ts';
import { declaredElsewhere, LIMITS, missingConfigs, requiredConfigs } from './queue-configs.ts';
import { GROUP_ID_LENGTH_MAX, queueProblem } from './queues.ts';
import { isSameConfig } from './required-configs.ts';

/** How many earlier versions of a program are recognized. */
const FORMER_RULES_MAX = 16;
/** Maximum number of a topic's records. Above it, the queue that was deleted first is forgotten. */
const RECORDS_MAX = 256;
const NO_RULES = QueueRules.create({});

/** @throws RequestError */
export function storeQueue(image: ClusterImage, request: StoreQueueRequest): Decision<DeclareQueueResponse> {
  const { declaration = DeclareQueueRequest.create({}), topicId, ends } = request;
  const { name, copy, validateOnly } = declaration;
  const topic = topicOf(image, topicId);
  checkMirrorGuard(image, declaration.guard);
  checkDeclaration(name, (copy ?? declaration).rules ?? NO_RULES);
  const record = copy ? copied(image, topic, { ...copy, name, topicId }) : declared(image, topic, declaration, ends);
  const records = recordsOf(image, record);
  // A mirror copies the configs of the dead-letter topic with that topic.
  const changes = configChanges(image, topic.name, record).filter((each) => !copy || isOwn(each, topic.name));
  if (copy?.isDeleted) changes.push(...unusedGroupConfigs(image, topic.name, name));
  if (copy === undefined) checkRights(image, { topic: topic.name, record, changes }, request.alterableTopics);
  records.push(...configRecords(changes));
  const after = withRecords(image, records);
  const inForce = (config: string): string => topicConfigValue(after, topic.name, config);
  const problem = keyIndexProblem(topic.name, inForce) ?? queueProblem(topic.name, inForce);
  if (problem !== undefined) throw problem;
  const created = declaredQueue(image, topic.name, name) === undefined;
  return { records: validateOnly ? [] : records, respond: (metadataOffset) => ({ metadataOffset, record, created }) };
}

/** @throws RequestError */
export function deleteQueue(image: ClusterImage, request: DeleteQueueRequest): Decision<DeleteQueueResponse> {
  const { name, topicId, ends } = request;
  const topic = topicOf(image, topicId);
  const { queueGroups } = topicConfig(image, topic.name);
  const respond = (metadataOffset: number): DeleteQueueResponse => ({ metadataOffset });
  if (!queueGroups.includes(name)) return { records: [], respond };
  checkEnds(topic, ends);
  const record = QueueRecord.create({ name, topicId, starts: ends, isDeleted: true });
  return {
    records: [...recordsOf(image, record), ...configRecords(configChanges(image, topic.name, record))],
    respond,
  };
}

/** Returns the record after a declaration. @throws RequestError */
function declared(
  image: ClusterImage,
  topic: TopicImage,
  { name, rules = NO_RULES, mode, startsAtEnd, isTopicNew }: DeclareQueueRequest,
  ends: readonly QueueStart[],
): QueueRecord {
  const queue = declaredQueue(image, topic.name, name);
  const before = queueRecordsOf(image, topic.name).find((each) => each.name === name);
  checkDeadLetterTopic(image, topic, rules.deadLetterTopic);
  if (before !== undefined && queue?.isStored) {
    // A sender changes no queue of 0.2. But the configs of a group outlast its topic, so a faster client
    // may have taken a new queue for one.
    const current =
      !before.keepsFailed && (isTopicNew || mode !== 'create') ? { ...before, keepsFailed: true } : before;
    return mode === 'create' ? current : changed(image, current, rules, mode);
  }
  const other = topicsOfQueue(image, name).find((each) => !queue || declaredQueue(image, each, name)?.isStored);
  if (other !== undefined) throw declaredElsewhere({ name, topic: other });
  // A client of 0.2 sets the dead-letter topic before it lists the queue.
  const isNew = queue === undefined || isTopicNew || shareGroupConfig(image, name).deadLetterTopic === '';
  if (queue === undefined) checkEnds(topic, ends);
  if (queue === undefined && topicConfig(image, topic.name).mirrorState === 'mirroring') {
    const message = `Topic ${topic.name} is the copy of a mirror, which has only the queues of its source. Declare the queue there, read the copy with a consumer, or fail over first.`;
    throw new RequestError('POLICY_VIOLATION', message);
  }
  const starts =
    queue?.starts ??
    ends.map((end, partition) => {
      const offset = startsAtEnd ? end.offset : Math.min(end.offset, before?.starts[partition]?.offset ?? 0);
      return { ...end, offset };
    });
  const keepsFailed = isNew || mode !== 'create';
  const deadLetterTopic = isNew ? undefined : replacedLetterTopic(image, name, rules);
  const formerRules = deadLetterTopic === undefined ? [] : [{ ...NO_RULES, deadLetterTopic }];
  return QueueRecord.create({ name, topicId: topic.topicId, rules, formerRules, starts, keepsFailed });
}

function changed(
  image: ClusterImage,
  before: QueueRecord,
  given: QueueRules,
  mode: DeclareQueueRequest['mode'],
): QueueRecord {
  const { rules: old = NO_RULES, formerRules } = before;
  if (mode !== 'replace' && old.isFixed) return before;
  if (mode === 'advance' && formerRules.some((former) => includes(former, given))) return before;
  const rules = {
    ...(mode === 'replace' ? { ...NO_RULES, deadLetterTopic: old.deadLetterTopic } : old),
    ...stated(given),
  };
  if (includes(old, rules) && includes(rules, old)) return before;
  const former = { ...old, deadLetterTopic: old.deadLetterTopic ?? replacedLetterTopic(image, before.name, rules) };
  return { ...before, rules, formerRules: bounded(image, rules, [former, ...formerRules]) };
}

/** Returns the dead-letter topic in the configs of a group, if these rules name another. It may have failed jobs. */
function replacedLetterTopic(image: ClusterImage, group: string, rules: QueueRules): string | undefined {
  const configured = shareGroupConfig(image, group).deadLetterTopic;
  return configured === '' || configured === (rules.deadLetterTopic ?? configured) ? undefined : configured;
}

/** Drops the oldest rules above the limit, but not the last that name a dead-letter topic: it may have failed jobs. @throws RequestError */
function bounded(image: ClusterImage, rules: QueueRules, former: readonly QueueRules[]): readonly QueueRules[] {
  if (former.length <= FORMER_RULES_MAX) return former;
  const topics = former.map(({ deadLetterTopic = '' }) => deadLetterTopic);
  const spare = topics.findLastIndex(
    (topic, at) => topics.indexOf(topic) < at || topic === rules.deadLetterTopic || !image.topicIds.has(topic),
  );
  if (spare >= 0) return former.toSpliced(spare, 1);
  throw invalid(
    `A queue has at most ${FORMER_RULES_MAX} former dead-letter topics. Delete one, such as ${topics.at(-1)}.`,
  );
}

function stated(rules: QueueRules): Partial<QueueRules> {
  return Object.fromEntries(Object.entries(rules).filter(([, value]) => value !== undefined));
}

function includes(whole: QueueRules, part: QueueRules): boolean {
  const values = new Map(Object.entries(whole));
  return Object.entries(stated(part)).every(([rule, value]) => values.get(rule) === value);
}

/** @throws RequestError */
function copied(image: ClusterImage, { name, partitions }: TopicImage, record: QueueRecord): QueueRecord {
  if (topicConfig(image, name).mirrorState === 'none')
    throw new RequestError('POLICY_VIOLATION', `Topic ${name} is no copy of a mirror. Declare the queue itself.`);
  // The configs of its group would replace those of this cluster's own queue.
  const other = topicsOfQueue(image, record.name).find(
    (each) => topicConfig(image, each).mirrorState === 'none' && declaredQueue(image, each, record.name)?.isStored,
  );
  if (other !== undefined && !record.isDeleted) throw declaredElsewhere({ name: record.name, topic: other });
  if (record.starts.length > partitions.length || record.formerRules.length > FORMER_RULES_MAX)
    throw invalid(`The copy of queue ${record.name} has too many partitions or former rules. Check topic ${name}.`);
  return record;
}

/** Returns what stores a record and makes room for it. @throws RequestError */
function recordsOf(image: ClusterImage, record: QueueRecord): MetadataRecord[] {
  const all = image.queues.get(record.topicId) ?? [];
  if (all.includes(record)) return [];
  if (all.length < RECORDS_MAX || all.some(({ name }) => name === record.name)) return [queueRecord(record)];
  const oldest = all.find(({ isDeleted }) => isDeleted);
  if (oldest === undefined) throw invalid(`A topic has at most ${RECORDS_MAX} declarations. Delete a queue.`);
  return [queueRecord({ ...oldest, starts: [] }), queueRecord(record)];
}

/** Returns the changes that list or unlist the queue, remove the configs of the rules that it has lost, and set the others. */
function configChanges(image: ClusterImage, topic: string, record: QueueRecord): ConfigChange[] {
  const { queueGroups } = topicConfig(image, topic);
  const after = withRecords(image, [queueRecord(record)]);
  const required = queueRecordsOf(after, topic).flatMap((each) => requiredConfigs(after, { topic, record: each }));
  const before = queueRecordsOf(image, topic).find(({ name }) => name === record.name);
  // A former dead-letter topic keeps its configs, and with them its failed jobs.
  const lost = (before ? requiredConfigs(image, { topic, record: before }) : [])
    .filter((each) => !each.isMinimum && isOwn(each, topic))
    .filter((each) => !required.some((other) => isSameConfig(each, other)))
    .map((each) => ({ ...each, value: undefined }));
  // The next queue of this name must not inherit the limits. A worker that is left running still needs the other configs.
  const others = queueGroups.filter((each) => each !== record.name);
  if (record.isDeleted) return [listing(topic, others), ...lost.filter(({ name }) => LIMITS.test(name))];
  return [
    ...(queueGroups.includes(record.name) ? [] : [listing(topic, [...queueGroups, record.name])]),
    ...lost,
    ...missingConfigs(after, { topic, record }),
  ];
}

/**
 * Returns the changes that remove what a copied declaration has set on its group besides the limits. The mirror may not know
 * these configs. A copy has no workers, and the mirror sets those again that the source has kept.
 */
function unusedGroupConfigs(image: ClusterImage, topic: string, name: string): ConfigChange[] {
  const record = queueRecordsOf(image, topic).find((each) => each.name === name && !each.isDeleted);
  if (record === undefined || topicsOfQueue(image, name).some((each) => each !== topic)) return [];
  return requiredConfigs(image, { topic, record })
    .filter((each) => each.resourceType === 'group' && !LIMITS.test(each.name))
    .filter((each) => groupConfigValue(image, name, each.name) === each.value)
    .map((each) => ({ ...each, value: undefined }));
}

function isOwn({ resourceType, resourceName }: ConfigChange, topic: string): boolean {
  return resourceType === 'group' || resourceName === topic;
}

function listing(resourceName: string, groups: readonly string[]): ConfigChange {
  const value = groups.join(',') || undefined;
  return ConfigChange.create({ resourceType: 'topic', resourceName, name: 'queue.groups', value });
}

/** The limit of bytes counts as a config of the topic, because it decides when the producers are refused. @throws RequestError */
function checkRights(
  image: ClusterImage,
  {
    topic,
    record,
    changes,
  }: { readonly topic: string; readonly record: QueueRecord; readonly changes: ConfigChange[] },
  alterable: readonly string[],
): void {
  const topics = changes.flatMap(({ resourceType, resourceName }) => (resourceType === 'topic' ? resourceName : []));
  const maxBytes = record.rules?.maxBytes ?? Number(topicConfigValue(image, topic, 'queue.max.bytes'));
  if (maxBytes !== declaredQueue(image, topic, record.name)?.maxBytes) topics.push(topic);
  const denied = topics.find((each) => !alterable.includes(each));
  if (denied === undefined) return;
  const message = `The declaration of queue ${record.name} changes the configs of topic ${denied}. That needs the permission alter-configs on it.`;
  throw new RequestError('TOPIC_AUTHORIZATION_FAILED', message);
}

/** @throws RequestError */
function topicOf(image: ClusterImage, topicId: string): TopicImage {
  const topic = topicById(image, topicId);
  if (topic !== undefined) return topic;
  throw new RequestError('UNKNOWN_TOPIC_OR_PARTITION', 'The topic of the queue was deleted. Create it again.');
}

function checkEnds({ name, partitions }: TopicImage, ends: readonly QueueStart[]): void {
  if (ends.length !== partitions.length)
    throw new RequestError('LEADER_NOT_AVAILABLE', `Topic ${name} has just changed. Try again.`);
}

function checkDeclaration(name: string, rules: QueueRules): void {
  if (name === '' || name.length > GROUP_ID_LENGTH_MAX || name.includes(',') || name !== name.trim())
    throw invalid(`The name of a queue has 1 to ${GROUP_ID_LENGTH_MAX} characters, no comma and no space at its ends.`);
  const values = new Map<string, unknown>(Object.entries(rules));
  for (const [rule, { min, max }] of Object.entries(QUEUE_RULE_RANGES)) {
    const value = Number(values.get(rule) ?? min);
    if (value < min || value > max)
      throw invalid(`${rule} of queue ${name} must be from ${min} to ${max}, not ${value}.`);
  }
  const problem = rules.deadLetterTopic === undefined ? undefined : topicNameProblem(rules.deadLetterTopic);
  if (problem !== undefined) throw invalid(`The dead-letter topic of queue ${name} is not valid. ${problem}`);
}

function checkDeadLetterTopic(image: ClusterImage, source: TopicImage, name: string | undefined): void {
  if (name === undefined) return;
  const problem = name === source.name ? 'the queue reads it' : deadLetterTopicProblem(image, name, false);
  if (problem !== undefined) throw invalid(`Topic ${name} cannot take dead letters: ${problem}. Choose another one.`);
}

function invalid(message: string): RequestError {
  return new RequestError('INVALID_REQUEST', message);
}
