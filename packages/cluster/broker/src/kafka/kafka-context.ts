import {
  type Denial,
  type Disk,
  type ErrorCode,
  type LogThreshold,
  NO_LEADER,
  type NodeId,
  parseAddress,
  type Random,
  type Timers,
  type TopicId,
} from '@moldau/base';
import type { Coordinators } from '@moldau/coordinators';
import { type BrokerState, type ClusterImage, type TopicImage, topicById, topicByName } from '@moldau/metadata';
import type { Queues } from '@moldau/queues';
import type { Access } from '../access/authorization/access.ts';
import type { NamedAction } from '../access/authorization/permissions.ts';
import type { DataDirectories } from '../partitions/directories/data-directories.ts';
import type { Cordons } from '../partitions/disk-moves/cordons.ts';
import type { DiskMoves } from '../partitions/disk-moves/disk-moves.ts';
import { leaderInstead, unknownTopicHere } from '../requests/leadership.ts';
import type { RequestContext } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';

/** Context that the handlers of the Kafka API share. */
export interface KafkaContext extends Services {
  readonly timers: Timers;
  readonly random: Random;
  readonly disk: Disk;
  readonly disks: { unansweredMs(path: string): number | undefined };
  readonly logThreshold: LogThreshold;
  readonly directories: DataDirectories;
  readonly moves: DiskMoves;
  readonly cordons: Cordons;
  readonly share: Queues;
  readonly coordinators: Coordinators;
}

/** Address of a broker for Kafka clients. */
export interface KafkaNode {
  readonly nodeId: NodeId;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
}

/** Whether the broker has a listener for Kafka clients. */
export function hasKafkaListener(broker: BrokerState | undefined): broker is BrokerState {
  return broker !== undefined && broker.kafkaAddress !== '';
}

/**
 * Returns the address of a broker for clients of a listener: that of its own listener with the same name (KIP-103),
 * else that of its first one. Returns `undefined` if the broker has no listener for Kafka clients.
 */
export function kafkaNode(broker: BrokerState | undefined, listener: string): KafkaNode | undefined {
  if (!hasKafkaListener(broker)) return undefined;
  const named = broker.kafkaListeners.find(({ name }) => name === listener);
  const { host, port } = parseAddress(named?.address ?? broker.kafkaAddress);
  return { nodeId: broker.brokerId, host, port, rack: broker.rack === '' ? null : broker.rack };
}

/** Returns the live brokers that clients of this listener can connect to. */
export function liveKafkaNodes(image: ClusterImage, listener: string): KafkaNode[] {
  return [...image.brokers.values()].flatMap((broker) => (broker.fenced ? [] : (kafkaNode(broker, listener) ?? [])));
}

/**
 * Finds a topic by id, or by name in versions without topic ids. The permission is checked first, so that a denial does
 * not tell whether the name exists.
 */
export function topicFor(
  requests: RequestContext,
  access: Access,
  action: NamedAction,
  of: { readonly name: string } | { readonly topicId: TopicId },
): TopicImage | Denial {
  const image = requests.image();
  if ('name' in of)
    return access.rejection(action, of.name) ?? topicByName(image, of.name) ?? unknownTopicHere(requests, 'name');
  return (
    access.topicIdRejection(action, of.topicId) ?? topicById(image, of.topicId) ?? unknownTopicHere(requests, 'id')
  );
}

/** Collects the current leaders for the rejected partitions of one response (KIP-951). */
export class LeaderHints {
  readonly #context: RequestContext;
  readonly #listener: string;
  readonly #nodes = new Map<NodeId, KafkaNode>();

  /** @param listener name of the listener that the client is connected to */
  constructor(context: RequestContext, listener: string) {
    this.#context = context;
    this.#listener = listener;
  }

  /** Addresses of the collected leaders. */
  get nodeEndpoints(): readonly KafkaNode[] {
    return [...this.#nodes.values()];
  }

  /**
   * Returns `undefined` if `code` does not mean a wrong leader, or if there is no leader that Kafka clients can reach.
   */
  leaderOf(
    code: ErrorCode,
    of: { readonly topicId: TopicId; readonly partition: number },
  ): { readonly leaderId: NodeId; readonly leaderEpoch: number } | undefined {
    const leader = leaderInstead(this.#context, code, of);
    if (leader === undefined || leader.leaderId === NO_LEADER) return undefined;
    const node = kafkaNode(this.#context.image().brokers.get(leader.leaderId), this.#listener);
    if (node === undefined) return undefined;
    this.#nodes.set(leader.leaderId, node);
    return { leaderId: leader.leaderId, leaderEpoch: leader.leaderEpoch };
  }
}
