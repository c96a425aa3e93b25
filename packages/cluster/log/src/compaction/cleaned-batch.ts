import { ByteReader, ByteWriter, type Checksum, MalformedBytesError, type Offset, varlongSize } from '@moldau/base';
import {
  BATCH_HEADER_BYTES,
  BATCH_MAGIC,
  type BatchHeader,
  baseTimestampBytes,
  batchEndOffset,
  type CompressionPorts,
  codecOf,
  compress,
  compressionCodec,
  DECOMPRESSED_BYTES_MAX,
  DEFAULT_LEVELS,
  DELETE_HORIZON_BIT,
  decompressedRecords,
  emptiedBatch,
  inSteps,
  isAppendTime,
  isControl,
  isUnknownControl,
  isValidTimestamp,
  TIMESTAMP_END_MS,
  type WalkedRecord,
  withRecords,
} from '@moldau/records';
import { FRAME_PAYLOAD_BYTES_MAX } from '../journal/frame.ts';
import { APPEND_PREFIX_BYTES } from '../journal/partition-frames.ts';
import type { OffsetMap } from './offset-map.ts';
import { RECORDS_PER_STEP, walkInOrder } from './record-walk.ts';
import type { TombstoneGuard } from './tombstone-guard.ts';
import type { UnfinishedRecords } from './unfinished-records.ts';

/** Maximum size of a compacted batch. A follower must be able to write the batch to its journal as one frame. */
const BATCH_BYTES_MAX = FRAME_PAYLOAD_BYTES_MAX - APPEND_PREFIX_BYTES;
/**
 * The uncompressed size of records up to which their compacted batch is certain to fit into {@link BATCH_BYTES_MAX}.
 * The margin is needed because compaction may make the timestamp deltas longer, and compression may save nothing.
 */
const FITTING_BYTES_MAX = BATCH_BYTES_MAX / 3;

/** The rules by which a compaction decides which records it keeps. */
export interface KeepRules {
  /** The last offset of each key that occurs below `mapEnd` in the part of the log that has not been compacted yet. */
  readonly map: OffsetMap;
  /** The offset up to which `map` has the keys. All records from this offset on are kept. */
  readonly mapEnd: Offset;
  /** The current time of the age clock, which retention and compaction use. */
  readonly nowMs: number;
  /** Time for which a tombstone is kept after the compaction that removed the earlier records of its key. */
  readonly tombstoneMs: number;
  /**
   * Whether the batches may have been copied from a leader. The leader's clock has then set their delete horizons (the
   * times at which tombstones expire). That clock may be behind this broker's, so the horizons are set again from now.
   */
  readonly isFromLeader?: boolean;
  /**
   * Tombstones and transaction markers from this offset on do not expire, and get no first delete horizon (their time
   * of expiry). Default: no limit.
   */
  readonly cleanableEnd?: Offset;
  /** Tombstones and markers below this offset have had their time, whatever their delete horizons say. Default 0. */
  readonly servedEnd?: Offset;
  readonly guard: TombstoneGuard;
  /** Called with the offset of each tombstone and marker that is dropped because it has expired. */
  readonly onPurged?: (offset: Offset) => void;
  /** Called with offsets of dropped records that a consumer needs, at least with the highest of each batch. */
  readonly onLost?: (offset: Offset) => void;
  /** Called for each batch that keeps a tombstone. */
  readonly onTombstoneLeft?: () => void;
  /** Whether the batch must be kept as an empty header when it has no records left. */
  readonly isNeeded: (header: BatchHeader) => boolean;
  /** Whether the batch belongs to an aborted transaction. */
  readonly isAborted: (header: BatchHeader) => boolean;
  /** Whether the transaction that this marker ends has no batch left. Called once for each marker. */
  readonly isEmptied: (marker: BatchHeader) => boolean;
}

/**
 * Returns the delete horizon of the batch, which is the time at which its tombstones expire; undefined if it has none.
 */
export function deleteHorizonMs({ attributes, baseTimestamp }: BatchHeader): number | undefined {
  return (attributes & DELETE_HORIZON_BIT) === 0 ? undefined : baseTimestamp;
}

/**
 * Returns the batch without the records that compaction removes: the same bytes when it keeps all of them, undefined
 * when the whole batch is removed. The batch keeps its offsets, epoch, codec and producer.
 *
 * A batch that cannot be read is kept, since its content is unknown. The tombstones after it are kept too. Records of
 * aborted transactions are removed. The marker of a transaction stays as long as any batch of the transaction, and then
 * as long as a tombstone would: a consumer that has read the aborted records waits for the marker.
 */
export async function cleanedBatch(
  ports: CompressionPorts & { readonly checksum: Checksum },
  batch: Uint8Array,
  header: BatchHeader,
  rules: KeepRules,
): Promise<Uint8Array | undefined> {
  const hasForeignHorizon = deleteHorizonMs(header) !== ownHorizonMs(header, rules);
  if (header.baseOffset >= rules.mapEnd && (isControl(header) || !hasForeignHorizon)) return batch;
  if (isControl(header)) return cleanedMarker(ports, batch, header, rules);
  if (header.recordCount === 0) return rules.isNeeded(header) ? batch : undefined;
  if (rules.isAborted(header)) return rules.isNeeded(header) ? emptiedBatch(batch, ports.checksum) : undefined;
  const kept = await keptRecords(ports, batch, header, latestOfKeys(header, rules));
  if (kept === undefined) return uncompacted(batch, header, rules);
  if (kept.hasTombstone) rules.onTombstoneLeft?.();
  const isDeferred = kept.isDoubtful && rules.guard.defers(header.baseOffset);
  if (rules.guard.isCollecting && kept.hasTombstone)
    await inSteps(collectTombstones(kept, header, rules), ports.timers);
  if (isDeferred) return batch;
  if (kept.count === 0) return rules.isNeeded(header) ? emptiedBatch(batch, ports.checksum) : undefined;
  const isFirstDue =
    deleteHorizonMs(header) === undefined &&
    !isHeld(header, rules) &&
    // Start the expiry of tombstones only if no earlier record of their keys can remain. A consumer that reads such a
    // record must still find its tombstone later.
    batchEndOffset(header) <= rules.mapEnd &&
    !rules.guard.keeps(batchEndOffset(header) - 1);
  const horizonMs = newHorizonMs(rules);
  const isHorizonDue = kept.hasTombstone && (hasForeignHorizon || isFirstDue) && isInReach(kept, horizonMs);
  // If the batch cannot be given a delete horizon, its tombstones are kept.
  const dated = isHorizonDue ? await rebuiltBatch(ports, { batch, header }, kept, horizonMs) : undefined;
  if (dated !== undefined) return dated;
  if (kept.count === header.recordCount) return batch;
  return (await rebuiltBatch(ports, { batch, header }, kept, undefined)) ?? uncompacted(batch, header, rules);
}

/** Like {@link cleanedBatch}, but removes the records that all declared queues have finished. */
export async function thinnedBatch(
  ports: CompressionPorts & { readonly checksum: Checksum },
  { batch, header }: { readonly batch: Uint8Array; readonly header: BatchHeader },
  rules: KeepRules,
  unfinished: UnfinishedRecords,
): Promise<Uint8Array | undefined> {
  if (isControl(header) || header.recordCount === 0) return cleanedBatch(ports, batch, header, rules);
  const isUnfinished = await unfinished.within(batch, header);
  let lastDroppedDelta = header.lastOffsetDelta;
  if (isUnfinished !== undefined) {
    const kept = await keptRecords(ports, batch, header, (_, { offsetDelta }) => {
      const isKept = isUnfinished(header.baseOffset + offsetDelta);
      if (!isKept) lastDroppedDelta = offsetDelta;
      return isKept;
    });
    if (kept === undefined || kept.count === header.recordCount) return batch;
    if (kept.count > 0) {
      const rebuilt = await rebuiltBatch(ports, { batch, header }, kept, undefined);
      if (rebuilt !== undefined) rules.onLost?.(header.baseOffset + lastDroppedDelta);
      return rebuilt ?? batch;
    }
  }
  if (!rules.isAborted(header)) rules.onLost?.(header.baseOffset + lastDroppedDelta);
  return rules.isNeeded(header) ? emptiedBatch(batch, ports.checksum) : undefined;
}

function uncompacted(batch: Uint8Array, { baseOffset }: BatchHeader, { guard }: KeepRules): Uint8Array {
  guard.markUncompactable(baseOffset);
  return batch;
}

function collectTombstones({ plain }: Survey, header: BatchHeader, { guard }: KeepRules): Generator<void, void> {
  return walkInOrder(plain, header, ({ key, valueBytes, offsetDelta }) => {
    if (key !== undefined && valueBytes < 0) guard.collect(plain.subarray(...key), header.baseOffset + offsetDelta);
    return true;
  });
}

/** Whether the timestamps of the kept records can be written as deltas to the delete horizon. A delta has 53 bits. */
function isInReach({ earliestMs, latestMs }: Survey, horizonMs: number): boolean {
  return horizonMs - earliestMs < TIMESTAMP_END_MS && latestMs - horizonMs < TIMESTAMP_END_MS;
}

/** Returns the delete horizon if the clock of this replica has set it. */
function ownHorizonMs(header: BatchHeader, { isFromLeader = false }: KeepRules): number | undefined {
  return isFromLeader ? undefined : deleteHorizonMs(header);
}

/**
 * Whether the batch must not expire yet, because the bucket may still have records that the batch's tombstones delete,
 * or records of the transaction that the batch ends.
 */
function isHeld(header: BatchHeader, { cleanableEnd = Infinity }: KeepRules): boolean {
  return batchEndOffset(header) > cleanableEnd;
}

function hasExpired(header: BatchHeader, rules: KeepRules): boolean {
  const horizonMs = ownHorizonMs(header, rules);
  return horizonMs !== undefined && (horizonMs <= rules.nowMs || batchEndOffset(header) <= (rules.servedEnd ?? 0));
}

function newHorizonMs({ nowMs, tombstoneMs }: KeepRules): number {
  return Math.min(nowMs + tombstoneMs, TIMESTAMP_END_MS - 1);
}

async function cleanedMarker(
  ports: CompressionPorts & { readonly checksum: Checksum },
  batch: Uint8Array,
  header: BatchHeader,
  rules: KeepRules,
): Promise<Uint8Array | undefined> {
  if (isUnknownControl(batch, header)) return batch;
  if (!rules.isEmptied(header) || rules.isNeeded(header) || isHeld(header, rules)) return batch;
  if (hasExpired(header, rules)) {
    rules.onPurged?.(header.baseOffset);
    return undefined;
  }
  if (ownHorizonMs(header, rules) !== undefined || !isValidTimestamp(header.maxTimestamp)) return batch;
  const plain = batch.subarray(BATCH_HEADER_BYTES);
  const { recordCount: count, maxTimestamp } = header;
  const kept = { plain, ranges: [0, plain.length], count, maxTimestamp };
  return (await rebuiltBatch(ports, { batch, header }, kept, newHorizonMs(rules))) ?? batch;
}

interface KeptRecords {
  /** All decompressed records of the batch. */
  readonly plain: Uint8Array;
  /**
   * The start and end position in `plain` of each run of kept records. An object per record could take much more memory
   * than the batch.
   */
  readonly ranges: readonly number[];
  readonly count: number;
  /** Highest timestamp of the kept records, for the header of the compacted batch. */
  readonly maxTimestamp: number;
}

interface Survey extends KeptRecords {
  readonly hasTombstone: boolean;
  /** The lowest and the highest timestamp that the producer gave to the kept records. */
  readonly earliestMs: number;
  readonly latestMs: number;
  /**
   * Whether an earlier compaction may have skipped this batch and left superseded records in it. That is possible if
   * the batch is large, or has a timestamp with which versions before 0.2 did not compact it.
   */
  readonly isDoubtful: boolean;
}

type RecordFilter = (plain: Uint8Array, record: WalkedRecord) => boolean;

/** Returns the filter that keeps the last record of each key, unless it is a tombstone that has expired. */
function latestOfKeys(header: BatchHeader, rules: KeepRules): RecordFilter {
  const isExpired = hasExpired(header, rules) && !isHeld(header, rules);
  return (plain, { offsetDelta, key, valueBytes }) => {
    const offset = header.baseOffset + offsetDelta;
    if (offset >= rules.mapEnd) return true;
    if (key === undefined) return false;
    const keyBytes = plain.subarray(...key);
    if (offset < rules.map.lastOffset(keyBytes) || rules.guard.isDeleted(keyBytes, offset)) return false;
    const isKept = valueBytes >= 0 || !isExpired || rules.guard.keeps(offset);
    if (isKept) return true;
    rules.onPurged?.(offset);
    rules.onLost?.(offset);
    return false;
  };
}

/** Finds the records of the batch that are kept. Returns undefined when the records cannot be read. */
async function keptRecords(
  ports: CompressionPorts,
  batch: Uint8Array,
  header: BatchHeader,
  isKept: RecordFilter,
): Promise<Survey | undefined> {
  const ranges: number[] = [];
  let [count, hasTombstone, hasInvalidTimestamp] = [0, false, false];
  let [earliestMs, latestMs] = [Infinity, -Infinity];
  const visit = (plain: Uint8Array, record: WalkedRecord): boolean => {
    const { timestampMs } = record;
    hasInvalidTimestamp ||= !isValidTimestamp(timestampMs);
    if (!isKept(plain, record)) return true;
    if (ranges.at(-1) === record.start) ranges.pop();
    else ranges.push(record.start);
    ranges.push(record.end);
    count++;
    hasTombstone ||= record.valueBytes < 0;
    earliestMs = Math.min(earliestMs, timestampMs);
    latestMs = Math.max(latestMs, timestampMs);
    return true;
  };
  // With a rounded base timestamp, those of the records are not known exactly.
  const keepsMaxTimestamp = isAppendTime(header) || !Number.isSafeInteger(header.baseTimestamp);
  try {
    const plain = await decompressedRecords(ports, batch, header);
    await inSteps(
      walkInOrder(plain, header, (record) => visit(plain, record)),
      ports.timers,
    );
    return {
      plain,
      ranges,
      count,
      hasTombstone,
      earliestMs,
      latestMs,
      maxTimestamp: keepsMaxTimestamp ? header.maxTimestamp : Math.max(latestMs, -1),
      isDoubtful: hasInvalidTimestamp || plain.length > FITTING_BYTES_MAX,
    };
  } catch (error) {
    if (error instanceof MalformedBytesError) return undefined;
    throw error;
  }
}

/**
 * Encodes a batch with the kept records. Returns undefined when it would be too large for a follower or a consumer, or
 * when a delete horizon would change their timestamps.
 */
async function rebuiltBatch(
  ports: CompressionPorts & { readonly checksum: Checksum },
  { batch, header }: { readonly batch: Uint8Array; readonly header: BatchHeader },
  kept: KeptRecords,
  horizonMs: number | undefined,
): Promise<Uint8Array | undefined> {
  if (horizonMs !== undefined && !Number.isSafeInteger(header.baseTimestamp)) return undefined;
  const baseTimestamp = horizonMs ?? header.baseTimestamp;
  const records = await inSteps(
    copiedRecords(kept, { fromMs: header.baseTimestamp, toMs: baseTimestamp }),
    ports.timers,
  );
  if (records.length > DECOMPRESSED_BYTES_MAX) return undefined;
  const codec = codecOf(compressionCodec(header));
  const stored = codec === undefined ? records : await compress(ports, codec, records, DEFAULT_LEVELS[codec]);
  if (BATCH_HEADER_BYTES + stored.length > BATCH_BYTES_MAX) return undefined;
  const attributes = horizonMs === undefined ? header.attributes : header.attributes | DELETE_HORIZON_BIT;
  // `withRecords` sets the length, the codec and the checksum.
  const head = new ByteWriter(BATCH_HEADER_BYTES)
    .int64(header.baseOffset)
    .int32(0)
    .int32(header.leaderEpoch)
    .int8(BATCH_MAGIC)
    .uint32(0)
    .int16(attributes)
    .int32(header.lastOffsetDelta)
    .bytes(horizonMs === undefined ? baseTimestampBytes(batch) : new ByteWriter(8).int64(horizonMs).finish())
    .int64(kept.maxTimestamp)
    .int64(header.producerId)
    .int16(header.producerEpoch)
    .int32(header.baseSequence)
    .int32(kept.count)
    .finish();
  return withRecords(head, stored, codec, ports.checksum);
}

/** Returns the kept records with their timestamp deltas moved from one base timestamp to another. */
function* copiedRecords(
  { plain, ranges }: KeptRecords,
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
): Generator<void, Uint8Array> {
  const writer = new ByteWriter(plain.length);
  let count = 0;
  for (let index = 0; index < ranges.length; index += 2) {
    const range = plain.subarray(ranges[index], ranges[index + 1]);
    if (fromMs === toMs) {
      writer.bytes(range);
      continue;
    }
    for (const reader = new ByteReader(range); reader.remaining > 0; count++) {
      const end = reader.varint() + reader.position;
      const attributes = reader.int8();
      const timestampDelta = fromMs + reader.roundedVarlong() - toMs;
      const rest = reader.bytes(end - reader.position);
      writer.varlong(1 + varlongSize(timestampDelta) + rest.length).int8(attributes);
      writer.varlong(timestampDelta).bytes(rest);
      if (count % RECORDS_PER_STEP === RECORDS_PER_STEP - 1) yield;
    }
  }
  return writer.finish();
}
