import type { ClusterId, ObjectStorage, RecordValidator } from '@moldau/base';
import type { CoordinatorsConfig } from '@moldau/coordinators';
import type { LogDirectoryConfig, LogObserver, SpaceReserve } from '@moldau/log';
import type { AuthenticationSettings, SaslConfig } from './access/authentication/authentication-settings.ts';
import type { AuthorizerSettings } from './access/authorization/policy.ts';
import type { UserCopySettings } from './access/authorization/user-copy-rights.ts';
import type { KafkaInterceptor } from './kafka/kafka-handler.ts';
import type { KafkaLimits } from './kafka/kafka-limits.ts';

/** One address that Kafka clients connect to. */
export interface KafkaListenerConfig {
  /** Clients that came by it are sent to the listeners of this name on other brokers. */
  readonly name: string;
  /** `host:port`; port 0 lets the system choose. */
  readonly listenAddress: string;
  /** The address that these clients dial, `host:port`. Default: the listen address. */
  readonly advertisedAddress?: string;
  /** Default: clients do not log in. */
  readonly sasl?: SaslConfig | undefined;
}

export interface KafkaListenersConfig {
  /** At least one, each with a name of its own. */
  readonly listeners: readonly KafkaListenerConfig[];
  /** Limits that apply to all listeners together. */
  readonly limits?: Partial<KafkaLimits>;
  /** Gets every request before its handler. Default: none. */
  readonly interceptor?: KafkaInterceptor;
}

/** Static broker configuration. Dynamic configs come with the metadata. */
export interface BrokerConfig extends CoordinatorsConfig {
  /** The bucket of tiered topics. Default: none, and no topic can be tiered. */
  readonly objectStorage?: ObjectStorage | undefined;
  /** Undefined: the cluster id that the quorum reports. A directory of another cluster is rejected. */
  readonly clusterId?: ClusterId;
  /** Data directories; at least one. Missing ones are created. */
  readonly logDirectories: readonly string[];
  /** Directory for the applied metadata, which can be fetched again. Must not lie within a data directory. */
  readonly metadataDirectory: string;
  /** Gives space to the writes in `metadataDirectory` while its disk is full. Default: they wait. */
  readonly metadataReserve?: SpaceReserve;
  /** `host:port`; with port 0 the system chooses a port. */
  readonly listenAddress: string;
  /** Name of the listener in contexts and logs. Default `grpc`. */
  readonly listenerName?: string;
  /** `host:port` that other nodes and gRPC clients connect to. Default: the listen address. */
  readonly advertisedAddress?: string;
  /** How gRPC clients log in. Default: they do not. */
  readonly sasl?: SaslConfig | undefined;
  /** Overrides of the defaults for logins and delegation tokens. */
  readonly authentication?: Partial<AuthenticationSettings>;
  /** Listens for Kafka clients. Default: it does not, and does not exist for them. */
  readonly kafka?: KafkaListenersConfig;
  /** gRPC addresses of some quorum nodes; the others are learnt from them. At least one. */
  readonly controllers: readonly string[];
  readonly rack?: string;
  /** Name of the machine. Replicas of a partition are placed on different hosts if possible. */
  readonly host?: string;
  /** The unit of which the broker is a shard: the id of its first shard. Default: the broker runs alone. */
  readonly unit?: number;
  /** Checks ACLs. Default: every client may do everything. */
  readonly authorizer?: AuthorizerSettings | undefined;
  /** Who may copy users from and to other clusters. Default: nobody. */
  readonly userCopies?: UserCopySettings | undefined;
  /** Checks the records of topics with validation. The broker closes it. Default: such topics reject all records. */
  readonly recordValidator?: RecordValidator | undefined;
  /** Overrides of the defaults for data directories. */
  readonly log?: Partial<LogDirectoryConfig>;
  /**
   * Settings of the broker's configuration file as they were written, for requests that describe its configs. Default:
   * none.
   */
  readonly givenConfigs?: ReadonlyMap<string, string>;
  /**
   * Saves the timeline and exchanges it with the active controller all the time. Default false: the broker keeps its
   * own events in memory, and reads those of the other nodes only when a client asks.
   */
  readonly keepsTimeline?: boolean;
  /** Interval between the samples of the series. By default the broker takes none. */
  readonly seriesStepMs?: number | undefined;
  /** Interval between retention checks. Default 30 s. */
  readonly retentionCheckMs?: number;
  /** Records after which an index of keys writes them to its disk. Default 32,768. */
  readonly keyRunRecordsMax?: number;
  /** Maximum time that {@link Broker.close} waits for leadership to move. Default 10 s. */
  readonly controlledShutdownMs?: number;
  /** Simulation only. */
  readonly logObserver?: LogObserver;
}
