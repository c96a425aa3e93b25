import { checkCount, NO_ERROR, outcomeNumber, type RpcHandler, unaryHandler } from '@moldau/base';
import { NO_BYTES } from '@moldau/coordinators';
import {
  ApiService,
  CommitOffsetsResponse,
  CommitTransactionOffsetsResponse,
  CommittedOffset,
  DeleteOffsetsResponse,
  type DescribedGroup,
  DescribeGroupResponse,
  type DescribeGroupsResponse,
  type FetchOffsetsRequest,
  FetchOffsetsResponse,
  GroupMember,
  JoinGroupResponse,
  LeaveGroupResponse,
  ListGroupsResponse,
  SyncGroupResponse,
} from '@moldau/proto';
import type { ClientGroups } from '../requests/groups/client-groups.ts';
import type { GroupsOf } from '../requests/services.ts';
import { consumerGroupHandlers, describeAsClassic } from './consumer-group-requests.ts';

/** Maximum number of offsets in one request. They fit into one batch and one append. */
const OFFSETS_MAX = 10_000;
/** Maximum number of members in one request, since each may start a rebalance. */
const LEAVING_MAX = 1000;
/** Maximum number of groups that one request describes. */
const DESCRIBED_GROUPS_MAX = 500;
/** Size after which a response gets no further group: about 30,000 offsets, which take some ms. */
const DESCRIBED_BYTES_MAX = 2 * 1024 * 1024;
/** Estimated size of a member or an offset, without the parts whose size varies. */
const ITEM_BYTES = 50;

/** Handlers for members and for tools that inspect groups. They use the same coordinator as the Kafka API. */
export function groupHandlers(groups: GroupsOf): RpcHandler[] {
  return [
    ...memberHandlers(groups),
    ...offsetHandlers(groups),
    ...overviewHandlers(groups),
    ...consumerGroupHandlers(groups),
  ];
}

function memberHandlers(groups: GroupsOf): RpcHandler[] {
  return [
    unaryHandler(ApiService.joinGroup, async (request, call) => {
      const { clientId, peer } = call;
      const { groupId, memberId, sessionTimeoutMs, rebalanceTimeoutMs, protocolType } = request;
      const response = await groups(call).join(groupId, {
        memberId,
        instanceId: orNull(request.instanceId),
        clientId,
        // Kafka shows client hosts with a leading slash.
        clientHost: `/${peer.slice(0, peer.lastIndexOf(':'))}`,
        sessionTimeoutMs,
        rebalanceTimeoutMs,
        protocolType,
        // Copied, because they are kept as long as the member and must not hold the whole request in memory.
        protocols: request.protocols.map(({ name, metadata }) => ({ name, metadata: metadata.slice() })),
        canRetryWithId: true,
        canSkipAssignment: true,
      });
      const { error, generation, leader, skipAssignment, members } = response;
      return JoinGroupResponse.create({
        errorCode: outcomeNumber(error),
        generation,
        protocolType: response.protocolType ?? '',
        protocol: response.protocol ?? '',
        leader,
        memberId: response.memberId,
        skipAssignment,
        members: members.map((each) => ({ ...each, instanceId: each.instanceId ?? '' })),
      });
    }),
    unaryHandler(ApiService.syncGroup, async (request, call) => {
      const { groupId, memberId, generation, assignments } = request;
      const { error, assignment } = await groups(call).sync(groupId, {
        memberId,
        instanceId: orNull(request.instanceId),
        generation,
        protocolType: orNull(request.protocolType),
        protocol: orNull(request.protocol),
        assignments: new Map(assignments.map((each) => [each.memberId, each.assignment.slice()])),
      });
      return SyncGroupResponse.create({ errorCode: outcomeNumber(error), assignment });
    }),
    unaryHandler(ApiService.groupHeartbeat, ({ groupId, memberId, instanceId, generation, ...report }, call) => {
      const own = groups(call);
      const error = own.heartbeat(groupId, { memberId, instanceId: orNull(instanceId), generation });
      if (error === undefined || error === 'REBALANCE_IN_PROGRESS') own.report(groupId, memberId, report);
      return Promise.resolve({ errorCode: outcomeNumber(error) });
    }),
    unaryHandler(ApiService.leaveGroup, ({ groupId, members }, call) => {
      checkCount(members.length, LEAVING_MAX, 'members');
      const leaving = members.map((each) => ({ ...each, instanceId: orNull(each.instanceId) }));
      const left = groups(call).leave(groupId, leaving);
      const memberErrorCodes = left.error === undefined ? left.outcomes.map(outcomeNumber) : [];
      return Promise.resolve(LeaveGroupResponse.create({ errorCode: outcomeNumber(left.error), memberErrorCodes }));
    }),
  ];
}

function offsetHandlers(groups: GroupsOf): RpcHandler[] {
  return [
    unaryHandler(ApiService.commitOffsets, async ({ groupId, memberId, instanceId, generation, offsets }, call) => {
      checkCount(offsets.length, OFFSETS_MAX, 'offsets');
      const from = { memberId, instanceId: orNull(instanceId), generation };
      const outcomes = await groups(call).commit(groupId, { ...from, offsets });
      return CommitOffsetsResponse.create({ errorCodes: outcomes.map(outcomeNumber) });
    }),
    unaryHandler(ApiService.commitTransactionOffsets, async (request, call) => {
      const { groupId, transactionalId, producerId, producerEpoch, memberId, instanceId, generation, offsets } =
        request;
      checkCount(offsets.length, OFFSETS_MAX, 'offsets');
      const outcomes = await groups(call).commitInTransaction(groupId, {
        transactionalId,
        producerId,
        producerEpoch,
        verifyOnly: false,
        memberId,
        instanceId: orNull(instanceId),
        generation,
        offsets,
      });
      return CommitTransactionOffsetsResponse.create({ offsetErrorCodes: outcomes.map(outcomeNumber) });
    }),
    unaryHandler(ApiService.fetchOffsets, (request, call) => Promise.resolve(fetchOffsets(groups(call), request))),
    unaryHandler(ApiService.deleteOffsets, async ({ groupId, offsets }, call) => {
      checkCount(offsets.length, OFFSETS_MAX, 'offsets');
      const deleted = await groups(call).deleteOffsets(groupId, offsets);
      const errorCodes = deleted.error === undefined ? deleted.outcomes.map(outcomeNumber) : [];
      return DeleteOffsetsResponse.create({ errorCode: outcomeNumber(deleted.error), errorCodes });
    }),
  ];
}

function overviewHandlers(groups: GroupsOf): RpcHandler[] {
  return [
    unaryHandler(ApiService.describeGroup, ({ groupId }, call) => Promise.resolve(describe(groups(call), groupId))),
    unaryHandler(ApiService.describeGroups, ({ groupIds }, call) =>
      Promise.resolve(describeMany(groups(call), groupIds)),
    ),
    unaryHandler(ApiService.listGroups, (_, call) => {
      const { isLoading, ...found } = groups(call).list();
      const errorCode = outcomeNumber(isLoading ? 'COORDINATOR_LOAD_IN_PROGRESS' : undefined);
      return Promise.resolve(ListGroupsResponse.create({ errorCode, ...found }));
    }),
    unaryHandler(ApiService.deleteGroup, async ({ groupId }, call) => ({
      errorCode: outcomeNumber(await groups(call).deleteGroup(groupId)),
    })),
  ];
}

function fetchOffsets(groups: ClientGroups, { groupId, all, topics }: FetchOffsetsRequest): FetchOffsetsResponse {
  const partitions = topics.reduce((sum, each) => sum + each.partitions.length, 0);
  checkCount(partitions, OFFSETS_MAX, 'offsets');
  const wanted = all ? null : topics.map((each) => ({ ...each, topicId: '' }));
  // Consumers name the partitions that they will read, and must not start before the end of a transaction.
  const found = groups.fetchOffsets(groupId, wanted, { requireStable: !all });
  const error =
    found.error ?? found.topics.flatMap((each) => each.partitions).find((each) => each.error !== undefined)?.error;
  if (found.error !== undefined || error !== undefined)
    return FetchOffsetsResponse.create({ errorCode: outcomeNumber(error) });
  const offsets = found.topics.flatMap(({ topic, partitions: each }) =>
    each.map(({ partition, entry }) => {
      const { offset = -1, leaderEpoch = -1, metadata = '' } = entry ?? {};
      return CommittedOffset.create({ topic, partition, offset, leaderEpoch, metadata });
    }),
  );
  return FetchOffsetsResponse.create({ offsets });
}

function describe(groups: ClientGroups, groupId: string): DescribeGroupResponse {
  const modern = groups.describeModern('consumer', groupId);
  if (modern.error === undefined) return describeAsClassic(modern.group);
  const isDenied = modern.error === 'GROUP_AUTHORIZATION_FAILED' || modern.error === 'TOPIC_AUTHORIZATION_FAILED';
  const found = isDenied ? modern : groups.describe(groupId);
  if (found.error !== undefined) return DescribeGroupResponse.create({ errorCode: outcomeNumber(found.error) });
  const { state, protocolType, protocol, generation, members } = found.group;
  // Between generations no member has an assignment, and subscriptions may be about to change.
  const isStable = state === 'Stable';
  return DescribeGroupResponse.create({
    state,
    protocolType,
    protocol: isStable ? (protocol ?? '') : '',
    generation,
    members: members.map((each) =>
      GroupMember.create({
        memberId: each.memberId,
        instanceId: each.instanceId ?? '',
        clientId: each.clientId,
        clientHost: each.clientHost,
        subscription: isStable ? each.subscription : NO_BYTES,
        assignment: isStable ? each.assignment : NO_BYTES,
      }),
    ),
  });
}

function describeMany(groups: ClientGroups, groupIds: readonly string[]): DescribeGroupsResponse {
  checkCount(groupIds.length, DESCRIBED_GROUPS_MAX, 'groups');
  const described: DescribedGroup[] = [];
  let bytes = 0;
  for (const groupId of groupIds) {
    const group = describe(groups, groupId);
    const committed =
      group.errorCode === NO_ERROR ? fetchOffsets(groups, { groupId, all: true, topics: [] }) : undefined;
    described.push({ group, committed });
    for (const { subscription, assignment } of group.members)
      bytes += ITEM_BYTES + subscription.length + assignment.length;
    for (const { topic, metadata } of committed?.offsets ?? []) bytes += ITEM_BYTES + topic.length + metadata.length;
    if (bytes >= DESCRIBED_BYTES_MAX) break;
  }
  return { groups: described };
}

function orNull(text: string): string | null {
  return text === '' ? null : text;
}
