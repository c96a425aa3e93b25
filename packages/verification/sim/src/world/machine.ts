/**
 * A host of the world: its disk, and the one process that runs on it.
 *
 *   off ──start──> running ──kill, crash, stop──> down ──start──> running
 *     any ──losePower──> off (the host does not answer)
 *
 * It runs the production node. An error that would end the process in production ends it here too. The process then
 * stays down until something starts it again.
 */
import { assert, DiskError, InvariantError, type Ports, pureChecksum } from '@moldau/base';
import {
  type Life,
  type LogRing,
  openSimStore,
  type Scheduler,
  SimClock,
  SimCompression,
  type SimDisk,
  SimLogger,
  type SimNetwork,
  SimProcess,
  type SimRandom,
  SimTimers,
  simCrypto,
} from '@moldau/sim-host';
import { type Tap, tapRpc } from './tapped-rpc.ts';

/** Errors of nodes that find durable data damaged or missing in a directory. */
const REJECTIONS: readonly string[] = ['DirectoryRejectedError', 'QuorumDirectoryError'];

export interface MachineParts {
  readonly scheduler: Scheduler;
  readonly network: SimNetwork;
  readonly ring: LogRing;
  readonly random: SimRandom;
  readonly tap: Tap;
  /** What monotonic clocks show at virtual time 0. Default 0. */
  readonly clockStartMs?: number;
  /** The offset with which wall clocks begin. Default 0. */
  readonly wallOffsetMs?: number;
  /** Each machine adds itself. */
  readonly all?: Set<Machine<unknown>>;
}

export interface MachineOptions<Node> {
  readonly host: string;
  readonly clockRate: number;
  readonly disk: SimDisk;
  /** Production's `start`. */
  boot(ports: Ports, life: Life): Promise<Node>;
  stop(node: Node): Promise<void>;
  /** Called before `stop` kills a process that is still starting or already stopping. */
  onForcedStop?(): void;
  /** Called before the process ends for any reason. */
  onEnd?(): void;
  /** Called when the process ends by itself. */
  onCrash(machine: Machine<Node>, reason: unknown): void;
}

export class Machine<Node> {
  readonly host: string;
  readonly process: SimProcess;
  readonly disk: SimDisk;
  /** Number of starts. */
  lifeNumber = 0;
  /** Whether no start has completed on this disk. */
  isDiskNew = true;
  /** Files with a flipped bit that the node may not have noticed yet. */
  readonly rottenPaths: Set<string> = new Set();
  /** Whether a fault holds the machine down. Only that fault starts it again. */
  held = false;
  /** Whether an action has taken the machine away. Nothing starts it then, not even the end of all faults. */
  isAway = false;
  /** Called for each log line of the node. Set by a fault while the log cannot be written. */
  onLogged: (() => void) | undefined;
  readonly #parts: MachineParts;
  readonly #options: MachineOptions<Node>;
  #life: Life | undefined;
  #node: Node | undefined;
  #stopping = false;

  constructor(parts: MachineParts, options: MachineOptions<Node>) {
    this.host = options.host;
    this.disk = options.disk;
    this.process = new SimProcess(parts.scheduler, {
      name: options.host,
      clockRate: options.clockRate,
      clockStartMs: parts.clockStartMs ?? 0,
      wallOffsetMs: parts.wallOffsetMs ?? 0,
      onError: (error) => this.#crash(error),
    });
    this.#parts = parts;
    this.#options = options;
    parts.all?.add(this);
  }

  get running(): boolean {
    return this.process.running;
  }

  /** Whether a clean stop is in progress. */
  get stopping(): boolean {
    return this.#stopping;
  }

  /** Undefined while the process is down or still starting. */
  get node(): Node | undefined {
    return this.#node;
  }

  start(): void {
    if (this.isAway) return;
    assert(!this.running, 'a machine must run at most one process', { host: this.host });
    this.#parts.network.setDown(this.host, false);
    const life = this.process.start();
    this.#life = life;
    this.lifeNumber++;
    this.#options.boot(this.#ports(life), life).then(
      (node) => {
        if (!life.alive) return;
        this.#node = node;
        this.isDiskNew = false;
      },
      (error: unknown) => {
        if (life.alive) this.#crash(error);
      },
    );
  }

  kill(): void {
    if (this.running) this.#options.onEnd?.();
    this.#node = undefined;
    this.#life = undefined;
    this.#stopping = false;
    if (this.running) this.process.kill();
  }

  /** Kills the process and loses part of the unsynced data. The host does not answer until it is started. */
  losePower(): void {
    this.kill();
    this.#parts.network.setDown(this.host, true);
    this.disk.losePower();
  }

  /** Stops the node cleanly, as on a signal. Calls `then` once the process has ended, for whatever reason. */
  stop(then: () => void): void {
    const node = this.#node;
    const life = this.#life;
    if (node === undefined || life === undefined || this.#stopping) {
      if (this.running) this.#options.onForcedStop?.();
      this.kill();
      then();
      return;
    }
    this.#stopping = true;
    life.onEnd(() => this.#parts.scheduler.after(0, then));
    this.#options.stop(node).then(
      () => {
        if (life.alive) this.kill();
      },
      (error: unknown) => {
        if (life.alive) this.#crash(error);
      },
    );
  }

  /** Returns whether the world itself caused this error, by an injected failure or a flipped bit. */
  explains(reason: unknown): boolean {
    if (reason instanceof InvariantError || !(reason instanceof Error)) return false;
    if (reason instanceof DiskError && this.disk.hasMade(reason)) return true;
    const isUnmounted = this.disk.isFailing && REJECTIONS.includes(reason.name);
    return isUnmounted || this.isDiskRejected(reason) || this.explains(reason.cause);
  }

  /** Returns whether the node rejects this disk because of a flipped bit. It will not start until an operator acts. */
  isDiskRejected(reason: unknown): boolean {
    return this.disk.isRotten && reason instanceof Error && REJECTIONS.includes(reason.name);
  }

  /** Replaces the disk with an empty one. The process must be down. */
  replaceDisk(): void {
    this.disk.wipe();
    this.isDiskNew = true;
    this.rottenPaths.clear();
  }

  #crash(reason: unknown): void {
    if (!this.running) return;
    this.#parts.ring.add(this.host, 'error', 'process ends', { err: reason });
    this.kill();
    this.#options.onCrash(this, reason);
  }

  #ports(life: Life): Ports {
    const { network, ring, random, tap } = this.#parts;
    const name = `${this.host}/${this.lifeNumber}`;
    const logger = new SimLogger(ring, this.host, { onEvent: () => this.onLogged?.() });
    const timers = new SimTimers(life, random.fork(`timers ${name}`));
    return {
      clock: new SimClock(life),
      timers,
      random: random.fork(`random ${name}`),
      disk: this.disk.mount(life),
      rpc: tapRpc(network.join(life, this.host, logger), tap, timers),
      byteStreams: network.byteStreams(life, this.host),
      checksum: pureChecksum,
      crypto: simCrypto(timers),
      compression: new SimCompression(timers, random.fork(`compression ${name}`)),
      logger,
      // A world keeps everything that its nodes log.
      logThreshold: { level: 'debug' },
      openStore: (directory) => openSimStore(this.disk, life, directory),
      stopProcess: (reason) => {
        if (life.alive) this.#crash(reason);
      },
    };
  }
}
