/**
 * Finds the groups and topics that hold the state of a queue, a stream application or a service. A change by hand would
 * repeat or lose its work, so it is refused, and the refusal names the command of the owner.
 */
import { listValue, plumbingOwner, SINK_OFFSET_PREFIX, STREAMS_OFFSET_PREFIX, unreachable } from '@moldau/base';
import { type Admin, type GroupDescription, MoldauError } from '@moldau/client';
import { topicOfResentGroup } from '@moldau/records';
import { scheduleTopicOf } from '@moldau/schedules';
import { type Call, ifTold } from './call.ts';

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

const SCHEDULES_SUFFIX = scheduleTopicOf('');

/** @throws MoldauError POLICY_VIOLATION if it has an owner */
export async function refuseOwned(admin: Admin, target: Target, call: Call): Promise<void> {
  const owner = await (target.type === 'group' ? findGroupOwner : findTopicOwner)(admin, target.name, call);
  if (owner === undefined) return;
  const message = `${target.type} ${target.name} ${ownerText(owner)}. To change it all the same, add --allow-internal to the command, or allow_internal=true to the query`;
  throw new MoldauError('POLICY_VIOLATION', message);
}

/** Returns the owner of a consumer group; undefined for one of a user. */
export function groupOwner({ groupId, partitions }: GroupDescription): StateOwner | undefined {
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
  return group === undefined ? await findQueueOwner(admin, name, call) : groupOwner(group);
}

/** A topic that several queues may read is a user's. Only the topic with the name of its queue belongs to it. */
async function findTopicOwner(admin: Admin, topic: string, call: Call): Promise<StateOwner | undefined> {
  const known = new Map<string, ReadonlyMap<string, string>>();
  // The rule asks for the configs of a few siblings, each of which is read once.
  const wanted = new Set([topic]);
  const configOf = (name: string, config: string): string | undefined => {
    wanted.add(name);
    return known.get(name)?.get(config);
  };
  for (const name of wanted) {
    const [described] = (await ifTold(admin.describeConfigs([{ type: 'topic', name }], call))) ?? [];
    known.set(name, new Map(described?.entries.map((entry) => [entry.name, entry.value])));
    const owner = plumbingOwner(topic, configOf);
    // The brokers guard their own topics, and the other reserved names are copies that a mirror has saved for its user.
    if (owner !== undefined) return owner.kind === 'reserved' ? undefined : { kind: owner.kind, name: owner.name };
  }
  if (listValue(configOf(topic, 'queue.groups') ?? '').includes(topic)) return { kind: 'queue', name: topic };
  if (configOf(topic, 'errors.deadletterqueue.group.enable') === 'true')
    return await findLetterOwner(admin, topic, call);
  const queue = topic.endsWith(SCHEDULES_SUFFIX) ? topic.slice(0, -SCHEDULES_SUFFIX.length) : '';
  return queue === '' ? undefined : await findQueueOwner(admin, queue, call);
}

async function findQueueOwner(admin: Admin, name: string, call: Call): Promise<StateOwner | undefined> {
  const [queue] = (await ifTold(admin.describeQueues([name], call))) ?? [];
  return queue?.declaredTopics.length ? { kind: 'queue', name } : undefined;
}

/** A queue's former dead-letter topic, and that of a deleted queue, get no more letters, and belong to nobody. */
async function findLetterOwner(admin: Admin, topic: string, call: Call): Promise<StateOwner | undefined> {
  for (const { groupId: name } of (await ifTold(admin.describeQueues('all', call))) ?? []) {
    // Each group alone, so that one that is denied hides no other.
    const [described] = (await ifTold(admin.describeConfigs([{ type: 'group', name }], call))) ?? [];
    if (described?.entries.some((entry) => entry.name === 'errors.deadletterqueue.topic.name' && entry.value === topic))
      return { kind: 'failed-jobs', name, topic };
  }
  return undefined;
}
