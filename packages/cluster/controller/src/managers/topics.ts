/** Creates, deletes and grows topics. The number of partitions never decreases, because keys would move. */

import {
  listValue,
  NO_LEADER,
  type NodeId,
  type Random,
  RequestError,
  randomUuid,
  topicConflict,
  topicNameProblem,
} from '@moldau/base';
import {
  assignmentProblem,
  type BrokerState,
  type ClusterImage,
  clusterConfig,
  countDomains,
  directoryForReplica,
  domainsIn,
  drainedZones,
  type InSyncMinimum,
  inLeaderOrder,
  inSyncMinimum,
  isActive,
  isCordoned,
  isDemotedIn,
  isInternalTopic,
  isKeptAfterDeletion,
  leaderRanks,
  leaderZonesProblem,
  meetsMinimum,
  mirrorConfigProblem,
  type PlacementRequest,
  placeReplicas,
  preferredZones,
  type RankOf,
  ranksBy,
  shardsRemark,
  type TopicImage,
  targetReplicas,
  topicById,
  topicByName,
  topicCollisionKey,
  topicConfigValue,
  topicDeletionProblem,
  topicSizeProblem,
  unkeptText,
  zoneShortage,
} from '@moldau/metadata';
import type {
  CreatedTopic,
  CreatePartitionsRequest,
  CreatePartitionsResponse,
  CreateTopicsRequest,
  CreateTopicsResponse,
  DeletedTopic,
  DeleteTopicsRequest,
  DeleteTopicsResponse,
  GrowTopic,
  KeptTopic,
  MetadataRecord,
  NewTopic,
  Outcome,
  ReplicaAssignment,
  TopicFromManifests,
} from '@moldau/proto';
import { configProblem, integerValue, keptValue, PREFERRED_ZONES, TIERING } from '@moldau/settings';
import { isTieredForBackups } from './backup-switch.ts';
import { attempt, type Decision, type DecisionContext, OK, rejection } from './decision.ts';
import { safeInternalConfigs } from './internal-configs.ts';
import { newKeyIndexConfigs } from './key-indexes.ts';
import { newTopicProblem } from './mirror-fences.ts';
import { listingProblem, newLetterConfigs } from './queue-configs.ts';
import { queueProblem } from './queues.ts';
import { markOrphanedSaves } from './saved-topics.ts';
import { newTier, tieringProblem, withStore } from './tiers.ts';
import { checkKeysMayMove } from './topic-growth.ts';
import { checkPlacementZones } from './zones.ts';

/** Maximum number of partitions in a request. Their batch stays far below the limit of a log entry (16 MiB). */
const PARTITIONS_PER_REQUEST_MAX = 5_000;
/**
 * An event of one broker becomes one batch with all partitions it affects, which must fit into one log entry (16 MiB).
 * The largest batch is a registration with an empty disk: about 110 bytes for each partition with the most replicas.
 */
export const PARTITIONS_MAX = 100_000;
export const REPLICATION_FACTOR_MAX = 16;

export function createTopics(
  image: ClusterImage,
  request: CreateTopicsRequest,
  context: DecisionContext,
): Decision<CreateTopicsResponse> {
  checkNotRestoring(image);
  const records: MetadataRecord[] = [];
  const budget = new PartitionBudget(image, context);
  const names = new TakenNames(image);
  const topics = request.topics.map((topic): CreatedTopic => {
    const rejected = (error: RequestError): CreatedTopic => ({
      outcome: rejection(error.code, error.message),
      topicId: '',
      partitions: -1,
      replicationFactor: -1,
    });
    const problem = newNameProblem(image, topic.name, names);
    if (problem !== undefined) return rejected(problem);
    const planned = attempt(() => planTopic(image, topic, budget, context.random));
    if (planned instanceof RequestError) return rejected(planned);
    names.add(topic.name);
    records.push(...planned.records);
    const { topicId, partitions, replicationFactor } = planned;
    return { outcome: OK, topicId, partitions, replicationFactor };
  });
  return {
    records: request.validateOnly ? [] : withStore(image, records, context.random),
    respond: (metadataOffset) => ({ metadataOffset, topics }),
  };
}

/**
 * Plans topics that start from partition manifests. The storage coordinator limits the size of the request, which may
 * be one topic of any size.
 *
 * @throws RequestError
 */
export function planFromManifests(
  image: ClusterImage,
  topics: readonly TopicFromManifests[],
  context: DecisionContext,
): MetadataRecord[] {
  const budget = new PartitionBudget(image, context, PARTITIONS_MAX);
  const names = new TakenNames(image);
  return topics.flatMap((topic) => {
    const ofName = newNameProblem(image, topic.name, names);
    if (ofName !== undefined) throw ofName;
    names.add(topic.name);
    const planned = planTopic(image, { ...topic, assignments: [] }, budget, context.random);
    const ofSize = topicSizeProblem({ ...planned, name: topic.name });
    if (ofSize !== undefined) throw ofSize;
    return planned.records;
  });
}

/**
 * A new topic could take the name of a restored one, and groups would start without their offsets. A deleted one would be
 * restored again.
 *
 * @throws RequestError
 */
export function checkNotRestoring({ isRestoring }: ClusterImage): void {
  if (isRestoring)
    throw new RequestError('POLICY_VIOLATION', 'The cluster is being restored. Create and delete topics after that.');
}

function newNameProblem(image: ClusterImage, name: string, taken: TakenNames): RequestError | undefined {
  const problem = topicNameProblem(name);
  if (problem !== undefined) return new RequestError('INVALID_TOPIC_EXCEPTION', problem);
  if (taken.asked.has(name))
    return new RequestError('INVALID_REQUEST', `The request names topic ${name} twice. Name it once.`);
  if (topicByName(image, name) !== undefined) {
    return new RequestError('TOPIC_ALREADY_EXISTS', `Topic '${name}' already exists. Use it, or choose another name.`);
  }
  const other = taken.collidingWith(name);
  return other === undefined
    ? undefined
    : new RequestError(
        'INVALID_TOPIC_EXCEPTION',
        `Topic ${name} differs from topic ${other} only in "." and "_", which metrics cannot tell apart. Choose another name.`,
      );
}

/** Names of existing topics and of those that this request creates. */
class TakenNames {
  /** Names created by this request. */
  readonly asked: Set<string> = new Set();
  readonly #image: ClusterImage;
  /** Collision key -> name. Built when first needed, because it covers the whole cluster. */
  #keys: Map<string, string> | undefined;

  constructor(image: ClusterImage) {
    this.#image = image;
  }

  add(name: string): void {
    this.asked.add(name);
    this.#keys?.set(topicCollisionKey(name), name);
  }

  collidingWith(name: string): string | undefined {
    if (!/[._]/.test(name)) return undefined;
    this.#keys ??= new Map(
      [...this.asked, ...[...this.#image.topics.values()].map((topic) => topic.name)].map((each) => [
        topicCollisionKey(each),
        each,
      ]),
    );
    return this.#keys.get(topicCollisionKey(name));
  }
}

interface BucketRecovery {
  readonly leaderEpoch: number;
  readonly minimum: InSyncMinimum;
}

interface PlannedTopic {
  readonly records: readonly MetadataRecord[];
  readonly topicId: string;
  readonly partitions: number;
  readonly replicationFactor: number;
}

/** @throws RequestError */
function planTopic(
  image: ClusterImage,
  topic: NewTopic & Partial<TopicFromManifests>,
  budget: PartitionBudget,
  random: Random,
): PlannedTopic {
  const values = [...topic.configs].map(([name, value]) => ({ name, value: keptValue('topic', name, value) }));
  // Restored configs were in force before, and nobody could correct them now.
  const isChecked = !image.isRestoring;
  for (const { name, value } of isChecked ? values : []) {
    const problem =
      configProblem('topic', name, value) ??
      leaderZonesProblem(image, topic.name, { name, value }) ??
      mirrorConfigProblem({ name: topic.name, state: 'none' }, { name, value });
    if (problem !== undefined) throw new RequestError('INVALID_CONFIG', problem);
  }
  values.push(...newKeyIndexConfigs(image, topic.name, values));
  const inForce = (config: string): string =>
    values.find(({ name }) => name === config)?.value ?? topicConfigValue(image, topic.name, config);
  const ofFence = inForce('mirror.state') === 'none' ? newTopicProblem(image, topic.name) : undefined;
  if (ofFence !== undefined) throw ofFence;
  const ofTiering = tieringProblem(image, topic.name, inForce, { hasHistory: Boolean(topic.tierId) });
  if (isChecked && ofTiering !== undefined) throw ofTiering;
  const ofQueues =
    queueProblem(topic.name, inForce) ??
    (inForce('mirror.state') === 'none'
      ? listingProblem(image, topic.name, listValue(inForce('queue.groups')))
      : undefined);
  if (isChecked && ofQueues !== undefined) throw ofQueues;
  if (isChecked && inForce('mirror.state') === 'none') values.push(...newLetterConfigs(image, topic.name, values));
  if (isChecked) values.push(...safeInternalConfigs(topic, inForce));
  if (!topic.configs.has(TIERING) && isTieredForBackups(image, topic.name, inForce))
    values.push({ name: TIERING, value: 'true' });
  const own = (config: string): number | undefined => {
    const value = values.find(({ name }) => name === config)?.value;
    return value === undefined ? undefined : integerValue(value);
  };
  const inherited = inSyncMinimum(image, topic.name);
  const zoned = {
    ...topic,
    ...inherited,
    minInsyncReplicas: own('min.insync.replicas') ?? inherited.minInsyncReplicas,
    minInsyncZones: own('min.insync.zones') ?? inherited.minInsyncZones,
    preferredZones: listValue(inForce(PREFERRED_ZONES)),
  };
  const rankOf = ranksBy({ preferred: zoned.preferredZones, drained: drainedZones(image) }, zoned.zoneOf);
  const placement =
    topic.assignments.length > 0 ? explicitAssignment(image, topic) : automaticAssignment(image, zoned, budget, random);
  checkPlacementZones(image, zoned, placement);
  budget.take(placement.length);
  const recoveries = topic.leaderEpochs?.map((leaderEpoch) => ({ leaderEpoch, minimum: zoned }));
  const topicId = topic.topicId ?? randomUuid(random);
  const configs = values.map(
    ({ name, value }): MetadataRecord => ({
      record: { kind: 'config', value: { resourceType: 'topic', resourceName: topic.name, name, value } },
    }),
  );
  return {
    records: [
      { record: { kind: 'topic', value: { topicId, name: topic.name } } },
      ...placement.map((ids, index) =>
        partitionRecord(image, { topicId, partition: index, rankOf, recovery: recoveries?.[index] }, ids, random),
      ),
      ...configs,
      ...(inForce(TIERING) === 'true' ? [newTier(topicId, random, topic.tierId)] : []),
    ],
    topicId,
    partitions: placement.length,
    replicationFactor: placement[0]?.length ?? 0,
  };
}

function explicitAssignment(image: ClusterImage, topic: NewTopic): (readonly NodeId[])[] {
  if (topic.partitions > 0 || topic.replicationFactor > 0) {
    throw new RequestError(
      'INVALID_REQUEST',
      `Topic ${topic.name} has an assignment, and also a partition count or a replication factor. Give one of the two.`,
    );
  }
  return inOrder(image, topic.assignments, { firstPartition: 0 });
}

function automaticAssignment(
  image: ClusterImage,
  topic: NewTopic & InSyncMinimum & { readonly preferredZones: readonly string[] },
  budget: PartitionBudget,
  random: Random,
): NodeId[][] {
  const defaults = clusterConfig(image);
  // An absent field reads as 0.
  const partitionCount = topic.partitions === -1 || topic.partitions === 0 ? defaults.partitions : topic.partitions;
  const factor =
    topic.replicationFactor === -1 || topic.replicationFactor === 0
      ? defaults.replicationFactor
      : topic.replicationFactor;
  if (partitionCount < 1)
    throw new RequestError('INVALID_PARTITIONS', `A topic cannot have ${partitionCount} partitions. Give at least 1.`);
  budget.check(partitionCount);
  return placeReplicas(
    {
      ...placementBrokers(image, factor, topic),
      partitionCount,
      replicationFactor: factor,
      existing: [],
      preferredZones: topic.preferredZones,
    },
    random,
  );
}

/**
 * Returns the brokers for new partitions. Those that are fenced or shutting down are reserves, as in Kafka, but only if
 * the active ones can acknowledge records by themselves.
 *
 * @throws RequestError
 */
function placementBrokers(
  image: ClusterImage,
  replicationFactor: number,
  minimum: InSyncMinimum,
): Pick<PlacementRequest, 'brokers' | 'reserves'> {
  if (replicationFactor < 1) {
    throw new RequestError(
      'INVALID_REPLICATION_FACTOR',
      `A partition cannot have ${replicationFactor} replicas. Give at least 1.`,
    );
  }
  checkFactor(replicationFactor);
  const usable = [...image.brokers.values()].filter(({ brokerId }) => !isCordoned(image, brokerId));
  if (replicationFactor > countDomains(usable)) {
    const cordoned = image.brokers.size > usable.length ? ' that are not cordoned' : '';
    throw new RequestError(
      'INVALID_REPLICATION_FACTOR',
      `${replicationFactor} replicas need ${replicationFactor} brokers; there are ${countDomains(usable)}${cordoned}${shardsRemark(usable)}. Start more brokers, or ask for fewer replicas (default.replication.factor, when none was given).`,
    );
  }
  const brokers = usable.filter(isActive);
  if (replicationFactor > countDomains(brokers)) {
    checkActive(brokers, replicationFactor, minimum);
    return { brokers, reserves: usable.filter((broker) => !isActive(broker)) };
  }
  // Placement takes the brokers without a rack for one more rack, but they add no zone.
  const inZones = brokers.filter(({ rack }) => rack !== '');
  const candidates = minimum.minInsyncZones > 1 && countDomains(inZones) >= replicationFactor ? inZones : brokers;
  const healthy = withoutDemoted(candidates, replicationFactor);
  // A placement outlasts a drain too, but a single replica could not hand over its leadership.
  const drained = replicationFactor === 1 ? drainedZones(image) : [];
  const undrained = healthy.filter(({ rack }) => !drained.includes(rack));
  return { brokers: undrained.length > 0 ? undrained : healthy };
}

/** A placement outlasts a demotion, so demoted brokers are left out only if that costs no replica and no rack. */
function withoutDemoted(brokers: readonly BrokerState[], replicationFactor: number): readonly BrokerState[] {
  const healthy = brokers.filter(({ demotion }) => demotion === undefined);
  const rackCount = (some: readonly BrokerState[]): number =>
    Math.min(replicationFactor, new Set(some.map(({ rack }) => rack)).size);
  return countDomains(healthy) >= replicationFactor && rackCount(healthy) === rackCount(brokers) ? healthy : brokers;
}

/** @throws RequestError when a partition with only these brokers in its ISR would accept no records */
function checkActive(active: readonly BrokerState[], replicationFactor: number, minimum: InSyncMinimum): void {
  const ids = active.map(({ brokerId }) => brokerId);
  const needed = Math.min(minimum.minInsyncReplicas, replicationFactor);
  const zones = zoneShortage(ids, minimum);
  const copies = countDomains(active);
  if (copies >= needed && zones === undefined) return;
  const shortage =
    copies < needed
      ? `${copies} of them would be on active brokers, and min.insync.replicas needs ${needed}`
      : `those on active brokers would be in ${zones}`;
  throw new RequestError(
    'INVALID_REPLICATION_FACTOR',
    `A partition with ${replicationFactor} replicas would accept no records: ${shortage}. Start the brokers that are fenced or shutting down.`,
  );
}

function checkFactor(replicationFactor: number): void {
  if (replicationFactor <= REPLICATION_FACTOR_MAX) return;
  throw new RequestError(
    'INVALID_REPLICATION_FACTOR',
    `A partition has at most ${REPLICATION_FACTOR_MAX} replicas, not ${replicationFactor}. Ask for fewer.`,
  );
}

function inOrder(
  image: ClusterImage,
  assignments: readonly ReplicaAssignment[],
  options: { readonly firstPartition: number; readonly replicationFactor?: number },
): (readonly NodeId[])[] {
  const problem = assignmentProblem(assignments, {
    ...options,
    isRegistered: (id) => image.brokers.has(id),
    isActive: (id) => isActive(image.brokers.get(id)),
    isCordoned: (id) => isCordoned(image, id),
    domainOf: domainsIn(image),
  });
  if (problem !== undefined) throw new RequestError('INVALID_REPLICA_ASSIGNMENT', problem);
  checkFactor(assignments[0]?.brokerIds.length ?? 0);
  return [...assignments].sort((left, right) => left.partition - right.partition).map(({ brokerIds }) => brokerIds);
}

/**
 * Returns the record of a new partition. It is empty, so every active replica is in sync. The others are not eligible
 * either: they lack what is acknowledged before they catch up.
 *
 * With a `recovery` from the bucket, only the leader is in sync. Until it has finished, another replica can recover in
 * its place.
 */
function partitionRecord(
  image: ClusterImage,
  {
    topicId,
    partition,
    rankOf,
    recovery,
  }: { topicId: string; partition: number; rankOf: RankOf; recovery?: BucketRecovery | undefined },
  ids: readonly NodeId[],
  random: Random,
): MetadataRecord {
  const isRecoveringFromBucket = recovery !== undefined;
  const active = ids.filter((id) => isActive(image.brokers.get(id)));
  const ranked = inLeaderOrder(active, rankOf);
  const leader = ranked.find((id) => !isDemotedIn(image, id)) ?? ranked[0] ?? NO_LEADER;
  const isr = isRecoveringFromBucket ? active.filter((id) => id === leader) : active;
  const replicas = ids.map((brokerId) => ({
    brokerId,
    directoryId: directoryForReplica(image.brokers.get(brokerId)?.directories ?? []),
    incarnationId: randomUuid(random),
  }));
  const hasElr = isRecoveringFromBucket && !meetsMinimum(isr, { replicas, addingReplicas: [] }, recovery.minimum);
  return {
    record: {
      kind: 'partition',
      value: {
        topicId,
        partition,
        replicas,
        isr,
        elr: hasElr ? ids.filter((id) => !isr.includes(id)) : [],
        leader,
        leaderEpoch: recovery?.leaderEpoch ?? 0,
        partitionEpoch: 0,
        addingReplicas: [],
        removingReplicas: [],
        isRecoveringFromBucket,
        tailRemoval: undefined,
        failoverEpoch: undefined,
        originOrder: undefined,
      },
    },
  };
}

export function deleteTopics(
  image: ClusterImage,
  request: DeleteTopicsRequest & { readonly kept?: readonly KeptTopic[] },
): Decision<DeleteTopicsResponse> {
  checkNotRestoring(image);
  const keptEpochs = new Map(request.kept?.map(({ tierId, leaderEpochs }) => [tierId, leaderEpochs]));
  const records = new Map<string, MetadataRecord>();
  const decide = (topic: TopicImage | undefined, unknown: Outcome): Outcome => {
    if (topic === undefined) return unknown;
    const problem = topicDeletionProblem(topic.name);
    if (problem !== undefined) return rejection(problem.code, problem.message);
    const epochs = keptEpochs.get(topic.tierId);
    if (
      isKeptAfterDeletion(image, topic) &&
      topic.partitions.some(({ leaderEpoch }, at) => leaderEpoch !== epochs?.[at])
    )
      return rejection('KAFKA_STORAGE_ERROR', unkeptText(topic.name, 'no broker has had its last records uploaded'));
    records.set(topic.topicId, { record: { kind: 'removeTopic', value: { topicId: topic.topicId } } });
    return OK;
  };
  const decided = [
    ...request.names.map((name) => {
      const topic = topicByName(image, name);
      const unknown = rejection('UNKNOWN_TOPIC_OR_PARTITION', `There is no topic "${name}". Check the name.`);
      return { name, topicId: topic?.topicId ?? '', outcome: decide(topic, unknown) };
    }),
    ...request.topicIds.map((topicId) => {
      const topic = topicById(image, topicId);
      const unknown = rejection('UNKNOWN_TOPIC_ID', `There is no topic with the id ${topicId}. Check the id.`);
      return { name: topic?.name ?? '', topicId, outcome: decide(topic, unknown) };
    }),
  ];
  const topics = decided.map(({ name, topicId }): DeletedTopic => ({ name, topicId }));
  const outcomes = decided.map(({ outcome }) => outcome);
  const isGone = (name: string): boolean => records.has(image.topicIds.get(name) ?? '');
  const marks = markOrphanedSaves(image, isGone);
  return {
    records: [...marks, ...records.values()],
    respond: (metadataOffset) => ({ metadataOffset, outcomes, topics }),
  };
}

export function createPartitions(
  image: ClusterImage,
  request: CreatePartitionsRequest,
  context: DecisionContext,
): Decision<CreatePartitionsResponse> {
  const records: MetadataRecord[] = [];
  const budget = new PartitionBudget(image, context);
  const names = new Set<string>();
  const outcomes = request.topics.map((grow): Outcome => {
    if (names.has(grow.name))
      return rejection('INVALID_REQUEST', `The request names topic ${grow.name} twice. Name it once.`);
    names.add(grow.name);
    const topic = topicByName(image, grow.name);
    if (topic === undefined)
      return rejection('UNKNOWN_TOPIC_OR_PARTITION', `There is no topic "${grow.name}". Check the name.`);
    const conflict = topicConflict(grow.name, { expected: grow.expectedTopic?.topicId, present: topic.topicId });
    if (conflict !== undefined) return rejection('CONFLICT', conflict);
    const planned = attempt(() => planGrowth(image, topic, grow, budget, context.random));
    if (planned instanceof RequestError) return rejection(planned.code, planned.message);
    records.push(...planned);
    return OK;
  });
  return {
    records: request.validateOnly ? [] : records,
    respond: (metadataOffset) => ({ metadataOffset, outcomes }),
  };
}

/** @throws RequestError */
function planGrowth(
  image: ClusterImage,
  topic: TopicImage,
  grow: GrowTopic,
  budget: PartitionBudget,
  random: Random,
): MetadataRecord[] {
  if (isInternalTopic(topic.name)) {
    throw new RequestError(
      'INVALID_REQUEST',
      `The number of partitions of ${topic.name} determines where brokers store their state. It cannot change.`,
    );
  }
  const today = topic.partitions.length;
  if (grow.partitions <= today) {
    throw new RequestError(
      'INVALID_PARTITIONS',
      `Topic ${topic.name} has ${today} partitions, and they never become fewer. Give a total above ${today}.`,
    );
  }
  checkKeysMayMove(image, topic.name);
  const partitionCount = grow.partitions - today;
  budget.check(partitionCount);
  // Replicas where they will be: a reassignment in progress counts as done.
  const existing = topic.partitions.map((each) => targetReplicas(each).map(({ brokerId }) => brokerId));
  const replicationFactor = existing[0]?.length ?? 1;
  const given = grow.assignments.length;
  if (given > 0 && given !== partitionCount) {
    throw new RequestError(
      'INVALID_REPLICA_ASSIGNMENT',
      `${partitionCount} partitions are new, ${given} are assigned. Assign each new one.`,
    );
  }
  const zoned = { name: topic.name, ...inSyncMinimum(image, topic.name) };
  const placement =
    given > 0
      ? inOrder(image, grow.assignments, { firstPartition: today, replicationFactor })
      : placeReplicas(
          {
            ...placementBrokers(image, replicationFactor, zoned),
            partitionCount,
            replicationFactor,
            existing,
            preferredZones: preferredZones(image, topic.name),
          },
          random,
        );
  checkPlacementZones(image, zoned, placement);
  budget.take(partitionCount);
  const rankOf = leaderRanks(image, topic.name);
  return placement.map((ids, index) =>
    partitionRecord(image, { topicId: topic.topicId, partition: today + index, rankOf }, ids, random),
  );
}

/** Remaining partitions that this request and the cluster may still create. */
class PartitionBudget {
  #inRequest = 0;
  #inCluster = 0;
  readonly #inRequestMax: number;
  readonly #inClusterMax: number;

  constructor(image: ClusterImage, { partitionsMax }: DecisionContext, inRequestMax = PARTITIONS_PER_REQUEST_MAX) {
    this.#inRequestMax = inRequestMax;
    this.#inClusterMax = partitionsMax ?? PARTITIONS_MAX;
    for (const topic of image.topics.values()) this.#inCluster += topic.partitions.length;
  }

  /** @throws RequestError when this many more exceed a limit */
  check(count: number): void {
    if (this.#inRequest + count > this.#inRequestMax) {
      throw new RequestError(
        'POLICY_VIOLATION',
        `One request creates at most ${this.#inRequestMax} partitions. Use several requests.`,
      );
    }
    if (this.#inCluster + count > this.#inClusterMax) {
      throw new RequestError(
        'POLICY_VIOLATION',
        `The cluster has ${this.#inCluster} partitions; the maximum is ${this.#inClusterMax}. Delete topics first.`,
      );
    }
  }

  take(count: number): void {
    this.check(count);
    this.#inRequest += count;
    this.#inCluster += count;
  }
}
