import { type Ports, randomInteger } from '@moldau/base';
import { type Client, MoldauError, type QueueJob } from '@moldau/client';
import type { SimRandom } from '@moldau/sim-host';
import { type Attempt, isDefaultId, lastingName } from '../ghost/job-history.ts';
import { clientMachine, expectMoldauError, sleep } from '../workloads/client-machine.ts';
import type { Machine } from '../world/machine.ts';
import { declarationsOf, type JobContext, MARKS, setSchedule } from './declarations.ts';
import { QUEUE_CODES } from './sender.ts';

const CONCURRENCY_MAX = 6;
const WORK_MS_MAX = 20;
/** Slow handlers outlast a timeout, and some the renewal of their lock. */
const SLOW = { share: 0.04, msMax: 1_200 };
/** Longer than a lock. */
export const LONG_MS = 2_300;

/** Creates an instance of the application: it has a worker for each queue, and sets the schedules at each start. */
export function workerMachine(context: JobContext, host: string): Machine<Client> {
  const { world, plan } = context;
  const random = world.random.fork(`workload ${host}`);
  const fail = (error: unknown): void => world.fail(error);
  const machine = clientMachine(world, host, (client, ports, life) => {
    const declarations = declarationsOf(context, host);
    const isUp = (): boolean => machine.running && machine.lifeNumber === life && !machine.stopping;
    for (const queue of declarations.queues) {
      const concurrency = randomInteger(random, 1, CONCURRENCY_MAX);
      const own = { queue: queue.name, ports, random };
      let [running, roomMs] = [0, world.nowMs];
      const worker = client.worker(queue, { concurrency }, (job) => {
        running++;
        if (isLong(context, job)) context.onLongJob?.({ host, queue: queue.name });
        return handle(context, own, job).finally(() => {
          if (running-- === concurrency) roomMs = world.nowMs;
        });
      });
      worker.closed.catch(fail);
      const roomSinceMs = (): number => (isUp() && running < concurrency ? roomMs : Infinity);
      world.ghost.jobs.workers.push({ name: host, queue: queue.name, roomSinceMs });
    }
    for (const schedule of plan.schedules.filter(({ isRemoved }) => !isRemoved))
      setSchedule(declarations, client, schedule)
        .catch((error: unknown) => expectMoldauError(world, error, [...QUEUE_CODES, 'CLOSED']))
        .catch(fail);
  });
  return machine;
}

/** After an abort it returns with its work undone. The worker must not take that for a success. */
async function handle(
  { world, plan, loading }: JobContext,
  { queue, ports, random }: { readonly queue: string; readonly ports: Ports; readonly random: SimRandom },
  job: QueueJob<string, string>,
): Promise<void> {
  const { jobs } = world.ghost;
  const { partition, value, signal } = job;
  const id = isDefaultId(job.id) ? undefined : job.id;
  const got = { partition, offset: Number(job.offset), key: job.key ?? undefined, value, id };
  if (jobs.at(queue, got)?.deliveries.every(({ count }) => count !== job.attempt))
    world.fail(new Error(`the checkers have missed delivery ${job.attempt} of ${queue} ${job.id}`));
  const attempt = jobs.started(queue, got, job.attempt);
  jobs.identified(lastingName(queue, jobs.at(queue, got) ?? got), job.id);
  const usualMs = random.between(0, loading && random.chance(SLOW.share) ? SLOW.msMax : WORK_MS_MAX);
  await sleep(ports, isLong({ loading }, job) ? LONG_MS : usualMs);
  if (signal.aborted) attempt.state = stateAfter(signal.reason);
  else attempt.state = value.includes(MARKS.doomed) || random.chance(plan.failingShare) ? 'failed' : 'done';
  if (attempt.state === 'failed') throw new Error('the handler fails');
}

function isLong({ loading }: Pick<JobContext, 'loading'>, { value }: QueueJob<string, string>): boolean {
  return loading && value.includes(MARKS.long);
}

function stateAfter(reason: unknown): Attempt['state'] {
  return reason instanceof MoldauError && reason.code === 'TIMED_OUT' ? 'timed out' : 'lost';
}
