import { setTimeout as delay } from 'node:timers/promises';
import { createTopics, decodeResponse, deleteTopics, describeConfigs, metadata, produce } from '@moldau/kafka-protocol';
import { DevError } from '@moldau/local-cluster';
import { KafkaPeer } from '../../kafka-peer.ts';
import { checkSettings, type Settings } from '../../stated-settings.ts';
import { BROKERS, READY_DEADLINE_MS, READY_POLL_MS } from '../contestants/contestant.ts';

const CREATE_TOPICS_VERSION = 5;
const DELETE_TOPICS_VERSION = 5;
const DESCRIBE_CONFIGS_VERSION = 4;
const METADATA_VERSION = 12;
const PRODUCE_VERSION = 9;
const RESOURCE_TYPES = { topic: 2, broker: 4 };
const RESPONSE_DEADLINE_MS = 60_000;
/** UNKNOWN_TOPIC_OR_PARTITION: the broker has not received the metadata of the topic yet. */
const UNKNOWN_TOPIC = 3;

/** Creates and deletes topics, and reads the metadata of any cluster with the Kafka protocol. */
export class KafkaAdmin {
  readonly #bootstrap: readonly string[];
  readonly #signal: AbortSignal;
  readonly #created: string[] = [];

  constructor(bootstrap: readonly string[], signal: AbortSignal) {
    this.#bootstrap = bootstrap;
    this.#signal = signal;
  }

  /** Resolves when each broker answers and lists all brokers. @throws DevError after a deadline */
  async untilReady(): Promise<void> {
    for (const address of this.#bootstrap) {
      await this.#until(`${address} does not list all brokers`, async () => {
        const { brokers } = await this.#metadata(address, []);
        return brokers.length === BROKERS;
      });
    }
  }

  /** Creates a topic. Resolves when all its replicas are in sync in the metadata of every broker. @throws DevError */
  async createTopic(name: string, partitions: number, configs: ReadonlyMap<string, string>): Promise<void> {
    await this.requestTopic(name, partitions, configs);
    await this.untilInSync(name);
    await this.checkSettings('topic', name, Object.fromEntries(configs));
  }

  /** Creates a topic. Resolves when the broker has confirmed it. @throws DevError */
  async requestTopic(name: string, partitions: number, configs: ReadonlyMap<string, string>): Promise<void> {
    const [address = ''] = this.#bootstrap;
    const topic = {
      name,
      numPartitions: partitions,
      replicationFactor: BROKERS,
      configs: [...configs].map(([key, value]) => ({ name: key, value })),
    };
    const response = await sendAdminRequest(address, this.#signal, (peer) =>
      peer.ask(createTopics, CREATE_TOPICS_VERSION, { topics: [topic] }),
    );
    const [created] = decodeResponse(createTopics, CREATE_TOPICS_VERSION, response).topics;
    if (created?.errorCode !== 0) {
      throw new DevError(`topic ${name} was not created: ${created?.errorMessage ?? `error ${created?.errorCode}`}`);
    }
    this.#created.push(name);
  }

  /** Asks the first broker for its own settings, or for those of a topic. @throws DevError if they differ */
  async checkSettings(type: keyof typeof RESOURCE_TYPES, name: string, stated: Settings): Promise<void> {
    const resources = [{ resourceType: RESOURCE_TYPES[type], resourceName: name, configurationKeys: null }];
    const response = await sendAdminRequest(this.#bootstrap[0] ?? '', this.#signal, (peer) =>
      peer.ask(describeConfigs, DESCRIBE_CONFIGS_VERSION, { resources }),
    );
    const [result] = decodeResponse(describeConfigs, DESCRIBE_CONFIGS_VERSION, response).results;
    if (result?.errorCode !== 0) throw new DevError(`${type} ${name} was not described: error ${result?.errorCode}`);
    const actual = Object.fromEntries(result.configs.map((config) => [config.name, config.value]));
    checkSettings(`${type} ${name}`, { stated, actual });
  }

  /** Deletes the topics that it has created. @throws DevError */
  async deleteTopics(): Promise<void> {
    const [address = ''] = this.#bootstrap;
    const request = { topicNames: this.#created.splice(0), timeoutMs: RESPONSE_DEADLINE_MS };
    if (request.topicNames.length === 0) return;
    const response = await sendAdminRequest(address, this.#signal, (peer) =>
      peer.ask(deleteTopics, DELETE_TOPICS_VERSION, request),
    );
    const { responses } = decodeResponse(deleteTopics, DELETE_TOPICS_VERSION, response);
    const kept = responses.find(({ errorCode }) => errorCode !== 0);
    if (kept)
      throw new DevError(`topic ${kept.name} was not deleted: ${kept.errorMessage ?? `error ${kept.errorCode}`}`);
  }

  /** Offers a batch for partition 0 to each broker. Returns whether one of them appended it. @throws DevError */
  async accepts(topic: string, batch: Uint8Array): Promise<boolean> {
    const topicData = [{ name: topic, partitionData: [{ index: 0, records: batch }] }];
    for (const address of this.#bootstrap) {
      const response = await sendAdminRequest(address, this.#signal, (peer) =>
        peer.ask(produce, PRODUCE_VERSION, { acks: -1, timeoutMs: RESPONSE_DEADLINE_MS, topicData }),
      );
      const { responses } = decodeResponse(produce, PRODUCE_VERSION, response);
      if (responses[0]?.partitionResponses[0]?.errorCode === 0) return true;
    }
    return false;
  }

  /** Offers the batch until a broker appends it. @throws DevError after a deadline */
  untilAccepted(topic: string, batch: Uint8Array): Promise<void> {
    return this.#until(`no broker accepts a batch for ${topic}`, () => this.accepts(topic, batch));
  }

  async untilInSync(name: string): Promise<void> {
    for (const address of this.#bootstrap) {
      await this.#until(`${address} does not see all replicas of ${name} in sync`, async () => {
        const { topics } = await this.#metadata(address, [name]);
        const [topic] = topics;
        if (topic?.errorCode !== 0 && topic?.errorCode !== UNKNOWN_TOPIC) return false;
        const { partitions } = topic;
        return partitions.length > 0 && partitions.every((one) => one.leaderId >= 0 && one.isrNodes.length === BROKERS);
      });
    }
  }

  /** Returns the id of a topic and the leaders of its partitions. @throws DevError */
  async describe(name: string): Promise<{ topicId: string; leaders: Map<number, number> }> {
    const [topic] = (await this.#metadata(this.#bootstrap[0] ?? '', [name])).topics;
    if (topic?.errorCode !== 0) throw new DevError(`topic ${name} was not described: error ${topic?.errorCode}`);
    return {
      topicId: topic.topicId,
      leaders: new Map(topic.partitions.map((one) => [one.partitionIndex, one.leaderId])),
    };
  }

  async #metadata(address: string, names: readonly string[]) {
    const request = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false };
    const response = await sendAdminRequest(address, this.#signal, (peer) =>
      peer.ask(metadata, METADATA_VERSION, request),
    );
    return decodeResponse(metadata, METADATA_VERSION, response);
  }

  /** Repeats the check until it succeeds. Until the deadline, a broker that does not response is no failure. */
  async #until(otherwise: string, isSo: () => Promise<boolean>): Promise<void> {
    const deadlineMs = performance.now() + READY_DEADLINE_MS;
    for (let last = ''; ; ) {
      this.#signal.throwIfAborted();
      try {
        if (await isSo()) return;
      } catch (error) {
        last = `: ${error instanceof Error ? error.message : String(error)}`;
      }
      if (performance.now() > deadlineMs) {
        throw new DevError(`${otherwise} after ${READY_DEADLINE_MS / 1000} s${last}`);
      }
      await delay(READY_POLL_MS);
    }
  }
}

async function sendAdminRequest(
  address: string,
  signal: AbortSignal,
  ask: (peer: KafkaPeer) => Promise<Uint8Array>,
): Promise<Uint8Array> {
  const late = AbortSignal.any([signal, AbortSignal.timeout(RESPONSE_DEADLINE_MS)]);
  let peer: KafkaPeer | undefined;
  try {
    peer = await KafkaPeer.open(address);
    return await Promise.race([
      ask(peer),
      new Promise<never>((_, reject) => {
        late.addEventListener('abort', () => reject(new DevError(`${address} does not answer`)));
      }),
    ]);
  } catch (error) {
    // A broker that has ended is a result of its system, and must not end the whole run.
    if (error instanceof Error && 'syscall' in error) throw new DevError(`${address} failed: ${error.message}`);
    throw error;
  } finally {
    peer?.close();
  }
}
