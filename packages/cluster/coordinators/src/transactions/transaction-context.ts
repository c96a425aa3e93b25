import type { ProducerId } from '@moldau/base';
import type { Budget } from '../runtime/budget.ts';
import type { CoordinatorPorts } from '../runtime/coordinator-log.ts';
import type { Hold } from '../runtime/hold.ts';
import type { MarkerSender } from './marker-sender.ts';
import type { TransactionCounters } from './transaction-counters.ts';
import type { TransactionSettings } from './transaction-settings.ts';

/** Dependencies that all transactions of a broker share. */
export interface TransactionContext extends CoordinatorPorts {
  readonly settings: TransactionSettings;
  readonly budget: Budget;
  readonly counters: TransactionCounters;
  readonly hold: Hold;
  readonly markers: MarkerSender;
  /** Returns an unused producer id. @throws RequestError when there is none now */
  readonly newProducerId: () => Promise<ProducerId>;
  /** Whether this broker may coordinate another transactional id. */
  readonly hasRoom: () => boolean;
}
