import { type ErrorCode, MalformedBytesError, type TopicId } from '@moldau/base';
import {
  type ConsumerSubscription,
  decodeConsumerSubscription,
  encodeConsumerAssignment,
} from '@moldau/kafka-protocol';
import type { MemberInGeneration } from '../group.ts';
import {
  type GroupNow,
  type GroupProtocol,
  type JoinRequest,
  type JoinResponse,
  type LeavingMember,
  rejectedJoin,
  rejectedSync,
  type SyncRequest,
  type SyncResponse,
} from '../group-types.ts';
import type { Assignment } from './assignment.ts';
import type { ClusterTopics } from './group-draft.ts';
import type { ModernGroup } from './modern-group.ts';
import { type ModernRecord, toAssignment } from './modern-records.ts';
import { type CurrentAssignment, NOTHING_ASSIGNED } from './reconciliation.ts';

// Consumers that use the classic protocol in a group whose coordinator assigns the partitions, while the group migrates.
// Their member epoch is their generation. A heartbeat tells them to join again when there is a next step for them, and
// SyncGroup returns what they have. None of them is the group leader.

const CONSUMER = 'consumer';

/** A join: the response, and the records that must be replicated first. */
export interface ClassicJoin {
  readonly records: readonly ModernRecord[];
  readonly response: JoinResponse;
}

export function joinClassic(
  group: ModernGroup,
  topics: ClusterTopics,
  join: Omit<JoinRequest, 'ticket'>,
  sizeMax: number,
): ClassicJoin {
  const { stored } = group;
  const { instanceId, protocols } = join;
  const reject = (error: ErrorCode, id = join.memberId): ClassicJoin => ({
    records: [],
    response: rejectedJoin(error, id),
  });
  const [protocol] = protocols;
  const subscription = protocol && subscriptionOf(protocol.metadata);
  if (join.protocolType !== CONSUMER || subscription === undefined || !fits(group, protocols)) {
    return reject('INCONSISTENT_GROUP_PROTOCOL');
  }
  const named = instanceId === null ? undefined : stored.staticMember(instanceId);
  if (join.memberId !== '' && instanceId !== null && named !== join.memberId) {
    return reject(named === undefined ? 'UNKNOWN_MEMBER_ID' : 'FENCED_INSTANCE_ID');
  }
  const takesOver = join.memberId === '' ? named : undefined;
  const isNew = takesOver === undefined && !stored.members.has(join.memberId);
  if (isNew && group.size >= sizeMax) return reject('GROUP_MAX_SIZE_REACHED');
  if (join.memberId === '' && instanceId === null && join.canRetryWithId) {
    return reject('MEMBER_ID_REQUIRED', join.newMemberId);
  }
  const memberId = join.memberId === '' ? join.newMemberId : join.memberId;
  const draft = group.draft();
  if (takesOver !== undefined) {
    draft.removeMember(takesOver);
    draft.setTarget(memberId, stored.target(takesOver));
  }
  const before = stored.members.get(takesOver ?? memberId);
  draft.setMember(memberId, {
    instanceId,
    rackId: subscription.rackId,
    clientId: join.clientId,
    clientHost: join.clientHost,
    topics: [...new Set(subscription.topics)].sort(),
    pattern: null,
    rebalanceTimeoutMs: join.rebalanceTimeoutMs,
    assignor: null,
    classic: { sessionTimeoutMs: join.sessionTimeoutMs, protocols },
  });
  draft.assignIfChanged(memberId, before, topics);
  const current: CurrentAssignment =
    takesOver === undefined
      ? stored.current(memberId)
      : { ...stored.current(takesOver), epoch: NOTHING_ASSIGNED.epoch, previousEpoch: NOTHING_ASSIGNED.epoch };
  const { epoch } = draft.reconcile(memberId, current, ownedIn(subscription, topics));
  return {
    records: draft.records,
    response: {
      error: undefined,
      generation: epoch,
      protocolType: CONSUMER,
      protocol: protocol?.name ?? null,
      leader: '',
      memberId,
      skipAssignment: false,
      members: [],
    },
  };
}

export function syncClassic(
  group: ModernGroup,
  topics: ClusterTopics,
  sync: Omit<SyncRequest, 'ticket'>,
  now: GroupNow,
): SyncResponse {
  const { memberId } = sync;
  const error = memberFault(group, sync);
  if (error !== undefined) return rejectedSync(error);
  const protocol = group.stored.members.get(memberId)?.classic?.protocols[0]?.name ?? null;
  const isSame = (sync.protocolType ?? CONSUMER) === CONSUMER && (sync.protocol ?? protocol) === protocol;
  if (!isSame) return rejectedSync('INCONSISTENT_GROUP_PROTOCOL');
  const { epoch, state, assigned } = group.stored.current(memberId);
  if (epoch !== group.stored.epoch && state !== 'unrevoked') {
    group.setRebalanceDeadline(memberId, now);
    return rejectedSync('REBALANCE_IN_PROGRESS');
  }
  group.touch(memberId, now);
  group.clearRebalanceDeadline(memberId);
  return { error: undefined, protocolType: CONSUMER, protocol, assignment: encodeAssignment(assigned, topics) };
}

export function heartbeatClassic(group: ModernGroup, from: MemberInGeneration, now: GroupNow): ErrorCode | undefined {
  const error = memberFault(group, from);
  if (error !== undefined) return error;
  const { memberId } = from;
  group.touch(memberId, now);
  const current = group.stored.current(memberId);
  const isBehind = current.epoch !== group.stored.epoch || current.state === 'unrevoked';
  // Each join stops a consumer that revokes all its partitions first. So it waits until all of them are free.
  const isComplete =
    current.state === 'unreleased' && group.draft().reconcile(memberId, current, null).state === 'stable';
  if (!isBehind && !isComplete) return undefined;
  group.setRebalanceDeadline(memberId, now);
  return 'REBALANCE_IN_PROGRESS';
}

/** Returns the member that leaves, or why it cannot. */
export function leavingClassic(
  { stored }: ModernGroup,
  { memberId, instanceId, hasEnded }: LeavingMember,
): { readonly error: ErrorCode } | { readonly error: undefined; readonly memberId: string } {
  const found = instanceId === null ? memberId : stored.staticMember(instanceId);
  const member = found === undefined ? undefined : stored.members.get(found);
  if (found === undefined || member === undefined || (member.classic === null && !hasEnded))
    return { error: 'UNKNOWN_MEMBER_ID' };
  if (memberId !== '' && memberId !== found) return { error: 'FENCED_INSTANCE_ID' };
  return { error: undefined, memberId: found };
}

export function encodeAssignment(assignment: Assignment, topics: ClusterTopics): Uint8Array {
  const assignedPartitions = [...assignment].flatMap(([topicId, partitions]) => {
    const topic = topics.nameOf(topicId);
    return topic === undefined ? [] : [{ topic, partitions: [...partitions] }];
  });
  return encodeConsumerAssignment(0, { assignedPartitions, userData: null });
}

/** Returns undefined if the bytes are not a subscription of Kafka's consumer protocol. */
export function subscriptionOf(metadata: Uint8Array): ConsumerSubscription | undefined {
  try {
    return decodeConsumerSubscription(metadata);
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
    return undefined;
  }
}

export function assignmentByName(
  all: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
  topics: ClusterTopics,
): Assignment {
  return toAssignment(
    all.flatMap(({ topic, partitions }): { topicId: TopicId; partitions: readonly number[] }[] => {
      const found = topics.topic(topic);
      return found === undefined ? [] : [{ topicId: found.topicId, partitions }];
    }),
  );
}

/** The partitions that the member still has. One that revokes all of them before it joins names none. */
function ownedIn({ ownedPartitions }: ConsumerSubscription, topics: ClusterTopics): Assignment {
  return assignmentByName(ownedPartitions, topics);
}

/** Whether all classic members have a protocol in common. They need one when the group turns back into a classic one. */
function fits({ stored }: ModernGroup, protocols: readonly GroupProtocol[]): boolean {
  if (stored.classicMembers === 0) return true;
  const names = new Set(protocols.map(({ name }) => name));
  for (const { classic } of stored.members.values()) {
    if (classic === null) continue;
    const own = new Set(classic.protocols.map(({ name }) => name));
    for (const name of names) if (!own.has(name)) names.delete(name);
  }
  return names.size > 0;
}

function memberFault({ stored }: ModernGroup, from: MemberInGeneration): ErrorCode | undefined {
  const { memberId, instanceId, generation } = from;
  const named = instanceId === null ? memberId : stored.staticMember(instanceId);
  if (named === undefined || !stored.members.get(named)?.classic) return 'UNKNOWN_MEMBER_ID';
  if (named !== memberId) return 'FENCED_INSTANCE_ID';
  return generation === stored.current(memberId).epoch ? undefined : 'ILLEGAL_GENERATION';
}
