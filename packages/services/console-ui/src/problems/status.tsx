import { statusOf } from './problem-words.ts';
import { usePollOfProblems, useProblems } from './use-problems.ts';

/** The indicator on every page that says whether something is wrong. Screen readers announce its changes. */
export function Status() {
  usePollOfProblems();
  const { tone, text } = statusOf(useProblems());
  return (
    <a class={`health ${tone}`} href="#/" aria-live="polite">
      {text}
    </a>
  );
}
