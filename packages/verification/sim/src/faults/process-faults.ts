import type { NodeId } from '@moldau/base';
import type { SimRandom } from '@moldau/sim-host';
import { pick } from '../pick.ts';
import type { Machine } from '../world/machine.ts';
import { partitionsOfTopic } from '../world/topic-partitions.ts';
import { RISKED_TOPIC } from '../world/topics.ts';
import type { World } from '../world/world.ts';
import { type Fault, type FaultContext, hosts } from './fault.ts';

/** When all machines lose power, each starts again within this time. */
const POWER_RETURNS_MS_MAX = 500;
/** Share of losses of all power that a second one follows during the first election. */
const AGAIN_SHARE = 0.4;
const ELECTION_MS_MAX = 3_000;
/** A second loss strikes within this time after a candidate appears, while nodes vote. */
const VOTING_MS_MAX = 4;
/** Share of links that stay down for a while after a machine has returned from a silent loss of power. */
const UNREACHED_SHARE = 0.3;
const UNREACHED_MS_MAX = 3_000;
/** Share of losses of power that wait for a sync in progress. */
const BAD_MOMENT_SHARE = 0.5;
const MOMENT_MS_MAX = 500;
/** Share of losses of power after which no peer sees its connections break. */
const SILENT_SHARE = 0.5;
/** Probability that a killed process restarts at once, as under a supervisor. */
export const AT_ONCE_SHARE: number = 0.3;

/** Share of kills that end every in-sync replica of a partition of `risked`, in seeds with unclean elections. */
const ALL_LEADERS_SHARE = 0.4;
/** Longest wait for the ISR to drop a killed broker. */
const SHRINK_MS_MAX = 5_000;

/** Kills a node or a client (kill -9). */
export const kill: Fault = {
  kind: 'kill',
  strike(context) {
    const { world, random, clients } = context;
    if (world.options.uncleanEveryMs > 0 && random.chance(ALL_LEADERS_SHARE)) return killInSync(context);
    const machine = pick<Machine<unknown>>(random, running([...world.machines(), ...clients]));
    if (machine === undefined) return false;
    killOne(context, machine);
    return true;
  },
};

function killOne(context: FaultContext, machine: Machine<unknown>): void {
  const { world, random, clients } = context;
  if (!clients.includes(machine)) world.crashed(machine.host);
  machine.kill();
  holdDown(context, machine, random.chance(AT_ONCE_SHARE));
}

/**
 * Kills the in-sync replicas one by one, each after the ISR has shrunk. The last one is then down while replicas that
 * lack records return.
 */
function killInSync(context: FaultContext): boolean {
  const { world, random } = context;
  const risked = pick(random, partitionsOfTopic(world, RISKED_TOPIC));
  const isInSync = (brokerId: NodeId): boolean =>
    partitionsOfTopic(world, RISKED_TOPIC).some(
      ({ key, state }) => key === risked?.key && state.isr.includes(brokerId),
    );
  const left = [...(risked?.state.isr ?? [])];
  const killNext = (): void => {
    const brokerId = left.shift();
    const machine = brokerId === undefined ? undefined : world.brokers.get(brokerId);
    if (brokerId === undefined || machine === undefined) return;
    if (machine.running) killOne(context, machine);
    world.atMoment(() => !isInSync(brokerId), SHRINK_MS_MAX, killNext);
  };
  if (left.length === 0) return false;
  killNext();
  return true;
}

/** One machine loses power and all data that it had not synced. */
export const powerLoss: Fault = {
  kind: 'power-loss',
  strike(context) {
    const { world, random } = context;
    const machine = pick<Machine<unknown>>(random, running(world.machines()));
    if (machine === undefined) return false;
    const strike = (): void => {
      if (!machine.running) return;
      world.crashed(machine.host);
      losePower(context, machine, random.chance(AT_ONCE_SHARE));
    };
    if (random.chance(BAD_MOMENT_SHARE)) world.atMoment(() => machine.disk.syncsUnderWay > 0, MOMENT_MS_MAX, strike);
    else strike();
    return true;
  },
};

/** All machines lose power at once, sometimes a second time while the quorum votes. */
export const powerLossOfAll: Fault = {
  kind: 'power-loss-of-all',
  strike({ world, random }) {
    const isSyncing = (): boolean => [...world.brokers.values()].some(({ disk }) => disk.syncsUnderWay > 0);
    const isVoting = (): boolean => world.watch.observation.quorum.some(({ role }) => role === 'candidate');
    const strike = (): void => {
      loseAll(world, random);
      if (!random.chance(AGAIN_SHARE)) return;
      world.atMoment(isVoting, ELECTION_MS_MAX, () => {
        world.scheduler.after(random.between(0, VOTING_MS_MAX), () => loseAll(world, random));
      });
    };
    if (random.chance(BAD_MOMENT_SHARE)) world.atMoment(isSyncing, MOMENT_MS_MAX, strike);
    else strike();
    return true;
  },
};

/** Cuts the power of all nodes, and starts each again soon. */
export function loseAll(world: World, random: SimRandom): void {
  for (const machine of running<Machine<unknown>>(world.machines())) {
    world.crashed(machine.host);
    machine.losePower();
    world.startLater(machine, random.between(0, POWER_RETURNS_MS_MAX));
  }
}

/** SIGSTOP, and later SIGCONT. */
export const pause: Fault = {
  kind: 'pause',
  strike({ world, random, healLater }) {
    const machine = pick<Machine<unknown>>(random, running(world.machines()));
    if (machine === undefined || machine.process.paused) return false;
    const { lifeNumber } = machine;
    machine.process.pause();
    healLater(() => {
      if (machine.running && machine.lifeNumber === lifeNumber) machine.process.resume();
    });
    return true;
  },
};

/** The event loop blocks. */
export const stall: Fault = {
  kind: 'stall',
  strike({ world, random, durationMs }) {
    const machine = pick<Machine<unknown>>(random, running(world.machines()));
    if (machine === undefined) return false;
    machine.process.stall(Math.min(durationMs(), STALL_MS_MAX));
    return true;
  },
};

const STALL_MS_MAX = 3_000;
/** Longest time for which a starved process runs between two stalls. */
const SLICE_MS_MAX = 20;

/** About half of the nodes get too little processor time. */
export const overload: Fault = {
  kind: 'overload',
  strike({ world, random, healLater }) {
    const machines = running<Machine<unknown>>(world.machines()).filter(() => random.chance(0.5));
    healLater(starve(world, random, machines, random.between(100, STALL_MS_MAX / 2)));
    return machines.length > 0;
  },
};

/** Lets the machines run only for moments, between stalls of half the maximum or more. Returns the function that ends this. */
export function starve(
  { scheduler }: World,
  random: SimRandom,
  machines: readonly Machine<unknown>[],
  stallMsMax: number,
): () => void {
  let isOver = false;
  const throttle = (machine: Machine<unknown>): void => {
    if (isOver) return;
    const stallMs = random.between(stallMsMax / 2, stallMsMax);
    machine.process.stall(stallMs);
    scheduler.after(stallMs + random.between(1, SLICE_MS_MAX), () => throttle(machine));
  };
  for (const machine of machines) throttle(machine);
  return () => {
    isOver = true;
  };
}

/** Stops a node cleanly and starts it again, as in an upgrade. */
export const cleanRestart: Fault = {
  kind: 'clean-restart',
  strike(context) {
    const { world, random } = context;
    const machine = pick<Machine<unknown>>(random, running(world.machines()));
    return machine !== undefined && restartCleanly(context, machine);
  },
};

/** Returns false if the node is starting or stopping. */
function restartCleanly(context: FaultContext, machine: Machine<unknown>): boolean {
  if (machine.stopping || machine.node === undefined) return false;
  machine.held = true;
  machine.stop(() => {
    machine.held = false;
    holdDown(context, machine, context.random.chance(AT_ONCE_SHARE));
  });
  return true;
}

/** All shards of a unit end at once: they are killed, lose power, or stop cleanly. They return one by one. */
export const unitLoss: Fault = {
  kind: 'unit-loss',
  strike(context) {
    const { world, random } = context;
    const { units } = world.ghost;
    const unit = pick(random, units.values());
    const shards = running([...units].flatMap(([id, its]) => (its === unit && world.brokers.get(id)) || []));
    const way = pick(random, ['kill', 'power', 'stop'] as const);
    if (way === 'stop') return shards.filter((machine) => restartCleanly(context, machine)).length > 0;
    for (const machine of shards) {
      if (way === 'kill') killOne(context, machine);
      else {
        world.crashed(machine.host);
        losePower(context, machine, false);
      }
    }
    return shards.length > 0;
  },
};

/**
 * Cuts the machine's power and starts it again, at once or later. After a silent loss, peers notice only when the host
 * is back.
 */
export function losePower(
  context: FaultContext,
  machine: Machine<unknown>,
  atOnce: boolean,
  meanwhile: () => void = () => undefined,
): void {
  const { world, random } = context;
  const isSilent = random.chance(SILENT_SHARE);
  const others = isSilent ? hosts(context).filter((host) => host !== machine.host) : [];
  for (const other of others) world.network.partition(machine.host, other);
  machine.losePower();
  meanwhile();
  holdDown(context, machine, atOnce, () => {
    for (const other of others) {
      const delayMs = random.chance(UNREACHED_SHARE) ? random.between(0, UNREACHED_MS_MAX) : 0;
      world.scheduler.after(delayMs, () => world.network.heal(machine.host, other));
    }
  });
}

function running<M extends Machine<unknown>>(machines: Iterable<M>): M[] {
  return [...machines].filter((machine) => machine.running);
}

function holdDown(
  { healLater, world }: FaultContext,
  machine: Machine<unknown>,
  atOnce: boolean,
  beforeStart: () => void = () => undefined,
): void {
  // A machine that another fault is stopping is started by that fault.
  const isHeld = machine.held;
  machine.held = true;
  const start = (): void => {
    beforeStart();
    if (isHeld) return;
    machine.held = false;
    if (!machine.running) machine.start();
  };
  if (atOnce) world.scheduler.after(0, start);
  else healLater(start);
}
