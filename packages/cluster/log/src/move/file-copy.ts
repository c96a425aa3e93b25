import { type DiskFile, isMissing, type Offset } from '@moldau/base';
import { batchEndOffset } from '@moldau/records';
import { type FilePorts, readIfThere, removeIfThere } from '../checked-file.ts';
import { parityPathOf, type Segment, segmentAt } from '../segment/segment.ts';
import { scanSegment } from '../segment/segment-scan.ts';
import type { SegmentStore } from '../segment/segment-store.ts';

/** The subdirectory of a data directory into which a log is copied while it moves there. Recovery removes it. */
export const MOVING_NAME = 'moving';

interface Progress {
  bytes: number;
  /**
   * The segment's number of aborted transactions when its `.index` and `.aborted` files were copied; undefined before
   * that.
   */
  abortedCount: number | undefined;
  /** Whether the source segment was truncated after the copying began. Its copy may then hold batches that are gone. */
  isStale: boolean;
}

/**
 * Copies the files of a log that moves to another data directory. Meanwhile the log may grow, lose segments and be
 * truncated, so the copy is made in passes. Each pass copies what has changed since the last one.
 */
export class FileCopy {
  readonly #ports: FilePorts;
  readonly #store: SegmentStore;
  readonly #directory: string;
  readonly #progress = new Map<Segment, Progress>();
  /** The end offset of the last copied batch. */
  endOffset: Offset = 0;

  constructor(ports: FilePorts, store: SegmentStore, directory: string) {
    this.#ports = ports;
    this.#store = store;
    this.#directory = directory;
  }

  get bytes(): number {
    return this.#store.segments.reduce((sum, segment) => {
      const progress = this.#progress.get(segment);
      return progress?.isStale === false ? sum + progress.bytes : sum;
    }, 0);
  }

  get leftBytes(): number {
    return this.#store.sizeBytes - this.bytes;
  }

  truncated(offset: Offset): void {
    const segment = this.#store.segments.findLast(({ baseOffset }) => baseOffset < offset);
    const progress = segment && this.#progress.get(segment);
    if (progress !== undefined) progress.isStale = true;
  }

  /**
   * Copies and syncs the batches that the segments have gained. If a segment could not be read to its end, returns the
   * reason: it is damaged, or it was truncated meanwhile.
   *
   * @param copied called with the size of each copied piece; the copying waits for it
   */
  async pass(copied: (bytes: number) => Promise<void>): Promise<string | undefined> {
    const segments = new Set(this.#store.segments);
    for (const [segment, { isStale }] of this.#progress)
      if (isStale || !segments.has(segment)) await this.#remove(segment);
    for (const segment of segments) {
      const progress = this.#progress.get(segment) ?? { bytes: 0, abortedCount: undefined, isStale: false };
      this.#progress.set(segment, progress);
      try {
        const fault = await this.#copyBatches(segment, progress, copied);
        if (fault !== undefined) return `${segment.path}: ${fault}`;
      } catch (error) {
        if (isMissing(error) && !this.#store.segments.includes(segment)) continue;
        throw error;
      }
      const { abortedCount } = segment;
      if (segment === this.#store.segments.at(-1) || progress.abortedCount === abortedCount) continue;
      await this.#copyIndexFiles(segment);
      progress.abortedCount = abortedCount;
    }
    return undefined;
  }

  /**
   * Copies the files that change with each checkpoint: the last segment's index files, and the producer state. Call
   * this after the last {@link pass}. Durable when resolved.
   */
  async finish(source: string): Promise<void> {
    const { disk } = this.#ports;
    const last = this.#store.segments.at(-1);
    if (last !== undefined) await this.#copyIndexFiles(last);
    for (const { name } of await disk.list(source))
      if (name.endsWith('.state'))
        await this.#copyFile({ from: `${source}/${name}`, to: `${this.#directory}/${name}` });
    await disk.syncDirectory(this.#directory);
  }

  async #copyBatches(
    segment: Segment,
    progress: Progress,
    copied: (bytes: number) => Promise<void>,
  ): Promise<string | undefined> {
    const endBytes = segment.sizeBytes;
    if (progress.bytes >= endBytes && endBytes > 0) return undefined;
    return await this.#withFile(segment.path, 'existing', (from) =>
      this.#withFile(segmentAt(this.#directory, segment).path, 'createOrOpen', async (to) => {
        while (progress.bytes < endBytes) {
          const { piece, fault } = await this.#read(from, { startBytes: progress.bytes, endBytes });
          if (fault !== undefined) return fault;
          // Sync each piece, because one large sync at the end would stall the flushes of the target directory.
          await to.writeDurably(progress.bytes, [piece]);
          progress.bytes += piece.length;
          await copied(piece.length);
        }
        return undefined;
      }),
    );
  }

  /** Reads from the segment file once, and returns the valid batches that this read contains. */
  async #read(
    file: DiskFile,
    range: { readonly startBytes: number; readonly endBytes: number },
  ): Promise<{ readonly piece: Uint8Array; readonly fault: string | undefined }> {
    let piece: Uint8Array = new Uint8Array(0);
    const once = { ...range, isEnough: () => piece.length > 0 };
    const { fault } = await scanSegment(file, once, this.#ports.checksum, (batch, header) => {
      piece = new Uint8Array(batch.buffer, batch.byteOffset - piece.length, piece.length + batch.length);
      this.endOffset = batchEndOffset(header);
      return true;
    });
    return { piece, fault };
  }

  /**
   * Copies the `.index`, `.aborted` and `.parity` files without checking them. They have checksums of their own, and
   * the log rebuilds what is invalid or missing.
   */
  async #copyIndexFiles(segment: Segment): Promise<void> {
    const copy = segmentAt(this.#directory, segment);
    await this.#copyFile({ from: segment.indexPath, to: copy.indexPath });
    if (segment.abortedCount > 0) await this.#copyFile({ from: segment.abortedPath, to: copy.abortedPath });
    const parities = await readIfThere(this.#ports.disk, parityPathOf(segment), 'bulk');
    if (parities.length > 0) await this.#writeFile(parityPathOf(copy), parities);
  }

  async #copyFile({ from, to }: { readonly from: string; readonly to: string }): Promise<void> {
    await this.#writeFile(to, await readIfThere(this.#ports.disk, from, 'bulk'));
  }

  async #writeFile(to: string, bytes: Uint8Array): Promise<void> {
    await this.#withFile(to, 'createOrOpen', async (file) => {
      await file.truncate(0);
      await file.write(0, [bytes]);
      await file.sync();
    });
  }

  async #remove(segment: Segment): Promise<void> {
    this.#progress.delete(segment);
    const copy = segmentAt(this.#directory, segment);
    for (const each of [copy.path, copy.indexPath, copy.abortedPath, parityPathOf(copy)])
      await removeIfThere(this.#ports.disk, each);
  }

  async #withFile<T>(path: string, mode: 'existing' | 'createOrOpen', use: (file: DiskFile) => Promise<T>): Promise<T> {
    const file = await this.#ports.disk.open(path, { lane: 'bulk', mode });
    try {
      return await use(file);
    } finally {
      await file.close();
    }
  }
}
