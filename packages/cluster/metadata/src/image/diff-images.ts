import { bytesEqual, type NodeId } from '@moldau/base';
import { type Acl, MirrorRecord } from '@moldau/proto';
import type { BrokerDelta, ClusterDelta, PartitionDelta } from './cluster-delta.ts';
import {
  type ClusterImage,
  type ConfigResource,
  configResourceKey,
  type TopicImage,
  topicByName,
} from './cluster-image.ts';
import { lastRecoveryEpoch } from './last-recovery.ts';
import { diffPoints } from './mirror-points.ts';

/**
 * Returns the differences between two images, for nodes that advance by a snapshot. Visits both images, but skips parts
 * that they share by reference.
 */
export function diffImages(before: ClusterImage, after: ClusterImage): ClusterDelta {
  const topicsCreated: TopicImage[] = [];
  const topicsDeleted: TopicImage[] = [];
  const partitions: PartitionDelta[] = [];
  for (const topic of after.topics.values()) {
    const old = before.topics.get(topic.topicId);
    if (old === topic) continue;
    if (old === undefined) topicsCreated.push(topic);
    for (const [index, state] of topic.partitions.entries()) {
      const oldState = old?.partitions[index];
      // The partition epoch counts every change, so equal epochs mean equal states.
      if (oldState?.partitionEpoch !== state.partitionEpoch) partitions.push({ before: oldState, after: state });
    }
  }
  for (const topic of before.topics.values()) if (!after.topics.has(topic.topicId)) topicsDeleted.push(topic);
  return {
    clusterIdChanged: before.clusterId !== after.clusterId,
    storeChanged: (['storeId', 'clusterManifest', 'restoreId', 'isRestoring'] as const).some(
      (key) => before[key] !== after[key],
    ),
    features: changedKeys(before.features, after.features),
    brokers: diffBrokers(before, after),
    stopReservations: diffStopReservations(before, after),
    voterSeats: diffVoterSeats(before, after),
    topicsCreated,
    topicsDeleted,
    mayBeRewound: mayBeRewound(before, after),
    partitions,
    configs: diffConfigs(before, after),
    mirrors: diffMirrors(before, after),
    mirrorPoints: diffPoints(before.mirrorPoints, after.mirrorPoints),
    acls: diffAcls(before, after),
    teamMembers: diffTeams(before, after),
    declaredLists: diffDeclaredLists(before, after),
    quotas: diffQuotas(before, after),
    tokens: diffTokens(before, after),
    credentials: diffCredentials(before, after),
    producerIdsChanged: before.nextProducerId !== after.nextProducerId,
    copies: { images: 0, topicShards: 0, topics: 0 },
  };
}

/** Whether a recovery lies in between, or something has gone back that only grows within one history. */
function mayBeRewound(before: ClusterImage, after: ClusterImage): boolean {
  if (lastRecoveryEpoch(before) !== lastRecoveryEpoch(after)) return true;
  if (after.nextProducerId < before.nextProducerId) return true;
  for (const { brokerId, brokerEpoch } of after.brokers.values())
    if (brokerEpoch <= before.offset && before.brokers.get(brokerId)?.brokerEpoch !== brokerEpoch) return true;
  for (const { topicId, partitions } of before.topics.values()) {
    const later = after.topics.get(topicId)?.partitions ?? partitions;
    if (partitions.some(({ partitionEpoch }, index) => (later[index]?.partitionEpoch ?? -1) < partitionEpoch))
      return true;
  }
  return false;
}

function diffBrokers(before: ClusterImage, after: ClusterImage): BrokerDelta[] {
  const ids = new Set([...before.brokers.keys(), ...after.brokers.keys()]);
  const deltas: BrokerDelta[] = [];
  for (const brokerId of ids) {
    const old = before.brokers.get(brokerId);
    const now = after.brokers.get(brokerId);
    const same =
      old?.brokerEpoch === now?.brokerEpoch &&
      old?.fenced === now?.fenced &&
      old?.shuttingDown === now?.shuttingDown &&
      old?.demotion?.sinceMs === now?.demotion?.sinceMs;
    if (!same) deltas.push({ brokerId, before: old, after: now });
  }
  return deltas;
}

function diffVoterSeats({ voterSeats: before }: ClusterImage, { voterSeats: after }: ClusterImage): NodeId[] {
  const ids = new Set([...before.keys(), ...after.keys()]);
  return [...ids].filter((nodeId) => JSON.stringify(before.get(nodeId)) !== JSON.stringify(after.get(nodeId)));
}

function diffStopReservations(
  { stopReservations: before }: ClusterImage,
  { stopReservations: after }: ClusterImage,
): NodeId[] {
  const ids = new Set([...before.keys(), ...after.keys()]);
  return [...ids].filter((nodeId) => {
    const [old, now] = [before.get(nodeId), after.get(nodeId)];
    return old?.brokerEpoch !== now?.brokerEpoch || old?.controllerStartedMs !== now?.controllerStartedMs;
  });
}

function diffConfigs(before: ClusterImage, after: ClusterImage): ConfigResource[] {
  const changed: ConfigResource[] = [];
  const tierId = (image: ClusterImage, name: string): string => topicByName(image, name)?.tierId ?? '';
  for (const [key, configs] of after.configs) {
    const old = before.configs.get(key);
    if (old !== configs && changedKeys(old?.values ?? new Map(), configs.values).length > 0) changed.push(configs);
    else if (configs.type === 'topic' && tierId(before, configs.name) !== tierId(after, configs.name))
      changed.push(configs);
  }
  for (const [key, configs] of before.configs) if (!after.configs.has(key)) changed.push(configs);
  for (const topicId of changedKeys(before.queues, after.queues)) {
    const name = after.topics.get(topicId)?.name;
    const isSame = JSON.stringify(before.queues.get(topicId)) === JSON.stringify(after.queues.get(topicId));
    if (name !== undefined && !isSame) changed.push({ type: 'topic', name });
  }
  return [...new Map(changed.map(({ type, name }) => [configResourceKey({ type, name }), { type, name }])).values()];
}

function diffMirrors({ mirrors: before }: ClusterImage, { mirrors: after }: ClusterImage): string[] {
  return changedKeys(before, after).filter((key) => {
    const [old, now] = [before.get(key), after.get(key)];
    return old === undefined || now === undefined || !bytesEqual(MirrorRecord.encode(old), MirrorRecord.encode(now));
  });
}

function diffAcls({ acls: before }: ClusterImage, { acls: after }: ClusterImage): Acl[] {
  if (before === after) return [];
  return [...before.values(), ...after.values()].filter((acl) => before.has(acl) !== after.has(acl));
}

function diffQuotas({ quotas: before }: ClusterImage, { quotas: after }: ClusterImage): string[] {
  const none: ReadonlyMap<string, number> = new Map();
  return changedKeys(before, after).filter(
    (key) => changedKeys(before.get(key)?.values ?? none, after.get(key)?.values ?? none).length > 0,
  );
}

function diffTeams({ teams: before }: ClusterImage, { teams: after }: ClusterImage): string[] {
  return changedKeys(before, after).filter(
    (user) => JSON.stringify(before.get(user)) !== JSON.stringify(after.get(user)),
  );
}

function diffDeclaredLists({ declaredLists: before }: ClusterImage, { declaredLists: after }: ClusterImage): string[] {
  return changedKeys(before, after).filter((key) => before.get(key)?.file !== after.get(key)?.file);
}

function diffTokens({ tokens: before }: ClusterImage, { tokens: after }: ClusterImage): string[] {
  return changedKeys(before, after).filter(
    (id) => before.get(id)?.expiryTimestampMs !== after.get(id)?.expiryTimestampMs,
  );
}

function diffCredentials({ credentials: before }: ClusterImage, { credentials: after }: ClusterImage): string[] {
  return changedKeys(before, after).filter((key) => {
    const [old, now] = [before.get(key), after.get(key)];
    if (old === undefined || now === undefined || old.iterations !== now.iterations) return true;
    if (old.declaredBy !== now.declaredBy) return true;
    const isSame = (name: 'salt' | 'storedKey' | 'serverKey'): boolean => bytesEqual(old[name], now[name]);
    return !(isSame('salt') && isSame('storedKey') && isSame('serverKey'));
  });
}

function changedKeys<V>(before: ReadonlyMap<string, V>, after: ReadonlyMap<string, V>): string[] {
  const names = new Set([...before.keys(), ...after.keys()]);
  return [...names].filter((name) => before.get(name) !== after.get(name));
}
