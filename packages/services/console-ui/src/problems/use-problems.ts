import type { Problem, ProblemList, ProblemSubject } from '@moldau/gateway';
import { useLayoutEffect } from 'preact/hooks';
import { CLUSTER } from '../api/request.ts';
import { type Load, useGet } from '../api/use-load.ts';
import { Store, useStore } from '../state/store.ts';

const PROBLEMS_POLL_MS = 3_000;
const NOT_LOADED = { data: undefined, error: undefined };
const latest = new Store<Load<ProblemList>>(NOT_LOADED);

/** Polls the problems for all pages. The shell calls it while a user is signed in. */
export function usePollOfProblems(): void {
  const load = useGet<ProblemList>(`${CLUSTER}/problems`, PROBLEMS_POLL_MS);
  useLayoutEffect(() => latest.set(load), [load.data, load.error, load.oldAtMs]);
  useLayoutEffect(() => () => latest.set(NOT_LOADED), []);
}

/** Returns the cluster's problems from the poll that all pages share. */
export function useProblems(): Load<ProblemList> {
  return useStore(latest);
}

/** Returns the problems that are about the subject or affect it, the most severe first. */
export function problemsAbout(list: ProblemList | undefined, { kind, name }: ProblemSubject): Problem[] {
  return (list?.data ?? []).filter(
    ({ subject, affected, topics, node_ids }) =>
      [subject, ...affected].some((each) => each?.kind === kind && each.name === name) ||
      (kind === 'topic' && topics.some(({ topic_name }) => topic_name === name)) ||
      (kind === 'broker' && node_ids.includes(Number(name))),
  );
}
