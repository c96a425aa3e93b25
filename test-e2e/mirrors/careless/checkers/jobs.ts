import { deliveryText, type History, overlap } from '../history.ts';
import { repeats } from './groups.ts';

/** Time before and after a fault in which the acknowledgement of a job may be lost, without any mirror. */
export const UNSURE_MS = 2_000;

/** A planned failover waits for running jobs, so it makes none run twice. */
export function* finishedJobsStayFinished(history: History): Generator<string> {
  const faults = [...history.cuts, ...history.programKills.map((atMs) => ({ startMs: atMs, endMs: atMs }))];
  for (const [done, again] of repeats(history, history.jobRuns)) {
    const unsure = { startMs: done.atMs - UNSURE_MS, endMs: (done.doneMs ?? Infinity) + UNSURE_MS };
    if (!faults.some((fault) => overlap(fault, unsure)))
      yield `${deliveryText(again)} runs again after the end of ${deliveryText(done)}`;
  }
}

/** Each job that the source has in the end is finished, also after a forced failover. */
export function* noJobIsLost({ audit, jobRuns }: History): Generator<string> {
  const finished = new Set(jobRuns.flatMap(({ value, doneMs }) => (doneMs === undefined ? [] : value)));
  for (const value of audit?.jobs ?? []) if (!finished.has(value)) yield `the job ${value} is never finished`;
}
