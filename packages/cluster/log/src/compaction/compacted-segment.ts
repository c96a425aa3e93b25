import { ByteWriter, type Checksum, type Disk, type DiskFile, isMissing } from '@moldau/base';
import { type BatchHeader, parseBatchHeader } from '@moldau/records';
import { writeCheckedFile } from '../checked-file.ts';
import { type AbortedTransaction, abortedBy, encodeAborted } from '../segment/aborted-transactions.ts';
import { OffsetParities } from '../segment/offset-parities.ts';
import { factsOf, parityPathOf, type Segment, type SegmentFacts, segmentAt } from '../segment/segment.ts';
import { SegmentIndex } from '../segment/segment-index.ts';

const MIB = 1024 * 1024;
/** Batches are gathered in memory until they have this size, so that small ones do not need a disk write each. */
const WRITE_BYTES = MIB;
/**
 * A new segment is synced each time it has grown by this many bytes. One sync of the whole file would delay other users
 * of the disk for seconds.
 */
const SYNC_BYTES = 16 * MIB;

/** Writes a new segment from the batches that a compaction keeps, or that a refill downloads again from the bucket. */
export class CompactedSegment {
  readonly #ports: { readonly disk: Disk; readonly checksum: Checksum };
  readonly #directory: string;
  readonly #generation: number;
  readonly #index = new SegmentIndex();
  readonly #parities = new OffsetParities();
  readonly #aborted: AbortedTransaction[] = [];
  /** The new segment; undefined before the first batch, which gives the segment its name. */
  #segment: Segment | undefined;
  #file: DiskFile | undefined;
  #waiting = new ByteWriter();
  #writtenBytes = 0;
  #syncedBytes = 0;
  /** Highest timestamp of all batches so far, for the index. Unlike that of the segment, it includes empty batches. */
  #indexedTimestamp = -1;

  constructor(ports: { readonly disk: Disk; readonly checksum: Checksum }, directory: string, generation: number) {
    this.#ports = ports;
    this.#directory = directory;
    this.#generation = generation;
  }

  get sizeBytes(): number {
    return this.#segment?.sizeBytes ?? 0;
  }

  /**
   * Adds a batch to the new segment.
   *
   * @param source the segment that the batch comes from
   */
  async add(batch: Uint8Array, source: Pick<Segment, 'createdMs' | 'newestMs'>): Promise<void> {
    const header = parseBatchHeader(batch);
    this.#segment ??= this.#begin(header, source);
    const segment = this.#segment;
    const aborted = abortedBy(batch, header);
    if (aborted !== undefined) this.#aborted.push(aborted);
    this.#index.observe(header.baseOffset, segment.sizeBytes, this.#indexedTimestamp);
    this.#parities.add(header, segment.sizeBytes);
    this.#waiting.bytes(batch);
    segment.sizeBytes += batch.length;
    segment.createdMs = Math.min(segment.createdMs, source.createdMs);
    this.#indexedTimestamp = Math.max(this.#indexedTimestamp, header.maxTimestamp);
    if (header.recordCount > 0) {
      segment.maxTimestamp = Math.max(segment.maxTimestamp, header.maxTimestamp);
      segment.newestMs = Math.max(segment.newestMs, source.newestMs);
    }
    if (this.#waiting.position >= WRITE_BYTES) await this.#write();
  }

  /** Makes the files of the new segment durable, and describes the segment. Returns undefined if no batch was added. */
  async finish(): Promise<SegmentFacts | undefined> {
    const segment = this.#segment;
    if (segment === undefined) return undefined;
    await this.#write();
    await this.#file?.sync();
    await this.#close();
    const { disk, checksum } = this.#ports;
    await this.#writeWhole(segment.indexPath, this.#index.fileBytes(checksum, true), false);
    segment.abortedCount = this.#aborted.length;
    if (segment.abortedCount > 0)
      await this.#writeWhole(segment.abortedPath, encodeAborted(this.#aborted, checksum), true);
    await writeCheckedFile(this.#ports, parityPathOf(segment), 'parity', this.#parities.bytes);
    await disk.syncDirectory(this.#directory);
    return factsOf(segment);
  }

  /** Removes the files of the new segment. */
  async abandon(): Promise<void> {
    await this.#close();
    if (this.#segment === undefined) return;
    for (const path of [
      this.#segment.path,
      this.#segment.indexPath,
      this.#segment.abortedPath,
      parityPathOf(this.#segment),
    ]) {
      try {
        await this.#ports.disk.removeFile(path);
      } catch (error) {
        if (!isMissing(error)) throw error;
      }
    }
  }

  async #writeWhole(path: string, bytes: Uint8Array, isSynced: boolean): Promise<void> {
    const file = await this.#ports.disk.open(path, { lane: 'bulk', mode: 'createOrOpen' });
    try {
      await file.truncate(0);
      await file.write(0, [bytes]);
      if (isSynced) await file.sync();
    } finally {
      await file.close();
    }
  }

  #begin({ baseOffset }: BatchHeader, { createdMs }: Pick<Segment, 'createdMs'>): Segment {
    const facts = {
      baseOffset,
      generation: this.#generation,
      sizeBytes: 0,
      createdMs,
      newestMs: -1,
      maxTimestamp: -1,
      abortedCount: 0,
    };
    return segmentAt(this.#directory, facts);
  }

  async #write(): Promise<void> {
    const segment = this.#segment;
    const bytes = this.#waiting.finish();
    if (segment === undefined || bytes.length === 0) return;
    this.#waiting = new ByteWriter();
    this.#file ??= await this.#create(segment.path);
    await this.#file.write(this.#writtenBytes, [bytes]);
    this.#writtenBytes += bytes.length;
    if (this.#writtenBytes - this.#syncedBytes >= SYNC_BYTES) {
      await this.#file.sync();
      this.#syncedBytes = this.#writtenBytes;
    }
  }

  /**
   * Creates an empty segment file. It truncates the file, since an interrupted removal may have left one of this name.
   */
  async #create(path: string): Promise<DiskFile> {
    const file = await this.#ports.disk.open(path, { lane: 'bulk', mode: 'createOrOpen' });
    await file.truncate(0);
    return file;
  }

  async #close(): Promise<void> {
    const file = this.#file;
    this.#file = undefined;
    await file?.close();
  }
}
