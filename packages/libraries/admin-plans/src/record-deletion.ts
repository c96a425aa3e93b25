/** The refusals and the loss of a deletion of the oldest records. */
import { counted, listValue } from '@moldau/base';
import { type Client, MoldauError, type PartitionName, type TopicDescription } from '@moldau/client';
import { describedConfigs } from '@moldau/client/parts';
import { recordDeletionProblem } from '@moldau/metadata';
import type { Call } from './call.ts';

/** A topic whose oldest records may be deleted. */
export interface TopicWithQueues extends TopicDescription {
  /** Those that are declared on it, as far as the caller may see. */
  readonly queues: readonly string[];
}

/**
 * Describes the topics, or refuses as their leaders would. Call it before any offset is read, so that the offsets
 * cannot belong to an earlier topic than the ids do.
 *
 * @throws MoldauError
 */
export async function topicsForRecordDeletion(
  client: Client,
  names: readonly string[],
  call: Call,
): Promise<readonly TopicWithQueues[]> {
  const topics: TopicWithQueues[] = [];
  for (const topic of await client.admin().describeTopics(names, call)) {
    const { name } = topic;
    const configs = await describedConfigs(client, name, call);
    const problem = recordDeletionProblem(name, (config) => configs?.[config]);
    if (problem !== undefined) throw new MoldauError(problem.code, problem.message, { topic: name });
    topics.push({ ...topic, queues: listValue(configs?.['queue.groups'] ?? '') });
  }
  return topics;
}

/** Returns words such as `the queues a, b`. */
export function queuesText(queues: readonly string[]): string {
  const names = [...new Set(queues)];
  return `the ${names.length > 1 ? 'queues' : 'queue'} ${names.join(', ')}`;
}

/** Returns the sentences on what is lost. @param period such as `, from X to Y` */
export function recordLossText(
  described: readonly TopicWithQueues[],
  deletions: readonly (PartitionName & { readonly records: bigint })[],
  period = '',
): string {
  const going = deletions.filter(({ records }) => records > 0n);
  if (going.length === 0) return 'there are no records to delete';
  const records = going.reduce((sum, each) => sum + each.records, 0n);
  const topics = new Set(going.map(({ topic }) => topic));
  const queues = described.flatMap((each) => (topics.has(each.name) ? each.queues : []));
  const jobs = queues.length === 0 ? '' : `. The unfinished jobs among them will not run in ${queuesText(queues)}`;
  // Markers of transactions have offsets too.
  const what = `up to ${counted(records, 'record')} of ${counted(going.length, 'partition')} of ${[...topics].join(', ')}`;
  return `this deletes ${what}${period}${jobs}. This cannot be undone: only earlier restore points and forks keep these records`;
}
