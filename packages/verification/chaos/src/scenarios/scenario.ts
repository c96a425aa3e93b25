/** Description of a run: its cluster, its workloads and its faults. */
export interface Scenario {
  readonly name: string;
  /** One sentence for `moldau chaos list`. */
  readonly about: string;
  readonly cluster: ClusterSpec;
  readonly workloads: readonly WorkloadSpec[];
  /** Faults that happen once, before all others. */
  readonly opening: readonly FaultSpec[];
  /** Number of times that the list of faults is repeated. */
  readonly cycles: number;
  /** Further faults follow until they have gone on for this time, in ms. */
  readonly durationMs: number;
  /** Undisturbed time before each fault in ms, so that a gap belongs to its fault. */
  readonly quietMs: number;
  /** Least time from the start of one fault to that of the next, in ms. */
  readonly everyMs: number;
  /** Time between two samples of memory, descriptors and disk use, in ms. 0: none. */
  readonly sampleMs: number;
  readonly faults: readonly FaultSpec[];
  readonly goals: Goals;
}

interface ClusterSpec {
  readonly brokers: number;
  readonly controllers: number;
  /** Whether it has TLS, logins and ACLs. */
  readonly locked: boolean;
  /** Whether its nodes are in three zones, even if no fault needs that. */
  readonly zones: boolean;
  /** Whether it has a bucket, and makes restore points. */
  readonly backups: boolean;
  /** Nodes that only an upgrade restarts, so that a leak in them would show. */
  readonly spared: readonly string[];
  /** Settings of every node. */
  readonly settings: Readonly<Record<string, string>>;
}

interface TopicSpec {
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly recordsPerSecond: number;
  /** Size at which a segment is closed. 0: the cluster's default. */
  readonly segmentBytes: number;
  /** Age from which records may be deleted or compacted. Each is read at half of it. 0: all are read at the end. */
  readonly retentionMs: number;
  /** Whether its gaps count for those of a fault. A slow load has gaps without any fault. */
  readonly measuresGaps: boolean;
  /** Goal for the longest time in which a partition is not written, or not read or processed. */
  readonly pauseMsMax?: number | undefined;
  /** Further configs of the topics. */
  readonly configs: Readonly<Record<string, string>>;
}

/** Numbered records for a set of keys, at a steady rate. */
export interface LoadSpec extends TopicSpec {
  /** Clients to use: Moldau's, or Kafka's own Java clients. */
  readonly client: 'moldau' | 'kafka';
  /** Further properties of Kafka's clients. */
  readonly properties: Readonly<Record<string, string>>;
  readonly keys: number;
  readonly valueBytes: number;
  /** The records of this time are sent together. */
  readonly sendEveryMs: number;
}

export type WorkloadSpec =
  /** Produces, and reads everything back at the end. */
  | (LoadSpec & { readonly kind: 'produce' })
  /** Produces to a compacted topic. Every fifth value of a key is a tombstone. */
  | (LoadSpec & { readonly kind: 'compaction' })
  /** Produces, and a mirror copies the topic to a second cluster. */
  | (LoadSpec & { readonly kind: 'mirror' })
  | QueueSpec
  | GroupSpec
  | PipelineSpec
  | BankSpec
  | AdminSpec;

/** Produces, and the members of a group read and commit everything. */
export interface GroupSpec extends LoadSpec {
  readonly kind: 'group';
  readonly members: number;
}

/** Produces inputs, and processors write one output for each of them with exactly-once delivery. */
export interface PipelineSpec extends LoadSpec {
  /** The processors of a `stream` are the instances of a stream application, which counts the records of each key. */
  readonly kind: 'pipeline' | 'stream';
  /** Number of processors. Each is a separate process. */
  readonly processors: number;
  /** Mean time between two kills (kill -9) of a random processor in ms. 0: none. */
  readonly killEveryMs: number;
}

/** Sends the records as jobs of an ordered queue. */
export interface QueueSpec extends Omit<LoadSpec, 'client' | 'properties'> {
  readonly kind: 'queue';
  /** Number of workers. Each is a separate process. */
  readonly workers: number;
}

/** Transfers between accounts, each in one transaction. Readers compute the sum of all accounts. */
export interface BankSpec extends TopicSpec {
  readonly kind: 'bank';
  /** Number of transactional producers. */
  readonly tellers: number;
  /** Number of accounts of each teller. */
  readonly accounts: number;
  readonly readers: number;
}

/** Creates topics at this interval, and deletes every other one again. */
export interface AdminSpec {
  readonly kind: 'admin';
  readonly intervalMs: number;
}

/**
 * `leader` leads most partitions of the first workload, `follower` the fewest. `controller` is the active controller.
 * `any` is a random broker or controller. `zone` is all nodes in the zone of the active controller.
 */
export type Victim = BrokerVictim | 'controller' | 'any' | 'zone' | 'all-brokers' | `controller-${number}`;

/** One broker. */
export type BrokerVictim = 'leader' | 'follower' | `broker-${number}`;

export type FaultSpec =
  /** No fault. Somebody else may cause one meanwhile. */
  | { readonly kind: 'wait'; readonly forMs: number }
  /** kill -9, and a restart after `downMs`. */
  | { readonly kind: 'kill'; readonly node: Victim; readonly downMs: number }
  /** A clean stop, and an immediate start. */
  | { readonly kind: 'restart'; readonly node: Victim }
  /** The same for all nodes, one after another. */
  | { readonly kind: 'rolling-restart' }
  /** A rolling restart from the old version to this one. */
  | { readonly kind: 'upgrade' }
  /** Runs `moldau` with the words of `run`, and after `forMs` with those of `undo`. */
  | { readonly kind: 'command'; readonly run: string; readonly undo?: string | undefined; readonly forMs: number }
  /** Ends each process of a workload (from 1) but the first, and starts it again after `downMs`. */
  | { readonly kind: 'deploy'; readonly workload: number; readonly by: 'stop' | 'kill'; readonly downMs: number }
  /** SIGSTOP, and SIGCONT after `forMs`, or later if the cluster has not recovered by then. */
  | { readonly kind: 'freeze'; readonly node: Victim; readonly forMs: number }
  /** Cuts the links between the node and its peers. */
  | { readonly kind: 'cut'; readonly node: Victim; readonly peers: Peers; readonly forMs: number }
  /** Delays traffic between the node and its peers by `delayMs` in each direction. */
  | {
      readonly kind: 'slow';
      readonly node: Victim;
      readonly peers: Peers;
      readonly forMs: number;
      readonly delayMs: number;
    }
  /** Delays traffic between all nodes of different zones by `delayMs` in each direction. */
  | { readonly kind: 'distant-zones'; readonly forMs: number; readonly delayMs: number }
  /** Moves every partition of the workloads by one broker; with `withinZones` each replica stays in its zone. */
  | { readonly kind: 'reassign'; readonly withinZones: boolean }
  /** Flips one bit in each of `files` closed segments of a running broker. */
  | { readonly kind: 'flip-bits'; readonly node: BrokerVictim; readonly files: number }
  /** kill -9, and a start with an empty disk. */
  | { readonly kind: 'wipe-disk'; readonly node: BrokerVictim }
  /** A restart without one of two data directories, which returns after `forMs`. */
  | { readonly kind: 'missing-directory'; readonly node: BrokerVictim; readonly forMs: number }
  /** Shifts the wall clock of the nodes by `byMs`, which may be negative. */
  | { readonly kind: 'clock-jump'; readonly node: Victim; readonly byMs: number; readonly forMs: number }
  | StallSpec
  /**
   * Fills the disk except for `freeMiB`. Needs a broker by name, because its small disk is mounted before the start.
   */
  | { readonly kind: 'disk-full'; readonly node: `broker-${number}`; readonly freeMiB: number; readonly forMs: number };

export type StallSpec =
  /** No read, write or flush of the nodes ends for `forMs`, or longer if the cluster has not recovered by then. */
  | { readonly kind: 'disk-hang'; readonly node: Victim; readonly forMs: number }
  /** The same, but each of them ends `delayMs` late. */
  | { readonly kind: 'disk-slow'; readonly node: Victim; readonly forMs: number; readonly delayMs: number };

/** `nodes`: all other nodes, but not clients. `all`: clients too. */
export type Peers = 'nodes' | 'brokers' | 'controllers' | 'clients' | 'all';

/** Goals for the figures. An absent goal is not checked. */
export interface Goals {
  /** Longest time without an acknowledgement on any partition after a fault: the median over all faults. */
  readonly gapMsP50?: number | undefined;
  readonly gapMsP99?: number | undefined;
  /** Number of errors that clients reported to their programs. */
  readonly errors?: number | undefined;
  /** Number of times that a broker was demoted as sick. */
  readonly demotions?: number | undefined;
  /** Whether a missed goal or a growing curve fails the run. Default false. */
  readonly required?: boolean | undefined;
}

/** Balance of each account before the first transfer. */
const OPENING_BALANCE = 1000;

/** Returns the sum of all accounts, which no transfer changes. */
export function sumOfAccounts({ tellers, accounts }: BankSpec): number {
  return tellers * accounts * OPENING_BALANCE;
}

export function pauseGoalMs(spec: WorkloadSpec | undefined): number | undefined {
  return spec?.kind === 'admin' ? undefined : spec?.pauseMsMax;
}

/** Returns the name of a fault in reports, for example `kill leader`. */
export function faultName(fault: FaultSpec): string {
  if (fault.kind === 'command') return fault.run.split(' ', 2).join(' ');
  if (fault.kind === 'deploy') return `deploy ${fault.workload} by ${fault.by}`;
  return 'node' in fault ? `${fault.kind} ${fault.node}` : fault.kind;
}

export function allFaults({ opening, faults }: Scenario): readonly FaultSpec[] {
  return [...opening, ...faults];
}

/** Whether the fault ends the processes of its nodes, and so must avoid the spared ones. */
export function restartsNodes({ kind }: FaultSpec): boolean {
  return ['kill', 'restart', 'rolling-restart', 'wipe-disk', 'missing-directory', 'disk-full'].includes(kind);
}

export function losesZone(fault: FaultSpec): boolean {
  return 'node' in fault && fault.node === 'zone';
}

export function stallsDisk(fault: FaultSpec): fault is StallSpec {
  return fault.kind === 'disk-hang' || fault.kind === 'disk-slow';
}
