import type { Offset } from '@moldau/base';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import type { TreeEntry } from '../formats/tree-entry.ts';
import type { Blobs } from './blob-cache.ts';
import { DamagedRange, RemoteLog } from './remote-log.ts';

/** How many extents the verification of a restore point downloads at once. */
const VERIFY_LANES = 8;
/** One call of a verification ends after this many damaged blobs, which bounds the size of its response. */
const VERIFY_DAMAGES_MAX = 100;

export interface VerifyCursor {
  /** The index of a partition manifest in the list that is verified. */
  readonly index: number;
  readonly offset: Offset;
}

interface Verified {
  /** Where the next call continues; undefined after the last partition. */
  next: VerifyCursor | undefined;
  /** The total size of the intact extents. */
  bytes: number;
  extents: number;
  readonly damages: { readonly index: number; readonly damage: DamagedRange }[];
}

interface Found {
  readonly index: number;
  readonly remote: RemoteLog;
  /** An extent to check, or the offsets that cannot be reached because the root or a page of the tree is damaged. */
  readonly range: TreeEntry | DamagedRange;
}

/**
 * Downloads and decrypts the records of these partition manifests, up to their truncation points. It starts at the
 * cursor, and stops when `goesOn` returns false, but always makes some progress.
 *
 * @param blobs a cache that must be empty
 * @throws MissingSecret, ObjectStoreError
 */
export async function verifyManifests(
  blobs: Blobs,
  manifests: readonly PartitionManifest[],
  from: VerifyCursor,
  goesOn: () => boolean,
): Promise<Verified> {
  const verified: Verified = { next: from, bytes: 0, extents: 0, damages: [] };
  const all = rangesOf(blobs, manifests, from);
  const lane = async (): Promise<void> => {
    do {
      const found = (await all.next()).value;
      verified.next = found && { index: found.index, offset: found.range.end };
      if (found === undefined) return;
      const { index, remote, range } = found;
      const read =
        range instanceof DamagedRange ? range : await remote.withBatches(range, ({ length }) => length).catch(damageOf);
      if (read instanceof DamagedRange) verified.damages.push({ index, damage: read });
      else [verified.bytes, verified.extents] = [verified.bytes + read, verified.extents + 1];
    } while (goesOn() && verified.damages.length < VERIFY_DAMAGES_MAX);
  };
  try {
    await Promise.all(Array.from({ length: VERIFY_LANES }, lane));
  } finally {
    await all.return(undefined);
  }
  verified.damages.sort((left, right) => left.index - right.index || left.damage.base - right.damage.base);
  return verified;
}

async function* rangesOf(
  blobs: Blobs,
  manifests: readonly PartitionManifest[],
  from: VerifyCursor,
): AsyncGenerator<Found, undefined> {
  for (const [index, manifest] of manifests.entries()) {
    if (index < from.index) continue;
    const [remote, end] = [new RemoteLog(blobs, manifest), manifest.truncation?.end ?? manifest.end];
    for (let offset = index === from.index ? from.offset : 0; offset < end; ) {
      const range = await remote.firstExtent(offset).catch(damageOf);
      if (range === undefined) break;
      yield { index, remote, range };
      offset = range.end;
    }
  }
}

function damageOf(error: unknown): DamagedRange {
  if (error instanceof DamagedRange) return error;
  throw error;
}
