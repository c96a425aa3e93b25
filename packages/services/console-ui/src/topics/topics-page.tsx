import type { PartialList, TopicSummary } from '@moldau/gateway';
import { CLUSTER } from '../api/request.ts';
import { onTopic } from '../api/rights.ts';
import { topicLink } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { ChangeButton } from '../parts/dialog.tsx';
import { CheckField } from '../parts/fields.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { SyncState } from '../parts/replicas.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { ProblemBadge } from '../problems/problems-of.tsx';
import { setQuery } from '../state/navigation.ts';
import type { PageProps } from '../state/page-props.ts';
import { formatBytes, formatCount, formatDuration, formatRate, NONE } from '../text/format.ts';
import { CreateTopic } from './create-topic.tsx';
import { recordCountText, UpperBounds } from './record-count.tsx';

/** The page that lists all topics. */
export function TopicsPage({ query }: PageProps) {
  const load = useGet<PartialList<TopicSummary>>(`${CLUSTER}/topic-summaries`);
  const internal = query.has('internal');
  const isShown = (topic: TopicSummary): boolean => internal || !topic.is_plumbing;
  return (
    <Page
      title="Topics"
      actions={
        <ChangeButton
          needs={onTopic('CREATE')}
          look="primary"
          icon="plus"
          dialog={(close) => <CreateTopic onClose={close} />}
        >
          Create topic
        </ChangeButton>
      }
    >
      <Loaded load={load}>
        {({ data, gaps }) => (
          <>
            <Table
              title="All topics"
              rows={data.filter(isShown)}
              rowKey={(topic) => topic.topic_name}
              sortBy="Name"
              tools={
                <CheckField
                  label={`Show ${data.filter((topic) => topic.is_plumbing).length} internal`}
                  value={internal}
                  onChange={(on) => setQuery({ internal: on || undefined })}
                />
              }
              empty={
                <Empty title="No topics">
                  The cluster has none that you may see{data.length > 0 && ', apart from internal ones'}.
                </Empty>
              }
              columns={[
                {
                  title: 'Name',
                  value: (topic) => topic.topic_name,
                  cell: ({ topic_name }) => (
                    <>
                      <Name href={topicLink(topic_name)}>{topic_name}</Name>
                      <ProblemBadge kind="topic" name={topic_name} />
                    </>
                  ),
                },
                {
                  title: 'State',
                  value: (topic) => stateOf(topic)[1],
                  cell: (topic) => <SyncState mark={stateOf(topic)} />,
                },
                { title: 'Partitions', kind: 'number', value: (topic) => topic.partitions_count },
                { title: 'Replicas', kind: 'number', value: (topic) => topic.replication_factor },
                { title: 'Records', kind: 'number', value: (topic) => topic.records_count, cell: recordCountText },
                {
                  title: 'Size',
                  kind: 'number',
                  value: (topic) => topic.size_bytes,
                  cell: (topic) => formatBytes(topic.size_bytes),
                },
                data.some(({ traffic }) => traffic !== null) && {
                  title: 'Records/s',
                  kind: 'number',
                  value: (topic) => topic.traffic?.records_in_per_second,
                  cell: (topic) => formatRate(topic.traffic?.records_in_per_second),
                },
                { title: 'Retention', value: retentionOf },
              ]}
            />
            <UpperBounds rows={data.filter(isShown)} />
            <Gaps gaps={gaps} />
          </>
        )}
      </Loaded>
    </Page>
  );
}

function stateOf(topic: TopicSummary) {
  const {
    offline_partitions_count: offline,
    under_replicated_partitions_count: lagging,
    moving_partitions_count: moving,
  } = topic;
  if (offline > 0) return ['bad', `${formatCount(offline)} offline`] as const;
  if (moving > 0 && moving >= lagging) return ['info', `${formatCount(moving)} moving`] as const;
  return lagging > 0 ? (['warn', `${formatCount(lagging)} under-replicated`] as const) : (['good', 'In sync'] as const);
}

function retentionOf({ cleanup_policy, retention_ms }: TopicSummary): string {
  if (cleanup_policy === '') return 'Keeps all';
  if (cleanup_policy === 'compact') return 'Compacted';
  const time = retention_ms === null ? NONE : retention_ms < 0 ? 'No time limit' : formatDuration(retention_ms);
  return cleanup_policy?.includes('compact') ? `${time}, compacted` : time;
}
