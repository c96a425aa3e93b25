/** The offsets that groups have in a topic, on their way through its deletion and back. */
import { type ErrorCode, getOrCreate, type ProducerId, type TopicId } from '@moldau/base';
import type { KeptOffset } from '@moldau/proto';
import type { Shards } from '../runtime/shards.ts';
import type { GroupSettings } from './group-settings.ts';
import type { GroupShard } from './group-shard.ts';
import type { GroupRecord } from './records.ts';

interface Topic {
  readonly name: string;
  readonly topicId: TopicId;
}

/** Returns the offsets in the order of the topics, also those that are not replicated yet. */
export function offsetsIn(shards: readonly GroupShard[], topics: readonly Topic[]): KeptOffset[][] {
  const [ids, found] = [new Map(topics.map(({ name, topicId }) => [name, topicId])), new Map<string, KeptOffset[]>()];
  for (const [groupId, offsets] of shards.flatMap((shard) => [...shard.offsets])) {
    for (const { topic, partition, entry } of offsets.latest()) {
      const { offset, leaderEpoch, metadata, topicId } = entry;
      if (ids.has(topic) && ['', ids.get(topic)].includes(topicId))
        getOrCreate(found, topic, () => []).push({ groupId, partition, offset, leaderEpoch, metadata });
    }
  }
  return topics.map(({ name }) => found.get(name) ?? []);
}

/** Returns the producers whose open transactions may still change these offsets. */
export function pendingProducersIn(shards: readonly GroupShard[], topics: readonly Topic[]): ProducerId[] {
  const pending = shards.flatMap((shard) => [...shard.offsets.values()].filter(({ hasPending }) => hasPending));
  return [...new Set(pending.flatMap((offsets) => topics.flatMap(({ name }) => [...offsets.pendingProducers(name)])))];
}

/**
 * Stores the offsets of one group, except where it has committed one for this topic. They name the topic's id, so no other
 * topic of that name gets them. They count as committed now. Returns false if the group cannot take them.
 */
export async function restoreOffsets(
  { shards, settings }: { readonly shards: Shards<GroupShard>; readonly settings: GroupSettings },
  { name: topic, topicId, groupId: group }: Topic & { readonly groupId: string },
  kept: readonly KeptOffset[],
): Promise<ErrorCode | boolean> {
  const shard = shards.of(group);
  if (typeof shard === 'string') return shard;
  const [offsets, modern] = [shard.offsets.get(group), shard.modern.groups.get(group)];
  const own = [...(offsets?.latest() ?? [])].filter(({ entry }) => entry.topicId === topicId);
  const taken = new Set(own.map(({ partition }) => partition));
  const missing = kept.filter(({ partition }) => !taken.has(partition));
  if (missing.length === 0) return true;
  const isNew = modern === undefined && !shard.groups.has(group);
  const added = missing.filter(({ partition }) => offsets?.has(topic, partition) !== true).length;
  if (modern?.type === 'share' || (isNew && shards.size >= settings.groupsMax)) return false;
  if ((offsets?.size ?? 0) + added > settings.offsetsPerGroupMax) return false;
  const records = missing.map(({ partition, offset, leaderEpoch, metadata }): GroupRecord => {
    const value = { offset, leaderEpoch, metadata, committedMs: shard.ageMs, expiresMs: undefined, topicId };
    return { kind: 'offset', group, topic, partition, value };
  });
  return await new Promise((resolve) => shard.write(records, (error) => resolve(error ?? true)));
}
