/** Copies the states of queues. As for offsets, a round reads the target first, and writes only where that has not changed. */
import { bytesEqual, type Offset } from '@moldau/base';
import { partitionKey } from '@moldau/client/parts';
import { matchesPattern, shareStateWithin } from '@moldau/metadata';
import { KeptShareState } from '@moldau/proto';
import { type Call, type Clusters, failureOf, mapConcurrently } from '../../cluster/call.ts';
import { copiesGroup, copiesQueue } from '../../cluster/link-scope.ts';
import { claimPositions } from '../../cluster/position-calls.ts';
import { someNames } from '../../cluster/some-names.ts';
import { listCopies, sourceTopics, type Topic } from '../../cluster/topics.ts';
import { lastEpochOf } from '../../history/history-entries.ts';
import type { Losses } from '../../history/losses.ts';
import { positionsAtFailover } from '../groups/failover-positions.ts';
import { awaitStillness, type SourceActivity, sourceActivity } from '../groups/group-fence.ts';
import { aheadOfPoint, type GroupProblem, isLastRound, type Problem, syncProblems } from '../groups/group-problem.ts';
import { awaitsCopy, claimedTopics, copiedEnds, type GroupTopic, groupTopics } from '../groups/group-topics.ts';
import { changeKnown, inheritKnown, KNOWN_QUEUES } from '../groups/known-groups.ts';
import { heldBack, lossesBelow, UNCONFIRMED } from '../groups/lost-positions.ts';
import { positionGuard } from '../rounds/guarded-call.ts';
import type { StateSync, SyncProblem, SyncRound } from '../state-sync.ts';
import { compareDeclarations, syncDeclarations } from './declaration-sync.ts';
import { deleteQueues } from './deleted-queues.ts';
import {
  groupIdsOf,
  positionOf,
  type Queue,
  queueKey,
  type SourceQueues,
  type StoredQueue,
  sourceQueues,
  targetQueues,
  writeQueue,
} from './queue-states.ts';
import { type CheckedQueue, withoutReplacedJobs } from './replaced-jobs.ts';

const UNCOPIED = 'these queues are not copied, so their waiting jobs may never run here';
export const UNCOPIED_REMEDY = 'add them with moldau mirror edit --queues and --groups';
const REPEATS =
  'the source tells only start offsets. Where jobs are left, the last finished ones and those after an unfinished one run again, and attempts are counted from 1';

export const QUEUE_SYNC: StateSync = {
  name: 'queues',
  everyMs: 2_000,
  copy: syncQueues,

  async differences(clusters, { link }, call) {
    const topics = await sourceTopics(clusters.source, link, call);
    const found = await sourceQueues(clusters, topics, call);
    const names = groupIdsOf(found.queues).filter((groupId) => !matchesPattern(link.movedGroups, groupId));
    const uncopied = names.filter((groupId) => !copiesQueue(link, groupId));
    const coarse = found.offers === 'states' ? [] : names.filter((groupId) => copiesQueue(link, groupId));
    const here = link.copiesQueues
      ? await targetQueues(clusters, await listCopies(clusters.target, link, call), call)
      : [];
    const { declared, differences } = await compareDeclarations(clusters, link, topics, call);
    const living = declared.flatMap(({ record }) => (record.isDeleted ? [] : record.name));
    const stale = groupIdsOf(here.filter(({ isMirrored, startOffset }) => isMirrored && startOffset >= 0)).filter(
      (groupId) => copiesQueue(link, groupId) && !names.includes(groupId) && !living.includes(groupId),
    );
    const when = (applies: boolean, message: string, remedy: string) =>
      applies ? [{ kind: 'queues', message, remedy }] : [];
    return [
      ...differences,
      ...when(uncopied.length > 0, `${UNCOPIED}: ${someNames(uncopied)}`, UNCOPIED_REMEDY),
      ...when(
        coarse.length > 0,
        `${someNames(coarse)}: ${REPEATS}`,
        'let the workers finish all jobs before they move',
      ),
      ...when(
        stale.length > 0,
        `the source does not show these queues, and this cluster still has their state: ${someNames(stale)}`,
        'if they were deleted, run moldau group delete --allow-internal here too',
      ),
      ...found.problems.flatMap(({ groupId, text }) =>
        when(true, `queue ${groupId}: ${text}`, 'run moldau mirror check later, as a user who may describe the group'),
      ),
    ];
  },

  async reverse({ target }, reversal, call) {
    await inheritKnown(KNOWN_QUEUES, reversal, call);
    const parts = await positionsAtFailover('queue-starts', reversal, async (noted) => {
      const originals = noted.map(({ topic, sourceTopicId }) => ({ name: topic, topicId: sourceTopicId }));
      const queues = await targetQueues({ target }, originals, call);
      return queues.filter(({ groupId }) => copiesQueue(reversal.link, groupId));
    });
    const topics = claimedTopics(reversal.points);
    for (const positions of parts) await claimPositions(target, { topics, positions, ofQueues: true }, call);
  },
};

async function syncQueues(clusters: Clusters, round: SyncRound, call: Call): Promise<SyncProblem[]> {
  const { link, handover } = round;
  const isCopying = link.copiesQueues && link.groups.length > 0;
  if (!isCopying && handover === undefined) return [];
  const { topics, leftOut } = await groupTopics(clusters, round, call);
  if (topics.size === 0) return [];
  const originals = [...topics.values()].map((topic) => ({ ...topic, topicId: topic.sourceTopicId }));
  const isFinal = isCopying && handover?.isFinal === true;
  const activity = isFinal ? await sourceActivity(clusters, { kind: 'queues', topics }, call) : undefined;
  const known = new Set(round.store.get(KNOWN_QUEUES, link.name)?.groupIds);
  const version = round.store.version(KNOWN_QUEUES, link.name);
  const existing = byKey(isCopying ? await targetQueues(clusters, [...topics.values()], call) : []);
  const mirrored = [...existing.values()].filter(
    (it) => it.isMirrored && it.startOffset >= 0 && copiesQueue(link, it.groupId),
  );
  const found = await sourceQueues(clusters, originals, call, groupIdsOf(mirrored));
  const declaring = isCopying && found.offers === 'states' ? [...topics.values()] : [];
  const declarations = await syncDeclarations(clusters, round, declaring, call);
  const wanted = found.queues.filter(({ groupId }) => copiesQueue(link, groupId));
  const problems = found.problems.filter(({ groupId }) => copiesGroup(link, groupId));
  const work = { clusters, round, call };
  await changeKnown(KNOWN_QUEUES, work, { added: groupIdsOf(wanted).filter((groupId) => !known.has(groupId)) });
  problems.push(...(await deleteQueues(clusters, round, { mirrored, found, known, declarations, topics }, call)));
  const begun: Queue[] = [];
  if (wanted.length > 0) {
    const ends = await copiedEnds(clusters, topics, call);
    // Asked after the ends, so that the answer knows of every election whose records the copy has below them.
    const checked = await withoutReplacedJobs(clusters, wanted, topics, call);
    const changed = checked.filter((queue) => {
      const end = ends.get(partitionKey(queue));
      return end !== undefined && !isSame(existing.get(queueKey(queue)), stateWithin(queue, end));
    });
    const ahead = await aheadOfPoint(round, groupIdsOf(changed));
    problems.push(...ahead);
    const aheadIds = new Set(ahead.map(({ groupId }) => groupId));
    for (const queue of changed) if (!existing.has(queueKey(queue))) begun.push(queue);
    const losses = await lossesBelow(clusters, round, { changed, topics, ends }, call);
    if (!(await round.mayChange())) return [];
    await mapConcurrently(checked, async (queue) => {
      const at = partitionKey(queue);
      const of = { queue, before: existing.get(queueKey(queue)), topic: topics.get(queue.topic), end: ends.get(at) };
      const { groupId } = queue;
      if (aheadIds.has(groupId)) return;
      const position = positionOf(queue);
      if (isLastRound(round, groupId) && awaitsCopy(round, of.topic, { position, end: of.end }))
        problems.push({ groupId, at, text: 'the copy lacks some of its jobs, or has no leader', severity: 'pending' });
      const problem = await copyQueue(clusters, round, { ...of, losses }, call);
      if (problem !== undefined) problems.push({ ...problem, groupId, at });
    });
  }
  // A topic that is left out may have further states. Before a first one has arrived, another round may have dropped the name.
  const living = new Set(isCopying && leftOut.length === 0 ? groupIdsOf([...wanted, ...mirrored]) : known);
  const gone = { groupIds: new Set([...known].filter((id) => copiesQueue(link, id) && !living.has(id))), version };
  await changeKnown(KNOWN_QUEUES, work, { added: groupIdsOf(begun), gone });
  if (activity !== undefined)
    problems.push(...(await checkFinal(clusters, round, { activity, found, originals }, call)));
  return [
    ...declarations.problems,
    ...leftBehind(round, found.queues),
    ...(activity?.problems ?? []),
    ...syncProblems('queue', problems, round),
  ];
}

function stateWithin(queue: Queue, end: Offset): Queue {
  return shareStateWithin({ ...queue, startOffset: Math.max(queue.startOffset, 0) }, end);
}

async function copyQueue(
  clusters: Clusters,
  round: SyncRound,
  of: {
    readonly queue: CheckedQueue;
    readonly before: StoredQueue | undefined;
    readonly topic: GroupTopic | undefined;
    readonly end: Offset | undefined;
    readonly losses: Losses;
  },
  call: Call,
): Promise<Problem | undefined> {
  const { queue, before, topic, losses } = of;
  if (topic === undefined || of.end === undefined) return undefined;
  const lostOffset = losses.offsets.get(partitionKey(queue)) ?? Infinity;
  const end = Math.min(of.end, lostOffset);
  const isLast = isLastRound(round, queue.groupId);
  if (queue.startOffset < 0 && !(isLast && end === 0)) {
    const text =
      'the source has stored no start offset, so workers start here as share.auto.offset.reset says. Let them finish a job there, or set the offset with kafka-share-groups.sh';
    return end === 0 ? undefined : { text, severity: 'loss' };
  }
  const wanted = stateWithin(queue, end);
  const isCopied = isSame(before, wanted);
  if (before?.isMirrored === false) {
    if (isCopied) return undefined;
    const text =
      'it was used or reset in this cluster, and keeps its own state. To follow the source again, stop its workers here and run moldau group delete --allow-internal';
    return { text, severity: Math.min(before.startOffset, wanted.startOffset) >= end ? 'harmless' : 'loss' };
  }
  // The target has jobs that the source has lost, and they stay finished.
  const position = before === undefined ? 0 : positionOf(before);
  if (position > lostOffset) return heldBack(lostOffset);
  // A state that was cut also shows a loss, unless the epochs of a copy have just shown that it is repaired.
  const { sharedEnd = Infinity } = queue;
  const at = { topic: topic.name, topicId: topic.topicId, partition: queue.partition };
  const stored = { name: round.link.name, store: round.store };
  if (position > sharedEnd && (topic.point !== undefined || lastEpochOf(stored, at, end) < 0))
    return heldBack(sharedEnd);
  const held = positionOf(queue) > lostOffset ? heldBack(lostOffset) : undefined;
  // The target also shows a state that is not replicated yet. So the last round writes it again, and waits for that.
  if (!isLast && isCopied && hasPermitsOf(before, wanted)) return held;
  if (!isCopied && (queue.sharedEnd === undefined || losses.unanswered.has(partitionKey(queue)))) return UNCONFIRMED;
  const guard = positionGuard(round.link, call);
  const fields = { topicId: topic.topicId, expectedStateEpoch: before?.stateEpoch ?? -1, guard, isDeleted: false };
  try {
    await writeQueue(clusters, wanted, fields, call);
    return held;
  } catch (error) {
    const { code, message } = failureOf(error, call.signal);
    // Another copier or a failover was faster.
    if (code === 'INVALID_RECORD_STATE' && !isLast) return undefined;
    return { text: `its state is not copied: ${message}`, severity: 'pending' };
  }
}

/** Returns a problem for each queue that moves and whose state may still change in the source. */
async function checkFinal(
  clusters: Clusters,
  round: SyncRound,
  { activity, found, originals }: { activity: SourceActivity; found: SourceQueues; originals: readonly Topic[] },
  call: Call,
): Promise<GroupProblem[]> {
  const moving = new Set(
    groupIdsOf(found.queues).filter((id) => copiesQueue(round.link, id) && isLastRound(round, id)),
  );
  const each = (groupIds: readonly string[], text: string, severity: GroupProblem['severity']): GroupProblem[] =>
    groupIds.filter((groupId) => moving.has(groupId)).map((groupId) => ({ groupId, text, severity }));
  const busy = activity.active.flatMap(({ groupId, isBusy }) => (isBusy ? groupId : []));
  const running = each(busy, 'jobs are still running in the source. Allow more time, or stop its workers', 'pending');
  if (activity.isClosed || moving.size === 0) return running;
  await awaitStillness(clusters, call);
  const [copied, again] = [byKey(found.queues), await sourceQueues(clusters, originals, call)];
  const changed = again.queues.filter((queue) => !isSame(copied.get(queueKey(queue)), queue));
  return [
    ...running,
    ...again.problems.filter(({ groupId }) => moving.has(groupId)),
    ...each(groupIdsOf(changed), 'it still finishes jobs in the source. Stop its workers', 'pending'),
    ...each(
      [...found.withMembers, ...activity.active.map(({ groupId }) => groupId)],
      'it has workers in the source, whose later jobs also run here. Stop them',
      round.handover?.isStep ? 'pending' : 'harmless',
    ),
    ...(found.offers === 'states' ? [] : each([...moving], REPEATS, 'harmless')),
  ];
}

/** Refuses a planned failover that moves a topic without its queue, unless the link excludes that queue by name. */
function leftBehind({ link, handover }: SyncRound, queues: readonly Queue[]): SyncProblem[] {
  const names = groupIdsOf(
    queues.filter(({ topic, groupId }) => handover?.topics.has(topic) || handover?.movesGroup(groupId)),
  ).filter((id) => !copiesQueue(link, id) && !matchesPattern([...link.excludedGroups, ...link.movedGroups], id));
  const message = `${UNCOPIED}: ${someNames(names)}; ${UNCOPIED_REMEDY}`;
  return names.length === 0 ? [] : [{ topic: '', message, severity: 'loss' }];
}

function byKey<T extends Queue>(queues: readonly T[]): Map<string, T> {
  return new Map(queues.map((queue) => [queueKey(queue), queue]));
}

/** Compares the jobs. The window of a rate limit also changes while no job does. */
function isSame(left: Queue | undefined, right: Queue): boolean {
  const jobsOf = (queue: Queue): Uint8Array =>
    KeptShareState.encode({ ...queue, rateWindow: undefined, lastLeader: undefined });
  return left !== undefined && bytesEqual(jobsOf(left), jobsOf(right));
}

function hasPermitsOf(copy: Queue | undefined, { rateWindow: wanted }: Queue): boolean {
  const stored = copy?.rateWindow;
  return wanted === undefined || (stored?.writer === wanted.writer && stored.sequence === wanted.sequence);
}
