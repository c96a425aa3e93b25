/**
 * Roots, pages and the parts of restore points lead to other objects, so their pointers have a second way to their content.
 *
 * Mostly that is a copy in another object. But a quiet broker puts one pack in a round, and a second one would double its
 * requests. So the pointer to a root that differs little from the one before has the difference, and points to that root.
 */
import { TierRoot, TierRootDelta } from '@moldau/proto';
import { DamagedBlob, MissingSecret } from './bucket.ts';
import type { Pointer } from './object-key.ts';

/** Most that the difference between two roots adds to a head. It holds two entries, which a merge and an upload write. */
const DELTA_BYTES_MAX = 320;

/** Returns the content of one blob, and tries no other. */
type ReadBlob = (at: Pointer) => Promise<Uint8Array>;

/** Damage to the header of a blob may look like a missing secret. */
export function isUnreadable(error: unknown): error is DamagedBlob | MissingSecret {
  return error instanceof DamagedBlob || error instanceof MissingSecret;
}

export function hasSecondWay({ copy, delta }: Pointer): boolean {
  return copy !== undefined || delta !== undefined;
}

/** Returns the blob and its copy, whose objects must both be kept. */
export function withCopy(at: Pointer): Pointer[] {
  return at.copy === undefined ? [at] : [at, at.copy];
}

function withoutSecondWay(at: Pointer): Pointer {
  return { ...at, copy: undefined, delta: undefined };
}

/** @throws the error of the first way, if neither leads to the content */
export async function readEitherWay(at: Pointer, read: ReadBlob): Promise<Uint8Array> {
  try {
    return await read(withoutSecondWay(at));
  } catch (error) {
    if (!isUnreadable(error) || !hasSecondWay(at)) throw error;
    return await readSecondWay(at, read).catch((second: unknown) => {
      throw isUnreadable(second) ? error : second;
    });
  }
}

async function readSecondWay({ copy, delta }: Pointer, read: ReadBlob): Promise<Uint8Array> {
  const plain = copy === undefined ? new Uint8Array() : await read(copy);
  if (delta === undefined) return plain;
  const shared = TierRoot.decode(plain).entries.slice(delta.sharedStart, delta.sharedEnd);
  const { entries = [], open = [] } = delta.rest ?? {};
  // A buffer of its own, as the cache needs it.
  return new Uint8Array(TierRoot.encode({ entries: [...shared, ...entries], open }));
}

/** Returns the second way to a root that needs no further blob; undefined if it would make the head too large. */
export function asDelta(
  { entries, open }: TierRoot,
  earlier: { readonly at: Pointer; readonly root: TierRoot } | undefined,
): Pick<Pointer, 'copy' | 'delta'> | undefined {
  const old = earlier?.root.entries ?? [];
  const sharedStart = entries[0] === undefined ? 0 : Math.max(old.indexOf(entries[0]), 0);
  let count = 0;
  while (count < entries.length && entries[count] === old[sharedStart + count]) count++;
  const rest = { entries: entries.slice(count), open };
  const encoded = TierRootDelta.encode({ sharedStart, sharedEnd: sharedStart + count, rest });
  if (encoded.length > DELTA_BYTES_MAX) return undefined;
  // Decoded anew, because an entry in memory may hold its batches.
  return {
    copy: earlier && count > 0 ? withoutSecondWay(earlier.at) : undefined,
    delta: TierRootDelta.decode(encoded),
  };
}
