import type { GroupDetail } from '@moldau/gateway';
import { knownAtMs } from '../api/last-known.ts';
import { ApiError, send } from '../api/request.ts';
import { onGroup } from '../api/rights.ts';
import { topicLink } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { TrendStat } from '../charts/lag-trend.tsx';
import { SeriesCharts } from '../charts/series-charts.tsx';
import { FlowLink } from '../flow/flow-link.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { ChangeButton } from '../parts/dialog.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { NameList } from '../parts/name-list.tsx';
import { Page } from '../parts/page.tsx';
import { StateBadge } from '../parts/state-badge.tsx';
import { Empty, Loaded, Note } from '../parts/states.tsx';
import { Stat, Stats } from '../parts/stats.tsx';
import { Table } from '../parts/table.tsx';
import { ProblemsOf } from '../problems/problems-of.tsx';
import { QueuesTable } from '../queues/queues-table.tsx';
import { navigate } from '../state/navigation.ts';
import type { PageProps } from '../state/page-props.ts';
import { formatCount, formatRecordCount, formatSeconds, NONE, pluralize } from '../text/format.ts';
import { visible } from '../text/visible.ts';
import { RecentEvents } from '../timeline/recent-events.tsx';
import { groupPath } from './group-path.ts';
import { ResetOffsets } from './reset-offsets.tsx';

/** One group: its lag in each partition, and its members. */
export function GroupPage({ name }: PageProps) {
  const load = useGet<GroupDetail>(groupPath(name, '/summary'));
  return (
    <Page
      title={name}
      parent={{ label: 'Groups', href: '#/groups' }}
      badges={load.data && <StateBadge state={load.data.state} />}
      actions={
        load.data && (
          <>
            <FlowLink kind="group" name={name} />
            {load.data.owner === undefined && <Actions group={load.data} />}
          </>
        )
      }
    >
      <ProblemsOf kind="group" name={name} />
      <Loaded load={load}>
        {(group) => (
          <>
            {group.owner && <Note tone="plain">{visible(group.owner.message)}</Note>}
            <Stats>
              <Stat label="Lag in records" knownAtMs={knownAtMs(group, 'lag_records')} detail={offsetsOf(group)}>
                {recordsOf(group)}
              </Stat>
              <Stat label="Lag in time" knownAtMs={knownAtMs(group, 'lag_seconds')}>
                {formatSeconds(group.lag_seconds)}
              </Stat>
              <TrendStat name={name} />
              <Stat label="Members">{formatCount(group.members_count)}</Stat>
              <Stat label="Generation">{group.generation < 0 ? NONE : formatCount(group.generation)}</Stat>
              <Stat label="Coordinator">{group.coordinator_id === null ? NONE : `Broker ${group.coordinator_id}`}</Stat>
            </Stats>
            <SeriesCharts scope="group" name={name} />
            <Offsets group={group} />
            <Members group={group} />
            <RecentEvents about={{ group: name }} />
            <Gaps gaps={group.gaps} />
          </>
        )}
      </Loaded>
      {load.error instanceof ApiError && load.error.status === 404 && (
        <QueuesTable title="A queue has this name" only={({ queue_id }) => queue_id === name} />
      )}
    </Page>
  );
}

function recordsOf({
  lag_records,
  is_lag_records_exact,
}: Pick<GroupDetail, 'lag_records' | 'is_lag_records_exact'>): string {
  return formatRecordCount(lag_records, { isExact: is_lag_records_exact });
}

/**
 * Returns a group's lag in offsets as text, if that is more than its lag in records. Lists, charts and metrics count
 * offsets, so the page must explain the difference. The lag in records can also be larger, because it is counted a
 * moment later.
 */
function offsetsOf({ lag, lag_records }: GroupDetail): string | undefined {
  if (lag === null || lag <= (lag_records ?? -1)) return undefined;
  return `${pluralize(lag, 'offset')}, including transaction markers and gaps`;
}

function Actions({ group }: { readonly group: GroupDetail }) {
  const { consumer_group_id: name, partitions, members } = group;
  const remove = async (): Promise<string> => {
    await send('DELETE', `${groupPath(name)}&expected_offsets_version=${group.offsets_version}`);
    navigate('#/groups');
    return `Deleted the group ${name}.`;
  };
  return (
    <>
      <ChangeButton needs={onGroup('READ', name)} dialog={(close) => <ResetOffsets group={group} onClose={close} />}>
        Reset offsets
      </ChangeButton>
      <ConfirmButton
        needs={onGroup('DELETE', name)}
        danger
        text="Delete group"
        question={`Delete the group ${name}?`}
        onConfirm={remove}
      >
        The group loses its offsets in {pluralize(partitions.length, 'partition')}. Consumers that join it later start
        at the beginning or the end, as they are configured. The records stay.
        {members.length > 0 && <strong> Stop its {pluralize(members.length, 'member')} first.</strong>}
      </ConfirmButton>
    </>
  );
}

function Offsets({ group }: { readonly group: GroupDetail }) {
  const clients = new Map(group.members.map(({ consumer_id, client_id }) => [consumer_id, client_id]));
  const clientOf = (id: string | null): string => (id === null ? NONE : (clients.get(id) ?? id));
  return (
    <Table
      title="Offsets"
      rows={group.partitions}
      rowKey={(row) => `${row.topic_name}/${row.partition_id}`}
      sortBy="Topic"
      empty={<Empty title="No offsets">The group has committed none, and has no partitions.</Empty>}
      columns={[
        {
          title: 'Topic',
          value: (row) => `${row.topic_name} ${row.partition_id}`,
          cell: ({ topic_name }) => <Name href={topicLink(topic_name)}>{topic_name}</Name>,
        },
        { title: 'Partition', kind: 'number', value: (row) => row.partition_id },
        { title: 'Lag in records', kind: 'number', value: (row) => row.lag_records, cell: recordsOf },
        {
          title: 'Lag in time',
          kind: 'number',
          value: (row) => row.lag_seconds,
          cell: (row) => formatSeconds(row.lag_seconds),
        },
        { title: 'Committed', kind: 'number', value: (row) => row.current_offset },
        { title: 'End offset', kind: 'number', value: (row) => row.log_end_offset },
        {
          title: 'Client',
          value: (row) => clientOf(row.consumer_id),
          cell: (row) => <Name>{clientOf(row.consumer_id)}</Name>,
        },
      ]}
    />
  );
}

function Members({ group }: { readonly group: GroupDetail }) {
  return (
    <Table
      title="Members"
      rows={group.members}
      rowKey={(member) => member.consumer_id}
      sortBy="Client"
      tools={
        group.partition_assignor !== '' && (
          <span class="muted small">
            Assignor: <Name>{group.partition_assignor}</Name>
          </span>
        )
      }
      empty={
        <Empty title="No members">
          A consumer that chooses its own partitions commits offsets without being a member.
        </Empty>
      }
      columns={[
        { title: 'Client', value: (member) => member.client_id, cell: (member) => <Name>{member.client_id}</Name> },
        {
          title: 'Member id',
          value: (member) => member.consumer_id,
          cell: (member) => <Name>{member.consumer_id}</Name>,
        },
        group.members.some(({ instance_id }) => instance_id !== null) && {
          title: 'Instance id',
          value: (member) => member.instance_id,
          cell: (member) => <Name>{member.instance_id ?? NONE}</Name>,
        },
        { title: 'Host', value: (member) => member.host },
        { title: 'Partitions', kind: 'number', value: (member) => member.assignments.length },
        {
          title: 'Topics',
          cell: ({ assignments }) => (
            <NameList names={[...new Set(assignments.map(({ topic_name }) => topic_name))]} href={topicLink} />
          ),
        },
      ]}
    />
  );
}
