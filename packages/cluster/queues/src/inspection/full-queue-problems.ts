import { type NodeId, shortened } from '@moldau/base';
import { problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { LedSharePartition } from '../delivery/led-share-partition.ts';

/** Maximum number of problems of one broker. The metric counts all partitions. */
const PROBLEMS_MAX = 100;

/** Returns a problem for each partition of a queue whose newer records wait because too many older ones are delayed. */
export function fullQueueProblems(led: Iterable<LedSharePartition>, nodeId: NodeId): ClusterProblem[] {
  const problems: ClusterProblem[] = [];
  for (const { key, partition, limitReached } of led) {
    if (limitReached === undefined) continue;
    const explanation =
      limitReached === 'memory'
        ? {
            cause: `the delayed jobs of all queues on broker ${nodeId} have reached its group.share.delayed.max.bytes`,
            nextStep:
              'raise that setting or add brokers; no job is lost, and the queue goes on as delayed jobs are done',
          }
        : {
            cause:
              'too many jobs of one partition wait for a retry, a dead letter, their time or an earlier job with their key',
            nextStep: 'fix what makes its jobs fail or slow; the queue goes on as these jobs are done',
          };
    const problem = problemOf('queue-full', {
      subject: { kind: 'queue', name: key.groupId },
      summary: `queue ${shortened(key.groupId)} gets no newer jobs`,
      topics: [{ topic: partition.topic, partitions: [partition.partition] }],
      ...explanation,
    });
    if (problems.push(problem) === PROBLEMS_MAX) break;
  }
  return problems;
}
