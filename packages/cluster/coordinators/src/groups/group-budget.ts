/** Keeps the groups of a broker within its budget, see `runtime/budget.ts`. */
import { counted, DAY_MS, SINK_OFFSET_PREFIX, STREAMS_OFFSET_PREFIX } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import { topicOfResentGroup } from '@moldau/records';
import { longestIdle } from '../runtime/budget.ts';
import type { GroupContext } from './group-context.ts';
import type { GroupOffsets } from './group-offsets.ts';
import type { GroupShard } from './group-shard.ts';
import type { OffsetEntry } from './records.ts';

const CHANGELOG_SUFFIX = '-changelog';

/** Deletes the longest idle groups while the broker has too many groups, or too many bytes of offsets. */
export function evictGroups(
  shards: readonly Pick<GroupShard, 'size' | 'fault' | 'offsets' | 'idleMs' | 'evict'>[],
  context: Pick<GroupContext, 'settings' | 'budgets' | 'counters' | 'events' | 'logger'>,
  image: ClusterImage,
): void {
  const { settings, budgets, counters, events, logger } = context;
  const all = shards
    .filter(({ fault }) => fault === undefined)
    .flatMap((shard) =>
      [...shard.offsets].map(([groupId, offsets]) => {
        return { shard, groupId, offsets, bytes: offsets.bytes, idleMs: shard.idleMs(groupId) };
      }),
    );
  const count = shards.reduce((sum, { size }) => sum + size, 0);
  const groupsMax = budgets.groups.keptCount({ count, countMax: settings.groupsMax });
  const bytesMax = Math.min(settings.offsetsRetentionBytes, budgets.offsets.idleBytesMax);
  const excess = { count: count - groupsMax, bytes: all.reduce((sum, { bytes }) => sum + bytes, -bytesMax) };
  if (excess.count <= 0 && excess.bytes <= 0) return;
  const applications = applicationIds(image);
  const candidates = all.filter(({ groupId, offsets }) => !applications.has(groupId) && !isKept(groupId, offsets));
  const limit =
    bytesMax === settings.offsetsRetentionBytes
      ? `offsets.retention.bytes=${bytesMax}`
      : `${bytesMax} bytes of its heap hold`;
  const budget = excess.bytes > 0 ? `offsets than ${limit}` : `than ${counted(groupsMax, 'group')}`;
  for (const { shard, groupId, offsets, idleMs } of longestIdle(candidates, excess)) {
    const { size } = offsets;
    shard.evict(groupId, () => {
      counters.expirations += size;
      logger.warn('an idle group is deleted to make room', { group: groupId, offsets: size, idleMs });
      events.evicted(groupId, {
        summary: `the group was deleted with ${counted(size, 'offset')}, after ${counted(Math.floor(idleMs / DAY_MS), 'day')} without use`,
        cause: `its coordinator had more ${budget}`,
      });
    });
  }
}

/** Whether something else depends on the group's offsets: a state, a sink's copy, a mirror, or resent dead letters. */
function isKept(groupId: string, offsets: GroupOffsets): boolean {
  // Kafka Connect names the groups of its sinks like this, too.
  if (groupId.startsWith('connect-') || topicOfResentGroup(groupId) !== undefined) return true;
  return [...offsets.latest()].some(({ entry }) => isOfService(entry));
}

function isOfService({ isMirrored, metadata }: OffsetEntry): boolean {
  return isMirrored === true || metadata.startsWith(SINK_OFFSET_PREFIX) || metadata.startsWith(STREAMS_OFFSET_PREFIX);
}

/**
 * Returns each name that may be the id of a stream application with state, of Moldau or of Kafka Streams. Both call a
 * changelog `APPLICATION-STORE-changelog`, and either part may have dashes.
 */
function applicationIds(image: ClusterImage): Set<string> {
  const ids = new Set<string>();
  for (const { name: topic } of image.topics.values()) {
    if (!topic.endsWith(CHANGELOG_SUFFIX)) continue;
    const parts = topic.slice(0, -CHANGELOG_SUFFIX.length).split('-');
    for (let count = 1; count < parts.length; count++) ids.add(parts.slice(0, count).join('-'));
  }
  return ids;
}
