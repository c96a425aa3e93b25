/** Finds the parts of a queue by its name. The brokers accept any name, so a mistyped one must be caught here. */
import { conflictText } from '@moldau/base';
import {
  type Admin,
  type Client,
  type JobChange,
  type JobName,
  MoldauError,
  type QueueDescription,
  type Schedules,
} from '@moldau/client';
import type { Call } from './call.ts';

/** @throws MoldauError GROUP_ID_NOT_FOUND, or why the queue or its topics are not known */
export async function findQueue(admin: Admin, name: string, call: Call): Promise<QueueDescription> {
  const failures: MoldauError[] = [];
  const [queue] = await admin.describeQueues([name], { ...call, onPartial: (error) => void failures.push(error) });
  // A part of a declared queue already tells its topic.
  if (queue !== undefined && (failures.length === 0 || queue.declaredTopics.length > 0)) return queue;
  throw failures[0] ?? noQueue(name);
}

export function topicsOf({ partitions }: QueueDescription): string[] {
  return [...new Set(partitions.map(({ topic }) => topic))];
}

/** Returns the topic with the jobs. A share group with several needs `chosen`. @throws MoldauError INVALID_ARGUMENT */
export function topicOfQueue(queue: QueueDescription, chosen: string | undefined): string {
  const all = topicsOf(queue);
  const [topic, another] = all.filter((each) => each === (chosen ?? each));
  if (topic !== undefined && another === undefined) return topic;
  const rest = chosen === undefined ? ': name one of these topics' : `, not ${chosen}`;
  throw new MoldauError('INVALID_ARGUMENT', `queue ${queue.groupId} reads ${all.join(', ')}${rest}`);
}

/** Returns the schedules of a declared queue, and the topic of their jobs. @throws MoldauError */
export async function findSchedules(
  client: Client,
  name: string,
  call: Call,
): Promise<{ readonly schedules: Schedules; readonly queue: QueueDescription; readonly topic: string }> {
  const queue = await findQueue(client.admin(), name, call);
  const [topic] = queue.declaredTopics;
  if (topic !== undefined) return { schedules: client.schedules(name), queue, topic };
  throw new MoldauError(
    'RESOURCE_NOT_FOUND',
    `queue ${name} cannot have schedules: it is not declared with defineQueue`,
  );
}

/** Returns why a job was not cancelled or run. */
export function jobRefusal(
  { group, id }: JobName,
  outcome: Exclude<JobChange['outcome'], 'changed'>,
): { readonly code: string; readonly message: string } {
  return {
    running: { code: 'JOB_RUNNING', message: `job ${id} is running already, and goes on` },
    finished: { code: 'JOB_FINISHED', message: `job ${id} is finished: it was done, given up or cancelled` },
    held: { code: 'JOB_HELD', message: `job ${id} waits for an earlier job of its key: run or cancel that one first` },
    unknown: { code: 'JOB_NOT_FOUND', message: `queue ${group} has no unfinished job ${id}` },
  }[outcome];
}

export function noQueue(name: string): MoldauError {
  const message = `there is no queue ${name} that you may see: a queue appears with its first worker, and a declared one also with its first job`;
  return new MoldauError('GROUP_ID_NOT_FOUND', message);
}

export function noSchedule({ queue, name }: Readonly<Record<'queue' | 'name', string>>): MoldauError {
  return new MoldauError('RESOURCE_NOT_FOUND', `queue ${queue} has no schedule ${name}: check its name`);
}

export function changedSchedule(name: string): MoldauError {
  return new MoldauError('CONFLICT', conflictText(`schedule ${name}`, 'it has other times or another job'));
}
