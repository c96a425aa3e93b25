import type { GroupActivity } from '@moldau/coordinators';
import type { Position } from '../lag/lag-metrics.ts';
import type { CountedBacklog } from './backlog-counts.ts';
import type { Observation, Verdict } from './partition-progress.ts';

/** What the rules know about a consumer group in one step of the series. */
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
}

/** The offset of a group in one partition, with its lag. */
export interface WatchedPosition extends Position {
  /**
   * Whether the group has committed nothing here. The offset is then the end of the log when the broker first saw the
   * partition assigned.
   */
  readonly isAssumed?: boolean;
  /**
   * The counted records after the offset. Set only if the rules have asked for a count, and the leader has answered.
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
