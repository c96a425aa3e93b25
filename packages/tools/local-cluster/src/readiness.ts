import { setTimeout as delay } from 'node:timers/promises';
import { httpRequest } from '@moldau/host/http';
import { HOST } from './cluster-plan.ts';

const POLL_MS = 50;
const REQUEST_TIMEOUT_MS = 2_000;
/** A node responds with a few lines. */
const RESPONSE_BYTES_MAX = 64 * 1024;

/** Returns what the node's /readyz reports as missing; undefined if the node is ready. */
async function missingOf(adminPort: number): Promise<string | undefined> {
  try {
    const { status, body } = await httpRequest(new URL(`http://${HOST}:${adminPort}/readyz`), {
      timeoutMs: REQUEST_TIMEOUT_MS,
      responseBytesMax: RESPONSE_BYTES_MAX,
    });
    return status === 200 ? undefined : body.toString().trim();
  } catch (error) {
    // A node that does not answer yet is no failure. The caller has the deadline.
    return error instanceof Error ? `no response (${error.message})` : String(error);
  }
}

/** Waits until the node is ready. If `signal` aborts first, resolves with what is still missing. */
export async function untilReady(adminPort: number, signal: AbortSignal): Promise<string | undefined> {
  for (;;) {
    const missing = await missingOf(adminPort);
    if (missing === undefined || signal.aborted) return missing;
    await delay(POLL_MS);
  }
}
