/**
 * Copies the offsets of groups. A round reads the target, then the source, and commits only where the target is still as it
 * was read. So a slow copier cannot undo the work of another one, or of a failover.
 */

import type { Offset } from '@moldau/base';
import type { Client, GroupListing } from '@moldau/client';
import { partitionKey, unlessError } from '@moldau/client/parts';
import { matchesPattern } from '@moldau/metadata';
import type { MirrorDifference } from '@moldau/proto';
import { type Call, type Clusters, failureOf, mapConcurrently } from '../../cluster/call.ts';
import { copiesGroup, unmoved } from '../../cluster/link-scope.ts';
import { claimPositions } from '../../cluster/position-calls.ts';
import { someNames } from '../../cluster/some-names.ts';
import { listCopies, listSource, partitionsOf } from '../../cluster/topics.ts';
import { markOffsets, removeGroupFence } from '../../old-formats/index.ts';
import { positionGuard } from '../rounds/guarded-call.ts';
import type { StateSync, SyncProblem, SyncRound } from '../state-sync.ts';
import { AwaitedCommits } from './awaited-commits.ts';
import { positionsAtFailover } from './failover-positions.ts';
import {
  type CommitOutcome,
  changeTo,
  commitMarked,
  type OffsetChange,
  offsetsOf,
  type StoredOffset,
} from './group-commits.ts';
import { awaitStillness, type SourceActivity, sourceActivity } from './group-fence.ts';
import { aheadOfPoint, type GroupProblem, isLastRound, type Problem, syncProblems } from './group-problem.ts';
import { awaitsCopy, claimedTopics, copiedEnds, type GroupTopic, groupTopics } from './group-topics.ts';
import { holdBeforeLosses } from './held-offsets.ts';
import { changeKnown, inheritKnown, KNOWN } from './known-groups.ts';

/** Time for which one round waits for the transactions of a group. */
const STABLE_MS_MAX = 3_000;
const FOREIGN_REMEDY =
  'If the group has moved, say so with moldau mirror failover --groups. To follow the source again, run moldau group delete here';

export const GROUP_SYNC: StateSync = {
  name: 'groups',
  everyMs: 2_000,
  copy: syncGroups,

  async differences(clusters, { link }, call) {
    const unverified: MirrorDifference[] = [];
    const onUnverified = (error: Error): void => {
      const message = `a planned failover may miss the positions of a group: in the source, ${error.message}`;
      if (link.groups.length > 0)
        unverified.push({ kind: 'groups', message, remedy: 'give the login that right there' });
    };
    const groups = (await clusters.source.admin().listGroups({ ...call, onUnverified })).filter(
      ({ groupId, protocolType }) => protocolType !== 'share' && !matchesPattern(link.movedGroups, groupId),
    );
    const named = (names: readonly string[], what: string, remedy: string): MirrorDifference[] =>
      names.length === 0 ? [] : [{ kind: 'groups', message: `${what}: ${someNames(names)}`, remedy }];
    const of = (isOne: (group: GroupListing) => boolean, what: string, remedy: string): MirrorDifference[] =>
      named(
        groups.filter(isOne).map(({ groupId }) => groupId),
        what,
        remedy,
      );
    const { ahead, alone, hidden } = await groupsOfCopies(clusters, { link, groups }, call);
    return [
      ...unverified,
      ...named(
        hidden.sort(),
        "these groups have offsets in the copies, and the source's login may not describe them",
        'give the login that right there, or leave them out with moldau mirror edit --exclude-groups',
      ),
      ...named(
        alone.sort(),
        'these groups have offsets in the copies, and the source does not show them',
        'if they belong to this cluster, leave them out with moldau mirror edit --exclude-groups. If not, run moldau group delete here',
      ),
      ...named(
        ahead.sort(),
        'these groups have higher offsets here than in the source, so they would skip records after a failover',
        FOREIGN_REMEDY,
      ),
      ...of(
        ({ groupId }) => !copiesGroup(link, groupId),
        'the offsets of these groups are not copied',
        'add them with moldau mirror edit --groups, or set their offsets after the failover',
      ),
      ...of(
        ({ protocolType }) => protocolType === 'streams',
        'Moldau does not serve the protocol of these streams groups',
        'start their applications here with group.protocol=classic',
      ),
      ...of(
        ({ protocolType }) => protocolType === 'connect',
        'these groups of Kafka Connect keep their state in topics',
        'mirror the topics of config.storage.topic, offset.storage.topic and status.storage.topic, and move them together',
      ),
    ];
  },

  async reverse({ target }, reversal, call) {
    const { link, points } = reversal;
    await inheritKnown(KNOWN, reversal, call);
    const parts = await positionsAtFailover('positions', reversal, async (noted) => {
      const ids = new Map(noted.map(({ topic, sourceTopicId }) => [topic, sourceTopicId]));
      const found = await mapConcurrently(await copiedGroups(target, link, call), async ({ groupId }) =>
        (await offsetsOf(target, groupId, call)).flatMap(({ topic, partition }) => {
          const topicId = ids.get(topic);
          return topicId === undefined ? [] : { groupId, topicId, partition };
        }),
      );
      return found.flat();
    });
    for (const positions of parts) await claimPositions(target, { topics: claimedTopics(points), positions }, call);
    await removeGroupFence(target, link, call);
  },
};

async function copiedGroups(target: Client, link: SyncRound['link'], call: Call): Promise<GroupListing[]> {
  const groups = await target.admin().listGroups(call);
  return groups.filter(({ groupId, protocolType }) => protocolType !== 'share' && copiesGroup(link, groupId));
}

/** Finds the selected groups that are further in a copy than in its original, or only in the copy. A lower offset may be lag. */
async function groupsOfCopies(
  { source, target }: Clusters,
  { link, groups }: Pick<SyncRound, 'link'> & { readonly groups: readonly GroupListing[] },
  call: Call,
): Promise<Record<'ahead' | 'alone' | 'hidden', string[]>> {
  const found: Record<'ahead' | 'alone' | 'hidden', string[]> = { ahead: [], alone: [], hidden: [] };
  if (link.groups.length === 0) return found;
  const ofSource = new Set(groups.map(({ groupId }) => groupId));
  const copies = new Set(unmoved(link, await listCopies(target, link, call)).map(({ name }) => name));
  await mapConcurrently(await copiedGroups(target, link, call), async ({ groupId }) => {
    // The target first: a copied offset is then never ahead of a group that only advances.
    const ours = (await offsetsOf(target, groupId, call)).filter(({ topic }) => copies.has(topic));
    if (ours.length === 0) return;
    // A list silently lacks the groups that the login may not describe.
    const offsets = await unlessError('GROUP_AUTHORIZATION_FAILED', offsetsOf(source, groupId, call));
    if (offsets === undefined) return void found.hidden.push(groupId);
    if (offsets.length === 0 && !ofSource.has(groupId)) return void found.alone.push(groupId);
    const theirs = new Map(offsets.map((it) => [partitionKey(it), it.offset]));
    if (ours.some((it) => it.offset > (theirs.get(partitionKey(it)) ?? it.offset))) found.ahead.push(groupId);
  });
  return found;
}

/** One round for all groups. */
interface Work {
  readonly clusters: Clusters;
  readonly round: SyncRound;
  readonly topics: ReadonlyMap<string, GroupTopic>;
  readonly call: Call;
  readonly problems: GroupProblem[];
  readonly awaitedCommits: AwaitedCommits;
}

type OffsetsByGroup = ReadonlyMap<string, readonly StoredOffset[]>;

async function syncGroups(clusters: Clusters, round: SyncRound, call: Call): Promise<SyncProblem[]> {
  const { source, target } = clusters;
  const { link, handover, awaitedCommits = new AwaitedCommits() } = round;
  if (link.groups.length === 0) return [];
  const { topics, leftOut } = await groupTopics(clusters, round, call);
  if (topics.size === 0) return [];
  const work: Work = { clusters, round, topics, call, problems: [], awaitedCommits };
  awaitedCommits.beginRound();
  await markOffsets(target, round, [...topics.values(), ...leftOut], call);
  const activity = handover?.isFinal ? await sourceActivity(clusters, { kind: 'groups', topics }, call) : undefined;
  const general = [...(activity?.problems ?? [])];
  const onPartial = ({ message }: Error): void =>
    void general.push({
      topic: '',
      message: `the offsets of some groups are not copied: ${message}`,
      severity: 'pending',
    });
  // Only a warning, since mirrors without this right must still fail over. Before the last round, the next one catches up.
  const onUnverified = (error: Error): void => {
    const message = `the positions of a group may be missing or old: in the source, ${error.message}. Compare both clusters with moldau group describe before you start consumers here`;
    if (handover?.isFinal) general.push({ topic: '', message, severity: 'harmless' });
  };
  const groups = (await source.admin().listGroups({ ...call, onPartial, onUnverified })).filter(
    ({ groupId, protocolType }) => protocolType !== 'share' && copiesGroup(link, groupId),
  );
  const read = async (groupId: string): Promise<StoredOffset[]> =>
    (await offsetsOf(source, groupId, call)).filter(({ topic }) => topics.has(topic));
  // The mirror may have no right in the target on a group that reads none of its topics.
  const known = round.store.get(KNOWN, link.name)?.groupIds ?? [];
  const selected = new Set(known.filter((groupId) => copiesGroup(link, groupId)));
  const copied = await eachGroup(work, [...new Set([...groups.map(({ groupId }) => groupId), ...selected])], read);
  const readers = [...copied].flatMap(([id, offsets]) => (offsets.length > 0 || selected.has(id) ? id : []));
  if (readers.length > 0) {
    await changeKnown(KNOWN, work, { added: readers.filter((groupId) => !selected.has(groupId)) });
    const gone = { groupIds: new Set<string>(), version: round.store.version(KNOWN, link.name) };
    const begun: string[] = [];
    const existing = await eachGroup(work, readers, (groupId) => offsetsOf(target, groupId, call));
    const ends = await copiedEnds(clusters, topics, call);
    const waiting = new Set(unmoved(link, leftOut).map(({ name }) => name));
    const planned = await eachGroup(work, [...existing.keys()], async (groupId) => {
      const of = { groupId, existing: existing.get(groupId) ?? [], ends };
      const isEqual =
        textOf(copied.get(groupId) ?? []) === textOf(of.existing.filter(({ topic }) => topics.has(topic)));
      const mayReturn = of.existing.some(({ topic }) => waiting.has(topic));
      if (isEqual && !mayReturn && copied.get(groupId)?.length === 0) gone.groupIds.add(groupId);
      if (isEqual) return [];
      const wanted = await read(groupId);
      copied.set(groupId, wanted);
      const changes = changesOf(work, { ...of, wanted });
      if (selected.has(groupId)) changes.push(...(await deletionsOf(work, { ...of, wanted })));
      return changes;
    });
    const changing = [...planned].flatMap(([groupId, changes]) => (changes.length > 0 ? groupId : []));
    for (const problem of await aheadOfPoint(round, changing)) {
      work.problems.push(problem);
      planned.delete(problem.groupId);
    }
    const held = await holdBeforeLosses(clusters, round, { planned, topics, ends }, call);
    for (const problem of held.problems) work.problems.push(problem);
    await eachGroup(work, [...held.changes.keys()], async (groupId) => {
      const changes = held.changes.get(groupId) ?? [];
      if (changes.length === 0 || !(await round.mayChange())) return;
      const outcomes = await commitMarked(target, { groupId, guard: positionGuard(link, call) }, changes, call);
      if (changes.some(({ before }, index) => before === undefined && outcomes[index] === 'stored'))
        begun.push(groupId);
      for (const [index, change] of changes.entries()) {
        const problem = problemOf(change, outcomes[index], isLastRound(round, groupId));
        if (problem !== undefined) work.problems.push({ ...problem, groupId, at: partitionKey(change) });
      }
    });
    // Before a first commit has arrived, another round may have found the group gone from both clusters.
    await changeKnown(KNOWN, work, { added: begun, gone });
  }
  if (activity !== undefined) await checkFinal(work, { activity, groups, copied });
  return [...general, ...syncProblems('group', work.problems, round)];
}

function changesOf(
  { round, topics, problems, awaitedCommits }: Work,
  of: {
    readonly groupId: string;
    readonly wanted: readonly StoredOffset[];
    readonly existing: readonly StoredOffset[];
    readonly ends: ReadonlyMap<string, Offset>;
  },
): OffsetChange[] {
  const { groupId } = of;
  const existing = new Map(of.existing.map((each) => [partitionKey(each), each]));
  return of.wanted.flatMap((each): OffsetChange[] => {
    const at = partitionKey(each);
    const [topic, end, before] = [topics.get(each.topic), of.ends.get(at), existing.get(at)];
    if (isLastRound(round, groupId) && awaitsCopy(round, topic, { position: Number(each.offset), end }))
      problems.push({
        groupId,
        at,
        text: 'the copy has not reached its offset, or has no leader',
        severity: 'pending',
      });
    if (topic === undefined || end === undefined) return [];
    const offset = each.offset < end ? each.offset : BigInt(end);
    const key = `${topic.sourceTopicId} ${each.partition} ${groupId}`;
    const metadata = awaitedCommits.metadataFor({ key, wanted: each, before, copiedEnd: end });
    return changeTo({ ...each, topicId: topic.topicId, offset, metadata }, before);
  });
}

/** Those of a topic that has moved stay: whoever tidies up the source does not mean them. */
async function deletionsOf(
  { clusters, round, topics, call }: Work,
  { wanted, existing }: Readonly<Record<'wanted' | 'existing', readonly StoredOffset[]>>,
): Promise<OffsetChange[]> {
  const kept = new Set(wanted.map(partitionKey));
  const deletions = existing.flatMap((before) => {
    const topic = topics.get(before.topic);
    if (topic === undefined || topic.point !== undefined || kept.has(partitionKey(before))) return [];
    return { ...before, topicId: topic.topicId, before, isDeleted: true };
  });
  if (deletions.length === 0) return [];
  // Offsets also go with their topic. Its copy stays, and keeps them.
  const left = new Set((await listSource(clusters.source, round.link, call)).topics.map(({ topicId }) => topicId));
  return deletions.filter(({ topic }) => left.has(topics.get(topic)?.sourceTopicId ?? ''));
}

function problemOf(
  { offset, before, isDeleted }: OffsetChange,
  outcome: CommitOutcome | undefined,
  isLast: boolean,
): Problem | undefined {
  // The group now lives in the target alone.
  if (isDeleted && outcome === 'members') return undefined;
  if (outcome === 'members') {
    const text =
      'its offsets are not copied while it has members in this cluster. Stop them. A member that was killed or has moved stays until its session expires, by default for 45 s';
    return { text, severity: 'pending' };
  }
  if (outcome === 'changed' && isLast)
    return { text: 'a transaction or a copier is changing its offsets in this cluster', severity: 'pending' };
  if (outcome !== 'foreign' || before?.offset === offset) return undefined;
  const isAhead = before !== undefined && before.offset > offset;
  const text = `its offsets were committed in this cluster, and stay ${isAhead ? 'ahead of' : 'behind'} those of the source. ${FOREIGN_REMEDY}`;
  return { text, severity: isAhead ? 'harmless' : 'loss' };
}

/** Adds a problem for each group that moves and whose offsets may still change in the source. */
async function checkFinal(
  work: Work,
  of: { readonly activity: SourceActivity; readonly groups: readonly GroupListing[]; readonly copied: OffsetsByGroup },
): Promise<void> {
  const { clusters, round, topics, call, problems } = work;
  const moves = (groupId: string): boolean => copiesGroup(round.link, groupId) && isLastRound(round, groupId);
  for (const { groupId } of of.activity.active.filter((each) => moves(each.groupId)))
    problems.push({ groupId, text: 'a commit or a transaction has not ended in the source', severity: 'pending' });
  const moving = [...of.copied.keys()].filter(moves);
  if (of.activity.isClosed || moving.length === 0) return;
  const isStep = round.handover?.isStep === true;
  for (const { groupId, state } of of.groups) {
    if (!moves(groupId) || state === 'Empty' || !(isStep || of.copied.get(groupId)?.length)) continue;
    // Old versions of ListGroups have no state.
    if (state === 'Unknown' && (await clusters.source.admin().describeGroup(groupId, call)).state === 'Empty') continue;
    const text = 'it has members in the source, whose later commits are not copied. Stop them';
    problems.push({ groupId, text, severity: isStep ? 'pending' : 'harmless' });
  }
  await awaitStillness(clusters, call);
  const partitions = [...topics.values()].flatMap(partitionsOf);
  const short = { ...call, timeoutMs: Math.min(call.timeoutMs, STABLE_MS_MAX) };
  await eachGroup(work, moving, async (groupId) => {
    if (textOf(await offsetsOf(clusters.source, groupId, short, partitions)) !== textOf(of.copied.get(groupId) ?? []))
      problems.push({ groupId, text: 'it still commits in the source. Stop its consumers', severity: 'pending' });
  });
}

/** Returns the results by group. A group that fails gets a problem instead. */
async function eachGroup<T>(
  { call, problems }: Work,
  groupIds: readonly string[],
  work: (groupId: string) => Promise<T>,
): Promise<Map<string, T>> {
  const results = new Map<string, T>();
  await mapConcurrently(groupIds, async (groupId) => {
    try {
      results.set(groupId, await work(groupId));
    } catch (error) {
      const text = `its offsets are not copied: ${failureOf(error, call.signal).message}`;
      problems.push({ groupId, text, severity: 'pending' });
    }
  });
  return results;
}

function textOf(offsets: readonly StoredOffset[]): string {
  return JSON.stringify(offsets.map((each) => `${partitionKey(each)} ${each.offset} ${each.metadata}`).sort());
}
