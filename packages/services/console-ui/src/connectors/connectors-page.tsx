import { useGet } from '../api/use-load.ts';
import { ChangeButton } from '../parts/dialog.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { Tabs } from '../parts/tabs.tsx';
import { ProblemBadge } from '../problems/problems-of.tsx';
import { queryOf } from '../state/address.ts';
import type { PageProps } from '../state/page-props.ts';
import { useSession } from '../state/session.ts';
import { formatWord, NONE } from '../text/format.ts';
import { type Connectors, connectorLink, useWorkers, workersPath } from './connect-api.ts';
import { ConnectorState, stateOf, taskStateOf } from './connector-state.tsx';
import { EditConnector } from './edit-connector.tsx';
import { NoConnect } from './no-connect.tsx';

/** The connectors of one group of workers. */
export function ConnectorsPage({ query }: PageProps) {
  const { connect, is_masking } = useSession();
  const workers = useWorkers(query);
  const load = useGet<Connectors>(workers && `${workersPath(workers)}/connectors?expand=status&expand=info`);
  const tabs = Object.fromEntries(connect.map((name) => [name, `#/connectors${queryOf({ workers: name })}`]));
  return (
    <Page
      title="Connectors"
      actions={
        workers &&
        !is_masking && (
          <ChangeButton
            look="primary"
            icon="plus"
            dialog={(close) => <EditConnector workers={workers} onClose={close} />}
          >
            Create connector
          </ChangeButton>
        )
      }
    >
      {connect.length > 1 && <Tabs label="Groups of workers" tabs={tabs} current={workers ?? ''} />}
      {workers ? (
        <Loaded load={load}>{(connectors) => <ConnectorsTable workers={workers} connectors={connectors} />}</Loaded>
      ) : (
        <NoConnect />
      )}
    </Page>
  );
}

function ConnectorsTable({ workers, connectors }: { readonly workers: string; readonly connectors: Connectors }) {
  const rows = Object.entries(connectors).map(([name, { status, info }]) => ({
    name,
    status,
    plugin: info?.config['connector.class'] ?? NONE,
    running: status?.tasks.filter((task) => taskStateOf(task) === 'RUNNING').length,
  }));
  return (
    <Table
      title="All connectors"
      rows={rows}
      rowKey={(row) => row.name}
      sortBy="Name"
      empty={
        <Empty title="No connectors">
          A source brings data into topics, and a sink writes topics to another system.
        </Empty>
      }
      columns={[
        {
          title: 'Name',
          value: (row) => row.name,
          cell: ({ name }) => (
            <>
              <Name href={connectorLink({ workers, name })}>{name}</Name>
              <ProblemBadge kind="connector" name={name} />
            </>
          ),
        },
        { title: 'State', value: (row) => stateOf(row.status), cell: (row) => <ConnectorState status={row.status} /> },
        { title: 'Type', value: (row) => formatWord(row.status?.type ?? 'unknown') },
        { title: 'Plugin', value: (row) => row.plugin, cell: (row) => <Name>{row.plugin}</Name> },
        {
          title: 'Running tasks',
          kind: 'number',
          value: (row) => row.running,
          cell: (row) => (row.status === undefined ? NONE : `${row.running} of ${row.status.tasks.length}`),
        },
      ]}
    />
  );
}
