import { HOUR_MS } from '@moldau/base';
import type { SimRandom } from '@moldau/sim-host';
import { pick } from '../pick.ts';
import type { Machine } from '../world/machine.ts';
import type { Fault } from './fault.ts';

const JUMP_MS_MIN = HOUR_MS;
const JUMP_MS_MAX = 60 * 24 * HOUR_MS;

/**
 * A node's wall clock shows a date that is hours to weeks off until it is corrected, as with an empty battery or a
 * resumed virtual machine. The monotonic clock is not affected.
 */
export const clockJump: Fault = {
  kind: 'clock-jump',
  strike({ world, random, healLater }) {
    const machine = pick<Machine<unknown>>(random, world.machines());
    if (machine === undefined) return false;
    const drawnMs = drawJump(random);
    // A new data directory would believe two clocks that are both ahead.
    const isAnyAhead = [...world.machines()].some((each) => each !== machine && each.process.wallOffsetMs > 0);
    const jumpMs = isAnyAhead ? -Math.abs(drawnMs) : drawnMs;
    world.ring.add(machine.host, 'info', 'the clock jumps', { jumpMs });
    machine.process.wallOffsetMs += jumpMs;
    healLater(() => {
      machine.process.wallOffsetMs -= jumpMs;
    });
    return true;
  },
};

/** Draws a jump forwards or backwards, in ms. The distribution is logarithmic: hours are as frequent as weeks. */
export function drawJump(random: SimRandom): number {
  const sizeMs = Math.round(Math.exp(random.between(Math.log(JUMP_MS_MIN), Math.log(JUMP_MS_MAX))));
  return random.chance(0.5) ? sizeMs : -sizeMs;
}
