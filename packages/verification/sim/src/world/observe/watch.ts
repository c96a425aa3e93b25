import type { NodeId } from '@moldau/base';
import type { Broker } from '@moldau/broker';
import type { Controller } from '@moldau/controller';
import { type ClusterImage, recoveryIdOf } from '@moldau/metadata';
import {
  INVARIANTS,
  JOB_INVARIANTS,
  MIXED_INVARIANTS,
  QUORUM_INVARIANTS,
  TIER_INVARIANTS,
} from '../../checkers/index.ts';
import { newestImage } from '../../checkers/partition-state.ts';
import { coverageWatcher } from '../../coverage.ts';
import type { BrokerView, Observation } from '../../observation.ts';
import type { Machine } from '../machine.ts';
import type { World } from '../world.ts';
import { transactionTimes } from './backup-ghosts.ts';
import { brokerView, changedKeys } from './broker-view.ts';
import { noteCommitted } from './commit-ghosts.ts';
import { JobGhosts } from './job-ghosts.ts';
import { quorumView, type SeenQuorumView, sameQuorumView } from './quorum-view.ts';
import { topicGhosts } from './topic-ghosts.ts';
import { noteReplicated } from './transaction-ghosts.ts';
import { uncleanGhosts } from './unclean-ghosts.ts';

/** Interval at which everything is judged again: a state may become wrong by not changing. */
const FULL_LOOK_MS = 250;

type Check = (observation: Observation) => void;

/** One node's view. It is renewed only after the node has run. */
interface Watched<Node, View> {
  readonly nodeId: NodeId;
  readonly machine: Machine<Node>;
  activity: number;
  view: View | undefined;
}

/**
 * Observes the world after each event and runs the invariants. Most events change nothing visible, and most others
 * change one partition. Only what has changed is judged again.
 */
export class Watch {
  readonly #world: World;
  readonly #all: readonly Check[];
  /** Checks for steps in which no controller has changed. */
  readonly #withoutQuorum: readonly Check[];
  readonly #ofJobs: readonly Check[];
  readonly #controllers: readonly Watched<Controller, SeenQuorumView>[];
  readonly #brokers: readonly Watched<Broker, BrokerView>[];
  /** Called with the image of each committed entry, in order, also if one event commits several. */
  readonly imageListeners: ((image: ClusterImage) => void)[] = [];
  #observation: Observation;
  #quorumChanged = false;
  #fullLookMs = 0;
  #loss: { survivor: Machine<Controller> | undefined } | undefined;
  /** Changed partitions; undefined means all. */
  #changed: Set<string> | undefined = new Set();

  constructor(world: World) {
    this.#world = world;
    this.#controllers = watchedOf(world.controllers);
    this.#brokers = watchedOf(world.brokers);
    const { bucket } = world;
    const noteTiers: Check = (observation) => bucket?.ghosts.look(observation);
    const jobs = world.options.jobs && new JobGhosts(world, world.options.jobs);
    const idle = [
      ...(bucket ? [] : TIER_INVARIANTS),
      ...(world.options.mix ? [] : MIXED_INVARIANTS),
      ...(jobs ? [] : JOB_INVARIANTS),
    ];
    const all = INVARIANTS.filter((invariant) => !idle.includes(invariant)).map((invariant) => ({
      invariant,
      check: invariant.create(),
    }));
    const tell = (image: ClusterImage): void => {
      for (const listener of this.imageListeners) listener(image);
    };
    const noteUnclean = uncleanGhosts(world.ghost, world.coverage);
    const notes = [noteTiers, noteUnclean, noteCommitted, noteReplicated, ...(bucket ? [transactionTimes()] : [])];
    if (jobs !== undefined) notes.push(() => jobs.look());
    this.#all = [
      topicGhosts(world.ghost, tell),
      ...notes,
      ...all.map(({ check }) => check),
      coverageWatcher(world.coverage),
    ];
    const others = all.filter(({ invariant }) => !QUORUM_INVARIANTS.includes(invariant));
    this.#withoutQuorum = [...notes, ...others.map(({ check }) => check)];
    this.#ofJobs = all.flatMap(({ invariant, check }) => (JOB_INVARIANTS.includes(invariant) ? check : []));
    this.#observation = { nowMs: 0, quorum: [], brokers: [], ghost: world.ghost };
  }

  /** The observation of the last call of {@link look}. */
  get observation(): Observation {
    return this.#observation;
  }

  /** @throws InvariantViolation */
  look(): void {
    const { ghost, nowMs } = this.#world;
    if (nowMs >= this.#fullLookMs) {
      this.#fullLookMs = nowMs + FULL_LOOK_MS;
      this.#quorumChanged = true;
      this.#changed = undefined;
    }
    this.#renew(this.#changed === undefined);
    if (!this.#quorumChanged && this.#changed?.size === 0 && ghost.touched.size === 0 && !ghost.isAlarmed) return;
    ghost.isAlarmed = false;
    for (const key of ghost.touched) this.#changed?.add(key);
    ghost.touched.clear();
    this.#observation = {
      nowMs,
      quorum: this.#quorumViews(),
      brokers: views(this.#brokers),
      ghost,
      newestImage: newestImage(this.#observation),
      changed: this.#changed,
    };
    const checks = this.#quorumChanged ? this.#all : this.#withoutQuorum;
    this.#quorumChanged = false;
    this.#changed = new Set();
    for (const check of checks) check(this.#observation);
  }

  /** Runs only the checkers of jobs, whose history outlives the cluster. @throws InvariantViolation */
  judgeJobs(): void {
    for (const check of this.#ofJobs) check(this.#observation);
  }

  /**
   * From now on, the quorum consists of this survivor, and then of the controllers of a recovery. Emptied and old ones may
   * write histories of their own. The ghost and the checkers keep all that they know, and judge the new history by it.
   */
  loseQuorum(survivor: Machine<Controller> | undefined): void {
    this.#loss = { survivor };
  }

  #quorumViews(): SeenQuorumView[] {
    const loss = this.#loss;
    if (loss === undefined) return views(this.#controllers);
    const recovered = views(this.#controllers).filter(({ image }) => recoveryIdOf(image) !== '');
    if (recovered.length > 0) loss.survivor = undefined;
    return [...recovered, ...views(this.#controllers.filter(({ machine }) => machine === loss.survivor))];
  }

  #renew(forced: boolean): void {
    for (const watched of this.#controllers) {
      if (!isActive(watched)) continue;
      const { nodeId, machine } = watched;
      const view = machine.node && quorumView(nodeId, machine.lifeNumber, machine.node);
      const before = watched.view;
      if (!forced && before !== undefined && view !== undefined && sameQuorumView(before, view)) continue;
      watched.view = view;
      this.#quorumChanged = true;
      if (before?.image !== view?.image) this.#changed = undefined;
    }
    for (const watched of this.#brokers) {
      if (!isActive(watched)) continue;
      const { nodeId: brokerId, machine, view: before } = watched;
      const { node, lifeNumber: life } = machine;
      watched.view = node && brokerView({ brokerId, life }, node, this.#world, before);
      const changed = changedKeys(before, watched.view);
      if (changed === undefined) this.#changed = undefined;
      else for (const key of changed) this.#changed?.add(key);
    }
  }
}

function watchedOf<Node, View>(machines: ReadonlyMap<NodeId, Machine<Node>>): Watched<Node, View>[] {
  return [...machines].map(([nodeId, machine]) => ({ nodeId, machine, activity: -1, view: undefined }));
}

function isActive<Node, View>(watched: Watched<Node, View>): boolean {
  const { activity } = watched.machine.process;
  if (watched.activity === activity) return false;
  watched.activity = activity;
  return true;
}

function views<Node, View>(known: readonly Watched<Node, View>[]): View[] {
  const all: View[] = [];
  for (const { view } of known) if (view !== undefined) all.push(view);
  return all;
}
