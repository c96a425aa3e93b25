import { loopEvents } from '../../ghost/loop-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { countsOf } from './counts.ts';

export const atLeastOneResult: Invariant = {
  name: 'loops/at-least-one-result',
  // Limits of the check: checked on the healed cluster.
  sentence: 'In a run with at-least-once, a handler has returned for each input that the group has committed.',
  create() {
    const check = violationReporter(atLeastOneResult.name);
    const events = loopEvents();
    return ({ ghost }) => {
      for (const event of events(ghost.loops)) {
        if (event.kind !== 'group-audit' || event.delivery !== 'at-least-once') continue;
        const count = countsOf(event.results);
        for (const { name } of event.inputs) check(count(name) > 0, () => `input ${name} has no result`);
      }
    };
  },
};
