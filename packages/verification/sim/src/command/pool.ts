// biome-ignore lint/style/noRestrictedImports: seeds run in processes of their own, one for each core
import { type ChildProcess, fork } from 'node:child_process';
// biome-ignore lint/style/noRestrictedImports: as above
import { availableParallelism, getPriority } from 'node:os';
// biome-ignore lint/style/noRestrictedImports: the real clock ends a seed that makes no progress
import { clearTimeout, setTimeout } from 'node:timers';
import { brokenResult, type Job, type JobResult } from './job.ts';
import { plantOption } from './plant.ts';

/** A seed takes seconds, or minutes on a very busy machine. After this time it is taken for an endless loop. */
const JOB_MS_MAX = 600_000;
/** With a low priority, as in the second tier, a seed may have to wait for all other tests. */
const YIELDING_JOB_MS_MAX = 7_200_000;

export interface PoolOptions<Result = JobResult> {
  readonly onResult: (result: Result) => void;
  readonly isDone?: () => boolean;
  /** The bug to plant in the processes. */
  readonly planted?: string | undefined;
  /** Number of processes. Default: one per core. */
  readonly workers?: number | undefined;
  /** Limit of real time for one job, in ms. */
  readonly jobMsMax?: number;
}

/** Returns the result of a job that has none of its own. */
type Broken<Work, Result> = (job: Work, why: string) => Result;

/** Runs seeds of the world; see {@link runPool}. */
export function runJobs(entry: string, jobs: Iterator<Job>, options: PoolOptions): Promise<void> {
  return runPool(entry, jobs, options, brokenResult);
}

/**
 * Runs jobs in parallel until there are none left or `isDone` returns true. A job fails if its process exits or exceeds
 * the time limit; the next job then gets a new process.
 */
export function runPool<Work extends object, Result>(
  entry: string,
  jobs: Iterator<Work>,
  options: PoolOptions<Result>,
  broken: Broken<Work, Result>,
): Promise<void> {
  const count = options.workers ?? availableParallelism();
  const isDone = options.isDone ?? (() => false);
  const take = (): Work | undefined => {
    const next = isDone() ? undefined : jobs.next();
    return next === undefined || next.done ? undefined : next.value;
  };
  const lines = Array.from({ length: count }, () => runLine(entry, take, options, broken));
  return Promise.all(lines).then(() => undefined);
}

/** Runs one job after another, in the same process as long as it lives. */
async function runLine<Work extends object, Result>(
  entry: string,
  take: () => Work | undefined,
  options: PoolOptions<Result>,
  broken: Broken<Work, Result>,
): Promise<void> {
  let worker: ChildProcess | undefined;
  for (let job = take(); job !== undefined; job = take()) {
    worker ??= fork(
      entry,
      ['--worker'],
      options.planted === undefined ? {} : { execArgv: [plantOption(options.planted)] },
    );
    const { jobMsMax = getPriority() > 0 ? YIELDING_JOB_MS_MAX : JOB_MS_MAX } = options;
    const result = await runIn(worker, job, jobMsMax, broken);
    if (!worker.connected) worker = undefined;
    options.onResult(result);
  }
  worker?.disconnect();
}

/** Resolves with the job's result. If there is none, resolves with a failure that says why, and the worker is gone. */
function runIn<Work extends object, Result>(
  worker: ChildProcess,
  job: Work,
  jobMsMax: number,
  resultOf: Broken<Work, Result>,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    const settle = (act: () => void): void => {
      clearTimeout(timer);
      worker.removeAllListeners();
      act();
    };
    const broken = (why: string): void =>
      settle(() => {
        worker.kill('SIGKILL');
        if (worker.connected) worker.disconnect();
        resolve(resultOf(job, why));
      });
    const timer = setTimeout(() => broken(`it did not end within ${jobMsMax / 1000} s of real time`), jobMsMax);
    worker.on('message', (result: Result) => settle(() => resolve(result)));
    worker.on('error', (error) => settle(() => reject(error)));
    worker.on('exit', (code, signal) => broken(`its process ended with ${signal ?? `code ${code}`}`));
    worker.send(job);
  });
}
