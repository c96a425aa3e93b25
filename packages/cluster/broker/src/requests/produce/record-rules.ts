import {
  type Checksum,
  type Clock,
  type ErrorCode,
  MalformedBytesError,
  NO_PRODUCER_ID,
  type RecordError,
  RequestError,
} from '@moldau/base';
import { isAtCondition } from '@moldau/keys';
import type { TopicConfig } from '@moldau/metadata';
import { isAtJobId, JobAddress } from '@moldau/queues';
import {
  type BatchAt,
  type BatchHeader,
  compressionCodec,
  IF_VERSION,
  isAppendTime,
  isControl,
  isTransactional,
  producedBatches,
  RecordCursor,
  recordCountMax,
} from '@moldau/records';

// Checks of a topic for produced batches: first of their headers, then of their records. docs/reference/kafka-apis.md says
// where they differ from Kafka's.

/** The reason why batches are rejected. */
export interface ProduceRejection {
  readonly kind: 'rejected';
  readonly code: ErrorCode;
  readonly message: string;
  /** The first invalid records, if single records are the reason. */
  readonly recordErrors?: readonly RecordError[];
  /** Whether a declared queue is full. Kafka has no error code for that. */
  readonly isQueueFull?: boolean;
}

/** What a check has learned of valid records. */
interface ValidRecords {
  readonly kind: 'valid';
  /** -1 if no record has a timestamp. */
  readonly maxTimestamp: number;
  /** Whether the records must be written again before consumers get them: see regularRecords. */
  readonly isIrregular: boolean;
  /** Whether the topic has declared queues, and a record has the header of an id. */
  readonly hasJobIds: boolean;
  /** Whether a record has the header of a condition. */
  readonly hasConditions: boolean;
}

/** Records and headers checked in one step: about 1 ms. */
const FIELDS_PER_STEP = 50_000;
const UNLIMITED = Number.MAX_SAFE_INTEGER;
/** Maximum number of reported records per batch. The producer sees the others after it has corrected these. */
const ERRORS_MAX = 100;
/** Codec number of zstd. */
export const CODEC_MAX = 4;

export function produceError(code: ErrorCode, message: string): ProduceRejection {
  return { kind: 'rejected', code, message };
}

/** Returns the headers and positions of valid batches, or the reason why they are rejected. */
export function checkBatches(
  records: Uint8Array,
  config: TopicConfig,
  ports: { readonly checksum: Checksum; readonly clock: Clock },
): BatchAt[] | ProduceRejection {
  let batches: BatchAt[];
  try {
    batches = producedBatches(records, ports.checksum, config.maxMessageBytes);
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return produceError(error.code, error.message);
  }
  const nowWallMs = ports.clock.wallMs();
  for (const { header } of batches) {
    const rejection = headerRejection(header, config, nowWallMs);
    if (rejection !== undefined) return rejection;
  }
  return batches;
}

function headerRejection(header: BatchHeader, config: TopicConfig, nowWallMs: number): ProduceRejection | undefined {
  const codec = compressionCodec(header);
  if (codec > CODEC_MAX)
    return produceError('UNSUPPORTED_COMPRESSION_TYPE', `compression codec ${codec} is not supported`);
  const untimely = headerTimeFault(header, config, nowWallMs);
  if (untimely !== undefined) return produceError('INVALID_TIMESTAMP', untimely);
  const { recordCount, lastOffsetDelta, sizeBytes } = header;
  if (isControl(header)) return produceError('INVALID_RECORD', 'only brokers write control batches');
  if (isTransactional(header) && (header.producerId === NO_PRODUCER_ID || header.baseSequence < 0))
    return produceError('INVALID_RECORD', 'a transactional batch needs a producer id and a sequence');
  if (recordCount !== lastOffsetDelta + 1) {
    const found = `${recordCount} records with a last offset delta of ${lastOffsetDelta}`;
    return produceError('INVALID_RECORD', `a produced batch must not have offset gaps, but this one has ${found}`);
  }
  if (recordCount > recordCountMax(header)) {
    const found = `${recordCount} records in ${sizeBytes} bytes`;
    return produceError('INVALID_RECORD', `the record count does not fit the size of the batch: ${found}`);
  }
  return undefined;
}

function headerTimeFault(header: BatchHeader, config: TopicConfig, nowWallMs: number): string | undefined {
  const { baseTimestamp, maxTimestamp } = header;
  if (!Number.isSafeInteger(baseTimestamp)) return timeFault(baseTimestamp, config, nowWallMs);
  const hasCreateTime = config.messageTimestampType === 'CreateTime';
  // The check of the records replaces the other fields.
  if (hasCreateTime && looksAtRecords(config)) return undefined;
  if (isAppendTime(header)) return 'only the broker sets the append time: send batches with the create time';
  return !hasCreateTime || isTimely(maxTimestamp, config, nowWallMs)
    ? undefined
    : timeFault(maxTimestamp, config, nowWallMs);
}

/** Whether a config of the topic requires a check of each record. */
export function looksAtRecords(config: TopicConfig): boolean {
  const { validatesBatches, isCompacted, schemaRules, messageTimestampType, timestampBeforeMsMax } = config;
  if (validatesBatches || isCompacted || schemaRules !== undefined) return true;
  if (config.queueGroups.length > 0 || config.declarations.length > 0) return true;
  return messageTimestampType === 'CreateTime' && timestampBeforeMsMax !== UNLIMITED;
}

/**
 * Checks the decompressed records of a batch in one pass. Runs in steps, between which the event loop can do other work.
 *
 * @throws MalformedBytesError when the bytes do not contain the records that the header describes
 */
export function* checkRecords(
  records: Uint8Array,
  { recordCount, baseTimestamp }: BatchHeader,
  config: TopicConfig,
  nowWallMs: number,
): Generator<void, ValidRecords | ProduceRejection> {
  const cursor = new RecordCursor(records);
  const recordErrors: RecordError[] = [];
  let [rejected, untimely, fields] = [0, 0, 0];
  let maxTimestamp = -1;
  let isMisnumbered = false;
  let hasJobIds = false;
  let hasConditions = false;
  const hasQueues = config.queueGroups.length > 0;
  const address = config.declarations.length > 0 ? new JobAddress(config) : undefined;
  for (let index = 0; index < recordCount; index++) {
    cursor.nextRecord();
    const timestampMs = baseTimestamp + cursor.timestampDelta;
    if (timestampMs > maxTimestamp) maxTimestamp = timestampMs;
    if (cursor.offsetDelta !== index) isMisnumbered = true;
    let message = config.isCompacted && cursor.keyBytes < 0 ? keylessFault(config) : undefined;
    if (message === undefined && !isTimely(timestampMs, config, nowWallMs)) {
      untimely++;
      message = timeFault(timestampMs, config, nowWallMs);
    }
    while (cursor.headersLeft > 0) {
      cursor.nextHeader();
      if (hasQueues) hasJobIds ||= isAtJobId(cursor);
      address?.addHeader(records, cursor);
      if (isAtCondition(cursor)) {
        hasConditions = true;
        if (config.keyIndex === 'none') message = `the header ${IF_VERSION} needs a topic with key.index`;
      }
      if (++fields % FIELDS_PER_STEP === 0) yield;
    }
    message = address?.endRecord() ?? message;
    if (message !== undefined && ++rejected <= ERRORS_MAX) recordErrors.push({ index, message });
    if (++fields % FIELDS_PER_STEP === 0) yield;
  }
  cursor.finish();
  const [first] = recordErrors;
  if (first === undefined)
    return { kind: 'valid', maxTimestamp, isIrregular: isMisnumbered || cursor.isIrregular, hasJobIds, hasConditions };
  const message = `${rejected} of ${recordCount} records are rejected; record ${first.index}: ${first.message}`;
  return { ...produceError(untimely > 0 ? 'INVALID_TIMESTAMP' : 'INVALID_RECORD', message), recordErrors };
}

function keylessFault({ keyIndex }: TopicConfig): string {
  return `a record of a ${keyIndex === 'none' ? 'compacted topic' : 'topic with key.index'} needs a key`;
}

/** @throws the error itself, unless it is a MalformedBytesError */
export function malformedBatchError(error: unknown): ProduceRejection {
  if (!(error instanceof MalformedBytesError)) throw error;
  return produceError('INVALID_RECORD', `the records of a batch cannot be read: ${error.message}`);
}

/** Timestamp -1 means that the record has none, so it has no limits. */
function isTimely(timestampMs: number, config: TopicConfig, nowWallMs: number): boolean {
  if (!Number.isSafeInteger(timestampMs)) return false;
  if (config.messageTimestampType !== 'CreateTime' || timestampMs === -1) return true;
  return (
    nowWallMs - timestampMs <= config.timestampBeforeMsMax && timestampMs - nowWallMs <= config.timestampAfterMsMax
  );
}

function timeFault(timestampMs: number, config: TopicConfig, nowWallMs: number): string {
  if (!Number.isSafeInteger(timestampMs)) return `timestamp ${timestampMs} is out of range: send Unix milliseconds`;
  const until = `timestamp ${timestampMs} is not at most ${config.timestampAfterMsMax} ms after the broker's time ${nowWallMs}`;
  if (config.timestampBeforeMsMax === UNLIMITED) return `${until} (message.timestamp.after.max.ms)`;
  return `${until}, and at most ${config.timestampBeforeMsMax} ms before it (message.timestamp.before.max.ms)`;
}
