import { Client, ClientOptions, NewTopicSpec } from "./client.js";
/**
 * Errors of requests with Kafka's numbers, so that the Kafka and the gRPC listener report the same. `retriable`: the
 * same request may succeed later without any other change.
 */
declare const ERROR_CODES: {
  readonly UNKNOWN_SERVER_ERROR: {
    readonly code: -1;
    readonly retriable: false;
  };
  readonly OFFSET_OUT_OF_RANGE: {
    readonly code: 1;
    readonly retriable: false;
  };
  readonly CORRUPT_MESSAGE: {
    readonly code: 2;
    readonly retriable: true;
  };
  readonly UNKNOWN_TOPIC_OR_PARTITION: {
    readonly code: 3;
    readonly retriable: true;
  };
  readonly INVALID_FETCH_SIZE: {
    readonly code: 4;
    readonly retriable: false;
  };
  readonly LEADER_NOT_AVAILABLE: {
    readonly code: 5;
    readonly retriable: true;
  };
  readonly NOT_LEADER_OR_FOLLOWER: {
    readonly code: 6;
    readonly retriable: true;
  };
  readonly REQUEST_TIMED_OUT: {
    readonly code: 7;
    readonly retriable: true;
  };
  readonly BROKER_NOT_AVAILABLE: {
    readonly code: 8;
    readonly retriable: false;
  };
  readonly REPLICA_NOT_AVAILABLE: {
    readonly code: 9;
    readonly retriable: true;
  };
  readonly MESSAGE_TOO_LARGE: {
    readonly code: 10;
    readonly retriable: false;
  };
  readonly OFFSET_METADATA_TOO_LARGE: {
    readonly code: 12;
    readonly retriable: false;
  };
  readonly NETWORK_EXCEPTION: {
    readonly code: 13;
    readonly retriable: true;
  };
  readonly COORDINATOR_LOAD_IN_PROGRESS: {
    readonly code: 14;
    readonly retriable: true;
  };
  readonly COORDINATOR_NOT_AVAILABLE: {
    readonly code: 15;
    readonly retriable: true;
  };
  readonly NOT_COORDINATOR: {
    readonly code: 16;
    readonly retriable: true;
  };
  readonly INVALID_TOPIC_EXCEPTION: {
    readonly code: 17;
    readonly retriable: false;
  };
  readonly RECORD_LIST_TOO_LARGE: {
    readonly code: 18;
    readonly retriable: false;
  };
  readonly NOT_ENOUGH_REPLICAS: {
    readonly code: 19;
    readonly retriable: true;
  };
  readonly NOT_ENOUGH_REPLICAS_AFTER_APPEND: {
    readonly code: 20;
    readonly retriable: true;
  };
  readonly INVALID_REQUIRED_ACKS: {
    readonly code: 21;
    readonly retriable: false;
  };
  readonly ILLEGAL_GENERATION: {
    readonly code: 22;
    readonly retriable: false;
  };
  readonly INCONSISTENT_GROUP_PROTOCOL: {
    readonly code: 23;
    readonly retriable: false;
  };
  readonly INVALID_GROUP_ID: {
    readonly code: 24;
    readonly retriable: false;
  };
  readonly UNKNOWN_MEMBER_ID: {
    readonly code: 25;
    readonly retriable: false;
  };
  readonly INVALID_SESSION_TIMEOUT: {
    readonly code: 26;
    readonly retriable: false;
  };
  readonly REBALANCE_IN_PROGRESS: {
    readonly code: 27;
    readonly retriable: false;
  };
  readonly INVALID_COMMIT_OFFSET_SIZE: {
    readonly code: 28;
    readonly retriable: false;
  };
  readonly TOPIC_AUTHORIZATION_FAILED: {
    readonly code: 29;
    readonly retriable: false;
  };
  readonly GROUP_AUTHORIZATION_FAILED: {
    readonly code: 30;
    readonly retriable: false;
  };
  readonly CLUSTER_AUTHORIZATION_FAILED: {
    readonly code: 31;
    readonly retriable: false;
  };
  readonly INVALID_TIMESTAMP: {
    readonly code: 32;
    readonly retriable: false;
  };
  readonly UNSUPPORTED_SASL_MECHANISM: {
    readonly code: 33;
    readonly retriable: false;
  };
  readonly ILLEGAL_SASL_STATE: {
    readonly code: 34;
    readonly retriable: false;
  };
  readonly UNSUPPORTED_VERSION: {
    readonly code: 35;
    readonly retriable: false;
  };
  readonly TOPIC_ALREADY_EXISTS: {
    readonly code: 36;
    readonly retriable: false;
  };
  readonly INVALID_PARTITIONS: {
    readonly code: 37;
    readonly retriable: false;
  };
  readonly INVALID_REPLICATION_FACTOR: {
    readonly code: 38;
    readonly retriable: false;
  };
  readonly INVALID_REPLICA_ASSIGNMENT: {
    readonly code: 39;
    readonly retriable: false;
  };
  readonly INVALID_CONFIG: {
    readonly code: 40;
    readonly retriable: false;
  };
  readonly NOT_CONTROLLER: {
    readonly code: 41;
    readonly retriable: true;
  };
  readonly INVALID_REQUEST: {
    readonly code: 42;
    readonly retriable: false;
  };
  readonly UNSUPPORTED_FOR_MESSAGE_FORMAT: {
    readonly code: 43;
    readonly retriable: false;
  };
  readonly POLICY_VIOLATION: {
    readonly code: 44;
    readonly retriable: false;
  };
  readonly OUT_OF_ORDER_SEQUENCE_NUMBER: {
    readonly code: 45;
    readonly retriable: false;
  };
  readonly DUPLICATE_SEQUENCE_NUMBER: {
    readonly code: 46;
    readonly retriable: false;
  };
  readonly INVALID_PRODUCER_EPOCH: {
    readonly code: 47;
    readonly retriable: false;
  };
  readonly INVALID_TXN_STATE: {
    readonly code: 48;
    readonly retriable: false;
  };
  readonly INVALID_PRODUCER_ID_MAPPING: {
    readonly code: 49;
    readonly retriable: false;
  };
  readonly INVALID_TRANSACTION_TIMEOUT: {
    readonly code: 50;
    readonly retriable: false;
  };
  readonly CONCURRENT_TRANSACTIONS: {
    readonly code: 51;
    readonly retriable: true;
  };
  readonly TRANSACTION_COORDINATOR_FENCED: {
    readonly code: 52;
    readonly retriable: false;
  };
  readonly TRANSACTIONAL_ID_AUTHORIZATION_FAILED: {
    readonly code: 53;
    readonly retriable: false;
  };
  readonly SECURITY_DISABLED: {
    readonly code: 54;
    readonly retriable: false;
  };
  readonly OPERATION_NOT_ATTEMPTED: {
    readonly code: 55;
    readonly retriable: false;
  };
  readonly KAFKA_STORAGE_ERROR: {
    readonly code: 56;
    readonly retriable: true;
  };
  readonly LOG_DIR_NOT_FOUND: {
    readonly code: 57;
    readonly retriable: false;
  };
  readonly SASL_AUTHENTICATION_FAILED: {
    readonly code: 58;
    readonly retriable: false;
  };
  readonly UNKNOWN_PRODUCER_ID: {
    readonly code: 59;
    readonly retriable: false;
  };
  readonly REASSIGNMENT_IN_PROGRESS: {
    readonly code: 60;
    readonly retriable: false;
  };
  readonly DELEGATION_TOKEN_AUTH_DISABLED: {
    readonly code: 61;
    readonly retriable: false;
  };
  readonly DELEGATION_TOKEN_NOT_FOUND: {
    readonly code: 62;
    readonly retriable: false;
  };
  readonly DELEGATION_TOKEN_OWNER_MISMATCH: {
    readonly code: 63;
    readonly retriable: false;
  };
  readonly DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: {
    readonly code: 64;
    readonly retriable: false;
  };
  readonly DELEGATION_TOKEN_AUTHORIZATION_FAILED: {
    readonly code: 65;
    readonly retriable: false;
  };
  readonly DELEGATION_TOKEN_EXPIRED: {
    readonly code: 66;
    readonly retriable: false;
  };
  readonly INVALID_PRINCIPAL_TYPE: {
    readonly code: 67;
    readonly retriable: false;
  };
  readonly NON_EMPTY_GROUP: {
    readonly code: 68;
    readonly retriable: false;
  };
  readonly GROUP_ID_NOT_FOUND: {
    readonly code: 69;
    readonly retriable: false;
  };
  readonly FETCH_SESSION_ID_NOT_FOUND: {
    readonly code: 70;
    readonly retriable: true;
  };
  readonly INVALID_FETCH_SESSION_EPOCH: {
    readonly code: 71;
    readonly retriable: true;
  };
  readonly LISTENER_NOT_FOUND: {
    readonly code: 72;
    readonly retriable: true;
  };
  readonly TOPIC_DELETION_DISABLED: {
    readonly code: 73;
    readonly retriable: false;
  };
  readonly FENCED_LEADER_EPOCH: {
    readonly code: 74;
    readonly retriable: true;
  };
  readonly UNKNOWN_LEADER_EPOCH: {
    readonly code: 75;
    readonly retriable: true;
  };
  readonly UNSUPPORTED_COMPRESSION_TYPE: {
    readonly code: 76;
    readonly retriable: false;
  };
  readonly STALE_BROKER_EPOCH: {
    readonly code: 77;
    readonly retriable: false;
  };
  readonly OFFSET_NOT_AVAILABLE: {
    readonly code: 78;
    readonly retriable: true;
  };
  readonly MEMBER_ID_REQUIRED: {
    readonly code: 79;
    readonly retriable: false;
  };
  readonly PREFERRED_LEADER_NOT_AVAILABLE: {
    readonly code: 80;
    readonly retriable: true;
  };
  readonly GROUP_MAX_SIZE_REACHED: {
    readonly code: 81;
    readonly retriable: false;
  };
  readonly FENCED_INSTANCE_ID: {
    readonly code: 82;
    readonly retriable: false;
  };
  readonly ELIGIBLE_LEADERS_NOT_AVAILABLE: {
    readonly code: 83;
    readonly retriable: true;
  };
  readonly ELECTION_NOT_NEEDED: {
    readonly code: 84;
    readonly retriable: false;
  };
  readonly NO_REASSIGNMENT_IN_PROGRESS: {
    readonly code: 85;
    readonly retriable: false;
  };
  readonly GROUP_SUBSCRIBED_TO_TOPIC: {
    readonly code: 86;
    readonly retriable: false;
  };
  readonly INVALID_RECORD: {
    readonly code: 87;
    readonly retriable: false;
  };
  readonly UNSTABLE_OFFSET_COMMIT: {
    readonly code: 88;
    readonly retriable: true;
  };
  readonly THROTTLING_QUOTA_EXCEEDED: {
    readonly code: 89;
    readonly retriable: true;
  };
  readonly PRODUCER_FENCED: {
    readonly code: 90;
    readonly retriable: false;
  };
  readonly RESOURCE_NOT_FOUND: {
    readonly code: 91;
    readonly retriable: false;
  };
  readonly DUPLICATE_RESOURCE: {
    readonly code: 92;
    readonly retriable: false;
  };
  readonly UNACCEPTABLE_CREDENTIAL: {
    readonly code: 93;
    readonly retriable: false;
  };
  readonly INCONSISTENT_VOTER_SET: {
    readonly code: 94;
    readonly retriable: false;
  };
  readonly INVALID_UPDATE_VERSION: {
    readonly code: 95;
    readonly retriable: false;
  };
  readonly FEATURE_UPDATE_FAILED: {
    readonly code: 96;
    readonly retriable: false;
  };
  readonly UNKNOWN_TOPIC_ID: {
    readonly code: 100;
    readonly retriable: true;
  };
  readonly DUPLICATE_BROKER_REGISTRATION: {
    readonly code: 101;
    readonly retriable: false;
  };
  readonly BROKER_ID_NOT_REGISTERED: {
    readonly code: 102;
    readonly retriable: false;
  };
  readonly INCONSISTENT_TOPIC_ID: {
    readonly code: 103;
    readonly retriable: true;
  };
  readonly INCONSISTENT_CLUSTER_ID: {
    readonly code: 104;
    readonly retriable: false;
  };
  readonly TRANSACTIONAL_ID_NOT_FOUND: {
    readonly code: 105;
    readonly retriable: false;
  };
  readonly FETCH_SESSION_TOPIC_ID_ERROR: {
    readonly code: 106;
    readonly retriable: true;
  };
  readonly INELIGIBLE_REPLICA: {
    readonly code: 107;
    readonly retriable: false;
  };
  readonly NEW_LEADER_ELECTED: {
    readonly code: 108;
    readonly retriable: false;
  };
  readonly OFFSET_MOVED_TO_TIERED_STORAGE: {
    readonly code: 109;
    readonly retriable: false;
  };
  readonly FENCED_MEMBER_EPOCH: {
    readonly code: 110;
    readonly retriable: false;
  };
  readonly UNRELEASED_INSTANCE_ID: {
    readonly code: 111;
    readonly retriable: false;
  };
  readonly UNSUPPORTED_ASSIGNOR: {
    readonly code: 112;
    readonly retriable: false;
  };
  readonly STALE_MEMBER_EPOCH: {
    readonly code: 113;
    readonly retriable: false;
  };
  readonly MISMATCHED_ENDPOINT_TYPE: {
    readonly code: 114;
    readonly retriable: false;
  };
  readonly UNSUPPORTED_ENDPOINT_TYPE: {
    readonly code: 115;
    readonly retriable: false;
  };
  readonly UNKNOWN_CONTROLLER_ID: {
    readonly code: 116;
    readonly retriable: false;
  };
  readonly TRANSACTION_ABORTABLE: {
    readonly code: 120;
    readonly retriable: false;
  };
  readonly INVALID_RECORD_STATE: {
    readonly code: 121;
    readonly retriable: false;
  };
  readonly SHARE_SESSION_NOT_FOUND: {
    readonly code: 122;
    readonly retriable: true;
  };
  readonly INVALID_SHARE_SESSION_EPOCH: {
    readonly code: 123;
    readonly retriable: true;
  };
  readonly FENCED_STATE_EPOCH: {
    readonly code: 124;
    readonly retriable: false;
  };
  readonly INVALID_VOTER_KEY: {
    readonly code: 125;
    readonly retriable: false;
  };
  readonly DUPLICATE_VOTER: {
    readonly code: 126;
    readonly retriable: false;
  };
  readonly VOTER_NOT_FOUND: {
    readonly code: 127;
    readonly retriable: false;
  };
  readonly INVALID_REGULAR_EXPRESSION: {
    readonly code: 128;
    readonly retriable: false;
  };
  readonly REBOOTSTRAP_REQUIRED: {
    readonly code: 129;
    readonly retriable: false;
  };
  readonly SHARE_SESSION_LIMIT_REACHED: {
    readonly code: 133;
    readonly retriable: true;
  };
  readonly GROUP_DELETION_FAILED: {
    readonly code: 134;
    readonly retriable: false;
  };
};
type ErrorCode = keyof typeof ERROR_CODES;
type LogLevel = "debug" | "info" | "warn" | "error";
/** Options of `startCluster`. All have defaults. */
interface ClusterOptions {
  /** Number of brokers, 1 to 9; their ids are 1 and up. Default 1. */
  readonly brokers?: number | undefined;
  /** Number of controllers: 1, 3 or 5; their ids are 11 and up. Default 1. */
  readonly controllers?: number | undefined;
  /** Topics to create at the start: a name, or a name with options. */
  readonly topics?: readonly (string | NewTopicSpec)[] | undefined;
  /**
   * Storage of the nodes: `memory`, or a folder, which is created if it is missing. A later cluster on the same folder
   * has the data of this one, and so has `moldau dev up --data FOLDER`. Default `memory`.
   */
  readonly disk?: string | undefined;
  /**
   * Settings of the nodes and defaults of the cluster by their names in `server.properties`, such as
   * `log.retention.ms`.
   */
  readonly settings?: Readonly<Record<string, string | number | boolean>> | undefined;
  /** Lowest level of log events that are written to standard error. Default `silent`. */
  readonly logLevel?: LogLevel | "silent" | undefined;
}
/**
 * Brokers and controllers that run in this process. `startCluster` creates it. Close it, or declare it with `await
 * using`.
 */
interface Cluster {
  /** `host:port` of each broker, for Kafka clients. */
  readonly kafka: readonly string[];
  /** `host:port` of each broker, for `createClient`. */
  readonly bootstrap: readonly string[];
  readonly clock: ClusterClock;
  /** Creates a client of this cluster. The cluster closes it at the latest. */
  client(options?: Omit<ClientOptions, "bootstrap">): Client;
  /**
   * Resolves when every broker has the topic's metadata.
   *
   * @throws MoldauError TOPIC_ALREADY_EXISTS, INVALID_TOPIC_EXCEPTION, INVALID_REPLICATION_FACTOR, INVALID_CONFIG
   */
  createTopic(name: string, options?: TopicOptions): Promise<void>;
  /** Refuses requests of Kafka clients with an error of the protocol. @throws MoldauError INVALID_ARGUMENT */
  inject(fault: Fault): Injection;
  /** Ends a broker or a controller as `kill -9` does. Its written data remains for the next start. */
  kill(id: number): Promise<void>;
  /** Stops a broker or a controller cleanly: it first hands over its leadership. */
  stop(id: number): Promise<void>;
  /**
   * Starts a killed or stopped node again, at its old addresses. Resolves when the node serves, or when it listens if a
   * majority of the controllers is down.
   */
  start(id: number): Promise<void>;
  /** Ends all nodes and the clients that this cluster created. @throws the reason if a node ended by itself */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}
/** Options of a topic. */
type TopicOptions = Omit<NewTopicSpec, "name">;
/**
 * The clock of a cluster's nodes. It runs like the machine's clock, and tests can advance it. Clients use their own
 * clock.
 */
interface ClusterClock {
  /** Unix time in ms on the nodes. */
  now(): number;
  /**
   * Advances the clock by `ms`. Resolves when the nodes have done the work that is due by then: group members whose
   * session expired are removed, and records past their retention are deleted.
   *
   * @throws MoldauError INVALID_ARGUMENT
   */
  advance(ms: number): Promise<void>;
}
/** Error for requests of Kafka clients. */
interface Fault {
  /** API of the requests, by its name in Kafka's protocol: `Produce`, `Fetch`, `Heartbeat` and so on. */
  readonly api: ApiName;
  /**
   * Error to return. For a Produce, `NOT_ENOUGH_REPLICAS_AFTER_APPEND` and `REQUEST_TIMED_OUT` come after the records
   * are in the log.
   */
  readonly error: ErrorCode;
  /** Number of requests. Default 1; `Infinity` until {@link Injection.cancel}. */
  readonly times?: number | undefined;
  /** Only requests to this broker. Default: any broker. */
  readonly broker?: number | undefined;
}
/** An injected fault. */
interface Injection {
  /** Number of requests refused so far. */
  readonly count: number;
  /** Ends the fault. */
  cancel(): void;
}
/** APIs whose requests can be refused, by their names in Kafka's protocol. */
type ApiName = "Produce" | "Fetch" | "ListOffsets" | "Metadata" | "OffsetCommit" | "OffsetFetch" | "FindCoordinator" | "JoinGroup" | "SyncGroup" | "Heartbeat" | "LeaveGroup" | "InitProducerId" | "CreateTopics" | "DeleteTopics" | "CreatePartitions" | "DeleteRecords";
/**
 * Starts a complete cluster within this process. Resolves when it serves.
 *
 * @throws MoldauError INVALID_ARGUMENT with the option; any other error that prevents the start
 */
export declare function startCluster(options?: ClusterOptions): Promise<Cluster>;
export type { ApiName, Cluster, ClusterClock, ClusterOptions, ErrorCode, Fault, Injection, LogLevel, TopicOptions };