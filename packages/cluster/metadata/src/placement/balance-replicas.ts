import type { NodeId } from '@moldau/base';
import { type MoveRequest, moveReplicas } from './move-replicas.ts';

export interface BalanceRequest
  extends Pick<MoveRequest, 'brokers' | 'targets' | 'start' | 'changedMax' | 'preferredZones'> {
  /** For each topic and each of its partitions the brokers, the preferred leader first. */
  readonly topics: readonly (readonly (readonly NodeId[])[])[];
}

/**
 * Evens out the replicas and preferred leaders of all topics together. Returns the brokers in the shape of `topics`;
 * undefined for a partition that has a replica on an unknown broker, if no broker can take it.
 */
export function balanceReplicas({ topics, ...request }: BalanceRequest): (readonly NodeId[] | undefined)[][] {
  const placed = moveReplicas({
    ...request,
    leaving: new Set(),
    partitions: topics.flat(),
    topics: topics.flatMap((partitions, topic) => partitions.map(() => topic)),
    existing: [],
    even: true,
  });
  let at = 0;
  return topics.map((partitions) => partitions.map(() => placed[at++]));
}
