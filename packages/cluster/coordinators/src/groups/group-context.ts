import type { CoordinatorLogPorts } from '../coordinator/coordinator-log.ts';
import type { GroupCounters } from './group-counters.ts';
import type { GroupSettings } from './group-settings.ts';
import type { GroupShard } from './group-shard.ts';
import type { Rebalance } from './group-types.ts';
import type { MemberTimes } from './modern/member-times.ts';
import type { ModernGroupType } from './modern/modern-records.ts';
import type { TopicPatterns } from './modern/topic-patterns.ts';

/** Dependencies that all groups of a broker share. */
export interface GroupContext extends CoordinatorLogPorts {
  readonly settings: GroupSettings;
  readonly timesOf: (type: ModernGroupType, groupId: string) => MemberTimes;
  readonly counters: GroupCounters;
  /** For the time line. */
  readonly events: { rebalanced(groupId: string, rebalance: Rebalance): void };
  readonly patterns: TopicPatterns;
  /** Whether this broker may coordinate another group. */
  readonly hasRoom: () => boolean;
  /** Called when this broker no longer leads the partition of the shard. */
  readonly ended: (shard: GroupShard) => void;
}
