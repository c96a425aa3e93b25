import type { SilentNode } from './timeline-types.ts';

/** Counts that only grow while a broker runs. A rate is the difference of two of them, divided by their distance in time. */
export interface TrafficCounts {
  /** Bytes of batches from producers. */
  readonly bytesIn: number;
  /** Bytes of batches to consumers. */
  readonly bytesOut: number;
  readonly recordsIn: number;
  /** Offsets that the batches to consumers span. That includes markers of transactions and gaps from compaction. */
  readonly recordsOut: number;
}

export interface TopicTraffic extends TrafficCounts {
  readonly topic: string;
}

/** The traffic of one broker. Its counts are the sums over `topics`, so they fall when a topic leaves the broker. */
export interface BrokerTraffic extends TrafficCounts {
  readonly brokerId: number;
  /** Unix ms at which the counts began. If it has changed, the broker has restarted. */
  readonly startedMs: number;
  /** Unix ms at which the broker read the counts. */
  readonly timeMs: number;
  /** Bytes from leaders and to followers; 0 if the caller may not describe the cluster. */
  readonly replicationBytesIn: number;
  readonly replicationBytesOut: number;
  /** The topics with a replica on the broker that the caller may describe. */
  readonly topics: readonly TopicTraffic[];
}

export interface ClusterTraffic {
  readonly brokers: readonly BrokerTraffic[];
  readonly unanswered: readonly SilentNode[];
}

export interface PartitionUsage {
  readonly partition: number;
  /** Both offsets are undefined if the partition has no leader, or if that did not answer. */
  readonly startOffset: bigint | undefined;
  /** The high watermark. */
  readonly endOffset: bigint | undefined;
  /**
   * Only with the option `withRecords`; missing if unknown. Markers of transactions are no records. The count is only an upper
   * bound on Kafka, with aborted transactions, and for a large log that its broker has found at its start or has compacted.
   */
  readonly records?: { readonly count: bigint; readonly isExact: boolean };
  /** Size of the leader's replica, or else of the largest; undefined if no size is known. */
  readonly sizeBytes: number | undefined;
  /** The replicas whose size is known. Sizes need the right to describe the cluster. */
  readonly replicas: readonly { readonly brokerId: number; readonly sizeBytes: number }[];
}

export interface TopicUsage {
  readonly name: string;
  readonly partitions: readonly PartitionUsage[];
}

/** Where the records of a tiered partition are. */
export interface PartitionStorage {
  readonly partition: number;
  readonly startOffset: bigint;
  /** Earlier records are only in the bucket. */
  readonly localStartOffset: bigint;
  /** Records from here on are only on the disks. */
  readonly uploadedEndOffset: bigint;
  /** The high watermark. */
  readonly endOffset: bigint;
  /** Size of the batches in the bucket, without objects that wait for their deletion. */
  readonly bucketBytes: number;
  /** Size of the leader's replica. */
  readonly localBytes: number;
  /** Number of offsets whose copy in the bucket is known to be missing or damaged. */
  readonly damagedOffsets: number;
  /** The leader, and the followers that have reported to it. */
  readonly replicas: readonly {
    readonly brokerId: number;
    readonly localStartOffset: bigint;
    /** It lacks older records that its disk should keep, and downloads them. */
    readonly isShort: boolean;
  }[];
}

export interface TopicStorage {
  readonly name: string;
  readonly partitions: readonly PartitionStorage[];
  /** Missing in `partitions`: their leader did not answer, or does not know yet what the bucket has. */
  readonly unknownPartitions: readonly number[];
  /** What the disks have of the unknown partitions whose leader has answered. Missing if there are none. */
  readonly diskOnlyPartitions?: readonly Pick<
    PartitionStorage,
    'partition' | 'localStartOffset' | 'endOffset' | 'replicas'
  >[];
  /** Time for which it can come back after a deletion. */
  readonly undeleteMs: number;
}

export interface StorageDescription {
  /** Bucket and prefix; empty if the cluster cannot tier topics. */
  readonly location: string;
  /** The cluster's folder below `location`; empty until a topic is tiered. */
  readonly storeId: string;
  /** The tiered topics, sorted. */
  readonly topics: readonly TopicStorage[];
}
