import type { Offset } from '@moldau/base';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import type { TreeEntry } from '../formats/tree-entry.ts';
import type { Blobs } from './blob-cache.ts';
import { DamagedRange, RemoteLog } from './remote-log.ts';

/** Extents that a verification downloads at once. */
const VERIFY_LANES = 8;
/** A step of a verification ends after this many damaged blobs, which bounds its response. */
const VERIFY_DAMAGES_MAX = 100;

export interface VerifyCursor {
  /** Of a head. */
  readonly index: number;
  readonly offset: Offset;
}

interface Verified {
  /** Undefined after the last head. */
  next: VerifyCursor | undefined;
  /** Of the sound extents. */
  bytes: number;
  extents: number;
  readonly damages: { readonly index: number; readonly damage: DamagedRange }[];
}

interface Found {
  readonly index: number;
  readonly remote: RemoteLog;
  /** An extent, or the damage of a root or page. */
  readonly range: TreeEntry | DamagedRange;
}

/**
 * Downloads and decrypts what the heads have before their cuts, from the cursor on and while `goesOn`. Each call gets further.
 *
 * @param blobs must have nothing cached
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
      const read = range instanceof DamagedRange ? range : await remote.batches(range).catch(damageOf);
      if (read instanceof DamagedRange) verified.damages.push({ index, damage: read });
      else [verified.bytes, verified.extents] = [verified.bytes + read.length, verified.extents + 1];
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
