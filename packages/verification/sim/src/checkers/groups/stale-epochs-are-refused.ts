import { groupEvents } from '../../ghost/group-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { isOlder } from './generation-order.ts';

export const staleEpochsAreRejected: Invariant = {
  name: 'groups/stale-epochs-are-refused',
  sentence:
    'The coordinator accepts a commit of a member with server-side assignment only from the newest epoch that the member knew when the commit was sent.',
  create() {
    const check = violationReporter(staleEpochsAreRejected.name);
    const events = groupEvents();
    const epochs = new Map<string, number>();
    /** Commits with an old epoch that are not answered yet. */
    const stale = new Map<string, string>();
    return ({ ghost }) => {
      for (const [, event] of events(ghost.groups)) {
        if (event.kind === 'owns') epochs.set(`${event.group} ${event.memberId}`, event.epoch);
        else if (event.kind === 'commit') {
          const { group, memberId, generation, commitId } = event;
          const newest = epochs.get(`${group} ${memberId}`);
          if (newest !== undefined && isOlder(generation, newest))
            stale.set(commitId, `${group}: a commit of ${memberId} in epoch ${generation} is accepted, not ${newest}`);
        } else if (event.kind === 'committed') {
          const what = stale.get(event.commitId);
          stale.delete(event.commitId);
          check(what === undefined || event.outcome !== 'kept', () => what ?? '');
        }
      }
    };
  },
};
