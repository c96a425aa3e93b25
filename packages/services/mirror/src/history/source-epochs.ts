/**
 * The leader epochs that the batches of a copy had in the source. The copy itself has the target's epochs. An epoch is
 * stored before its first batch is appended, so the list may have epochs beyond the end of the copy.
 */
import type { LeaderEpoch, Offset } from '@moldau/base';
import type { DivergingEpoch, SourceEpoch } from '@moldau/proto';
import { type BatchHeader, batchEndOffset } from '@moldau/records';

/** Epochs that are kept below the end of a copy. The last one shows a divergence, and the others only where it begins. */
const EPOCHS_MAX = 4;

/** Returns the epoch of the batch that ends at this offset; -1 if it is unknown. */
export function epochBefore(epochs: readonly SourceEpoch[], end: Offset): LeaderEpoch {
  return epochs.reduce((last, { epoch, startOffset }) => (startOffset < end ? Math.max(last, epoch) : last), -1);
}

/** Returns what must be stored before a copy with this end gets these batches. */
export function epochChanges(
  epochs: readonly SourceEpoch[],
  batches: readonly BatchHeader[],
  copyEnd: Offset,
): { readonly added: SourceEpoch[]; readonly removed: SourceEpoch[] } {
  // A higher epoch that began earlier is one that the source has lost.
  const valid = epochs.filter(
    ({ epoch, startOffset }) => !batches.some((it) => it.leaderEpoch < epoch && batchEndOffset(it) > startOffset),
  );
  const added: SourceEpoch[] = [];
  let last = -1;
  for (const { leaderEpoch: epoch, baseOffset: startOffset } of batches) {
    if (epoch <= last) continue;
    last = epoch;
    if (!valid.some((it) => it.epoch === epoch && it.startOffset <= startOffset)) added.push({ epoch, startOffset });
  }
  const oldest = valid
    .filter(({ startOffset }) => startOffset < copyEnd)
    .sort((left, right) => right.epoch - left.epoch)
    .slice(EPOCHS_MAX);
  const removed = [...epochs.filter((each) => !valid.includes(each)), ...oldest];
  return { added, removed: removed.filter(({ epoch }) => !added.some((each) => each.epoch === epoch)) };
}

/**
 * Returns the offset up to which a copy has the records of its source; 0 if that is unknown. Two logs agree on an epoch
 * that both have, up to the shorter one (KIP-101).
 *
 * @param diverging the source's answer to the last epoch of the copy
 */
export function agreedOffset(epochs: readonly SourceEpoch[], copyEnd: Offset, diverging: DivergingEpoch): Offset {
  const later = epochs.filter(({ epoch }) => epoch > diverging.epoch).map(({ startOffset }) => startOffset);
  const ownEnd = Math.min(copyEnd, ...later);
  const isShared = diverging.epoch >= 0 && epochBefore(epochs, ownEnd) === diverging.epoch;
  return isShared ? Math.min(ownEnd, diverging.endOffset) : 0;
}
