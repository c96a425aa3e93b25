/**
 * What each partition should have. The repair closes the difference, and `moldau why` names what is left. When the
 * repair acts, and where a replica goes, is not decided here.
 */
import { type DirectoryId, getOrCreate, type NodeId, present, type TopicId } from '@moldau/base';
import { isCordoned } from '../configs/balance-config.ts';
import { topicMinInsyncZones } from '../configs/topic-config.ts';
import { countCopies, domainsIn } from '../failure-domains.ts';
import { type BrokerState, type ClusterImage, isActive } from '../image/cluster-image.ts';
import { OFFLINE_DIRECTORY, type PartitionState, type ReplicaState } from '../image/partition-state.ts';
import { demotionScope } from '../sick-parts/demotion.ts';
import { wantedZoneCount, zonesIn, zonesOf } from './in-sync-minimum.ts';
import { moveMarkOf } from './move-mark.ts';
import { targetReplicas } from './reassignment.ts';

/** The number of replicas that a topic should have once there are enough brokers, by its name. */
export type WantedFactors = ReadonlyMap<string, number>;

export interface PartitionTarget {
  /** Never fewer than the partition has: only an operator lowers the number. */
  readonly replicaCount: number;
  readonly zoneCount: number;
  /** The brokers whose replicas do not serve as copies, and so should be elsewhere if that lasts. */
  readonly unhealthyIds: readonly NodeId[];
  /** The brokers in their order. One that is healthy again takes the place of the replica that has stood in for it. */
  readonly homeIds: readonly NodeId[];
  /** What the partition lacks, once its reassignment has ended. Empty if nothing. */
  readonly gaps: readonly Gap[];
}

export type Gap = 'replicas' | 'zones' | 'health' | 'home';

/**
 * Returns the function that tells the target of each partition of this image.
 *
 * @param fullIds the data directories that take no more records
 */
export function partitionTargets(
  image: ClusterImage,
  factors: WantedFactors = new Map(),
  fullIds: ReadonlySet<DirectoryId> = new Set(),
): (state: PartitionState) => PartitionTarget {
  const [zoneOf, domainOf] = [zonesIn(image), domainsIn(image)];
  const runningIds = [...image.brokers.values()].filter(({ fenced }) => !fenced).map(({ brokerId }) => brokerId);
  const runningZoneCount = zonesOf(runningIds, zoneOf).length;
  const takingIds = runningIds.filter((id) => isActive(image.brokers.get(id)) && !isCordoned(image, id));
  const ofTopics = new Map<TopicId, { readonly factor: number; readonly minInsyncZones: number }>();
  return (state) => {
    const { factor, minInsyncZones } = getOrCreate(ofTopics, state.topicId, () => {
      const { name } = present(image.topics.get(state.topicId), 'the topic of a partition');
      return { factor: factors.get(name) ?? 0, minInsyncZones: topicMinInsyncZones(image, name) };
    });
    const replicas = targetReplicas(state);
    const ids = replicas.map(({ brokerId }) => brokerId);
    const possibleCount = factor > ids.length ? countCopies([...new Set([...ids, ...takingIds])], domainOf) : 0;
    const replicaCount = Math.max(ids.length, Math.min(factor, possibleCount));
    const zoneCount = wantedZoneCount({ minInsyncZones, replicaCount, runningZoneCount });
    const unhealthyIds = state.replicas.flatMap((each) =>
      isHealthy(image, state, each) && !fullIds.has(each.directoryId) ? [] : each.brokerId,
    );
    const homeIds = replicas.map((each) => homeOf(image, ids, each));
    const gaps: Gap[] = [];
    if (ids.length < replicaCount) gaps.push('replicas');
    if (zoneCount > 0 && zonesOf(ids, zoneOf).length < zoneCount) gaps.push('zones');
    if (unhealthyIds.some((id) => ids.includes(id))) gaps.push('health');
    if (homeIds.some((id, at) => id !== ids[at])) gaps.push('home');
    return { replicaCount, zoneCount, unhealthyIds, homeIds, gaps };
  };
}

/** Where only one link or one of several disks is sick, the ISR shows which replicas need that part. */
function isHealthy(image: ClusterImage, { isr }: PartitionState, { brokerId, directoryId }: ReplicaState): boolean {
  if (!isActive(image.brokers.get(brokerId)) || directoryId === OFFLINE_DIRECTORY) return false;
  const scope = demotionScope(image, brokerId);
  return scope === 'none' || (scope === 'leading' && isr.includes(brokerId));
}

function homeOf(image: ClusterImage, ids: readonly NodeId[], replica: ReplicaState): NodeId {
  const mark = moveMarkOf(replica);
  if (mark?.reason !== 'rebuild' || ids.includes(mark.replacedId)) return replica.brokerId;
  return isServing(image.brokers.get(mark.replacedId)) ? mark.replacedId : replica.brokerId;
}

/** Whether the broker is active, and is not demoted. */
export function isServing(broker: BrokerState | undefined): boolean {
  return isActive(broker) && broker?.demotion === undefined;
}
