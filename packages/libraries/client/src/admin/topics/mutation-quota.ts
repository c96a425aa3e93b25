import { Backoff, errorNumber } from '@moldau/base';
import type { Outcome } from '@moldau/proto';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { type AdminOptions, callOptions } from '../calls/admin-options.ts';

const THROTTLED = errorNumber('THROTTLING_QUOTA_EXCEEDED');
const PAUSES = { msMin: 500, msMax: 5_000 };
/** Least time for a further attempt. One that times out would leave its outcome unknown. */
const ATTEMPT_MS_MIN = 2_000;

/**
 * Changes topics, and repeats the change for those that the quota of partition changes has rejected (KIP-599), while the
 * call has time. Returns the last result of each topic.
 */
export async function withinMutationQuota<Topic, Result>(
  { ports, calls }: ClientParts,
  topics: readonly Topic[],
  options: AdminOptions,
  steps: {
    readonly change: (topics: readonly Topic[], options: AdminOptions) => Promise<readonly Result[]>;
    readonly outcomeOf: (result: Result) => Outcome | undefined;
  },
): Promise<readonly Result[]> {
  const { timeoutMs, signal } = callOptions(options);
  const deadlineMs = ports.clock.nowMs() + timeoutMs;
  const backoff = new Backoff(ports.random, PAUSES);
  let results = await steps.change(topics, options);
  for (;;) {
    const isThrottled = results.map((result) => steps.outcomeOf(result)?.errorCode === THROTTLED);
    const rest = topics.filter((_, index) => isThrottled[index]);
    if (rest.length === 0) return results;
    const pauseMs = backoff.next();
    const leftMs = Math.floor(deadlineMs - ports.clock.nowMs() - pauseMs);
    if (leftMs < ATTEMPT_MS_MIN) return results;
    await calls.pause(pauseMs, signal);
    const later = [...(await steps.change(rest, { signal, timeoutMs: leftMs }))];
    results = results.map((result, index) => (isThrottled[index] ? (later.shift() ?? result) : result));
  }
}
