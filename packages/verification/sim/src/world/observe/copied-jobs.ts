import type { PartitionId } from '@moldau/base';
import type { Origin } from '../../ghost/backup-ghost.ts';
import { isGivenUp, lastingName } from '../../ghost/job-history.ts';
import { outcomesOf } from '../../ghost/outcomes.ts';
import type { PartitionGhost } from '../../ghost/partition-ghost.ts';
import type { PlacedRecord } from '../../ghost/replica-log.ts';
import { JOB_TOPIC } from '../../job-plan.ts';

/** A partition that was restored or undeleted together with its queues. */
interface QueueCopy {
  readonly origin: Origin;
  readonly source: PartitionGhost;
  readonly known: PartitionGhost;
  readonly partition: PartitionId;
}

/**
 * Returns whether a record is an inherited job that the copy must still run. `jobs/takeover-finishes-jobs` judges the
 * later jobs, and those that may wait only for their dead letters.
 */
export function isUnfinishedInCopy({ origin, source, known, partition }: QueueCopy, record: PlacedRecord): boolean {
  const { offset, transaction } = record;
  if (offset >= known.inheritedEnd) return false;
  if (transaction && !outcomesOf(known.past.values()).visible.some((each) => each.offset === offset)) return false;
  const { ghost, topicId, cut } = origin;
  // Only for the application's topic is it known what a point had finished.
  if (topicId !== ghost.topicIds.get(JOB_TOPIC) || cut.kind !== 'point') return !source.isDispensable?.(record);
  const { all, settledAtPoints, doneInTakeover } = ghost.jobs;
  const settled = settledAtPoints.get(cut.point.id) ?? [];
  return all
    .filter((job) => job.partition === partition && job.offset === offset && !settled.includes(job))
    .some((job) => !isGivenUp(job) && !doneInTakeover.includes(lastingName(job.queue.name, job)));
}
