/**
 * All that monitoring needs of its broker. The broker's own classes fit these types. They have no method that appends
 * to a log or changes a replica.
 */
import type { Denial, DiskSpace, NodeId, Offset, PartitionId, ProducerId, RpcChannel, TopicId } from '@moldau/base';
import type { CoordinatorFault, GroupCoordinator, Transaction } from '@moldau/coordinators';
import type { ClusterImage, TopicConfig } from '@moldau/metadata';
import type { ClusterProblem, QueuePartition } from '@moldau/proto';

/** The state of a broker. Each part of monitoring picks the members that it reads. */
export interface BrokerView {
  readonly nodeId: NodeId;
  /** Returns the metadata that the broker has applied. */
  readonly image: () => ClusterImage;
  /** Whether the broker has applied current metadata since it started. */
  readonly isCurrent: () => boolean;
  /** Rejects a request unless {@link isCurrent}. @throws RequestError */
  readonly checkCurrent: () => void;
  /** Whether the broker is unfenced and in touch with the active controller. */
  readonly isInTouch: () => boolean;
  readonly link: ControllerLink;
  readonly replicas: Replicas;
  readonly directories: { readonly online: readonly DataDirectory[] };
  /** Tells the current wait for a data directory, if it is too long. */
  readonly disks: { unansweredMs(path: string): number | undefined };
  /** Tells the recent stall of a data directory, if it is too long. */
  readonly witness: { diskStallMs(path: string): number | undefined };
  readonly groups: Groups;
  readonly transactions: { readonly shards: Iterable<TransactionShard> };
  /** Counts the jobs of the queues whose state this broker coordinates. */
  readonly queues: () => Promise<readonly CountedQueue[]>;
  /** Returns how many partitions of the topic of share state this broker has loaded. */
  readonly queueShards: () => number;
  /**
   * Returns the problems of this broker that the metadata does not show, such as a coordinator that is out of service.
   */
  readonly ownProblems: () => ClusterProblem[];
  /** The storage coordinator. It has problems only on the broker where it is active. */
  readonly storageCoordinator: { problems(): readonly ClusterProblem[] };
  /** The shares of the heap that the coordinators have. */
  readonly budgets: { problems(): readonly ClusterProblem[] };
  /** The replicas that the broker has set aside. */
  readonly strays: { problems(): readonly ClusterProblem[] };
  /** The uploads of the partitions that this broker leads. */
  readonly tiering: { problems(): readonly ClusterProblem[] };
}

/** A partition of a share group, with the counts of its leader. */
export interface CountedQueue extends QueuePartition {
  /** The part of `counts.deleted` that the coordinator has stored. */
  readonly storedDeleted: number;
}

/** The connections to the controllers. */
export interface ControllerLink {
  /** The active controller; undefined while it is unknown. */
  readonly active: { readonly nodeId: NodeId; readonly address: string } | undefined;
  /** Why the broker refuses the quorum that it has found. */
  readonly refusal: string | undefined;
  /** Whether it refuses the quorum, or has searched for longer than an election takes. */
  readonly lacksQuorum: boolean;
  /** Of all known quorum nodes. */
  readonly addresses: readonly string[];
  /** Resolves when the active controller is known. */
  find(): Promise<{ readonly address: string }>;
  channel(address: string, purpose: string): RpcChannel;
}

interface Replicas {
  get(topicId: TopicId, partition: PartitionId): Replica | undefined;
  /** Returns the traffic since the broker started, by the name of the topic. */
  topicCounters(): ReadonlyMap<string, TopicCounters>;
}

/** The broker's replica of a partition. */
export interface Replica {
  readonly topic: string;
  readonly partition: PartitionId;
  readonly config: TopicConfig;
  readonly highWatermark: Offset;
  readonly lastStableOffset: Offset;
  /** Undefined unless the broker leads the partition. */
  readonly leader: object | undefined;
  readonly log: {
    readonly openTransactions: readonly { readonly producerId: ProducerId; readonly firstOffset: Offset }[];
  };
}

export interface TopicCounters {
  readonly messagesIn: number;
  readonly bytesIn: number;
  readonly bytesOut: number;
}

export interface DataDirectory {
  readonly path: string;
  readonly isWaitingForSpace: boolean;
  /** Returns the space of the disk, if it is known. `roomBytes` can be written before records are rejected. */
  space(): (DiskSpace & { readonly roomBytes: number }) | undefined;
  logs(): Iterable<Log>;
  get(topicId: TopicId, partition: PartitionId): Log | undefined;
  topicSizes(): ReadonlyMap<TopicId, { readonly sizeBytes: number; readonly partitions: readonly PartitionId[] }>;
  /** Returns the logs in which an open transaction keeps records from consumers. */
  unstableLogs(): readonly Log[];
}

interface Log {
  readonly name: { readonly topicId: TopicId; readonly partition: PartitionId };
  readonly sizeBytes: number;
}

/** The consumer groups that the broker coordinates. */
interface Groups extends Pick<GroupCoordinator, 'activity' | 'progress'> {
  readonly shards: Iterable<GroupShard> & { of(groupId: string): GroupShard | CoordinatorFault };
}

/** The groups of one partition of the offsets topic. */
interface GroupShard {
  readonly partition: number;
  /** Why the shard does not serve; undefined if it does. */
  readonly fault: CoordinatorFault | undefined;
  readonly offsets: { readonly size: number };
}

/** The transactions of one partition of the transaction topic. */
interface TransactionShard {
  /** Why the shard does not serve; undefined if it does. */
  readonly fault: CoordinatorFault | undefined;
  all(): Iterable<readonly [transactionalId: string, transaction: Transaction]>;
}

/** Checks the ACLs of callers. */
export interface Authorizer {
  /** Returns the rights of the caller for one request. @throws RequestError while the broker's ACLs are out of date */
  admit(caller: { readonly principal: string; readonly peer: string; readonly isNode?: boolean | undefined }): Access;
}

/** The rights of one caller. The broker's table of permissions says which ACL each action needs. */
export interface Access {
  /** False for super users and nodes, and without an authorizer. */
  readonly isRestricted: boolean;
  /** Decides without an audit event: for lists, from which forbidden resources are left out. */
  allows(action: NamedAction | ClusterAction, name: string): boolean;
  /** Decides about a resource that the caller has named. A denial is audited. */
  rejection(action: NamedAction, name: string): Denial | undefined;
  clusterRejection(action: ClusterAction): Denial | undefined;
}

type NamedAction =
  | 'consume'
  | 'produce'
  | 'joinGroup'
  | 'describeGroup'
  | 'describeGroupOffsets'
  | 'describeTopic'
  | 'describeTopicOffsets'
  | 'describeTransaction';
type ClusterAction = 'describeCluster' | 'describeClusterConfigs' | 'describeQuotas' | 'writeMirrored';

/** A replica that leaves or joins the ISR, and why. */
export interface IsrChange {
  readonly brokerId: NodeId;
  readonly hasJoined: boolean;
  readonly cause: string;
}

/** A quota that has made clients wait. */
export interface ReachedLimit {
  /** The name of the quota, such as `producer_byte_rate`. */
  readonly key: string;
  readonly perSecond: number;
  readonly user?: string;
  readonly clientId?: string;
  readonly host?: string;
}

/** The replicas that wait because of one replication throttle. */
export interface WaitingReplicas {
  /** The name of the config that sets the rate. */
  readonly config: string;
  readonly bytesPerSecond: number;
  readonly isLeader: boolean;
  readonly partitions: readonly Pick<Replica, 'topic' | 'partition'>[];
}
