import { groupEvents } from '../../ghost/group-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';

interface Kept {
  readonly memberId: string;
  readonly offset: number;
  /** Index of the event that confirmed it. */
  readonly known: number;
}

export const offsetsMoveForward: Invariant = {
  name: 'groups/offsets-move-forward',
  sentence:
    'With server-side assignment, a member never moves a committed offset back behind the one that another member has committed before.',
  create() {
    const check = violationReporter(offsetsMoveForward.name);
    const events = groupEvents();
    const members = new Set<string>();
    const sent = new Map<string, { readonly place: string; readonly index: number } & Omit<Kept, 'known'>>();
    /** Maps `group partition` to the commit with the highest offset. */
    const highest = new Map<string, Kept>();
    return ({ ghost }) => {
      for (const [index, event] of events(ghost.groups)) {
        if (event.kind === 'owns') members.add(`${event.group} ${event.memberId}`);
        else if (event.kind === 'commit' && members.has(`${event.group} ${event.memberId}`)) {
          const { group, partition, memberId, offset } = event;
          sent.set(event.commitId, { place: `${group} ${partition}`, index, memberId, offset });
        } else if (event.kind === 'fetched') {
          // A member may go back behind its own commit, and the next owner continues there.
          const commit = sent.get(event.commitId);
          const before = commit && highest.get(commit.place);
          if (commit !== undefined && before?.memberId === commit.memberId && commit.offset < before.offset)
            highest.set(commit.place, { ...before, offset: commit.offset });
        } else if (event.kind === 'committed') {
          const commit = sent.get(event.commitId);
          if (commit === undefined || event.outcome !== 'kept') continue;
          const { place, memberId, offset } = commit;
          const before = highest.get(place);
          const isBack =
            before !== undefined &&
            before.memberId !== memberId &&
            before.known < commit.index &&
            before.offset > offset;
          check(
            !isBack,
            () => `${place}: ${memberId} commits ${offset} after ${before?.offset} of ${before?.memberId}`,
          );
          if (before === undefined || offset >= before.offset) highest.set(place, { memberId, offset, known: index });
        }
      }
    };
  },
};
