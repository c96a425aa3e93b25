import { NodeTimers, systemClock } from '@moldau/host';

const timers = new NodeTimers(systemClock);
const PAUSE_MS = 1;

/** Waits until due timers have run and sockets have been read. */
export function pause(): Promise<void> {
  return new Promise((resolve) => {
    timers.after(PAUSE_MS, () => timers.afterPoll(resolve));
  });
}
