import { groupEvents } from '../../ghost/group-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { isOlder } from './generation-order.ts';

export const memberEpochsGrow: Invariant = {
  name: 'groups/member-epochs-grow',
  sentence:
    'The epoch of a member with server-side assignment, or of a share group, never decreases, also if the member joins again.',
  create() {
    const check = violationReporter(memberEpochsGrow.name);
    const events = groupEvents();
    const epochs = new Map<string, number>();
    return ({ ghost }) => {
      for (const [, event] of events(ghost.groups)) {
        if (event.kind !== 'owns') continue;
        const { group, memberId, epoch } = event;
        const name = `${group} ${memberId}`;
        const before = epochs.get(name) ?? 0;
        check(!isOlder(epoch, before), () => `${group}: ${memberId} goes from epoch ${before} to ${epoch}`);
        epochs.set(name, epoch);
      }
    };
  },
};
