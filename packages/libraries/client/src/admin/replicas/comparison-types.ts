/** The result of `Admin.compareReplicas`. */
export interface ReplicaComparison {
  readonly topic: string;
  readonly partition: number;
  /**
   * - `same`: the copies agree from `startOffset` to `endOffset`.
   * - `unknown`: no difference was found, but a replica or the bucket could not be read.
   * - `evicted`: all records are only in the bucket, so there is nothing to compare.
   */
  readonly result: 'same' | 'different' | 'unknown' | 'evicted';
  /** The brokers whose replicas were compared. Those in one group agree with each other. */
  readonly groups: readonly (readonly number[])[];
  /** The replicas that were not compared. */
  readonly unknown: readonly {
    readonly brokerId: number;
    readonly reason: string;
    /** Whether the broker is replacing its replica with a new copy. */
    readonly isCopying: boolean;
  }[];
  /** Null unless the partition is tiered, and the bucket could be read. */
  readonly bucket: BucketComparison | null;
  /** Why the bucket's copy of a tiered partition was not compared; otherwise null. */
  readonly bucketUnknown: string | null;
  /**
   * The compared offsets, up to the last stable offset. They begin at the highest log start of the replicas, or at the
   * lowest one if the bucket was compared.
   */
  readonly startOffset: bigint;
  readonly endOffset: bigint;
  readonly differenceCount: number;
  /** Up to ten of the differences. */
  readonly examples: readonly ReplicaDifference[];
}

/** What a comparison has found about the bucket's copy of a partition. */
export interface BucketComparison {
  /** The offsets from here to `onlyEndOffset` are only in the bucket. They have one copy, and were not compared. */
  readonly startOffset: bigint;
  readonly onlyEndOffset: bigint;
  /** The offsets from `onlyEndOffset` to here were compared with the replicas that have them. */
  readonly endOffset: bigint;
  /** The brokers whose replicas differ from the bucket. */
  readonly differing: readonly number[];
}

/** Something that a consumer with `read_committed` gets from one replica, and not from another. */
export interface ReplicaDifference {
  /**
   * - `key`: the last value of a key in a compacted topic; in a history, any value since the key's last tombstone.
   * - `record`: the record at one offset.
   * - `open-transaction`: a transaction that has ended on other replicas. Consumers cannot read beyond its start.
   */
  readonly kind: 'key' | 'record' | 'open-transaction';
  /** The first 256 bytes of the key; null if there is none, or if the record has been removed since. */
  readonly key: Uint8Array | null;
  readonly replicas: readonly {
    /** Null for the bucket. */
    readonly brokerId: number | null;
    /** Of the record or the open transaction; null if this replica has none. */
    readonly offset: bigint | null;
    /** Tells different records at the same offset apart; null without a record. */
    readonly checksum: number | null;
  }[];
}
