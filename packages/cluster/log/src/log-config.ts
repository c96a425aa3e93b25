/** Log configuration of a topic. It applies to each of the topic's logs. */
export interface LogConfig {
  /**
   * `flushed`: a flush starts at the end of the turn of the event loop that appended. `replicated`: a flush is due
   * after 1 MiB or 100 ms, as with Kafka's flush settings. The broker decides which end offset counts for an
   * acknowledgement.
   */
  readonly durability: 'flushed' | 'replicated';
  /** Maximum size of a segment in bytes; a new segment is rolled before it. Default 1 GiB; at most 2^32 - 1. */
  readonly segmentBytesMax: number;
  /** Age at which a new segment is rolled, counted from the segment's first write. Default 7 days. */
  readonly segmentMsMax: number;
  /** Age of a segment's newest record above which retention deletes the segment; -1: unlimited. Default 7 days. */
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
   * Whether the log is tiered. Retention and compaction then stay within the log's bounds, so that they remove nothing
   * that the bucket still needs. Default false.
   */
  readonly isTiered: boolean;
}

/** When a log is compacted, and which records it keeps for a time. */
export interface CompactionConfig {
  /**
   * The share of the log's bytes that must be new since the last compaction before the next one starts, from 0 to 1.
   */
  readonly dirtyRatioMin: number;
  /** Age that all records of a segment must have before it is compacted. */
  readonly lagMsMin: number;
  /** Age of a segment from which it is compacted whatever the share of new bytes is. */
  readonly lagMsMax: number;
  /** Time for which a tombstone is kept after the first compaction that found it. */
  readonly tombstoneMs: number;
}

const DAY_MS = 24 * 60 * 60 * 1000;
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
   * Memory for batches that are already in their segments, kept for followers and live consumers. Each append counts
   * 512 bytes more. Default 32 MiB.
   */
  readonly tailBytesMax: number;
  /**
   * A flush writes the waiting batches of one log directly to its segment, not to the journal, when they have at least
   * this size. Default 48 KiB: slightly less than a full batch of 64 KiB.
   */
  readonly directBytesMin: number;
  /**
   * A background write copies a log's batches to its segment when this many of their bytes are only in the journal.
   * Default 192 KiB.
   */
  readonly backlogBytesMin: number;
  /** The next checkpoint starts when this many bytes were written to the journal since the last one. Default 32 MiB. */
  readonly checkpointBytes: number;
  /** Maximum time between two checkpoints when there were appends. Default 30 s. */
  readonly checkpointMs: number;
  /**
   * Memory for the batches that small logs keep in the shared file instead of segments. Each append counts 512 bytes
   * more. Default 96 MiB; at most 512 MiB, since positions in the file have 32 bits.
   */
  readonly sharedBytesMax: number;
  /** The largest part of `sharedBytesMax` that one log may use. Default 64 KiB. */
  readonly sharedLogBytesMax: number;
  /**
   * A clean stop writes segments and producer state for all logs if at most this many need it. With more, it leaves the
   * small ones as they are, since each costs a few syncs. Default 200.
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
  /** Maximum number of open segments. Default 512. */
  readonly openSegmentsMax: number;
  /** Producer state expires when the producer has not appended for this long. Default 1 day. */
  readonly producerExpiryMs: number;
  /** Replicas under `stray/` are deleted after this time. Default 7 days. */
  readonly strayMs: number;
  /** Time between two scrubs. A scrub reads all segments again to find damage. Default 1 day. */
  readonly scrubMs: number;
}

export const LOG_DIRECTORY_CONFIG_DEFAULT: LogDirectoryConfig = {
  tailBytesMax: 32 * MIB,
  directBytesMin: 48 * 1024,
  backlogBytesMin: 192 * 1024,
  checkpointBytes: 32 * MIB,
  checkpointMs: 30_000,
  sharedBytesMax: 96 * MIB,
  sharedLogBytesMax: 64 * 1024,
  stopLogsMax: 200,
  sliceLogs: 128,
  journalFileBytesMax: 16 * MIB,
  unwrittenBytesMax: 256 * MIB,
  freeBytesMin: 256 * MIB,
  openSegmentsMax: 512,
  producerExpiryMs: DAY_MS,
  strayMs: 7 * DAY_MS,
  scrubMs: DAY_MS,
};
