/** Finds brokers that the cluster counts as further apart than they are. */
import { getOrCreate, type NodeId } from '@moldau/base';
import {
  AffectedTopics,
  type BrokerState,
  brokersText,
  type ClusterImage,
  countDomains,
  problemOf,
  targetReplicas,
} from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { Subject } from '../timeline/subject.ts';

/** Returns a problem for each `broker.host` with several replicas of one partition. A reassignment counts as done. */
export function sharedHostProblems(
  image: ClusterImage,
  subject: Pick<Subject, 'includesTopic' | 'includesPartition'>,
): ClusterProblem[] {
  const hostOf = sharedHosts(image);
  if (hostOf.size === 0) return [];
  const found = new Map<string, { readonly brokerIds: Set<NodeId>; readonly topics: AffectedTopics }>();
  for (const { name, partitions } of image.topics.values()) {
    if (!subject.includesTopic(name)) continue;
    for (const state of partitions) {
      if (!subject.includesPartition(state.partition)) continue;
      for (const [host, replicas] of Map.groupBy(targetReplicas(state), ({ brokerId }) => hostOf.get(brokerId))) {
        if (host === undefined || replicas.length === 1) continue;
        const onHost = getOrCreate(found, host, () => ({ brokerIds: new Set<NodeId>(), topics: new AffectedTopics() }));
        for (const { brokerId } of replicas) onHost.brokerIds.add(brokerId);
        onHost.topics.add(name, state.partition);
      }
    }
  }
  return [...found].map(([host, { brokerIds, topics }]) => {
    const nodeIds = [...brokerIds].sort((left, right) => left - right);
    return problemOf('replicas-share-host', {
      summary: `several replicas would be lost together with host ${host}`,
      cause: `${brokersText(nodeIds)} have the same broker.host, and min.insync.replicas counts each of them`,
      nodeIds,
      topics: topics.sorted(),
    });
  });
}

/** Returns the hosts of those brokers that share theirs with another failure domain. */
function sharedHosts({ brokers }: ClusterImage): ReadonlyMap<NodeId, string> {
  const byHost = Map.groupBy(brokers.values(), ({ host }) => host);
  byHost.delete('');
  const sharing = [...byHost.values()].filter((onHost) => countDomains(onHost) > 1).flat();
  return new Map(sharing.map(({ brokerId, host }) => [brokerId, host]));
}

/** The controller rejects a shard in another rack than a running one. Shards that start together pass that check. */
export function splitUnitProblems({ brokers }: ClusterImage): ClusterProblem[] {
  const running = Map.groupBy(brokers.values(), ({ fenced, unit }) => (fenced ? undefined : unit));
  running.delete(undefined);
  const rackText = ({ brokerId, rack }: BrokerState): string => `broker ${brokerId} has broker.rack "${rack}"`;
  return [...running]
    .filter(([, shards]) => new Set(shards.map(({ rack }) => rack)).size > 1)
    .map(([unit, shards]) =>
      problemOf('unit-in-several-racks', {
        summary: `the shards of unit ${unit} name different racks, so zones are counted wrongly`,
        cause: shards.map(rackText).join(', '),
        nodeIds: shards.map(({ brokerId }) => brokerId),
      }),
    );
}
