/**
 * Finds what is wrong now in the metadata. The active controller knows since when, and the timeline knows why. Where
 * the controller does not know, the time of the event that caused the problem takes its place.
 */
import { getOrCreate, type NodeId, type PartitionId } from '@moldau/base';
import {
  AffectedTopics,
  type BrokerState,
  brokersText,
  CLUSTER_RESOURCE,
  type ClusterImage,
  type EventKind,
  inSyncMinimum,
  isReplicaOffline,
  type PartitionProblem,
  type PartitionState,
  partitionProblems,
  type Timeline,
} from '@moldau/metadata';
import { type ClusterEvent, ClusterProblem, type ProblemStart } from '@moldau/proto';
import { firstPartitions, type Subject } from './subject.ts';

/** An event that is this much older than a problem has not caused it, though the clocks of nodes differ. */
const CAUSE_AGE_MS_MAX = 5_000;
const SEVERITY: readonly string[] = [
  'offline',
  'coordinator-out-of-service',
  'below-min-isr',
  'broker-fenced',
  'disk-offline',
  'dead-letters-waiting',
  'overloaded',
  'under-replicated',
];

export interface ProblemSources {
  readonly image: ClusterImage;
  readonly timeline: Timeline;
  readonly starts: readonly ProblemStart[];
  /** What nodes have reported about themselves and the partitions that they lead, because the metadata does not show it. */
  readonly reported: readonly ClusterProblem[];
}

interface Troubled {
  readonly topic: string;
  readonly state: PartitionState;
  readonly kind: PartitionProblem;
  /** The brokers whose replicas should be in the ISR and are not. */
  readonly missing: readonly NodeId[];
  readonly starts: Map<string, number>;
  cause: ClusterEvent | undefined;
}

type Since = Pick<ClusterProblem, 'sinceMs' | 'isSinceExact' | 'cause'>;

/** Returns the problems that the client has asked for and may see, the most severe first. */
export function findProblems(sources: ProblemSources, subject: Subject): ClusterProblem[] {
  const showsNodes = subject.includesNodes && subject.access.allows('describeCluster', CLUSTER_RESOURCE);
  const reported = sources.reported.filter(({ topics }) =>
    topics.length === 0
      ? showsNodes
      : topics.every(
          ({ topic, partitions }) =>
            subject.includesTopic(topic) && partitions.every((each) => subject.includesPartition(each)),
        ),
  );
  const all = [...ofPartitions(sources, subject), ...reported, ...(showsNodes ? ofBrokers(sources) : [])];
  return all
    .filter(({ nodeIds }) => subject.includesNode(nodeIds))
    .sort(
      (left, right) =>
        SEVERITY.indexOf(left.kind) - SEVERITY.indexOf(right.kind) || (left.sinceMs ?? 0) - (right.sinceMs ?? 0),
    );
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
      problems.push(
        ClusterProblem.create({ kind: 'disk-offline', summary, nodeIds: [brokerId], ...sinceOf(undefined, event) }),
      );
    }
    return problems;
  });
}

function fencedProblem(
  { brokerId, shuttingDown }: BrokerState,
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
  return ClusterProblem.create({
    kind: 'broker-fenced',
    summary: `broker ${brokerId} is fenced`,
    nodeIds: [brokerId],
    ...since,
    cause,
  });
}

function brokersWithOfflineReplicas(image: ClusterImage): ReadonlySet<NodeId> {
  const found = new Set<NodeId>();
  for (const { partitions } of image.topics.values())
    for (const state of partitions)
      for (const { brokerId } of state.replicas) if (isReplicaOffline(state, brokerId)) found.add(brokerId);
  return found;
}

function ofPartitions({ image, timeline, starts }: ProblemSources, subject: Subject): ClusterProblem[] {
  const troubled = troubledPartitions(image, subject);
  for (const { kind, topicId, partitions, sinceMs } of starts) {
    const ofTopic = troubled.get(image.topics.get(topicId)?.name ?? '');
    for (const partition of partitions) ofTopic?.get(partition)?.starts.set(kind, sinceMs);
  }
  for (const event of troubled.size === 0 ? [] : oldestFirst(timeline, ['leader-lost', 'isr-shrunk'])) {
    for (const { topic, partitions } of event.topics) {
      const ofTopic = troubled.get(topic);
      for (const partition of ofTopic === undefined ? [] : partitions) {
        const found = ofTopic?.get(partition);
        if (found !== undefined && explainsProblem(event, found)) found.cause = event;
      }
    }
  }
  const alike = new Map<string, { problem: ClusterProblem; readonly topics: AffectedTopics }>();
  for (const { topic, state, kind, missing, starts: known, cause } of [...troubled.values()].flatMap((each) => [
    ...each.values(),
  ])) {
    const since = sinceOf(known.get(kind), cause);
    const fenced = missing.filter((id) => image.brokers.get(id)?.fenced !== false);
    const why =
      since.cause || (fenced.length > 0 ? `${brokersText(fenced)} ${fenced.length > 1 ? 'are' : 'is'} fenced` : '');
    const problem = ClusterProblem.create({
      kind,
      summary: summaryOf(kind, missing),
      nodeIds: missing,
      ...since,
      cause: why,
    });
    const found = getOrCreate(alike, `${problem.summary}\n${why}`, () => ({ problem, topics: new AffectedTopics() }));
    found.problem = { ...found.problem, ...earlierSince(found.problem, problem) };
    found.topics.add(topic, state.partition);
  }
  return [...alike.values()].map(({ problem, topics }) => ({ ...problem, ...firstPartitions(topics.sorted()) }));
}

function troubledPartitions(image: ClusterImage, subject: Subject): Map<string, Map<PartitionId, Troubled>> {
  const troubled = new Map<string, Map<PartitionId, Troubled>>();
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

function explainsProblem({ kind, nodeIds: [brokerId = -1], lastTimeMs }: ClusterEvent, found: Troubled): boolean {
  const isOffline = found.kind === 'offline';
  const sinceMs = found.starts.get(isOffline ? 'offline' : 'under-replicated') ?? 0;
  if (lastTimeMs < sinceMs - CAUSE_AGE_MS_MAX) return false;
  return isOffline ? kind === 'leader-lost' : kind === 'isr-shrunk' && found.missing.includes(brokerId);
}

function summaryOf(kind: PartitionProblem, missing: readonly NodeId[]): string {
  const absent = `${brokersText(missing)} ${missing.length === 1 ? 'is' : 'are'} not in the ISR`;
  if (kind === 'offline') return `there is no leader: ${absent}`;
  if (kind === 'under-replicated') return absent;
  return `writes with acks=all are rejected: ${missing.length === 0 ? 'the replicas are in too few zones' : absent}`;
}

function sinceOf(knownMs: number | undefined, event: ClusterEvent | undefined): Since {
  return { sinceMs: knownMs ?? event?.lastTimeMs, isSinceExact: knownMs !== undefined, cause: event?.cause ?? '' };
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
