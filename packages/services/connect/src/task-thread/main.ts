/** Entry of the thread that runs one task. */
import { parentPort, workerData } from 'node:worker_threads';
import { present } from '@moldau/base';
import type { ThreadData } from '../tasks/messages.ts';
import { runTask } from '../tasks/run-task.ts';
import { WorkerLink } from '../tasks/worker-link.ts';

const data: ThreadData = workerData;
const link = new WorkerLink(present(parentPort, 'the port to the worker'), data);
await runTask(data.spec, link).then(
  () => link.end(undefined),
  (error: unknown) => link.end(link.traceOf(error)),
);
