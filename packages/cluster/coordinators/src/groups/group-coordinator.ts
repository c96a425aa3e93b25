import {
  type ErrorCode,
  type LeaderEpoch,
  type MetricSample,
  offsetConflict,
  type Ports,
  type Random,
  topicConflict,
} from '@moldau/base';
import {
  type BrokerState,
  type ClusterDelta,
  closedGroups,
  closesGroup,
  type TopicImage,
  topicById,
  topicByName,
} from '@moldau/metadata';
import type { Coverage, ExpectedOffset, OffsetToDelete, OffsetToMirror } from '@moldau/proto';
import type { MetadataAccess } from '../runtime/broker-access.ts';
import { Budget } from '../runtime/budget.ts';
import { ClosedTopics } from '../runtime/closed-topics.ts';
import type { CoordinatorFault, CoordinatorPorts, TransactionProducer } from '../runtime/coordinator-log.ts';
import { InternalTopic } from '../runtime/internal-topic.ts';
import { STRING_BYTES_MAX } from '../runtime/record-fields.ts';
import type { ShardPartition } from '../runtime/shard.ts';
import { Shards } from '../runtime/shards.ts';
import { joinTransaction, type TransactionPartitions } from '../runtime/transaction-partitions.ts';
import type { Group, MemberInGeneration } from './group.ts';
import { type GroupActivity, groupActivity } from './group-activity.ts';
import { evictGroups } from './group-budget.ts';
import type { GroupContext } from './group-context.ts';
import { GroupCounters } from './group-counters.ts';
import { groupSamples } from './group-metrics.ts';
import { offsetGrowth } from './group-offsets.ts';
import { type GroupProgress, groupProgress } from './group-progress.ts';
import type { GroupSettings } from './group-settings.ts';
import { type CommittedOffset, GroupShard } from './group-shard.ts';
import {
  type GroupSnapshot,
  type JoinRequest,
  type JoinResponse,
  type LeavingMember,
  rejectedJoin,
  rejectedSync,
  type SyncRequest,
  type SyncResponse,
} from './group-types.ts';
import { MemberReports } from './member-reports.ts';
import { heartbeatFault } from './modern/heartbeat-checks.ts';
import { memberTimes } from './modern/member-times.ts';
import { describeModern, type ModernDescription } from './modern/modern-description.ts';
import { type ModernGroupState, type ModernHeartbeat, reject } from './modern/modern-group.ts';
import type { ModernOutcome } from './modern/modern-groups.ts';
import type { ModernGroupType } from './modern/modern-records.ts';
import { TopicPatterns } from './modern/topic-patterns.ts';
import { offsetsTopic } from './offsets-topic.ts';
import type { OffsetEntry } from './records.ts';

/** A record key must hold a group id and a topic name. In UTF-8 one UTF-16 unit takes up to three bytes. */
const GROUP_ID_LENGTH_MAX = 4096;
/** The client id is stored with the group and is part of the member id. */
const CLIENT_ID_LENGTH_MAX = 255;
const INSTANCE_ID_LENGTH_MAX = 1024;

type Fault = 'INVALID_GROUP_ID' | CoordinatorFault;

/** A topic in a request: by name, or by id if the name is empty. */
export interface TopicReference {
  readonly topic: string;
  readonly topicId: string;
}

/** An offset that a client commits. */
export interface OffsetToCommit extends TopicReference {
  readonly partition: number;
  readonly offset: number;
  readonly leaderEpoch: number;
  readonly metadata: string;
  readonly expected?: ExpectedOffset | undefined;
}

export interface CommitRequest extends MemberInGeneration {
  /** Retention time of the offsets in ms; undefined: the broker's retention. */
  readonly retentionMs?: number | undefined;
  readonly offsets: readonly OffsetToCommit[];
}

/** Offsets that count when the transaction commits. */
export interface TransactionCommitRequest extends MemberInGeneration, TransactionProducer {
  readonly transactionalId: string;
  /** See {@link PartitionInTransaction.verifyOnly}. */
  readonly verifyOnly: boolean;
  readonly offsets: readonly OffsetToCommit[];
}

export interface PartitionsWanted extends TopicReference {
  readonly partitions: readonly number[];
}

interface FetchedPartition {
  readonly partition: number;
  /** Undefined if no offset was committed. */
  readonly entry: OffsetEntry | undefined;
  readonly error: ErrorCode | undefined;
}

export interface FetchedTopic extends TopicReference {
  readonly partitions: readonly FetchedPartition[];
}

/** A group as clients and tools see it. */
export interface GroupDescription extends GroupSnapshot {
  readonly state: Group['state'];
}

export interface GroupListing {
  readonly groupId: string;
  readonly protocolType: string;
  readonly state: Group['state'] | ModernGroupState;
  readonly type: 'classic' | ModernGroupType;
}

/** The response to a heartbeat of a member whose coordinator assigns the partitions. */
export type ModernHeartbeatOutcome = ModernOutcome & { readonly heartbeatIntervalMs: number };

/** One partition of the offsets topic, as its coordinator sees it. */
export interface CoordinatorInspection {
  readonly partition: number;
  /** The leader epoch in which the partition was loaded. */
  readonly leaderEpoch: LeaderEpoch;
  /** Whether requests for its groups would be answered now. */
  readonly answers: boolean;
}

export type OrFault<T> = { readonly error: ErrorCode } | ({ readonly error: undefined } & T);

/** A join request of a client. The coordinator adds the new member id and the ticket. */
export type JoinGroup = Omit<JoinRequest, 'ticket' | 'newMemberId'>;
export type SyncGroup = Omit<SyncRequest, 'ticket'>;

/** The coordinators that groups depend on. */
interface OtherCoordinators {
  readonly transactionPartitions: TransactionPartitions;
  readonly shareStates: {
    /** Deletes the declaration and the delivery states of a share group. Returns GROUP_ID_NOT_FOUND if it has neither. */
    delete(groupId: string): Promise<ErrorCode | undefined>;
  };
}

export interface GroupCoordinatorOptions extends OtherCoordinators, Pick<GroupContext, 'settings' | 'events'> {
  readonly metadata: MetadataAccess;
  readonly heapBytes: number;
  /** Whether the broker checks ACLs. */
  readonly hasAuthorizer: boolean;
}

/**
 * Coordinates the groups whose partition of the offsets topic this broker leads, for gRPC and Kafka clients. Expected
 * rejections are returned as values; only {@link find} throws.
 */
export class GroupCoordinator {
  readonly shards: Shards<GroupShard>;
  readonly budgets: GroupContext['budgets'];
  readonly closedTopics: ClosedTopics;
  readonly memberReports: MemberReports = new MemberReports();
  readonly #random: Random;
  readonly #others: OtherCoordinators;
  readonly #context: GroupContext;
  readonly #settings: GroupSettings;
  readonly #topic: InternalTopic;
  readonly #counters = new GroupCounters();
  readonly #patterns: TopicPatterns;

  constructor(ports: CoordinatorPorts & Pick<Ports, 'random'>, options: GroupCoordinatorOptions) {
    const { metadata, settings, events, heapBytes, hasAuthorizer } = options;
    const topic = new InternalTopic(metadata, offsetsTopic(settings));
    this.closedTopics = new ClosedTopics(ports.clock);
    this.#random = ports.random;
    this.#others = options;
    this.#settings = settings;
    this.#topic = topic;
    this.#patterns = new TopicPatterns(() => topic.image, hasAuthorizer);
    const budget = (kind: keyof GroupShard['bytes']): Budget =>
      new Budget(ports, { kind, heapBytes, usedBytes: () => this.shards.sum(({ bytes }) => bytes[kind]) });
    this.budgets = { offsets: budget('offsets'), groups: budget('groups') };
    this.#context = {
      ...ports,
      settings,
      budgets: this.budgets,
      timesOf: (type, groupId) => memberTimes(topic.image, settings, { type, groupId }),
      counters: this.#counters,
      events,
      patterns: this.#patterns,
      hasRoom: () => this.shards.size < settings.groupsMax,
    };
    const create = (of: ShardPartition): GroupShard => new GroupShard(this.#context, of);
    this.shards = new Shards({
      clock: ports.clock,
      topic,
      expiryCheckMs: settings.offsetsRetentionCheckMs,
      create,
      evict: (shards) => evictGroups(shards, this.#context, topic.image),
    });
  }

  // Called by the broker.

  /** Topics were created or deleted, have more partitions or other ACLs, or users have other teams. */
  topicsChanged(delta: ClusterDelta): void {
    const created = delta.topicsCreated.map(({ name }) => name);
    const names = new Set([...created, ...delta.topicsDeleted.map(({ name }) => name)]);
    for (const { before, after } of delta.partitions) {
      const name = before === undefined ? this.#topic.image.topics.get(after.topicId)?.name : undefined;
      if (name !== undefined) names.add(name);
    }
    if (names.size === 0 && delta.acls.length === 0 && delta.teamMembers.length === 0) return;
    this.#patterns.topicsCreated(created);
    for (const shard of this.shards) shard.modern.topicsChanged(names);
  }

  topicsDeleted(names: readonly string[]): void {
    const gone = new Set(names);
    for (const shard of this.shards) shard.topicsDeleted(gone);
  }

  samples(): Iterable<MetricSample> {
    return groupSamples(this.shards, this.#counters);
  }

  /** Returns the committed offsets of the groups, for the metrics of lag. */
  progress(): Iterable<GroupProgress> {
    return groupProgress([...this.shards]);
  }

  /** Returns undefined if this broker does not coordinate the group now. */
  activity(groupId: string): GroupActivity | undefined {
    const shard = this.shards.of(groupId);
    return typeof shard === 'string' ? undefined : groupActivity(shard, groupId, this.#patterns, this.memberReports);
  }

  /** For the checkers of the simulation: the partitions whose groups this broker coordinates. */
  inspectAll(): readonly CoordinatorInspection[] {
    return [...this.shards].map(({ partition, leaderEpoch, fault }) => {
      return { partition, leaderEpoch, answers: fault === undefined };
    });
  }

  /** For checkers and tests: the current groups of a partition. */
  inspect(partition: number): GroupShard | undefined {
    return this.shards.get(partition);
  }

  // Called for clients.

  /**
   * Returns the broker that coordinates a group.
   *
   * @throws RequestError COORDINATOR_NOT_AVAILABLE when there is no coordinator now
   */
  find(groupId: string): Promise<BrokerState> {
    return this.#topic.coordinatorOf(groupId);
  }

  join(groupId: string, request: JoinGroup): Promise<JoinResponse> {
    const reject = (error: ErrorCode): Promise<JoinResponse> => Promise.resolve(rejectedJoin(error, request.memberId));
    const shard = this.#shardOf(groupId);
    if (typeof shard === 'string') return reject(shard);
    const { sessionTimeoutMsMin, sessionTimeoutMsMax } = this.#settings;
    const { sessionTimeoutMs, instanceId, protocolType, protocols } = request;
    if (sessionTimeoutMs < sessionTimeoutMsMin || sessionTimeoutMs > sessionTimeoutMsMax) {
      return reject('INVALID_SESSION_TIMEOUT');
    }
    if (instanceId !== null && (instanceId === '' || instanceId.length > INSTANCE_ID_LENGTH_MAX)) {
      return reject('INVALID_REQUEST');
    }
    const names = [protocolType, ...protocols.map(({ name }) => name)];
    if (names.some((name) => name.length > CLIENT_ID_LENGTH_MAX)) return reject('INCONSISTENT_GROUP_PROTOCOL');
    const clientId = request.clientId.slice(0, CLIENT_ID_LENGTH_MAX);
    const newMemberId = `${instanceId ?? clientId}-${memberUuid(this.#random.bytes(16))}`;
    return shard.join(groupId, { ...request, clientId, newMemberId });
  }

  sync(groupId: string, request: SyncGroup): Promise<SyncResponse> {
    const shard = this.#shardOf(groupId);
    return typeof shard === 'string' ? Promise.resolve(rejectedSync(shard)) : shard.sync(groupId, request);
  }

  heartbeat(groupId: string, from: MemberInGeneration): ErrorCode | undefined {
    const shard = this.#shardOf(groupId);
    if (typeof shard !== 'string') return shard.heartbeat(groupId, from);
    // The members are known soon. Until then no member is sent away.
    return shard === 'COORDINATOR_LOAD_IN_PROGRESS' ? undefined : shard;
  }

  leave(
    groupId: string,
    members: readonly LeavingMember[],
  ): OrFault<{ readonly outcomes: readonly (ErrorCode | undefined)[] }> {
    const shard = this.#shardOf(groupId);
    if (typeof shard === 'string') return { error: shard };
    return { error: undefined, outcomes: shard.leave(groupId, members) };
  }

  /**
   * Answers a member of a group whose coordinator assigns the partitions, or of a share group.
   *
   * @param needsMemberId whether the client generates its member id itself
   */
  async modernHeartbeat(
    type: ModernGroupType,
    groupId: string,
    request: ModernHeartbeat,
    { needsMemberId }: { readonly needsMemberId: boolean },
  ): Promise<ModernHeartbeatOutcome> {
    const { heartbeatIntervalMs } = this.#context.timesOf(type, groupId);
    const fault = heartbeatFault(type, request, { needsMemberId });
    if (fault !== undefined) return { ...fault, heartbeatIntervalMs };
    const shard = this.#shardOf(groupId);
    if (shard === 'INVALID_GROUP_ID')
      return { ...reject(shard, `A group id has 1 to ${GROUP_ID_LENGTH_MAX} characters.`), heartbeatIntervalMs };
    if (typeof shard === 'string') return { ...reject(shard, 'Find the coordinator again.'), heartbeatIntervalMs };
    const memberId = request.memberId === '' ? memberUuid(this.#random.bytes(16)) : request.memberId;
    const clientId = request.clientId.slice(0, CLIENT_ID_LENGTH_MAX);
    const outcome = await shard.modern.heartbeat(type, groupId, { ...request, memberId, clientId });
    return { ...outcome, heartbeatIntervalMs };
  }

  /** Creates a share group without members, unless it exists. GROUP_ID_NOT_FOUND: a group of another type has the id. */
  async createShareGroup(groupId: string): Promise<ErrorCode | undefined> {
    const shard = this.#shardOf(groupId);
    if (typeof shard === 'string') return shard;
    return await shard.modern.createShareGroup(groupId);
  }

  /** Returns why a member cannot fetch offsets with this epoch; undefined if it can. */
  offsetFetchFault(groupId: string, memberId: string, epoch: number): ErrorCode | undefined {
    const shard = this.#shardOf(groupId, { mayBeEmpty: true });
    return typeof shard === 'string' ? shard : shard.modern.groups.get(groupId)?.offsetFault(memberId, epoch);
  }

  /** Returns the outcomes in the order of the offsets. */
  async commit(groupId: string, request: CommitRequest): Promise<readonly (ErrorCode | undefined)[]> {
    const shard = this.#shardOf(groupId, { mayBeEmpty: true });
    if (typeof shard === 'string') return request.offsets.map(() => shard);
    const { accepted, outcomes } = this.#check(groupId, shard, request);
    const error = await new Promise<ErrorCode | undefined>((resolve) => {
      shard.commit(groupId, request, accepted, resolve);
    });
    return outcomes.map((outcome) => outcome ?? error);
  }

  /** Commits or deletes for a mirror, where nobody else has committed. Returns the outcomes of `MirrorOffsets`. */
  async commitMirrored(
    groupId: string,
    wanted: readonly OffsetToMirror[],
  ): Promise<readonly (ErrorCode | undefined)[]> {
    const shard = this.#shardOf(groupId, { mayBeEmpty: true });
    if (typeof shard === 'string') return wanted.map(() => shard);
    const stored = shard.offsets.get(groupId);
    const { state = 'Empty' } = shard.groups.get(groupId) ?? shard.modern.groups.get(groupId) ?? {};
    const faults = wanted.map(({ topicId, partition, expectedOffset }): ErrorCode | undefined => {
      const topic = topicById(this.#topic.image, topicId)?.name ?? '';
      const last = stored?.last({ topic, partition }, topicId);
      if (last !== undefined && !last.isMirrored) return 'POLICY_VIOLATION';
      if (state !== 'Empty') return 'NON_EMPTY_GROUP';
      const isExpected = (last?.offset ?? -1) === expectedOffset && stored?.isPending(topic, partition) !== true;
      return isExpected ? undefined : 'INVALID_RECORD_STATE';
    });
    const sound = wanted.filter((_, index) => faults[index] === undefined);
    const going = sound
      .filter(({ isDeleted }) => isDeleted)
      .map(({ topicId, partition }) => ({ topic: topicById(this.#topic.image, topicId)?.name ?? '', partition }))
      .filter(({ topic, partition }) => stored?.has(topic, partition));
    const deleting = new Promise<ErrorCode | undefined>((resolve) => shard.delete(groupId, going, resolve));
    const offsets = sound.flatMap((each) => (each.isDeleted ? [] : { ...each, topic: '', leaderEpoch: -1 }));
    const { accepted, outcomes } = this.#check(groupId, shard, { offsets });
    const marked = accepted.map((each): CommittedOffset => ({ ...each, entry: { ...each.entry, isMirrored: true } }));
    const error = await new Promise<ErrorCode | undefined>((resolve) => {
      shard.commit(groupId, { memberId: '', instanceId: null, generation: -1 }, marked, resolve);
    });
    const rest = outcomes.values();
    const ofDeletion = await deleting;
    return wanted.map(({ isDeleted }, at) => faults[at] ?? (isDeleted ? ofDeletion : (rest.next().value ?? error)));
  }

  /** Returns the outcomes in the order of the offsets. The offsets are pending until the transaction ends. */
  async commitInTransaction(
    groupId: string,
    request: TransactionCommitRequest,
  ): Promise<readonly (ErrorCode | undefined)[]> {
    const reject = (error: ErrorCode): readonly ErrorCode[] => request.offsets.map(() => error);
    const before = this.#shardOf(groupId);
    if (typeof before === 'string') return reject(before);
    // Checked first, so that a rejected member adds no partition to the transaction.
    const fault = before.transactionFault(groupId, request);
    if (fault !== undefined) return reject(fault);
    const { transactionalId, producerId, producerEpoch, verifyOnly } = request;
    const transaction = { transactionalId, producerId, producerEpoch, verifyOnly };
    const joined = await joinTransaction(this.#others.transactionPartitions, before.replica, transaction);
    if (joined.error !== undefined) return reject(joined.error);
    const producer = { producerId, producerEpoch, joinedAfter: joined.joinedAfter };
    const shard = this.#shardOf(groupId);
    if (typeof shard === 'string') return reject(shard);
    const { accepted, outcomes } = this.#check(groupId, shard, request);
    const error = await new Promise<ErrorCode | undefined>((resolve) => {
      shard.commitInTransaction(groupId, request, producer, accepted, resolve);
    });
    return outcomes.map((outcome) => outcome ?? error);
  }

  /**
   * @param wanted null: all committed offsets
   * @param requireStable return UNSTABLE_OFFSET_COMMIT for partitions whose offset an open transaction may change
   */
  fetchOffsets(
    groupId: string,
    wanted: readonly PartitionsWanted[] | null,
    { requireStable = false }: { readonly requireStable?: boolean } = {},
  ): OrFault<{ readonly topics: readonly FetchedTopic[] }> {
    const shard = this.#shardOf(groupId, { mayBeEmpty: true });
    if (typeof shard === 'string') return { error: shard };
    const offsets = shard.offsets.get(groupId);
    const topics: FetchedTopic[] = [];
    const fetched = (name: string, topic: TopicImage | undefined, partition: number): FetchedPartition => {
      if (requireStable && offsets?.isPending(name, partition) === true)
        return { partition, entry: undefined, error: 'UNSTABLE_OFFSET_COMMIT' };
      const entry = offsets?.committed(name, partition);
      return { partition, entry: entry && isOfTopic(entry, topic) ? entry : undefined, error: undefined };
    };
    if (wanted === null) {
      for (const name of offsets?.topics() ?? []) {
        const topic = this.#topicOf({ topic: name, topicId: '' });
        const partitions = [...(offsets?.partitionsOf(name) ?? [])]
          .map((partition) => fetched(name, topic, partition))
          .filter(({ entry, error }) => entry !== undefined || error !== undefined);
        if (partitions.length > 0) topics.push({ topic: name, topicId: topic?.topicId ?? '', partitions });
      }
      return { error: undefined, topics };
    }
    for (const each of wanted) {
      const topic = this.#topicOf(each);
      const name = topic?.name ?? each.topic;
      const error = topic === undefined && each.topic === '' ? 'UNKNOWN_TOPIC_ID' : undefined;
      const partitions = each.partitions.map(
        (partition): FetchedPartition =>
          error === undefined ? fetched(name, topic, partition) : { partition, entry: undefined, error },
      );
      topics.push({ topic: name, topicId: topic?.topicId ?? each.topicId, partitions });
    }
    return { error: undefined, topics };
  }

  /** Returns the outcomes in the order of the partitions. */
  async deleteOffsets(
    groupId: string,
    wanted: readonly OffsetToDelete[],
  ): Promise<OrFault<{ readonly outcomes: readonly (ErrorCode | undefined)[] }>> {
    const shard = this.#shardOf(groupId);
    if (typeof shard === 'string') return { error: shard };
    const group = shard.groups.get(groupId) ?? shard.modern.groups.get(groupId);
    if (group === undefined || group.protocolType === 'share') return { error: 'GROUP_ID_NOT_FOUND' };
    if (group.state !== 'Empty' && group.protocolType !== 'consumer') return { error: 'NON_EMPTY_GROUP' };
    const read = group.state === 'Empty' ? new Set<string>() : group.subscribedTopics();
    const outcomes = wanted.map(({ topic, partition, expected }): ErrorCode | undefined => {
      const found = topicByName(this.#topic.image, topic);
      if (found?.partitions[partition] === undefined) return 'UNKNOWN_TOPIC_OR_PARTITION';
      if (hasChanged(shard, groupId, found, { partition, offset: -1, expected })) return 'CONFLICT';
      if (read === undefined || read.has(topic)) return 'GROUP_SUBSCRIBED_TO_TOPIC';
      // An open transaction may still commit an offset.
      return shard.offsets.get(groupId)?.isPending(topic, partition) === true ? 'UNSTABLE_OFFSET_COMMIT' : undefined;
    });
    const going = wanted.filter(
      ({ topic, partition }, index) =>
        outcomes[index] === undefined && shard.offsets.get(groupId)?.has(topic, partition),
    );
    const error = await new Promise<ErrorCode | undefined>((resolve) => shard.delete(groupId, going, resolve));
    return { error: undefined, outcomes: outcomes.map((outcome) => outcome ?? error) };
  }

  /** Returns the error GROUP_ID_NOT_FOUND when the group does not exist. */
  describe(groupId: string): OrFault<{ readonly group: GroupDescription }> {
    const shard = this.#shardOf(groupId, { mayBeEmpty: true });
    if (typeof shard === 'string') return { error: shard };
    const group = shard.groups.get(groupId);
    if (group === undefined) return { error: 'GROUP_ID_NOT_FOUND' };
    return { error: undefined, group: { ...group.snapshot(), state: group.state } };
  }

  /** Returns the error GROUP_ID_NOT_FOUND when there is no such group of this type. */
  describeModern(type: ModernGroupType, groupId: string): OrFault<{ readonly group: ModernDescription }> {
    const shard = this.#shardOf(groupId);
    if (typeof shard === 'string') return { error: shard };
    const group = shard.modern.groups.get(groupId);
    if (group?.type !== type) return { error: 'GROUP_ID_NOT_FOUND' };
    return { error: undefined, group: describeModern(group, this.#patterns) };
  }

  /** Lists the groups of this broker. `isLoading`: some partitions are still being loaded, so groups may be missing. */
  list(): { readonly groups: readonly GroupListing[]; readonly isLoading: boolean; readonly coverage: Coverage } {
    const groups: GroupListing[] = [];
    let isLoading = false;
    for (const shard of this.shards) {
      if (shard.fault === 'COORDINATOR_LOAD_IN_PROGRESS') isLoading = true;
      if (shard.fault !== undefined) continue;
      for (const [groupId, { protocolType, state }] of shard.groups) {
        groups.push({ groupId, protocolType: protocolType ?? '', state, type: 'classic' });
      }
      for (const [groupId, { protocolType, state, type }] of shard.modern.groups) {
        groups.push({ groupId, protocolType, state, type });
      }
    }
    return { groups, isLoading, coverage: this.shards.coverage };
  }

  /** Deletes a group without members, with all its offsets and the delivery state of a share group. */
  async deleteGroup(groupId: string): Promise<ErrorCode | undefined> {
    const found = this.#deletable(groupId);
    if (typeof found === 'string' && found !== 'GROUP_ID_NOT_FOUND') return found;
    // An expired share group has left its state, so that its members can continue.
    const hasExpired = typeof found === 'string';
    if (hasExpired || found.modern.groups.get(groupId)?.type === 'share') {
      // Deleted before the group. If this fails, the group still exists and the deletion can be repeated.
      const error = await this.#others.shareStates.delete(groupId);
      if (hasExpired || (error !== undefined && error !== 'GROUP_ID_NOT_FOUND')) return error;
    }
    const shard = this.#deletable(groupId);
    if (typeof shard === 'string') return shard;
    return await new Promise((resolve) => {
      shard.delete(groupId, undefined, resolve);
    });
  }

  /** Returns the shard of a group that can be deleted now, or why it cannot. */
  #deletable(groupId: string): GroupShard | ErrorCode {
    const shard = this.#shardOf(groupId, { mayBeEmpty: true });
    if (typeof shard === 'string') return shard;
    const group = shard.groups.get(groupId) ?? shard.modern.groups.get(groupId);
    if (group === undefined) return 'GROUP_ID_NOT_FOUND';
    // The offsets of an open transaction would create the group again.
    const isInUse = group.state !== 'Empty' || shard.offsets.get(groupId)?.hasPending === true;
    return isInUse ? 'NON_EMPTY_GROUP' : shard;
  }

  /** Checks the offsets of a commit. Returns those that may be stored, and the errors of the others. */
  #check(
    groupId: string,
    shard: GroupShard,
    { offsets, retentionMs }: Pick<CommitRequest, 'offsets' | 'retentionMs'>,
  ): { readonly accepted: readonly CommittedOffset[]; readonly outcomes: readonly (ErrorCode | undefined)[] } {
    const committedMs = shard.ageMs;
    const expiresMs =
      retentionMs === undefined ? undefined : Math.min(committedMs + retentionMs, Number.MAX_SAFE_INTEGER);
    // OffsetFetch cannot return a longer string, and some versions of the record cannot hold it.
    const metadataBytesMax = Math.min(this.#settings.offsetMetadataBytesMax, STRING_BYTES_MAX);
    const accepted: CommittedOffset[] = [];
    let room = this.#settings.offsetsPerGroupMax - (shard.offsets.get(groupId)?.size ?? 0);
    let addedBytes = 0;
    const outcomes = offsets.map((each): ErrorCode | undefined => {
      const topic = this.#topicOf(each);
      if (topic?.partitions[each.partition] === undefined) return unknownTopic(each, topic);
      if (hasChanged(shard, groupId, topic, each)) return 'CONFLICT';
      // Every client tries again after this code. The deletion or the failover may still fail.
      if (
        this.closedTopics.has(topic.topicId) ||
        closesGroup(closedGroups(this.#topic.image, topic.name, 'groups'), groupId)
      )
        return 'COORDINATOR_LOAD_IN_PROGRESS';
      if (utf8LengthAtMost(each.metadata) > metadataBytesMax) return 'OFFSET_METADATA_TOO_LARGE';
      const oldBytes = shard.offsets.get(groupId)?.bytesAt(topic.name, each.partition) ?? 0;
      if (oldBytes === 0 && --room < 0) return 'INVALID_COMMIT_OFFSET_SIZE';
      const growth = offsetGrowth(oldBytes, each.metadata);
      if (growth > 0 && !this.#context.budgets.offsets.admits(addedBytes + growth)) return 'INVALID_COMMIT_OFFSET_SIZE';
      addedBytes += growth;
      const { offset, leaderEpoch, metadata, partition } = each;
      const entry = { offset, leaderEpoch, metadata, committedMs, expiresMs, topicId: topic.topicId };
      accepted.push({ topic: topic.name, partition, entry });
      return undefined;
    });
    return { accepted, outcomes };
  }

  #shardOf(groupId: string, { mayBeEmpty = false } = {}): GroupShard | Fault {
    if ((groupId === '' && !mayBeEmpty) || groupId.length > GROUP_ID_LENGTH_MAX) return 'INVALID_GROUP_ID';
    return this.shards.of(groupId);
  }

  #topicOf({ topic, topicId }: TopicReference): TopicImage | undefined {
    const { image } = this.#topic;
    return topic === '' ? topicById(image, topicId) : topicByName(image, topic);
  }
}

/** Whether the topic or the group's offset in it is no longer the one on which a change was planned. */
function hasChanged(
  shard: GroupShard,
  groupId: string,
  { name: topic, topicId }: TopicImage,
  { partition, offset: wanted, expected }: Pick<OffsetToCommit, 'partition' | 'offset' | 'expected'>,
): boolean {
  if (expected === undefined) return false;
  const present = shard.offsets.get(groupId)?.last({ topic, partition }, topicId)?.offset ?? -1;
  const conflict =
    topicConflict(topic, { expected: expected.topicId, present: topicId }) ??
    offsetConflict(`${topic}/${partition}`, { expected: expected.offset, present, wanted });
  return conflict !== undefined;
}

function unknownTopic({ topic }: TopicReference, found: TopicImage | undefined): ErrorCode {
  return topic === '' && found === undefined ? 'UNKNOWN_TOPIC_ID' : 'UNKNOWN_TOPIC_OR_PARTITION';
}

/** An offset of a deleted topic does not apply to a new topic with the same name. */
function isOfTopic({ topicId }: OffsetEntry, topic: TopicImage | undefined): boolean {
  return topicId === '' || topic === undefined || topic.topicId === topicId;
}

function utf8LengthAtMost(text: string): number {
  let length = 0;
  for (let index = 0; index < text.length && length <= STRING_BYTES_MAX; index++) {
    const unit = text.charCodeAt(index);
    // Each half of a surrogate pair counts as two bytes, since the pair takes four.
    length += unit < 0x80 ? 1 : unit < 0x800 || (unit >= 0xd800 && unit < 0xe000) ? 2 : 3;
  }
  return length;
}

/** Formats the bytes like a Java UUID, because some tools split member ids by this format. */
function memberUuid(bytes: Uint8Array): string {
  const hex = Buffer.from(bytes).toString('hex');
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
}
