export { AgeClock } from './age-clock.ts';
export { cleanedBatch } from './compaction/cleaned-batch.ts';
export { AbortedBatches, EmptiedTransactions } from './compaction/emptied-transactions.ts';
export { type CompactionScope, enterKeys, hasNoCompactedTombstone, removesNothing } from './compaction/enter-keys.ts';
export { KeyDigest } from './compaction/key-digest.ts';
export { OffsetMap } from './compaction/offset-map.ts';
export { TombstoneExpiry } from './compaction/tombstone-expiry.ts';
export { TombstoneGuard, UNCOMPACTABLE_EVENT } from './compaction/tombstone-guard.ts';
export type { RangeCount, UnfinishedRecords } from './compaction/unfinished-records.ts';
export type { CleanerLimits } from './directory/cleaner.ts';
export type { LogDirectoryEvents, LogDirectoryPorts, LogObserver } from './directory/directory-core.ts';
export { LogDirectory, type LogDirectoryOptions } from './directory/log-directory.ts';
export type { LogMove, MoveOwner } from './directory/log-move.ts';
export { checkSetUp, DirectoryRejectedError } from './directory/meta.ts';
export { replicaDirectoryName } from './directory/replica-directory.ts';
export { sharedBatchesOf } from './directory/shared-contents.ts';
export { isSharedFileName } from './directory/shared-file.ts';
export type { StrayFolder } from './directory/strays.ts';
export type { DirectoryVerdict } from './directory/verdict.ts';
export { WorkRate } from './directory/work-rate.ts';
export { type DumpedBatch, dumpSegment, type SegmentFault } from './dump/dump-segment.ts';
export { shortSegments } from './dump/durable-size.ts';
export { type EpochEntry, EpochHistory } from './epoch-history.ts';
export { FRAME_PAYLOAD_BYTES_MAX, type Frame, type FrameSequence } from './journal/frame.ts';
export { FrameLog, type FrameLogOpening } from './journal/frame-log.ts';
export type { FrameLogCorruption, FrameLogOptions, FrameLogPorts } from './journal/frame-recovery.ts';
export type { PartitionFrame, ReplicaName } from './journal/partition-frames.ts';
export { type Lineage, type Purges, purgesBelow } from './lineage.ts';
export {
  type CompactionConfig,
  LOG_CONFIG_DEFAULT,
  LOG_DIRECTORY_CONFIG_DEFAULT,
  type LogConfig,
  type LogDirectoryConfig,
} from './log-config.ts';
export type { ObservedLog } from './partition/hosted-log.ts';
export type { Rejection } from './partition/log-host.ts';
export type { AppendResult, LogEpochs, ReadResult } from './partition/log-types.ts';
export type { PartitionLog } from './partition/partition-log.ts';
export {
  forgottenProducers,
  NO_PRODUCERS,
  type ProducerDescription,
  ProducerState,
  type TransactionEnd,
} from './partition/producer-state.ts';
export type { ReadLimits } from './partition/tail.ts';
export { type FoundByTimestamp, firstOf, foundInBatch, type TimestampedOffset } from './partition/timestamps.ts';
export { type AppendAges, agesFromMs, isFarAhead } from './record-age.ts';
export type { RefillOutcome, RefillPart, RefillSource } from './refill/refill-types.ts';
export { type AbortedTransaction, abortedBy, addTouching } from './segment/aborted-transactions.ts';
export { isAborted } from './segment/is-aborted.ts';
export { segmentName } from './segment/segment.ts';
export { SpaceReserve } from './space-reserve.ts';
export { SpaceWaits } from './space-waits.ts';
