import { type History, includes, otherSide, type Right, SIDES, type Side, writeText } from '../history.ts';
import { unfencedSpans } from './forced.ts';

/** A right that was revoked on the side in use holds on no side that accepts records later, and in the end on neither. */
export function* revokedStaysRevoked(history: History): Generator<string> {
  for (const { user, topic, allowed, revoked } of history.rights.filter((each) => isBinding(history, each))) {
    const allows = (side: Side, atMs: number): boolean =>
      allowed.some((span) => span.side === side && includes(span, atMs));
    const write = history.writes
      .filter((each) => each.topic === topic && each.atMs > (revoked?.endMs ?? 0) && allows(each.side, each.atMs))
      .find(({ side, atMs }) => !unfencedSpans(history, otherSide(side), topic).some((span) => includes(span, atMs)));
    if (write !== undefined) yield `${user} may read ${writeText(write)}`;
    if (history.ending?.standby === undefined) continue;
    for (const side of SIDES) if (allows(side, Infinity)) yield `${user} may read ${topic} in ${side} in the end`;
  }
}

/** Whether the side was in use before and after the revocation, and no forced failover came before that was copied. */
export function isBinding(history: History, { topic, allowed, revoked }: Right): boolean {
  if (revoked === undefined) return false;
  const writes = history.writes.filter((each) => each.topic === topic);
  const around = [
    writes.findLast(({ atMs }) => atMs < revoked.startMs),
    writes.find(({ atMs }) => atMs > revoked.endMs),
  ];
  if (around.some((write) => write?.side !== revoked.side)) return false;
  const other = otherSide(revoked.side);
  const copiedMs = allowed.find(({ side, endMs }) => side === other && endMs > revoked.startMs)?.endMs ?? revoked.endMs;
  return !unfencedSpans(history, other, topic).some(
    ({ startMs, endMs }) => startMs < copiedMs && endMs > revoked.startMs,
  );
}
