import type { DeletedRecords, DeleteRecordsRequest } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { send } from '../api/request.ts';
import { topicPath } from '../api/topic-paths.ts';
import { SelectField, TextField } from '../parts/fields.tsx';
import { PreviewDialog } from '../parts/preview-dialog.tsx';
import { Note } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { timeOf, wholeOf } from '../text/form-values.ts';
import { atMostRecords } from '../text/format.ts';
import { sentence } from '../text/visible.ts';

/** The dialog that deletes the oldest records of partitions. Records that arrive after the preview are kept. */
export function DeleteRecords({ topic, onClose }: { readonly topic: string; readonly onClose: () => void }) {
  const [scope, setScope] = useState<'all' | 'time' | 'one'>('all');
  const [partition, setPartition] = useState('0');
  const [offset, setOffset] = useState('');
  const [time, setTime] = useState('');
  const call = (request: DeleteRecordsRequest): Promise<DeletedRecords> =>
    send('POST', `${topicPath(topic)}/records:delete`, request);
  const wanted = (): DeleteRecordsRequest => {
    if (scope === 'all') return { partitions: 'all' };
    if (scope === 'time') return { partitions: 'all', before_time_ms: timeOf('Before', time) };
    const before_offset = wholeOf('Before offset', offset, 0);
    return { partitions: [{ partition_id: wholeOf('Partition', partition, 0), before_offset }] };
  };
  const apply = async ({ topic_id, data }: DeletedRecords): Promise<string> => {
    const partitions = data.map(({ partition_id, earliest_offset }) => ({
      partition_id,
      before_offset: earliest_offset,
    }));
    return `Deleted ${atMostRecords(total(await call({ partitions, expected_topic_id: topic_id })))}.`;
  };
  return (
    <PreviewDialog
      title={`Delete records of ${topic}`}
      submit="Delete"
      danger
      confirmName={topic}
      inputs={[scope, partition, offset, time]}
      preview={() => call({ ...wanted(), validate_only: true })}
      canApply={(plan) => total(plan) > 0}
      apply={apply}
      onClose={onClose}
      show={(plan) => (
        <>
          <Note tone={total(plan) > 0 ? 'warn' : 'info'}>{sentence(plan.loss)}</Note>
          <Table
            title="Preview"
            rows={plan.data}
            rowKey={(row) => row.partition_id}
            columns={[
              { title: 'Partition', value: (row) => row.partition_id },
              { title: 'Deleted offsets', kind: 'number', value: (row) => row.records_count },
              { title: 'New start offset', kind: 'number', value: (row) => row.earliest_offset },
            ]}
          />
        </>
      )}
    >
      <div class="fields">
        <SelectField
          label="Records"
          options={[
            ['all', 'All records'],
            ['time', 'Before a time'],
            ['one', 'The start of one partition'],
          ]}
          value={scope}
          onChange={setScope}
        />
        {scope === 'time' && (
          <TextField label="Before" type="datetime-local" hint="In your time zone." value={time} onChange={setTime} />
        )}
        {scope === 'one' && (
          <>
            <TextField label="Partition" type="whole" value={partition} onChange={setPartition} />
            <TextField label="Before offset" type="whole" value={offset} onChange={setOffset} />
          </>
        )}
      </div>
    </PreviewDialog>
  );
}

function total({ data }: DeletedRecords): number {
  return data.reduce((sum, { records_count }) => sum + records_count, 0);
}
