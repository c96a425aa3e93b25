import { loopEvents, type RecordContent } from '../../ghost/loop-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';

export const completeDeadLetters: Invariant = {
  name: 'loops/complete-dead-letters',
  // Limits of the check: checked on the healed cluster; a job that only fits when compressed counts as too large.
  sentence:
    'A job for which no handler has returned has a dead letter, and at most one more for each change of its leader. Each has the key, value and headers of the job, or says that they are missing if the job is too large for the dead-letter topic.',
  create() {
    const check = violationReporter(completeDeadLetters.name);
    const events = loopEvents();
    return ({ ghost }) => {
      for (const event of events(ghost.loops)) {
        if (event.kind !== 'worker-audit') continue;
        for (const input of event.inputs) {
          const { name, value, leaderChanges } = input;
          const letters = event.deadLetters.filter((letter) => letter.input === name);
          check(
            letters.length > 0 || event.results.includes(name),
            () => `job ${name} has no result and no dead letter`,
          );
          check(
            letters.length <= 1 + leaderChanges,
            () => `job ${name} has ${letters.length} dead letters after ${leaderChanges} changes of its leader`,
          );
          const isTooLarge = (value?.length ?? 0) > event.deadLetterBytesMax;
          for (const letter of letters) {
            const changed = isTooLarge && letter.isMarked ? [] : changedParts(input, letter);
            check(changed.length === 0, () => `a dead letter of job ${name} lacks its ${changed.join(', ')}`);
          }
        }
      }
    };
  },
};

function changedParts(record: RecordContent, copy: RecordContent): string[] {
  const parts = ['key', 'value', 'headers'] as const;
  return parts.filter((part) => JSON.stringify(record[part]) !== JSON.stringify(copy[part]));
}
