/**
 * Finds the groups and topics that hold the state of a queue, a stream application or a service. A change by hand would
 * repeat or lose its work, so it is refused, and the refusal names the command of the owner.
 */
import { listValue, plumbingOwner, SINK_OFFSET_PREFIX, STREAMS_OFFSET_PREFIX, unreachable } from '@moldau/base';
import { type Admin, MoldauError } from '@moldau/client';
import { topicOfResentGroup } from '@moldau/records';
import { scheduleTopicOf } from '@moldau/schedules';
import { type Call, ifTold } from './call.ts';
import { toldConfigs } from './told-configs.ts';

export interface StateOwner {
  readonly kind:
    | 'queue'
    | 'dead-letters'
    | 'failed-jobs'
    | 'streams'
    | 'connector'
    | 'connect'
    | 'registry'
    | 'mirror'
    | 'gateway'
    | 'console';
  /** Of the queue, the dead-letter topic, the application or the group of workers; otherwise empty. */
  readonly name: string;
  /** For `failed-jobs`: the topic that has them. */
  readonly topic?: string;
}

/** A group or topic that somebody is about to reset, empty or delete. */
interface Target {
  readonly type: 'group' | 'topic';
  readonly name: string;
}

/** What tells the owner of a consumer group. */
interface GroupMarks {
  readonly groupId: string;
  readonly partitions: readonly { readonly metadata: string }[];
}

const SCHEDULES_SUFFIX = scheduleTopicOf('');

/** @throws MoldauError POLICY_VIOLATION if it has an owner */
export async function refuseOwned(admin: Admin, { type, name }: Target, call: Call): Promise<void> {
  await refuseAnyOwned(admin, type, [name], call);
}

/** The number of requests does not grow with that of the topics. @throws MoldauError POLICY_VIOLATION if one has an owner */
export async function refuseAnyOwned(
  admin: Admin,
  type: Target['type'],
  names: readonly string[],
  call: Call,
): Promise<void> {
  const owners = type === 'topic' ? await findTopicOwners(admin, names, call) : undefined;
  for (const name of new Set(names))
    refuse({ type, name }, owners === undefined ? await findGroupOwner(admin, name, call) : owners.get(name));
}

/** For a command that deletes the letters of a topic. @throws MoldauError POLICY_VIOLATION if it holds other state */
export async function refuseOwnedAsLetters(admin: Admin, name: string, call: Call): Promise<void> {
  const owner = (await findTopicOwners(admin, [name], call)).get(name);
  if (owner?.kind !== 'failed-jobs') refuse({ type: 'topic', name }, owner);
}

/**
 * For a consumer that is about to join a group: its commits would move the owner's offsets, and erase their mark. It
 * takes no job from a queue of that name, so one request is enough.
 *
 * @throws MoldauError POLICY_VIOLATION
 */
export async function refuseJoiningOwned(admin: Admin, name: string, call: Call): Promise<void> {
  const partitions = (await ifTold(admin.listGroupOffsets(name, call))) ?? [];
  refuse({ type: 'group', name }, groupOwner({ groupId: name, partitions }));
}

function refuse({ type, name }: Target, owner: StateOwner | undefined): void {
  if (owner === undefined) return;
  const message = `${type} ${name} ${ownerText(owner)}. To change it all the same, add --allow-internal to the command, or allow_internal=true to the query`;
  throw new MoldauError('POLICY_VIOLATION', message);
}

/** Returns the owner of a consumer group; undefined for one of a user. */
export function groupOwner({ groupId, partitions }: GroupMarks): StateOwner | undefined {
  const letterTopic = topicOfResentGroup(groupId);
  if (letterTopic !== undefined) return { kind: 'dead-letters', name: letterTopic };
  const isMarked = (prefix: string): boolean => partitions.some(({ metadata }) => metadata.startsWith(prefix));
  if (isMarked(STREAMS_OFFSET_PREFIX)) return { kind: 'streams', name: groupId };
  return isMarked(SINK_OFFSET_PREFIX) ? { kind: 'connector', name: '' } : undefined;
}

/** Says what a group or topic holds, and how that is changed. The subject of the sentence is left out. */
export function ownerText({ kind, name, topic }: StateOwner): string {
  switch (kind) {
    case 'queue':
      return `belongs to the queue ${name}: use moldau queue purge ${name}, or moldau queue delete ${name}`;
    case 'dead-letters':
      return `remembers which letters of ${name} were sent back, so that no job runs twice: use moldau dead-letter resend ${name}, or moldau dead-letter discard ${name}`;
    case 'failed-jobs':
      return `holds the failed jobs of the queue ${name}, and goes only after that queue: use moldau dead-letter resend ${topic}, or moldau dead-letter discard ${topic}`;
    case 'streams':
      return `belongs to the state of the stream application ${name}, which would count records twice or never: use moldau streams reset ${name}`;
    case 'connector':
      return 'holds the offsets of a sink connector: use moldau connect offsets';
    case 'connect':
      return `holds the connectors of the workers ${name}: use moldau connect delete, or moldau connect offsets`;
    case 'registry':
      return 'holds the schemas of the registry, without which no record of theirs can be read: use moldau schema delete';
    case 'mirror':
      return 'holds the mirrors into this cluster: use moldau mirror delete';
    case 'gateway':
      return 'holds the idempotency keys of the gateways, which expire by themselves';
    case 'console':
      return 'holds the sign-ins of the consoles: end them on the page Sessions';
    default:
      return unreachable(kind);
  }
}

async function findGroupOwner(admin: Admin, name: string, call: Call): Promise<StateOwner | undefined> {
  const group = await ifTold(admin.describeGroup(name, call));
  if (group !== undefined) return groupOwner(group);
  return (await declaredQueues(admin, [name], call)).has(name) ? { kind: 'queue', name } : undefined;
}

/** A topic that several queues may read is a user's. Only the topic with the name of its queue belongs to it. */
async function findTopicOwners(
  admin: Admin,
  topics: readonly string[],
  call: Call,
): Promise<ReadonlyMap<string, StateOwner | undefined>> {
  const configOf = await readWithSiblings(admin, topics, call);
  const queueOfSchedules = (topic: string): string =>
    topic.endsWith(SCHEDULES_SUFFIX) ? topic.slice(0, -SCHEDULES_SUFFIX.length) : '';
  const takesLetters = (topic: string): boolean => configOf(topic, 'errors.deadletterqueue.group.enable') === 'true';
  const queues = await declaredQueues(
    admin,
    topics.map(queueOfSchedules).filter((name) => name !== ''),
    call,
  );
  const senders = topics.some(takesLetters) ? await queuesByLetterTopic(admin, call) : undefined;
  const ownerOf = (topic: string): StateOwner | undefined => {
    const owner = plumbingOwner(topic, configOf);
    // The brokers guard their own topics, and the other reserved names are copies that a mirror has saved for its user.
    if (owner !== undefined) return owner.kind === 'reserved' ? undefined : { kind: owner.kind, name: owner.name };
    if (listValue(configOf(topic, 'queue.groups') ?? '').includes(topic)) return { kind: 'queue', name: topic };
    const sender = takesLetters(topic) ? senders?.get(topic) : undefined;
    if (sender !== undefined) return { kind: 'failed-jobs', name: sender, topic };
    const name = queueOfSchedules(topic);
    return queues.has(name) ? { kind: 'queue', name } : undefined;
  };
  return new Map(topics.map((topic) => [topic, ownerOf(topic)]));
}

/** Reads the configs of the topics, and in a few more rounds those of the siblings for which {@link plumbingOwner} asks. */
async function readWithSiblings(admin: Admin, topics: readonly string[], call: Call) {
  const known = new Map<string, ReadonlyMap<string, string> | undefined>();
  const configOf = (name: string, config: string): string | undefined => known.get(name)?.get(config);
  const wanted = new Set(topics);
  const noting = (name: string, config: string): string | undefined => {
    if (!known.has(name)) wanted.add(name);
    return configOf(name, config);
  };
  while (wanted.size > 0) {
    const told = await toldConfigs(admin, 'topic', [...wanted], call);
    for (const name of wanted) known.set(name, told.get(name));
    wanted.clear();
    for (const topic of topics) plumbingOwner(topic, noting);
  }
  return configOf;
}

async function declaredQueues(admin: Admin, names: readonly string[], call: Call): Promise<ReadonlySet<string>> {
  const queues = names.length === 0 ? [] : await ifTold(admin.describeQueues(names, call));
  return new Set(queues?.flatMap(({ groupId, declaredTopics }) => (declaredTopics.length > 0 ? groupId : [])));
}

/** A queue's former dead-letter topic, and that of a deleted queue, get no more letters, and belong to nobody. */
async function queuesByLetterTopic(admin: Admin, call: Call): Promise<ReadonlyMap<string | undefined, string>> {
  const names = (await ifTold(admin.describeQueues('all', call)))?.map(({ groupId }) => groupId) ?? [];
  // Of several queues with one topic, the first is named.
  const configs = await toldConfigs(admin, 'group', names.toReversed(), call);
  return new Map(Array.from(configs, ([name, each]) => [each.get('errors.deadletterqueue.topic.name'), name]));
}
