import type { NodeId } from '@moldau/base';
import { ClusterProblem } from '@moldau/proto';
import type { Partition } from '../broker-view.ts';

/** Time for which letters must have waited to be reported. A failover of the dead-letter topic takes less. */
const WAIT_MS_MIN = 10_000;
/** Maximum number of problems of one broker. The metric counts the letters of all partitions. */
const PROBLEMS_MAX = 100;

/**
 * Returns a problem for each partition whose dead letters cannot be written. It names neither the group nor its
 * dead-letter topic, because the reader may not be allowed to see them.
 */
export function deadLetterProblems(
  led: Iterable<{ readonly partition: Partition; readonly deadLettersFailSinceMs: number | undefined }>,
  { nodeId, wallMs }: { readonly nodeId: NodeId; readonly wallMs: number },
): ClusterProblem[] {
  const problems = new Map<Partition, ClusterProblem>();
  for (const { partition: replica, deadLettersFailSinceMs: sinceMs } of led) {
    if (problems.size === PROBLEMS_MAX) break;
    if (sinceMs === undefined || wallMs - sinceMs < WAIT_MS_MIN) continue;
    const problem = ClusterProblem.create({
      kind: 'dead-letters-waiting',
      summary: 'the dead letters of a queue cannot be written; the queue stops when too many wait',
      cause: `the log of broker ${nodeId} names the group and the reason`,
      nextStep:
        'create or fix its dead-letter topic. For a plain share group you can also remove errors.deadletterqueue.topic.name',
      sinceMs,
      nodeIds: [nodeId],
      topics: [{ topic: replica.topic, partitions: [replica.partition] }],
      partitionCount: 1,
    });
    problems.set(replica, problem);
  }
  return [...problems.values()];
}
