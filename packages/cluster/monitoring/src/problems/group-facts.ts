import type { GroupActivity } from '@moldau/coordinators';
import type { Position } from '../lag/lag-metrics.ts';
import type { CountedBacklog } from './backlog-counts.ts';
import type { Observation, Verdict } from './partition-progress.ts';

/** The state of a consumer group at one periodic check, from which its problems are found. */
export interface GroupFacts {
  readonly groupId: string;
  readonly nowMs: number;
  readonly wallMs: number;
  /** The group's `normal.wait.ms`: how long records may wait before that is a problem. */
  readonly normalMs: number;
  readonly activity: GroupActivity;
  readonly topics: ReadonlyMap<string, readonly WatchedPosition[]>;
  /** The group's rebalances that the timeline still has, the oldest first. */
  readonly rebalances: readonly { readonly timeMs: number; readonly cause: string }[];
  hasLeader(topic: string, partition: number): boolean;
  isMirrored(topic: string): boolean;
  /** -1: no limit by age. */
  readonly retentionMs: (topic: string) => number;
}

/** The offset of a group in one partition, with its lag. */
export interface WatchedPosition extends Position {
  /**
   * Whether the group has no committed offset in this partition. `offset` is then where the log ended when the broker
   * first saw the partition assigned to a member.
   */
  readonly isAssumed?: boolean;
  /**
   * The records that wait after the group's offset, as the partition's leader has counted them. Set only for a group
   * that may be late, and only if the leader has answered.
   */
  readonly backlog?: CountedBacklog | undefined;
}

/** A partition in which records wait too long. */
export interface Late {
  readonly topic: string;
  readonly position: WatchedPosition;
  readonly seen: Observation;
  readonly verdict: Extract<Verdict, { forMs: number }>;
}
