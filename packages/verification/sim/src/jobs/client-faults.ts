import { pick } from '../pick.ts';
import type { Machine } from '../world/machine.ts';
import type { World } from '../world/world.ts';

const PAUSE_MS_MAX = 3_000;
const DOWN_MS_MAX = 500;
/** Longer than a lock. */
const STALL_MS_MAX = 3_000;

/** Kills, stalls and cuts off clients for the time of the faults, and closes workers as a deployment does. */
export function disturbClients(
  world: World,
  { all, workers }: Readonly<Record<'all' | 'workers', readonly Machine<unknown>[]>>,
): void {
  const random = world.random.fork('client faults');
  const endMs = world.nowMs + world.options.faultPhaseMs;
  const strike = (): void => {
    if (world.nowMs >= endMs) return;
    const kind = pick(random, ['kill', 'kill', 'stall', 'close', 'cut', 'cut'] as const);
    const machine = pick(random, kind === 'close' || kind === 'cut' ? workers : all);
    world.scheduler.after(random.between(0, PAUSE_MS_MAX), strike);
    if (!machine?.running || machine.process.paused) return;
    world.ring.add(machine.host, 'info', `fault ${kind}`, {});
    const restart = (): void => world.startLater(machine, random.between(0, DOWN_MS_MAX));
    if (kind === 'stall') machine.process.stall(random.between(0, STALL_MS_MAX));
    else if (kind === 'cut') cutOff(world, machine.host, Math.min(STALL_MS_MAX, endMs - world.nowMs));
    else if (kind === 'close') machine.stop(restart);
    else {
      machine.kill();
      restart();
    }
  };
  world.scheduler.after(random.between(0, PAUSE_MS_MAX), strike);
}

/** The worker goes on with its jobs, and can neither renew nor claim them. */
export function cutOff({ brokers, network, scheduler }: World, host: string, durationMs: number): void {
  for (const broker of brokers.values()) {
    network.partition(host, broker.host);
    scheduler.after(durationMs, () => network.heal(host, broker.host));
  }
}
