import type { Alteration, GhostJob } from '../ghost/job-history.ts';
import { JOB_TOPIC } from '../job-plan.ts';
import { CLOCK_CHANGES_MS, ticksOf } from '../schedule-times.ts';
import { partitionsOfTopic } from '../world/topic-partitions.ts';
import type { World } from '../world/world.ts';

/** What a seed with jobs has met. */
export type JobCoverage = Record<
  | 'jobsDone'
  /** Jobs of ordered queues that were stored before the last delivery of an earlier job of their key. */
  | 'jobsHeld'
  /** Jobs that two leaders have delivered. */
  | 'jobsFailedOver'
  | 'kafkaDeliveries'
  | 'attemptsLost'
  | 'timeouts'
  | 'deadLetters'
  | 'duplicates'
  | 'cancelled'
  | 'runAtOnce'
  | 'ticks'
  | 'ticksMissed'
  /** Jobs for the moment at which daylight saving time begins or ends. */
  | 'ticksAtChange'
  /** Records that a replica has removed from between the others. */
  | 'recordsThinned'
  | 'evictions'
  | 'replicasMoved',
  number
>;

/** The least sums of 24 seeds. They are at most a third of the usual ones. */
export const JOB_SUMS_MIN: Readonly<JobCoverage> = {
  jobsDone: 1_000,
  jobsHeld: 400,
  jobsFailedOver: 10,
  kafkaDeliveries: 10,
  attemptsLost: 3,
  timeouts: 3,
  deadLetters: 20,
  duplicates: 100,
  cancelled: 20,
  runAtOnce: 20,
  ticks: 80,
  ticksMissed: 0.5,
  ticksAtChange: 3,
  recordsThinned: 50,
  evictions: 0.5,
  replicasMoved: 2,
};

const SEED_JOBS_MIN = 20;

export function emptyJobCoverage(): JobCoverage {
  return Object.fromEntries(Object.keys(JOB_SUMS_MIN).map((name) => [name, 0])) as JobCoverage;
}

/** A seed counts if handlers have done jobs, and a fault has struck the cluster or its network. */
export function isEnoughForJobs(world: World): boolean {
  return world.firstFaultMs < Infinity && jobCoverageOf(world).jobsDone >= SEED_JOBS_MIN;
}

export function jobCoverageOf(world: World): JobCoverage {
  const { ghost, coverage } = world;
  const { all, events, alterations, schedules } = ghost.jobs;
  const jobs = (counts: (job: GhostJob) => boolean): number => all.filter(counts).length;
  const states = all.flatMap(({ attempts }) => attempts.map(({ state }) => state));
  const changed = (action: Alteration['action']): number =>
    alterations.filter((each) => each.action === action && each.answer?.outcome === 'changed').length;
  const missed = schedules.flatMap(({ name, times, setMs }) => {
    const made = all.flatMap(({ tick }) => (tick?.schedule === name ? tick.ms : []));
    return ticksOf(times, { afterMs: setMs, throughMs: Math.max(...made) }).filter((ms) => !made.includes(ms));
  });
  const partitions = partitionsOfTopic(world, JOB_TOPIC).flatMap(({ key }) => ghost.partition(key) ?? []);
  return {
    jobsDone: jobs(({ attempts }) => attempts.some(({ state }) => state === 'done')),
    jobsHeld: jobs((job) => job.queue.isOrdered && job.key !== undefined && all.some((other) => holds(other, job))),
    jobsFailedOver: jobs(
      ({ deliveries }) => new Set(deliveries.flatMap(({ lock }) => lock?.leaderEpoch ?? [])).size > 1,
    ),
    kafkaDeliveries: all.flatMap(({ deliveries }) => deliveries).filter(({ lock }) => lock === undefined).length,
    attemptsLost: states.filter((state) => state === 'lost').length,
    timeouts: states.filter((state) => state === 'timed out').length,
    deadLetters: jobs(({ hasLetter }) => hasLetter),
    duplicates: events.filter((event) => event.kind === 'answered' && event.duplicate).length,
    cancelled: changed('cancel'),
    runAtOnce: changed('run'),
    ticks: jobs(({ tick }) => tick !== undefined),
    ticksMissed: missed.length,
    ticksAtChange: jobs(({ tick }) => tick !== undefined && CLOCK_CHANGES_MS.includes(tick.ms)),
    recordsThinned: partitions.reduce((sum, { thinned }) => sum + thinned.size, 0),
    evictions: ghost.tierCoverage.evictions,
    replicasMoved: coverage.reassignmentsEnded,
  };
}

/** Returns whether the later job had to wait for the first, if their queue is ordered. */
export function holds({ queue, key, offset, deliveries }: GhostJob, later: GhostJob): boolean {
  const isEarlier = queue === later.queue && key === later.key && offset < later.offset;
  return isEarlier && deliveries.some(({ step }) => step > later.step);
}
