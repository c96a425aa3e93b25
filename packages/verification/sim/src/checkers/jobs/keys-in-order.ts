import { type Delivery, type GhostJob, isGivenUp, nameOf } from '../../ghost/job-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachJobEvent } from './each-job-event.ts';

/** Deliveries are judged when they leave their broker. A job can be on its way for any time, so its start tells less. */
export const keysInOrder: Invariant = {
  name: 'jobs/keys-in-order',
  // Limits of the check: the handler of a lost attempt may start or run beside later jobs. Renewals of locks are not
  // followed. A delivery over the Kafka protocol may have happened at any time since its request, and is not compared
  // with running handlers.
  sentence:
    'In an ordered queue, a job is delivered only when all earlier jobs of its key are done, given up or cancelled, and never after a later one. No handler of the key runs then, unless its worker has lost the attempt: since its delivery the leader has changed, the stream has ended, or the time of a lock has passed.',
  create() {
    const check = violationReporter(keysInOrder.name);
    return eachJobEvent((event, jobs, nowMs) => {
      if (event.kind !== 'delivered' || !event.job.queue.isOrdered || event.job.key === undefined) return;
      const { job, delivery } = event;
      const what = `${nameOf(job)} of ${job.key} is delivered`;
      for (const other of jobs.all) {
        if (other.queue !== job.queue || other.key !== job.key) continue;
        check(other.partition === job.partition, () => `${what}, but ${nameOf(other)} is in another partition`);
        check(
          other.offset >= job.offset || isGivenUp(other) || jobs.isSettled(other),
          () => `${what} while ${nameOf(other)} is unfinished`,
        );
        check(
          other.offset <= job.offset || other.deliveries.every(({ step }) => step >= delivery.since),
          () => `${what} after ${nameOf(other)}`,
        );
        check(!runsWithLock(other, delivery, nowMs), () => `${what} while ${nameOf(other)} runs with its lock`);
      }
    });
  },
};

/** Deliveries of two leaders can have the same count. An attempt may stem from any of them. */
function runsWithLock({ attempts, deliveries }: GhostJob, next: Delivery, nowMs: number): boolean {
  const isKept = ({ lock }: Delivery): boolean =>
    lock?.stream.isOpen === true && lock.leaderEpoch === next.lock?.leaderEpoch && nowMs < lock.endMs;
  return attempts.some(
    ({ state, count }) => state === 'running' && deliveries.filter((each) => each.count === count).every(isKept),
  );
}
