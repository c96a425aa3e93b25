import { errorCodeFromNumber, MalformedBytesError, NO_ERROR, type RpcChannel } from '@moldau/base';
import {
  ApiService,
  type CommitOffsetsRequest,
  type CommitTransactionOffsetsResponse,
  type Coverage,
  type DescribeGroupResponse,
  DescribePositionsRequest,
  type ExpectedOffset,
  type GroupMember,
  type ListGroupsResponse,
} from '@moldau/proto';
import { checkedOffset } from '../../core/base/checks.ts';
import { type ItemOutcome, PartialFailureError } from '../../core/base/errors.ts';
import { type PartitionName, partitionKey } from '../../core/base/partition-name.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { type CommittedOffset, checkedMetadata } from '../../core/cluster/coordinator/committed-offset.ts';
import { Coordinator, type CoordinatorOptions } from '../../core/cluster/coordinator/coordinator.ts';
import { groupError, throwGroupError } from '../../core/cluster/coordinator/group-errors.ts';
import { fetchAfterOwnCommits, OFFSETS_PER_REQUEST } from '../../core/cluster/coordinator/group-offsets.ts';
import { shareIn, viewsOf } from '../../core/consumer/group/member-messages.ts';
import type { OffsetCommitter } from '../../core/transactions/transaction.ts';
import type { ExpectedGroupOffset } from '../calls/admin-types.ts';
import { checkOffsets, checkTopics, expectedOffsetOf } from '../calls/expected-state.ts';
import { commonCoverage, positionsByKafka } from '../calls/kafka-positions.ts';
import { type Answer, type ListingOptions, listEverywhere, onceEach } from '../calls/list-everywhere.ts';
import type { FoundGroup } from './group-lags.ts';
import type { GroupListing, GroupMemberDescription, GroupOffset, GroupState } from './group-types.ts';

const STATES: ReadonlySet<string> = new Set([
  'Empty',
  'PreparingRebalance',
  'CompletingRebalance',
  'Reconciling',
  'Stable',
  'Dead',
]);

/** Returns all groups, sorted. @throws MoldauError */
export async function listGroups(source: ClientParts, options: ListingOptions): Promise<readonly GroupListing[]> {
  const listed = (await groupsByBroker(source, options)).flatMap(({ response }) => response);
  return onceEach(listed, ({ groupId }) => groupId);
}

/** Returns the groups that each broker coordinates. @throws MoldauError */
export async function groupsByBroker(source: ClientParts, options: ListingOptions): Promise<Answer<GroupListing[]>[]> {
  const { answers } = await listEverywhere(
    source,
    'groups',
    (channel, limits) =>
      source.isKafka ? listWithCoverage(channel, limits) : channel.call(ApiService.listGroups, {}, limits),
    options,
  );
  return answers.map(({ broker, response: { groups } }) => ({
    broker,
    response: groups.map(({ groupId, protocolType, state }) => ({ groupId, protocolType, state: stateOf(state) })),
  }));
}

/** Kafka's ListGroups does not tell what it covers. A broker of Moldau tells that before and after it. */
async function listWithCoverage(
  channel: RpcChannel,
  limits: Parameters<RpcChannel['call']>[2],
): Promise<ListGroupsResponse> {
  const covered = async (): Promise<Coverage | undefined> => {
    const answer = await positionsByKafka(channel, DescribePositionsRequest.create({}), limits);
    return typeof answer === 'string' ? undefined : answer.coverage;
  };
  const before = await covered();
  const listed = await channel.call(ApiService.listGroups, {}, limits);
  return { ...listed, coverage: before && commonCoverage({ before, after: await covered() }) };
}

/** Asks the coordinator for one group. @throws MoldauError GROUP_ID_NOT_FOUND */
export async function findGroup(
  source: ClientParts,
  groupId: string,
  options: CoordinatorOptions,
): Promise<FoundGroup> {
  const coordinator = new Coordinator(source, groupId);
  const found = await coordinator.askUntil(ApiService.describeGroup, { groupId }, codeOf, options);
  throwGroupError(found.errorCode, groupId);
  const coordinatorId = await coordinator.brokerId(options);
  const committed = await fetchAfterOwnCommits(source.ownCommits, coordinator, options);
  return foundGroupOf(source, { groupId, coordinatorId }, found, committed);
}

export function foundGroupOf(
  source: ClientParts,
  { groupId, coordinatorId }: Pick<FoundGroup, 'groupId' | 'coordinatorId'>,
  found: DescribeGroupResponse,
  committed: readonly CommittedOffset[],
): FoundGroup {
  const { protocolType, protocol, generation } = found;
  const members = found.members.map((member) => describeMember(source, member, found));
  return {
    groupId,
    protocolType,
    state: stateOf(found.state),
    coordinatorId,
    protocol,
    generation,
    members,
    committed,
  };
}

/**
 * Describes a member. A subscription or assignment that cannot be decoded is left out, and the rest is still returned.
 */
function describeMember(
  { ports: { logger } }: ClientParts,
  member: GroupMember,
  { protocolType }: DescribeGroupResponse,
): GroupMemberDescription {
  const { memberId, instanceId, clientId, clientHost, subscription, assignment } = member;
  const isKnown = protocolType === 'consumer' && subscription.length > 0;
  const [view] = isKnown ? viewsOf([{ memberId, instanceId, metadata: subscription }], logger) : [];
  return {
    memberId,
    instanceId,
    clientId,
    host: clientHost,
    topics: view?.topics ?? [],
    assignment: isKnown ? assignedOrNothing(assignment) : [],
  };
}

function assignedOrNothing(bytes: Uint8Array): readonly PartitionName[] {
  try {
    return shareIn(bytes).partitions;
  } catch (error) {
    if (error instanceof MalformedBytesError) return [];
    throw error;
  }
}

/** @throws MoldauError GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP */
export async function deleteGroup(source: ClientParts, groupId: string, options: CoordinatorOptions): Promise<void> {
  const coordinator = new Coordinator(source, groupId);
  const { errorCode } = await coordinator.askUntil(ApiService.deleteGroup, { groupId }, codeOf, options);
  throwGroupError(errorCode, groupId);
}

/** @throws PartialFailureError NON_EMPTY_GROUP, UNKNOWN_TOPIC_OR_PARTITION */
export async function alterGroupOffsets(
  source: ClientParts,
  groupId: string,
  offsets: readonly GroupOffset[],
  options: CoordinatorOptions,
): Promise<void> {
  const coordinator = new Coordinator(source, groupId);
  await checkExpected(source, coordinator, offsets, options);
  const outcomes: ItemOutcome[] = [];
  for (let at = 0; at < offsets.length; at += OFFSETS_PER_REQUEST) {
    const part = offsets.slice(at, at + OFFSETS_PER_REQUEST);
    const request = commitRequest(groupId, part);
    const firstOf = ({ errorCodes }: { readonly errorCodes: readonly number[] }): number | undefined =>
      errorCodes.find((code) => code !== NO_ERROR);
    const { errorCodes } = await coordinator.askUntil(ApiService.commitOffsets, request, firstOf, options);
    // The coordinator returns UNKNOWN_MEMBER_ID for this commit if the group has members.
    const meant = errorCodes.map((number) => {
      const code = errorCodeFromNumber(number);
      return number !== NO_ERROR && code === 'UNKNOWN_MEMBER_ID'
        ? 'NON_EMPTY_GROUP'
        : number === NO_ERROR
          ? undefined
          : code;
    });
    outcomes.push(...part.map((each, index) => outcomeOf(groupId, each, meant[index])));
  }
  throwPartial(outcomes);
}

/** @throws MoldauError GROUP_ID_NOT_FOUND; PartialFailureError GROUP_SUBSCRIBED_TO_TOPIC, UNKNOWN_TOPIC_OR_PARTITION */
export async function deleteGroupOffsets(
  source: ClientParts,
  groupId: string,
  partitions: readonly (PartitionName & ExpectedGroupOffset)[],
  options: CoordinatorOptions,
): Promise<void> {
  const coordinator = new Coordinator(source, groupId);
  await checkExpected(source, coordinator, partitions, options);
  const offsets = partitions.map((each) => ({
    topic: each.topic,
    partition: each.partition,
    expected: expectedOf(each),
  }));
  const request = { groupId, offsets };
  const { errorCode, errorCodes } = await coordinator.askUntil(ApiService.deleteOffsets, request, codeOf, options);
  throwGroupError(errorCode, groupId);
  throwPartial(
    partitions.map((each, index) => {
      const number = errorCodes[index] ?? NO_ERROR;
      return outcomeOf(groupId, each, number === NO_ERROR ? undefined : errorCodeFromNumber(number));
    }),
  );
}

/** Returns what commits offsets of a group without members in a transaction. */
export function groupCommitter(source: ClientParts, groupId: string, timeoutMs: number): OffsetCommitter {
  const coordinator = new Coordinator(source, groupId);
  const firstOf = ({ errorCode, offsetErrorCodes }: CommitTransactionOffsetsResponse): number =>
    [errorCode, ...offsetErrorCodes].find((code) => code !== NO_ERROR) ?? NO_ERROR;
  return {
    async commitInTransaction({ identity, begin, unanswered, onEnded }, offsets, { signal }) {
      begin();
      const request = { ...commitRequest(groupId, offsets ?? []), ...identity };
      onEnded((outcome) => {
        if (outcome === 'committed') source.ownCommits.addOffsets(groupId, request.offsets);
      });
      const response = await coordinator.askUntil(ApiService.commitTransactionOffsets, request, firstOf, {
        timeoutMs,
        signal,
        onUnanswered: unanswered,
      });
      throwGroupError(firstOf(response), groupId);
    },
  };
}

function commitRequest(groupId: string, offsets: readonly GroupOffset[]): CommitOffsetsRequest {
  return {
    groupId,
    memberId: '',
    instanceId: '',
    generation: -1,
    offsets: offsets.map(({ topic, partition, offset, metadata, ...expected }) => {
      return {
        topic,
        topicId: '',
        partition,
        offset: checkedOffset('offset', offset, { topic, partition }),
        leaderEpoch: -1,
        metadata: checkedMetadata(metadata),
        expected: expectedOf(expected),
      };
    }),
  };
}

async function checkExpected(
  source: ClientParts,
  coordinator: Coordinator,
  changes: readonly (PartitionName & ExpectedGroupOffset)[],
  options: CoordinatorOptions,
): Promise<void> {
  await checkTopics(source, changes, options);
  if (changes.some(({ expectedOffset }) => expectedOffset !== undefined))
    checkOffsets(changes, await fetchAfterOwnCommits(source.ownCommits, coordinator, options));
}

function expectedOf(change: ExpectedGroupOffset): ExpectedOffset | undefined {
  const [topicId, offset] = [change.expectedTopicId ?? '', expectedOffsetOf(change)];
  return topicId === '' && offset === undefined ? undefined : { topicId, offset };
}

function outcomeOf(
  groupId: string,
  { topic, partition }: PartitionName,
  code: ReturnType<typeof errorCodeFromNumber> | undefined,
): ItemOutcome {
  const name = partitionKey({ topic, partition });
  return { name, error: code && groupError(code, groupId, { topic, partition, retriable: false }) };
}

function throwPartial(outcomes: readonly ItemOutcome[]): void {
  const first = outcomes.find(({ error }) => error !== undefined)?.error;
  if (first !== undefined) throw new PartialFailureError(first, outcomes);
}

function stateOf(state: string): GroupState {
  return STATES.has(state) ? (state as GroupState) : 'Unknown';
}

function codeOf({ errorCode }: { readonly errorCode: number }): number {
  return errorCode;
}
