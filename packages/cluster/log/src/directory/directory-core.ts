import {
  assert,
  type Checksum,
  DiskError,
  isShortage,
  type Logger,
  type Offset,
  type Ports,
  randomFraction,
  type Timer,
  TransientSet,
} from '@moldau/base';
import { AgeClock } from '../age-clock.ts';
import { writeCheckedFile } from '../checked-file.ts';
import type { FrameLog, LinkedWrite } from '../journal/frame-log.ts';
import { encodeJournalFrame, type JournalFrame, type PartitionFrame } from '../journal/partition-frames.ts';
import type { LogDirectoryConfig } from '../log-config.ts';
import type { HostedLog, ObservedLog } from '../partition/hosted-log.ts';
import type { AppendFrame, DirectIoRules, LogHost, Rejection } from '../partition/log-host.ts';
import type { PartitionLog } from '../partition/partition-log.ts';
import { SharedReads } from '../partition/shared-reads.ts';
import { CHUNK_OVERHEAD_BYTES } from '../partition/tail.ts';
import type { Chunk } from '../segment/chunk.ts';
import { OpenSegments } from '../segment/open-segments.ts';
import type { SpaceWaits } from '../space-waits.ts';
import { DAMAGED_FILE_NAME } from './directory-recovery.ts';
import { FreeSpace } from './free-space.ts';
import { inSlices } from './in-slices.ts';
import { LogCensus } from './log-census.ts';
import type { LogDirectory } from './log-directory.ts';
import { isNewCopy } from './replica-directory.ts';
import { SegmentWrites } from './segment-writes.ts';
import { TailCache } from './tail-cache.ts';

export type LogDirectoryPorts = Pick<
  Ports,
  'disk' | 'checksum' | 'compression' | 'clock' | 'timers' | 'random' | 'logger'
>;

/** Observes all changes of the logs in a directory. The simulation compares them with the expected content. */
export interface LogObserver {
  /**
   * Called when the data directory is open, and all recovered records are in segments or in the shared file of small
   * logs.
   */
  opened(directory: ObservedDirectory): void;
  /** Called for each change of a log, in order, before the change is durable. */
  changed(log: ObservedLog, frame: PartitionFrame): void;
  /** Called when a new copy replaces a log, before its files move. Its earlier changes are not reported. */
  replaced(log: ObservedLog, copy: ObservedLog): void;
  /** Called when compacted segments have replaced old ones, before the old files are removed. */
  compacted(log: ObservedLog): void;
  /** Called when earlier records from the bucket have lowered the log's start. The segments below `end` may be new. */
  refilled(log: ObservedLog, end: Offset): void;
  /**
   * Called during the move of a log to another data directory: when the copy in `directory` has all changes so far
   * (`copied`), right before the log switches to the copy (`switched`), and when the move has failed (`failed`).
   */
  moves(log: ObservedLog, step: 'copied' | 'switched' | 'failed', directory: string): void;
}

/** A data directory as its {@link LogObserver} sees it. */
interface ObservedDirectory extends Pick<LogDirectory, 'path' | 'directoryId' | 'verdict'> {
  logs(): Iterable<ObservedLog>;
}

export interface LogDirectoryEvents {
  /** Called once per flush with the logs whose durable end offset or durable start offset has advanced. */
  onFlushed(logs: readonly PartitionLog[]): void;
  /**
   * Called once, when the disk has failed. No more appends or flushes succeed; close the directory. `marked` resolves
   * when the failure marker, a file that tells the next start about the failure, is on the disk, or when writing it
   * took too long. Wait for it before the process ends.
   */
  onOffline(reason: unknown, marked: Promise<void>): void;
  /** Called when a read has found damaged records; see {@link PartitionLog.damagedAt}. */
  onDamaged(log: PartitionLog): void;
}

/** Bytes or time after which logs with durability `replicated` are flushed, if no other flush comes first. */
const LAZY_FLUSH_BYTES = 1024 * 1024;
const LAZY_FLUSH_MS = 100;

/**
 * A checkpoint is due when this many times `checkpointBytes` have been written to segments since the last one. This
 * limits how much recovery has to read again after a crash.
 */
const DIRECT_CHECKPOINT_FACTOR = 8;

/**
 * Under a bulk load, the journal may take this many times `checkpointBytes`. While a checkpoint runs, all appends go to
 * the journal. They would otherwise make the next one due at once, and every byte would be written twice.
 */
const BULK_CHECKPOINT_FACTOR = 4;

/** Segments are recycled while this share of the disk is left for appends. */
const RECYCLING_FREE_SHARE_MIN = 1 / 4;

/**
 * Time limit for writing the file that tells the next start about a disk failure. A failed disk may not answer at all.
 */
const FAILURE_MARKER_MS_MAX = 1000;

/**
 * The parts that all logs of a data directory share: the journal and its flush loop, the memory limit for recent
 * batches, the free space, and the failure state of the disk.
 */
export class DirectoryCore implements LogHost {
  readonly ports: LogDirectoryPorts;
  readonly path: string;
  readonly config: LogDirectoryConfig;
  readonly observer: LogObserver | undefined;
  readonly ageClock: AgeClock;
  readonly openSegments: OpenSegments;
  readonly tails: TailCache;
  readonly sharedReads: SharedReads;
  readonly space: FreeSpace;
  readonly census: LogCensus;
  readonly directIo: DirectIoRules | undefined;
  readonly reads: Set<Promise<unknown>> = new Set();
  /** Size of all appends so far. */
  appendedBytes = 0;
  storesLossOffset = false;
  readonly #waits: SpaceWaits;
  readonly #events: LogDirectoryEvents;
  readonly #segmentWrites: SegmentWrites;
  readonly #overdue = new Set<HostedLog>();
  #journal: FrameLog | undefined;
  /** Called when a checkpoint is due. */
  #onCheckpointDue: () => void = () => undefined;
  readonly #unflushed = new TransientSet<HostedLog>();
  #isFlushAsked = false;
  #flushing: Promise<void> | undefined;
  #lazyBytes = 0;
  #lazyTimer: Timer | undefined;
  #checkpointTimer: Timer | undefined;
  /**
   * Bytes appended since the last checkpoint began, except those that went directly to a segment and not to the
   * journal.
   */
  #bytesSinceCheckpoint = 0;
  /** Bytes that direct and background writes have added to segments since the last checkpoint began. */
  #directBytesSinceCheckpoint = 0;
  /**
   * Memory of the appends that are not in segments yet: those since the last checkpoint began, and those that the
   * running checkpoint writes.
   */
  #memorySinceCheckpoint = 0;
  #checkpointingMemory = 0;
  /** Whether a checkpoint is running. Nothing else may write to the segments meanwhile. */
  #isCheckpointing = false;
  #failure: { readonly reason: unknown } | undefined;
  #isClosed = false;
  #areFilesClosed = false;
  #flushCount = 0;
  #releasedCount = 0;

  constructor(
    ports: LogDirectoryPorts,
    options: {
      readonly path: string;
      readonly config: LogDirectoryConfig;
      readonly observer?: LogObserver;
      readonly directIoBlockBytes: number | undefined;
      readonly waits: SpaceWaits;
    },
    events: LogDirectoryEvents,
  ) {
    this.ports = ports;
    this.path = options.path;
    this.#waits = options.waits;
    this.config = options.config;
    this.observer = options.observer;
    this.ageClock = new AgeClock(ports.clock);
    this.openSegments = new OpenSegments(ports.disk, ports.checksum, options.config.openSegmentsMax);
    this.tails = new TailCache(options.config.tailBytesMax);
    this.sharedReads = new SharedReads(ports.timers, options.config.sharedReadBytesMax);
    this.space = new FreeSpace(ports, options.path, options.config.freeBytesMin, (error) => this.fail(error));
    this.census = new LogCensus(ports.timers);
    const { directIoBytesMin: busyBytesMin, checkpointMs } = options.config;
    const blockBytes = options.directIoBlockBytes;
    this.directIo =
      blockBytes === undefined
        ? undefined
        : { blockBytes, busyBytesMin, quietMs: 2 * checkpointMs, recycleMs: 10 * checkpointMs };
    this.#events = events;
    this.#segmentWrites = new SegmentWrites({
      config: options.config,
      clock: ports.clock,
      mayWrite: () => !this.#isCheckpointing && !this.#isClosed && !this.isOffline,
      askForCheckpoint: () => this.#onCheckpointDue(),
      report: (error) => this.report(error),
    });
  }

  get checksum(): Checksum {
    return this.ports.checksum;
  }

  get logger(): Logger {
    return this.ports.logger;
  }

  get producerExpiryMs(): number {
    return this.config.producerExpiryMs;
  }

  get isOffline(): boolean {
    return this.#failure !== undefined;
  }

  /** The reason why the directory is offline. */
  get failure(): unknown {
    return this.#failure?.reason;
  }

  get flushCount(): number {
    return this.#flushCount;
  }

  /** Memory of appends that are not in segments yet. */
  get unwrittenBytes(): number {
    return this.#memorySinceCheckpoint + this.#checkpointingMemory;
  }

  get frames(): FrameLog {
    assert(this.#journal !== undefined, 'the journal is open');
    return this.#journal;
  }

  /** Ends the recovery: new frames go to this journal. */
  start(journal: FrameLog, onCheckpointDue: () => void): void {
    this.#journal = journal;
    this.#onCheckpointDue = onCheckpointDue;
    if (this.directIo !== undefined) journal.useDirectIo(this.directIo.blockBytes);
  }

  /** Cancels the timers and prevents new flushes. */
  stop(): void {
    this.#isClosed = true;
    this.#lazyTimer?.cancel();
    this.#checkpointTimer?.cancel();
  }

  /** Closes all files. Later failures are ignored, since the directory no longer has an owner. */
  async closeFiles(): Promise<void> {
    this.#areFilesClosed = true;
    this.census.close();
    this.sharedReads.close();
    await this.#segmentWrites.runningEnded();
    await this.openSegments.closeAll();
    await this.#journal?.abandon();
  }

  /** A write that finds no space shows it sooner than the next measurement. */
  get isFull(): boolean {
    return this.space.isExhausted() || this.#waits.isShort;
  }

  get mayRecycle(): boolean {
    const { measured, leftBytes } = this.space;
    return measured !== undefined && leftBytes >= measured.totalBytes * RECYCLING_FREE_SHARE_MIN;
  }

  ended(): Rejection | undefined {
    if (this.#isClosed) return rejection(`${this.path} is being closed`);
    if (this.#failure !== undefined)
      return rejection(
        `${this.path} is offline because its disk failed; see the log of this broker, and npx moldau cluster health`,
      );
    return undefined;
  }

  rejection(): Rejection | undefined {
    const ended = this.ended();
    if (ended !== undefined) return ended;
    if (this.isFull) {
      return rejection(
        `${this.path} is full: less than ${this.config.freeBytesMin} bytes are free. Free some space or add a broker`,
      );
    }
    if (this.unwrittenBytes > this.config.unwrittenBytesMax) {
      return rejection(
        `${this.path} is too slow: appends that wait to be written use ${this.unwrittenBytes} bytes of memory. Send more slowly`,
      );
    }
    return undefined;
  }

  get sharedLogBytesMax(): number {
    return this.config.sharedLogBytesMax;
  }

  sharedTooLong(log: HostedLog): void {
    this.#overdue.add(log);
    this.changed(log);
    this.#onCheckpointDue();
  }

  expiryChanged(log: HostedLog): void {
    this.census.schedule(log, Number.NEGATIVE_INFINITY);
  }

  /** Applies retention to the logs that need it. With many logs this takes several turns of the event loop. */
  applyRetention(): void {
    inSlices(this, this.census.takeDueForRetention(this.ageClock.nowMs()), (log) => {
      if (this.#isClosed || this.isOffline || log.isClosed || !log.isIn(this)) return;
      log.applyRetention();
      this.census.schedule(log, log.retentionDueMs);
      // Check last: if the time to close the log's last segment has just passed, no further visit is scheduled for it.
      this.census.checkCompactable(log);
    }).catch((error: unknown) => this.report(error));
  }

  /**
   * Applies retention to the logs whose batches were in the shared file of small logs for too long, and are in segments
   * now. So these logs need not wait for the next periodic check.
   */
  resumeRetention(): void {
    if (this.#isClosed || this.isOffline) return;
    for (const log of this.#overdue) {
      if (log.isSharing && !log.isClosed) continue;
      this.#overdue.delete(log);
      if (!log.isClosed) log.applyRetention();
    }
  }

  journal(log: HostedLog, frame: Exclude<PartitionFrame, AppendFrame>): void {
    assert(!this.#isClosed, 'changes need an open directory', { path: this.path });
    log.journalAppends();
    if (!isNewCopy(log)) this.observer?.changed(log, frame);
    this.put(frame);
  }

  put(frame: JournalFrame, linked?: LinkedWrite): void {
    const { type, parts } = encodeJournalFrame(frame);
    this.frames.append(type, parts, linked, frame.kind === 'append' ? frame.batches : undefined);
    this.checkpointLater();
  }

  checkpointLater(): void {
    if (this.#isClosed) return;
    this.#checkpointTimer ??= this.ports.timers.after(this.#checkpointDelayMs(), () => this.#onCheckpointDue());
  }

  /**
   * Returns the time until the next checkpoint. It is random, because all replicas of a partition get their appends at
   * the same time. If they checkpointed together, each acknowledgement would wait for all of them at once.
   */
  #checkpointDelayMs(): number {
    return this.config.checkpointMs * (1 - randomFraction(this.ports.random) / 2);
  }

  appended(log: HostedLog, frame: AppendFrame): void {
    assert(!this.#isClosed, 'changes need an open directory', { path: this.path });
    if (!isNewCopy(log)) this.observer?.changed(log, frame);
    const bytes = frame.batches.length;
    this.#unflushed.add(log);
    this.#holds(log, bytes);
    this.space.take(bytes);
    this.appendedBytes += bytes;
    if (this.#isCheckpointDue()) this.#onCheckpointDue();
    if (log.config.durability === 'replicated') this.#lazyBytes += bytes;
    if (log.config.durability === 'flushed' || this.#lazyBytes >= LAZY_FLUSH_BYTES) this.#askFlush();
    else this.#lazyTimer ??= this.ports.timers.after(LAZY_FLUSH_MS, () => this.#askFlush());
  }

  written(chunks: readonly Chunk[], savedBytes: number): void {
    const bytes = chunks.reduce((sum, chunk) => sum + chunk.bytes.length, 0);
    this.#bytesSinceCheckpoint -= savedBytes;
    this.#memorySinceCheckpoint -= bytes + chunks.length * CHUNK_OVERHEAD_BYTES;
    this.#directBytesSinceCheckpoint += bytes;
    this.space.save(savedBytes);
    this.tails.shrink();
    if (this.#isCheckpointDue()) this.#onCheckpointDue();
  }

  /** Forgets a log that moves to another data directory. */
  release(log: HostedLog): void {
    this.#overdue.delete(log);
    this.#unflushed.delete(log);
    this.#segmentWrites.forget(log);
    this.census.forget(log);
    this.tails.forget(log);
    this.#releasedCount++;
  }

  flushSoon(log: HostedLog): void {
    this.#unflushed.add(log);
    this.#askFlush();
  }

  changed(log: HostedLog): void {
    this.census.changed(log);
  }

  released(bytes: number): void {
    this.tails.released(bytes);
  }

  replayed(log: HostedLog, bytes: number, isWritten: boolean): void {
    if (isWritten) this.tails.added(log, bytes + CHUNK_OVERHEAD_BYTES);
    else this.#holds(log, bytes);
  }

  durable(): Promise<void> {
    return this.orFail(this.frames.flush());
  }

  /**
   * Resolves when all journal frames so far are durable, and the caller may truncate, move or remove the bytes that
   * were written to segments since the last checkpoint.
   */
  async settled(): Promise<void> {
    await Promise.all([this.orFail(this.frames.settle()), this.#backgroundWriteEnded()]);
  }

  /** Returns the result of the work. A disk error also takes the directory offline. */
  async orFail<T>(work: Promise<T>): Promise<T> {
    try {
      return await work;
    } catch (error) {
      if (error instanceof DiskError) this.fail(error);
      throw error;
    }
  }

  /**
   * Handles the error of background work, for which no caller waits. Anything but a disk error is a bug and stops the
   * process.
   */
  report(error: unknown): void {
    if (error instanceof DiskError) this.fail(error);
    else
      this.ports.timers.endOfTurn(() => {
        throw error;
      });
  }

  /** Resolves when all appends are flushed, and `onFlushed` has reported them. */
  async drain(): Promise<void> {
    this.#isFlushAsked = true;
    while (this.#isFlushAsked && !this.isOffline) await (this.#flushing ?? this.#startFlushing());
  }

  foundDamage(log: HostedLog): void {
    this.logger.error('log is damaged', { directory: log.directory, damagedAt: log.damagedAt });
    // Request a checkpoint, which records the damage for the next start.
    this.#onCheckpointDue();
    if (!isNewCopy(log)) this.#events.onDamaged(log.forBroker);
  }

  /**
   * Takes the data directory offline after a disk error. The content of the disk is then unknown, so nothing is
   * retried. A marker file tells the next start about the failure, if the disk still accepts that file.
   *
   * A full disk gets no marker: everything durable is still there, and recovery recognises incomplete writes. With a
   * marker, all brokers that share the full disk would count as damaged at once. The same holds for a lack of descriptors.
   */
  fail(reason: unknown): void {
    if (this.#failure !== undefined || this.#areFilesClosed) return;
    this.#failure = { reason };
    this.#lazyTimer?.cancel();
    this.#checkpointTimer?.cancel();
    this.logger.error('data directory is offline', { path: this.path, err: reason });
    this.#events.onOffline(reason, isShortage(reason) ? Promise.resolve() : this.#tryFailureMarker());
  }

  /** Prepares a checkpoint. When this resolves, only the checkpoint writes to the segments until it ends. */
  async checkpointPrepares(): Promise<void> {
    this.#isCheckpointing = true;
    await Promise.all([this.durable(), this.#backgroundWriteEnded()]);
  }

  /** Called when a checkpoint has captured the logs. Resets the counters, since it will write all appends so far. */
  checkpointStarts(): void {
    this.#segmentWrites.checkpointStarts();
    this.#directBytesSinceCheckpoint = 0;
    this.#checkpointingMemory = this.#memorySinceCheckpoint;
    this.#memorySinceCheckpoint = 0;
    this.#bytesSinceCheckpoint = 0;
    this.#checkpointTimer?.cancel();
    this.#checkpointTimer = undefined;
  }

  checkpointEnds(): void {
    this.#isCheckpointing = false;
    this.#checkpointingMemory = 0;
    this.tails.shrink();
    if (this.#isCheckpointDue()) this.#onCheckpointDue();
  }

  /**
   * Waits for the write that is copying batches to a segment in the background, if there is one. Throws if the disk has
   * failed by then, so that the caller changes no more files.
   */
  async #backgroundWriteEnded(): Promise<void> {
    await this.#segmentWrites.runningEnded();
    if (this.isOffline) throw this.failure;
  }

  #holds(log: HostedLog, bytes: number): void {
    const memory = bytes + CHUNK_OVERHEAD_BYTES;
    this.tails.added(log, memory);
    this.#bytesSinceCheckpoint += bytes;
    this.#memorySinceCheckpoint += memory;
  }

  /**
   * Whether a checkpoint is due, by the bytes written since the last one or by the memory of the appends. Small appends
   * use much memory before they reach `checkpointBytes`.
   */
  #isCheckpointDue(): boolean {
    const { checkpointBytes, unwrittenBytesMax } = this.config;
    if (this.#directBytesSinceCheckpoint >= checkpointBytes * DIRECT_CHECKPOINT_FACTOR) return true;
    const journalBytesMax = checkpointBytes * (this.#segmentWrites.isBulk ? BULK_CHECKPOINT_FACTOR : 1);
    return this.#bytesSinceCheckpoint >= journalBytesMax || this.#memorySinceCheckpoint >= unwrittenBytesMax / 4;
  }

  /**
   * Requests a flush at the end of this turn of the event loop, so that it covers all appends of the turn. If a flush
   * is running then, the next one starts when it ends.
   */
  #askFlush(): void {
    if (this.#isFlushAsked) return;
    this.#isFlushAsked = true;
    this.ports.timers.endOfTurn(() => {
      if (this.#flushing !== undefined || this.#isClosed) return;
      this.#startFlushing().catch((error: unknown) => this.report(error));
    });
  }

  #startFlushing(): Promise<void> {
    this.#flushing = this.orFail(this.#flushAll()).finally(() => {
      this.#flushing = undefined;
    });
    return this.#flushing;
  }

  async #flushAll(): Promise<void> {
    while (this.#isFlushAsked && !this.isOffline) {
      this.#isFlushAsked = false;
      this.#lazyBytes = 0;
      this.#lazyTimer?.cancel();
      this.#lazyTimer = undefined;
      let logs = [...this.#unflushed];
      const releasedCount = this.#releasedCount;
      this.#unflushed.clear();
      this.#segmentWrites.flushStarts(logs);
      for (const log of logs) {
        log.journalAppends();
        log.flushStarts();
      }
      await this.frames.flush();
      this.#flushCount++;
      // Skip logs that have moved to another data directory meanwhile: this flush does not make their appends durable.
      if (releasedCount !== this.#releasedCount) logs = logs.filter((log) => log.isIn(this));
      this.#flushed(logs);
      this.#segmentWrites.flushEnded(logs);
    }
  }

  #flushed(logs: readonly HostedLog[]): void {
    const moved: PartitionLog[] = [];
    for (const log of logs) if (log.flushEnds()) moved.push(log.forBroker);
    if (moved.length > 0) this.#events.onFlushed(moved);
  }

  async #tryFailureMarker(): Promise<void> {
    let timer: Timer | undefined;
    const late = new Promise<void>((resolve) => {
      timer = this.ports.timers.after(FAILURE_MARKER_MS_MAX, resolve);
    });
    const written = this.#writeFailureMarker().catch((err: unknown) => {
      this.logger.error('failed to write the marker that tells the next start about the disk failure', {
        path: this.path,
        err,
      });
    });
    await Promise.race([written, late]);
    timer?.cancel();
  }

  async #writeFailureMarker(): Promise<void> {
    await writeCheckedFile(this.ports, `${this.path}/${DAMAGED_FILE_NAME}`, 'damaged', new Uint8Array(0));
    await this.ports.disk.syncDirectory(this.path);
  }
}

function rejection(message: string): Rejection {
  return { kind: 'rejected', code: 'KAFKA_STORAGE_ERROR', message };
}
