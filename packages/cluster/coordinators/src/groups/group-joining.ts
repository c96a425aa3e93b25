import { assert, bytesEqual, type ErrorCode } from '@moldau/base';
import type { GroupBody, GroupLimits } from './group-body.ts';
import type { GroupRebalance } from './group-rebalance.ts';
import { type Member, metadataIn } from './group-roster.ts';
import { type GroupNow, type GroupProtocol, type JoinRequest, rejectedJoin, rejectedSync } from './group-types.ts';
import { mustGiveUpPartitions, subscriptionChange } from './member-bytes.ts';

/**
 * Time limit for a new member, which cannot send heartbeats while it waits. Without it, the member would stay for ever
 * if its client is gone.
 */
const NEW_MEMBER_JOIN_MS = 5 * 60_000;
/** Maximum number of protocols per member, since each vote checks all of them. Clients send three or four. */
const PROTOCOLS_PER_MEMBER_MAX = 64;

/** Handles joins: of new members, of known members, and of restarted static members. */
export class GroupJoining {
  readonly #body: GroupBody;
  readonly #limits: GroupLimits;
  readonly #rebalance: GroupRebalance;

  constructor(body: GroupBody, limits: GroupLimits, rebalance: GroupRebalance) {
    this.#body = body;
    this.#limits = limits;
    this.#rebalance = rebalance;
  }

  join(request: JoinRequest, now: GroupNow): void {
    const join = { ...request, protocols: withoutRepetition(request.protocols) };
    const error = this.#fault(join);
    if (error !== undefined) this.#reject(join, error);
    else if (join.memberId === '') this.#first(join, now);
    else if (this.#body.pending.has(join.memberId)) this.#add(join.memberId, join, now);
    else this.#rejoin(join, now);
  }

  #fault(join: JoinRequest): ErrorCode | undefined {
    const { state, roster, pending } = this.#body;
    if (state === 'Dead') return 'COORDINATOR_NOT_AVAILABLE';
    const before = roster.get(join.memberId);
    const othersBytes = roster.metadataBytes - bytesOf(before?.protocols ?? []);
    const fault = protocolsFault(join.protocols, othersBytes, this.#limits);
    if (fault !== undefined) return fault;
    if (!this.#hasRoomFor(join)) {
      // The group was larger when it was formed, so the last members to join again are removed.
      if (before !== undefined) this.#body.remove(before);
      return 'GROUP_MAX_SIZE_REACHED';
    }
    if (!this.#fits(join)) return 'INCONSISTENT_GROUP_PROTOCOL';
    if (join.memberId === '' || pending.has(join.memberId)) return undefined;
    return this.#body.identityFault(join);
  }

  #hasRoomFor({ memberId, instanceId }: JoinRequest): boolean {
    const { state, roster, pending } = this.#body;
    const { groupSizeMax } = this.#limits;
    if (memberId === '' && pending.size >= groupSizeMax) return false;
    const member = memberId === '' && instanceId !== null ? roster.staticMember(instanceId) : roster.get(memberId);
    if (state !== 'PreparingRebalance') return member !== undefined || roster.size < groupSizeMax;
    return member?.joinTicket !== undefined || roster.joining < groupSizeMax;
  }

  #fits({ protocolType, protocols }: JoinRequest): boolean {
    const { roster } = this.#body;
    if (roster.size === 0) return protocolType !== '' && protocols.length > 0;
    return this.#body.protocolType === protocolType && roster.knowOneOf(protocols);
  }

  #first(join: JoinRequest, now: GroupNow): void {
    const { instanceId, newMemberId } = join;
    const before = instanceId === null ? undefined : this.#body.roster.staticMember(instanceId);
    if (before !== undefined) {
      this.#replace(before, join, now);
    } else if (instanceId === null && join.canRetryWithId) {
      const deadlineMs = now.ms + join.sessionTimeoutMs;
      this.#body.pending.set(newMemberId, deadlineMs);
      this.#body.due(deadlineMs);
      this.#reject({ ...join, memberId: newMemberId }, 'MEMBER_ID_REQUIRED');
    } else {
      this.#add(newMemberId, join, now);
    }
  }

  #add(memberId: string, join: JoinRequest, now: GroupNow): void {
    const body = this.#body;
    body.pending.delete(memberId);
    if (body.roster.size === 0) body.protocolType = join.protocolType;
    const member = body.roster.add(memberId, join);
    body.roster.setJoin(member, join.ticket);
    member.sessionDeadlineMs = now.ms + NEW_MEMBER_JOIN_MS;
    body.due(member.sessionDeadlineMs);
    this.#rebalance.memberAdded();
    this.#rebalance.prepare(now, `member ${memberId} joined`);
  }

  #rejoin(join: JoinRequest, now: GroupNow): void {
    const body = this.#body;
    const member = body.roster.get(join.memberId);
    assert(member !== undefined, 'a known member joins again', { memberId: join.memberId });
    const isSame = sameProtocols(member.protocols, join.protocols);
    const isLeader = body.roster.leader === member.memberId;
    // The response was lost, or a follower has nothing new to report. It gets the current generation. When the leader of
    // a stable group joins again, it wants a rebalance: the topics may have changed, which its metadata does not show.
    if (isSame && (body.state === 'CompletingRebalance' || (body.state === 'Stable' && !isLeader))) {
      body.touch(member, now);
      body.joined(join.ticket, body.currentGeneration(member.memberId, { withMembers: isLeader }));
      return;
    }
    const before = metadataIn(member, body.protocol);
    this.#update(member, join);
    // During a rebalance all members join again, and none of them is its cause.
    if (body.state === 'PreparingRebalance') return;
    const why =
      subscriptionChange(body.protocolType, { before, after: metadataIn(member, body.protocol) }) ??
      (isLeader ? 'leads the group and asked for a new assignment' : 'joined again with other metadata');
    this.#rebalance.prepare(now, `member ${member.memberId} ${why}`);
  }

  #update(member: Member, join: JoinRequest): void {
    const { roster } = this.#body;
    roster.setProtocols(member, join.protocols);
    member.clientId = join.clientId;
    member.clientHost = join.clientHost;
    member.sessionTimeoutMs = join.sessionTimeoutMs;
    member.rebalanceTimeoutMs = join.rebalanceTimeoutMs;
    // The client has given up its earlier request, or the connection is closed. The request must be answered anyway.
    this.#body.answerJoin(member, rejectedJoin('REBALANCE_IN_PROGRESS', member.memberId));
    roster.setJoin(member, join.ticket);
  }

  /** Replaces a static member that has restarted. The other members are not affected if its protocols are unchanged. */
  #replace(member: Member, join: JoinRequest, now: GroupNow): void {
    const body = this.#body;
    const leaderBefore = body.roster.leader ?? '';
    const { memberId: before } = member;
    // The new run does not know that the old one owed the group another join.
    const isBetweenRounds = body.state === 'Stable' && mustGiveUpPartitions(body, member);
    body.answerJoin(member, rejectedJoin('FENCED_INSTANCE_ID', before));
    body.answerSync(member, rejectedSync('FENCED_INSTANCE_ID'));
    body.roster.rename(member, join.newMemberId);
    if (body.unsynced.delete(before)) body.unsynced.add(join.newMemberId);
    this.#update(member, join);
    body.touch(member, now);
    if (body.state !== 'Stable' || isBetweenRounds || body.roster.selectProtocol() !== body.protocol) {
      // The leader may already know the old id, and its assignment would then name a member that no longer exists.
      const why = body.state === 'Stable' && !isBetweenRounds ? 'with another assignor' : 'during a rebalance';
      this.#rebalance.prepare(now, `the static member ${member.instanceId} restarted ${why}`);
      return;
    }
    body.persist(
      body.snapshot(({ assignment }) => assignment),
      (error, then) => this.#replaced(member, { join, leaderBefore, error }, then),
    );
  }

  #replaced(
    member: Member,
    of: { readonly join: JoinRequest; readonly leaderBefore: string; readonly error: ErrorCode | undefined },
    now: GroupNow,
  ): void {
    const body = this.#body;
    const { join, leaderBefore, error } = of;
    // If a rebalance has begun meanwhile, it answers this join with the others. If the member was removed, the join was
    // answered then.
    if (member.joinTicket !== join.ticket || body.state !== 'Stable') return;
    body.roster.setJoin(member, undefined);
    body.touch(member, now);
    if (error !== undefined) {
      body.joined(join.ticket, rejectedJoin(error, ''));
      return;
    }
    const isLeader = body.roster.leader === member.memberId;
    const response = body.currentGeneration(member.memberId, { withMembers: isLeader && join.canSkipAssignment });
    // A stable group accepts no new assignment. A client that does not support `skipAssignment` gets the old leader id,
    // so it does not regard itself as the leader.
    if (join.canSkipAssignment) body.joined(join.ticket, { ...response, skipAssignment: isLeader });
    else body.joined(join.ticket, { ...response, leader: leaderBefore });
  }

  #reject({ ticket, memberId }: JoinRequest, error: ErrorCode): void {
    this.#body.joined(ticket, rejectedJoin(error, memberId));
  }
}

/** Returns why a group cannot store the protocols of a member. @param othersBytes metadata of its other members */
export function protocolsFault(
  protocols: readonly GroupProtocol[],
  othersBytes: number,
  { memberMetadataBytesMax, groupMetadataBytesMax }: GroupLimits,
): ErrorCode | undefined {
  if (protocols.length > PROTOCOLS_PER_MEMBER_MAX) return 'INCONSISTENT_GROUP_PROTOCOL';
  const bytes = bytesOf(protocols);
  const fits = bytes <= memberMetadataBytesMax && othersBytes + bytes <= groupMetadataBytesMax;
  return fits ? undefined : 'GROUP_MAX_SIZE_REACHED';
}

function sameProtocols(left: readonly GroupProtocol[], right: readonly GroupProtocol[]): boolean {
  if (left.length !== right.length) return false;
  return left.every(({ name, metadata }, index) => {
    const other = right[index];
    return other !== undefined && other.name === name && bytesEqual(other.metadata, metadata);
  });
}

function withoutRepetition(protocols: readonly GroupProtocol[]): GroupProtocol[] {
  const names = new Set<string>();
  return protocols.filter(({ name }) => !names.has(name) && names.add(name));
}

/** Returns the size of the metadata. */
export function bytesOf(protocols: readonly GroupProtocol[]): number {
  return protocols.reduce((sum, { metadata }) => sum + metadata.length, 0);
}
