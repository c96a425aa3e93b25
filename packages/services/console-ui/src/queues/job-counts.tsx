import type { JobCounts, QueueSummary } from '@moldau/gateway';
import { asSent } from '../api/last-known.ts';
import { Badge } from '../parts/badge.tsx';
import type { Column } from '../parts/table.tsx';
import { formatCount, formatJobCount, formatSeconds } from '../text/format.ts';

/** The figures of a queue or of one of its partitions, with their titles and meanings. */
export const JOB_FIGURES = [
  ['waiting', 'Waiting', 'due, with no worker yet'],
  ['delayed', 'Delayed', 'due later'],
  ['running', 'Running', 'with a worker'],
  ['failed', 'Failed', 'failed for good so far'],
  ['oldest_seconds', 'Oldest job', 'of those waiting'],
  ['workers', 'Workers', 'connected'],
] as const;

export const JOB_COLUMNS = JOB_FIGURES.map(
  ([field, title]): Column<JobCounts> => ({
    title,
    kind: 'number',
    value: (row) => row[field],
    cell: (row) => figureText(row, field),
  }),
);

export function figureText(counts: JobCounts, field: keyof JobCounts): string {
  if (field === 'waiting' || field === 'delayed') return formatJobCount(counts[field], counts);
  if (field !== 'oldest_seconds') return formatCount(counts[field]);
  return counts.waiting === 0 ? 'None' : formatSeconds(counts.oldest_seconds);
}

/** A badge that says whether a queue is paused, or whether its workers are working, idle or absent. */
export function QueueState({ queue }: { readonly queue: QueueSummary }) {
  const { workers = null, waiting, running, is_paused } = asSent(queue) ?? {};
  if (is_paused) return <Badge tone="warn">Paused</Badge>;
  if (workers === null) return <Badge>Unknown</Badge>;
  if (workers === 0) return <Badge tone={waiting ? 'warn' : 'plain'}>No workers</Badge>;
  return <Badge tone="good">{waiting || running ? 'Working' : 'Idle'}</Badge>;
}
