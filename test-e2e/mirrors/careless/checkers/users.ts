import { type History, includes, type Password, writeText } from '../history.ts';
import { forcedAfter, unfencedSpans } from './forced.ts';
import { allows, wasInUse } from './rights.ts';

/** Time in which each broker of a side learns of a change. */
export const SPREAD_MS = 1_000;

/**
 * A password that was set on the side in use holds on each side that accepts records later, until somebody revokes it.
 * `revokedStaysRevoked` checks the time after that.
 */
export function* passwordsStay(history: History): Generator<string> {
  for (const password of history.passwords) {
    const write = writesUnder(history, password).find(({ side, atMs }) => !allows(password, side, atMs));
    if (write !== undefined) yield `${password.user} cannot log in at the time of ${writeText(write)}`;
  }
}

/** Returns the records that were accepted while the password had to hold. A forced failover may end that time. */
export function writesUnder(history: History, { topic, granted, doubtedMs = Infinity }: Password): History['writes'] {
  if (granted === undefined || !wasInUse(history, topic, granted)) return [];
  const forced = forcedAfter(history, { side: granted.side, atMs: granted.startMs }, topic);
  const endMs = Math.min(doubtedMs, ...forced.map(({ startMs }) => startMs));
  // An old source that is not fenced yet gets no new passwords.
  const unfenced = unfencedSpans(history, granted.side, topic).filter(({ startMs }) => startMs < granted.startMs);
  return history.writes
    .filter((each) => each.topic === topic && each.atMs > granted.endMs + SPREAD_MS && each.atMs < endMs)
    .filter(({ side, atMs }) => side === granted.side || !unfenced.some((span) => includes(span, atMs)));
}
