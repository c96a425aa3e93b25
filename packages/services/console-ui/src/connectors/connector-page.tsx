import { send } from '../api/request.ts';
import { useMay } from '../api/rights.ts';
import { useGet } from '../api/use-load.ts';
import { SeriesCharts } from '../charts/series-charts.tsx';
import { FlowLink } from '../flow/flow-link.tsx';
import { Card } from '../parts/card.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { ChangeButton } from '../parts/dialog.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { StateBadge } from '../parts/state-badge.tsx';
import { Empty, Loaded, Loading } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { ProblemsOf } from '../problems/problems-of.tsx';
import { encoded, queryOf } from '../state/address.ts';
import { navigate } from '../state/navigation.ts';
import type { PageProps } from '../state/page-props.ts';
import { useSession } from '../state/session.ts';
import { visible } from '../text/visible.ts';
import {
  type ConnectorInfo,
  type ConnectorStatus,
  replaceConnector,
  useWorkers,
  useWorkersOf,
  workersPath,
} from './connect-api.ts';
import { ConnectorState, taskStateOf } from './connector-state.tsx';
import { EditConnector } from './edit-connector.tsx';
import { NoConnect } from './no-connect.tsx';
import { Warnings, warningsOf } from './warnings.tsx';

/** The pause between polls. It is short, because tasks react to a change within a moment. */
const STATUS_POLL_MS = 2_000;

interface StatusProps {
  readonly path: string;
  readonly status: ConnectorStatus;
}

interface InfoProps {
  readonly workers: string;
  readonly info: ConnectorInfo;
}

/** One connector: its tasks with their errors, and its settings. */
export function ConnectorPage({ name, query }: PageProps) {
  const workers = useWorkersOf(name, query);
  const hasWorkers = useWorkers(query) !== undefined;
  const path = workers && workersPath(workers) + encoded`/connectors/${name}`;
  const load = useGet<ConnectorStatus>(path && `${path}/status`, STATUS_POLL_MS);
  const info = useGet<ConnectorInfo>(path && `${path}?expand=version`);
  const list = `#/connectors${queryOf({ workers })}`;
  return (
    <Page
      title={name}
      parent={{ label: 'Connectors', href: list }}
      badges={load.data && <ConnectorState status={load.data} />}
      actions={
        workers &&
        path &&
        load.data && (
          <>
            <FlowLink kind="connector" name={name} />
            <Actions path={path} status={load.data} />
            {info.data && <Delete workers={workers} info={info.data} list={list} />}
          </>
        )
      }
    >
      <ProblemsOf kind="connector" name={name} />
      {workers && path ? (
        <Loaded load={load}>
          {(status) => (
            <>
              <Warnings warnings={warningsOf(status)} />
              <Traces status={status} />
              <Tasks path={path} status={status} />
              <SeriesCharts scope="connector" name={name} />
              <Loaded load={info}>{(shown) => <Settings workers={workers} info={shown} />}</Loaded>
            </>
          )}
        </Loaded>
      ) : hasWorkers ? (
        <Loading />
      ) : (
        <NoConnect />
      )}
    </Page>
  );
}

function Actions({ path, status: { name, connector } }: StatusProps) {
  const change = (method: 'PUT' | 'POST', verb: string, done: string) => () =>
    send(method, `${path}/${verb}`).then(() => `${done} ${name}.`);
  return (
    <>
      {connector.state === 'PAUSED' || connector.state === 'STOPPED' ? (
        <ConfirmButton
          key="resume"
          text="Resume"
          question={`Resume ${name}?`}
          onConfirm={change('PUT', 'resume', 'Resumed')}
        >
          The tasks continue at their committed offsets.
        </ConfirmButton>
      ) : (
        <ConfirmButton
          key="pause"
          text="Pause"
          question={`Pause ${name}?`}
          onConfirm={change('PUT', 'pause', 'Paused')}
        >
          The tasks copy nothing until you resume the connector.
        </ConfirmButton>
      )}
      <ConfirmButton
        text="Restart"
        question={`Restart ${name}?`}
        onConfirm={change('POST', 'restart?includeTasks=true', 'Restarted')}
      >
        All tasks stop, and start again at their committed offsets.
      </ConfirmButton>
    </>
  );
}

function Delete({ workers, info, list }: InfoProps & { readonly list: string }) {
  const remove = async (): Promise<string> => {
    await replaceConnector(workers, info, 'delete');
    navigate(list);
    return `Deleted the connector ${info.name}.`;
  };
  return (
    <ConfirmButton danger text="Delete" question={`Delete the connector ${info.name}?`} onConfirm={remove}>
      Its tasks stop, and its settings are deleted. Its offsets stay, so a new connector of the same name continues
      there.
    </ConfirmButton>
  );
}

function Traces({ status: { connector, tasks } }: { readonly status: ConnectorStatus }) {
  const all = [{ who: 'the connector', ...connector }, ...tasks.map((task) => ({ who: `task ${task.id}`, ...task }))];
  return (
    <>
      {all.map(
        ({ who, trace }) =>
          trace && (
            <Card key={who} title={`Error of ${who}`}>
              {messagesOf(trace).map((message) => (
                <p key={message} class="bad">
                  {visible(message)}
                </p>
              ))}
              <details>
                <summary>Whole trace</summary>
                <pre class="code">{visible(trace)}</pre>
              </details>
            </Card>
          ),
      )}
    </>
  );
}

/** Returns the message of an error and those of its causes, without the frames of their stacks. */
function messagesOf(trace: string): string[] {
  return [...new Set(trace.split('\n').filter((line, index) => index === 0 || /^\s*caused by/i.test(line)))];
}

function Tasks({ path, status }: StatusProps) {
  const mayChange = useMay();
  return (
    <Table
      title="Tasks"
      rows={status.tasks}
      rowKey={(task) => task.id}
      sortBy="Task"
      empty={<Empty title="No tasks">The connector is stopped, or has not started yet.</Empty>}
      columns={[
        { title: 'Task', value: (task) => task.id },
        { title: 'State', value: taskStateOf, cell: (task) => <StateBadge state={taskStateOf(task)} /> },
        { title: 'Worker', value: (task) => task.worker_id },
        status.tasks.some(({ note }) => note) && {
          title: 'Note',
          kind: 'prose',
          value: ({ note = '' }) => visible(note),
        },
        mayChange && {
          title: 'Actions',
          kind: 'actions',
          cell: ({ id }) => (
            <ConfirmButton
              look="quiet"
              text="Restart"
              label={`Restart task ${id}`}
              question={`Restart task ${id}?`}
              onConfirm={() => send('POST', `${path}/tasks/${id}/restart`).then(() => `Restarted task ${id}.`)}
            >
              The task stops, and starts again at its committed offsets.
            </ConfirmButton>
          ),
        },
      ]}
    />
  );
}

function Settings({ workers, info }: InfoProps) {
  const { is_masking } = useSession();
  return (
    <Table
      title="Settings"
      rows={Object.entries(info.config)}
      rowKey={([setting]) => setting}
      sortBy="Name"
      tools={
        !is_masking && (
          <ChangeButton dialog={(close) => <EditConnector workers={workers} existing={info} onClose={close} />}>
            Edit
          </ChangeButton>
        )
      }
      columns={[
        { title: 'Name', value: ([setting]) => setting, cell: ([setting]) => <Name>{setting}</Name> },
        {
          title: 'Value',
          kind: 'prose',
          value: ([, value]) => value,
          cell: ([, value]) => <code>{visible(String(value))}</code>,
        },
      ]}
    />
  );
}
