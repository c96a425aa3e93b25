import type { PartitionSummary, TopicDetail } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { knownAtMs } from '../api/last-known.ts';
import { call, send } from '../api/request.ts';
import { onTopic } from '../api/rights.ts';
import { SEARCH_DEFAULTS, searchLink } from '../api/search-query.ts';
import { topicPath } from '../api/topic-paths.ts';
import { useGet } from '../api/use-load.ts';
import { ChangeButton } from '../parts/dialog.tsx';
import { TextField } from '../parts/fields.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { PlannedDialog } from '../parts/planned-dialog.tsx';
import { type Mark, Replicas, SyncState } from '../parts/replicas.tsx';
import { Loaded } from '../parts/states.tsx';
import { Stat, Stats } from '../parts/stats.tsx';
import { Table } from '../parts/table.tsx';
import { Reassign } from '../reassignments/reassign.tsx';
import type { PageProps } from '../state/page-props.ts';
import { wholeOf } from '../text/form-values.ts';
import { formatByteRate, formatBytes, formatCount, pluralize } from '../text/format.ts';
import { RecentEvents } from '../timeline/recent-events.tsx';
import { DeleteRecords } from './delete-records.tsx';
import { recordCountText, UpperBounds } from './record-count.tsx';
import { TopicFrame } from './topic-frame.tsx';

/** The partitions of a topic: where they are, and what they hold. */
export function PartitionsPage({ name }: PageProps) {
  const load = useGet<TopicDetail>(`${topicPath(name)}/summary`);
  return (
    <TopicFrame topic={name} tab="Partitions">
      <Loaded load={load}>
        {(topic) => (
          <>
            <Stats>
              <Stat label="Partitions">{formatCount(topic.partitions_count)}</Stat>
              <Stat label="Replicas">{topic.replication_factor}</Stat>
              <Stat label="Records" knownAtMs={knownAtMs(topic, 'records_count')}>
                {recordCountText(topic)}
              </Stat>
              <Stat
                label={topic.bucket_bytes === undefined ? 'Size' : 'Size on disk'}
                knownAtMs={knownAtMs(topic, 'size_bytes')}
              >
                {formatBytes(topic.size_bytes)}
              </Stat>
              {topic.bucket_bytes !== undefined && (
                <Stat label="Size in the bucket" knownAtMs={knownAtMs(topic, 'bucket_bytes')}>
                  {formatBytes(topic.bucket_bytes)}
                </Stat>
              )}
              <Stat label="In" knownAtMs={knownAtMs(topic, 'traffic')}>
                {formatByteRate(topic.traffic?.bytes_in_per_second)}
              </Stat>
              <Stat label="Out" knownAtMs={knownAtMs(topic, 'traffic')}>
                {formatByteRate(topic.traffic?.bytes_out_per_second)}
              </Stat>
            </Stats>
            {hasIndex(topic) && (
              <p class="muted">
                This topic has <code>key.index={topic.key_index}</code>. Its number of partitions is fixed, and only a
                tombstone deletes a key.
              </p>
            )}
            <PartitionsTable topic={topic} />
            <UpperBounds rows={topic.partitions} />
            <RecentEvents about={{ topic: name }} />
            <Gaps gaps={topic.gaps} />
          </>
        )}
      </Loaded>
    </TopicFrame>
  );
}

function PartitionsTable({ topic }: { readonly topic: TopicDetail }) {
  const { topic_name: name } = topic;
  const isIndexed = hasIndex(topic);
  return (
    <Table
      title="Partitions"
      rows={topic.partitions}
      rowKey={(partition) => partition.partition_id}
      sortBy="Partition"
      tools={
        <>
          {!isIndexed && (
            <ChangeButton
              needs={onTopic('ALTER', name)}
              dialog={(close) => <AddPartitions topic={topic} onClose={close} />}
            >
              Add partitions
            </ChangeButton>
          )}
          <ChangeButton dialog={(close) => <Reassign plan="SPREAD" topic={name} onClose={close} />}>
            Reassign
          </ChangeButton>
          {!isIndexed && (
            <ChangeButton
              needs={onTopic('DELETE', name)}
              danger
              dialog={(close) => <DeleteRecords topic={name} onClose={close} />}
            >
              Delete records
            </ChangeButton>
          )}
        </>
      }
      columns={[
        {
          title: 'Partition',
          value: (partition) => partition.partition_id,
          cell: ({ partition_id: partition }) => (
            <a href={searchLink(name, { ...SEARCH_DEFAULTS, partitions: String(partition) })}>Partition {partition}</a>
          ),
        },
        {
          title: 'State',
          value: (partition) => stateOf(partition)[1],
          cell: (partition) => <SyncState mark={stateOf(partition)} />,
        },
        { title: 'Leader', kind: 'number', value: (partition) => partition.leader_id },
        { title: 'Epoch', kind: 'number', value: (partition) => partition.leader_epoch },
        {
          title: 'Replicas',
          cell: (partition) => <Replicas ids={partition.replicas} mark={(id) => markOf(partition, id)} />,
        },
        { title: 'In sync', cell: ({ isr }) => isr.join(', ') },
        { title: 'Start offset', kind: 'number', value: (partition) => partition.earliest_offset },
        { title: 'End offset', kind: 'number', value: (partition) => partition.latest_offset },
        { title: 'Records', kind: 'number', value: (partition) => partition.records_count, cell: recordCountText },
        {
          title: 'Size',
          kind: 'number',
          value: (partition) => partition.size_bytes,
          cell: (partition) => formatBytes(partition.size_bytes),
        },
      ]}
    />
  );
}

function hasIndex({ key_index }: TopicDetail): boolean {
  return key_index !== null && key_index !== 'none';
}

function stateOf({ leader_id, replicas, isr, adding_replicas, removing_replicas }: PartitionSummary): Mark {
  if (leader_id === null) return ['bad', 'Offline'];
  if (replicas.some((id) => !isr.includes(id) && !adding_replicas.includes(id))) return ['warn', 'Under-replicated'];
  return adding_replicas.length + removing_replicas.length > 0 ? ['info', 'Moving'] : ['good', 'In sync'];
}

function markOf(partition: PartitionSummary, id: number): Mark | undefined {
  if (id === partition.leader_id) return ['info', 'leader'];
  if (partition.offline_replicas.includes(id)) return ['bad', 'offline'];
  if (partition.isr.includes(id)) return undefined;
  return ['warn', partition.adding_replicas.includes(id) ? 'being added' : 'out of sync'];
}

function AddPartitions({ topic, onClose }: { readonly topic: TopicDetail; readonly onClose: () => void }) {
  const [total, setTotal] = useState(String(topic.partitions_count + 1));
  const path = topicPath(topic.topic_name);
  const request = () => ({
    partitions_count: wholeOf('New total', total, topic.partitions_count + 1),
    expected_topic_id: topic.topic_id,
  });
  const grow = async (): Promise<string> => {
    const body = request();
    await send('PATCH', path, body);
    return `The topic has ${pluralize(body.partitions_count, 'partition')} now.`;
  };
  return (
    <PlannedDialog
      title={`Add partitions to ${topic.topic_name}`}
      submit="Add"
      inputs={[path, total]}
      plan={async (signal) =>
        await call(path, { method: 'PATCH', body: { ...request(), validate_only: true }, signal })
      }
      onSubmit={grow}
      onClose={onClose}
    >
      <TextField
        label="New total"
        type="whole"
        hint={`The topic has ${pluralize(topic.partitions_count, 'partition')}.`}
        required
        value={total}
        onChange={setTotal}
      />
    </PlannedDialog>
  );
}
