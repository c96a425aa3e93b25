import { ByteReader, ByteWriter, concatBytes, MalformedBytesError, type Offset } from '@moldau/base';
import type { EpochEntry } from '../epoch-history.ts';
import type { FrameSequence } from '../journal/frame.ts';
import {
  type LogNumber,
  type ReplicaName,
  readEpochs,
  readReplicaName,
  writeEpochs,
  writeReplicaName,
} from '../journal/partition-frames.ts';
import { hasLineage, type Lineage, NO_LINEAGE, readLineage, writeLineage } from '../lineage.ts';
import { lineageOfNegativeEnd, timeOfUndatedCheckpoint } from '../old-formats/index.ts';
import type { SharedPart } from '../partition/sharing.ts';
import type { SegmentFacts } from '../segment/segment.ts';

/**
 * The state of all segments of a data directory. The journal before `sequence` is no longer needed. Stored as a checked
 * file with this payload:
 *
 *     i64  sequence of the first journal frame that is not in the segments
 *     u32  number that the next created log gets
 *     u32  count of logs; each:
 *          u32 number, 16 bytes topic id, i32 partition, i64 incarnation
 *          i64 start offset, i64 end offset, i64 high watermark, i64 damaged at (-1: undamaged)
 *          u32 count of epochs; each: i32 epoch, i64 start offset
 *          u32 count of segments; each: i64 base offset, u32 bytes, i64 wall time
 *          of its first write, i64 time of its newest record, i64 highest timestamp
 *     i64  time of the checkpoint by the age clock
 *     i64  the same by the wall clock
 *     u32  count of compacted logs; each:
 *          u32 number, i64 end of the compacted part, for each segment i64 generation
 *     u32  count of logs with transactions; each:
 *          u32 number, for each segment u32 count of aborted transactions
 *     i64  generation of the shared file, u32 its size
 *     u32  count of logs in it; each:
 *          u32 number, i64 end offset, i64 time of its first write by the age clock
 *          u32 count of extents; each: u32 position, u32 bytes, u32 their CRC-32C
 *     u32  count of logs with a lineage; each: u32 number, its {@link Lineage}
 *     u32  count of logs with a loss offset, from level 19 and unless it is 0; each: u32 number, i64 loss offset
 *
 * The times of segments are stored as wall-clock times. `old-formats/` describes the versions before 7.
 */
export interface Checkpoint extends CheckpointHeader {
  readonly logs: readonly CheckpointedLog[];
}

/** The fields of a checkpoint that belong to no log. */
export interface CheckpointHeader {
  readonly sequence: FrameSequence;
  readonly nextLogNumber: LogNumber;
  /** The time of the checkpoint by the age clock (the clock of retention), which the times of the segments use too. */
  readonly writtenMs: number;
  /** The current file for the batches of small logs. */
  readonly sharedFile: SharedFileId;
}

export interface SharedFileId {
  readonly generation: number;
  /** The valid size of the shared file of small logs. Later bytes are ignored. 0 means that there is no such file. */
  readonly sizeBytes: number;
}

/** The shared file of a directory that has never written one. */
export const NO_SHARED_FILE: SharedFileId = { generation: 0, sizeBytes: 0 };

/** A range of bytes in the shared file of small logs. It holds whole batches of one log. */
export interface Extent {
  readonly positionBytes: number;
  readonly sizeBytes: number;
  readonly crc: number;
}

export interface SharedRecords extends SharedPart {
  /** The ranges of the shared file that hold this log's batches, in the order of their offsets. */
  readonly extents: readonly Extent[];
}

/** The entry of one log in the checkpoint file. */
export interface CheckpointedLog {
  readonly number: LogNumber;
  readonly name: ReplicaName;
  readonly startOffset: Offset;
  /** The end offset of the log's segments. If the log has batches in the shared file of small logs, they start here. */
  readonly endOffset: Offset;
  readonly highWatermark: Offset;
  readonly damagedAt: Offset | undefined;
  /**
   * The leader epochs of the log. They are used to check the epochs of the batches in the segments, which the batch
   * checksums do not cover.
   */
  readonly epochs: readonly EpochEntry[];
  readonly segments: readonly SegmentFacts[];
  /** Compaction has removed the superseded records below this offset; 0 for a log that was never compacted. */
  readonly compactedEnd: Offset;
  readonly lineage: Lineage;
  readonly hasTransactions: boolean;
  readonly shared: SharedRecords | undefined;
}

export const CHECKPOINT_FILE_NAME = 'checkpoint';

/** A group of logs, encoded once for each of the lists in the checkpoint file. */
export type EncodedLogs = Readonly<
  Record<'all' | 'compacted' | 'transactional' | 'shared' | 'lineage' | 'loss', EncodedList>
>;

interface EncodedList {
  readonly count: number;
  readonly bytes: Uint8Array;
}

const EMPTY_LIST: EncodedList = { count: 0, bytes: new Uint8Array(0) };

export function encodeCheckpoint(checkpoint: Checkpoint, wallMs: number): Uint8Array {
  const lagMs = wallMs - checkpoint.writtenMs;
  return joinCheckpoint(checkpoint, [encodeLogs(checkpoint.logs, lagMs)], lagMs);
}

/**
 * Encodes a group of logs for the checkpoint file.
 *
 * @param lagMs time by which the age clock (the clock of retention) is behind the wall clock
 */
export function encodeLogs(logs: readonly CheckpointedLog[], lagMs: number): EncodedLogs {
  return {
    all: encodeList(logs, (writer, log) => writeLog(writer, log, lagMs)),
    compacted: encodeList(logs.filter(isCompacted), writeCompaction),
    transactional: encodeList(
      logs.filter(({ hasTransactions }) => hasTransactions),
      (writer, { segments }) => {
        for (const { abortedCount } of segments) writer.uint32(abortedCount);
      },
    ),
    shared: encodeList(logs.filter(isSharing), writeShared),
    lineage: encodeList(logs.filter(hasLineage), (writer, { lineage }) => writeLineage(writer, lineage)),
    loss: encodeList(
      logs.filter(({ lineage }) => lineage.lossOffset > 0),
      (writer, { lineage }) => writer.int64(lineage.lossOffset),
    ),
  };
}

/** Joins encoded groups of logs into the payload of a checkpoint file. All must have been encoded with this `lagMs`. */
export function joinCheckpoint(header: CheckpointHeader, logs: readonly EncodedLogs[], lagMs: number): Uint8Array {
  const countOf = (list: keyof EncodedLogs): number => logs.reduce((sum, each) => sum + each[list].count, 0);
  const partsOf = (list: keyof EncodedLogs): Uint8Array[] => [
    new ByteWriter(4).uint32(countOf(list)).finish(),
    ...logs.map((each) => each[list].bytes),
  ];
  const { sequence, nextLogNumber, writtenMs, sharedFile } = header;
  return concatBytes([
    new ByteWriter(12).int64(sequence).uint32(nextLogNumber).finish(),
    ...partsOf('all'),
    new ByteWriter(16)
      .int64(writtenMs)
      .int64(writtenMs + lagMs)
      .finish(),
    ...partsOf('compacted'),
    ...partsOf('transactional'),
    new ByteWriter(12).int64(sharedFile.generation).uint32(sharedFile.sizeBytes).finish(),
    ...partsOf('shared'),
    ...partsOf('lineage'),
    ...(countOf('loss') > 0 ? partsOf('loss') : []),
  ]);
}

function encodeList<Log extends CheckpointedLog>(
  logs: readonly Log[],
  write: (writer: ByteWriter, log: Log) => void,
): EncodedList {
  if (logs.length === 0) return EMPTY_LIST;
  const writer = new ByteWriter(logs.length * 96);
  for (const log of logs) write(writer.uint32(log.number), log);
  return { count: logs.length, bytes: writer.finish() };
}

function writeLog(writer: ByteWriter, log: CheckpointedLog, lagMs: number): void {
  writeReplicaName(writer, log.name);
  writer
    .int64(log.startOffset)
    .int64(log.endOffset)
    .int64(log.highWatermark)
    .int64(log.damagedAt ?? -1);
  writeEpochs(writer, log.epochs);
  writer.uint32(log.segments.length);
  for (const { baseOffset, sizeBytes, createdMs, newestMs, maxTimestamp } of log.segments) {
    writer
      .int64(baseOffset)
      .uint32(sizeBytes)
      .int64(createdMs + lagMs)
      .int64(newestMs + lagMs)
      .int64(maxTimestamp);
  }
}

function writeCompaction(writer: ByteWriter, { compactedEnd, segments }: CheckpointedLog): void {
  writer.int64(compactedEnd);
  for (const { generation } of segments) writer.int64(generation);
}

type SharingLog = CheckpointedLog & { readonly shared: SharedRecords };

function isSharing(log: CheckpointedLog): log is SharingLog {
  return log.shared !== undefined;
}

function writeShared(writer: ByteWriter, { shared }: SharingLog): void {
  writer.int64(shared.endOffset).int64(shared.sinceMs).uint32(shared.extents.length);
  for (const { positionBytes, sizeBytes, crc } of shared.extents)
    writer.uint32(positionBytes).uint32(sizeBytes).uint32(crc);
}

function isCompacted({ compactedEnd, segments }: CheckpointedLog): boolean {
  return compactedEnd > 0 || segments.some(({ generation }) => generation > 0);
}

export function decodeCheckpoint(payload: Uint8Array): Checkpoint {
  const reader = new ByteReader(payload);
  const sequence = reader.int64();
  const nextLogNumber = reader.uint32();
  const logs: CheckpointedLog[] = [];
  for (let left = reader.uint32(); left > 0; left--) logs.push(readLog(reader));
  if (reader.remaining === 0)
    return { sequence, nextLogNumber, logs, writtenMs: timeOfUndatedCheckpoint(logs), sharedFile: NO_SHARED_FILE };
  const writtenMs = reader.int64();
  const lagMs = reader.int64() - writtenMs;
  const byNumber = new Map(logs.map((log) => [log.number, shiftTimesBack(log, lagMs)]));
  /** Reads a list that adds fields to some logs. The checkpoint may end before the list. */
  const readList = (read: (reader: ByteReader, log: CheckpointedLog) => Partial<CheckpointedLog>): void => {
    for (let left = reader.remaining === 0 ? 0 : reader.uint32(); left > 0; left--) {
      const number = reader.uint32();
      const log = byNumber.get(number);
      if (log === undefined) throw new MalformedBytesError(`a checkpoint has no log ${number}`);
      byNumber.set(number, { ...log, ...read(reader, log) });
    }
  };
  readList(readCompaction);
  readList(readTransactions);
  const sharedFile =
    reader.remaining === 0 ? NO_SHARED_FILE : { generation: reader.int64(), sizeBytes: reader.uint32() };
  readList(readShared);
  readList(() => ({ lineage: readLineage(reader) }));
  readList((_, { lineage }) => ({ lineage: { ...lineage, lossOffset: reader.int64() } }));
  return { sequence, nextLogNumber, logs: [...byNumber.values()], writtenMs, sharedFile };
}

function readCompaction(reader: ByteReader, log: CheckpointedLog): Partial<CheckpointedLog> {
  const compactedEnd = reader.int64();
  const segments = log.segments.map((segment) => ({ ...segment, generation: reader.int64() }));
  return compactedEnd < 0 ? { lineage: lineageOfNegativeEnd(compactedEnd) } : { compactedEnd, segments };
}

function readTransactions(reader: ByteReader, log: CheckpointedLog): Partial<CheckpointedLog> {
  const segments = log.segments.map((segment) => ({ ...segment, abortedCount: reader.uint32() }));
  return { hasTransactions: true, segments };
}

function readShared(reader: ByteReader): Partial<CheckpointedLog> {
  const [endOffset, sinceMs] = [reader.int64(), reader.int64()];
  const extents: Extent[] = [];
  for (let left = reader.uint32(); left > 0; left--)
    extents.push({ positionBytes: reader.uint32(), sizeBytes: reader.uint32(), crc: reader.uint32() });
  return { shared: { endOffset, sinceMs, extents } };
}

function shiftTimesBack(log: CheckpointedLog, lagMs: number): CheckpointedLog {
  const segments = log.segments.map((segment) => {
    return { ...segment, createdMs: segment.createdMs - lagMs, newestMs: segment.newestMs - lagMs };
  });
  return { ...log, segments };
}

function readLog(reader: ByteReader): CheckpointedLog {
  const number = reader.uint32();
  const name = readReplicaName(reader);
  const [startOffset, endOffset, highWatermark, damagedAt] = [
    reader.int64(),
    reader.int64(),
    reader.int64(),
    reader.int64(),
  ];
  const epochs = readEpochs(reader);
  const segments: SegmentFacts[] = [];
  for (let left = reader.uint32(); left > 0; left--) {
    segments.push({
      baseOffset: reader.int64(),
      generation: 0,
      sizeBytes: reader.uint32(),
      createdMs: reader.int64(),
      newestMs: reader.int64(),
      maxTimestamp: reader.int64(),
      abortedCount: 0,
    });
  }
  const damage = damagedAt < 0 ? undefined : damagedAt;
  const offsets = { startOffset, endOffset, highWatermark, damagedAt: damage, compactedEnd: 0 };
  return { number, name, ...offsets, epochs, lineage: NO_LINEAGE, segments, hasTransactions: false, shared: undefined };
}
