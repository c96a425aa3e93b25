export { BatchBuilder, type BatchOptions, isValidTimestamp, TIMESTAMP_END_MS } from './batch-builder.ts';
export {
  assignBatch,
  assignCreateTime,
  assignProducer,
  BATCH_HEADER_BYTES,
  BATCH_MAGIC,
  BATCH_PLACE_BYTES,
  BATCH_PREFIX_BYTES,
  type BatchHeader,
  type BatchPlace,
  type BatchProducer,
  baseTimestampBytes,
  batchBytesAt,
  batchCodecAt,
  batchEndOffset,
  batchMagicAt,
  batchPlaceAt,
  boundedTimestamp,
  compressionCodec,
  DELETE_HORIZON_BIT,
  emptiedBatch,
  headerWithCount,
  isAppendTime,
  isChecksumRight,
  isControl,
  isTransactional,
  parseBatchHeader,
  recordCountMax,
} from './batch-header.ts';
export { type BatchRecord, readBatchRecords, readRecords } from './batch-records.ts';
export {
  type BatchAt,
  batchesCrc32c,
  producedBatches,
  type RecordBatches,
  recordBatches,
  splitBatches,
  validateBatches,
  wholeBatchesBytes,
  withAppendTime,
} from './batches.ts';
export { checkedHeaders } from './checked-headers.ts';
export {
  atOnce,
  type Codec,
  type CompressionPorts,
  codecOf,
  compress,
  DECOMPRESSED_BYTES_MAX,
  DEFAULT_LEVELS,
  decompress,
  decompressAtOnce,
  inSteps,
  partForKafka,
} from './compression/compression.ts';
export { decompressedRecords } from './compression/decompressed-records.ts';
export { compressLz4 } from './compression/lz4.ts';
export { withRecords } from './compression/recompressed-batch.ts';
export { compressSnappy } from './compression/snappy.ts';
export { xxhash32 } from './compression/xxhash32.ts';
export {
  decodeMarker,
  type EndTransactionMarker,
  encodeMarker,
  isAbortMarker,
  isUnknownControl,
  type MarkedTransaction,
  markerBatch,
  markerIn,
} from './control-record.ts';
export {
  cutError,
  type DeadLetterFacts,
  deadLetterFacts,
  factsOfFailure,
  withDeadLetterFacts,
} from './dead-letter-headers.ts';
export { DELIVER_AFTER, DELIVER_AT, parseDeliverAfter, parseDeliverAt } from './delay-headers.ts';
export {
  JOB_COPY_HEADERS,
  JOB_ERROR,
  JOB_EXPIRES,
  JOB_FIRST_ID,
  JOB_GROUP,
  JOB_ID,
  JOB_REPLY,
  JOB_RESENT,
  JOB_SCHEDULE,
  JOB_STAMP,
  JOB_TICK,
  jobIdProblem,
  LETTER_ORIGIN,
  parseJobExpiry,
  QUEUE_FULL,
  SCHEDULE_TOPIC,
  withoutJobHeaders,
} from './job-headers.ts';
export {
  carriedJobId,
  type JobIdForm,
  type JobQueue,
  jobIdOf,
  newJobStamp,
  parseJobId,
  type StoredJob,
  stampedJobId,
  withFirstJobId,
} from './job-id.ts';
export { murmur2, partitionOfKey } from './key-hash.ts';
export {
  IF_VERSION,
  type KeyVersion,
  NO_VERSION,
  parseVersion,
  VERSION_OF_PREVIOUS,
  versionText,
} from './key-version.ts';
export { letterTimestamp } from './letter-timestamp.ts';
export { isProducerReset, producerResetBatch, RESET_PRODUCER_ID } from './producer-reset.ts';
export { type CopyProgress, cleanOffsetAfterRead, continuesHistory, type PurgeState } from './purge.ts';
export { type RecordData, type RecordHeader, readRecord } from './record.ts';
export { RecordCursor } from './record-cursor.ts';
export { type WalkedRecord, walkRecords } from './record-walk.ts';
export { regularRecords } from './regular-records.ts';
export { addresseeIn, OBEYS_ADDRESSES, obeysAddresses, withAddress, withoutAddress } from './resent-address.ts';
export { SEQUENCE_MODULUS, sequenceAfter } from './sequence.ts';
export { resentGroupOf, type SettledTally, settledCount, tallyKey, topicOfResentGroup } from './settled-tally.ts';
