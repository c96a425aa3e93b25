import { setTimeout as delay } from 'node:timers/promises';
import { DevError } from '@moldau/local-cluster';
import { READY_DEADLINE_MS, READY_POLL_MS } from './against/contestants/contestant.ts';

/** Polls until a condition holds. @throws DevError after a deadline */
export async function until(
  what: string,
  holds: () => Promise<boolean>,
  pollMs: number = READY_POLL_MS,
): Promise<void> {
  const deadlineMs = performance.now() + READY_DEADLINE_MS;
  while (!(await holds())) {
    if (performance.now() > deadlineMs) throw new DevError(`not within ${READY_DEADLINE_MS / 1000} s: ${what}`);
    await delay(pollMs);
  }
}
