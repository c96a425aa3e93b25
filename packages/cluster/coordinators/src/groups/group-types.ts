import type { ErrorCode } from '@moldau/base';

/** The current time for a group: monotonic time for deadlines, and the time of the log for records. */
export interface GroupNow {
  readonly ms: number;
  /** See `CoordinatorLog.ageMs`. */
  readonly ageMs: number;
}

export type GroupState = 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' | 'Dead';

/** An assignment protocol that a member supports, with the member's metadata for it. */
export interface GroupProtocol {
  readonly name: string;
  readonly metadata: Uint8Array;
}

/** The stored state of a member. */
export interface MemberSnapshot {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: number;
  readonly sessionTimeoutMs: number;
  /** Metadata for the selected protocol. */
  readonly subscription: Uint8Array;
  readonly assignment: Uint8Array;
}

/** The stored state of a group, except its offsets. */
export interface GroupSnapshot {
  readonly protocolType: string;
  readonly generation: number;
  readonly protocol: string | null;
  readonly leader: string | null;
  /** Age-clock time at which the group entered its state; -1 if unknown. */
  readonly stateSinceMs: number;
  /** Empty for an empty group. */
  readonly members: readonly MemberSnapshot[];
}

export interface LeavingMember extends MemberIdentity {
  /** Whether another member reports that the process of this one has ended. */
  readonly hasEnded?: boolean;
}

/** What the timeline says of such a member. */
export const ENDED_TEXT = 'ended without leaving: a member on the same machine found that the process is gone';

/** The sender of a request. */
export interface MemberIdentity {
  /** Empty if the member has no id yet. */
  readonly memberId: string;
  /** `group.instance.id` of a static member (KIP-345). */
  readonly instanceId: string | null;
}

export interface JoinRequest extends MemberIdentity {
  /** Identifies the response, see {@link GroupEffect}. */
  readonly ticket: number;
  /** The id for a member without one. The caller generates it, since the group is pure. */
  readonly newMemberId: string;
  readonly clientId: string;
  readonly clientHost: string;
  readonly sessionTimeoutMs: number;
  readonly rebalanceTimeoutMs: number;
  readonly protocolType: string;
  /** Preferred protocol first. */
  readonly protocols: readonly GroupProtocol[];
  /**
   * The client joins again with the id from the first response (KIP-394), so that lost responses leave no members behind.
   */
  readonly canRetryWithId: boolean;
  /** The client supports answers that tell the leader to keep the current assignment. */
  readonly canSkipAssignment: boolean;
}

export interface JoinResponse {
  readonly error: ErrorCode | undefined;
  readonly generation: number;
  readonly protocolType: string | null;
  readonly protocol: string | null;
  readonly leader: string;
  readonly memberId: string;
  readonly skipAssignment: boolean;
  /** All members, for the leader only. */
  readonly members: readonly JoinedMember[];
}

export interface JoinedMember extends MemberIdentity {
  readonly metadata: Uint8Array;
}

export interface SyncRequest extends MemberIdentity {
  readonly ticket: number;
  readonly generation: number;
  /** Null if the client does not send it. */
  readonly protocolType: string | null;
  readonly protocol: string | null;
  /** Assignments by member id; only the leader sends them. */
  readonly assignments: ReadonlyMap<string, Uint8Array>;
}

export interface SyncResponse {
  readonly error: ErrorCode | undefined;
  readonly protocolType: string | null;
  readonly protocol: string | null;
  readonly assignment: Uint8Array;
}

/** An action that results from an event. Effects are carried out in order. */
export type GroupEffect =
  | { readonly kind: 'joined'; readonly ticket: number; readonly response: JoinResponse }
  | { readonly kind: 'synced'; readonly ticket: number; readonly response: SyncResponse }
  /** An event for the timeline. */
  | ({ readonly kind: 'rebalanced' } & Rebalance)
  /** The snapshot must be written. {@link Group.persisted} then gets the outcome. */
  | { readonly kind: 'persist'; readonly token: number; readonly snapshot: GroupSnapshot };

/** A step of a rebalance, and why it was taken. */
export interface Rebalance {
  readonly summary: string;
  readonly cause: string;
}

/** `member a`, `member a and 3 others`. */
export function membersText([first, ...others]: readonly string[]): string {
  return others.length === 0 ? `member ${first}` : `member ${first} and ${others.length} more`;
}

export const NO_BYTES: Uint8Array = new Uint8Array(0);

export function rejectedJoin(error: ErrorCode, memberId: string): JoinResponse {
  const nothing = { protocolType: null, protocol: null, leader: '', skipAssignment: false, members: [] };
  return { error, generation: -1, memberId, ...nothing };
}

export function rejectedSync(error: ErrorCode): SyncResponse {
  return { error, protocolType: null, protocol: null, assignment: NO_BYTES };
}
