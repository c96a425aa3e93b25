/**
 * Replaces the damaged blobs of a partition's tree with new ones from the leader's disk. It never gives up a record: a
 * tree entry that the disk cannot replace stays, so the operator can still put its object back.
 */
import { type Offset, present } from '@moldau/base';
import { TierRoot } from '@moldau/proto';
import type { BlobWriter } from '../../formats/blob-writer.ts';
import type { Pointer } from '../../formats/object-key.ts';
import { emptyAt, type PartitionManifest, purgesWith } from '../../formats/partition-manifest.ts';
import { hasSecondWay } from '../../formats/second-copy.ts';
import { bytesOf, joined, type TreeEntry } from '../../formats/tree-entry.ts';
import { entriesOf, lossOf } from '../../reads/inspection.ts';
import type { Probe } from '../../reads/probe.ts';
import { type OffsetRange, overlaps } from '../../reads/ranges.ts';
import { DamagedRange, type RemoteLog } from '../../reads/remote-log.ts';
import { type LocalLog, localBatches } from './local-batches.ts';
import { writeExtent, writePage, writeRoot } from './tree-writing.ts';
import { UploadScan } from './upload-scan.ts';

interface RepairTask {
  readonly out: BlobWriter;
  readonly log: LocalLog;
  readonly probe: Probe;
  readonly suspects: readonly OffsetRange[];
  /** Whether compaction may run on the log or on the copy in the bucket. */
  readonly isCompacted: boolean;
  /**
   * The bytes that the repair may still check. The repair subtracts the size of each extent that it checks, and stops
   * when no bytes are left.
   */
  readonly budget: { bytes: number };
}

export interface Repaired {
  /** The repaired manifest, or the unchanged manifest if there is nothing to commit. */
  readonly manifest: PartitionManifest;
  /** The damaged ranges that were uploaded again. */
  readonly replaced: readonly DamagedRange[];
  /** The damaged ranges that the disk cannot replace. */
  readonly remaining: readonly DamagedRange[];
  /**
   * The ranges with possible damage were not checked from this offset on, because the repair had used up its budget of
   * bytes.
   */
  readonly uncheckedFrom: Offset;
}

/** @throws ObjectStoreError, and a RequestError if the log cannot be read */
export function repair(remote: RemoteLog, task: RepairTask): Promise<Repaired> {
  return new Repair(remote, task).run();
}

class Repair {
  readonly #remote: RemoteLog;
  readonly #task: RepairTask;
  /** The disk has the manifest's records from this offset on. */
  readonly #diskStart: Offset;
  readonly #replaced: DamagedRange[] = [];
  readonly #remaining: DamagedRange[] = [];
  #uncheckedFrom = Infinity;

  constructor(remote: RemoteLog, task: RepairTask) {
    this.#remote = remote;
    this.#task = task;
    this.#diskStart = Math.max(task.log.startOffset, remote.manifest.start);
  }

  async run(): Promise<Repaired> {
    const manifest = await this.#manifest();
    return { manifest, replaced: this.#replaced, remaining: this.#remaining, uncheckedFrom: this.#uncheckedFrom };
  }

  async #manifest(): Promise<PartitionManifest> {
    const { manifest, blobs } = this.#remote;
    const { out, log, isCompacted } = this.#task;
    if (manifest.root === undefined) return manifest;
    const old = await entriesOf(this.#remote);
    if (old instanceof DamagedRange) {
      const isOnDisk = this.#diskStart === manifest.start;
      (isOnDisk ? this.#replaced : this.#remaining).push(old);
      // The root is lost. If the disk has all records, empty the manifest, and ordinary uploads make a new copy in
      // bounded steps.
      return isOnDisk ? { ...emptyAt(manifest, manifest.start), firstCopyEnd: log.endOffset } : manifest;
    }
    const mayDiffer =
      isCompacted || Math.max(log.compactedEnd, manifest.compactedEnd, manifest.wholeFrom) > manifest.start;
    const mended = await this.#each(old, (entry) => this.#mended(entry, mayDiffer));
    const isRenewed = mayDiffer && this.#replaced.length > 0;
    const entries = isRenewed ? await this.#each(mended, (entry) => this.#renewed(entry)) : mended;
    if (entries === old && !(await this.#isWeak(manifest.root, 'root'))) return manifest;
    const root = await writeRoot(out, blobs, { ...(await this.#remote.root()), entries });
    if (!isRenewed) return { ...manifest, root };
    // Treat the new extents like the first upload of a log, so that no local record is deleted until they have been
    // compacted in the bucket.
    const compactedEnd = Math.min(manifest.compactedEnd, this.#diskStart);
    const ends = { compactedEnd, firstCopyEnd: Math.max(manifest.firstCopyEnd, manifest.stableEnd) };
    return {
      ...manifest,
      ...ends,
      root,
      bytes: bytesOf(entries),
      ...purgesWith(manifest, log, { base: this.#diskStart, end: manifest.end }),
      wholeFrom: Math.max(manifest.wholeFrom, log.endOffset),
    };
  }

  /**
   * Checks the tree entry if it overlaps a range with possible damage, and replaces what is damaged. If compaction may
   * have made disk and bucket differ, it leaves the uploads to {@link #renewed}.
   */
  async #mended(entry: TreeEntry, mayDiffer: boolean): Promise<readonly TreeEntry[]> {
    const { suspects, budget, probe } = this.#task;
    if (entry.base >= this.#uncheckedFrom || !suspects.some((each) => overlaps(each, entry))) return [entry];
    if (entry.height === 0 && budget.bytes <= 0) {
      this.#uncheckedFrom = entry.base;
      return [entry];
    }
    if (entry.height === 0) budget.bytes -= entry.bytes;
    const found = entry.height === 0 ? await lossOf(probe, entry) : await entriesOf(this.#remote, entry);
    if (found === undefined) return [entry];
    if (!(found instanceof DamagedRange)) {
      const children = await this.#each(found, (child) => this.#mended(child, mayDiffer));
      const isSound = children === found && !(await this.#isWeak(present(entry.at, 'the pointer of a page'), 'page'));
      return [isSound ? entry : await this.#page(entry, children)];
    }
    const from = this.#replaceableFrom(entry);
    const base = Math.max(entry.base, this.#remote.manifest.start);
    if (base < from) this.#remaining.push(new DamagedRange({ base, end: from }, found.reason));
    if (from < entry.end) this.#replaced.push(new DamagedRange({ base: from, end: entry.end }, found.reason));
    return mayDiffer ? [entry] : await this.#fromDisk(entry);
  }

  /**
   * Uploads again all records of this tree entry that the disk has. Compaction may have removed different records from
   * the disk and from the bucket, so replacing a single extent could bring back a value whose tombstone the bucket no
   * longer has.
   */
  async #renewed(entry: TreeEntry): Promise<readonly TreeEntry[]> {
    if (entry.end <= this.#diskStart) return [entry];
    const isDivided = Math.max(entry.base, this.#remote.manifest.start) < this.#diskStart;
    if (isDivided && entry.height === 0 && !this.#replaced.some((each) => overlaps(each, entry))) return [entry];
    const children = entry.height === 0 ? undefined : await entriesOf(this.#remote, entry);
    if (children === undefined || children instanceof DamagedRange) return await this.#fromDisk(entry);
    return [await this.#page(entry, await this.#each(children, (child) => this.#renewed(child)))];
  }

  /**
   * Returns the offset from which the disk can replace the tree entry, or the entry's end if it can replace nothing.
   */
  #replaceableFrom({ base, end, height }: TreeEntry): Offset {
    const first = Math.max(base, this.#remote.manifest.start);
    if (first >= this.#diskStart) return first;
    // The old blob of an extent may keep batches beyond its shortened tree entry, so only its end is replaced.
    return height === 0 ? Math.min(this.#diskStart, end) : end;
  }

  async #fromDisk(entry: TreeEntry): Promise<readonly TreeEntry[]> {
    const { manifest, blobs } = this.#remote;
    const { out, log } = this.#task;
    const { end, uploadedMs, untimedLedMs, newestMs } = entry;
    const from = this.#replaceableFrom(entry);
    if (from === end) return [entry];
    const scan = new UploadScan({ ...manifest, end: from, epochs: [] }, TierRoot.create({}), newestMs);
    const isDivided = from > Math.max(entry.base, manifest.start);
    const written: TreeEntry[] = [];
    for (let base = isDivided ? from : entry.base; base < end; ) {
      const bytes = entry.height === 0 ? Math.max(entry.bytes, blobs.limits.extentBytes) : blobs.limits.extentBytes;
      const batches = await localBatches(log, { base: scan.end, end, bytes });
      const piece = scan.add(batches);
      // Keep the old tree entry's `openFrom` if it lies before the replaced records, because the scan does not know the
      // transactions that were already open there.
      const openFrom = entry.openFrom < from ? entry.openFrom : piece.openFrom;
      const range = { base, end: batches.length < bytes ? end : piece.end };
      const times = { uploadedMs, untimedLedMs, newestMs };
      written.push(
        ...(await writeExtent(
          out,
          [{ ...piece, ...range, ...times, openFrom }],
          entry.at?.isPack ? 'packed' : 'alone',
        )),
      );
      base = range.end;
    }
    if (!isDivided) return written;
    // Lower the size of the shortened tree entry by at least one byte, because readers trim a blob only if its size
    // differs from that of its entry.
    const bytes = Math.max(entry.bytes - Math.max(bytesOf(written), 1), 0);
    return [{ ...entry, end: from, bytes }, ...written];
  }

  async #page({ height }: TreeEntry, children: readonly TreeEntry[]): Promise<TreeEntry> {
    return { ...joined(children), height, at: await writePage(this.#task.out, this.#remote.blobs, children) };
  }

  /**
   * Applies the change to each tree entry. Returns the same array if none has changed. Otherwise the result also omits
   * the entries below the log start offset.
   */
  async #each(
    entries: readonly TreeEntry[],
    change: (entry: TreeEntry) => Promise<readonly TreeEntry[]>,
  ): Promise<readonly TreeEntry[]> {
    const kept = entries.filter(({ end }) => end > this.#remote.manifest.start);
    const changed: TreeEntry[] = [];
    for (const entry of kept) changed.push(...(await change(entry)));
    return changed.length === kept.length && changed.every((each, index) => each === kept[index]) ? entries : changed;
  }

  async #isWeak(at: Pointer, kind: 'root' | 'page'): Promise<boolean> {
    return !hasSecondWay(at) || (await this.#task.probe.faultOf(at, kind)) !== undefined;
  }
}
