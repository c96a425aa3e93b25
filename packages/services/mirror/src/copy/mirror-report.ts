import { counter, gauge, type MetricSample } from '@moldau/base';
import type { OwnReport } from '@moldau/client';
import { MIRROR_SOURCE_TASK } from '@moldau/metadata';
import type { MirrorLink, MirrorProblem, MirrorProgress } from '@moldau/proto';
import { SILENT } from '../compare/judgement.ts';
import { reportedPartitions } from '../compare/reported-partitions.ts';
import { pointSeconds, totalLag } from '../operations/status.ts';
import type { CopierState } from './link-run.ts';

/** Problems of a mirror that the brokers learn. `moldau mirror status` shows the others. */
const REPORTED_PROBLEMS_MAX = 10;

/** Returns what a copier tells the brokers of the target. A topic with a problem is a task that waits. */
export function mirrorReport(link: MirrorLink, { progress, copiedRecords }: CopierState, nowMs: number): OwnReport {
  const { topics = [] } = progress ?? {};
  const problems = progress === undefined ? [] : [...progress.problems, ...progress.lateWrites];
  const lag = progress && totalLag(reportedPartitions(progress, nowMs));
  const isKnown = lag?.isLagKnown && progress?.unlistedTopics.length === 0;
  const reasons = new Map(problems.slice(0, REPORTED_PROBLEMS_MAX).map((it) => [taskOf(it), it.message]));
  const waiting = [...reasons].map(([id, reason]) => ({ id, state: 'waiting' as const, reason }));
  const isActive = link.state === 'active';
  return {
    name: link.name,
    writes: topics.map(({ topic }) => topic),
    tasks:
      isActive && waiting.length > 0 ? waiting : [{ id: 'copier', state: isActive ? 'running' : 'paused', reason: '' }],
    recordsIn: copiedRecords,
    recordsOut: copiedRecords,
    lag: isKnown || lag?.lagRecords ? lag?.lagRecords : undefined,
    lagSeconds: lag && Math.floor(lag.lagSeconds),
  };
}

function taskOf({ topic, message }: MirrorProblem): string {
  return topic || (message.startsWith(SILENT) ? MIRROR_SOURCE_TASK : 'copier');
}

/** A lag that is unknown has no sample, so that it cannot be taken for 0. */
export function* lagSamples(mirror: string, progress: MirrorProgress, nowMs: number): Iterable<MetricSample> {
  const partitions = reportedPartitions(progress, nowMs);
  const unknown = partitions.filter(({ isLagKnown }) => !isLagKnown).length + progress.unlistedTopics.length;
  yield gauge('moldau_mirror_unknown_lags', 'Partitions and patterns whose lag is not known now.', unknown, { mirror });
  const uncopied = partitions.filter(({ hasCopy }) => !hasCopy).length;
  yield gauge('moldau_mirror_uncopied_partitions', 'Partitions of the source that have no copy.', uncopied, { mirror });
  const age = pointSeconds(progress, nowMs);
  if (age !== undefined)
    yield gauge('moldau_mirror_point_age_seconds', 'Age of the consistent point of a mirror with transactions.', age, {
      mirror,
    });
  for (const { topic, partition, lagRecords, isLagKnown, lagSeconds, skippedRecords } of partitions) {
    const labels = { mirror, topic, partition: String(partition) };
    if (isLagKnown || lagRecords > 0)
      yield gauge('moldau_mirror_lag_records', 'Offsets of the source that the copy lacks.', lagRecords, labels);
    yield gauge(
      'moldau_mirror_lag_seconds',
      'Time since the copy last had all records of the source.',
      lagSeconds,
      labels,
    );
    yield counter(
      'moldau_mirror_skipped_records_total',
      'Offsets that the source deleted before they were copied.',
      skippedRecords,
      labels,
    );
  }
}
