import type { Client } from '@moldau/client';
import { type FailoverPoint, type MirrorLink, NextPoint } from '@moldau/proto';
import type { Call } from '../cluster/call.ts';
import type { Original } from '../history/tails.ts';
import { alterPoint } from '../point/point-calls.ts';

/** Returns the Unix ms of the first point after a failover with these points; 0 if there is none. */
export function firstPointMs(points: readonly FailoverPoint[]): number {
  return points.reduce((oldest, { markedMs }) => (markedMs > 0 ? Math.min(oldest || markedMs, markedMs) : oldest), 0);
}

/**
 * Gives a reversed mirror its first consistent point: the ends at which its source has taken over. The groups have their
 * offsets of that moment by now, and no round changes them before the next point.
 *
 * @param of `points` are those that the failover has stored, even if the copies end earlier
 * @throws MoldauError
 */
export async function storeFirstPoint(
  target: Client,
  of: { readonly link: MirrorLink; readonly points: readonly FailoverPoint[]; readonly copies: readonly Original[] },
  call: Call,
): Promise<void> {
  const marked = new Map(of.points.filter(({ markedMs }) => markedMs > 0).map((point) => [point.topic, point]));
  const firstMarks = of.copies.flatMap(({ name, topicId }) =>
    (marked.get(name)?.endOffsets ?? []).map((endOffset, partition) => ({
      topicId,
      partition,
      startOffset: 0,
      stableOffset: endOffset,
      endOffset,
    })),
  );
  if (firstMarks.length === 0) return;
  const next = NextPoint.create({ number: 1, timeMs: firstPointMs(of.points) });
  await alterPoint(target, of.link, { firstMarks, next }, call);
}
