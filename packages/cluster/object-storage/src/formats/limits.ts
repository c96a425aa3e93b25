import type { TierLimits } from '@moldau/base';
import { HOUR_MS } from '@moldau/base';

export type { TierLimits };

const MIB = 1024 * 1024;

export const TIER_LIMITS_DEFAULT: TierLimits = {
  roundMs: 60_000,
  roundBytes: 64 * MIB,
  extentBytes: 4 * MIB,
  packBytes: 16 * MIB,
  blockBytes: MIB,
  pageEntries: 64,
  looseMax: 128,
  mergeMs: HOUR_MS,
  repackMs: 24 * HOUR_MS,
  inFlightBytes: 64 * MIB,
  cacheBytes: 256 * MIB,
  holdMs: 5000,
  readAhead: 16,
  mapBytes: 32 * MIB,
};
