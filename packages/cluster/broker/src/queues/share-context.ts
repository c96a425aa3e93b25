import type { Ports, ProducerId, RecentlyUsed } from '@moldau/base';
import type { BrokerChannels, ShareStateClient } from '@moldau/coordinators';
import { allowsFoldedDelays, type ShareGroupConfig } from '@moldau/metadata';
import type { ControllerAccess } from '../controller-link/controller-requests.ts';
import type { RequestContext } from '../requests/request-context.ts';
import type { DelayMemory } from './delay-memory.ts';
import type { MemberHoldings } from './member-holdings.ts';
import type { ShareCounters } from './share-counters.ts';
import type { ShareRules } from './share-partition.ts';

/** Dependencies that all share partitions of a broker share. */
export interface ShareContext extends Pick<Ports, 'compression' | 'timers' | 'random'> {
  readonly requests: RequestContext;
  readonly states: ShareStateClient;
  readonly channels: BrokerChannels;
  readonly controllers: ControllerAccess;
  /** @throws RequestError */
  readonly newProducerId: () => Promise<ProducerId>;
  readonly counters: ShareCounters;
  readonly holdings: MemberHoldings;
  readonly delayMemory: DelayMemory;
  /** The errors that workers have reported for records that wait for their dead letters. */
  readonly letterErrors: RecentlyUsed<string, string>;
}

/** Returns the rules in force for a group with these configs. */
export function shareRules({ requests }: ShareContext, config: ShareGroupConfig): ShareRules {
  const foldsDelays = allowsFoldedDelays(requests.image().features);
  return { ...config, hasDeadLetters: config.deadLetterTopic !== '', foldsDelays };
}
