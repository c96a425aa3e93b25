import type { AbortSignalLike } from '@moldau/base';
import type { Admin } from '../../admin/admin.ts';
import type { TopicDescription } from '../../admin/calls/admin-types.ts';
import { createInternalTopics } from '../../admin/setup/internal-topics.ts';
import { MoldauError, unlessError } from '../../core/base/errors.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';

/** A caller reads one of these partitions, and so about this part of all replies. */
export const REPLY_PARTITIONS = 8;

/** A caller reads its reply as soon as it is written. The time of the broker keeps a worker's clock out of retention. */
const CONFIGS = {
  'cleanup.policy': 'delete',
  'retention.ms': '300000',
  'segment.ms': '300000',
  'message.timestamp.type': 'LogAppendTime',
};

/** Returns the topic with the results of a queue's requests. No job can name another one. */
export function replyTopicOf(queue: string): string {
  return `${queue}.replies`;
}

/** Creates the topic unless it exists, with as many replicas as the topic of the jobs has. @throws MoldauError */
export async function ensureReplyTopic(
  { source, admin }: { readonly source: ClientParts; readonly admin: Admin },
  { queue, jobs }: { readonly queue: string; readonly jobs: TopicDescription | undefined },
  signal: AbortSignalLike,
): Promise<void> {
  const name = replyTopicOf(queue);
  const [found] = (await unlessError('UNKNOWN_TOPIC_OR_PARTITION', admin.describeTopics([name], { signal }))) ?? [];
  if (found !== undefined) {
    if (found.partitions.length >= REPLY_PARTITIONS) return;
    const message = `topic ${name} needs ${REPLY_PARTITIONS} partitions for the replies: delete it, or rename the queue if the topic has another use`;
    throw new MoldauError('INVALID_CONFIG', message, { topic: name });
  }
  const first = jobs?.partitions[0];
  const replicationFactor = first && first.replicas.length - first.addingReplicas.length;
  const topic = { name, partitions: REPLY_PARTITIONS, replicationFactor, configs: CONFIGS };
  await createInternalTopics({ ports: source.ports, admin: () => admin }, [topic], { signal });
}
