import type { GroupSummary, PartialList } from '@moldau/gateway';
import { CLUSTER } from '../api/request.ts';
import { topicLink } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { useTrendColumn } from '../charts/lag-trend.tsx';
import { Badge } from '../parts/badge.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { NameList } from '../parts/name-list.tsx';
import { StateBadge } from '../parts/state-badge.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { ProblemBadge } from '../problems/problems-of.tsx';
import { link, queryOf } from '../state/address.ts';
import { formatSeconds, formatWord } from '../text/format.ts';

/** The groups with their lag: all, or those that read a topic. */
export function GroupsTable({ topic }: { readonly topic?: string }) {
  const load = useGet<PartialList<GroupSummary>>(
    `${CLUSTER}/consumer-group-summaries${queryOf({ topic_name: topic, lag_seconds: true })}`,
  );
  const trend = useTrendColumn(topic);
  return (
    <Loaded load={load}>
      {({ data, gaps }) => (
        <>
          <Table
            title={topic === undefined ? 'Consumer groups' : 'Groups that read this topic'}
            rows={data}
            rowKey={(group) => group.consumer_group_id}
            sortBy="Name"
            empty={
              <Empty title="No consumer groups">A group appears when a consumer joins it or commits an offset.</Empty>
            }
            columns={[
              {
                title: 'Name',
                value: (group) => group.consumer_group_id,
                cell: ({ consumer_group_id: id, owner }) => (
                  <>
                    <Name href={link`/groups/${id}`}>{id}</Name>
                    {owner && (
                      <>
                        {' '}
                        <Badge>Internal</Badge>
                      </>
                    )}
                    <ProblemBadge kind="group" name={id} />
                  </>
                ),
              },
              {
                title: 'State',
                value: (group) => formatWord(group.state),
                cell: ({ state }) => <StateBadge state={state} />,
              },
              { title: 'Members', kind: 'number', value: (group) => group.members_count },
              { title: 'Lag in offsets', kind: 'number', value: (group) => group.lag },
              {
                title: 'Lag in time',
                kind: 'number',
                value: (group) => group.lag_seconds,
                cell: (group) => formatSeconds(group.lag_seconds),
              },
              trend,
              {
                title: 'Topics',
                value: (group) => group.topics.join(' '),
                cell: ({ topics }) => <NameList names={topics} href={topicLink} />,
              },
            ]}
          />
          <Gaps gaps={gaps} />
        </>
      )}
    </Loaded>
  );
}
