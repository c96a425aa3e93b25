import { ApiService, type JoinGroupResponse, type MemberAssignment } from '@moldau/proto';
import { MoldauError } from '../../base/errors.ts';
import { LinkedAbortController, throwIfAborted } from '../../base/waiting.ts';
import { groupError } from '../../cluster/coordinator/group-errors.ts';
import type { CustomAssignor } from './custom-assignor.ts';
import { GroupMember, type MemberEffect } from './group-member.ts';
import { leaveGroup } from './leave-group.ts';
import { assignmentsOf, joinRequest, shareIn, viewsOf } from './member-messages.ts';
import { codeOf, errorOf, type MemberProtocol, type MemberRequest, type ProtocolParts } from './member-protocol.ts';

/** Time for the response to a join, beyond the rebalance timeout. The coordinator responds when the rebalance ends. */
const JOIN_SLACK_MS = 5_000;

/** Member of a group in which one of the members assigns the partitions. */
export class ClassicProtocol implements MemberProtocol {
  readonly member: GroupMember;
  readonly #parts: ProtocolParts;
  #assignors: readonly CustomAssignor[];
  #joined: JoinGroupResponse | undefined;
  #joinedTopics = '';
  /**
   * Ends the last sync at the next join. A new coordinator may use the same generation for other members, and would take
   * a late assignment as theirs.
   */
  #syncing: LinkedAbortController | undefined;
  /** Whether the application has asked for a rebalance since the last join was sent. */
  #isRejoinWanted = false;
  /** Basis of the last assignment that this member made as leader. */
  #shared: { readonly topics: readonly string[]; readonly fingerprint: string } | undefined;

  constructor(parts: ProtocolParts) {
    this.#parts = parts;
    this.#assignors = parts.settings.assignors;
    this.member = new GroupMember(parts.settings);
  }

  get hasJoined(): boolean {
    return this.#joined !== undefined;
  }

  async send(request: MemberRequest): Promise<readonly MemberEffect[]> {
    switch (request.kind) {
      case 'join':
        return await this.#attempt(request.attempt, () => this.#join(request.attempt));
      case 'sync':
        return await this.#attempt(request.attempt, () => this.#sync(request.attempt));
      case 'heartbeat':
        return await this.#heartbeat();
      case 'leave':
        await this.#leave(request.memberId);
        return [];
      case 'beat':
        return [];
    }
  }

  replaceMember(): readonly MemberEffect[] {
    // A member of this protocol forgets its id whenever it leaves.
    return this.member.stall(this.#nowMs());
  }

  async leaveOldCluster(address: string): Promise<void> {
    const { groupId, instanceId } = this.#parts.settings;
    const members = [{ memberId: this.member.memberId, instanceId, hasEnded: false }];
    await this.#parts.source.standby?.askOldCluster(address, ApiService.leaveGroup, { groupId, members });
  }

  /** The leader starts a new assignment, and a member with other topics joins again. */
  topicsChanged(): readonly MemberEffect[] {
    const { topics } = this.#parts;
    const wantsOthers = topics.names.join('\n') !== this.#joinedTopics;
    const hasChanged =
      this.member.isLeader &&
      this.#shared !== undefined &&
      topics.fingerprint(this.#shared.topics) !== this.#shared.fingerprint;
    return wantsOthers || hasChanged || this.#isRejoinWanted ? this.member.rejoin(this.#nowMs()) : [];
  }

  /** Makes the next {@link topicsChanged} join again. */
  wantRejoin(): void {
    this.#isRejoinWanted = true;
  }

  #nowMs(): number {
    return this.#parts.source.ports.clock.nowMs();
  }

  /** Without a response, the member tries again. */
  async #attempt(attempt: number, call: () => Promise<readonly MemberEffect[]>): Promise<readonly MemberEffect[]> {
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof MoldauError && error.retriable)) throw error;
      const { code, message } = error;
      const { settings, source } = this.#parts;
      source.ports.logger.debug('consumer.group_unanswered', { group: settings.groupId, code, message });
      return this.member.unanswered(attempt, this.#nowMs());
    }
  }

  async #join(attempt: number): Promise<readonly MemberEffect[]> {
    const { settings, topics, coordinator, signal } = this.#parts;
    this.#syncing?.abort(groupError('REBALANCE_IN_PROGRESS', settings.groupId, { retriable: true }));
    const { names } = topics;
    this.#joinedTopics = names.join('\n');
    this.#isRejoinWanted = false;
    const request = joinRequest({ ...settings, assignors: this.#assignors }, names, this.member);
    const timeoutMs = settings.maxPollIntervalMs + JOIN_SLACK_MS;
    const response = await coordinator.ask(ApiService.joinGroup, request, codeOf, { timeoutMs, signal });
    const error = errorOf(response.errorCode);
    if (error === 'INCONSISTENT_GROUP_PROTOCOL' && this.#offerMore())
      return this.member.unanswered(attempt, this.#nowMs());
    this.#joined = response;
    const { memberId, generation, protocol, leader } = response;
    return this.member.joined(attempt, { error, memberId, generation, protocol, leader }, this.#nowMs());
  }

  /**
   * Also offers `range`, if the group was created by clients that do not support `cooperative-sticky`. A member that
   * offers `range` gives up all partitions in each rebalance, so it is offered only if necessary. Returns false if
   * nothing else can be offered.
   */
  #offerMore(): boolean {
    const { settings, source } = this.#parts;
    const { assignorsElse, groupId } = settings;
    if (assignorsElse.length === 0 || this.#assignors === assignorsElse || this.member.owned.length > 0) return false;
    this.#assignors = assignorsElse;
    this.member.giveUpAlways();
    source.ports.logger.info('consumer.group_offers_range', { group: groupId });
    return true;
  }

  async #sync(attempt: number): Promise<readonly MemberEffect[]> {
    const { settings, coordinator, source } = this.#parts;
    const signal = new LinkedAbortController(this.#parts.signal);
    this.#syncing = signal;
    const { memberId, generation, protocol = '' } = this.member;
    const { groupId, instanceId, maxPollIntervalMs } = settings;
    const assignments = this.member.isLeader ? await this.#share(signal) : [];
    throwIfAborted(signal);
    const request = { groupId, memberId, instanceId, generation, protocolType: 'consumer', protocol, assignments };
    const timeoutMs = maxPollIntervalMs + JOIN_SLACK_MS;
    const response = await coordinator.ask(ApiService.syncGroup, request, codeOf, { timeoutMs, signal });
    const error = errorOf(response.errorCode);
    if (error !== undefined) return this.member.synced(attempt, error, [], this.#nowMs());
    const share = shareIn(response.assignment);
    const fields = { group: groupId, memberId, generation, partitions: share.partitions.length };
    source.ports.logger.info('consumer.group_generation', fields);
    if (this.member.awaitsSync(attempt))
      this.#assignor?.onAssignment?.({ ...share, generation, memberId, isLeader: this.member.isLeader });
    return this.member.synced(attempt, undefined, share.partitions, this.#nowMs());
  }

  get #assignor(): CustomAssignor | undefined {
    return this.#assignors.find(({ name }) => name === this.member.protocol);
  }

  /** Assigns partitions to the members of this generation. */
  async #share(signal: LinkedAbortController): Promise<readonly MemberAssignment[]> {
    const { settings, topics, source } = this.#parts;
    const { members = [], skipAssignment = false } = this.#joined ?? {};
    const views = viewsOf(members, source.ports.logger);
    const names = [...new Set(views.flatMap((each) => each.topics))];
    const counts = await topics.counts(names);
    throwIfAborted(signal);
    this.#shared = { topics: names, fingerprint: topics.fingerprint(names) };
    const assignor = this.#assignor;
    if (assignor === undefined) throw groupError('INCONSISTENT_GROUP_PROTOCOL', settings.groupId);
    if (skipAssignment) return [];
    const shares = assignor.assign(views, counts);
    return assignmentsOf('then' in shares ? await shares : shares);
  }

  async #heartbeat(): Promise<readonly MemberEffect[]> {
    const { settings, coordinator, signal } = this.#parts;
    const { memberId, generation } = this.member;
    const { groupId, instanceId, sessionTimeoutMs } = settings;
    const request = { groupId, memberId, instanceId, generation, ...this.#parts.report?.() };
    const limits = { timeoutMs: Math.ceil(sessionTimeoutMs / 3), signal };
    try {
      const response = await coordinator.ask(ApiService.groupHeartbeat, request, codeOf, limits);
      return this.member.heartbeaten(errorOf(response.errorCode), generation, this.#nowMs());
    } catch (error) {
      if (!(error instanceof MoldauError && error.retriable)) throw error;
      this.member.heartbeatLost(this.#nowMs());
      return [];
    }
  }

  async #leave(memberId: string): Promise<void> {
    const { groupId, instanceId } = this.#parts.settings;
    const request = { groupId, members: [{ memberId, instanceId, hasEnded: false }] };
    await leaveGroup(this.#parts, { member: this.member, memberId }, ApiService.leaveGroup, request);
  }
}
