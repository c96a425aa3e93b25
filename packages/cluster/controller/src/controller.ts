import type { DirectoryId, MetricsSource, Ports, RpcListener } from '@moldau/base';
import { type ClusterImage, conversionAdvice, oldLevelOf, SUPPORTED_FEATURES } from '@moldau/metadata';
import type { MayStopResponse } from '@moldau/proto';
import { type ControllerConfig, controllerTimes, type InitialVoter } from './config.ts';
import { checkInitialConfigs } from './managers/features.ts';
import { controllerMetrics } from './metrics.ts';
import { type RaftQuorumConfig, RaftQuorumNode } from './quorum/raft-quorum-node.ts';
import { QuorumController } from './quorum-controller.ts';
import type { QuorumNode, QuorumState } from './quorum-node.ts';
import { adoptStagedQuorum } from './recovery/quorum-folders.ts';
import { type ControllerRun, ReplaceableRun } from './recovery/replaceable-run.ts';
import { controllerHandlers } from './services.ts';
import { askMayStop } from './stops/may-stop.ts';
import { topicSamples } from './topic-metrics.ts';

/** Time that open requests get at close. Broker streams end with the process anyway. */
const CLOSE_GRACE_MS = 500;

/** One condition for the node to be ready. */
export interface ControllerHealth {
  readonly name: string;
  readonly ok: boolean;
  readonly detail: string;
}

/** A running quorum node. */
export interface Controller {
  /** `host:port` that others dial. */
  readonly address: string;
  readonly metrics: MetricsSource;
  health(): readonly ControllerHealth[];
  /** Whether this node is a voter that has caught up. */
  inSync(): ControllerHealth;
  /** Asks the active controller whether this node may stop. @throws RequestError */
  mayStop(options: { readonly validateOnly: boolean }): Promise<MayStopResponse>;
  /** Read-only state for the simulator's checkers. */
  inspect(): ControllerInspection;
  /** Transfers leadership if this node leads, then closes. */
  close(): Promise<void>;
}

export interface ControllerInspection {
  /** Committed and applied. */
  readonly image: ClusterImage;
  /** Whether this node is the active controller. */
  readonly active: boolean;
  readonly directoryId: DirectoryId;
  readonly quorum: QuorumState;
  /** How much longer than usual this node waits for others, because it is overloaded. */
  readonly patienceMs: number;
  /** The Raft state machine; undefined until the node has joined a quorum. */
  readonly machine: QuorumNode['machine'];
}

/**
 * Opens the directory and listens. Founding or joining the quorum continues afterwards, because it waits for other
 * nodes. {@link Controller.health} reports its progress; a permanent obstacle stops the process.
 *
 * @throws RequestError for an invalid config; ListenError; QuorumDirectoryError, DiskError
 */
export async function start(ports: Ports, config: ControllerConfig): Promise<Controller> {
  const times = controllerTimes(config);
  checkInitialConfigs(config.initialConfigs ?? new Map());
  const open = async (): Promise<ControllerRun> => {
    await adoptStagedQuorum(ports.disk, config.directory);
    const controller = new QuorumController(ports, config, times);
    const quorum = await RaftQuorumNode.open(ports, quorumConfig(config), controller.writer);
    controller.writer.attach(quorum);
    return { controller, quorum, handlers: [...controllerHandlers(ports, controller, quorum), ...quorum.handlers] };
  };
  const run = new ReplaceableRun(ports, config, await open(), open);
  const listener = await listen(ports, config, run);
  const { address, voters } = addresses(config, listener.address);
  run.start({ address, voters });
  return {
    address,
    metrics: {
      samples: () => controllerMetrics(run.controller, run.quorum),
      details: () => Promise.resolve(run.controller.writer.leading ? topicSamples(run.controller.committed) : []),
    },
    health: () => health(run.controller, run.quorum),
    inSync: () => inSync(run.quorum),
    mayStop: ({ validateOnly }) =>
      askMayStop(ports, run.controller, run.quorum, { nodeId: config.nodeId, validateOnly }),
    inspect: () => ({
      image: run.controller.committed,
      active: run.controller.writer.leading,
      directoryId: run.quorum.directoryId,
      quorum: run.quorum.state,
      patienceMs: run.controller.patienceMs,
      machine: run.quorum.machine,
    }),
    async close() {
      await run.close();
      await listener.close({ graceMs: CLOSE_GRACE_MS });
    },
  };
}

async function listen(ports: Ports, config: ControllerConfig, run: ReplaceableRun): Promise<RpcListener> {
  try {
    return await ports.rpc.listen({ address: config.listenAddress, listener: 'CONTROLLER', handlers: run.handlers() });
  } catch (error) {
    await run.close();
    throw error;
  }
}

function quorumConfig({
  nodeId,
  rack,
  directory,
  reserve,
  clusterId,
  raftLimits,
  snapshotEntries,
  logFileBytes,
}: ControllerConfig): RaftQuorumConfig {
  return {
    nodeId,
    directory,
    reserve,
    clusterId,
    rack,
    features: SUPPORTED_FEATURES,
    ...(raftLimits === undefined ? {} : { limits: raftLimits }),
    ...(snapshotEntries === undefined ? {} : { snapshotEntries }),
    ...(logFileBytes === undefined ? {} : { logFileBytes }),
  };
}

/**
 * Returns the advertised address and the voters. All nodes of a new quorum must have the same voters, so only an
 * address with port 0 is replaced.
 */
function addresses(
  { nodeId, advertisedAddress, initialVoters }: ControllerConfig,
  listened: string,
): { readonly address: string; readonly voters: readonly InitialVoter[] } {
  const voters = initialVoters.map((voter) =>
    voter.nodeId === nodeId && voter.address.endsWith(':0') ? { nodeId, address: listened } : voter,
  );
  const named = voters.find((voter) => voter.nodeId === nodeId)?.address;
  return { address: advertisedAddress ?? named ?? listened, voters };
}

function health(controller: QuorumController, quorum: QuorumNode): ControllerHealth[] {
  const { leaderId, commitIndex, term } = quorum.state;
  const { offset, clusterId } = controller.committed;
  const oldLevel = oldLevelOf(controller.committed);
  return [
    {
      name: 'quorum',
      ok: leaderId >= 0,
      detail: leaderId >= 0 ? `node ${leaderId} leads term ${term}` : leaderless(quorum),
    },
    {
      name: 'metadata',
      ok: clusterId !== '' && offset >= commitIndex && oldLevel === undefined,
      detail: oldLevel === undefined ? `applied ${offset} of ${commitIndex}` : conversionAdvice(oldLevel),
    },
  ];
}

function inSync({ state, directoryId, isCaughtUp }: QuorumNode): ControllerHealth {
  const name = 'voter';
  if (!state.voters.some((voter) => voter.directoryId === directoryId)) {
    const advice = 'after a lost disk, see moldau why; add a new controller with moldau cluster quorum add';
    return { name, ok: false, detail: `directory ${directoryId} is no voter: ${advice}` };
  }
  return { name, ok: isCaughtUp, detail: isCaughtUp ? 'caught up' : `catching up, at offset ${state.commitIndex}` };
}

function leaderless({ complaint }: QuorumNode): string {
  return complaint === undefined ? 'no leader is known' : `no leader is known: ${complaint}`;
}
