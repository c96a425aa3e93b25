import type { ConnectWorker, WorkerOptions } from './worker-options.ts';

/** Starts a worker. Resolves when it has joined its group and serves the REST API. */
export function startWorker(_options: WorkerOptions): Promise<ConnectWorker> {
  return Promise.reject(new Error('the worker is not implemented'));
}
