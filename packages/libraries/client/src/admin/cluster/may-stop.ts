import { ApiService, type MayStopRequest } from '@moldau/proto';
import { MoldauError } from '../../core/base/errors.ts';
import { delay } from '../../core/base/waiting.ts';
import type { CallOptions } from '../../core/cluster/broker-calls.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askAnyBroker } from '../calls/admin-calls.ts';
import type { StopAnswer } from '../calls/admin-types.ts';

/** Pause between two questions. Each costs the active controller a visit of all partitions. */
const RECHECK_MS = 500;

/** Asks until the response is yes or the time is over, and returns the last response. */
export async function waitUntilMayStop(
  source: ClientParts,
  request: MayStopRequest,
  { timeoutMs, signal }: CallOptions,
): Promise<StopAnswer> {
  const { clock, timers } = source.ports;
  const deadlineMs = clock.nowMs() + timeoutMs;
  let response = await askMayStop(source, request, { timeoutMs, signal });
  while (!response.allowed && clock.nowMs() + RECHECK_MS < deadlineMs) {
    await delay(timers, RECHECK_MS, signal);
    try {
      response = await askMayStop(source, request, { timeoutMs: Math.max(deadlineMs - clock.nowMs(), 1), signal });
    } catch (error) {
      // The end of the time has cut the last question short, so the no before it stands.
      if (error instanceof MoldauError && error.code === 'TIMED_OUT') return response;
      throw error;
    }
  }
  return response;
}

/** Asks once. */
export function askMayStop(source: ClientParts, request: MayStopRequest, options: CallOptions): Promise<StopAnswer> {
  return askAnyBroker(source, ApiService.mayStop, request, options);
}
