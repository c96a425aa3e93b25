import { groupEvents } from '../../ghost/group-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { isOlder } from './generation-order.ts';
import { AssignedGenerations } from './told-generations.ts';

/** A generation that began but was never sent to a member may begin again after a failover: it was never replicated. */
export const generationsGrow: Invariant = {
  name: 'groups/generations-grow',
  sentence:
    'A member that asks for its assignment after any member learned of a newer generation does not get an assignment of an older one.',
  create() {
    const check = violationReporter(generationsGrow.name);
    const events = groupEvents();
    const generations = new AssignedGenerations();
    return ({ ghost }) => {
      for (const [index, event] of events(ghost.groups)) {
        if (event.kind === 'assigned') {
          const { group, memberId, generation, asked } = event;
          const known = generations.before(group, asked);
          check(
            !isOlder(generation, known),
            () => `${group}: ${memberId} gets generation ${generation}, but asked after ${known} was known`,
          );
        }
        generations.note(index, event);
      }
    };
  },
};
