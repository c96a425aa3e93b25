import { sumOf, unpreferredPartitions } from '@moldau/admin-plans';
import type { BrokerDescription, LogDirDescription, QuorumDescription, QuorumMember } from '@moldau/client';
import type { AdminScope } from '../admin-route.ts';
import type { BrokerSummary, Overview, Problem, Quorum } from '../shapes/cluster.ts';
import { Gaps } from './gaps.ts';
import { problemsOf } from './problems.ts';
import { laggingReplicas, partitionCounts } from './topic-summaries.ts';
import { trafficRates } from './traffic-rates.ts';

/**
 * Returns the overview. It counts the topics that the caller may describe.
 * @throws MoldauError if no broker responds
 */
export async function overviewOf(scope: AdminScope): Promise<Overview> {
  const { client, admin, call, links } = scope;
  const gaps = new Gaps(call);
  const { brokers, controllerId } = await admin.describeCluster(call);
  const directoriesOf = async ({ brokerId, fenced }: BrokerDescription) => {
    const options = { ...gaps.call, withSpace: true };
    return fenced
      ? undefined
      : await gaps.optional(`disk of broker ${brokerId}`, admin.describeLogDirs(brokerId, options), [
          'size_bytes',
          'directories',
        ]);
  };
  const [topics, quorum, told, rates, directories] = await Promise.all([
    admin.describeTopics([], call),
    gaps.optional('controllers', admin.describeQuorum(gaps.call), ['quorum']),
    gaps.optional('problems', problemsOf({ ...scope, call: gaps.call })),
    trafficRates(client, gaps),
    Promise.all(brokers.map(directoriesOf)),
  ]);
  const partitions = topics.flatMap((topic) => topic.partitions);
  const leaders = countsOf(partitions.map(({ leaderId }) => leaderId));
  const replicas = countsOf(partitions.flatMap((each) => each.replicas));
  const lagging = countsOf(partitions.flatMap(laggingReplicas));
  const summaries = brokers.map(
    (broker, index): BrokerSummary => ({
      broker_id: broker.brokerId,
      state: stateOf(broker),
      // With the Kafka protocol the client has one address, in both fields.
      grpc_address: broker.grpcAddress === broker.kafkaAddress ? null : broker.grpcAddress,
      kafka_address: broker.kafkaAddress || null,
      rack: broker.rack || null,
      unit: broker.unit ?? null,
      leaders_count: leaders.get(broker.brokerId) ?? 0,
      replicas_count: replicas.get(broker.brokerId) ?? 0,
      out_of_sync_replicas_count: lagging.get(broker.brokerId) ?? 0,
      ...diskOf(directories[index]),
      traffic: rates?.brokers.get(broker.brokerId) ?? null,
    }),
  );
  const sizes = summaries.map(({ size_bytes }) => size_bytes);
  return {
    ...links.resource('Overview', 'overview'),
    time_ms: Date.now(),
    controller_id: controllerId < 0 ? null : controllerId,
    brokers: summaries,
    quorum: quorum === undefined ? null : quorumOf(quorum, told?.data),
    topics_count: topics.length,
    partitions_count: partitions.length,
    ...partitionCounts(partitions),
    unpreferred_leaders_count: unpreferredPartitions(brokers, topics).filter(({ leaderId }) => leaderId >= 0).length,
    size_bytes: sizes.length === 0 ? null : sumOf(sizes),
    traffic: rates?.total ?? null,
    problems: told?.data ?? [],
    unchecked: told?.gaps ?? gaps.all.filter(({ part }) => part === 'problems'),
    gaps: gaps.all,
  };
}

function countsOf(brokerIds: readonly number[]): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (const id of brokerIds) counts.set(id, (counts.get(id) ?? 0) + 1);
  return counts;
}

function stateOf({ fenced, shuttingDown, cordoned, demotedFor }: BrokerDescription): BrokerSummary['state'] {
  if (fenced) return 'FENCED';
  if (shuttingDown) return 'STOPPING';
  if (demotedFor !== undefined) return 'DEMOTED';
  return cordoned ? 'CORDONED' : 'ACTIVE';
}

function diskOf(
  directories: readonly LogDirDescription[] | undefined,
): Pick<BrokerSummary, 'size_bytes' | 'directories'> {
  if (directories === undefined) return { size_bytes: null, directories: null };
  return {
    size_bytes: sumOf(directories.filter(({ problem }) => problem === '').map(({ sizeBytes }) => sizeBytes ?? null)),
    directories: directories.map(({ path, problem, totalBytes, usableBytes }) => ({
      path,
      problem: problem || null,
      total_bytes: totalBytes ?? null,
      usable_bytes: usableBytes ?? null,
    })),
  };
}

/** @param problems undefined if they are not known */
function quorumOf(
  { leaderId, epoch, commitOffset, voters, observers }: QuorumDescription,
  problems: readonly Problem[] | undefined,
): Quorum {
  // The description of a quorum without an active controller is old.
  const isCurrent = leaderId >= 0 && problems?.every(({ kind }) => kind !== 'no-active-controller') === true;
  const stateOfMember = ({ nodeId, logEndOffset }: QuorumMember): Quorum['members'][number]['state'] => {
    if (problems?.some(({ kind, node_ids }) => kind === 'voter-silent' && node_ids.includes(nodeId))) return 'SILENT';
    // A new leader knows no offset of a member that has not answered it yet.
    return isCurrent && (nodeId === leaderId || logEndOffset > 0n) ? 'ACTIVE' : 'UNKNOWN';
  };
  const member = (each: QuorumMember, role: 'VOTER' | 'OBSERVER'): Quorum['members'][number] => ({
    node_id: each.nodeId,
    role: each.nodeId === leaderId ? 'LEADER' : role,
    state: stateOfMember(each),
    address: each.address,
    log_end_offset: each.logEndOffset < 0n ? null : Number(each.logEndOffset),
    last_contact_ms: each.lastContactMs < 0 ? null : each.lastContactMs,
  });
  return {
    leader_id: leaderId < 0 ? null : leaderId,
    epoch,
    commit_offset: Number(commitOffset),
    members: [...voters.map((each) => member(each, 'VOTER')), ...observers.map((each) => member(each, 'OBSERVER'))],
  };
}
