import { NO_LEADER, RequestError } from '@moldau/base';
import {
  coordinatorKey,
  SHARE_STATE_TOPIC,
  type SharePartitionKey,
  type ShareState,
  type ShareStateCoordinator,
} from '@moldau/coordinators';
import {
  type ClusterImage,
  partitionOf,
  shareGroupConfig,
  topicById,
  topicByName,
  topicConfig,
} from '@moldau/metadata';
import type { QueuePartition } from '@moldau/proto';
import type { BrokerView } from '../broker-view.ts';
import { declaredPartitions, NO_STATE } from '../state/declared-queues.ts';

// The coordinator of a state knows which queues exist, also those without members. The leader of the partition knows
// what runs and has the log. So the coordinator passes each state to its leader, which counts.

/** Time for which leaders may read the delays of records, counted from the start of a request. */
export const READ_MS_MAX = 1000;
/** That time for a periodic sample of the charts. The next sample continues where this one has stopped. */
const SAMPLE_READ_MS_MAX = 200;
/** Time after which no further leader is asked. The remaining partitions have no counts. */
const ASK_MS_MAX = 3000;
/** Partitions of one request that are counted at the same time. */
const CALLS_MAX = 8;

interface StoredPartition {
  readonly key: SharePartitionKey;
  readonly topic: string;
  readonly state: ShareState;
}

/** A share partition to count. That of a declared queue may have no state yet. */
export type PartitionToCount = Omit<StoredPartition, 'state'> & Partial<StoredPartition>;

/** A share partition with the counts of its leader. */
export interface CountedQueue extends QueuePartition {
  /** The part of `counts.deleted` that the coordinator has stored. */
  readonly storedDeleted: number;
}

/** Returns the partitions of queues whose state this broker has loaded. */
export function coordinatedQueues(coordinator: ShareStateCoordinator, image: ClusterImage): StoredPartition[] {
  return [...coordinator.shards]
    .flatMap((shard) => (shard.fault === undefined ? [...shard.entries()] : []))
    .flatMap(({ key, state }) => {
      const topic = topicById(image, key.topicId)?.name;
      return topic === undefined ? [] : { key, topic, state };
    });
}

/** Returns the partitions of queues that this broker counts. All brokers together have all of them. */
export function countedQueues(coordinator: ShareStateCoordinator, broker: BrokerView): PartitionToCount[] {
  const stored = coordinatedQueues(coordinator, broker.image());
  const declared = [...declaredPartitions(broker.image())].filter(({ key }) => isCountedHere(coordinator, broker, key));
  if (declared.length === 0) return stored;
  const names = new Set(stored.map(({ key }) => coordinatorKey(key)));
  return [...stored, ...declared.filter(({ key }) => !names.has(coordinatorKey(key)))];
}

/**
 * Whether this broker coordinates a share partition. Until the state topic exists, the leader of the data partition
 * does.
 */
export function isCountedHere(
  coordinator: ShareStateCoordinator,
  { image, nodeId }: BrokerView,
  key: SharePartitionKey,
): boolean {
  if (topicByName(image(), SHARE_STATE_TOPIC) !== undefined)
    return typeof coordinator.shards.of(coordinatorKey(key)) !== 'string';
  const leader = partitionOf(image(), key.topicId, key.partition)?.leader;
  // Without a leader each broker reports that the counts are missing.
  return leader === nodeId || leader === NO_LEADER;
}

/** Asks the leader of each share partition for its counts. A partition whose leader does not answer gets none. */
export async function withCounts(
  { clock, logger, image, states }: BrokerView,
  queued: readonly PartitionToCount[],
  purpose: 'request' | 'sample',
): Promise<CountedQueue[]> {
  const startedMs = clock.nowMs();
  const partitions: CountedQueue[] = [];
  const open = queued.values();
  const countRest = async (): Promise<void> => {
    for (const { key, topic, state } of open) {
      const described = { groupId: key.groupId, topic, partition: key.partition };
      const elapsedMs = Math.ceil(clock.nowMs() - startedMs);
      // With 1 ms, the last partitions of a sample still get one read.
      const times =
        purpose === 'sample'
          ? { readMs: 0, sampleMs: Math.max(1, SAMPLE_READ_MS_MAX - elapsedMs) }
          : { readMs: Math.max(0, READ_MS_MAX - elapsedMs), sampleMs: undefined };
      const leaderEpoch = partitionOf(image(), key.topicId, key.partition)?.leaderEpoch ?? 0;
      let storedDeleted = 0;
      let counts: QueuePartition['counts'];
      try {
        if (elapsedMs < ASK_MS_MAX) {
          const stored = state?.valueFor(leaderEpoch) ?? NO_STATE;
          storedDeleted = stored.totals?.deleted ?? 0;
          counts = await states.count(key, stored, times);
        }
      } catch (err) {
        if (!(err instanceof RequestError)) throw err;
        logger.debug('the records of a share group were not counted', { ...described, err });
      }
      const { isOrderedByKey, isPaused, rateLimit, rateWindowMs } = shareGroupConfig(image(), key.groupId);
      const isDeclared = topicConfig(image(), topic).queueGroups.includes(key.groupId);
      const rules = { isDeclared, isOrderedByKey, isPaused, rateLimit, rateWindowMs };
      partitions.push({ ...described, ...rules, counts, storedDeleted });
    }
  };
  await Promise.all(Array.from({ length: CALLS_MAX }, countRest));
  return partitions;
}
