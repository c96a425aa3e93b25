/**
 * Two or all three controllers are lost, and the operator recovers the quorum, under load and faults:
 *
 *   the survivors fall behind -> the loss -> recover -> absent brokers return -> old controllers return -> recover again
 *
 * No disk of a broker is harmed, so the ghost excuses no record.
 */
import { type NodeId, RequestError, RpcError } from '@moldau/base';
import {
  type Controller,
  type RecoveryOptions,
  type RecoveryOutcome,
  type RecoveryPlan,
  recoverQuorum,
} from '@moldau/controller';
import { allUnelected, type ClusterImage } from '@moldau/metadata';
import { shuffled } from '../../pick.ts';
import { runUntilContent } from '../../world/guarantee.ts';
import { controllerProblems } from '../../world/liveness.ts';
import type { Machine } from '../../world/machine.ts';
import { brokerAddress, controllerAddress } from '../../world/names.ts';
import type { Stage } from '../stage.ts';
import { StaleSurvivors } from './stale-survivors.ts';

const SURVIVOR_SHARE = 0.5;
/** Share of the lost controllers that were only away, and return with their disks. */
const RETURN_SHARE = 0.4;
const PAUSE_MS_MAX = 2_000;
const WAIT_MS = 3_000;
/** Time for the elections from the logs, and for old controllers to elect one of them. */
const ELECTION_MS = 4_000;

export async function loseQuorum(stage: Stage): Promise<boolean> {
  const { world, random, losses } = stage;
  const all = shuffled(random, [...world.controllers.values()]);
  const survivor = random.chance(SURVIVOR_SHARE) ? all[0] : undefined;
  const returning = all.slice(1).filter(() => random.chance(RETURN_SHARE));
  const stale = new StaleSurvivors(stage);
  await stale.fallBehind(survivor);

  const lost = all.filter((machine) => machine !== survivor);
  world.ring.add('world', 'info', 'the quorum is lost', {
    survivor: survivor?.host,
    returning: returning.map(({ host }) => host),
  });
  world.watch.loseQuorum(survivor);
  for (const machine of lost) world.takeAway(machine);
  stale.strike();
  await world.runFor(random.between(0, PAUSE_MS_MAX));
  for (const machine of all.filter((each) => !returning.includes(each))) {
    if (machine !== survivor) machine.replaceDisk();
    world.bringBack(machine);
  }
  await recover(stage, { approve: async (plan) => areSilentStopped(stage, plan) && stale.accepts(plan) });
  stale.count();
  losses.recoveries++;
  if (survivor === undefined) losses.recoveriesFromBrokers++;

  stale.end();
  await awaitBrokers(stage);
  if (returning.length > 0) await letReturn(stage, returning);
  await awaitLeaders(stage, stale.isBehind || lacksTwoDisks(stage.image, [...world.brokers.keys()]));
  await runUntilContent(world, world.options.healMsMax, () => controllerProblems(world));
  return true;
}

/** Repeats the command until the new quorum is active. */
function recover(
  stage: Stage,
  answers: Partial<Pick<RecoveryOptions, 'approve' | 'acceptLoss'>> = {},
): Promise<RecoveryOutcome> {
  const { controllers, brokers, ring } = stage.world;
  const options: RecoveryOptions = {
    nodes: [
      ...[...controllers.keys()].map((nodeId) => ({ nodeId, address: controllerAddress(nodeId) })),
      ...[...brokers.keys()].map((nodeId) => ({ address: brokerAddress(nodeId) })),
    ],
    waitMs: WAIT_MS,
    approve: async (plan) => areSilentStopped(stage, plan),
    acceptLoss: async () => false,
    ...answers,
  };
  return stage.errand('recoverer', ({ ports, insist }) =>
    insist(async () => {
      try {
        const outcome = await recoverQuorum(ports, options);
        return outcome.kind === 'active' ? outcome : undefined;
      } catch (err) {
        if (!(err instanceof RequestError || err instanceof RpcError)) throw err;
        ring.add('recoverer', 'info', 'the command has failed', { err });
        return undefined;
      }
    }),
  );
}

/** The operator tells the truth. A node that a fault has silenced may run, or start at any time. */
function areSilentStopped({ world }: Stage, { silent }: RecoveryPlan): boolean {
  return silent.every(
    ({ nodeId, isController }) => (isController ? world.controllers : world.brokers).get(nodeId)?.isAway !== false,
  );
}

function awaitBrokers(stage: Stage): Promise<void> {
  const { world } = stage;
  return runUntilContent(world, world.options.healMsMax, function* () {
    for (const brokerId of world.brokers.keys())
      if (stage.image.brokers.get(brokerId)?.fenced !== false)
        yield `broker ${brokerId} has not joined the recovered quorum`;
  });
}

async function letReturn(stage: Stage, old: readonly Machine<Controller>[]): Promise<void> {
  const { world, losses } = stage;
  world.ring.add('world', 'info', 'the old controllers return', {});
  // An old majority stands down as soon as it meets the recovered quorum. Cut off from it, it tempts the brokers.
  const recovered = old.length > 1 ? [...world.controllers.values()].filter((each) => !old.includes(each)) : [];
  const links = old.flatMap(({ host }) => recovered.map((other) => [host, other.host] as const));
  for (const [host, other] of links) world.network.partition(host, other);
  for (const machine of old) world.bringBack(machine);
  await world.runFor(ELECTION_MS);
  losses.returnedControllers += old.length;
  if (old.some(({ node }) => node?.inspect().active)) losses.returnedQuorums++;
  for (const [host, other] of links) world.network.heal(host, other);
  await recover(stage);
}

/** A recovery cannot know that its metadata is the last. So a broker that is gone and a replaced disk may have had records alone. */
export function lacksTwoDisks(image: ClusterImage, existing: readonly NodeId[]): boolean {
  const isGone = [...image.brokers.keys()].some((brokerId) => !existing.includes(brokerId));
  return isGone && allUnelected(image).some(({ incomplete }) => incomplete.length > 0);
}

/** The recovery may leave a doubt. The operator then has the best logs elected, once all brokers answer. */
async function awaitLeaders(stage: Stage, mayDoubt: boolean): Promise<void> {
  const { world } = stage;
  const waiting = (): string[] =>
    allUnelected(stage.image).map(
      ({ state }) => `${state.topicId}:${state.partition} has no leader since the recovery`,
    );
  if (mayDoubt && !(await world.runUntil(() => waiting().length === 0, ELECTION_MS))) {
    await world.runUntil(() => waiting().length === 0, Math.max(0, stage.faultsEndMs - world.nowMs) + ELECTION_MS);
    await awaitBrokers(stage);
    await recover(stage, {
      acceptLoss: async (partitions) => {
        world.ring.add('recoverer', 'info', 'the best logs are elected', { partitions });
        stage.losses.forcedElections = 1;
        return true;
      },
    });
  }
  await runUntilContent(world, world.options.healMsMax, waiting);
}
