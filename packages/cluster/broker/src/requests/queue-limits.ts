import type { RecordBatches } from '@moldau/records';
import type { Partition } from '../partitions/partition.ts';
import type { ProduceRejection } from './record-rules.ts';

/** The limits of declared queues, as a produce request meets them. */
export interface QueueLimits {
  /** Whether the leader must ask for a {@link rejection} before it appends these records. It rests on an upper bound. */
  mayReject(partition: Partition, records: RecordBatches): boolean;
  /** Measures the partition's queues, and returns why one takes no such records now. */
  rejection(partition: Partition, records: RecordBatches): Promise<ProduceRejection | undefined>;
}
