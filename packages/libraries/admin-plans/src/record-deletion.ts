/** The refusals and the loss of a deletion of the oldest records. */
import { counted } from '@moldau/base';
import { type Client, MoldauError, type PartitionName, type TopicDescription } from '@moldau/client';
import { describedConfigs } from '@moldau/client/parts';
import { recordDeletionProblem } from '@moldau/metadata';
import type { Call } from './call.ts';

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
): Promise<readonly TopicDescription[]> {
  const topics = await client.admin().describeTopics(names, call);
  for (const { name } of topics) {
    const configs = await describedConfigs(client, name, call);
    const problem = recordDeletionProblem(name, (config) => configs?.[config]);
    if (problem !== undefined) throw new MoldauError(problem.code, problem.message, { topic: name });
  }
  return topics;
}

/** Returns the sentences on what is lost. @param period such as `, from X to Y` */
export function recordLossText(
  deletions: readonly (PartitionName & { readonly records: bigint })[],
  period = '',
): string {
  const going = deletions.filter(({ records }) => records > 0n);
  if (going.length === 0) return 'there are no records to delete';
  const records = going.reduce((sum, each) => sum + each.records, 0n);
  const topics = [...new Set(going.map(({ topic }) => topic))].join(', ');
  // Markers of transactions have offsets too.
  const what = `up to ${counted(records, 'record')} of ${counted(going.length, 'partition')} of ${topics}`;
  return `this deletes ${what}${period}. This cannot be undone: only earlier restore points and forks keep these records`;
}
