import type { ProblemSubject } from '@moldau/gateway';
import { labelOf, toneOf } from './problem-words.ts';
import { Problems } from './problems.tsx';
import { problemsAbout, useProblems } from './use-problems.ts';

/** Shows the problems of one subject, such as a topic or a group, at the top of its page; nothing if it has none. */
export function ProblemsOf(subject: ProblemSubject) {
  const { data } = useProblems();
  const problems = problemsAbout(data, subject);
  return data === undefined ? null : <Problems problems={problems} nowMs={data.time_ms} />;
}

/** A badge with the worst problem of one subject, such as a topic or a group, for its row in a list. */
export function ProblemBadge(subject: ProblemSubject) {
  const [worst] = problemsAbout(useProblems().data, subject);
  return worst === undefined ? null : <span class={`badge problem-badge ${toneOf(worst)}`}>{labelOf(worst)}</span>;
}
