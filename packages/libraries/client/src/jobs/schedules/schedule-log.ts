import { type AbortSignalLike, present, topicNameProblem } from '@moldau/base';
import { ScheduleTable, scheduleTopicOf } from '@moldau/schedules';
import type { BaseClient } from '../../admin/base-client.ts';
import { createTopicIfMissing } from '../../admin/setup/internal-topics.ts';
import { TopicStore } from '../../admin/store/topic-store.ts';
import { MoldauError, unlessError } from '../../core/base/errors.ts';
import { partsOf } from '../../core/cluster/parts-of.ts';

/** A declared queue. Its name is that of its share group. */
interface QueueName {
  readonly queue: string;
  readonly topic: string;
}

/** Maximum time of a write, and of a read without progress. It outlasts the open transaction of a dead scheduler. */
const STORE_TIMEOUT_MS = 30_000;

const REQUIRED_CONFIGS = { 'cleanup.policy': 'compact', 'message.timestamp.type': 'LogAppendTime' };
const CONFIGS = {
  ...REQUIRED_CONFIGS,
  // Each start reads the open segment, which is not compacted.
  'segment.bytes': '524288',
  // A read to the end must not miss a record because a newer one, beyond that end, has replaced it meanwhile.
  'min.compaction.lag.ms': '60000',
};

/** A table that follows the topic of a queue's schedules, until the store is closed. */
export class ScheduleLog {
  readonly table: ScheduleTable = new ScheduleTable();
  readonly store: TopicStore;
  readonly topicId: string;
  readonly #stay: AbortSignalLike | undefined;

  constructor(client: BaseClient, of: { readonly queue: string; readonly topicId: string }) {
    this.topicId = of.topicId;
    this.#stay = partsOf(client).standby?.stay;
    this.store = new TopicStore(client, {
      topic: scheduleTopicOf(of.queue),
      apply: (message) => this.table.apply(message),
      reset: () => this.table.clear(),
      timeoutMs: STORE_TIMEOUT_MS,
      progressRestartsTimeout: true,
      producer: { deliveryTimeoutMs: STORE_TIMEOUT_MS },
    });
    // Each read of the store throws this error too.
    this.store.follow().catch(() => undefined);
  }

  /** Whether the table belongs to the topic with this id, in the cluster that the client uses now. */
  isOf(topicId: string | undefined): boolean {
    return topicId === this.topicId && !this.#stay?.aborted;
  }
}

/** Returns the id of the topic with the schedules of a queue; undefined if it has none. @throws MoldauError */
export async function findScheduleTopic(
  client: BaseClient,
  queue: string,
  signal: AbortSignalLike,
): Promise<string | undefined> {
  const name = scheduleTopicOf(queue);
  if (topicNameProblem(name) !== undefined) return undefined;
  const found = await unlessError('UNKNOWN_TOPIC_OR_PARTITION', client.admin().describeTopics([name], { signal }));
  const topicId = found?.[0]?.topicId;
  const { metadata } = partsOf(client);
  // The client may still know a deleted topic of this name.
  if (topicId !== undefined && metadata.topic(name)?.topicId !== topicId)
    await metadata.patiently(() => metadata.ask([name]), { signal });
  return topicId;
}

/** Creates the topic with as many replicas as the queue has, and returns its id. @throws MoldauError */
export async function createScheduleTopic(client: BaseClient, { queue, topic }: QueueName): Promise<string> {
  const name = scheduleTopicOf(queue);
  const [jobs] = await client.admin().describeTopics([topic]);
  const { replicas, addingReplicas } = present(jobs?.partitions[0], 'a partition of the queue');
  const replicationFactor = replicas.length - addingReplicas.length;
  await createTopicIfMissing(client, { name, partitions: 1, replicationFactor, configs: CONFIGS });
  // Infinity forces a look-up: the client may still know a deleted topic of this name.
  const limits = { timeoutMs: STORE_TIMEOUT_MS, missingMs: STORE_TIMEOUT_MS, partitionsMin: Infinity };
  return (await partsOf(client).metadata.awaitTopic(name, limits)).topicId;
}

/**
 * Checks the configs of the topic with the schedules. A topic of this name may have been created for something else.
 *
 * @throws MoldauError INVALID_CONFIG
 */
export async function checkScheduleTopic(client: BaseClient, queue: string): Promise<void> {
  const topic = scheduleTopicOf(queue);
  const [described] = await client.admin().describeConfigs([{ type: 'topic', name: topic }]);
  for (const [config, wanted] of Object.entries(REQUIRED_CONFIGS)) {
    if (described?.entries.find(({ name }) => name === config)?.value === wanted) continue;
    const message = `topic ${topic} cannot keep the schedules of queue ${queue} without ${config}=${wanted}: set that, or rename the queue if the topic has another use`;
    throw new MoldauError('INVALID_CONFIG', message, { topic });
  }
}
