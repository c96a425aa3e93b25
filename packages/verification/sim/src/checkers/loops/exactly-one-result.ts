import { loopEvents } from '../../ghost/loop-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { countsOf } from './counts.ts';

export const exactlyOneResult: Invariant = {
  name: 'loops/exactly-one-result',
  // Limits of the check: checked on the healed cluster; the order of results is not checked.
  sentence:
    'With commitOffsets in a transaction, and in a run with exactly-once, a reader with read_committed gets exactly one result for each input.',
  create() {
    const check = violationReporter(exactlyOneResult.name);
    const events = loopEvents();
    return ({ ghost }) => {
      for (const event of events(ghost.loops)) {
        if (event.kind !== 'group-audit' || event.delivery !== 'exactly-once') continue;
        const count = countsOf(event.results);
        for (const { name } of event.inputs) check(count(name) === 1, () => `input ${name} has ${count(name)} results`);
      }
    };
  },
};
