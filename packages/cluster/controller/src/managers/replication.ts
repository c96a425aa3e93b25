/** ISR changes, reports of damaged replicas, and requested elections. */
import {
  type ErrorCode,
  errorNumber,
  NO_ERROR,
  NO_LEADER,
  type NodeId,
  type TopicId,
  topicPartitionKey,
} from '@moldau/base';
import {
  type ClusterImage,
  changePartition,
  domainsIn,
  incompleteRecords,
  isDemotedIn,
  isGroupsTopic,
  isReassigning,
  isSoleCopy,
  isUnderReplicated,
  judgeAlterPartition,
  leaderRanks,
  type PartitionState,
  partitionContext,
  partitionsToPreferredLeaders,
  partitionsWithoutReplicas,
  preferredLeader,
  type TopicImage,
  topicById,
  topicByName,
  unelectedOf,
} from '@moldau/metadata';
import type {
  AlterPartitionRequest,
  AlterPartitionResponse,
  AlterPartitionResult,
  ElectLeadersRequest,
  ElectLeadersResponse,
  Outcome,
  PartitionChangeRecord,
  PartitionName,
  ReportReplicasRequest,
  ReportReplicasResponse,
} from '@moldau/proto';
import { brokerInEpoch } from './brokers.ts';
import {
  type Decision,
  type DecisionContext,
  decideEach,
  electable,
  partitionChanges,
  rejection,
  unknownPartition,
} from './decision.ts';
import { newTier } from './tiers.ts';

/** Leaders that move back in one batch: each move interrupts its producers for a few ms. */
export const BALANCED_PER_BATCH_MAX = 1_000;

/**
 * @param isCleared whether the sender may remove several followers and stay alone. It is more likely that it is
 *   sick than that they all are, and after the removal none of them could take over
 * @throws RequestError when the sender's broker epoch is outdated
 */
export function alterPartition(
  image: ClusterImage,
  request: AlterPartitionRequest,
  isCleared: () => boolean,
): Decision<AlterPartitionResponse> {
  brokerInEpoch(image, request.brokerId, request.brokerEpoch);
  const changes: PartitionChangeRecord[] = [];
  const seen = new Set<string>();
  const partitions = request.partitions.map((item): AlterPartitionResult => {
    const key = topicPartitionKey(item.topicId, item.partition);
    if (seen.has(key)) return rejectedItem('INVALID_REQUEST');
    seen.add(key);
    const verdict = judgeAlterPartition(image, request.brokerId, item);
    if (!verdict.ok) return rejectedItem(verdict.error);
    const { partition, isr } = verdict;
    const staysAlone = isr.length === 1 && isr[0] === request.brokerId && partition.isr.length > 2;
    if (staysAlone && !isCleared()) return rejectedItem('INELIGIBLE_REPLICA');
    const topic = topicById(image, item.topicId)?.name ?? '';
    const change = changePartition(
      partition,
      { election: 'when-needed', isr },
      partitionContext(image, topic, electable(image)),
    );
    if (change === undefined)
      return { errorCode: NO_ERROR, partitionEpoch: partition.partitionEpoch, isr: partition.isr };
    changes.push(change);
    // The change ends a reassignment, so more has changed than was proposed. The leader learns that from the metadata,
    // and repeats its request until then.
    if (change.replicas !== undefined) return rejectedItem('NEW_LEADER_ELECTED');
    return {
      errorCode: NO_ERROR,
      partitionEpoch: partition.partitionEpoch + 1,
      isr: change.isr?.brokerIds ?? partition.isr,
    };
  });
  return { records: partitionChanges(changes), respond: (metadataOffset) => ({ metadataOffset, partitions }) };
}

function rejectedItem(code: ErrorCode): AlterPartitionResult {
  return { errorCode: errorNumber(code), partitionEpoch: -1, isr: [] };
}

/** @throws RequestError when the sender's broker epoch is outdated */
export function reportReplicas(image: ClusterImage, request: ReportReplicasRequest): Decision<ReportReplicasResponse> {
  brokerInEpoch(image, request.brokerId, request.brokerEpoch);
  const reported = new Map(
    request.replicas.map(({ topicId, partition, fault }) => [topicPartitionKey(topicId, partition), fault]),
  );
  const changes = partitionsWithoutReplicas(image, request.brokerId, reported, electable(image));
  const notes = incompleteRecords(
    image,
    request.brokerId,
    (state) =>
      reported.get(topicPartitionKey(state.topicId, state.partition)) === 'damaged' &&
      !isSoleCopy(state, request.brokerId),
  );
  return { records: [...partitionChanges(changes), ...notes], respond: (metadataOffset) => ({ metadataOffset }) };
}

export function electLeaders(
  image: ClusterImage,
  request: ElectLeadersRequest,
  { random, bestLogOf, unsteadyIds }: DecisionContext,
): Decision<ElectLeadersResponse> {
  const avoided = unsteadyIds?.() ?? [];
  const respond =
    (outcomes: readonly Outcome[]) =>
    (metadataOffset: number): ElectLeadersResponse => ({ metadataOffset, outcomes });
  if (request.partitions.length === 0) {
    if (request.unclean) {
      const message = 'An unclean election can lose records, so it is made for named partitions only. Name them.';
      return { records: [], respond: respond([rejection('INVALID_REQUEST', message)]) };
    }
    const changes = partitionsToPreferredLeaders(image, electable(image), { avoided });
    return { records: partitionChanges(changes), respond: respond([]) };
  }
  if (!request.unclean) return decideEach(request.partitions, (name) => electPreferred(image, name, avoided));
  const renewed = new Set<TopicId>();
  const elections = decideEach(request.partitions, (name) => {
    const [topic, change] = [topicByName(image, name.topic), electUnclean(image, name, bestLogOf)];
    if (topic === undefined || topic.tierId === '' || 'errorCode' in change) return change;
    if (!beginsNewHistory(image, topic)) return { ...change, isRecoveringFromBucket: true };
    renewed.add(topic.topicId);
    return change;
  });
  return { ...elections, records: [...[...renewed].map((topicId) => newTier(topicId, random)), ...elections.records] };
}

/**
 * Whether an unclean election starts a new copy in the bucket instead of a recovery from it. Groups would otherwise
 * have to wait for the storage coordinator and the bucket. A restored cluster recovers all the same, since a follower
 * may have nothing yet.
 */
function beginsNewHistory({ restoreId }: ClusterImage, { name, partitions }: TopicImage): boolean {
  return (
    isGroupsTopic(name) && restoreId === '' && !partitions.some(({ isRecoveringFromBucket }) => isRecoveringFromBucket)
  );
}

function electPreferred(
  image: ClusterImage,
  name: PartitionName,
  unsteadyIds: readonly NodeId[],
): PartitionChangeRecord | Outcome {
  const partition = namedPartition(image, name);
  if (partition === undefined) return unknownPartition(name);
  const context = partitionContext(image, name.topic, electable(image));
  const preferred = preferredLeader(partition, context.rankOf);
  if (partition.leader === preferred)
    return rejection('ELECTION_NOT_NEEDED', `Broker ${preferred} is already the leader.`);
  const change = changePartition(partition, { election: 'preferred', avoided: unsteadyIds }, context);
  // While the preferred leader cannot lead, a replica in the next zone stands in.
  if (change?.leader !== undefined) return change;
  if (preferred !== undefined && unsteadyIds.includes(preferred))
    return rejection(
      'PREFERRED_LEADER_NOT_AVAILABLE',
      `Broker ${preferred} was fenced lately, and its heartbeats have gaps again. Check its processor and its network.`,
    );
  if (preferred !== undefined && (isDemotedIn(image, preferred) || partition.isr.includes(preferred)))
    return rejection(
      'PREFERRED_LEADER_NOT_AVAILABLE',
      `Broker ${preferred} is demoted, or its link to a demoted broker stalls. See the cause with moldau why.`,
    );
  return rejection(
    'PREFERRED_LEADER_NOT_AVAILABLE',
    `Broker ${preferred} is not in the ISR (${partition.isr.join(', ')}). Wait until it has caught up.`,
  );
}

function electUnclean(
  image: ClusterImage,
  name: PartitionName,
  bestLogOf: DecisionContext['bestLogOf'],
): PartitionChangeRecord | Outcome {
  const partition = namedPartition(image, name);
  if (partition === undefined) return unknownPartition(name);
  if (partition.leader !== NO_LEADER)
    return rejection('ELECTION_NOT_NEEDED', `Broker ${partition.leader} is already the leader.`);
  const isUnelected = unelectedOf(image, partition) !== undefined;
  const preferred = isUnelected ? bestLogOf?.(partition) : undefined;
  if (isUnelected && preferred === undefined)
    return rejection(
      'ELIGIBLE_LEADERS_NOT_AVAILABLE',
      'Its brokers have not described their logs since the quorum was recovered. See `moldau why`, or try again.',
    );
  const change = changePartition(
    partition,
    { election: 'unclean', ...(preferred !== undefined && { preferred }) },
    partitionContext(image, name.topic, electable(image)),
  );
  if (change !== undefined) return change;
  const replicas = partition.replicas.map(({ brokerId }) => brokerId).join(', ');
  return rejection('ELIGIBLE_LEADERS_NOT_AVAILABLE', `None of its brokers (${replicas}) is alive. Start one.`);
}

function namedPartition(image: ClusterImage, { topic, partition }: PartitionName): PartitionState | undefined {
  return topicByName(image, topic)?.partitions[partition];
}

/** Moves some partitions back to their preferred leaders, which restores the intended distribution of load. */
export function balanceLeaders(image: ClusterImage): PartitionChangeRecord[] {
  return partitionsToPreferredLeaders(image, electable(image), { changesMax: BALANCED_PER_BATCH_MAX });
}

/** Partition counts for metrics. */
export interface PartitionCounts {
  readonly partitions: number;
  readonly offline: number;
  readonly underReplicated: number;
  readonly notPreferred: number;
  /** Those whose leader is not in the best zone that the cluster has for them. */
  readonly outranked: number;
  readonly reassigning: number;
}

/** Metrics and the balancer ask at intervals, mostly about the same topics. */
const counted = new WeakMap<
  ClusterImage['topics'],
  Pick<ClusterImage, 'brokers' | 'configs'> & { readonly counts: PartitionCounts }
>();

export function countPartitions(image: ClusterImage): PartitionCounts {
  const { brokers, configs } = image;
  const known = counted.get(image.topics);
  if (known?.brokers === brokers && known.configs === configs) return known.counts;
  const domainOf = domainsIn(image);
  const zoneBrokerIds = [...new Map([...brokers.values()].map(({ rack, brokerId }) => [rack, brokerId])).values()];
  let partitions = 0;
  let offline = 0;
  let underReplicated = 0;
  let notPreferred = 0;
  let reassigning = 0;
  let outranked = 0;
  for (const topic of image.topics.values()) {
    const rankOf = leaderRanks(image, topic.name);
    const bestRank = Math.min(...zoneBrokerIds.map(rankOf));
    for (const partition of topic.partitions) {
      partitions++;
      if (partition.leader === NO_LEADER) offline++;
      if (isUnderReplicated(partition.isr, partition, domainOf)) underReplicated++;
      if (isReassigning(partition)) reassigning++;
      if (partition.leader !== preferredLeader(partition, rankOf)) notPreferred++;
      if (partition.leader !== NO_LEADER && rankOf(partition.leader) > bestRank) outranked++;
    }
  }
  const counts = { partitions, offline, underReplicated, notPreferred, outranked, reassigning };
  counted.set(image.topics, { brokers, configs, counts });
  return counts;
}
