/** A reset keeps what the leaders have. So the followers that have older records must lead before it, and the others copy them. */

import { setTimeout as delay } from 'node:timers/promises';
import { ranksOf } from '@moldau/admin-plans';
import type { PartitionName, ReplicaRepair, TopicStorage } from '@moldau/client';
import { type Context, itemErrors } from '../../context.ts';
import { keyOf } from '../../partitions/partition-arguments.ts';

/** The time in which followers report to a new leader, and follow an eviction. */
const REPORT_MS = 1000;
/** The time in which a leader with default settings begins its next upload. */
const ROUND_MS = 60_000;

/** A follower that has the offsets from `start` to `leaderStart`, which its leader lacks. */
export interface FullerFollower extends PartitionName {
  readonly brokerId: number;
  readonly start: bigint;
  readonly leaderStart: bigint;
  readonly endOffset: bigint;
  readonly replicas: readonly number[];
}

interface Comparison {
  /** For each partition, the follower with the oldest records among those that can lead now. */
  readonly electable: FullerFollower[];
  /** Followers that have even older records, and cannot lead now. */
  readonly stuck: FullerFollower[];
  /** Followers that lack older records of their leader, which is the source. */
  readonly shorter: ReplicaRepair[];
  /** The partitions with a replica whose start is unknown. */
  readonly uncompared: string[];
}

type Disks = NonNullable<TopicStorage['diskOnlyPartitions']>[number] & { readonly startOffset?: bigint };

/** Compares where the replicas of all tiered partitions start. */
export async function fullerFollowers(context: Context): Promise<Comparison> {
  const first = await compare(context, new Map());
  const found = [...first.electable, ...first.stuck];
  if (found.length + first.uncompared.length === 0) return first;
  await delay(REPORT_MS);
  return await compare(context, first.leaderStarts);
}

/** @param earlierStarts where the leaders started a moment ago. What they have evicted since does not count. */
async function compare(
  context: Context,
  earlierStarts: ReadonlyMap<string, bigint>,
): Promise<Comparison & { readonly leaderStarts: ReadonlyMap<string, bigint> }> {
  const admin = await context.admin();
  const { topics } = await admin.describeStorage([], context.call);
  const disks = new Map<string, Disks>();
  for (const { name: topic, partitions, diskOnlyPartitions = [] } of topics)
    for (const each of [...partitions, ...diskOnlyPartitions]) disks.set(keyOf({ topic, ...each }), each);
  const result: Comparison = { electable: [], stuck: [], shorter: [], uncompared: [] };
  // Naming the topics would fail for one that the operator may not describe.
  const described = await admin.describeTopics([], context.call);
  const { brokers } = await admin.describeCluster(context.call);
  const byName = new Map(described.map((each) => [each.name, each]));
  const states = new Map(
    described.flatMap(({ name: topic, partitions }) =>
      partitions.map((each) => [keyOf({ topic, ...each }), each] as const),
    ),
  );
  for (const { name: topic, partitions, unknownPartitions } of topics) {
    const rankOf = ranksOf(brokers, byName.get(topic));
    for (let partition = 0; partition < partitions.length + unknownPartitions.length; partition++) {
      const key = keyOf({ topic, partition });
      const { leaderId, replicas = [], isr = [], addingReplicas = [], removingReplicas = [] } = states.get(key) ?? {};
      const known = disks.get(key);
      if (known === undefined || known.replicas.length < replicas.length) result.uncompared.push(key);
      if (known === undefined) continue;
      const { localStartOffset: leaderStart, startOffset = 0n, endOffset } = known;
      for (const { brokerId, localStartOffset } of known.replicas)
        if (localStartOffset > leaderStart && typeof leaderId === 'number')
          result.shorter.push({ topic, partition, brokerId, sourceId: leaderId });
      const fuller = known.replicas
        .map(({ brokerId, localStartOffset }) => {
          const start = BigInt(Math.max(Number(localStartOffset), Number(startOffset)));
          return { topic, partition, brokerId, start, leaderStart, endOffset, replicas };
        })
        .filter(({ start }) => start < leaderStart && start < (earlierStarts.get(key) ?? leaderStart))
        .sort((left, right) => Number(left.start - right.start));
      const isMoving = addingReplicas.length + removingReplicas.length > 0;
      const bestRank = Math.min(...replicas.map(rankOf));
      const best = fuller.find(({ brokerId }) => !isMoving && isr.includes(brokerId) && rankOf(brokerId) === bestRank);
      if (best !== undefined) result.electable.push(best);
      if (fuller[0] !== undefined && fuller[0].start !== best?.start) result.stuck.push(fuller[0]);
    }
  }
  return { ...result, leaderStarts: new Map([...disks].map(([key, each]) => [key, each.localStartOffset])) };
}

/** Makes the followers leaders. They stay the preferred ones, so that no rebalancing interrupts their uploads. */
export async function elect(context: Context, followers: readonly FullerFollower[]): Promise<void> {
  if (followers.length === 0) return;
  const admin = await context.admin();
  const moves = followers.map(({ topic, partition, brokerId, replicas }) => ({
    topic,
    partition,
    replicas: [brokerId, ...replicas.filter((id) => id !== brokerId)],
  }));
  await admin.alterPartitionReassignments(moves, context.call);
  const partitions = followers.map(({ topic, partition }) => ({ topic, partition }));
  await admin.electLeaders(partitions, context.call).catch((error: unknown) => {
    const errors = itemErrors(error)?.errors;
    if (!errors?.every(({ code }) => code === 'ELECTION_NOT_NEEDED')) throw error;
  });
}

/** Returns a repair for each follower that lacks older records of its leader. */
export async function shorterFollowers(context: Context): Promise<ReplicaRepair[]> {
  await delay(REPORT_MS);
  return (await compare(context, new Map())).shorter;
}

/** Waits for the next upload and `--timeout`, and returns the elected followers whose records the bucket does not have by then. */
export async function notUploaded(
  context: Context,
  elected: readonly FullerFollower[],
): Promise<readonly FullerFollower[]> {
  const admin = await context.admin();
  const endMs = performance.now() + ROUND_MS + context.call.timeoutMs;
  let waiting = elected;
  while (waiting.length > 0 && performance.now() < endMs) {
    await delay(REPORT_MS);
    const { topics } = await admin.describeStorage([...new Set(waiting.map(({ topic }) => topic))], context.call);
    const stored = new Map(
      topics.flatMap(({ name: topic, partitions }) =>
        partitions.map((each) => [keyOf({ topic, ...each }), each] as const),
      ),
    );
    waiting = waiting.filter((each) => {
      const now = stored.get(keyOf(each));
      return now === undefined || now.startOffset >= each.leaderStart || now.uploadedEndOffset < each.endOffset;
    });
  }
  return waiting;
}
