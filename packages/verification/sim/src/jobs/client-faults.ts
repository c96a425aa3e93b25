import { pick } from '../pick.ts';
import type { Machine } from '../world/machine.ts';
import type { World } from '../world/world.ts';

const PAUSE_MS_MAX = 3_000;
const DOWN_MS_MAX = 500;
/** Longer than a lock. */
const STALL_MS_MAX = 3_000;

/** Kills and stalls clients for the time of the faults, and closes workers as a deployment does. */
export function disturbClients(
  world: World,
  { all, workers }: Readonly<Record<'all' | 'workers', readonly Machine<unknown>[]>>,
): void {
  const random = world.random.fork('client faults');
  const endMs = world.nowMs + world.options.faultPhaseMs;
  const strike = (): void => {
    if (world.nowMs >= endMs) return;
    const kind = pick(random, ['kill', 'kill', 'stall', 'close'] as const);
    const machine = pick(random, kind === 'close' ? workers : all);
    world.scheduler.after(random.between(0, PAUSE_MS_MAX), strike);
    if (!machine?.running || machine.process.paused) return;
    world.ring.add(machine.host, 'info', `fault ${kind}`, {});
    const restart = (): void => world.startLater(machine, random.between(0, DOWN_MS_MAX));
    if (kind === 'stall') machine.process.stall(random.between(0, STALL_MS_MAX));
    else if (kind === 'close') machine.stop(restart);
    else {
      machine.kill();
      restart();
    }
  };
  world.scheduler.after(random.between(0, PAUSE_MS_MAX), strike);
}
