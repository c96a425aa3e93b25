import type { GhostJob, JobHistory, Takeover } from '../../ghost/job-history.ts';
import { MARKS } from '../../jobs/declarations.ts';

/** What a mixed seed with queues has met. */
export type QueueCoverage = Record<
  | 'jobsDone'
  | 'longJobsDone'
  | 'deadLetters'
  /** Jobs that an old worker could not read, and that another has done. */
  | 'jobsReadLater'
  | 'restores'
  | 'plannedFailovers'
  | 'forcedFailovers'
  /** Jobs that a cluster had to finish after these three. */
  | 'jobsTakenOver',
  number
>;

/** The least sums of 24 seeds. They are at most a third of the usual ones. */
export const QUEUE_SUMS_MIN: Readonly<QueueCoverage> = {
  jobsDone: 500,
  longJobsDone: 20,
  deadLetters: 50,
  jobsReadLater: 3,
  restores: 0.9,
  plannedFailovers: 0.5,
  forcedFailovers: 0.5,
  jobsTakenOver: 30,
};

export function emptyQueueCoverage(): QueueCoverage {
  return Object.fromEntries(Object.keys(QUEUE_SUMS_MIN).map((name) => [name, 0])) as QueueCoverage;
}

export function queueCoverageOf({ all, events }: JobHistory): QueueCoverage {
  const had = ({ attempts }: GhostJob, wanted: string): boolean => attempts.some(({ state }) => state === wanted);
  const done = all.filter((job) => had(job, 'done'));
  const takeovers = events.filter((event) => event.kind === 'takeover');
  const count = (wanted: Takeover['way']): number => takeovers.filter(({ way }) => way === wanted).length;
  return {
    jobsDone: done.length,
    longJobsDone: done.filter(({ value }) => value.includes(MARKS.long)).length,
    deadLetters: all.filter(({ hasLetter }) => hasLetter).length,
    jobsReadLater: done.filter((job) => had(job, 'unreadable')).length,
    restores: count('restore'),
    plannedFailovers: count('planned failover'),
    forcedFailovers: count('forced failover'),
    jobsTakenOver: takeovers.flatMap(({ due }) => due).length,
  };
}
