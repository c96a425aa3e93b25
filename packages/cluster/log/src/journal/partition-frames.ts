import {
  ByteReader,
  ByteWriter,
  type LeaderEpoch,
  MalformedBytesError,
  type Offset,
  type PartitionId,
  pooledBytes,
  type TopicId,
  uuidFromBytes,
  uuidToBytes,
} from '@moldau/base';
import type { EpochEntry } from '../epoch-history.ts';
import { type Lineage, readLineage, writeLineage } from '../lineage.ts';
import { lineageOfPurgeFrame } from '../old-formats/index.ts';
import type { Frame } from './frame.ts';

/**
 * The frames of a data directory's journal. Every payload starts with the number that the directory gave to the log.
 * Frames that change the end of a log record the end that was durable when they were written.
 *
 *     1 append    u32 log, i64 durable end, i64 base offset, i64 end offset, batches
 *     2 truncate  u32 log, i64 durable end, i64 new end, which is a batch boundary
 *     3 create    u32 log, 16 bytes topic id, i32 partition, i64 incarnation
 *     4 delete    u32 log
 *     5 stray     u32 log: its directory moves to stray/
 *     6 reset     u32 log, i64 offset of the empty log, u32 count of epochs (i32 epoch, i64 start offset), producers
 *     7 start     u32 log, i64 new start offset
 *     8 epoch     u32 log, i32 epoch, i64 start offset
 *     9 written   u32 log, i64 durable end, i64 end offset, i64 base offset of the segment, u32 position, u32 count of bytes,
 *                 u32 their CRC-32C, i64 highest timestamp, u32 count of epochs (i32 epoch, i64 start offset)
 *    10 lineage   u32 log, its new {@link Lineage}
 *                 From level 19 an i64 loss offset follows, unless it is 0
 */
export type LogNumber = number;

/**
 * Identifies a replica. The incarnation distinguishes it from an earlier replica of the same partition on this disk.
 */
export interface ReplicaName {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  readonly incarnation: number;
}

export type PartitionFrame =
  | {
      readonly kind: 'append';
      readonly log: LogNumber;
      readonly durableEnd: Offset;
      readonly baseOffset: Offset;
      readonly endOffset: Offset;
      readonly batches: Uint8Array;
    }
  | { readonly kind: 'truncate'; readonly log: LogNumber; readonly durableEnd: Offset; readonly endOffset: Offset }
  | { readonly kind: 'create'; readonly log: LogNumber; readonly name: ReplicaName }
  | { readonly kind: 'delete'; readonly log: LogNumber }
  | { readonly kind: 'stray'; readonly log: LogNumber }
  | {
      readonly kind: 'reset';
      readonly log: LogNumber;
      readonly offset: Offset;
      readonly epochs: readonly EpochEntry[];
      readonly producers: Uint8Array;
    }
  | { readonly kind: 'lineage'; readonly log: LogNumber; readonly lineage: Lineage }
  | { readonly kind: 'start'; readonly log: LogNumber; readonly startOffset: Offset }
  | { readonly kind: 'epoch'; readonly log: LogNumber; readonly epoch: LeaderEpoch; readonly startOffset: Offset };

/**
 * The journal frame that records a direct write: a large append that went to the log's last segment instead of the
 * journal. The segments then hold the log up to `endOffset`, so the frame supersedes all earlier frames of the log.
 */
export interface WrittenFrame {
  readonly kind: 'written';
  readonly log: LogNumber;
  readonly durableEnd: Offset;
  readonly endOffset: Offset;
  /** Base offset of the segment that was extended. */
  readonly segment: Offset;
  readonly positionBytes: number;
  readonly sizeBytes: number;
  readonly crc: number;
  /** Highest timestamp of the new batches; -1 if they have none. */
  readonly maxTimestamp: number;
  /** All leader epochs of the log, except those whose records are deleted. */
  readonly epochs: readonly EpochEntry[];
}

export type JournalFrame = PartitionFrame | WrittenFrame;

const TYPES = {
  append: 1,
  truncate: 2,
  create: 3,
  delete: 4,
  stray: 5,
  reset: 6,
  start: 7,
  epoch: 8,
  written: 9,
  lineage: 10,
} as const;

/** Bytes of an append frame's payload before the batches. */
export const APPEND_PREFIX_BYTES = 28;
/** Enough for a `written` frame with a few leader epochs. */
const USUAL_PAYLOAD_BYTES = 128;

/** Whether the next checkpoint must update the files of the log for this frame, even those of a small log. */
export function changesFiles({ kind }: JournalFrame): boolean {
  return kind !== 'append' && kind !== 'epoch' && kind !== 'lineage';
}

/** Encodes a frame. The batches are not copied. */
export function encodeJournalFrame(frame: JournalFrame): { type: number; parts: Uint8Array[] } {
  const writer = new ByteWriter(
    pooledBytes(frame.kind === 'append' ? APPEND_PREFIX_BYTES : USUAL_PAYLOAD_BYTES),
  ).uint32(frame.log);
  const parts: Uint8Array[] = [];
  switch (frame.kind) {
    case 'append':
      writer.int64(frame.durableEnd).int64(frame.baseOffset).int64(frame.endOffset);
      parts.push(frame.batches);
      break;
    case 'truncate':
      writer.int64(frame.durableEnd).int64(frame.endOffset);
      break;
    case 'create':
      writeReplicaName(writer, frame.name);
      break;
    case 'reset':
      writer.int64(frame.offset);
      writeEpochs(writer, frame.epochs);
      parts.push(frame.producers);
      break;
    case 'lineage':
      writeLineage(writer, frame.lineage);
      if (frame.lineage.lossOffset > 0) writer.int64(frame.lineage.lossOffset);
      break;
    case 'start':
      writer.int64(frame.startOffset);
      break;
    case 'epoch':
      writer.int32(frame.epoch).int64(frame.startOffset);
      break;
    case 'written':
      writer.int64(frame.durableEnd).int64(frame.endOffset).int64(frame.segment);
      writer.uint32(frame.positionBytes).uint32(frame.sizeBytes).uint32(frame.crc).int64(frame.maxTimestamp);
      writeEpochs(writer, frame.epochs);
      break;
    case 'delete':
    case 'stray':
      break;
  }
  return { type: TYPES[frame.kind], parts: [writer.finish(), ...parts] };
}

/** @throws MalformedBytesError for a frame with a valid checksum and a payload that this version cannot read */
export function decodeJournalFrame(frame: Pick<Frame, 'type' | 'payload'>): JournalFrame {
  const reader = new ByteReader(frame.payload);
  const log = reader.uint32();
  switch (frame.type) {
    case TYPES.append: {
      const [durableEnd, baseOffset, endOffset] = [reader.int64(), reader.int64(), reader.int64()];
      return { kind: 'append', log, durableEnd, baseOffset, endOffset, batches: reader.bytes(reader.remaining) };
    }
    case TYPES.truncate:
      return { kind: 'truncate', log, durableEnd: reader.int64(), endOffset: reader.int64() };
    case TYPES.create:
      return { kind: 'create', log, name: readReplicaName(reader) };
    case TYPES.delete:
      return { kind: 'delete', log };
    case TYPES.stray:
      return { kind: 'stray', log };
    case TYPES.reset:
      return {
        kind: 'reset',
        log,
        offset: reader.int64(),
        epochs: readEpochs(reader),
        producers: reader.bytes(reader.remaining),
      };
    case TYPES.lineage: {
      const lineage = { ...readLineage(reader), lossOffset: reader.remaining === 0 ? 0 : reader.int64() };
      return { kind: 'lineage', log, lineage };
    }
    case TYPES.start: {
      const startOffset = reader.int64();
      if (reader.remaining === 0) return { kind: 'start', log, startOffset };
      return { kind: 'lineage', log, lineage: lineageOfPurgeFrame(reader) };
    }
    case TYPES.epoch:
      return { kind: 'epoch', log, epoch: reader.int32(), startOffset: reader.int64() };
    case TYPES.written:
      return {
        kind: 'written',
        log,
        durableEnd: reader.int64(),
        endOffset: reader.int64(),
        segment: reader.int64(),
        positionBytes: reader.uint32(),
        sizeBytes: reader.uint32(),
        crc: reader.uint32(),
        maxTimestamp: reader.int64(),
        epochs: readEpochs(reader),
      };
    default:
      throw new MalformedBytesError(`unknown journal frame type ${frame.type}; a newer version wrote it`);
  }
}

export function writeReplicaName(writer: ByteWriter, name: ReplicaName): void {
  writer.bytes(uuidToBytes(name.topicId)).int32(name.partition).int64(name.incarnation);
}

export function readReplicaName(reader: ByteReader): ReplicaName {
  return { topicId: uuidFromBytes(reader.bytes(16)), partition: reader.int32(), incarnation: reader.int64() };
}

export function writeEpochs(writer: ByteWriter, epochs: readonly EpochEntry[]): void {
  writer.uint32(epochs.length);
  for (const { epoch, startOffset } of epochs) writer.int32(epoch).int64(startOffset);
}

/** @throws MalformedBytesError unless epochs and start offsets strictly increase */
export function readEpochs(reader: ByteReader): EpochEntry[] {
  const epochs: EpochEntry[] = [];
  for (let left = reader.uint32(); left > 0; left--) {
    const entry = { epoch: reader.int32(), startOffset: reader.int64() };
    const last = epochs.at(-1);
    if (last !== undefined && (entry.epoch <= last.epoch || entry.startOffset <= last.startOffset)) {
      throw new MalformedBytesError(`epoch ${entry.epoch} follows epoch ${last.epoch}`);
    }
    epochs.push(entry);
  }
  return epochs;
}
