import { type Denial, type ErrorCode, enforce, INT32_MAX } from '@moldau/base';
import {
  type CommitRequest,
  type FetchedTopic,
  type GroupCoordinator,
  type JoinGroup,
  type JoinResponse,
  type LeavingMember,
  type MemberInGeneration,
  type MemberReport,
  type ModernGroupType,
  type ModernHeartbeat,
  type ModernHeartbeatOutcome,
  type OffsetToCommit,
  type PartitionsWanted,
  rejectedJoin,
  rejectedSync,
  type SyncGroup,
  type SyncResponse,
  type TopicReference,
  type TransactionCommitRequest,
} from '@moldau/coordinators';
import type { BrokerState } from '@moldau/metadata';
import type { OffsetToDelete } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import type { NamedAction } from '../../access/authorization/permissions.ts';
import { Screening } from '../../access/authorization/screening.ts';

/** The records of a member hold its rebalance timeout in 32 bits with a sign. gRPC allows twice as much. */
const REBALANCE_TIMEOUT_MS_MAX = INT32_MAX;
/**
 * Maximum length of a member id, which a consumer group stores. It is above that of any id that a coordinator gives
 * out.
 */
const MEMBER_ID_LENGTH_MAX = 4096;

type Outcomes = readonly (ErrorCode | undefined)[];
type Response<Method extends Exclude<keyof GroupCoordinator, 'shards' | 'budgets' | 'closedTopics' | 'memberReports'>> =
  ReturnType<GroupCoordinator[Method]>;

/** The {@link GroupCoordinator} as one client may use it. Both listeners reach groups only through this class. */
export class ClientGroups {
  readonly access: Access;
  readonly #groups: GroupCoordinator;

  constructor(groups: GroupCoordinator, access: Access) {
    this.#groups = groups;
    this.access = access;
  }

  /** @throws RequestError */
  async find(groupId: string, action: 'describeGroup' | 'alterGroupOffsets' = 'describeGroup'): Promise<BrokerState> {
    enforce(this.access.rejection(action, groupId));
    return await this.#groups.find(groupId);
  }

  join(groupId: string, request: JoinGroup): Promise<JoinResponse> {
    const isForeign = request.memberId.length > MEMBER_ID_LENGTH_MAX;
    const error = this.#denied('joinGroup', groupId) ?? (isForeign ? 'UNKNOWN_MEMBER_ID' : undefined);
    return error === undefined
      ? this.#groups.join(groupId, withStorableTimeout(request))
      : Promise.resolve(rejectedJoin(error, request.memberId));
  }

  sync(groupId: string, request: SyncGroup): Promise<SyncResponse> {
    const error = this.#denied('joinGroup', groupId);
    return error === undefined ? this.#groups.sync(groupId, request) : Promise.resolve(rejectedSync(error));
  }

  heartbeat(groupId: string, from: MemberInGeneration): ErrorCode | undefined {
    return this.#denied('joinGroup', groupId) ?? this.#groups.heartbeat(groupId, from);
  }

  /** Must follow a heartbeat that was accepted. */
  report(groupId: string, memberId: string, report: MemberReport): void {
    this.#groups.memberReports.report(groupId, memberId, report);
  }

  leave(groupId: string, members: readonly LeavingMember[]): Response<'leave'> {
    const error = this.#denied('joinGroup', groupId);
    return error === undefined ? this.#groups.leave(groupId, members) : { error };
  }

  /** The member must be allowed to describe the topics that it names. Its regular expression matches only such topics. */
  modernHeartbeat(
    type: ModernGroupType,
    groupId: string,
    request: ModernHeartbeat,
    options: { readonly needsMemberId: boolean },
  ): Promise<ModernHeartbeatOutcome> {
    const { access } = this;
    const denial = access.rejection('joinGroup', groupId) ?? this.#firstHidden(request.topics ?? []);
    if (denial !== undefined)
      return Promise.resolve({ error: denial.code, message: denial.message, heartbeatIntervalMs: 0 });
    const view = access.hasAuthorizer
      ? { key: access.subject.key, sees: (topic: string) => access.allows('describeTopic', topic) }
      : undefined;
    return this.#groups.modernHeartbeat(type, groupId, { ...withStorableTimeout(request), view }, options);
  }

  commit(groupId: string, request: CommitRequest): Promise<Outcomes> {
    const error = this.#denied('alterGroupOffsets', groupId);
    return this.#commit(request.offsets, error, (offsets) => this.#groups.commit(groupId, { ...request, offsets }));
  }

  commitInTransaction(groupId: string, request: TransactionCommitRequest): Promise<Outcomes> {
    const error =
      this.#denied('writeTransaction', request.transactionalId) ?? this.#denied('alterGroupOffsets', groupId);
    return this.#commit(request.offsets, error, (offsets) =>
      this.#groups.commitInTransaction(groupId, { ...request, offsets }),
    );
  }

  offsetFetchFault(groupId: string, memberId: string, epoch: number): ErrorCode | undefined {
    return this.#denied('describeGroupOffsets', groupId) ?? this.#groups.offsetFetchFault(groupId, memberId, epoch);
  }

  /** @param wanted null: all offsets of the topics that the client may describe */
  fetchOffsets(
    groupId: string,
    wanted: readonly PartitionsWanted[] | null,
    options: { readonly requireStable: boolean },
  ): Response<'fetchOffsets'> {
    const error = this.#denied('describeGroupOffsets', groupId);
    if (error !== undefined) return { error };
    const screening = wanted && new Screening(wanted, (each) => this.#topicRejection('describeTopicOffsets', each));
    const found = this.#groups.fetchOffsets(groupId, screening?.allowed ?? null, options);
    if (found.error !== undefined) return found;
    const topics =
      screening?.merge(found.topics, ({ code }, each) => rejectedTopic(each, code)) ??
      found.topics.filter(({ topic }) => this.access.allows('describeTopicOffsets', topic));
    return { error: undefined, topics };
  }

  async deleteOffsets(groupId: string, wanted: readonly OffsetToDelete[]): Response<'deleteOffsets'> {
    const error = this.#denied('deleteGroupOffsets', groupId);
    if (error !== undefined) return { error };
    const screening = new Screening(wanted, ({ topic }) => this.access.rejection('alterTopicOffsets', topic));
    const deleted = await this.#groups.deleteOffsets(groupId, screening.allowed);
    if (deleted.error !== undefined) return deleted;
    return { error: undefined, outcomes: screening.merge(deleted.outcomes, ({ code }) => code) };
  }

  /** Returns why the client cannot change the positions of a share group now. Members would go on from the old ones. */
  shareOffsetsFault(groupId: string, action: 'alterGroupOffsets' | 'deleteGroupOffsets'): ErrorCode | undefined {
    const error = this.#denied(action, groupId);
    if (error !== undefined) return error;
    const found = this.#groups.describeModern('share', groupId);
    if (found.error === 'GROUP_ID_NOT_FOUND') return undefined;
    return found.error ?? (found.group.state === 'Empty' ? undefined : 'NON_EMPTY_GROUP');
  }

  async createShareGroup(groupId: string): Promise<ErrorCode | undefined> {
    return this.#denied('alterGroupOffsets', groupId) ?? (await this.#groups.createShareGroup(groupId));
  }

  describe(groupId: string): Response<'describe'> {
    const error = this.#denied('describeGroup', groupId);
    return error === undefined ? this.#groups.describe(groupId) : { error };
  }

  /** The client must also be allowed to describe all assigned topics. */
  describeModern(type: ModernGroupType, groupId: string): Response<'describeModern'> {
    const error = this.#denied('describeGroup', groupId);
    if (error !== undefined) return { error };
    const found = this.#groups.describeModern(type, groupId);
    if (found.error !== undefined) return found;
    const assignments = found.group.members.flatMap(({ assigned, target }) => [...assigned, ...target]);
    const hidden = this.#firstHidden(assignments.map(({ topicName }) => topicName));
    return hidden === undefined ? found : { error: hidden.code };
  }

  list(): Response<'list'> {
    const { groups, ...rest } = this.#groups.list();
    return { groups: groups.filter(({ groupId }) => this.access.allows('listGroup', groupId)), ...rest };
  }

  async deleteGroup(groupId: string): Promise<ErrorCode | undefined> {
    return this.#denied('deleteGroup', groupId) ?? (await this.#groups.deleteGroup(groupId));
  }

  async #commit(
    offsets: readonly OffsetToCommit[],
    error: ErrorCode | undefined,
    store: (allowed: readonly OffsetToCommit[]) => Promise<Outcomes>,
  ): Promise<Outcomes> {
    if (error !== undefined) return offsets.map(() => error);
    const screening = new Screening(offsets, (each) => this.#topicRejection('alterTopicOffsets', each));
    return screening.merge(await store(screening.allowed), ({ code }) => code);
  }

  #denied(action: NamedAction, name: string): ErrorCode | undefined {
    return this.access.rejection(action, name)?.code;
  }

  #topicRejection(action: NamedAction, { topic, topicId }: TopicReference): Denial | undefined {
    return topic === '' ? this.access.topicIdRejection(action, topicId) : this.access.rejection(action, topic);
  }

  #firstHidden(topics: readonly string[]): Denial | undefined {
    const hidden = topics.find((topic) => !this.access.allows('describeTopic', topic));
    return hidden === undefined ? undefined : this.access.rejection('describeTopic', hidden);
  }
}

function withStorableTimeout<Request extends { readonly rebalanceTimeoutMs: number }>(request: Request): Request {
  return { ...request, rebalanceTimeoutMs: Math.min(request.rebalanceTimeoutMs, REBALANCE_TIMEOUT_MS_MAX) };
}

/** Returns the response for a topic whose offsets are not fetched. */
export function rejectedTopic({ topic, topicId, partitions }: PartitionsWanted, error: ErrorCode): FetchedTopic {
  return { topic, topicId, partitions: partitions.map((partition) => ({ partition, entry: undefined, error })) };
}
