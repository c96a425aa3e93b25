// Which steps lead to which, also through internal topics, and what follows from that for joins of a stream with a table.
import { GRACE_MS_DEFAULT } from '../task/progress.ts';
import type { TopicRef } from '../task/topic-ref.ts';
import type { Step } from './graph.ts';

/**
 * Whether each row of a table has the time of the one record that it comes from. A computed row has the largest time of
 * several, which does not say since when it holds.
 */
export function hasOwnTimes(steps: readonly Step[], table: Step): boolean {
  return stepsBefore(steps, table).every(({ kind, inputs, stores = [] }) =>
    inputs.length > 1 ? kind === 'merge' : stores.length === 0 || kind === 'materialize' || kind === 'toTable',
  );
}

/** Whether the records of a step have the keys that they have in their source. */
export function hasOwnKeys(steps: readonly Step[], last: Step): boolean {
  return stepsBefore(steps, last).every(({ kind }) => !['selectKey', 'map', 'flatMap', 'process'].includes(kind));
}

/** Returns a step, and all that lead to it. */
export function stepsBefore(steps: readonly Step[], last: Step): Step[] {
  const found = new Set([last]);
  for (const step of found) for (const other of steps) if (feeds(other, step)) found.add(other);
  return [...found];
}

/** Whether records of these sources reach a table through an internal topic. A source cannot wait for what it feeds. */
export function reachThroughTopic(steps: readonly Step[], sources: readonly TopicRef[], table: Step): boolean {
  return stepsBefore(steps, table).some(
    ({ sink, time }) => sink !== undefined && time?.sources.some((source) => sources.includes(source)),
  );
}

/** Returns the longest grace of the steps after this one; 0 without one. */
export function graceAfterMs(steps: readonly Step[], first: Step): number {
  const found = new Set([first]);
  for (const step of found) for (const other of steps) if (feeds(step, other)) found.add(other);
  return Math.max(...[...found].map(({ graceMs = 0 }) => graceMs));
}

/** Returns the sources that meet other records only through the history of a table, so that they cannot come too early. */
export function sourcesAhead(steps: readonly Step[]): Set<string> {
  // A processor sees the stream time of all sources of its task.
  const timed = connectedSteps(steps)
    .filter((group) => group.some(({ kind }) => kind === 'process'))
    .flat();
  const isAhead = (first: Step): boolean => {
    const found = new Set([first]);
    let isJoined = false;
    for (const step of found) {
      for (const next of steps.filter((other) => feeds(step, other))) {
        if (next.readsHistory && next.inputs[0] !== step) isJoined = true;
        else found.add(next);
      }
    }
    return isJoined && [...found].every((step) => step.inputs.length <= 1 && !timed.includes(step));
  };
  return new Set(
    steps.flatMap((step) => (step.source?.topic.isInternal === false && isAhead(step) ? step.source.topic.name : [])),
  );
}

/**
 * Returns how far these sources may get ahead of the other ones of their task; undefined if any lead can change a result.
 *
 * @param group the steps of the task
 */
export function passingLeadMs(group: readonly Step[], sources: ReadonlySet<string>): number | undefined {
  const reach = (isOwn: boolean, isBuffered: (step: Step) => boolean): Set<Step> => {
    const found = new Set(
      group.filter(({ source }) => source !== undefined && sources.has(source.topic.name) === isOwn),
    );
    for (const step of found)
      for (const next of group)
        if (next.inputs.slice(0, isBuffered(next) ? 1 : undefined).includes(step)) found.add(next);
    return found;
  };
  const others = reach(false, () => false);
  const staysApart = (isBuffered: (step: Step) => boolean): boolean =>
    [...reach(true, isBuffered)].every((step) => step.kind !== 'process' && !others.has(step));
  if (staysApart(({ needOrder }) => needOrder !== undefined)) return Number.POSITIVE_INFINITY;
  return staysApart(({ needOrder, readsHistory = false }) => needOrder !== undefined || readsHistory)
    ? GRACE_MS_DEFAULT
    : undefined;
}

/** Groups the steps that pass records to one another or share a store. */
export function connectedSteps(steps: readonly Step[]): Step[][] {
  let groups: Step[][] = [];
  for (const step of steps) {
    const isLinked = (other: Step): boolean =>
      step.inputs.includes(other) || (other.stores ?? []).some((store) => step.stores?.includes(store));
    const linked = groups.filter((group) => group.some(isLinked));
    groups = [...groups.filter((group) => !linked.includes(group)), [...linked.flat(), step]];
  }
  return groups;
}

function feeds(step: Step, next: Step): boolean {
  const { sink } = step;
  return next.inputs.includes(step) || (sink?.isInternal === true && sink.name === next.source?.topic.name);
}
