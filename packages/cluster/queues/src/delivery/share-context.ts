import type { Offset } from '@moldau/base';
import type { SharePartitionKey } from '@moldau/coordinators';
import type { ShareGroupConfig } from '@moldau/metadata';
import type { Partition, TurnTask } from '../broker-view.ts';
import type { DeadLetterContext } from '../dead-letters/dead-letter-producer.ts';
import type { DelayMemory } from '../delays/delay-memory.ts';
import type { RateLimits } from '../rate/rate-limits.ts';
import type { ShareNow } from '../state/record-locks.ts';
import type { ShareRules } from '../state/share-partition.ts';
import type { MemberHoldings } from './member-holdings.ts';
import type { ShareCounters } from './share-counters.ts';

/** Dependencies that all share partitions of a broker share. */
export interface ShareContext extends DeadLetterContext {
  readonly counters: ShareCounters;
  readonly holdings: MemberHoldings;
  readonly delayMemory: DelayMemory;
  readonly rates: RateLimits;
  /**
   * By the role of a partition: the offset below which jobs may have started and been handed back, which their delivery
   * counts do not show. It outlasts a share partition, which ends when its members have left.
   */
  readonly handedBackEnds: WeakMap<object, Offset>;
  /** By the role of a partition: the groups whose members have had their time for claims. */
  readonly claimsAwaited: WeakMap<object, Set<string>>;
}

/** A share partition on its leader, as its parts see it. In its turn it serves requests and stores changes. */
export interface ShareOwner extends TurnTask {
  readonly key: SharePartitionKey;
  readonly partition: Partition;
  readonly config: ShareGroupConfig;
  readonly hasEnded: boolean;
}

/** Returns the rules in force for a group with these configs in a partition. */
export function shareRules({ config, partition }: Pick<ShareOwner, 'config' | 'partition'>): ShareRules {
  const hasDeadLetters = config.deadLetterTopic !== '';
  return {
    ...config,
    hasDeadLetters,
    isCompacted: partition.config.isCompacted,
  };
}

/** Reads both clocks. */
export function shareNow({ broker: { clock } }: ShareContext): ShareNow {
  return { ms: clock.nowMs(), wallMs: clock.wallMs() };
}
