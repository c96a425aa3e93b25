import type { Client } from '@moldau/client';
import type { FailoverPoint, MirrorLink } from '@moldau/proto';
import type { Call } from '../cluster/call.ts';
import type { Original } from '../history/tails.ts';
import { alterPoint } from '../point/point-calls.ts';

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
  const timeMs = marked.values().reduce((oldest, { markedMs }) => Math.min(oldest, markedMs), Infinity);
  const next = { number: 1, timeMs, marks: [], releasedTopicIds: [], positions: [] };
  await alterPoint(target, of.link, { firstMarks, next }, call);
}
