import { type Ports, randomInteger } from '@moldau/base';
import { type Client, MoldauError, type QueueJob } from '@moldau/client';
import type { SimRandom } from '@moldau/sim-host';
import type { Attempt } from '../ghost/job-history.ts';
import { clientMachine, expectMoldauError, sleep } from '../workloads/client-machine.ts';
import type { Machine } from '../world/machine.ts';
import { type JobContext, setSchedule } from './declarations.ts';
import { QUEUE_CODES } from './sender.ts';

const CONCURRENCY_MAX = 6;
const WORK_MS_MAX = 20;
/** Slow handlers outlast a timeout, and some the renewal of their lock. */
const SLOW = { share: 0.04, msMax: 1_200 };

/** Creates an instance of the application: it has a worker for each queue, and sets the schedules at each start. */
export function workerMachine(context: JobContext, host: string): Machine<Client> {
  const { world, plan, queues } = context;
  const random = world.random.fork(`workload ${host}`);
  const fail = (error: unknown): void => world.fail(error);
  return clientMachine(world, host, (client, ports) => {
    for (const queue of queues) {
      const concurrency = randomInteger(random, 1, CONCURRENCY_MAX);
      const own = { queue: queue.name, ports, random };
      client.worker(queue, { concurrency }, (job) => handle(context, own, job)).closed.catch(fail);
    }
    for (const schedule of plan.schedules.filter(({ isRemoved }) => !isRemoved))
      setSchedule(context, client, schedule)
        .catch((error: unknown) => expectMoldauError(world, error, [...QUEUE_CODES, 'CLOSED']))
        .catch(fail);
  });
}

/** After an abort it returns with its work undone. The worker must not take that for a success. */
async function handle(
  { world, plan, loading }: JobContext,
  { queue, ports, random }: { readonly queue: string; readonly ports: Ports; readonly random: SimRandom },
  job: QueueJob<string, string>,
): Promise<void> {
  const { partition, value, signal } = job;
  const id = job.id.startsWith('@') ? undefined : job.id;
  const got = { partition, offset: Number(job.offset), key: job.key ?? undefined, value, id };
  if (world.ghost.jobs.at(queue, got)?.deliveries.every(({ count }) => count !== job.attempt))
    world.fail(new Error(`the checkers have missed delivery ${job.attempt} of ${queue} ${job.id}`));
  const attempt = world.ghost.jobs.started(queue, got, job.attempt);
  await sleep(ports, random.between(0, loading && random.chance(SLOW.share) ? SLOW.msMax : WORK_MS_MAX));
  if (signal.aborted) attempt.state = stateAfter(signal.reason);
  else attempt.state = random.chance(plan.failingShare) ? 'failed' : 'done';
  if (attempt.state === 'failed') throw new Error('the handler fails');
}

function stateAfter(reason: unknown): Attempt['state'] {
  return reason instanceof MoldauError && reason.code === 'TIMED_OUT' ? 'timed out' : 'lost';
}
