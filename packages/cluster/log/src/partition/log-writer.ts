import { assert, type Offset } from '@moldau/base';
import type { EpochEntry } from '../epoch-history.ts';
import type { Departure } from '../move/departure.ts';
import type { Chunk } from '../segment/chunk.ts';
import type { SegmentStore, WriteTask } from '../segment/segment-store.ts';
import { type Extension, extended } from './extension.ts';
import type { HostedLog } from './hosted-log.ts';
import type { LogHost } from './log-host.ts';
import type { LogOffsets } from './log-offsets.ts';
import type { LogBeginnings, LogCapture } from './log-types.ts';
import type { PartitionLog } from './partition-log.ts';
import { ProducerState } from './producer-state.ts';
import { rebuildProducers } from './rebuild-producers.ts';
import type { RecentAborts } from './recent-aborts.ts';
import { type SharedCapture, type SharedPart, sharedUntilMs } from './sharing.ts';
import type { ReplicaState, StateFiles } from './state-files.ts';
import { memoryOf, type Tail } from './tail.ts';
import { WritePolicy } from './write-policy.ts';

/**
 * The producer state is saved to a new file after this many bytes of batches. Recovery reads up to this much of the
 * segments to rebuild the state.
 */
const STATE_INTERVAL_BYTES = 4 * 1024 * 1024;

/** The members of a {@link LogWriter} that the data directory uses. The others are for the writer's own log. */
export type LogWrites = Pick<
  LogWriter,
  | 'hasChangesForFiles'
  | 'capture'
  | 'write'
  | 'isStateBehind'
  | 'askForState'
  | 'markStateBehind'
  | 'memoryToShare'
  | 'sharedUntilMs'
  | 'sharedMemoryBytes'
  | 'share'
  | 'backlogBytes'
  | 'writeInBackground'
  | 'isRollDue'
>;

/** What a {@link LogWriter} needs from its log, in addition to the members that the data directory sees. */
export interface WrittenLog extends HostedLog, Pick<PartitionLog, 'memoryStart' | 'read'> {
  /** The data directory and the segments. A move to another data directory replaces both. */
  readonly host: LogHost;
  readonly segments: SegmentStore;
  /** Set while the log moves to another data directory. */
  readonly departure: Departure | undefined;
  /** The total size of all batches that were appended or replayed since the log was opened. It never decreases. */
  readonly takenBytes: number;
  /** Whether the producer state is being rebuilt after a truncation. It does not match the log's batches meanwhile. */
  readonly isRebuildingProducers: boolean;
  /** The same as `epochs.entries`, but without allocating the `epochs` object. */
  readonly epochEntries: readonly EpochEntry[];
  reportDamage(offset: Offset | undefined): void;
}

/** The content of a log in memory, which the writer copies to the files. */
interface LogMemory {
  readonly at: LogOffsets;
  readonly tail: Tail;
  readonly producers: ProducerState;
  readonly aborts: RecentAborts;
}

/**
 * Brings the files of one log up to date with its memory, and knows what they still lack. Batches reach the files in
 * four ways:
 *
 * - A checkpoint calls {@link capture}, and then {@link write}. Only this way applies truncations and resets, removes
 *   segments, and saves the producer state.
 * - For a small log, a checkpoint calls {@link share} instead, which puts the batches into the file that the small logs
 *   of a data directory share.
 * - Between checkpoints, {@link writeDirectly} extends the last segment during a flush, in place of the journal.
 * - Between checkpoints, {@link writeInBackground} extends it with batches that the journal has already.
 *
 * Only the writer advances the offsets `captured`, `written` and `sharedEnd`. An append does not call the writer, which
 * finds the new bytes by comparing {@link WrittenLog.takenBytes} with earlier values of it.
 */
export class LogWriter {
  readonly policy: WritePolicy = new WritePolicy();
  readonly #log: WrittenLog;
  readonly #at: LogOffsets;
  readonly #tail: Tail;
  readonly #producers: ProducerState;
  readonly #aborts: RecentAborts;
  readonly #stateFiles: StateFiles;
  /** Whether the next checkpoint must update the log's files even if it has no batches to write. */
  #areFilesBehind: boolean;
  /** The offset to which the next checkpoint must truncate the segments. */
  #truncationPoint: Offset | undefined;
  /** Whether the log was reset (emptied), so that the next checkpoint must remove all segments. */
  #isReset = false;
  /** Whether the running checkpoint is applying a truncation or a reset to the segments. */
  #isTruncatingFiles = false;
  /**
   * The producer state that the log got when it was last reset (emptied). It cannot be rebuilt from the log's batches.
   */
  #resetState: ReplicaState | undefined;
  /**
   * The producer state at the log start offset, until a checkpoint saves it. It is set when a truncation leaves no
   * state file that covers the deleted batches.
   */
  #startState: ReplicaState | undefined;
  /**
   * The log's `takenBytes` when its producer state was last saved; -Infinity if the next checkpoint must save the
   * state.
   */
  #takenAtState: number;
  /** The log's `takenBytes` minus {@link backlogBytes}: the appended bytes that a write to a file has already taken. */
  #takenAtBacklog = 0;
  /**
   * When this log's first batch in the shared file of small logs was appended; undefined if it has none there.
   */
  #sharedSinceMs: number | undefined;
  /**
   * The bytes that background writes have added to the last segment, and that neither the journal nor a checkpoint has
   * recorded yet. The next direct write or checkpoint records them.
   */
  #unrecorded: Extension | undefined;

  constructor(
    log: WrittenLog,
    memory: LogMemory,
    stateFiles: StateFiles,
    { areFilesBehind, bytesSinceState }: Pick<LogBeginnings, 'areFilesBehind' | 'bytesSinceState'>,
  ) {
    this.#log = log;
    this.#at = memory.at;
    this.#tail = memory.tail;
    this.#producers = memory.producers;
    this.#aborts = memory.aborts;
    this.#stateFiles = stateFiles;
    this.#areFilesBehind = areFilesBehind;
    this.#takenAtState = log.takenBytes - bytesSinceState;
  }

  // The methods with which a checkpoint writes the log's own files.

  /** Whether {@link capture} would return changes. */
  get hasChangesForFiles(): boolean {
    return this.#isStateDue || this.#areFilesBehind || this.#at.captured !== this.#at.end;
  }

  /**
   * Takes a snapshot of all changes of the log since the last checkpoint; returns undefined when its files need no
   * change. Do not call it again before {@link write} has written this snapshot.
   */
  capture(): LogCapture | undefined {
    if (!this.hasChangesForFiles) return undefined;
    const log = this.#log;
    log.departure?.freeze?.frames.splice(0);
    const states: ReplicaState[] = this.#isReset && this.#resetState !== undefined ? [this.#resetState] : [];
    if (this.#isStateDue) {
      states.push({ offset: this.#at.end, producers: this.#producers.encode() });
      this.#takenAtState = log.takenBytes;
    }
    // Until this checkpoint ends, recovery reads a truncated segment up to its old size. So it writes
    // only batches there, and no zeros after them.
    if (this.#truncationPoint !== undefined) this.policy.settle(log);
    const task = {
      startOffset: this.#at.start,
      endOffset: this.#at.end,
      truncationPoint: this.#truncationPoint,
      chunks: this.#tail.from(this.#at.captured),
      aborted: this.#aborts.unsaved(),
      ...this.#writeTask(),
    };
    const capture = { isReset: this.#isReset, task, states, resetState: this.#resetState, wasSharing: log.isSharing };
    this.#setShared(undefined);
    this.#areFilesBehind = false;
    this.#isTruncatingFiles = this.#isTruncationPending;
    this.#isReset = false;
    this.#truncationPoint = undefined;
    this.#takenAtBacklog = log.takenBytes;
    this.policy.checkpointed(log);
    this.#unrecorded = undefined;
    this.#at.captured = this.#at.end;
    return capture;
  }

  /**
   * Writes the changes from {@link capture} to the log's files. Synced when resolved. Later changes wait for the next
   * checkpoint. This includes truncations, since a file may be truncated only after the journal has recorded that
   * durably.
   */
  async write(capture: LogCapture): Promise<void> {
    const log = this.#log;
    if (capture.task.chunks.length > 0 || capture.states.length > 0) await log.segments.makeDirectory();
    if (log.hasFiles) await this.#writeFiles(capture);
    this.#isTruncatingFiles = false;
    this.#at.written = this.#at.captured;
    if (capture.wasSharing) this.dropFromMemory(this.#at.written);
    this.#aborts.saved(this.#at.captured, log.memoryStart);
    log.host.changed(log);
    if (!log.segments.holdsSpareBytes) return;
    // Only a checkpoint frees these bytes, so ask for another one, even if no append follows.
    this.markFilesBehind();
    log.host.checkpointLater();
  }

  async #writeFiles(capture: LogCapture): Promise<void> {
    const log = this.#log;
    if (capture.isReset) await log.segments.removeAll();
    await log.segments.apply(capture.task);
    if (capture.task.truncationPoint !== undefined) log.departure?.truncated(capture.task.truncationPoint);
    log.reportDamage(log.segments.takeDamage());
    for (const state of capture.states) await this.#stateFiles.save(state);
    for (let state = this.#startState; state !== undefined; state = this.#startState) {
      this.#startState = undefined;
      await this.#stateFiles.save(state);
    }
    // Discard saved producer states that no longer match the log, because it was truncated or reset during this write.
    this.#stateFiles.truncateTo(capture.resetState === this.#resetState ? this.#at.captured : -1);
    await this.#stateFiles.tidy();
    // Remove segments last, because only now is the producer state of their batches saved in a file.
    await log.segments.trim(capture.task);
  }

  /** Makes the next checkpoint update the log's files even if it has no batches to write. */
  markFilesBehind(): void {
    this.#areFilesBehind = true;
    this.#log.host.changed(this.#log);
  }

  /** Drops the appends below this offset from memory. The segments must hold them. */
  dropFromMemory(end: Offset): void {
    for (let freed = this.#tail.dropOldest(end); freed > 0; freed = this.#tail.dropOldest(end))
      this.#log.host.released(freed);
  }

  // The methods that record truncations, resets and other events of the log, so that its files are changed to match.

  /** Whether the log was truncated or reset, and no checkpoint has finished applying that to the segments. */
  get hasUnappliedTruncation(): boolean {
    return this.#isTruncatingFiles || this.#isTruncationPending;
  }

  get #isTruncationPending(): boolean {
    return this.#isReset || this.#truncationPoint !== undefined;
  }

  /** Called when the log is truncated to this batch boundary, before its offsets are lowered. */
  truncated(boundary: Offset): void {
    if (boundary < this.#at.captured) this.truncateSegmentsTo(boundary);
    this.#stateFiles.truncateTo(boundary);
  }

  /** Makes the next checkpoint that updates the log's files truncate the segments to this offset, or to a lower one. */
  truncateSegmentsTo(offset: Offset): void {
    this.#truncationPoint = Math.min(this.#truncationPoint ?? offset, offset);
  }

  /** Called when the log is emptied and starts at this offset, after it has got its new producer state. */
  reset(offset: Offset): void {
    this.#stateFiles.truncateTo(-1);
    this.#isReset = true;
    this.#resetState = { offset, producers: this.#producers.encode() };
    this.#startState = undefined;
    this.#truncationPoint = undefined;
    this.#takenAtState = Number.NEGATIVE_INFINITY;
  }

  /**
   * Called before recovery loads batches into the log's memory. They do not count as {@link backlogBytes}, since the
   * next checkpoint writes them.
   *
   * @param shared the leading part of these batches that stays in the shared file of small logs, if any
   */
  replayStarts(shared: SharedPart | undefined, bytes: number): void {
    this.#setShared(shared);
    this.#takenAtBacklog += bytes;
  }

  /** Switches to the copies of the producer state files in this directory, after the log has moved there. */
  relocate(directory: string): void {
    this.#stateFiles.relocate(directory);
  }

  /** Frees the producer states, which can take megabytes. */
  close(): void {
    this.#resetState = undefined;
    this.#startState = undefined;
  }

  // The methods that save the producer state to `.state` files.

  /** Whether no file has the producer state as of the log end. */
  get isStateBehind(): boolean {
    return this.#bytesSinceState > 0 || this.#stateFiles.newestOffset !== this.#at.end;
  }

  /**
   * Makes the next checkpoint write all batches to the segments and save the producer state, unless a file already has
   * the current state.
   *
   * @param unlessBelowBytes nothing is done if recovery can rebuild the state from fewer bytes of batches than this
   */
  askForState(unlessBelowBytes = 0): void {
    this.policy.settle(this.#log);
    const readableFrom = Math.max(this.#at.start, this.#log.segments.segments[0]?.baseOffset ?? this.#at.written);
    if (this.#bytesSinceState < unlessBelowBytes && this.#stateFiles.newestOffset >= readableFrom) return;
    if (this.isStateBehind) this.markStateBehind();
  }

  /** Makes the next checkpoint save the producer state. */
  markStateBehind(): void {
    this.policy.settle(this.#log);
    this.#takenAtState = Number.NEGATIVE_INFINITY;
    this.markFilesBehind();
  }

  /**
   * Keeps the producer state as of the log start offset for the next checkpoint, if a truncation has left no saved
   * state that covers the deleted batches. Without it the state could be lost: a checkpoint that runs while the state
   * is being rebuilt saves no other one, and removes the state files above the truncation point.
   */
  keepStartState(): void {
    const { start: startOffset, end: endOffset } = this.#at;
    if (Math.max(this.#stateFiles.newestOffset, this.#resetState?.offset ?? 0) >= startOffset) return;
    const droppedMax = this.#producers.rewind({ startOffset, endOffset });
    // The file outlasts further truncations, which may remove the only batches that show these producers.
    const saved = new ProducerState();
    saved.replaceWith(this.#producers.encode());
    saved.markHistoryLost(droppedMax);
    this.#startState = { offset: startOffset, producers: saved.encode() };
  }

  /** Rebuilds the producer state after a truncation, from the newest saved state and the batches after it. */
  async rebuildProducers(): Promise<void> {
    const hasResetState = this.#resetState !== undefined && this.#resetState.offset <= this.#at.end;
    const state = (await this.#stateFiles.load(this.#at.end)) ?? (hasResetState ? this.#resetState : undefined);
    await rebuildProducers(this.#producers, state, {
      startOffset: this.#at.start,
      endOffset: this.#at.end,
      nowMs: this.#log.ageNowMs,
      read: (from, limits) => this.#log.read(from, limits),
    });
    this.#producers.replicated(this.#at.highWatermark);
    if ((state?.offset ?? 0) < this.#at.start) this.markStateBehind();
  }

  /**
   * Checks the producer state files, and makes the next checkpoint save a new one if any is damaged. Must not run
   * during a checkpoint.
   */
  async repairStateFiles(): Promise<void> {
    if (!this.#log.isClosed && (await this.#stateFiles.dropDamaged())) this.markStateBehind();
  }

  /** The size of the batches that were appended since the producer state was last saved. */
  get #bytesSinceState(): number {
    return this.#log.takenBytes - this.#takenAtState;
  }

  /**
   * Whether the next checkpoint must save the producer state. Usually it must after {@link STATE_INTERVAL_BYTES}. But a
   * clean stop with many small logs does not save their state. So small logs save it earlier, when their files are
   * written anyway: when they leave the shared file, and when the log start passes their newest state file.
   */
  get #isStateDue(): boolean {
    if (this.#log.isRebuildingProducers) return false;
    const { sharedLogBytesMax } = this.#log.host;
    if (sharedLogBytesMax > 0 && this.#stateFiles.newestOffset < this.#at.start) return true;
    return this.#bytesSinceState >= (this.#log.isSharing ? sharedLogBytesMax : STATE_INTERVAL_BYTES);
  }

  // The methods for the shared file, in which the small logs of a data directory keep batches instead of in segments.

  /**
   * When this log's first batch in the shared file of small logs was appended; undefined if it has none there.
   */
  get sharedSinceMs(): number | undefined {
    return this.#sharedSinceMs;
  }

  /**
   * The memory that this log's batches in the shared file of small logs take. They stay in memory, since reads do not
   * use that file.
   */
  get sharedMemoryBytes(): number {
    const endOffset = this.#at.sharedEnd ?? -1;
    const chunks = this.#log.unwrittenChunks;
    return chunks.reduce((sum, chunk) => sum + (chunk.endOffset <= endOffset ? memoryOf(chunk) : 0), 0);
  }

  /**
   * Returns the memory that the log would keep if a checkpoint put its batches into the shared file of small logs.
   * Returns 0 when all its batches are in segments, or when it must write its own files. A log may use the shared file
   * only if its sole changes are appends, and these would neither start a new segment nor make one expire.
   */
  memoryToShare(nowMs: number): number {
    const log = this.#log;
    const hasOnlyAppends = !this.#areFilesBehind && log.damagedAt === undefined && !log.isClosed;
    if (!hasOnlyAppends || this.#bytesSinceState >= STATE_INTERVAL_BYTES) return 0;
    const { bytes, memory } = this.#tail.sizeFrom(this.#at.written);
    if (memory === 0 || memory > log.host.sharedLogBytesMax) return 0;
    const { segmentBytesMax, retentionBytes } = log.config;
    if (retentionBytes >= 0 && bytes >= retentionBytes) return 0;
    if (log.segmentCount === 0) return bytes <= segmentBytesMax ? memory : 0;
    // The checksums of the shared file cover base offsets.
    const segment = log.segments.segmentWithRoom(log.unwrittenChunks, {
      limits: log.config,
      nowMs,
      hasParities: false,
    });
    return segment === undefined ? 0 : memory;
  }

  /**
   * Returns until when this log may keep batches in the shared file of small logs instead of writing them to a segment.
   * The time is that of the age clock, which retention uses. Returns Infinity when all batches are in segments.
   */
  sharedUntilMs(nowMs: number): number {
    const [first] = this.#log.unwrittenChunks;
    if (first === undefined) return Number.POSITIVE_INFINITY;
    return sharedUntilMs(this.#log.config, first, { sinceMs: this.#sharedSinceMs, nowMs });
  }

  /**
   * Returns the appends since the last checkpoint, for the shared file of small logs. A checkpoint calls this instead
   * of {@link capture}.
   */
  share(nowMs: number): SharedCapture {
    const { written, captured, end, sharedEnd } = this.#at;
    assert(!this.#areFilesBehind && captured === written, 'the files of a log in the shared file are current');
    const chunks = this.#tail.from(sharedEnd ?? written);
    const sinceMs = Math.min(this.#sharedSinceMs ?? chunks[0]?.firstAppendMs ?? nowMs, nowMs);
    // Tell retention about a changed time, because retention decides when the log must leave the shared file.
    if (sinceMs !== this.#sharedSinceMs) this.#log.host.expiryChanged(this.#log);
    this.#setShared({ endOffset: end, sinceMs });
    this.#takenAtBacklog = this.#log.takenBytes;
    this.dropFromMemory(written);
    return { endOffset: end, sinceMs, segmentsEnd: written, chunks };
  }

  #setShared(shared: SharedPart | undefined): void {
    this.#at.sharedEnd = shared?.endOffset;
    this.#sharedSinceMs = shared?.sinceMs;
  }

  // The methods that extend the last segment between two checkpoints.

  /**
   * The size of the appends that no checkpoint, direct write or background write has taken yet. Appends that were
   * truncated still count.
   */
  get backlogBytes(): number {
    return this.#log.takenBytes - this.#takenAtBacklog;
  }

  /** Whether the last segment is too full or too old for the appends that wait. Only a checkpoint starts a new one. */
  get isRollDue(): boolean {
    // The last append stands for all, since each flush asks. A roll that this misses waits for the next checkpoint.
    const added = { bytes: this.backlogBytes, lastAppendMs: this.#tail.lastAppendMs };
    return this.#log.segments.isFullFor(added, this.#writeTask());
  }

  /**
   * Writes all appends that no segment has to the last segment, during the journal's next flush. Returns false when the
   * segment cannot take them now.
   *
   * @param savedBytes the size of the appends that are not in the journal yet, and now bypass it
   */
  writeDirectly(savedBytes: number): boolean {
    if (!this.#mayExtend) return false;
    const log = this.#log;
    const { captured, end: endOffset, flushed: durableEnd } = this.#at;
    const chunks = this.#tail.from(captured);
    const task = this.#writeTask();
    const segment = log.segments.segmentWithRoom(chunks, task);
    if (segment === undefined) return false;
    const { positionBytes, sizeBytes, crc, maxTimestamp } = extended(
      segment,
      this.#unrecorded,
      chunks,
      log.host.checksum,
    );
    this.#takenAtBacklog = log.takenBytes;
    this.#unrecorded = undefined;
    this.#at.captured = endOffset;
    log.host.put(
      {
        kind: 'written',
        log: log.number,
        durableEnd,
        endOffset,
        segment: segment.baseOffset,
        positionBytes,
        sizeBytes,
        crc,
        maxTimestamp,
        epochs: log.epochEntries,
      },
      {
        write: () => log.segments.extend(segment, 'journal', chunks, task),
        durable: () => this.#extended(chunks, savedBytes),
      },
    );
    return true;
  }

  /**
   * Copies the oldest flushed appends that no segment has to the last segment, and syncs it. No journal frame records
   * this write, so after a crash recovery would truncate these bytes and take the appends from the journal. Must not be
   * called during a checkpoint, and the next checkpoint must wait for it. Returns undefined when the segment cannot
   * take the appends now.
   *
   * @param bytesMax size after which no more appends are taken
   */
  writeInBackground(bytesMax: number): Promise<void> | undefined {
    if (!this.#mayExtend) return undefined;
    const log = this.#log;
    const chunks = this.#tail.within({ from: this.#at.captured, to: this.#at.flushed }, bytesMax);
    const task = this.#writeTask();
    const segment = log.segments.segmentWithRoom(chunks, task);
    const last = chunks.at(-1);
    if (segment === undefined || last === undefined) return undefined;
    this.#unrecorded = extended(segment, this.#unrecorded, chunks, log.host.checksum);
    this.#at.captured = last.endOffset;
    const backlogBytes = this.#tail.from(last.endOffset).reduce((sum, chunk) => sum + chunk.bytes.length, 0);
    this.#takenAtBacklog = log.takenBytes - backlogBytes;
    return log.segments.extend(segment, 'checkpoint', chunks, task).then(() => this.#extended(chunks, 0));
  }

  /**
   * Whether the last segment may grow before the next checkpoint. It may not while another write to it runs, or when
   * that checkpoint must first truncate it or move the log's batches out of the shared file of small logs.
   */
  get #mayExtend(): boolean {
    const log = this.#log;
    if (log.departure?.freeze !== undefined) return false;
    const isSettled = this.#at.captured === this.#at.written && !this.#isTruncationPending;
    return isSettled && !log.isSharing && log.damagedAt === undefined && !log.isClosed;
  }

  #writeTask(): WriteTask {
    const { config: limits, ageNowMs: nowMs, departure } = this.#log;
    // A move copies the files, and needs them to stay as they are.
    const blocks = departure === undefined ? this.policy.decide(this.#log, nowMs) : undefined;
    return { limits, nowMs, hasParities: true, blocks };
  }

  #extended(chunks: readonly Chunk[], savedBytes: number): void {
    // Use `captured` and not the end of the written appends: it is lower if the log was truncated meanwhile. The next
    // checkpoint then truncates the segment.
    this.#at.written = this.#at.captured;
    this.markFilesBehind();
    this.#log.host.written(chunks, savedBytes);
  }
}
