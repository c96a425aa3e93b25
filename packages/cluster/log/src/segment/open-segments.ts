import type { Checksum, Disk, DiskFile, DiskLane } from '@moldau/base';
import { readIfThere } from '../checked-file.ts';
import { type AbortedTransaction, abortedBy, decodeAborted, NONE_ABORTED } from './aborted-transactions.ts';
import { readParities } from './parity-files.ts';
import { ReadBuffers } from './read-buffers.ts';
import type { Segment } from './segment.ts';
import { SegmentIndex } from './segment-index.ts';
import { scanSegment } from './segment-scan.ts';

/** An open segment: its file and its index. The index covers everything that the segment held when it was opened. */
export interface OpenSegment {
  readonly file: DiskFile;
  readonly index: SegmentIndex;
  /** Memory for reads of the file. */
  readonly buffers: ReadBuffers;
  /** Returns the aborted transactions whose markers are in the segment, up to the segment's `abortedCount`. */
  readonly aborted: () => Promise<readonly AbortedTransaction[]>;
  /** Reports that the segment's number of aborted transactions has changed. */
  readonly abortedChanged: () => void;
}

interface Slot {
  /** The segment's open file for each disk queue (lane) that has used it. */
  readonly files: Map<DiskLane, Promise<DiskFile>>;
  /** The open segment for each disk queue (lane), once its file is open and the index is loaded. */
  readonly opened: Map<DiskLane, OpenSegment>;
  /** The segment's index. All users share it, so that readers find what a checkpoint or a flush has written. */
  index: Promise<SegmentIndex> | undefined;
  aborted: Promise<readonly AbortedTransaction[]> | undefined;
  users: number;
  /** The value of `#useCount` when the segment was last used. The segment with the lowest value is closed first. */
  lastUse: number;
  /** Whether the last user must close the files: the segment was evicted or removed, or a use of it failed. */
  isLeaving: boolean;
}

/** The open segments of one data directory. The least recently used one is closed first. */
export class OpenSegments {
  readonly #disk: Disk;
  readonly #checksum: Checksum;
  readonly #countMax: number;
  readonly #buffers = new ReadBuffers();
  readonly #slots = new Map<string, Slot>();
  #useCount = 0;

  constructor(disk: Disk, checksum: Checksum, countMax: number) {
    this.#disk = disk;
    this.#checksum = checksum;
    this.#countMax = countMax;
  }

  get count(): number {
    return this.#slots.size;
  }

  /**
   * Keeps the segment open while `run` runs, and opens it first if necessary.
   *
   * @param lane the disk queue to use. Readers of old records share one lane. Checkpoints have another, because appends
   *   would be rejected if a checkpoint had to wait for readers. Flushes and background work have one each.
   */
  async use<T>(segment: Segment, lane: DiskLane, run: (open: OpenSegment) => Promise<T>): Promise<T> {
    const slot = this.#slots.get(segment.path) ?? this.#addSlot(segment.path);
    slot.lastUse = this.#useCount++;
    slot.users++;
    try {
      return await run(slot.opened.get(lane) ?? (await this.#open(slot, segment, lane)));
    } catch (error) {
      slot.isLeaving = true;
      throw error;
    } finally {
      slot.users--;
      if (slot.isLeaving) await this.#settle(segment.path, slot);
      if (this.#slots.size > this.#countMax) await this.#closeOldest();
    }
  }

  isInUse(path: string): boolean {
    return (this.#slots.get(path)?.users ?? 0) > 0;
  }

  /** Closes the files of a segment that is being removed, now or when its last user has finished. */
  async forget(path: string): Promise<void> {
    const slot = this.#slots.get(path);
    if (slot === undefined) return;
    this.#slots.delete(path);
    slot.isLeaving = true;
    await this.#settle(path, slot);
  }

  async closeAll(): Promise<void> {
    for (const path of [...this.#slots.keys()]) await this.forget(path);
  }

  #addSlot(path: string): Slot {
    const slot: Slot = {
      files: new Map(),
      opened: new Map(),
      index: undefined,
      aborted: undefined,
      users: 0,
      lastUse: 0,
      isLeaving: false,
    };
    this.#slots.set(path, slot);
    return slot;
  }

  async #open(slot: Slot, segment: Segment, lane: DiskLane): Promise<OpenSegment> {
    const opening = slot.files.get(lane) ?? this.#disk.open(segment.path, { lane, mode: 'existing' });
    slot.files.set(lane, opening);
    slot.index ??= opening.then((file) => this.#loadIndex(segment, file, lane));
    const [file, index] = await Promise.all([opening, slot.index]);
    const aborted = (): Promise<readonly AbortedTransaction[]> => {
      slot.aborted ??= this.#loadAborted(segment, file, lane);
      return slot.aborted;
    };
    const abortedChanged = (): void => {
      slot.aborted = undefined;
    };
    const open = { file, index, buffers: this.#buffers, aborted, abortedChanged };
    slot.opened.set(lane, open);
    return open;
  }

  async #closeOldest(): Promise<void> {
    let oldest: { readonly path: string; readonly lastUse: number } | undefined;
    for (const [path, { users, lastUse }] of this.#slots)
      if (users === 0 && lastUse < (oldest?.lastUse ?? Number.POSITIVE_INFINITY)) oldest = { path, lastUse };
    if (oldest !== undefined) await this.forget(oldest.path);
  }

  async #settle(path: string, slot: Slot): Promise<void> {
    if (!slot.isLeaving || slot.users > 0) return;
    if (this.#slots.get(path) === slot) this.#slots.delete(path);
    const files = [...slot.files.values()];
    slot.files.clear();
    for (const opening of files) {
      const file = await opening.catch(() => undefined);
      await file?.close();
    }
  }

  /** Loads the valid entries of the index file and adds those that a scan of the segment finds. */
  async #loadIndex(segment: Segment, file: DiskFile, lane: DiskLane): Promise<SegmentIndex> {
    const bytes = await readIfThere(this.#disk, segment.indexPath, lane);
    const parities = await readParities({ disk: this.#disk, checksum: this.#checksum }, segment, lane);
    for (const source of [bytes, new Uint8Array(0)]) {
      const index = new SegmentIndex();
      index.parities = parities;
      index.load(source, segment.sizeBytes, this.#checksum);
      const last = index.entries.at(-1);
      let maxTimestamp = last?.maxTimestampBefore ?? -1;
      let isIndexValid = last === undefined;
      const startBytes = last?.position ?? 0;
      // Index the segment only up to any damage, and do not report it. Readers of the damaged range report it.
      const first = startBytes === 0 ? { firstOffset: segment.baseOffset } : {};
      const range = { startBytes, endBytes: segment.sizeBytes, parities, ...first };
      await scanSegment(file, range, this.#checksum, (_, header, position) => {
        if (position === last?.position) isIndexValid = header.baseOffset === last.offset;
        else index.observe(header.baseOffset, position, maxTimestamp);
        maxTimestamp = Math.max(maxTimestamp, header.maxTimestamp);
        return isIndexValid;
      });
      if (isIndexValid) return index;
    }
    return new SegmentIndex();
  }

  /** Loads the file of aborted transactions. Reads the markers in the segment instead if the file is damaged. */
  async #loadAborted(segment: Segment, file: DiskFile, lane: DiskLane): Promise<readonly AbortedTransaction[]> {
    const { abortedCount, abortedPath, sizeBytes } = segment;
    if (abortedCount === 0) return NONE_ABORTED;
    const saved = decodeAborted(await readIfThere(this.#disk, abortedPath, lane), abortedCount, this.#checksum);
    if (saved !== undefined) return saved;
    const found: AbortedTransaction[] = [];
    const range = { startBytes: 0, endBytes: sizeBytes, firstOffset: segment.baseOffset };
    await scanSegment(file, range, this.#checksum, (batch, header) => {
      const aborted = abortedBy(batch, header);
      if (aborted !== undefined) found.push(aborted);
      return found.length < abortedCount;
    });
    return found;
  }
}
