import {
  commandsOf,
  type History,
  includes,
  otherSide,
  type Right,
  SIDES,
  type Side,
  type Span,
  writeText,
} from '../history.ts';
import { unfencedSpans } from './forced.ts';

/** A right that was revoked on the side in use holds on no side that accepts records later, and in the end on neither. */
export function* revokedStaysRevoked(history: History): Generator<string> {
  const copied = history.passwords.filter((each) => !precedesMirror(history, each));
  for (const right of [...history.rights, ...copied].filter((each) => isBinding(history, each))) {
    const { user, topic, revoked } = right;
    const write = history.writes
      .filter(
        (each) => each.topic === topic && each.atMs > (revoked?.endMs ?? 0) && allows(right, each.side, each.atMs),
      )
      .find(({ side, atMs }) => !unfencedSpans(history, otherSide(side), topic).some((span) => includes(span, atMs)));
    if (write !== undefined) yield `${user} has a revoked right at the time of ${writeText(write)}`;
    if (history.ending?.standby === undefined) continue;
    for (const side of SIDES)
      if (allows(right, side, Infinity)) yield `${user} has a revoked right in ${side} in the end`;
  }
}

/** A mirror leaves alone the users that its target had before it, as after the deletion of an earlier mirror. */
function precedesMirror(history: History, password: Right): boolean {
  return commandsOf(history, 'create').some(({ side, code, startMs }) => code === 0 && allows(password, side, startMs));
}

export function allows({ allowed }: Right, side: Side, atMs: number): boolean {
  return allowed.some((span) => span.side === side && includes(span, atMs));
}

/** Whether the side has accepted the last record of the topic before a change, and the first one after it. */
export function wasInUse(history: History, topic: string, { side, startMs, endMs }: Span & { side: Side }): boolean {
  const writes = history.writes.filter((each) => each.topic === topic);
  const around = [writes.findLast(({ atMs }) => atMs < startMs), writes.find(({ atMs }) => atMs > endMs)];
  return around.every((write) => write?.side === side);
}

/** Whether the side was in use before and after the revocation, and no forced failover came before that was copied. */
export function isBinding(history: History, { topic, allowed, revoked }: Right): boolean {
  if (revoked === undefined || !wasInUse(history, topic, revoked)) return false;
  const other = otherSide(revoked.side);
  const copiedMs = allowed.find(({ side, endMs }) => side === other && endMs > revoked.startMs)?.endMs ?? revoked.endMs;
  return !unfencedSpans(history, other, topic).some(
    ({ startMs, endMs }) => startMs < copiedMs && endMs > revoked.startMs,
  );
}
