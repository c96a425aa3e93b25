import { setTimeout as sleep } from 'node:timers/promises';
import type { TopicDescription } from '@moldau/client';
import { explain, usageError } from '../cli-error.ts';
import type { Context } from '../context.ts';

/** Within this time a new topic reaches every broker. A mistyped name should not wait longer. */
const TOPIC_NEWS_MS = 2_000;
const RETRY_MS = 100;

/**
 * Returns the topic. Retries for a short time, because a broker may not have received the metadata of a new topic yet.
 *
 * @throws MoldauError
 */
export async function findTopic(context: Context, name: string): Promise<TopicDescription> {
  const admin = await context.admin();
  const { signal, timeoutMs } = context.call;
  const deadlineMs = performance.now() + Math.min(timeoutMs, TOPIC_NEWS_MS);
  for (;;) {
    try {
      const [found] = await admin.describeTopics([name], context.call);
      if (found !== undefined) return found;
    } catch (error) {
      const isUnknown = explain(error)?.code === 'UNKNOWN_TOPIC_OR_PARTITION';
      if (!isUnknown || performance.now() > deadlineMs || signal.aborted) throw error;
    }
    // The next request notices an abort.
    await sleep(RETRY_MS);
  }
}

/** @throws CliError for a partition that the topic does not have */
export function checkPartitions({ name, partitions }: TopicDescription, wanted: readonly number[]): void {
  const missing = wanted.find((partition) => partition >= partitions.length);
  if (missing === undefined) return;
  throw usageError(`topic ${name} has partitions 0 to ${partitions.length - 1}, not ${missing}`);
}
