import { setTimeout as delay } from 'node:timers/promises';

/** The pause after a check is ten times as long as the check, within these bounds: many checks send requests. */
const POLL_MS_MIN = 20;
const POLL_MS_MAX = 250;
/** Long enough for a busy machine. A test that waits longer is stuck. */
const DEADLINE_MS = 60_000;

/** Timeout of a hook that starts a cluster and waits for its topics. */
export const START_TIMEOUT_MS = 180_000;

/**
 * Polls until `holds` returns true. A wait for a state that passes quickly needs a fixed `pollMs`.
 *
 * @throws an error with `what` after the deadline
 */
export async function until(
  what: string,
  holds: () => boolean | Promise<boolean>,
  { pollMs, deadlineMs = DEADLINE_MS }: { readonly pollMs?: number; readonly deadlineMs?: number } = {},
): Promise<void> {
  const endMs = performance.now() + deadlineMs;
  for (;;) {
    const startMs = performance.now();
    if (await holds()) return;
    const checkMs = performance.now() - startMs;
    if (performance.now() > endMs) throw new Error(`after ${deadlineMs} ms still waiting until ${what}`);
    await delay(pollMs ?? Math.min(Math.max(10 * checkMs, POLL_MS_MIN), POLL_MS_MAX));
  }
}
