import type { Job, JobList, JobResult, QueueSummary } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { send } from '../api/request.ts';
import { onGroup, useMay } from '../api/rights.ts';
import { placeText, SEARCH_DEFAULTS, searchLink } from '../api/search-query.ts';
import { useGet } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { Button } from '../parts/button.tsx';
import { FormDialog } from '../parts/dialog.tsx';
import { SelectField } from '../parts/fields.tsx';
import { Name } from '../parts/name.tsx';
import { Empty, Loaded, Note } from '../parts/states.tsx';
import { type Column, Table } from '../parts/table.tsx';
import { Due } from '../parts/time.tsx';
import { formatWord } from '../text/format.ts';
import { visible } from '../text/visible.ts';
import { contentText } from './content-text.ts';
import { FindJob } from './find-job.tsx';
import { queuePath } from './queue-path.ts';

/** Few enough that the schedules and dead letters below stay in reach. */
const PAGE_JOBS = 20;
const STATES = ['all', 'waiting', 'delayed', 'running'].map((state) => [state, formatWord(state)] as const);

interface Change {
  readonly verb: 'cancel' | 'run';
  readonly job: Job;
  readonly topicId: string | undefined;
}

const COLUMNS: readonly Column<Job>[] = [
  { title: 'Id', cell: (job) => <Name href={searchLink(job.topic_name, SEARCH_DEFAULTS, job)}>{job.job_id}</Name> },
  {
    title: 'State',
    cell: ({ state, is_held }) => (
      <Badge tone={state === 'running' ? 'good' : 'plain'}>
        {formatWord(state)}
        {is_held && ', behind its key'}
      </Badge>
    ),
  },
  {
    title: 'Job',
    kind: 'prose',
    cell: (job) => (
      <span class="mono">
        <Name>{contentText(job)}</Name>
      </span>
    ),
  },
  { title: 'Attempts', kind: 'number', cell: (job) => job.attempts },
  { title: 'Due', kind: 'number', cell: (job) => <Due timeMs={job.due_ms} /> },
];

/** The unfinished jobs of a queue, a page at a time. It cannot be sorted, because the browser has only that page. */
export function Jobs({ queue, topics }: { readonly queue: QueueSummary; readonly topics: readonly string[] }) {
  const [view, setView] = useState({ topic: topics[0] ?? '', state: 'all', cursors: [] as readonly string[] });
  // The dialog is outside the table. A job that finishes leaves it, and the user must still learn that the change came too late.
  const [change, setChange] = useState<Change>();
  const { topic, state, cursors } = view;
  const query = {
    topic_name: topic,
    state: state === 'all' ? undefined : state,
    limit: PAGE_JOBS,
    after: cursors.at(-1),
  };
  const load = useGet<JobList>(queuePath(queue.queue_id, '/jobs', query));
  const next = load.data?.next ?? null;
  const isPaged = next !== null || cursors.length > 0;
  const actions =
    useMay(onGroup('READ', queue.queue_id)) &&
    actionsColumn((chosen) => setChange({ ...chosen, topicId: load.data?.topic_id }));
  return (
    <>
      <div class="row apart job-controls">
        <div class="row">
          <SelectField
            label="Show jobs"
            options={STATES}
            value={state}
            onChange={(to) => setView({ topic, state: to, cursors: [] })}
          />
          {topics.length > 1 && (
            <SelectField
              label="of the topic"
              options={topics}
              value={topic}
              onChange={(to) => setView({ topic: to, state, cursors: [] })}
            />
          )}
          <FindJob queue={queue.queue_id} topic={topic} />
        </div>
        {isPaged && (
          <div class="row">
            <span class="muted small" role="status">
              Page {cursors.length + 1}
            </span>
            <Button disabled={cursors.length === 0} onClick={() => setView({ ...view, cursors: cursors.slice(0, -1) })}>
              Previous
            </Button>
            <Button disabled={next === null} onClick={() => next && setView({ ...view, cursors: [...cursors, next] })}>
              Next
            </Button>
          </div>
        )}
      </div>
      <Loaded load={load}>
        {({ data }) => (
          <Table
            title={isPaged ? 'Jobs on this page' : 'Jobs'}
            rows={data}
            rowKey={placeText}
            columns={[...COLUMNS, actions]}
            empty={<Empty title={`No ${query.state ?? 'unfinished'} jobs${isPaged ? ' on this page' : ''}`} />}
          />
        )}
      </Loaded>
      {change && <ChangeJob {...change} queue={queue} onClose={() => setChange(undefined)} />}
    </>
  );
}

function actionsColumn(open: (change: Omit<Change, 'topicId'>) => void): Column<Job> {
  return {
    title: 'Actions',
    kind: 'actions',
    cell: (job) => (
      <>
        {job.state === 'delayed' && !job.is_held && (
          <Button look="quiet" label={`Run now ${job.job_id}`} onClick={() => open({ verb: 'run', job })}>
            Run now
          </Button>
        )}
        {job.state !== 'running' && (
          <Button look="quiet" danger label={`Cancel ${job.job_id}`} onClick={() => open({ verb: 'cancel', job })}>
            Cancel
          </Button>
        )}
      </>
    ),
  };
}

function ChangeJob({
  verb,
  job,
  topicId,
  queue,
  onClose,
}: Change & { readonly queue: QueueSummary; readonly onClose: () => void }) {
  const isCancel = verb === 'cancel';
  const submit = async (): Promise<string> => {
    // Several jobs can have one id, and the audit log should not get a part of a record.
    const body = {
      topic_name: job.topic_name,
      job_id: `@${job.partition_id}:${job.offset}`,
      expected_topic_id: topicId,
    };
    const { may_have_started } = await send<JobResult>('POST', queuePath(queue.queue_id, `/jobs:${verb}`), body);
    return `The job ${job.job_id} is ${isCancel ? 'cancelled' : 'due now'}.${may_have_started ? ' A worker may have started it before.' : ''}`;
  };
  return (
    <FormDialog
      title={isCancel ? `Cancel the job ${job.job_id}?` : `Run the job ${job.job_id} now?`}
      submit={isCancel ? 'Cancel the job' : 'Run now'}
      dismiss="Back"
      danger={isCancel}
      onSubmit={submit}
      onClose={onClose}
    >
      <pre class="code">{visible(contentText(job))}</pre>
      <p>
        {isCancel
          ? 'It will not run, and makes no dead letter. This cannot be undone.'
          : 'Its delay ends, and it waits for a worker.'}
      </p>
      {job.attempts > 0 && <Note tone="warn">It was tried before, so a part of its work may be done.</Note>}
      {!isCancel && queue.is_paused && <Note tone="warn">It starts only when the queue is resumed.</Note>}
    </FormDialog>
  );
}
