import type { PartitionName } from '../../base/partition-name.ts';
import type { OffsetReset } from '../fetch/start-position.ts';
import type { AssignorName } from './assignor.ts';
import type { CustomAssignor } from './custom-assignor.ts';

/** Callbacks for changes of a group member's partitions. An error that they throw ends the loop over the consumer. */
export interface RebalanceListener {
  /** Called with new partitions, before their first record is delivered. May call `seek`. */
  onAssigned?(partitions: readonly PartitionName[]): void | Promise<void>;
  /** Called before partitions move to another member. The last opportunity to commit for them. */
  onRevoked?(partitions: readonly PartitionName[]): void | Promise<void>;
  /** Called with partitions that another member may already read. Nothing can be committed for them. */
  onLost?(partitions: readonly PartitionName[]): void | Promise<void>;
}

/**
 * A member assigns the partitions of a group with `classic`, and the coordinator does with `consumer` (KIP-848).
 * Then only the members whose partitions change take part in a rebalance.
 */
export type GroupProtocolName = 'classic' | 'consumer';

/** Options of a group member. */
export interface MembershipOptions {
  /** Name of the group. Its members share the partitions and continue at the committed offsets. */
  readonly group: string;
  /**
   * Names of the topics, or a pattern or test for the names of all topics except internal ones (`__...`). Topics that
   * are created later are read too.
   */
  readonly topics: readonly string[] | RegExp | ((topic: string) => boolean);
  /**
   * Default `classic`. `consumer` needs Moldau or Kafka 4. The assignor and the times of
   * sessions and heartbeats are then settings of the brokers. A group changes its protocol when its members restart one
   * after the other.
   */
  readonly groupProtocol?: GroupProtocolName;
  /**
   * Where the group begins in a topic in which it has no offset. Default `earliest`, so that it skips no records. The
   * start is committed, also without `autoCommit`. Partitions that are added later are read from their start.
   */
  readonly autoOffsetReset?: OffsetReset;
  /**
   * Assignors that this member supports, the preferred one first. All members must have one in common. Default
   * `['cooperative-sticky']`, with which partitions that do not move are read during a rebalance. `range` is added
   * automatically in a group whose members do not support it, such as librdkafka's by default. If the list contains
   * `range`, all members give up all partitions in each rebalance, as in Kafka (KIP-429). So a group changes its
   * assignor with two rolling restarts.
   */
  readonly assignors?: readonly (AssignorName | CustomAssignor)[];
  /**
   * Permanent name of this member (KIP-345). After a restart within the session timeout it gets the same partitions
   * without a rebalance. Two members must not use the same name at the same time: the older one ends with
   * FENCED_INSTANCE_ID.
   */
  readonly instanceId?: string;
  /** Whether `close()` leaves the group, so that the partitions move at once. Default: only without `instanceId`. */
  readonly leavesOnClose?: true;
  /**
   * Whether to commit processed records every {@link autoCommitIntervalMs}, before partitions are given up, and in
   * `close()`. Records count as processed when the loop requests the next ones. Default true. Without it, the offsets
   * still move past markers, and aborted or skipped records.
   */
  readonly autoCommit?: boolean;
  /** In ms, at least 1; default 5,000. */
  readonly autoCommitIntervalMs?: number;
  /**
   * Time without a heartbeat after which the group removes the member, in ms. The broker allows 6,000 to 1,800,000.
   * Default 45,000.
   */
  readonly sessionTimeoutMs?: number;
  /** Time between heartbeats, in ms; at most a third of the session timeout. Default 3,000. */
  readonly heartbeatIntervalMs?: number;
  /**
   * Maximum time between two requests of the loop for records, in ms; default 300,000. After it, other members get the
   * partitions until the loop requests records again. A rebalance waits this long for the loop to finish its current
   * records.
   */
  readonly maxPollIntervalMs?: number;
  /** Time between checks for new, grown and deleted topics, in ms; default 30,000. */
  readonly metadataMaxAgeMs?: number;
  readonly listener?: RebalanceListener;
}
