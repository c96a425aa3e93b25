import type { Machine } from '@moldau/sim';
import type { Side } from './history.ts';
import type { Stage } from './stage.ts';

/** Kills a broker or the controller, or cuts its power. Resolves when it has been started again. */
export function restartNode(stage: Stage, side: Side): Promise<void> {
  const machine = stage.any(stage.world[side].machines);
  stage.note(`a ${machine.host.includes('controller') ? 'controller' : 'broker'} restarts`, machine.host);
  return restart(stage, [machine], stage.any(['kill', 'losePower']));
}

export function restartSite(stage: Stage, side: Side): Promise<void> {
  stage.note('all nodes of a site lose power', side);
  return restart(stage, stage.world[side].machines, 'losePower');
}

async function restart(stage: Stage, machines: readonly Machine<unknown>[], how: 'kill' | 'losePower'): Promise<void> {
  const running = machines.filter((machine) => machine.running);
  const outage = { startMs: stage.nowMs, endMs: Infinity };
  stage.history.cuts.push(outage);
  for (const machine of running) machine[how]();
  await stage.pause(100, stage.any([1_000, 6_000]));
  for (const machine of running) machine.start();
  await stage.world.until('the nodes have started', () => running.every(({ node }) => node !== undefined));
  outage.endMs = stage.nowMs;
}
