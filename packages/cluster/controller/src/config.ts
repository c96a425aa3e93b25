import { assert, type ClusterId, type NodeId } from '@moldau/base';
import type { SpaceReserve } from '@moldau/log';
import type { RaftLimits } from '@moldau/raft';

/** One voter of a new quorum, from the configuration. */
export interface InitialVoter {
  readonly nodeId: NodeId;
  /** `host:port` that the other voters dial. */
  readonly address: string;
}

export interface ControllerConfig {
  readonly nodeId: NodeId;
  /** The zone of the node, if it names one. */
  readonly rack?: string | undefined;
  /** Directory of the quorum's log. Created when missing; rejected if it belongs to another cluster or node. */
  readonly directory: string;
  /** Gives space to the writes in `directory` while its disk is full. Default: they wait. */
  readonly reserve?: SpaceReserve;
  /** `host:port` to listen on; port 0 lets the system choose. */
  readonly listenAddress: string;
  /**
   * `host:port` that others dial. Takes precedence over this node's entry in `initialVoters`. Default: the address
   * actually bound.
   */
  readonly advertisedAddress?: string;
  /** Cluster id of a new quorum. A directory of another cluster is rejected. Default: the founder generates one. */
  readonly clusterId?: ClusterId;
  /** Voters with which a new directory forms a quorum. Later changes are in the log and take precedence. */
  readonly initialVoters: readonly InitialVoter[];
  /** Initial cluster configs, written when the cluster is founded. They are validated like any others. */
  readonly initialConfigs?: ReadonlyMap<string, string>;
  /** The controller's part of the heap, of which the metadata may take a share. Default 1 GiB. */
  readonly heapBytes?: number;
  readonly times?: Partial<ControllerTimes>;
  readonly raftLimits?: Partial<RaftLimits>;
  /**
   * For tests: replaces the limit of partitions in the cluster. No setting leads
   * here, because the replicas of one broker must stay within the usual limit.
   */
  readonly partitionsMax?: number;
  /** Entries between two metadata snapshots. Default 20,000, which are a few MiB of log. */
  readonly snapshotEntries?: number;
  /** Size at which a new file of the metadata log begins. Default: that of the frame log. */
  readonly logFileBytes?: number;
}

/** Times in ms on the monotonic clock. */
export interface ControllerTimes {
  /** A broker that is silent for this time is fenced. */
  readonly sessionTimeoutMs: number;
  /** Time after which a new active controller probes brokers that have not connected. */
  readonly connectGraceMs: number;
  /** Timeout of one probe of a broker's address. */
  readonly probeTimeoutMs: number;
  /** Replaces the cluster's `leader.imbalance.check.interval.seconds`. */
  readonly leaderBalanceIntervalMs?: number;
  /** How long a permission to stop is reserved. The node counts as stopped until then, or until it restarts. */
  readonly stopReservationMs: number;
}

export const CONTROLLER_TIMES: ControllerTimes = {
  sessionTimeoutMs: 4_000,
  connectGraceMs: 300,
  probeTimeoutMs: 500,
  stopReservationMs: 120_000,
};

/** Returns the times in force. @throws InvariantError when one is out of range */
export function controllerTimes(config: ControllerConfig): ControllerTimes {
  const times = { ...CONTROLLER_TIMES, ...config.times };
  for (const [name, value] of Object.entries(times))
    assert(Number.isFinite(value) && value >= 0, `${name} is in range`, { value });
  assert(times.sessionTimeoutMs > 0 && times.probeTimeoutMs > 0, 'timeouts are positive');
  assert(times.leaderBalanceIntervalMs !== 0, 'leaders are checked at intervals');
  return times;
}
