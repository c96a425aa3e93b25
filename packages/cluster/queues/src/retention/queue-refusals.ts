/** The texts with which producers and `moldau why` learn of the limits of declared queues. */

import { shortened } from '@moldau/base';
import { problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { Partition } from '../broker-view.ts';
import type { MeasuredQueue, QueueLoad } from './queue-load.ts';

export interface Refusal extends Pick<ClusterProblem, 'summary' | 'cause' | 'nextStep'> {
  readonly groupId: string;
  /** Whether resent jobs are accepted all the same, because resending is a way out. */
  readonly takesResent?: boolean;
}

export function sizeRefusal(load: QueueLoad, { groupId, bytes }: MeasuredQueue): Refusal {
  const { topic, partition, config } = load.partition;
  const isStored = config.queues.some((queue) => queue.name === groupId && queue.isStored);
  const raise = isStored
    ? 'declare the queue with a higher maxBytes'
    : `moldau topic config set ${topic} queue.max.bytes=BYTES`;
  return {
    groupId,
    summary: `queue ${shortened(groupId)} takes no new jobs`,
    cause: `its unfinished jobs in partition ${partition} of ${topic} have about ${bytes} bytes, and ${isStored ? 'its maxBytes' : 'queue.max.bytes'} is ${load.bytesMax(groupId)}`,
    nextStep: `run more workers, cancel jobs that wait, or raise the limit: ${raise}`,
  };
}

export function delayRefusal(
  { topic, partition, nodeId }: Partition,
  groupId: string,
  limit: 'runs' | 'memory',
): Refusal {
  const summary = `queue ${shortened(groupId)} takes no delayed jobs`;
  if (limit === 'runs') {
    const cause = `too many of its jobs in partition ${partition} of ${topic} wait for their time, a retry or a dead letter`;
    return { groupId, summary, cause, nextStep: 'fix what makes its jobs fail, or wait until some are done' };
  }
  const cause = `the waiting jobs of all queues on broker ${nodeId} are close to its group.share.delayed.max.bytes`;
  return { groupId, summary, cause, nextStep: 'raise that setting, add brokers, or wait until some jobs are done' };
}

export function refusalProblem({ topic, partition }: Partition, { groupId, ...texts }: Refusal): ClusterProblem {
  const topics = [{ topic, partitions: [partition] }];
  return problemOf('queue-refusing', { subject: { kind: 'queue', name: groupId }, topics, ...texts });
}

/** Returns a problem for each queue that has never read the partition, if it keeps records that have expired. */
export function holdingProblems({ partition: replica, queues }: QueueLoad): ClusterProblem[] {
  const { topic, partition, log, history, config } = replica;
  const unused = queues.filter(({ stateEpoch, jobs }) => stateEpoch === undefined && jobs.first < log.endOffset);
  if (unused.length === 0) return [];
  if (log.retainedFrom(config) === log.startOffset && history.manifest?.holdsExpired() !== true) return [];
  return unused.map(({ groupId }) =>
    problemOf('queue-holding', {
      subject: { kind: 'queue', name: groupId },
      topics: [{ topic, partitions: [partition] }],
      summary: `queue ${shortened(groupId)} keeps expired records of ${topic}`,
      cause: 'the topic lists it in queue.groups, and it has never read the topic in this cluster',
      nextStep:
        config.mirrorState === 'mirroring'
          ? 'let the mirror copy the queue (moldau mirror edit NAME --queues), and run its workers in the source'
          : `start a worker, or give its jobs up: moldau queue delete ${shortened(groupId)}. If ${topic} is only a copy of its topic, unset queue.groups there instead`,
    }),
  );
}

/** Returns a problem for the queue whose oldest job keeps more finished records in the bucket than its limit allows for jobs. */
export function bucketProblems(load: QueueLoad): ClusterProblem[] {
  const { topic, partition, history, log } = load.partition;
  const { manifest } = history;
  const [oldest] = load.queues.toSorted((a, b) => a.jobs.first - b.jobs.first);
  if (manifest?.holdsExpired() !== true || oldest?.stateEpoch === undefined) return [];
  const { groupId, jobs } = oldest;
  // The disk has the records that have not expired, unless its own retention is shorter.
  const bytes = manifest.bytes - log.sizeBytes - Math.max(...load.queues.map((queue) => queue.bytes));
  if (bytes < load.bytesMax(groupId)) return [];
  return [
    problemOf('queue-holding', {
      subject: { kind: 'queue', name: groupId },
      topics: [{ topic, partitions: [partition] }],
      summary: `queue ${shortened(groupId)} keeps expired records of ${topic} in the bucket`,
      cause: `it has not finished offset ${jobs.first}, and the bucket keeps all later records: about ${bytes} bytes besides its jobs`,
      nextStep:
        'run its workers, and send jobs with long delays to a queue of their own; moldau queue jobs shows the oldest',
    }),
  ];
}
