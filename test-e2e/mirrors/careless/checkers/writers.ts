import {
  type Command,
  commandsOf,
  commandText,
  concerns,
  type History,
  hasGot,
  holds,
  includes,
  isAlwaysMirrored,
  isForced,
  otherSide,
  type Write,
  writeText,
} from '../history.ts';
import { unfencedSpans, wasRefused } from './forced.ts';

/**
 * A side accepts a record only if it has got all that the other side has acknowledged in this topic. Two writable sides
 * break that, and so does a planned failover that leaves records behind.
 */
export function* oneWriter(history: History): Generator<string> {
  for (const { text, followsForce } of splits(history)) if (!followsForce) yield text;
}

/** The same after a forced failover, which excuses the old source until its fence is due. */
export function* fencedAfterForce(history: History): Generator<string> {
  for (const { text, followsForce } of splits(history)) if (followsForce) yield text;
}

function* splits(history: History): Generator<{ text: string; followsForce: boolean }> {
  const acknowledged = history.writes.filter(({ isAcknowledged }) => isAcknowledged);
  for (const write of acknowledged) {
    const { side, topic, atMs } = write;
    const other = otherSide(side);
    const lacked = acknowledged.findLast(
      (each) => each.side === other && each.topic === topic && holds(other, each, atMs) && !hasGot(side, each, atMs),
    );
    if (lacked === undefined) continue;
    const [here, there] = [unfencedSpans(history, side, topic), unfencedSpans(history, other, topic)];
    if (here.some(({ startMs, endMs }) => startMs <= atMs && lacked.atMs <= endMs)) continue;
    if (there.some((span) => includes(span, atMs))) continue;
    yield {
      text: `${writeText(write)} was accepted without ${writeText(lacked)}`,
      followsForce: [...here, ...there].some(({ startMs }) => startMs <= atMs),
    };
  }
}

/** After a planned failover has ended with 0, its source accepts no record, also in a topic that is created later. */
export function* sourceStaysClosed(history: History): Generator<string> {
  for (const failover of commandsOf(history, 'failover').filter((each) => each.code === 0 && !isForced(each))) {
    const late = history.writes
      .filter(({ side, atMs, isAcknowledged }) => isAcknowledged && side !== failover.side && atMs > failover.endMs)
      .filter(({ topic }) => isAlwaysMirrored(topic) && concerns(failover, topic))
      .find((write) => !mayHaveMovedBack(history, failover, write));
    if (late !== undefined) yield `${writeText(late)} was accepted after ${commandText(failover)}`;
  }
}

/** Copiers finish a failover whose command has not, so that can take effect later, but only once. */
function mayHaveMovedBack(history: History, failover: Command, { side, topic, atMs }: Write): boolean {
  const lastMs =
    history.writes.findLast((each) => each.side === side && each.topic === topic && each.atMs < failover.startMs)
      ?.atMs ?? 0;
  return commandsOf(history, 'failover')
    .filter((back) => back.side === side && back.startMs < atMs && concerns(back, topic) && !wasRefused(back))
    .some((back) => back.endMs > failover.startMs || (back.code !== 0 && back.startMs > lastMs));
}
