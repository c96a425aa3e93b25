/**
 * Finds the problems of brokers and partitions in the metadata. The active controller knows when each began, and the
 * timeline knows its cause. If the controller does not know the start, the time of the causing event is used.
 */

import { durationText, getOrCreate, type NodeId, type PartitionId } from '@moldau/base';
import {
  AffectedTopics,
  aboutBroker,
  awaitedLeaderOf,
  type BrokerState,
  brokersText,
  type ClusterImage,
  type EventKind,
  FULL_DISK_CAUSE,
  FULL_DISK_STEP,
  inSyncMinimum,
  isActive,
  isDemotedIn,
  isReplicaOffline,
  LEADER_WAIT_MS_MAX,
  type PartitionProblem,
  type PartitionState,
  partitionProblems,
  partitionTargets,
  problemOf,
  type Timeline,
} from '@moldau/metadata';
import type { ClusterEvent, ClusterProblem, ProblemStart } from '@moldau/proto';
import type { Subject } from '../timeline/subject.ts';
import { heldCompactionProblems, unsafeConfigProblems } from './config-rules.ts';
import { demotedProblems } from './demotion-rules.ts';
import { sharedHostProblems, splitUnitProblems } from './machine-rules.ts';
import { unmatchedNameProblems } from './name-rules.ts';

/**
 * An event that is this much older than a problem is not its cause. The margin allows for clocks that differ between
 * nodes.
 */
const CAUSE_AGE_MS_MAX = 5_000;
/**
 * A broker counts as flapping if it is fenced this often within `FLAP_WINDOW_MS`. A controlled shutdown does not count.
 */
const FLAPS_MIN = 3;
const FLAP_WINDOW_MS = 900_000;
/** A topic from the bucket begins with only its leaders in sync. Its followers usually join within seconds. */
const FILLING_MS_MAX = 30_000;

interface ProblemSources {
  readonly image: ClusterImage;
  readonly timeline: Timeline;
  readonly starts: readonly ProblemStart[];
  readonly wallMs: number;
}

/** A partition that has a problem. */
interface TroubledPartition {
  readonly topic: string;
  readonly state: PartitionState;
  readonly kind: PartitionProblem;
  /** The brokers whose replicas should be in the ISR and are not. */
  readonly missing: readonly NodeId[];
  readonly starts: Map<string, number>;
  cause: ClusterEvent | undefined;
}

type Since = Pick<ClusterProblem, 'sinceMs' | 'isSinceExact' | 'cause'>;

/**
 * The partitions that a caller asks about and may see. They are selected first, because one problem covers many
 * partitions.
 */
type Selection = Pick<Subject, 'includesTopic' | 'includesPartition'>;

export function metadataProblems(sources: ProblemSources, subject: Selection): ClusterProblem[] {
  return [
    ...ofPartitions(sources, subject),
    ...ofZones(sources.image, subject),
    ...sharedHostProblems(sources.image, subject),
    ...splitUnitProblems(sources.image),
    ...unsafeConfigProblems(sources.image, subject),
    ...heldCompactionProblems(sources.image, subject),
    ...unmatchedNameProblems(sources.image),
    ...ofBrokers(sources),
    ...demotedProblems(sources.image),
  ];
}

export function flappingBrokers(
  { image, timeline }: Pick<ProblemSources, 'image' | 'timeline'>,
  wallMs: number,
): ClusterProblem[] {
  const recent = oldestFirst(timeline, ['broker-fenced']).filter(
    ({ timeMs }) => Math.abs(wallMs - timeMs) < FLAP_WINDOW_MS,
  );
  return [...image.brokers.keys()].flatMap((brokerId) => {
    const failures = recent.filter(({ nodeIds }) => nodeIds[0] === brokerId);
    if (failures.length < FLAPS_MIN) return [];
    return problemOf('broker-flapping', {
      ...aboutBroker(brokerId),
      summary: `broker ${brokerId} went down ${failures.length} times within ${durationText(FLAP_WINDOW_MS)}`,
      cause: failures.at(-1)?.cause ?? '',
      nextStep: 'look in its log for crashes, and check its memory limit, processor time and network',
      sinceMs: failures[0]?.timeMs,
    });
  });
}

function ofZones(image: ClusterImage, subject: Selection): ClusterProblem[] {
  const targetOf = partitionTargets(image);
  const narrow = new AffectedTopics();
  for (const { name, partitions } of image.topics.values()) {
    if (inSyncMinimum(image, name).minInsyncZones <= 1 || !subject.includesTopic(name)) continue;
    for (const state of partitions)
      if (subject.includesPartition(state.partition) && targetOf(state).gaps.includes('zones'))
        narrow.add(name, state.partition);
  }
  const topics = narrow.sorted();
  const words = {
    summary: 'the replicas are in too few zones',
    cause: 'several of their brokers share a zone, or have none',
  };
  return topics.length === 0 ? [] : [problemOf('in-too-few-zones', { ...words, topics })];
}

function ofBrokers({ image, timeline, starts }: ProblemSources): ClusterProblem[] {
  const withOffline = brokersWithOfflineReplicas(image);
  const fencedMs = new Map(
    starts.filter(({ kind }) => kind === 'broker-fenced').map((each) => [each.brokerId, each.sinceMs]),
  );
  const latest = (kinds: readonly EventKind[]): ReadonlyMap<NodeId | undefined, ClusterEvent> =>
    new Map(oldestFirst(timeline, kinds).map((event) => [event.nodeIds[0], event]));
  const fencings = latest(['broker-fenced', 'broker-stopped', 'broker-registered', 'broker-unfenced']);
  const disks = latest(['disk-failed']);
  return [...image.brokers.values()].flatMap((broker) => {
    const { brokerId } = broker;
    const problems: ClusterProblem[] = [];
    if (broker.fenced) problems.push(fencedProblem(broker, fencedMs.get(brokerId), fencings.get(brokerId)));
    if (broker.offlineDirectories.length > 0 || withOffline.has(brokerId)) {
      const event = disks.get(brokerId);
      const summary = event?.summary ?? `a data directory of broker ${brokerId} is offline`;
      const advice = event?.cause === FULL_DISK_CAUSE && { nextStep: FULL_DISK_STEP };
      problems.push(
        problemOf('disk-offline', { summary, ...advice, ...aboutBroker(brokerId), ...sinceOf(undefined, event) }),
      );
    }
    return problems;
  });
}

function fencedProblem(
  { brokerId, shuttingDown, demotion }: BrokerState,
  sinceMs: number | undefined,
  last: ClusterEvent | undefined,
): ClusterProblem {
  const since = sinceOf(sinceMs, last?.kind === 'broker-unfenced' ? undefined : last);
  const isStarting = last?.kind === 'broker-registered';
  const cause = shuttingDown
    ? 'it was told to stop'
    : isStarting
      ? 'it has registered, and is not ready yet'
      : since.cause;
  return problemOf('broker-fenced', {
    summary: `broker ${brokerId} is down`,
    ...aboutBroker(brokerId),
    // A broker that is stopping or starting gets only a warning, because that is normal in a rolling restart. Affected
    // partitions get a problem of their own.
    isWarning: shuttingDown || isStarting,
    ...since,
    cause,
    ...(demotion?.part === 'disk' && {
      cause: [cause, `before it went down, ${demotion.evidence} or more`].filter(Boolean).join('; '),
      nextStep: 'check that disk. If it still hangs, replace it or remove it from log.dirs. Then start the broker',
    }),
  });
}

function brokersWithOfflineReplicas(image: ClusterImage): ReadonlySet<NodeId> {
  const found = new Set<NodeId>();
  for (const { partitions } of image.topics.values())
    for (const state of partitions)
      for (const { brokerId } of state.replicas) if (isReplicaOffline(state, brokerId)) found.add(brokerId);
  return found;
}

function ofPartitions({ image, timeline, starts, wallMs }: ProblemSources, subject: Selection): ClusterProblem[] {
  const troubled = troubledPartitions(image, subject);
  for (const { kind, topicId, partitions, sinceMs } of starts) {
    const ofTopic = troubled.get(image.topics.get(topicId)?.name ?? '');
    for (const partition of partitions) ofTopic?.get(partition)?.starts.set(kind, sinceMs);
  }
  const eventsOf = (kinds: readonly EventKind[]) => eventsOfPartitions(timeline, kinds, troubled);
  for (const [event, found] of eventsOf(['leader-lost', 'isr-shrunk', 'replica-copy-needed']))
    if (explainsProblem(event, found)) found.cause = event;
  // What happened to a replica before a reassignment added or removed it does not explain why it is missing now.
  for (const [{ nodeIds, lastTimeMs }, found] of eventsOf(['reassignment-ended'])) {
    const { cause } = found;
    const isOver = cause?.kind !== 'leader-lost' && cause?.nodeIds.some((id) => nodeIds.includes(id));
    if (cause !== undefined && isOver && cause.lastTimeMs <= lastTimeMs) found.cause = undefined;
  }
  const restoredMs = new Map(
    oldestFirst(timeline, ['topic-restored']).flatMap(({ topics, timeMs }) =>
      topics.map(({ topic }) => [topic, timeMs]),
    ),
  );
  const isFilling = ({ topic, state, kind, missing, cause }: TroubledPartition): boolean => {
    // The metadata may reach this broker before the event does.
    const isNew = state.isRecoveringFromBucket && state.partitionEpoch === 0;
    const bornMs = restoredMs.get(topic) ?? (isNew ? wallMs : -Infinity);
    const isJoining = (id: NodeId): boolean => isActive(image.brokers.get(id)) && !isReplicaOffline(state, id);
    const isHealthy = kind !== 'offline' && cause === undefined && missing.length > 0 && missing.every(isJoining);
    return isHealthy && wallMs - bornMs < FILLING_MS_MAX;
  };
  const alike = new Map<string, { problem: ClusterProblem; readonly topics: AffectedTopics }>();
  for (const { topic, state, kind, missing, starts: known, cause } of [...troubled.values()]
    .flatMap((each) => [...each.values()])
    .filter((each) => !isFilling(each))) {
    const since = sinceOf(known.get(kind), cause);
    const fenced = missing.filter((id) => image.brokers.get(id)?.fenced !== false);
    const demoted = missing.filter((id) => isDemotedIn(image, id));
    // What keeps a replica out of the ISR now may not be what made it leave.
    const diskless = missing.filter((id) => !fenced.includes(id) && isReplicaOffline(state, id));
    const ofDisks = diskless.map((id) => `a data directory of broker ${id} is offline`).join('; ');
    const present = ofDisks && [ofDisks, brokersAre(fenced, 'down')].filter(Boolean).join('; ');
    const why = present || since.cause || brokersAre(fenced, 'down') || brokersAre(demoted, 'demoted');
    const problem = problemOf(kind, {
      summary: summaryOf(kind, missing),
      nodeIds: missing,
      ...since,
      cause: why,
      ...(kind === 'under-replicated' &&
        fenced.length === 0 &&
        demoted.length > 0 && { nextStep: `see why it is demoted: moldau why broker ${demoted[0]}` }),
      ...(fenced.length === 0 &&
        diskless.length > 0 && { nextStep: `see why that directory is offline: moldau why broker ${diskless[0]}` }),
      ...waitForLastLeader(image, state),
    });
    const found = getOrCreate(alike, `${problem.summary}\n${why}`, () => ({ problem, topics: new AffectedTopics() }));
    found.problem = { ...found.problem, ...earlierSince(found.problem, problem) };
    found.topics.add(topic, state.partition);
  }
  return [...alike.values()].map(({ problem, topics }) => ({ ...problem, topics: topics.sorted() }));
}

/** Yields the events of these kinds, the oldest first, each with the troubled partitions that it names. */
function* eventsOfPartitions(
  timeline: Timeline,
  kinds: readonly EventKind[],
  troubled: ReadonlyMap<string, ReadonlyMap<PartitionId, TroubledPartition>>,
): Iterable<readonly [ClusterEvent, TroubledPartition]> {
  for (const event of troubled.size === 0 ? [] : oldestFirst(timeline, kinds))
    for (const { topic, partitions } of event.topics) {
      const ofTopic = troubled.get(topic);
      for (const partition of ofTopic === undefined ? [] : partitions) {
        const found = ofTopic?.get(partition);
        if (found !== undefined) yield [event, found];
      }
    }
}

function waitForLastLeader(
  image: ClusterImage,
  state: PartitionState,
): Pick<ClusterProblem, 'summary' | 'nextStep'> | undefined {
  const awaitedId = awaitedLeaderOf(state, (id) => isActive(image.brokers.get(id)));
  if (awaitedId === undefined) return undefined;
  return {
    summary: `nothing can be written or read: broker ${awaitedId} led last, and may have records that the others lack`,
    nextStep: `start broker ${awaitedId}. After ${durationText(LEADER_WAIT_MS_MAX)} another replica leads, and what only that broker has acknowledged with acks=1 is lost`,
  };
}

function brokersAre(brokerIds: readonly NodeId[], state: string): string {
  return brokerIds.length === 0 ? '' : `${brokersText(brokerIds)} ${brokerIds.length > 1 ? 'are' : 'is'} ${state}`;
}

function troubledPartitions(image: ClusterImage, subject: Selection): Map<string, Map<PartitionId, TroubledPartition>> {
  const troubled = new Map<string, Map<PartitionId, TroubledPartition>>();
  for (const { name: topic, partitions } of image.topics.values()) {
    if (!subject.includesTopic(topic)) continue;
    const minimum = inSyncMinimum(image, topic);
    for (const state of partitions) {
      const [kind] = partitionProblems(state, minimum);
      if (kind === undefined || !subject.includesPartition(state.partition)) continue;
      const missing = state.replicas
        .map(({ brokerId }) => brokerId)
        .filter((id) => !state.isr.includes(id) && !state.addingReplicas.includes(id))
        .sort((left, right) => left - right);
      const found = { topic, state, kind, missing, starts: new Map(), cause: undefined };
      getOrCreate(troubled, topic, () => new Map()).set(state.partition, found);
    }
  }
  return troubled;
}

function explainsProblem(
  { kind, nodeIds: [brokerId = -1], lastTimeMs }: ClusterEvent,
  found: TroubledPartition,
): boolean {
  const isOffline = found.kind === 'offline';
  const sinceMs = found.starts.get(isOffline ? 'offline' : 'under-replicated') ?? 0;
  if (lastTimeMs < sinceMs - CAUSE_AGE_MS_MAX) return false;
  return isOffline ? kind === 'leader-lost' : kind !== 'leader-lost' && found.missing.includes(brokerId);
}

function summaryOf(kind: PartitionProblem, missing: readonly NodeId[]): string {
  const absent = `the replicas on ${brokersText(missing)} are not up to date`;
  if (kind === 'offline') return `nothing can be written or read: no replica on ${brokersText(missing)} can take over`;
  if (kind === 'under-replicated') return absent;
  return `writes with acks=all are rejected: ${missing.length === 0 ? 'the replicas are in too few zones' : absent}`;
}

function sinceOf(knownMs: number | undefined, event: ClusterEvent | undefined): Since {
  // Replace Kafka's term "fenced", which events use, with plainer words for the problem.
  const cause = event?.cause.replace('was fenced', 'went down') ?? '';
  return { sinceMs: knownMs ?? event?.lastTimeMs, isSinceExact: knownMs !== undefined, cause };
}

function earlierSince(one: Since, other: Since): Omit<Since, 'cause'> {
  const known = [one.sinceMs, other.sinceMs].filter((each) => each !== undefined);
  return {
    sinceMs: known.length === 0 ? undefined : Math.min(...known),
    isSinceExact: one.isSinceExact && other.isSinceExact,
  };
}

function oldestFirst(timeline: Timeline, kinds: readonly EventKind[]): ClusterEvent[] {
  return [...timeline.events(kinds)]
    .sort(
      (left, right) =>
        left.event.lastTimeMs - right.event.lastTimeMs ||
        left.metadataOffset - right.metadataOffset ||
        (left.event.id < right.event.id ? -1 : 1),
    )
    .map(({ event }) => event);
}
