import { assert, type Offset } from '@moldau/base';
import { splitBatches } from '@moldau/records';
import type { EpochEntry } from '../epoch-history.ts';
import {
  changesFiles,
  type JournalFrame,
  type LogNumber,
  type PartitionFrame,
  type ReplicaName,
  type WrittenFrame,
} from '../journal/partition-frames.ts';
import { type Lineage, NO_LINEAGE, truncatedLineage } from '../lineage.ts';
import { endOf } from '../partition/append-checks.ts';
import type { RedoOperation } from '../partition/log-types.ts';
import { sliceBatches } from '../partition/tail.ts';
import type { SegmentFacts } from '../segment/segment.ts';
import type { Checkpoint, CheckpointedLog, SharedRecords } from './checkpoint-file.ts';
import type { FoundExtents } from './shared-file.ts';

/**
 * The changes that the journal adds to one log of a checkpoint. Recovery collects them before any file is changed.
 *
 * Each log has one offset called the base. Below it the segments hold the log; above it their content is ignored. A
 * truncation below the base lowers it, and a direct write to the segments raises it. So it does not matter how far the
 * segments had followed the journal before the crash: they are truncated to the base, and the collected appends follow.
 * The log's batches in the shared file of small logs are the first of these appends.
 */
export interface LogRedo {
  readonly number: LogNumber;
  readonly name: ReplicaName;
  /** The segments that the checkpoint lists, extended by the direct writes to them that the journal records. */
  segments: readonly SegmentFacts[];
  /** The leader epochs of the records in the segments. */
  epochs: readonly EpochEntry[];
  /** End offset of the segments, before any truncation. */
  segmentsEnd: Offset;
  startOffset: Offset;
  /** The log's high watermark. A truncation lowers it, since the records appended afterwards may not be replicated. */
  highWatermark: Offset;
  base: Offset;
  end: Offset;
  /** The segments' `.aborted` files list all aborted transactions whose markers lie below this offset. */
  abortedEnd: Offset;
  /** The appends and new leader epochs to apply again, in order. All of them lie at or above `base`. */
  operations: RedoOperation[];
  /** Set when the log was reset: the files in its directory are then ignored. */
  reset: { readonly epochs: readonly EpochEntry[]; readonly producers: Uint8Array } | undefined;
  damagedAt: Offset | undefined;
  /** The offset below which the log is compacted. A truncation below this offset lowers it. */
  compactedEnd: Offset;
  lineage: Lineage;
  /**
   * Whether the journal has other changes than appends and new epochs. The next checkpoint must then update the log's
   * files.
   */
  areFilesBehind: boolean;
  readonly shared: SharedRecords | undefined;
  /**
   * Set when the log's batches in the shared file are damaged: the offset from which they are lost, and their bytes.
   */
  lost: { readonly offset: Offset; readonly parts: readonly Uint8Array[] } | undefined;
}

/** Applies the frames of the journal to a checkpoint in memory, and so collects a {@link LogRedo} for each log. */
export class Redo {
  readonly logs: Map<LogNumber, LogRedo> = new Map();
  readonly deleted: ReplicaName[] = [];
  nextLogNumber: LogNumber;
  readonly #nowMs: number;

  /** @param nowMs the current time of the age clock, which retention uses */
  constructor(checkpoint: Checkpoint, extents: ReadonlyMap<LogNumber, FoundExtents>, nowMs: number) {
    this.#nowMs = nowMs;
    this.nextLogNumber = checkpoint.nextLogNumber;
    for (const log of checkpoint.logs) {
      this.logs.set(log.number, {
        ...log,
        segmentsEnd: log.endOffset,
        base: log.endOffset,
        end: log.shared?.endOffset ?? log.endOffset,
        abortedEnd: log.endOffset,
        ...sharedOperations(log, extents.get(log.number)),
        reset: undefined,
        areFilesBehind: false,
      });
    }
  }

  apply(frame: JournalFrame): void {
    if (frame.kind === 'create') {
      this.#create(frame.log, frame.name);
      return;
    }
    const log = this.logs.get(frame.log);
    if (log === undefined) {
      // Ignore the frame of a log that was deleted before this frame or before the checkpoint. This is safe: a replica
      // directory that neither the journal nor the checkpoint knows is moved to `stray/` with all its data.
      assert(frame.log < this.nextLogNumber, 'journal frames name logs that were created', {
        log: frame.log,
        kind: frame.kind,
      });
      return;
    }
    if (changesFiles(frame)) log.areFilesBehind = true;
    switch (frame.kind) {
      case 'append':
        append(log, frame);
        return;
      case 'written':
        written(log, frame, this.#nowMs);
        return;
      case 'truncate':
        truncate(log, frame.endOffset);
        return;
      case 'delete':
        this.logs.delete(frame.log);
        this.deleted.push(log.name);
        return;
      case 'stray':
        this.logs.delete(frame.log);
        return;
      case 'reset':
        log.startOffset = frame.offset;
        log.highWatermark = frame.offset;
        log.base = frame.offset;
        log.end = frame.offset;
        log.abortedEnd = frame.offset;
        log.operations = [];
        log.reset = { epochs: frame.epochs, producers: frame.producers };
        log.damagedAt = undefined;
        log.compactedEnd = 0;
        log.lineage = NO_LINEAGE;
        log.lost = undefined;
        return;
      case 'lineage':
        log.lineage = frame.lineage;
        return;
      case 'start':
        log.startOffset = Math.max(log.startOffset, frame.startOffset);
        return;
      case 'epoch':
        log.operations.push({ kind: 'epoch', epoch: frame.epoch, startOffset: frame.startOffset });
    }
  }

  #create(number: LogNumber, name: ReplicaName): void {
    this.nextLogNumber = Math.max(this.nextLogNumber, number + 1);
    this.logs.set(number, {
      number,
      name,
      highWatermark: 0,
      segments: [],
      epochs: [],
      segmentsEnd: 0,
      startOffset: 0,
      base: 0,
      end: 0,
      abortedEnd: 0,
      operations: [],
      reset: undefined,
      damagedAt: undefined,
      compactedEnd: 0,
      lineage: NO_LINEAGE,
      areFilesBehind: false,
      shared: undefined,
      lost: undefined,
    });
  }
}

/**
 * Returns the operations that restore a log's batches from the shared file of small logs. The leader epochs come first,
 * because the batches alone do not show where an epoch begins if a gap precedes its first batch.
 */
function sharedOperations(log: CheckpointedLog, found: FoundExtents | undefined): Pick<LogRedo, 'operations' | 'lost'> {
  const { shared } = log;
  if (shared === undefined) return { operations: [], lost: undefined };
  assert(found !== undefined, 'the extents of a log in the shared file were read', { log: log.number });
  const operations = log.epochs
    .filter(({ startOffset }) => startOffset >= log.endOffset && startOffset < shared.endOffset)
    .map((entry): RedoOperation => ({ kind: 'epoch', ...entry }));
  let endOffset = log.endOffset;
  for (const batches of found.intact) {
    const split = splitBatches(batches);
    const baseOffset = split[0]?.header.baseOffset ?? endOffset;
    endOffset = endOf(split, endOffset);
    operations.push({ kind: 'append', baseOffset, endOffset, batches });
  }
  return { operations, lost: found.rest.length === 0 ? undefined : { offset: endOffset, parts: found.rest } };
}

function append(log: LogRedo, frame: Extract<PartitionFrame, { kind: 'append' }>): void {
  // The journal and the checkpoint together hold everything that was durable. If records are missing between them, the
  // later ones are not appended, since a log cannot have holes.
  if (frame.durableEnd > log.end) log.damagedAt ??= log.end;
  if (log.damagedAt !== undefined && frame.baseOffset > log.end && frame.durableEnd > log.end) return;
  const { baseOffset, endOffset, batches } = frame;
  log.operations.push({ kind: 'append', baseOffset, endOffset, batches });
  log.end = endOffset;
}

function written(log: LogRedo, frame: WrittenFrame, nowMs: number): void {
  const last = log.segments.at(-1);
  // If earlier bytes of the segment are missing, mark the log as damaged and ignore this write.
  if (last?.baseOffset !== frame.segment || last.sizeBytes !== frame.positionBytes) {
    log.damagedAt ??= log.end;
    return;
  }
  const grown = {
    ...last,
    sizeBytes: last.sizeBytes + frame.sizeBytes,
    newestMs: Math.max(last.newestMs, nowMs),
    maxTimestamp: Math.max(last.maxTimestamp, frame.maxTimestamp),
  };
  log.segments = [...log.segments.slice(0, -1), grown];
  log.epochs = frame.epochs;
  log.segmentsEnd = frame.endOffset;
  log.base = frame.endOffset;
  log.end = frame.endOffset;
  log.operations = [];
  log.lost = undefined;
}

function truncate(log: LogRedo, endOffset: Offset): void {
  if (endOffset >= log.end) return;
  log.end = endOffset;
  log.highWatermark = Math.min(log.highWatermark, endOffset);
  log.compactedEnd = Math.min(log.compactedEnd, endOffset);
  log.lineage = truncatedLineage(log.lineage, endOffset);
  log.abortedEnd = Math.min(log.abortedEnd, endOffset);
  if (endOffset <= (log.lost?.offset ?? -1)) log.lost = undefined;
  if (endOffset <= log.base) {
    log.base = endOffset;
    log.operations = [];
    return;
  }
  log.operations = log.operations.flatMap((operation): RedoOperation[] => {
    if (operation.kind === 'epoch') return operation.startOffset < endOffset ? [operation] : [];
    if (operation.endOffset <= endOffset) return [operation];
    if (operation.baseOffset >= endOffset) return [];
    const slice = sliceBatches(operation.batches, 0, { maxBytes: Infinity, end: endOffset, minOneBatch: true }, true);
    return slice === undefined ? [] : [{ ...operation, endOffset: slice.endOffset, batches: slice.bytes }];
  });
}
