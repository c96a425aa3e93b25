import { counted, topicNameProblem } from '@moldau/base';
import { type Admin, type Client, MoldauError } from '@moldau/client';
import { checkScheduleTopic, unlessError } from '@moldau/client/parts';
import { type Call, unlessRejected } from './call.ts';
import { checkNoNewJobs, type QueueState, stateOfQueue } from './queue-state.ts';
import { findQueue, topicsOf } from './queues.ts';

/** What the deletion of a queue removes and leaves. */
interface QueueDeletion {
  readonly queue: string;
  /** They stay. */
  readonly topics: readonly string[];
  /** null: a leader did not answer. */
  readonly unfinishedJobs: number | null;
  /** It is deleted; null if the queue has none. */
  readonly scheduleTopic: string | null;
  readonly state: QueueState;
  /** Sentences for whoever confirms the deletion. */
  readonly effects: readonly string[];
}

/**
 * Changes nothing.
 *
 * @param expected the state of an earlier plan
 * @throws MoldauError NON_EMPTY_GROUP while the queue has workers; CONFLICT
 */
export async function planQueueDeletion(
  client: Client,
  name: string,
  call: Call,
  expected?: QueueState,
): Promise<QueueDeletion> {
  const queue = await findQueue(client.admin(), name, call);
  if (queue.partitions.some(({ counts }) => (counts?.workers ?? 0) > 0))
    throw new MoldauError('NON_EMPTY_GROUP', `queue ${name} has workers: stop them first`);
  const isDeclared = queue.declaredTopics.length > 0;
  const scheduleTopic = isDeclared ? await scheduleTopicOf(client, name) : null;
  const namesake = await unlessError('GROUP_ID_NOT_FOUND', client.admin().describeGroup(name, call));
  if (namesake !== undefined) {
    const message = `a consumer group has the id of queue ${name}, and the brokers would delete it instead: remove it first with moldau group delete ${name}`;
    throw new MoldauError('INVALID_REQUEST', message);
  }
  const state = await stateOfQueue(client.admin(), queue, call);
  if (expected !== undefined) checkNoNewJobs(name, { expected, present: state });
  const [unfinishedJobs, topics] = [state.jobs, topicsOf(queue)];
  const effects = [
    `${unfinishedJobs === null ? 'An unknown number of unfinished jobs' : counted(unfinishedJobs, 'unfinished job')} will not run.`,
    scheduleTopic !== null && `Its schedules go with the topic ${scheduleTopic}.`,
    `The records stay in ${topics.join(', ')} until retention deletes them. Dead letters and the group's configs stay too${queue.isPaused ? ', and so does the pause' : ''}.`,
    isDeclared &&
      'A program that declares the queue again gets only the records that follow the deletion, and none of its stored limits.',
  ].filter((effect) => effect !== false);
  return { queue: name, topics, unfinishedJobs, scheduleTopic, state, effects };
}

/**
 * Deletes the group first, so that a queue whose deletion is refused keeps its schedules. Returns the error if only the
 * schedules stay.
 *
 * @throws MoldauError
 */
export async function deleteQueue(
  admin: Admin,
  { queue, scheduleTopic }: Omit<QueueDeletion, 'state'>,
  call: Call,
): Promise<{ readonly code: string; readonly message: string } | null> {
  await admin.deleteGroup(queue, call);
  if (scheduleTopic === null) return null;
  const failure = await unlessRejected(call, admin.deleteTopics([scheduleTopic], call));
  if (!(failure instanceof MoldauError)) return null;
  const message = `queue ${queue} is deleted, but its schedules are not (${failure.message}): delete the topic ${scheduleTopic}`;
  return { code: failure.code, message };
}

/** Returns null also for a topic that has the name but not the configs, because it is one of the user's own. */
async function scheduleTopicOf(client: Client, queue: string): Promise<string | null> {
  if (topicNameProblem(queue) !== undefined) return null;
  const { topic } = client.schedules(queue);
  if (topicNameProblem(topic) !== undefined) return null;
  const checked = checkScheduleTopic(client, queue).then(() => topic);
  return (await unlessError('INVALID_CONFIG', unlessError('UNKNOWN_TOPIC_OR_PARTITION', checked))) ?? null;
}
