import type { ProducerId } from '@moldau/base';
import type { CoordinatorLogPorts } from '../coordinator/coordinator-log.ts';
import type { MarkerSender } from './marker-sender.ts';
import type { TransactionCounters } from './transaction-counters.ts';
import type { TransactionSettings } from './transaction-settings.ts';
import type { TransactionShard } from './transaction-shard.ts';

/** Dependencies that all transactions of a broker share. */
export interface TransactionContext extends CoordinatorLogPorts {
  readonly settings: TransactionSettings;
  readonly counters: TransactionCounters;
  readonly markers: MarkerSender;
  /** Returns an unused producer id. @throws RequestError when there is none now */
  readonly newProducerId: () => Promise<ProducerId>;
  /** Whether this broker may coordinate another transactional id. */
  readonly hasRoom: () => boolean;
  /** Called when this broker no longer leads the partition of the shard. */
  readonly ended: (shard: TransactionShard) => void;
}
