import { assert, present } from '@moldau/base';
import {
  type GroupProtocol,
  type JoinedMember,
  type JoinRequest,
  type MemberSnapshot,
  NO_BYTES,
} from './group-types.ts';

/** A member of a group. Only its group and its roster change it. */
export interface Member {
  memberId: string;
  readonly instanceId: string | null;
  clientId: string;
  clientHost: string;
  sessionTimeoutMs: number;
  rebalanceTimeoutMs: number;
  protocols: readonly GroupProtocol[];
  assignment: Uint8Array;
  /** Set while the member waits for the response to a join. */
  joinTicket: number | undefined;
  syncTicket: number | undefined;
  /** Whether the member has not been in a generation yet, so that it cannot send heartbeats. */
  isNew: boolean;
  sessionDeadlineMs: number;
}

/** The members of a group, oldest first. The oldest one becomes the next leader, so a replay elects the same leader. */
export class GroupRoster {
  readonly #members = new Map<string, Member>();
  /** Member ids of static members by their instance ids. */
  readonly #static = new Map<string, string>();
  /** Number of members that support each protocol. */
  readonly #support = new Map<string, number>();
  #leader: string | null = null;
  #joining = 0;
  #metadataBytes = 0;

  get size(): number {
    return this.#members.size;
  }

  /** Number of members that wait for the response to a join. */
  get joining(): number {
    return this.#joining;
  }

  /** Total size of the metadata of all members and protocols. */
  get metadataBytes(): number {
    return this.#metadataBytes;
  }

  get leader(): string | null {
    return this.#leader;
  }

  members(): Iterable<Member> {
    return this.#members.values();
  }

  get(memberId: string): Member | undefined {
    return this.#members.get(memberId);
  }

  has(memberId: string): boolean {
    return this.#members.has(memberId);
  }

  staticMember(instanceId: string): Member | undefined {
    const memberId = this.#static.get(instanceId);
    return memberId === undefined ? undefined : this.#members.get(memberId);
  }

  add(memberId: string, join: JoinRequest): Member {
    const { instanceId, clientId, clientHost, sessionTimeoutMs, rebalanceTimeoutMs, protocols } = join;
    const told = { memberId, instanceId, clientId, clientHost, sessionTimeoutMs, rebalanceTimeoutMs, protocols };
    const member: Member = {
      ...told,
      assignment: NO_BYTES,
      joinTicket: undefined,
      syncTicket: undefined,
      isNew: true,
      sessionDeadlineMs: Number.POSITIVE_INFINITY,
    };
    this.#enter(member);
    return member;
  }

  /** Restores a member from a snapshot, which contains only the selected protocol. */
  restore(snapshot: MemberSnapshot, protocol: string): Member {
    const { subscription, ...told } = snapshot;
    const member: Member = {
      ...told,
      protocols: [{ name: protocol, metadata: subscription }],
      joinTicket: undefined,
      syncTicket: undefined,
      isNew: false,
      sessionDeadlineMs: Number.POSITIVE_INFINITY,
    };
    this.#enter(member);
    return member;
  }

  restoreLeader(memberId: string | null): void {
    if (memberId !== null && this.#members.has(memberId)) this.#leader = memberId;
  }

  remove(member: Member): void {
    assert(this.#members.get(member.memberId) === member, 'a removed member is in the group', { id: member.memberId });
    this.setJoin(member, undefined);
    this.#members.delete(member.memberId);
    if (member.instanceId !== null) this.#static.delete(member.instanceId);
    this.#count(member.protocols, -1);
    if (this.#leader === member.memberId) this.#leader = this.#members.keys().next().value ?? null;
  }

  /** Gives a restarted static member its new id. It keeps its place, including the role of the leader. */
  rename(member: Member, memberId: string): void {
    const { instanceId, memberId: before } = member;
    assert(instanceId !== null && !this.#members.has(memberId), 'a static member gets a new id', { memberId });
    this.#members.delete(before);
    member.memberId = memberId;
    this.#members.set(memberId, member);
    this.#static.set(instanceId, memberId);
    if (this.#leader === before) this.#leader = memberId;
  }

  setProtocols(member: Member, protocols: readonly GroupProtocol[]): void {
    this.#count(member.protocols, -1);
    member.protocols = protocols;
    this.#count(protocols, 1);
  }

  setJoin(member: Member, ticket: number | undefined): void {
    this.#joining += (ticket === undefined ? 0 : 1) - (member.joinTicket === undefined ? 0 : 1);
    member.joinTicket = ticket;
  }

  /**
   * Keeps the leader if it has joined; otherwise the first member that has joined becomes the leader. Returns false if
   * none has.
   */
  electJoined(): boolean {
    if (this.#leader !== null && this.#members.get(this.#leader)?.joinTicket !== undefined) return true;
    for (const member of this.#members.values()) {
      if (member.joinTicket === undefined) continue;
      this.#leader = member.memberId;
      return true;
    }
    return false;
  }

  /** Whether all members support one of these protocols. */
  knowOneOf(protocols: readonly GroupProtocol[]): boolean {
    return protocols.some(({ name }) => this.#support.get(name) === this.#members.size);
  }

  /**
   * Returns the protocol with the most votes among those that all members support. With equal votes, the one that got
   * its first vote earlier wins.
   */
  selectProtocol(): string {
    const votes = new Map<string, number>();
    for (const { protocols } of this.#members.values()) {
      const vote = protocols.find(({ name }) => this.#support.get(name) === this.#members.size);
      const { name } = present(vote, 'a protocol that all members support');
      votes.set(name, (votes.get(name) ?? 0) + 1);
    }
    let best: string | undefined;
    for (const [name, count] of votes) if (best === undefined || count > (votes.get(best) ?? 0)) best = name;
    return present(best, 'a vote');
  }

  /** Returns the members with their metadata, for the leader. */
  joined(protocol: string): JoinedMember[] {
    return [...this.#members.values()].map((member) => ({
      memberId: member.memberId,
      instanceId: member.instanceId,
      metadata: metadataIn(member, protocol),
    }));
  }

  #enter(member: Member): void {
    assert(!this.#members.has(member.memberId), 'a member is added once', { memberId: member.memberId });
    this.#members.set(member.memberId, member);
    if (member.instanceId !== null) this.#static.set(member.instanceId, member.memberId);
    this.#count(member.protocols, 1);
    this.#leader ??= member.memberId;
  }

  #count(protocols: readonly GroupProtocol[], change: 1 | -1): void {
    for (const { name, metadata } of protocols) {
      const count = (this.#support.get(name) ?? 0) + change;
      if (count === 0) this.#support.delete(name);
      else this.#support.set(name, count);
      this.#metadataBytes += change * metadata.length;
    }
  }
}

export function metadataIn(member: Pick<Member, 'protocols'>, protocol: string | null): Uint8Array {
  return member.protocols.find(({ name }) => name === protocol)?.metadata ?? NO_BYTES;
}
