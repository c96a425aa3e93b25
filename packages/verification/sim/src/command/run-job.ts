// biome-ignore lint/style/noRestrictedImports: measures how long a seed takes on this machine
import { performance } from 'node:perf_hooks';
// biome-ignore lint/style/noRestrictedImports: only the process reports unhandled rejections
import process from 'node:process';
// biome-ignore lint/style/noRestrictedImports: the process reports them in a real pass of the event loop
import { setImmediate } from 'node:timers/promises';
import { runRequests } from '../requests/run-requests.ts';
import { runSeed } from '../run-seed.ts';
import { type Job, type JobResult, optionsOf } from './job.ts';
import { assertPlanted } from './plant.ts';
import type { RequestsJob, RequestsJobResult } from './requests.ts';

/** An unhandled promise rejection. In production it ends the process. */
class UnhandledRejection extends Error {
  override readonly name = 'UnhandledRejection';
}

/** Runs a seed in this process, which must have the planted bug of the job. */
export async function runJob(job: Job): Promise<JobResult> {
  const { planted } = job;
  assertPlanted(planted);
  const timed = await measureRun((onStart) =>
    runSeed(optionsOf(job), {
      hasPlantedBug: planted !== undefined,
      onWorld: (world) => onStart((error) => world.fail(error)),
      beforeVerdict: () => setImmediate(),
    }),
  );
  return { job, ...timed };
}

export async function runRequestsJob(job: RequestsJob): Promise<RequestsJobResult> {
  return { job, ...(await measureRun((onStart) => runRequests({ ...job, onStart }))) };
}

/** Measures a run. An unhandled rejection goes to the function that the run has passed to `onStart`. */
async function measureRun<Result>(
  run: (onStart: (fail: (error: Error) => void) => void) => Promise<Result>,
): Promise<{ readonly result: Result; readonly durationMs: number }> {
  const startedMs = performance.now();
  let failRun: ((error: Error) => void) | undefined;
  const onRejection = (reason: unknown): void => {
    const text = reason instanceof Error ? reason.message : String(reason);
    failRun?.(new UnhandledRejection(text, { cause: reason }));
  };
  process.on('unhandledRejection', onRejection);
  try {
    const result = await run((fail) => {
      failRun = fail;
    });
    return { result, durationMs: performance.now() - startedMs };
  } finally {
    process.off('unhandledRejection', onRejection);
  }
}
