import { listValue, present } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { delay, partitionKey, partsOf } from '@moldau/client/parts';
import { type FailoverPoint, type MirrorLink, MirrorProgress } from '@moldau/proto';
import { type Call, type Clusters, mapConcurrently } from '../cluster/call.ts';
import { hasFullMirrors } from '../cluster/level.ts';
import { truncateMirrored } from '../cluster/mirror-calls.ts';
import { configOf, setConfigs, sourceTopics, targetTopics } from '../cluster/topics.ts';
import { finishRecreations, recreateTopic } from '../failback/recreation.ts';
import { countSaved, listSavedTopics, needsDenial, type SavedRecords, saveTails } from '../failback/saved-topics.ts';
import { findTails, type Original, type Tail } from '../failback/tails.ts';
import { finalEnds, stopTopics } from '../failover/promotion.ts';
import { withFailback } from '../failover/reversal.ts';
import { LinkStore } from '../link/link-store.ts';
import { STATE_SYNCS } from '../sync/state-syncs.ts';
import { copyConfigs } from '../sync/topic-plan.ts';
import { applyTopicPlan, compareTopics } from '../sync/topic-sync.ts';
import { admitLink, checkClusters } from './links.ts';

// In a failback the old source is the target, and the cluster that took over is the source. The configs of each topic say
// how far it has come (docs/design/mirror.md#failback):
//
//   original ──closed, and its transactions have ended──> stopped copy ──its tail is saved and removed──> copy

const TRANSACTIONS_RECHECK_MS = 250;

/** The offsets `[startOffset, endOffset)` include all records that only the old source has. */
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
  /** The failover points of the topics that the new source still has. */
  readonly points: readonly FailoverPoint[];
  /** The topics of the old source that become copies. */
  readonly topics: readonly Original[];
  readonly surplus: readonly Surplus[];
  /** False below level 17 of `metadata.version`: a topic with a surplus is then deleted and created again. */
  readonly keepsTopics: boolean;
  /** What the operator should know before. */
  readonly warnings: readonly string[];
}

/** Finds what a failback would save and remove. Changes nothing. @throws MoldauError */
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
  if (own !== undefined && own.state !== 'failed-over') {
    const isUnfinished =
      own.sourceClusterId === sourceClusterId && (await unfinishedSaves(target, old.failoverPoints, call)).length > 0;
    if (isUnfinished)
      return {
        link: own,
        oldStore,
        points: old.failoverPoints,
        topics: [],
        surplus: [],
        keepsTopics: true,
        warnings: [],
      };
    throw new MoldauError(
      'DUPLICATE_RESOURCE',
      `this cluster has a mirror ${name} that is ${own.state}: see moldau mirror status`,
    );
  }
  if (own?.sourceClusterId === sourceClusterId && own.generation > old.generation) {
    const message =
      'this cluster has taken over last, so a failback would remove its newest records: run it on the other cluster';
    throw new MoldauError('POLICY_VIOLATION', message);
  }
  const unmoved = { failoverPoints: [], divergences: [], movedGroups: [], fencedTopics: [] };
  const swapped = { sourceRegistry: old.targetRegistry, targetRegistry: old.sourceRegistry };
  const link = await admitLink(
    clusters,
    { ...old, ...wanted, ...unmoved, ...swapped, state: 'active', sourceClusterId },
    call,
  );
  const promoted = new Map((await sourceTopics(source, link, call)).map((topic) => [topic.topicId, topic]));
  const points = agreedPoints(old).filter(({ topicId }) => promoted.has(topicId));
  const topics = (await listOriginals(target, { link, points }, call)).filter((topic) => stageOf(topic) !== 'copy');
  const keepsTopics = await hasFullMirrors(target, call);
  const tails = await mapConcurrently(topics, (topic) => findTails(clusters, topic, call));
  const surplus = tails
    .flat()
    .map(({ at: { topic, partition }, startOffset, endOffset }) => ({ topic, partition, startOffset, endOffset }));
  const warnings = topics.flatMap((topic, index) => [
    ...(tails[index]?.length ? tailWarnings(topic, { keepsTopics }) : []),
    ...(topic.partitionCount > (promoted.get(topic.point.topicId)?.partitionCount ?? 0)
      ? [
          `topic ${topic.name} has more partitions here than in the source. They stay empty, and the mirror reports them until the source has ${topic.partitionCount} too`,
        ]
      : []),
  ]);
  return { link, oldStore, points, topics, surplus, keepsTopics, warnings };
}

/**
 * Saves the records that only the old source has, removes them from their topics, and reverses the link. A failback that
 * was interrupted continues when it is run again, and also returns what it had saved before.
 *
 * @throws MoldauError
 */
export async function failBack(clusters: Clusters, plan: FailbackPlan, call: Call): Promise<readonly SavedRecords[]> {
  const { target } = clusters;
  const { link, points, oldStore } = plan;
  await using store = await LinkStore.open(target, call);
  const own = store.find(link.name);
  if (own === undefined || own.state === 'failed-over')
    await withFailback(clusters, { link, store }, call, async (call) => {
      await closeOriginals(target, plan, call);
      await removeTails(clusters, plan, call);
      await finishRecreations(target, points, call);
      const topics = await listOriginals(target, plan, call);
      await setConfigs(target, topics, ({ point }) => copyConfigs(link.name, point.topicId), call);
      await store.create(call);
      await store.clear(link.name, call);
      await store.putProgress(link.name, reversedProgress(oldStore.progress(link.name), topics), call);
      const reversal = { link, store, oldStore, points: topics.map(({ point }) => point) };
      for (const sync of STATE_SYNCS) await sync.reverse?.(clusters, reversal, call);
      await store.putLink(link, call);
      // Soon, or a producer could create a new topic of the source as an ordinary one. The copier repeats and reports what fails.
      await applyTopicPlan(
        target,
        await compareTopics(clusters, link, await targetTopics(target, link, call), call),
        call,
      );
    });
  const saves = await unfinishedSaves(target, points, call);
  const saved: SavedRecords[] = [];
  for (const each of saves)
    saved.push({ topic: each.original, savedTopic: each.name, records: await countSaved(target, each, call) });
  await stopTopics(target, saves, call);
  return saved;
}

/** Returns the failover points, lowered to where the failover has found that the clusters differ. */
function agreedPoints({ failoverPoints, divergences }: MirrorLink): FailoverPoint[] {
  const offsets = new Map(divergences.map((each) => [partitionKey(each), each.offset]));
  return failoverPoints.map((point) => ({
    ...point,
    endOffsets: point.endOffsets.map((end, partition) => offsets.get(partitionKey({ ...point, partition })) ?? end),
  }));
}

/** Tells the new copiers since when the topics lack records. They compare that with `delete.retention.ms`. */
function reversedProgress(old: MirrorProgress | undefined, originals: readonly Original[]): MirrorProgress {
  if (old === undefined) return MirrorProgress.create({});
  const unknown = { sourceEnd: -1, copyEnd: -1, completeMs: old.reportedMs, skippedOffsets: 0, isSourceUnknown: false };
  const topics = originals.map(({ name: topic, topicId, partitionCount: length }) => ({
    topic,
    topicId,
    partitions: Array.from({ length }, () => unknown),
  }));
  return MirrorProgress.create({ topics });
}

/** Turns the originals into stopped copies, whose ends are final. */
async function closeOriginals(target: Client, plan: FailbackPlan, call: Call): Promise<void> {
  const { clock, timers } = partsOf(target).ports;
  const topics = (await listOriginals(target, plan, call)).filter((topic) => stageOf(topic) === 'original');
  await setConfigs(target, topics, () => ({ 'mirror.state': 'stopped', 'mirror.source.topic.id': undefined }), call);
  const deadlineMs = clock.nowMs() + call.timeoutMs;
  // An open transaction can still commit, and a copy would ignore its marker.
  await mapConcurrently(topics, async (topic) => {
    while ((await finalEnds(target, topic, call)).some(({ openTransactions }) => openTransactions > 0)) {
      if (clock.nowMs() >= deadlineMs) {
        const message = `topic ${topic.name} has an open transaction that may still commit, so nothing was removed. The topics are read-only now. Wait for its timeout or end it with moldau txn abort, and run failback again`;
        throw new MoldauError('POLICY_VIOLATION', message);
      }
      await delay(timers, TRANSACTIONS_RECHECK_MS, call.signal);
    }
  });
  // A failback that was given up may have saved other records at the same offsets.
  await stopTopics(
    target,
    await unfinishedSaves(
      target,
      topics.map(({ point }) => point),
      call,
    ),
    call,
  );
  await setConfigs(
    target,
    topics,
    ({ point }) => ({ ...copyConfigs(plan.link.name, point.topicId), 'mirror.state': 'stopped' }),
    call,
  );
}

async function removeTails(clusters: Clusters, plan: FailbackPlan, call: Call): Promise<void> {
  const { target } = clusters;
  const { keepsTopics } = plan;
  const topics = (await listOriginals(target, plan, call)).filter((topic) => stageOf(topic) !== 'copy');
  const savedTopics = await listSavedTopics(target, plan.points, call);
  const found = await mapConcurrently(topics, async (original) => ({
    original,
    tails: (await findTails(clusters, original, call)).filter(({ offset, endOffset }) => offset < endOffset),
  }));
  // One topic at a time, which bounds the batches in memory.
  for (const { original, tails } of found.filter((each) => each.tails.length > 0)) {
    const { name } = original;
    if (!keepsTopics && !plan.surplus.some(({ topic }) => topic === name)) {
      const message = `topic ${name} got records meanwhile, so it must be deleted and copied again. The topics are read-only now: run failback again`;
      throw new MoldauError('POLICY_VIOLATION', message);
    }
    const saved = present(savedTopics.get(name), 'the saved topics of an original');
    await saveTails(target, { original, tails, saved, keepsTopics }, call);
    // Any replica may have compacted earlier values away in favour of the tail, and only the source still has them.
    const remove = ({ at, offset, endOffset }: Tail): Promise<void> =>
      truncateMirrored(target, at, { offset: isCompacted(original) ? 0 : offset, expectedEnd: endOffset }, call);
    await (keepsTopics ? mapConcurrently(tails, remove) : recreateTopic(target, original, call));
  }
}

/** Returns the topics of the old source that have a failover point, at any stage. */
async function listOriginals(
  target: Client,
  { link, points }: Pick<FailbackPlan, 'link' | 'points'>,
  call: Call,
): Promise<Original[]> {
  const byName = new Map(points.map((point) => [point.topic, point]));
  return (await targetTopics(target, link, call)).flatMap((topic) => {
    const point = byName.get(topic.name);
    if (point === undefined) return [];
    const original = { ...topic, point };
    return topic.topicId === point.sourceTopicId || stageOf(original) !== 'original' ? original : [];
  });
}

async function unfinishedSaves(target: Client, points: readonly FailoverPoint[], call: Call) {
  const all = await listSavedTopics(target, points, call);
  return [...all].flatMap(([original, { unfinished }]) =>
    unfinished === undefined ? [] : { ...unfinished, original },
  );
}

function stageOf(topic: Original): 'original' | 'stopped copy' | 'copy' {
  if (configOf(topic, 'mirror.source.topic.id') !== topic.point.topicId) return 'original';
  const state = configOf(topic, 'mirror.state');
  if (state === 'mirroring') return 'copy';
  return state === 'stopped' ? 'stopped copy' : 'original';
}

function isCompacted(topic: Original): boolean {
  return listValue(configOf(topic, 'cleanup.policy')).includes('compact');
}

function* tailWarnings(topic: Original, level: Pick<FailbackPlan, 'keepsTopics'>): Generator<string> {
  const { name, point } = topic;
  if (!level.keepsTopics)
    yield `topic ${name} is deleted and copied again. It keeps its replicas and configs, but not its id or the offsets of groups that only this cluster has. To keep the topic, first raise metadata.version to 17`;
  else if (isCompacted(topic))
    yield `topic ${name} is compacted, so each partition that loses records is emptied and copied again`;
  if (needsDenial(point, level))
    yield `if this cluster checks ACLs, only super users can save and read the records that are removed from topic ${name}`;
}
