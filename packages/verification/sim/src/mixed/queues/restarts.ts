import { present } from '@moldau/base';
import { JOB_TOPIC } from '../../job-plan.ts';
import type { JobWorkload } from '../../jobs/job-workload.ts';
import { LONG_MS } from '../../jobs/worker.ts';
import { pick, shuffled } from '../../pick.ts';
import type { Machine } from '../../world/machine.ts';
import { partitionsOfTopic } from '../../world/topic-partitions.ts';
import type { Stage } from '../stage.ts';

/** Longest load before a step. */
const PAUSE_MS_MAX = 600;

/**
 * Restarts a leader of the queues and a worker gracefully. Long timeouts let running jobs survive more: then the leader may
 * be killed, or the worker may block its event loop for longer than a lock.
 */
export async function restartLeaderAndWorker(
  { world, random }: Stage,
  { context, workers }: JobWorkload,
): Promise<void> {
  const { state } = present(pick(random, partitionsOfTopic(world, JOB_TOPIC)), 'a partition of the queues');
  const leader = present(world.brokers.get(state.leader), 'its leader');
  const worker = present(pick(random, workers), 'a worker');
  const isPatient = context.plan.queues.every(({ timeoutMs }) => timeoutMs > LONG_MS);
  const hardship = isPatient ? pick(random, ['none', 'kill', 'block'] as const) : 'none';
  for (const machine of shuffled<Machine<unknown>>(random, [leader, worker])) {
    await world.runFor(random.between(0, PAUSE_MS_MAX));
    world.ring.add(machine.host, 'info', 'its turn in the restarts', { hardship });
    if (machine === worker && hardship === 'block') machine.process.stall(LONG_MS);
    else if (machine === leader && hardship === 'kill') {
      world.takeAway(machine, 'kill');
      world.bringBack(machine);
    } else machine.stop(() => world.startLater(machine, 0));
  }
}
