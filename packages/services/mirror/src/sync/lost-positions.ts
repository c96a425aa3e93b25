/**
 * After an unclean election, an offset of the source can mean another record than in the target. A position beyond that
 * offset must not be copied: its group would skip records after a failover. A copier may not have noticed the loss yet.
 */
import { groupBy, type Offset, present } from '@moldau/base';
import type { PartitionName } from '@moldau/client';
import { partitionKey, partsOf } from '@moldau/client/parts';
import { type Call, type Clusters, SOURCE_MS, withDeadline } from '../cluster/call.ts';
import { partitionsOf } from '../cluster/topics.ts';
import { confirmedEpochOf, epochSet, savedSet } from '../history/history-entries.ts';
import { findLosses, type Losses } from '../history/losses.ts';
import { epochBefore } from '../history/source-epochs.ts';
import type { OffsetChange } from './group-commits.ts';
import type { GroupProblem } from './group-problem.ts';
import type { GroupTopic } from './group-topics.ts';
import type { SyncRound } from './state-sync.ts';

type Problem = Pick<GroupProblem, 'text' | 'severity'>;

export const UNCONFIRMED: Problem = {
  text: 'its position is not copied until a leader in the source confirms the records of the copy',
  severity: 'pending',
};

/** The group reads records again instead of skipping any, so a failover need not wait. */
export function heldBack(lostOffset: Offset): Problem {
  const text = `the source has lost records from offset ${lostOffset} on, so its position is not copied beyond that offset`;
  return { text, severity: 'harmless' };
}

/**
 * Finds where the logs of both clusters differ. Call it after the positions are read, so that it knows of every election
 * before them. A leader that has sent or confirmed the last batch of a copy is not asked.
 *
 * @param of `changed` has the partitions whose positions are about to change; `ends` has their copied ends
 * @throws MoldauError
 */
export async function lossesBelow(
  { source }: Clusters,
  { link: { name, divergences }, store }: SyncRound,
  of: {
    readonly changed: readonly PartitionName[];
    readonly topics: ReadonlyMap<string, GroupTopic>;
    readonly ends: ReadonlyMap<string, Offset>;
  },
  call: Call,
): Promise<Losses> {
  const known = new Map(divergences.map((each) => [partitionKey(each), each.offset]));
  const open = new Map(of.changed.map((at) => [partitionKey(at), at] as const).filter(([key]) => !known.has(key)));
  if (open.size === 0) return { offsets: known, unanswered: new Set() };
  const { metadata } = partsOf(source);
  const byTopic = groupBy([...open.values()], ({ topic }) => topic);
  await withDeadline(source, call, () => metadata.ask([...byTopic.keys()]));
  // A copier stores an epoch before it appends the first batch of it.
  await store.refresh(call);
  const [answered, leaderless] = [new Set<string>(), new Set<string>()];
  const points = [...byTopic].map(([topic, partitions]) => {
    const copy = present(of.topics.get(topic), 'the topic of a position');
    const endOffsets = partitionsOf(copy).map((at) => of.ends.get(partitionKey(at)) ?? 0);
    for (const { partition } of partitions) {
      const [at, end] = [{ topic, topicId: copy.topicId, partition }, endOffsets[partition] ?? 0];
      if (epochBefore(store.members(epochSet(name, at)), end) < 0) continue;
      const leader = metadata.leader(topic, partition);
      if (leader === undefined) leaderless.add(partitionKey(at));
      else if (leader.leaderEpoch !== confirmedEpochOf({ name, store }, at, end)) answered.add(partitionKey(at));
    }
    return { topic, topicId: copy.topicId, sourceTopicId: copy.sourceTopicId, endOffsets };
  });
  const found = await findLosses({ source, name, store }, { points, answered }, { ...call, timeoutMs: SOURCE_MS });
  const offsets = new Map([...found.offsets, ...known]);
  return { offsets, unanswered: new Set([...found.unanswered, ...leaderless].filter((key) => !offsets.has(key))) };
}

/**
 * Returns where the lost records begin that a commit counts; Infinity if it counts none. The source keeps such a commit,
 * and its consumer finds the loss by the leader epoch. The copied offset has no epoch, so it must not pass the loss.
 */
export function lossBelowCommit({ link, store }: SyncRound, commit: OffsetChange): Offset {
  const { partition, offset, leaderEpoch } = commit;
  const losses = store
    .members(savedSet(link.name, commit))
    .filter((it) => it.partition === partition && it.lostOffset >= 0 && it.lostOffset < offset)
    .filter(({ lastEpoch }) => leaderEpoch >= 0 && leaderEpoch <= lastEpoch);
  return Math.min(...losses.map(({ lostOffset }) => lostOffset));
}
