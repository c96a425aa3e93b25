import { outcomeNumber } from '@moldau/base';
import { rejectedJoin } from '@moldau/coordinators';
import { joinGroup } from '@moldau/kafka-protocol';
import { type CutOffView, whileCoordinator } from '../../requests/groups/cut-off-coordinators.ts';
import type { GroupsOf } from '../../requests/services.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { clientHost } from './client-host.ts';

/** First version in which a client joins again with the member id from the response (KIP-394). */
const RETRIES_WITH_ID_FROM = 4;
/** First version in which an absent protocol name is null. */
const NULLABLE_FROM = 7;
/** First version in which the group leader can be told to skip the assignment. */
const SKIPS_FROM = 9;

export function joinGroupHandler(groups: GroupsOf, view: CutOffView): KafkaHandler {
  return kafkaHandler(joinGroup, async (request, call) => {
    const { groupId, memberId, groupInstanceId, sessionTimeoutMs, rebalanceTimeoutMs, protocolType } = request;
    const pending = groups(call).join(groupId, {
      memberId,
      instanceId: groupInstanceId,
      clientId: call.clientId,
      clientHost: clientHost(call),
      sessionTimeoutMs,
      rebalanceTimeoutMs: rebalanceTimeoutMs < 0 ? sessionTimeoutMs : rebalanceTimeoutMs,
      protocolType,
      // The member keeps its protocols. Copy them: views would keep the whole request in memory.
      protocols: request.protocols.map(({ name, metadata }) => ({ name, metadata: new Uint8Array(metadata) })),
      canRetryWithId: call.apiVersion >= RETRIES_WITH_ID_FROM,
      canSkipAssignment: call.apiVersion >= SKIPS_FROM,
    });
    const response = (await whileCoordinator(view, groupId, pending)) ?? rejectedJoin('NOT_COORDINATOR', memberId);
    return {
      errorCode: outcomeNumber(response.error),
      generationId: response.generation,
      protocolType: response.protocolType,
      protocolName: response.protocol ?? (call.apiVersion >= NULLABLE_FROM ? null : ''),
      leader: response.leader,
      skipAssignment: response.skipAssignment,
      memberId: response.memberId,
      members: response.members.map((each) => ({
        memberId: each.memberId,
        groupInstanceId: each.instanceId,
        metadata: each.metadata,
      })),
    };
  });
}
