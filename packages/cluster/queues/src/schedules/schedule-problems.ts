import { shortened } from '@moldau/base';
import { problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import { SCHEDULES_MAX, scheduleTopicOf } from '@moldau/schedules';

/** Why schedules make no jobs, and what helps. */
export type Obstacle = Pick<ClusterProblem, 'cause' | 'nextStep'>;

export const NO_WORKER: Obstacle = {
  cause: 'the queue has no worker',
  nextStep: 'start a worker of the queue, or remove the schedule',
};

export const TOO_LARGE: Obstacle = {
  cause: `they are far more than ${SCHEDULES_MAX}, or the largest on a broker whose memory for schedules is full`,
  nextStep: 'remove some or make their values smaller; they go on when their topic is compacted',
};

export function obstacleOf(cause: string): Obstacle {
  return { cause, nextStep: 'fix that cause; the option missed then decides which of the due ticks make jobs' };
}

/** @param of without `schedule`, the problem is about all schedules of the queue */
export function scheduleProblem(
  { queue, schedule, sinceMs }: { readonly queue: string; readonly schedule?: string; readonly sinceMs?: number },
  obstacle: Obstacle,
): ClusterProblem {
  return problemOf('schedule-overdue', {
    subject: { kind: 'queue', name: queue },
    summary:
      schedule === undefined
        ? `the schedules of queue ${queue} make no jobs`
        : `schedule ${shortened(schedule)} of queue ${queue} makes no jobs`,
    topics: [{ topic: scheduleTopicOf(queue), partitions: [0] }],
    sinceMs,
    ...obstacle,
  });
}
