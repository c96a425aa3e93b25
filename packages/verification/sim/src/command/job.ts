import { emptyCoverage } from '../coverage.ts';
import { jobOptions, withQueues } from '../job-plan.ts';
import { lastingOptions } from '../lasting-plan.ts';
import { type Mix, mixedOptions } from '../mixed/mix.ts';
import { drawOptions, type FaultKind, type SimOptions } from '../options.ts';
import type { SeedResult } from '../run-seed.ts';
import { withUnits } from '../units.ts';

/** One seed to run, with everything that determines its run. */
export interface Job {
  readonly seed: number;
  readonly only: readonly FaultKind[] | undefined;
  readonly planted: string | undefined;
  readonly isTiered?: boolean;
  readonly isMixed?: boolean;
  readonly hasUnits?: boolean;
  /** Whether the seed runs declared queues. */
  readonly hasJobs?: boolean;
  /** Whether faults stay while a healthy core must work. */
  readonly isLasting?: boolean;
  /** Of a mixed seed, instead of the features and actions that it draws. */
  readonly mix?: Mix | undefined;
}

export interface JobResult {
  readonly job: Job;
  readonly result: SeedResult;
  readonly durationMs: number;
}

export function optionsOf({ seed, only, isTiered, isMixed, hasUnits, hasJobs, isLasting, mix }: Job): SimOptions {
  if (isLasting) return lastingOptions(seed, only);
  if (hasJobs) return jobOptions(seed, only);
  if (isMixed) return withQueues(mixedOptions(seed, only, mix));
  const options = drawOptions(seed, only, isTiered);
  return hasUnits ? withUnits(options) : options;
}

/** Returns the command that repeats this job. */
export function replayCommand({
  seed,
  only,
  planted,
  isTiered,
  isMixed,
  hasUnits,
  hasJobs,
  isLasting,
  mix,
}: Job): string {
  const kind = isMixed ? ` --mixed${mix === undefined ? '' : ` --with ${mix.join(',')}`}` : isTiered ? ' --tiered' : '';
  const restricted = only === undefined ? '' : ` --only ${only.join(',')}`;
  const bug = planted === undefined ? '' : ` --planted ${planted}`;
  return `npm run sim -- --seed ${seed}${kind}${hasUnits ? ' --units' : ''}${hasJobs ? ' --jobs' : ''}${isLasting ? ' --lasting' : ''}${restricted}${bug}`;
}

/** Result of a job without a verdict. Its observations are lost with its process. */
export function brokenResult(job: Job, why: string): JobResult {
  const message = `seed ${job.seed} has no verdict: ${why}`;
  return {
    job,
    durationMs: 0,
    result: {
      seed: job.seed,
      failure: { check: 'no-verdict', message, stack: message, lastEvents: [] },
      coverage: emptyCoverage(),
      struck: [],
      isThin: true,
      traceHash: 0,
      eventCount: 0,
      virtualMs: 0,
      partitions: { all: 0, exempt: 0, exemptOnce: 0 },
      events: [],
    },
  };
}
