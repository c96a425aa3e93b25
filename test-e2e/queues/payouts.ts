import { defineQueue, json } from '@moldau/client';

/**
 * `long`: runs until a file with its id exists. `flaky`: fails twice. `hopeless`: always fails. `computing`: blocks the
 * event loop.
 */
export type PayoutKind = 'short' | 'long' | 'flaky' | 'hopeless' | 'computing';

export const COMPUTING_MS = 2_500;

export const payouts = defineQueue('payouts', {
  value: json<PayoutKind>(),
  partitions: 3,
  replicationFactor: 3,
  orderBy: 'key',
  timeout: '10m',
  backoff: { firstMs: 50 },
});
