import type { Checksum, Clock, Logger, NodeId, PartitionId, Timers, TopicId } from '@moldau/base';
import type { TransactionPartitions } from '@moldau/coordinators';
import type { Keys } from '@moldau/keys';
import type { ClusterImage } from '@moldau/metadata';
import type { CountsByName } from '@moldau/monitoring';
import type { Queues } from '@moldau/queues';
import type { ReadBudgets } from '../partitions/disk-reads.ts';
import type { Partition } from '../partitions/partition.ts';
import type { PeerSilence } from '../partitions/peer-silence.ts';
import type { Turn } from '../turn.ts';
import type { BatchPreparation } from './produce/batch-preparation.ts';
import type { SchemaValidation } from './produce/schema-validation.ts';
import type { TransactionStarts } from './transactions/transaction-starts.ts';

/** Maximum number of items in one message of a stream, since each may need a response. No client needs more at once. */
export const ITEMS_PER_MESSAGE_MAX = 100_000;

/** Dependencies that the handlers of client requests share. */
export interface RequestContext extends ReadBudgets {
  readonly nodeId: NodeId;
  /** The settings from the broker's configuration file, see BrokerConfig. */
  readonly givenConfigs: ReadonlyMap<string, string>;
  readonly clock: Clock;
  readonly checksum: Checksum;
  readonly logger: Logger;
  readonly turn: Turn;
  readonly timers: Timers;
  /** Appended records by client id. */
  readonly produced: CountsByName;
  /** The parts of the queues that take part in the admission of batches. They are created after this context. */
  readonly queues: () => Pick<Queues, 'storage' | 'deduplication'>;
  /** Created after this context too. */
  readonly keys: () => Keys;
  readonly preparation: BatchPreparation;
  readonly validation: SchemaValidation;
  readonly starts: TransactionStarts;
  readonly image: () => ClusterImage;
  /** Whether the metadata was updated in this run of the broker. The stored metadata may be older than a topic. */
  readonly isCurrent: () => boolean;
  readonly isStopping: () => boolean;
  readonly peerSilence: PeerSilence;
  readonly partition: (topicId: TopicId, partition: PartitionId) => Partition | undefined;
  readonly transactionPartitions: TransactionPartitions;
  /** Stops the process after a bug. */
  readonly stopProcess: (reason: unknown) => void;
}
