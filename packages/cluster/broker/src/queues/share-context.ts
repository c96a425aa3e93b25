import type { Ports, ProducerId, RecentlyUsed } from '@moldau/base';
import type { BrokerChannels, ShareStateClient } from '@moldau/coordinators';
import { allowsFoldedDelays, allowsJobs, type ShareGroupConfig } from '@moldau/metadata';
import type { ControllerAccess } from '../controller-link/controller-requests.ts';
import type { RequestContext } from '../requests/request-context.ts';
import type { DelayMemory } from './delay-memory.ts';
import type { MemberHoldings } from './member-holdings.ts';
import type { RateLimits } from './rate/rate-limits.ts';
import type { QueueStorage } from './retention/queue-storage.ts';
import type { ShareCounters } from './share-counters.ts';
import type { ShareRules } from './share-partition.ts';

/** Dependencies that all share partitions of a broker share. */
export interface ShareContext extends Pick<Ports, 'compression' | 'timers' | 'random'> {
  readonly requests: RequestContext;
  readonly states: ShareStateClient;
  readonly storage: QueueStorage;
  readonly channels: BrokerChannels;
  readonly controllers: ControllerAccess;
  /** @throws RequestError */
  readonly newProducerId: () => Promise<ProducerId>;
  readonly counters: ShareCounters;
  readonly holdings: MemberHoldings;
  readonly delayMemory: DelayMemory;
  readonly rates: RateLimits;
  /** The errors that workers have reported for records that wait for their dead letters. */
  readonly letterErrors: RecentlyUsed<string, string>;
}

/** Returns the rules in force for a group with these configs. */
export function shareRules({ requests }: ShareContext, config: ShareGroupConfig): ShareRules {
  const { features } = requests.image();
  const hasDeadLetters = config.deadLetterTopic !== '';
  return { ...config, hasDeadLetters, foldsDelays: allowsFoldedDelays(features), listsWaiting: allowsJobs(features) };
}

/** Returns the option `group` of `readBatch`. Below level 17 every group gets every record, as on older brokers. */
export function addressedGroup({ requests }: ShareContext, groupId: string): string | undefined {
  return allowsJobs(requests.image().features) ? groupId : undefined;
}
