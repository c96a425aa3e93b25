/**
 * One simulated cluster: 3 controllers, 3 brokers and clients, each on its own host, on one network and one virtual
 * clock. All nodes run production code. A run depends on the options alone.
 */

import { type DirectoryId, InvariantError, type NodeId } from '@moldau/base';
import type { Broker } from '@moldau/broker';
import type { Controller } from '@moldau/controller';
import type { LogObserver } from '@moldau/log';
import { type Life, LogRing, Scheduler, SimDisk, SimNetwork, SimRandom, WALL_ORIGIN_MS } from '@moldau/sim-host';
import { type Coverage, emptyCoverage } from '../coverage.ts';
import type { End } from '../ends.ts';
import { Ghost } from '../ghost/ghost.ts';
import type { FaultKind, SimOptions } from '../options.ts';
import { pick } from '../pick.ts';
import { LateMarkers } from './late-markers.ts';
import { Machine, type MachineParts } from './machine.ts';
import { MetadataFeeds } from './metadata-feeds.ts';
import { BROKER_IDS, brokerHost, controllerHost, SPARE_BROKER_IDS } from './names.ts';
import { bootBroker, bootController, controllerIds } from './nodes.ts';
import { deliveryTap } from './observe/deliveries.ts';
import { deposedControllersTap } from './observe/deposed-controllers.ts';
import { leaseTap } from './observe/leases.ts';
import { logGhosts } from './observe/log-ghosts.ts';
import { namedEndsTap } from './observe/named-ends.ts';
import { voteTap } from './observe/votes.ts';
import { Watch } from './observe/watch.ts';
import { joinTaps } from './tapped-rpc.ts';
import { WorldBucket } from './world-bucket.ts';

/** A node ended for a reason that no fault explains. */
export class NodeFailure extends Error {
  override readonly name = 'NodeFailure';

  constructor(host: string, reason: unknown) {
    super(`${host}: ${reason instanceof Error ? `${reason.name}: ${reason.message}` : String(reason)}`, {
      cause: reason,
    });
  }
}

/** A seed exceeded the limit of events: nodes keep each other busy without making progress. */
class BusyLoop extends Error {
  override readonly name = 'BusyLoop';
}

/** About thirty times the events of the longest seeds. */
const EVENTS_MAX = 2_000_000;

/** Range of the delay after which a supervisor restarts a process that ended by itself. */
const RESTART_MS_MIN = 50;
const RESTART_MS_MAX = 2_000;

/** Uptimes at which milliseconds in 32 bits would wrap, without and with a sign. Both are about 8.7 years. */
const ROUND_UPTIMES_MS = [2 ** 38, 2 ** 38 + 2 ** 31];
/** Virtual time at which old clocks pass such an uptime: after the boot, and before the faults end. */
export const ROUND_UPTIME_AFTER_MS = 7_000;

/** A data directory in use, as far as its marker of a clean stop tells of it. */
interface OpenDirectory {
  readonly markerPath: string;
  /** Whether the marker was there although the directory was open: it then proves nothing. */
  readonly wasMarked: boolean;
  /** Whether an earlier life had left the file that becomes the marker. */
  readonly hadDraft: boolean;
}

/** Where a second cluster comes from. It has the clock of the first, and a network of its own. */
export interface Succession {
  readonly first: World;
  /** What its bucket begins with. Undefined: it shares the bucket of the first cluster, which lives on. */
  readonly remains: ReadonlyMap<string, Uint8Array> | undefined;
}

export class World {
  readonly options: SimOptions;
  /** Whether the process has a planted bug. The world then tolerates failures, so that a checker can name the bug. */
  readonly hasPlantedBug: boolean;
  readonly random: SimRandom;
  readonly scheduler: Scheduler;
  readonly network: SimNetwork;
  readonly ring: LogRing;
  readonly ghost: Ghost = new Ghost();
  readonly coverage: Coverage = emptyCoverage();
  /** Kinds of faults that have struck, and ends that were crossed. */
  readonly met: Set<FaultKind | End> = new Set();
  /** What all monotonic clocks show at virtual time 0. */
  readonly clockStartMs: number;
  readonly controllers: Map<NodeId, Machine<Controller>> = new Map();
  readonly brokers: Map<NodeId, Machine<Broker>> = new Map();
  readonly feeds: MetadataFeeds = new MetadataFeeds();
  readonly lateMarkers: LateMarkers = new LateMarkers();
  /** Undefined unless the seed is tiered. */
  readonly bucket: WorldBucket | undefined;
  readonly watch: Watch;
  /** Controllers that a fault keeps out of the quorum. */
  readonly dismissed: Set<NodeId> = new Set();
  /** Until this time a change of the voters may still be in progress. */
  votersSettledMs = 0;
  firstFaultMs: number = Infinity;
  /** Called after each end of a process that was not a clean stop. */
  readonly crashListeners: ((host: string) => void)[] = [];
  /** Maps each broker's host to the last life that registered. */
  readonly #told = new Map<string, number>();
  /** Run after each event until they return true. */
  #lookouts: (() => boolean)[] = [];
  #failure: { readonly error: unknown } | undefined;
  /** Nodes and clients. */
  readonly #all = new Set<Machine<unknown>>();
  /** The clusters of the seed. */
  readonly #worlds: World[];
  #isDestroyed = false;
  #wallOffsetMs = 0;

  constructor(options: SimOptions, hasPlantedBug = false, succession?: Succession) {
    const first = succession?.first;
    this.#worlds = first === undefined ? [] : first.#worlds;
    this.#worlds.push(this);
    this.options = options;
    this.hasPlantedBug = hasPlantedBug;
    this.random = new SimRandom(options.seed).fork(first ? 'second world' : 'world');
    const uptimeMs = options.ends.includes('years of uptime')
      ? pick(this.random.fork('uptime'), ROUND_UPTIMES_MS)
      : undefined;
    this.clockStartMs = uptimeMs === undefined ? 0 : uptimeMs - ROUND_UPTIME_AFTER_MS;
    this.scheduler = first?.scheduler ?? new Scheduler(this.random.fork('scheduler'));
    this.network = new SimNetwork(this.scheduler, this.random.fork('network'));
    this.network.setDefaultQuality({ startMs: 0.05, endMs: options.networkDelayMsMax });
    this.network.onHandlerError = (life, error) => this.#onHandlerError(life, error);
    this.network.onHungDial = () => {
      this.coverage.hungDials++;
    };
    this.bucket = options.tiering && new WorldBucket(this, options.tiering, succession);
    this.ring = new LogRing(this.scheduler);
    this.ring.onEvent('metadata continues from a snapshot', () => {
      this.coverage.metadataSnapshots++;
    });
    this.ring.onEvent('groups are loaded', () => {
      this.coverage.groupLoads++;
    });
    this.ring.onEvent('transactions are loaded', () => {
      this.coverage.transactionLoads++;
    });
    this.ring.onEvent('a transaction is aborted after its timeout', () => {
      this.coverage.transactionsExpired++;
    });
    for (const nodeId of controllerIds(options)) {
      const machine = this.#machine<Controller>(controllerHost(nodeId), {
        boot: (ports) => bootController(ports, nodeId, options),
        stop: (controller) => controller.close(),
      });
      this.controllers.set(nodeId, machine);
    }
    for (const [brokerId, unit] of options.units ?? []) this.ghost.units.set(brokerId, unit);
    const spareCount =
      options.reassignEveryMs > 0 || options.units !== undefined ? Infinity : spareCountOf(first ? [] : options.mix);
    const spares = SPARE_BROKER_IDS.slice(0, spareCount);
    for (const nodeId of options.racks?.keys() ?? [...BROKER_IDS, ...spares])
      this.brokers.set(nodeId, this.#brokerMachine(nodeId));
    this.ring.onEvent('registered', (host) => {
      for (const machine of this.brokers.values()) if (machine.host === host) this.#told.set(host, machine.lifeNumber);
    });
    const wrong = pick(this.random.fork('wrong clock'), this.machines());
    if (wrong !== undefined) wrong.process.wallOffsetMs = options.wrongClockMs;
    this.watch = new Watch(this);
  }

  get nowMs(): number {
    return this.scheduler.nowMs;
  }

  /** What a right wall clock shows. */
  get wallMs(): number {
    return Math.floor(WALL_ORIGIN_MS + this.nowMs + this.#wallOffsetMs);
  }

  /** Changes the date on all hosts, also on those that are created later. */
  moveClocks(byMs: number): void {
    this.#wallOffsetMs += byMs;
    for (const { process } of this.#all) process.wallOffsetMs += byMs;
  }

  get parts(): MachineParts {
    const { scheduler, network, ring, random, ghost, feeds, lateMarkers, clockStartMs } = this;
    const taps = [
      voteTap(ghost),
      leaseTap(this),
      namedEndsTap(this),
      deposedControllersTap(this),
      feeds.tap,
      lateMarkers.tap,
      this.bucket?.tap ?? {},
      this.bucket?.steps.tap ?? {},
      this.options.jobs ? deliveryTap(this) : {},
    ];
    const wallOffsetMs = this.#wallOffsetMs;
    return { scheduler, network, ring, random, clockStartMs, wallOffsetMs, tap: joinTaps(taps), all: this.#all };
  }

  /** Controllers and brokers. */
  *machines(): Iterable<Machine<Controller> | Machine<Broker>> {
    yield* this.controllers.values();
    yield* this.brokers.values();
  }

  /** Ends the run with this error. */
  fail(error: unknown): void {
    this.#failure ??= { error };
  }

  /** Runs after each event. @throws the error given to {@link fail}, or InvariantViolation */
  check(): void {
    for (const world of this.#worlds) world.#check();
  }

  /** Ends all other nodes and clients for good, and starts these. */
  keepOnly(survivors: readonly Machine<unknown>[]): void {
    this.#isDestroyed = survivors.length === 0;
    for (const machine of this.#all) {
      machine.held = !survivors.includes(machine);
      if (machine.held) machine.kill();
      else if (!machine.running) machine.start();
    }
  }

  /** Returns the last log events of all clusters. Those of the second have a plus sign. */
  lines(): string[] {
    return this.#worlds
      .flatMap(({ ring }, index) => ring.lines().map((line) => (index === 0 ? line : line.replace(/\d /, '$&+'))))
      .sort((left, right) => Number.parseFloat(left) - Number.parseFloat(right));
  }

  #check(): void {
    if (this.#failure !== undefined) throw this.#failure.error;
    if (this.#isDestroyed) return;
    this.watch.look();
    if (this.#lookouts.length > 0) this.#lookouts = this.#lookouts.filter((isDone) => !isDone());
  }

  /** Runs `act` as soon as the condition is true, and after `timeoutMs` at the latest. */
  atMoment(condition: () => boolean, timeoutMs: number, act: () => void): void {
    const untilMs = this.nowMs + timeoutMs;
    this.#lookouts.push(() => {
      if (this.nowMs < untilMs && !condition()) return false;
      this.scheduler.after(0, act);
      return true;
    });
  }

  /** Cancels everything that waits in {@link atMoment}. */
  cancelPendingFaults(): void {
    this.#lookouts = [];
  }

  /** Runs until the condition holds. Returns false if the time is up first. */
  async runUntil(condition: () => boolean, timeoutMs: number): Promise<boolean> {
    const untilMs = this.nowMs + timeoutMs;
    const eventsMax = EVENTS_MAX - this.scheduler.eventCount;
    const end = await this.scheduler.run({ until: condition, untilMs, eventsMax, afterEvent: () => this.check() });
    if (end === 'events') throw new BusyLoop(`${EVENTS_MAX} events within ${Math.round(this.nowMs)} virtual ms`);
    return end === 'until';
  }

  async runFor(durationMs: number): Promise<void> {
    await this.runUntil(() => false, durationMs);
  }

  crashed(host: string): void {
    this.coverage.crashes++;
    for (const listener of this.crashListeners) listener(host);
  }

  /** Ends a node until {@link bringBack}, by a loss of power unless it is only killed. */
  takeAway(machine: Machine<unknown>, how: 'power' | 'kill' = 'power'): void {
    this.ring.add('world', 'info', 'a machine is taken away', { host: machine.host, how });
    if (machine.running) this.crashed(machine.host);
    machine.isAway = true;
    if (how === 'kill') machine.kill();
    else machine.losePower();
  }

  bringBack(machine: Machine<unknown>): void {
    machine.isAway = false;
    this.startLater(machine, 0);
  }

  #brokerMachine(nodeId: NodeId): Machine<Broker> {
    /** Data directories that the current life has opened. */
    const open = new Map<DirectoryId, OpenDirectory>();
    const machine: Machine<Broker> = this.#machine<Broker>(brokerHost(nodeId), {
      boot: (ports) => {
        const ghosts = logGhosts(this, nodeId);
        const observer: LogObserver = {
          ...ghosts,
          changed: (log, frame) => {
            this.bucket?.ghosts.logChanged(log, frame, { wallMs: ports.clock.wallMs(), nowMs: this.nowMs });
            ghosts.changed(log, frame);
          },
          opened: (directory) => {
            const markerPath = `${directory.path}/clean`;
            const wasMarked = machine.disk.contents(markerPath) !== undefined;
            const hadDraft = machine.disk.contents(`${markerPath}.new`) !== undefined;
            open.set(directory.directoryId, { markerPath, wasMarked, hadDraft });
            ghosts.opened(directory);
          },
        };
        return bootBroker(ports, nodeId, this.options, observer, this.bucket?.connect(ports, machine.host));
      },
      stop: (broker) => broker.close({ clean: true }),
      onForcedStop: () => this.crashed(machine.host),
      onEnd: () => {
        this.#noteEnd(machine, open);
        open.clear();
      },
    });
    return machine;
  }

  /** Records what the next life must report of each directory. A directory that was never opened is unchanged. */
  #noteEnd({ host, disk, lifeNumber }: Machine<Broker>, open: ReadonlyMap<DirectoryId, OpenDirectory>): void {
    for (const [directoryId, { markerPath, wasMarked, hadDraft }] of open) {
      // The stop has only the marker left to write. Its rename may still take effect, so both verdicts are right.
      if (!hadDraft && disk.contents(`${markerPath}.new`) !== undefined) continue;
      // Once a directory has the marker of a clean stop, the end of the process no longer counts as a crash for it. A start that fails
      // closes what it had opened, too.
      const isClosed = !wasMarked && disk.contents(markerPath) !== undefined;
      if (!isClosed) this.ghost.afterCrash.add(directoryId);
      // A life that stops before it registers has not reported the earlier crash.
      else if (this.#told.get(host) === lifeNumber) this.ghost.afterCrash.delete(directoryId);
    }
  }

  #machine<Node>(
    host: string,
    node: Pick<ConstructorParameters<typeof Machine<Node>>[1], 'boot' | 'stop' | 'onEnd' | 'onForcedStop'>,
  ): Machine<Node> {
    const { clockDrift } = this.options;
    const random = this.random.fork(`machine ${host}`);
    const disk = new SimDisk(random.fork('disk'));
    if (random.fork('direct I/O').chance(2 / 3)) disk.directIoBlockBytes = 512;
    return new Machine<Node>(this.parts, {
      host,
      clockRate: 1 + random.between(-clockDrift, clockDrift),
      disk,
      ...node,
      onCrash: (machine, reason) => this.#onCrash(machine, reason),
    });
  }

  /**
   * In production the caller gets an error, and an operator reads the log. Here only the run can notice, so it fails.
   */
  #onHandlerError(life: Life, error: unknown): void {
    const machine = [...this.machines()].find(({ process }) => process === life.process);
    if (life.alive && !this.hasPlantedBug && !machine?.explains(error))
      this.fail(new NodeFailure(life.process.name, error));
  }

  #onCrash<Node>(machine: Machine<Node>, reason: unknown): void {
    this.crashed(machine.host);
    // A planted bug may violate a node's assertion before the checker sees it. The node then ends as in production.
    const planted = this.hasPlantedBug && reason instanceof InvariantError;
    if (!planted && !machine.explains(reason)) {
      this.fail(new NodeFailure(machine.host, reason));
      return;
    }
    const delayMs = this.random.between(RESTART_MS_MIN, RESTART_MS_MAX);
    // Does what the error message advises: the node gets another disk, and returns as a new replica.
    if (machine.isDiskRejected(reason))
      this.scheduler.after(delayMs, () => {
        if (!machine.running && machine.disk.isRotten) machine.replaceDisk();
      });
    this.startLater(machine, delayMs);
  }

  /** Starts the machine as a supervisor would, unless a fault holds it down or it already runs. */
  startLater<Node>(machine: Machine<Node>, delayMs: number): void {
    this.scheduler.after(delayMs, () => {
      if (!machine.running && !machine.held) machine.start();
    });
  }
}

/** Returns how many brokers a mix needs beyond three: one to move to, and one in place of a lost one. */
function spareCountOf(mix: SimOptions['mix'] = []): number {
  const moves = mix.includes('move-replica') || (mix.includes('lose-quorum') && !mix.includes('lose-broker'));
  return Number(moves) + Number(mix.includes('lose-broker'));
}
