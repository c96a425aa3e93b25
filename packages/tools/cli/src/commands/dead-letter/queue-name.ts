import { topicsOf } from '@moldau/admin-plans';
import { Gaps, queueConfigs } from '@moldau/gateway';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';

/**
 * Rejects the name of a queue, or of its topic, in place of a dead-letter topic: an empty list would say that no job
 * has failed. A caller who cannot see the queues gets no such advice.
 *
 * @throws CliError that names the dead-letter topics
 */
export async function rejectQueueName(context: Context, name: string): Promise<void> {
  const admin = await context.admin();
  const gaps = new Gaps(context.call);
  const queues = (await gaps.optional('queues', admin.describeQueues('all', gaps.partial('queues', [])))) ?? [];
  const isMeant = queues.map((queue) => [queue.groupId, ...queue.declaredTopics, ...topicsOf(queue)].includes(name));
  if (!isMeant.includes(true)) return;
  const configs = await gaps.optional(
    'configs',
    queueConfigs(
      { admin, call: gaps.call },
      queues.map(({ groupId }) => groupId),
    ),
  );
  const letterTopics = configs?.map(({ letterTopic }) => letterTopic) ?? [];
  const meant = [...new Set(letterTopics.filter((topic, at) => topic !== null && isMeant[at]))];
  // Workers may also read a dead-letter topic.
  if (meant.length === 0 || letterTopics.includes(name)) return;
  throw usageError(
    `${name} is not a dead-letter topic: its failed jobs go to ${meant.join(', ')}`,
    `npx moldau dead-letter list ${meant[0]}`,
  );
}
