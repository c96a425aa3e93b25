import type { Offset } from '@moldau/base';
import { markerIn, splitBatches } from '@moldau/records';
import type { ReadResult } from './log-types.ts';
import type { ProducerState } from './producer-state.ts';
import type { ReplicaState } from './state-files.ts';
import type { ReadLimits } from './tail.ts';

const READ_BYTES = 1024 * 1024;

/**
 * Loads a saved producer state if all batches after it can still be read. Returns the offset from which to read them.
 * If some of these batches are deleted, the saved state is not used: any producer may have sent them, and its next
 * batch would then look out of order.
 *
 * @param readableFrom the first offset whose batch can still be read
 */
export function restoreProducers(
  producers: ProducerState,
  state: ReplicaState | undefined,
  readableFrom: Offset,
): Offset {
  producers.clear();
  const offset = state?.offset ?? 0;
  if (offset < readableFrom) {
    producers.markHistoryLost();
    return readableFrom;
  }
  if (state !== undefined) producers.replaceWith(state.producers);
  return offset;
}

/**
 * Rebuilds the producer state after a truncation, from the newest saved state and the batches after it. If some of
 * these batches are deleted, it rolls back the state in memory instead, since only that state still knows them.
 */
export async function rebuildProducers(
  producers: ProducerState,
  state: ReplicaState | undefined,
  log: {
    readonly startOffset: Offset;
    readonly endOffset: Offset;
    readonly nowMs: number;
    readonly read: (from: Offset, limits: ReadLimits) => ReadResult | Promise<ReadResult>;
  },
): Promise<void> {
  let from = log.startOffset;
  if ((state?.offset ?? 0) < from) producers.rewind(log);
  else from = restoreProducers(producers, state, from);
  while (from < log.endOffset) {
    const { parts, nextOffset } = await log.read(from, { maxBytes: READ_BYTES, end: log.endOffset, minOneBatch: true });
    // Stop at an empty read: after a truncation, the log's end offset may lie beyond its last batch.
    if (nextOffset === from) return;
    for (const part of parts) {
      for (const { header, position } of splitBatches(part))
        producers.apply(header, log.nowMs, markerIn(part, header, position));
    }
    from = nextOffset;
  }
}
