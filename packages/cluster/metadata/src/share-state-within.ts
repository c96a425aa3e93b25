import type { Offset } from '@moldau/base';
import type { KeptShareState } from '@moldau/proto';
import { fatesBelow } from './share-fates.ts';

/** Returns the state of a queue without the records from `end` on. New records at those offsets must not count as done. */
export function shareStateWithin<State extends Pick<KeptShareState, 'startOffset' | 'batches' | 'fates'>>(
  state: State,
  end: Offset,
): State {
  const batches = state.batches
    .filter(({ firstOffset }) => firstOffset < end)
    .map((batch) => ({ ...batch, endOffset: Math.min(batch.endOffset, end) }));
  return { ...state, startOffset: Math.min(state.startOffset, end), batches, fates: fatesBelow(state.fates, end) };
}
