/**
 * The one rule by which zones choose leaders: the preferred zones in their order, then all others, then the drained ones.
 * Within a rank, the order of the replicas decides.
 *
 * The rule only orders the replicas that may lead, so health comes first. It does not rewrite the stored order, so the
 * end of a drain brings back the same leaders.
 */
import type { NodeId } from '@moldau/base';

export interface LeaderZones {
  readonly preferred: readonly string[];
  readonly drained: readonly string[];
}

/** Returns the rank of a broker's zone. The lowest leads. */
export type RankOf = (brokerId: NodeId) => number;

/** Replicas are placed by this rank alone, because a placement outlasts a drain. */
export function preferenceRank(preferred: readonly string[], zone: string): number {
  const index = preferred.indexOf(zone);
  return index < 0 ? preferred.length : index;
}

export function ranksBy({ preferred, drained }: LeaderZones, zoneOf: (brokerId: NodeId) => string): RankOf {
  if (preferred.length + drained.length === 0) return () => 0;
  return (brokerId) => {
    const zone = zoneOf(brokerId);
    return preferenceRank(preferred, zone) + (drained.includes(zone) ? preferred.length + 1 : 0);
  };
}

/** Returns these replicas in the order in which they are elected. */
export function inLeaderOrder(brokerIds: readonly NodeId[], rankOf: RankOf): NodeId[] {
  return brokerIds.toSorted((left, right) => rankOf(left) - rankOf(right));
}

/** Returns the replica that leads when all are healthy: the first of {@link inLeaderOrder}. */
export function preferredLeader(
  { replicas }: { readonly replicas: readonly { readonly brokerId: NodeId }[] },
  rankOf: RankOf,
): NodeId | undefined {
  let best: NodeId | undefined;
  for (const { brokerId } of replicas) if (best === undefined || rankOf(brokerId) < rankOf(best)) best = brokerId;
  return best;
}

/** Whether a move takes the last replica out of a preferred zone, to a worse one. @param zones of all replicas before it */
export function leavesPreferredZone(
  preferred: readonly string[],
  zones: readonly string[],
  { from, to }: Record<'from' | 'to', string>,
): boolean {
  return (
    preferenceRank(preferred, to) > preferenceRank(preferred, from) && zones.indexOf(from) === zones.lastIndexOf(from)
  );
}
