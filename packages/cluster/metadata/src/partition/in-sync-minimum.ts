/**
 * The one rule by which in-sync replicas are enough for acknowledgements. Leaders advance the high watermark only while
 * it holds, and the controller keeps an ELR only while it does not, so both must judge an ISR alike.
 *
 * They do, because the rule reads only the topic's configs and the zones and units of the members. Those cannot
 * change: a broker names them when it registers, and a registration removes it from every ISR. For that reason the
 * minimum of zones is not limited to the zones that the replicas span, as the minimum of replicas is limited to their
 * number. A broker that returned with another rack would otherwise weaken the guarantee, and nobody would notice.
 */
import type { NodeId } from '@moldau/base';
import { topicMinInsyncReplicas, topicMinInsyncZones } from '../configs/topic-config.ts';
import { countCopies, type DomainOf, domainsIn } from '../failure-domains.ts';
import type { ClusterImage } from '../image/cluster-image.ts';
import { effectiveMinIsr, type PartitionState } from '../image/partition-state.ts';

/** Returns the `broker.rack` of a broker; empty if it has none or is not registered. */
export type ZoneOf = (brokerId: NodeId) => string;

/** What a topic requires of the ISR of its partitions. */
export interface InSyncMinimum {
  /** The configured min.insync.replicas. */
  readonly minInsyncReplicas: number;
  readonly minInsyncZones: number;
  readonly zoneOf: ZoneOf;
  readonly domainOf: DomainOf;
}

/** Returns the minimums in force of a topic. */
export function inSyncMinimum(image: ClusterImage, topic: string): InSyncMinimum {
  return {
    minInsyncReplicas: topicMinInsyncReplicas(image, topic),
    minInsyncZones: topicMinInsyncZones(image, topic),
    zoneOf: zonesIn(image),
    domainOf: domainsIn(image),
  };
}

/** Returns the zones of the brokers in this image. */
export function zonesIn({ brokers }: ClusterImage): ZoneOf {
  return (brokerId) => brokers.get(brokerId)?.rack ?? '';
}

/** Whether `members`, as the ISR of this partition, satisfy the minimums of replicas and of zones. A unit counts once. */
export function meetsMinimum(
  members: readonly NodeId[],
  partition: Pick<PartitionState, 'replicas' | 'addingReplicas'>,
  minimum: InSyncMinimum,
): boolean {
  const copies = countCopies(members, minimum.domainOf);
  return copies >= effectiveMinIsr(minimum.minInsyncReplicas, partition) && spansZones(members, minimum);
}

/** Whether these brokers are in enough zones. A minimum of 1 requires nothing, so brokers need no rack for it. */
export function spansZones(
  brokerIds: readonly NodeId[],
  { minInsyncZones, zoneOf }: Pick<InSyncMinimum, 'minInsyncZones' | 'zoneOf'>,
): boolean {
  return minInsyncZones <= 1 || zonesOf(brokerIds, zoneOf).length >= minInsyncZones;
}

/** Returns the zones of these brokers, sorted. A broker without a rack adds none, because it may be in any of them. */
export function zonesOf(brokerIds: readonly NodeId[], zoneOf: ZoneOf): string[] {
  return [...new Set(brokerIds.map(zoneOf))].filter((zone) => zone !== '').sort();
}

/** Returns a clause for messages that says why these brokers are in too few zones; undefined if they are in enough. */
export function zoneShortage(
  brokerIds: readonly NodeId[],
  minimum: Pick<InSyncMinimum, 'minInsyncZones' | 'zoneOf'>,
): string | undefined {
  if (spansZones(brokerIds, minimum)) return undefined;
  const { minInsyncZones, zoneOf } = minimum;
  const count = zonesOf(brokerIds, zoneOf).length;
  const brokers = brokerIds.map((id) => `broker ${id} ${zoneOf(id) === '' ? 'without a rack' : `in ${zoneOf(id)}`}`);
  return `${count} ${count === 1 ? 'zone' : 'zones'} (${brokers.join(', ')}), fewer than min.insync.zones=${minInsyncZones}`;
}

/** Whether these replicas are in fewer zones than the minimum, or than the zones with running brokers would allow. */
export function isInTooFewZones(
  replicas: readonly NodeId[],
  { minInsyncZones, zoneOf }: Pick<InSyncMinimum, 'minInsyncZones' | 'zoneOf'>,
  runningZoneCount: number,
): boolean {
  const replicaCount = replicas.length;
  return zonesOf(replicas, zoneOf).length < wantedZoneCount({ minInsyncZones, replicaCount, runningZoneCount });
}

/** Returns in how many zones the replicas of a partition should be. */
export function wantedZoneCount({
  minInsyncZones,
  replicaCount,
  runningZoneCount,
}: Readonly<Record<'minInsyncZones' | 'replicaCount' | 'runningZoneCount', number>>): number {
  // A minimum of 1 requires no rack.
  return Math.max(minInsyncZones > 1 ? minInsyncZones : 0, Math.min(replicaCount, runningZoneCount));
}
