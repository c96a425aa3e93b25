import type { Happening } from '@moldau/metadata';
import type { Budget } from '../runtime/budget.ts';
import type { CoordinatorPorts } from '../runtime/coordinator-log.ts';
import type { GroupCounters } from './group-counters.ts';
import type { GroupSettings } from './group-settings.ts';
import type { Rebalance } from './group-types.ts';
import type { MemberTimes } from './modern/member-times.ts';
import type { ModernGroupType } from './modern/modern-records.ts';
import type { TopicPatterns } from './modern/topic-patterns.ts';

/** Dependencies that all groups of a broker share. */
export interface GroupContext extends CoordinatorPorts {
  readonly settings: GroupSettings;
  readonly timesOf: (type: ModernGroupType, groupId: string) => MemberTimes;
  readonly budgets: Readonly<Record<'offsets' | 'groups', Budget>>;
  readonly counters: GroupCounters;
  /** Records events on the timeline. */
  readonly events: {
    rebalanced(groupId: string, rebalance: Rebalance): void;
    evicted(groupId: string, texts: Pick<Happening, 'summary' | 'cause'>): void;
  };
  readonly patterns: TopicPatterns;
  /** Whether this broker may coordinate another group. */
  readonly hasRoom: () => boolean;
}
