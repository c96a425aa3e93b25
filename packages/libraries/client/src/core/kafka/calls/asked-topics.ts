import { ZERO_UUID } from '@moldau/kafka-protocol';
import { byTopicName } from './kafka-call.ts';

/** A partition of a request. Each occurs once in a request. */
export interface AskedPartition {
  readonly topicId: string;
  /** Name of the topic. */
  readonly topic: string;
  readonly partition: number;
}

/** Topic in a response: by its id, or by its name in older versions. */
interface ResponseTopic {
  readonly topicId: string;
  readonly name: string;
}

/**
 * The partitions of one request by topic. Finds the partition to which a part of the response belongs. Topics are
 * identified by the ids of the request, because a topic that was created again under the same name has another id.
 * Clusters before 2.8 have no ids, so there the name is used as id.
 */
export class AskedTopics<Item extends AskedPartition> {
  readonly topics: readonly (ResponseTopic & { readonly items: readonly Item[] })[];
  readonly #items = new Map<string, Item>();
  readonly #ids = new Map<string, string>();

  constructor(items: readonly Item[]) {
    for (const item of items) {
      this.#items.set(keyOf(item.topicId, item.partition), item);
      this.#ids.set(item.topic, item.topicId);
    }
    this.topics = byTopicName(items, ({ topicId }) => topicId).map(({ name: topicId, items: of }) => {
      const name = of[0]?.topic ?? '';
      return { topicId: topicId === name ? ZERO_UUID : topicId, name, items: of };
    });
  }

  /** Whether the request can use a version that identifies topics only by id. */
  get haveIds(): boolean {
    return this.topics.every(({ topicId }) => topicId !== ZERO_UUID);
  }

  find({ topicId, name }: ResponseTopic, partition: number): Item | undefined {
    const asked = topicId === ZERO_UUID ? this.#ids.get(name) : topicId;
    return asked === undefined ? undefined : this.#items.get(keyOf(asked, partition));
  }
}

function keyOf(topicId: string, partition: number): string {
  return `${topicId} ${partition}`;
}
