/** The texts with which producers and `moldau why` learn of the limits of declared queues. */

import { shortened } from '@moldau/base';
import { problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { Partition } from '../broker-view.ts';
import type { MeasuredQueue, QueueLoad } from './queue-load.ts';

export interface Refusal extends Pick<ClusterProblem, 'summary' | 'cause' | 'nextStep'> {
  readonly groupId: string;
}

export function sizeRefusal({ topic, partition, config }: Partition, { groupId, bytes }: MeasuredQueue): Refusal {
  return {
    groupId,
    summary: `queue ${shortened(groupId)} takes no new jobs`,
    cause: `its unfinished jobs in partition ${partition} of ${topic} have about ${bytes} bytes, and queue.max.bytes is ${config.queueBytesMax}`,
    nextStep: `run more workers, or raise the limit: moldau topic config set ${topic} queue.max.bytes=BYTES`,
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
  const unused = queues.filter(({ stateEpoch, count }) => stateEpoch === undefined && count > 0);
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
          : `start a worker, or give its jobs up: remove it from queue.groups of ${topic}`,
    }),
  );
}
