import {
  assert,
  type Checksum,
  type Disk,
  type DiskFile,
  type DiskLane,
  isMissing,
  type Offset,
  present,
} from '@moldau/base';
import { batchEndOffset } from '@moldau/records';
import { isWithin } from '../age-clock.ts';
import { BlockWriter } from '../block-writer.ts';
import { readIfThere, removeIfThere } from '../checked-file.ts';
import {
  ABORTED_ENTRY_BYTES,
  type AbortedTransaction,
  addTouching,
  countBelow,
  decodeAborted,
  encodeAborted,
  type OffsetRange,
} from './aborted-transactions.ts';
import type { AppendTimes, Chunk } from './chunk.ts';
import { hasGaps, OffsetParities } from './offset-parities.ts';
import type { OpenSegment, OpenSegments } from './open-segments.ts';
import { ParityFiles } from './parity-files.ts';
import {
  factsOf,
  parityPathOf,
  type Segment,
  type SegmentFacts,
  segmentAt,
  segmentName,
  segmentOfFile,
} from './segment.ts';
import type { SegmentIndex } from './segment-index.ts';
import { isAfterPeriod, type PeriodTask } from './segment-period.ts';
import { type ScanRange, scanSegment } from './segment-scan.ts';
import { SpareSegments } from './spare-segments.ts';

export interface BlockWrites {
  readonly blockBytes: number;
  /** Whether the writes bypass the page cache. */
  readonly isDirect: boolean;
  /** Time for which an expired segment may be kept and written over; 0 if it may not. */
  readonly recycleMs: number;
}

/** The limits of size and age that decide whether a segment takes more appends. */
export interface WriteTask extends PeriodTask {
  readonly limits: PeriodTask['limits'] & { readonly segmentBytesMax: number };
  /** Whether gaps need a `.parity` file. False for batches that go to the shared file, whose checksums cover offsets. */
  readonly hasParities: boolean;
  /** Set for a busy log on a disk with direct I/O. */
  readonly blocks?: BlockWrites | undefined;
}

/** The work of a checkpoint for one log: the segments must hold the log as it was when the checkpoint began. */
export interface SegmentTask extends WriteTask {
  /** Segments that end at or below this offset are removed. */
  readonly startOffset: Offset;
  /**
   * The batch boundary to which the segments are truncated first; undefined if the log was not truncated below their
   * end.
   */
  readonly truncationPoint: Offset | undefined;
  /** The appends to write to the segments, after any truncation. */
  readonly chunks: readonly Chunk[];
  /** The aborted transactions that no `.aborted` file lists yet, in the order of their markers. */
  readonly aborted: readonly AbortedTransaction[];
  readonly endOffset: Offset;
}

/** Maximum size of one write to a segment. Larger writes are no faster, and block the disk queue for longer. */
const WRITE_BYTES_MAX = 4 * 1024 * 1024;
/** Maximum number of buffers in one write. Linux accepts no more in one writev. */
const WRITE_PARTS_MAX = 1024;
/** A scan for parities pauses after this many bytes, the size of one of its reads. */
const PACED_BYTES = 1024 * 1024;
const NO_SEGMENTS: readonly Segment[] = [];

/**
 * The segment files of one log. Checkpoints change them, one at a time, and other writes extend the last one between
 * checkpoints. Reads may run at any time. A checkpoint decides where a segment ends, and that decision is recorded only
 * when the checkpoint is complete. After a crash recovery truncates the segments back to the last checkpoint and
 * decides again.
 */
export class SegmentStore {
  readonly #disk: Disk;
  readonly #checksum: Checksum;
  readonly #open: OpenSegments;
  readonly #directory: string;
  /** The segments, ordered by offset. Appends go to the last one. */
  readonly #segments: Segment[];
  /**
   * No batch in the segment files ends after this offset. A truncation of the log lowers it only when the next
   * checkpoint truncates the files.
   */
  #endOffset: Offset;
  #damagedAt: Offset | undefined;
  /** Whether the last segment has grown since its index was saved. */
  #isIndexBehind = false;
  #hasDirectory: boolean;
  readonly #parities: ParityFiles;
  /** Whether a truncation may have left a gap between the last batch and `#endOffset`. */
  #mayEndInGap = false;
  /** The parities from a scan during which this changes may belong to batches that are gone. */
  #truncationCount = 0;
  /** Set while other bytes follow the batches of the last segment: zeros, or the old content of a recycled file. */
  #blockWriter: BlockWriter | undefined;
  /** When that old content was deleted. */
  #recycledMs: number | undefined;
  #spares: SpareSegments | undefined;
  /** The segments that a compaction has replaced, until a checkpoint lists the new ones and their files may go. */
  #replaced: readonly Segment[] = NO_SEGMENTS;

  constructor(
    ports: { readonly disk: Disk; readonly checksum: Checksum },
    open: OpenSegments,
    directory: string,
    held: { readonly facts: readonly SegmentFacts[]; readonly endOffset: Offset; readonly hasDirectory: boolean },
  ) {
    this.#disk = ports.disk;
    this.#checksum = ports.checksum;
    this.#open = open;
    this.#parities = new ParityFiles(ports, directory);
    this.#directory = directory;
    this.#segments = held.facts.map((each) => segmentAt(directory, each));
    this.#endOffset = held.endOffset;
    this.#hasDirectory = held.hasDirectory;
  }

  /** Returns a new store for the copies of these segments in another directory. */
  copyAt(open: OpenSegments, directory: string): SegmentStore {
    const held = { facts: this.facts(), endOffset: this.#endOffset, hasDirectory: this.#hasDirectory };
    return new SegmentStore({ disk: this.#disk, checksum: this.#checksum }, open, directory, held);
  }

  get hasDirectory(): boolean {
    return this.#hasDirectory;
  }

  /** Creates the directory of the log before its first file. Durable when resolved. */
  async makeDirectory(): Promise<void> {
    if (this.#hasDirectory) return;
    await this.#disk.makeDirectory(this.#directory);
    this.#hasDirectory = true;
  }

  get segments(): readonly Segment[] {
    return this.#segments;
  }

  get endOffset(): Offset {
    return this.#endOffset;
  }

  get sizeBytes(): number {
    return this.#segments.reduce((sum, segment) => sum + segment.sizeBytes, 0);
  }

  /** Whether the log has spare files, or bytes after its last batch. */
  get holdsSpareBytes(): boolean {
    return this.#blockWriter !== undefined || this.#spares?.isEmpty === false;
  }

  facts(): SegmentFacts[] {
    return this.#segments.map(factsOf);
  }

  /**
   * Lowers the times of segments to the current time if they lie in the future, which happens when the clock goes back.
   * Returns whether any was lowered.
   */
  clampFutureTimes(nowMs: number): boolean {
    const future = this.#segments.filter(({ openedMs, newestMs }) => Math.max(openedMs, newestMs) > nowMs);
    for (const segment of future) {
      segment.openedMs = Math.min(segment.openedMs, nowMs);
      segment.createdMs = Math.min(segment.createdMs, nowMs);
      segment.newestMs = Math.min(segment.newestMs, nowMs);
    }
    return future.length > 0;
  }

  /** Returns the segment that contains this offset, or would contain it. */
  segmentFor(offset: Offset): Segment | undefined {
    return this.#segments.findLast((segment) => segment.baseOffset <= offset) ?? this.#segments[0];
  }

  /** Returns the times of the segments that have offsets of this range. */
  appendTimes({ from, to }: OffsetRange): AppendTimes {
    let [firstAppendMs, lastAppendMs] = [Infinity, -Infinity];
    for (let at = this.#segments.findLastIndex(({ baseOffset }) => baseOffset < to); at >= 0; at--) {
      const { baseOffset, createdMs, newestMs } = present(this.#segments[at], 'a segment of the range');
      [firstAppendMs, lastAppendMs] = [Math.min(firstAppendMs, createdMs), Math.max(lastAppendMs, newestMs)];
      if (baseOffset <= from) break;
    }
    return { firstAppendMs, lastAppendMs };
  }

  next(segment: Segment): Segment | undefined {
    return this.#segments[this.#segments.indexOf(segment) + 1];
  }

  /**
   * Truncates and extends the segments for a checkpoint. Synced when resolved. {@link trim} removes expired segments.
   */
  async apply(task: SegmentTask): Promise<void> {
    if (this.holdsSpareBytes) await this.#freeSpareBytes(task);
    let namesChanged = false;
    if (task.truncationPoint !== undefined)
      namesChanged = await this.#truncateTo(task.truncationPoint, task.startOffset);
    await this.#catchUpIndex();
    const needsParities = this.#needsParities(task.chunks, task);
    if (needsParities) await this.#addLastParities();
    for (let rest = task.chunks; rest.length > 0; ) {
      const first = present(rest[0], 'a chunk to write');
      const isNew = this.isFullFor({ bytes: first.bytes.length, lastAppendMs: first.lastAppendMs }, task);
      if (isNew) await this.#roll(first, task);
      const segment = present(this.#segments.at(-1), 'a segment with room');
      const count = rest.length;
      namesChanged ||= isNew;
      rest = await this.#open.use(segment, 'checkpoint', (open) =>
        this.#write(open, segment, rest, task, needsParities),
      );
      assert(rest.length < count, 'a segment takes at least one chunk');
    }
    if (await this.#saveAborted(task.aborted)) namesChanged = true;
    if (namesChanged) await this.#disk.syncDirectory(this.#directory);
  }

  /** Removes the segments that end at or below `startOffset`. Synced when this resolves. */
  async trim(task: SegmentTask): Promise<void> {
    if (await this.#removeExpired(task)) await this.#disk.syncDirectory(this.#directory);
  }

  /**
   * Returns the last segment if it has room for all of these appends. Appends with gaps wait for a checkpoint, which
   * saves their parities. Until then the checksums of the journal cover their offsets.
   */
  segmentWithRoom(chunks: readonly Chunk[], task: WriteTask): Segment | undefined {
    const last = this.#segments.at(-1);
    if (last === undefined || last.sizeBytes === 0) return undefined;
    const added = { bytes: 0, lastAppendMs: -1 };
    for (const chunk of chunks) {
      added.bytes += chunk.bytes.length;
      added.lastAppendMs = Math.max(added.lastAppendMs, chunk.lastAppendMs);
    }
    return hasRoom(last, added, last.sizeBytes, task) && !this.#needsParities(chunks, task) ? last : undefined;
  }

  /** Whether these batches need a new segment. */
  isFullFor(added: Added, task: WriteTask): boolean {
    const last = this.#segments.at(-1);
    return last === undefined || !hasRoom(last, added, last.sizeBytes, task);
  }

  /** Writes the appends to the segment that {@link segmentWithRoom} has returned. Synced when this resolves. */
  extend(segment: Segment, lane: DiskLane, chunks: readonly Chunk[], task: WriteTask): Promise<unknown> {
    this.#isIndexBehind = true;
    return this.#open.use(segment, lane, (open) => this.#append(open, segment, chunks, task, true));
  }

  /**
   * Writes the index file of the segment again if it differs from the index in memory. Returns whether the next
   * checkpoint must add entries to it, which happens only for the last segment. Must not run during a checkpoint.
   */
  async repairIndex(segment: Segment): Promise<boolean> {
    if (!this.#segments.includes(segment)) return false;
    const isLast = this.next(segment) === undefined;
    await this.#open.use(segment, 'bulk', async ({ index }) => {
      const bytes = index.fileBytes(this.#checksum, !isLast);
      if (isLast && index.isBehind) this.#isIndexBehind = true;
      const file = await this.#disk.open(segment.indexPath, { lane: 'bulk', mode: 'createOrOpen' });
      try {
        const found = new Uint8Array(Math.max(bytes.length, await file.size()));
        await file.read(0, found);
        if (found.length === bytes.length && found.every((byte, at) => byte === bytes[at])) return;
        await file.truncate(0);
        await file.write(0, [bytes]);
      } finally {
        await file.close();
      }
    });
    return isLast && this.#isIndexBehind;
  }

  /**
   * Reads the parities that a segment may lack. Returns the step that saves them, which must not run during a
   * checkpoint; undefined if the segment was not read to its end.
   *
   * @param shouldContinue gets the size of each read; the reading ends when it returns false
   */
  async scanParities(
    segment: Segment,
    shouldContinue: (bytes: number) => Promise<boolean>,
  ): Promise<(() => Promise<void>) | undefined> {
    const truncationCount = this.#truncationCount;
    const isCurrent = (): boolean => truncationCount === this.#truncationCount && this.#segments.includes(segment);
    if (!isCurrent()) return undefined;
    const found = new OffsetParities();
    try {
      const isWhole = await this.use(segment, async ({ file, index }) => {
        // A compacted segment does not grow, so it has all parities if it has the first.
        if (segment.generation > 0 && index.parities?.has(0)) return true;
        const range = this.rangeFrom(0, index, segment);
        let pacedBytes = 0;
        const scan = await scanSegment(file, range, this.#checksum, (_, header, position) => {
          found.add(header, position);
          const bytes = position - pacedBytes;
          if (bytes < PACED_BYTES) return true;
          pacedBytes = position;
          return shouldContinue(bytes);
        });
        return scan.endBytes === range.endBytes && (await shouldContinue(scan.endBytes - pacedBytes));
      });
      if (!isWhole) return undefined;
    } catch (error) {
      if (!isMissing(error) || isCurrent()) throw error;
    }
    return async () => {
      if (isCurrent()) await this.use(segment, ({ index }) => this.#parities.addScanned(segment, index, found));
    };
  }

  /** The generation number for the file names of the next compacted segments. No segment of this log has it yet. */
  get nextGeneration(): number {
    return this.#segments.reduce((max, { generation }) => Math.max(max, generation), 0) + 1;
  }

  /**
   * Puts a compacted segment, whose files are durable, in the place of its source segments. `compacted` is undefined if
   * the sources had no record left. Sources that retention has removed in the meantime are ignored. Must not run during
   * a checkpoint, which lists the segments. Call {@link discardReplaced} after the next one.
   */
  replace(sources: readonly Segment[], compacted: SegmentFacts | undefined): void {
    const replacement = compacted === undefined ? [] : [segmentAt(this.#directory, compacted)];
    const left = sources.filter((source) => this.#segments.includes(source));
    const [first] = left;
    this.#replaced = this.#replaced.concat(first === undefined ? replacement : left);
    if (first === undefined) return;
    const at = this.#segments.indexOf(first);
    const isInOrder = left.every((source, index) => this.#segments[at + index] === source);
    const isFinal = at + left.length < this.#segments.length || left.at(-1)?.isClosed === true;
    assert(isInOrder && isFinal, 'compaction replaces neighbouring segments that take no appends');
    this.#segments.splice(at, left.length, ...replacement);
  }

  /** Removes the files that {@link replace} has taken out of the log. Must not run during a checkpoint. */
  async discardReplaced(): Promise<void> {
    const replaced = this.#replaced;
    this.#replaced = NO_SEGMENTS;
    await this.discard(replaced);
  }

  /** Puts segments with durable files before the others. Must not run during a checkpoint. */
  prepend(segments: readonly SegmentFacts[], replaced: Segment | undefined, end: Offset): void {
    assert(replaced === undefined || replaced === this.#segments[0], 'a refill replaces the first segment');
    this.#segments.splice(
      0,
      Number(replaced !== undefined),
      ...segments.map((each) => segmentAt(this.#directory, each)),
    );
    if (this.#segments.length === segments.length) this.#endOffset = end;
  }

  /** Removes the files of segments that are no longer part of the log. */
  async discard(segments: readonly Segment[]): Promise<void> {
    for (const segment of segments) await this.#remove(segment);
  }

  /** Removes all segments, for a reset of the log. */
  async removeAll(): Promise<void> {
    this.#endOffset = 0;
    for (const segment of this.#segments.splice(0)) await this.#remove(segment);
    await this.#spares?.remove(() => true);
    await this.#disk.syncDirectory(this.#directory);
  }

  /**
   * Truncates the bytes after the last batch. They are spare bytes, or belong to a flush that a crash has
   * interrupted, so no caller was told that they are durable.
   */
  async truncateTail(lane: DiskLane): Promise<void> {
    this.#blockWriter = undefined;
    this.#recycledMs = undefined;
    const last = this.#segments.at(-1);
    if (last === undefined) return;
    await this.#open.use(last, lane, async ({ file }) => {
      if ((await file.size()) <= last.sizeBytes) return;
      await file.truncate(last.sizeBytes);
      await file.sync();
    });
  }

  /**
   * Removes files of segments that the last checkpoint does not list. A crash during a later checkpoint or a compaction
   * leaves them behind.
   */
  async removeUnlisted(names: readonly string[]): Promise<void> {
    const named = new Set(this.#segments.map(segmentName));
    for (const name of names) {
      const id = segmentOfFile(name);
      if (id === undefined || named.has(segmentName(id))) continue;
      await removeIfThere(this.#disk, `${this.#directory}/${name}`);
    }
  }

  /**
   * Takes everything from this batch boundary on out of use, because it is damaged. The bytes stay on the disk for
   * inspection. Whole files are renamed to `*.damaged`.
   *
   * @param positionBytes position of the offset in the file that contains it
   */
  async quarantineFrom(offset: Offset, positionBytes: number): Promise<void> {
    let beginsFile = false;
    await this.#truncateAborted(offset);
    for (
      let last = this.#segments.at(-1);
      last !== undefined && last.baseOffset >= offset;
      last = this.#segments.at(-1)
    ) {
      beginsFile = last.baseOffset === offset;
      this.#segments.pop();
      await this.#open.forget(last.path);
      await renameIfThere(this.#disk, last.path, `${last.path}.damaged`);
    }
    // Shorten the segment that contains the damage. If the damage starts at the first batch of a segment, the segment
    // before it stays whole.
    this.#endOffset = offset;
    const holder = beginsFile ? undefined : this.#segments.at(-1);
    if (holder !== undefined) {
      await this.#open.forget(holder.path);
      holder.sizeBytes = Math.min(holder.sizeBytes, positionBytes);
    }
    await this.#disk.syncDirectory(this.#directory);
  }

  closeFile(segment: Segment): Promise<void> {
    return this.#open.forget(segment.path);
  }

  /**
   * Adds the aborted transactions that may have records in the range, and whose markers lie below `before`, to `found`.
   * Returns false when the segments changed meanwhile: the caller must begin again.
   */
  async addAborted(range: OffsetRange, before: Offset, found: AbortedTransaction[]): Promise<boolean> {
    const first = this.#segments.findLastIndex(({ baseOffset }) => baseOffset <= range.from);
    for (const segment of this.#segments.slice(Math.max(first, 0))) {
      if (segment.baseOffset >= before) break;
      if (segment.abortedCount === 0) continue;
      if (!this.#segments.includes(segment)) return false;
      try {
        const aborted = await this.read(segment, (open) => open.aborted());
        if (!addTouching(aborted.slice(0, countBelow(aborted, before)), range, found)) break;
      } catch (error) {
        if (!isMissing(error) || this.#segments.includes(segment)) throw error;
        return false;
      }
    }
    return true;
  }

  /**
   * Rebuilds the segment's `.aborted` file from its markers if the file is damaged. Must not run during a checkpoint.
   */
  async repairAborted(segment: Segment): Promise<void> {
    if (segment.abortedCount === 0 || !this.#segments.includes(segment)) return;
    const bytes = await readIfThere(this.#disk, segment.abortedPath, 'bulk');
    if (decodeAborted(bytes, segment.abortedCount, this.#checksum) !== undefined) return;
    await this.use(segment, async (open) => {
      open.abortedChanged();
      await this.#writeAborted(segment, 0, await open.aborted());
    });
  }

  /** Opens the segment for a reader of records. A checkpoint may append to it at the same time. */
  read<T>(segment: Segment, run: (open: OpenSegment) => Promise<T>): Promise<T> {
    return this.#open.use(segment, 'read', run);
  }

  /** Opens the segment like {@link read}, but for work in the background, which must not delay readers. */
  use<T>(segment: Segment, run: (open: OpenSegment) => Promise<T>): Promise<T> {
    return this.#open.use(segment, 'bulk', run);
  }

  /** Returns the range for a scan of the segment from the position of an index entry to its current end. */
  rangeFrom(
    startBytes: number,
    index: SegmentIndex,
    segment: Segment,
  ): Required<Pick<ScanRange, 'startBytes' | 'endBytes' | 'firstOffset' | 'endOffset' | 'parities'>> {
    const at = this.#segments.indexOf(segment);
    return {
      startBytes,
      endBytes: segment.sizeBytes,
      parities: index.parities,
      firstOffset: index.offsetAt(startBytes) ?? segment.baseOffset,
      endOffset: at < 0 ? Infinity : (this.#segments[at + 1]?.baseOffset ?? this.#endOffset),
    };
  }

  /**
   * Whether a checkpoint has truncated or removed part of this range of the segment since a scan of it began. Invalid
   * bytes that the scan found may then be due to that, and not to damage.
   */
  wasTruncated(segment: Segment, range: ScanRange): boolean {
    return segment.sizeBytes < range.endBytes || !this.#segments.includes(segment);
  }

  /** Returns the offset of the damage that a checkpoint or a search for a batch boundary has found, if any, and forgets it. */
  takeDamage(): Offset | undefined {
    const damagedAt = this.#damagedAt;
    this.#damagedAt = undefined;
    return damagedAt;
  }

  /**
   * Returns the batch boundary at or below the offset: the offset itself, or the base offset of the batch that contains
   * it.
   */
  async boundary(offset: Offset): Promise<Offset> {
    const segment = this.segmentFor(offset);
    if (segment === undefined || segment.baseOffset > offset) return offset;
    try {
      const found = await this.#open.use(segment, 'bulk', (open) => this.#locate(open, segment, offset));
      this.#damagedAt ??= found.lostFrom;
      return found.baseBelow ?? offset;
    } catch (error) {
      // Search again if retention has removed the segment in the meantime, or compaction has replaced it.
      if (isMissing(error) && !this.#segments.includes(segment)) return this.boundary(offset);
      throw error;
    }
  }

  /** Finds the first batch that ends after the offset. */
  async #locate(open: OpenSegment, segment: Segment, offset: Offset): Promise<Location> {
    const startBytes = open.index.positionBelow(offset);
    let maxTimestamp = open.index.maxTimestampBefore(startBytes);
    let baseBelow: Offset | undefined;
    let position: number | undefined;
    const range = { ...this.rangeFrom(startBytes, open.index, segment), truncationPoint: offset };
    let intactEnd = range.firstOffset;
    const scan = await scanSegment(open.file, range, this.#checksum, (_, header, at) => {
      if (batchEndOffset(header) <= offset) {
        intactEnd = batchEndOffset(header);
        maxTimestamp = Math.max(maxTimestamp, header.maxTimestamp);
        return true;
      }
      position = at;
      if (header.baseOffset < offset) baseBelow = header.baseOffset;
      return false;
    });
    if (scan.fault !== undefined && segment.sizeBytes < range.endBytes) return this.#locate(open, segment, offset);
    const lostFrom = scan.fault !== undefined && intactEnd < offset ? intactEnd : undefined;
    return { position: position ?? scan.endBytes, baseBelow, maxTimestamp, lostFrom };
  }

  async #truncateTo(offset: Offset, startOffset: Offset): Promise<boolean> {
    let removed = await this.#truncateAborted(offset);
    for (
      let last = this.#segments.at(-1);
      last !== undefined && last.baseOffset >= offset;
      last = this.#segments.at(-1)
    ) {
      this.#segments.pop();
      this.#endOffset = last.baseOffset;
      await this.#remove(last);
      removed = true;
    }
    const last = this.#segments.at(-1);
    if (last === undefined) return removed;
    const isEmpty = await this.#open.use(last, 'checkpoint', async (open) => {
      const { position, maxTimestamp, lostFrom } = await this.#locate(open, last, offset);
      // Do not report missing records when the log is truncated to its start offset, which leaves it empty anyway. A
      // truncation before a crash may already have removed the batch that contained the start.
      if (offset > startOffset) this.#damagedAt ??= lostFrom;
      this.#endOffset = offset;
      if (position === 0) return true;
      open.index.truncateTo(position);
      last.sizeBytes = position;
      last.maxTimestamp = maxTimestamp;
      this.#truncationCount++;
      this.#mayEndInGap = open.index.parities !== undefined;
      await open.file.truncate(position);
      await open.file.sync();
      return false;
    });
    if (!isEmpty) return removed;
    // Remove the emptied segment. The log start offset lies within the truncated batch, so the next append begins after
    // the base offset in this file's name.
    this.#segments.pop();
    await this.#remove(last);
    return true;
  }

  /** Ends the last segment, and starts the next. */
  async #roll(first: Chunk, task: WriteTask): Promise<void> {
    if (this.#blockWriter !== undefined) await this.truncateTail('checkpoint');
    const facts = {
      baseOffset: first.baseOffset,
      generation: 0,
      sizeBytes: 0,
      createdMs: Math.min(first.firstAppendMs, task.nowMs),
      newestMs: -1,
      maxTimestamp: -1,
      abortedCount: 0,
    };
    const segment = segmentAt(this.#directory, facts);
    segment.openedMs = task.nowMs;
    // After a truncation or a reset, the new segment may get the name of a replaced one whose files are still there.
    const namesake = this.#replaced.find(({ path }) => path === segment.path);
    if (namesake !== undefined) {
      this.#replaced = this.#replaced.filter((each) => each !== namesake);
      await this.#remove(namesake);
    }
    this.#segments.push(segment);
    await this.#create(segment);
  }

  /**
   * Recycles a spare file, or creates an empty one. It truncates that, since a crash may have brought back a removed
   * file of this name.
   */
  async #create(segment: Segment): Promise<void> {
    if (this.#spares !== undefined) this.#recycledMs = await this.#spares.giveTo(segment);
    if (this.#recycledMs !== undefined) return;
    const file = await this.#disk.open(segment.path, { lane: 'checkpoint', mode: 'createOrOpen' });
    await file.truncate(0);
    await file.close();
  }

  /** Writes the appends that fit into this segment, and syncs it. Returns the remaining appends. */
  async #write(
    open: OpenSegment,
    segment: Segment,
    chunks: readonly Chunk[],
    task: SegmentTask,
    needsParities: boolean,
  ): Promise<readonly Chunk[]> {
    const startBytes = segment.sizeBytes;
    const rest = await this.#append(open, segment, chunks, task);
    // A block writer syncs only its own bytes, and not the truncation that has emptied a new segment.
    await open.file.sync();
    if (needsParities)
      await this.#parities.addChunks(segment, open.index, chunks.slice(0, chunks.length - rest.length), startBytes);
    await this.#saveIndex(open, segment);
    return rest;
  }

  async #append(
    open: OpenSegment,
    segment: Segment,
    chunks: readonly Chunk[],
    task: WriteTask,
    isDurable = false,
  ): Promise<readonly Chunk[]> {
    // A truncation or a crash may have left the parities of other batches at these positions.
    const { parities } = open.index;
    if (parities?.truncateTo(segment.sizeBytes)) await this.#parities.save(segment, parities);
    this.#mayEndInGap = false;
    let taken = 0;
    for (let isFull = false; !isFull && taken < chunks.length; ) {
      const parts: Uint8Array[] = [];
      let end = segment.sizeBytes;
      let { maxTimestamp } = segment;
      let endOffset = this.#endOffset;
      for (let chunk = chunks[taken]; chunk !== undefined; chunk = chunks[taken]) {
        isFull = !hasRoom(segment, { bytes: chunk.bytes.length, lastAppendMs: chunk.lastAppendMs }, end, task);
        if (isFull || parts.length >= WRITE_PARTS_MAX || end - segment.sizeBytes >= WRITE_BYTES_MAX) break;
        open.index.observe(chunk.baseOffset, end, maxTimestamp);
        parts.push(chunk.bytes);
        end += chunk.bytes.length;
        endOffset = chunk.endOffset;
        maxTimestamp = Math.max(maxTimestamp, chunk.maxTimestamp);
        segment.newestMs = Math.max(segment.newestMs, Math.min(chunk.lastAppendMs, task.nowMs));
        taken++;
      }
      await this.#writeParts(open.file, segment.sizeBytes, parts, task, isDurable);
      segment.sizeBytes = end;
      this.#endOffset = endOffset;
      segment.maxTimestamp = maxTimestamp;
    }
    assert(!isDurable || taken === chunks.length, 'a segment with room takes all chunks');
    return chunks.slice(taken);
  }

  #writeParts(
    file: DiskFile,
    position: number,
    parts: readonly Uint8Array[],
    { blocks, limits }: WriteTask,
    isDurable: boolean,
  ): Promise<void> {
    if (blocks !== undefined && (blocks.isDirect || this.#recycledMs !== undefined))
      this.#blockWriter ??= new BlockWriter(blocks.blockBytes, limits.segmentBytesMax);
    if (this.#blockWriter !== undefined)
      return this.#blockWriter.append(file, position, parts, blocks?.isDirect ? 'direct' : undefined);
    return isDurable ? file.writeDurably(position, parts) : file.write(position, parts);
  }

  /** Frees the spare bytes of a log that has become quiet, and deleted records whose time is over. */
  async #freeSpareBytes({ blocks, nowMs, truncationPoint }: SegmentTask): Promise<void> {
    const isDue = (deletedMs: number | undefined): boolean =>
      deletedMs !== undefined && !isWithin(deletedMs, nowMs, blocks?.recycleMs ?? 0);
    await this.#spares?.remove(isDue);
    const endsWriter = blocks === undefined || truncationPoint !== undefined || isDue(this.#recycledMs);
    if (this.#blockWriter !== undefined && endsWriter) await this.truncateTail('checkpoint');
  }

  #needsParities(chunks: readonly Chunk[], { hasParities }: WriteTask): boolean {
    const [first] = chunks;
    if (!hasParities || first === undefined) return false;
    const parts = chunks.map(({ bytes }) => bytes);
    return this.#mayEndInGap || hasGaps(parts, this.#segments.length === 0 ? first.baseOffset : this.#endOffset);
  }

  /** Saves the parities of the last batches before a gap follows them. Until then the log's end confirms their offsets. */
  async #addLastParities(): Promise<void> {
    const last = this.#segments.at(-1);
    if (last === undefined) return;
    await this.#open.use(last, 'checkpoint', async ({ file, index }) => {
      const found = new OffsetParities();
      const range = this.rangeFrom(index.positionBelow(this.#endOffset), index, last);
      let intactEnd = range.firstOffset;
      const { fault } = await scanSegment(file, range, this.#checksum, (_, header, position) => {
        found.add(header, position);
        intactEnd = batchEndOffset(header);
        return true;
      });
      if (fault === undefined) await this.#parities.addScanned(last, index, found);
      else this.#damagedAt ??= intactEnd;
    });
  }

  async #catchUpIndex(): Promise<void> {
    const last = this.#segments.at(-1);
    if (!this.#isIndexBehind || last === undefined) return;
    this.#isIndexBehind = false;
    await this.#open.use(last, 'checkpoint', (open) => this.#saveIndex(open, last));
  }

  async #saveIndex(open: OpenSegment, segment: Segment): Promise<void> {
    const unsaved = open.index.takeUnsaved(this.#checksum);
    if (unsaved === undefined) return;
    const file: DiskFile = await this.#disk.open(segment.indexPath, { lane: 'checkpoint', mode: 'createOrOpen' });
    try {
      await file.truncate(unsaved.position);
      await file.write(unsaved.position, [unsaved.bytes]);
    } finally {
      await file.close();
    }
  }

  /**
   * Appends aborted transactions to the `.aborted` files of their segments, and syncs them. Returns whether a file is
   * new.
   */
  async #saveAborted(transactions: readonly AbortedTransaction[]): Promise<boolean> {
    let isNew = false;
    for (let rest = transactions; rest[0] !== undefined; ) {
      const segment = this.segmentFor(rest[0].markerOffset);
      assert(segment !== undefined, 'the marker of an aborted transaction is in a segment');
      const count = countBelow(rest, this.next(segment)?.baseOffset ?? Number.POSITIVE_INFINITY);
      isNew ||= segment.abortedCount === 0;
      await this.#writeAborted(segment, segment.abortedCount, rest.slice(0, count));
      await this.#open.use(segment, 'checkpoint', async (open) => {
        segment.abortedCount += count;
        open.abortedChanged();
      });
      rest = rest.slice(count);
    }
    return isNew;
  }

  /**
   * Writes entries to the segment's `.aborted` file, and syncs it.
   *
   * @param at number of the first entry to write. The file is truncated there, since a crash may have left later ones.
   */
  async #writeAborted(segment: Segment, at: number, transactions: readonly AbortedTransaction[]): Promise<void> {
    const file = await this.#disk.open(segment.abortedPath, { lane: 'checkpoint', mode: 'createOrOpen' });
    try {
      await file.truncate(at * ABORTED_ENTRY_BYTES);
      await file.write(at * ABORTED_ENTRY_BYTES, [encodeAborted(transactions, this.#checksum)]);
      await file.sync();
    } finally {
      await file.close();
    }
  }

  /**
   * Before a truncation to this offset, drops the aborted transactions whose markers it cuts off the last remaining
   * segment. Returns whether that segment's `.aborted` file was removed.
   */
  async #truncateAborted(offset: Offset): Promise<boolean> {
    const segment = this.#segments.findLast(({ baseOffset }) => baseOffset < offset);
    if (segment === undefined || segment.abortedCount === 0) return false;
    return this.#open.use(segment, 'checkpoint', async (open) => {
      segment.abortedCount = countBelow(await open.aborted(), offset);
      open.abortedChanged();
      if (segment.abortedCount > 0) return false;
      await removeIfThere(this.#disk, segment.abortedPath);
      return true;
    });
  }

  async #removeExpired({ startOffset, endOffset, blocks, nowMs }: SegmentTask): Promise<boolean> {
    // A log that has rolled more slowly would not write over a file in time.
    const recycles = isWithin(this.#segments.at(-2)?.openedMs, nowMs, blocks?.recycleMs ?? 0);
    let removed = false;
    for (let first = this.#segments[0]; first !== undefined; first = this.#segments[0]) {
      const end = this.#segments[1]?.baseOffset ?? endOffset;
      if (end > startOffset) break;
      this.#segments.shift();
      // The last segment may still have older records than its own.
      if (recycles && this.#segments.length > 0 && first.generation === 0 && !this.#open.isInUse(first.path)) {
        await this.#open.forget(first.path);
        this.#spares ??= new SpareSegments(this.#disk);
        await this.#spares.offer(first, nowMs);
      }
      await this.#remove(first);
      removed = true;
    }
    return removed;
  }

  async #remove(segment: Segment): Promise<void> {
    await this.#open.forget(segment.path);
    await removeIfThere(this.#disk, segment.path);
    await removeIfThere(this.#disk, segment.indexPath);
    await removeIfThere(this.#disk, parityPathOf(segment));
    if (segment.abortedCount > 0) await removeIfThere(this.#disk, segment.abortedPath);
  }
}

/** Batches that are to be added to a segment. */
interface Added {
  readonly bytes: number;
  readonly lastAppendMs: number;
}

interface Location {
  readonly position: number;
  /** Base offset of the batch that contains the offset; undefined when the offset is a batch boundary. */
  readonly baseBelow: Offset | undefined;
  /**
   * Set if the search met damage before the requested offset: the end of the last valid batch. The durable records from
   * there on are lost, so the replica must fetch them again.
   */
  readonly lostFrom: Offset | undefined;
  /** Highest timestamp of the segment's batches before `position`. */
  readonly maxTimestamp: number;
}

/**
 * Whether the segment can take these batches. An empty segment takes an append of any size, since a single batch
 * may exceed `segmentBytesMax`.
 */
function hasRoom(segment: Segment, { bytes, lastAppendMs }: Added, sizeBytes: number, task: WriteTask): boolean {
  const { limits, nowMs } = task;
  if (sizeBytes === 0) return true;
  if (segment.isClosed) return false;
  if (sizeBytes + bytes > limits.segmentBytesMax) return false;
  return nowMs - segment.openedMs < limits.segmentMsMax && !isAfterPeriod(segment, lastAppendMs, task);
}

async function renameIfThere(disk: Disk, source: string, target: string): Promise<void> {
  try {
    await disk.rename(source, target);
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
}
