import { groupEvents } from '../../ghost/group-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/**
 * Event indexes of one commit: when it was sent, first known to be stored, and first known to be replaced by another
 * commit.
 */
interface Life {
  readonly sent: number;
  known: number;
  gone: number;
  isRejected: boolean;
}

const NEVER = Number.POSITIVE_INFINITY;

/** A stored commit: the event indexes at which it was sent and became known. */
interface Newest {
  readonly sent: number;
  readonly known: number;
}

/**
 * Treats each partition of a group as a register to which every commit writes a different value. A commit takes effect
 * between its sending and its response, or at any later moment if it was not answered. Every read must fit such an order.
 */
export const committedOffsetsLast: Invariant = {
  name: 'groups/committed-offsets-last',
  // Limits of the check: an offset above the end of the log is not detected, since members only commit what they have
  // read.
  sentence:
    'A fetched offset is that of the last accepted commit, or of a commit that may have been accepted after it. It is never that of a replaced or rejected commit.',
  create() {
    const check = violationReporter(committedOffsetsLast.name);
    const events = groupEvents();
    const lives = new Map<string, Life>();
    const places = new Map<string, string>();
    /** Maps `group partition` to the commits that are, or were, stored there. */
    const keptAt = new Map<string, Newest[]>();
    /** Maps `group partition` to the commit that was fetched last. */
    const readAt = new Map<string, { readonly commitId: string; readonly index: number }>();
    const know = (commitId: string, life: Life, index: number): void => {
      if (index >= life.known) return;
      life.known = index;
      const place = places.get(commitId) ?? '';
      const kept = keptAt.get(place) ?? [];
      keptAt.set(place, kept);
      // A commit that became known later adds information only if it was also sent later.
      if (life.sent > (kept.at(-1)?.sent ?? -1)) kept.push({ sent: life.sent, known: index });
    };
    return ({ ghost }) => {
      for (const [index, event] of events(ghost.groups)) {
        if (event.kind === 'commit') {
          lives.set(event.commitId, { sent: index, known: NEVER, gone: NEVER, isRejected: false });
          places.set(event.commitId, `${event.group} ${event.partition}`);
        } else if (event.kind === 'committed') {
          const life = lives.get(event.commitId);
          if (life === undefined) continue;
          if (event.outcome === 'kept') know(event.commitId, life, index);
          life.isRejected = event.outcome === 'refused';
        } else if (event.kind === 'fetched') {
          const place = `${event.group} ${event.partition}`;
          const newest = keptAt.get(place)?.findLast(({ known }) => known < event.asked);
          const life = lives.get(event.commitId);
          const what = `${place}: ${event.commitId || 'nothing'} is returned as committed`;
          check(
            newest === undefined || (life !== undefined && life.known >= newest.sent),
            () => `${what}, a later commit was accepted`,
          );
          if (life === undefined) continue;
          check(!life.isRejected, () => `${what}, which was rejected`);
          check(event.asked <= life.gone, () => `${what}, which was replaced before`);
          know(event.commitId, life, index);
          const last = readAt.get(place);
          if (last !== undefined && last.commitId !== event.commitId && last.index < event.asked) {
            const before = lives.get(last.commitId);
            if (before !== undefined) before.gone = Math.min(before.gone, index);
          }
          if (last === undefined || last.index < event.asked) readAt.set(place, { commitId: event.commitId, index });
        }
      }
    };
  },
};
