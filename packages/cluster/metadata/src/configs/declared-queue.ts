import { listValue, type TopicId } from '@moldau/base';
import type { QueueRecord, QueueStart } from '@moldau/proto';
import { integerValue } from '@moldau/settings';
import type { ClusterImage } from '../image/cluster-image.ts';
import { topicConfigValue } from './resolve.ts';

const FAILED_MAX_DEFAULT = 100_000;
const FATE_MS_DEFAULT = 86_400_000;

/** A declared queue, with the rules in force that are not configs of its group. */
export interface DeclaredQueue {
  readonly name: string;
  readonly topicId: TopicId;
  /** False for a queue that consists only of configs: it was set up by a client of 0.2, or below level 18. */
  readonly isStored: boolean;
  /** See `QueueRecord.starts`. */
  readonly starts: readonly QueueStart[];
  /** Limit of its unfinished jobs in one partition. */
  readonly maxBytes: number;
  readonly isOrderedByKey: boolean;
  /** Whether failed jobs stay until they are resent or discarded. */
  readonly keepsFailed: boolean;
  /** The number of failed jobs at which a queue that keeps them refuses new jobs. */
  readonly failedMax: number;
  /** For how long the fate of a finished job is known. */
  readonly fateMs: number;
}

/** Returns the stored declarations of a topic's queues, also those of deleted ones. */
export function queueRecordsOf(image: ClusterImage, topic: string): readonly QueueRecord[] {
  return image.queues.get(image.topicIds.get(topic) ?? '') ?? [];
}

/** Whether a topic had a queue of its own name, and lists it no more. */
export function isOwnQueueDeleted(image: ClusterImage, topic: string): boolean {
  const isOwn = ({ name }: { readonly name: string }): boolean => name === topic;
  return queueRecordsOf(image, topic).some(isOwn) && !resolveQueues(image, topic).some(isOwn);
}

/** Returns the queues that a topic lists. `TopicConfig.queues` caches the result. */
export function resolveQueues(image: ClusterImage, topic: string): DeclaredQueue[] {
  const retentionMs = integerValue(topicConfigValue(image, topic, 'retention.ms'));
  // A fate keeps the record of its job, which only a declaration may do for longer than the retention.
  const fateMs = retentionMs < 0 ? FATE_MS_DEFAULT : Math.min(FATE_MS_DEFAULT, retentionMs);
  return [...new Set(listValue(topicConfigValue(image, topic, 'queue.groups')))].map((name) => {
    const record = queueRecordsOf(image, topic).find((each) => each.name === name);
    return {
      name,
      topicId: image.topicIds.get(topic) ?? '',
      isStored: record?.isDeleted === false,
      starts: record?.starts ?? [],
      maxBytes: record?.rules?.maxBytes ?? integerValue(topicConfigValue(image, topic, 'queue.max.bytes')),
      isOrderedByKey: record?.rules?.isOrderedByKey ?? false,
      keepsFailed: record?.keepsFailed ?? false,
      failedMax: record?.rules?.maxFailed ?? FAILED_MAX_DEFAULT,
      fateMs: record?.rules?.fateWindowMs ?? fateMs,
    };
  });
}

/** Returns the topics that list a queue. */
export function topicsOfQueue(image: ClusterImage, queue: string): string[] {
  return image.configs.topicsListing(queue);
}
