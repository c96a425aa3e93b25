import type { DiskSpace } from '@moldau/base';
import {
  assert,
  type ClusterId,
  type DirectoryId,
  DiskError,
  type DiskLock,
  HOUR_MS,
  type MetricSample,
  type NodeId,
  type PartitionId,
  type TopicId,
  topicPartitionKey,
} from '@moldau/base';
import { readCheckedFile, replaceCheckedFile } from '../checked-file.ts';
import { FrameLog } from '../journal/frame-log.ts';
import type { ReplicaName } from '../journal/partition-frames.ts';
import { NO_LINEAGE } from '../lineage.ts';
import type { LogConfig, LogDirectoryConfig } from '../log-config.ts';
import type { HostedLog } from '../partition/hosted-log.ts';
import type { PartitionLog } from '../partition/partition-log.ts';
import { hosted, ReplicaLog } from '../partition/replica-log.ts';
import { StateFiles } from '../partition/state-files.ts';
import { replaceRedundantFile } from '../redundant-file.ts';
import type { RefillOutcome, RefillSource } from '../refill/refill-types.ts';
import { SegmentStore } from '../segment/segment-store.ts';
import { SpaceReserve } from '../space-reserve.ts';
import { SpaceWaits } from '../space-waits.ts';
import { CHECKPOINT_FILE_NAME, encodeCheckpoint, NO_SHARED_FILE } from './checkpoint-file.ts';
import { Checkpointer } from './checkpointer.ts';
import { Cleaner, type CleanerLimits } from './cleaner.ts';
import { DirectoryCore, type LogDirectoryEvents, type LogDirectoryPorts, type LogObserver } from './directory-core.ts';
import {
  CLEAN_FILE_NAME,
  DAMAGED_FILE_NAME,
  type RecoveredDirectory,
  recoverDirectory,
  removeCleanMarker,
} from './directory-recovery.ts';
import { directorySamples } from './directory-samples.ts';
import { type LogMove, type MoveEnd, type MoveOwner, RunningMove } from './log-move.ts';
import { LogRefill } from './log-refill.ts';
import { checkSetUp, type DirectoryMeta, holdsLogs, JOURNAL_NAME, openMeta, repairMeta } from './meta.ts';
import { NewCopies } from './new-copies.ts';
import { isNewCopy, newCopyName, replicaDirectoryName } from './replica-directory.ts';
import { Scrubber } from './scrubber.ts';
import { Strays } from './strays.ts';
import type { TopicSize } from './topic-sizes.ts';
import { type DirectoryVerdict, UnreportedVerdict, worseVerdict } from './verdict.ts';

/** The limit for the numbers that a data directory gives to its logs. The checkpoint stores the next one in 32 bits. */
const LOG_NUMBER_END = 2 ** 32 - 1;

const COPIED_ANEW = 'the replica is being copied anew from its leader; move it when it is in sync again';

export interface LogDirectoryOptions {
  readonly path: string;
  readonly clusterId: ClusterId;
  readonly nodeId: NodeId;
  readonly config: LogDirectoryConfig;
  /** Whether the directory held replicas before. If it is empty, it is then rejected and not set up. Default: false. */
  readonly mustExist?: boolean;
  /** Observes all changes of the logs. Only the simulation sets it. */
  readonly observer?: LogObserver;
}

/**
 * One data directory: its logs, their shared journal, and the lock that excludes other processes.
 *
 *     opening -> serving -> closed
 *                   \-> offline (first failed write, sync or read) -> closed
 *
 * Small appends of all logs go to the journal, and one flush covers all waiting appends. Checkpoints copy them to the
 * segments and trim the journal. File formats: docs/design/data-directory.md.
 */
export class LogDirectory {
  readonly path: string;
  readonly directoryId: DirectoryId;
  /**
   * What recovery found out about the last run, such as a crash or damage. The controller must get it; see
   * {@link reported}.
   */
  readonly verdict: DirectoryVerdict;
  /** Replicas that have lost durable records. They are read-only until the records are fetched again. */
  readonly damaged: readonly ReplicaName[];
  readonly strays: Strays;
  readonly #core: DirectoryCore;
  readonly #lock: DiskLock;
  readonly #waits: SpaceWaits;
  readonly #reserve: SpaceReserve | undefined;
  readonly #checkpoints: Checkpointer;
  readonly #scrubber: Scrubber;
  readonly #cleaner: Cleaner;
  readonly #unreported: UnreportedVerdict;
  readonly #logs: Map<string, HostedLog>;
  /**
   * The running removals of the directories of deleted replicas, by path. A path cannot be reused until its removal
   * ends.
   */
  readonly #leaving = new Map<string, Promise<void>>();
  readonly #copies: NewCopies;
  /** The last move of a log from or to this data directory. */
  #move: RunningMove | undefined;
  #refill: LogRefill | undefined;
  #hourEndsMs = Number.NEGATIVE_INFINITY;
  #nextLogNumber: number;
  #isReported: boolean;
  #isClosing = false;
  #isClosed = false;

  private constructor(core: DirectoryCore, lock: DiskLock, { waits, reserve }: FullDiskParts, opened: Opened) {
    this.#reserve = reserve;
    this.#waits = waits;
    this.#core = core;
    this.#lock = lock;
    this.#logs = opened.logs;
    this.#nextLogNumber = opened.recovered.nextLogNumber;
    this.#checkpoints = new Checkpointer(core, opened.recovered, () => this.#nextLogNumber);
    const repairDirectory = (): Promise<void> => repairMeta(core.ports, core.path, opened.meta);
    this.#scrubber = new Scrubber(core, opened.logs, this.#checkpoints, repairDirectory);
    this.#cleaner = new Cleaner(core, this.#checkpoints);
    this.#copies = new NewCopies(this.#moveEnd(), opened.recovered.logs);
    this.path = core.path;
    this.directoryId = opened.meta.directoryId;
    this.verdict = opened.verdict;
    this.#unreported = opened.unreported;
    this.strays = new Strays(core.ports.disk, core.path);
    this.#isReported = opened.verdict === 'clean';
    this.damaged = [...opened.logs.values()].filter((log) => log.damagedAt !== undefined).map((log) => log.name);
  }

  /**
   * Opens the directory, or sets up an empty one. When this resolves, everything recovered is durable and in the
   * segments or in the shared file of small logs, and the directory serves.
   *
   * @throws DirectoryRejectedError when the directory belongs to another cluster or node, is empty although it must
   *   exist, or is damaged; DiskError with code ELOCKED while another process uses the directory
   */
  static async open(
    ports: LogDirectoryPorts,
    options: LogDirectoryOptions,
    events: LogDirectoryEvents,
  ): Promise<LogDirectory> {
    if (options.mustExist === true) await checkSetUp(ports.disk, options.path);
    await ports.disk.makeDirectory(options.path);
    const opening: { isDone: boolean; failure?: DiskError } = { isDone: false };
    const { reserveBytes } = options.config;
    const reserve = reserveBytes > 0 ? new SpaceReserve(ports, options.path, reserveBytes) : undefined;
    const waits = new SpaceWaits(ports, options.path, { reserve });
    // A directory that cannot be opened is tried again later, and must not keep the broker's other ones waiting.
    const disk = waits.disk(() => opening.isDone);
    const lock = await disk.lock(options.path, {
      isPrivate: true,
      usesDirectIo: options.config.usesDirectIo,
      onRemovalFailed: (err) => {
        // A directory that is closed or offline ignores further failures, so this one is logged here.
        core.logger.error('the space of a removed file cannot be freed', { path: options.path, err });
        if (opening.isDone) core.fail(err);
        else opening.failure = err;
      },
    });
    const core = new DirectoryCore(
      { ...ports, disk },
      { ...options, directIoBlockBytes: lock.directIoBlockBytes, waits },
      events,
    );
    try {
      const opened = await openLocked(core, options);
      const directory = new LogDirectory(core, lock, { waits, reserve }, opened);
      await directory.#start(opened.recovered);
      if (opening.failure !== undefined) throw opening.failure;
      opening.isDone = true;
      reserve?.keep((error) => core.report(error));
      const { path, directoryId, verdict } = directory;
      core.observer?.opened({ path, directoryId, verdict, logs: () => opened.logs.values() });
      return directory;
    } catch (error) {
      core.stop();
      await core.closeFiles();
      await lock.release();
      throw error;
    }
  }

  /** Whether flushes wait for a new file of the journal, and not for space. */
  get isRollingJournal(): boolean {
    return this.#core.frames.isRolling && !this.#waits.isWaiting;
  }

  /** Whether appends are rejected for lack of space, as of the last query of the disk. */
  get isFull(): boolean {
    return this.#core.space.leftBytes <= 0 || this.#waits.isShort;
  }

  /** Whether writes wait for space. Deletions and retention then wait too. */
  get isWaitingForSpace(): boolean {
    return this.#waits.isWaiting;
  }

  /** Whether the controller knows the {@link verdict}: what this start found out about the last run. */
  get isReported(): boolean {
    return this.#isReported;
  }

  get isOffline(): boolean {
    return this.#core.isOffline;
  }

  /** The reason why the directory is offline. */
  get failure(): unknown {
    return this.#core.failure;
  }

  /** Takes the directory offline, as a failed write does. */
  fail(reason: DiskError): void {
    this.#core.fail(reason);
  }

  /** Lets writes fail that find no space, because the broker stops. The directory then goes offline. */
  stopWaitingForSpace(): void {
    this.#waits.stop();
  }

  get(topicId: TopicId, partition: PartitionId): PartitionLog | undefined {
    return this.#logs.get(topicPartitionKey(topicId, partition))?.forBroker;
  }

  *logs(): Iterable<PartitionLog> {
    for (const log of this.#logs.values()) yield log.forBroker;
  }

  /** Returns the size of each topic in this directory. It visits no idle log. */
  topicSizes(): ReadonlyMap<TopicId, TopicSize> {
    return this.#core.census.topics;
  }

  /** Returns the logs in which an open transaction keeps records from consumers. It visits no idle log. */
  unstableLogs(): PartitionLog[] {
    return Array.from(this.#core.census.unstable, (log) => log.forBroker);
  }

  /**
   * Creates an empty log. Durable when resolved. The log gets a directory only with its first file. The partition must
   * not have a log in this data directory yet.
   */
  async create(replica: ReplicaName & { readonly config: LogConfig }): Promise<PartitionLog> {
    const { topicId, partition, incarnation, config } = replica;
    const key = topicPartitionKey(topicId, partition);
    const name = { topicId, partition, incarnation };
    const directory = `${this.path}/${replicaDirectoryName(name)}`;
    const move = this.#move;
    if (move?.log.name.topicId === topicId && move.log.name.partition === partition) await move.ended;
    await this.#leaving.get(directory);
    this.#checkOpen();
    assert(!this.#logs.has(key), 'a log is created once', { key });
    const log = this.#newLog(name, config);
    this.#logs.set(key, log);
    await this.#core.durable();
    return log;
  }

  /** Returns the unfinished copy that is to replace this log, if there is one. */
  newCopyOf(log: PartitionLog): PartitionLog | undefined {
    return this.#copies.of(log.name)?.forBroker;
  }

  /**
   * Creates an empty second log, which may later replace this one, and ends a move of the log. Returns undefined if the
   * log was deleted or has moved meanwhile.
   */
  async beginNewCopy(log: PartitionLog, expectedBytes: number): Promise<PartitionLog | 'no space' | undefined> {
    const name = newCopyName(log.name);
    await this.#leaving.get(`${this.path}/${replicaDirectoryName(name)}`);
    await this.#core.orFail(this.#core.space.measure());
    if (expectedBytes + this.#copies.reservedBytes > this.#core.space.leftBytes) return 'no space';
    for (let ended: RunningMove | undefined; this.#move?.log === hosted(log) && this.#move !== ended; ) {
      ended = this.#move;
      ended.cancel(COPIED_ANEW);
      await ended.ended;
    }
    this.#checkOpen();
    if (log.isClosed || !hosted(log).isIn(this.#core)) return undefined;
    assert(this.newCopyOf(log) === undefined, 'a log has one new copy', { ...log.name });
    const copy = this.#newLog(name, keepingConfig(log.config));
    this.#copies.add({ log: copy, expectedBytes });
    await this.#core.durable();
    return copy;
  }

  /** Deletes the new copy of this log, if there is one. It is durable no later than the next change of any log. */
  discardNewCopy({ name }: Pick<PartitionLog, 'name'>): void {
    const copy = this.#copies.take(name);
    if (copy === undefined) return;
    this.#core.journal(copy, { kind: 'delete', log: copy.number });
    copy.close();
    const { disk } = this.#core.ports;
    this.#remove(copy, () => disk.removeDirectory(copy.directory)).catch((error: unknown) => this.#core.report(error));
  }

  /** Replaces a log with its new copy, which {@link get} then returns. Neither may change meanwhile. Durable when resolved. */
  async replaceWithNewCopy(log: PartitionLog): Promise<void> {
    if (this.#isClosing) throw new DiskError('EOTHER', this.path, 'the data directory is being closed');
    const done = this.#copies.replace(hosted(log)).finally(() => this.#leaving.delete(log.directory));
    this.#leaving.set(
      log.directory,
      done.catch(() => undefined),
    );
    await done;
  }

  #newLog(name: ReplicaName, config: LogConfig): ReplicaLog {
    const directory = `${this.path}/${replicaDirectoryName(name)}`;
    const number = this.#takeLogNumber();
    const segments = new SegmentStore(this.#core.ports, this.#core.openSegments, directory, {
      facts: [],
      endOffset: 0,
      hasDirectory: false,
    });
    const stateFiles = new StateFiles(this.#core.ports, directory, []);
    const parts = { number, name, directory, segments, stateFiles };
    const log = new ReplicaLog(this.#core, parts, config, NEW_LOG);
    // Create the log and journal its creation in the same turn of the event loop, so that a checkpoint captures both
    // or neither.
    this.#core.journal(log, { kind: 'create', log: number, name });
    return log;
  }

  /**
   * Starts to move a log to another data directory, which must have no log of the same partition. Neither directory may
   * take part in another move that is still running.
   */
  move(moved: PartitionLog, target: LogDirectory, owner: MoveOwner): LogMove {
    const log = hosted(moved);
    const { topicId, partition } = log.name;
    assert(log.isIn(this.#core), 'a log moves from its directory', { topicId, partition });
    assert(target.get(topicId, partition) === undefined, 'a log moves to a free place', { topicId, partition });
    this.#move = new RunningMove(log, { source: this.#moveEnd(), target: target.#moveEnd() }, owner);
    target.#move = this.#move;
    if (this.newCopyOf(moved) !== undefined) this.#move.cancel(COPIED_ANEW);
    return this.#move;
  }

  /**
   * Fetches one part of a log's earlier records from the source, such as the bucket, and puts it before the log's
   * start. The next checkpoint makes that durable. One refill runs at a time.
   */
  async refill(refilled: PartitionLog, source: RefillSource): Promise<RefillOutcome> {
    const log = hosted(refilled);
    assert(this.#refill === undefined, 'one refill runs at a time');
    const target = log.isIn(this.#core) && !this.#isClosing && !this.isOffline ? log.openForRefill() : undefined;
    if (target === undefined) return { kind: 'busy' };
    const outcome = this.#cleaner.without(log, () => {
      this.#refill = new LogRefill({ core: this.#core, checkpoints: this.#checkpoints }, { log, target }, source);
      return this.#refill.ended.finally(() => {
        this.#refill = undefined;
      });
    });
    return (await outcome) ?? { kind: 'busy' };
  }

  /**
   * Resolves when no compaction or refill (a download of earlier records) uses the files of this log. The log must be
   * closed, or moving to another data directory.
   */
  #leave(log: HostedLog): Promise<void> {
    return this.#refill?.log === log ? this.#refill.cancel() : this.#cleaner.leave(log);
  }

  #moveEnd(): MoveEnd {
    return {
      core: this.#core,
      checkpoints: this.#checkpoints,
      leave: (log) => this.#leave(log),
      logs: this.#logs,
      leaving: this.#leaving,
      takeLogNumber: () => this.#takeLogNumber(),
    };
  }

  /**
   * Returns the number for a new log. Numbers never wrap around: two logs could then have the same number, and recovery
   * would mix their journal frames.
   *
   * @throws DiskError when no number is left
   */
  #takeLogNumber(): number {
    if (this.#nextLogNumber < LOG_NUMBER_END) return this.#nextLogNumber++;
    const message = `${LOG_NUMBER_END} replicas were created in this data directory, which is its limit: replace it with npx moldau broker replace-directory`;
    const error = new DiskError('EOTHER', this.path, message);
    this.#core.fail(error);
    throw error;
  }

  /** Deletes a log. Durable when resolved. Its files are removed soon afterwards. */
  async delete(topicId: TopicId, partition: PartitionId): Promise<void> {
    const log = this.#drop(topicId, partition, 'delete');
    await this.#core.durable();
    const { disk } = this.#core.ports;
    this.#remove(log, () => disk.removeDirectory(log.directory)).catch((error: unknown) => this.#core.report(error));
  }

  /**
   * Moves replicas with all their data to `stray/`, since a replica that is missing in the metadata is not proof of its
   * deletion. Ignores replicas that were deleted meanwhile. Durable when resolved.
   */
  async moveToStray(replicas: readonly Pick<ReplicaName, 'topicId' | 'partition'>[]): Promise<void> {
    for (const { topicId, partition } of replicas)
      this.#logs.get(topicPartitionKey(topicId, partition))?.writer.askForState();
    await this.#checkpoints.run();
    this.#checkOpen();
    const there = replicas.filter(({ topicId, partition }) => this.get(topicId, partition) !== undefined);
    const logs = there.map(({ topicId, partition }) => this.#drop(topicId, partition, 'stray'));
    await this.#core.durable();
    const moved = logs.map((log) => {
      const name = replicaDirectoryName(log.name);
      return this.#remove(log, () => this.strays.moveAside(name, this.#core.ports.clock.wallMs()));
    });
    await Promise.all(moved);
  }

  /**
   * Stops retention and compaction of a log until it gets another config. The next checkpoint puts all its records into
   * its own directory, where tools can read them.
   */
  preserve(log: PartitionLog): void {
    log.setConfig(keepingConfig(log.config));
    hosted(log).writer.askForState();
    this.#checkpoints.ask();
  }

  /**
   * Deletes the obsolete replicas under `stray/` that are old. It deletes younger ones while new copies of them would fill the
   * disk beyond this percentage: a broker that was away gets its replicas back only if they fit. @throws DiskError
   */
  async expireStrays(percentMax: number): Promise<void> {
    const { ageClock, config, logger } = this.#core;
    const { folders, bytes } = await this.strays.obsolete();
    for (const folder of folders) {
      const space = this.space();
      const isShort = space !== undefined && space.freeBytes - bytes < space.totalBytes * (1 - percentMax / 100);
      if (!isShort && folder.sinceMs >= ageClock.nowMs() - config.strayMs) continue;
      await this.strays.remove(folder);
      logger.info('obsolete replica deleted', { path: folder.path });
    }
  }

  /** Runs a checkpoint. The changes so far then survive even if the journal becomes corrupt. */
  checkpoint(): Promise<void> {
    return this.#checkpoints.run();
  }

  /**
   * Sets the age clock, which retention uses, back to this time if it is ahead. Before this call, that clock relies
   * only on the wall clock of this machine.
   */
  continueFrom(unixMs: number): void {
    this.#core.ageClock.continueFrom(unixMs);
    // Store the new time in a checkpoint, because the next start continues from the time there.
    this.#checkpoints.ask();
  }

  /** Applies retention to all logs. The next checkpoint deletes the expired segments. */
  applyRetention(): void {
    this.#core.applyRetention();
    const nowMs = this.#core.ports.clock.nowMs();
    if (nowMs < this.#hourEndsMs) return;
    this.#hourEndsMs = nowMs + HOUR_MS;
    this.#checkpoints.renewSharedFile('garbage');
    this.#checkpoints.renewJournal();
    // Request a checkpoint even without appends, because the next start continues the age clock from the time in it.
    this.#checkpoints.ask();
  }

  /**
   * Records that the controller knows the {@link verdict} on the last run, so that the next start judges only this run.
   * Until then, every start finds the same verdict again, and a stop is not marked as clean. Durable when resolved.
   */
  async reported(): Promise<void> {
    if (this.#isReported || this.#core.isOffline) return;
    await this.#core.orFail(this.#unreported.remove());
    this.#isReported = true;
  }

  /** Lets logs raise their loss offsets, which needs level 19 of `metadata.version`. */
  allowLossOffset(): void {
    this.#core.storesLossOffset = true;
  }

  /**
   * Starts to compact logs whose config asks for it.  Later calls have no effect.
   *
   * @param limits returns the current limits for compaction
   */
  startCompaction(limits: () => CleanerLimits): void {
    if (!this.#isClosed) this.#cleaner.start(limits);
  }

  /**
   * Returns the last known space of the disk, and how much can be appended before appends are rejected. It also starts
   * a new query of the disk if the last one is old.
   */
  space(): (DiskSpace & { readonly roomBytes: number }) | undefined {
    const { space } = this.#core;
    if (!this.#isClosed && !this.isOffline) space.refresh();
    return space.measured && { ...space.measured, roomBytes: space.leftBytes };
  }

  /** The space of the disk as of its last query. */
  get lastSpace(): DiskSpace | undefined {
    return this.#core.space.measured;
  }

  samples(): Iterable<MetricSample> {
    // Refresh the free space for the next scrape: without appends nothing else would notice what other programs write
    // to the disk.
    if (!this.#isClosed && !this.isOffline) this.#core.space.refresh();
    return directorySamples(this.#core, this.#checkpoints, this.#scrubber, this.#cleaner, this.#logs.size);
  }

  /**
   * Closes the data directory. With `clean`, it first flushes and runs a checkpoint, and marks the stop as clean if the
   * controller knows the {@link verdict} on the last run. Without `clean`, or when the directory is offline, it only
   * closes the files and releases the lock. The next start then recovers as after a crash.
   */
  async close(options: { readonly clean: boolean }): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosing = true;
    this.#waits.stop();
    this.#checkpoints.prepareStop();
    if (this.#move !== undefined) {
      this.#move.cancel(this.#core.ended()?.message ?? `${this.path} is being closed`);
      await this.#move.ended;
    }
    try {
      await Promise.all([this.#scrubber.stop(), this.#cleaner.stop(), this.#refill?.cancel()]);
      await Promise.all(this.#leaving.values());
      if (options.clean && !this.#core.isOffline) await this.#core.drain();
      this.#isClosed = true;
      this.#core.stop();
      if (options.clean && !this.#core.isOffline) await this.#writeCleanMarker();
    } catch (error) {
      // Go on after a disk failure, which `onOffline` has reported, because the files must still be closed.
      if (!this.#core.isOffline) throw error;
    }
    await this.#closeFiles();
  }

  async #writeCleanMarker(): Promise<void> {
    const behind = [...this.#logs.values()].filter((log) => log.writer.isStateBehind);
    // If many logs have unsaved producer state, skip the small ones. Since its last state file, a small log may have
    // written `sharedLogBytesMax` to its segments, and as much again to the shared file.
    const smallBytes = behind.length > this.#core.config.stopLogsMax ? 2 * this.#core.sharedLogBytesMax : 0;
    for (const log of behind) log.writer.askForState(smallBytes);
    await this.#checkpoints.run();
    await this.#core.frames.close();
    if (!this.#isReported) return;
    const target = { directory: this.path, name: CLEAN_FILE_NAME };
    await this.#core.orFail(replaceCheckedFile(this.#core.ports, target, 'clean', new Uint8Array(0)));
  }

  async #closeFiles(): Promise<void> {
    this.#isClosed = true;
    this.#core.stop();
    await this.#checkpoints.stop();
    for (const log of [...this.#logs.values(), ...this.#copies.logs]) log.close();
    await this.#core.closeFiles();
    if (this.#reserve !== undefined) await this.#reserve.close();
    await this.#lock.release();
  }

  async #start(opened: RecoveredDirectory): Promise<void> {
    let journal = opened.journal;
    if (journal === undefined) {
      // Write the checkpoint before the corrupt journal is replaced, because the checkpoint marks the logs as damaged.
      // After a crash in between, the next start finds the corrupt journal again.
      for (const log of this.#logs.values()) log.writer.askForState();
      await this.#checkpoints.runWithoutJournal(opened.nextSequence);
      journal = await replaceJournal(this.#core, opened.nextSequence);
    }
    this.#core.start(journal, () => this.#checkpoints.ask());
    await this.#core.space.measure();
    if (this.verdict !== 'clean' || opened.isCheckpointDamaged) await this.#checkpoints.run({ isHurried: true });
    await removeFailureMarker(this.#core);
    this.#scrubber.start();
  }

  /**
   * Throws if the directory is closed. Call it after an `await`, since the directory may have been closed meanwhile. A
   * failed disk is reported elsewhere.
   */
  #checkOpen(): void {
    if (this.#isClosed) throw new DiskError('EOTHER', this.path, 'the data directory was closed');
  }

  #drop(topicId: TopicId, partition: PartitionId, kind: 'delete' | 'stray'): HostedLog {
    const key = topicPartitionKey(topicId, partition);
    const log = this.#logs.get(key);
    assert(log !== undefined, 'a removed log exists', { key });
    this.discardNewCopy(log);
    this.#logs.delete(key);
    this.#core.journal(log, { kind, log: log.number });
    if (this.#move?.log === log) this.#move.cancel('the replica was deleted');
    log.close();
    return log;
  }

  /** Removes the files of a log. A failure takes the directory offline. */
  #remove(log: HostedLog, remove: () => Promise<void>): Promise<void> {
    const done = this.#leave(log)
      .then(() =>
        this.#checkpoints.withoutCheckpoint(async () => {
          await log.closeFiles();
          if (this.#core.isOffline || !log.hasFiles) return;
          await this.#core.settled();
          await remove();
        }),
      )
      .finally(() => this.#leaving.delete(log.directory));
    const settled = done.catch(() => undefined);
    this.#leaving.set(log.directory, settled);
    return done;
  }
}

/** Returns the config of a log that removes no records by itself. */
function keepingConfig(config: LogConfig): LogConfig {
  return { ...config, retentionMs: -1, retentionBytes: -1, compaction: undefined, queues: undefined };
}

const NEW_LOG = {
  startOffset: 0,
  endOffset: 0,
  highWatermark: 0,
  damagedAt: undefined,
  isIntactBefore: true,
  epochs: [],
  producers: undefined,
  bytesSinceState: 0,
  areFilesBehind: false,
  compactedEnd: 0,
  lineage: NO_LINEAGE,
  aborted: [],
  abortedEnd: 0,
} as const;

interface FullDiskParts {
  readonly waits: SpaceWaits;
  readonly reserve: SpaceReserve | undefined;
}

interface Opened {
  readonly meta: DirectoryMeta;
  readonly verdict: DirectoryVerdict;
  readonly unreported: UnreportedVerdict;
  readonly recovered: RecoveredDirectory;
  readonly logs: Map<string, HostedLog>;
}

async function openLocked(core: DirectoryCore, options: LogDirectoryOptions): Promise<Opened> {
  const { ports, path } = core;
  const entries = await ports.disk.list(path);
  const isEmpty = !holdsLogs(entries);
  const { clusterId, nodeId } = options;
  const unreported = new UnreportedVerdict(ports, path);
  const before = await unreported.read();
  const meta = await openMeta(ports, path, { clusterId, nodeId }, isEmpty, unreported);
  const isNew = meta.isNew || (isEmpty && !entries.some(({ name }) => name === CHECKPOINT_FILE_NAME));
  if (isNew) {
    const checkpoint = {
      sequence: 0,
      nextLogNumber: 0,
      logs: [],
      writtenMs: core.ageClock.nowMs(),
      sharedFile: NO_SHARED_FILE,
    };
    const payload = encodeCheckpoint(checkpoint, ports.clock.wallMs());
    await replaceRedundantFile(ports, { directory: path, name: CHECKPOINT_FILE_NAME }, 'checkpoint', payload);
  }
  const marker = await readCheckedFile(ports, `${path}/${CLEAN_FILE_NAME}`, 'clean');
  const isClean = marker.kind === 'valid';
  const failureMarker = await readCheckedFile(ports, `${path}/${DAMAGED_FILE_NAME}`, 'damaged');
  const recovery = { ...ports, openSegments: core.openSegments, host: core, directory: path, isClean };
  const recovered = await recoverDirectory(recovery, core.config.journalFileBytesMax);
  const isAllSuspect = recovered.isJournalLost || failureMarker.kind !== 'missing';
  const logs = new Map<string, HostedLog>();
  for (const log of recovered.logs) {
    if (isAllSuspect) log.markPossiblyDamaged();
    if (!isNewCopy(log)) logs.set(topicPartitionKey(log.name.topicId, log.name.partition), log);
  }
  const isDamaged = isAllSuspect || recovered.damagedNow;
  const found = isDamaged ? 'damaged' : isNew ? 'new' : isClean ? 'clean' : 'crashed-intact';
  const verdict = worseVerdict(before, found);
  // Store the verdict now, because the next checkpoint removes the traces of the damage.
  if (verdict === 'damaged' && before !== verdict) await unreported.leave(verdict);
  if (marker.kind !== 'missing') await removeCleanMarker(ports, path);
  const { corruption } = recovered;
  ports.logger.info('data directory is open', {
    path,
    verdict,
    logCount: logs.size,
    directIo: core.directIo !== undefined,
    ...(corruption ? { corruption } : {}),
  });
  return { meta, verdict, unreported, recovered, logs };
}

/** Renames the corrupt journal, which stays for inspection, and starts a new one. */
async function replaceJournal(core: DirectoryCore, firstSequence: number): Promise<FrameLog> {
  const { disk } = core.ports;
  const directory = `${core.path}/${JOURNAL_NAME}`;
  await disk.rename(directory, `${directory}.damaged-${firstSequence}`);
  await disk.syncDirectory(core.path);
  const fileBytesMax = core.config.journalFileBytesMax;
  const opening = await FrameLog.open(core.ports, { directory, firstSequence, fileBytesMax }, () => undefined);
  assert(opening.kind === 'open', 'a new journal can be opened');
  return opening.log;
}

/**
 * Removes the file that marks a disk failure in the last run. A checkpoint must have recorded the damaged logs first.
 */
async function removeFailureMarker(core: DirectoryCore): Promise<void> {
  const { disk } = core.ports;
  const entries = await disk.list(core.path);
  if (!entries.some(({ name }) => name === DAMAGED_FILE_NAME)) return;
  await disk.removeFile(`${core.path}/${DAMAGED_FILE_NAME}`);
  await disk.syncDirectory(core.path);
}
