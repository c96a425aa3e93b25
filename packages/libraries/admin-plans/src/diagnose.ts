/**
 * Asks the brokers what is wrong. The Kafka protocol has no such request. There the metadata and the lag of this moment
 * are judged here, without a past: a group that catches up looks like one that falls behind.
 */
import { counted, durationText, shortened } from '@moldau/base';
import {
  type Client,
  type Diagnosis,
  type GroupDescription,
  MoldauError,
  type PartitionName,
  type ProblemFilter,
} from '@moldau/client';
import { diagnosisOf } from '@moldau/client/parts';
import {
  ABANDONED_MS,
  AffectedTopics,
  aboutBroker,
  bySeverity,
  firstPartitions,
  isThrowawayGroup,
  NORMAL_WAIT_MS,
  type ProblemKind,
  problemOf,
  voterProblems,
} from '@moldau/metadata';
import { type Call, unlessRejected } from './call.ts';
import { partitionFindings, zoneFindings } from './findings.ts';
import { firstRecords } from './first-records.ts';

/** Partitions whose next record is read for its age, those with the largest lag first. */
const AGES_READ_MAX = 100;
const PART_TIMEOUT_MS = 3_000;
/** Every open page of a console asks, and the lag of all groups is costly. */
const LAG_KEPT_MS = 15_000;
const PROBLEMS_MAX = 500;
const NO_RULES = {
  part: 'queues, transactions, tasks and free space',
  reason: 'that needs gRPC addresses of Moldau brokers',
};

type Problem = ReturnType<typeof problemOf>;

interface Found extends Pick<Diagnosis, 'unchecked'> {
  readonly problems: readonly Problem[];
}

const lags = new WeakMap<Client, Found & { readonly count: number; readonly atMs: number }>();

/** Like `admin.diagnose`, for any cluster. @throws MoldauError */
export async function diagnose(client: Client, filter: ProblemFilter, call: Call): Promise<Diagnosis> {
  const answer = await unlessRejected(call, client.admin().diagnose(filter, call));
  if (!(answer instanceof MoldauError)) return answer;
  if (answer.code !== 'UNSUPPORTED_VERSION') throw answer;
  const atMs = client.ports.clock.nowMs();
  const kept = lags.get(client);
  const part = { ...call, timeoutMs: Math.min(call.timeoutMs, PART_TIMEOUT_MS) };
  const [metadata, lag] = await Promise.all([
    ofMetadata(client, filter, part),
    kept !== undefined && atMs - kept.atMs < LAG_KEPT_MS ? kept : ofLag(client, part),
  ]);
  lags.set(client, { atMs, ...lag });
  const found = [...metadata.problems, ...lag.problems].filter((each) => isSelected(each, filter)).sort(bySeverity);
  const further = found.length > PROBLEMS_MAX ? [{ part: 'further problems', reason: 'there are too many' }] : [];
  return diagnosisOf({
    problems: found.slice(0, PROBLEMS_MAX),
    notes: [],
    unchecked: [NO_RULES, ...metadata.unchecked, ...lag.unchecked, ...further],
    checked: [{ kind: 'group', count: lag.count }],
  });
}

async function ofMetadata(client: Client, filter: ProblemFilter, call: Call): Promise<Found> {
  const admin = client.admin();
  const [{ brokers }, topics, quorum] = await Promise.all([
    admin.describeCluster(call),
    admin.describeTopics(filter.topic === undefined ? [] : [filter.topic], call),
    unlessRejected(call, admin.describeQuorum(call)),
  ]);
  const { offline, waiting, lacking } = partitionFindings(topics);
  const { underMinimum, narrow } = zoneFindings(brokers, topics);
  const lagging = lacking.filter(
    ({ leaderId, replicas, isr, addingReplicas }) =>
      leaderId >= 0 && replicas.some((id) => !isr.includes(id) && !addingReplicas.includes(id)),
  );
  const of = (kind: ProblemKind, summary: string, partitions: readonly PartitionName[]): Problem[] =>
    partitions.length === 0 ? [] : [problemOf(kind, { summary, ...named(partitions) })];
  const problems = [
    ...brokers
      .filter(({ fenced }) => fenced)
      .map(({ brokerId }) =>
        problemOf('broker-fenced', { ...aboutBroker(brokerId), summary: `broker ${brokerId} is down` }),
      ),
    ...of('offline', 'nothing can be written or read', offline),
    ...of('disk-offline', 'a replica is offline', waiting),
    ...of('under-replicated', 'a replica is not up to date', lagging),
    ...of('under-min-zones', 'writes are rejected: the in-sync replicas are in too few zones', underMinimum),
    ...of('in-too-few-zones', 'the replicas are in too few zones', narrow),
  ];
  if (quorum instanceof MoldauError) return { problems, unchecked: [{ part: 'controllers', reason: quorum.message }] };
  if (quorum.leaderId < 0) problems.push(problemOf('no-active-controller', { summary: 'no controller is active' }));
  return { problems: [...problems, ...voterProblems(quorum, client.ports.clock.wallMs())], unchecked: [] };
}

async function ofLag(client: Client, call: Call): Promise<Found & { readonly count: number }> {
  let isListed = true;
  const onPartial = (): void => {
    isListed = false;
  };
  const described = await unlessRejected(
    call,
    client.admin().describeGroups('all', { ...call, lagSeconds: true, onPartial }),
  );
  if (described instanceof MoldauError)
    return { problems: [], unchecked: [{ part: 'groups', reason: described.message }], count: 0 };
  const groups = described.groups.filter(({ groupId }) => !isThrowawayGroup(groupId));
  const untimed = groups
    .flatMap(({ partitions }) => partitions)
    .filter(
      ({ committedOffset, lag, lagSeconds }) => committedOffset !== undefined && lag !== 0n && lagSeconds === undefined,
    )
    .sort((left, right) => Number((right.lag ?? 0n) - (left.lag ?? 0n)));
  const places = untimed.filter(({ lag }) => lag !== undefined).slice(0, AGES_READ_MAX);
  const records = await firstRecords(
    client,
    places.map((each) => ({ ...each, offset: each.committedOffset ?? 0n })),
    call,
  );
  const wallMs = client.ports.clock.wallMs();
  const ages = new Map<unknown, number>();
  for (const [index, record] of records.entries()) {
    if (record === 'none') ages.set(places[index], 0);
    else if (record !== undefined && record.timestamp >= 0) ages.set(places[index], wallMs - record.timestamp);
  }
  const isWhole =
    isListed &&
    ages.size === untimed.length &&
    described.failures.every(({ listing }) => listing?.protocolType === 'share');
  return {
    problems: groups.flatMap((group) => groupProblem(group, ages, wallMs)),
    unchecked: isWhole ? [] : [{ part: 'some groups', reason: 'their backlog or its age could not be read' }],
    count: groups.length,
  };
}

function groupProblem(
  { groupId, members, state, partitions }: GroupDescription,
  ages: ReadonlyMap<unknown, number>,
  wallMs: number,
): Problem[] {
  const late = partitions
    .map((each) => ({ ...each, ageMs: ages.get(each) ?? (each.lagSeconds ?? 0) * 1000 }))
    .filter(({ ageMs, memberId }) => ageMs >= NORMAL_WAIT_MS && (state !== 'Stable' || memberId !== ''))
    .sort((left, right) => right.ageMs - left.ageMs);
  const [worst] = late;
  if (worst === undefined || (members.length === 0 && worst.ageMs > ABANDONED_MS)) return [];
  const { ageMs } = worst;
  const count = late.reduce((sum, { lag = 0n }) => sum + lag, 0n);
  // The lag counts offsets. Each of these partitions is known to have one record.
  const bound = count > late.length ? 'at most ' : '';
  return [
    problemOf('group-behind', {
      ...named(late),
      subject: { kind: 'group', name: groupId },
      summary: `group ${shortened(groupId)} has ${bound}${counted(count, 'record')} waiting, the oldest with a timestamp of ${durationText(ageMs)} ago`,
      cause:
        members.length === 0 ? 'it has no consumers' : 'its consumers hang, are slow, or read old records on purpose',
      nextStep: members.length === 0 ? 'start its consumers, or delete the group' : 'watch whether its lag falls',
      sinceMs: Math.round(wallMs - ageMs),
    }),
  ];
}

function named(partitions: readonly PartitionName[]): ReturnType<typeof firstPartitions> {
  const topics = new AffectedTopics();
  for (const { topic, partition } of partitions) topics.add(topic, partition);
  return firstPartitions(topics.sorted());
}

function isSelected(
  { subject, topics, nodeIds }: Problem,
  { topic, partition, groupId, nodeId, about }: ProblemFilter,
): boolean {
  const wanted = groupId === undefined ? about : { kind: 'group', name: groupId };
  const partitions = topics.find((each) => each.topic === topic)?.partitions;
  return (
    (wanted === undefined || (subject?.kind === wanted.kind && subject.name === wanted.name)) &&
    (nodeId === undefined || nodeIds.includes(nodeId)) &&
    (topic === undefined || (partitions !== undefined && (partition === undefined || partitions.includes(partition))))
  );
}
