import { counted } from '@moldau/base';
import type { Admin } from '@moldau/client';
import type { Call } from './call.ts';
import { type QueueState, stateOfQueue } from './queue-state.ts';
import { findQueue, topicsOf } from './queues.ts';

/** What the purge of a queue cancels. */
interface QueuePurge {
  readonly queue: string;
  readonly topics: readonly string[];
  /** The waiting and delayed jobs at the time of the plan; null: a leader did not answer. */
  readonly jobs: number | null;
  readonly state: QueueState;
  /** Sentences for whoever confirms the purge. */
  readonly effects: readonly string[];
}

/** Changes nothing. @throws MoldauError */
export async function planQueuePurge(admin: Admin, name: string, call: Call): Promise<QueuePurge> {
  const queue = await findQueue(admin, name, call);
  const jobs = queue.counts === undefined ? null : queue.counts.waiting + queue.counts.delayed;
  const effects = [
    `${jobs === null ? 'An unknown number of jobs' : counted(jobs, 'waiting or delayed job')} will be cancelled.`,
    'Running jobs go on. Schedules, dead letters and other readers of the topic are not affected.',
  ];
  return { queue: name, topics: topicsOf(queue), jobs, state: await stateOfQueue(admin, queue, call), effects };
}

/** Jobs that were sent after the plan stay. @throws MoldauError, with CONFLICT if a topic was created again */
export async function purgeQueue(admin: Admin, group: string, { topics }: QueueState, call: Call): Promise<void> {
  for (const { name: topic, id: expectedTopicId, ends } of topics)
    await admin.purgeQueue({ group, topic, expectedTopicId, before: ends?.map(BigInt) }, call);
}
