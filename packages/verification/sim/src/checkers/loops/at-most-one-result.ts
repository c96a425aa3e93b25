import { loopEvents } from '../../ghost/loop-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { countsOf } from './counts.ts';

export const atMostOneResult: Invariant = {
  name: 'loops/at-most-one-result',
  // Limits of the check: skipped inputs are counted for the whole seed, not for each interruption.
  sentence:
    'In a run with at-most-once, no input reaches a handler twice. Each end of a process, failed run or loss of partitions skips at most as many inputs as the concurrency.',
  create() {
    const check = violationReporter(atMostOneResult.name);
    const events = loopEvents();
    return ({ ghost }) => {
      for (const event of events(ghost.loops)) {
        if (event.kind !== 'group-audit' || event.delivery !== 'at-most-once') continue;
        const count = countsOf(event.results);
        const names = event.inputs.map(({ name }) => name);
        for (const name of names) check(count(name) <= 1, () => `input ${name} is handled ${count(name)} times`);
        const skipped = names.filter((name) => count(name) === 0);
        check(
          skipped.length <= event.interruptedMax,
          () => `inputs ${skipped.join()} are skipped, but at most ${event.interruptedMax} were interrupted`,
        );
      }
    };
  },
};
