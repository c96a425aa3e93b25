import { getOrCreate } from '@moldau/base';
import { type ClusterImage, topicConfig } from '@moldau/metadata';
import { ImageTracker } from '../../checkers/image-tracker.ts';
import { partitionsOf } from '../../checkers/partition-state.ts';
import type { Ghost } from '../../ghost/ghost.ts';
import { PartitionGhost } from '../../ghost/partition-ghost.ts';
import { partitionKey } from '../../ghost/partition-key.ts';
import type { Observation } from '../../observation.ts';
import { isUnfinishedInCopy } from './copied-jobs.ts';

export const OFFSETS_TOPIC = '__consumer_offsets';

/** Longer than any run. Records with at least this retention time are never deleted. */
const RUN_MS_MAX = 1_800_000;

/**
 * Creates a ghost for each partition when the batch that creates the partition commits, before any client can write to
 * it. Updates the topic's durability and retention as soon as a controller commits a change.
 *
 * One event may commit several entries. Each of their images is noted and passed to `onImage`, because a state that the
 * next entry ends still has effects: a lowered min.insync.replicas, for example, empties the ELR for good.
 */
export function topicGhosts(ghost: Ghost, onImage: (image: ClusterImage) => void): (observation: Observation) => void {
  const tracker = new ImageTracker();
  return (observation) => {
    for (const { after } of tracker.next(observation)) {
      noteTopics(ghost, after);
      onImage(after);
    }
  };
}

function noteTopics(ghost: Ghost, image: ClusterImage): void {
  for (const topic of image.topics.values()) ghost.topicIds.set(topic.name, topic.topicId);
  for (const { key, topicId, state } of partitionsOf(image)) {
    const topic = image.topics.get(topicId);
    if (topic === undefined) continue;
    const config = topicConfig(image, topic.name);
    const { durability, retentionBytes, retentionMs, isCompacted, deleteRetentionMs, keyIndex } = config;
    // A compacted topic gets more partitions only while its policy is lifted. They are compacted later, like the first one.
    const first = ghost.everKnown.get(partitionKey(topicId, 0));
    const compaction = isCompacted ? { tombstoneMs: deleteRetentionMs, keyIndex } : first?.compaction;
    const flushed = durability === 'flushed';
    const hasRetention = retentionBytes >= 0 || (retentionMs >= 0 && retentionMs < RUN_MS_MAX);
    const origin = ghost.backup.origins.get(topic.name);
    const source = origin?.ghost.everKnown.get(partitionKey(origin.topicId, state.partition));
    const known = getOrCreate(ghost.everKnown, key, () => {
      const created = new PartitionGhost({ flushed, hasRetention, compaction });
      created.lostEnd = source?.lostEnd ?? 0;
      created.bornMs = state.isRecoveringFromBucket ? Infinity : 0;
      if (state.isRecoveringFromBucket) ghost.backup.unborn.set(key, created);
      else if (!ghost.condemned.has(topic.name)) ghost.partitions.set(key, created);
      return created;
    });
    if (origin !== undefined && source?.isDispensable !== undefined && config.queueGroups.length > 0) {
      const copy = { origin, source, known, partition: state.partition };
      known.isDispensable ??= (record) => known.hasRetention && !isUnfinishedInCopy(copy, record);
    }
    known.flushed = flushed;
    if (deleteRetentionMs < (known.compaction?.tombstoneMs ?? 0))
      known.compaction = { tombstoneMs: deleteRetentionMs, keyIndex };
    known.hasRetention ||= hasRetention;
    const local = known.localRetention;
    // The disks of a tiered queue evict expired jobs, which the bucket keeps.
    if (config.queueGroups.length > 0 && retentionMs >= 0) local.ms = Math.min(local.ms, retentionMs);
    if (config.queueGroups.length > 0 && retentionBytes >= 0) local.bytes = Math.min(local.bytes, retentionBytes);
    if (config.localRetentionMs !== retentionMs) local.ms = Math.min(local.ms, config.localRetentionMs);
    if (config.localRetentionBytes !== retentionBytes) local.bytes = Math.min(local.bytes, config.localRetentionBytes);
  }
}
