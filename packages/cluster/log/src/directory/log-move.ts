import { DiskError, deferred, isMissing, present, topicPartitionKey } from '@moldau/base';
import type { LogNumber } from '../journal/partition-frames.ts';
import { type Departure, type Freeze, MoveError } from '../move/departure.ts';
import { FileCopy, MOVING_NAME } from '../move/file-copy.ts';
import type { HostedLog } from '../partition/hosted-log.ts';
import type { SegmentStore } from '../segment/segment-store.ts';
import type { Checkpointer } from './checkpointer.ts';
import type { DirectoryCore } from './directory-core.ts';
import { replicaDirectoryName } from './replica-directory.ts';
import { WorkRate } from './work-rate.ts';

/** A move freezes the log's files only when at most this many bytes of segments are left to copy. */
const REST_BYTES_MAX = 8 * 1024 * 1024;
/** Maximum time for which a move's last step may block the checkpoints of the source directory. */
const FREEZE_MS_MAX = 10_000;

/** The parts of a data directory that a move uses. */
export interface MoveEnd {
  readonly core: DirectoryCore;
  readonly checkpoints: Checkpointer;
  readonly logs: Map<string, HostedLog>;
  /** Removals of directories that are in progress, by path. */
  readonly leaving: ReadonlyMap<string, Promise<void>>;
  /** Resolves when no compaction or refill uses the files of the log. */
  leave(log: HostedLog): Promise<void>;
  takeLogNumber(): LogNumber;
}

/** The move of a log to another data directory, as the broker follows it. */
export interface LogMove {
  /** Resolves after the clean-up, with the reason if the log has not moved. */
  readonly ended: Promise<string | undefined>;
  /** The time for which the move held back the log's flushes, and so its acknowledgements. */
  readonly heldMs: number;
  /** The size of the copy, and the number of offsets that it still lacks. */
  readonly progress: { readonly copiedBytes: number; readonly offsetLag: number };
  /** Ends the move, unless its commit has begun. */
  cancel(reason: string): void;
}

/** What a move needs from the owner of both directories. */
export interface MoveOwner {
  bytesPerSecondMax(): number;
  /**
   * Records which copy of the log is invalid, so that recovery puts it aside. The record is stored outside both
   * directories, and is durable when resolved. If storing it fails, it is unknown which copy is valid, so the promise
   * must then never settle.
   */
  markVoid(copy: 'source' | 'target' | 'none'): Promise<void>;
  /** Called in the turn in which the log changes its directory. */
  switched(): void;
}

/**
 * Moves an open log to another data directory. The steps and their reasons are in docs/design/disk-moves.md.
 *
 *     copying ──> frozen ──> held ──> committing ──> switched
 *        └──────────┴─────────┴───────────┴──> failed: the log stays in the source
 *
 * A move takes the checkpoint locks of both directories, so the owner runs one at a time.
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
        // The log reports the damage that its own reads find, and is then repaired from another replica.
        await this.log.openForCheck().verify((bytes) => this.#copied(bytes).then(() => true));
        throw new MoveError(`the replica is damaged: ${fault}`);
      }
      // A truncation looks like damage until its checkpoint has ended.
      if (fault !== undefined) await this.#source.checkpoints.run();
      lastFault = fault;
    } while (lastFault !== undefined || this.#copy.leftBytes > REST_BYTES_MAX);
  }

  /** Limits the rate. Ends the move before it fills the target, whose own logs would then reject appends. */
  async #copied(bytes: number): Promise<void> {
    const { space, path } = this.#target.core;
    await this.#target.core.orFail(space.measure());
    this.#check();
    const lackingBytes = this.log.sizeBytes - this.#copy.bytes - space.leftBytes;
    if (lackingBytes > 0) throw new MoveError(`${path} lacks ${lackingBytes} bytes of free space`);
    await this.#rate.throttle(bytes);
    this.#check();
  }

  /**
   * Freezes the log's files, copies the rest, and switches the log to the target. Returns without a switch if a
   * truncation came in between.
   */
  async #freeze(): Promise<void> {
    const { core, checkpoints } = this.#source;
    let transfer: Promise<void> | undefined;
    await checkpoints.withoutCheckpoint(async () => {
      if (this.#obstacle() !== undefined) return;
      const ended = deferred<void>();
      const freeze: Freeze = { frames: [], isHeld: false, ended: ended.promise };
      const isFrozen = this.log.freeze(freeze);
      const restBytesMax = 2 * REST_BYTES_MAX + this.log.unwrittenBytes;
      try {
        await checkpoints.runLocked();
        if (!isFrozen || this.#copy.leftBytes > restBytesMax) return;
        transfer = this.#orFail(() => this.#transfer(freeze));
        const late = deferred<void>();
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
    // The first round forwards the frames that gathered during two checkpoints, so that they are written before flushes
    // are held back.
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
      // The source still has every frame.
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

  /** Removes the copy that the log does not use. On a failed disk the copy stays, and stays marked as invalid. */
  async #cleanUp(): Promise<void> {
    const { from, moving, to } = this.#paths;
    const { core, checkpoints } = this.#isSwitched ? this.#source : this.#target;
    if (!this.#isSwitched) core.observer?.moves(this.log, 'failed', to);
    // The unfinished copy is removed even from an offline directory, which may have gone offline because the copy
    // filled it.
    await this.#orFail(() => this.#remove(moving));
    if (this.#stage === 'copying') return;
    await this.#orFail(async () => {
      await core.settled();
      if (this.#isSwitched) {
        await Promise.allSettled(core.reads);
        for (const segment of this.#segments.segments) await core.orFail(this.#segments.closeFile(segment));
      }
      await core.orFail(this.#remove(this.#isSwitched ? from : to));
      // Until the next checkpoint only a journal frame records the deletion of the copy, and a corrupt journal would
      // bring it back.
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

  /** Runs the work. If the disk or the move fails, keeps the first reason instead of throwing. */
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
