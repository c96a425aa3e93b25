import type { Listing, StreamsApplication } from '@moldau/console';
import { topicLink } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { SeriesCharts } from '../charts/series-charts.tsx';
import { FlowLink } from '../flow/flow-link.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { StateBadge } from '../parts/state-badge.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { ProblemsOf } from '../problems/problems-of.tsx';
import { link } from '../state/address.ts';
import type { PageProps } from '../state/page-props.ts';
import { formatWord, NONE } from '../text/format.ts';
import { Topology } from './topology.tsx';

/** One stream processing application: its topics, state stores and instances. */
export function ApplicationPage({ name }: PageProps) {
  const load = useGet<Listing<StreamsApplication>>('/streams');
  const application = load.data?.data.find(({ application_id }) => application_id === name);
  return (
    <Page
      title={name}
      parent={{ label: 'Streams', href: '#/streams' }}
      badges={application && <StateBadge state={application.state} />}
      actions={
        <>
          <FlowLink kind="application" name={name} />
          <a class="button" href={link`/groups/${name}`}>
            Its group
          </a>
        </>
      }
    >
      <ProblemsOf kind="application" name={name} />
      <Loaded load={load}>
        {() =>
          application === undefined ? (
            <Empty title="The cluster has no such application" />
          ) : (
            <>
              <Topology application={name} />
              <SeriesCharts scope="application" name={name} />
              <Tables application={application} />
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

function Tables({ application: { topics, instances } }: { readonly application: StreamsApplication }) {
  return (
    <>
      <Table
        title="Topics and stores"
        rows={topics}
        rowKey={(topic) => topic.topic_name}
        columns={[
          {
            title: 'Topic',
            value: (topic) => topic.topic_name,
            cell: ({ topic_name }) => <Name href={topicLink(topic_name)}>{topic_name}</Name>,
          },
          { title: 'Kind', value: (topic) => formatWord(topic.kind) },
          { title: 'Store', value: (topic) => topic.store, cell: (topic) => <Name>{topic.store ?? NONE}</Name> },
          { title: 'Partitions', kind: 'number', value: (topic) => topic.partitions_count },
          { title: 'Lag in offsets', kind: 'number', value: (topic) => topic.lag },
        ]}
      />
      <Table
        title="Instances"
        rows={instances.map((instance, index) => ({ ...instance, index }))}
        rowKey={(instance) => instance.index}
        empty={<Empty title="No instance runs" />}
        columns={[
          {
            title: 'Client',
            value: (instance) => instance.client_id,
            cell: (instance) => <Name>{instance.client_id}</Name>,
          },
          { title: 'Host', value: (instance) => instance.host },
        ]}
      />
    </>
  );
}
