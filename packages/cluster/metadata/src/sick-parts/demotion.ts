import type { NodeId } from '@moldau/base';
import { integerValue, STALL_TIME } from '@moldau/settings';
import { clusterConfigValue } from '../configs/resolve.ts';
import type { ClusterImage } from '../image/cluster-image.ts';

/** The longest interval between the heartbeats of a broker. */
export const HEARTBEAT_MS_MAX = 500;
/** Brokers send two heartbeats a second, and the controller suspects one that is silent for half of the limit. */
const STALL_TIME_MS_MIN = 1000;

/**
 * What a demotion takes from a broker. `leading`: it leads only where no other replica can. `all`: it also stays out of
 * each ISR that meets its minimum without it.
 */
export type DemotionScope = 'none' | 'leading' | 'all';

/** With one sick link, or one sick disk of several, only the replicas that need it leave their ISRs, as slow followers. */
export function demotionScope({ brokers }: ClusterImage, brokerId: NodeId): DemotionScope {
  const broker = brokers.get(brokerId);
  if (broker?.demotion === undefined) return 'none';
  const { part } = broker.demotion;
  return part === 'link' || (part === 'disk' && broker.directories.length > 1) ? 'leading' : 'all';
}

/** Returns `broker.stall.time.max.ms`; 0 if it is turned off. */
export function stallTimeMsMax(image: ClusterImage): number {
  return integerValue(clusterConfigValue(image, STALL_TIME));
}

/** Returns why `broker.stall.time.max.ms` cannot have this value. */
export function stallTimeProblem({
  name,
  value,
}: {
  readonly name: string;
  readonly value: string | undefined;
}): string | undefined {
  if (name !== STALL_TIME || value === undefined) return undefined;
  const ms = integerValue(value);
  return ms === 0 || ms >= STALL_TIME_MS_MIN ? undefined : `${name} must be 0, or at least ${STALL_TIME_MS_MIN}.`;
}
