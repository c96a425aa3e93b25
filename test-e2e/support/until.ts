import { setTimeout as delay } from 'node:timers/promises';

const POLL_MS = 20;
/** Long enough for a busy machine. A test that waits longer is stuck. */
const DEADLINE_MS = 60_000;

/** Timeout of a hook that starts a cluster and waits for its topics. */
export const START_TIMEOUT_MS = 180_000;

/** Polls until `holds` returns true. @throws an error with `what` after the deadline */
export async function until(
  what: string,
  holds: () => boolean | Promise<boolean>,
  { pollMs = POLL_MS, deadlineMs = DEADLINE_MS } = {},
): Promise<void> {
  const endMs = performance.now() + deadlineMs;
  while (!(await holds())) {
    if (performance.now() > endMs) throw new Error(`after ${deadlineMs} ms still waiting until ${what}`);
    await delay(pollMs);
  }
}
