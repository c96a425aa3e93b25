/**
 * After an unclean election, an offset of the source can mean another record than in the target. A position beyond that
 * offset must not be copied: its group would skip records after a failover. A copier may not have noticed the loss yet.
 */
import { type Offset, present } from '@moldau/base';
import type { Client, PartitionName } from '@moldau/client';
import { EARLIEST, partitionKey, partsOf } from '@moldau/client/parts';
import { type Call, type Clusters, SOURCE_MS, withDeadline } from '../../cluster/call.ts';
import { endOffsets } from '../../cluster/end-offsets.ts';
import { partitionsOf, type Topic } from '../../cluster/topics.ts';
import { isUnseenBy, lastEpochOf } from '../../history/history-entries.ts';
import { findLosses, type Losses } from '../../history/losses.ts';
import type { SyncRound } from '../state-sync.ts';
import type { Problem } from './group-problem.ts';
import type { GroupTopic } from './group-topics.ts';

export const UNCONFIRMED: Problem = {
  text: 'its position is not copied until a leader in the source confirms the records before it',
  severity: 'pending',
};

/** The group reads records again instead of skipping any, so a failover need not wait. */
export function heldBack(lostOffset: Offset): Problem {
  const text =
    lostOffset === 0
      ? 'its position is not copied, because the source has lost records of the copy, or has deleted all that could show a loss'
      : `its position is not copied beyond offset ${lostOffset}, because the source has lost records from there on`;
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
  { source, target }: Clusters,
  { link: { name, divergences, wholeTopics }, store }: SyncRound,
  of: {
    readonly changed: readonly PartitionName[];
    readonly topics: ReadonlyMap<string, GroupTopic>;
    readonly ends: ReadonlyMap<string, Offset>;
  },
  call: Call,
): Promise<Losses> {
  const offsets = new Map(divergences.map((each) => [partitionKey(each), each.offset]));
  if (of.changed.length === 0) return { offsets, unanswered: new Set() };
  const { metadata } = partsOf(source);
  const byTopic = Map.groupBy(
    [...new Map(of.changed.map((at) => [partitionKey(at), at])).values()],
    ({ topic }) => topic,
  );
  await withDeadline(source, call, () => metadata.ask([...byTopic.keys()]));
  // A copier stores an epoch before it appends the first batch of it.
  await store.refresh(call);
  const [asked, leaderless] = [new Set<string>(), new Set<string>()];
  const points = [...byTopic].map(([topic, partitions]) => {
    const copy = present(of.topics.get(topic), 'the topic of a position');
    const ends = partitionsOf(copy).map((at) => of.ends.get(partitionKey(at)) ?? 0);
    for (const { partition } of partitions) {
      const [at, end] = [{ topic, topicId: copy.topicId, partition }, ends[partition] ?? 0];
      if (lastEpochOf({ name, store }, at, end) < 0) continue;
      const leader = metadata.leader(topic, partition);
      if (leader === undefined) leaderless.add(partitionKey(at));
      else if (isUnseenBy(leader.leaderEpoch, { name, store }, at, end)) asked.add(partitionKey(at));
    }
    return { topic, topicId: copy.topicId, sourceTopicId: copy.sourceTopicId, endOffsets: ends };
  });
  const quick = { ...call, timeoutMs: SOURCE_MS };
  const found = await findLosses({ source, target, name, store }, { points, answered: asked }, quick);
  for (const [key, offset] of found.offsets) offsets.set(key, Math.min(offset, offsets.get(key) ?? Infinity));
  const unanswered = [...found.unanswered, ...leaderless];
  const whole = new Set(wholeTopics);
  const moved = [...of.topics.values()].filter((topic) => topic.point !== undefined && !whole.has(topic.name));
  // A source that has deleted all offsets of a copy shows no loss. A copy follows that start, but a moved topic keeps its records.
  const originals = moved.map((topic) => ({ ...topic, topicId: topic.sourceTopicId }));
  const passed = new Set<string>();
  for (const [key, start] of await logStarts(source, originals, (it) => asked.has(it) && !offsets.has(it), quick)) {
    if (start === undefined) unanswered.push(key);
    else if (start >= (of.ends.get(key) ?? 0)) passed.add(key);
  }
  for (const [key, start] of await logStarts(target, moved, (it) => passed.has(it), quick)) {
    if (start === undefined) unanswered.push(key);
    else if (start < (of.ends.get(key) ?? 0)) offsets.set(key, 0);
  }
  return { offsets, unanswered: new Set(unanswered.filter((key) => !offsets.has(key))) };
}

/** Returns the log start offsets of the selected partitions, by {@link partitionKey}; undefined if no leader has answered. */
async function logStarts(
  client: Client,
  topics: readonly Topic[],
  selects: (key: string) => boolean,
  call: Call,
): Promise<Map<string, Offset | undefined>> {
  const keysOf = (topic: Topic): string[] => partitionsOf(topic).map(partitionKey).filter(selects);
  const selected = topics.filter((it) => keysOf(it).length > 0);
  if (selected.length === 0) return new Map();
  const { ends } = await endOffsets(client, selected, call, () => EARLIEST);
  return new Map(selected.flatMap(keysOf).map((key) => [key, ends.get(key)]));
}
