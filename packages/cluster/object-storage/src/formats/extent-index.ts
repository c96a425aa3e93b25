import type { Offset } from '@moldau/base';
import { type AbortedTransaction, abortedBy } from '@moldau/log';
import { splitBatches } from '@moldau/records';

/** The distance between two batches in the index of an extent. */
const STEP_BYTES = 16 * 1024;

interface ExtentIndex {
  readonly marks: readonly { readonly baseOffset: Offset; readonly position: number }[];
  /** The aborted transactions, in the order of their markers. */
  readonly aborted: readonly AbortedTransaction[];
}

/**
 * The indexes of cached extents. Each lives as long as the cache keeps its extent, so that small reads need not parse
 * all batches again.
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
