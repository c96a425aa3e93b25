import { errorCodeFromNumber, RequestError } from '@moldau/base';
import {
  type BrokerState,
  type ClusterImage,
  countDomains,
  isActive,
  type TopicImage,
  topicByName,
} from '@moldau/metadata';
import { type CreateTopicsRequest, CreateTopicsResponse } from '@moldau/proto';
import type { MetadataAccess } from './broker-access.ts';

const CREATE_TIMEOUT_MS = 5000;

/** A topic in which coordinators store their state. */
export interface InternalTopicDefinition {
  readonly name: string;
  readonly partitions: number;
  /** With fewer brokers the topic begins with fewer replicas, and the repair adds the others. */
  readonly replicationFactor: number;
  readonly configs: ReadonlyMap<string, string>;
}

/**
 * Returns the partition of a key, such as a group id. Uses Kafka's formula, Java's hash of the UTF-16 units, so that
 * tools can compute the partition themselves.
 */
export function partitionForKey(key: string, partitions: number): number {
  let hash = 0;
  for (let index = 0; index < key.length; index++) hash = (Math.imul(hash, 31) + key.charCodeAt(index)) | 0;
  return (hash & 0x7fff_ffff) % partitions;
}

/** An internal topic, which is created on first use. The leader of a partition coordinates the keys in it. */
export class InternalTopic {
  readonly #metadata: MetadataAccess;
  readonly #definition: InternalTopicDefinition;
  #creating: Promise<void> | undefined;

  constructor(metadata: MetadataAccess, definition: InternalTopicDefinition) {
    this.#metadata = metadata;
    this.#definition = definition;
  }

  get name(): string {
    return this.#definition.name;
  }

  get image(): ClusterImage {
    return this.#metadata.image();
  }

  /** Whether this broker has started without a copy of the metadata, and has not received any yet. */
  get lacksMetadata(): boolean {
    return this.image.offset === 0;
  }

  get topic(): TopicImage | undefined {
    return topicByName(this.image, this.#definition.name);
  }

  /**
   * Returns the broker that coordinates a key.
   *
   * @throws RequestError COORDINATOR_NOT_AVAILABLE when there is no coordinator now; the client retries
   */
  async coordinatorOf(key: string): Promise<BrokerState> {
    const topic = await this.#ensure();
    const state = topic.partitions[partitionForKey(key, topic.partitions.length)];
    const broker = state && this.image.brokers.get(state.leader);
    if (broker === undefined || !isActive(broker)) {
      const message = `the coordinator's partition of ${topic.name} has no leader now; try again`;
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', message);
    }
    return broker;
  }

  async #ensure(): Promise<TopicImage> {
    if (this.topic === undefined) {
      this.#creating ??= this.#create(this.#definition.replicationFactor).finally(() => {
        this.#creating = undefined;
      });
      await this.#creating;
    }
    const { topic } = this;
    if (topic !== undefined) return topic;
    throw new RequestError('COORDINATOR_NOT_AVAILABLE', `topic ${this.#definition.name} is being created; try again`);
  }

  async #create(replicationFactor: number): Promise<void> {
    const { name } = this.#definition;
    let response = CreateTopicsResponse.create({});
    try {
      response = await this.#metadata.createTopics(this.#request(replicationFactor), CREATE_TIMEOUT_MS);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      const message = `topic ${name} could not be created (${error.message}); try again`;
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', message, { cause: error });
    }
    const outcome = response.topics[0]?.outcome ?? { errorCode: 0, message: '' };
    if (outcome.errorCode === 0) return;
    const code = errorCodeFromNumber(outcome.errorCode);
    // Another broker may have created the topic at the same time.
    if (code === 'TOPIC_ALREADY_EXISTS') return;
    // Records are acknowledged with the replicas that the topic begins with. So brokers that are down count too, and
    // only metadata that is as new as the rejection may lower the number.
    const { offset, brokers } = this.image;
    const domains = countDomains([...brokers.values()]);
    const isSmallCluster = offset >= response.metadataOffset && domains > 0 && domains < replicationFactor;
    if (code === 'INVALID_REPLICATION_FACTOR' && isSmallCluster) return await this.#create(domains);
    throw new RequestError('COORDINATOR_NOT_AVAILABLE', `topic ${name} could not be created: ${outcome.message}`);
  }

  #request(replicationFactor: number): CreateTopicsRequest {
    const { name, partitions, configs } = this.#definition;
    return {
      validateOnly: false,
      topics: [{ name, partitions, replicationFactor, assignments: [], configs: new Map(configs) }],
    };
  }
}
