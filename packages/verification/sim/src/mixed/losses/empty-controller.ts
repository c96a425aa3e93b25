import { type NodeId, present } from '@moldau/base';
import type { Controller } from '@moldau/controller';
import { SimDisk } from '@moldau/sim-host';
import type { FaultBudget } from '../../faults/budget.ts';
import { pick } from '../../pick.ts';
import { runUntilContent } from '../../world/guarantee.ts';
import { controllerProblems } from '../../world/liveness.ts';
import { Machine } from '../../world/machine.ts';
import { controllerAddress, controllerHost } from '../../world/names.ts';
import { bootController } from '../../world/nodes.ts';
import { NodeFailure } from '../../world/world.ts';
import type { Stage } from '../stage.ts';

const STEP_MS_MAX = 8_000;
const DOWN_MS_MAX = 1_000;
/** Longer than a replacement takes. */
const TWIN_MS = 6_000;
const TWIN_SHARE = 0.35;
const AGAIN_SHARE = 0.25;
/** Share of the replacements in which the active controller loses power between their steps. */
const ELECTION_SHARE = 0.4;
const ELECTION_MS_MAX = 15;

/** A controller loses its disk, and maybe then another or the same. Nobody runs a command. */
export async function emptyControllers(stage: Stage, budget: FaultBudget): Promise<boolean> {
  const isDone = await emptyOne(stage, budget);
  if (stage.random.chance(AGAIN_SHARE)) await emptyOne(stage, budget);
  return isDone;
}

async function emptyOne(stage: Stage, budget: FaultBudget): Promise<boolean> {
  const { world, random } = stage;
  const [nodeId, machine] = present(pick(random, world.controllers), 'a controller');
  if (!(await world.runUntil(() => budget.takeController(nodeId, false), STEP_MS_MAX))) return false;
  world.takeAway(machine);
  machine.replaceDisk();
  const twin = random.chance(TWIN_SHARE) ? startTwin(stage, nodeId) : undefined;
  // The twin may be the only process with this id for long.
  await world.runFor(random.between(0, twin === undefined ? DOWN_MS_MAX : 2 * TWIN_MS));
  world.bringBack(machine);
  if (twin !== undefined) {
    await world.runFor(random.between(0, TWIN_MS));
    twin.kill();
  }
  if (random.chance(ELECTION_SHARE)) await interrupt(stage, nodeId);
  world.check();
  await runUntilContent(world, world.options.healMsMax, () => controllerProblems(world));
  stage.losses.votersRestored++;
  return true;
}

/** Starts a second process with this id on another host. */
function startTwin({ world, losses }: Stage, nodeId: NodeId): Machine<Controller> {
  const host = `twin-${++losses.twins}`;
  const address = controllerAddress(nodeId).replace(controllerHost(nodeId), host);
  const twin = new Machine<Controller>(world.parts, {
    host,
    clockRate: 1,
    disk: new SimDisk(world.random.fork(`disk ${host}`)),
    boot: async (ports) => {
      const controller = await bootController(ports, nodeId, world.options, address);
      world.ghost.twins.add(controller.inspect().directoryId);
      return controller;
    },
    stop: (controller) => controller.close(),
    onCrash: (_, reason) => world.fail(new NodeFailure(host, reason)),
  });
  twin.start();
  return twin;
}

async function interrupt({ world, random }: Stage, nodeId: NodeId): Promise<void> {
  const replacing = (): NodeId | undefined =>
    world.watch.observation.quorum.find(
      ({ role, image }) => role === 'leader' && image.voterSeats.get(nodeId)?.openAddress,
    )?.nodeId;
  await world.runUntil(() => replacing() !== undefined, STEP_MS_MAX);
  const leader = world.controllers.get(replacing() ?? -1);
  if (leader === undefined) return;
  await world.runFor(random.between(0, ELECTION_MS_MAX));
  world.takeAway(leader);
  world.bringBack(leader);
}
