import {
  type Act,
  type Command,
  commandsOf,
  concerns,
  type History,
  hasReversed,
  isForced,
  otherSide,
  overlap,
  type Side,
  type Span,
} from '../history.ts';

/** Time in which a copier must fence an old source that it can reach. It includes a call that hangs from before. */
export const FENCE_MS = 15_000;

/** Returns the times in which a forced failover of the topic to this side may leave the other side writable. */
export function unfencedSpans(history: History, side: Side, topic: string): Span[] {
  return forcedTo(history, side, topic).map((each) => ({ startMs: each.startMs, endMs: fenceDueMs(history, each) }));
}

/**
 * Returns the forced failovers that may have lost what a program did in a topic: those that left its side before
 * `untilMs`, and had not yet fenced that side when the program acted.
 */
export function forcedAfter(history: History, { side, atMs }: Act, topic: string, untilMs = Infinity): Command[] {
  return forcedTo(history, otherSide(side), topic).filter(
    (each) => each.startMs <= untilMs && atMs <= fenceDueMs(history, each),
  );
}

function forcedTo(history: History, side: Side, topic: string): Command[] {
  return commandsOf(history, 'failover').filter(
    (each) => each.side === side && isForced(each) && concerns(each, topic) && !wasRefused(each),
  );
}

/** Whether the command has said that it changed nothing. */
export function wasRefused({ code, err }: Command): boolean {
  return code !== undefined && code !== 0 && /RESOURCE_NOT_FOUND|nothing was (failed over|changed)/.test(err);
}

/** The old source must be closed once a copier has had its time, or a failback has succeeded there. */
function fenceDueMs(history: History, forced: Command): number {
  const { cuts, copiers } = history;
  const byCopiers = copiers
    .filter(({ side }) => side === forced.side)
    .flatMap((copier) =>
      [0, ...cuts.map(({ endMs }) => endMs)]
        .map((healedMs) => Math.max(healedMs + 1, copier.startMs, forced.endMs))
        .map((startMs) => ({ startMs, endMs: startMs + FENCE_MS }))
        .filter((calm) => calm.endMs <= copier.endMs && !cuts.some((cut) => overlap(cut, calm))),
    );
  const byFailbacks = commandsOf(history, 'failback').filter(
    (each) => each.side === otherSide(forced.side) && hasReversed(each) && each.startMs > forced.endMs,
  );
  return Math.min(...[...byCopiers, ...byFailbacks].map(({ endMs }) => endMs));
}
