import { DAY_MS } from '@moldau/base';

/** Log configuration of a topic. It applies to each of the topic's logs. */
export interface LogConfig {
  /**
   * When appends are flushed. `flushed`: at the end of the turn of the event loop in which they were made.
   * `replicated`: after 1 MiB or 100 ms, as with Kafka's flush settings. The broker, not the log, decides whether an
   * acknowledgement waits for the flush.
   */
  readonly durability: 'flushed' | 'replicated';
  /**
   * Maximum size of a segment in bytes. A new segment begins before it is exceeded. Default 1 GiB; at most 2^32 - 1.
   */
  readonly segmentBytesMax: number;
  /** Age at which a new segment is rolled, counted from the segment's first append. Default 7 days. */
  readonly segmentMsMax: number;
  /** Age of a segment's newest record (`record-age.ts`) above which the segment is deleted; -1: unlimited. Default 7 days. */
  readonly retentionMs: number;
  /**
   * Retention deletes the oldest segments while the remaining ones hold at least this many bytes; -1: unlimited.
   * Default -1.
   */
  readonly retentionBytes: number;
  /**
   * The settings of compaction, which removes records for which the log has a later record of the same key. Default
   * undefined: the log is not compacted.
   */
  readonly compaction: CompactionConfig | undefined;
  /**
   * Whether the log is also copied to the bucket. Retention and compaction then obey `PartitionLog.bounds`, so that
   * they remove nothing that the bucket still needs. Default false.
   */
  readonly isTiered: boolean;
  /** Set if the topic has declared queues. The log then does not raise its start offset by itself. */
  readonly queues?: QueuesConfig | undefined;
}

/** How a log keeps the jobs of declared queues. */
interface QueuesConfig {
  readonly groups: readonly string[];
  /** Age that a record must have before it expires, by time or by size. */
  readonly ageMsMin: number;
  /** Time for which the marker of a transaction is kept after its last record was removed. */
  readonly tombstoneMs: number;
}

/** When a log is compacted, and which records it keeps for a time. */
export interface CompactionConfig {
  /**
   * The share of the log's bytes that must be new since the last compaction before the next one starts, from 0 to 1.
   */
  readonly dirtyRatioMin: number;
  /** Age that all records of a segment must have before it is compacted. */
  readonly lagMsMin: number;
  /** Age at which a segment is compacted even if the log has few new bytes. */
  readonly lagMsMax: number;
  /** Time for which a tombstone is kept after the first compaction that found it. */
  readonly tombstoneMs: number;
  /** Whether only a tombstone supersedes the earlier records of its key. Default false: every record does. */
  readonly keepsHistory?: boolean;
}

const MIB = 1024 * 1024;

export const LOG_CONFIG_DEFAULT: LogConfig = {
  durability: 'flushed',
  segmentBytesMax: 1024 * MIB,
  segmentMsMax: 7 * DAY_MS,
  retentionMs: 7 * DAY_MS,
  retentionBytes: -1,
  compaction: undefined,
  isTiered: false,
};

/** Configuration of a data directory. */
export interface LogDirectoryConfig {
  /**
   * Memory for batches that are already in their segments, kept for followers and live consumers. Each append counts as
   * its size plus 512 bytes. Default 32 MiB.
   */
  readonly tailBytesMax: number;
  /** Readers of the segments share their reads if these lie within so many read bytes of each other. Default 64 MiB. */
  readonly sharedReadBytesMax: number;
  /**
   * A flush writes the waiting batches of one log directly to its segment, not to the journal, when they have at least
   * this size. Default 48 KiB: slightly less than a full batch of 64 KiB.
   */
  readonly directBytesMin: number;
  /**
   * When this many bytes of a log are only in the journal, they are copied to its segment in the background. Default
   * 192 KiB.
   */
  readonly backlogBytesMin: number;
  /**
   * Whether the journal and the segments without readers bypass the page cache, and busy logs recycle their segments, if
   * the disk allows it. Default true.
   */
  readonly usesDirectIo: boolean;
  /**
   * A log counts as busy when it has grown by this much since the last checkpoint. For less, the further operations on
   * its files would cost more than they save. Default 512 KiB.
   */
  readonly directIoBytesMin: number;
  /**
   * The next checkpoint starts when this many bytes were written to the journal since the last one, or four times as many
   * under a load that mostly bypasses the journal. Default 32 MiB.
   */
  readonly checkpointBytes: number;
  /** Maximum time between two checkpoints when there were appends. Default 30 s. */
  readonly checkpointMs: number;
  /**
   * Memory for the batches that small logs keep in one shared file instead of their own segments. Each append counts as
   * its size plus 512 bytes. Default 96 MiB; at most 512 MiB, since positions in that file have 32 bits.
   */
  readonly sharedBytesMax: number;
  /**
   * Number of small logs that one checkpoint moves to segments while they take more than `sharedBytesMax`, but at most
   * twice as much. Each costs a few syncs, and a stop or a deletion waits for the running checkpoint. Default 500.
   */
  readonly evictedLogsMax: number;
  /** The largest part of `sharedBytesMax` that one log may use. Default 64 KiB. */
  readonly sharedLogBytesMax: number;
  /**
   * A clean stop writes the segments and the producer state of all logs if at most this many logs have unsaved state.
   * If more have, the stop skips the small logs, since each log costs a few syncs. Default 200.
   */
  readonly stopLogsMax: number;
  /** Number of logs after which a checkpoint or retention returns to the event loop. Default 128: about 1 ms. */
  readonly sliceLogs: number;
  /** Size at which the journal starts a new file. A checkpoint trims whole files only. Default 16 MiB. */
  readonly journalFileBytesMax: number;
  /**
   * Appends are rejected while the batches that are not in segments yet use this much memory: the disk is too slow.
   * Default 256 MiB.
   */
  readonly unwrittenBytesMax: number;
  /** Appends are rejected when they would leave less free space than this on the disk. Default 256 MiB. */
  readonly freeBytesMin: number;
  /** Size of the file whose space goes to writes that find none. Default 0: there is no such file. */
  readonly reserveBytes: number;
  /** Maximum number of open segments. Default 512. */
  readonly openSegmentsMax: number;
  /** Producer state expires when the producer has not appended for this long. Default 1 day. */
  readonly producerExpiryMs: number;
  /** Obsolete replicas under `stray/`, and the damaged files of repaired logs, are deleted after this time. Default 7 days. */
  readonly strayMs: number;
  /** Time between two scrubs. A scrub reads all segments again to find damage. Default 1 day. */
  readonly scrubMs: number;
}

export const LOG_DIRECTORY_CONFIG_DEFAULT: LogDirectoryConfig = {
  tailBytesMax: 32 * MIB,
  sharedReadBytesMax: 64 * MIB,
  directBytesMin: 48 * 1024,
  backlogBytesMin: 192 * 1024,
  usesDirectIo: true,
  directIoBytesMin: 512 * 1024,
  checkpointBytes: 32 * MIB,
  checkpointMs: 30_000,
  sharedBytesMax: 96 * MIB,
  sharedLogBytesMax: 64 * 1024,
  evictedLogsMax: 500,
  stopLogsMax: 200,
  sliceLogs: 128,
  journalFileBytesMax: 16 * MIB,
  unwrittenBytesMax: 256 * MIB,
  freeBytesMin: 256 * MIB,
  reserveBytes: 0,
  openSegmentsMax: 512,
  producerExpiryMs: DAY_MS,
  strayMs: 7 * DAY_MS,
  scrubMs: DAY_MS,
};
