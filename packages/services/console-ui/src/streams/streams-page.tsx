import type { Listing, StreamsApplication } from '@moldau/console';
import { topicLink } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { NameList } from '../parts/name-list.tsx';
import { Page } from '../parts/page.tsx';
import { StateBadge } from '../parts/state-badge.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { ProblemBadge } from '../problems/problems-of.tsx';
import { link } from '../state/address.ts';

/** The stream processing applications of the cluster. */
export function StreamsPage() {
  const load = useGet<Listing<StreamsApplication>>('/streams');
  return (
    <Page title="Streams">
      <Loaded load={load}>
        {({ data, gaps }) => (
          <>
            <Table
              title="Applications"
              rows={data}
              rowKey={(application) => application.application_id}
              sortBy="Name"
              empty={
                <Empty title="No applications">
                  An application of @moldau/streams appears here after its first start.
                </Empty>
              }
              columns={[
                {
                  title: 'Name',
                  value: (application) => application.application_id,
                  cell: ({ application_id: id }) => (
                    <>
                      <Name href={link`/streams/${id}`}>{id}</Name>
                      <ProblemBadge kind="application" name={id} />
                    </>
                  ),
                },
                {
                  title: 'State',
                  value: (application) => application.state,
                  cell: ({ state }) => <StateBadge state={state} />,
                },
                { title: 'Instances', kind: 'number', value: (application) => application.instances.length },
                { title: 'Lag in offsets', kind: 'number', value: (application) => application.lag },
                {
                  title: 'Stores',
                  kind: 'number',
                  value: ({ topics }) => topics.filter(({ kind }) => kind === 'changelog').length,
                },
                {
                  title: 'Reads',
                  cell: ({ topics }) => (
                    <NameList
                      names={topics.flatMap(({ kind, topic_name }) => (kind === 'source' ? topic_name : []))}
                      href={topicLink}
                    />
                  ),
                },
              ]}
            />
            <Gaps gaps={gaps} />
          </>
        )}
      </Loaded>
    </Page>
  );
}
