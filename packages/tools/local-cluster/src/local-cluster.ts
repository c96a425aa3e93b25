import { setTimeout as delay } from 'node:timers/promises';
import { exponentialBackoffMs } from '@moldau/base';
import { readNodeInfo, SERVER_ENTRY_FILE } from '@moldau/server';
import {
  type ClusterIdentity,
  type ClusterOptions,
  checkOptions,
  HOST,
  type NodePlan,
  nodeProperties,
  planNodes,
} from './cluster-plan.ts';
import { dataOption } from './data-directory.ts';
import { DevError } from './dev-error.ts';
import { takenPorts } from './free-ports.ts';
import { openIdentity } from './identity-file.ts';
import { type NodeExit, NodeProcess } from './node-process.ts';
import { isAlive } from './pid.ts';
import { untilReady } from './readiness.ts';

/** Events of a running cluster. */
export interface ClusterEvents {
  /** A node has started, is stopping, or has ended. */
  onChange?(node: NodeProcess, exit: NodeExit | undefined): void;
  /** A node has logged an event of level error, or was killed because it did not stop. */
  onError?(node: string, message: string): void;
}

export interface LocalClusterOptions extends ClusterOptions {
  /** Whether nodes that died or were killed are restarted after {@link RESTART_MS}. */
  readonly restart: boolean;
  /** Additional settings for every node. */
  readonly settings?: ReadonlyMap<string, string>;
  /** Settings of one node, which override all others. Called at each start. */
  readonly settingsOf?: (node: NodePlan, plan: readonly NodePlan[]) => ReadonlyMap<string, string>;
  /** Arguments for Node, before the server's own, for example `--import FILE`. */
  readonly nodeArguments?: readonly string[];
  /** The file that each node runs, for example that of a build. Default: the server of this installation. */
  readonly entryFile?: string;
  /** A node whose stop takes longer is killed. Default: 2 s more than `controlled.shutdown.timeout.ms`, and at least 12 s. */
  readonly stopDeadlineMs?: number;
}

type Program = Pick<LocalClusterOptions, 'nodeArguments' | 'entryFile'>;

/** Long enough for the cluster to notice that the node is gone. */
const RESTART_MS = 300;
/** Limit of the delay, which grows while a node keeps dying. */
const RESTART_MS_MAX = 10_000;
const SHORT_LIFE_MS = 5_000;
/** The default of `controlled.shutdown.timeout.ms`, after which a node gives up its clean stop unless it hangs or is overloaded. */
const SHUTDOWN_MS = 10_000;
const EXIT_MS = 2_000;
const READY_DEADLINE_MS = 60_000;
/** Time to wait for the ports of nodes whose supervisor was killed. These nodes end by themselves. */
const LEFTOVER_MS = 6_000;
const LEFTOVER_POLL_MS = 50;

/** Controllers and brokers on this machine, each in its own process, which this process owns. */
export class LocalCluster {
  readonly plan: readonly NodePlan[];
  readonly identity: ClusterIdentity;
  readonly #nodes = new Map<string, NodeProcess>();
  readonly #options: LocalClusterOptions;
  readonly #events: ClusterEvents;
  readonly #restarts = new Map<string, { timer: NodeJS.Timeout; failures: number }>();
  readonly #startedAtMs = new Map<string, number>();
  #program: Program;
  #closing = false;

  private constructor(identity: ClusterIdentity, options: LocalClusterOptions, events: ClusterEvents) {
    this.identity = identity;
    this.plan = planNodes(identity, options);
    this.#options = options;
    this.#program = options;
    this.#events = events;
    for (const plan of this.plan) {
      this.#nodes.set(
        plan.name,
        new NodeProcess(plan, {
          onChange: (node, exit) => this.#changed(node, exit),
          onError: (line) => events.onError?.(plan.name, line),
        }),
      );
    }
  }

  /**
   * Starts all nodes. Use {@link untilReady} to wait until the cluster is ready.
   *
   * @throws DevError for contradicting options and occupied ports
   */
  static async start(options: LocalClusterOptions, events: ClusterEvents = {}): Promise<LocalCluster> {
    checkOptions(options);
    // If a port is occupied at the first start, the identity is not saved, so the next start may use other ports.
    const identity = await openIdentity(options, (made) => rejectTakenPorts(planNodes(made, options)));
    const cluster = new LocalCluster(identity, options, events);
    await rejectTakenPorts(cluster.plan);
    for (const { name } of cluster.plan) cluster.start(name);
    return cluster;
  }

  get nodes(): NodeProcess[] {
    return [...this.#nodes.values()];
  }

  /** gRPC addresses of the brokers, for clients. */
  get bootstrap(): string[] {
    return this.plan.filter(({ role }) => role === 'broker').map(({ grpcPort }) => `${HOST}:${grpcPort}`);
  }

  /** Addresses of the brokers for Kafka clients. */
  get kafkaBootstrap(): string[] {
    return this.plan.flatMap(({ kafkaPort }) => (kafkaPort === undefined ? [] : [`${HOST}:${kafkaPort}`]));
  }

  /** Returns a node by name or id: `1` and `broker-1` both mean broker 1. @throws DevError for an unknown node */
  node(name: string): NodeProcess {
    const node = this.nodes.find(({ plan }) => plan.name === name || String(plan.id) === name);
    if (node) return node;
    throw new DevError(`there is no node ${name}; there are ${this.plan.map((plan) => plan.name).join(', ')}`);
  }

  /** Starts a stopped node. @throws DevError if it is running */
  start(name: string): void {
    const node = this.node(name);
    if (node.pid !== undefined) throw new DevError(`${node.plan.name} is already running (pid ${node.pid})`);
    this.#cancelRestart(node.plan.name);
    this.#startedAtMs.set(node.plan.name, performance.now());
    const { settings = [], settingsOf } = this.#options;
    const { nodeArguments = [], entryFile = SERVER_ENTRY_FILE } = this.#program;
    node.start(
      nodeProperties(node.plan, {
        identity: this.identity,
        plan: this.plan,
        settings: new Map([...settings, ...(settingsOf?.(node.plan, this.plan) ?? [])]),
      }),
      [...nodeArguments, entryFile],
    );
  }

  /** Replaces what the nodes run from their next start on, as for an upgrade. */
  useProgram(program: Program): void {
    this.#program = program;
  }

  /** Returns the command that starts a node from another shell. */
  startCommand(name: string): string {
    return `npx moldau dev start ${name}${dataOption(this.#options.data)}`;
  }

  /** Stops one node cleanly. */
  async stop(name: string): Promise<void> {
    this.#cancelRestart(this.node(name).plan.name);
    await this.node(name).stop(this.#stopDeadlineMs());
  }

  /**
   * Kills a node with kill -9. Resolves with its pid after the process has ended. @throws DevError if the node is not
   * running
   */
  async kill(name: string): Promise<number> {
    const pid = await this.node(name).kill();
    if (pid === undefined) throw new DevError(`${name} is not running`, { hint: this.startCommand(name) });
    return pid;
  }

  /**
   * Resolves when these nodes (default: all brokers) are ready.
   *
   * @throws DevError if a node ends, or after a minute, with the reason
   */
  async untilReady(names?: readonly string[]): Promise<void> {
    const wanted = names?.map((name) => this.node(name)) ?? this.nodes.filter(({ plan }) => plan.role === 'broker');
    const ended = new AbortController();
    const signal = AbortSignal.any([ended.signal, AbortSignal.timeout(READY_DEADLINE_MS)]);
    const watch = setInterval(() => {
      if (this.#closing || (!this.#options.restart && this.nodes.some(({ state }) => state === 'died'))) ended.abort();
    }, LEFTOVER_POLL_MS);
    const missing = await Promise.all(
      wanted.map(async ({ plan }) => ({ plan, missing: await untilReady(plan.adminPort, signal) })),
    );
    clearInterval(watch);
    if (this.#closing) throw new DevError('the cluster was stopped before it was ready');
    const died = this.nodes.find(({ state }) => state === 'died');
    if (died && !this.#options.restart) {
      throw new DevError(
        `${died.plan.name} exited. End of its log (${died.plan.directory}/node.log):\n${died.lastWords.trim()}`,
      );
    }
    const waiting = missing.find((one) => one.missing !== undefined);
    if (waiting)
      throw new DevError(`${waiting.plan.name} is not ready after ${READY_DEADLINE_MS / 1000} s: ${waiting.missing}`);
  }

  /** Stops brokers before controllers, because a broker needs a controller to hand over its leadership. */
  async close(): Promise<void> {
    this.#closing = true;
    for (const name of this.#restarts.keys()) this.#cancelRestart(name);
    for (const role of ['broker', 'controller']) {
      const ofRole = this.nodes.filter(({ plan }) => plan.role === role);
      await Promise.all(ofRole.map((node) => this.stop(node.plan.name)));
    }
  }

  /** Kills every running node at once. */
  async killAll(): Promise<void> {
    this.#closing = true;
    for (const name of this.#restarts.keys()) this.#cancelRestart(name);
    await Promise.all(this.nodes.map((node) => node.kill()));
  }

  #stopDeadlineMs(): number {
    const { stopDeadlineMs, settings } = this.#options;
    return (
      stopDeadlineMs ?? Math.max(SHUTDOWN_MS, Number(settings?.get('controlled.shutdown.timeout.ms') ?? 0)) + EXIT_MS
    );
  }

  #changed(node: NodeProcess, exit: NodeExit | undefined): void {
    this.#events.onChange?.(node, exit);
    if (exit?.isOverdue) {
      const message = `did not stop within ${this.#stopDeadlineMs() / 1000} s, and was killed: the next start recovers`;
      this.#events.onError?.(node.plan.name, message);
    }
    const ended = exit !== undefined && (node.state === 'killed' || node.state === 'died');
    if (!ended || !this.#options.restart || this.#closing) return;
    const { name } = node.plan;
    const livedMs = performance.now() - (this.#startedAtMs.get(name) ?? 0);
    const again = node.state === 'died' && exit.signal !== 'SIGKILL' && livedMs < SHORT_LIFE_MS;
    const failures = again ? (this.#restarts.get(name)?.failures ?? 1) + 1 : 1;
    const delayMs = exponentialBackoffMs({ msMin: RESTART_MS, msMax: RESTART_MS_MAX }, failures);
    const timer = setTimeout(() => {
      if (node.pid === undefined && !this.#closing) this.start(name);
    }, delayMs);
    this.#restarts.set(name, { timer, failures });
  }

  #cancelRestart(name: string): void {
    clearTimeout(this.#restarts.get(name)?.timer);
  }
}

async function rejectTakenPorts(plan: readonly NodePlan[]): Promise<void> {
  let taken = await takenPorts(plan);
  for (let waitedMs = 0; taken.length > 0 && waitedMs < LEFTOVER_MS && (await leftoverRuns(plan)); ) {
    await delay(LEFTOVER_POLL_MS);
    waitedMs += LEFTOVER_POLL_MS;
    taken = await takenPorts(plan);
  }
  if (taken.length === 0) return;
  const list = taken.map(({ port, use }) => `${port} (${use})`).join(', ');
  throw new DevError(`another process listens on ${list}`, {
    hint: 'stop it, or take other ports: npx moldau dev up --port 29000 --data DIR (--kafka-ports for Kafka’s alone)',
  });
}

/** Returns whether a node of an earlier, killed supervisor is still running. */
async function leftoverRuns(plan: readonly NodePlan[]): Promise<boolean> {
  const infos = await Promise.all(plan.map(({ directory }) => readNodeInfo(directory)));
  return infos.some((info) => info !== undefined && isAlive(info.pid));
}
