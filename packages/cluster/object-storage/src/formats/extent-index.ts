import type { Offset } from '@moldau/base';
import { type AbortedTransaction, abortedBy } from '@moldau/log';
import { splitBatches } from '@moldau/records';

/** Distance between the indexed batches. */
const STEP_BYTES = 16 * 1024;

interface ExtentIndex {
  readonly marks: readonly { readonly baseOffset: Offset; readonly position: number }[];
  /** In the order of their markers. */
  readonly aborted: readonly AbortedTransaction[];
}

/** An index lives as long as the cache keeps its extent, so that many small reads do not each parse all batches. */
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
