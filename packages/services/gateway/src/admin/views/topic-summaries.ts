import { isMoving, sumOf, targetOf } from '@moldau/admin-plans';
import type { PartitionDescription, PartitionUsage, TopicDescription } from '@moldau/client';
import { silentLeaders } from '@moldau/client/parts';
import type { AdminScope } from '../admin-route.ts';
import { findTopic } from '../lookups.ts';
import type { PartitionSummary, TopicSummary } from '../shapes/topic.ts';
import type { Gaps } from './gaps.ts';
import { cleanupPolicies, plumbingTest } from './topic-configs.ts';
import { trafficRates } from './traffic-rates.ts';

const USAGE_FIELDS = ['records_count', 'is_records_count_exact', 'size_bytes', 'earliest_offset', 'latest_offset'];

/** Whether Kafka marks the topic as internal. `Admin` does not report that mark, so the name decides. */
export function isInternal(topic: string): boolean {
  return topic.startsWith('__');
}

/** Returns the replication factor of the first partition, as it will be after a reassignment. */
export function replicationFactorOf({ partitions: [first] }: TopicDescription): number {
  return first === undefined ? 0 : targetOf(first).length;
}

/** Summarises one topic or all, sorted. @throws MoldauError */
export async function summariseTopics(scope: AdminScope, name: string | undefined, gaps: Gaps) {
  const { client, admin, call } = scope;
  const topics = name === undefined ? await admin.describeTopics([], call) : [await findTopic(scope, name)];
  const names = topics.map((topic) => topic.name);
  const [usages, policies, rates] = await Promise.all([
    gaps.optional(
      'offsets and sizes',
      admin.describeTopicUsage(name === undefined ? [] : names, { ...gaps.call, withRecords: true }),
      USAGE_FIELDS,
    ),
    cleanupPolicies(client, names, { gaps, isAll: name === undefined }),
    trafficRates(client, gaps),
  ]);
  const usageOf = new Map(usages?.map((usage) => [usage.name, usage.partitions]));
  const silent = usages?.flatMap(({ name: topic, partitions }) =>
    partitions.flatMap(({ partition, startOffset, endOffset }) =>
      startOffset === undefined || endOffset === undefined ? { topic, partition } : [],
    ),
  );
  if (silent?.length) gaps.add('offsets and sizes', silentLeaders(silent), USAGE_FIELDS);
  const isTiered = name !== undefined && policies.get(name)?.isTiered === true;
  const bucket = isTiered && (await bucketFacts(scope, name, gaps));
  const isPlumbing = plumbingTest(policies);
  const summarise = (topic: TopicDescription): { summary: TopicSummary; partitions: PartitionSummary[] } => {
    const usage = usageOf.get(topic.name);
    const partitions = topic.partitions.map((each) => partitionSummary(each, usage?.[each.partition]));
    const policy = policies.get(topic.name);
    const summary = {
      topic_name: topic.name,
      topic_id: topic.topicId,
      is_internal: isInternal(topic.name),
      ...(name === undefined && { is_plumbing: isPlumbing(topic.name) }),
      partitions_count: partitions.length,
      replication_factor: replicationFactorOf(topic),
      ...partitionCounts(topic.partitions),
      ...recordCounts(topic.partitions.map(({ partition }) => usage?.[partition])),
      size_bytes: sumOf(partitions.map((each) => each.size_bytes)),
      ...bucket,
      cleanup_policy: policy?.['cleanup.policy'] ?? null,
      retention_ms: policy?.['retention.ms'] ? Number(policy['retention.ms']) : null,
      key_index: policy?.['key.index'] ?? null,
      traffic: rates?.topics.get(topic.name) ?? null,
    };
    return { summary, partitions };
  };
  return topics.toSorted((left, right) => (left.name < right.name ? -1 : 1)).map(summarise);
}

async function bucketFacts(
  { admin }: AdminScope,
  topic: string,
  gaps: Gaps,
): Promise<Record<'bucket_bytes' | 'undelete_ms', number | null>> {
  const [part, lacks] = ['size in the bucket', ['bucket_bytes']];
  const stored = (await gaps.optional(part, admin.describeStorage([topic], gaps.call), lacks))?.topics[0];
  const facts = { bucket_bytes: null, undelete_ms: stored?.undeleteMs ?? null };
  if (stored === undefined) return facts;
  if (stored.unknownPartitions.length === 0)
    return { ...facts, bucket_bytes: sumOf(stored.partitions.map((each) => each.bucketBytes)) };
  gaps.add(part, silentLeaders(stored.unknownPartitions.map((partition) => ({ topic, partition }))), lacks);
  return facts;
}

export function partitionCounts(partitions: readonly PartitionDescription[]) {
  return {
    offline_partitions_count: partitions.filter(({ leaderId }) => leaderId < 0).length,
    under_replicated_partitions_count: partitions.filter((each) => laggingReplicas(each).length > 0).length,
    moving_partitions_count: partitions.filter(isMoving).length,
  };
}

/** Replicas outside the ISR, except those that a reassignment is still filling. */
export function laggingReplicas({ replicas, isr, addingReplicas }: PartitionDescription): readonly number[] {
  return replicas.filter((id) => !isr.includes(id) && !addingReplicas.includes(id));
}

function recordCounts(usages: readonly (PartitionUsage | undefined)[]) {
  const count = sumOf(usages.map((usage) => (usage?.records === undefined ? null : Number(usage.records.count))));
  return {
    records_count: count,
    is_records_count_exact: count === null ? null : usages.every((usage) => usage?.records?.isExact),
  };
}

function partitionSummary(each: PartitionDescription, usage: PartitionUsage | undefined): PartitionSummary {
  return {
    partition_id: each.partition,
    leader_id: each.leaderId < 0 ? null : each.leaderId,
    leader_epoch: each.leaderEpoch,
    replicas: [...each.replicas],
    isr: [...each.isr],
    elr: [...each.elr],
    offline_replicas: [...each.offlineReplicas],
    adding_replicas: [...each.addingReplicas],
    removing_replicas: [...each.removingReplicas],
    earliest_offset: usage?.startOffset === undefined ? null : Number(usage.startOffset),
    latest_offset: usage?.endOffset === undefined ? null : Number(usage.endOffset),
    ...recordCounts([usage]),
    size_bytes: usage?.sizeBytes ?? null,
  };
}
