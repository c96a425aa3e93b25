import type { Offset } from '@moldau/base';
import type { PartitionLog } from '@moldau/log';
import { TierHead } from '@moldau/proto';

export type Head = TierHead;

/** The head of a partition before its first commit. */
export const NEW_HEAD: Head = TierHead.create({ end: -1, producerIdMax: -1 });

/** Raises the start. Needs no blob, so it is also the way out of a damaged root. */
export function startingAt(head: Head, start: Offset): Head {
  if (start >= head.end) return emptyAt(head, start);
  return start <= head.start ? head : { ...head, start, stableEnd: Math.max(head.stableEnd, start) };
}

/** Returns the head without records, which continues at this offset. */
export function emptyAt(head: Head, start: Offset): Head {
  const epochs = start === head.end ? head.epochs.slice(-1) : [];
  return { ...head, root: undefined, start, end: start, stableEnd: start, compactedEnd: start, bytes: 0, epochs };
}

/** Whether the log reaches the end of the head, and has the same leader epoch there as far as both know it. */
export function continues(log: Pick<PartitionLog, 'startOffset' | 'endOffset' | 'epochs'>, head: Head): boolean {
  if (log.endOffset < head.end) return false;
  const last = head.epochs.at(-1);
  if (last === undefined || last.startOffset >= head.end || log.startOffset >= head.end) return true;
  return log.epochs.entries.findLast(({ startOffset }) => startOffset < head.end)?.epoch === last.epoch;
}
