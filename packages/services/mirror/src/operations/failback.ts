import { MoldauError } from '@moldau/client';
import { partitionKey } from '@moldau/client/parts';
import type { FailoverPoint, MirrorLink } from '@moldau/proto';
import { type Call, type Clusters, mapConcurrently } from '../cluster/call.ts';
import { describeMirrored } from '../cluster/mirror-calls.ts';
import {
  type ConfiguredTopic,
  isCopy,
  partitionsOf,
  setConfigs,
  sourceTopics,
  targetTopics,
} from '../cluster/topics.ts';
import { LinkStore } from '../link/link-store.ts';
import { STATE_SYNCS } from '../sync/state-syncs.ts';
import { copyConfigs } from '../sync/topic-plan.ts';
import { applyTopicPlan, compareTopics } from '../sync/topic-sync.ts';
import { admitLink, checkClusters } from './links.ts';
import { finalEnds, stopTopics } from './promotion.ts';

// In a failback the old source is the target, and the cluster that took over is the source.

/** Offsets `[startOffset, endOffset)` that only the old source has. */
export interface Surplus {
  readonly topic: string;
  readonly partition: number;
  readonly startOffset: number;
  readonly endOffset: number;
}

export interface FailbackPlan {
  readonly link: MirrorLink;
  /** The store of the cluster that took over. */
  readonly oldStore: LinkStore;
  /** The topics of the old source that become copies. */
  readonly topics: readonly (ConfiguredTopic & { readonly point: FailoverPoint })[];
  readonly surplus: readonly Surplus[];
}

/** Finds what a failback would drop. Changes nothing. @throws MoldauError */
export async function planFailback(
  clusters: Clusters,
  wanted: Pick<MirrorLink, 'name' | 'sourceAddresses' | 'sourceProfile'>,
  call: Call,
): Promise<FailbackPlan> {
  const { source, target } = clusters;
  const { name } = wanted;
  const sourceClusterId = await checkClusters(clusters, call);
  const oldStore = await LinkStore.open(source, call);
  const old = oldStore.find(name);
  if (old?.state !== 'failed-over' || old.sourceClusterId !== (await target.admin().describeCluster(call)).clusterId) {
    const message = `the source has no mirror ${name} of this cluster that has failed over: run failback on the old source, and name the cluster that took over as the source`;
    throw new MoldauError('RESOURCE_NOT_FOUND', message);
  }
  const own = (await LinkStore.open(target, call)).find(name);
  if (own !== undefined && own.state !== 'failed-over')
    throw new MoldauError(
      'DUPLICATE_RESOURCE',
      `this cluster has a mirror ${name} that is ${own.state}: see moldau mirror status`,
    );
  const unmoved = { failoverPoints: [], movedGroups: [], fencedTopics: [] };
  const link = await admitLink(clusters, { ...old, ...wanted, ...unmoved, state: 'active', sourceClusterId }, call);
  const promoted = new Set((await sourceTopics(source, link, call)).map(({ topicId }) => topicId));
  const points = new Map(
    old.failoverPoints.filter(({ topicId }) => promoted.has(topicId)).map((each) => [each.sourceTopicId, each]),
  );
  const topics = (await targetTopics(target, link, call)).flatMap((topic) => {
    const point = points.get(topic.topicId);
    return point === undefined || isCopy(topic, link) ? [] : [{ ...topic, point }];
  });
  const surplus = await mapConcurrently(topics, async (topic) =>
    surplusOf(topic.point, await mapConcurrently(partitionsOf(topic), (at) => describeMirrored(target, at, call))),
  );
  return { link, oldStore, topics, surplus: surplus.flat() };
}

/**
 * Reverses the link. A topic without a surplus continues at the failover point. One with a surplus is deleted and copied
 * again, because replicas and consumers rely on a log never losing what it has acknowledged.
 *
 * @throws MoldauError
 */
export async function failBack(clusters: Clusters, plan: FailbackPlan, call: Call): Promise<void> {
  const { target } = clusters;
  const { link, topics } = plan;
  await stopTopics(target, topics, call);
  const surplus = (
    await mapConcurrently(topics, async (topic) => surplusOf(topic.point, await finalEnds(target, topic, call)))
  ).flat();
  const shown = new Map(plan.surplus.map((each) => [partitionKey(each), each.endOffset]));
  const unseen = surplus.find((each) => shown.get(partitionKey(each)) !== each.endOffset);
  if (unseen !== undefined) {
    const message = `${partitionKey(unseen)} got more records meanwhile, so nothing was dropped. The topics are read-only now: run failback again`;
    throw new MoldauError('POLICY_VIOLATION', message);
  }
  const dropped = new Set(surplus.map(({ topic }) => topic));
  if (dropped.size > 0) await target.admin().deleteTopics([...dropped], call);
  const kept = topics.filter(({ name }) => !dropped.has(name));
  await setConfigs(target, kept, ({ point }) => copyConfigs(link.name, point.topicId), call);
  await using store = new LinkStore(target);
  await store.create(call);
  await store.remove(link.name, call);
  const reversal = { link, store, oldStore: plan.oldStore, points: topics.map(({ point }) => point) };
  for (const sync of STATE_SYNCS) await sync.reverse?.(clusters, reversal, call);
  await store.putLink(link, call);
  // Soon, or a producer could create a deleted topic as an ordinary one. The copier repeats and reports what fails.
  await applyTopicPlan(target, await compareTopics(clusters, link, await targetTopics(target, link, call), call), call);
}

function surplusOf({ topic, endOffsets }: FailoverPoint, ends: readonly { readonly endOffset: number }[]): Surplus[] {
  return ends
    .map(({ endOffset }, partition) => ({ topic, partition, startOffset: endOffsets[partition] ?? 0, endOffset }))
    .filter(({ startOffset, endOffset }) => endOffset > startOffset);
}
