import type { PartitionName } from '../../base/partition-name.ts';
import type { Assignor, MemberView, PartitionCounts } from './assignor.ts';

/** Group member with the user data of its subscription, as the leader of the group sees it. */
export interface Subscriber extends MemberView {
  readonly userData: Uint8Array | null;
}

/** What the leader assigns to one member. */
export interface MemberShare {
  readonly partitions: readonly PartitionName[];
  readonly userData: Uint8Array | null;
}

/** The share that this member has received in a generation. */
export interface ReceivedShare extends MemberShare {
  readonly generation: number;
  readonly memberId: string;
  readonly isLeader: boolean;
}

/**
 * An assignor of the application, for the classic protocol. An error that one of its functions throws ends the loop
 * over the consumer. After a retriable `MoldauError` the member joins again instead.
 */
export interface CustomAssignor {
  /** All members of a group need an assignor of the same name. */
  readonly name: string;
  /**
   * Whether members keep their partitions during a rebalance. `assign` must then give no partition to a member while
   * another one owns it. The owner gives it up and joins again, and the next generation can assign it (KIP-429).
   */
  readonly isCooperative: boolean;
  /**
   * Returns the user data of the subscription. Called before each join, with the last generation of the member: -1 if it
   * is new, or if the group has removed it.
   */
  userData(generation: number): Uint8Array | null;
  /** Returns the shares by member id. Called on the leader only. A member that is missing gets nothing. */
  assign(
    members: readonly Subscriber[],
    counts: PartitionCounts,
  ): ReadonlyMap<string, MemberShare> | Promise<ReadonlyMap<string, MemberShare>>;
  /** Called on each member in each generation, also if nothing has changed, before the callbacks of `listener`. */
  onAssignment?(share: ReceivedShare): void;
}

/** Returns a built-in assignor in the general form. Its assignments have no user data. */
export function asCustom(assignor: Assignor): CustomAssignor {
  return {
    ...assignor,
    assign: (members, counts) =>
      new Map([...assignor.assign(members, counts)].map(([id, partitions]) => [id, { partitions, userData: null }])),
  };
}
