/** Faults at the moments that random ones rarely meet. Claims hide what a mere change of leader does to a job. */
import { loseAll } from '../faults/process-faults.ts';
import { isDone, type JobHistory } from '../ghost/job-history.ts';
import { cutOff } from './client-faults.ts';
import type { JobContext } from './declarations.ts';
import { holds } from './job-coverage.ts';
import type { JobWorkload } from './job-workload.ts';
import { LONG_MS } from './worker.ts';

/** The part of the time of faults in which the wait for the outage begins. Jobs flow before it. */
const OUTAGE_SHARE = { min: 0.3, max: 0.7 };

export function aimFaults(workload: JobWorkload): void {
  cutOffOneLongJob(workload.context);
  if (workload.context.plan.hasAimedOutage) aimOutage(workload);
}

/** The lock ends while the handler runs. A timeout would end the attempt first. */
function cutOffOneLongJob(context: JobContext): void {
  const { world, plan } = context;
  let hasStruck = false;
  context.onLongJob = ({ host, queue }) => {
    if (hasStruck || plan.queues.some(({ name, timeoutMs }) => name === queue && timeoutMs > 0)) return;
    hasStruck = true;
    world.ring.add(host, 'info', 'fault cut under a long job', {});
    cutOff(world, host, LONG_MS);
  };
}

/** Nodes and workers end together, so only what is stored remains: within a round of ticks, or as a key passes on. */
function aimOutage({ context: { world, plan }, workers }: JobWorkload): void {
  const { jobs } = world.ghost;
  const random = world.random.fork('aimed outage');
  const strike = (): void => {
    world.ring.add('world', 'info', 'fault aimed outage', {});
    loseAll(world, random);
    for (const machine of workers) {
      machine.kill();
      world.startLater(machine, 0);
    }
  };
  world.scheduler.after(random.between(OUTAGE_SHARE.min, OUTAGE_SHARE.max) * world.options.faultPhaseMs, () => {
    const isMoment = plan.schedules.length > 0 ? () => jobs.undecidedCount > 0 : keyPassesOn(jobs);
    world.atMoment(isMoment, Infinity, strike);
  });
}

/** Returns the function that tells whether, since its last call, a job was delivered that had waited for a done one. */
function keyPassesOn(jobs: JobHistory): () => boolean {
  let step = jobs.now;
  return () => {
    const events = jobs.events.slice(step);
    step = jobs.now;
    return events.some((event) => {
      if (event.kind !== 'delivered' || event.delivery.count > 1) return false;
      const { job } = event;
      const earlier = job.queue.isOrdered && job.key !== undefined && jobs.all.findLast((each) => holds(each, job));
      return earlier && isDone(earlier);
    });
  };
}
