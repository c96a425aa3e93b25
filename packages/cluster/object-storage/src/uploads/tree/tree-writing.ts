import { concatBytes, type Offset } from '@moldau/base';
import { TierPage, TierRoot } from '@moldau/proto';
import type { BlobWriter } from '../../formats/blob-writer.ts';
import type { Pointer } from '../../formats/object-key.ts';
import { asDelta } from '../../formats/second-copy.ts';
import { joined, looseIndex, type TreeEntry } from '../../formats/tree-entry.ts';
import type { Blobs } from '../../reads/blob-cache.ts';

/** An extent with its batches in memory. It has no pointer if it is new or changed. */
export interface Piece extends TreeEntry {
  readonly batches: Uint8Array;
}

/**
 * Splits adjacent tree entries into groups. `joins` gets one entry that covers the current group, and the next entry.
 * It returns whether the next entry joins the group.
 */
export function grouped<T extends TreeEntry>(
  entries: readonly T[],
  joins: (earlier: TreeEntry, later: T) => boolean,
): T[][] {
  const groups: { whole: TreeEntry; readonly members: T[] }[] = [];
  for (const entry of entries) {
    const last = groups.at(-1);
    if (last !== undefined && joins(last.whole, entry)) {
      last.whole = joined([last.whole, entry]);
      last.members.push(entry);
    } else groups.push({ whole: entry, members: [entry] });
  }
  return groups.map(({ members }) => members);
}

/**
 * Writes the pieces as one extent, and returns its tree entry; none if there are no pieces.
 *
 * @param localStart the disks no longer have the records below this offset, so a new extent with such records is
 * downloaded and checked after its upload
 */
export async function writeExtent(
  out: BlobWriter,
  pieces: readonly Piece[],
  place: 'packed' | 'alone',
  localStart: Offset = 0,
): Promise<TreeEntry[]> {
  const [first, second] = pieces;
  if (first === undefined) return [];
  const batches = second === undefined ? first.batches : concatBytes(pieces.map((piece) => piece.batches));
  const at = await out[place]('extent', batches, { isSole: first.base < localStart });
  return [{ ...joined(pieces.map(({ batches: _, ...entry }) => entry)), at }];
}

export async function writePage(out: BlobWriter, blobs: Blobs, entries: readonly TreeEntry[]): Promise<Pointer> {
  const page = TierPage.encode({ entries });
  const at = await out.twice('page', page, 'alone');
  blobs.remember(at, page);
  return at;
}

/**
 * Writes the root of a partition's tree. First, each run of `pageEntries` entries of equal height is replaced by one
 * entry that points to a new page. The small extents at the end, which still share objects with other partitions, stay
 * in the root.
 *
 * @param earlier the root from which the entries were taken. Pass it only if its object may be kept as long as the new
 * root.
 */
export async function writeRoot(
  out: BlobWriter,
  blobs: Blobs,
  { entries, open, producers }: Pick<TierRoot, 'entries' | 'open'> & Partial<TierRoot>,
  earlier?: { readonly at: Pointer; readonly root: TierRoot },
): Promise<Pointer> {
  const { pageEntries } = blobs.limits;
  const loose = looseIndex(entries);
  const paged: TreeEntry[] = [];
  const isFull = (height: number): boolean =>
    paged.length >= pageEntries && paged.slice(-pageEntries).every((each) => each.height === height);
  for (const entry of entries.slice(0, loose)) {
    paged.push(entry);
    for (let { height } = entry; isFull(height); height++) {
      const children = paged.splice(-pageEntries);
      paged.push({ ...joined(children), at: await writePage(out, blobs, children), height: height + 1 });
    }
  }
  const root = { entries: [...paged, ...entries.slice(loose)], open, producers };
  const plain = TierRoot.encode(root);
  const delta = asDelta(root, earlier);
  const at =
    delta === undefined ? await out.twice('root', plain, 'packed') : { ...(await out.packed('root', plain)), ...delta };
  blobs.remember(at, plain);
  return at;
}
