import type { AbortSignalLike } from '@moldau/base';
import { ApiService } from '@moldau/proto';
import type { PartitionName } from '../../base/partition-name.ts';
import type { ClientParts } from '../../cluster/client-parts.ts';
import type { PartitionCounts } from './assignor.ts';
import type { MembershipOptions } from './membership-options.ts';

/** Names of internal topics. Patterns do not match them, as in Kafka. */
const INTERNAL = /^__/;
const METADATA_TIMEOUT_MS = 10_000;

/** Topics to which a member subscribes, by name or by pattern. */
export class SubscribedTopics {
  readonly #source: ClientParts;
  /** undefined if the topics have fixed names. */
  readonly #matches: ((topic: string) => boolean) | undefined;
  #names: readonly string[];
  /** The partitions that the first look has found. */
  #firstCounts: PartitionCounts | undefined;
  /** The topics in which the group had an offset before this member joined. */
  #begun: ReadonlySet<string> = new Set();
  readonly #told = new Set<string>();

  constructor(source: ClientParts, wanted: MembershipOptions['topics']) {
    this.#source = source;
    // `test` would continue after the last match if the pattern has the g flag.
    const chosen = wanted instanceof RegExp ? (topic: string) => topic.search(wanted) >= 0 : wanted;
    this.#matches = typeof chosen === 'function' ? chosen : undefined;
    this.#names = typeof chosen === 'function' ? [] : [...new Set(chosen)].sort();
  }

  get names(): readonly string[] {
    return this.#names;
  }

  /** Takes the partitions in which the group has offsets. */
  begunAt(committed: readonly PartitionName[]): void {
    this.#begun = new Set(committed.map(({ topic }) => topic));
  }

  /** Whether a partition without an offset is newer than the group, or was created after the first look. */
  isAdded({ topic, partition }: PartitionName): boolean {
    return this.#begun.has(topic) || partition >= (this.#firstCounts?.get(topic) ?? 0);
  }

  /** Fetches the metadata of the topics. Logs a warning for each missing one, once. @throws MoldauError */
  async look(signal: AbortSignalLike): Promise<void> {
    if (this.#matches !== undefined) await this.#match(this.#matches, signal);
    const counts = await this.counts(this.#names);
    for (const topic of this.#names) {
      const denial = this.#source.metadata.denied(topic);
      // A pattern no longer matches such a topic at the next look.
      if (denial !== undefined && this.#matches === undefined) throw denial;
      const isExistingTopic = this.#source.metadata.topic(topic) !== undefined;
      if (isExistingTopic) this.#told.delete(topic);
      else if (!this.#told.has(topic)) {
        this.#told.add(topic);
        this.#source.ports.logger.warn('consumer.topic_missing', { topic });
      }
    }
    this.#firstCounts ??= counts;
  }

  async #match(matches: (topic: string) => boolean, signal: AbortSignalLike): Promise<void> {
    const { calls, metadata } = this.#source;
    const { topics, metadataOffset } = await calls.any(
      (channel, limits) =>
        channel.call(
          ApiService.metadata,
          { topics: [], brokersOnly: false, minMetadataOffset: metadata.metadataOffset },
          limits,
        ),
      { timeoutMs: METADATA_TIMEOUT_MS, signal, isHedged: true },
    );
    metadata.saw(metadataOffset);
    this.#names = topics
      .map(({ name }) => name)
      .filter((name) => !INTERNAL.test(name) && matches(name))
      .sort();
  }

  /** Fetches the number of partitions of these topics. @throws MoldauError */
  async counts(topics: readonly string[]): Promise<PartitionCounts> {
    const { metadata } = this.#source;
    await metadata.ask(topics);
    return new Map(topics.map((topic) => [topic, metadata.topic(topic)?.partitionCount ?? 0]));
  }

  /**
   * Returns a text that changes when any of these topics is created, deleted, created again or gets more partitions.
   * Then the leader must assign again.
   */
  fingerprint(topics: readonly string[]): string {
    const { metadata } = this.#source;
    const parts = [...topics].sort().map((topic) => {
      const known = metadata.topic(topic);
      return `${topic} ${known?.topicId ?? ''} ${known?.partitionCount ?? 0}`;
    });
    return parts.join('\n');
  }
}
