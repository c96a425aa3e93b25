import type { ErrorCode, Logger, NodeId, Ports, ProducerId, RpcHandler } from '@moldau/base';
import { type ClusterDelta, HEAP_BYTES_DEFAULT } from '@moldau/metadata';
import type { HeartbeatRequest } from '@moldau/proto';
import { GroupCoordinator, type GroupCoordinatorOptions } from './groups/group-coordinator.ts';
import { GROUP_SETTINGS_DEFAULT, type GroupSettings } from './groups/group-settings.ts';
import { OFFSETS_TOPIC } from './groups/offsets-topic.ts';
import type { MetadataAccess, Replica } from './runtime/broker-access.ts';
import { BrokerChannels } from './runtime/broker-channels.ts';
import type { Budget } from './runtime/budget.ts';
import type { CoordinatorOutage } from './runtime/coordinator-outage.ts';
import { InternalTopic } from './runtime/internal-topic.ts';
import type { AnyShard } from './runtime/shard.ts';
import type { Shards } from './runtime/shards.ts';
import type { TransactionPartitions } from './runtime/transaction-partitions.ts';
import {
  SHARE_SETTINGS_DEFAULT,
  SHARE_STATE_TOPIC,
  type ShareSettings,
  shareStateTopic,
} from './share/share-settings.ts';
import { ShareStateClient } from './share/share-state-client.ts';
import { ShareStateCoordinator } from './share/share-state-coordinator.ts';
import { PartitionJoiner } from './transactions/partition-joiner.ts';
import { TransactionCoordinator } from './transactions/transaction-coordinator.ts';
import { TRANSACTION_SETTINGS_DEFAULT, type TransactionSettings } from './transactions/transaction-settings.ts';
import { TRANSACTIONS_TOPIC } from './transactions/transactions-topic.ts';

/** Time for the response of a coordinator of share states, beyond the time that it waits for replication. */
const SHARE_STATE_GRACE_MS = 1000;

/** The part of a broker's configuration that concerns its coordinators. */
export interface CoordinatorsConfig {
  /** Unique among all nodes of the cluster, brokers and controllers. */
  readonly nodeId: NodeId;
  /** The broker's part of the heap, of which each kind of state may take a share. Default 1 GiB. */
  readonly heapBytes?: number;
  /** Overrides of the defaults for the group coordinator. */
  readonly groups?: Partial<GroupSettings>;
  /** Overrides of the defaults for the transaction coordinator. */
  readonly transactions?: Partial<TransactionSettings>;
  /** Overrides of the defaults for share groups. */
  readonly share?: Partial<ShareSettings>;
  /** Joins partitions to transactions, for tests of a broker without a transaction coordinator. */
  readonly transactionPartitions?: TransactionPartitions;
}

/** What the broker provides. */
interface BrokerServices extends Pick<GroupCoordinatorOptions, 'events' | 'hasAuthorizer'> {
  readonly metadata: MetadataAccess;
  /** Returns an unused producer id. @throws RequestError when there is none now */
  readonly newProducerId: () => Promise<ProducerId>;
  /** Removes a group from `queue.groups` of all topics. Returns GROUP_ID_NOT_FOUND if none lists it. */
  readonly releaseQueue: (groupId: string) => Promise<ErrorCode | undefined>;
}

type HostedShards = Pick<Shards<AnyShard>, 'leads' | 'outages' | 'sweep'>;

/** The coordinators of one broker, and the clients with which that broker reaches the coordinators of all. */
export class Coordinators {
  readonly groups: GroupCoordinator;
  readonly transactions: TransactionCoordinator;
  readonly shareStates: ShareStateCoordinator;
  readonly groupSettings: GroupSettings;
  readonly shareSettings: ShareSettings;
  readonly shareStateClient: ShareStateClient;
  readonly transactionPartitions: TransactionPartitions;
  readonly channels: BrokerChannels;
  /** The replication factors that the settings give to the topics of these coordinators. */
  readonly internalFactors: HeartbeatRequest['internalFactors'];
  readonly #shards: HostedShards[];
  readonly #added: HostedShards[] = [];

  constructor(ports: Ports, logger: Logger, config: CoordinatorsConfig, broker: BrokerServices) {
    const { nodeId, heapBytes = HEAP_BYTES_DEFAULT } = config;
    const { metadata } = broker;
    const ownPorts = { ...ports, logger };
    const channels = new BrokerChannels(
      ports,
      { purpose: 'coordination', clientId: `broker-${nodeId}` },
      (id) => metadata.image().brokers.get(id)?.grpcAddress,
    );
    this.channels = channels;
    const transactionSettings = { ...TRANSACTION_SETTINGS_DEFAULT, ...config.transactions };
    this.transactions = new TransactionCoordinator(ownPorts, {
      ...broker,
      channels,
      heapBytes,
      settings: transactionSettings,
    });
    this.transactionPartitions =
      config.transactionPartitions ?? new PartitionJoiner({ ...ports, channels }, nodeId, this.transactions);
    this.shareSettings = { ...SHARE_SETTINGS_DEFAULT, ...config.share };
    const shareTopic = new InternalTopic(metadata, shareStateTopic(this.shareSettings));
    const shareTimeoutMs = this.shareSettings.writeTimeoutMs + SHARE_STATE_GRACE_MS;
    this.shareStates = new ShareStateCoordinator(ownPorts, shareTopic, { settings: this.shareSettings, heapBytes });
    this.shareStateClient = new ShareStateClient(channels, shareTopic, this.shareStates, shareTimeoutMs);
    this.groupSettings = { ...GROUP_SETTINGS_DEFAULT, ...config.groups };
    this.groups = new GroupCoordinator(ownPorts, {
      ...broker,
      transactionPartitions: this.transactionPartitions,
      shareStates: { delete: (groupId) => this.#deleteQueue(broker, groupId) },
      settings: this.groupSettings,
      heapBytes,
    });
    this.internalFactors = [
      { topic: OFFSETS_TOPIC, replicationFactor: this.groupSettings.topicReplicationFactor },
      { topic: TRANSACTIONS_TOPIC, replicationFactor: transactionSettings.topicReplicationFactor },
      { topic: SHARE_STATE_TOPIC, replicationFactor: this.shareSettings.topicReplicationFactor },
    ];
    this.#shards = [this.groups.shards, this.transactions.shards, this.shareStates.shards];
  }

  /** The states go last: a queue that stayed declared without them would run its finished jobs again. */
  async #deleteQueue({ releaseQueue }: BrokerServices, groupId: string): Promise<ErrorCode | undefined> {
    const ofRelease = await releaseQueue(groupId);
    if (ofRelease !== undefined && ofRelease !== 'GROUP_ID_NOT_FOUND') return ofRelease;
    const ofStates = await this.shareStateClient.delete(groupId);
    return ofStates === 'GROUP_ID_NOT_FOUND' ? ofRelease : ofStates;
  }

  /** Adds a coordinator of another package. From now on it gets the same events as these. */
  add(shards: HostedShards): void {
    this.#shards.push(shards);
    this.#added.push(shards);
  }

  /** Returns the gRPC handlers for the clients of other brokers. */
  handlers(): RpcHandler[] {
    return this.shareStates.handlers();
  }

  /** Called when this broker leads a partition of any topic, possibly in a new epoch. */
  leads(replica: Replica): void {
    for (const shards of this.#shards) shards.leads(replica);
  }

  /** Called when another broker is fenced, demoted or removed. Its partitions have other leaders now. */
  fenced(brokerId: NodeId): void {
    this.channels.drop(brokerId);
    this.transactions.fenced(brokerId);
  }

  /** Called after each change of the metadata. */
  applied(delta: ClusterDelta): void {
    this.groups.topicsChanged(delta);
    if (delta.topicsDeleted.length > 0 && !delta.mayBeRewound)
      this.groups.topicsDeleted(delta.topicsDeleted.map(({ name }) => name));
  }

  /**
   * Must be called about ten times a second. `stalledMs` is how late the call is. `lostMs` is the same, but 0 for the usual
   * delay of timers, with which the deadlines of transactions must not drift.
   */
  sweep({ stalledMs, lostMs }: { readonly stalledMs: number; readonly lostMs: number }): void {
    this.groups.shards.sweep(stalledMs);
    this.transactions.sweep(lostMs);
    this.shareStates.shards.sweep(lostMs);
    for (const shards of this.#added) shards.sweep(lostMs);
  }

  get budgets(): readonly Budget[] {
    return [...Object.values(this.groups.budgets), this.transactions.budget, this.shareStates.budget];
  }

  /** Returns the partitions whose coordinator on this broker is out of service. */
  outages(): readonly CoordinatorOutage[] {
    return this.#shards.flatMap((shards) => shards.outages());
  }

  close(): void {
    this.channels.close();
  }
}
