import type { Offset } from '@moldau/base';
import { type AbortedTransaction, abortedBy } from '@moldau/log';
import { splitBatches } from '@moldau/records';

/** The least number of bytes between two batches that the index of an extent lists. */
const STEP_BYTES = 16 * 1024;

interface ExtentIndex {
  readonly marks: readonly { readonly baseOffset: Offset; readonly position: number }[];
  /** The aborted transactions, in the order of their markers. */
  readonly aborted: readonly AbortedTransaction[];
}

/**
 * The indexes of cached extents. An index is kept as long as the cache keeps its extent, so that a small read need not
 * parse all batches of the extent again.
 */
const INDEXES = new WeakMap<Uint8Array, ExtentIndex>();

export function indexOf(extent: Uint8Array): ExtentIndex {
  const known = INDEXES.get(extent);
  if (known !== undefined) return known;
  const marks: { baseOffset: Offset; position: number }[] = [];
  const aborted: AbortedTransaction[] = [];
  for (const { header, position } of splitBatches(extent)) {
    if (position >= (marks.at(-1)?.position ?? 0) + STEP_BYTES) marks.push({ baseOffset: header.baseOffset, position });
    const transaction = abortedBy(extent, header, position);
    if (transaction !== undefined) aborted.push(transaction);
  }
  INDEXES.set(extent, { marks, aborted });
  return { marks, aborted };
}
