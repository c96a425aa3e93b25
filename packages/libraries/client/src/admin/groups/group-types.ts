import type { MoldauError } from '../../core/base/errors.ts';
import type { PartitionName } from '../../core/base/partition-name.ts';
import type { ExpectedGroupOffset } from '../calls/admin-types.ts';

/**
 * State of a group. `Empty`: it has no members, and its committed offsets are kept. `Stable`: each member reads its
 * partitions. `Reconciling`: the coordinator assigns the partitions, and some are moving from one member to another.
 */
export type GroupState =
  'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Reconciling' | 'Stable' | 'Dead' | 'Unknown';

export interface GroupListing {
  readonly groupId: string;
  /** `consumer`; empty for committed offsets without a group. */
  readonly protocolType: string;
  readonly state: GroupState;
}

export interface GroupMemberDescription {
  readonly memberId: string;
  /** Empty if it is not a static member. */
  readonly instanceId: string;
  readonly clientId: string;
  readonly host: string;
  /** Empty while the group is not stable, and for groups that are not of consumers. */
  readonly topics: readonly string[];
  readonly assignment: readonly PartitionName[];
}

/** Progress of a group in one partition. */
export interface GroupLag extends PartitionName {
  /** Next offset to read; undefined if nothing is committed. */
  readonly committedOffset: bigint | undefined;
  readonly metadata: string;
  /** undefined if the partition does not exist, or if its leader did not answer. */
  readonly endOffset: bigint | undefined;
  /**
   * Number of offsets after the committed one; undefined if either offset is unknown. With the option `lagSeconds` it
   * is 0 if only markers of transactions and aborted records follow.
   */
  readonly lag: bigint | undefined;
  /**
   * Age of the next record to read, 0 without lag. Only with the option `lagSeconds`. Missing if it is unknown, as
   * always with the Kafka protocol.
   */
  readonly lagSeconds?: number;
  /**
   * Committed records that wait, without markers of transactions, aborted records and the gaps of compaction. It is only an
   * upper bound if the count would need a long read, and with the Kafka protocol. Only with the option `lagRecords`.
   */
  readonly lagRecords?: { readonly count: bigint; readonly isExact: boolean };
  /** Member that reads the partition; empty if there is none. */
  readonly memberId: string;
}

export interface GroupDescription extends GroupListing {
  readonly coordinatorId: number;
  /** Name of the assignor; empty while the group is not stable. */
  readonly protocol: string;
  readonly generation: number;
  readonly members: readonly GroupMemberDescription[];
  /** Partitions that are committed or assigned. */
  readonly partitions: readonly GroupLag[];
}

/** Several groups, sorted. */
export interface GroupDescriptions {
  readonly groups: readonly GroupDescription[];
  /** Share groups, and groups that do not exist, that the caller may not describe, or whose coordinator did not answer. */
  readonly failures: readonly {
    readonly groupId: string;
    /** undefined if no broker lists the group. */
    readonly listing: GroupListing | undefined;
    readonly error: MoldauError;
  }[];
}

/** New committed offset of a group. */
export interface GroupOffset extends PartitionName, ExpectedGroupOffset {
  /** The next offset to read. */
  readonly offset: bigint;
  /** Default empty. */
  readonly metadata?: string | undefined;
}
