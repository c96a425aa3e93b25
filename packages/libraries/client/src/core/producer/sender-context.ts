import type { BrokerCalls } from '../cluster/broker-calls.ts';
import type { ClusterMetadata } from '../cluster/cluster-metadata.ts';
import type { Standby } from '../cluster/standby.ts';
import type { ClientPorts } from '../ports/ports.ts';
import type { DeliveryClock } from './delivery-clock.ts';
import type { PartitionQueue } from './partition-queue.ts';
import type { ProducerIdentity } from './producer-batch.ts';
import type { ProducerLimits } from './producer-options.ts';
import type { SequencePool } from './sequence-pool.ts';
import type { StreamPool } from './stream-pool.ts';

/** Identity and partitions of the open transaction. */
export interface SenderTransactions {
  readonly transactionalId: string;
  readonly identity: ProducerIdentity | undefined;
  /** Whether records for the partition can be sent now. Otherwise `Sender.drainSoon` is called when they can. */
  mayWrite(topicId: string, partition: number): boolean;
}

/** What a client lends to its producers while they are busy. */
export interface SenderPools {
  readonly streams: StreamPool;
  readonly sequences: SequencePool;
}

/** Objects that the sender shares with the rest of its client. */
export interface SenderContext {
  readonly ports: ClientPorts;
  readonly pools: SenderPools;
  readonly calls: BrokerCalls;
  readonly metadata: ClusterMetadata;
  readonly standby?: Standby | undefined;
  readonly limits: ProducerLimits;
  /** The clock of the batches' deadlines. */
  readonly deliveryClock: DeliveryClock;
  /** Transactions that the records belong to; undefined without a transactional id. */
  readonly transactions: SenderTransactions | undefined;
  readonly onIdle: () => void;
}

/** What the parts of a sender share. */
export interface SenderParts {
  readonly context: SenderContext;
  /** Queues that contain batches. */
  readonly busy: ReadonlySet<PartitionQueue>;
  readonly drainSoon: () => void;
}
