/** Finds the node that can serve a request, as a client would. These lookups are valid requests, and are not counted. */

import { errorNumber, present, type UnaryMethod } from '@moldau/base';
import { coordinatorKey, partitionForKey, SHARE_STATE_TOPIC } from '@moldau/coordinators';
import {
  ApiService,
  type FindCoordinatorRequest,
  MetadataRequest,
  type MetadataResponse,
  NewTopic,
} from '@moldau/proto';
import type { Connections } from './connections.ts';
import type { Endpoint } from './endpoints.ts';
import { type Facts, KEYED_TOPICS, SHARED_PARTITIONS, SHARED_TOPICS } from './facts.ts';

/** The listeners of a cluster. Requests go to no other address, whatever responses say. */
export interface Listeners {
  readonly brokers: ReadonlyMap<number, { readonly grpc: string; readonly kafka: string }>;
  readonly controllers: ReadonlyMap<number, string>;
}

/** Errors after which the client looks up its topic again. */
const MISROUTED = (
  [
    'NOT_LEADER_OR_FOLLOWER',
    'NOT_CONTROLLER',
    'FENCED_LEADER_EPOCH',
    'UNKNOWN_TOPIC_ID',
    'UNKNOWN_TOPIC_OR_PARTITION',
  ] as const
).map(errorNumber);
const NOT_COORDINATOR = errorNumber('NOT_COORDINATOR');

const TO_CONTROLLER = /^(Controller|Quorum)\/|^Timeline\/(Write|List)|^Recovery\/(Install|List)/;
const TO_LEADER =
  /Produce|Fetch$|Share$|ShareAck|ListOffsets|LeaderEpoch|DeleteRecords|Markers|Mirrored|^Lag|RecordTimes|Jobs?$|ShareRecords|InPartition|ReadKeys/;
const TO_SHARE_STATES = /^ShareCoordination\/\w+(ShareStates?|RateWindow)$/;
const TO_TRANSACTIONS = /InitProducerId|ToTxn|EndTxn|Transactions?$/;
const TO_GROUPS = /Group|Offset|^Heartbeat/;

/** Lookups that are kept. All are forgotten when there are more. */
const KNOWN_MAX = 1_000;

/** A client in a story. */
export interface Asker {
  readonly connections: Connections;
  readonly facts: Facts;
}

/** What the clients of a generator know of the cluster. */
export class Routes {
  readonly #listeners: Listeners;
  /** Of the shared topics. */
  readonly #configs: Map<string, string>;
  /** By the name of the topic. */
  readonly #metadata = new Map<string, MetadataResponse>();
  readonly #coordinators = new Map<string, number>();

  constructor(listeners: Listeners, configs: Readonly<Record<string, string>> = {}) {
    this.#configs = new Map(Object.entries(configs));
    this.#listeners = listeners;
  }

  /** Returns the address for a request, and updates the facts about its topic. */
  async addressOf(asker: Asker, { name, protocol }: Endpoint): Promise<string> {
    const { brokers, controllers } = this.#listeners;
    const { facts } = asker;
    const { groupId, transactionalId, brokerId } = facts;
    const { clusterId = '', controllerId = -1, topics = [] } = (await this.#describe(asker)) ?? {};
    const { topicId = facts.topicId, partitions = [] } = topics.find(({ errorCode }) => errorCode === 0) ?? {};
    const { leaderId = -1, leaderEpoch = -1 } = partitions[facts.partition] ?? {};
    Object.assign(facts, { clusterId, topicId, leaderEpoch });
    if (TO_CONTROLLER.test(name))
      return present(controllers.get(controllerId) ?? [...controllers.values()][0], 'a controller');
    let nodeId = brokerId;
    if (TO_TRANSACTIONS.test(name)) nodeId = await this.#coordinator(asker, { groupId: '', transactionalId });
    else if (TO_SHARE_STATES.test(name)) nodeId = await this.#shareCoordinator(asker);
    else if (TO_LEADER.test(name) && name !== 'OffsetFetch') nodeId = leaderId;
    else if (TO_GROUPS.test(name)) nodeId = await this.#coordinator(asker, { groupId, transactionalId: '' });
    return present(brokers.get(nodeId) ?? brokers.get(brokerId), 'a broker')[protocol];
  }

  answered({ facts }: Asker, errors: readonly number[]): void {
    if (errors.some((code) => MISROUTED.includes(code))) this.#metadata.delete(facts.topic);
    if (errors.includes(NOT_COORDINATOR)) this.#coordinators.clear();
  }

  async #describe(asker: Asker): Promise<MetadataResponse | undefined> {
    const { topic: name } = asker.facts;
    const known = this.#metadata.get(name);
    if (known !== undefined) return known;
    const found = await this.#ask(asker, ApiService.metadata, MetadataRequest.create({ topics: [name] }));
    if (found?.topics[0]?.errorCode === 0) keep(this.#metadata, name, found);
    else if (SHARED_TOPICS.includes(name) || KEYED_TOPICS.has(name)) {
      const keyIndex = KEYED_TOPICS.get(name);
      const topic = NewTopic.create({
        name,
        partitions: SHARED_PARTITIONS,
        replicationFactor: this.#listeners.brokers.size,
        configs: keyIndex === undefined ? this.#configs : new Map([['key.index', keyIndex]]),
      });
      await this.#ask(asker, ApiService.createTopics, { topics: [topic], validateOnly: false });
    }
    return found;
  }

  async #shareCoordinator(asker: Asker): Promise<number> {
    const found = await this.#ask(asker, ApiService.metadata, MetadataRequest.create({ topics: [SHARE_STATE_TOPIC] }));
    const partitions = found?.topics[0]?.partitions ?? [];
    if (partitions.length === 0) return -1;
    return partitions[partitionForKey(coordinatorKey(asker.facts), partitions.length)]?.leaderId ?? -1;
  }

  async #coordinator(asker: Asker, request: FindCoordinatorRequest): Promise<number> {
    const key = `${request.groupId} ${request.transactionalId}`;
    const nodeId =
      this.#coordinators.get(key) ?? (await this.#ask(asker, ApiService.findCoordinator, request))?.brokerId;
    keep(this.#coordinators, key, nodeId ?? -1);
    return nodeId ?? -1;
  }

  #ask<Request, Response>(
    { connections, facts }: Asker,
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<Response | undefined> {
    return connections.lookUp(present(this.#listeners.brokers.get(facts.brokerId), 'a broker').grpc, method, request);
  }
}

function keep<Value>(known: Map<string, Value>, key: string, value: Value): void {
  if (known.size >= KNOWN_MAX) known.clear();
  known.set(key, value);
}
