/**
 * Applies records to an image. This is the only place where cluster state changes. All records of a batch go into one
 * builder, which copies each touched part once: a topic's partition array at the first change to that topic, a map at
 * its first change. The original image does not change.
 */

import {
  assert,
  type ControllerEpoch,
  type DirectoryId,
  getOrCreate,
  type MetadataOffset,
  type NodeId,
  present,
  type TopicId,
} from '@moldau/base';
import type {
  Acl,
  BrokerStateRecord,
  ClientQuotaRecord,
  ConfigRecord,
  DeclaredListRecord,
  FeatureLevelRecord,
  Membership,
  MetadataRecord,
  MirrorPointRecord,
  MirrorRecord,
  PartitionChangeRecord,
  PartitionRecord,
  QueueRecord,
  RegisterBrokerRecord,
  RemoveScramCredentialRecord,
  ReplicaDirectory,
  StopReservationRecord,
  StoreRecord,
  TierRecord,
  TopicRecord,
  UnregisterBrokerRecord,
  VoterSeatRecord,
} from '@moldau/proto';
import type { AclSetEdit } from '../acls/acl-set.ts';
import { declaredListKey } from '../acls/declared-lists.ts';
import { READABLE_FEATURES, supportsFeature } from '../features.ts';
import { type ClientQuotas, quotaEntityKey, quotaEntityOf } from './client-quotas.ts';
import type { BrokerDelta, ClusterDelta, PartitionDelta } from './cluster-delta.ts';
import {
  type BrokerState,
  type ClusterImage,
  type ConfigResource,
  configResourceKey,
  mirrorKey,
  type TopicImage,
} from './cluster-image.ts';
import type { ConfigSet } from './config-set.ts';
import type { DelegationToken } from './delegation-tokens.ts';
import { MetadataError } from './metadata-error.ts';
import { type MirrorPoint, type PointDelta, pointAfter, pointDelta } from './mirror-points.ts';
import type { PartitionState, ReplicaState } from './partition-state.ts';
import { type ScramCredential, scramKey } from './scram-credentials.ts';

/** A topic that the batch touches: a copy of its partitions, and the numbers of the changed ones. */
interface TopicEdit {
  readonly topicId: TopicId;
  readonly name: string;
  tierId: string;
  readonly before: TopicImage | undefined;
  readonly partitions: PartitionState[];
  readonly changed: Set<number>;
}

/** Offset and term of the batch being applied. */
export interface BatchPosition {
  readonly offset: MetadataOffset;
  readonly epoch: ControllerEpoch;
}

export class ImageBuilder {
  readonly #base: ClusterImage;
  readonly #at: BatchPosition;
  #clusterId: string;
  #store: StoreRecord;
  #nextProducerId: number;
  readonly #topicEdits = new Map<TopicId, TopicEdit>();
  readonly #topicsDeleted: TopicImage[] = [];
  /** One copy of each directory id for all replicas of the batch. */
  readonly #directoryIds = new Map<DirectoryId, DirectoryId>();
  readonly #topics;
  readonly #topicIds;
  #features: Map<string, number> | undefined;
  readonly #featuresChanged = new Set<string>();
  #brokers: Map<NodeId, BrokerState> | undefined;
  readonly #brokersChanged = new Set<NodeId>();
  #stopReservations: Map<NodeId, StopReservationRecord> | undefined;
  readonly #stopReservationsChanged = new Set<NodeId>();
  readonly #voterSeatsChanged = new Map<NodeId, VoterSeatRecord>();
  readonly #configsChanged = new Map<
    string,
    { readonly resource: ConfigResource; readonly values: Map<string, string> }
  >();

  #mirrors: Map<string, MirrorRecord> | undefined;
  readonly #mirrorsChanged = new Set<string>();
  #mirrorPoints: Map<string, MirrorPoint> | undefined;
  readonly #mirrorPointsChanged: PointDelta[] = [];
  #queues: Map<TopicId, readonly QueueRecord[]> | undefined;
  #acls: AclSetEdit | undefined;
  readonly #aclsChanged: Acl[] = [];
  #teams: Map<string, readonly string[]> | undefined;
  readonly #teamMembersChanged = new Set<string>();
  #declaredLists: Map<string, DeclaredListRecord> | undefined;
  readonly #declaredListsChanged = new Set<string>();
  #quotas: Map<string, ClientQuotas> | undefined;
  readonly #quotasChanged = new Set<string>();
  #tokens: Map<string, DelegationToken> | undefined;
  readonly #tokensChanged = new Set<string>();
  #credentials: Map<string, ScramCredential> | undefined;
  readonly #credentialsChanged = new Set<string>();

  constructor(base: ClusterImage, at: BatchPosition) {
    this.#base = base;
    this.#at = at;
    this.#clusterId = base.clusterId;
    this.#store = base;
    this.#nextProducerId = base.nextProducerId;
    this.#topics = base.topics.edit();
    this.#topicIds = base.topicIds.edit();
  }

  /** @throws MetadataError for an unknown record */
  apply({ record }: MetadataRecord): void {
    switch (record?.kind) {
      case 'cluster':
        assert(this.#clusterId === '' || this.#clusterId === record.value.clusterId, 'a cluster id is written once');
        this.#clusterId = record.value.clusterId;
        return;
      case 'featureLevel':
        this.#featureLevel(record.value);
        return;
      case 'registerBroker':
        this.#registerBroker(record.value);
        return;
      case 'unregisterBroker':
        this.#unregisterBroker(record.value);
        return;
      case 'brokerState':
        this.#brokerState(record.value);
        return;
      case 'stopReservation':
        this.#stopReservation(record.value.nodeId, record.value);
        return;
      case 'removeStopReservation':
        this.#stopReservation(record.value.nodeId, undefined);
        return;
      case 'voterSeat':
        this.#voterSeatsChanged.set(record.value.nodeId, record.value);
        return;
      case 'topic':
        this.#topic(record.value);
        return;
      case 'store':
        this.#store = record.value;
        return;
      case 'tier':
        this.#tier(record.value);
        return;
      case 'removeTopic':
        this.#removeTopic(record.value.topicId);
        return;
      case 'partition':
        this.#partition(record.value);
        return;
      case 'partitionChange':
        this.#partitionChange(record.value);
        return;
      case 'config':
        this.#config(record.value);
        return;
      case 'mirror':
        this.#mirror(record.value);
        return;
      case 'mirrorPoint':
        this.#mirrorPoint(record.value);
        return;
      case 'queue':
        this.#queue(record.value);
        return;
      case 'acl':
        this.#editAcls(record.value).add(record.value);
        return;
      case 'removeAcl':
        this.#editAcls(record.value).remove(record.value);
        return;
      case 'membership':
      case 'removeMembership':
        this.#membership(record.value, { isMember: record.kind === 'membership' });
        return;
      case 'declaredList':
        this.#declaredList(record.value);
        return;
      case 'clientQuota':
        this.#clientQuota(record.value);
        return;
      case 'delegationToken':
        this.#token(record.value.tokenId, record.value);
        return;
      case 'removeDelegationToken':
        this.#token(record.value.tokenId, undefined);
        return;
      case 'scramCredential':
        this.#scramCredential(record.value, record.value);
        return;
      case 'removeScramCredential':
        this.#scramCredential(record.value, undefined);
        return;
      case 'producerIds':
        assert(record.value.nextProducerId >= this.#nextProducerId, 'producer ids are allocated once');
        this.#nextProducerId = record.value.nextProducerId;
        return;
      default:
        throw new MetadataError(
          `The metadata log at offset ${this.#at.offset} holds a record of unknown kind. Run a version that supports the cluster's metadata.version.`,
        );
    }
  }

  finish(): { readonly image: ClusterImage; readonly delta: ClusterDelta } {
    const topicsCreated: TopicImage[] = [];
    const partitions: PartitionDelta[] = [];
    for (const [topicId, edit] of this.#topicEdits) {
      const topic: TopicImage = { topicId, name: edit.name, tierId: edit.tierId, partitions: edit.partitions };
      this.#topics.set(topicId, topic);
      if (edit.before === undefined) topicsCreated.push(topic);
      for (const index of edit.changed) {
        partitions.push({
          before: edit.before?.partitions[index],
          after: present(edit.partitions[index], 'a changed partition'),
        });
      }
    }
    const topicShards = this.#topics.shardCopies;
    const image: ClusterImage = {
      offset: this.#at.offset,
      epoch: this.#at.epoch,
      clusterId: this.#clusterId,
      storeId: this.#store.storeId,
      clusterManifest: this.#store.clusterManifest,
      restoreId: this.#store.restoreId,
      isRestoring: this.#store.isRestoring,
      features: this.#features ?? this.#base.features,
      brokers: this.#brokers ?? this.#base.brokers,
      stopReservations: this.#stopReservations ?? this.#base.stopReservations,
      voterSeats:
        this.#voterSeatsChanged.size === 0
          ? this.#base.voterSeats
          : new Map([...this.#base.voterSeats, ...this.#voterSeatsChanged]),
      topics: this.#topics.finish(),
      topicIds: this.#topicIds.finish(),
      configs: this.#finishConfigs(),
      mirrors: this.#mirrors ?? this.#base.mirrors,
      mirrorPoints: this.#mirrorPoints ?? this.#base.mirrorPoints,
      queues: this.#queues ?? this.#base.queues,
      acls: this.#acls?.finish() ?? this.#base.acls,
      teams: this.#teams ?? this.#base.teams,
      declaredLists: this.#declaredLists ?? this.#base.declaredLists,
      quotas: this.#quotas ?? this.#base.quotas,
      tokens: this.#tokens ?? this.#base.tokens,
      credentials: this.#credentials ?? this.#base.credentials,
      nextProducerId: this.#nextProducerId,
    };
    const delta: ClusterDelta = {
      clusterIdChanged: image.clusterId !== this.#base.clusterId,
      storeChanged: this.#store !== this.#base,
      features: [...this.#featuresChanged],
      brokers: this.#brokerDeltas(image),
      stopReservations: [...this.#stopReservationsChanged],
      voterSeats: [...this.#voterSeatsChanged.keys()],
      topicsCreated,
      topicsDeleted: this.#topicsDeleted,
      mayBeRewound: false,
      partitions,
      configs: [...this.#configsChanged.values()].map(({ resource }) => resource),
      mirrors: [...this.#mirrorsChanged],
      mirrorPoints: this.#mirrorPointsChanged,
      acls: this.#aclsChanged,
      teamMembers: [...this.#teamMembersChanged],
      declaredLists: [...this.#declaredListsChanged],
      quotas: [...this.#quotasChanged],
      tokens: [...this.#tokensChanged],
      credentials: [...this.#credentialsChanged],
      producerIdsChanged: image.nextProducerId !== this.#base.nextProducerId,
      copies: { images: 1, topicShards, topics: this.#topicEdits.size },
    };
    return { image, delta };
  }

  #featureLevel({ name, level }: FeatureLevelRecord): void {
    this.#features ??= new Map(this.#base.features);
    if (level === 0) this.#features.delete(name);
    else if (supportsFeature(READABLE_FEATURES, name, level)) this.#features.set(name, level);
    else {
      throw new MetadataError(
        `The cluster runs with ${name} at level ${level}, which this version of Moldau does not support. Upgrade this node.`,
      );
    }
    this.#featuresChanged.add(name);
  }

  #registerBroker(record: RegisterBrokerRecord): void {
    // In the log the epoch is the batch's offset, which the writer does not know yet. A snapshot contains it.
    const brokerEpoch = record.brokerEpoch === 0 ? this.#at.offset : record.brokerEpoch;
    const before = this.#broker(record.brokerId);
    assert(before === undefined || before.brokerEpoch < brokerEpoch, 'the broker epoch increases', {
      brokerId: record.brokerId,
      before: before?.brokerEpoch,
      brokerEpoch,
    });
    this.#setBroker({ ...record, brokerEpoch, fenced: true, shuttingDown: false, demotion: undefined });
  }

  #unregisterBroker({ brokerId, brokerEpoch }: UnregisterBrokerRecord): void {
    const broker = present(this.#broker(brokerId), 'the broker of a record');
    assert(broker.brokerEpoch === brokerEpoch, 'the record has the current epoch of its broker', {
      brokerId,
      brokerEpoch,
    });
    this.#brokers ??= new Map(this.#base.brokers);
    this.#brokers.delete(brokerId);
    this.#brokersChanged.add(brokerId);
  }

  #brokerState({ brokerId, brokerEpoch, fenced, shuttingDown, demotion }: BrokerStateRecord): void {
    const broker = present(this.#broker(brokerId), 'the broker of a record');
    assert(broker.brokerEpoch === brokerEpoch, 'the record has the current epoch of its broker', {
      brokerId,
      brokerEpoch,
    });
    this.#setBroker({ ...broker, fenced, shuttingDown, demotion });
  }

  #broker(brokerId: NodeId): BrokerState | undefined {
    return (this.#brokers ?? this.#base.brokers).get(brokerId);
  }

  #setBroker(broker: BrokerState): void {
    this.#brokers ??= new Map(this.#base.brokers);
    this.#brokers.set(broker.brokerId, broker);
    this.#brokersChanged.add(broker.brokerId);
  }

  #brokerDeltas(image: ClusterImage): BrokerDelta[] {
    return [...this.#brokersChanged].map((brokerId) => ({
      brokerId,
      before: this.#base.brokers.get(brokerId),
      after: image.brokers.get(brokerId),
    }));
  }

  #stopReservation(nodeId: NodeId, reservation: StopReservationRecord | undefined): void {
    this.#stopReservations ??= new Map(this.#base.stopReservations);
    if (reservation === undefined) this.#stopReservations.delete(nodeId);
    else this.#stopReservations.set(nodeId, reservation);
    this.#stopReservationsChanged.add(nodeId);
  }

  #topic({ topicId, name }: TopicRecord): void {
    assert(this.#topicIds.get(name) === undefined, 'a topic name is taken once', { name });
    assert(this.#topics.get(topicId) === undefined, 'a topic id is taken once', { topicId });
    this.#topicIds.set(name, topicId);
    this.#topicEdits.set(topicId, { topicId, name, tierId: '', before: undefined, partitions: [], changed: new Set() });
  }

  #tier({ topicId, tierId }: TierRecord): void {
    const edit = this.#editTopic(topicId);
    edit.tierId = tierId;
    this.#editConfigs({ type: 'topic', name: edit.name });
  }

  #removeTopic(topicId: TopicId): void {
    const before = this.#base.topics.get(topicId);
    const name = this.#topicEdits.get(topicId)?.name ?? present(before, 'the topic of a record').name;
    this.#topicEdits.delete(topicId);
    this.#topicIds.delete(name);
    this.#topics.delete(topicId);
    if ((this.#queues ?? this.#base.queues).has(topicId)) this.#editQueues().delete(topicId);
    if (before !== undefined) this.#topicsDeleted.push(before);
    const resource: ConfigResource = { type: 'topic', name };
    if (this.#configValues(resource).size > 0) this.#editConfigs(resource).clear();
  }

  #editTopic(topicId: TopicId): TopicEdit {
    let edit = this.#topicEdits.get(topicId);
    if (edit === undefined) {
      const before = present(this.#topics.get(topicId), 'the topic of a record');
      edit = {
        topicId: before.topicId,
        name: before.name,
        tierId: before.tierId,
        before,
        partitions: [...before.partitions],
        changed: new Set(),
      };
      this.#topicEdits.set(topicId, edit);
    }
    return edit;
  }

  #partition(record: PartitionRecord): void {
    const { topicId, partitions, changed } = this.#editTopic(record.topicId);
    assert(record.partition === partitions.length, 'partitions are added in order', {
      topicId: record.topicId,
      partition: record.partition,
      partitionCount: partitions.length,
    });
    // A decoded record has its own copy of each text, and arrays with spare room. It takes four times this memory.
    partitions.push({
      topicId,
      partition: record.partition,
      replicas: record.replicas.map(({ brokerId, directoryId, incarnationId }) => ({
        brokerId,
        directoryId: getOrCreate(this.#directoryIds, directoryId, () => directoryId),
        incarnationId,
      })),
      isr: trimmed(record.isr),
      elr: trimmed(record.elr),
      leader: record.leader,
      leaderEpoch: record.leaderEpoch,
      partitionEpoch: record.partitionEpoch,
      addingReplicas: trimmed(record.addingReplicas),
      removingReplicas: trimmed(record.removingReplicas),
      isRecoveringFromBucket: record.isRecoveringFromBucket,
      tailRemoval: record.tailRemoval,
      failoverEpoch: record.failoverEpoch,
      originOrder: record.originOrder,
    });
    changed.add(record.partition);
  }

  #partitionChange(change: PartitionChangeRecord): void {
    const { partitions, changed } = this.#editTopic(change.topicId);
    const before = present(partitions[change.partition], 'the partition of a record');
    const bumped = change.leader !== undefined || change.bumpLeaderEpoch;
    const addingReplicas = change.addingReplicas?.brokerIds ?? before.addingReplicas;
    const removingReplicas = change.removingReplicas?.brokerIds ?? before.removingReplicas;
    const isMoving = addingReplicas.length + removingReplicas.length > 0;
    partitions[change.partition] = {
      topicId: before.topicId,
      partition: before.partition,
      replicas: withDirectory(change.replicas?.replicas ?? before.replicas, change.moved),
      isr: change.isr === undefined ? before.isr : trimmed(change.isr.brokerIds),
      elr: change.elr === undefined ? before.elr : trimmed(change.elr.brokerIds),
      leader: change.leader ?? before.leader,
      leaderEpoch: change.failoverEpoch ?? before.leaderEpoch + (bumped ? 1 : 0),
      partitionEpoch: before.partitionEpoch + 1,
      addingReplicas,
      removingReplicas,
      isRecoveringFromBucket: change.isRecoveringFromBucket ?? before.isRecoveringFromBucket,
      tailRemoval: tailRemovalAfter(before, change),
      failoverEpoch: change.failoverEpoch ?? before.failoverEpoch,
      originOrder: isMoving ? (change.originOrder ?? before.originOrder) : undefined,
    };
    changed.add(change.partition);
  }

  #config(record: ConfigRecord): void {
    const values = this.#editConfigs({ type: record.resourceType, name: record.resourceName });
    if (record.value === undefined) values.delete(record.name);
    else values.set(record.name, record.value);
  }

  #editAcls(changed: Acl): AclSetEdit {
    this.#aclsChanged.push(changed);
    this.#acls ??= this.#base.acls.edit();
    return this.#acls;
  }

  #clientQuota({ entity: parts, key: name, value }: ClientQuotaRecord): void {
    const entity = quotaEntityOf(parts);
    const key = quotaEntityKey(entity);
    this.#quotas ??= new Map(this.#base.quotas);
    const values = new Map(this.#quotas.get(key)?.values);
    if (value === undefined) values.delete(name);
    else values.set(name, value);
    if (values.size === 0) this.#quotas.delete(key);
    else this.#quotas.set(key, { entity, values });
    this.#quotasChanged.add(key);
  }

  #mirror(record: MirrorRecord): void {
    const key = mirrorKey(record);
    this.#mirrors ??= new Map(this.#base.mirrors);
    if (record.target === undefined && record.fence === undefined) this.#mirrors.delete(key);
    else this.#mirrors.set(key, record);
    this.#mirrorsChanged.add(key);
  }

  #mirrorPoint(record: MirrorPointRecord): void {
    const key = mirrorKey(record);
    this.#mirrorPoints ??= new Map(this.#base.mirrorPoints);
    const before = this.#mirrorPoints.get(key);
    const after = pointAfter(before, record);
    if (after === undefined) this.#mirrorPoints.delete(key);
    else this.#mirrorPoints.set(key, after);
    this.#mirrorPointsChanged.push(pointDelta(key, before, record));
  }

  #queue(record: QueueRecord): void {
    const { name, topicId, isDeleted, starts } = record;
    const queues = this.#editQueues();
    const records = (queues.get(topicId) ?? []).filter((each) => each.name !== name);
    if (!isDeleted || starts.length > 0) records.push(record);
    if (records.length === 0) queues.delete(topicId);
    else queues.set(topicId, records);
    // Replicas get the declarations with the configs of their topic.
    this.#editConfigs({ type: 'topic', name: this.#editTopic(topicId).name });
  }

  #editQueues(): Map<TopicId, readonly QueueRecord[]> {
    this.#queues ??= new Map(this.#base.queues);
    return this.#queues;
  }

  #membership({ team, user }: Membership, { isMember }: { readonly isMember: boolean }): void {
    this.#teams ??= new Map(this.#base.teams);
    const teams = (this.#teams.get(user) ?? []).filter((each) => each !== team);
    if (isMember) teams.push(team);
    if (teams.length === 0) this.#teams.delete(user);
    else this.#teams.set(user, teams.sort());
    this.#teamMembersChanged.add(user);
  }

  #declaredList(list: DeclaredListRecord): void {
    const key = declaredListKey(list);
    this.#declaredLists ??= new Map(this.#base.declaredLists);
    if (list.file === '') this.#declaredLists.delete(key);
    else this.#declaredLists.set(key, list);
    this.#declaredListsChanged.add(key);
  }

  #token(tokenId: string, token: DelegationToken | undefined): void {
    this.#tokens ??= new Map(this.#base.tokens);
    if (token === undefined) this.#tokens.delete(tokenId);
    else this.#tokens.set(tokenId, token);
    this.#tokensChanged.add(tokenId);
  }

  #scramCredential(of: RemoveScramCredentialRecord, credential: ScramCredential | undefined): void {
    const key = scramKey(of);
    this.#credentials ??= new Map(this.#base.credentials);
    if (credential === undefined) this.#credentials.delete(key);
    else this.#credentials.set(key, credential);
    this.#credentialsChanged.add(key);
  }

  #configValues(resource: ConfigResource): ReadonlyMap<string, string> {
    const key = configResourceKey(resource);
    return this.#configsChanged.get(key)?.values ?? this.#base.configs.get(key)?.values ?? new Map<string, string>();
  }

  #editConfigs(resource: ConfigResource): Map<string, string> {
    const key = configResourceKey(resource);
    let edit = this.#configsChanged.get(key);
    if (edit === undefined) {
      edit = { resource, values: new Map(this.#base.configs.get(key)?.values) };
      this.#configsChanged.set(key, edit);
    }
    return edit.values;
  }

  #finishConfigs(): ConfigSet {
    if (this.#configsChanged.size === 0) return this.#base.configs;
    return this.#base.configs.with(
      Array.from(this.#configsChanged, ([key, { resource, values }]) => [key, { ...resource, values }] as const),
    );
  }
}

const NO_BROKERS: readonly NodeId[] = [];

/** Returns an equal array without spare room. */
function trimmed(brokerIds: readonly NodeId[]): readonly NodeId[] {
  return brokerIds.length === 0 ? NO_BROKERS : brokerIds.slice();
}

function withDirectory(replicas: readonly ReplicaState[], to: ReplicaDirectory | undefined): readonly ReplicaState[] {
  if (to === undefined) return replicas;
  assert(
    replicas.some(({ brokerId }) => brokerId === to.brokerId),
    'the moved replica belongs to the partition',
    { brokerId: to.brokerId },
  );
  return replicas.map((replica) =>
    replica.brokerId === to.brokerId ? { ...replica, directoryId: to.directoryId } : replica,
  );
}

function tailRemovalAfter(before: PartitionState, change: PartitionChangeRecord): PartitionState['tailRemoval'] {
  const removal = change.tailRemoval ?? before.tailRemoval;
  return removal?.isInBucket && change.isRecoveringFromBucket === false ? { ...removal, isInBucket: false } : removal;
}
