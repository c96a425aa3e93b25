/** Brokers that are to have the replicas of a partition. */
export interface ReplicaPlacement {
  readonly partition: number;
  /** The first broker is the preferred leader. */
  readonly brokerIds: readonly number[];
}

export interface NewTopicSpec {
  readonly name: string;
  /** Default: the cluster's `num.partitions`. */
  readonly partitions?: number | undefined;
  /** Default: the cluster's `default.replication.factor`. */
  readonly replicationFactor?: number | undefined;
  /** Replaces `partitions` and `replicationFactor`. */
  readonly assignments?: readonly ReplicaPlacement[] | undefined;
  readonly configs?: Readonly<Record<string, string>> | undefined;
}

export interface CreatedTopicInfo {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: number;
  readonly replicationFactor: number;
}

/** Names the topic on which a change was planned. */
export interface ExpectedTopicId {
  /** If the name no longer belongs to the topic with this id, the call fails with CONFLICT. Default: any topic. */
  readonly expectedTopicId?: string | undefined;
}

/** Names the state on which a change of a committed offset was planned. */
export interface ExpectedGroupOffset extends ExpectedTopicId {
  /** If the group has committed another offset, the call fails with CONFLICT. null: it must have none. */
  readonly expectedOffset?: bigint | null | undefined;
}

/** A topic to delete. */
export interface TopicDeletion extends ExpectedTopicId {
  readonly name: string;
}

/** A topic that gets more partitions. */
export interface PartitionGrowth extends ExpectedTopicId {
  readonly name: string;
  /** The new total. */
  readonly partitions: number;
  /** For the new partitions only. */
  readonly assignments?: readonly ReplicaPlacement[] | undefined;
}

export interface PartitionDescription {
  readonly partition: number;
  /** -1 if there is none. */
  readonly leaderId: number;
  /** -1 if the cluster has no leader epochs. */
  readonly leaderEpoch: number;
  /** Empty, like `isr`, if a managed cluster does not show its replicas. */
  readonly replicas: readonly number[];
  /** In-sync replicas. */
  readonly isr: readonly number[];
  /** Replicas outside the ISR that may still be elected. */
  readonly elr: readonly number[];
  /** Brokers that a reassignment adds; `replicas` includes them. Empty if no reassignment adds any. */
  readonly addingReplicas: readonly number[];
  /** Brokers that a reassignment removes when the new replicas are in sync; `replicas` includes them until then. */
  readonly removingReplicas: readonly number[];
  /** Running brokers whose data directory with the replica is offline. */
  readonly offlineReplicas: readonly number[];
}

/** A data directory of a broker. */
export interface LogDirDescription {
  /** Empty if the broker does not know which directory belongs here. */
  readonly directoryId: string;
  /** Empty if the broker does not know the path. */
  readonly path: string;
  /** Reason why the directory is offline; empty if it is online. */
  readonly problem: string;
  /** Size of the replicas in it. The three sizes need the option `withSpace`, and are missing if the broker does not tell them. */
  readonly sizeBytes?: number;
  /** Size of its file system. */
  readonly totalBytes?: number;
  /** Free space of its file system. */
  readonly usableBytes?: number;
  /** Equal for the directories of a broker that share their free space. Needs `withSpace` and gRPC addresses. */
  readonly fileSystem?: string;
  /** True if it gets no new replicas: see the config `cordoned.log.dirs`. */
  readonly cordoned?: boolean;
  /** True if it is cordoned and empty, so that the broker starts without it. Needs gRPC addresses. */
  readonly drained?: boolean;
  /** Set while its disk does not answer: the length of that wait so far. Needs gRPC addresses. */
  readonly stalledMs?: number;
}

/** A replica, and the data directory of its broker that it is to be in. */
export interface ReplicaLogDirMove {
  readonly topic: string;
  readonly partition: number;
  readonly path: string;
}

/** A replica, and the data directory that it is in. */
export interface ReplicaLogDir extends ReplicaSize {
  readonly path: string;
  /** The copy in the target of a move that runs or waits. */
  readonly future: { readonly path: string; readonly copiedBytes: number; readonly offsetLag: number } | undefined;
  /** Why its last move in this run of the broker has failed; otherwise empty. Needs gRPC addresses. */
  readonly moveFailure: string;
}

/** Size of a broker's replica of a partition. */
export interface ReplicaSize {
  readonly topic: string;
  readonly partition: number;
  readonly sizeBytes: number;
}

/** New brokers for the replicas of a partition. */
export interface PartitionMove extends ExpectedTopicId {
  readonly topic: string;
  readonly partition: number;
  /** Brokers, the preferred leader first. If missing, the ongoing reassignment is cancelled. */
  readonly replicas?: readonly number[] | undefined;
  /** If the partition has other replicas, the call fails with CONFLICT. During a move, its target counts. */
  readonly expectedReplicas?: readonly number[] | undefined;
}

/** A reassignment that has not finished. */
export interface OngoingReassignment {
  readonly topic: string;
  readonly partition: number;
  /** All current replicas: first those that remain after the reassignment, then those that it removes. */
  readonly replicas: readonly number[];
  readonly addingReplicas: readonly number[];
  readonly removingReplicas: readonly number[];
}

export interface TopicDescription {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly PartitionDescription[];
  /** The config `min.insync.zones`. Missing if it is 1, and with the Kafka protocol. */
  readonly minInsyncZones?: number;
  /** The configs `leader.preferred.zones` and `leader.drained.zones`. Missing if both are empty. */
  readonly leaderZones?: { readonly preferred: readonly string[]; readonly drained: readonly string[] };
  /** Set if a Kafka cluster does not list reassignments to this client. Empty `addingReplicas` and `removingReplicas` then say nothing. */
  readonly reassignmentsUnknown?: true;
}

export interface BrokerDescription {
  readonly brokerId: number;
  readonly grpcAddress: string;
  /** Empty if there is none. */
  readonly kafkaAddress: string;
  readonly rack: string;
  readonly host: string;
  /**
   * The unit of which the broker is a shard: the id of the unit's first shard. Undefined for a broker that runs alone,
   * and with the Kafka protocol.
   */
  readonly unit?: number | undefined;
  readonly brokerEpoch: number;
  readonly fenced: boolean;
  readonly shuttingDown: boolean;
  /** Whether the broker gets no new replicas: see the config `cordoned.log.dirs`. */
  readonly cordoned: boolean;
  /** The evidence for which the controller has demoted the broker. Undefined if it has not, and with the Kafka protocol. */
  readonly demotedFor?: string | undefined;
}

export interface ClusterDescription {
  readonly clusterId: string;
  /** The active controller; -1 if it is unknown. */
  readonly controllerId: number;
  /**
   * Present in a cluster that was restored from a backup, and another one for each restore. An offset that was stored
   * elsewhere before may now be that of another record.
   */
  readonly restoreId?: string;
  /** Present if the brokers lack Kafka's requests for transactions, as those of some managed services do. */
  readonly lacksTransactions?: true;
  /** Present if the broker has not heard from the controllers since its start. The states of the brokers are old then. */
  readonly isUnconfirmed?: true;
  readonly brokers: readonly BrokerDescription[];
}

/** Owner of the configuration: a topic or group by name, a broker by id, or the cluster (with an empty name). */
export interface ConfigTarget {
  readonly type: 'topic' | 'broker' | 'cluster' | 'group';
  readonly name: string;
}

export interface ConfigValue {
  readonly name: string;
  readonly value: string;
  /** `default`, `cluster`, `broker`, `topic`, `group` or `static`. */
  readonly source: string;
  readonly type: string;
  readonly documentation: string;
  readonly readOnly: boolean;
}

export interface ConfigDescription extends ConfigTarget {
  readonly entries: readonly ConfigValue[];
}

export interface ConfigAlteration extends ConfigTarget, ExpectedTopicId {
  readonly setting: string;
  /** undefined restores the default. */
  readonly value: string | undefined;
  /** If the target itself sets another value, the call fails with CONFLICT. null: it must set none. */
  readonly expectedValue?: string | null | undefined;
}

/**
 * A partition and the offset to find: its start, its end, or the first record with this Unix time in ms or a later one.
 */
export interface OffsetSpec {
  readonly topic: string;
  readonly partition: number;
  readonly at: 'earliest' | 'latest' | { readonly timestamp: number };
}

/** Records to delete from the start of a partition. */
export interface RecordDeletion extends ExpectedTopicId {
  readonly topic: string;
  readonly partition: number;
  /** Records with a lower offset are deleted; at most the partition's latest offset. */
  readonly before: bigint;
}

export interface PartitionOffset {
  readonly topic: string;
  readonly partition: number;
  /** -1n if there is no such record. */
  readonly offset: bigint;
  /** Unix ms of the record that was found; -1 for earliest and latest. */
  readonly timestamp: number;
}

export interface QuorumMember {
  readonly nodeId: number;
  readonly directoryId: string;
  readonly address: string;
  /** -1n if the node that answered does not know it. */
  readonly logEndOffset: bigint;
  /** Time since the last contact in ms; -1 if it is unknown. */
  readonly lastContactMs: number;
}

export interface QuorumDescription {
  readonly clusterId: string;
  /** -1: none known. */
  readonly leaderId: number;
  readonly epoch: number;
  readonly commitOffset: bigint;
  readonly voters: readonly QuorumMember[];
  readonly observers: readonly QuorumMember[];
}

/** A controller with its data directory. After its disk was wiped it is another voter. */
export interface VoterIdentity {
  readonly nodeId: number;
  readonly directoryId: string;
}

/** The controllers' answer to whether a node may stop. */
export interface StopAnswer {
  readonly allowed: boolean;
  /** Why the node must not stop now; empty if it may. */
  readonly reasons: readonly string[];
  /** Harm that the stop does, and that no waiting prevents: a partition with one replica has no leader meanwhile. */
  readonly warnings: readonly string[];
  /** The node must stop within this time in ms, or ask again; 0 if nothing is reserved. */
  readonly reservedMs: number;
}

/** Result of `describeFeatures`. */
export interface FeaturesDescription {
  /** The levels in force. */
  readonly levels: readonly { readonly name: string; readonly level: number }[];
  /** The voters, then the registered brokers. A node with both roles is listed twice. */
  readonly nodes: readonly {
    readonly nodeId: number;
    readonly isController: boolean;
    /** Of a broker: what it supported when it last registered. Empty for a controller that does not answer. */
    readonly supported: readonly { readonly name: string; readonly minLevel: number; readonly maxLevel: number }[];
  }[];
}
