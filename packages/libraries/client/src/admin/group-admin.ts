import { errorCodeFromNumber, MalformedBytesError, NO_ERROR } from '@moldau/base';
import { ApiService, type DescribeGroupResponse, type GroupMember } from '@moldau/proto';
import type { ClientParts } from '../cluster/client-parts.ts';
import type { CommittedOffset } from '../coordinator/committed-offset.ts';
import { Coordinator, type CoordinatorOptions } from '../coordinator/coordinator.ts';
import { groupError } from '../coordinator/group-errors.ts';
import { fetchCommitted, OFFSETS_PER_REQUEST } from '../coordinator/group-offsets.ts';
import { errorFromCall, type ItemOutcome, MoldauError, PartialFailureError } from '../errors.ts';
import { shareIn, viewsOf } from '../group/member-messages.ts';
import { type PartitionName, partitionKey } from '../partition-name.ts';
import { backoffMs, delay } from '../waiting.ts';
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
export const LIST_ATTEMPT_TIMEOUT_MS = 5_000;

/**
 * Returns all groups, sorted. Each broker returns those that it coordinates. @throws MoldauError when a broker does not
 * answer
 */
export async function listGroups(
  source: ClientParts,
  addresses: () => Promise<readonly string[]>,
  options: CoordinatorOptions,
): Promise<readonly GroupListing[]> {
  const found = await listEverywhere(source, addresses, (address) => groupsAt(source, address, options), options);
  return [...found].sort((left, right) => (left.groupId < right.groupId ? -1 : 1));
}

/** Returns the items of all brokers. If one does not answer, it asks all again. @throws MoldauError */
export async function listEverywhere<Broker, Item>(
  source: ClientParts,
  brokers: () => Promise<readonly Broker[]>,
  itemsAt: (broker: Broker) => Promise<readonly Item[]>,
  options: CoordinatorOptions,
): Promise<readonly Item[]> {
  const { clock, timers, random } = source.ports;
  const deadlineMs = clock.nowMs() + options.timeoutMs;
  for (let attempts = 1; ; attempts++) {
    try {
      return (await Promise.all((await brokers()).map(itemsAt))).flat();
    } catch (error) {
      const failure = errorFromCall(error);
      const waitMs = backoffMs(random, attempts);
      // A list without the items of one broker would look complete.
      if (!(failure instanceof MoldauError && failure.retriable) || clock.nowMs() + waitMs >= deadlineMs) throw failure;
      await delay(timers, waitMs, options.signal);
    }
  }
}

/** Returns the groups that one broker coordinates. @throws MoldauError, RpcError */
export async function groupsAt(
  { connections }: ClientParts,
  address: string,
  { signal, timeoutMs }: CoordinatorOptions,
): Promise<readonly GroupListing[]> {
  const limits = { timeoutMs: Math.min(timeoutMs, LIST_ATTEMPT_TIMEOUT_MS), ...(signal && { signal }) };
  const { errorCode, groups } = await connections.channel(address).call(ApiService.listGroups, {}, limits);
  if (errorCode !== NO_ERROR) {
    const code = errorCodeFromNumber(errorCode);
    throw new MoldauError(code, `broker ${address} has not loaded all its groups yet (${code})`);
  }
  return groups.map(({ groupId, protocolType, state }) => ({ groupId, protocolType, state: stateOf(state) }));
}

/** Asks the coordinator for one group. @throws MoldauError GROUP_ID_NOT_FOUND */
export async function findGroup(
  source: ClientParts,
  groupId: string,
  options: CoordinatorOptions,
): Promise<FoundGroup> {
  const coordinator = new Coordinator(source, groupId);
  const found = await coordinator.askUntil(ApiService.describeGroup, { groupId }, codeOf, options);
  throwRejected(found.errorCode, groupId);
  const coordinatorId = await coordinator.brokerId(options);
  return foundGroupOf(source, { groupId, coordinatorId }, found, await fetchCommitted(coordinator, undefined, options));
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
  throwRejected(errorCode, groupId);
}

/** @throws PartialFailureError NON_EMPTY_GROUP, UNKNOWN_TOPIC_OR_PARTITION */
export async function alterGroupOffsets(
  source: ClientParts,
  groupId: string,
  offsets: readonly GroupOffset[],
  options: CoordinatorOptions,
): Promise<void> {
  const coordinator = new Coordinator(source, groupId);
  const outcomes: ItemOutcome[] = [];
  for (let at = 0; at < offsets.length; at += OFFSETS_PER_REQUEST) {
    const part = offsets.slice(at, at + OFFSETS_PER_REQUEST);
    const request = {
      groupId,
      memberId: '',
      instanceId: '',
      generation: -1,
      offsets: part.map(({ topic, partition, offset, metadata = '' }) => {
        return { topic, topicId: '', partition, offset: checkedOffset(offset), leaderEpoch: -1, metadata };
      }),
    };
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
  partitions: readonly PartitionName[],
  options: CoordinatorOptions,
): Promise<void> {
  const coordinator = new Coordinator(source, groupId);
  const request = { groupId, offsets: partitions.map(({ topic, partition }) => ({ topic, partition })) };
  const { errorCode, errorCodes } = await coordinator.askUntil(ApiService.deleteOffsets, request, codeOf, options);
  throwRejected(errorCode, groupId);
  throwPartial(
    partitions.map((each, index) => {
      const number = errorCodes[index] ?? NO_ERROR;
      return outcomeOf(groupId, each, number === NO_ERROR ? undefined : errorCodeFromNumber(number));
    }),
  );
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

/** @throws MoldauError */
function throwRejected(errorCode: number, groupId: string): void {
  if (errorCode !== NO_ERROR) throw groupError(errorCodeFromNumber(errorCode), groupId);
}

/** @throws MoldauError INVALID_ARGUMENT */
function checkedOffset(offset: bigint): number {
  if (offset >= 0n && offset <= BigInt(Number.MAX_SAFE_INTEGER)) return Number(offset);
  throw new MoldauError('INVALID_ARGUMENT', `${offset} is not a valid offset`);
}

function stateOf(state: string): GroupState {
  return STATES.has(state) ? (state as GroupState) : 'Unknown';
}

function codeOf({ errorCode }: { readonly errorCode: number }): number {
  return errorCode;
}
