import { MoldauError } from '@moldau/client';
import { createTopicIfMissing, unlessError } from '@moldau/client/parts';
import { workerTopics } from '../storage/topics.ts';
import { topicSpec } from '../worker/topic-creation.ts';
import type { Attempt } from './attempt.ts';

interface TopicRules {
  readonly createsTopics: boolean;
  /** The setting `topic.creation.groups`. */
  readonly groups: readonly string[];
}

/** Makes sure that the topics of a source exist before it writes to them. */
export class SourceTopics {
  readonly #attempt: Attempt;
  readonly #rules: TopicRules;
  /** Topics that exist, with a number of partitions that they have at least. */
  readonly #known = new Map<string, number>();

  constructor(attempt: Attempt, rules: TopicRules) {
    this.#attempt = attempt;
    this.#rules = rules;
  }

  /** @throws MoldauError */
  async prepare(topic: string, partitionCount = 1): Promise<void> {
    const { client, spec, errors } = this.#attempt;
    if ((this.#known.get(topic) ?? 0) >= partitionCount || topic === errors.deadLetterTopic) return;
    if (Object.values(workerTopics(spec.groupId)).includes(topic))
      throw new MoldauError(
        'INVALID_TOPIC_EXCEPTION',
        `a source must not write to ${topic}, which belongs to the workers`,
      );
    if (this.#rules.createsTopics) await this.#create(topic, partitionCount);
    else if ((await unlessError('UNKNOWN_TOPIC_OR_PARTITION', client.admin().describeTopics([topic]))) === undefined) {
      const message = `The topic ${topic} does not exist. Its records wait until you create it.`;
      throw new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', message, { topic, retriable: true });
    }
    this.#known.set(topic, partitionCount);
  }

  /** Makes the next `prepare` ask the cluster. A producer would wait for a topic that was deleted. */
  forget(topic: string): void {
    this.#known.delete(topic);
  }

  async #create(topic: string, partitionCount: number): Promise<void> {
    const { client, spec } = this.#attempt;
    const rule = topicSpec(spec.config, this.#rules.groups, topic);
    const partitions = partitionCount > (rule.partitions ?? 1) ? partitionCount : rule.partitions;
    const isNew = await createTopicIfMissing(client, { ...rule, partitions });
    if (isNew || partitionCount <= 1) return;
    const admin = client.admin();
    const hasAll = async (): Promise<boolean> =>
      ((await admin.describeTopics([topic]))[0]?.partitions.length ?? 0) >= partitionCount;
    if (await hasAll()) return;
    try {
      await admin.createPartitions([{ name: topic, partitions: partitionCount }]);
    } catch (error) {
      // Another task may have added them at the same time. A compacted topic refuses them with the same code.
      if (!(error instanceof MoldauError && error.code === 'INVALID_PARTITIONS' && (await hasAll()))) throw error;
    }
  }
}
