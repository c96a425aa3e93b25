import type { Offset } from '@moldau/base';
import type { Client, CommittedOffset, GroupOffset } from '@moldau/client';
import { Coordinator, fetchCommitted, partitionKey, partsOf } from '@moldau/client/parts';
import type { MirrorProblem } from '@moldau/proto';
import { type Call, type Clusters, failureOf, mapConcurrently } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import { matches } from '../cluster/name-patterns.ts';
import { someNames } from '../cluster/some-names.ts';
import { configOf, inSource, sourceTopics } from '../cluster/topics.ts';
import { copiesGroup } from '../link/scope.ts';
import type { StateSync, SyncProblem, SyncRound } from './state-sync.ts';

export const GROUP_SYNC: StateSync = {
  name: 'groups',
  everyMs: 2_000,
  copy: syncGroups,

  async differences({ source }, { link }, call) {
    const others = (await source.admin().listGroups(call))
      .filter(({ groupId, protocolType }) => protocolType === 'share' || !copiesGroup(link, groupId))
      .map(({ groupId }) => groupId)
      .filter((groupId) => !matches(link.movedGroups, groupId));
    const message = `the offsets of these groups are not copied: ${someNames(others)}`;
    return others.length === 0 ? [] : [{ kind: 'groups', message, remedy: 'set their offsets after the failover' }];
  },
};

/**
 * Commits the offsets that the groups have in the source. A group with members in the target is left alone: its
 * coordinator rejects the commit.
 */
async function syncGroups(
  { source, target }: Clusters,
  { link, copies, mayChange }: SyncRound,
  call: Call,
): Promise<SyncProblem[]> {
  if (link.groups.length === 0 || copies.length === 0) return [];
  // Offsets of a topic that was created again, or has lost records, mean other records.
  const ids = new Set((await sourceTopics(source, link, call)).map(({ topicId }) => topicId));
  const sound = copies.filter((copy) => ids.has(inSource(copy).topicId) && configOf(copy, 'mirror.error') === '');
  const unlisted: MirrorProblem[] = [];
  const onPartial = ({ message }: Error): void =>
    void unlisted.push({ topic: '', message: `the offsets of some groups are not copied: ${message}` });
  const groups = (await source.admin().listGroups({ ...call, onPartial })).filter(
    ({ groupId, protocolType }) => protocolType !== 'share' && copiesGroup(link, groupId),
  );
  if (groups.length === 0) return unlisted.map(asPending);
  const { ends } = await endOffsets(target, sound, call);
  const failures = await mapConcurrently(groups, async ({ groupId }) => {
    try {
      const wanted = clampToEnds(await fetchGroupOffsets(source, groupId, call), ends);
      const changed = wanted.length === 0 ? [] : changedOffsets(wanted, await fetchGroupOffsets(target, groupId, call));
      if (changed.length > 0 && (await mayChange())) await target.admin().alterGroupOffsets(groupId, changed, call);
      return [];
    } catch (error) {
      const { code, message } = failureOf(error, call.signal);
      if (code === 'NON_EMPTY_GROUP' || code === 'GROUP_ID_NOT_FOUND') return [];
      return [{ topic: '', message: `the offsets of group ${groupId} are not copied: ${message}` }];
    }
  });
  return [...unlisted, ...failures.flat()].map(asPending);
}

function asPending(problem: MirrorProblem): SyncProblem {
  return { ...problem, severity: 'pending' };
}

function fetchGroupOffsets(client: Client, groupId: string, call: Call): Promise<readonly CommittedOffset[]> {
  return fetchCommitted(new Coordinator(partsOf(client), groupId), undefined, call);
}

/**
 * Limits the offsets to the ends of the copies. After a failover, an offset beyond the copy would skip the first new
 * records.
 */
function clampToEnds(offsets: readonly CommittedOffset[], ends: ReadonlyMap<string, Offset>): GroupOffset[] {
  return offsets.flatMap(({ topic, partition, offset, metadata }) => {
    const end = ends.get(partitionKey({ topic, partition }));
    if (end === undefined || offset === undefined) return [];
    return [{ topic, partition, offset: offset < end ? offset : BigInt(end), metadata }];
  });
}

function changedOffsets(wanted: readonly GroupOffset[], existing: readonly CommittedOffset[]): GroupOffset[] {
  const known = new Map(existing.map((each) => [partitionKey(each), each]));
  return wanted.filter((each) => {
    const found = known.get(partitionKey(each));
    return found?.offset !== each.offset || found.metadata !== each.metadata;
  });
}
