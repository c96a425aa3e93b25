import type { PartialList, QueueSummary } from '@moldau/gateway';
import { lacksRows } from '../api/last-known.ts';
import { CLUSTER } from '../api/request.ts';
import { topicLink } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { NameList } from '../parts/name-list.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { ProblemBadge } from '../problems/problems-of.tsx';
import { link } from '../state/address.ts';
import { JOB_COLUMNS, QueueState } from './job-counts.tsx';

interface QueuesTableProps {
  readonly title: string;
  /**
   * Selects the queues to show on another page, such as that of a topic. If it is certain that no queue matches, the
   * table is left out.
   */
  readonly only?: (queue: QueueSummary) => boolean;
}

/** A table of queues with the counts of their jobs. */
export function QueuesTable({ title, only }: QueuesTableProps) {
  const load = useGet<PartialList<QueueSummary>>(`${CLUSTER}/queues`);
  return (
    <Loaded load={load}>
      {(list) =>
        (only === undefined || list.data.some(only) || lacksRows(list)) && (
          <>
            <Table<QueueSummary>
              title={title}
              rows={only === undefined ? list.data : list.data.filter(only)}
              rowKey={(queue) => queue.queue_id}
              sortBy="Name"
              empty={
                <Empty title="No queues">
                  A queue hands each record of a topic to one worker, as a job. It appears when its first worker starts.
                </Empty>
              }
              columns={[
                {
                  title: 'Name',
                  value: (queue) => queue.queue_id,
                  cell: ({ queue_id: id }) => <Name href={link`/queues/${id}`}>{id}</Name>,
                },
                {
                  title: 'State',
                  cell: (queue) => (
                    <span class="names">
                      <QueueState queue={queue} />
                      <ProblemBadge kind="queue" name={queue.queue_id} />
                    </span>
                  ),
                },
                ...JOB_COLUMNS,
                {
                  title: 'Topics',
                  value: ({ topics }) => topics?.join(' '),
                  cell: ({ topics }) => (topics === null ? 'Unknown' : <NameList names={topics} href={topicLink} />),
                },
              ]}
            />
            <Gaps gaps={list.gaps} />
          </>
        )
      }
    </Loaded>
  );
}
