/**
 * The roots and pages of a partition's index in the bucket, and the parts of restore points, point to other objects.
 * Losing one of them would make all those objects unreachable. Their pointers therefore include a second way to get the
 * same content.
 *
 * Usually the second way is a copy in another object. But a quiet broker uploads only one object a minute, and a second
 * object would double its requests. So if a root differs little from the previous one, its pointer instead holds the
 * difference and points to the previous root.
 *
 * A partition manifest thus keeps one earlier pack alive, but no earlier extent. The daily round, compactions,
 * truncations and repairs use no earlier root, so they still free all old packs.
 */
import { TierRoot, TierRootDelta } from '@moldau/proto';
import { DamagedBlob, MissingSecret } from './bucket.ts';
import type { Pointer } from './object-key.ts';

/**
 * The most bytes that a partition manifest may spend on the difference between the root of its tree and the previous
 * root. That is room for two tree entries: one from merging small extents, and one from an upload.
 */
const DELTA_BYTES_MAX = 320;

/** Returns the content of exactly this blob, without falling back to its copy. */
type ReadBlob = (at: Pointer) => Promise<Uint8Array>;

/**
 * Whether the error means that a blob cannot be read. A missing encryption secret counts too, because a damaged blob
 * header may name a secret that does not exist.
 */
export function isUnreadable(error: unknown): error is DamagedBlob | MissingSecret {
  return error instanceof DamagedBlob || error instanceof MissingSecret;
}

export function hasSecondWay({ copy, delta }: Pointer): boolean {
  return copy !== undefined || delta !== undefined;
}

/** Returns the pointers to a blob and to its copy, if it has one. The objects of both must be kept. */
export function withCopy(at: Pointer): Pointer[] {
  return at.copy === undefined ? [at] : [at, at.copy];
}

function withoutSecondWay(at: Pointer): Pointer {
  return { ...at, copy: undefined, delta: undefined };
}

/** Reads a blob, and falls back to its second copy if it is unreadable. @throws the first error, if both fail */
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
  // Copy the encoded root, because the blob cache needs a buffer that nothing else shares.
  return new Uint8Array(TierRoot.encode({ entries: [...shared, ...entries], open, producers: undefined }));
}

/**
 * Describes the root of a partition's tree by its difference from an earlier root, so that the bucket needs no second
 * copy of the new root. Returns undefined if the difference would make the partition manifest too large. It leaves
 * out the producers, which would rarely fit, and which no reader needs.
 */
export function asDelta(
  { entries, open }: TierRoot,
  earlier: { readonly at: Pointer; readonly root: TierRoot } | undefined,
): Pick<Pointer, 'copy' | 'delta'> | undefined {
  const old = earlier?.root.entries ?? [];
  const sharedStart = entries[0] === undefined ? 0 : Math.max(old.indexOf(entries[0]), 0);
  let count = 0;
  while (count < entries.length && entries[count] === old[sharedStart + count]) count++;
  const rest = { entries: entries.slice(count), open, producers: undefined };
  const encoded = TierRootDelta.encode({ sharedStart, sharedEnd: sharedStart + count, rest });
  if (encoded.length > DELTA_BYTES_MAX) return undefined;
  // Return the decoded bytes instead of `rest`, because a tree entry in memory may still refer to its record batches,
  // which must not be kept alive.
  return {
    copy: earlier && count > 0 ? withoutSecondWay(earlier.at) : undefined,
    delta: TierRootDelta.decode(encoded),
  };
}
