/**
 * The interfaces through which this package uses the broker, without importing it. The broker's own classes implement
 * them.
 */
import type { LeaderEpoch, MetadataOffset, NodeId, Offset, PartitionId, TopicId, UnaryMethod } from '@moldau/base';
import type { EpochEntry, FoundByTimestamp, PartitionLog, ReadLimits, ReadResult } from '@moldau/log';
import type { PartitionState, TopicConfig } from '@moldau/metadata';
import type { StartAt } from '@moldau/proto';

/** The broker's replica of a partition. */
export interface Partition {
  readonly topic: string;
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  readonly state: PartitionState;
  readonly config: TopicConfig;
  /** The id under which the bucket has the topic's records; empty unless the topic is tiered. */
  readonly tierId: string;
  readonly log: PartitionLog;
  readonly history: History;
  readonly highWatermark: Offset;
  readonly lastStableOffset: Offset;
  /** A forced failover of a mirror may remove the records from this offset on, so compaction must not use them. */
  readonly markedOffset: Offset;
  /** The replica's role. Each leader epoch has a new object, so comparing them by identity detects a change. */
  readonly role: { readonly kind: 'idle' | 'leader' } | { readonly kind: 'follower'; readonly leader: NodeId };
  readonly leaderEpoch: LeaderEpoch;
  /** The state of the leadership; undefined unless this broker leads the partition. */
  readonly leader: PartitionLeader | undefined;
  /** Whether this replica was elected leader, but serves nobody until its log agrees with the copy in the bucket. */
  readonly isRecoveringFromBucket: boolean;
  /**
   * Whether a truncation or reset of the log is being written to disk. The log must not be changed until that write has
   * ended.
   */
  readonly isChanging: boolean;
  /** Set while the topic is being deleted. The partition then rejects batches. */
  closure: { readonly id: number } | undefined;
  /** Whether the broker leads, and has no sign that another leader may have been elected. */
  servesAsLeader(): boolean;
  /** Returns the offset from which running copies of the partition need its tombstones and markers. */
  tombstonesNeededFrom(): Offset;
  /** Empties the log and starts it at this offset. Resolves when that is durable. */
  startOver(at: Pick<StartAt, 'offset' | 'epochs' | 'producerState'>): Promise<void>;
  /** Drops the damaged records from the log. Resolves when that is durable. */
  dropDamage(): Promise<void>;
}

/** The broker's leadership of a partition during one leader epoch. */
export interface PartitionLeader {
  readonly hasMinIsr: boolean;
  /** Whether the high watermark has reached the first offset of this epoch. */
  readonly reachedEpochStart: boolean;
  /** Returns where the logs of the followers start. */
  reportedStarts(): { readonly brokerId: NodeId; readonly startOffset: Offset }[];
}

/** The records of a partition as clients see them: first those in the bucket, then those in the log. */
interface History {
  /** The records below this offset are deleted from the partition, so no disk needs them. */
  readonly deletedBelow: Offset;
  /** The offset from which the disk should have all records. See {@link OpenManifest.keepFrom}. */
  readonly keepFrom: Offset | undefined;
  /** Whether this replica is known to lack older records that its disk should keep. */
  readonly isShort: boolean;
  setManifest(manifest: OpenManifest | undefined): void;
  /**
   * Deletes the local records below this offset. Their copy in the bucket must just have been downloaded and checked.
   */
  evictBelow(offset: Offset): void;
}

/**
 * One committed state of a partition's copy in the bucket, through which the leader reads evicted records. The state
 * never changes; each commit gives the partition a new object.
 *
 * Every call has a deadline, and fails with a RequestError: CORRUPT_MESSAGE for damage, and another code if a later
 * call may succeed.
 */
export interface OpenManifest {
  /** The log start offset. */
  readonly start: Offset;
  /** The bucket has the batches below this offset. Equals `start` if it has none. */
  readonly end: Offset;
  /** First offset of the oldest transaction that is open at `end`, or else `end`. */
  readonly stableEnd: Offset;
  /** The bucket's copy is compacted below this offset. */
  readonly compactedEnd: Offset;
  /** Below this offset, the bucket's copy may lack values in favour of later ones. A running compaction raises it first. */
  readonly wholeFrom: Offset;
  /** One above the highest offset at which the bucket's copy lacks a tombstone or marker; 0 if none is known. */
  readonly purgeOffset: Offset;
  /** The same for tombstones and finished jobs. */
  readonly lossOffset: Offset;
  /** Size of the batches from `start` to `end`. */
  readonly bytes: number;
  readonly epochs: readonly EpochEntry[];
  /** Local records below this offset may be evicted. A batch begins there. It is 0 if nothing may be evicted. */
  readonly safeEnd: Offset;
  /** Number of offsets whose copy is known to be missing or damaged. */
  readonly damagedOffsets: () => number;
  /** Whether a declared queue keeps evicted records that have expired. */
  readonly holdsExpired: () => boolean;
  /**
   * The highest timestamp of the records that are only in the bucket, and the offset `end` below which those records
   * lie.
   */
  readonly evictedTimes?: { readonly end: Offset; readonly maxTimestamp: number } | undefined;
  /** A replica that starts above this offset lacks records that its disk should keep. Undefined while that is unknown. */
  readonly keepFrom: Offset | undefined;
  /** Whether the leader is known to have all records that its disk should keep, to within one extent. */
  readonly isWhole: boolean;
  /** If the leader is whole: the offset below which no disk needs records. It is at most the local start offset. */
  readonly expiredEnd: () => Offset;
  /**
   * The offset up to which the bucket's copy is compacted, according to the saved manifest; 0 while unknown. Local
   * compaction keeps the tombstones from there on.
   */
  readonly cleanableEnd: Offset;
  /**
   * Reads batches from the bucket. It returns at least one batch if there is one between `from` and `limits.end`. The
   * caller always sets `limits.minOneBatch`.
   */
  read(from: Offset, limits: ReadLimits): Promise<ReadResult & { readonly extentEnd?: Offset }>;
  offsetForTimestamp(timestampMs: number, from: Offset): Promise<FoundByTimestamp | undefined>;
  maxTimestamp(): Promise<number>;
  /** Estimates the time of the record at this offset without downloading records. Returns -1 if it is unknown. */
  timeAt(offset: Offset): Promise<number>;
  /**
   * Raises the log start offset to at least this one. Resolves after {@link History.setManifest} has received the new
   * manifest.
   */
  deleteBelow(offset: Offset): Promise<void>;
  /**
   * Resolves when the bucket has this log start offset, which must be committed already. Until then, a storage
   * coordinator that reloads its state would bring the deleted records back.
   */
  saveStart(offset: Offset): Promise<void>;
}

/** The broker's access to the active controller. */
export interface ControllerAccess {
  /** Requests a change of the metadata, and waits a limited time until this broker has applied it. @throws RequestError */
  changeMetadata<Request, Response extends { readonly metadataOffset: MetadataOffset }>(
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<Response>;
  /** Resolves with whether this broker's metadata has reached the offset in time. */
  awaitOffset(offset: MetadataOffset, timeoutMs: number): Promise<boolean>;
}
