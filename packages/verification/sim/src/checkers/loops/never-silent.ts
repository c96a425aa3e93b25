import { loopEvents } from '../../ghost/loop-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';

export const neverSilent: Invariant = {
  name: 'loops/never-silent',
  // Limits of the check: of several workers, only the one that is left for the last jobs is judged.
  sentence:
    'A loop, run or worker ends without an error only when its program tells it to. On the healed cluster each consumer is a member of its group, the group finishes all inputs, and each loop ends when it is told to.',
  create() {
    const check = violationReporter(neverSilent.name);
    const events = loopEvents();
    return ({ ghost }) => {
      for (const event of events(ghost.loops)) {
        if (event.kind === 'returned') check(event.isAsked, () => `the loop of ${event.host} ends without an error`);
        else if (event.kind === 'standing') check(false, () => `the loops stand still: ${event.what}`);
      }
    };
  },
};
