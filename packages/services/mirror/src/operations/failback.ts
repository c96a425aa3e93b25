import { present } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { delay, partsOf } from '@moldau/client/parts';
import { type FailoverPoint, type MirrorLink, MirrorProgress } from '@moldau/proto';
import { type Call, type Clusters, mapConcurrently } from '../cluster/call.ts';
import { agreedPoints } from '../cluster/link-scope.ts';
import { describeMirrored, truncateMirrored } from '../cluster/mirror-calls.ts';
import { configOf, isCompacted, partitionsOf, setConfigs, sourceTopics, targetTopics } from '../cluster/topics.ts';
import { saveOldCopies } from '../failback/emptied-partitions.ts';
import { firstPointMs, storeFirstPoint } from '../failback/first-point.ts';
import { handledTailWarnings } from '../failback/handled-tails.ts';
import { removalWarnings } from '../failback/removals.ts';
import { survey } from '../failback/survey.ts';
import { topicWarnings } from '../failback/warnings.ts';
import { finalEnds, stopTopics } from '../failover/promotion.ts';
import { withFailback } from '../failover/reversal.ts';
import { oldCopies, type StoredLink, savedSet } from '../history/history-entries.ts';
import { KEPT_OFFSETS, keptValue } from '../history/kept-records.ts';
import { continuesSave, countSaved, listSavedTopics, type SavedRecords, saveTails } from '../history/saved-topics.ts';
import type { Original, Tail } from '../history/tails.ts';
import { LinkStore } from '../link/link-store.ts';
import { describeMirror } from '../link/mirror-control.ts';
import { finishRecreations } from '../old-formats/index.ts';
import { STATE_SYNCS } from '../sync/state-syncs.ts';
import { copyConfigs } from '../sync/topics/topic-plan.ts';
import { applyTopicPlan, compareTopics } from '../sync/topics/topic-sync.ts';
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
  /** Topics of the source that cannot be copied, because another topic has their name here. */
  readonly taken: readonly string[];
  /** What the operator should know before. */
  readonly warnings: readonly string[];
}

interface FailbackCall extends Call {
  /** Gets the result before the last step. That step may succeed although its call fails, and a repetition is then refused. */
  readonly onSaved?: (saved: readonly SavedRecords[]) => void;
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
  // Refuses an old cluster before the operator confirms the plan.
  await describeMirror(target, { name, sourceClusterId }, call);
  const oldStore = await LinkStore.open(source, call);
  const old = oldStore.find(name);
  if (old?.state !== 'failed-over' || old.sourceClusterId !== (await target.admin().describeCluster(call)).clusterId) {
    const message = `the source has no mirror ${name} of this cluster that has failed over: run failback on the old source, and name the cluster that took over as the source. If only some topics have moved, fail the others over first. If the mirror was deleted there, create a new one`;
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
        taken: [],
        warnings: [],
      };
    const isReversed = own.sourceClusterId === sourceClusterId && own.generation === old.generation;
    const advice = isReversed
      ? `an earlier failback has reversed it. If that saved records, they are in topics named __failback.*. Keep moldau mirror run ${name} running, and compare the rights of both clusters with moldau mirror check ${name}`
      : 'see moldau mirror status';
    throw new MoldauError('DUPLICATE_RESOURCE', `this cluster has a mirror ${name} that is ${own.state}: ${advice}`);
  }
  if (own?.sourceClusterId === sourceClusterId && own.generation > old.generation) {
    const message =
      'this cluster has taken over last, so a failback would remove its newest records: run it on the other cluster';
    throw new MoldauError('POLICY_VIOLATION', message);
  }
  const unmoved = { failoverPoints: [], divergences: [], wholeTopics: [], movedGroups: [], fencedTopics: [] };
  const swapped = { sourceRegistry: old.targetRegistry, targetRegistry: old.sourceRegistry };
  const link = await admitLink(
    clusters,
    { ...old, ...wanted, ...unmoved, ...swapped, state: 'active', sourceClusterId },
    call,
  );
  const promoted = new Set((await sourceTopics(source, link, call)).map(({ topicId }) => topicId));
  const points = agreedPoints(old).filter(({ topicId }) => promoted.has(topicId));
  const topics = (await listOriginals(target, { link, points }, call)).filter((topic) => stageOf(topic) !== 'copy');
  const found = await survey(clusters, { link, oldStore }, topics, call);
  const tails = found.topics.flatMap((topic) => topic.tails);
  const surplus = tails.map(({ at: { topic, partition }, startOffset, endOffset }) => ({
    topic,
    partition,
    startOffset,
    endOffset,
  }));
  const warnings = [
    ...found.topics.flatMap((topic) => [...topicWarnings(topic)]),
    ...found.warnings,
    ...(await handledTailWarnings(target, tails, call)),
    ...(await removalWarnings(clusters, { link, oldStore }, call)),
  ];
  return { link, oldStore, points, topics, surplus, warnings, taken: found.taken };
}

/**
 * Saves the records that only the old source has, removes them from their topics, and reverses the link. A failback that
 * was interrupted continues when it is run again, and also returns what it had saved before.
 *
 * @throws MoldauError
 */
export async function failBack(
  clusters: Clusters,
  plan: FailbackPlan,
  { onSaved, ...call }: FailbackCall,
): Promise<readonly SavedRecords[]> {
  const { target } = clusters;
  const { link, points, oldStore } = plan;
  await using store = await LinkStore.open(target, call);
  const own = store.find(link.name);
  if (own === undefined || own.state === 'failed-over')
    await withFailback(clusters, { link, store }, call, async (call) => {
      const of = { ...clusters, name: link.name, store };
      await store.create(call);
      await closeOriginals(of, plan, call);
      await removeTails(of, plan, call);
      await finishRecreations(target, points, call);
      const topics = await listOriginals(target, plan, call);
      await setConfigs(target, topics, ({ point }) => copyConfigs(link.name, point.topicId), call);
      await store.clear(link.name, call, ['saved']);
      const pointMs = firstPointMs(oldStore.link(link.name).failoverPoints);
      await store.putProgress(link.name, { ...reversedProgress(oldStore.progress(link.name), topics), pointMs }, call);
      const hasTail = (await unfinishedSaves(target, points, call)).length > 0;
      const reversal = { link, store, oldStore, hasTail, points: await cutPoints(of, topics, call) };
      for (const sync of STATE_SYNCS) await sync.reverse?.(clusters, reversal, call);
      await storeFirstPoint(target, { link, points: oldStore.link(link.name).failoverPoints, copies: topics }, call);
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
  onSaved?.(saved);
  await stopTopics(target, saves, call);
  return saved;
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
async function closeOriginals(
  { target, name, store }: Clusters & StoredLink,
  plan: FailbackPlan,
  call: Call,
): Promise<void> {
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
  // These entries are from the time when the topics were last copies.
  for (const set of topics.map((topic) => savedSet(name, topic)))
    await store.changeMembers(set, { removed: store.members(set) }, call);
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

async function removeTails(of: Clusters & StoredLink, plan: FailbackPlan, call: Call): Promise<void> {
  const { target } = of;
  const stopped = (await listOriginals(target, plan, call)).filter((topic) => stageOf(topic) !== 'copy');
  // Either cluster may have changed since the plan.
  const { topics } = await survey(of, plan, stopped, call);
  const keeping = topics
    .map(({ original, keptEnds }) => ({ ...original, value: keptValue(keptEnds) }))
    .filter((topic) => (topic.value ?? '') !== configOf(topic, KEPT_OFFSETS));
  await setConfigs(target, keeping, ({ value }) => ({ [KEPT_OFFSETS]: value }), call);
  const savedTopics = await listSavedTopics(target, plan.points, call);
  // One topic at a time, which bounds the batches in memory.
  for (const surveyed of topics) {
    const { original } = surveyed;
    const { name } = original;
    const tails = surveyed.tails.filter(({ offset, endOffset }) => offset < endOffset);
    if (tails.length === 0) continue;
    const { unfinished, nextName } = present(savedTopics.get(name), 'the saved topics of an original');
    const last = unfinished.at(-1);
    const saved = { unfinished: last && (await continuesSave(target, last, tails, call)) ? last : undefined, nextName };
    await saveTails(target, { original, tails, saved }, call);
    // Any replica may have compacted earlier values away in favour of the tail, and only the source still has them.
    const isEmptied = isCompacted(original);
    if (isEmptied) await saveOldCopies(of, { ...surveyed, tails }, call);
    const remove = ({ at, offset, endOffset }: Tail): Promise<void> =>
      truncateMirrored(target, at, { offset: isEmptied ? 0 : offset, expectedEnd: endOffset }, call);
    await mapConcurrently(tails, remove);
  }
}

/** Returns the points, lowered to where tails were removed. A group beyond that would skip the records that come instead. */
function cutPoints(of: Clusters & StoredLink, topics: readonly Original[], call: Call): Promise<FailoverPoint[]> {
  return mapConcurrently(topics, async (topic) => {
    const olds = oldCopies(of, topic);
    const endOffsets = await mapConcurrently(partitionsOf(topic), async (at) => {
      const { endOffset } = await describeMirrored(of.target, at, call);
      const cut = endOffset > 0 ? endOffset : (olds.get(at.partition)?.endOffset ?? 0);
      return Math.min(topic.point.endOffsets[at.partition] ?? 0, cut);
    });
    return { ...topic.point, endOffsets };
  });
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
  return [...all].flatMap(([original, { unfinished }]) => unfinished.map((topic) => ({ ...topic, original })));
}

function stageOf(topic: Original): 'original' | 'stopped copy' | 'copy' {
  if (configOf(topic, 'mirror.source.topic.id') !== topic.point.topicId) return 'original';
  const state = configOf(topic, 'mirror.state');
  if (state === 'mirroring') return 'copy';
  return state === 'stopped' ? 'stopped copy' : 'original';
}
