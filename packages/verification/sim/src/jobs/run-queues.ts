/**
 * Runs one seed with jobs:
 *
 *   boot -> set up -> senders, workers and faults -> heal -> distant jobs run -> all jobs and ticks end -> the queues are empty
 *
 * All invariants are checked after every event, as in other seeds.
 */
import { emptyCoverage } from '../coverage.ts';
import { FaultDriver } from '../faults/driver.ts';
import { JOB_TOPIC, type JobPlan } from '../job-plan.ts';
import { runErrand } from '../workloads/backup/errand.ts';
import { operatorMachine } from '../workloads/operator.ts';
import { ReassignerWorkload } from '../workloads/reassigner.ts';
import type { World } from '../world/world.ts';
import { aimFaults } from './aimed-faults.ts';
import { disturbClients } from './client-faults.ts';
import type { JobContext } from './declarations.ts';
import { JobWorkload } from './job-workload.ts';
import { QUEUE_CODES } from './sender.ts';

/** Time for a check of retention and a pass of the cleaner. */
const THINNING_MS = 2_600;

export async function runQueues(world: World, plan: JobPlan): Promise<void> {
  const workload = new JobWorkload(world, plan);
  const { context, all } = workload;
  const driver = new FaultDriver(world, all);

  world.moveClocks(plan.dateOffsetMs);
  for (const machine of world.machines()) machine.start();
  operatorMachine(world).start();
  await workload.awaitWhole();
  await workload.setUp();
  await workload.awaitWhole();

  Object.assign(world.coverage, emptyCoverage());
  for (const machine of all) machine.start();
  context.topics.set(JOB_TOPIC, plan.partitions);
  if (world.options.reassignEveryMs > 0) new ReassignerWorkload(context).machine.start();
  disturbClients(world, workload);
  aimFaults(workload);
  await runFaults(context, driver);
  await workload.awaitWhole();
  if (plan.retentionMs < Infinity) await world.runFor(THINNING_MS);
  await workload.finish();
}

async function runFaults(context: JobContext, driver: FaultDriver): Promise<void> {
  const { world, plan, queues } = context;
  const { faultPhaseMs } = world.options;
  const random = world.random.fork('moments');
  driver.start();
  world.scheduler.after(random.between(0, faultPhaseMs), () => world.moveClocks(plan.leapMs));
  world.scheduler.after(faultPhaseMs, () => {
    context.loading = false;
    world.ring.add('world', 'info', 'the load ends', {});
    driver.end();
  });
  await world.runFor(random.between(0, faultPhaseMs));
  for (const schedule of world.ghost.jobs.schedules.filter(({ isRemoved }) => isRemoved)) {
    await runErrand(world, 'remover', ({ client, insist }) =>
      insist(() => client.queue(queues[0]).schedules.remove(schedule.name), QUEUE_CODES),
    );
    schedule.removedMs = world.wallMs;
  }
  await world.runUntil(() => !context.loading, faultPhaseMs);
}
