import type { Offset } from '@moldau/base';
import type { GroupOffsets, NamedPartition } from './group-offsets.ts';
import type { GroupShard } from './group-shard.ts';

/** How far a consumer group has read. */
export interface GroupProgress {
  readonly groupId: string;
  readonly members: number;
  /** Time since it last had a member or a commit. */
  readonly idleMs: number;
  /** Only replicated offsets, as clients get them. `topicId` is empty if it is unknown. */
  readonly offsets: readonly (NamedPartition & { readonly offset: Offset; readonly topicId: string })[];
}

/** Yields the consumer groups of the shards that answer requests. The result may be read over several turns. */
export function* groupProgress(shards: readonly GroupShard[]): Iterable<GroupProgress> {
  for (const shard of shards) {
    const modern = [...shard.modern.groups].flatMap(([groupId, { type }]) => (type === 'consumer' ? [groupId] : []));
    for (const groupId of new Set([...shard.groups.keys(), ...modern, ...shard.offsets.keys()])) {
      if (shard.hasEnded || shard.fault !== undefined) break;
      const members = (shard.modern.groups.get(groupId) ?? shard.groups.get(groupId))?.size ?? 0;
      const offsets = shard.offsets.get(groupId);
      yield {
        groupId,
        members,
        idleMs: shard.idleMs(groupId),
        offsets: offsets === undefined ? [] : committedOffsets(offsets),
      };
    }
  }
}

function committedOffsets(offsets: GroupOffsets): GroupProgress['offsets'] {
  const found: GroupProgress['offsets'][number][] = [];
  for (const topic of offsets.topics()) {
    for (const partition of offsets.partitionsOf(topic)) {
      // Clients may commit -1, which means no offset.
      const { offset = -1, topicId = '' } = offsets.committed(topic, partition) ?? {};
      if (offset >= 0) found.push({ topic, topicId, partition, offset });
    }
  }
  return found;
}
