import type { Schedule, ScheduledJob, ScheduleList } from '@moldau/gateway';
import { useRef } from 'preact/hooks';
import { send } from '../api/request.ts';
import { onTopic } from '../api/rights.ts';
import { useGet } from '../api/use-load.ts';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { Name } from '../parts/name.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { Ago, Due } from '../parts/time.tsx';
import { formatDuration, NONE } from '../text/format.ts';
import { sentence, visible } from '../text/visible.ts';
import { contentText } from './content-text.ts';
import { queuePath } from './queue-path.ts';

/** The schedules of a declared queue. */
export function Schedules({ queue }: { readonly queue: string }) {
  const load = useGet<ScheduleList>(queuePath(queue, '/schedules'));
  return (
    <Loaded load={load}>
      {({ data }) => (
        <Table<Schedule>
          title="Schedules"
          rows={data}
          rowKey={(row) => row.schedule_name}
          empty={
            <Empty title="No schedules">
              A program adds one with <code>queue.schedules.set</code>.
            </Empty>
          }
          columns={[
            { title: 'Name', value: (row) => row.schedule_name, cell: (row) => <Name>{row.schedule_name}</Name> },
            { title: 'When', value: timingText },
            {
              title: 'Job',
              value: contentText,
              cell: (row) => (
                <span class="mono">
                  <Name>{contentText(row)}</Name>
                </span>
              ),
            },
            data.some(({ problem, warnings }) => problem !== null || warnings.length > 0) && {
              title: 'Problem',
              kind: 'prose',
              value: ({ problem, warnings }) => [problem ?? [], warnings].flat().map(sentence).join(' ') || null,
            },
            {
              title: 'Last tick',
              kind: 'number',
              value: (row) => row.last_tick_ms,
              cell: ({ last_tick_ms }) => (last_tick_ms === null ? NONE : <Ago timeMs={last_tick_ms} />),
            },
            {
              title: 'Next tick',
              kind: 'number',
              value: (row) => row.next_tick_ms,
              cell: ({ next_tick_ms }) => (next_tick_ms === null ? NONE : <Due timeMs={next_tick_ms} />),
            },
            { title: 'Actions', kind: 'actions', cell: (row) => <Actions queue={queue} schedule={row} /> },
          ]}
        />
      )}
    </Loaded>
  );
}

function Actions({ queue, schedule }: { readonly queue: string; readonly schedule: Schedule }) {
  const name = schedule.schedule_name;
  const body = { schedule_name: name, expected_version: schedule.version };
  // The id stays until an answer has arrived, so that another attempt sends no second job.
  const unanswered = useRef<string | undefined>(undefined);
  const run = async (): Promise<string> => {
    unanswered.current ??= `run-${crypto.getRandomValues(new BigUint64Array(1)).join()}`;
    const request = { ...body, job_id: unanswered.current };
    const { job_id, is_duplicate } = await send<ScheduledJob>('POST', queuePath(queue, '/schedules:run'), request);
    unanswered.current = undefined;
    return is_duplicate ? `The earlier attempt has sent the job ${job_id}.` : `Sent the job ${job_id}.`;
  };
  const remove = async (): Promise<string> => {
    await send('POST', queuePath(queue, '/schedules:remove'), body);
    return `Removed the schedule ${name}.`;
  };
  return (
    <>
      <ConfirmButton
        needs={onTopic('WRITE')}
        look="quiet"
        text="Run now"
        label={`Run now ${name}`}
        question={`Run the schedule ${name} now?`}
        onConfirm={run}
      >
        The queue gets one extra job. The times of the schedule stay.
      </ConfirmButton>
      <ConfirmButton
        needs={onTopic('WRITE', `${queue}.schedules`)}
        look="quiet"
        danger
        text="Remove"
        label={`Remove ${name}`}
        question={`Remove the schedule ${name}?`}
        onConfirm={remove}
      >
        It makes no further job, and its jobs in the queue stay. It returns when a program sets it again.
      </ConfirmButton>
    </>
  );
}

function timingText({ cron, time_zone, every_ms }: Schedule): string {
  if (every_ms !== null) return `Every ${formatDuration(every_ms)}`;
  return cron === null ? NONE : visible(`${cron} (${time_zone})`);
}
