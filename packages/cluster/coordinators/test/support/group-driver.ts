import { utf8Encode } from '@moldau/base';
import { Group } from '../../src/groups/group.ts';
import type { GroupLimits } from '../../src/groups/group-body.ts';
import {
  type GroupEffect,
  type GroupNow,
  type GroupSnapshot,
  type JoinRequest,
  type JoinResponse,
  NO_BYTES,
  type SyncResponse,
} from '../../src/groups/group-types.ts';

const LIMITS: GroupLimits = {
  initialRebalanceDelayMs: 3000,
  groupSizeMax: 100,
  memberMetadataBytesMax: 1000,
  groupMetadataBytesMax: 10_000,
};

export interface Member {
  readonly memberId?: string;
  readonly instanceId?: string | null;
  readonly protocols?: readonly string[];
  /** Metadata that the member sends for each protocol. */
  readonly tells?: string | Uint8Array;
  readonly sessionTimeoutMs?: number;
  readonly rebalanceTimeoutMs?: number;
  readonly protocolType?: string;
  readonly canRetryWithId?: boolean;
  readonly canSkipAssignment?: boolean;
}

const toBytes = (value: string | Uint8Array): Uint8Array => (typeof value === 'string' ? utf8Encode(value) : value);

/** Drives one group: the test moves the time and decides when snapshots are replicated. */
export class GroupDriver {
  readonly group: Group;
  /** Why it has rebalanced. */
  readonly causes: string[] = [];
  readonly joins = new Map<number, JoinResponse>();
  readonly syncs = new Map<number, SyncResponse>();
  /** Snapshots that are being replicated. */
  readonly writing: { readonly token: number; readonly snapshot: GroupSnapshot }[] = [];
  /** Tickets of all requests. */
  readonly tickets = new Set<number>();
  /** Replicated snapshots, oldest first. A failover restores the last one. */
  readonly log: GroupSnapshot[] = [];
  nowMs = 1000;
  /** Member ids contain the ticket, so that they are unique in a group, also after failovers. */
  nextTicket = 0;

  constructor(limits: Partial<GroupLimits> = {}, snapshot?: GroupSnapshot) {
    const all = { ...LIMITS, ...limits };
    this.group = snapshot === undefined ? new Group(all) : Group.restore(all, snapshot, this.now);
  }

  get now(): GroupNow {
    return { ms: this.nowMs, ageMs: 1_700_000_000_000 + this.nowMs };
  }

  /** Sends a join request. Returns its ticket. */
  join(member: Member = {}): number {
    const ticket = ++this.nextTicket;
    const { protocols = ['range'], tells = '', instanceId = null, memberId = '' } = member;
    const request: JoinRequest = {
      ticket,
      memberId,
      instanceId,
      newMemberId: `${instanceId ?? 'm'}-${ticket}`,
      clientId: 'client',
      clientHost: '/127.0.0.1',
      sessionTimeoutMs: member.sessionTimeoutMs ?? 10_000,
      rebalanceTimeoutMs: member.rebalanceTimeoutMs ?? 60_000,
      protocolType: member.protocolType ?? 'consumer',
      protocols: protocols.map((name) => ({ name, metadata: toBytes(tells) })),
      canRetryWithId: member.canRetryWithId ?? false,
      canSkipAssignment: member.canSkipAssignment ?? false,
    };
    this.tickets.add(ticket);
    this.#carryOut(this.group.join(request, this.now));
    return ticket;
  }

  sync(
    memberId: string,
    generation: number,
    assignments: Readonly<Record<string, string | Uint8Array>> = {},
    more: { readonly instanceId?: string; readonly protocolType?: string; readonly protocol?: string } = {},
  ): number {
    const ticket = ++this.nextTicket;
    const { instanceId = null, protocolType = null, protocol = null } = more;
    const given = new Map(
      Object.entries(assignments).map(([id, text]) => [id, text === '' ? NO_BYTES : toBytes(text)]),
    );
    this.tickets.add(ticket);
    const sync = { ticket, memberId, generation, instanceId, protocolType, protocol, assignments: given };
    this.#carryOut(this.group.sync(sync, this.now));
    return ticket;
  }

  heartbeat(memberId: string, generation: number, instanceId: string | null = null): string | undefined {
    return this.group.heartbeat({ memberId, generation, instanceId }, this.now);
  }

  commit(memberId: string, generation: number, instanceId: string | null = null): string | undefined {
    return this.group.checkCommit({ memberId, generation, instanceId }, this.now);
  }

  leave(...members: { readonly memberId?: string; readonly instanceId?: string }[]): (string | undefined)[] {
    const leaving = members.map(({ memberId = '', instanceId = null }) => ({ memberId, instanceId }));
    const { outcomes, effects } = this.group.leave(leaving, this.now);
    this.#carryOut(effects);
    return [...outcomes];
  }

  pass(ms: number, stalledMs = 0): void {
    this.nowMs += ms;
    this.#carryOut(this.group.tick(this.now, stalledMs));
  }

  end(): void {
    this.#carryOut(this.group.end('NOT_COORDINATOR'));
  }

  /** Completes the oldest snapshot that is being replicated, with an error if one is given. */
  replicate(error?: 'COORDINATOR_NOT_AVAILABLE'): void {
    const written = this.writing.shift();
    if (written === undefined) throw new Error('nothing is being replicated');
    if (error === undefined) this.log.push(written.snapshot);
    this.#carryOut(this.group.persisted(written.token, error, this.now));
  }

  replicateAll(): void {
    while (this.writing.length > 0) this.replicate();
  }

  joined(ticket: number): JoinResponse {
    const response = this.joins.get(ticket);
    if (response === undefined) throw new Error(`join ${ticket} is not answered`);
    return response;
  }

  synced(ticket: number): SyncResponse {
    const response = this.syncs.get(ticket);
    if (response === undefined) throw new Error(`sync ${ticket} is not answered`);
    return response;
  }

  /** Lets these members join. After the delay the leader assigns `work of <id>` to each, and the group is stable. */
  stable(...members: Member[]): JoinResponse[] {
    const tickets = members.map((member) => this.join(member));
    for (let turn = 0; turn < 30 && !this.joins.has(tickets[0] ?? 0); turn++) this.pass(3000);
    const responses = tickets.map((ticket) => this.joined(ticket));
    this.assign(responses);
    return responses;
  }

  /** The leader of these members sends the assignment, and all members fetch theirs. */
  assign(responses: readonly JoinResponse[]): void {
    const work = Object.fromEntries(responses.map(({ memberId }) => [memberId, `work of ${memberId}`]));
    for (const { memberId, leader, generation } of responses) {
      this.sync(memberId, generation, memberId === leader ? work : {});
    }
    this.replicateAll();
  }

  #carryOut(effects: readonly GroupEffect[]): void {
    for (const effect of effects) {
      if (effect.kind === 'rebalanced') {
        this.causes.push(effect.cause);
        continue;
      }
      if (effect.kind === 'persist') {
        this.writing.push(effect);
        continue;
      }
      if (this.joins.has(effect.ticket) || this.syncs.has(effect.ticket)) {
        throw new Error(`ticket ${effect.ticket} is answered twice`);
      }
      if (!this.tickets.has(effect.ticket)) throw new Error(`unknown ticket ${effect.ticket}`);
      if (effect.kind === 'joined') this.joins.set(effect.ticket, effect.response);
      else this.syncs.set(effect.ticket, effect.response);
    }
  }
}
