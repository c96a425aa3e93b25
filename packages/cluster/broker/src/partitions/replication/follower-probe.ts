import { exponentialBackoffMs, type Rpc, sleep, type Timers } from '@moldau/base';

/** The number of refused connections that prove a closed port. A process that restarts may refuse one. */
const REJECTIONS = 2;
/**
 * The system closes the sockets of a killed process one after the other, so its listener may still accept after a
 * stream broke.
 */
const PROBES_MAX = 16;
const PROBE_TIMEOUT_MS = 200;
const PAUSE_MS = 10;
const PAUSE_MS_MAX = 100;

/**
 * Returns whether the process that listened at this address has ended: the address refuses connections repeatedly. A
 * missing response proves nothing.
 *
 * @param isBack called between probes; true if the process has connected again, which ends the check
 */
export async function isProvedGone(
  ports: { readonly rpc: Rpc; readonly timers: Timers },
  address: string,
  isBack: () => boolean,
): Promise<boolean> {
  let refusals = 0;
  let pauses = 0;
  for (let probe = 0; probe < PROBES_MAX && !isBack(); probe++) {
    const result = await ports.rpc.probe(address, { timeoutMs: PROBE_TIMEOUT_MS });
    refusals = result === 'refused' ? refusals + 1 : 0;
    if (refusals === REJECTIONS) return !isBack();
    if (result === 'refused') continue;
    await sleep(ports.timers, exponentialBackoffMs({ msMin: PAUSE_MS, msMax: PAUSE_MS_MAX }, ++pauses));
  }
  return false;
}
