/**
 * Replaces the damaged blobs of a tree by new ones. It never gives up a record: an entry that the disk cannot replace stays,
 * so the operator can still put its object back.
 */
import { type Offset, present } from '@moldau/base';
import { TierRoot } from '@moldau/proto';
import type { BlobWriter } from '../../formats/blob-writer.ts';
import type { Pointer } from '../../formats/object-key.ts';
import { emptyAt, type PartitionManifest } from '../../formats/partition-manifest.ts';
import { hasSecondWay } from '../../formats/second-copy.ts';
import { bytesOf, joined, type TreeEntry } from '../../formats/tree-entry.ts';
import { entriesOf, lossOf } from '../../reads/inspection.ts';
import type { Probe } from '../../reads/probe.ts';
import { type OffsetRange, overlaps } from '../../reads/ranges.ts';
import { DamagedRange, type RemoteLog } from '../../reads/remote-log.ts';
import { type LocalLog, localBatches } from './local-batches.ts';
import { writeExtent, writePage, writeRoot } from './tree-writing.ts';
import { UploadScan } from './upload-scan.ts';

interface RepairJob {
  readonly out: BlobWriter;
  readonly log: LocalLog;
  readonly probe: Probe;
  readonly suspects: readonly OffsetRange[];
  /** Whether a cleaner may run on either copy. */
  readonly isCompacted: boolean;
  /** The repair subtracts the extents that it checks, and checks no more when nothing is left. */
  readonly budget: { bytes: number };
}

export interface Repaired {
  /** The same head if there is nothing to commit. */
  readonly manifest: PartitionManifest;
  /** What the new head has again. */
  readonly replaced: readonly DamagedRange[];
  /** What the disk cannot replace. */
  readonly remaining: readonly DamagedRange[];
  /** The budget did not suffice for the suspects from this offset on. */
  readonly uncheckedFrom: Offset;
}

/** @throws ObjectStoreError, and a RequestError if the log cannot be read */
export function repair(remote: RemoteLog, job: RepairJob): Promise<Repaired> {
  return new Repair(remote, job).run();
}

class Repair {
  readonly #remote: RemoteLog;
  readonly #job: RepairJob;
  /** The disk has the head's records from this offset on. */
  readonly #diskStart: Offset;
  readonly #replaced: DamagedRange[] = [];
  readonly #remaining: DamagedRange[] = [];
  #uncheckedFrom = Infinity;

  constructor(remote: RemoteLog, job: RepairJob) {
    this.#remote = remote;
    this.#job = job;
    this.#diskStart = Math.max(job.log.startOffset, remote.manifest.start);
  }

  async run(): Promise<Repaired> {
    const manifest = await this.#manifest();
    return { manifest, replaced: this.#replaced, remaining: this.#remaining, uncheckedFrom: this.#uncheckedFrom };
  }

  async #manifest(): Promise<PartitionManifest> {
    const { manifest, blobs } = this.#remote;
    const { out, log, isCompacted } = this.#job;
    if (manifest.root === undefined) return manifest;
    const old = await entriesOf(this.#remote);
    if (old instanceof DamagedRange) {
      const isOnDisk = this.#diskStart === manifest.start;
      (isOnDisk ? this.#replaced : this.#remaining).push(old);
      // Ordinary uploads make the new copy, in bounded steps.
      return isOnDisk ? { ...emptyAt(manifest, manifest.start), firstCopyEnd: log.endOffset } : manifest;
    }
    const mayDiffer =
      isCompacted || Math.max(log.compactedEnd, manifest.compactedEnd, manifest.wholeFrom) > manifest.start;
    const mended = await this.#each(old, (entry) => this.#mended(entry, mayDiffer));
    const isRenewed = mayDiffer && this.#replaced.length > 0;
    const entries = isRenewed ? await this.#each(mended, (entry) => this.#renewed(entry)) : mended;
    if (entries === old && !(await this.#isWeak(manifest.root, 'root'))) return manifest;
    const root = await writeRoot(out, blobs, { entries, open: (await this.#remote.root()).open });
    if (!isRenewed) return { ...manifest, root };
    // As after a first copy, nothing is evicted until the bucket's cleaner has seen the disk's records.
    const compactedEnd = Math.min(manifest.compactedEnd, this.#diskStart);
    const ends = { compactedEnd, firstCopyEnd: Math.max(manifest.firstCopyEnd, manifest.stableEnd) };
    return {
      ...manifest,
      ...ends,
      root,
      bytes: bytesOf(entries),
      wholeFrom: Math.max(manifest.wholeFrom, log.endOffset),
    };
  }

  /** Checks the entry if it is suspect. If the copies may differ, it leaves the uploads to {@link #renewed}. */
  async #mended(entry: TreeEntry, mayDiffer: boolean): Promise<readonly TreeEntry[]> {
    const { suspects, budget, probe } = this.#job;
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
   * Replaces all that the disk has. The cleaners of the two copies have removed different records, so one extent from the
   * disk could bring back a value whose tombstone the bucket no longer has.
   */
  async #renewed(entry: TreeEntry): Promise<readonly TreeEntry[]> {
    if (entry.end <= this.#diskStart) return [entry];
    const isDivided = Math.max(entry.base, this.#remote.manifest.start) < this.#diskStart;
    if (isDivided && entry.height === 0 && !this.#replaced.some((each) => overlaps(each, entry))) return [entry];
    const children = entry.height === 0 ? undefined : await entriesOf(this.#remote, entry);
    if (children === undefined || children instanceof DamagedRange) return await this.#fromDisk(entry);
    return [await this.#page(entry, await this.#each(children, (child) => this.#renewed(child)))];
  }

  /** Returns the end of the entry if the disk can replace nothing of it. */
  #replaceableFrom({ base, end, height }: TreeEntry): Offset {
    const first = Math.max(base, this.#remote.manifest.start);
    if (first >= this.#diskStart) return first;
    // Only readers that know second copies ignore the batches after the end of an entry.
    return height === 0 && this.#job.out.hasCopies ? Math.min(this.#diskStart, end) : end;
  }

  async #fromDisk(entry: TreeEntry): Promise<readonly TreeEntry[]> {
    const { manifest, blobs } = this.#remote;
    const { out, log } = this.#job;
    const { end, uploadedMs } = entry;
    const from = this.#replaceableFrom(entry);
    if (from === end) return [entry];
    const scan = new UploadScan({ ...manifest, end: from, epochs: [] }, TierRoot.create({}), entry.newestMs);
    const isDivided = from > Math.max(entry.base, manifest.start);
    const written: TreeEntry[] = [];
    for (let base = isDivided ? from : entry.base; base < end; ) {
      const bytes = entry.height === 0 ? Math.max(entry.bytes, blobs.limits.extentBytes) : blobs.limits.extentBytes;
      const batches = await localBatches(log, { base: scan.end, end, bytes });
      const piece = scan.add(batches);
      // The scan does not know the transactions that were open before it began.
      const openFrom = entry.openFrom < from ? entry.openFrom : piece.openFrom;
      const range = { base, end: batches.length < bytes ? end : piece.end };
      const times = { uploadedMs, newestMs: piece.newestMs || entry.newestMs };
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
    // Readers cut a blob whose size is not that of its entry.
    const bytes = Math.max(entry.bytes - Math.max(bytesOf(written), 1), 0);
    return [{ ...entry, end: from, bytes }, ...written];
  }

  async #page({ height }: TreeEntry, children: readonly TreeEntry[]): Promise<TreeEntry> {
    return { ...joined(children), height, at: await writePage(this.#job.out, this.#remote.blobs, children) };
  }

  /** Returns the same array if no entry has changed. Otherwise it lacks the deleted entries. */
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
    const { out, probe } = this.#job;
    return (out.hasCopies && !hasSecondWay(at)) || (await probe.faultOf(at, kind)) !== undefined;
  }
}
