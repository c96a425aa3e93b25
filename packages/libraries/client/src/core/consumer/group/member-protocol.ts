import { type AbortSignalLike, type ErrorCode, errorCodeFromNumber, NO_ERROR } from '@moldau/base';
import type { GroupHeartbeatRequest } from '@moldau/proto';
import type { PartitionName } from '../../base/partition-name.ts';
import type { ClientParts } from '../../cluster/client-parts.ts';
import type { Coordinator } from '../../cluster/coordinator/coordinator.ts';
import type { MemberEffect, MemberState } from './group-member.ts';
import type { ClientGroupSettings } from './group-settings.ts';
import type { SubscribedTopics } from './subscribed-topics.ts';

/** State machine of a group member. */
export interface Member {
  readonly state: MemberState;
  readonly memberId: string;
  /** -1 if the member belongs to none. */
  readonly generation: number;
  readonly owned: readonly PartitionName[];
  /** Whether no other generation of this member is known to begin. */
  readonly isSettled: boolean;
  /** Time at which `tick` must be called. */
  readonly dueMs: number;
  start(nowMs: number): readonly MemberEffect[];
  /** Handles an error from the response to a commit in this generation. */
  heard(error: ErrorCode | undefined, generation: number, nowMs: number): readonly MemberEffect[];
  /** Must be called when the last change is done. */
  changed(nowMs: number): readonly MemberEffect[];
  /** Leaves the group because the application has not requested records for too long. */
  stall(nowMs: number): readonly MemberEffect[];
  /** Gives up all partitions, then leaves the group. Must be called once. */
  close(nowMs: number): readonly MemberEffect[];
  tick(nowMs: number): readonly MemberEffect[];
}

/** An effect that is a request to the coordinator. */
export type MemberRequest = Exclude<MemberEffect, { readonly kind: 'change' | 'fail' }>;

/** A member with the requests of its protocol. */
export interface MemberProtocol {
  readonly member: Member;
  /** Whether the coordinator has answered once. */
  readonly hasJoined: boolean;
  /** Sends the request, and returns the effects of its response. @throws MoldauError */
  send(request: MemberRequest): Promise<readonly MemberEffect[]>;
  /** Removes this member, also a static one, from the cluster that the client has just left. @throws MoldauError */
  leaveOldCluster(address: string): Promise<void>;
  /** Leaves as a stalled member does. The next join has a new member id. */
  replaceMember(): readonly MemberEffect[];
  /** Must be called while the member is stable, when topics may have changed. */
  topicsChanged(): readonly MemberEffect[];
}

/** Objects that protocols need. */
export interface ProtocolParts {
  readonly source: ClientParts;
  readonly settings: ClientGroupSettings;
  readonly coordinator: Coordinator;
  readonly topics: SubscribedTopics;
  /** Returns what a heartbeat tells the diagnosis. Called once for each. */
  readonly report?: () => Pick<GroupHeartbeatRequest, 'stuckAt' | 'timeSpent'>;
  /** Ends all requests. */
  readonly signal: AbortSignalLike;
}

/** Time for the request to leave the group. Without it, the coordinator removes the member at the end of its session. */
export const LEAVE_TIMEOUT_MS = 2_000;

export function codeOf({ errorCode }: { readonly errorCode: number }): number {
  return errorCode;
}

export function errorOf(code: number): ErrorCode | undefined {
  return code === NO_ERROR ? undefined : errorCodeFromNumber(code);
}
