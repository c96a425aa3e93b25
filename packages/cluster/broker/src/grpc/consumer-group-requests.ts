import { errorNumber, type RpcHandler, unaryHandler } from '@moldau/base';
import { fromAssignment, type ModernDescription, toAssignment } from '@moldau/coordinators';
import { encodeConsumerAssignment, encodeConsumerSubscription } from '@moldau/kafka-protocol';
import { ApiService, ConsumerGroupHeartbeatResponse, DescribeGroupResponse, GroupMember } from '@moldau/proto';
import type { GroupsOf } from '../requests/services.ts';

/** Handlers for groups whose coordinator assigns the partitions (KIP-848). */
export function consumerGroupHandlers(groups: GroupsOf): RpcHandler[] {
  return [
    unaryHandler(ApiService.consumerGroupHeartbeat, async (request, call) => {
      const { clientId, peer } = call;
      const { groupId, memberId, memberEpoch, subscription, rebalanceTimeoutMs, owned } = request;
      const heartbeat = {
        memberId,
        epoch: memberEpoch,
        instanceId: orNull(request.instanceId),
        rackId: orNull(request.rackId),
        clientId,
        // Kafka shows client hosts with a leading slash.
        clientHost: `/${peer.slice(0, peer.lastIndexOf(':'))}`,
        rebalanceTimeoutMs: rebalanceTimeoutMs === 0 ? -1 : rebalanceTimeoutMs,
        topics: subscription?.topics ?? null,
        pattern: subscription?.pattern ?? null,
        assignor: orNull(request.assignor),
        owned: owned === undefined ? null : toAssignment(owned.topics),
      };
      const own = groups(call);
      const response = await own.modernHeartbeat('consumer', groupId, heartbeat, { needsMemberId: true });
      if (response.error === undefined) own.report(groupId, memberId, request);
      const { heartbeatIntervalMs } = response;
      if (response.error !== undefined) {
        const errorCode = errorNumber(response.error);
        return ConsumerGroupHeartbeatResponse.create({
          errorCode,
          errorMessage: response.message,
          heartbeatIntervalMs,
        });
      }
      const assignment = response.assignment === null ? undefined : { topics: fromAssignment(response.assignment) };
      return ConsumerGroupHeartbeatResponse.create({ memberEpoch: response.epoch, heartbeatIntervalMs, assignment });
    }),
  ];
}

/** Describes a group as if it used the classic protocol, so that tools need not know the difference. */
export function describeAsClassic({ state, epoch, assignor, members }: ModernDescription): DescribeGroupResponse {
  return DescribeGroupResponse.create({
    state,
    protocolType: 'consumer',
    protocol: assignor,
    generation: epoch,
    members: members.map(({ memberId, instanceId, clientId, clientHost, topics, assigned }) =>
      GroupMember.create({
        memberId,
        instanceId: instanceId ?? '',
        clientId,
        clientHost,
        subscription: encodeConsumerSubscription(0, { topics: [...topics] }),
        assignment: encodeConsumerAssignment(0, {
          assignedPartitions: assigned.map(({ topicName: topic, partitions }) => ({
            topic,
            partitions: [...partitions],
          })),
          userData: null,
        }),
      }),
    ),
  });
}

function orNull(text: string): string | null {
  return text === '' ? null : text;
}
