/** Reads the blobs of a tree back from the bucket: before an eviction, and for the scrub. */
import type { Offset } from '@moldau/base';
import { nameOf, type Pointer } from '../formats/object-key.ts';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import { hasSecondWay, isUnreadable } from '../formats/second-copy.ts';
import type { TreeEntry } from '../formats/tree-entry.ts';
import type { Probe } from './probe.ts';
import { firstOf, type OffsetRange, overlaps } from './ranges.ts';
import { DamagedRange, leaveToReader, RemoteLog } from './remote-log.ts';

/** What was found at one root, page or extent. */
export interface Inspected {
  readonly at: Pointer | undefined;
  /** The inspection has dealt with all offsets below this one. */
  readonly next: Offset;
  /** The records that cannot be read. */
  readonly loss?: DamagedRange | undefined;
  /** Where a repair should look: after a loss, or when a root or page lacks one of its two ways. */
  readonly suspect?: OffsetRange | undefined;
}

interface InspectionJob {
  readonly range: OffsetRange;
  /** Whether pages should have two ways. Those from before level 17 have one. Roots get theirs in the daily round. */
  readonly wantsCopies?: boolean;
  /** Extents that are downloaded while the one before them is. Default 0. */
  readonly ahead?: number;
  /** What this head reaches too is left out. */
  readonly except?: PartitionManifest | undefined;
}

/** Yields the root, and the pages and extents in the range, in order. @throws ObjectStoreError */
export async function* inspect(
  probe: Probe,
  manifest: PartitionManifest,
  job: InspectionJob,
): AsyncGenerator<Inspected, undefined> {
  const { root, start } = manifest;
  const { except, wantsCopies = false, ahead = 0 } = job;
  const range = {
    base: Math.max(job.range.base, start),
    end: Math.min(job.range.end, manifest.truncation?.end ?? manifest.end),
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

/** Returns the entries of the page, or of the root; or the damage that hides them. @throws ObjectStoreError */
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

/** Returns undefined for a sound extent. @throws ObjectStoreError */
export async function lossOf(probe: Probe, extent: TreeEntry): Promise<DamagedRange | undefined> {
  if (extent.at === undefined) return new DamagedRange(extent);
  const fault = await probe.faultOf(extent.at, 'extent');
  return fault === undefined ? undefined : new DamagedRange(extent, fault);
}

/** Whether an inspection of this tree reads the entry's blob, and all that lies below it. */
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
