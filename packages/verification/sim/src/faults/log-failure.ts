import { pick } from '../pick.ts';
import type { Machine } from '../world/machine.ts';
import type { Fault } from './fault.ts';

/** Share of failures in which the reader of the log blocks. In the others, all lines are lost at once. */
const STUCK_SHARE = 0.5;
/** How long the logger waits for a blocked reader, once per failure. */
const WAIT_MS = 100;

/** A node's log cannot be written: nothing reads it, or its disk is full. Lines are lost, and the node continues. */
export const logFailure: Fault = {
  kind: 'log-failure',
  strike({ world, random, healLater }) {
    const machine = pick<Machine<unknown>>(random, world.machines());
    if (machine === undefined || machine.onLogged !== undefined) return false;
    let isWaiting = random.chance(STUCK_SHARE);
    machine.onLogged = () => {
      if (isWaiting) machine.process.stall(WAIT_MS);
      isWaiting = false;
    };
    healLater(() => {
      machine.onLogged = undefined;
    });
    return true;
  },
};
