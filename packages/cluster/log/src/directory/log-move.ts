import { DiskError, isMissing, present, topicPartitionKey } from '@moldau/base';
import type { LogNumber } from '../journal/partition-frames.ts';
import { type Departure, type Freeze, MoveError } from '../move/departure.ts';
import { FileCopy, MOVING_NAME } from '../move/file-copy.ts';
import type { HostedLog } from '../partition/hosted-log.ts';
import type { SegmentStore } from '../segment/segment-store.ts';
import type { Checkpointer } from './checkpointer.ts';
import type { DirectoryCore } from './directory-core.ts';
import { replicaDirectoryName } from './replica-directory.ts';
import { WorkRate } from './work-rate.ts';

/**
 * A move to another data directory begins its last step, in which the log's files must not change, only when at most
 * this many bytes of segments are left to copy.
 */
const REST_BYTES_MAX = 8 * 1024 * 1024;
/**
 * Maximum time for which the last step of moving a log may block the checkpoints of the data directory that it leaves.
 */
const FREEZE_MS_MAX = 10_000;

/**
 * The source or the target of a log's move between two data directories: the members of that directory which it needs.
 */
export interface MoveEnd {
  readonly core: DirectoryCore;
  readonly checkpoints: Checkpointer;
  readonly logs: Map<string, HostedLog>;
  /** The running removals of the directories of deleted replicas, by path. */
  readonly leaving: ReadonlyMap<string, Promise<void>>;
  /** Resolves when no compaction or refill (a download of earlier records) uses the files of the log. */
  leave(log: HostedLog): Promise<void>;
  takeLogNumber(): LogNumber;
}

/** The move of a log to another data directory, as the broker follows it. */
export interface LogMove {
  /**
   * Resolves when the move has ended and cleaned up: with undefined if the log has moved, and otherwise with the
   * reason.
   */
  readonly ended: Promise<string | undefined>;
  /** The time for which the move held back the log's flushes, and so its acknowledgements. */
  readonly heldMs: number;
  /** The bytes that are copied to the target directory so far, and the number of offsets that the copy still lacks. */
  readonly progress: { readonly copiedBytes: number; readonly offsetLag: number };
  /** Cancels the move. This has no effect once the move has begun to commit its switch to the target directory. */
  cancel(reason: string): void;
}

/** What the move of a log between two data directories needs from the broker that owns both. */
export interface MoveOwner {
  bytesPerSecondMax(): number;
  /**
   * Records which of the two copies of a moving log is invalid, so that recovery puts that copy aside. The record is
   * stored outside both data directories, and is durable when resolved. If storing it fails, it is unknown which copy
   * is valid, so the promise must then never settle.
   */
  markVoid(copy: 'source' | 'target' | 'none'): Promise<void>;
  /** Called in the same turn of the event loop in which the log switches to the target directory. */
  switched(): void;
}

/**
 * Moves an open log to another data directory. The steps and their reasons are in
 * docs/design/data-directory.md#moves-between-disks.
 *
 *     copying ──> frozen ──> held ──> committing ──> switched
 *        └──────────┴─────────┴───────────┴──> failed: the log stays in the source
 *
 * A move takes the checkpoint locks of both directories, so the broker runs one move at a time.
 */
export class RunningMove implements LogMove {
  readonly log: HostedLog;
  readonly ended: Promise<string | undefined>;
  heldMs = 0;
  readonly #source: MoveEnd;
  readonly #target: MoveEnd;
  readonly #owner: MoveOwner;
  readonly #departure: Departure;
  readonly #segments: SegmentStore;
  readonly #copy: FileCopy;
  readonly #rate: WorkRate;
  readonly #paths: { readonly from: string; readonly moving: string; readonly to: string };
  #failure: string | undefined;
  #stage: 'copying' | 'marked' | 'committing' | 'switched' = 'copying';

  constructor(log: HostedLog, { source, target }: Record<'source' | 'target', MoveEnd>, owner: MoveOwner) {
    const { path, ports } = target.core;
    this.log = log;
    this.#source = source;
    this.#target = target;
    this.#owner = owner;
    this.#paths = {
      from: log.directory,
      moving: `${path}/${MOVING_NAME}`,
      to: `${path}/${replicaDirectoryName(log.name)}`,
    };
    this.#departure = { truncated: (offset) => this.#copy.truncated(offset), freeze: undefined };
    this.#segments = log.depart(this.#departure);
    this.#copy = new FileCopy(ports, this.#segments, this.#paths.moving);
    this.#rate = new WorkRate(ports, () =>
      this.#obstacle() === undefined ? owner.bytesPerSecondMax() : Number.MAX_SAFE_INTEGER,
    );
    this.ended = this.#run();
  }

  get progress(): { readonly copiedBytes: number; readonly offsetLag: number } {
    const { startOffset, endOffset } = this.log;
    const offsetLag = Math.max(0, endOffset - Math.max(startOffset, this.#copy.endOffset));
    return { copiedBytes: this.#copy.bytes, offsetLag };
  }

  cancel(reason: string): void {
    this.#failure ??= reason;
    this.#rate.endPause();
  }

  async #run(): Promise<string | undefined> {
    await this.#orFail(async () => {
      await this.#source.leave(this.log);
      await this.#target.leaving.get(this.#paths.to);
      this.#check();
      await this.#remove(this.#paths.moving);
      await this.#target.core.ports.disk.makeDirectory(this.#paths.moving);
      await this.#copied(this.log.unwrittenBytes);
      while (!this.#isSwitched) {
        await this.#catchUp();
        if (this.#stage === 'copying') await this.#owner.markVoid('target');
        this.#stage = 'marked';
        await this.#freeze();
      }
    });
    this.log.depart(undefined);
    await this.#cleanUp();
    return this.#isSwitched ? undefined : this.#failure;
  }

  get #isSwitched(): boolean {
    return this.#stage === 'switched';
  }

  async #catchUp(): Promise<void> {
    let lastFault: string | undefined;
    do {
      await this.#copied(0);
      const fault = await this.#copy.pass((bytes) => this.#copied(bytes));
      if (fault !== undefined && fault === lastFault) {
        // Make the log read its own segments. It then reports the damage, and is repaired from another replica.
        await this.log.openForCheck().verify((bytes) => this.#copied(bytes).then(() => true));
        throw new MoveError(`the replica is damaged: ${fault}`);
      }
      // Run a checkpoint and try again, because a truncation looks like damage until a checkpoint has applied it.
      if (fault !== undefined) await this.#source.checkpoints.run();
      lastFault = fault;
    } while (lastFault !== undefined || this.#copy.leftBytes > REST_BYTES_MAX);
  }

  /**
   * Called after the move has copied these bytes. Waits as long as the rate limit requires. Throws if the move cannot
   * go on, or if the rest of the log does not fit into the target directory: a full directory would reject appends to
   * its own logs.
   */
  async #copied(bytes: number): Promise<void> {
    const { space, path } = this.#target.core;
    await this.#target.core.orFail(space.measure());
    this.#check();
    const lackingBytes = this.log.sizeBytes - this.#copy.bytes - space.leftBytes;
    if (lackingBytes > 0) throw new MoveError(`${path} needs ${lackingBytes} more bytes of free space for the replica`);
    await this.#rate.throttle(bytes);
    this.#check();
  }

  /**
   * Runs the last step of the move: blocks changes of the log's files, copies what is left, and switches the log to the
   * target directory. Returns without a switch if the log is being truncated, or if too much is left to copy.
   */
  async #freeze(): Promise<void> {
    const { core, checkpoints } = this.#source;
    let transfer: Promise<void> | undefined;
    await checkpoints.withoutCheckpoint(async () => {
      if (this.#obstacle() !== undefined) return;
      const ended = Promise.withResolvers<void>();
      const freeze: Freeze = { frames: [], isHeld: false, ended: ended.promise };
      const isFrozen = this.log.freeze(freeze);
      const restBytesMax = 2 * REST_BYTES_MAX + this.log.unwrittenBytes;
      try {
        await checkpoints.runLocked();
        if (!isFrozen || this.#copy.leftBytes > restBytesMax) return;
        transfer = this.#orFail(() => this.#transfer(freeze));
        const late = Promise.withResolvers<void>();
        const timer = core.ports.timers.after(FREEZE_MS_MAX, () => {
          if (this.#stage !== 'marked') return;
          this.cancel(`the last step of the move took more than ${FREEZE_MS_MAX} ms: a disk is too slow`);
          late.resolve();
        });
        await Promise.race([transfer, late.promise]);
        timer.cancel();
      } finally {
        this.log.thaw();
        ended.resolve();
      }
    });
    await transfer;
  }

  async #transfer(freeze: Freeze): Promise<void> {
    const { core, checkpoints } = this.#target;
    const { from, moving, to } = this.#paths;
    this.#check();
    const fault = await this.#copy.pass(async () => this.#check());
    if (fault !== undefined) throw new MoveError(`the replica is damaged: ${fault}`);
    if (this.log.hasFiles) {
      await this.#copy.finish(from);
      this.#check();
      await core.ports.disk.rename(moving, to);
      await core.orFail(core.ports.disk.syncDirectory(core.path));
    }
    await checkpoints.withoutCheckpoint(async () => {
      this.#check();
      const number = this.#target.takeLogNumber();
      core.ageClock.continueFrom(this.#source.core.ageClock.nowMs());
      checkpoints.addMovedLog({
        ...present(this.#source.checkpoints.entryOf(this.log), 'the entry of a frozen log'),
        number,
      });
      try {
        await core.orFail(checkpoints.runLocked());
        await this.#commit(freeze, number);
      } finally {
        if (!this.#isSwitched) checkpoints.removeMovedLog(number);
      }
    });
  }

  async #commit(freeze: Freeze, number: LogNumber): Promise<void> {
    const { core } = this.#target;
    const { clock } = core.ports;
    // First write the frames that gathered during the two checkpoints to the target's journal. Flushes of the log are
    // held back only after that, so that acknowledgements wait for as little as possible.
    this.#check();
    this.#forward(freeze, number);
    await core.durable();
    this.#check();
    const heldFromMs = clock.nowMs();
    freeze.isHeld = true;
    this.#forward(freeze, number);
    core.observer?.moves(this.log, 'copied', this.#paths.to);
    await core.durable();
    this.#check();
    this.#stage = 'committing';
    await this.#owner.markVoid('source');
    if (core.isOffline || this.log.isClosed) {
      // Take the commit back. This is safe, because the source's journal still has every frame.
      await this.#owner.markVoid('target');
      this.#check();
    }
    this.#forward(freeze, number);
    this.#switch(number);
    this.heldMs = clock.nowMs() - heldFromMs;
  }

  #forward(freeze: Freeze, number: LogNumber): void {
    this.log.journalAppends();
    for (const frame of freeze.frames.splice(0)) this.#target.core.put({ ...frame, log: number });
  }

  #switch(number: LogNumber): void {
    const { log } = this;
    const { core } = this.#target;
    const key = topicPartitionKey(log.name.topicId, log.name.partition);
    core.observer?.moves(log, 'switched', this.#paths.to);
    this.#source.logs.delete(key);
    this.#source.checkpoints.removeMovedLog(log.number);
    this.#source.core.release(log);
    this.#target.logs.set(key, log);
    log.relocate(core, { number, directory: this.#paths.to, openSegments: core.openSegments });
    this.#stage = 'switched';
    this.#owner.switched();
  }

  /** Removes the copy of the log that is not used after the move. On a failed disk it stays, marked as invalid. */
  async #cleanUp(): Promise<void> {
    const { from, moving, to } = this.#paths;
    const { core, checkpoints } = this.#isSwitched ? this.#source : this.#target;
    if (!this.#isSwitched) core.observer?.moves(this.log, 'failed', to);
    // Remove the unfinished copy even if the target directory is offline. The copy may have filled its disk and caused
    // that.
    await this.#orFail(() => this.#remove(moving));
    if (this.#stage === 'copying') return;
    await this.#orFail(async () => {
      await core.settled();
      if (this.#isSwitched) {
        await Promise.allSettled(core.reads);
        for (const segment of this.#segments.segments) await core.orFail(this.#segments.closeFile(segment));
      }
      await core.orFail(this.#remove(this.#isSwitched ? from : to));
      // Run a checkpoint before the unused copy loses its mark as invalid. Until then only a journal frame records the
      // deletion of the copy, and a corrupt journal would bring the copy back.
      await checkpoints.run();
      if (!core.isOffline) await this.#owner.markVoid('none');
    });
  }

  async #remove(path: string): Promise<void> {
    try {
      await this.#target.core.ports.disk.removeDirectory(path);
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
  }

  /**
   * Runs a step of the move. A disk error or a {@link MoveError} is not thrown: the first one is kept as `#failure`.
   */
  async #orFail(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (!(error instanceof DiskError || error instanceof MoveError)) throw error;
      this.#failure ??= error.message;
    }
  }

  #obstacle(): string | undefined {
    const ended = this.#failure ?? (this.#source.core.ended() ?? this.#target.core.ended())?.message;
    if (ended !== undefined) return ended;
    if (this.log.isClosed) return 'the replica was deleted';
    return this.log.damagedAt === undefined ? undefined : `the replica is damaged at offset ${this.log.damagedAt}`;
  }

  #check(): void {
    const obstacle = this.#obstacle();
    if (obstacle !== undefined) throw new MoveError(obstacle);
  }
}
