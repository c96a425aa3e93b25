import { assert, type Offset } from '@moldau/base';
import {
  type AbortedTransaction,
  addTouching,
  type FoundByTimestamp,
  foundInBatch,
  type ReadLimits,
  type ReadResult,
} from '@moldau/log';
import { TierPage, TierRoot } from '@moldau/proto';
import { batchEndOffset, parseBatchHeader, splitBatches } from '@moldau/records';
import { type BlobKind, DamagedBlob } from '../formats/bucket.ts';
import { indexOf } from '../formats/extent-index.ts';
import type { Pointer } from '../formats/object-key.ts';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import { withCopy } from '../formats/second-copy.ts';
import { isStorageError } from '../formats/storage-error.ts';
import { bytesOf, lastTimestampOf, type TreeEntry } from '../formats/tree-entry.ts';
import type { Blobs } from './blob-cache.ts';
import type { DownloadPace } from './download-pace.ts';

/**
 * The most downloads of later extents that one read starts. Each read adds its own, so the read-ahead grows the longer
 * a consumer goes on reading.
 */
const PREFETCHES_PER_READ = 2;

/** The error for damage in the bucket, with the offsets that cannot be read because of it. */
export class DamagedRange extends DamagedBlob {
  readonly base: Offset;
  readonly end: Offset;
  readonly reason: string;

  constructor(
    { base, end }: Pick<TreeEntry, 'base' | 'end'>,
    reason = 'the disks lost them before they were uploaded, or a restore or fork has found them damaged',
  ) {
    super(`the offsets ${base} to ${end - 1} cannot be read from object storage: ${reason}`);
    this.base = base;
    this.end = end;
    this.reason = reason;
  }
}

/**
 * Reads the records that one partition manifest refers to in the bucket. Its methods throw DamagedRange, MissingSecret
 * or ObjectStoreError.
 */
export class RemoteLog {
  readonly blobs: Blobs;
  readonly manifest: PartitionManifest;

  constructor(blobs: Blobs, manifest: PartitionManifest) {
    this.blobs = blobs;
    this.manifest = manifest;
  }

  /**
   * Returns batches of one extent, starting with the batch that contains or follows `from`. If it returns none and
   * `from` lies in a gap, `nextOffset` is the end of that gap. `aborted` lacks the transactions whose markers come
   * after the manifest's end offset.
   *
   * @param pace delays the downloads. Default: they start at once.
   */
  async read(
    from: Offset,
    limits: ReadLimits,
    pace?: DownloadPace,
  ): Promise<ReadResult & { readonly extentEnd?: Offset }> {
    assert(from >= this.manifest.start, 'a read begins at or above the start', { from, start: this.manifest.start });
    const end = Math.min(limits.end, this.manifest.end);
    for await (const entry of this.extents(from, ({ base }) => base < end)) {
      const wasCached = entry.at !== undefined && this.blobs.has(entry.at);
      const { plain, end: release } = await fromBucket(entry, (at) => this.blobs.hold(at, pace));
      const extent = within(entry, plain);
      const { start, stop, nextOffset } = slice(extent, from, limits);
      if (stop === extent.length && entry.at !== undefined) this.blobs.release(entry.at);
      if (start === extent.length) {
        release();
        continue;
      }
      if (wasCached || stop === extent.length) this.#prefetch(entry.end, end, pace).catch(leaveToReader);
      const parts = stop > start ? [extent.subarray(start, stop)] : [];
      const result = { parts, bytes: stop - start, nextOffset, extentEnd: entry.end, release };
      if (limits.withAborted !== true || stop === start) return result;
      return { ...result, aborted: await this.aborted({ from, to: nextOffset }) };
    }
    return { parts: [], bytes: 0, nextOffset: Math.max(from, end), release: () => undefined };
  }

  /** Returns the aborted transactions that may have records in the range, in the order of their markers. */
  async aborted(range: { readonly from: Offset; readonly to: Offset }): Promise<AbortedTransaction[]> {
    const found: AbortedTransaction[] = [];
    for await (const entry of this.extents(range.from, ({ abortedFrom = Infinity }) => abortedFrom < range.to))
      addTouching((await this.withBatches(entry, indexOf)).aborted, range, found);
    return found;
  }

  /** Finds the first record at or after `from` whose timestamp is at or above `timestampMs`. */
  async offsetForTimestamp(timestampMs: number, from: Offset): Promise<FoundByTimestamp | undefined> {
    const fromOffset = Math.max(from, this.manifest.start);
    for await (const entry of this.extents(fromOffset, ({ maxTimestamp }) => maxTimestamp >= timestampMs)) {
      const found = await this.withBatches(entry, (extent) => foundInExtent(extent, { timestampMs, fromOffset }));
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** Returns the highest timestamp of the batches from the log start offset on, or -1 if there is none. */
  async maxTimestamp(): Promise<number> {
    const [first, ...later] = await this.entriesFrom(this.manifest.start);
    const max = Math.max(-1, ...later.map(({ maxTimestamp }) => maxTimestamp));
    if (first === undefined || first.maxTimestamp <= max) return max;
    if (first.base >= this.manifest.start) return first.maxTimestamp;
    return (await this.withBatches(first, splitBatches))
      .filter(({ header }) => header.recordCount > 0 && batchEndOffset(header) > this.manifest.start)
      .reduce((highest, { header }) => Math.max(highest, header.maxTimestamp), max);
  }

  /** Estimates the time of a record from its position in its extent, without downloading the extent. */
  async timeAt(offset: Offset): Promise<number | undefined> {
    const entry = await this.firstExtent(offset);
    if (entry === undefined) return undefined;
    const share = Math.max(offset - entry.base, 0) / Math.max(entry.end - 1 - entry.base, 1);
    return Math.round(entry.oldestMs + share * (lastTimestampOf(entry) - entry.oldestMs));
  }

  /**
   * Visits the pointers to the root of the partition's tree, and to the pages and extents from the log start offset on.
   * It downloads no extent, and only the pages for which `enters` returns true.
   */
  async walk(visit: (at: Pointer) => void, enters?: (page: Pointer, from: Offset) => boolean): Promise<void> {
    const { root, start } = this.manifest;
    if (root === undefined) return;
    for (const each of withCopy(root)) visit(each);
    await this.firstExtent(start, ({ at, height, base }) => {
      if (at === undefined) return false;
      for (const each of withCopy(at)) visit(each);
      return height > 0 && enters?.(at, Math.max(base, start)) !== false;
    });
  }

  /**
   * Yields the extents that end after `from`. It skips each extent, and each whole page, for which `matches` returns
   * false.
   */
  async *extents(
    from: Offset,
    matches: (entry: TreeEntry) => boolean = () => true,
  ): AsyncGenerator<TreeEntry, undefined> {
    const stack = (await this.root()).entries.toReversed();
    for (let entry = stack.pop(); entry !== undefined; entry = stack.pop()) {
      if (entry.end <= Math.max(from, this.manifest.start) || !matches(entry)) continue;
      if (entry.height === 0) yield entry;
      else stack.push(...(await this.children(entry)).toReversed());
    }
  }

  async firstExtent(from: Offset, matches?: (entry: TreeEntry) => boolean): Promise<TreeEntry | undefined> {
    return (await this.extents(from, matches).next()).value;
  }

  /**
   * Returns the fewest tree entries that cover all offsets from `offset` on. The first entry may begin before `offset`
   * only if it is an extent.
   */
  async entriesFrom(offset: Offset): Promise<TreeEntry[]> {
    return (await this.entriesSplitAt([offset])).filter(({ end }) => end > offset);
  }

  /**
   * Returns the root's entries from the log start offset on. Each page that spans one of the offsets is replaced by its
   * own entries.
   */
  async entriesSplitAt(offsets: readonly Offset[]): Promise<TreeEntry[]> {
    const entries: TreeEntry[] = [];
    const stack = (await this.root()).entries.toReversed();
    for (let entry = stack.pop(); entry !== undefined; entry = stack.pop()) {
      const { base, end, height } = entry;
      if (end <= this.manifest.start) continue;
      if (height === 0 || !offsets.some((offset) => base < offset && offset < end)) entries.push(entry);
      else stack.push(...(await this.children(entry)).toReversed());
    }
    return entries;
  }

  /** Returns the total size of the extents that end after the offset. */
  async bytesFrom(offset: Offset): Promise<number> {
    return bytesOf(await this.entriesFrom(offset));
  }

  async root(): Promise<TierRoot> {
    const { root: at, start: base, end } = this.manifest;
    return at === undefined
      ? TierRoot.create({})
      : this.blobs.decoded(TierRoot, await this.#blob({ at, base, end }, 'root'));
  }

  async children(page: TreeEntry): Promise<readonly TreeEntry[]> {
    return this.blobs.decoded(TierPage, await this.#blob(page, 'page')).entries;
  }

  /** Lends the batches of an extent to `read`. They may be freed afterwards, so its result must have no view of them. */
  async withBatches<T>(extent: TreeEntry, read: (batches: Uint8Array) => T): Promise<T> {
    const { plain, end } = await fromBucket(extent, (at) => this.blobs.borrow(at, 'extent'));
    try {
      return read(within(extent, plain));
    } finally {
      end();
    }
  }

  /** Returns batches that the caller may keep. Only Node's collector frees them, so prefer {@link withBatches}. */
  async batches(extent: TreeEntry): Promise<Uint8Array> {
    return within(extent, await this.#blob(extent, 'extent'));
  }

  #blob(entry: Pick<TreeEntry, 'at' | 'base' | 'end'>, kind: BlobKind): Promise<Uint8Array> {
    return fromBucket(entry, (at) => this.blobs.get(at, kind));
  }

  async #prefetch(from: Offset, end: Offset, pace: DownloadPace | undefined): Promise<void> {
    let [seen, begun] = [0, 0];
    for await (const { at } of this.extents(from, ({ base }) => base < end)) {
      if (seen++ === this.blobs.limits.readAhead || begun === PREFETCHES_PER_READ) return;
      // A long queue of read-ahead would delay the downloads for which consumers wait.
      if (pace?.hasWaiting === true) return;
      if (at === undefined || !this.blobs.mayPrefetch(at)) continue;
      this.blobs.hold(at, pace).then((loan) => loan.end(), leaveToReader);
      begun++;
    }
  }
}

async function fromBucket<T>(
  entry: Pick<TreeEntry, 'at' | 'base' | 'end'>,
  get: (at: Pointer) => Promise<T>,
): Promise<T> {
  if (entry.at === undefined) throw new DamagedRange(entry);
  try {
    return await get(entry.at);
  } catch (error) {
    throw error instanceof DamagedBlob ? new DamagedRange(entry, error.message) : error;
  }
}

/**
 * Returns the part of the blob that belongs to the tree entry. A repair may have shortened the entry, and the operator
 * may have put the longer blob back since.
 */
function within({ bytes, end }: TreeEntry, blob: Uint8Array): Uint8Array {
  if (blob.length === bytes) return blob;
  return blob.subarray(0, splitBatches(blob).find(({ header }) => batchEndOffset(header) > end)?.position);
}

function foundInExtent(
  extent: Uint8Array,
  search: { readonly timestampMs: number; readonly fromOffset: Offset },
): FoundByTimestamp | undefined {
  for (const { header, position } of splitBatches(extent)) {
    if (batchEndOffset(header) <= search.fromOffset) continue;
    const found = foundInBatch(extent.subarray(position), header, search);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Ignores a failed read-ahead. If the failure lasts, the reader's own download of that extent fails and reports it. */
export function leaveToReader(error: unknown): void {
  if (!isStorageError(error)) throw error;
}

/** Returns the positions of the batches that end after `from` and fit the limits. */
function slice(
  extent: Uint8Array,
  from: Offset,
  limits: ReadLimits,
): { start: number; stop: number; nextOffset: Offset } {
  let start = indexOf(extent).marks.findLast(({ baseOffset }) => baseOffset <= from)?.position ?? 0;
  let [stop, nextOffset] = [start, from];
  while (stop < extent.length) {
    const header = parseBatchHeader(extent, stop);
    const end = batchEndOffset(header);
    const fits = stop + header.sizeBytes - start <= limits.maxBytes || (limits.minOneBatch && stop === start);
    if (end <= from) start += header.sizeBytes;
    else if (fits && end <= limits.end) nextOffset = end;
    else {
      if (stop === start) nextOffset = Math.max(from, Math.min(header.baseOffset, limits.end));
      break;
    }
    stop += header.sizeBytes;
  }
  return { start, stop, nextOffset };
}
