/**
 * Rejects requests after which a partition could never be acknowledged, because all its replicas together are in fewer
 * zones than min.insync.zones.
 */
import { type NodeId, RequestError } from '@moldau/base';
import {
  type ClusterImage,
  inSyncMinimum,
  originReplicas,
  targetReplicas,
  topicMinInsyncZones,
  zoneShortage,
  zonesIn,
} from '@moldau/metadata';
import type { ConfigChange } from '@moldau/proto';
import { affectedTopics } from './affected-topics.ts';

/** @throws RequestError when a new partition would have its replicas in too few zones */
export function checkPlacementZones(
  image: ClusterImage,
  topic: { readonly name: string; readonly minInsyncZones: number },
  placement: readonly (readonly NodeId[])[],
): void {
  const minimum = { minInsyncZones: topic.minInsyncZones, zoneOf: zonesIn(image) };
  for (const brokerIds of placement) {
    const shortage = zoneShortage(brokerIds, minimum);
    if (shortage === undefined) continue;
    throw new RequestError(
      'INVALID_REPLICA_ASSIGNMENT',
      `A partition of ${topic.name} would have its replicas in ${shortage}. Give it replicas on running brokers with different values of broker.rack, or set a lower min.insync.zones for the topic.`,
    );
  }
}

/** Returns the rejection of a change of configs that raises the minimum of a topic above the zones of its replicas. */
export function raisedZonesProblem(
  { before, after }: Readonly<Record<'before' | 'after', ClusterImage>>,
  changes: readonly ConfigChange[],
): RequestError | undefined {
  const ofZones = changes.filter(({ name }) => name === 'min.insync.zones');
  for (const { name, partitions } of affectedTopics(after, ofZones)) {
    const minimum = inSyncMinimum(after, name);
    if (minimum.minInsyncZones <= topicMinInsyncZones(before, name)) continue;
    for (const partition of partitions) {
      // A reassignment may end with either set.
      for (const replicas of [originReplicas(partition), targetReplicas(partition)]) {
        const brokerIds = replicas.map(({ brokerId }) => brokerId);
        const shortage = zoneShortage(brokerIds, minimum);
        if (shortage === undefined) continue;
        const message = `${name}-${partition.partition} has its replicas in ${shortage}, so it would accept no records. First spread them over more zones (moldau reassign apply ${name}), or set a lower min.insync.zones for this topic.`;
        return new RequestError('INVALID_CONFIG', message);
      }
    }
  }
  return undefined;
}
