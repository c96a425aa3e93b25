/** Plans another replication factor. Replicas are only added or only removed, so the leaders stay. */

import { present } from '@moldau/base';
import { type BrokerDescription, type PartitionDescription, partitionKey, type TopicDescription } from '@moldau/client';
import { countDomains, moveReplicas, preferenceRank } from '@moldau/metadata';
import {
  eligibleBrokerIds,
  isMoving,
  PlanError,
  type PlannedMove,
  planPlacements,
  shortageRemark,
  targetOf,
} from './move-plans.ts';
import { preferredZonesOf } from './preferred-leaders.ts';

/**
 * Returns no move for a partition that has the factor, or is moving to it.
 *
 * @param start a different number for each topic spreads small topics over the brokers
 * @throws PlanError if brokers are lacking, or another move is in the way
 */
export function planFactor(
  brokers: readonly BrokerDescription[],
  topic: TopicDescription,
  { factor, start }: { readonly factor: number; readonly start: number },
): PlannedMove[] {
  const changing = topic.partitions.filter((each) => targetOf(each).length !== factor);
  // A rise in progress may be taken back. Any other move is somebody's plan, such as the drain of a broker.
  const busy = changing.find(
    (each) => isMoving(each) && (each.removingReplicas.length > 0 || originOf(each).length !== factor),
  );
  if (busy !== undefined) {
    throw new PlanError(
      'REASSIGNMENT_IN_PROGRESS',
      `${partitionKey({ topic: topic.name, partition: busy.partition })} is being moved, so its replication factor cannot change`,
      'wait with npx moldau reassign status --wait, or use reassign cancel',
    );
  }
  const tooFew = (): PlanError =>
    new PlanError(
      'TOO_FEW_BROKERS',
      `topic ${topic.name} needs ${factor} brokers that run and are not cordoned${shortageRemark(brokers)}`,
    );
  if (factor > countDomains(brokers)) throw tooFew();
  const byId = new Map(brokers.map((broker) => [broker.brokerId, broker]));
  const preferred = preferredZonesOf(topic);
  const counts = new Map<number, number>();
  const placed = moveReplicas({
    brokers,
    targets: eligibleBrokerIds(brokers),
    leaving: new Set(),
    partitions: changing.map((each) => keptReplicas(each, factor, { byId, counts, preferred })),
    existing: topic.partitions.map(targetOf).filter((ids) => ids.length === factor),
    replicationFactor: factor,
    preferredZones: [preferred],
    even: false,
    start,
  });
  const placements = changing.map(({ partition }, index) => {
    const replicas = placed[index];
    if (replicas === undefined) throw tooFew();
    return { topic: topic.name, partition, replicas };
  });
  return planPlacements({ brokers, topics: [topic] }, placements);
}

interface Holders {
  readonly byId: ReadonlyMap<number, BrokerDescription>;
  /** The followers that each broker has kept so far. */
  readonly counts: Map<number, number>;
  /** The zones that the topic prefers for its leaders. */
  readonly preferred: readonly string[];
}

/** Zones count before the ISR: a replica that lags catches up, and the controller removes no other until then. */
function keptReplicas(partition: PartitionDescription, factor: number, { byId, counts, preferred }: Holders): number[] {
  const origin = originOf(partition);
  const kept = origin.filter((id) => id === partition.leaderId);
  const sharing = (place: 'rack' | 'host') => (id: number) =>
    kept.filter((other) => byId.get(other)?.[place] === byId.get(id)?.[place]).length;
  const costs: readonly ((id: number) => number)[] = [
    (id) => Number(!byId.has(id)),
    sharing('rack'),
    (id) => preferenceRank(preferred, byId.get(id)?.rack ?? ''),
    (id) => Number(!partition.isr.includes(id)),
    sharing('host'),
    (id) => Number(id !== origin[0]),
    (id) => counts.get(id) ?? 0,
  ];
  while (kept.length < Math.min(factor, origin.length)) {
    const candidates = origin
      .filter((id) => !kept.includes(id))
      .sort((left, right) => costs.reduce((order, cost) => order || cost(left) - cost(right), 0));
    const best = present(candidates[0], 'a replica');
    kept.push(best);
    counts.set(best, (counts.get(best) ?? 0) + 1);
  }
  return origin.filter((id) => kept.includes(id));
}

function originOf({ replicas, addingReplicas }: PartitionDescription): readonly number[] {
  return replicas.filter((id) => !addingReplicas.includes(id));
}
