import { errorNumber, NO_ERROR, RequestError, type RpcHandler, unaryHandler } from '@moldau/base';
import {
  decodeRecords,
  type SharePartitionKey,
  type ShareState,
  type ShareStateCoordinator,
} from '@moldau/coordinators';
import { topicById } from '@moldau/metadata';
import { type QueuePartition, ShareApiService, ShareCoordinationService } from '@moldau/proto';
import { checkCount } from '../service/check-count.ts';
import type { RequestContext } from '../service/request-context.ts';
import type { Services } from '../service/services.ts';
import type { ShareDelivery } from '../share-delivery/share-delivery.ts';

// The coordinator of a state knows which queues exist, also those without members. The leader of the partition knows
// what runs and has the log. So the coordinator passes each state to its leader, which counts.

/** Maximum number of groups that one request names. */
const GROUPS_MAX = 10_000;
/** Time from the start of a request in which leaders read records for their delays. */
const READ_MS_MAX = 1000;
/** Time after which no further leader is asked. The remaining partitions have no counts. */
const ASK_MS_MAX = 3000;
/** Partitions of one request that are counted at the same time. */
const CALLS_MAX = 8;

interface Queued {
  readonly key: SharePartitionKey;
  readonly topic: string;
  readonly state: ShareState;
}

/** Handlers that count the records of share groups. */
export function queueHandlers(
  { requests, authorizer }: Services,
  share: ShareDelivery,
  coordinator: ShareStateCoordinator,
): RpcHandler[] {
  return [
    unaryHandler(ShareApiService.describeQueues, async ({ groupIds }, call) => {
      checkCount(groupIds.length, GROUPS_MAX, 'groups');
      const access = authorizer.admit(call);
      const named = new Set(groupIds);
      const queued: Queued[] = [];
      for (const shard of coordinator.shards) {
        if (shard.fault !== undefined) return { errorCode: errorNumber(shard.fault), partitions: [] };
        for (const { key, state } of shard.entries()) {
          const topic = topicById(requests.image(), key.topicId)?.name;
          if (topic === undefined || (named.size > 0 && !named.has(key.groupId))) continue;
          if (access.allows('describeGroupOffsets', key.groupId) && access.allows('describeTopicOffsets', topic)) {
            queued.push({ key, topic, state });
          }
        }
      }
      return { errorCode: NO_ERROR, partitions: await withCounts(requests, share, queued) };
    }),
    unaryHandler(ShareCoordinationService.countShareRecords, async (request) => {
      const { groupId, topicId, partition } = request;
      const stored = decodeRecords(request);
      if (stored === undefined) throw new RequestError('INVALID_REQUEST', 'the state is not valid');
      const readMs = Math.min(request.readMs, READ_MS_MAX);
      return await share.count({ groupId, topicId, partition }, stored, readMs);
    }),
  ];
}

async function withCounts(
  { clock, logger }: RequestContext,
  share: ShareDelivery,
  queued: readonly Queued[],
): Promise<QueuePartition[]> {
  const startedMs = clock.nowMs();
  const partitions: QueuePartition[] = [];
  const open = queued.values();
  const countRest = async (): Promise<void> => {
    for (const { key, topic, state } of open) {
      const described = { groupId: key.groupId, topic, partition: key.partition };
      const elapsedMs = Math.ceil(clock.nowMs() - startedMs);
      let counts: QueuePartition['counts'];
      try {
        if (elapsedMs < ASK_MS_MAX)
          counts = await share.states.count(key, state.value, Math.max(0, READ_MS_MAX - elapsedMs));
      } catch (err) {
        if (!(err instanceof RequestError)) throw err;
        logger.debug('the records of a share group were not counted', { ...described, err });
      }
      partitions.push({ ...described, counts });
    }
  };
  await Promise.all(Array.from({ length: CALLS_MAX }, countRest));
  return partitions;
}
