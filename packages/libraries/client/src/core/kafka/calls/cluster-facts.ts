import { errorNumber, formatAddress, NO_ERROR } from '@moldau/base';
import { type metadata, type ResponseOf, ZERO_UUID } from '@moldau/kafka-protocol';
import type { CurrentLeader } from '@moldau/proto';

export type KafkaMetadata = ResponseOf<typeof metadata>;
export type KafkaTopic = KafkaMetadata['topics'][number];

interface Endpoint {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
}

/** Condition that a broker's metadata meets when it includes a change. */
interface Expectation {
  readonly isMet: (topic: KafkaTopic | undefined) => boolean;
  readonly untilMs: number;
}

/** Maximum number of remembered ids. A forgotten id is learned again from the next metadata. */
const TOPICS_MAX = 200_000;
/** Time within which a running broker has received a change from the controller. */
const PROPAGATION_MS = 5_000;
const UNKNOWN_TOPIC = errorNumber('UNKNOWN_TOPIC_OR_PARTITION');

/**
 * Facts from earlier responses that some requests need: many contain topic names where the client uses ids, and some
 * must go to a certain broker. Also the changes that this client made, which not every broker has received yet.
 */
export class ClusterFacts {
  readonly #names = new Map<string, string>();
  readonly #ids = new Map<string, string>();
  readonly #addresses = new Map<number, string>();
  readonly #expected = new Map<string, Expectation>();
  clusterId = '';
  /** Finalized level of `transaction.version` when a producer with transactions was started. */
  transactionVersion = 0;

  learn({ brokers, topics, clusterId }: KafkaMetadata): void {
    this.clusterId = clusterId ?? '';
    for (const broker of brokers) this.#addresses.set(broker.nodeId, formatAddress(broker));
    for (const { errorCode, name, topicId } of topics) {
      if (errorCode === NO_ERROR && name !== null) this.#learnTopic(name, idOf(name, topicId));
    }
  }

  #learnTopic(name: string, topicId: string): void {
    const before = this.#ids.get(name);
    if (before === topicId) return;
    // Requests with the previous id are for a topic that no longer exists.
    if (before !== undefined) this.#names.delete(before);
    this.#ids.set(name, topicId);
    this.#names.set(topicId, name);
    if (this.#ids.size <= TOPICS_MAX) return;
    const [oldest] = this.#ids;
    if (oldest === undefined) return;
    this.#ids.delete(oldest[0]);
    this.#names.delete(oldest[1]);
  }

  /** Returns undefined if the topic no longer exists or was forgotten. */
  nameOf(topicId: string): string | undefined {
    return this.#names.get(topicId);
  }

  /** Returns the name if the id is unknown. */
  idOf(name: string): string {
    return this.#ids.get(name) ?? name;
  }

  addressOf(nodeId: number): string | undefined {
    return this.#addresses.get(nodeId);
  }

  /** Returns the leader from a response (KIP-951), if its address is known. */
  leaderOf(
    { leaderId, leaderEpoch }: { readonly leaderId: number; readonly leaderEpoch: number },
    endpoints: readonly Endpoint[],
  ): CurrentLeader | undefined {
    if (leaderId < 0) return undefined;
    const endpoint = endpoints.find(({ nodeId }) => nodeId === leaderId);
    const grpcAddress = endpoint === undefined ? this.addressOf(leaderId) : formatAddress(endpoint);
    return grpcAddress === undefined ? undefined : { leaderId, leaderEpoch, grpcAddress };
  }

  /** Remembers a change of this client. Metadata without it is old. */
  expect(name: string, nowMs: number, isMet: Expectation['isMet']): void {
    this.#expected.delete(name);
    this.#expected.set(name, { isMet, untilMs: nowMs + PROPAGATION_MS });
  }

  /** Whether the metadata lacks a change of this client. */
  isOld(response: KafkaMetadata, isAsked: (name: string) => boolean, nowMs: number): boolean {
    for (const [name, { untilMs }] of this.#expected) if (nowMs >= untilMs) this.#expected.delete(name);
    if (this.#expected.size === 0) return false;
    const told = new Map(response.topics.map((topic) => [topic.name, topic]));
    return [...this.#expected].some(([name, { isMet }]) => isAsked(name) && !isMet(told.get(name)));
  }
}

/** Brokers before 2.8 have no ids, so the name is used as id. */
export function idOf(name: string, topicId: string): string {
  return topicId === ZERO_UUID ? name : topicId;
}

export function isExistingTopic(topic: KafkaTopic | undefined): topic is KafkaTopic {
  return topic !== undefined && topic.errorCode !== UNKNOWN_TOPIC;
}
