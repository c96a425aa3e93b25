/** All that tiered storage needs of its broker. The broker's own classes fit these types. */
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
  /** Names the topic's records in the bucket; empty unless the topic is tiered. */
  readonly tierId: string;
  readonly log: PartitionLog;
  readonly history: History;
  readonly highWatermark: Offset;
  readonly lastStableOffset: Offset;
  /** Another object in each leader epoch. */
  readonly role: { readonly kind: 'idle' | 'leader' } | { readonly kind: 'follower'; readonly leader: NodeId };
  readonly leaderEpoch: LeaderEpoch;
  /** Undefined unless the broker leads the partition. */
  readonly leader: PartitionLeader | undefined;
  /** Whether this replica is elected, and stays idle until its log agrees with the bucket. */
  readonly isRecoveringFromBucket: boolean;
  /** Whether a truncation or reset is being written. The log must not be changed until it has ended. */
  readonly isChanging: boolean;
  /** Set while the topic is being deleted. The partition then rejects batches. */
  closure: { readonly id: number } | undefined;
  /** Whether the broker leads, and has no sign that another leader may have been elected. */
  servesAsLeader(): boolean;
  /** Empties the log and starts it at this offset. Durable when resolved. */
  startOver(at: Pick<StartAt, 'offset' | 'epochs' | 'producerState'>): Promise<void>;
  /** Drops the damaged records from the log. Durable when resolved. */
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
  /** No disk needs the records below this offset. */
  readonly deletedBelow: Offset;
  /** See {@link OpenManifest.keepFrom}. */
  readonly keepFrom: Offset | undefined;
  /** Whether this replica is known to lack records that its disk should keep. */
  readonly isShort: boolean;
  setManifest(manifest: OpenManifest | undefined): void;
  /** Deletes the local records below this offset. Their copy in the bucket must just have been read back. */
  evictBelow(offset: Offset): void;
}

/**
 * One committed state of the bucket's copy, as the leader has it. It never changes. Every call has a deadline, and fails
 * with a RequestError: CORRUPT_MESSAGE for damage, and any other code if a later call may succeed.
 */
export interface OpenManifest {
  /** The log start offset. */
  readonly start: Offset;
  /** The bucket has the batches below this offset. Equals `start` if it has none. */
  readonly end: Offset;
  /** First offset of the oldest transaction that is open at `end`, or else `end`. */
  readonly stableEnd: Offset;
  /** Size of the batches from `start` to `end`. */
  readonly bytes: number;
  readonly epochs: readonly EpochEntry[];
  /** Disks need no records below this offset, where a batch begins. 0 if they need all. */
  readonly safeEnd: Offset;
  /** Number of offsets whose copy is known to be missing or damaged. */
  readonly damagedOffsets: () => number;
  /** No record below `end` has a higher timestamp. */
  readonly evictedTimes?: { readonly end: Offset; readonly maxTimestamp: number } | undefined;
  /** A replica that starts above this offset lacks records that its disk should keep. Undefined while that is unknown. */
  readonly keepFrom: Offset | undefined;
  /** The leader is known to lack none. */
  readonly isWhole: boolean;
  /** The saved compacted end; 0 while unknown. */
  readonly cleanableEnd: Offset;
  /** Returns no batch only if none from `from` on ends at or below `limits.end`. `minOneBatch` is always set. */
  read(from: Offset, limits: ReadLimits): Promise<ReadResult & { readonly extentEnd?: Offset }>;
  offsetForTimestamp(timestampMs: number, from: Offset): Promise<FoundByTimestamp | undefined>;
  maxTimestamp(): Promise<number>;
  /** Returns about the time of the record at this offset, without a download of records; -1 if it is unknown. */
  timeAt(offset: Offset): Promise<number>;
  /** Commits a log start offset of at least this one. Resolves after {@link History.setManifest} has got it. */
  deleteBelow(offset: Offset): Promise<void>;
}

/** The way to the active controller. */
export interface ControllerAccess {
  /** Requests a change of the metadata, and waits a limited time until this broker has applied it. @throws RequestError */
  changeMetadata<Request, Response extends { readonly metadataOffset: MetadataOffset }>(
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<Response>;
  /** Resolves with whether this broker's metadata has reached the offset in time. */
  awaitOffset(offset: MetadataOffset, timeoutMs: number): Promise<boolean>;
}
