/**
 * One step of the automatic balancing of replicas. It depends only on the image, so another controller continues where
 * this one ended.
 */
import type { NodeId } from '@moldau/base';
import {
  balanceConfig,
  balanceReplicas,
  type ClusterImage,
  type ConfigsImage,
  configResourceKey,
  isActive,
  isCordoned,
} from '@moldau/metadata';
import type { MetadataRecord, PartitionReassignment } from '@moldau/proto';
import { REASSIGNMENT_RATE } from '@moldau/settings';
import type { DecisionContext } from '../managers/decision.ts';
import { alterPartitionReassignments } from '../managers/reassignments.ts';
import { countPartitions } from '../managers/replication.ts';

export type BalanceStep =
  /** `waiting`: reassignments are in progress, whoever started them. */
  | { readonly state: 'off' | 'even' | 'waiting' }
  | { readonly state: 'paused'; readonly reason: string }
  | { readonly state: 'starting'; readonly partitions: number; readonly records: readonly MetadataRecord[] };

/** Returns the next few moves with their throttle, or why there are none. */
export function balanceStep(image: ClusterImage, context: DecisionContext): BalanceStep {
  const { balancesReplicas, replicaBytesPerSecond, movingPartitionsMax } = balanceConfig(image);
  if (!balancesReplicas) return { state: 'off' };
  // Moves would compete with the recovery, and a plan without the missing broker would be undone at its return.
  const down = [...image.brokers.values()].find((broker) => !isActive(broker));
  if (down !== undefined) return { state: 'paused', reason: `broker ${down.brokerId} is not running` };
  const demoted = [...image.brokers.values()].find(({ demotion }) => demotion !== undefined);
  if (demoted !== undefined) return { state: 'paused', reason: `broker ${demoted.brokerId} is demoted` };
  const { underReplicated, reassigning } = countPartitions(image);
  if (underReplicated > 0) return { state: 'paused', reason: 'partitions are under-replicated' };
  if (reassigning > 0) return { state: 'waiting' };
  const reassignments = nextMoves(image, movingPartitionsMax);
  if (reassignments.length === 0) return { state: 'even' };
  const request = { reassignments, allowReplicationFactorChange: false };
  const { records } = alterPartitionReassignments(image, request, context);
  return {
    state: 'starting',
    partitions: records.length,
    records: [throttleRecord(String(replicaBytesPerSecond)), ...records],
  };
}

function nextMoves(image: ClusterImage, changedMax: number): PartitionReassignment[] {
  const topics = [...image.topics.values()];
  const before = topics.map(({ partitions }) =>
    partitions.map(({ replicas }): NodeId[] => replicas.map(({ brokerId }) => brokerId)),
  );
  const after = balanceReplicas({
    brokers: [...image.brokers.values()],
    targets: new Set([...image.brokers.keys()].filter((brokerId) => !isCordoned(image, brokerId))),
    topics: before,
    // Each step compares other partitions.
    start: image.offset,
    changedMax,
  });
  const moves: PartitionReassignment[] = [];
  for (const [index, { name }] of topics.entries()) {
    for (const [partition, brokerIds] of (after[index] ?? []).entries()) {
      const old = before[index]?.[partition];
      if (brokerIds?.some((id, at) => id !== old?.[at]))
        moves.push({ topic: name, partition, replicas: { brokerIds } });
    }
  }
  return moves;
}

/**
 * Returns the configs of the cluster if they have a rate for reassignments; each change of them gives another object. A
 * rate from the founding configuration is permanent, and does not count.
 */
export function throttlingConfigs(image: ClusterImage): ConfigsImage | undefined {
  const configs = image.configs.get(configResourceKey({ type: 'cluster', name: '' }));
  return configs?.values.has(REASSIGNMENT_RATE) === true ? configs : undefined;
}

/** Sets the rate for reassignments, or removes it. */
export function throttleRecord(value: string | undefined): MetadataRecord {
  return {
    record: { kind: 'config', value: { resourceType: 'cluster', resourceName: '', name: REASSIGNMENT_RATE, value } },
  };
}
