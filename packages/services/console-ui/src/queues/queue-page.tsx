import type { QueueDetail } from '@moldau/gateway';
import { knownAtMs } from '../api/last-known.ts';
import { topicLink } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { SeriesCharts } from '../charts/series-charts.tsx';
import { FlowLink } from '../flow/flow-link.tsx';
import { Badge } from '../parts/badge.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { Loaded, Note } from '../parts/states.tsx';
import { Stat, Stats } from '../parts/stats.tsx';
import { Table } from '../parts/table.tsx';
import { ProblemsOf } from '../problems/problems-of.tsx';
import type { PageProps } from '../state/page-props.ts';
import { formatDuration, pluralize } from '../text/format.ts';
import { DeadLetters } from './dead-letters.tsx';
import { figureText, JOB_COLUMNS, JOB_FIGURES, QueueState } from './job-counts.tsx';
import { Jobs } from './jobs.tsx';
import { QueueActions } from './queue-actions.tsx';
import { queuePath } from './queue-path.ts';
import { Schedules } from './schedules.tsx';

const REMARKS = [
  ['deleted', 'did not finish before retention or a user deleted the records.'],
  ['expiring', 'will be due only after the retention of the topic. Raise its retention.ms.'],
  ['unread', 'could not be read in time, and may be waiting or delayed.'],
] as const;

/** The page of one queue: its jobs, schedules and dead letters. */
export function QueuePage({ name }: PageProps) {
  const load = useGet<QueueDetail>(queuePath(name));
  return (
    <Page
      title={name}
      parent={{ label: 'Queues', href: '#/queues' }}
      actions={
        <>
          <FlowLink kind="queue" name={name} />
          <QueueActions key={name} name={name} queue={load.data} />
        </>
      }
      badges={load.data && <QueueBadges queue={load.data} />}
    >
      <ProblemsOf kind="queue" name={name} />
      <Loaded load={load}>
        {(queue) => (
          <>
            <Stats>
              {JOB_FIGURES.map(([field, label, detail]) => (
                <Stat key={field} label={label} detail={detail} knownAtMs={knownAtMs(queue, field)}>
                  {figureText(queue, field)}
                </Stat>
              ))}
            </Stats>
            {REMARKS.map(([field, text]) =>
              queue[field] ? (
                <Note key={field} tone="warn">
                  {pluralize(queue[field], 'job')} {text}
                </Note>
              ) : null,
            )}
            {queue.topics !== null && <Jobs key={name} queue={queue} topics={queue.topics} />}
            {queue.is_declared && <Schedules queue={name} />}
            <DeadLetters queue={queue} />
            <SeriesCharts scope="queue" name={name} />
            {queue.topics !== null && (
              <Table<QueueDetail['partitions'][number]>
                title="Partitions"
                rows={queue.partitions}
                rowKey={(row) => `${row.topic_name}/${row.partition_id}`}
                sortBy="Topic"
                columns={[
                  {
                    title: 'Topic',
                    value: (row) => `${row.topic_name} ${row.partition_id}`,
                    cell: ({ topic_name }) => <Name href={topicLink(topic_name)}>{topic_name}</Name>,
                  },
                  { title: 'Partition', kind: 'number', value: (row) => row.partition_id },
                  ...JOB_COLUMNS,
                ]}
              />
            )}
            <Gaps gaps={queue.gaps} />
          </>
        )}
      </Loaded>
    </Page>
  );
}

function QueueBadges({ queue }: { readonly queue: QueueDetail }) {
  const limit = queue.rate_limit;
  return (
    <>
      <QueueState queue={queue} />
      {queue.is_ordered_by_key !== null && <Badge>{queue.is_ordered_by_key ? 'Ordered by key' : 'Not ordered'}</Badge>}
      {limit && (
        <Badge tone={limit.is_reached ? 'info' : 'plain'}>
          {limit.is_reached ? 'At its limit of' : 'At most'} {pluralize(limit.jobs, 'job')} in{' '}
          {formatDuration(limit.window_ms)}
        </Badge>
      )}
    </>
  );
}
