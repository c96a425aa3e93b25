import { setFlagsFromString } from 'node:v8';
import { Worker, type WorkerOptions } from 'node:worker_threads';

/**
 * Starts a thread whose heap has its own limit. Node would replace that limit with the one of `--max-old-space-size` or its
 * percentage, if the process has such an option. V8 reads the option only when it makes a heap, so the main thread keeps its limit.
 */
export function limitedThread(
  file: string | URL,
  options: WorkerOptions & Required<Pick<WorkerOptions, 'resourceLimits'>>,
): Worker {
  setFlagsFromString('--max-old-space-size=0');
  return new Worker(file, options);
}
