import { checkCount, outcomeNumber, RequestError, type RpcHandler, unaryHandler } from '@moldau/base';
import { decodeRecords, type GroupCoordinator, type ShareStateCoordinator } from '@moldau/coordinators';
import { ShareApiService, ShareCoordinationService } from '@moldau/proto';
import { type Queues, READ_MS_MAX } from '@moldau/queues';
import { resentGroupOf } from '@moldau/records';
import type { Services } from '../requests/services.ts';

/** Maximum number of groups that one request names. */
const GROUPS_MAX = 10_000;

/** Handlers that count the records of share groups, and grant the permits of their rate limits. */
export function queueHandlers(
  { authorizer }: Services,
  share: Queues,
  coordinator: ShareStateCoordinator,
  groups: GroupCoordinator,
): RpcHandler[] {
  return [
    unaryHandler(ShareApiService.describeQueues, async ({ groupIds }, call) => {
      checkCount(groupIds.length, GROUPS_MAX, 'groups');
      const access = authorizer.admit(call);
      const named = new Set(groupIds);
      const fault = [...coordinator.shards].find((shard) => shard.fault !== undefined)?.fault;
      const errorCode = outcomeNumber(fault);
      const { coverage } = coordinator.shards;
      const partitions = await share.describe(
        'request',
        ({ key: { groupId }, topic }) =>
          (named.size === 0 || named.has(groupId)) &&
          access.allows('describeGroupOffsets', groupId) &&
          access.allows('describeTopicOffsets', topic),
      );
      return { errorCode, coverage, partitions };
    }),
    unaryHandler(ShareCoordinationService.inspectLetters, (request) => share.letters.inspect(request)),
    unaryHandler(ShareCoordinationService.readSettledLetters, ({ topic, partition }) => {
      const found = groups.fetchOffsets(resentGroupOf(topic), [{ topic, topicId: '', partitions: [partition] }]);
      if (found.error !== undefined) throw new RequestError(found.error, 'this broker cannot read those offsets now');
      return Promise.resolve({ metadata: found.topics[0]?.partitions[0]?.entry?.metadata ?? '' });
    }),
    unaryHandler(ShareCoordinationService.takePermits, (request) => share.rates.grant(request)),
    unaryHandler(ShareCoordinationService.countShareRecords, async (request) => {
      const { groupId, topicId, partition } = request;
      const stored = decodeRecords({ ...request, fates: undefined });
      if (stored === undefined) throw new RequestError('INVALID_REQUEST', 'the state is not valid');
      const readMs = Math.min(request.readMs, READ_MS_MAX);
      const sampleMs = request.sampleMs && Math.min(request.sampleMs, READ_MS_MAX);
      return await share.count({ groupId, topicId, partition }, stored, { readMs, sampleMs });
    }),
  ];
}
