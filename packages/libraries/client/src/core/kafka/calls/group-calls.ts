import { errorNumber, formatAddress, NO_ERROR, present } from '@moldau/base';
import {
  consumerGroupHeartbeat,
  deleteGroups,
  endTxn,
  findCoordinator,
  heartbeat,
  joinGroup,
  leaveGroup,
  listGroups,
  offsetCommit,
  offsetDelete,
  offsetFetch,
  PROCESS_ENDED_REASON,
  type ResponseOf,
  syncGroup,
} from '@moldau/kafka-protocol';
import { ApiService, type CommittedOffset, type FetchOffsetsRequest, type FetchOffsetsResponse } from '@moldau/proto';
import { byTopic, partitionKey } from '../../base/partition-name.ts';
import { AskedTopics } from './asked-topics.ts';
import { groupDescriptions } from './group-descriptions.ts';
import { type KafkaCall, type KafkaCallContext, kafkaCall, throwRejection } from './kafka-call.ts';
import { TRANSACTION_KEY } from './transaction-calls.ts';

type KafkaOffsets = ResponseOf<typeof offsetFetch>;

/** Last versions for a single group, coordinator or member. Later ones use lists. */
const ONE_COORDINATOR_VERSION_MAX = 3;
const ONE_GROUP_OFFSETS_VERSION_MAX = 7;
const ONE_LEAVING_VERSION_MAX = 2;
/** Last versions with topic names. Later ones have only topic ids. */
const NAMED_COMMIT_VERSION_MAX = 9;
const NAMED_OFFSETS_VERSION_MAX = 9;
/** First version in which a broker can wait for open transactions that may still change the offsets (KIP-447). */
const STABLE_OFFSETS_VERSION_MIN = 7;
const UNKNOWN_SERVER_ERROR = errorNumber('UNKNOWN_SERVER_ERROR');
const UNKNOWN_TOPIC_ID = errorNumber('UNKNOWN_TOPIC_ID');

export const GROUP_CALLS: readonly KafkaCall[] = [
  kafkaCall(ApiService.findCoordinator, async ({ groupId, transactionalId }, context) => {
    const key = transactionalId === '' ? groupId : transactionalId;
    const response = await context.ask(findCoordinator, (version) => {
      // This is the first request of a transaction. No record may be written for one that cannot end.
      if (transactionalId !== '') context.checkSupport(endTxn);
      return {
        ...(version > ONE_COORDINATOR_VERSION_MAX ? { coordinatorKeys: [key] } : { key }),
        ...(transactionalId !== '' && { keyType: TRANSACTION_KEY }),
      };
    });
    const found = response.coordinators[0] ?? response;
    throwRejection(found.errorCode, found.errorMessage || null);
    return { brokerId: found.nodeId, grpcAddress: formatAddress(found) };
  }),

  kafkaCall(
    ApiService.joinGroup,
    async ({ groupId, memberId, instanceId, sessionTimeoutMs, rebalanceTimeoutMs, ...member }, context) => {
      const { protocolType, protocols } = member;
      const response = await context.ask(joinGroup, () => ({
        groupId,
        memberId,
        groupInstanceId: orNull(instanceId),
        sessionTimeoutMs,
        rebalanceTimeoutMs,
        protocolType,
        protocols,
      }));
      return {
        errorCode: response.errorCode,
        generation: response.generationId,
        protocolType: response.protocolType ?? protocolType,
        protocol: response.protocolName ?? '',
        leader: response.leader,
        memberId: response.memberId,
        skipAssignment: response.skipAssignment,
        members: response.members.map((each) => ({
          memberId: each.memberId,
          instanceId: each.groupInstanceId ?? '',
          metadata: each.metadata,
        })),
      };
    },
    { waits: true },
  ),

  kafkaCall(
    ApiService.syncGroup,
    async ({ groupId, memberId, instanceId, generation, protocolType, protocol, assignments }, context) => {
      const { errorCode, assignment } = await context.ask(syncGroup, () => ({
        groupId,
        memberId,
        groupInstanceId: orNull(instanceId),
        generationId: generation,
        protocolType,
        protocolName: protocol,
        assignments,
      }));
      return { errorCode, assignment };
    },
    { waits: true },
  ),

  kafkaCall(ApiService.groupHeartbeat, async ({ groupId, memberId, instanceId, generation }, context) => {
    const { errorCode } = await context.ask(heartbeat, () => ({
      groupId,
      memberId,
      groupInstanceId: orNull(instanceId),
      generationId: generation,
    }));
    return { errorCode };
  }),

  kafkaCall(ApiService.consumerGroupHeartbeat, async (request, context) => {
    const { groupId, memberId, memberEpoch, subscription, owned, rebalanceTimeoutMs } = request;
    const response = await context.ask(consumerGroupHeartbeat, () => ({
      groupId,
      memberId,
      memberEpoch,
      instanceId: orNull(request.instanceId),
      rackId: orNull(request.rackId),
      rebalanceTimeoutMs: rebalanceTimeoutMs === 0 ? -1 : rebalanceTimeoutMs,
      subscribedTopicNames: subscription?.topics ?? null,
      serverAssignor: orNull(request.assignor),
      topicPartitions: owned?.topics ?? null,
    }));
    return {
      errorCode: response.errorCode,
      errorMessage: response.errorMessage ?? '',
      memberEpoch: response.memberEpoch,
      heartbeatIntervalMs: response.heartbeatIntervalMs,
      assignment: response.assignment === null ? undefined : { topics: response.assignment.topicPartitions },
    };
  }),

  kafkaCall(ApiService.leaveGroup, async ({ groupId, members }, context) => {
    const leaving = members.map(({ memberId, instanceId, hasEnded }) => ({
      memberId,
      groupInstanceId: orNull(instanceId),
      reason: hasEnded ? PROCESS_ENDED_REASON : null,
    }));
    const response = await context.ask(leaveGroup, (version) =>
      version > ONE_LEAVING_VERSION_MAX
        ? { groupId, members: leaving }
        : { groupId, memberId: leaving[0]?.memberId ?? '' },
    );
    return { errorCode: response.errorCode, memberErrorCodes: response.members.map(({ errorCode }) => errorCode) };
  }),

  kafkaCall(ApiService.commitOffsets, async ({ groupId, memberId, instanceId, generation, offsets }, context) => {
    const { facts } = context;
    const known = offsets.flatMap((each) => {
      const topic = each.topic === '' ? facts.nameOf(each.topicId) : each.topic;
      return topic === undefined ? [] : [{ ...each, topic, topicId: each.topicId || facts.idOf(topic), asked: each }];
    });
    const asked = new AskedTopics(known);
    const codes = new Map<unknown, number>();
    if (known.length > 0) {
      const request = {
        groupId,
        memberId,
        groupInstanceId: orNull(instanceId),
        generationIdOrMemberEpoch: generation,
        topics: asked.topics.map(({ name, topicId, items }) => ({
          name,
          topicId,
          partitions: items.map(({ partition, offset, leaderEpoch, metadata }) => ({
            partitionIndex: partition,
            committedOffset: offset,
            committedLeaderEpoch: leaderEpoch,
            committedMetadata: metadata,
          })),
        })),
      };
      const versionMax = asked.haveIds ? undefined : NAMED_COMMIT_VERSION_MAX;
      const { topics } = await context.ask(offsetCommit, () => request, versionMax);
      for (const topic of topics) {
        for (const { partitionIndex, errorCode } of topic.partitions)
          codes.set(asked.find(topic, partitionIndex)?.asked, errorCode);
      }
    }
    // Only topics that no longer exist have no known name.
    const named = new Set<unknown>(known.map((each) => each.asked));
    return {
      errorCodes: offsets.map((each) => codes.get(each) ?? (named.has(each) ? UNKNOWN_SERVER_ERROR : UNKNOWN_TOPIC_ID)),
    };
  }),

  kafkaCall(ApiService.fetchOffsets, fetchOffsets),

  kafkaCall(ApiService.deleteOffsets, async ({ groupId, offsets }, context) => {
    const { errorCode, topics } = await context.ask(offsetDelete, () => ({
      groupId,
      topics: byTopic(offsets).map(({ topic, partitions }) => ({
        name: topic,
        partitions: partitions.map((partitionIndex) => ({ partitionIndex })),
      })),
    }));
    const codes = new Map(
      topics.flatMap(({ name, partitions }) =>
        partitions.map((each) => [partitionKey({ topic: name, partition: each.partitionIndex }), each.errorCode]),
      ),
    );
    const codeOf = (key: string): number =>
      codes.get(key) ?? (errorCode === NO_ERROR ? UNKNOWN_SERVER_ERROR : errorCode);
    return { errorCode, errorCodes: offsets.map((each) => codeOf(partitionKey(each))) };
  }),

  kafkaCall(ApiService.describeGroup, async ({ groupId }, context) => {
    return present((await groupDescriptions([groupId], context))[0], 'a description of each group');
  }),

  kafkaCall(ApiService.describeGroups, async ({ groupIds }, context) => {
    const [groups, offsets] = await Promise.all([groupDescriptions(groupIds, context), allOffsets(groupIds, context)]);
    return { groups: groupIds.map((groupId, index) => ({ group: groups[index], committed: offsets.get(groupId) })) };
  }),

  kafkaCall(ApiService.deleteGroup, async ({ groupId }, context) => {
    const { results } = await context.ask(deleteGroups, () => ({ groupsNames: [groupId] }));
    return { errorCode: results[0]?.errorCode ?? UNKNOWN_SERVER_ERROR };
  }),

  kafkaCall(ApiService.listGroups, async (_, context) => {
    const { errorCode, groups } = await context.ask(listGroups, () => ({}));
    return {
      errorCode,
      coverage: undefined,
      groups: groups.map(({ groupId, protocolType, groupState }) => ({ groupId, protocolType, state: groupState })),
    };
  }),
];

async function fetchOffsets(
  { groupId, all, topics }: FetchOffsetsRequest,
  context: KafkaCallContext,
): Promise<FetchOffsetsResponse> {
  const wanted = all ? null : topics.map(({ topic, partitions }) => ({ name: topic, partitionIndexes: partitions }));
  const response = await context.ask(
    offsetFetch,
    (version) => ({
      ...(version > ONE_GROUP_OFFSETS_VERSION_MAX
        ? { groups: [{ groupId, topics: wanted }] }
        : { groupId, topics: wanted }),
      // A group that commits in transactions all the time has no moment at which all its offsets are stable.
      ...(version >= STABLE_OFFSETS_VERSION_MIN && { requireStable: !all }),
    }),
    NAMED_OFFSETS_VERSION_MAX,
  );
  return offsetsOf(response.groups[0] ?? response);
}

/** Returns the offsets by group. A broker before Kafka 3.0 answers for one group at a time, so here for none. */
async function allOffsets(
  groupIds: readonly string[],
  context: KafkaCallContext,
): Promise<ReadonlyMap<string, FetchOffsetsResponse>> {
  const { groups } = await context.ask(
    offsetFetch,
    (version) =>
      version > ONE_GROUP_OFFSETS_VERSION_MAX
        ? { groups: groupIds.map((groupId) => ({ groupId, topics: null })) }
        : { groupId: groupIds[0] ?? '', topics: [] },
    NAMED_OFFSETS_VERSION_MAX,
  );
  return new Map(groups.map((group) => [group.groupId, offsetsOf(group)]));
}

function offsetsOf(found: KafkaOffsets | KafkaOffsets['groups'][number]): FetchOffsetsResponse {
  const offsets: CommittedOffset[] = [];
  let { errorCode } = found;
  for (const { name, partitions } of found.topics) {
    for (const each of partitions) {
      // If one offset cannot be read, the whole call fails. Without that offset the consumer would start at a wrong
      // position.
      if (errorCode === NO_ERROR) errorCode = each.errorCode;
      const { partitionIndex: partition, committedOffset: offset, committedLeaderEpoch: leaderEpoch } = each;
      offsets.push({ topic: name, partition, offset, leaderEpoch, metadata: each.metadata ?? '' });
    }
  }
  return { errorCode, offsets };
}

function orNull(text: string): string | null {
  return text === '' ? null : text;
}
