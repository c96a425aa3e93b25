import type { GroupActivity } from '@moldau/coordinators';
import type { Position } from '../lag/lag-metrics.ts';
import type { CountedBacklog } from './backlog-counts.ts';
import type { Sighting, Verdict } from './partition-progress.ts';

/** A group in one step. */
export interface GroupFacts {
  readonly groupId: string;
  readonly nowMs: number;
  readonly wallMs: number;
  readonly normalMs: number;
  readonly activity: GroupActivity;
  readonly topics: ReadonlyMap<string, readonly WatchedPosition[]>;
  /** Those that the timeline has, the oldest first. */
  readonly rebalances: readonly { readonly timeMs: number; readonly cause: string }[];
  hasLeader(topic: string, partition: number): boolean;
  isMirrored(topic: string): boolean;
}

export interface WatchedPosition extends Position {
  /** The group has committed nothing. The offset is where the log ended when the broker first saw a member hold it. */
  readonly isAssumed?: boolean;
  /** Only where the rules have asked for it, and the leader has answered. */
  readonly backlog?: CountedBacklog | undefined;
}

/** A partition in which records wait too long. */
export interface Late {
  readonly topic: string;
  readonly position: WatchedPosition;
  readonly seen: Sighting;
  readonly verdict: Extract<Verdict, { forMs: number }>;
}
