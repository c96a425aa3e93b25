import { type AbortSignalLike, DAY_MS, type KnownOptions, numberOrKind } from '@moldau/base';
import { checkObject } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { checkTopicName } from '../../core/base/topic-name.ts';
import type { JobSignal } from '../../core/ports/ports.ts';

/** What the function of `client.lease` gets. */
export interface Lease {
  /**
   * Aborts with LEASE_LOST before another caller can take the lease, and with ABORTED or CLOSED when the caller's signal
   * aborts or the client closes. `aborted` and `throwIfAborted()` look at the clock, so they are right also after a freeze.
   */
  readonly signal: JobSignal;
  /**
   * The fencing token. It is higher than those of all earlier holders, also after a failover or a restore that has lost their
   * records, and fits a signed column of 64 bits. It begins again if the topic is deleted.
   */
  readonly token: bigint;
}

/** Options of `client.lease`. */
export interface LeaseOptions {
  /**
   * Time after which the lease of a silent holder is taken over, in ms; default 15,000, from 100 to a day. The holder renews
   * it after each quarter, and so outlasts an outage of about two thirds.
   */
  readonly durationMs?: number | undefined;
  /** The topic of the leases, for which the login needs Read and Write. Default `moldau-leases`. */
  readonly topic?: string | undefined;
  /**
   * Time to wait for the lease, in ms. Default: no limit. The wait goes on until the holder has renewed the lease once, so
   * that a dead one is replaced. For a hard limit, use `signal`.
   */
  readonly timeoutMs?: number | undefined;
  /** Ends the wait for the lease. Later it aborts the signal of the function. */
  readonly signal?: AbortSignalLike | undefined;
}

export const LEASE_OPTIONS: KnownOptions<keyof LeaseOptions> = {
  names: { durationMs: true, topic: true, timeoutMs: true, signal: true },
  renamed: { ttl: 'durationMs', ttlMs: 'durationMs' },
};

const DURATION_MS_MIN = 100;

/** Returns the options with their defaults. @throws MoldauError INVALID_ARGUMENT */
export function leaseSettings(options: LeaseOptions): { durationMs: number; topic: string; timeoutMs: number } {
  checkObject('options', options);
  const { durationMs = 15_000, topic = 'moldau-leases', timeoutMs = Infinity } = options;
  checkTopicName(topic);
  if (typeof durationMs === 'number' && durationMs >= DURATION_MS_MIN && durationMs <= DAY_MS)
    return { durationMs, topic, timeoutMs };
  const message = `durationMs must be from ${DURATION_MS_MIN} to ${DAY_MS}, not ${numberOrKind(durationMs)}`;
  throw new MoldauError('INVALID_ARGUMENT', message);
}
