/** Keeps the groups of a broker within its budget, see `runtime/budget.ts`. */
import { counted, DAY_MS, SINK_OFFSET_PREFIX, STREAMS_OFFSET_PREFIX } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import { topicOfResentGroup } from '@moldau/records';
import { BUDGET_SHARE, longestIdle } from '../runtime/budget.ts';
import type { GroupContext } from './group-context.ts';
import type { GroupOffsets } from './group-offsets.ts';
import type { GroupShard } from './group-shard.ts';
import type { OffsetEntry } from './records.ts';

/** Heap that an offset takes beside its metadata. */
const OFFSET_BYTES = 400;
/** V8 stores a text in up to two bytes for each UTF-16 unit. */
const CHARACTER_BYTES = 2;
const CHANGELOG_SUFFIX = '-changelog';

/** Deletes the longest idle groups while the broker has too many groups, or too many bytes of offsets. */
export function evictGroups(shards: readonly GroupShard[], context: GroupContext, image: ClusterImage): void {
  const { settings, counters, events, logger } = context;
  const all = shards
    .filter(({ fault }) => fault === undefined)
    .flatMap((shard) =>
      [...shard.offsets].map(([groupId, offsets]) => {
        return { shard, groupId, offsets, bytes: bytesOf(offsets), idleMs: shard.idleMs(groupId) };
      }),
    );
  const groupsMax = Math.floor(settings.groupsMax * BUDGET_SHARE);
  const excess = {
    count: shards.reduce((sum, { size }) => sum + size, -groupsMax),
    bytes: all.reduce((sum, { bytes }) => sum + bytes, -settings.offsetsRetentionBytes),
  };
  if (excess.count <= 0 && excess.bytes <= 0) return;
  const applications = applicationIds(image);
  const candidates = all.filter(({ groupId, offsets }) => !applications.has(groupId) && !isKept(groupId, offsets));
  const budget =
    excess.bytes > 0
      ? `offsets than offsets.retention.bytes=${settings.offsetsRetentionBytes}`
      : `than ${counted(groupsMax, 'group')}`;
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

function bytesOf(offsets: GroupOffsets): number {
  let bytes = 0;
  for (const { entry } of offsets.latest()) bytes += OFFSET_BYTES + CHARACTER_BYTES * entry.metadata.length;
  return bytes;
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
