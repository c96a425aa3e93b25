/**
 * Checks that the blobs of a partition's tree can be read from the bucket. It is used before an eviction, and by the
 * scrub.
 */
import type { Offset } from '@moldau/base';
import { nameOf, type Pointer } from '../formats/object-key.ts';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import { hasSecondWay, isUnreadable } from '../formats/second-copy.ts';
import type { TreeEntry } from '../formats/tree-entry.ts';
import type { Probe } from './probe.ts';
import { firstOf, type OffsetRange, overlaps } from './ranges.ts';
import { DamagedRange, leaveToReader, RemoteLog } from './remote-log.ts';

/** The result of checking one blob of a partition's tree in the bucket: the root, a page or an extent. */
export interface Inspected {
  readonly at: Pointer | undefined;
  /** All offsets below this one have been checked. */
  readonly next: Offset;
  /** The records that cannot be read. */
  readonly loss?: DamagedRange | undefined;
  /**
   * The range that a repair should check. It is set if records cannot be read, or if one of the two copies of a root or
   * page is missing or damaged.
   */
  readonly suspect?: OffsetRange | undefined;
}

interface InspectionTask {
  readonly range: OffsetRange;
  /**
   * Whether to report a page of the tree that has no second copy, because it was written below level 17 of
   * `metadata.version`. Such roots are not reported, because the daily rewrite gives them a second copy.
   */
  readonly wantsCopies?: boolean;
  /** How many further extents are downloaded while one is being checked. Default 0. */
  readonly ahead?: number;
  /** A manifest that was checked already. The blobs that it shares with the inspected manifest are skipped. */
  readonly except?: PartitionManifest | undefined;
}

/**
 * Checks that a partition's blobs can be read from the bucket: first the root of its tree, and then the pages and
 * extents in `task.range`, in order. Yields a result for each.
 *
 * @throws ObjectStoreError
 */
export async function* inspect(
  probe: Probe,
  manifest: PartitionManifest,
  task: InspectionTask,
): AsyncGenerator<Inspected, undefined> {
  const { root, start } = manifest;
  const { except, wantsCopies = false, ahead = 0 } = task;
  const range = {
    base: Math.max(task.range.base, start),
    end: Math.min(task.range.end, manifest.truncation?.end ?? manifest.end),
  };
  if (root === undefined || range.base >= range.end) return;
  if (except?.root !== undefined && nameOf(except.root) === nameOf(root) && except.start <= start) return;
  const remote = new RemoteLog(probe.blobs, manifest);
  const stack: TreeEntry[] = [];
  const enter = async (at: Pointer, covered: OffsetRange, page?: TreeEntry): Promise<Inspected> => {
    const here = { base: Math.max(covered.base, range.base), end: covered.end };
    const children = await entriesOf(remote, page);
    if (children instanceof DamagedRange) return { at, next: covered.end, loss: children, suspect: firstOf(here) };
    stack.push(...children.toReversed());
    const isWeak =
      (wantsCopies && page !== undefined && !hasSecondWay(at)) ||
      (await probe.faultOf(at, page ? 'page' : 'root')) !== undefined;
    return { at, next: here.base, suspect: isWeak ? firstOf(here) : undefined };
  };
  yield await enter(root, { base: start, end: manifest.end });
  for (let entry = stack.pop(); entry !== undefined; entry = stack.pop()) {
    const { at, height, end } = entry;
    const kept = { base: Math.max(entry.base, start), end };
    if (!overlaps(kept, range) || end <= start) continue;
    if (except !== undefined && (await reaches(new RemoteLog(probe.blobs, except), { ...entry, ...kept }))) continue;
    if (at !== undefined && height > 0) yield await enter(at, kept, entry);
    else {
      for (const later of stack.slice(Math.max(stack.length - ahead, 0)))
        if (later.height === 0 && later.base < range.end) lossOf(probe, later).catch(leaveToReader);
      const loss = await lossOf(probe, { ...entry, ...kept });
      yield { at, next: end, loss, suspect: loss && kept };
    }
  }
}

/**
 * Returns the tree entries of the page, or of the root if no page is given. If that blob is unreadable, it returns the
 * damaged range.
 *
 * @throws ObjectStoreError
 */
export async function entriesOf(remote: RemoteLog, page?: TreeEntry): Promise<readonly TreeEntry[] | DamagedRange> {
  try {
    return page === undefined ? (await remote.root()).entries : await remote.children(page);
  } catch (error) {
    if (!isUnreadable(error)) throw error;
    const { start, end } = remote.manifest;
    const reason = error instanceof DamagedRange ? error.reason : error.message;
    return new DamagedRange({ base: Math.max(page?.base ?? 0, start), end: page?.end ?? end }, reason);
  }
}

/** Checks an extent. Returns its range if it cannot be read, and undefined if it is intact. @throws ObjectStoreError */
export async function lossOf(probe: Probe, extent: TreeEntry): Promise<DamagedRange | undefined> {
  if (extent.at === undefined) return new DamagedRange(extent);
  const fault = await probe.faultOf(extent.at, 'extent');
  return fault === undefined ? undefined : new DamagedRange(extent, fault);
}

/**
 * Whether the tree of `remote` has this entry too, so that a check of that tree reads the entry's blob and all blobs
 * below it.
 */
async function reaches(remote: RemoteLog, { at, height, base, end }: TreeEntry): Promise<boolean> {
  const { start, truncation } = remote.manifest;
  if (at === undefined || end > (truncation?.end ?? Infinity) || (height > 0 ? base < start : end <= start))
    return false;
  for (let entries = await entriesOf(remote); !(entries instanceof DamagedRange); ) {
    const found = entries.find((each) => each.end >= end);
    if (found?.at !== undefined && nameOf(found.at) === nameOf(at)) return true;
    if (found === undefined || found.height <= height) return false;
    entries = await entriesOf(remote, found);
  }
  return false;
}
