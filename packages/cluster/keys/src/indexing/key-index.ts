// The index of one replica: where the records of each key lie. It is derived from the log alone, on every replica.
//
//   log ──> recent entries ──full──> sealed ──replicated──> a run on disk ──> merged with other runs
//
// Nothing tells it of a truncation. Each part knows its span of the log, and is given up when that no longer fits.
import { DiskError, isShortage, type Offset, RequestError, yieldToIo } from '@moldau/base';
import { KeyDigest, replicaDirectoryName } from '@moldau/log';
import { type BatchHeader, batchEndOffset, isControl, walkRecords } from '@moldau/records';
import type { BrokerView, Partition } from '../broker-view.ts';
import { epochAt, visitBatches } from '../stored-batches.ts';
import type { Digest, Entry } from './entry.ts';
import { RecentEntries } from './recent-entries.ts';
import type { Run, RunPorts } from './run.ts';
import { SECRET_BYTES, type Span } from './run-format.ts';
import { RunSet } from './run-set.ts';

/** The folder of the indexes in a data directory. */
export const INDEXES_FOLDER = 'keys';
/** One read of the log. Its keys take a few ms at most. */
const READ_BYTES_MAX = 256 * 1024;
/** So many bytes of the log weigh as much as a record. A restart reads again what is not in a run. */
const BYTES_PER_WEIGHT = 1024;
/** The index stops here while nothing can be saved: about 10 MB. */
const UNSAVED_WEIGHT_MAX = 256 * 1024;
/** Compaction keeps a tombstone until a run has it, so it gets there after this time. */
const TOMBSTONE_WAIT_MS = 10_000;
/** Time after a failure of the disk before the next attempt to write. */
const RETRY_MS = 5_000;

export interface IndexContext extends RunPorts {
  readonly broker: BrokerView;
  /** The weight at which recent entries are sealed. */
  weightMax(): number;
}

/** Entries in memory, and what they are made of. */
interface Recent {
  readonly entries: RecentEntries;
  span: Span;
  weight: number;
  firstTombstoneMs: number;
}

export class KeyIndex {
  readonly #context: IndexContext;
  readonly #partition: Partition;
  readonly #keepsHistories: boolean;
  readonly #runs: RunSet;
  /** Ends when the index that had this folder before is closed. Undefined once the runs are loaded. */
  #predecessor: Promise<void> | undefined;
  #secret: Uint8Array;
  #digests: KeyDigest;
  #recent: Recent;
  #sealed: Recent | undefined;
  /** At most one of each kind of work runs. */
  readonly #work = new Map<'read' | 'save' | 'merge' | 'rest', Promise<void>>();
  /** The end that it had before it last gave entries up. Until it is there again, it lacks what callers have waited for. */
  #formerEnd: Offset = 0;
  #isFollowing = false;
  #retryMs = 0;
  #isClosed = false;

  constructor(context: IndexContext, partition: Partition, predecessor: Promise<void>) {
    this.#context = context;
    this.#partition = partition;
    this.#predecessor = predecessor;
    this.#keepsHistories = partition.config.keyIndex === 'history';
    const { log } = partition;
    this.#runs = new RunSet(context, () => `${log.dataDirectory}/${INDEXES_FOLDER}/${replicaDirectoryName(log.name)}`);
    this.#secret = context.broker.random.bytes(SECRET_BYTES);
    this.#digests = new KeyDigest(this.#secret);
    this.#recent = this.#recentAfter(undefined);
  }

  /** Whether {@link follow} and {@link rest} have nothing to do. */
  get isAtRest(): boolean {
    const hasUnsaved = this.#sealed !== undefined || this.#recent.firstTombstoneMs < Infinity;
    return !hasUnsaved && this.#work.size === 0 && this.has(Infinity) && this.#runs.isAtRest;
  }

  /** The offsets of the log that it lacks. */
  get lag(): number {
    return Math.max(0, this.#partition.log.endOffset - this.#recent.span.end);
  }

  get folders(): string[] {
    return this.#runs.runs.map(({ folder }) => folder);
  }

  /** If compaction dropped a tombstone from here on, a run would keep the deleted key after a restart. */
  get needsTombstonesFrom(): Offset {
    const { entries, span } = this.#recent;
    return Math.min(this.#sealed?.entries.firstTombstone ?? Infinity, entries.firstTombstone, span.end);
  }

  /** Reads and saves what is due, in the background. */
  follow(): void {
    this.#maintain();
    if (this.#isFollowing || this.has(Infinity)) return;
    this.#isFollowing = true;
    this.reach(Infinity)
      .finally(() => {
        this.#isFollowing = false;
      })
      .catch((error: unknown) => {
        // The cause is logged where it arises, or passes. The next call tries again.
        if (!(error instanceof RequestError)) this.#context.broker.stopProcess(error);
      });
  }

  /** Closes the files that nobody reads, and begins a merge that is due. */
  rest(): void {
    this.#background('rest', () => this.#runs.rest());
  }

  /** Whether it has the log up to this offset, or to its end. Searches need that. */
  has(end: Offset): boolean {
    if (this.#predecessor !== undefined || this.#isClosed || !this.#fitsLog) return false;
    return this.#recent.span.end >= Math.min(end, this.#partition.log.endOffset);
  }

  /** Resolves when it {@link has} the log up to this offset. @throws RequestError */
  async reach(end: Offset): Promise<void> {
    while (!this.has(end)) await this.#once('read', () => this.#readMore());
  }

  digestOf(key: Uint8Array): Digest {
    this.#digests.update(key);
    const { words } = this.#digests;
    return [(words[0] ?? 0) >>> 0, (words[1] ?? 0) >>> 0, (words[2] ?? 0) >>> 0];
  }

  /** Returns the last entry of a key, which may be a tombstone. @throws RequestError */
  last(digest: Digest): Entry | undefined | Promise<Entry | undefined> {
    this.#checkWhole();
    const recent = this.#recent.entries.last(digest) ?? this.#sealed?.entries.last(digest);
    if (recent !== undefined || this.#runs.runs.length === 0) return this.#unlessDeleted(recent);
    return this.#search(async (runs) => {
      for (const run of runs.toReversed()) {
        const entry = await run.last(digest);
        if (entry !== undefined) return this.#unlessDeleted(entry);
      }
      return undefined;
    });
  }

  /**
   * Returns the first entries of a key's history from an offset on. If the key has a tombstone there or later, they begin
   * with the last one. @throws RequestError
   */
  async history(digest: Digest, offset: Offset, countMax: number): Promise<Entry[]> {
    this.#checkWhole();
    const from = Math.max(offset, this.#partition.log.startOffset);
    const inMemory = [this.#sealed, this.#recent].flatMap((each) => each?.entries.all(digest) ?? []);
    return this.#search(async (runs) => {
      const later = runs.filter(({ span }) => span.end > from);
      const inRuns = await Promise.all(later.map((run) => run.from(digest, from, countMax)));
      const entries = [...inRuns.flat(), ...inMemory.filter((entry) => entry.offset >= from)];
      const first = Math.max(
        0,
        entries.findLastIndex(({ isTombstone }) => isTombstone),
      );
      return entries.slice(first, first + countMax);
    });
  }

  /** Gives up all entries, so that they are read from the log again. */
  rebuild(reason: string): void {
    const { topic, partition } = this.#partition;
    this.#context.broker.logger.warn('index of keys is built again', { topic, partition, reason });
    this.#keep(() => false);
  }

  /** Resolves when its files are closed. Those of a log that is replaced are removed: the new one may differ. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#runs.stop();
    await Promise.allSettled([this.#predecessor, ...this.#work.values()]);
    if (this.#partition.isCopyingAnew) this.#keep(() => false);
    await this.#runs.rest().catch((error: unknown) => this.#failed(error));
  }

  get #fitsLog(): boolean {
    const { log, isCopyingAnew } = this.#partition;
    const { from } = (this.#runs.runs[0] ?? this.#sealed ?? this.#recent).span;
    return !isCopyingAnew && from <= log.startOffset && this.#fits(this.#recent.span);
  }

  #fits({ end, leaderEpoch }: Span): boolean {
    const { startOffset, endOffset } = this.#partition.log;
    if (leaderEpoch === -1) return end === startOffset;
    return end > startOffset && end <= endOffset && epochAt(this.#partition, end - 1) === leaderEpoch;
  }

  /** Keeps the first runs as far as they are wanted, and nothing after them. */
  #keep(isWanted: (run: Run) => boolean): void {
    this.#formerEnd = Math.max(this.#formerEnd, this.#recent.span.end);
    this.#runs.keepWhile(isWanted);
    this.#sealed = undefined;
    this.#recent = this.#recentAfter(this.#runs.runs.at(-1)?.span);
  }

  #recentAfter(before: Span | undefined): Recent {
    const { end = this.#partition.log.startOffset, leaderEpoch = -1 } = before ?? {};
    const entries = new RecentEntries({ keepsHistories: this.#keepsHistories });
    return { entries, span: { from: end, end, leaderEpoch }, weight: 0, firstTombstoneMs: Infinity };
  }

  /** Takes one step towards the end of the log. @throws RequestError */
  async #readMore(): Promise<void> {
    const { broker } = this.#context;
    const { log, history, isChanging, isCopyingAnew } = this.#partition;
    if (this.#isClosed || log.isClosed || isChanging) throw notReady('its log is being changed');
    if (this.#predecessor !== undefined) return this.#load();
    if (!this.#fitsLog) {
      const { from = 0 } = this.#runs.runs[0]?.span ?? {};
      this.#keep(({ span }) => !isCopyingAnew && from <= log.startOffset && this.#fits(span));
      await yieldToIo(broker.timers);
    }
    if (isCopyingAnew || history.isShort) throw notReady('its log is being copied');
    const recent = this.#recent;
    const saving = this.#work.get('save');
    if (saving !== undefined && recent.weight >= this.#context.weightMax()) return saving;
    if (recent.weight >= UNSAVED_WEIGHT_MAX) throw notReady('its earlier entries are not replicated or saved yet');
    const range = { from: recent.span.end, maxBytes: READ_BYTES_MAX };
    const [logEnd, leaderEpoch] = [log.endOffset, epochAt(this.#partition, log.endOffset - 1)];
    if (range.from >= logEnd) return;
    let isGap = true;
    const end = await visitBatches(broker, this.#partition, range, (batch, header) => {
      isGap = false;
      return this.#enter(recent, batch, header);
    });
    if (isGap && end === logEnd) this.#extend(recent, { end, leaderEpoch }, []);
    this.#maintain();
    if (end < logEnd) await yieldToIo(broker.timers);
  }

  async #load(): Promise<void> {
    await this.#predecessor;
    try {
      await this.#runs.load(this.#partition.log.startOffset, (span) => this.#fits(span));
    } catch (error) {
      throw this.#failed(error);
    }
    this.#secret = this.#runs.runs[0]?.footer.secret ?? this.#secret;
    this.#digests = new KeyDigest(this.#secret);
    this.#keep(() => true);
    this.#predecessor = undefined;
  }

  #enter(recent: Recent, batch: Uint8Array, header: BatchHeader): void | Promise<void> {
    const found: [Digest, Entry][] = [];
    const add = (): void => {
      this.#extend(recent, { end: batchEndOffset(header), leaderEpoch: header.leaderEpoch }, found);
      recent.weight += found.length + batch.length / BYTES_PER_WEIGHT;
    };
    if (isControl(header)) return add();
    const walking = this.#context.broker.open(batch, header, (plain) =>
      walkRecords(plain, header, ({ key, offsetDelta, valueBytes }) => {
        const entry = { offset: header.baseOffset + offsetDelta, isTombstone: valueBytes < 0 };
        if (key !== undefined && entry.offset >= recent.span.end)
          found.push([this.digestOf(plain.subarray(key[0], key[1])), entry]);
        return true;
      }),
    );
    return walking instanceof Promise ? walking.then(add) : add();
  }

  /** Adds the entries of a batch in one step, so that no search sees only a part of an append. */
  #extend(recent: Recent, to: Omit<Span, 'from'>, found: readonly [Digest, Entry][]): void {
    // During the read, the entries may have been sealed, or the log truncated.
    if (recent !== this.#recent || !this.#fits(recent.span)) return;
    for (const [digest, entry] of found) recent.entries.add(digest, entry);
    recent.span = { from: recent.span.from, ...to };
    if (recent.entries.firstTombstone < Infinity && recent.firstTombstoneMs === Infinity)
      recent.firstTombstoneMs = this.#context.broker.clock.nowMs();
  }

  /** Seals and saves what is due. */
  #maintain(): void {
    const nowMs = this.#context.broker.clock.nowMs();
    const { weight, firstTombstoneMs, span } = this.#recent;
    const isDue = weight >= this.#context.weightMax() || nowMs - firstTombstoneMs >= TOMBSTONE_WAIT_MS;

    if (isDue && span.end > span.from && this.#sealed === undefined)
      [this.#sealed, this.#recent] = [this.#recent, this.#recentAfter(span)];
    if (nowMs < this.#retryMs) return;
    const sealed = this.#sealed;
    const { highWatermark, log } = this.#partition;
    // Only an unclean election truncates below these, so a run rarely stops fitting.
    if (sealed !== undefined && sealed.span.end <= Math.min(highWatermark, log.flushedEnd)) {
      const take = (): boolean => {
        if (this.#sealed !== sealed) return false;
        this.#sealed = undefined;
        return true;
      };
      this.#background('save', () => this.#runs.add(sealed.entries, { span: sealed.span, secret: this.#secret }, take));
    }
  }

  #mergeDue(): void {
    if (this.#runs.due.length === 0 || this.#context.broker.clock.nowMs() < this.#retryMs) return;
    this.#background('merge', () => this.#runs.mergeDue({ keepsHistories: this.#keepsHistories }));
  }

  #background(kind: 'save' | 'merge' | 'rest', work: () => Promise<void>): void {
    if (this.#isClosed || this.#work.has(kind)) return;
    this.#once(kind, () => work().catch((error: unknown) => void this.#failed(error)))
      .then(() => this.#mergeDue())
      .catch(this.#context.broker.stopProcess);
  }

  #once(kind: 'read' | 'save' | 'merge' | 'rest', work: () => Promise<void>): Promise<void> {
    const running = this.#work.get(kind) ?? work().finally(() => this.#work.delete(kind));
    this.#work.set(kind, running);
    return running;
  }

  #checkWhole(): void {
    if (this.#recent.span.end < Math.min(this.#formerEnd, this.#partition.log.endOffset))
      throw notReady('it is being built again');
  }

  async #search<T>(search: (runs: readonly Run[]) => Promise<T>): Promise<T> {
    try {
      return await this.#runs.search(search);
    } catch (error) {
      throw this.#failed(error);
    }
  }

  /** Handles a failure of the disk, and returns the error for a client. A run that cannot be read is built again. */
  #failed(error: unknown): RequestError {
    if (!(error instanceof DiskError)) throw error;
    const { clock, logger } = this.#context.broker;
    const { topic, partition } = this.#partition;
    if (!isShortage(error) && this.#runs.runs.some(({ path }) => path === error.path)) this.rebuild(error.message);
    else if (clock.nowMs() >= this.#retryMs) {
      logger.warn('index of keys cannot use its disk', { topic, partition, err: error });
      this.#retryMs = clock.nowMs() + RETRY_MS;
    }
    return notReady(error.message);
  }

  #unlessDeleted(entry: Entry | undefined): Entry | undefined {
    return entry !== undefined && entry.offset >= this.#partition.log.startOffset ? entry : undefined;
  }
}

function notReady(reason: string): RequestError {
  return new RequestError('OFFSET_NOT_AVAILABLE', `the index of keys is not ready, because ${reason}`);
}
