import type { JobEvent, JobHistory } from '../../ghost/job-history.ts';
import type { Observation } from '../../observation.ts';

/** Returns a checker that judges each event once. */
export function eachJobEvent(
  judge: (event: JobEvent, jobs: JobHistory, nowMs: number) => void,
): (observation: Observation) => void {
  let next = 0;
  return ({ ghost: { jobs }, nowMs }) => {
    for (let event = jobs.events[next]; event !== undefined; event = jobs.events[++next]) judge(event, jobs, nowMs);
  };
}
